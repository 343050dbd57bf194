//! Reads captions and other texts in EXIF, including Windows' own fields.
//!
//! `UserComment` is not read as a caption, because cameras and apps fill it with their own data.

use encoding_rs::UTF_16LE;
use exif::{Context, In, Tag, Value};

use super::Tags;
use crate::details::{Account, machine_texts, words};
use crate::text;

const RATING: Tag = Tag(Context::Tiff, 0x4746);
const XP_TITLE: Tag = Tag(Context::Tiff, 0x9C9B);
const XP_COMMENT: Tag = Tag(Context::Tiff, 0x9C9C);
const XP_KEYWORDS: Tag = Tag(Context::Tiff, 0x9C9E);
const XP_SUBJECT: Tag = Tag(Context::Tiff, 0x9C9F);
/// The type of texts in UTF-8 since EXIF 3.0.
const UTF8: u16 = 129;

pub(super) fn read(tags: &Tags) -> Account {
    let description = match tags.get(Tag::ImageDescription) {
        Some(Value::Ascii(lines)) => lines
            .iter()
            .find_map(|line| words::caption(&text::decode(line))),
        Some(Value::Unknown(UTF8, ..)) => {
            utf8(tags, Tag::ImageDescription).and_then(words::caption)
        }
        _ => None,
    };
    let is_camera_note = |text: &String| {
        let is_mode = |make: String| machine_texts::is_mode_of(&make, text);
        machine_texts::is_camera_default(text)
            || names_camera(tags, text)
            || tags.text(Tag::Make).is_some_and(is_mode)
    };
    let camera_note = description.clone().filter(is_camera_note);
    let [title, comment, subject] =
        [XP_TITLE, XP_COMMENT, XP_SUBJECT].map(|tag| words::caption(&wide(tags.get(tag)?)?));
    // Windows copies the title or the subject into the description, so its comment is the better caption then.
    let description = description.filter(|_| camera_note.is_none());
    let is_copy = |other: &Option<String>| {
        description
            .as_ref()
            .zip(other.as_ref())
            .is_some_and(|(copy, text)| is_copy_of(copy, text))
    };
    let comment = comment.filter(|text| !machine_texts::is_camera_default(text));
    let caption = if is_copy(&title) || is_copy(&subject) {
        comment.or(subject).or(description)
    } else {
        description.or(comment).or(subject)
    };
    let keywords = tags.get(XP_KEYWORDS).and_then(wide).unwrap_or_default();
    let keywords = keywords
        .split(';')
        .filter_map(|keyword| words::tag(keyword.split('/')));
    Account {
        keywords: words::distinct(keywords.collect()),
        caption,
        camera_note,
        title,
        rating: rating(tags).and_then(words::stars),
        ..Account::default()
    }
}

/// Some programs write it as a signed number, for -1 (rejected).
fn rating(tags: &Tags) -> Option<f64> {
    match tags.get(RATING)? {
        Value::SShort(stars) => stars.first().copied().map(f64::from),
        Value::SLong(stars) => stars.first().copied().map(f64::from),
        stars => stars.get_uint(0).map(f64::from),
    }
}

/// A text of the type UTF-8, which the EXIF reader does not know. It gives the place of the text, or of its offset if
/// it has more than four bytes.
pub(super) fn utf8(tags: &Tags, tag: Tag) -> Option<&str> {
    let exif = &tags
        .parts
        .iter()
        .find(|part| part.exif.get_field(tag, In::PRIMARY).is_some())?
        .exif;
    let Value::Unknown(UTF8, length, place) = exif.get_field(tag, In::PRIMARY)?.value else {
        return None;
    };
    let length = length as usize;
    let mut place = place as usize;
    if length > 4 {
        let offset = exif.buf().get(place..)?.first_chunk::<4>()?;
        place = if exif.little_endian() {
            u32::from_le_bytes(*offset)
        } else {
            u32::from_be_bytes(*offset)
        } as usize;
    }
    let text = exif.buf().get(place..place.checked_add(length)?)?;
    std::str::from_utf8(text).ok()
}

/// Whether a description repeats a text, perhaps in a code page that has lost or garbled the letters outside ASCII.
fn is_copy_of(description: &str, text: &str) -> bool {
    let ascii = |text: &str| Vec::from_iter(text.bytes().filter(u8::is_ascii_alphanumeric));
    description == text || !text.is_ascii() && ascii(description) == ascii(text)
}

/// Some cameras write their own name as the caption.
fn names_camera(tags: &Tags, caption: &str) -> bool {
    [Tag::Make, Tag::Model]
        .into_iter()
        .filter_map(|tag| tags.text(tag))
        .any(|name| name.eq_ignore_ascii_case(caption))
}

/// Windows' texts are UTF-16 (little-endian), stored as single bytes.
fn wide(value: &Value) -> Option<String> {
    let (Value::Byte(bytes) | Value::Undefined(bytes, _)) = value else {
        return None;
    };
    // Some programs end the text with a single zero byte.
    let (text, _) = UTF_16LE.decode_with_bom_removal(bytes.as_chunks::<2>().0.as_flattened());
    text.split('\0').next().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use crate::sniff::Format;

    /// An EXIF block with a caption of this type.
    fn block(kind: u16, text: &[u8]) -> Vec<u8> {
        let mut entry = [0x010E_u16.to_le_bytes(), kind.to_le_bytes()].concat();
        entry.extend((text.len() as u32).to_le_bytes());
        let mut behind = text;
        if text.len() <= 4 {
            entry.extend(text);
            entry.resize(12, 0);
            behind = b"";
        } else {
            entry.extend(26_u32.to_le_bytes());
        }
        [b"II*\0\x08\0\0\0\x01\0", &entry[..], &[0; 4], behind].concat()
    }

    #[test]
    fn captions_can_be_utf8_or_a_windows_encoding() {
        fn check(kind: u16, text: &[u8], expect: Option<&str>) {
            let words = crate::exif::read(&block(kind, text), Format::Tiff).words;
            assert_eq!(
                words.caption.as_deref(),
                expect,
                "{kind} {}",
                text.escape_ascii()
            );
        }
        check(2, "Grüße\0".as_bytes(), Some("Grüße"));
        check(2, b"f\xfcr 5 \x80\0", Some("für 5 €"));
        check(2, b"\xcc\xee\xf0\xe5\0", Some("Море"));
        check(129, "Grüße aus Łódź\0".as_bytes(), Some("Grüße aus Łódź"));
        check(129, "Öl\0".as_bytes(), Some("Öl"));
        check(129, b"SONY DSC\0", None);
        check(129, b"\xff\xff\xff\xff\xff", None);
        check(130, b"unknown\0", None);
        let mut cut = block(129, b"cut off");
        cut.truncate(30);
        assert_eq!(crate::exif::read(&cut, Format::Tiff).words.caption, None);
    }
}
