//! Answers questions about photos, without the hidden ones if the caller may not see them.

pub mod cache_invalidation;
pub mod change_feed;
pub mod earlier_values;
pub mod file_names;
pub mod labels;
pub mod photo;
pub mod query;
pub mod selection;
pub mod whole_photos;

use kinfolio_catalog::{FileHash, PhotoFile, View};

use crate::Core;
use crate::error::Result;

impl Core {
    /// The same library. Without hidden photos, [`Core::view`] and [`Core::read`] treat them as unknown.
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

    /// Reads from a single revision of what is shown, off the async threads.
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
