//! Answers questions about photos: searches, selections, labels and single photos.
//!
//! Each [`Core`] handle either includes hidden photos or treats them as unknown. Answers to a caller must come from
//! [`Core::read`] or [`Core::view`], which respect that. `Core::projection` always has all photos, so an answer from
//! there could show a hidden photo to a phone.

pub mod albums;
pub mod cache_invalidation;
pub mod change_feed;
pub mod earlier_values;
pub mod file_names;
pub mod labels;
pub mod near_misses;
pub mod photo;
pub mod query;
pub mod selection;
pub mod whole_photos;

use kinfolio_catalog::{FileHash, PhotoFile, View};

use crate::Core;
use crate::error::Result;

impl Core {
    /// A handle to the same library. If `shows_hidden` is false, [`Core::view`] and [`Core::read`] treat hidden photos
    /// as unknown.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            shows_hidden,
            ..self.clone()
        }
    }

    /// Whether this handle includes hidden photos.
    pub fn shows_hidden(&self) -> bool {
        self.shows_hidden
    }

    /// The current revision, as this handle may see it.
    pub fn view(&self) -> View {
        if self.shows_hidden {
            self.projection().view()
        } else {
            self.projection().view().without_hidden()
        }
    }

    /// Runs `read` on a blocking thread with the current view, so that all its reads see the same revision.
    pub async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&View) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let here = self.clone();
        self.tasks().blocking(move || read(&here.view())).await
    }

    /// Like [`Core::read`], with the height of that revision.
    pub async fn read_at<T: Send + 'static>(
        &self,
        read: impl FnOnce(&View) -> Result<T> + Send + 'static,
    ) -> Result<At<T>> {
        let both = self.read(|view| Ok((view.height().unwrap_or(0), read(view)?)));
        both.await.map(|(height, value)| At { height, value })
    }

    /// The record of a photo, if the library has one.
    pub async fn find_photo(&self, id: FileHash) -> Result<Option<PhotoFile>> {
        self.read(move |view| Ok(view.photo(&id)?)).await
    }
}

/// A value together with the ledger height that it shows.
#[derive(Clone, Debug)]
pub struct At<T> {
    /// `value` includes every block up to this one.
    pub height: u64,
    /// The requested value.
    pub value: T,
}
