//! What the texts in a video mean. Each container has its own names for them, and all of them end up in
//! [`Movie::take`], which limits their length and number.

use encoding_rs::{Encoding, UTF_8, UTF_16LE};
use kinfolio_common::limits::FILE_LABELS_MAX;

use super::movie::Movie;
use crate::details::words;
use crate::taken;

/// More than the longest caption takes in any character set. The rest of a text is not even decoded.
const TEXT_BYTES_MAX: usize = 64 << 10;

/// The meaning of a text.
#[derive(Clone, Copy)]
pub(super) enum Field {
    Title,
    Caption,
    Comment,
    /// Tags, separated by commas or semicolons.
    Keywords,
    /// One tag of Windows, with slashes between its parts.
    Category,
    /// A rating from 0 to 5.
    Stars,
    /// A rating from 0 to 100.
    Percent,
    Make,
    Model,
    ContentId,
    Date,
    Place,
}

impl Field {
    /// The field with this key in Apple's and Android's metadata, in Windows' properties, or in Matroska's tags. ffmpeg
    /// writes the same keys without a prefix.
    pub(super) fn named(key: &str) -> Option<Field> {
        let prefixes = ["com.apple.quicktime.", "com.android."];
        let name = prefixes.iter().find_map(|prefix| key.strip_prefix(prefix));
        Some(match name.unwrap_or(key).to_ascii_lowercase().as_str() {
            "title" | "displayname" => Field::Title,
            "description" => Field::Caption,
            "comment" | "wm/subtitle" => Field::Comment,
            "keywords" => Field::Keywords,
            "wm/category" => Field::Category,
            "rating.user" => Field::Stars,
            "wm/shareduserrating" => Field::Percent,
            "make" | "manufacturer" => Field::Make,
            "model" => Field::Model,
            "content.identifier" => Field::ContentId,
            "creationdate" => Field::Date,
            "location.iso6709" => Field::Place,
            _ => return None,
        })
    }
}

impl Movie {
    /// Takes a text in this encoding, unless it has a byte order mark. The first text for a field counts, and tags add
    /// up.
    pub(super) fn take(&mut self, field: Field, bytes: &[u8], encoding: &'static Encoding) {
        let (text, ..) = encoding.decode(bytes.get(..TEXT_BYTES_MAX).unwrap_or(bytes));
        let text = text.trim_matches(|c: char| c.is_control() || c.is_whitespace());
        let fill = |own: &mut Option<String>, clean: fn(&str) -> Option<String>| {
            *own = own.take().or_else(|| clean(text.split('\0').next()?));
        };
        let said = &mut self.words;
        let room = FILE_LABELS_MAX.saturating_sub(said.keywords.len());
        let rating = |stars: fn(f64) -> Option<u8>| stars(text.parse().ok()?);
        match field {
            Field::Title => fill(&mut said.title, words::caption),
            Field::Caption => fill(&mut said.caption, words::caption),
            Field::Comment => fill(&mut said.comment, words::caption),
            Field::Keywords => {
                let keywords = text.split([',', ';', '\0']).filter_map(words::keyword);
                said.keywords.extend(keywords.take(room));
            }
            Field::Category => {
                let tags = text.split(';').filter_map(|tag| words::tag(tag.split('/')));
                said.keywords.extend(tags.take(room));
            }
            Field::Stars => said.rating = said.rating.or(rating(words::stars)),
            Field::Percent => said.rating = said.rating.or(rating(words::stars_of_percent)),
            Field::Make => fill(&mut self.make, words::name),
            Field::Model => fill(&mut self.model, words::name),
            Field::ContentId => fill(&mut self.content_id, words::name),
            Field::Date => self.take_date(taken::from_iso(text)),
            Field::Place => self.take_place(text),
        }
    }

    /// Takes a text whose container names no encoding.
    pub(super) fn take_guessed(&mut self, field: Field, bytes: &[u8]) {
        let bytes = bytes.get(..TEXT_BYTES_MAX).unwrap_or(bytes);
        self.take(field, bytes, crate::text::guess([bytes]));
    }

    /// Takes a property of Windows: a number or a text, both little-endian.
    pub(super) fn take_of_windows(&mut self, field: Field, value: &[u8], is_text: bool) {
        if is_text {
            self.take(field, value, UTF_16LE);
        } else if let Some(number) = value.first_chunk() {
            self.take(
                field,
                u32::from_le_bytes(*number).to_string().as_bytes(),
                UTF_8,
            );
        }
    }
}
