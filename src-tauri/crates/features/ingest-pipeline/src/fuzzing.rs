//! Gives the fuzz targets in `tests/fuzz` access to the private readers of archives.

use std::io::{self, Cursor, Read};
use std::path::Path;

use crate::pipeline::archives::reading;

/// Parses arbitrary bytes as a ZIP, as a compressed tar, or else as a Takeout's JSON or file name. Panics if a path in
/// an archive could lead out of the folder that it is unpacked into.
// Inline, so that only the fuzz target compiles the readers for bytes in memory.
#[inline]
pub fn takeout(bytes: &[u8]) {
    let mut visit = |path: &Path, _, content: Option<&mut dyn Read>| {
        assert!(path.is_relative() && path.iter().all(|component| component != ".."));
        content.map_or(Ok(()), |content| {
            io::copy(content, &mut io::sink()).map(drop)
        })
    };
    match bytes {
        [b'P', b'K', ..] => drop(reading::zip(
            Cursor::new(bytes),
            bytes.len() as u64,
            &mut visit,
        )),
        [0x1f, 0x8b, ..] => drop(reading::tgz(bytes, bytes.len() as u64, &mut visit)),
        _ => kinfolio_formats::fuzzing::takeout(bytes),
    }
}
