//! Text files that people save themselves, such as a key.

use std::io::{self, Read};

/// Decodes UTF-8, or UTF-16 after a byte order mark, which Windows PowerShell and Notepad write. The mark is left out.
///
/// # Errors
/// It is neither.
pub fn decode(bytes: &[u8]) -> io::Result<String> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    if is_malformed {
        return Err(io::Error::new(
            io::ErrorKind::InvalidData,
            "it is not text in UTF-8 or UTF-16",
        ));
    }
    Ok(text.into_owned())
}

/// Reads at most `bytes_max` bytes, and [decodes](decode) them.
///
/// # Errors
/// They cannot be read, or are no text.
pub fn read(source: impl Read, bytes_max: u64) -> io::Result<String> {
    let mut bytes = Vec::new();
    source.take(bytes_max).read_to_end(&mut bytes)?;
    decode(&bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_encoding_that_notepad_saves_gives_the_same_text() {
        let wide = |order: fn(u16) -> [u8; 2]| {
            Vec::from_iter("\u{feff}Zoë\r\n".encode_utf16().flat_map(order))
        };
        for bytes in [
            "Zoë\r\n".into(),
            "\u{feff}Zoë\r\n".into(),
            wide(u16::to_le_bytes),
            wide(u16::to_be_bytes),
        ] {
            assert_eq!(decode(&bytes).unwrap(), "Zoë\r\n");
        }
        assert!(decode(b"\xff\xd8\xff").is_err());
    }
}
