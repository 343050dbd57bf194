//! Reads the comments of JPEG and PNG files, in which programs kept captions before there was XMP.

use crate::containers::{chunks, jpeg};
use crate::details::{Account, machine_texts, words};
use crate::sniff::Format;
use crate::text;

const JPEG_COMMENT: u8 = 0xFE;
/// More than the longest caption takes in any character set.
const TEXT_BYTES_MAX: usize = 64 << 10;

pub(super) fn read(bytes: &[u8], format: Format) -> Account {
    let named = |keyword: &[u8]| typed(&chunks::png_text_named(bytes, keyword, TEXT_BYTES_MAX)?);
    match format {
        Format::Jpeg => {
            let mut comments = jpeg::segments(bytes).filter(|(marker, _)| *marker == JPEG_COMMENT);
            Account {
                comment: comments.find_map(|(_, body)| typed(body)),
                ..Account::default()
            }
        }
        Format::Png => Account {
            title: named(b"Title"),
            comment: named(b"Description").or_else(|| named(b"Comment")),
            ..Account::default()
        },
        _ => Account::default(),
    }
}

/// The text of a comment, unless a program has signed it or keeps binary data in it.
fn typed(comment: &[u8]) -> Option<String> {
    let is_binary =
        |c: char| c.is_control() && !c.is_whitespace() || c == char::REPLACEMENT_CHARACTER;
    let text = text::decode(comment);
    if text.trim_end_matches('\0').contains(is_binary) {
        return None;
    }
    words::caption(&text).filter(|text| !machine_texts::is_program_comment(text))
}
