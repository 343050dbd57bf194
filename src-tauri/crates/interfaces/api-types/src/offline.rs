//! The index with which a phone keeps its copy of the library current.

use kinfolio_library::offline::Index;
use serde::Serialize;

/// The parts of the library, without hidden photos. A part has changed if it has another tag.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OfflineIndex {
    /// The months of the timeline as `yyyy-mm`, the newest first, and then `undated`.
    pub months: Vec<OfflinePart>,
    /// The albums by name.
    pub albums: Vec<OfflinePart>,
}

/// A month or an album.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OfflinePart {
    /// Its name.
    pub name: String,
    /// Changes with its photos.
    pub tag: String,
}

impl From<&Index> for OfflineIndex {
    fn from(index: &Index) -> Self {
        let part = |name: String, tag: &String| OfflinePart {
            name,
            tag: tag.clone(),
        };
        let months = index
            .months
            .iter()
            .map(|(month, tag)| part(month.to_string(), tag));
        Self {
            months: months
                .chain([part("undated".to_owned(), &index.undated)])
                .collect(),
            albums: index
                .albums
                .iter()
                .map(|(name, tag)| part(name.clone(), tag))
                .collect(),
        }
    }
}
