//! How an album is arranged, as the exported sidecar of one of its photos says it.

use serde::{Deserialize, Serialize};

/// A photo's place in an album. Each photo repeats the album's own settings, so that any part of an export has them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AlbumMembership {
    /// The album's name.
    pub album: String,
    /// The name of the album's order.
    pub order: String,
    /// The folder that the album is listed in.
    pub folder: Option<String>,
    /// The photo's number in an order that was made by hand.
    pub number: Option<usize>,
    /// Whether the photo is the album's cover.
    pub cover: bool,
}
