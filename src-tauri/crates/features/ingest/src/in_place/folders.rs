//! A worker that checks where the folders in place are, and passes each change on to the watched folders and the
//! ledger.
//!
//! For example, a folder in place is *followed*, which means that its new photos are added automatically. When its disk
//! returns under another drive letter, the folder has to be watched at the new path. This worker looks only at folders,
//! so it can run far more often than the worker in `in_place.rs`, which looks at every file.

use std::time::Duration;

use kinfolio_catalog::Revision;
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use tokio::sync::watch;

use crate::{Ingest, folder_records, watched};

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
        Some(ingest.stores().in_place.folder_news())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        let in_place = ingest.stores().in_place.clone();
        ingest
            .tasks()
            .blocking(move || in_place.locate_all())
            .await?;
        let now = Some((
            ingest.stores().in_place.revision(),
            ingest.projection().view().revision(),
            ingest.may_record(),
        ));
        if self.published != now {
            publish(ingest).await?;
            self.published = now;
        }
        Ok(if ingest.stores().in_place.folders().is_empty() {
            Next::Change
        } else {
            Next::Within(PAUSE)
        })
    }
}

/// Brings the watched folders and the ledger up to date with the folders in place.
pub(crate) async fn publish(ingest: &Ingest) -> Result<()> {
    // An error of the ledger is returned only at the end, so that the folders are still watched at their new paths.
    let recorded = folder_records::update(ingest).await;
    let here = ingest.clone();
    ingest
        .tasks()
        .blocking(move || watched::follow_folders(&here))
        .await?;
    recorded
}
