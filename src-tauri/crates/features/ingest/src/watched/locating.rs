//! A worker that checks where the folders in place are, and passes each change on to the scanners and the ledger.
//!
//! For example, a folder in place is missing, and the other PCs have to show that. This worker looks only at folders,
//! so it can run far more often than a scan, which looks at every file.

use std::collections::HashSet;
use std::time::Duration;

use kinfolio_catalog::Revision;
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use tokio::sync::watch;

use crate::in_place::{deleted, record_present};
use crate::{Ingest, folder_records};

/// The pause between two rounds. A round is cheap: it lists the connected disks and looks at a few files of each
/// folder.
const PAUSE: Duration = Duration::from_secs(5);

#[derive(Default)]
pub(crate) struct LocatingFolders {
    /// What the last call of [`publish`] was based on: the revisions of the folders and of the catalogue, and whether
    /// background work could write to the ledger.
    published: Option<(u64, Revision, bool)>,
}

impl Worker<Ingest> for LocatingFolders {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Ingest> = Errors::Log("cannot check the folders that were left in place");

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.stores().folders.folder_news())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        let in_place = ingest.stores().folders.clone();
        ingest
            .tasks()
            .blocking(move || Ok(in_place.locate_all()?))
            .await?;
        let now = Some((
            ingest.stores().folders.revision(),
            ingest.projection().view().revision(),
            ingest.may_record(),
        ));
        if self.published != now {
            publish(ingest).await?;
            self.published = now;
        }
        Ok(if ingest.stores().folders.statuses().is_empty() {
            Next::Change
        } else {
            Next::Within(PAUSE)
        })
    }
}

/// Brings the scanners and the ledger up to date with the folders.
pub(crate) async fn publish(ingest: &Ingest) -> Result<()> {
    // An error of the ledger is returned only at the end, so that new folders are still scanned.
    let recorded = folder_records::update(ingest).await;
    let here = ingest.clone();
    ingest
        .tasks()
        .blocking(move || super::refresh(&here))
        .await?;
    recorded
}

/// Brings the watched folders and the ledger up to date after a person has answered "Where is this folder now?". A
/// short command has no workers that would do that.
///
/// # Errors
/// The table or the ledger cannot be written.
pub async fn record_answer(ingest: &Ingest) -> Result<()> {
    publish(ingest).await?;
    record_present(ingest).await?;
    deleted::follow_up(ingest, None, HashSet::new()).await
}
