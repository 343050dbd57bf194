//! A photo in the short form for lists.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kinfolio_library::browse;
use kinfolio_library::catalog::{Kind, Part, PhotoFile, Precision};
use serde::{Deserialize, Serialize};

use super::State;
use super::adjustments::short;
use super::whole_photos::{Badge, PartBody, WholePhotoFacts};

/// The kind of file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum PhotoKind {
    /// A picture.
    Photo,
    /// A camera RAW file.
    Raw,
    /// A video.
    Video,
    /// Any other file, stored unchanged.
    File,
}

impl From<Kind> for PhotoKind {
    fn from(kind: Kind) -> Self {
        match kind {
            Kind::Photo => Self::Photo,
            Kind::Raw => Self::Raw,
            Kind::Video => Self::Video,
            Kind::File => Self::File,
        }
    }
}

/// How exactly a capture time is known. `taken_at` then is the start of that day, month or year.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum TakenPrecision {
    /// With the time of day.
    #[default]
    Time,
    /// Only the day.
    Day,
    /// Only the month.
    Month,
    /// Only the year.
    Year,
}

impl TakenPrecision {
    pub(super) fn is_time(&self) -> bool {
        *self == Self::Time
    }
}

impl From<Precision> for TakenPrecision {
    fn from(precision: Precision) -> Self {
        match precision {
            Precision::Time => Self::Time,
            Precision::Day => Self::Day,
            Precision::Month => Self::Month,
            Precision::Year => Self::Year,
        }
    }
}

/// A photo in a list.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhotoCard {
    /// SHA-256 of the original's bytes, hex.
    pub id: String,
    /// The file's name when it was imported.
    pub name: String,
    /// The camera's local time, RFC 3339; the offset is `-00:00` if it is unknown.
    pub taken_at: String,
    /// Absent if the time of day is known.
    #[serde(default, skip_serializing_if = "TakenPrecision::is_time")]
    pub taken_precision: TakenPrecision,
    /// Whether `taken_at` is only the time of its file.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub undated: bool,
    /// The length of a video in milliseconds, if it was recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub duration_ms: Option<u64>,
    /// Tags, sorted.
    pub tags: Vec<String>,
    /// `[lat, lon]` in degrees.
    pub position: Option<[f64; 2]>,
    /// The name of the place, if known.
    pub place: Option<String>,
    /// Rating, 0 (none) to 5.
    pub rating: u8,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Whether everything shown here is in the chain.
    pub state: State,
    /// The kind of file.
    pub kind: PhotoKind,
    /// Width as displayed, px; 0 if unknown.
    pub width: u32,
    /// Height as displayed, px; 0 if unknown.
    pub height: u32,
    /// If it was edited: the value for `adjust` in the addresses of its pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub adjusted: Option<String>,
    /// A tiny placeholder image, base64; empty if there is none.
    pub thumbhash: String,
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

impl From<&PhotoFile> for PhotoCard {
    fn from(photo: &PhotoFile) -> Self {
        Self::of_whole_photo(photo, &[])
    }
}

impl PhotoCard {
    /// A photo with the files that belong to it.
    pub(crate) fn of_whole_photo(photo: &PhotoFile, parts: &[Part]) -> Self {
        let (width, height) = photo.shown_size();
        let whole_photo = WholePhotoFacts::new(
            photo.id,
            photo.metadata.kind,
            photo.metadata.motion.is_some(),
            parts,
        );
        Self {
            id: photo.id.to_string(),
            name: photo.name.clone(),
            taken_at: photo.taken_at.to_string(),
            taken_precision: photo.taken_at.precision.into(),
            undated: !photo.has_date,
            duration_ms: photo.metadata.duration_ms,
            tags: photo.tags.clone(),
            position: photo.position.map(|position| [position.lat, position.lon]),
            place: browse::place(photo),
            rating: photo.rating,
            favorite: photo.favorite,
            state: State::of(photo.pending),
            kind: photo.metadata.kind.into(),
            width,
            height,
            adjusted: short(photo.adjustments),
            thumbhash: STANDARD.encode(&photo.metadata.thumbhash),
            badges: whole_photo.badges,
            motion: whole_photo.motion,
            files: whole_photo.files,
        }
    }
}
