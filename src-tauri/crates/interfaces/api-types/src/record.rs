//! The full record of a photo, with its faces, copies and conflicts.

use std::collections::BTreeMap;

use kinfolio_library::browse::{self, At, WithDeviceNames};
use kinfolio_library::catalog::{PhotoFile, TakenSource};
use kinfolio_library::messages::united;
use kinfolio_library::recognition::people::Recognised;
use kinfolio_library::whole_photos::WholePhoto;
use serde::{Deserialize, Serialize};

use super::adjustments::AdjustmentsBody;
use super::faces::FaceBody;
use super::history::{ConflictBody, Names};
use super::photo::{PhotoCard, PhotoKind, TakenPrecision};
use super::recognition::{Age, ThingBody};
use super::said::SaidBody;
use super::tidy::GuessedFrom;
use super::whole_photos::{Badge, OtherFile};
use super::{State, moment};

/// Everything known about a photo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhotoRecord {
    /// SHA-256 of the original's bytes, hex.
    pub id: String,
    /// SHA-1 of the same, hex. It is added in the background while the household allows phones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub sha1: Option<String>,
    /// The file's name when it was imported; bytes that are not UTF-8 are escaped.
    pub name: String,
    /// The folder that it was imported from, relative to the imported path.
    pub folder: String,
    /// The other folders in which its file was found.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_folders: Vec<String>,
    /// The camera's local time, RFC 3339; the offset is `-00:00` if it is unknown.
    pub taken_at: String,
    /// Whether the time of day, the day and the month are known.
    #[serde(default)]
    pub taken_precision: TakenPrecision,
    /// The source of the original capture time: `exif_original`, `exif_digitized`, `xmp`, `gps`, `video`, `takeout`,
    /// `file_name`, `exif_modified`, `folder_name` or `file_time`.
    pub taken_source: String,
    /// Whether a user corrected `taken_at`.
    pub taken_by_hand: bool,
    /// Whether `taken_at` is only the time of its file.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub undated: bool,
    /// Where `taken_at` came from, if it is an accepted guess.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken_guess: Option<GuessedFrom>,
    /// The same for `position`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position_guess: Option<GuessedFrom>,
    /// Set if it has no position, and `place` is the region or country of its trip.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place_guess: Option<GuessedFrom>,
    /// Tags, sorted.
    pub tags: Vec<String>,
    /// `[lat, lon]` in degrees.
    pub position: Option<[f64; 2]>,
    /// Metres above sea level.
    pub altitude_m: Option<f64>,
    /// The name of the place, if known.
    pub place: Option<String>,
    /// Rating, 0 (none) to 5.
    pub rating: u8,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Whether it is in the trash.
    pub trashed: bool,
    /// Whether it is hidden.
    #[serde(default)]
    pub hidden: bool,
    /// Whether it is left out of the timeline.
    #[serde(default)]
    pub archived: bool,
    /// Whether its original was deleted on all devices. Lists and searches no longer include it.
    pub purged: bool,
    /// The ids of all versions of its file, the latest one last. Empty unless another program has written into it.
    #[serde(default)]
    pub versions: Vec<String>,
    /// The version that lists and searches show instead of this one. Changes by this id apply to that one.
    #[serde(default)]
    pub current_version: Option<String>,
    /// Whether everything shown here is in the chain.
    pub state: State,
    /// The kind of file.
    pub kind: PhotoKind,
    /// Media type, detected from the file's content.
    pub mime: String,
    /// Size in bytes.
    pub size: u64,
    /// Width as displayed, after rotation, px; 0 if unknown.
    pub width: u32,
    /// Height as displayed, after rotation, px; 0 if unknown.
    pub height: u32,
    /// If it was edited: the value for `adjust` in the addresses of its pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub adjusted: Option<String>,
    /// If it was edited: how.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub adjustments: Option<AdjustmentsBody>,
    /// EXIF orientation of the original, 1 to 8.
    pub orientation: u8,
    /// Manufacturer and model of the camera, as the file has them.
    pub camera: Option<String>,
    /// The camera's name for people, without repeating the brand.
    #[serde(default)]
    pub camera_name: Option<String>,
    /// The lens.
    pub lens: Option<String>,
    /// Exposure settings.
    pub exposure: ExposureBody,
    /// EXIF tags by name, as displayed.
    pub exif: BTreeMap<String, String>,
    /// The caption.
    pub caption: String,
    /// The title.
    #[serde(default)]
    pub title: String,
    /// Values of custom fields, by name.
    pub fields: BTreeMap<String, String>,
    /// Albums that contain it.
    pub albums: Vec<String>,
    /// People in the photo.
    pub people: Vec<String>,
    /// People whose faces it seems to show. Nobody has confirmed them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub suggested_people: Vec<String>,
    /// Its faces, from left to right.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faces: Vec<FaceBody>,
    /// How old its people were, by name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub ages: BTreeMap<String, Age>,
    /// The things that were recognised in it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub things: Vec<ThingBody>,
    /// The text that was read in it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub text: String,
    /// Whether `like:` can search for similar photos.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub comparable: bool,
    /// Devices that hold the original, and the bucket if it does.
    pub replicas: Vec<Replica>,
    /// The ids of the devices that read the original from a person's own folder. They are not in `replicas`.
    #[serde(default)]
    pub in_place_on: Vec<String>,
    /// The device that added it.
    pub added_by: String,
    /// The phone, program, link or device that it came from, as an id of `GET /api/v1/senders`.
    #[serde(default)]
    pub sender: String,
    /// When it was added, by the block's time; `null` while that edit is pending.
    pub added_at: Option<String>,
    /// The height of the block that added it; `null` while that edit is pending.
    pub block: Option<u64>,
    /// Problems with the file, if any.
    pub warning: Option<String>,
    /// The same as separate messages, for translation.
    pub warning_said: Vec<SaidBody>,
    /// A tiny placeholder image, base64; empty if there is none.
    pub thumbhash: String,
    /// The other files of the same photo or video, first the one that stands for it in a list with `group`.
    #[serde(default)]
    pub files: Vec<OtherFile>,
    /// What it has besides its picture.
    #[serde(default)]
    pub badges: Vec<Badge>,
    /// The file with its short video: another one, or itself (see `GET /photos/{id}/motion`).
    #[serde(default)]
    pub motion: Option<String>,
    /// Fields that two devices changed without knowing of each other's change.
    pub conflicts: Vec<ConflictBody>,
    /// The chain height of this record.
    pub as_of: u64,
}

/// Exposure settings of a photo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ExposureBody {
    /// ISO sensitivity.
    pub iso: Option<u32>,
    /// Aperture (f-number).
    pub f_number: Option<f32>,
    /// Exposure time in seconds.
    pub exposure_time_s: Option<f64>,
    /// Focal length in millimetres.
    pub focal_length_mm: Option<f32>,
    /// Whether the flash fired.
    #[serde(default)]
    pub flash: Option<bool>,
}

/// A device or the bucket, with a copy of an original.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Replica {
    /// The device's id, or `bucket`.
    pub device: String,
    /// When its copy was last verified.
    pub verified_at: Option<String>,
}

impl Replica {
    fn new(replica: &browse::Replica) -> Self {
        let bucket = || "bucket".to_owned();
        Self {
            device: replica.device.map_or_else(bucket, |id| id.to_string()),
            verified_at: replica.verified_ms.map(moment),
        }
    }
}

impl PhotoRecord {
    /// The record of a photo, whose original is on `replicas`, and which belongs to `photo`.
    pub fn new(
        at: &At<WithDeviceNames<PhotoFile>>,
        replicas: &[browse::Replica],
        whole_photo: &WholePhoto,
    ) -> Self {
        let photo = &at.value.what;
        let metadata = &photo.metadata;
        let names = Names::new(at.value.devices.iter().cloned());
        let card = PhotoCard::of_whole_photo(photo, &whole_photo.parts);
        Self {
            sha1: None,
            id: card.id,
            name: card.name,
            folder: photo.folder.clone(),
            taken_at: card.taken_at,
            taken_precision: card.taken_precision,
            taken_source: taken_source(metadata.taken.source).to_owned(),
            taken_by_hand: photo.taken_by_hand,
            undated: card.undated,
            taken_guess: photo.taken_guess.map(Into::into),
            position_guess: photo.position_guess.map(Into::into),
            place_guess: photo.trip_area.map(|guess| guess.source.into()),
            other_folders: photo.other_folders.clone(),
            tags: card.tags,
            position: card.position,
            altitude_m: metadata.altitude_m,
            place: card.place,
            rating: photo.rating,
            favorite: photo.favorite,
            trashed: photo.trashed,
            hidden: photo.hidden,
            archived: photo.archived,
            purged: photo.purged,
            versions: photo.versions.iter().map(ToString::to_string).collect(),
            current_version: photo.current_version.map(|id| id.to_string()),
            state: card.state,
            kind: card.kind,
            mime: metadata.mime.clone(),
            size: photo.size,
            width: card.width,
            height: card.height,
            adjustments: card.adjusted.is_some().then(|| photo.adjustments.into()),
            adjusted: card.adjusted,
            orientation: metadata.orientation,
            camera: camera(&metadata.camera_make, &metadata.camera_model),
            camera_name: Some(metadata.camera_name()).filter(|name| !name.is_empty()),
            lens: Some(metadata.lens.clone()).filter(|lens| !lens.is_empty()),
            exposure: ExposureBody {
                iso: metadata.exposure.iso,
                f_number: metadata.exposure.f_number,
                exposure_time_s: metadata.exposure.exposure_time_s,
                focal_length_mm: metadata.exposure.focal_length_mm,
                flash: metadata.exposure.flash,
            },
            exif: metadata.exif.iter().cloned().collect(),
            caption: photo.caption.clone(),
            title: photo.title.clone(),
            fields: photo.fields.iter().cloned().collect(),
            albums: photo.albums.clone(),
            people: photo.people.clone(),
            suggested_people: Vec::new(),
            faces: Vec::new(),
            ages: BTreeMap::new(),
            things: Vec::new(),
            text: String::new(),
            comparable: false,
            in_place_on: Vec::new(),
            replicas: replicas.iter().map(Replica::new).collect(),
            added_by: photo.added_by.to_string(),
            sender: super::arrivals::sender_id(kinfolio_library::catalog::senders::sender_key_of(
                photo,
            )),
            added_at: photo.added_ms.map(moment),
            block: photo.block,
            warning: united(&metadata.warnings),
            warning_said: metadata.warnings.iter().map(Into::into).collect(),
            thumbhash: card.thumbhash,
            files: OtherFile::all(whole_photo),
            badges: card.badges,
            motion: card.motion,
            conflicts: photo
                .conflicts
                .iter()
                .map(|one| ConflictBody::new(one, &names))
                .collect(),
            as_of: at.height,
        }
    }

    /// Adds what the models have found in the photo.
    pub fn with_recognised(self, found: Recognised) -> Self {
        let faces: Vec<FaceBody> = found.faces.iter().map(Into::into).collect();
        let things = found.things.iter().map(|thing| ThingBody {
            id: thing.id.to_owned(),
            en: thing.id.to_owned(),
            de: thing.german.to_owned(),
        });
        let age = |(name, months): (String, u32)| {
            (
                name,
                Age {
                    years: months / 12,
                    months: months % 12,
                },
            )
        };
        Self {
            suggested_people: faces
                .iter()
                .filter_map(|face| face.suggested.clone())
                .collect(),
            faces,
            things: things.collect(),
            text: found.text,
            ages: found.ages.into_iter().map(age).collect::<BTreeMap<_, _>>(),
            comparable: found.is_comparable,
            ..self
        }
    }
}

/// Result of an edit of one photo.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhotoEdited {
    /// Whether it is in the chain.
    pub state: State,
    /// The chain height that includes the edit; this device's height while it is pending.
    pub height: u64,
    /// The photo as it is now.
    pub photo: PhotoRecord,
}

fn taken_source(source: TakenSource) -> &'static str {
    match source {
        TakenSource::ExifOriginal => "exif_original",
        TakenSource::ExifDigitized => "exif_digitized",
        TakenSource::Xmp => "xmp",
        TakenSource::Video => "video",
        TakenSource::Takeout => "takeout",
        TakenSource::Gps => "gps",
        TakenSource::FileName => "file_name",
        TakenSource::ExifModified => "exif_modified",
        TakenSource::FolderName => "folder_name",
        TakenSource::FileTime => "file_time",
    }
}

/// The whole manufacturer and the model.
fn camera(make: &str, model: &str) -> Option<String> {
    let make = make.trim();
    let model = model.trim();
    let named_twice = model.to_lowercase().starts_with(&make.to_lowercase());
    match (make.is_empty(), model.is_empty()) {
        (true, true) => None,
        (false, true) => Some(make.to_owned()),
        (_, false) if named_twice => Some(model.to_owned()),
        (_, false) => Some(format!("{make} {model}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_camera_is_not_named_twice() {
        let check = |make, model, expect: Option<&str>| {
            assert_eq!(camera(make, model).as_deref(), expect, "{make} + {model}");
        };
        check("", "", None);
        check("Canon", "Canon EOS 5D", Some("Canon EOS 5D"));
        check("SONY", "ILCE-7", Some("SONY ILCE-7"));
        check(" Apple ", "iPhone 12", Some("Apple iPhone 12"));
        check("Nokia", "", Some("Nokia"));
        check("", "DSC-1", Some("DSC-1"));
    }
}
