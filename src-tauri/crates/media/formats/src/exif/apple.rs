//! Reads the identifier that an iPhone gives to a Live Photo and its video.
//!
//! Source: ExifTool's description of Apple's maker notes. They are a signature, and a TIFF directory whose offsets
//! count from the start of the notes.

use exif::Tag;

use super::Tags;
use crate::containers::tiff_directories::Tiff;

const SIGNATURE: &[u8] = b"Apple iOS\0";
/// Where the number of entries is.
const DIRECTORY: usize = 14;
const CONTENT_IDENTIFIER: u16 = 0x11;
/// The TIFF type of a text.
const ASCII: u16 = 2;
/// Identifiers have 36 characters.
const LENGTH_MAX: usize = 100;

impl Tags {
    /// The identifier in the maker notes.
    pub(super) fn content_id(&self) -> Option<String> {
        match self.get(Tag::MakerNote)? {
            exif::Value::Undefined(notes, _) => content_id(notes),
            _ => None,
        }
    }
}

fn content_id(notes: &[u8]) -> Option<String> {
    // Apple always writes the more significant byte first.
    if !notes.starts_with(SIGNATURE) || notes.get(12..DIRECTORY) != Some(b"MM") {
        return None;
    }
    let directory = Tiff::of_exif(notes).directory(DIRECTORY)?;
    let entry = directory.entry(CONTENT_IDENTIFIER);
    let text = entry.filter(|entry| entry.kind() == ASCII)?.bytes()?;
    let text = String::from_utf8_lossy(text.get(..LENGTH_MAX).unwrap_or(text));
    let text = text.trim_matches(['\0', ' ']);
    (!text.is_empty()).then(|| text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_identifier_is_read_only_from_valid_maker_notes() {
        let notes = |at: u8, length: u8| {
            let mut notes = b"Apple iOS\0\0\x01MM\0\x02".to_vec();
            notes.extend([0, 1, 0, 9, 0, 0, 0, 1, 0, 0, 0, 13]);
            notes.extend([0, 0x11, 0, 2, 0, 0, 0, length, 0, 0, 0, at]);
            notes.extend(b"\0\0\0\0A1-B2\0");
            notes
        };
        assert_eq!(content_id(&notes(44, 6)), Some("A1-B2".to_owned()));
        for broken in [
            notes(44, 200),
            notes(200, 6),
            notes(40, 3),
            notes(44, 6)[..30].to_vec(),
        ] {
            assert_eq!(content_id(&broken), None);
        }
        assert_eq!(content_id(b"Apple iOS\0\0\x01II\0\x02"), None);
        assert_eq!(content_id(b"Nikon\0"), None);
    }
}
