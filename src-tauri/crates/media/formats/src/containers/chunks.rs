//! Reads the chunks of PNG and RIFF (WebP) files.
//!
//! Sources: PNG specification 5.3; RIFF Container of the WebP specification.

use std::io::Read;

/// Maximum number of chunks that are read.
pub(crate) const MAX_CHUNKS: usize = 65_536;

/// The name and content of each chunk of a PNG file, up to the first damaged one.
pub fn png(bytes: &[u8]) -> impl Iterator<Item = ([u8; 4], &[u8])> {
    let mut rest = bytes.get(8..).unwrap_or_default();
    let next = move || {
        let (head, behind) = rest.split_first_chunk::<8>()?;
        let [a, b, c, d, name @ ..] = *head;
        let length = u32::from_be_bytes([a, b, c, d]) as usize;
        let body = behind.get(..length)?;
        // A checksum follows.
        rest = behind.get(length.checked_add(4)?..).unwrap_or_default();
        Some((name, body))
    };
    std::iter::from_fn(next).take(MAX_CHUNKS)
}

/// The name and content of each chunk of a WebP file; chunks are padded to even sizes.
pub(crate) fn webp(bytes: &[u8]) -> impl Iterator<Item = ([u8; 4], &[u8])> {
    let mut rest = bytes.get(12..).unwrap_or_default();
    let next = move || {
        let (head, behind) = rest.split_first_chunk::<8>()?;
        let [n, a, m, e, size @ ..] = *head;
        let size = u32::from_le_bytes(size) as usize;
        let body = behind.get(..size)?;
        rest = behind
            .get(size.checked_add(size % 2)?..)
            .unwrap_or_default();
        Some(([n, a, m, e], body))
    };
    std::iter::from_fn(next).take(MAX_CHUNKS)
}

/// The keyword of a PNG's chunk with text. `None` for other chunks.
pub fn png_keyword(name: [u8; 4], chunk: &[u8]) -> Option<&[u8]> {
    let is_text = matches!(&name, b"tEXt" | b"zTXt" | b"iTXt");
    chunk.split(|byte| *byte == 0).next().filter(|_| is_text)
}

/// Up to `limit` bytes of the text in such a chunk, unpacked if it is compressed. What was unpacked before a damaged
/// place still counts.
pub fn png_text(name: [u8; 4], chunk: &[u8], limit: usize) -> Option<Vec<u8>> {
    fn behind_zero(bytes: &[u8]) -> Option<&[u8]> {
        bytes.splitn(2, |byte| *byte == 0).nth(1)
    }
    let (is_packed, text) = match (&name, behind_zero(chunk)?) {
        (b"tEXt", text) => (false, text),
        (b"zTXt", [_method, text @ ..]) => (true, text),
        // The language and the translated keyword come before the text.
        (b"iTXt", [flag, _method, rest @ ..]) => (*flag == 1, behind_zero(behind_zero(rest)?)?),
        _ => return None,
    };
    if !is_packed {
        return Some(text.get(..limit).unwrap_or(text).to_vec());
    }
    let mut unpacked = Vec::new();
    let mut inflating = flate2::read::ZlibDecoder::new(text).take(limit as u64);
    let is_whole = inflating.read_to_end(&mut unpacked).is_ok();
    (is_whole || !unpacked.is_empty()).then_some(unpacked)
}

/// The first text with this keyword in a PNG file, up to `limit` bytes.
pub fn png_text_named(bytes: &[u8], keyword: &[u8], limit: usize) -> Option<Vec<u8>> {
    let (name, chunk) =
        png(bytes).find(|(name, chunk)| png_keyword(*name, chunk) == Some(keyword))?;
    png_text(name, chunk, limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chunks_are_found_until_one_is_broken() {
        let file = b"\x89PNG\r\n\x1a\n\0\0\0\x02aBcDxy\0\0\0\0\0\0\0\x09tEXt";
        assert_eq!(png(file).collect::<Vec<_>>(), [(*b"aBcD", &b"xy"[..])]);
        let file = b"RIFF\0\0\0\0WEBPXMP \x01\0\0\0x\0EXIF\xff\xff\xff\xff";
        assert_eq!(webp(file).collect::<Vec<_>>(), [(*b"XMP ", &b"x"[..])]);
        assert_eq!(png(b"").count() + webp(b"RIFF").count(), 0);
    }

    #[test]
    fn texts_of_each_kind_are_unpacked_up_to_a_limit() {
        let mut packed = Vec::new();
        let mut packing =
            flate2::read::ZlibEncoder::new(&b"hello"[..], flate2::Compression::best());
        packing.read_to_end(&mut packed).unwrap();
        for (name, chunk) in [
            (*b"tEXt", b"key\0hello".to_vec()),
            (*b"zTXt", [b"key\0\0", &packed[..]].concat()),
            (*b"iTXt", b"key\0\0\0en\0Key\0hello".to_vec()),
            (*b"iTXt", [b"key\0\x01\0\0\0", &packed[..]].concat()),
        ] {
            assert_eq!(png_keyword(name, &chunk).unwrap(), b"key");
            assert_eq!(png_text(name, &chunk, 100).unwrap(), b"hello");
            assert_eq!(png_text(name, &chunk, 4).unwrap(), b"hell");
        }
        assert_eq!(png_text(*b"iTXt", b"key\0\0\0\0", 100), None);
        assert_eq!(png_text(*b"iTXt", b"key\0\x01\0\0\0not packed", 100), None);
        assert_eq!(png_text(*b"IDAT", b"key\0hello", 100), None);
    }
}
