//! Detects whether the card, disk or folder of an import or a check is still there.
//!
//! That the path exists is not enough. An unmounted disk may leave an empty folder behind. Another card may be mounted
//! at the same path, with the same file names if it is from the same camera, and the import would finish without the
//! photos of the first card. So a [`SourceSnapshot`] samples a few files at the start. A folder counts as present only
//! while at least one of them still begins with the same bytes.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use kinfolio_formats::endings::has_media_name;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use walkdir::{DirEntry, WalkDir};

use super::path_text;

/// The most files that are sampled below one path.
const FILES_MAX: usize = 32;
/// The most files that are sampled from one directory.
const FILES_PER_FOLDER: usize = 4;

/// The most entries below one path that are searched for samples.
const ENTRIES_MAX: usize = 4_096;

/// The number of bytes at the start of a file that identify it. A photo has its capture time there.
const HEAD_BYTES: u64 = 4_096;

/// What was found at the paths of an import when it started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SourceSnapshot {
    /// Paths that did not exist, probably typos. The import does not wait for them.
    missing: BTreeSet<PathBuf>,
    /// The sampled files for each path that is a folder.
    files: BTreeMap<PathBuf, Vec<PathBuf>>,
    /// The first bytes of each sampled file that could be read.
    heads: BTreeMap<PathBuf, Head>,
}

/// The number and hash of a file's first bytes. They stay the same while the file grows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Head {
    length: u64,
    hash: [u8; 8],
}

impl Head {
    fn of(file: &Path, length_max: u64) -> Option<Self> {
        // Opening a pipe would block.
        file.is_file().then_some(())?;
        let mut bytes = Vec::new();
        let mut head = File::open(file).ok()?.take(length_max);
        Some(Self {
            length: head.read_to_end(&mut bytes).ok()? as u64,
            hash: *Sha256::digest(bytes).first_chunk()?,
        })
    }
}

/// The form of a [`SourceSnapshot`] in a journal.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct StoredSnapshot {
    missing: Vec<String>,
    files: BTreeMap<String, Vec<String>>,
    heads: BTreeMap<String, Head>,
}

/// A path of an import that no longer exists, or at which there is another card now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Gone {
    /// The path as the user gave it.
    pub(crate) path: PathBuf,
    /// The topmost missing folder, usually the card's mount point.
    pub(super) top: PathBuf,
}

impl SourceSnapshot {
    /// Records what exists at all paths.
    pub(crate) fn at(paths: &[PathBuf]) -> Self {
        let mut snapshot = Self::default();
        for path in paths {
            match fs::metadata(path) {
                Ok(found) if found.is_dir() => {
                    snapshot.files.insert(path.clone(), sample_files(path));
                }
                Ok(_) => {}
                Err(_) => drop(snapshot.missing.insert(path.clone())),
            }
        }
        let files = snapshot.files.values().flatten();
        let heads = files.filter_map(|file| Some((file.clone(), Head::of(file, HEAD_BYTES)?)));
        snapshot.heads = heads.collect();
        snapshot
    }

    /// Those of `paths` that existed at the start and are gone now.
    pub(crate) fn gone(&self, paths: &[PathBuf]) -> Vec<Gone> {
        let wanted = paths.iter().filter(|path| !self.missing.contains(*path));
        let gone = wanted.filter(|path| !self.is_there(path));
        gone.map(|path| Gone {
            path: path.clone(),
            top: top_missing(path),
        })
        .collect()
    }

    /// The folders in which there were files.
    pub(super) fn folders(&self) -> impl Iterator<Item = &PathBuf> {
        self.files
            .iter()
            .filter(|(_, files)| !files.is_empty())
            .map(|(path, _)| path)
    }

    fn is_there(&self, path: &Path) -> bool {
        let files = self.files.get(path);
        if !path.exists() {
            // A single file that is gone from an existing folder was deleted.
            let is_folder = files.is_some() || path.extension().is_none();
            return !is_folder && path.parent().is_some_and(Path::exists);
        }
        files.is_none_or(|files| files.is_empty() || files.iter().any(|file| self.is_same(file)))
    }

    /// Whether a sampled file still begins with the same bytes. If they cannot be compared, it only has to exist.
    fn is_same(&self, file: &Path) -> bool {
        let compare = |head: &Head| Some(Head::of(file, head.length)? == *head);
        let is_same = self.heads.get(file).and_then(compare);
        is_same.unwrap_or_else(|| file.exists())
    }

    pub(super) fn to_stored(&self) -> StoredSnapshot {
        let texts = |paths: &mut dyn Iterator<Item = &PathBuf>| {
            paths.map(|path| path_text::write(path)).collect()
        };
        let files = self.files.iter();
        let files = files.map(|(path, files)| (path_text::write(path), texts(&mut files.iter())));
        let heads = self.heads.iter();
        let heads = heads.map(|(path, head)| (path_text::write(path), *head));
        StoredSnapshot {
            missing: texts(&mut self.missing.iter()),
            files: files.collect(),
            heads: heads.collect(),
        }
    }
}

impl From<StoredSnapshot> for SourceSnapshot {
    fn from(stored: StoredSnapshot) -> Self {
        let read = |texts: Vec<String>| {
            let paths = texts.iter().filter_map(|text| path_text::read(text));
            paths.collect::<Vec<_>>()
        };
        let files = stored.files.into_iter();
        let files = files.filter_map(|(path, files)| Some((path_text::read(&path)?, read(files))));
        let heads = stored.heads.into_iter();
        let heads = heads.filter_map(|(path, head)| Some((path_text::read(&path)?, head)));
        Self {
            missing: read(stored.missing).into_iter().collect(),
            files: files.collect(),
            heads: heads.collect(),
        }
    }
}

/// Samples a few files from each of many directories, so that somebody who tidies up does not remove all samples.
fn sample_files(folder: &Path) -> Vec<PathBuf> {
    let is_hidden = |entry: &DirEntry| entry.file_name().as_encoded_bytes().starts_with(b".");
    let entries = WalkDir::new(folder).into_iter();
    let entries = entries.filter_entry(|entry| entry.depth() == 0 || !is_hidden(entry));
    let files = entries.take(ENTRIES_MAX).flatten();
    let files = files.filter(|entry| entry.file_type().is_file());
    let mut files: Vec<_> = files.map(DirEntry::into_path).collect();
    // Photos are preferred, because a camera writes the same files of its own to every card.
    if files.iter().any(|path| has_media_name(path)) {
        files.retain(|path| has_media_name(path));
    }
    let mut by_folder: BTreeMap<Option<PathBuf>, usize> = BTreeMap::new();
    let few = files.into_iter().filter(|path| {
        let count = by_folder.entry(path.parent().map(Path::to_owned));
        let count = count.or_default();
        *count += 1;
        *count <= FILES_PER_FOLDER
    });
    few.take(FILES_MAX).collect()
}

/// The topmost part of a path that does not exist. The path itself if all of it exists.
fn top_missing(path: &Path) -> PathBuf {
    let missing = path.ancestors().take_while(|part| !part.exists());
    missing.last().unwrap_or(path).to_path_buf()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_removed_card_is_detected_whatever_remains_at_its_path() {
        let dir = tempfile::tempdir().unwrap();
        let card = dir.path().join("media/CARD");
        let photos = card.join("DCIM/100");
        let make = || {
            fs::create_dir_all(&photos).unwrap();
            fs::write(photos.join("1.jpg"), "one").unwrap();
            fs::write(photos.join("2.jpg"), "two").unwrap();
            fs::write(photos.join("NIKON001.DSC"), "camera").unwrap();
        };
        make();
        let typo = dir.path().join("tpyo");
        let paths = [card.join("DCIM"), photos.join("1.jpg"), typo];
        let snapshot = SourceSnapshot::from(SourceSnapshot::at(&paths).to_stored());
        assert_eq!(snapshot, SourceSnapshot::at(&paths), "it is read back");
        assert_eq!(snapshot.gone(&paths), []);

        fs::remove_dir_all(&card).unwrap();
        let gone = |path: &Path, top: &Path| Gone {
            path: path.to_owned(),
            top: top.to_owned(),
        };
        let both = [gone(&paths[0], &card), gone(&paths[1], &card)];
        assert_eq!(
            snapshot.gone(&paths),
            both,
            "the card is named, and no typo"
        );
        fs::create_dir_all(&card).unwrap();
        let tops: Vec<_> = snapshot
            .gone(&paths)
            .into_iter()
            .map(|one| one.top)
            .collect();
        assert_eq!(
            tops,
            [card.join("DCIM"), card.join("DCIM")],
            "an empty place"
        );
        fs::create_dir_all(&photos).unwrap();
        fs::write(photos.join("7.jpg"), "seven").unwrap();
        let other = [gone(&paths[0], &paths[0])];
        assert_eq!(
            snapshot.gone(&paths),
            other,
            "another card; one file of it was deleted"
        );
        make();
        fs::write(photos.join("1.jpg"), "uno").unwrap();
        fs::write(photos.join("2.jpg"), "dos").unwrap();
        assert_eq!(
            snapshot.gone(&paths),
            other,
            "another card with the same names"
        );
        fs::write(photos.join("2.jpg"), "two, and more").unwrap();
        assert_eq!(snapshot.gone(&paths), [], "a file has grown");
        make();
        assert_eq!(snapshot.gone(&paths), []);
        fs::remove_file(photos.join("1.jpg")).unwrap();
        assert_eq!(snapshot.gone(&paths), [], "one photo less is no other card");

        // A snapshot can be empty, as in a journal that was migrated.
        let old = SourceSnapshot::from(StoredSnapshot::default());
        assert_eq!(old.gone(&paths[..1]), []);
        fs::remove_dir_all(&card).unwrap();
        assert_eq!(old.gone(&paths[..1]), [gone(&paths[0], &card)]);
    }
}
