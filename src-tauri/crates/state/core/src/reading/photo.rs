//! Reads one photo's record and the name of its place, and checks whether a caller may get the content of a file.

use kinfolio_catalog::{DeviceId, FileHash, PhotoFile, View};
use kinfolio_stores::PreviewSize;

use crate::Core;
use crate::error::{Code, FeatureError, LibraryError, Result};
use crate::reading::At;

/// The folder of the files that visitors of a link have sent. It tells the household who has added them.
pub const GUEST_FOLDER: &str = "Guests";

/// A value that refers to devices, together with their names.
#[derive(Clone, Debug)]
pub struct WithDeviceNames<T> {
    /// The requested value.
    pub what: T,
    /// The names of all devices that were ever in the ledger, by id.
    pub devices: Vec<(DeviceId, String)>,
}

/// A photo's record.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`], or the catalogue cannot be read.
pub async fn photo(core: &Core, id: FileHash) -> Result<At<WithDeviceNames<PhotoFile>>> {
    let preview = core.stores().previews.path(&id, PreviewSize::Small);
    core.read_at(move |catalog| {
        let what = catalog.photo(&id)?;
        let mut what = what.ok_or(LibraryError::PhotoUnknown { id })?;
        // The importing device made no preview, for example because it lacks ffmpeg. This device has made one since, so
        // the warning is out of date.
        if what.metadata.thumbhash.is_empty() && preview.is_file() {
            let warnings = &mut what.metadata.warnings;
            warnings.retain(|warning| !warning.sentence().starts_with("no preview:"));
        }
        let devices = catalog.devices()?;
        Ok(WithDeviceNames { what, devices })
    })
    .await
}

/// A file is not handed out, because it may contain or describe a hidden photo.
#[derive(Debug, thiserror::Error)]
#[error(
    "this file may contain or describe hidden photos, so it is locked like them: save it from Other files on the page Hidden, or send the key for hidden photos"
)]
pub struct ContentWithheld;

impl FeatureError for ContentWithheld {
    fn code(&self) -> Code {
        Code::Forbidden("may_have_hidden_photos")
    }
}

/// Checks that a caller with this view may read the content of a file. Downloads and exports must call it.
///
/// # Errors
/// [`ContentWithheld`], or the catalogue cannot be read.
pub fn expect_content(view: &View, file: &PhotoFile) -> Result<()> {
    if view.withholds_content(file)? {
        return Err(ContentWithheld.into());
    }
    Ok(())
}

/// The name of the place where a photo was taken: one of the household's own places, a town or a landmark, with its
/// region and country. For a photo without a position, it is the place that a person has typed, or the area of its
/// trip. `None` on the open sea, and if nothing is known.
pub fn place(photo: &PhotoFile) -> Option<String> {
    let Some(at) = photo.position else {
        let of_trip = || kinfolio_search::place_of_trip(photo.trip_area?).name(None);
        return photo.typed_place().map(str::to_owned).or_else(of_trip);
    };
    kinfolio_places::place(at.lat, at.lon).name(photo.own_place())
}
