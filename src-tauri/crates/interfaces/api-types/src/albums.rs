//! Albums with their settings.

use std::ops::RangeInclusive;

use kinfolio_library::albums::{self, AlbumOrder, AlbumSetting, Listed, Overview};
use kinfolio_library::catalog::{FileHash, WallTime};
use serde::{Deserialize, Serialize};

use super::change::present;
use super::photo::PhotoCard;

/// The household's albums.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Albums {
    /// By name.
    pub albums: Vec<AlbumBody>,
}

/// An album.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AlbumBody {
    /// The name.
    pub name: String,
    /// Number of photos that were added to it, not counting the trash.
    pub count: u64,
    /// The search that finds all of its photos.
    pub query: String,
    /// The order of its photos.
    pub order: OrderBody,
    /// The photo that people chose as its cover.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub cover: Option<PhotoCard>,
    /// The folder that it is listed in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub folder: Option<String>,
    /// For a smart album: the search whose results belong to it too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub search: Option<String>,
    /// Whether it has a link that has not expired.
    pub shared: bool,
    /// If two devices have renamed it without knowing of each other: the name that does not count. It is there until
    /// the album is renamed again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub replaced_name: Option<String>,
    /// With `periods=true`: the day, month or year of the earliest photo that was added to it and has a date.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub first: Option<String>,
    /// The same of the latest one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub last: Option<String>,
}

/// What the list of albums contains.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct PeriodParams {
    /// `true`: each album has `first` and `last`.
    #[serde(default)]
    pub periods: bool,
}

/// An album at a glance.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AlbumOverview {
    /// Number of its photos. Files that belong together count as one.
    pub count: usize,
    /// The day, month or year of its earliest photo with a date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub first: Option<String>,
    /// The same of the latest one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub last: Option<String>,
    /// The cover that people chose, or else a photo that is not dark, blurred or a screenshot.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub cover: Option<PhotoCard>,
    /// `[south, west, north, east]` of a sample of its photos, in degrees.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub bbox: Option<[f64; 4]>,
    /// Where the family stayed, in the order of time. Absent unless the album is about a journey with several stops.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stops: Vec<AlbumStop>,
}

/// A stop of a journey, with its day trips.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AlbumStop {
    /// The town, landmark or region, in English.
    pub name: String,
    /// Its first day, such as `2024-07-03`. It lasts until the next stop begins.
    pub first: String,
}

impl From<Overview> for AlbumOverview {
    fn from(overview: Overview) -> Self {
        let (first, last) = ends(overview.period.as_ref());
        Self {
            count: overview.count,
            first,
            last,
            cover: overview.cover.as_ref().map(PhotoCard::from),
            bbox: overview.area,
            stops: Vec::from_iter(overview.stops.into_iter().map(|stop| {
                AlbumStop {
                    name: stop.name,
                    first: WallTime::period(
                        stop.start_ms,
                        kinfolio_library::catalog::Precision::Day,
                    )
                    .known_part(),
                }
            })),
        }
    }
}

/// The first and the last day, month or year of a period.
pub fn ends(period: Option<&RangeInclusive<WallTime>>) -> (Option<String>, Option<String>) {
    period
        .map(|period| (period.start().known_part(), period.end().known_part()))
        .unzip()
}

/// The order of an album's photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum OrderBody {
    /// Earliest capture time first.
    Oldest,
    /// Latest capture time first.
    Newest,
    /// By file name.
    Name,
    /// As people have moved them. Photos that were added since come last.
    Manual,
}

/// A change of an album's settings. Absent fields stay unchanged, and `null` removes a value.
#[derive(Clone, Debug, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct AlbumChange {
    /// The order of its photos.
    pub order: Option<OrderBody>,
    /// The id of its cover.
    #[serde(deserialize_with = "present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub cover: Option<Option<FileHash>>,
    /// The folder to list it in.
    #[serde(deserialize_with = "present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub folder: Option<Option<String>>,
    /// A search whose results belong to it too.
    #[serde(deserialize_with = "present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub search: Option<Option<String>>,
}

/// Photos to move within an album.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct ReorderBody {
    /// Their ids. They keep their order among each other.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub ids: Vec<FileHash>,
    /// The photo that follows them; `null` moves them to the end.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub before: Option<FileHash>,
}

/// Selects a page of an album.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct PageParams {
    /// Number of photos to skip: the value of `next` from the previous page.
    #[serde(default)]
    pub from: u32,
    /// Photos per page; 100 by default.
    #[cfg_attr(feature = "openapi", param(minimum = 1, maximum = 20000))]
    pub limit: Option<u32>,
}

impl From<Listed> for AlbumBody {
    fn from(
        Listed {
            name,
            count,
            is_shared,
            album,
            cover,
            replaced_name,
        }: Listed,
    ) -> Self {
        Self {
            query: albums::query(&name, &album),
            name,
            count,
            order: match album.order {
                AlbumOrder::Oldest => OrderBody::Oldest,
                AlbumOrder::Newest => OrderBody::Newest,
                AlbumOrder::Name => OrderBody::Name,
                AlbumOrder::Manual => OrderBody::Manual,
            },
            cover: cover.as_ref().map(PhotoCard::from),
            shared: is_shared,
            folder: album.folder,
            search: album.search,
            replaced_name,
            first: None,
            last: None,
        }
    }
}

impl From<AlbumChange> for Vec<AlbumSetting> {
    fn from(change: AlbumChange) -> Self {
        let order = change.order.map(|order| match order {
            OrderBody::Oldest => AlbumOrder::Oldest,
            OrderBody::Newest => AlbumOrder::Newest,
            OrderBody::Name => AlbumOrder::Name,
            OrderBody::Manual => AlbumOrder::Manual,
        });
        let settings = [
            order.map(AlbumSetting::Order),
            change.cover.map(AlbumSetting::Cover),
            change.folder.map(AlbumSetting::Folder),
            change.search.map(AlbumSetting::Search),
        ];
        settings.into_iter().flatten().collect()
    }
}
