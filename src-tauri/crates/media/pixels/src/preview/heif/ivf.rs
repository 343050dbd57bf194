//! IVF, the simplest container for a row of coded pictures. Every version of ffmpeg reads it.

/// The beginning of a stream. ffmpeg ignores the number of pictures.
pub(super) fn header(codec: [u8; 4], size: (u32, u32), pictures: u32) -> Vec<u8> {
    let mut out = [&b"DKIF\0\0\x20\0"[..], &codec].concat();
    for edge in [size.0, size.1] {
        out.extend(u16::try_from(edge).unwrap_or(u16::MAX).to_le_bytes());
    }
    // 25 pictures a second, their number, and an unused field.
    for number in [25, 1, pictures, 0] {
        out.extend(number.to_le_bytes());
    }
    out
}

/// A picture with its position in the stream.
pub(super) fn packet(number: u64, picture: &[u8]) -> Vec<u8> {
    let length = (picture.len() as u32).to_le_bytes();
    [&length[..], &number.to_le_bytes(), picture].concat()
}
