//! What a search has to ask recognition, because the index holds no findings. The feature `recognition` implements
//! [`Findings`].

use async_trait::async_trait;
use kinfolio_catalog::{FileHash, View};
use kinfolio_search::{Query, Recognised};

use crate::error::Result;

/// What was recognised in photos, for searches.
#[async_trait]
pub trait Findings: Send + Sync {
    /// The query with the photos that findings add to it. `text` is the query as it was typed.
    async fn add_to(&self, query: Query, text: &str) -> Result<Query>;

    /// Those of these photos that still lack this kind of finding. It is empty unless the household makes such
    /// findings. With `only_awaited`, it is also empty if this device has no way to get them. It blocks.
    ///
    /// # Errors
    /// The findings or the catalogue cannot be read.
    fn unanalysed(
        &self,
        view: &View,
        kind: Recognised,
        photos: &[FileHash],
        only_awaited: bool,
    ) -> Result<Vec<FileHash>>;

    /// Whether a normalised word is the name of something that photos show.
    fn is_thing(&self, word: &str) -> bool;
}
