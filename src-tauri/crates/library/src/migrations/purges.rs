//! Cancels the purges that versions 0.3 to 0.5 have postponed in `purges.json`, and tells people about that.
//!
//! Such a purge waited for a device with an older version, perhaps for months. Carrying it out now would delete
//! originals for good at a moment at which nobody has asked for that. So the photos stay in the trash.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::FileHash;
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_environment::now_ms;
use serde::{Deserialize, Serialize};

use super::old_files;

const POSTPONED: &str = "purges.json";

/// The name of a [`Cancelled`] in the device store. After a loss, the status no longer mentions the purge.
pub(super) const CANCELLED: &str = "cancelled-purge";

/// The status stops mentioning the purge after this time, because people may have decided to keep the photos.
const REPORTED_MS: u64 = 30 * 86_400_000;

/// The files to purge, each with the edits that the person had seen.
type Postponed = BTreeMap<FileHash, BTreeSet<String>>;

#[derive(Serialize, Deserialize)]
struct Cancelled {
    at_ms: i64,
    files: Vec<FileHash>,
}

pub(super) fn cancel(layout: &Layout) -> Result<()> {
    let postponed = old_files::read::<Postponed>(layout, POSTPONED, StateFile::json)?;
    let files = Vec::from_iter(postponed.unwrap_or_default().into_keys());
    if !files.is_empty() {
        let at_ms = now_ms();
        let cancelled = layout.store().json::<Cancelled>(CANCELLED);
        cancelled.write(&Cancelled { at_ms, files })?;
    }
    old_files::remove(layout, POSTPONED)
}

/// Whether a purge was cancelled not long ago, and one of its photos is still in the trash.
pub(crate) async fn has_cancelled_purge(core: &Core) -> Result<bool> {
    let cancelled = core.layout().store().json::<Cancelled>(CANCELLED);
    let look = core.read(move |view| {
        let is_recent = |purge: &Cancelled| now_ms().abs_diff(purge.at_ms) < REPORTED_MS;
        let purge = cancelled.read().ok().flatten().filter(is_recent);
        for id in purge.into_iter().flat_map(|purge| purge.files) {
            let photo = view.photo(&id)?;
            if photo.is_some_and(|photo| photo.trashed && !photo.purged) {
                return Ok(true);
            }
        }
        Ok(false)
    });
    look.await
}
