//! Clusters on the map, and search suggestions.

use kinfolio_library::catalog::Adjustments;
use kinfolio_library::query::Cluster;
use kinfolio_library::suggest::Suggestion;
use serde::{Deserialize, Serialize};

/// The part of the map to return.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct MapParams {
    /// `south,west,north,east` in degrees; if west is greater than east, the area crosses the date line.
    pub bbox: String,
    /// Zoom level as in web maps, 0 to 20.
    #[cfg_attr(feature = "openapi", param(minimum = 0, maximum = 20))]
    pub zoom: u8,
    /// `true`: files that belong together count as one.
    #[serde(default)]
    pub group: bool,
}

/// The clusters in a part of the map.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct MapBody {
    /// The chain height of these clusters.
    pub height: u64,
    /// Number of photos, not counting the trash.
    pub total: u64,
    /// Largest first; at most 2,000.
    pub clusters: Vec<ClusterBody>,
}

/// Photos that are close together at this zoom level.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ClusterBody {
    /// The centre: `[lat, lon]` in degrees.
    pub position: [f64; 2],
    /// The bounding box: `[south, west, north, east]`.
    pub bbox: [f64; 4],
    /// Number of photos.
    pub count: u64,
    /// The newest photo, to show as a preview.
    pub id: String,
    /// If it was edited: the value for `adjust` in the addresses of its pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub adjusted: Option<String>,
}

impl From<&(Cluster, Adjustments)> for ClusterBody {
    fn from((cluster, adjustments): &(Cluster, Adjustments)) -> Self {
        Self {
            position: [cluster.lat, cluster.lon],
            bbox: cluster.bounds,
            count: cluster.count,
            id: cluster.newest.to_string(),
            adjusted: super::adjustments::short(*adjustments),
        }
    }
}

/// The text to complete.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct SuggestParams {
    /// The start of a word.
    pub q: String,
}

/// Search suggestions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Suggestions {
    /// At most ten, those with the most photos first.
    pub suggestions: Vec<SuggestionBody>,
}

/// A search suggestion.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SuggestionBody {
    /// `tag`, `album`, `person`, `place`, `camera` or `field.NAME`.
    pub field: String,
    /// The value to search for; empty for a custom field.
    pub name: String,
    /// The query for this suggestion.
    pub query: String,
    /// Number of photos with exactly this value.
    pub count: u64,
}

impl From<Suggestion> for SuggestionBody {
    fn from(one: Suggestion) -> Self {
        Self {
            field: one.field,
            name: one.name,
            query: one.query,
            count: one.count,
        }
    }
}
