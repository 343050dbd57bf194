//! When and in which order the edits about admitted files are written.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::{FeatureLevel, FileHash};
use kinfolio_core::error::Result;
use kinfolio_core::gate::{Cause, Kind};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send_for};
use tokio::time::Instant;

use super::Admission;
use crate::arrangements::Arrangements;
use crate::filling_gaps::{MetadataMerger, together};
use crate::folders::Folders;
use crate::messages;
use crate::shared_labels::missing_labels;

/// Most files in place that wait to be written. Those of new photos go with their batch long before.
const IN_PLACE_MAX: usize = 256;

/// Most paths that wait to be noted. An import that is resumed notes them again.
const SOURCES_MAX: usize = 4096;

/// What the admitted files add to photos that have a record, or will have one once the batch is written.
#[derive(Default)]
pub(super) struct UnwrittenDetails {
    /// The details that duplicates bring, and those that do not fit into the record of a new file.
    pub(super) merger: MetadataMerger,
    /// The albums that other programs have written into known files. No person has asked for those, so they are always
    /// sent with [`Cause::Unattended`].
    pub(super) followed: MetadataMerger,
    pub(super) arrangements: Arrangements,
    pub(super) folders: Folders,
    /// The existing photos that this source has delivered too. See [`crate::delivered`].
    pub(super) delivered: Vec<FileHash>,
}

impl UnwrittenDetails {
    /// Whether so many photos wait that their details are written before the import ends.
    fn is_due(&self) -> bool {
        self.merger.is_due() || self.followed.is_due() || self.delivered.len() >= PHOTOS_PER_PAYLOAD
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

    /// Writes all edits, and shares labels among the files of each new photo. A `note` about the files is written with
    /// their records, or last if there are none.
    pub(crate) async fn finish(&mut self, mut note: Option<Bytes>) -> Result<()> {
        if let Some(note) = note.take_if(|_| !self.batch.ids().is_empty()) {
            self.batch.attach(note, Instant::now());
        }
        crate::damaged_files::save(&self.ingest).await;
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
        // A duplicate can be reported before the first copy has its record, so these come last.
        let folders = std::mem::take(&mut self.details.folders);
        let edits = self.ingest.read(move |view| folders.edits(view)).await?;
        if !edits.is_empty()
            && feature_level::need(&self.ingest, FeatureLevel::FOLDERS)
                .await
                .is_ok()
        {
            for edits in together(edits) {
                self.send(edits).await?;
            }
        }
        std::mem::take(&mut self.details.arrangements)
            .write(&self.ingest)
            .await?;
        if let Some(note) = note {
            self.send(vec![note]).await?;
        }
        Ok(())
    }

    /// Writes the records of new photos. Afterwards the catalogue shows them.
    pub(super) async fn write_records(&mut self) -> Result<()> {
        // They stay in the batch meanwhile, so that their claims are released if the caller leaves.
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

    /// Notes what is at the paths of the files. That follows their edits, so that no change is taken for recorded.
    async fn write_sources(&mut self) -> Result<()> {
        if !self.paths.has_sources() {
            return Ok(());
        }
        self.write_records().await?;
        self.paths.save_sources(&self.ingest).await
    }

    /// Writes what files say about existing photos, including photos that were added just now.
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
        let followed = std::mem::take(&mut self.details.followed);
        self.write_details(followed, &Cause::Unattended(self.policy.albums.clone()))
            .await?;
        let merger = std::mem::take(&mut self.details.merger);
        self.write_details(merger, &self.policy.gate_cause()).await
    }

    async fn write_details(&mut self, mut merger: MetadataMerger, cause: &Cause) -> Result<()> {
        while !merger.is_empty() {
            let waiting = merger.take();
            let context = self.policy.import_context();
            let merged = self
                .ingest
                .read(move |view| waiting.edits(view, context))
                .await?;
            for edits in together(merged.edits) {
                self.send_for(cause, edits).await?;
            }
            self.written.completed += merged.completed;
            self.written.differing.extend(merged.differing);
        }
        Ok(())
    }

    async fn send(&mut self, edits: Vec<Bytes>) -> Result<()> {
        self.send_for(&self.policy.gate_cause(), edits).await
    }

    /// The receipt names each photo of which the gate has held a change.
    async fn send_for(&mut self, cause: &Cause, edits: Vec<Bytes>) -> Result<()> {
        let (sent, held) = send_for(&self.ingest, cause, edits).await?;
        self.written.last = Some(sent);
        let view = self.ingest.projection().view();
        for (id, kind) in BTreeMap::from_iter(held.iter().map(|one| (one.photo, one.kind))) {
            let Some(photo) = view.photo(&id)? else {
                continue;
            };
            let said = if kind == Kind::Returns && photo.hidden {
                messages::RETURNS_HIDDEN
            } else {
                messages::HELD
            };
            self.written.differing.push((photo.name, vec![said.into()]));
        }
        Ok(())
    }
}
