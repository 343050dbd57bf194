//! The places of photos, and the household's own.

use kinfolio_library::catalog::{OwnPlace, Position};
use kinfolio_library::places::{Review, Spot};
use kinfolio_library::query::{self, PlaceNode};
use serde::{Deserialize, Serialize};

/// The countries, regions and towns with photos.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlaceTree {
    /// All of them, by path.
    pub places: Vec<PlaceLevel>,
}

/// A country, region, town, landmark or own place with photos.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlaceLevel {
    /// Such as `/Greece/Crete`. Without its last part, it is the path of the place around it.
    pub path: String,
    /// Its English name.
    pub name: String,
    /// Its German name, if that is known and differs.
    pub german: Option<String>,
    /// Number of photos, including those of the places in it.
    pub count: u64,
    /// The query for these photos.
    pub query: String,
}

impl From<PlaceNode> for PlaceLevel {
    fn from(
        PlaceNode {
            path,
            name,
            german,
            count,
        }: PlaceNode,
    ) -> Self {
        Self {
            query: query::term("place", &path),
            path,
            name,
            german: german.map(str::to_owned),
            count,
        }
    }
}

/// The household's own places.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OwnPlaces {
    /// All of them, by name.
    pub places: Vec<OwnPlaceBody>,
}

/// A spot that the household has named.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct OwnPlaceBody {
    /// Such as "Home".
    pub name: String,
    /// The centre: `[lat, lon]` in degrees.
    pub position: [f64; 2],
    /// How far it reaches, in metres.
    #[cfg_attr(feature = "openapi", schema(minimum = 10, maximum = 100_000))]
    pub radius_m: u32,
}

impl From<OwnPlace> for OwnPlaceBody {
    fn from(
        OwnPlace {
            name,
            centre,
            radius_m,
        }: OwnPlace,
    ) -> Self {
        Self {
            name,
            position: [centre.lat, centre.lon],
            radius_m,
        }
    }
}

impl From<OwnPlaceBody> for OwnPlace {
    fn from(
        OwnPlaceBody {
            name,
            position: [lat, lon],
            radius_m,
        }: OwnPlaceBody,
    ) -> Self {
        Self {
            name,
            centre: Position { lat, lon },
            radius_m,
        }
    }
}

/// The smart albums that a change of place names concerns.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlaceReviews {
    /// All of them, by name.
    pub albums: Vec<PlaceReview>,
}

/// A smart album that may have other photos than when it was made.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlaceReview {
    /// Its name.
    pub name: String,
    /// Its search.
    pub search: String,
    /// Number of its photos that its links do not show yet.
    pub waiting: usize,
}

impl From<Review> for PlaceReview {
    fn from(
        Review {
            album,
            search,
            waiting,
        }: Review,
    ) -> Self {
        Self {
            name: album,
            search,
            waiting,
        }
    }
}

/// The spots that could become own places.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlaceOffers {
    /// At most twelve, those with the most days first.
    pub spots: Vec<PlaceOffer>,
}

/// A spot with many photos on several days, which is in no own place.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlaceOffer {
    /// The middle of its photos: `[lat, lon]` in degrees.
    pub position: [f64; 2],
    /// Its town, region and country.
    pub place: Option<String>,
    /// The number of photos within about 150 m.
    pub count: usize,
    /// The number of days on which they were taken.
    pub days: usize,
}

impl From<Spot> for PlaceOffer {
    fn from(spot: Spot) -> Self {
        Self {
            position: [spot.centre.lat, spot.centre.lon],
            place: spot.place(),
            count: spot.photos,
            days: spot.days,
        }
    }
}
