//! Read access to photos: the timeline, a photo's record, its original, its previews and its
//! history.

use std::time::Duration;

use kinfolio_catalog::{
    DeviceId, FileHash, HistoryEntry, Kind, MonthCount, PhotoFile, TimelineRow, View, YearMonth,
};
use kinfolio_core::Core;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::copies::substitutes;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::stores::ByteStream;
use kinfolio_pixels::playback;
pub use kinfolio_tidy::stacks::Stack;

use crate::{Library, days};

pub use crate::days::Day;
pub use kinfolio_core::reading::At;
pub use kinfolio_core::reading::photo::{WithDeviceNames, photo, place};
pub use kinfolio_replication::reading::preview;
pub use kinfolio_stores::{PREVIEW_REVISION, PreviewSize};

/// The file itself, or another version of its photo if no device has this one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn available_version(core: &Core, id: FileHash) -> Result<FileHash> {
    let here = core.clone();
    let find = move |view: &View| {
        // Any version is better than none for a photo. Somebody who asks for an earlier one wants its picture.
        if view.current(&id)? == id {
            substitutes::available_version(&here, view, id)
        } else {
            substitutes::with_same_picture(&here, view, id)
        }
    };
    core.read(find).await
}

/// Streams an original, or the part in `range`, from wherever it is.
///
/// # Errors
/// It may contain a hidden photo that the caller does not see, or it cannot be had.
pub async fn original(
    library: &Library,
    photo: &PhotoFile,
    range: Option<std::ops::Range<u64>>,
) -> Result<ByteStream> {
    kinfolio_core::reading::photo::expect_content(&library.core().view(), photo)?;
    kinfolio_replication::reading::original(library.replication(), photo, range).await
}

/// The counts of the timeline.
#[derive(Clone, Debug)]
pub struct Months {
    /// The newest month first.
    pub months: Vec<MonthCount>,
    /// The undated photos and the other files, if the months leave them out.
    pub apart: Option<(u64, u64)>,
}

/// The number of photos in each month, without photos in the trash. The flags are those of [`MonthPart`].
///
/// # Errors
/// The catalogue cannot be read.
pub async fn months(core: &Core, of_whole_photos: bool, only_dated: bool) -> Result<At<Months>> {
    let read = move |view: &View| {
        let view = if only_dated { &view.only_dated() } else { view };
        Ok(Months {
            months: if of_whole_photos {
                view.whole_photo_months()?
            } else {
                view.months()?
            },
            apart: only_dated
                .then(|| view.count_apart(of_whole_photos))
                .transpose()?,
        })
    };
    core.read_at(read).await
}

/// Up to `limit` of the photos that have only the time of their file, after skipping `from`.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn undated(
    core: &Core,
    from: usize,
    limit: usize,
    of_whole_photos: bool,
) -> Result<At<Vec<TimelineRow>>> {
    core.read_at(move |view| Ok(view.undated(from, limit, of_whole_photos)?))
        .await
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
    pub of_whole_photos: bool,
    /// Whether undated photos, and files that are no photos or videos, are left out.
    pub only_dated: bool,
}

impl MonthPart {
    fn read(self, catalog: &View) -> Result<Vec<TimelineRow>> {
        let Self {
            month, from, limit, ..
        } = self;
        let catalog = if self.only_dated {
            &catalog.only_dated()
        } else {
            catalog
        };
        Ok(catalog.month_by_instant(month, from, limit, self.of_whole_photos)?)
    }
}

/// The photos of a part of a month, newest first. Within a day, that is the order of their instants.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn month(core: &Core, part: MonthPart) -> Result<At<Vec<TimelineRow>>> {
    core.read_at(move |catalog| part.read(catalog)).await
}

/// The same with their stacks.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn stacked_month(
    library: &crate::Library,
    part: MonthPart,
) -> Result<At<(Vec<TimelineRow>, Vec<Stack>)>> {
    let previews = library.tidy().previews().clone();
    let read = move |catalog: &View| {
        let rows = part.read(catalog)?;
        let stacks = kinfolio_tidy::stacks::of_rows(catalog, &rows, &previews);
        Ok((rows, stacks))
    };
    library.core().read_at(read).await
}

/// The days of the same photos on which one place dominates, newest first. Reads each photo's
/// record.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn days(core: &Core, part: MonthPart) -> Result<At<Vec<Day>>> {
    let read = move |catalog: &View| days::of(catalog, &part.read(catalog)?);
    core.read_at(read).await
}

/// Every edit of a photo, in ledger order, with pending ones last.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`], or the catalogue cannot be read.
pub async fn history(core: &Core, id: FileHash) -> Result<At<WithDeviceNames<Vec<HistoryEntry>>>> {
    core.read_at(move |catalog| {
        if !catalog.contains(&id)? {
            return Err(LibraryError::PhotoUnknown { id });
        }
        let what = catalog.history(&id)?;
        let devices = catalog.devices()?;
        Ok(WithDeviceNames { what, devices })
    })
    .await
}

/// A device or backup that holds a photo's original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    /// The device. `None` for the backup.
    pub device: Option<DeviceId>,
    /// When this copy was last verified, in Unix milliseconds, if known.
    pub verified_ms: Option<i64>,
}

/// The holders of a photo's original: this device according to its disk, other devices and the
/// backup according to the ledger.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn replicas(library: &Library, id: FileHash) -> Result<Vec<Replica>> {
    let here = library.core().device();
    let places = CopyHolders::of(library.core()).with_all_members();
    let copies = library
        .core()
        .read(move |view| places.copies(view, &id))
        .await?;
    let stored = library.core().stores().originals.holds(&id);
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
    let in_backup = copies
        .backups
        .iter()
        .map(|(_, verified_ms)| *verified_ms)
        .max();
    replicas.extend(in_backup.map(|verified_ms| Replica {
        device: None,
        verified_ms: Some(verified_ms),
    }));
    Ok(replicas)
}

/// The devices that read a photo's original from a person's own folder.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn left_in_place(library: &Library, id: FileHash) -> Result<Vec<DeviceId>> {
    let places = CopyHolders::of(library.core());
    library
        .core()
        .read(move |view| Ok(places.copies(view, &id)?.in_place))
        .await
}

/// How long a video lasts, if its original is on this device and says so.
pub async fn duration(core: &Core, photo: &PhotoFile) -> Option<Duration> {
    if photo.metadata.kind != Kind::Video {
        return None;
    }
    let path = core.stores().originals.path(&photo.id);
    let read = core.tasks().blocking(move || Ok(playback::duration(&path)));
    read.await.ok().flatten()
}

/// Whether all previews on this device are as this version draws them. After an update, some are renewed first.
pub fn previews_are_current(core: &Core) -> bool {
    core.stores().previews.is_current()
}
