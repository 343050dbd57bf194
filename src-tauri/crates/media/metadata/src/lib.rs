//! The details of a photo that an import reads from its file. Importing, the ledger and the catalogue share these
//! types.

mod adjustments;
mod area;
mod contents;
mod face_mark;
mod file_hash;
mod framing;
mod grouping;
mod reframing;
mod wall_time;

use kinfolio_messages::Message;
use serde::{Deserialize, Serialize};

pub use adjustments::{Adjustments, AdjustmentsError, Colours, Crop, Tone};
pub use area::{Area, AreaError};
pub use contents::{Contents, FileValues, Picture, PictureHash};
pub use face_mark::{FaceMark, PeopleInPhoto, Verdict};
pub use file_hash::FileHash;
pub use framing::Framing;
pub use grouping::{Grouping, Variant};
pub use reframing::{Frame, PictureEdit, Reframing};
pub use wall_time::{ParseMonthError, ParseTimeError, Precision, WallTime, YearMonth};

/// The revision of the rules by which this version reads dates, places, sizes and texts from files. Increase it if
/// they give better values for existing photos, and increase the catalogue's format with it.
pub const READING_REVISION: u32 = 4;

/// Names of the JSON about an album in a Takeout, without `.json`, in the languages of Google Photos.
pub const ALBUM_JSONS: [&str; 16] = [
    "metadata",
    "metadaten",
    "métadonnées",
    "metadatos",
    "metadati",
    "metadados",
    "metadades",
    "metagegevens",
    "metadane",
    "metatiedot",
    "metadatu",
    "метаданные",
    "метадані",
    "メタデータ",
    "元数据",
    "메타데이터",
];

/// The folders into which Picasa and ACDSee move the untouched original when they save an edited photo.
pub const ORIGINALS_FOLDERS: [&str; 2] = [".picasaoriginals", "[originals]"];

/// Details from a file's content, name and time, and from its sidecars.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Metadata {
    /// The kind of file.
    pub kind: Kind,
    /// Media type, detected from the content, for example `image/jpeg`.
    pub mime: String,
    /// Width as displayed (upright), in pixels; 0 if unknown.
    pub width: u32,
    /// Height as displayed (upright), in pixels; 0 if unknown.
    pub height: u32,
    /// The capture time and its source, in local time if the position is known.
    pub taken: Taken,
    /// Manufacturer of the camera, or empty.
    pub camera_make: String,
    /// Model of the camera, or empty.
    pub camera_model: String,
    /// Name of the lens, or empty.
    pub lens: String,
    /// Exposure settings.
    pub exposure: Exposure,
    /// Where it was taken.
    pub position: Option<Position>,
    /// Metres above sea level; negative below it.
    pub altitude_m: Option<f64>,
    /// EXIF orientation 1 to 8; 0 or 1 if it is stored upright.
    pub orientation: u8,
    /// EXIF tag names and displayed values: at most 160, with at most 200 characters each.
    pub exif: Vec<(String, String)>,
    /// A thumbhash of about 25 bytes for a blurred placeholder; empty if there is no preview.
    pub thumbhash: Vec<u8>,
    /// A 64-bit perceptual hash: similar images differ in few bits. `None` without a preview and for images of a
    /// single colour.
    pub likeness: Option<u64>,
    /// Whether its picture is decoded later. Until that [`Drawing`] is recorded, it has neither of these hashes.
    pub is_undrawn: bool,
    /// Apple's identifier that a Live Photo and its video share, or empty.
    pub content_id: String,
    /// The video inside the file of a motion photo.
    pub motion: Option<EmbeddedVideo>,
    /// The length of a video in milliseconds. Versions before bbfd3aa did not record it.
    pub duration_ms: Option<u64>,
    /// The title, or empty.
    pub title: String,
    /// The names of its place that a person typed, such as "Lisbon, Portugal", or empty.
    pub typed_place: String,
    /// What is known about the other files of its photo.
    pub grouping: Grouping,
    /// Problems that did not prevent the import, for the user.
    pub warnings: Vec<Message>,
    /// The [`READING_REVISION`] that read the file; 0 for the first released version.
    pub revision: u32,
    /// `None` until the file is read, if an earlier version has added it.
    pub contents: Option<Contents>,
}

/// What is known only once a file's picture is decoded. The fields are those of [`Metadata`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// Width as displayed; 0 if unknown.
    pub width: u32,
    /// Height as displayed; 0 if unknown.
    pub height: u32,
    /// Empty if there is no preview.
    pub thumbhash: Vec<u8>,
    /// The perceptual hash.
    pub likeness: Option<u64>,
    /// Why there is no preview, or why it is incomplete.
    pub warning: Option<Message>,
}

/// Where a video lies in the file of a motion photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EmbeddedVideo {
    /// Offset of its first byte in the file.
    pub start: u64,
    /// Its size in bytes.
    pub length: u64,
}

impl Metadata {
    /// The picture in the file, if it is known.
    pub fn picture(&self) -> Option<&Picture> {
        self.contents.as_ref()?.picture.as_ref()
    }

    /// Whether another file has the same picture, however that is turned. For formats without a hash of their picture
    /// data, the previews have to be alike.
    pub fn has_picture_of(&self, other: &Self) -> bool {
        match self.picture().zip(other.picture()) {
            Some((own, other)) => own.hash == other.hash,
            None => self.looks_exactly_like(other),
        }
    }

    /// Whether both have previews, and nothing that is recorded about them differs.
    pub fn looks_exactly_like(&self, other: &Self) -> bool {
        let looks = |one: &Self| (one.width, one.height, one.likeness);
        !self.thumbhash.is_empty()
            && self.thumbhash == other.thumbhash
            && looks(self) == looks(other)
    }

    /// Whether its picture has one colour. Different photos can be equally black.
    pub fn is_blank(&self) -> bool {
        self.likeness.is_none() && !self.thumbhash.is_empty()
    }

    /// Whether it has previews, or is expected to get them.
    pub fn has_picture(&self) -> bool {
        self.is_undrawn || !self.thumbhash.is_empty()
    }

    /// Adds what its picture has shown.
    pub fn complete(&mut self, drawing: Drawing) {
        (self.width, self.height) = (drawing.width, drawing.height);
        (self.thumbhash, self.likeness) = (drawing.thumbhash, drawing.likeness);
        self.warnings.extend(drawing.warning);
        self.is_undrawn = false;
    }

    /// The camera's name for people, without repeating the brand: "NIKON CORPORATION" and "NIKON D750" is "NIKON
    /// D750". Empty if unknown.
    pub fn camera_name(&self) -> String {
        let make = self.camera_make.trim();
        let model = self.camera_model.trim();
        let brand = make.split_whitespace().next().unwrap_or_default();
        if model.to_lowercase().starts_with(&brand.to_lowercase()) {
            model.to_owned()
        } else {
            format!("{make} {model}").trim().to_owned()
        }
    }
}

/// The kind of file of an original.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub enum Kind {
    /// An image that can be displayed.
    Photo,
    /// A camera RAW file. Its embedded preview is displayed.
    Raw,
    /// A video. One of its frames is the preview.
    Video,
    /// Any other file, which is stored and listed but not displayed.
    #[default]
    File,
}

/// The capture time and its source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Taken {
    /// The camera's local time.
    pub at: WallTime,
    /// The source of the time.
    pub source: TakenSource,
}

/// Sources of a capture time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum TakenSource {
    /// EXIF `DateTimeOriginal`.
    ExifOriginal,
    /// XMP, in the file or in a sidecar.
    Xmp,
    /// EXIF `DateTimeDigitized`.
    ExifDigitized,
    /// The GPS receiver's date and time (UTC).
    Gps,
    /// The creation time in a video's metadata (UTC, or with the offset in Apple's key).
    Video,
    /// The JSON file of a Google Takeout (UTC).
    Takeout,
    /// A date in the file's name.
    FileName,
    /// EXIF `DateTime`, when the image was last modified.
    ExifModified,
    /// A year or month in the name of the file's folder.
    FolderName,
    /// The file's modification time (UTC).
    #[default]
    FileTime,
}

/// Exposure settings, as far as the file has them.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Exposure {
    /// ISO sensitivity.
    pub iso: Option<u32>,
    /// Aperture (f-number), for example 2.8 for f/2.8.
    pub f_number: Option<f32>,
    /// Exposure time in seconds.
    pub exposure_time_s: Option<f64>,
    /// Focal length in millimetres, not converted to 35 mm equivalent.
    pub focal_length_mm: Option<f32>,
    /// Whether the flash fired; `None` if the camera has none or did not record it.
    pub flash: Option<bool>,
}

/// A position on Earth (WGS 84).
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Position {
    /// Degrees north, -90 to 90.
    pub lat: f64,
    /// Degrees east, -180 to 180.
    pub lon: f64,
}

impl Position {
    /// Creates a position; `None` if a number is out of range or NaN.
    pub fn new(lat: f64, lon: f64) -> Option<Position> {
        let exists = (-90.0..=90.0).contains(&lat) && (-180.0..=180.0).contains(&lon);
        exists.then_some(Position { lat, lon })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_camera_is_named_without_repeating_its_brand() {
        for (make, model, expected) in [
            ("", "", ""),
            ("NIKON CORPORATION", "NIKON D750", "NIKON D750"),
            ("Canon", "Canon EOS 5D", "Canon EOS 5D"),
            ("SONY", "ILCE-7", "SONY ILCE-7"),
            (" Apple ", "iPhone 12", "Apple iPhone 12"),
            ("Nokia", "", "Nokia"),
            ("", "DSC-1", "DSC-1"),
        ] {
            let metadata = Metadata {
                camera_make: make.to_owned(),
                camera_model: model.to_owned(),
                ..Metadata::default()
            };
            assert_eq!(metadata.camera_name(), expected, "{make} + {model}");
        }
    }
}
