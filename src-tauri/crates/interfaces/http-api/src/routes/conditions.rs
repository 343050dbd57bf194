//! Conditional requests (RFC 9110, 13).

use axum::http::{HeaderMap, HeaderName, StatusCode, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_api_types::record::PhotoRecord;
use sha2::{Digest, Sha256};

/// Fields of a record that change although nobody changed the photo.
const BOOKKEEPING: [&str; 13] = [
    "suggested_people",
    "faces",
    "ages",
    "things",
    "text",
    "comparable",
    "state",
    "block",
    "added_at",
    "replicas",
    "in_place_on",
    "as_of",
    "conflicts",
];

fn tags(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let lines = headers
        .get_all(name)
        .into_iter()
        .map(|line| line.to_str().unwrap_or_default());
    // Proxies that compress make a tag weak.
    lines
        .flat_map(|line| line.split(','))
        .map(|tag| tag.trim().trim_start_matches("W/"))
}

/// 304 if the client has this version. It repeats `caching`, which replaces what the client has stored.
pub(super) fn not_modified(headers: &HeaderMap, tag: &str, caching: &str) -> Option<Response> {
    let is_known = tags(headers, header::IF_NONE_MATCH).any(|known| known == "*" || known == tag);
    let repeated = [(header::ETAG, tag), (header::CACHE_CONTROL, caching)];
    is_known.then(|| (StatusCode::NOT_MODIFIED, repeated).into_response())
}

/// The `ETag` of a photo's record.
pub(super) fn record_tag(record: &PhotoRecord) -> String {
    let mut record = serde_json::to_value(record).unwrap_or_default();
    if let Some(fields) = record.as_object_mut() {
        fields.retain(|name, _| !BOOKKEEPING.contains(&name.as_str()));
    }
    format!(
        "\"{}\"",
        hex::encode(&Sha256::digest(record.to_string())[..16])
    )
}

/// Checks `If-Match` against a record.
pub(super) fn expect_match(headers: &HeaderMap, record: &PhotoRecord) -> Result<(), Problem> {
    let tag = record_tag(record);
    if tags(headers, header::IF_MATCH).any(|known| known == "*" || known == tag) {
        Ok(())
    } else {
        Err(Problem::new(
            StatusCode::PRECONDITION_FAILED,
            "record_changed",
            "the photo was changed since you read its record, so nothing was written: read it again",
        ))
    }
}
