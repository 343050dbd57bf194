//! Read access to photos: the timeline, a photo's record, its original, its previews and its
//! history.

use std::io;
use std::ops::Range;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_catalog::{
    DeviceId, HistoryEntry, Kind, MonthCount, Photo, PhotoId, TimelineRow, View, YearMonth,
};
use kinfolio_photos::playback;

pub use crate::days::Day;
pub use kinfolio_photos::{PREVIEW_REVISION, PreviewSize};

use crate::days;
use crate::error::LibraryError;
use crate::exchange;
use crate::library::Library;
use crate::safety::Places;

/// A value together with the ledger height that it shows.
#[derive(Clone, Debug)]
pub struct At<T> {
    /// `value` includes every block up to this one.
    pub height: u64,
    /// The requested value.
    pub value: T,
}

/// A value that refers to devices, together with their names.
#[derive(Clone, Debug)]
pub struct WithDeviceNames<T> {
    /// The requested value.
    pub what: T,
    /// The names of all devices that were ever in the ledger, by id.
    pub devices: Vec<(DeviceId, String)>,
}

/// The town or village where a photo was taken, with its region and country. `None` if there is
/// none nearby or the position is unknown.
pub fn place(photo: &Photo) -> Option<String> {
    let at = photo.position?;
    let place = kinfolio_places::name(at.lat, at.lon)?;
    Some(place.to_string())
}

/// The number of photos in each month, newest month first, without photos in the trash. With `of_items`, files that
/// belong together count as one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn months(
    library: &Library,
    of_items: bool,
) -> Result<At<Vec<MonthCount>>, LibraryError> {
    let read = move |catalog: &View| match of_items {
        true => Ok(catalog.item_months()?),
        false => Ok(catalog.months()?),
    };
    library.read(read).await
}

/// A part of a month.
#[derive(Clone, Copy, Debug)]
pub struct MonthPart {
    /// The month.
    pub month: YearMonth,
    /// Number of rows to skip, starting with the newest.
    pub from: usize,
    /// The most rows.
    pub limit: usize,
    /// Whether files that belong together are one row.
    pub of_items: bool,
}

impl MonthPart {
    fn read(self, catalog: &View) -> Result<Vec<TimelineRow>, LibraryError> {
        let Self {
            month, from, limit, ..
        } = self;
        match self.of_items {
            true => Ok(catalog.item_month(month, from, limit)?),
            false => Ok(catalog.month(month, from, limit)?),
        }
    }
}

/// The photos of a part of a month, newest first.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn month(
    library: &Library,
    part: MonthPart,
) -> Result<At<Vec<TimelineRow>>, LibraryError> {
    library.read(move |catalog| part.read(catalog)).await
}

/// The days of the same photos on which one place dominates, newest first. Reads each photo's
/// record.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn days(library: &Library, part: MonthPart) -> Result<At<Vec<Day>>, LibraryError> {
    let read = move |catalog: &View| days::of(catalog, &part.read(catalog)?);
    library.read(read).await
}

/// A photo's record.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`], or the catalogue cannot be read.
pub async fn photo(
    library: &Library,
    id: PhotoId,
) -> Result<At<WithDeviceNames<Photo>>, LibraryError> {
    let preview = library.previews().path(&id, PreviewSize::Small);
    library
        .read(move |catalog| {
            let what = catalog.photo(&id)?;
            let mut what = what.ok_or(LibraryError::PhotoUnknown { id })?;
            // The importing device made no preview, for example without ffmpeg. This one has made it since.
            if what.metadata.thumbhash.is_empty() && preview.is_file() {
                let warnings = &mut what.metadata.warnings;
                warnings.retain(|warning| !warning.sentence().starts_with("no preview:"));
            }
            let devices = catalog.devices()?;
            Ok(WithDeviceNames { what, devices })
        })
        .await
}

/// Every edit of a photo, in ledger order, with pending ones last.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`], or the catalogue cannot be read.
pub async fn history(
    library: &Library,
    id: PhotoId,
) -> Result<At<WithDeviceNames<Vec<HistoryEntry>>>, LibraryError> {
    library
        .read(move |catalog| {
            if !catalog.contains(&id)? {
                return Err(LibraryError::PhotoUnknown { id });
            }
            let what = catalog.history(&id)?;
            let devices = catalog.devices()?;
            Ok(WithDeviceNames { what, devices })
        })
        .await
}

/// Whether this device holds the original.
pub fn is_stored(library: &Library, id: PhotoId) -> bool {
    library.originals().path(&id).is_file()
}

/// A device or bucket that holds a photo's original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    /// The device. `None` for the bucket.
    pub device: Option<DeviceId>,
    /// When this copy was last verified, in Unix milliseconds, if known.
    pub verified_ms: Option<i64>,
}

/// The holders of a photo's original: this device according to its disk, other devices and the
/// bucket according to the ledger.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn replicas(library: &Library, id: PhotoId) -> Result<Vec<Replica>, LibraryError> {
    let here = library.device();
    let places = Places::of(library).with_all_members();
    let copies = library
        .read(move |view| places.copies(view, &id))
        .await?
        .value;
    let stored = is_stored(library, id);
    let mut replicas: Vec<_> = copies
        .devices
        .into_iter()
        .map(|(device, verified_ms)| Replica {
            device: Some(device),
            // The import of a pending photo has no time yet.
            verified_ms: Some(verified_ms).filter(|&ms| ms != 0),
        })
        .collect();
    if stored && replicas.iter().all(|one| one.device != Some(here)) {
        // It was downloaded, but that is not in the ledger yet.
        replicas.push(Replica {
            device: Some(here),
            verified_ms: None,
        });
    }
    let in_bucket = copies
        .backups
        .iter()
        .map(|(_, verified_ms)| *verified_ms)
        .max();
    replicas.extend(in_bucket.map(|verified_ms| Replica {
        device: None,
        verified_ms: Some(verified_ms),
    }));
    Ok(replicas)
}

/// Streams an original, or the part in `range`. Reads it from the disk, or, if it is missing here,
/// from another device or the household's bucket, and stores it on this device at the same time.
///
/// # Errors
/// [`LibraryError::OriginalMissing`], or the store or the bucket cannot be read.
pub async fn original(
    library: &Library,
    photo: &Photo,
    range: Option<Range<u64>>,
) -> Result<BoxStream<'static, io::Result<Bytes>>, LibraryError> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    // Browsers request a video from its first byte to its last before they need any other part.
    let range = range.filter(|range| *range != (0..photo.size));
    if is_stored(library, photo.id) {
        exchange::ensure_intact(library, photo).await?;
    } else {
        library.recently_used().note(photo.id);
        if range.is_none() && !exchange::is_hashed_first(photo) {
            let stream = exchange::stream(library, photo).await;
            return stream.inspect_err(|_| library.suspect_copies().here(photo.id));
        }
        let brought = exchange::fetch(library, photo).await;
        brought.inspect_err(|_| library.suspect_copies().here(photo.id))?;
    }
    let watched = range.is_none() && !exchange::is_hashed_first(photo);
    let opened = library.originals().open_range(&photo.id, range).await;
    match opened {
        Ok(opened) => {
            let bytes = opened.stream.map_err(io::Error::other).boxed();
            Ok(match watched {
                true => exchange::watched(library, photo.id, bytes),
                false => bytes,
            })
        }
        Err(error) => Err(library.original_error(error)),
    }
}

/// How long a video lasts, if its original is on this device and says so.
pub async fn duration(library: &Library, photo: &Photo) -> Option<Duration> {
    if photo.metadata.kind != Kind::Video {
        return None;
    }
    let path = library.originals().path(&photo.id);
    let read = library.blocking(move || Ok(playback::duration(&path)));
    read.await.ok().flatten()
}

/// Whether all previews on this device are as this version draws them. After an update, some are renewed first.
pub fn previews_are_current(library: &Library) -> bool {
    library.previews().is_current()
}

/// A photo's preview as an upright JPEG. If it is missing, it is generated from the original or
/// downloaded from another device. If neither is possible, the original is downloaded from the
/// bucket.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`]; [`LibraryError::NoPreview`] for files that cannot be displayed;
/// [`LibraryError::OriginalMissing`].
pub async fn preview(
    library: &Library,
    id: PhotoId,
    size: PreviewSize,
) -> Result<Bytes, LibraryError> {
    let found = exchange::preview(library, id, size, None).await;
    let Err(missing) = found else {
        return found;
    };
    let is_sought = matches!(
        missing,
        LibraryError::OriginalMissing { .. } | LibraryError::NoPreview { .. }
    );
    if !is_sought || is_stored(library, id) {
        return Err(missing);
    }
    let photo = library.read(move |catalog| Ok(catalog.photo(&id)?)).await?;
    let shows = |photo: &Photo| !photo.purged && !photo.metadata.thumbhash.is_empty();
    let Some(photo) = photo.value.filter(shows) else {
        return Err(missing);
    };
    library.recently_used().note(id);
    exchange::fetch(library, &photo).await?;
    exchange::preview(library, id, size, None).await
}
