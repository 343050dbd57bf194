//! Decides when and in which order an admission writes what it has queued.
//!
//! The process can die between any two steps, so the order is:
//!
//! 1. The paths of files in place are saved, because a record must not name an original that this device cannot find.
//! 2. The records are sent to the ledger.
//! 3. The list of imported paths is saved. If it came before the records, a changed file would count as handled after a
//!    crash, and its change would never be recorded.
//! 4. Details, folders and album settings are sent. They apply only to photos that have a record.
//!
//! The *batch* holds the records of new files that are not sent yet. The admission has a *claim* on each of these
//! files, which is the sole right on this device to add it, so that two imports do not add the same photo. A *delivery*
//! records that this import or upload has brought a photo that the library had already, so that undoing the first
//! import spares the photo.

use bytes::Bytes;
use futures_util::future::BoxFuture;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::writing::publishing::share_photos;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use tokio::time::Instant;

use super::Admission;
use crate::arrangements::Arrangements;
use crate::filling_gaps::{MetadataMerger, split_into_groups};
use crate::folders::Folders;
use crate::shared_labels::missing_labels;

/// The most files in place that wait to be saved. Only duplicates reach this, because a batch of new photos is smaller.
const IN_PLACE_MAX: usize = 256;

/// The most imported paths that wait to be saved. If a crash loses them, the resumed import queues them again.
const SOURCES_MAX: usize = 4096;

/// What the admitted files add to photos that have a record, or will have one once the batch is written.
#[derive(Default)]
pub(super) struct UnwrittenDetails {
    /// The details that duplicates bring, and those that do not fit into the record of a new file.
    pub(super) merger: MetadataMerger,
    pub(super) arrangements: Arrangements,
    pub(super) folders: Folders,
    /// The existing photos that this import or upload has brought too. See [`crate::delivered`].
    pub(super) delivered: Vec<FileHash>,
    /// The existing photos that the import puts into albums whose links are to show them.
    pub(super) to_share: Vec<FileHash>,
}

impl UnwrittenDetails {
    /// Whether so many photos wait that their details are written before the import ends.
    fn is_due(&self) -> bool {
        self.merger.is_due() || self.delivered.len() >= PHOTOS_PER_PAYLOAD
    }
}

impl Admission {
    /// When [`Admission::write_due`] must be called at the latest.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.batch.deadline()
    }

    /// Writes the edits that have waited long enough. `is_idle` says that no further file is ready.
    pub(crate) async fn write_due(&mut self, is_idle: bool) -> Result<()> {
        if self.batch.is_due(Instant::now(), is_idle) || self.paths.in_place_count() >= IN_PLACE_MAX
        {
            self.write_records().await?;
        }
        if self.details.is_due() {
            self.write_merged().await?;
        }
        if self.paths.source_count() >= SOURCES_MAX {
            self.write_sources().await?;
        }
        Ok(())
    }

    /// Writes all that is queued, and shares labels among the files of each new photo.
    ///
    /// `note` is an edit about the files, such as which phone has sent them. It is written with their records, or last
    /// if there are none.
    pub(crate) fn finish(&mut self, mut note: Option<Bytes>) -> BoxFuture<'_, Result<()>> {
        Box::pin(async move {
            if let Some(note) = note.take_if(|_| !self.batch.ids().is_empty()) {
                self.batch.attach(note, Instant::now());
            }
            if self.policy.origin.sees_hidden() {
                crate::damaged_files::save(&self.ingest).await;
            }
            self.write_sources().await?;
            self.write_merged().await?;
            let added = self.written.added.clone();
            for (id, change) in self
                .ingest
                .read(move |view| missing_labels(view, &added))
                .await?
            {
                self.details.merger.note(id, String::new(), change, &[]);
            }
            self.write_merged().await?;
            // A duplicate can be admitted before the first copy of its bytes has a record, so the folders come last.
            let folders = std::mem::take(&mut self.details.folders);
            let edits = self.ingest.read(move |view| folders.edits(view)).await?;
            for edits in split_into_groups(edits) {
                self.send(edits).await?;
            }
            std::mem::take(&mut self.details.arrangements)
                .write(&self.ingest)
                .await?;
            if self.policy.shares {
                let mut files = std::mem::take(&mut self.details.to_share);
                files.extend(&self.written.added);
                share_photos(&self.ingest, self.policy.albums.clone(), files).await?;
            }
            if let Some(note) = note {
                self.send(vec![note]).await?;
            }
            Ok(())
        })
    }

    /// Sends the batch and releases its claims. Afterwards the catalogue shows the new photos.
    pub(super) async fn write_records(&mut self) -> Result<()> {
        // The ids stay in the batch during the wait, so that `Drop` releases their claims if this future is cancelled.
        let mut edits = self.batch.payloads().to_vec();
        edits.extend(self.paths.save_in_place(&self.ingest).await?);
        if edits.is_empty() {
            return Ok(());
        }
        let sent = self.send(edits).await;
        let ids = self.batch.take();
        self.ingest.stores().claims.release(ids.iter().copied());
        sent.map(|()| self.written.added.extend(ids))
    }

    /// Sends the batch, and then saves which original is at each imported path.
    async fn write_sources(&mut self) -> Result<()> {
        if !self.paths.has_sources() {
            return Ok(());
        }
        self.write_records().await?;
        assert!(
            self.batch.payloads().is_empty(),
            "a path must not be saved before the edits about its file"
        );
        self.paths.save_sources(&self.ingest).await
    }

    /// Sends the batch, and then the deliveries and details for existing photos, including those that were just added.
    async fn write_merged(&mut self) -> Result<()> {
        self.write_records().await?;
        crate::delivered::record(
            &self.ingest,
            self.policy
                .origin
                .sender()
                .or(self.policy.origin.uploader()),
            std::mem::take(&mut self.details.delivered),
        )
        .await?;
        let merger = std::mem::take(&mut self.details.merger);
        self.write_details(merger).await
    }

    /// Sends all details in `merger`. Each pass takes one entry for each photo, so that a contradicting entry is
    /// compared with the result of the pass before.
    async fn write_details(&mut self, mut merger: MetadataMerger) -> Result<()> {
        while !merger.is_empty() {
            let waiting = merger.take();
            let context = self.policy.import_context();
            let merged = self
                .ingest
                .read(move |view| waiting.edits(view, context))
                .await?;
            for edits in split_into_groups(merged.edits) {
                self.send(edits).await?;
            }
            self.written.completed += merged.completed;
            self.written.differing.extend(merged.differing);
        }
        Ok(())
    }

    async fn send(&mut self, edits: Vec<Bytes>) -> Result<()> {
        self.written.last = Some(send(&self.ingest, edits).await?);
        Ok(())
    }
}
