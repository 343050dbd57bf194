//! The timeline: photo counts by month, and compact rows for the grid.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kinfolio_library::{browse, catalog};
use serde::{Deserialize, Serialize};

use super::State;
use super::photo::{PhotoKind, TakenPrecision};
use super::whole_photos::{Badge, PartBody, WholePhotoFacts};

/// Number of photos by month.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Timeline {
    /// Number of photos, not counting the trash.
    pub total: u64,
    /// The chain height of this timeline.
    pub height: u64,
    /// Newest first; months without photos are absent.
    pub months: Vec<MonthCount>,
    /// With `dated`: the number of photos that have only the time of their file. They are not in `total`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undated: Option<u64>,
    /// The same for files that are no photos or videos.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other_files: Option<u64>,
}

/// Selects what the timeline counts.
#[derive(Clone, Debug, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct TimelineParams {
    /// `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG.
    #[serde(default)]
    pub group: bool,
    /// `true`: undated photos, and files that are no photos or videos, are counted apart from the months.
    #[serde(default)]
    pub dated: bool,
}

/// One month of the timeline.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct MonthCount {
    /// `yyyy-mm`.
    pub month: String,
    /// Number of photos, not counting the trash.
    pub count: u64,
}

/// Selects photos of a month.
#[derive(Clone, Debug, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct MonthParams {
    /// Number of photos to skip, starting with the newest.
    pub from: Option<u32>,
    /// Maximum number of photos; all by default.
    #[cfg_attr(feature = "openapi", param(minimum = 1))]
    pub limit: Option<u32>,
    /// `true`: files that belong together are one row, such as a Live Photo and its video, or a RAW file and its JPEG.
    #[serde(default)]
    pub group: bool,
    /// `true`: a month leaves out undated photos, and files that are no photos or videos.
    #[serde(default)]
    pub dated: bool,
    /// Has no effect: the photos of each day are always in the order in which they were taken, also if their clocks
    /// were in different time zones.
    #[serde(default)]
    pub by_instant: bool,
    /// `true`: `burst` names a stack, which has the similar shots that one camera took within half a minute.
    #[serde(default)]
    pub stacks: bool,
}

/// Photos of one month.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Month {
    /// `yyyy-mm`.
    pub month: String,
    /// The chain height of these photos.
    pub height: u64,
    /// Newest first.
    pub rows: Vec<Row>,
}

/// The main place of each day of one month.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct MonthDays {
    /// `yyyy-mm`.
    pub month: String,
    /// The chain height of these days.
    pub height: u64,
    /// The days with a dominant place, newest first. More than half of the day's photos with a position are from
    /// there, and these are at least a third of all photos of the day.
    pub days: Vec<DayPlace>,
}

/// The main place of a day.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DayPlace {
    /// `yyyy-mm-dd`, by the cameras' local time.
    pub day: String,
    /// `Town, Region, Country`, as in a photo's record; repeated names are left out.
    pub place: String,
}

impl From<browse::Day> for DayPlace {
    fn from(day: browse::Day) -> Self {
        Self {
            day: day.day,
            place: day.place,
        }
    }
}

/// A photo in the grid.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Row {
    /// The photo's id.
    pub id: String,
    /// The camera's local time, RFC 3339.
    pub taken_at: String,
    /// Absent if the time of day is known.
    #[serde(default, skip_serializing_if = "TakenPrecision::is_time")]
    pub taken_precision: TakenPrecision,
    /// Set in the list of undated photos, where `taken_at` is only the time of the file.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub undated: bool,
    /// The length of a video in milliseconds, if it was recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub duration_ms: Option<u64>,
    /// Aspect ratio as displayed (width / height).
    pub ratio: f32,
    /// If it was edited: the value for `adjust` in the addresses of its pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub adjusted: Option<String>,
    /// A tiny placeholder image, base64; empty if there is none.
    pub thumbhash: String,
    /// The kind of file.
    pub kind: PhotoKind,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Rating, 0 (none) to 5.
    pub rating: u8,
    /// Whether everything shown here is in the chain.
    pub state: State,
    /// The first photo of its burst: at least three photos that one camera took within seconds. Absent if it is not
    /// part of a burst.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub burst: Option<String>,
    /// With `stacks`: set for the best shot of each.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub best: bool,
    /// What it has besides its picture.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub badges: Vec<Badge>,
    /// The file with its short video: another one, or itself (see `GET /photos/{id}/motion`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub motion: Option<String>,
    /// With `group`: the files that belong to it and are not in the list themselves.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<PartBody>,
}

impl Row {
    /// The rows of a month.
    pub fn all(rows: &[catalog::TimelineRow]) -> Vec<Row> {
        let bursts = catalog::burst::of(rows);
        let rows = rows.iter().zip(bursts);
        rows.map(|(row, burst)| Row::new(row, burst)).collect()
    }

    /// The same with stacks in place of bursts.
    pub fn stacked(rows: &[catalog::TimelineRow], stacks: &[browse::Stack]) -> Vec<Row> {
        let mut all = Vec::from_iter(rows.iter().map(|row| Row::new(row, None)));
        for stack in stacks {
            let earliest = stack.shots.last().map(|&at| all[at].id.clone());
            for &at in &stack.shots {
                all[at].burst.clone_from(&earliest);
            }
            all[stack.best].best = true;
        }
        all
    }

    /// Converts one row, which may be part of a burst.
    pub fn new(row: &catalog::TimelineRow, burst: Option<catalog::FileHash>) -> Self {
        let whole_photo = WholePhotoFacts::new(row.id, row.kind, row.has_motion, &row.parts);
        Self {
            id: row.id.to_string(),
            taken_at: row.taken_at.to_string(),
            taken_precision: row.taken_at.precision.into(),
            undated: false,
            duration_ms: row.duration_ms,
            ratio: row.ratio,
            adjusted: super::adjustments::short(row.adjustments),
            thumbhash: STANDARD.encode(&row.thumbhash),
            kind: row.kind.into(),
            favorite: row.favorite,
            rating: row.rating,
            state: State::of(row.pending),
            burst: burst.map(|id| id.to_string()),
            best: false,
            badges: whole_photo.badges,
            motion: whole_photo.motion,
            files: whole_photo.files,
        }
    }
}
