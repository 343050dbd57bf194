//! Draws previews from stored originals. An import, a browser and another device may all want the same one, and it is
//! decoded only once for them.

use std::collections::HashMap;
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_metadata::{Drawing, FileHash};
use kinfolio_pixels::source::Source;
use parking_lot::Mutex;

use super::{PreviewError, PreviewSize, PreviewStore};
use crate::original_store::{Hashed, OriginalError, OriginalStore};
use crate::{Cancel, redraw};

/// Originals up to this size are hashed before a preview is made of them. Larger ones are videos, whose preview shows
/// only the beginning.
const HASHED_BYTES_MAX: u64 = 64 << 20;

/// Originals up to this size are read only once for both.
const KEPT_BYTES_MAX: u64 = 16 << 20;

/// Most results that are remembered, each with about 200 bytes.
const RECENT_MAX: usize = 20_000;

/// Recent results by photo. An entry stays locked while its photo is being drawn.
pub(super) type Recent = Mutex<HashMap<FileHash, Arc<Mutex<Option<Drawing>>>>>;

impl PreviewStore {
    /// What an original's picture shows. Its previews are stored afterwards, if it has any. Blocks like
    /// [`PreviewStore::ensure`].
    pub fn drawing(
        &self,
        id: &FileHash,
        originals: &OriginalStore,
        orientation: u8,
    ) -> Result<Drawing, PreviewError> {
        let entry = {
            let mut recent = self.recent.lock();
            if recent.len() >= RECENT_MAX {
                recent.clear();
            }
            Arc::clone(recent.entry(*id).or_default())
        };
        let mut entry = entry.lock();
        let has = |size| self.get(id, size).map(|jpeg| jpeg.is_some());
        match &*entry {
            Some(known) if has(PreviewSize::Small)? && has(PreviewSize::Large)? => {
                Ok(known.clone())
            }
            _ => Ok(entry.insert(self.draw(id, originals, orientation)?).clone()),
        }
    }

    /// The small picture inside a HEIC original, as JPEG. It can be wrong or show what was cropped away, so it is never
    /// stored, where it would be taken for a preview.
    pub fn placeholder(&self, id: &FileHash, originals: &OriginalStore) -> Option<Bytes> {
        let length = originals
            .len(id)
            .ok()?
            .filter(|length| *length <= KEPT_BYTES_MAX)?;
        let heic = Source::new(&originals.path(id), length, None)
            .load()
            .ok()??;
        self.renderer.placeholder(&heic).map(Bytes::from)
    }

    pub(super) fn draw(
        &self,
        id: &FileHash,
        originals: &OriginalStore,
        orientation: u8,
    ) -> Result<Drawing, PreviewError> {
        let length = originals
            .len(id)?
            .ok_or(OriginalError::NotFound { id: *id })?;
        let path = originals.path(id);
        let mut bytes = None;
        // The preview of a damaged original would remain after the original is repaired.
        if length <= HASHED_BYTES_MAX {
            let read = Hashed::read(&path, KEPT_BYTES_MAX, &Cancel::new()).ok();
            bytes = read
                .filter(|read| read.id == *id)
                .ok_or(OriginalError::Damaged { id: *id })?
                .bytes;
        }
        let rendered = redraw::previews_again(
            Source::new(&path, length, bytes),
            orientation,
            &self.renderer,
        );
        if let Some(previews) = &rendered.previews {
            self.put(id, previews)?;
        }
        Ok(rendered.drawing)
    }
}
