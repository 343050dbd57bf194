//! Answers "Can I delete this folder?" by comparing the files of folders, cards and archives with the library.
//!
//! A check is a job, like an import, but it only hashes the files and gives each a [`Verdict`]. People format a card
//! because of the answer, so a record in the ledger is not enough: the check reads this device's copy, and looks for a
//! second copy (`check/copies.rs`). A file that cannot be read is never called safe, and neither is one whose sidecar
//! has details that the library lacks (`check/details.rs`).
//!
//! Pictures, videos and archives count wherever they are, also in the trash or the cache of another program. A `.zip`
//! or `.tgz` is opened unless it is in the library itself, but archives inside it are not.

mod copies;
mod details;

use std::path::{Path, PathBuf};

use kinfolio_backup::Backup;
use kinfolio_catalog::{FileHash, ImportId};
use kinfolio_core::copies::safety::{Absent, Safety};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::tasks::jobs::{self, Jobs};
use kinfolio_environment::{activity, random};
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::messages::{DELETED_HERE, DENIED, EMPTY, MISSING, UNREADABLE};
use kinfolio_ingest_pipeline::pipeline::inventory::Content;
use kinfolio_messages::Message;
use kinfolio_stores::{Cancel, original_check};
use tokio::sync::watch;
use walkdir::WalkDir;

use crate::admission::Admission;
use crate::file_list::FileList;
use crate::import::JobState;
use crate::import::source_snapshot::SourceSnapshot;
use crate::{Ingest, IngestError, Origin, messages};
use copies::CurrentCopies;

/// What a check says about a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The file's photo survives the loss of any one disk.
    Safe,
    /// The household has only one copy that counts now.
    OneCopy,
    /// The household has no copy of the file or lacks some of its details, or this device's copy is damaged.
    Missing,
    /// The file's photo is in the trash.
    Trashed,
    /// The file is no picture, and an import would not keep it. Or its photo was tidied up as a copy of a safe photo.
    LeftOut,
    /// The file could not be read.
    Failed,
}

/// The status of a check.
#[derive(Clone, Debug)]
pub struct Check {
    /// Its id.
    pub id: ImportId,
    /// Its current state.
    pub state: JobState,
    /// The devices and backup disks that could not be looked at, and that decide whether some file is safe.
    pub absent: Vec<Absent>,
    /// One list for each [`Verdict`]. The length relies on `Failed` being the last variant.
    files: [FileList; Verdict::Failed as usize + 1],
}

impl Check {
    /// The files with this verdict.
    pub fn files(&self, verdict: Verdict) -> &FileList {
        &self.files[verdict as usize]
    }

    /// The number of files so far.
    pub fn found(&self) -> u64 {
        self.files.iter().map(FileList::count).sum()
    }

    /// Whether nothing is lost if all checked files are deleted. A check that has found no file proves nothing.
    pub fn is_all_safe(&self) -> bool {
        let harmless = self.files(Verdict::Safe).count() + self.files(Verdict::LeftOut).count();
        self.state == JobState::Done && harmless > 0 && harmless == self.found()
    }

    /// Whether some files are safe, and all others are left out or could not be checked.
    pub fn is_rest_safe(&self) -> bool {
        let count = |verdict| self.files(verdict).count();
        let rest = count(Verdict::LeftOut) + count(Verdict::Failed);
        let safe = count(Verdict::Safe);
        self.state == JobState::Done && safe > 0 && safe + rest == self.found()
    }
}

pub(crate) type Checks = Jobs<Check, Cancel>;

impl jobs::Job for Check {
    type Id = ImportId;
    const ENDED_MAX: usize = 10;

    fn id(&self) -> ImportId {
        self.id
    }

    fn is_over(&self) -> bool {
        self.state.is_over()
    }
}

/// Starts a check of these absolute paths, and returns immediately.
pub fn start(ingest: &Ingest, backup: Backup, paths: Vec<PathBuf>) -> Check {
    let check = Check {
        id: ImportId(random()),
        state: JobState::Running,
        absent: Vec::new(),
        files: Default::default(),
    };
    let (publisher, watcher) = watch::channel(check.clone());
    let stop = Cancel::new();
    let here = ingest.clone();
    ingest.state.checks.add(watcher, stop.clone());
    let work = copies::with_current(ingest.clone(), backup, move |copies| {
        run(&here, copies, &paths, &publisher, &stop);
    });
    ingest.tasks().spawn(activity::track("check", work));
    check
}

/// The current status of a check.
///
/// # Errors
/// [`IngestError::ImportUnknown`].
pub fn get(ingest: &Ingest, id: ImportId) -> Result<Check> {
    Ok(find(ingest, id)?.now())
}

/// Cancels a check and waits until it has stopped.
///
/// # Errors
/// [`IngestError::ImportUnknown`].
pub async fn cancel(ingest: &Ingest, id: ImportId) -> Result<Check> {
    let entry = find(ingest, id)?;
    entry.stop.cancel();
    entry.ended().await
}

fn find(ingest: &Ingest, id: ImportId) -> Result<jobs::Entry<Check, Cancel>> {
    Ok(ingest
        .state
        .checks
        .find(id)
        .ok_or_else(|| IngestError::ImportUnknown { id: id.to_string() })?)
}

/// Checks all files at `paths`, and publishes each verdict. It blocks.
fn run(
    ingest: &Ingest,
    copies: &CurrentCopies,
    paths: &[PathBuf],
    publisher: &watch::Sender<Check>,
    stop: &Cancel,
) {
    let scratch = ingest.layout().scratch();
    let snapshot = SourceSnapshot::at(paths);
    let note = |path, content| {
        let (verdict, reason) = judge(ingest, copies, content)
            .unwrap_or_else(|error| (Verdict::Failed, UNREADABLE.with("error", error)));
        publisher.send_modify(|check| check.files[verdict as usize].push(&scratch, (path, reason)));
        if ingest.tasks().closing().is_cancelled() {
            stop.cancel();
        }
    };
    // The admission only builds the pipeline. No file is admitted.
    let pipeline = Admission::new(ingest, publisher.borrow().id, &Origin::Person).pipeline(None);
    if let Err(error) = pipeline.inventory(paths.to_vec(), stop, &note) {
        note(
            escaped_path(&scratch),
            Content::Unknown(UNREADABLE.with("error", error)),
        );
    }
    // If a card was pulled out during the check, some of its files may never have been listed.
    for gone in snapshot.gone(paths) {
        note(escaped_path(&gone.path), Content::Unknown(MISSING.into()));
    }
    for path in paths.iter().filter(|path| has_no_files(path)) {
        note(
            escaped_path(path),
            Content::Unknown(messages::NO_FILES.into()),
        );
    }
    publisher.send_modify(|check| {
        check.absent = copies.absent();
        check.state = if stop.is_cancelled() {
            JobState::Cancelled
        } else {
            JobState::Done
        }
    });
}

/// Decides the verdict for one result of the inventory.
fn judge(ingest: &Ingest, copies: &CurrentCopies, content: Content) -> Result<(Verdict, Message)> {
    let ((verdict, reason), described) = match content {
        Content::Hashed(id, left_out, described) => (
            decide_verdict(ingest, copies, id, left_out)?,
            Vec::from_iter(described.map(|described| (id, *described))),
        ),
        Content::Describes(photos, reason) => ((Verdict::LeftOut, reason), photos),
        Content::LeftOut(reason) => return Ok((Verdict::LeftOut, reason)),
        Content::Unknown(reason) => return Ok((Verdict::Failed, with_advice(reason))),
    };
    if matches!(verdict, Verdict::Safe | Verdict::OneCopy | Verdict::LeftOut) {
        for (id, described) in described {
            if let Some(reason) = details::unread(ingest, id, described)? {
                return Ok((Verdict::Missing, reason));
            }
        }
    }
    Ok((verdict, reason))
}

/// Replaces a reason that says only what is wrong with one that also says what to do before the next check.
fn with_advice(reason: Message) -> Message {
    let advice = [
        (EMPTY, messages::EMPTY_UNCHECKED),
        (DENIED, messages::DENIED_UNCHECKED),
        (UNREADABLE, messages::UNREADABLE_UNCHECKED),
    ];
    let Some((_, advice)) = advice.iter().find(|(bare, _)| reason.is(*bare)) else {
        return reason;
    };
    let values = reason.values();
    let values = values.map(|(name, value)| (name.to_owned(), value.to_owned()));
    Message::quoted(advice.sentence.to_owned(), values)
}

/// Whether `path` is a folder with nothing but folders in it. The mount point of a disconnected disk looks like that.
fn has_no_files(path: &Path) -> bool {
    let mut entries = WalkDir::new(path).min_depth(1).into_iter();
    path.is_dir() && entries.all(|entry| entry.is_ok_and(|entry| entry.file_type().is_dir()))
}

/// Decides the verdict for a file with the hash `id`. `left_out` is the reason why an import would skip the file.
fn decide_verdict(
    ingest: &Ingest,
    current: &CurrentCopies,
    id: FileHash,
    left_out: Option<Message>,
) -> Result<(Verdict, Message)> {
    let view = ingest.projection().view();
    let Some(photo) = view.photo(&id)? else {
        return Ok((
            Verdict::Missing,
            left_out.unwrap_or_else(|| messages::NOT_IN_LIBRARY.into()),
        ));
    };
    // Tidy up has trashed this photo in favour of a better one, so the file is not needed if the better photo is safe.
    if photo.trashed
        && let Some(better) = Past::of(&view, &id)?.replaced_by()
        && view.photo(&better)?.is_some_and(|better| !better.trashed)
        && decide_verdict(ingest, current, better, None)?.0 == Verdict::Safe
    {
        return Ok((Verdict::LeftOut, messages::REPLACED.into()));
    }
    let copies = current.recorded(&view, &id)?;
    // The library's copy is hashed now, because after the deletion the checked file can no longer repair it.
    let is_damaged = copies.is_on(ingest.device())
        && original_check::inspect(&ingest.stores().originals.stored(), id, photo.size).is_some();
    if is_damaged {
        ingest.copies().suspects.here(id);
    }
    let (verdict, reason) = match copies.safety {
        _ if photo.purged => (Verdict::Missing, DELETED_HERE),
        _ if photo.trashed => (Verdict::Trashed, messages::IN_TRASH),
        Safety::OneCopy if copies.count() == 0 => (Verdict::Missing, messages::ONLY_IN_PLACE),
        Safety::OneCopy if copies.in_place.contains(&ingest.device()) => {
            (Verdict::OneCopy, messages::HAS_ONE_COPY_BESIDES)
        }
        Safety::Safe | Safety::OneCopy if !is_damaged => {
            return Ok(match current.second_copy(id, photo.size, copies) {
                Ok(reason) => (Verdict::Safe, reason),
                Err(reason) => (Verdict::OneCopy, reason),
            });
        }
        _ => (Verdict::Missing, messages::COPY_DAMAGED),
    };
    Ok((verdict, reason.into()))
}
