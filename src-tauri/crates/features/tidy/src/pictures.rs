//! What the previews on this device show about their photos. Decoding one takes a third of a millisecond, so the
//! results are kept.

use std::sync::Arc;

use kinfolio_catalog::FileHash;
use kinfolio_pixels::preview::{Clarity, clarity};
use kinfolio_stores::{PreviewSize, PreviewStore};
use parking_lot::Mutex;

use crate::hashing::HashMap;

/// All results are dropped when there are more.
const KEPT_MAX: usize = 200_000;

/// Clones share the results.
#[derive(Clone)]
pub struct Previews {
    store: PreviewStore,
    known: Arc<Mutex<HashMap<FileHash, Clarity>>>,
}

impl Previews {
    /// Decodes nothing yet.
    pub fn new(store: PreviewStore) -> Self {
        Self {
            store,
            known: Arc::default(),
        }
    }

    /// `None` while the preview is not on this device. It blocks.
    pub fn clarity(&self, photo: &FileHash) -> Option<Clarity> {
        if let Some(known) = self.known.lock().get(photo) {
            return Some(*known);
        }
        let found = clarity(&self.store.get(photo, PreviewSize::Small).ok()??)?;
        let mut known = self.known.lock();
        if known.len() >= KEPT_MAX {
            known.clear();
        }
        known.insert(*photo, found);
        Some(found)
    }

    /// Whether a photo may show a sheet of paper. Two of those look alike whatever is written on them.
    pub fn may_be_paper(&self, photo: &FileHash) -> bool {
        self.clarity(photo)
            .is_some_and(|clarity| clarity.may_be_paper)
    }

    /// The size of its preview. Of two shots of one scene, the blurred or darker one compresses better.
    pub(crate) fn detail(&self, photo: &FileHash) -> u64 {
        let path = self.store.path(photo, PreviewSize::Small);
        std::fs::metadata(path).map_or(0, |file| file.len())
    }
}
