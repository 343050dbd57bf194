//! The exports of iCloud, Facebook, Instagram and Flickr. Their text files describe many photos each, also in other
//! folders and parts, so all are read before the first of these photos is imported.
//!
//! To add a service that names each photo by a key, write a module with a [`Format`], and list it in [`FORMATS`].
//! iCloud has only file names, which repeat, so [`icloud`] matches its lists as a whole.

mod files;
mod flickr;
mod icloud;
mod meta;

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_common::budget::{Budget, Excess};
use kinfolio_common::limits::{
    EXPORT_DETAILS_BYTES_MAX, EXPORT_FILE_DETAILS_BYTES_MAX, EXPORT_PARSING_BYTES_MAX,
};
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::details::words;
use kinfolio_formats::position::json_number as number;
use kinfolio_messages::Message;
use serde_json::Value;

use crate::messages;
pub(crate) use files::{Files, OnDisk};
pub(crate) use icloud::has_name_of_details;

const FORMATS: [Format; 2] = [meta::FORMAT, flickr::FORMAT];

/// How one service describes its photos in JSON.
struct Format {
    /// Whether a file may be one of its text files, by its path.
    may_describe: fn(&dyn Files, &Path) -> bool,
    /// Reads such a file. `None` if it is something else after all.
    read: fn(&dyn Files, &Path, &str) -> Option<Descriptions>,
    /// The keys under which a photo may be described. Empty for nearly all photos that are from elsewhere, so that
    /// their import searches for no text files.
    keys: fn(&dyn Files, &Path) -> Vec<String>,
}

/// The content of one text file. Its size is limited, because a short file can give one long text to many photos.
struct Descriptions {
    /// Filled by [`Descriptions::push`].
    by_key: Vec<(String, LibraryEntry)>,
    budget: Budget,
    /// Whether some were left out for their size.
    is_cut: bool,
    /// Why some or all of it cannot be used.
    fault: Option<String>,
}

/// What the text files say about one file.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Told {
    pub(crate) entry: LibraryEntry,
    /// What the receipt says about it.
    pub(crate) advice: Option<Message>,
}

/// What all text files of an import say.
#[derive(Default)]
pub(crate) struct Exports {
    by_key: [HashMap<String, LibraryEntry>; FORMATS.len()],
    /// iCloud's photos, and all text files. Those are stored too, because they have more than is read.
    by_path: HashMap<PathBuf, Told>,
}

impl Exports {
    /// Whether a file may belong to an export.
    pub(crate) fn may_concern(files: &dyn Files, path: &Path) -> bool {
        let has_keys = |format: &Format| !(format.keys)(files, path).is_empty();
        icloud::is_in_part(files, path)
            || Self::may_describe(files, path)
            || FORMATS.iter().any(has_keys)
    }

    /// Whether a file may be a text file of an export.
    pub(crate) fn may_describe(files: &dyn Files, path: &Path) -> bool {
        let is_of = |format: &Format| (format.may_describe)(files, path);
        icloud::may_describe(files, path) || FORMATS.iter().any(is_of)
    }

    /// Reads those of the paths that describe photos. `paths` are all files of the import, and may repeat.
    pub(crate) fn read(files: &dyn Files, paths: impl Iterator<Item = PathBuf>) -> Exports {
        let mut in_icloud = BTreeSet::new();
        let mut texts = BTreeSet::new();
        for path in paths {
            if let Some(format) = FORMATS
                .iter()
                .position(|format| (format.may_describe)(files, &path))
            {
                texts.insert((format, path));
            } else if icloud::is_in_part(files, &path) {
                in_icloud.insert(path);
            }
        }
        let budget = Budget::of_bytes(EXPORT_DETAILS_BYTES_MAX);
        // iCloud comes first, because only its lists say which photos are hidden.
        let mut all = Exports {
            by_path: icloud::read(files, &in_icloud, &budget),
            ..Exports::default()
        };
        for (format, path) in texts {
            all.read_text(files, format, path, &budget);
        }
        all
    }

    fn read_text(&mut self, files: &dyn Files, format: usize, path: PathBuf, budget: &Budget) {
        let read = match files.read(&path) {
            Ok(bytes) if check_parsing(&bytes).is_err() => Some(Descriptions {
                is_cut: true,
                ..Descriptions::default()
            }),
            Ok(bytes) => (FORMATS[format].read)(files, &path, &decoded(&bytes)),
            Err(fault) => Some(Descriptions::failed(fault)),
        };
        let Some(mut read) = read else { return };
        for (key, entry) in read.by_key {
            if budget.take_entry(bytes_of(&key, &entry)).is_ok() {
                self.by_key[format].entry(key).or_default().add(entry);
            } else {
                read.is_cut = true;
            }
        }
        let advice = if read.is_cut {
            Some(messages::EXPORT_TOO_LARGE.into())
        } else {
            read.fault.map(unreadable)
        };
        self.by_path.insert(path, Told::of_notes(advice));
    }

    /// What they say about a file.
    pub(crate) fn about(&self, files: &dyn Files, path: &Path) -> Option<Told> {
        let mut told = self.by_path.get(path).cloned();
        if told.as_ref().is_some_and(|told| told.entry.is_notes()) {
            return told;
        }
        for (format, by_key) in FORMATS.iter().zip(&self.by_key) {
            for key in (format.keys)(files, path) {
                if let Some(entry) = by_key.get(&key) {
                    told.get_or_insert_default().entry.add(entry.clone());
                }
            }
        }
        told
    }
}

impl Told {
    fn of_notes(advice: Option<Message>) -> Self {
        Self {
            entry: LibraryEntry::of_notes(),
            advice,
        }
    }

    /// Hides the file until a person decides, unless it is hidden anyway.
    pub(crate) fn doubt(&mut self, why: impl Into<Message>) {
        if !self.entry.hidden {
            self.entry.doubt();
            self.advice = Some(why.into());
        }
    }
}

impl Default for Descriptions {
    fn default() -> Self {
        Self {
            by_key: Vec::new(),
            budget: Budget::of_bytes(EXPORT_FILE_DETAILS_BYTES_MAX),
            is_cut: false,
            fault: None,
        }
    }
}

impl Descriptions {
    fn failed(fault: impl std::fmt::Display) -> Descriptions {
        Descriptions {
            fault: Some(fault.to_string()),
            ..Descriptions::default()
        }
    }

    /// Takes entries until the limit is reached. Those after it are not built.
    fn of(entries: impl IntoIterator<Item = (String, LibraryEntry)>) -> Descriptions {
        let mut all = Descriptions::default();
        for (key, entry) in entries {
            all.push(key, entry);
            if all.is_cut {
                break;
            }
        }
        all
    }

    /// Adds an entry, unless the limit is reached.
    fn push(&mut self, key: String, entry: LibraryEntry) {
        self.is_cut |= self.budget.take_entry(bytes_of(&key, &entry)).is_err();
        if !self.is_cut {
            self.by_key.push((key, entry));
        }
    }
}

fn bytes_of(key: &str, entry: &LibraryEntry) -> u64 {
    (key.len() + entry.bytes()) as u64
}

/// Estimates the memory that a JSON file takes once it is parsed. An object of a few bytes takes hundreds.
fn check_parsing(json: &[u8]) -> Result<(), Excess> {
    let cost = |byte: &u8| match byte {
        b'{' => 640,
        b'[' => 128,
        b',' => 64,
        _ => 1,
    };
    Budget::of_bytes(EXPORT_PARSING_BYTES_MAX).take_bytes(json.iter().map(cost).sum())
}

fn unreadable(error: String) -> Message {
    messages::EXPORT_UNREADABLE.with("error", error)
}

fn decoded(bytes: &[u8]) -> String {
    kinfolio_common::text::decode(bytes).unwrap_or_else(|_| words::decoded(bytes, false))
}

/// The last part of a path, in lower case.
fn name(path: &Path) -> String {
    kinfolio_formats::takeout::names::folded(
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

#[cfg(test)]
pub(crate) mod tests;
