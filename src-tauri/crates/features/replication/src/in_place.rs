//! Moves originals between the library and folders in place, in both directions. `library/in_place.rs` calls this
//! module.
//!
//! [`WritingFolders`] fills a folder again, for example on a new disk after the old one has died. It downloads each
//! original into the library, copies it into the folder, and deletes the library's copy. These are the only files that
//! Kinfolio writes into a folder in place. They go where a person has said, and never replace an existing file.
//!
//! [`free_room`] deletes the library's copies of files that are in place too. A person can change or delete a file in
//! place at any time. So a copy goes only after the file in place and the copy in a backup on another disk were both
//! hashed.

use std::collections::{BTreeMap, HashSet};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use kinfolio_catalog::{FileHash, FolderId, LibraryEdit, PhotoFile, View};
use kinfolio_common::{files, platform};
use kinfolio_core::copies::safety::{CopyHolders, FoldersInPlace};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_environment::activity;
use kinfolio_folders::{Decision, ListedFile, Location};
use kinfolio_messages::Trouble;
use kinfolio_node::Priority;
use kinfolio_stores::original_store::{FilesInPlace, Hashed};
use kinfolio_stores::{Cancel, FileInPlace, FileState};
use parking_lot::Mutex;

use crate::Replication;
use crate::original::fetch;

/// An original passes through the library on its way into a folder. These temporary copies are deleted after this many
/// files or after [`BATCH_BYTES`], so the library's disk needs no room for the whole folder.
const BATCH_FILES: usize = 200;
const BATCH_BYTES: u64 = 200 << 20;

/// After this many files in a row have failed, the backup is probably out of reach, and the folder waits for the next
/// round.
const FAILURES_MAX: usize = 20;

/// What this process is doing for each folder.
#[derive(Default)]
pub(crate) struct State(Mutex<BTreeMap<FolderId, Progress>>);

/// The progress of writing files into one folder, or of freeing their copies.
#[derive(Clone, Debug, Default)]
pub struct Progress {
    /// Whether copies are being checked and deleted.
    pub is_freeing: bool,
    /// How many copies were deleted since the last start of [`free_room`].
    pub freed: u64,
    /// Why files could not be written or freed. Writing is tried again.
    pub trouble: Option<Trouble>,
}

/// The current progress for a folder.
pub fn progress(replication: &Replication, folder: FolderId) -> Progress {
    let all = replication.state.in_place.0.lock();
    all.get(&folder).cloned().unwrap_or_default()
}

fn update_progress(
    replication: &Replication,
    folder: FolderId,
    change: impl FnOnce(&mut Progress),
) {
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

/// The worker that writes the files which a person wants back in their folder (`Decision::Wanted`).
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
        let in_place = replication.stores().folders.clone();
        let mut has_wanted_files = false;
        for status in in_place
            .statuses()
            .into_iter()
            .filter(|status| status.wanted > 0)
        {
            let folder = status.folder.id;
            let written = write_folder(replication, folder).await;
            has_wanted_files |= in_place.folder(folder).is_some_and(|now| now.wanted > 0);
            let trouble = written.as_ref().err().map(Trouble::from);
            update_progress(replication, folder, |progress| progress.trouble = trouble);
        }
        Ok(if has_wanted_files {
            Next::Retry
        } else {
            Next::Change
        })
    }
}

/// Writes the wanted files of a folder. If a file fails, it goes on with the next files and returns the first error at
/// the end.
async fn write_folder(replication: &Replication, folder: FolderId) -> Result<()> {
    let mut wanted = replication.stores().folders.files_in(folder);
    wanted.retain(|file| file.decision() == Decision::Wanted);
    wanted.sort_by(|a, b| a.path.cmp(&b.path));
    let mut temporary = Vec::new();
    let mut bytes = 0;
    let mut failures = Vec::new();
    let mut failures_in_a_row = 0;
    for file in wanted {
        if failures_in_a_row >= FAILURES_MAX || !replication.may_record() {
            break;
        }
        let was_held = replication.stores().originals.holds(&file.id);
        match write_file(replication, &file).await {
            // The folder's disk is not connected.
            Ok(false) => break,
            // A copy that the library had before is not temporary, so it stays.
            Ok(true) if was_held => failures_in_a_row = 0,
            Ok(true) => {
                failures_in_a_row = 0;
                bytes += file.state().size;
                temporary.push(file.id);
            }
            Err(error) => {
                failures_in_a_row += 1;
                failures.push(error);
            }
        }
        if temporary.len() >= BATCH_FILES || bytes >= BATCH_BYTES {
            bytes = 0;
            drop_copies(replication, std::mem::take(&mut temporary)).await?;
        }
    }
    drop_copies(replication, temporary).await?;
    failures.into_iter().next().map_or(Ok(()), Err)
}

/// The record of a file, if the file may be written into a folder. Anybody can read a folder, so the result is `None`
/// for hidden, trashed and purged photos, and for archives that may contain hidden photos. `view` must not show hidden
/// photos.
///
/// # Errors
/// The catalogue cannot be read.
pub fn photo_safe_for_folder(view: &View, id: &FileHash) -> Result<Option<PhotoFile>> {
    match view.photo(id)? {
        Some(photo) if !photo.purged && !photo.trashed && !view.withholds_content(&photo)? => {
            Ok(Some(photo))
        }
        _ => Ok(None),
    }
}

/// Downloads one wanted file and writes it into its folder, or gives it up if it may not be written there. Returns
/// false if the folder is not here.
async fn write_file(replication: &Replication, file: &ListedFile) -> Result<bool> {
    let in_place = replication.stores().folders.clone();
    let folder = file.folder();
    let is_here = move || Ok(in_place.locate_now(folder)? == Location::Here);
    if !replication.tasks().blocking(is_here.clone()).await? {
        return Ok(false);
    }
    // The photo may have been hidden or trashed since the person asked for the folder.
    let id = file.id;
    let shown = replication.showing_hidden(false);
    let photo = shown
        .read(move |view| photo_safe_for_folder(view, &id))
        .await?;
    let (handle, file) = (replication.clone(), file.clone());
    let Some(photo) = photo else {
        let give_up = move || Ok(handle.stores().folders.decide(&[file], Decision::Deleted)?);
        return replication.tasks().blocking(give_up).await.map(|()| true);
    };
    fetch(replication, &photo, Priority::Background).await?;
    let write = move || {
        // The download may have taken long, and another disk may have the folder's letter by now.
        if !is_here()? {
            return Ok(false);
        }
        let source = handle.stores().originals.path(&file.id);
        let written = write_copy(&source, &file).doing("write", &file.path)?;
        let Some(written) = written else {
            // The written file had the wrong hash, so the library's copy may be damaged.
            handle.copies().suspects.here(file.id);
            return Err(LibraryError::io(
                "read",
                &source,
                io::ErrorKind::InvalidData.into(),
            ));
        };
        Ok(handle
            .stores()
            .folders
            .note_written(&file, &written)
            .map(|()| true)?)
    };
    replication.tasks().blocking(write).await
}

/// Copies an original to the path of `file`, or to a numbered name beside it if another file is there. Returns `None`,
/// and leaves no file, if the copy has the wrong hash. It blocks.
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
        // An earlier attempt may have written the file and been interrupted before it recorded that.
        if let Some(written) = intact(&path) {
            return Ok(Some(written));
        }
        path = numbered(&file.path, number);
    }
    let directory = file.path.parent().ok_or(io::ErrorKind::InvalidInput)?;
    fs::create_dir_all(directory)?;
    let mut temporary_file = files::temporary(directory, ".kinfolio-", ".part")?;
    io::copy(&mut File::open(source)?, &mut temporary_file)?;
    if let Ok(ns @ 1..) = u64::try_from(file.state().modified_ns) {
        // Some shares refuse this, and the photo has its date anyway.
        let _ = temporary_file
            .as_file()
            .set_modified(UNIX_EPOCH + Duration::from_nanos(ns));
    }
    files::sync(temporary_file.as_file())?;
    // The check below should read from the disk, and not from the system's cache.
    platform::drop_cached(temporary_file.as_file());
    let temporary_file = temporary_file.into_temp_path();
    if intact(&temporary_file).is_none() {
        return Ok(None);
    }
    // A disk with exFAT has no access rights.
    let _ = platform::inherit_access(&temporary_file, directory);
    // Copying a video can take minutes, and somebody may have saved a file under the chosen name meanwhile.
    for number in 2.. {
        if path.symlink_metadata().is_err() {
            break;
        }
        path = numbered(&file.path, number);
    }
    files::keep(temporary_file, &path)?;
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

/// The files of a folder whose copies the library could do without, because a backup on another disk has them too. Each
/// original is listed once. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn with_spare_copies(
    replication: &Replication,
    view: &View,
    folder: FolderId,
) -> Result<Vec<ListedFile>> {
    let stores = replication.stores();
    let holders = CopyHolders::of(replication);
    let folders = FoldersInPlace::of(&holders, view)?;
    // Starting with the originals that the ledger already has in place leaves those out too.
    let mut seen = HashSet::<_>::from_iter(view.in_place(replication.device())?);
    let mut spare = Vec::new();
    for file in stores.folders.files_in(folder) {
        if file.decision() == Decision::Listed
            && seen.insert(file.id)
            && stores.originals.holds(&file.id)
            && folders.is_backed_up_in(folder, &holders, &holders.copies(view, &file.id)?)
        {
            spare.push(file);
        }
    }
    Ok(spare)
}

/// Starts a job that deletes the library's copies of the files in a folder, unless that job is running. [`progress`]
/// shows its result.
pub fn free_room(replication: &Replication, folder: FolderId) {
    let mut is_running = false;
    update_progress(replication, folder, |progress| {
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
    let handle = replication.clone();
    let work = async move {
        let freed = free_copies(&handle, folder).await;
        update_progress(&handle, folder, |progress| {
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

/// The job of [`free_room`].
async fn free_copies(replication: &Replication, folder: FolderId) -> Result<()> {
    let handle = replication.clone();
    let spare = replication
        .read(move |view| with_spare_copies(&handle, view, folder))
        .await?;
    for files in spare.chunks(BATCH_FILES) {
        let mut checked = Vec::new();
        for file in files {
            let (in_place, owned) = (replication.stores().folders.clone(), file.clone());
            // A verification time of 0 makes the backup hash the whole original. Otherwise a cloud would only be asked
            // for its length.
            if replication
                .backup
                .holds_now(file.id, file.state().size, 0)
                .await?
                .is_some()
                && replication
                    .tasks()
                    .blocking(move || Ok(in_place.is_intact(&owned)?))
                    .await?
            {
                checked.push(file.id);
            }
        }
        // The backup was just opened, so only now is it certain which disk it is on. The copies are judged again.
        let handle = replication.clone();
        let still_spare = replication.read(move |view| {
            let holders = CopyHolders::of(&handle);
            let folders = FoldersInPlace::of(&holders, view)?;
            let mut spare = Vec::new();
            for id in checked {
                spare.extend(
                    folders
                        .is_backed_up_in(folder, &holders, &holders.copies(view, &id)?)
                        .then_some(id),
                );
            }
            Ok(spare)
        });
        let dropped = drop_copies(replication, still_spare.await?).await?;
        update_progress(replication, folder, |progress| progress.freed += dropped);
    }
    Ok(())
}

/// Records that these originals are in place, and then deletes the library's copies. Returns how many were deleted. The
/// record comes first, so that after a crash the ledger never lists a copy that is gone.
async fn drop_copies(replication: &Replication, mut ids: Vec<FileHash>) -> Result<u64> {
    let _held = replication.state.copies_lock.lock().await;
    let stores = replication.stores();
    // An original that another task has claimed, for example to download it, stays.
    ids.retain(|id| stores.originals.holds(id) && stores.claims.take(*id));
    if ids.is_empty() {
        return Ok(0);
    }
    let (handle, owned) = (replication.clone(), ids.clone());
    let delete = move || {
        let mut dropped = 0;
        for id in owned {
            // If the file in place has changed at the last moment, the copy stays and is recorded again later.
            if handle.stores().folders.unchanged(&id).is_some() {
                handle
                    .stores()
                    .originals
                    .remove(&id)
                    .map_err(|error| handle.original_error(error))?;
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
