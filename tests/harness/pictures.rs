//! Small pictures, and files that are hard to import.

use crate::prng::Prng;

/// Pixels of a small picture's edge.
const EDGE: u16 = 24;

/// A sound PNG of less than 1 KB, different for each state of the generator.
#[must_use]
pub fn small(prng: &mut Prng) -> Vec<u8> {
    let mut rows = Vec::new();
    for _ in 0..EDGE {
        // Each row begins with its filter: none.
        rows.push(0);
        rows.extend((0..EDGE).map(|_| u8::try_from(prng.below(256)).expect("a byte")));
    }
    let length = u16::try_from(rows.len()).expect("a small picture");
    // A zlib stream with one block that is not compressed.
    let mut data = vec![0x78, 0x01, 1];
    data.extend(length.to_le_bytes());
    data.extend((!length).to_le_bytes());
    data.extend(&rows);
    data.extend(adler32(&rows).to_be_bytes());
    let mut header = Vec::new();
    header.extend(u32::from(EDGE).to_be_bytes());
    header.extend(u32::from(EDGE).to_be_bytes());
    // Eight bits of grey.
    header.extend([8, 0, 0, 0, 0]);
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    chunk(&mut png, *b"IHDR", &header);
    chunk(&mut png, *b"IDAT", &data);
    chunk(&mut png, *b"IEND", &[]);
    png
}

/// Adler-32 as zlib wants it (RFC 1950).
fn adler32(bytes: &[u8]) -> u32 {
    let step = |(low, high): (u32, u32), byte: &u8| {
        let low = (low + u32::from(*byte)) % 65_521;
        (low, (high + low) % 65_521)
    };
    let (low, high) = bytes.iter().fold((1, 0), step);
    high << 16 | low
}

/// A PNG that says it has `width` × `height` pixels and ends right after.
#[must_use]
pub fn png_bomb(width: u32, height: u32) -> Vec<u8> {
    let mut header = Vec::new();
    header.extend(width.to_be_bytes());
    header.extend(height.to_be_bytes());
    header.extend([8, 2, 0, 0, 0]);
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    chunk(&mut png, *b"IHDR", &header);
    // An empty zlib stream: no pixel is there.
    chunk(&mut png, *b"IDAT", &[0x78, 0x9c, 0x03, 0, 0, 0, 0, 1]);
    chunk(&mut png, *b"IEND", &[]);
    png
}

fn chunk(png: &mut Vec<u8>, kind: [u8; 4], data: &[u8]) {
    let length = u32::try_from(data.len()).expect("a small chunk");
    png.extend(length.to_be_bytes());
    let begin = png.len();
    png.extend(kind);
    png.extend(data);
    let sum = crc32(&png[begin..]);
    png.extend(sum.to_be_bytes());
}

/// CRC-32 as PNG wants it (ISO 3309).
fn crc32(bytes: &[u8]) -> u32 {
    let step = |sum: u32, byte: &u8| {
        (0..8).fold(sum ^ u32::from(*byte), |sum, _| {
            if sum & 1 == 1 {
                (sum >> 1) ^ 0xedb8_8320
            } else {
                sum >> 1
            }
        })
    };
    !bytes.iter().fold(u32::MAX, step)
}

/// `jpeg` with an EXIF block whose offsets lead nowhere.
#[must_use]
pub fn with_broken_exif(jpeg: &[u8]) -> Vec<u8> {
    let mut broken = jpeg[..2].to_vec();
    let exif = b"Exif\0\0II*\0\xff\xff\xff\x7f\xff\xff\xff\xff";
    let length = u16::try_from(exif.len() + 2).expect("a small block");
    broken.extend([0xff, 0xe1]);
    broken.extend(length.to_be_bytes());
    broken.extend(exif);
    broken.extend(without_exif(&jpeg[2..]));
    broken
}

/// What follows the application blocks at the head of `rest`.
fn without_exif(mut rest: &[u8]) -> &[u8] {
    while let [0xff, 0xe0..=0xef, high, low, ..] = rest {
        let length = 2 + usize::from(u16::from_be_bytes([*high, *low]));
        rest = rest.get(length..).unwrap_or_default();
    }
    rest
}
