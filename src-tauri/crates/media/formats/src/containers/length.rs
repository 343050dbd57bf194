//! Finds files that are shorter than their containers say. Decoders often show the beginning of these without a word.

use std::io::{Read, Seek, SeekFrom};

use memchr::memmem::find;

use super::other_video::ASF_PROPERTIES;

const HEAD_BYTES: u64 = 4096;
const BOXES_MAX: usize = 4096;
/// Boxes with coded pictures, or with the index of a video. Other boxes can be something that a phone has appended.
const CONTENT: [&[u8]; 5] = [b"mdat", b"moov", b"jp2c", b"jxlc", b"jxlp"];

/// Whether the end of a file of this size is missing. False if its container does not say.
pub fn is_cut(file: &mut (impl Read + Seek), size: u64) -> bool {
    let mut head = Vec::new();
    if file
        .by_ref()
        .take(HEAD_BYTES)
        .read_to_end(&mut head)
        .is_err()
    {
        return false;
    }
    let expected = match head.as_slice() {
        [b'R', b'I', b'F', b'F', rest @ ..] => riff(rest),
        [0x1A, 0x45, 0xDF, 0xA3, ..] => matroska(&head),
        [0x30, 0x26, 0xB2, 0x75, ..] => windows_media(&head),
        _ => boxes(file, size),
    };
    expected.is_some_and(|expected| expected > size)
}

/// Some programs count the header's eight bytes and some do not. A stream has the highest number.
fn riff(rest: &[u8]) -> Option<u64> {
    let length = u32::from_le_bytes(*rest.first_chunk()?);
    (length != u32::MAX).then_some(length.into())
}

/// The segment's length has as many bytes as it begins with zero bits, plus one. All ones mean that it is unknown.
fn matroska(head: &[u8]) -> Option<u64> {
    let at = find(head, b"\x18\x53\x80\x67")? + 4;
    let count = head.get(at).filter(|first| **first != 0)?.leading_zeros() as usize + 1;
    let bytes = head.get(at..at + count)?.iter();
    let unknown = (1 << (7 * count)) - 1;
    let length = bytes.fold(0, |sum, byte| sum << 8 | u64::from(*byte)) & unknown;
    (length != unknown).then_some((at + count) as u64 + length)
}

fn windows_media(head: &[u8]) -> Option<u64> {
    let rest = head.get(find(head, &ASF_PROPERTIES)? + 40..)?;
    Some(u64::from_le_bytes(*rest.first_chunk()?))
}

/// The end of the box with content in which the file ends.
fn boxes(file: &mut (impl Read + Seek), size: u64) -> Option<u64> {
    let mut at = 0;
    for _ in 0..BOXES_MAX {
        let mut header = [0; 8];
        file.seek(SeekFrom::Start(at)).ok()?;
        file.read_exact(&mut header).ok()?;
        let mut length = u64::from(u32::from_be_bytes(*header.first_chunk()?));
        if length == 1 {
            let mut long = [0; 8];
            file.read_exact(&mut long).ok()?;
            length = u64::from_be_bytes(long);
        }
        at = at.checked_add(length).filter(|_| length >= 8)?;
        if at > size {
            return CONTENT.contains(&&header[4..]).then_some(at);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;

    fn is_cut(bytes: &[u8]) -> bool {
        super::is_cut(&mut Cursor::new(bytes), bytes.len() as u64)
    }

    #[test]
    fn the_expected_length_is_read_from_the_container() {
        let content = [7; 20];
        let windows = [
            &b"\x30\x26\xb2\x75"[..],
            &ASF_PROPERTIES,
            &[0; 24],
            &72_u64.to_le_bytes(),
        ]
        .concat();
        for head in [
            &b"\0\0\0\x0cftypisom\0\0\0\x1cmdat"[..],
            b"\0\0\0\x0cftypisom\0\0\0\x01mdat\0\0\0\0\0\0\0\x24",
            b"\0\0\0\x0cjP  \r\n\x87\n\0\0\0\x1cjp2c",
            b"RIFF\x18\0\0\0AVI ",
            b"\x1a\x45\xdf\xa3\x80\x18\x53\x80\x67\x40\x14",
            &windows,
        ] {
            let whole = [head, &content].concat();
            assert!(
                !is_cut(&whole) && is_cut(&whole[..whole.len() - 10]),
                "{}",
                head.escape_ascii()
            );
        }
        for unknown in [
            &b"\0\0\0\x0cftypisom\0\0\0\0mdat.."[..],
            b"\0\0\0\x0cftypheic\x7f\0\0\0SEFT",
            b"RIFF\xff\xff\xff\xffAVI ",
            b"\x1a\x45\xdf\xa3\x80\x18\x53\x80\x67\x01\xff\xff\xff\xff\xff\xff\xff",
            b"",
        ] {
            assert!(!is_cut(unknown), "{}", unknown.escape_ascii());
        }
    }
}
