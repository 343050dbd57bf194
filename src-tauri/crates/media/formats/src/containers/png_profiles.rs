//! The raw profiles of a PNG file. ImageMagick and programs that use it write EXIF, IPTC and XMP as hexadecimal digits
//! in texts named `Raw profile type …`.
//!
//! Source: ImageMagick's `coders/png.c`.

use kinfolio_common::limits::SIDECAR_BYTES_MAX;

use super::{EXIF_PREFIX, chunks};

/// The EXIF block of a raw profile, without the prefix that it has in a JPEG.
pub(crate) fn exif(bytes: &[u8]) -> Option<Vec<u8>> {
    let mut all = profiles(bytes).filter(|(kind, _)| matches!(kind, Kind::Exif | Kind::App1));
    all.find_map(|(kind, content)| match content.strip_prefix(EXIF_PREFIX) {
        Some(block) => Some(block.to_vec()),
        None => (kind == Kind::Exif).then_some(content),
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Exif,
    /// A segment of a JPEG, with EXIF or XMP.
    App1,
    Iptc,
    Xmp,
}

/// The raw profiles of a file.
pub(crate) fn profiles(bytes: &[u8]) -> impl Iterator<Item = (Kind, Vec<u8>)> {
    chunks::png(bytes).filter_map(|(name, body)| {
        let kind = chunks::png_keyword(name, body)?.strip_prefix(b"Raw profile type ")?;
        let kind = match kind.to_ascii_lowercase().as_slice() {
            b"exif" => Kind::Exif,
            b"app1" => Kind::App1,
            b"iptc" | b"8bim" => Kind::Iptc,
            b"xmp" => Kind::Xmp,
            _ => return None,
        };
        // Two digits for each byte, and some white space.
        let text = chunks::png_text(name, body, 3 * SIDECAR_BYTES_MAX)?;
        Some((kind, unfolded(&text)?))
    })
}

/// The content of a raw profile: its name and length on lines of their own, then lines of hexadecimal digits.
fn unfolded(text: &[u8]) -> Option<Vec<u8>> {
    let mut words = text
        .split(u8::is_ascii_whitespace)
        .filter(|word| !word.is_empty());
    let _name = words.next()?;
    let length: usize = std::str::from_utf8(words.next()?).ok()?.parse().ok()?;
    let mut digits = words.flatten().map(|digit| char::from(*digit).to_digit(16));
    let mut bytes = Vec::new();
    while bytes.len() < length {
        bytes.push((digits.next()?? << 4 | digits.next()??) as u8);
    }
    Some(bytes)
}
