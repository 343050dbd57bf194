//! The exports of iCloud, Facebook, Instagram and Flickr. Their text files describe many photos each, also in other
//! folders and parts, so all are read before the first of these photos is imported.
//!
//! To add a service, write a module with a [`Format`], and list it in [`FORMATS`].

mod flickr;
mod icloud;
mod meta;

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use kinfolio_common::limits::{
    EXPORT_DETAILS_BYTES_MAX, EXPORT_FILE_DETAILS_BYTES_MAX, EXPORT_PARSING_BYTES_MAX,
    SIDECAR_BYTES_MAX,
};
use kinfolio_messages::Message;
use serde_json::Value;

use crate::described::sidecar_finder::read_bounded;
use crate::described::words;
use crate::other_libraries::LibraryEntry;
use crate::pipeline::messages;
use crate::position::json_number as number;
use icloud::marks::{Mark, Marks};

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

/// The content of one text file. Its size is limited, because a short file can give one long text to many photos.
#[derive(Default)]
struct Descriptions {
    /// Filled by [`Descriptions::push`].
    by_key: Vec<(String, LibraryEntry)>,
    /// The memory that they take.
    bytes: usize,
    /// Whether some were left out for their size.
    is_cut: bool,
    /// Why some or all of it cannot be used.
    fault: Option<String>,
}

/// What all text files of an import say.
#[derive(Default)]
pub(crate) struct Exports {
    by_key: [HashMap<String, LibraryEntry>; FORMATS.len()],
    /// The text files, each with its fault. They are stored too, because they have more than is read.
    files: HashMap<PathBuf, Option<Message>>,
    /// Only iCloud's export has hidden and deleted photos.
    marks: Marks,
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
        let mut seen = HashSet::new();
        let files = files.filter(|path| Self::may_describe(path) && seen.insert(path.clone()));
        let files = Vec::from_iter(files);
        let mut all = Exports {
            marks: Marks::read(&files),
            ..Exports::default()
        };
        let mut bytes_left = EXPORT_DETAILS_BYTES_MAX;
        for path in files {
            let mut formats = FORMATS.iter().zip(&mut all.by_key);
            let Some((format, by_key)) = formats.find(|(format, _)| (format.may_describe)(&path))
            else {
                continue;
            };
            let read = match read_bounded(&path, SIDECAR_BYTES_MAX as u64) {
                Ok(bytes) if parsing_bytes(&path, &bytes) > EXPORT_PARSING_BYTES_MAX => {
                    Some(Descriptions {
                        is_cut: true,
                        ..Descriptions::default()
                    })
                }
                Ok(bytes) => (format.read)(&path, &decoded(&bytes)),
                Err(fault) => Some(Descriptions::failed(fault)),
            };
            let Some(mut read) = read else { continue };
            for (key, entry) in read.by_key {
                let Some(left) = bytes_left.checked_sub(key.len() + entry.bytes()) else {
                    read.is_cut = true;
                    continue;
                };
                bytes_left = left;
                by_key.entry(key).or_default().add(entry);
            }
            let fault = if read.is_cut {
                Some(messages::EXPORT_TOO_LARGE.into())
            } else {
                read.fault
                    .map(|error| messages::EXPORT_UNREADABLE.with("error", error))
            };
            all.files.insert(path, fault);
        }
        all
    }

    /// Why some or all of a text file could not be used, or why a file is hidden although no list says so.
    pub(crate) fn fault(&self, path: &Path) -> Option<Message> {
        if self.marks.of(path) == Some(Mark::InDoubt) {
            return Some(messages::HIDDEN_IN_DOUBT.into());
        }
        self.files.get(path)?.clone()
    }

    /// What they say about a file.
    pub(crate) fn entry(&self, path: &Path) -> Option<LibraryEntry> {
        let mut entry = self.details(path);
        match self.marks.of(path) {
            Some(Mark::Hidden | Mark::InDoubt) => entry.get_or_insert_default().hidden = true,
            Some(Mark::Deleted) => entry.get_or_insert_default().is_deleted = true,
            None => {}
        }
        entry
    }

    fn details(&self, path: &Path) -> Option<LibraryEntry> {
        if self.files.contains_key(path) {
            return Some(LibraryEntry::of_notes());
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
        self.bytes = self.bytes.saturating_add(key.len() + entry.bytes());
        self.is_cut = self.bytes > EXPORT_FILE_DETAILS_BYTES_MAX;
        if !self.is_cut {
            self.by_key.push((key, entry));
        }
    }
}

/// About how much memory a JSON or CSV file takes once it is parsed. An object or a row of a few bytes takes hundreds.
fn parsing_bytes(path: &Path, text: &[u8]) -> usize {
    let is_json = has_extension(path, "json");
    let cost = |pair: &[u8]| match pair {
        [b'{', _] if is_json => 640,
        [b'[', _] if is_json => 128,
        [b',', _] if is_json => 64,
        _ if is_json => 1,
        [b'\r', b'\n'] => 1,
        [b'\r' | b'\n', _] => 512,
        [b',' | b';' | b'\t' | b'/', _] => 16,
        _ => 1,
    };
    text.windows(2).map(cost).fold(0, usize::saturating_add)
}

fn decoded(bytes: &[u8]) -> String {
    kinfolio_common::text::decode(bytes).unwrap_or_else(|_| words::decoded(bytes, false))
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

#[cfg(test)]
mod tests {
    use std::fs;

    use serde_json::json;

    use super::*;

    /// Reads files with these names and texts. Returns the bytes that are kept, and the files that were too large.
    fn read(files: &[(String, String)]) -> (usize, Vec<String>) {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        for (name, text) in files {
            fs::create_dir_all(path(name).parent().unwrap()).unwrap();
            fs::write(path(name), text).unwrap();
        }
        let exports = Exports::read(files.iter().map(|(name, _)| path(name)));
        let entries = exports.by_key.iter().flat_map(HashMap::values);
        let too_large: Message = messages::EXPORT_TOO_LARGE.into();
        let names = files.iter().map(|(name, _)| name.clone());
        (
            entries.map(LibraryEntry::bytes).sum(),
            names
                .filter(|name| exports.fault(&path(name)).as_ref() == Some(&too_large))
                .collect(),
        )
    }

    /// A Facebook post whose text of 10 kB belongs to each of its photos.
    fn post(number: usize, photos: usize) -> (String, String) {
        let photo = |at| json!({ "uri": format!("{number}/{at}.jpg") });
        let post = json!([{
            "data": [{ "post": "word ".repeat(1990) }],
            "attachments": Vec::from_iter((0..photos).map(photo)),
        }]);
        let name = format!("your_facebook_activity/posts_{number}.json");
        (name, post.to_string())
    }

    #[test]
    fn one_text_for_many_photos_is_cut_at_the_limit() {
        let flickr =
            json!({ "albums": [{ "title": "a".repeat(200), "photos": vec![1; 200_000] }] });
        let icloud = format!("Images\n{}", "a.jpg\n".repeat(200_000));
        for file in [
            post(1, 20_000),
            ("albums.json".to_owned(), flickr.to_string()),
            (format!("iCloud/Albums/{}.csv", "a".repeat(100)), icloud),
        ] {
            let (bytes, too_large) = read(std::slice::from_ref(&file));
            assert!((1..=EXPORT_FILE_DETAILS_BYTES_MAX).contains(&bytes));
            assert_eq!(too_large, [file.0]);
        }
    }

    #[test]
    fn many_files_share_one_limit() {
        let files = Vec::from_iter((0..5).map(|number| post(number, 6_000)));
        let (bytes, too_large) = read(&files);
        assert!(bytes <= EXPORT_DETAILS_BYTES_MAX);
        assert_eq!(too_large, ["your_facebook_activity/posts_4.json"]);
    }

    #[test]
    fn a_file_with_too_many_small_values_is_not_parsed() {
        let name = "your_facebook_activity/posts_1.json".to_owned();
        let text = format!("[{}0]", r#"{"uri":"a"},"#.repeat(300_000));
        assert_eq!(read(&[(name.clone(), text)]), (0, vec![name]));
    }
}
