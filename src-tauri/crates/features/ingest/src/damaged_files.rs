//! Notes the damaged files in people's folders, and recognises files that ransomware has encrypted.
//!
//! When a failing disk or ransomware changes `IMG_1.JPG`, the new bytes must not become a version of the photo, or the
//! timeline would show the damage and the backup would store it. So such a file is noted in its row and not imported,
//! and its photo keeps the good original. Admission and `scanning.rs` note damage, and `damaged_folders.rs` reports it
//! to people.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, Kind};
use kinfolio_core::error::Result;
use kinfolio_folders::key_of;
use kinfolio_formats::endings::has_media_name;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use kinfolio_stores::FileState;
use parking_lot::{MappedMutexGuard, Mutex, MutexGuard};
use tokio::sync::watch;

use crate::replacement::ENCRYPTION_BYTES_MAX;
use crate::{Ingest, temporary_copies, versions};

/// Ransomware appends up to this many endings, as in `IMG_1.JPG.id-7.[a@b.org].crypt`.
const ENDINGS_MAX: usize = 6;

/// The name under which the device store has the hashes of picture data that was found damaged. They stay when their
/// files change, so that a damaged picture is still recognised after a program has written new tags into its file.
pub const DAMAGED_PICTURES: &str = "damaged-pictures";

type Pictures = BTreeSet<[u8; 16]>;

#[derive(Default)]
pub(crate) struct State {
    /// The [`DAMAGED_PICTURES`], and whether they have changed since they were written. `None` until they are needed.
    pictures: Mutex<Option<(Pictures, bool)>>,
    /// Wakes the worker in `damaged_folders.rs` when damage is found.
    pub(crate) news: watch::Sender<()>,
}

fn pictures(ingest: &Ingest) -> Result<MappedMutexGuard<'_, (Pictures, bool)>> {
    let mut pictures = ingest.state.damaged_files.pictures.lock();
    let read = match pictures.take() {
        Some(read) => read,
        None => {
            let stored = ingest.layout().store().binary(DAMAGED_PICTURES).read()?;
            (stored.unwrap_or_default(), false)
        }
    };
    Ok(MutexGuard::map(pictures, |pictures| pictures.insert(read)))
}

/// Whether picture data with this hash was found damaged. It blocks.
pub(crate) fn is_damaged_picture(ingest: &Ingest, hash: &[u8; 16]) -> Result<bool> {
    Ok(pictures(ingest)?.0.contains(hash))
}

/// Writes the damage that was noted. If that fails, as on a full disk, the report is still shown and the next call
/// tries again.
pub(crate) async fn save(ingest: &Ingest) {
    let here = ingest.clone();
    let write = move || {
        here.stores().folders.save()?;
        if let Some((pictures, is_changed @ true)) = &mut *here.state.damaged_files.pictures.lock()
        {
            here.layout()
                .store()
                .binary(DAMAGED_PICTURES)
                .write(pictures)?;
            *is_changed = false;
        }
        Ok(())
    };
    if let Err(error) = ingest.tasks().blocking(write).await {
        tracing::warn!(%error, "the damaged files are not saved yet");
    }
}

/// The size and times of the file at `path`. `None` if they cannot be read.
fn state_at(path: &Path) -> Option<FileState> {
    path.metadata().ok().as_ref().map(FileState::of)
}

/// Notes that the file at `path` is a damaged form of `original`. `picture` is the hash of its damaged picture data, if
/// that is known. Call [`save`] afterwards. It blocks.
pub(crate) fn note(
    ingest: &Ingest,
    path: &Path,
    original: FileHash,
    picture: Option<[u8; 16]>,
) -> Result<()> {
    let folders = &ingest.stores().folders;
    if let Some(picture) = picture {
        let (pictures, is_changed) = &mut *pictures(ingest)?;
        *is_changed |= pictures.insert(picture);
    }
    let Some(state) = state_at(path).filter(|_| !folders.is_damaged(path)) else {
        return Ok(());
    };
    folders.note_damage(path, state, original)?;
    ingest.state.damaged_files.news.send_replace(());
    // The temporary copy may be the only good one now. If keeping it fails, `in_place/deleted.rs` tries again.
    if temporary_copies::keep(ingest, &original).unwrap_or(false) {
        // The check of suspect copies records that this device has a copy now.
        ingest.copies().suspects.here(original);
    }
    Ok(())
}

/// Yields `path`, and then the paths with one ending fewer each: `a.jpg.locked`, `a.jpg`, `a`.
pub(crate) fn without_endings(path: &Path) -> impl Iterator<Item = PathBuf> {
    let shorter = |path: &PathBuf| path.extension().map(|_| path.with_extension(""));
    std::iter::successors(Some(path.to_owned()), shorter).take(ENDINGS_MAX + 1)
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
            note(ingest, path, photo.id, None)?;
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
