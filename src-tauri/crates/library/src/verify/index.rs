//! Compares the search index with the catalogue. The catalogue's file cannot be read beside a running node, so the
//! ledger is replayed into a catalogue in memory.

use std::path::PathBuf;

use kinfolio_catalog::{Catalog, FileHash};
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::{Batch, Block};
use kinfolio_search::index::stored::{Mismatch, StoredIndex};

use super::Fault;

/// A catalogue needs about 2.5 kB for each file. A larger index is checked only for damage and repeated photos.
const COMPARED_FILES_MAX: usize = 100_000;
/// Blocks are applied together once they have this many bytes, because each transaction takes time.
const STEP_BYTES: usize = 1 << 20;

/// The check of one index. It is given the blocks of the ledger in order.
pub(super) struct IndexCheck {
    folder: PathBuf,
    stored: Option<StoredIndex>,
    damage: Option<String>,
    /// `None` if the index is not compared.
    catalog: Option<Catalog>,
    step: Vec<Block>,
    step_bytes: usize,
}

impl IndexCheck {
    /// Reads the index. This must come before the ledger is read, so that the ledger has all that the index has seen.
    pub(super) fn begin(layout: &Layout) -> Self {
        let folder = layout.index();
        let (stored, damage) = match StoredIndex::read(&folder) {
            Ok(stored) => (stored, None),
            Err(error) => (None, Some(format!("it is damaged ({error})"))),
        };
        let catalog = stored
            .as_ref()
            .filter(|stored| stored.documents() <= COMPARED_FILES_MAX)
            .and_then(|_| Catalog::in_memory().ok());
        Self {
            folder,
            stored,
            damage,
            catalog,
            step: Vec::new(),
            step_bytes: 0,
        }
    }

    pub(super) fn add(&mut self, block: &Block) {
        if self.catalog.is_none() {
            return;
        }
        self.step_bytes += block
            .batches()
            .iter()
            .map(Batch::encoded_len)
            .sum::<usize>();
        self.step.push(block.clone());
        if self.step_bytes >= STEP_BYTES {
            self.apply_step();
        }
    }

    fn apply_step(&mut self) {
        let blocks = std::mem::take(&mut self.step);
        self.step_bytes = 0;
        // A ledger with a gap has its own fault, and says nothing about the index. An index that is being rebuilt can
        // be much smaller than its catalogue.
        self.catalog = self.catalog.take().filter(|catalog| {
            catalog.apply(&blocks).is_ok()
                && catalog
                    .count()
                    .is_ok_and(|files| files <= COMPARED_FILES_MAX as u64)
        });
    }

    /// One fault for each way in which the index is wrong.
    pub(super) fn faults(mut self) -> Vec<Fault> {
        self.apply_step();
        let mut details = Vec::from_iter(self.damage);
        if let Some(stored) = &self.stored {
            details.extend(about("photos that it lists twice", stored.repeated()));
            let view = self
                .catalog
                .as_ref()
                .and_then(|catalog| catalog.view().ok());
            let compared = view.and_then(|view| stored.mismatches(&view).ok());
            let mismatches = compared.unwrap_or_default();
            for (kind, what) in [
                (Mismatch::Missing, "photos that it lacks"),
                (Mismatch::Unexpected, "photos that are not in the library"),
                (Mismatch::Outdated, "photos with outdated details"),
            ] {
                let photos = mismatches.iter().filter(|(_, found)| *found == kind);
                details.extend(about(what, photos.map(|(id, _)| *id)));
            }
        }
        let fault = |detail| Fault {
            what: "index".to_owned(),
            place: self.folder.display().to_string(),
            detail,
        };
        details.into_iter().map(fault).collect()
    }
}

fn about(what: &str, mut photos: impl Iterator<Item = FileHash>) -> Option<String> {
    let first = photos.next()?;
    Some(format!("{what}: {}, such as {first}", 1 + photos.count()))
}
