//! Reads Google Takeout's JSON files: those of photos, and those of album folders.
//!
//! Takeout's files are recognised by their content. [`names`] determines which JSON belongs to which photo. Exports of
//! Ente have similar files ([`ente`]). This module does not access the folder.

mod ente;
pub mod names;

use serde_json::{Map, Value};

use crate::details::{Account, words};
use crate::position::{is_unreadable, measured};
use crate::taken::Evidence;
use kinfolio_common::limits::FILE_LABELS_MAX;
use kinfolio_metadata::Position;

/// Positions further apart than this differ, in degrees: about ten metres.
const MOVED: f64 = 0.000_1;

/// What a JSON file describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JsonKind {
    /// A photo or video.
    Photo,
    /// A photo that was in the trash of Google Photos.
    Trashed,
    /// Something else, or the file is damaged.
    Other,
}

/// Whether a JSON file describes a photo.
pub fn kind(bytes: &[u8]) -> JsonKind {
    match parsed(bytes) {
        Ok(Value::Object(json)) if is_photo(&json) => match json.get("trashed") {
            Some(Value::Bool(true)) => JsonKind::Trashed,
            _ => JsonKind::Photo,
        },
        _ => JsonKind::Other,
    }
}

fn is_photo(json: &Map<String, Value>) -> bool {
    json.get("photoTakenTime").is_some_and(Value::is_object)
        || (json.contains_key("title")
            && ["googlePhotosOrigin", "imageViews", "creationTime", "people"]
                .iter()
                .any(|key| json.contains_key(*key)))
}

/// The details in a photo's JSON; `None` if the JSON does not come from Takeout.
pub fn photo(bytes: &[u8]) -> Result<Option<Account>, String> {
    let Value::Object(mut json) = parsed(bytes)? else {
        return Ok(None);
    };
    if !is_photo(&json) {
        return Ok(None);
    }
    ente::translate(&mut json);
    let taken = json.get("photoTakenTime").and_then(Value::as_object);
    let [shown, recorded] = ["geoData", "geoDataExif"].map(|key| place(json.get(key)?));
    let is_moved = |(shown, recorded): (Position, Position)| {
        (shown.lat - recorded.lat).abs() > MOVED || (shown.lon - recorded.lon).abs() > MOVED
    };
    let placed = shown.or(recorded);
    let people = json.get("people").and_then(Value::as_array);
    let people = people.into_iter().flatten().take(FILE_LABELS_MAX);
    let people = people.filter_map(|person| words::name(person.get("name")?.as_str()?));
    let is = |key: &str| json.get(key) == Some(&Value::Bool(true));
    let account = Account {
        people: words::distinct(people.collect()),
        caption: text(&json, "description").and_then(words::caption),
        favorite: is("favorited"),
        position: placed.map(|(position, _)| position),
        altitude_m: placed.and_then(|(_, altitude_m)| altitude_m),
        is_position_unreadable: ["latitude", "longitude"]
            .into_iter()
            .filter_map(|axis| json.get("geoData")?[axis].as_str())
            .any(is_unreadable),
        is_position_corrected: shown
            .zip(recorded)
            .is_some_and(|(shown, recorded)| is_moved((shown.0, recorded.0))),
        original: taken
            .and_then(|taken| seconds(taken.get("timestamp")?))
            .map(|seconds| Evidence::Instant(seconds * 1000)),
        ..Account::default()
    };
    Ok(Some(
        account.with_visibility(is("inLockedFolder"), is("archived")),
    ))
}

/// The name that the photo of a JSON had in Google Photos.
pub fn title(bytes: &[u8]) -> Option<String> {
    let Ok(Value::Object(json)) = parsed(bytes) else {
        return None;
    };
    text(&json, "title").map(str::to_owned)
}

/// The title of the album that a folder's JSON describes; `None` if it describes something else. `is_named_so` tells
/// whether the file has the name that Takeout uses.
pub fn album(bytes: &[u8], is_named_so: bool) -> Option<String> {
    let Value::Object(json) = parsed(bytes).ok()? else {
        return None;
    };
    // In older Takeouts, everything is one level deeper.
    let json = match json.get("albumData") {
        Some(Value::Object(inner)) => inner,
        _ => &json,
    };
    let is_photo = json.contains_key("photoTakenTime") || json.contains_key("url");
    let is_album = is_named_so
        || ["access", "enrichments", "albumName"]
            .iter()
            .any(|key| json.contains_key(*key));
    // Ente's command line tool writes `albumName`.
    let title = text(json, "title").or_else(|| text(json, "albumName"));
    title
        .filter(|_| is_album && !is_photo)
        .and_then(words::name)
}

fn parsed(bytes: &[u8]) -> Result<Value, String> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    serde_json::from_slice(bytes).map_err(|error| format!("it is not well-formed JSON ({error})"))
}

fn text<'a>(json: &'a Map<String, Value>, key: &str) -> Option<&'a str> {
    json.get(key)?.as_str()
}

/// Seconds since 1970 (UTC), as text or as a number.
fn seconds(value: &Value) -> Option<i64> {
    let seconds = match value {
        Value::String(text) => text.trim().parse().ok()?,
        other => other.as_i64()?,
    };
    // The years 1800 to 2200; a missing date is 0.
    (seconds != 0 && (-5_364_662_400..7_258_118_400).contains(&seconds)).then_some(seconds)
}

/// The position and altitude of a photo.
fn place(geo: &Value) -> Option<(Position, Option<f64>)> {
    let number = |key| crate::position::json_number(geo.get(key)?);
    let lat = number("latitude")?;
    let lon = number("longitude")?;
    let altitude_m = number("altitude").filter(|metres| *metres != 0.0 && metres.abs() < 100_000.0);
    Some((measured(lat, lon)?, altitude_m))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn photo_details_are_read_from_takeout_json() {
        let account = photo(
            br#"{"title": "IMG_1.JPG", "description": "On the pier", "url": "https://x", "imageViews": "3",
                "photoTakenTime": {"timestamp": "1564610400", "formatted": "31.07.2019"},
                "geoData": {"latitude": 0.0, "longitude": 0.0, "altitude": 0.0},
                "geoDataExif": {"latitude": 52.5, "longitude": 13.4, "altitude": 34.5},
                "people": [{"name": "Anna"}, {"name": " "}, {"name": "Anna"}, {}], "favorited": true}"#,
        );
        let account = account.unwrap().unwrap();
        assert_eq!(account.people, ["Anna"]);
        assert_eq!(account.caption.as_deref(), Some("On the pier"));
        assert_eq!(
            account.position,
            Some(Position {
                lat: 52.5,
                lon: 13.4
            })
        );
        assert_eq!(account.altitude_m, Some(34.5));
        assert_eq!(account.original, Some(Evidence::Instant(1_564_610_400_000)));
        assert!(account.favorite);
    }

    #[test]
    fn unrelated_json_is_ignored() {
        for other in ["[]", "3", "{}", r#"{"title": "a", "version": 2}"#] {
            assert_eq!(photo(other.as_bytes()), Ok(None), "{other}");
            assert_eq!(album(other.as_bytes(), false), None, "{other}");
        }
        for broken in [
            "",
            "{",
            "{\"photoTakenTime\": {",
            "\u{0}",
            &"[".repeat(10_000),
        ] {
            assert!(photo(broken.as_bytes()).is_err());
            assert_eq!(album(broken.as_bytes(), true), None);
        }
        let silent =
            br#"{"photoTakenTime": {"timestamp": "soon"}, "geoData": 3, "people": {"name": 1}}"#;
        assert_eq!(photo(silent), Ok(Some(Account::default())));
    }

    #[test]
    fn album_json_has_a_title_and_is_not_read_as_a_photo() {
        fn check(json: &str, is_named_so: bool, expect: Option<&str>) {
            assert_eq!(
                album(json.as_bytes(), is_named_so).as_deref(),
                expect,
                "{json}"
            );
        }
        check(
            r#"{"title": "Summer", "access": "protected"}"#,
            false,
            Some("Summer"),
        );
        check(r#"{"title": "Summer"}"#, true, Some("Summer"));
        check(r#"{"title": "Summer"}"#, false, None);
        check(
            r#"{"albumData": {"title": "Old", "access": ""}}"#,
            false,
            Some("Old"),
        );
        check(
            r#"{"title": "a.jpg", "access": 1, "photoTakenTime": {}}"#,
            true,
            None,
        );
        check(r#"{"title": "", "access": ""}"#, true, None);
    }
}
