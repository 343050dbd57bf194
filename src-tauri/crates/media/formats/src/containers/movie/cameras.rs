//! The names of cameras in their makers' own boxes.
//!
//! Source: ExifTool's tables for QuickTime's user data, Nikon and GoPro.

use encoding_rs::UTF_8;
use exif::Tag;
use memchr::memmem::find;

use super::Movie;
use crate::containers::EXIF_PREFIX;
use crate::containers::isobmff::{boxes, child};
use crate::containers::tiff_directories::Tiff;
use crate::containers::video_texts::Field;

/// Nikon's make and model are among its first tags.
const NIKON_TAGS_MAX: usize = 8;

impl Movie {
    pub(super) fn take_camera(&mut self, user_data: &[u8]) {
        for (name, body) in boxes(user_data) {
            match &name {
                b"CNMN" => self.take(Field::Model, body, UTF_8),
                // Canon, Panasonic and Leica add a small picture with the EXIF of a photo.
                b"CNTH" | b"PANA" | b"LEIC" if self.make.is_none() => self.take_exif(body),
                b"NCDT" => self.take_nikon(child(body, b"NCTG", 0).unwrap_or_default()),
                b"GPMF" if let Some(model) = gopro_model(body) => self.take_both(b"GoPro", model),
                b"smta"
                    if let Some(model) = body.get(4..).and_then(|rest| child(rest, b"mdln", 0)) =>
                {
                    self.take_both(b"samsung", model);
                }
                _ => {}
            }
        }
    }

    fn take_both(&mut self, make: &[u8], model: &[u8]) {
        self.take(Field::Make, make, UTF_8);
        self.take(Field::Model, model, UTF_8);
    }

    fn take_exif(&mut self, body: &[u8]) {
        let block = find(body, EXIF_PREFIX).map(|at| &body[at + EXIF_PREFIX.len()..]);
        if let Some(first) = block.and_then(|block| Tiff::of_exif(block).first()) {
            let text = |tag: Tag| first.bytes(tag.number()).unwrap_or_default();
            self.take_both(text(Tag::Make), text(Tag::Model));
        }
    }

    /// Each tag has its number, its type, and the length of its text.
    fn take_nikon(&mut self, mut tags: &[u8]) {
        for _ in 0..NIKON_TAGS_MAX {
            let [0, 0, 0, number, 0, 2, high, low, rest @ ..] = tags else {
                return;
            };
            let Some((text, behind)) =
                rest.split_at_checked(usize::from(u16::from_be_bytes([*high, *low])))
            else {
                return;
            };
            match number {
                1 => self.take(Field::Make, text, UTF_8),
                2 => self.take(Field::Model, text, UTF_8),
                _ => {}
            }
            tags = behind;
        }
    }
}

/// The key `MINF` is followed by the type for text, and by two numbers whose product is its length.
fn gopro_model(body: &[u8]) -> Option<&[u8]> {
    let [size, high, low, rest @ ..] = &body[find(body, b"MINFc")? + 5..] else {
        return None;
    };
    rest.get(..usize::from(*size) * usize::from(u16::from_be_bytes([*high, *low])))
}
