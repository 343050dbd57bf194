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
use crate::position::json_number as number;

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
    /// The text files, each with its own entry and its fault. They are stored too, because they have more than is read.
    files: HashMap<PathBuf, (LibraryEntry, Option<String>)>,
}

impl Exports {
    /// Whether a file may belong to an export.
    pub(crate) fn may_concern(path: &Path) -> bool {
        Self::may_describe(path) || FORMATS.iter().any(|format| !(format.keys)(path).is_empty())
    }

    /// Whether a file may be a text file of an export.
    pub(crate) fn may_describe(path: &Path) -> bool {
        FORMATS.iter().any(|format| (format.may_describe)(path))
    }

    /// Reads those of the files that describe photos.
    pub(crate) fn read(files: impl Iterator<Item = PathBuf>) -> Exports {
        let mut all = Exports::default();
        for path in files {
            if all.files.contains_key(&path) {
                continue;
            }
            let mut formats = FORMATS.iter().zip(&mut all.by_key);
            let Some((format, by_key)) = formats.find(|(format, _)| (format.may_describe)(&path))
            else {
                continue;
            };
            let read = match read_bounded(&path, SIDECAR_BYTES_MAX as u64) {
                Ok(bytes) => (format.read)(
                    &path,
                    &kinfolio_common::text::decode(&bytes)
                        .unwrap_or_else(|_| words::decoded(&bytes, false)),
                ),
                Err(fault) => Some(Descriptions::failed(fault)),
            };
            let Some(read) = read else { continue };
            let mut own = LibraryEntry::of_notes();
            for (key, entry) in read.by_key {
                // It has the names of the hidden photos.
                own.hidden |= entry.hidden;
                let known = by_key.entry(key).or_insert_with(|| LibraryEntry {
                    is_deleted: true,
                    ..LibraryEntry::default()
                });
                // Two photos can have the same name, and only one of them be deleted.
                let is_deleted = known.is_deleted && entry.is_deleted;
                known.add(entry);
                known.is_deleted = is_deleted;
            }
            all.files.insert(path, (own, read.fault));
        }
        all
    }

    /// Why some or all of a text file could not be used.
    pub(crate) fn fault(&self, path: &Path) -> Option<&str> {
        self.files.get(path)?.1.as_deref()
    }

    /// What they say about a file.
    pub(crate) fn entry(&self, path: &Path) -> Option<LibraryEntry> {
        if let Some((own, _)) = self.files.get(path) {
            return Some(own.clone());
        }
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

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}
