//! The exports of iCloud, Facebook, Instagram and Flickr. Their text files describe many photos each, also in other
//! folders and parts, so all are read before the first of these photos is imported.
//!
//! To add a service, write a module with a [`Format`], and list it in [`FORMATS`].

mod flickr;
mod icloud;
mod meta;

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use serde_json::Value;

use crate::described::sidecar_finder::read_bounded;
use crate::described::words;
use crate::other_libraries::LibraryEntry;

const FORMATS: [Format; 3] = [icloud::FORMAT, meta::FORMAT, flickr::FORMAT];

/// How one service describes its photos.
struct Format {
    /// Whether a file may be one of its text files, by its path.
    may_describe: fn(&Path) -> bool,
    /// Reads such a file. `None` if it is something else after all.
    read: fn(&Path, &str) -> Option<Descriptions>,
    /// The keys under which a photo may be described. Empty for nearly all photos that are from elsewhere, so that
    /// their import searches for no text files.
    keys: fn(&Path) -> Vec<String>,
}

/// The content of one text file.
#[derive(Default)]
struct Descriptions {
    by_key: Vec<(String, LibraryEntry)>,
    /// Why some or all of it cannot be used.
    fault: Option<String>,
}

/// What all text files of an import say.
#[derive(Default)]
pub(crate) struct Exports {
    by_key: [HashMap<String, LibraryEntry>; FORMATS.len()],
    /// The text files, each with its fault.
    files: HashMap<PathBuf, Option<String>>,
}

impl Exports {
    /// Whether a file may belong to an export.
    pub(crate) fn may_concern(path: &Path) -> bool {
        let concerns =
            |format: &Format| (format.may_describe)(path) || !(format.keys)(path).is_empty();
        FORMATS.iter().any(concerns)
    }

    /// Reads those of the files that describe photos.
    pub(crate) fn read(files: impl Iterator<Item = PathBuf>) -> Exports {
        let mut all = Exports::default();
        for path in files {
            let mut formats = FORMATS.iter().zip(&mut all.by_key);
            let Some((format, by_key)) = formats.find(|(format, _)| (format.may_describe)(&path))
            else {
                continue;
            };
            let read = match read_bounded(&path, SIDECAR_BYTES_MAX as u64) {
                Ok(bytes) => (format.read)(
                    &path,
                    words::decoded(&bytes, false).trim_start_matches('\u{feff}'),
                ),
                Err(fault) => Some(Descriptions::failed(fault)),
            };
            let Some(read) = read else { continue };
            for (key, entry) in read.by_key {
                by_key.entry(key).or_default().add(entry);
            }
            all.files.insert(path, read.fault);
        }
        all
    }

    /// For a text file of an export: whether all of it could be used.
    pub(crate) fn outcome(&self, path: &Path) -> Option<Result<(), &str>> {
        Some(self.files.get(path)?.as_deref().map_or(Ok(()), Err))
    }

    /// What they say about a photo.
    pub(crate) fn entry(&self, path: &Path) -> Option<LibraryEntry> {
        let entries = FORMATS
            .iter()
            .zip(&self.by_key)
            .flat_map(|(format, by_key)| {
                (format.keys)(path)
                    .into_iter()
                    .filter_map(|key| by_key.get(&key).cloned())
            });
        entries.reduce(|mut all, one| {
            all.add(one);
            all
        })
    }
}

impl Descriptions {
    fn failed(fault: impl std::fmt::Display) -> Descriptions {
        Descriptions {
            by_key: Vec::new(),
            fault: Some(fault.to_string()),
        }
    }
}

/// The last part of a path, in lower case.
fn name(path: &Path) -> String {
    crate::described::sidecar_finder::folded(
        &path.file_name().unwrap_or_default().to_string_lossy(),
    )
}

fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension()
        .is_some_and(|own| own.eq_ignore_ascii_case(extension))
}

/// A number, also if it is written as text.
fn number(value: &Value) -> Option<f64> {
    value
        .as_f64()
        .or_else(|| value.as_str()?.trim().parse().ok())
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}
