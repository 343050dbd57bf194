//! Shows what edits would do, without writing anything.

use std::cell::RefCell;
use std::sync::atomic::AtomicU64;

use bytes::Bytes;
use kinfolio_chain::{DeviceId, EditId, Height, Incarnation, Payload};
use kinfolio_edits::merge::PENDING;

use crate::pending_rights::Rights;
use crate::replay::{BlockReplay, Source};
use crate::storage::Writer;
use crate::writing::Tables;
use crate::{CatalogError, FileHash, View};

/// The height of the first trial, above all pending batches.
const FIRST_TRIAL: Height = 2 * PENDING;

/// Methods fail only if the file cannot be read.
impl View {
    /// The source of the next edits of a device that shows this view.
    pub fn own_source(&self, device: DeviceId) -> Result<Source, CatalogError> {
        let incarnation = Incarnation {
            counter: u64::MAX,
            nonce: 0,
        };
        Ok(Source {
            first: EditId {
                device,
                incarnation,
                seq: self.trials << 32,
            },
            base: self.height().unwrap_or(0),
            seen: self.last_pending_edits()?,
            is_copy: false,
        })
    }

    /// The view that these edits would lead to, and the files whose records they would change. Its changes are in
    /// memory, so the cost is that of the edits and not that of the library.
    pub fn after(
        &self,
        source: &Source,
        payloads: &[Bytes],
    ) -> Result<(View, Vec<FileHash>), CatalogError> {
        let reader = &self.shown.transaction;
        let overlay = RefCell::new(reader.overlay.clone());
        let progress = AtomicU64::new(0);
        let writer = Writer::ToOverlay(reader, &overlay);
        let mut replay = BlockReplay::on(Tables::open(writer, &progress)?)?;
        let payloads = Vec::from_iter(payloads.iter().cloned().map(Payload::Opaque));
        let at = (FIRST_TRIAL + self.trials, 0);
        replay.edits(source, &payloads, at, None, Rights::All)?;
        let changed = replay.finish(self.next)?;
        let mut after = self.clone();
        after.shown.transaction.overlay = overlay.into_inner();
        after.trials += 1;
        Ok((after, changed))
    }
}
