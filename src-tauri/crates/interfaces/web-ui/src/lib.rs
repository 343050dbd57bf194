//! The web UI: the files built from `ui/`, embedded in the program, and the API's documentation. This crate is
//! small because each change of the UI compiles it again.

pub mod api_docs;

use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use mime::Mime;
use rust_embed::RustEmbed;

/// The build output of the UI; empty if the UI was not built.
#[derive(RustEmbed)]
#[folder = "../../../../ui/dist"]
#[allow_missing = true]
struct Site;

/// Pages may load content only from their own origin.
pub const POLICY: &str = "default-src 'self'; script-src 'self'; \
    style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; media-src 'self' blob:; \
    connect-src 'self' ipc: http://ipc.localhost; object-src 'none'; base-uri 'none'; \
    form-action 'self'; frame-ancestors 'none'";

/// The page for the visitors of a link in a cloud, as one file. `None` if the UI was not built.
pub fn cloud_page() -> Option<String> {
    String::from_utf8(Site::get("cloud.html")?.data.into_owned()).ok()
}

/// Serves a file of the UI. Paths that only the UI knows get its entry page.
pub async fn serve(method: Method, uri: Uri, headers: HeaderMap) -> Response {
    let path = match uri.path().trim_start_matches('/') {
        // The page for visitors of a shared album.
        "share" => "share.html",
        "phone" => "phone.html",
        "tv" => "tv.html",
        path => path,
    };
    if !matches!(method, Method::GET | Method::HEAD) || path.starts_with("api/") || path == "api" {
        return unknown(&uri);
    }
    let wants_page = headers
        .get(header::ACCEPT)
        .and_then(|value| value.to_str().ok())
        .is_some_and(|accept| accept.split(',').any(is_html));
    let names_file = path
        .rsplit('/')
        .next()
        .is_some_and(|name| name.contains('.'));
    let found = if path.is_empty() {
        None
    } else {
        Site::get(path).map(|file| (path, file))
    };
    let entry = path.is_empty() || (wants_page && !names_file);
    let found = found.or_else(|| {
        entry
            .then(|| Site::get("index.html").map(|file| ("index.html", file)))
            .flatten()
    });
    match found {
        Some((path, file)) => answer(path, &headers, file),
        None if path.is_empty() => Problem::not_found(
            "no_ui",
            "this build has no web UI: run `make`, then build Kinfolio again",
        )
        .into_response(),
        None => unknown(&uri),
    }
}

fn is_html(kind: &str) -> bool {
    let kind = kind.trim().parse::<Mime>();
    kind.is_ok_and(|kind| kind.essence_str() == "text/html")
}

fn unknown(uri: &Uri) -> Response {
    let detail = format!("there is nothing at {}: check the address", uri.path());
    Problem::not_found("not_found", detail).into_response()
}

fn answer(path: &str, headers: &HeaderMap, file: rust_embed::EmbeddedFile) -> Response {
    let tag = format!("\"{}\"", hex::encode(&file.metadata.sha256_hash()[..16]));
    let known = headers
        .get(header::IF_NONE_MATCH)
        .is_some_and(|value| value == tag.as_str());
    // Names under assets/ contain a hash of the content, so they can be cached. Browsers must revalidate the entry
    // page.
    let caching = if path.starts_with("assets/") {
        HeaderValue::from_static("public, max-age=31536000, immutable")
    } else {
        HeaderValue::from_static("no-cache")
    };
    let mut response = if known {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        let kind = file.metadata.mimetype().to_owned();
        ([(header::CONTENT_TYPE, kind)], file.data.into_owned()).into_response()
    };
    let into = response.headers_mut();
    into.insert(header::CACHE_CONTROL, caching);
    if let Ok(tag) = HeaderValue::from_str(&tag) {
        into.insert(header::ETAG, tag);
    }
    response
}
