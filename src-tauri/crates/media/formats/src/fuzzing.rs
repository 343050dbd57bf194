//! Gives the fuzz targets in `tests/fuzz` access to the private parsers. Pixels are not decoded.

use std::hint::black_box;
use std::io::Cursor;

use kinfolio_metadata::FileHash;

use crate::containers::{isobmff, jpeg, length, motion, movie, old_raw, other_video, tiff};
use crate::details::Described;
use crate::embedded::{self, embed};
use crate::exif;
use crate::picture;
use crate::sniff::{Format, sniff};
use crate::takeout;
use crate::xmp::writer::{CurrentDetails, merged_sidecar};
use crate::xmp::{self, face_regions};

/// A photo or video in any container.
// Inline, so that only the fuzz target compiles the readers for bytes in memory.
#[inline]
pub fn containers(bytes: &[u8]) {
    metadata(bytes, sniff(bytes).format);
    let _ = black_box((
        length::is_cut(&mut Cursor::new(bytes), bytes.len() as u64),
        movie::read(&mut Cursor::new(bytes)),
        picture::of_movie(&mut Cursor::new(bytes)),
        motion::find(bytes),
        (other_video::read(bytes), other_video::beside(bytes)),
        old_raw::is_cut(bytes),
        isobmff::is_video(&isobmff::whole_boxes(bytes)),
        jpeg::without_stray_bytes(bytes),
        embed::with_details(bytes, &FileHash([1; 32]), None, &details()),
        embed::with_corrected_exif(bytes, &FileHash([1; 32]), None, &details()),
    ));
}

/// A TIFF, or a raw file that is based on it.
pub fn tiff(bytes: &[u8]) {
    black_box((tiff::survey(bytes), tiff::has_next_directory(bytes)));
    metadata(bytes, sniff(bytes).format);
}

/// A sidecar, as an import reads it and an export rewrites it.
pub fn xmp(bytes: &[u8]) {
    let _ = black_box((
        xmp::read(bytes),
        face_regions(bytes),
        merged_sidecar(bytes, &details()),
    ));
}

/// A JSON file of a Takeout, or the name of a file.
pub fn takeout(bytes: &[u8]) {
    match bytes {
        [b'{', ..] => drop(black_box((
            takeout::photo(bytes),
            takeout::album(bytes, true),
        ))),
        _ => {
            let name = String::from_utf8_lossy(&bytes[..bytes.len().min(255)]);
            black_box((
                takeout::names::candidates(&name),
                takeout::names::is_album(&name),
                takeout::names::is_year(&name),
            ));
        }
    }
}

fn metadata(bytes: &[u8], format: Format) {
    let words = exif::read(bytes, format).words;
    black_box((
        embedded::read(bytes, format, words),
        embedded::faces(bytes, format),
        picture::of_photo(bytes, format, 1),
    ));
}

fn details() -> CurrentDetails {
    CurrentDetails {
        facts: Described {
            tags: vec!["Places/Lake".to_owned()],
            people: vec!["Second".to_owned()],
            ..Described::default()
        },
        renamed_people: vec![("First".to_owned(), "Second".to_owned())],
        ..CurrentDetails::default()
    }
}
