//! Playing photos on a TV.

use kinfolio_library::catalog::FileHash;
use kinfolio_library::tv::Show;
use serde::{Deserialize, Serialize};

use super::links::SharedPhoto;
use super::moment;

/// What a TV's browser does. It has either `code` or `show`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TvStatus {
    /// The six digits that it shows while it waits.
    pub code: Option<String>,
    /// What it plays.
    pub show: Option<TvShow>,
    /// The photos of that show, in their order.
    pub photos: Vec<SharedPhoto>,
}

/// What a TV plays.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TvShow {
    /// Sixteen hex digits.
    pub id: String,
    /// The name of the album or memory.
    pub title: String,
    /// When it ends.
    pub ends_at: String,
}

/// The TVs at this device.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TvShows {
    /// The addresses that a TV can open on the port for phones. Empty while that is closed.
    pub addresses: Vec<String>,
    /// What they play.
    pub shows: Vec<TvShow>,
}

selection_body! {
    /// What a TV is to play: an album, or photos that are selected by ids or by a query.
    pub struct NewTvShow {
        /// The code that the TV shows.
        pub code: String,
        /// The album's name; either this, `ids` or `query`.
        #[serde(default)]
        pub album: Option<String>,
        /// What the TV shows first, up to 200 characters. By default it is the album's name.
        #[serde(default)]
        pub title: Option<String>,
    }
}

impl From<&Show> for TvShow {
    fn from(show: &Show) -> Self {
        Self {
            id: show.id.to_string(),
            title: show.title.clone(),
            ends_at: moment(show.ends_ms),
        }
    }
}
