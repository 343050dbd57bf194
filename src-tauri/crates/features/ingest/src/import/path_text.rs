//! Converts paths to text and back without loss, for JSON such as an import's journal.
//!
//! A file name need not be valid UTF-8, but a JSON string must be. So a path stays unchanged if it is UTF-8, and
//! otherwise becomes a percent-encoded `file://` URL, such as `file:///a/%FF.jpg`.

use std::path::{Path, PathBuf};

use kinfolio_common::platform;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, percent_encode};

/// The bytes that are percent-encoded.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/')
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// Converts a path to text.
pub fn write(path: &Path) -> String {
    // A path that itself begins with `file://` is encoded too, or `read` would take it for a URL.
    if let Some(text) = path.to_str()
        && !text.starts_with("file://")
    {
        return text.to_owned();
    }
    let bytes = path.as_os_str().as_encoded_bytes();
    format!("file://{}", percent_encode(bytes, RESERVED))
}

/// The path for a text. `None` if it is an invalid URL.
pub fn read(text: &str) -> Option<PathBuf> {
    let Some(encoded) = text.strip_prefix("file://") else {
        return Some(PathBuf::from(text));
    };
    let encoded = encoded.strip_prefix("localhost").unwrap_or(encoded);
    // The decoder would let a `%` without two hex digits pass, so that is checked here.
    let is_code = |rest: &str| rest.get(..2).is_some_and(|code| hex::decode(code).is_ok());
    if !encoded.split('%').skip(1).all(is_code) {
        return None;
    }
    let bytes = percent_decode_str(encoded).collect();
    let path = platform::path_from_bytes(bytes)?;
    let native = path
        .to_str()
        .and_then(|text| platform::System::CURRENT.native_path(text));
    Some(native.map_or(path, PathBuf::from))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_path_round_trips() {
        let check = |bytes: &[u8], expect: &str| {
            let path = platform::path_from_bytes(bytes.to_vec()).unwrap();
            let text = write(&path);
            assert_eq!(text, expect);
            assert_eq!(read(&text), Some(path));
        };
        check(b"/a/b c.jpg", "/a/b c.jpg");
        check("/ä/%41.jpg".as_bytes(), "/ä/%41.jpg");
        #[cfg(unix)]
        check(b"/a/\xff\xfe b%.jpg", "file:///a/%FF%FE%20b%25.jpg");
        check(b"file://x", "file://file%3A//x");
        check(b"/\n", "/\n");
    }

    #[test]
    fn urls_of_other_programs_are_read() {
        assert_eq!(read("file://localhost/a%20b"), Some(PathBuf::from("/a b")));
        for text in [
            "file:///a%",
            "file:///a%f",
            "file:///a%zz",
            "file:///%+1",
            "file:///%é",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
