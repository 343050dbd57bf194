//! Finds out whether a picture has more than its preview shows: the frames of an animation, or further pages.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use crate::containers::{chunks, isobmff, tiff};

/// A larger file is not read.
const BYTES_MAX: u64 = 256 << 20;

/// Whether the picture at `path` has several frames or pages. If that cannot be found out, it counts as having them.
#[must_use]
pub fn may_have_several(path: &Path, mime: &str) -> bool {
    let has_several: fn(&[u8]) -> bool = match mime {
        "image/gif" => |bytes| gif_has_several(bytes).unwrap_or(true),
        "image/png" => |bytes| chunks::png(bytes).any(|(name, _)| &name == b"acTL"),
        "image/webp" => |bytes| chunks::webp(bytes).any(|(name, _)| &name == b"ANIM"),
        "image/avif" => {
            |bytes| isobmff::brands(bytes).is_none_or(|brands| brands.contains(b"avis"))
        }
        "image/tiff" => |bytes| tiff::has_next_directory(bytes).unwrap_or(true),
        _ => return false,
    };
    read(path).map_or(true, |bytes| has_several(&bytes))
}

/// `None` if the file is damaged.
fn gif_has_several(bytes: &[u8]) -> Option<bool> {
    let palette = |flags: u8| {
        if flags < 0x80 {
            0_usize
        } else {
            6 << (flags & 7)
        }
    };
    let mut at = 13 + palette(*bytes.get(10)?);
    let mut has_one = false;
    loop {
        at += match bytes.get(at)? {
            b';' => return Some(false),
            b',' if has_one => return Some(true),
            b',' => {
                has_one = true;
                11 + palette(*bytes.get(at + 9)?)
            }
            b'!' => 2,
            _ => return None,
        };
        // The data is in pieces that begin with their length.
        while let length @ 1.. = *bytes.get(at)? {
            at += 1 + usize::from(length);
        }
        at += 1;
    }
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let mut file = File::open(path)?;
    let mut bytes = Vec::new();
    if file.metadata()?.len() > BYTES_MAX {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    file.read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn animations_and_further_pages_are_recognised() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("picture");
        assert!(
            may_have_several(&path, "image/png"),
            "it is not on this device"
        );
        assert!(!may_have_several(&path, "image/jpeg"));
        for (mime, bytes, expected) in [
            ("image/png", &b"\x89PNG\r\n\x1a\n\0\0\0\0acTL"[..], true),
            ("image/png", b"\x89PNG\r\n\x1a\n\0\0\0\0IDAT", false),
            ("image/webp", b"RIFF\0\0\0\0WEBPANIM\0\0\0\0", true),
            ("image/webp", b"RIFF\0\0\0\0WEBPVP8L\0\0\0\0", false),
            ("image/tiff", b"II*\0\x08\0\0\0\0\0\x0e\0\0\0", true),
            ("image/tiff", b"II*\0\x08\0\0\0\0\0\0\0\0\0", false),
        ] {
            std::fs::write(&path, bytes).unwrap();
            assert_eq!(may_have_several(&path, mime), expected, "{bytes:?}");
        }
    }
}
