//! Reads the segments of a JPEG up to the image data. Stray bytes between them are passed over, as viewers do.

use std::borrow::Cow;

/// Maximum number of segments that are read.
const MAX_SEGMENTS: usize = 512;
const START_OF_SCAN: u8 = 0xDA;
pub(crate) const END_OF_IMAGE: u8 = 0xD9;
const SEQUENTIAL_FRAMES: [u8; 2] = [0xC0, 0xC1];

/// The marker and content of each segment before the first scan, up to the first damaged one.
pub fn segments(bytes: &[u8]) -> impl Iterator<Item = (u8, &[u8])> {
    let mut rest = bytes.strip_prefix(b"\xff\xd8").unwrap_or_default();
    let next = move || {
        rest = at_marker(rest);
        let [0xFF, marker, high, low, ..] = rest else {
            return None;
        };
        if matches!(*marker, START_OF_SCAN | END_OF_IMAGE) {
            return None;
        }
        let length = usize::from(*high) << 8 | usize::from(*low);
        let body = rest.get(4..2 + length)?;
        rest = &rest[2 + length..];
        Some((*marker, body))
    };
    std::iter::from_fn(next).take(MAX_SEGMENTS)
}

/// Everything after the marker of the first scan.
pub fn scans(bytes: &[u8]) -> Option<&[u8]> {
    let mut rest = bytes.strip_prefix(b"\xff\xd8")?;
    for (_, body) in segments(bytes) {
        rest = &at_marker(rest)[4 + body.len()..];
    }
    at_marker(rest).strip_prefix(&[0xFF, START_OF_SCAN])
}

/// The same JPEG without stray bytes between the segments before the first scan.
pub fn without_stray_bytes(bytes: &[u8]) -> Cow<'_, [u8]> {
    let mut clean = b"\xff\xd8".to_vec();
    let mut rest = bytes.get(2..).unwrap_or_default();
    for (marker, body) in segments(bytes) {
        // A segment has at most 65,533 bytes.
        clean.extend([0xFF, marker]);
        clean.extend((body.len() as u16 + 2).to_be_bytes());
        clean.extend(body);
        rest = &at_marker(rest)[4 + body.len()..];
    }
    rest = at_marker(rest);
    if clean.len() + rest.len() == bytes.len() {
        return Cow::Borrowed(bytes);
    }
    clean.extend(rest);
    Cow::Owned(clean)
}

/// The picture of a JPEG that has Samsung's trailer in place of the end marker, as panoramas do, with that marker.
pub fn with_end_marker(bytes: &[u8]) -> Option<Vec<u8>> {
    let number = |bytes: &[u8]| Some(u32::from_le_bytes(*bytes.first_chunk()?) as usize);
    let (rest, length) = bytes.strip_suffix(b"SEFT")?.split_last_chunk::<4>()?;
    let (rest, directory) = rest.split_at(rest.len().checked_sub(number(length)?)?);
    // Each entry says how far before the directory its data begins.
    let entries = directory.strip_prefix(b"SEFH")?.get(8..)?.chunks_exact(12);
    let picture = &rest[..rest
        .len()
        .checked_sub(entries.filter_map(|entry| number(&entry[4..])).max()?)?];
    let end = [0xFF, END_OF_IMAGE];
    (!picture.ends_with(&end)).then(|| [picture, &end].concat())
}

/// A sequential JPEG always has all 64 coefficients in its scan, and decoders ignore what its header says about that.
/// Some of Samsung's phones write zeros there. libjpeg then warns, and so would report no real damage. Returns such a
/// file with the right values.
pub fn with_whole_scan(bytes: &[u8]) -> Option<Vec<u8>> {
    const WHOLE: [u8; 3] = [0, 63, 0];
    let mut rest = bytes.get(2..)?;
    let mut is_sequential = false;
    for (marker, body) in segments(bytes) {
        is_sequential |= SEQUENTIAL_FRAMES.contains(&marker);
        rest = &at_marker(rest)[4 + body.len()..];
    }
    let scan = at_marker(rest);
    let [0xFF, START_OF_SCAN, _, _, components, ..] = *scan else {
        return None;
    };
    let at = bytes.len() - scan.len() + 5 + 2 * usize::from(components);
    if !is_sequential || bytes.get(at..at + WHOLE.len())? == WHOLE {
        return None;
    }
    Some([&bytes[..at], &WHOLE, &bytes[at + WHOLE.len()..]].concat())
}

/// The bytes from the next marker on. Any number of fill bytes can precede it.
fn at_marker(bytes: &[u8]) -> &[u8] {
    let is_marker = |pair: &[u8]| pair[0] == 0xFF && !matches!(pair[1], 0 | 0xFF);
    let at = bytes.windows(2).position(is_marker);
    &bytes[at.unwrap_or(bytes.len())..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn segments_end_where_the_pixels_begin() {
        let bytes = b"\xff\xd8\xff\xe1\0\x05abc\xff\xff\xed\0\x02\xff\xda\0\x04xx\xff\xe1\0\x02";
        let found: Vec<_> = segments(bytes).collect();
        assert_eq!(found, [(0xE1, &b"abc"[..]), (0xED, &b""[..])]);
        for broken in [
            &b"\xff\xd8\xff\xe1\0\x01"[..],
            b"\xff\xd8\xff\xe1\xff\xff",
            b"\xff\xd8",
            b"",
        ] {
            assert_eq!(segments(broken).count(), 0);
        }
    }

    #[test]
    fn stray_bytes_are_left_out() {
        fn check(bytes: &[u8], expect: &[u8]) {
            assert_eq!(*without_stray_bytes(bytes), *expect);
        }
        let clean = b"\xff\xd8\xff\xe1\0\x05abc\xff\xed\0\x02\xff\xda\0\x04xx\xff\0y\xff\xd9";
        check(clean, clean);
        check(
            b"\xff\xd8\0\xff\0\xff\xe1\0\x05abc\xff\xed\0\x02zz\xff\xff\xda\0\x04xx\xff\0y\xff\xd9",
            clean,
        );
        check(b"\xff\xd8\xff\xe1\xff\xff", b"\xff\xd8\xff\xe1\xff\xff");
        check(b"\xff\xd8", b"\xff\xd8");
        check(b"", b"\xff\xd8");
    }
}
