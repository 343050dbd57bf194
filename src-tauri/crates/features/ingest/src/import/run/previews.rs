//! The last step of an import: draws the previews of the photos that it has recorded without them.
//!
//! `drawing.rs` explains why previews are postponed, and draws them. This module chooses the order and reports the
//! progress.

use std::cmp::Reverse;
use std::collections::HashSet;
use std::mem::take;

use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::projection::rebuilding::Progress;
use kinfolio_ingest_pipeline::Summary;

use super::Import;
use crate::{drawing, messages};

impl Import<'_> {
    /// Draws the postponed previews, newest photo first as in the timeline, and adds the warnings to the receipt.
    pub(super) async fn draw_previews(&mut self, mut summary: Summary) -> Result<Summary> {
        if self.undrawn.is_empty() {
            return Ok(summary);
        }
        let ingest = self.ingest;
        let paths = take(&mut self.undrawn);
        let cancel = self.cancel.clone();
        let mut photos = Vec::from_iter(paths.keys().copied());
        let sorted = ingest.read(move |view| {
            photos.sort_by_cached_key(|id| Some(Reverse(view.photo(id).ok()??.taken_at.wall_ms)));
            Ok(photos)
        });
        let photos = sorted.await?;
        let of = paths.len() as u64;
        let mut left: HashSet<_> = paths.keys().copied().collect();
        // The iterator advances whenever a thread is free, so it also reports the progress and notices a cancellation.
        let counted = drawing::viewed_first(ingest, photos.into_iter()).map_while(|id| {
            let done = of - left.len() as u64;
            left.remove(&id);
            self.change(|job| (job.previews, job.current) = (Some(Progress { done, of }), None));
            self.send_progress(done == 0);
            (!cancel.is_cancelled()).then_some(id)
        });
        let closing = ingest.tasks().closing();
        let drawn = closing.run_until_cancelled(drawing::draw_all(ingest, counted));
        drawn.await.ok_or(LibraryError::Closing)??;
        summary.cancelled = cancel.is_cancelled();
        for (id, path) in paths {
            match ingest.find_photo(id).await?.filter(|photo| !photo.purged) {
                Some(photo) if !photo.metadata.is_undrawn => {
                    self.warn(photo.id, &path, &photo.metadata.warnings);
                }
                Some(photo) if !summary.cancelled => {
                    self.warn(photo.id, &path, &[messages::UNDRAWN.into()]);
                }
                _ => {}
            }
        }
        Ok(summary)
    }
}
