//! Finds the texts in MP4 and QuickTime files: in user data, in the lists of iTunes and Apple, and in Windows' box.
//!
//! Sources: Apple, QuickTime File Format (user data, metadata keys); ExifTool's tables for QuickTime, 3GPP and
//! Microsoft's `Xtra`.

use encoding_rs::{MACINTOSH, UTF_8, UTF_16BE};

use super::Movie;
use crate::containers::isobmff::{boxes, child};
use crate::containers::sony_clip;
use crate::containers::video_texts::Field;

/// Maximum number of keys in Apple's metadata, and of Windows' properties and their values.
const ENTRIES_MAX: usize = 1024;
/// The longest key that has a meaning here is far shorter.
const KEY_BYTES_MAX: usize = 100;
/// Lower numbers are the languages of the classic Mac OS, whose texts are in its character set.
const FIRST_ISO_LANGUAGE: u16 = 0x400;

impl Movie {
    pub(super) fn take_user_data(&mut self, body: &[u8]) {
        for (name, body) in boxes(body) {
            // The boxes of 3GPP begin with four bytes of version and a language.
            let of_3gpp = body.get(6..).unwrap_or_default();
            match &name {
                b"loci" => self.take_location(body),
                b"Xtra" => self.take_xtra(body),
                b"titl" => self.take(Field::Title, of_3gpp, UTF_8),
                b"dscp" => self.take(Field::Caption, of_3gpp, UTF_8),
                b"kywd" if body.starts_with(b"\0") => self.take_counted_keywords(of_3gpp),
                // iPhones write a plain list there.
                b"kywd" => self.take(Field::Keywords, body, UTF_8),
                _ => match field_of(name) {
                    Some(field) if body.get(4..8) == Some(b"data") => self.take_item(field, body),
                    Some(field) => self.take_quicktime_text(field, body),
                    None => {}
                },
            }
        }
    }

    /// A length, a language, and a text.
    fn take_quicktime_text(&mut self, field: Field, body: &[u8]) {
        let [high, low, first, second, text @ ..] = body else {
            return;
        };
        let text = text
            .get(..usize::from(u16::from_be_bytes([*high, *low])))
            .unwrap_or(text);
        // Many programs write UTF-8 whatever the language.
        let is_classic = u16::from_be_bytes([*first, *second]) < FIRST_ISO_LANGUAGE
            && str::from_utf8(text).is_err();
        self.take(field, text, if is_classic { MACINTOSH } else { UTF_8 });
    }

    /// Their number, and then each with its length.
    fn take_counted_keywords(&mut self, body: &[u8]) {
        let mut rest = body.get(1..).unwrap_or_default();
        for _ in 0..body.first().copied().unwrap_or(0) {
            let Some((keyword, behind)) = rest
                .split_first()
                .and_then(|(length, rest)| rest.split_at_checked(usize::from(*length)))
            else {
                break;
            };
            self.take(Field::Keywords, keyword, UTF_8);
            rest = behind;
        }
    }

    /// A box `meta`. It has Sony's XML, or a list whose items have the names of iTunes or the numbers of keys.
    pub(super) fn take_meta(&mut self, meta: &[u8]) {
        // In QuickTime, the box contains boxes directly. In MP4, four bytes precede them.
        let meta = if meta.get(4..8) == Some(b"hdlr") {
            meta
        } else {
            meta.get(4..).unwrap_or_default()
        };
        if let Some(clip) = child(meta, b"xml ", 4).and_then(sony_clip::read) {
            self.take_missing(clip);
        }
        let keys = boxes(child(meta, b"keys", 8).unwrap_or_default()).take(ENTRIES_MAX);
        let keys = Vec::from_iter(keys.map(|(_, key)| field_named(key)));
        for (name, item) in boxes(child(meta, b"ilst", 0).unwrap_or_default()) {
            let index = (u32::from_be_bytes(name) as usize).checked_sub(1);
            if let Some(field) = field_of(name).or_else(|| *keys.get(index?)?) {
                self.take_item(field, item);
            }
        }
    }

    /// Each value of an item starts with its type and language.
    fn take_item(&mut self, field: Field, item: &[u8]) {
        const UTF16: u8 = 2;
        const SIGNED: u8 = 21;
        const UNSIGNED: u8 = 22;
        const FLOAT: u8 = 23;
        for (_, data) in boxes(item).filter(|(name, _)| name == b"data") {
            let Some(([_, _, _, kind, ..], value)) = data.split_first_chunk::<8>() else {
                continue;
            };
            match (*kind, value) {
                (UTF16, _) => self.take(field, value, UTF_16BE),
                (SIGNED | UNSIGNED, [.., number]) => {
                    self.take(field, number.to_string().as_bytes(), UTF_8);
                }
                (FLOAT, &[a, b, c, d]) => {
                    let number = f32::from_be_bytes([a, b, c, d]);
                    self.take(field, number.to_string().as_bytes(), UTF_8);
                }
                _ => self.take(field, value, UTF_8),
            }
        }
    }

    /// What Windows Explorer writes. A property has the length of its name, the name, the number of its values, and the
    /// values, each of which begins with its type.
    fn take_xtra(&mut self, body: &[u8]) {
        const TEXT: [u8; 2] = [0, 8];
        let properties = sized(body).filter_map(|property| {
            let (length, rest) = property.split_first_chunk()?;
            let (name, rest) = rest.split_at_checked(u32::from_be_bytes(*length) as usize)?;
            Some((field_named(name)?, rest.get(4..)?))
        });
        for (field, values) in properties {
            for (kind, value) in sized(values).filter_map(<[u8]>::split_first_chunk::<2>) {
                self.take_of_windows(field, value, *kind == TEXT);
            }
        }
    }
}

/// The field that a box with this name has, in user data and in the list of iTunes.
fn field_of(name: [u8; 4]) -> Option<Field> {
    Some(match &name {
        b"\xa9nam" => Field::Title,
        b"\xa9des" | b"desc" | b"ldes" => Field::Caption,
        b"\xa9cmt" => Field::Comment,
        b"\xa9key" | b"keyw" => Field::Keywords,
        b"\xa9mak" => Field::Make,
        b"\xa9mod" | b"\xa9mdl" => Field::Model,
        b"\xa9day" => Field::Date,
        b"\xa9xyz" => Field::Place,
        _ => return None,
    })
}

fn field_named(key: &[u8]) -> Option<Field> {
    let key = Some(key).filter(|key| key.len() <= KEY_BYTES_MAX)?;
    Field::named(str::from_utf8(key).ok()?)
}

/// The contents of entries that begin with their whole size. The last one may be cut off.
fn sized(mut bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    let next = move || {
        let (size, rest) = bytes.split_first_chunk()?;
        let length = (u32::from_be_bytes(*size) as usize).checked_sub(size.len())?;
        let (entry, behind) = rest.split_at(length.min(rest.len()));
        bytes = behind;
        Some(entry)
    };
    std::iter::from_fn(next).take(ENTRIES_MAX)
}
