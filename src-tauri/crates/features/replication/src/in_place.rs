//! Moves originals between the library and folders in place: it writes a lost folder again from the backup, and it
//! frees the room of copies whose files are in place too.
//!
//! These are the only files that Kinfolio writes for a folder in place. They go where a person has said, and never
//! replace one.

use std::collections::{BTreeMap, HashSet};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use kinfolio_catalog::{FileHash, FolderId, LibraryEdit, PhotoFile, View};
use kinfolio_common::{files, platform};
use kinfolio_core::copies::safety::{CopyHolders, FoldersInPlace};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::stores::in_place::{ListedFile, Location, Mark};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_environment::activity;
use kinfolio_messages::Trouble;
use kinfolio_node::Priority;
use kinfolio_stores::original_store::{FilesInPlace, Hashed};
use kinfolio_stores::{Cancel, FileInPlace, FileState};
use parking_lot::Mutex;

use crate::Replication;
use crate::original::fetch;

/// An original passes through the library on its way into a folder. After so many files or bytes, those copies go.
const BATCH: (usize, u64) = (200, 200 << 20);

/// After so many files in a row have failed, the backup is taken to be out of reach.
const FAILURES_MAX: usize = 20;

/// What this process is doing for each folder.
#[derive(Default)]
pub(crate) struct State(Mutex<BTreeMap<FolderId, Progress>>);

/// The work for one folder.
#[derive(Clone, Debug, Default)]
pub struct Progress {
    /// Whether copies are being checked and deleted.
    pub is_freeing: bool,
    /// The copies that have gone since that was last asked for.
    pub freed: u64,
    /// Why files could not be written or freed. Writing is tried again.
    pub trouble: Option<Trouble>,
}

/// The work for a folder.
pub fn progress(replication: &Replication, folder: FolderId) -> Progress {
    let all = replication.state.in_place.0.lock();
    all.get(&folder).cloned().unwrap_or_default()
}

fn note(replication: &Replication, folder: FolderId, change: impl FnOnce(&mut Progress)) {
    change(
        replication
            .state
            .in_place
            .0
            .lock()
            .entry(folder)
            .or_default(),
    );
}

/// Writes the files that a person wants back.
pub(crate) struct WritingFolders;

impl Worker<Replication> for WritingFolders {
    const WORK: Work = Work::Transfer;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("cannot write the files of a folder in place");
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::FolderInPlace,
        Trigger::BackupDisk,
        Trigger::Household,
    ];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let in_place = replication.stores().in_place.clone();
        let mut is_left = false;
        for status in in_place.folders().into_iter().filter(|one| one.wanted > 0) {
            let folder = status.folder.id;
            let written = write_folder(replication, folder).await;
            is_left |= in_place.folder(folder).is_some_and(|now| now.wanted > 0);
            let trouble = written.as_ref().err().map(Trouble::from);
            note(replication, folder, |progress| progress.trouble = trouble);
        }
        Ok(if is_left { Next::Retry } else { Next::Change })
    }
}

/// Writes the wanted files of a folder. If some cannot be downloaded, it goes on and returns the first error.
async fn write_folder(replication: &Replication, folder: FolderId) -> Result<()> {
    let mut wanted = replication.stores().in_place.files_in(folder);
    wanted.retain(|file| file.mark() == Mark::Wanted);
    wanted.sort_by(|a, b| a.path.cmp(&b.path));
    let mut passing = Vec::new();
    let mut bytes = 0;
    let mut failures = Vec::new();
    let mut in_a_row = 0;
    for file in wanted {
        if in_a_row >= FAILURES_MAX || !replication.may_record() {
            break;
        }
        let was_held = replication.stores().originals.holds(&file.id);
        match write_file(replication, &file).await {
            Ok(false) => break,
            Ok(true) if was_held => in_a_row = 0,
            Ok(true) => {
                in_a_row = 0;
                bytes += file.state().size;
                passing.push(file.id);
            }
            Err(error) => {
                in_a_row += 1;
                failures.push(error);
            }
        }
        if passing.len() >= BATCH.0 || bytes >= BATCH.1 {
            bytes = 0;
            drop_copies(replication, std::mem::take(&mut passing)).await?;
        }
    }
    drop_copies(replication, passing).await?;
    failures.into_iter().next().map_or(Ok(()), Err)
}

/// The record of a file that may be written into a folder, which anybody can read. That leaves out hidden and trashed
/// photos, and archives that may hold hidden ones. `view` must not show hidden photos.
///
/// # Errors
/// The catalogue cannot be read.
pub fn for_any_folder(view: &View, id: &FileHash) -> Result<Option<PhotoFile>> {
    match view.photo(id)? {
        Some(photo) if !photo.purged && !photo.trashed && !view.withholds_content(&photo)? => {
            Ok(Some(photo))
        }
        _ => Ok(None),
    }
}

/// Returns false if the folder is not here.
async fn write_file(replication: &Replication, file: &ListedFile) -> Result<bool> {
    let in_place = replication.stores().in_place.clone();
    let folder = file.folder();
    let is_here = move || Ok(in_place.locate_now(folder)? == Location::Here);
    if !replication.tasks().blocking(is_here.clone()).await? {
        return Ok(false);
    }
    // The photo may have been hidden or trashed since the answer.
    let id = file.id;
    let shown = replication.showing_hidden(false);
    let photo = shown.read(move |view| for_any_folder(view, &id)).await?;
    let (here, file) = (replication.clone(), file.clone());
    let Some(photo) = photo else {
        let give_up = move || here.stores().in_place.mark(&[file], Mark::Deleted);
        return replication.tasks().blocking(give_up).await.map(|()| true);
    };
    fetch(replication, &photo, Priority::Background).await?;
    let write = move || {
        // The download may have taken long, and another disk may have the folder's letter by now.
        if !is_here()? {
            return Ok(false);
        }
        let source = here.stores().originals.path(&file.id);
        let written = write_copy(&source, &file).doing("write", &file.path)?;
        let Some(written) = written else {
            here.copies().suspects.here(file.id);
            return Err(LibraryError::io(
                "read",
                &source,
                io::ErrorKind::InvalidData.into(),
            ));
        };
        here.stores()
            .in_place
            .note_written(&file, &written)
            .map(|()| true)
    };
    replication.tasks().blocking(write).await
}

/// Copies an original to the path of a file, or beside it if another file is there. `None` if the copy has the wrong
/// hash. It blocks.
fn write_copy(source: &Path, file: &ListedFile) -> io::Result<Option<FileInPlace>> {
    let intact = |path: &Path| {
        let read = Hashed::read(path, 0, &Cancel::new()).ok()?;
        (read.id == file.id).then_some(read.file)
    };
    let mut path = file.path.clone();
    for number in 2.. {
        if path.symlink_metadata().is_err() {
            break;
        }
        // An earlier attempt may have ended just before it was noted.
        if let Some(written) = intact(&path) {
            return Ok(Some(written));
        }
        path = numbered(&file.path, number);
    }
    let directory = path.parent().ok_or(io::ErrorKind::InvalidInput)?;
    fs::create_dir_all(directory)?;
    let mut part = files::temporary(directory, ".kinfolio-", ".part")?;
    io::copy(&mut File::open(source)?, &mut part)?;
    if let Ok(ns @ 1..) = u64::try_from(file.state().modified_ns) {
        // Some shares refuse this, and the photo has its date anyway.
        let _ = part
            .as_file()
            .set_modified(UNIX_EPOCH + Duration::from_nanos(ns));
    }
    files::sync(part.as_file())?;
    platform::drop_cached(part.as_file());
    let part = part.into_temp_path();
    if intact(&part).is_none() {
        return Ok(None);
    }
    // A disk with exFAT has no access rights.
    let _ = platform::inherit_access(&part, directory);
    files::keep(part, &path)?;
    platform::sync_folder(directory)?;
    let state = FileState::of(&path.metadata()?);
    Ok(Some(FileInPlace { path, state }))
}

/// `a (2).jpg` for `a.jpg`.
fn numbered(path: &Path, number: u32) -> PathBuf {
    let mut name = path.file_stem().unwrap_or_default().to_owned();
    name.push(format!(" ({number})"));
    let numbered = path.with_file_name(name);
    numbered.with_added_extension(path.extension().unwrap_or_default())
}

/// The files of a folder whose originals the library has too, and could do without: a backup on another disk has them.
/// It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn with_spare_copies(
    replication: &Replication,
    view: &View,
    folder: FolderId,
) -> Result<Vec<ListedFile>> {
    let stores = replication.stores();
    let places = CopyHolders::of(replication);
    let folders = FoldersInPlace::of(&places, view)?;
    let mut seen = HashSet::<_>::from_iter(view.in_place(replication.device())?);
    let mut spare = Vec::new();
    for file in stores.in_place.files_in(folder) {
        if file.mark() == Mark::Listed
            && seen.insert(file.id)
            && stores.originals.holds(&file.id)
            && folders.is_backed_up_in(folder, &places, &places.copies(view, &file.id)?)
        {
            spare.push(file);
        }
    }
    Ok(spare)
}

/// Begins to delete the library's copies of the files in a folder. Each goes only after its file in place and its copy
/// in the backup were checked just now.
pub fn free_room(replication: &Replication, folder: FolderId) {
    let mut is_running = false;
    note(replication, folder, |progress| {
        is_running = progress.is_freeing;
        if !is_running {
            *progress = Progress {
                is_freeing: true,
                ..Progress::default()
            };
        }
    });
    if is_running {
        return;
    }
    let here = replication.clone();
    let work = async move {
        let freed = free(&here, folder).await;
        note(&here, folder, |progress| {
            progress.is_freeing = false;
            progress.trouble = freed.as_ref().err().map(Trouble::from);
        });
    };
    let tasks = replication.tasks();
    let work = activity::track(
        "freeing room",
        tasks.closing().run_until_cancelled_owned(work),
    );
    tasks.spawn(tasks.spawn_bulk(work));
}

async fn free(replication: &Replication, folder: FolderId) -> Result<()> {
    let here = replication.clone();
    let spare = replication
        .read(move |view| with_spare_copies(&here, view, folder))
        .await?;
    for files in spare.chunks(BATCH.0) {
        let mut checked = Vec::new();
        for file in files {
            let (in_place, own) = (replication.stores().in_place.clone(), file.clone());
            // With the time 0, a cloud has to send the whole original, and not only its length.
            if replication
                .backup
                .holds_now(file.id, file.state().size, 0)
                .await?
                .is_some()
                && replication
                    .tasks()
                    .blocking(move || in_place.is_intact(&own))
                    .await?
            {
                checked.push(file.id);
            }
        }
        // Only now is it certain where the backup is, because it was just opened.
        let here = replication.clone();
        let still_spare = replication.read(move |view| {
            let places = CopyHolders::of(&here);
            let folders = FoldersInPlace::of(&places, view)?;
            let mut spare = Vec::new();
            for id in checked {
                spare.extend(
                    folders
                        .is_backed_up_in(folder, &places, &places.copies(view, &id)?)
                        .then_some(id),
                );
            }
            Ok(spare)
        });
        let dropped = drop_copies(replication, still_spare.await?).await?;
        note(replication, folder, |progress| progress.freed += dropped);
    }
    Ok(())
}

/// Records that originals are in place, and then deletes the library's copies. Returns how many have gone.
async fn drop_copies(replication: &Replication, mut ids: Vec<FileHash>) -> Result<u64> {
    let _held = replication.state.copies_lock.lock().await;
    let stores = replication.stores();
    // One that somebody is downloading or reading stays.
    ids.retain(|id| stores.originals.holds(id) && stores.claims.take(*id));
    if ids.is_empty() {
        return Ok(0);
    }
    let (here, own) = (replication.clone(), ids.clone());
    let delete = move || {
        let mut dropped = 0;
        for id in own {
            // If its file has changed in this moment, the copy stays and is recorded again.
            if here.stores().in_place.unchanged(&id).is_some() {
                here.stores()
                    .originals
                    .remove(&id)
                    .map_err(|error| here.original_error(error))?;
                dropped += 1;
            }
        }
        Ok(dropped)
    };
    let dropped = async {
        send(replication, LibraryEdit::left_in_place(&ids).into()).await?;
        replication.tasks().blocking(delete).await
    };
    let dropped = dropped.await;
    stores.claims.release(ids);
    dropped
}
