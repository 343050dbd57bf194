//! Caches what the previews on this device show about their photos: blur, exposure, and whether the picture is a sheet
//! of paper. Stacks, highlights and look-alikes ask for the same photos again and again, and decoding a preview takes a
//! third of a millisecond.

use std::sync::Arc;

use kinfolio_catalog::FileHash;
use kinfolio_pixels::preview::{Clarity, clarity};
use kinfolio_stores::{PreviewSize, PreviewStore};
use parking_lot::Mutex;

use crate::hashing::HashMap;

/// The cache is emptied when it has reached this many photos.
const CACHED_MAX: usize = 200_000;

/// Measures previews, and caches the results in memory. Clones share the cache.
#[derive(Clone)]
pub struct Previews {
    store: PreviewStore,
    cache: Arc<Mutex<HashMap<FileHash, Clarity>>>,
}

impl Previews {
    /// Creates an empty cache for the previews in `store`.
    pub fn new(store: PreviewStore) -> Self {
        Self {
            store,
            cache: Arc::default(),
        }
    }

    /// The measurements of a photo's small preview. Returns `None` while the preview is not on this device, or if it
    /// cannot be decoded. It blocks.
    pub fn clarity(&self, photo: &FileHash) -> Option<Clarity> {
        if let Some(cached) = self.cache.lock().get(photo) {
            return Some(*cached);
        }
        let found = clarity(&self.store.get(photo, PreviewSize::Small).ok()??)?;
        let mut cache = self.cache.lock();
        if cache.len() >= CACHED_MAX {
            cache.clear();
        }
        cache.insert(*photo, found);
        Some(found)
    }

    /// Whether a photo may show a sheet of paper. Two sheets look alike whatever is written on them, so callers must
    /// not take them for shots of one scene.
    pub fn may_be_paper(&self, photo: &FileHash) -> bool {
        self.clarity(photo)
            .is_some_and(|clarity| clarity.may_be_paper)
    }

    /// A measure of a photo's detail: the size of its small preview in bytes, or 0 if that is missing. Of two shots of
    /// one scene, the blurred or darker shot compresses better.
    pub(crate) fn detail(&self, photo: &FileHash) -> u64 {
        let path = self.store.path(photo, PreviewSize::Small);
        std::fs::metadata(path).map_or(0, |file| file.len())
    }
}
