//! Translates the JSON files in exports of Ente to those of Google Takeout. Ente's desktop app and its command line
//! tool write different files.

use jiff::Timestamp;
use serde_json::{Map, Value, json};

/// Renames the fields that Ente calls otherwise. Takeout's own files stay as they are.
pub(super) fn translate(json: &mut Map<String, Value>) {
    // Takeout has `creationTime`, too, but for the time of the upload.
    if json.contains_key("photoTakenTime") || !json.contains_key("modificationTime") {
        return;
    }
    let taken = match json.get("creationTime") {
        Some(Value::String(text)) => text
            .parse::<Timestamp>()
            .ok()
            .map(|at| json!({ "timestamp": at.as_second() })),
        other => other.cloned(),
    };
    let names = [("caption", "description"), ("location", "geoData")];
    let renamed = names.map(|(from, to)| (to, json.get(from).cloned()));
    for (to, value) in renamed.into_iter().chain([("photoTakenTime", taken)]) {
        if let Some(value) = value {
            json.insert(to.to_owned(), value);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::photo;

    #[test]
    fn desktop_and_cli_exports_give_the_same_details() {
        let desktop = r#"{"title": "a.jpg", "caption": "at the pier", "creationTime": {"timestamp": 1329381616},
            "modificationTime": {"timestamp": 1}, "geoData": {"latitude": 52.5, "longitude": 13.4}}"#;
        let command_line = r#"{"title": "a.jpg", "description": "at the pier", "creationTime": "2012-02-16T08:40:16Z",
            "modificationTime": "2020-01-01T00:00:00Z", "location": {"latitude": 52.5, "longitude": 13.4}}"#;
        let takeout = r#"{"title": "a.jpg", "description": "at the pier", "photoTakenTime": {"timestamp": "1329381616"},
            "creationTime": {"timestamp": "1600000000"}, "geoData": {"latitude": 52.5, "longitude": 13.4}}"#;
        let expect = photo(takeout.as_bytes()).unwrap().unwrap();
        assert_eq!(expect.caption.as_deref(), Some("at the pier"));
        for export in [desktop, command_line] {
            assert_eq!(
                photo(export.as_bytes()),
                Ok(Some(expect.clone())),
                "{export}"
            );
        }
        let undated = r#"{"title": "a.jpg", "creationTime": "soon", "modificationTime": 3}"#;
        assert_eq!(photo(undated.as_bytes()).unwrap().unwrap().original, None);
    }
}
