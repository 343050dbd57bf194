//! Keeps the ledger true about the files in place, which people go on editing, moving and deleting.
//!
//! `watched/scanning.rs` calls the submodules with what a scan has found:
//!
//! 1. [`moves`] records the new folders and names of moved files.
//! 2. [`successors`] finds the files that have replaced others, to import them as new versions of their photos.
//! 3. [`absences`] decides whether the files that are still absent were deleted, or have moved with their folder.
//! 4. [`deleted`] tells the ledger about deleted files, and gets their originals back from a copy.
//!
//! A disk that is not connected changes nothing. The worker [`RecordingFiles`] looks at no folder: it compares the
//! table with the ledger.
//!
//! A file in place does not count as a copy, so a phone that has the same photo sends it until the household has a
//! copy.

pub(crate) mod absences;
pub(crate) mod deleted;
pub(crate) mod moves;
pub(crate) mod successors;

use std::collections::HashSet;
use std::time::Duration;

use kinfolio_catalog::{FileHash, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::{Ingest, folder_records};

/// The most files in one edit.
const STEP: usize = 1024;

/// The pause after a round is this many times as long as the round took, from [`REST_MIN`] to [`REST_MAX`].
const REST_PER_ROUND: u32 = 5000;
const REST_MIN: Duration = Duration::from_secs(10);
const REST_MAX: Duration = Duration::from_secs(3600);

/// Repairs the table from the ledger, and the ledger from the table.
pub(crate) struct RecordingFiles;

impl Worker<Ingest> for RecordingFiles {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("cannot record the files that were left in place");
    const TRIGGERS: &'static [Trigger] = &[Trigger::FolderInPlace, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(1);

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.stores().folders.file_news())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        ingest.tasks().after_first_photos().await;
        let alone = ingest.state.recording.lock().await;
        let started_at = Instant::now();
        let here = ingest.clone();
        let repair = move |view: &View| {
            folder_records::repair_list(&here, view)?;
            absences::forget_overdue(&here, view)
        };
        ingest.read(repair).await?;
        drop(alone);
        if ingest.stores().folders.is_empty() {
            return Ok(Next::Change);
        }
        record_present(ingest).await?;
        let rest = (started_at.elapsed() * REST_PER_ROUND).clamp(REST_MIN, REST_MAX);
        Ok(Next::Within(rest))
    }
}

/// Tells the ledger about files that are in place here but not recorded so, such as a deleted file that is back.
pub(crate) async fn record_present(ingest: &Ingest) -> Result<()> {
    let _alone = ingest.state.recording.lock().await;
    let here = ingest.clone();
    let present = ingest.read(move |view| unrecorded(&here, view)).await?;
    for step in present.chunks(STEP).filter(|_| ingest.may_record()) {
        send(ingest, LibraryEdit::left_in_place(step).into()).await?;
    }
    Ok(())
}

/// The originals that are in place on this device, although the ledger does not say so. It blocks.
fn unrecorded(ingest: &Ingest, view: &View) -> Result<Vec<FileHash>> {
    let stores = ingest.stores();
    let recorded = HashSet::<_>::from_iter(view.in_place(ingest.device())?);
    let mut present = Vec::new();
    for id in stores.folders.ids() {
        if stores.originals.holds(&id) {
            // The library has its own copy. If the ledger lacks that, the check of suspect copies records it.
            if view.contains_unpurged(&id)? && view.holders(&id, &[ingest.device()])?.is_empty() {
                ingest.copies().suspects.here(id);
            }
        } else if !recorded.contains(&id)
            && stores.folders.is_there(&id)
            && view.contains_unpurged(&id)?
        {
            present.push(id);
        }
    }
    Ok(present)
}
