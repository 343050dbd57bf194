//! Reads the details of photos from the exports that people download from iCloud, Facebook, Instagram and Flickr.
//! `pipeline/walk.rs` calls it for files on a disk, and `pipeline/dropped.rs` for files that are dropped on a browser.
//!
//! These services put albums, captions and dates into JSON or CSV files, called *text files* here. One text file
//! describes many photos, which can be in other folders, or in other *export parts*: the separate archives of a large
//! download. So [`Exports::read`] reads all text files before the first of these photos is imported, and
//! [`Exports::about`] then looks up each photo. Google Takeout has one JSON file per photo, and is read by
//! `sidecar_finder.rs` instead.
//!
//! To add a service that identifies each photo by a unique key, write a module with a [`Format`], and list it in
//! [`FORMATS`]. iCloud has only file names, which repeat, so [`icloud`] matches its lists as a whole.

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
use kinfolio_formats::position::json_number as number;
use kinfolio_formats::text;
use kinfolio_messages::Message;
use serde_json::Value;

use crate::messages;
use crate::paths::{folded_name, has_extension};
pub(crate) use files::{Files, OnDisk};
pub(crate) use icloud::has_details_list_name;

const FORMATS: [Format; 2] = [meta::FORMAT, flickr::FORMAT];

/// The functions that read the JSON export of one service.
struct Format {
    /// Whether a file may be a text file of this service, judged by its path.
    may_describe: fn(&dyn Files, &Path) -> bool,
    /// Parses such a file, given its path and its text. Returns `None` if the content shows that it is something else.
    read: fn(&dyn Files, &Path, &str) -> Option<Descriptions>,
    /// The keys under which the text files may describe a photo. This must be empty for nearly all photos from other
    /// sources, because a key makes the import search all its folders for text files.
    keys: fn(&dyn Files, &Path) -> Vec<String>,
}

/// The content of one text file. Its size is limited, because a short file can give one long text to many photos.
struct Descriptions {
    /// The details of each photo with its key. Add entries only with [`Descriptions::push`], which applies the limit.
    by_key: Vec<(String, LibraryEntry)>,
    budget: Budget,
    /// Whether entries were left out because of a size limit.
    is_truncated: bool,
    /// Why some or all of the file cannot be used.
    error_text: Option<String>,
}

/// What the text files of an export say about one file.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ExportInfo {
    /// The details that the photo gets.
    pub(crate) entry: LibraryEntry,
    /// A note about the file for the import's receipt.
    pub(crate) advice: Option<Message>,
}

/// The details from all text files of one import.
#[derive(Default)]
pub(crate) struct Exports {
    /// For each of the [`FORMATS`], the details of its photos by their keys.
    by_key: [HashMap<String, LibraryEntry>; FORMATS.len()],
    /// The photos of iCloud, and the text files of all services. Text files are imported too, because they contain more
    /// than Kinfolio reads.
    by_path: HashMap<PathBuf, ExportInfo>,
}

impl Exports {
    /// Whether a file may be a photo or a text file of an export. Callers ask this cheap question first, so that
    /// ordinary imports never pay for [`Exports::read`].
    pub(crate) fn may_concern(files: &dyn Files, path: &Path) -> bool {
        let has_keys = |format: &Format| !(format.keys)(files, path).is_empty();
        icloud::is_in_export_part(files, path)
            || Self::may_describe(files, path)
            || FORMATS.iter().any(has_keys)
    }

    /// Whether a file may be a text file of an export.
    pub(crate) fn may_describe(files: &dyn Files, path: &Path) -> bool {
        let is_text_file_of = |format: &Format| (format.may_describe)(files, path);
        icloud::may_describe(files, path) || FORMATS.iter().any(is_text_file_of)
    }

    /// Reads the text files among `paths`, which are all files of the import and may repeat. A text file that cannot be
    /// read causes no error, but a note in the receipt.
    pub(crate) fn read(files: &dyn Files, paths: impl Iterator<Item = PathBuf>) -> Exports {
        let mut in_icloud = BTreeSet::new();
        let mut texts = BTreeSet::new();
        for path in paths {
            if let Some(format) = FORMATS
                .iter()
                .position(|format| (format.may_describe)(files, &path))
            {
                texts.insert((format, path));
            } else if icloud::is_in_export_part(files, &path) {
                in_icloud.insert(path);
            }
        }
        let budget = Budget::of_bytes(EXPORT_DETAILS_BYTES_MAX);
        // iCloud gets the shared memory budget first, because only its lists say which photos are hidden.
        let mut exports = Exports {
            by_path: icloud::read(files, &in_icloud, &budget),
            ..Exports::default()
        };
        for (format, path) in texts {
            exports.read_text(files, format, path, &budget);
        }
        exports
    }

    /// Adds the content of one JSON file. `format` is an index into [`FORMATS`].
    fn read_text(&mut self, files: &dyn Files, format: usize, path: PathBuf, budget: &Budget) {
        let descriptions = match files.read(&path) {
            Ok(bytes) if check_parsing(&bytes).is_err() => Some(Descriptions {
                is_truncated: true,
                ..Descriptions::default()
            }),
            Ok(bytes) => (FORMATS[format].read)(files, &path, &text::decode(&bytes)),
            Err(error_text) => Some(Descriptions::failed(error_text)),
        };
        let Some(mut descriptions) = descriptions else {
            return;
        };
        for (key, entry) in descriptions.by_key {
            if budget.take_entry(bytes_of(&key, &entry)).is_ok() {
                self.by_key[format].entry(key).or_default().add(entry);
            } else {
                descriptions.is_truncated = true;
            }
        }
        let advice = if descriptions.is_truncated {
            Some(messages::EXPORT_TOO_LARGE.into())
        } else {
            descriptions.error_text.map(unreadable)
        };
        self.by_path.insert(path, ExportInfo::of_notes(advice));
    }

    /// What the text files say about the file at `path`, or `None` if they do not mention it.
    pub(crate) fn about(&self, files: &dyn Files, path: &Path) -> Option<ExportInfo> {
        let mut info = self.by_path.get(path).cloned();
        // A text file is no photo, so it gets no details from other text files.
        if info.as_ref().is_some_and(|info| info.entry.is_notes()) {
            return info;
        }
        for (format, by_key) in FORMATS.iter().zip(&self.by_key) {
            for key in (format.keys)(files, path) {
                if let Some(entry) = by_key.get(&key) {
                    info.get_or_insert_default().entry.add(entry.clone());
                }
            }
        }
        info
    }
}

impl ExportInfo {
    /// The result for a text file, which is stored but belongs to no photo.
    fn of_notes(advice: Option<Message>) -> Self {
        Self {
            entry: LibraryEntry::of_notes(),
            advice,
        }
    }

    /// Hides the file until a person decides, and puts `why` into the receipt. Does nothing if the file is hidden
    /// already.
    pub(crate) fn hide_in_doubt(&mut self, why: impl Into<Message>) {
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
            is_truncated: false,
            error_text: None,
        }
    }
}

impl Descriptions {
    fn failed(error_text: impl std::fmt::Display) -> Descriptions {
        Descriptions {
            error_text: Some(error_text.to_string()),
            ..Descriptions::default()
        }
    }

    /// Collects entries until the size limit is reached. The iterator is not advanced further, so the remaining entries
    /// never take memory.
    fn of(entries: impl IntoIterator<Item = (String, LibraryEntry)>) -> Descriptions {
        let mut descriptions = Descriptions::default();
        for (key, entry) in entries {
            descriptions.push(key, entry);
            if descriptions.is_truncated {
                break;
            }
        }
        descriptions
    }

    /// Adds an entry, unless the limit is reached.
    fn push(&mut self, key: String, entry: LibraryEntry) {
        self.is_truncated |= self.budget.take_entry(bytes_of(&key, &entry)).is_err();
        if !self.is_truncated {
            self.by_key.push((key, entry));
        }
    }
}

fn bytes_of(key: &str, entry: &LibraryEntry) -> u64 {
    (key.len() + entry.bytes()) as u64
}

/// Fails if parsing this JSON would probably take more than [`EXPORT_PARSING_BYTES_MAX`] of memory. The length of the
/// file is no bound, because an object of a few bytes takes hundreds once it is parsed.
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

/// The items of a JSON array. Any other value has none.
fn array_items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

#[cfg(test)]
pub(crate) mod tests;
