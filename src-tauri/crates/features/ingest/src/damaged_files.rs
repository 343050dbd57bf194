//! Keeps the list of damaged files in people's folders, and recognises files that ransomware has encrypted.
//!
//! When a failing disk or ransomware changes `IMG_1.JPG`, the new bytes must not become a version of the photo, or the
//! timeline would show the damage and the backup would store it. So such a file is listed here and not imported, and
//! its photo keeps the good original. Admission, watched folders and `in_place.rs` add to the list, and
//! `damaged_folders.rs` reports it to people.
//!
//! Paths mean nothing on other devices, so the list is a file on this device and not part of the ledger.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use crate::replacement::ENCRYPTION_BYTES_MAX;
use kinfolio_catalog::{FileHash, Kind};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::stores::in_place::key_of;
use kinfolio_formats::endings::has_media_name;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use kinfolio_stores::FileState;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use crate::{Ingest, temporary_copies, versions};

/// Ransomware appends up to this many endings, as in `IMG_1.JPG.id-7.[a@b.org].crypt`.
const ENDINGS_MAX: usize = 6;

/// A damaged file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct DamagedFile {
    /// The good original that the file was before the damage.
    pub(crate) original: FileHash,
    /// The file's size and times when the damage was found. The file leaves the list when they change.
    pub(crate) state: FileState,
    /// Whether a person has dismissed the report.
    pub(crate) is_seen: bool,
}

/// The settings of a watched folder that was stopped because of damage, so that it can be watched again as before.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Stopped {
    pub(crate) tags: Vec<String>,
    pub(crate) albums: Vec<String>,
    pub(crate) in_place: bool,
}

/// The stored list.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct List {
    /// The damaged files, by their paths.
    pub(crate) files: BTreeMap<OsString, DamagedFile>,
    /// The folders that are not followed any more, because many of their files are damaged.
    pub(crate) stopped: BTreeMap<OsString, Stopped>,
    /// The hashes of picture data that was found damaged. They stay listed when their files change, so that a damaged
    /// picture is still recognised after a program has written new tags into its file.
    pub(crate) pictures: BTreeSet<[u8; 16]>,
}

/// The list of one library in memory. It is read from disk when it is first needed.
#[derive(Default)]
pub(crate) struct State {
    /// The list, and whether it has changed since it was written.
    list: Mutex<Option<(List, bool)>>,
    /// Held while the list is written, so that an earlier state never replaces a later one.
    saving: Mutex<()>,
    /// Wakes the worker in `damaged_folders.rs` when the list changes.
    pub(crate) news: watch::Sender<()>,
}

fn file(ingest: &Ingest) -> StateFile<List> {
    StateFile::binary(ingest.layout().damaged_files())
}

/// Runs `work` under the lock, with the list and the flag that says whether the list has unsaved changes.
fn with_list<T>(ingest: &Ingest, work: impl FnOnce(&mut (List, bool)) -> T) -> T {
    let mut list = ingest.state.damaged_files.list.lock();
    // An unreadable list counts as empty. Damaged files that are still in place are then found and reported again.
    work(list.get_or_insert_with(|| {
        (
            file(ingest).read().ok().flatten().unwrap_or_default(),
            false,
        )
    }))
}

pub(crate) fn read<T>(ingest: &Ingest, read: impl FnOnce(&List) -> T) -> T {
    with_list(ingest, |(list, _)| read(list))
}

/// Changes the list in memory. Call [`save`] afterwards.
pub(crate) fn change(ingest: &Ingest, change: impl FnOnce(&mut List)) {
    with_list(ingest, |(list, is_changed)| {
        change(list);
        *is_changed = true;
    });
    ingest.state.damaged_files.news.send_replace(());
}

/// Writes the list if it has changed. If that fails, as on a full disk, the report is still shown and the next call
/// tries again.
pub(crate) async fn save(ingest: &Ingest) {
    if !matches!(*ingest.state.damaged_files.list.lock(), Some((_, true))) {
        return;
    }
    let here = ingest.clone();
    let write = move || {
        let _alone = here.state.damaged_files.saving.lock();
        let list = with_list(&here, |(list, is_changed)| {
            *is_changed = false;
            list.clone()
        });
        let written = file(&here).write(&list);
        written.inspect_err(|_| with_list(&here, |(_, is_changed)| *is_changed = true))
    };
    if let Err(error) = ingest.tasks().blocking(write).await {
        tracing::warn!(%error, "the list of damaged files is not saved yet");
    }
}

/// The size and times of the file at `path`. `None` if they cannot be read.
pub(crate) fn state_at(path: &Path) -> Option<FileState> {
    path.metadata().ok().as_ref().map(FileState::of)
}

/// Lists the file at `path` as a damaged form of `original`. `picture` is the hash of its damaged picture data, if that
/// is known. It blocks.
pub(crate) fn note(ingest: &Ingest, path: &Path, original: FileHash, picture: Option<[u8; 16]>) {
    let Some(state) = state_at(path).filter(|_| !is_noted(ingest, path)) else {
        return;
    };
    let file = DamagedFile {
        original,
        state,
        is_seen: false,
    };
    change(ingest, |list| {
        list.files.insert(path.into(), file);
        list.pictures.extend(picture);
    });
    // The temporary copy may be the only good one now. If keeping it fails, `in_place/deleted.rs` tries again.
    if temporary_copies::keep(ingest, &original).unwrap_or(false) {
        // The check of suspect copies records that this device has a copy now.
        ingest.copies().suspects.here(original);
    }
}

/// Takes a path off the list, because a good file was imported from it.
pub(crate) fn forget(ingest: &Ingest, path: &Path) {
    if read(ingest, |list| list.files.contains_key(path.as_os_str())) {
        change(ingest, |list| {
            list.files.remove(path.as_os_str());
        });
    }
}

/// Yields `path`, and then the paths with one ending fewer each: `a.jpg.locked`, `a.jpg`, `a`.
pub(crate) fn without_endings(path: &Path) -> impl Iterator<Item = PathBuf> {
    let shorter = |path: &PathBuf| path.extension().map(|_| path.with_extension(""));
    std::iter::successors(Some(path.to_owned()), shorter).take(ENDINGS_MAX + 1)
}

/// Whether the file at `path` is on the list and has not changed since. It blocks.
pub(crate) fn is_noted(ingest: &Ingest, path: &Path) -> bool {
    let noted = read(ingest, |list| Some(list.files.get(path.as_os_str())?.state));
    noted.is_some() && noted == state_at(path)
}

/// For a file that is no photo: lists it as damaged if a photo was imported from its path, or from that path without
/// its last endings. Returns whether the file was listed. It blocks.
pub(crate) fn note_if_was_photo(ingest: &Ingest, path: &Path) -> Result<bool> {
    let view = ingest.projection().view();
    for earlier in without_endings(path).filter(|shorter| has_media_name(shorter)) {
        let known = view.photos(&versions::at_path(ingest, &key_of(&earlier))?)?;
        let Some(photo) = known
            .first()
            .filter(|photo| photo.metadata.kind != Kind::File && !photo.purged)
        else {
            continue;
        };
        // Either the photo was overwritten at its own path, or it is gone and this file looks like its encrypted form.
        // An empty file is no damage, because a program may be about to write it.
        let is_empty = state_at(path).is_none_or(|state| state.size == 0);
        if earlier == path && !is_empty
            || !earlier.exists() && is_encrypted_form(path, &earlier, photo.size)
        {
            note(ingest, path, photo.id, None);
            return Ok(true);
        }
    }
    Ok(false)
}

/// Looks for the encrypted form of each of the `gone` files, which must all be from one directory and come with their
/// lengths. The result has one entry for each of them. It blocks.
pub(crate) fn encrypted_forms(gone: &[(PathBuf, u64)]) -> Vec<Option<PathBuf>> {
    let folder = gone.first().and_then(|(path, _)| path.parent());
    assert!(
        gone.iter().all(|(path, _)| path.parent() == folder),
        "only the directory of the first file is searched"
    );
    let entries = folder
        .map(fs::read_dir)
        .into_iter()
        .flatten()
        .flatten()
        .flatten();
    let present = BTreeMap::from_iter(entries.map(|entry| (entry.file_name(), entry.path())));
    let find = |(path, size): &(PathBuf, u64)| {
        let mut start = path.file_stem()?.to_owned();
        start.push(".");
        let starts = |name: &OsString| {
            name.as_encoded_bytes()
                .starts_with(start.as_encoded_bytes())
        };
        // The names are sorted, so all that begin with `IMG_1.` follow each other.
        let alike = present
            .range(start.clone()..)
            .take_while(|(name, _)| starts(name));
        alike
            .map(|(_, other)| other)
            .find(|other| is_encrypted_form(other, path, *size))
            .cloned()
    };
    gone.iter().map(find).collect()
}

/// Whether the file at `path` looks like what ransomware has made of a `photo` of this `size`, such as
/// `IMG_1.JPG.locked`.
///
/// Harmless files have similar names. But a sidecar is text, and a program's project file such as `IMG_1.xcf` has quite
/// another length.
fn is_encrypted_form(path: &Path, photo: &Path, size: u64) -> bool {
    let length = state_at(path).map_or(0, |state| state.size);
    let has_whole_name = path
        .as_os_str()
        .as_encoded_bytes()
        .starts_with(photo.as_os_str().as_encoded_bytes());
    let fits = (size..=size + ENCRYPTION_BYTES_MAX).contains(&length)
        || has_whole_name && length >= size / 2;
    let is_binary = || {
        let mut head = Vec::new();
        let read = File::open(path).and_then(|file| file.take(256).read_to_end(&mut head));
        // Without `error_len`, the only fault is a character that the limit of 256 bytes has cut in two.
        read.is_ok() && str::from_utf8(&head).is_err_and(|error| error.error_len().is_some())
    };
    fits && !arriving::is_temporary(path)
        && arriving::inspect_content(path, path).is_ok_and(|file| file == Arrival::Other)
        && is_binary()
}
