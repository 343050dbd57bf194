//! When and in which order the edits about admitted files are written.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::{FeatureLevel, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::gate::{Cause, Kind};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send_for};
use tokio::time::Instant;

use super::Admission;
use crate::filling_gaps::{MetadataMerger, together};
use crate::messages;
use crate::shared_labels::missing_labels;

/// Most files in place that wait to be written. Those of new photos go with their batch long before.
const IN_PLACE_MAX: usize = 256;

/// Most paths that wait to be noted. An import that is resumed notes them again.
const SOURCES_MAX: usize = 4096;

impl Admission {
    /// When [`Admission::write_due`] must be called at the latest.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.batch.deadline()
    }

    /// Writes the edits that have waited long enough. `is_idle` says that no further file is ready.
    pub(crate) async fn write_due(&mut self, is_idle: bool) -> Result<()> {
        let paths = self.in_place.len() + self.duplicates_in_place.len();
        if self.batch.is_due(Instant::now(), is_idle) || paths >= IN_PLACE_MAX {
            self.write_records().await?;
        }
        if self.merger.is_due()
            || self.followed.is_due()
            || self.delivered.len() >= PHOTOS_PER_PAYLOAD
        {
            self.write_merged().await?;
        }
        if self.sources.len() >= SOURCES_MAX {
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
            self.merger.note(id, String::new(), change, &[]);
        }
        self.write_merged().await?;
        // A duplicate can be reported before the first copy has its record, so these come last.
        let folders = std::mem::take(&mut self.folders);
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
        std::mem::take(&mut self.arrangements)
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
        edits.extend(self.write_paths().await?);
        if edits.is_empty() {
            return Ok(());
        }
        let sent = self.send(edits).await;
        let ids = self.batch.take();
        self.ingest.stores().claims.release(ids.iter().copied());
        sent.map(|()| self.written.added.extend(ids))
    }

    /// Saves where the files in place are, and returns the edits about them. These must be in one batch with the
    /// records, because the device that adds a photo counts as having a copy.
    async fn write_paths(&mut self) -> Result<Vec<Bytes>> {
        if !self.duplicates_in_place.is_empty() {
            let files = std::mem::take(&mut self.duplicates_in_place);
            let here = self.ingest.clone();
            let note = move || here.stores().in_place.add(files);
            self.ingest.tasks().blocking(note).await?;
        }
        if self.in_place.is_empty() {
            return Ok(Vec::new());
        }
        let here = self.ingest.clone();
        let files = std::mem::take(&mut self.in_place);
        let moved = std::mem::take(&mut self.moved);
        let ids = Vec::from_iter(files.iter().map(|(id, _)| *id));
        let note = move || {
            here.stores().in_place.add(files)?;
            here.stores().in_place.add_moves(moved)
        };
        self.ingest.tasks().blocking(note).await?;
        Ok(LibraryEdit::left_in_place(&ids).into())
    }

    /// Notes what is at the paths of the files. That follows their edits, so that no change is taken for recorded.
    async fn write_sources(&mut self) -> Result<()> {
        if self.sources.is_empty() && self.sidecars.is_empty() {
            return Ok(());
        }
        self.write_records().await?;
        let here = self.ingest.clone();
        let sources = std::mem::take(&mut self.sources);
        let sidecars = std::mem::take(&mut self.sidecars);
        let note = move || {
            here.state.sidecars.note(here.layout(), sidecars)?;
            here.state.sources.note(here.layout(), &sources)
        };
        self.ingest.tasks().blocking(note).await
    }

    /// Writes what files say about existing photos, including photos that were added just now.
    async fn write_merged(&mut self) -> Result<()> {
        self.write_records().await?;
        crate::delivered::record(
            &self.ingest,
            self.origin.sender().or(self.origin.uploader()),
            std::mem::take(&mut self.delivered),
        )
        .await?;
        let followed = std::mem::take(&mut self.followed);
        self.write_details(followed, &Cause::Unattended(self.albums.clone()))
            .await?;
        let merger = std::mem::take(&mut self.merger);
        self.write_details(merger, &self.cause()).await
    }

    async fn write_details(&mut self, mut merger: MetadataMerger, cause: &Cause) -> Result<()> {
        while !merger.is_empty() {
            let waiting = merger.take();
            let context = self.context();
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
        self.send_for(&self.cause(), edits).await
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
