//! What an album shows of itself: its period, its area, its stops, and a cover that is worth looking at.

use std::ops::RangeInclusive;

use kinfolio_catalog::{FileHash, PhotoFile, Precision, View, WallTime};
use kinfolio_core::error::Result;
use kinfolio_search::journey::{Journey, Stop};

use super::{known, members, settings};
use crate::{Library, choosing};

/// The records of this many photos are read for the stops.
const JOURNEY_SAMPLE_MAX: usize = 2_000;

/// An album with a longer time between two of its days is about more than one journey.
const JOURNEY_PAUSE_MS_MAX: i64 = 21 * 86_400_000;

/// With fewer photos for each stop, the headings would take more room than the photos.
const PHOTOS_PER_STOP_MIN: usize = 4;

/// An album at a glance. Hidden photos have no part in it.
#[derive(Clone, Debug)]
pub struct Overview {
    /// The number of its photos.
    pub count: usize,
    /// The days, months or years of its earliest and its latest photo with a date.
    pub period: Option<RangeInclusive<WallTime>>,
    /// The cover that people chose, or else a clear photo, if it has one.
    pub cover: Option<PhotoFile>,
    /// South, west, north and east of its photos.
    pub area: Option<[f64; 4]>,
    /// Where the family stayed, if it is about a journey with several stops.
    pub stops: Vec<Stop>,
}

/// The overview of an album.
///
/// # Errors
/// The album is unknown, or the index fails.
pub async fn overview(library: &Library, name: &str) -> Result<Overview> {
    let name = known(library, name).await?;
    let all = members(library, &name).await?;
    let chosen = settings(library)?.get(&name).and_then(|album| album.cover);
    let sample = choosing::sample(&library.without_hidden(), &all, 1).await?;
    let here = library.clone();
    let read = move |view: &View| {
        let sample = view.photos(&sample)?;
        let cover = match chosen.filter(|id| all.contains(id)) {
            Some(chosen) => Some(chosen),
            None => choosing::best(&here, &sample, 1)?
                .pop()
                .or_else(|| first_clear(&here, &sample)),
        };
        let days = days(view, &all)?;
        Ok(Overview {
            count: all.len(),
            period: days
                .first()
                .zip(days.last())
                .map(|(first, last)| *first..=*last),
            stops: stops(view, &all, &days)?,
            area: area(&sample),
            cover: cover.map(|id| view.photo(&id)).transpose()?.flatten(),
        })
    };
    library.core().read(read).await
}

/// The day, month or year of each photo with a date, in order.
fn days(view: &View, photos: &[FileHash]) -> Result<Vec<WallTime>> {
    let mut days = Vec::with_capacity(photos.len());
    for id in photos {
        let day = |at: WallTime| WallTime::period(at.wall_ms, at.precision.max(Precision::Day));
        days.extend(view.date_of(id)?.map(day));
    }
    days.sort();
    Ok(days)
}

fn stops(view: &View, photos: &[FileHash], days: &[WallTime]) -> Result<Vec<Stop>> {
    let starts = days.iter().filter(|day| day.precision == Precision::Day);
    let starts = Vec::from_iter(starts.map(|day| day.wall_ms));
    if starts
        .windows(2)
        .any(|pair| pair[1] - pair[0] > JOURNEY_PAUSE_MS_MAX)
    {
        return Ok(Vec::new());
    }
    let step = photos.len().div_ceil(JOURNEY_SAMPLE_MAX).max(1);
    let sample = view.photos(&Vec::from_iter(photos.iter().copied().step_by(step)))?;
    let dated = sample
        .iter()
        .filter(|photo| photo.has_date && photo.taken_at.precision <= Precision::Day);
    let located = dated.filter_map(|photo| Some((photo.taken_at.wall_ms, photo.position?)));
    let stops = Journey::new(located.collect()).stops();
    let is_journey = (2..=photos.len() / PHOTOS_PER_STOP_MIN).contains(&stops.len());
    Ok(if is_journey { stops } else { Vec::new() })
}

fn area(photos: &[PhotoFile]) -> Option<[f64; 4]> {
    let points = photos.iter().filter_map(|photo| photo.position);
    points
        .map(|at| [at.lat, at.lon, at.lat, at.lon])
        .reduce(|one, other| {
            [
                one[0].min(other[0]),
                one[1].min(other[1]),
                one[2].max(other[2]),
                one[3].max(other[3]),
            ]
        })
}

/// An album of screenshots or documents has no highlight, but still needs a picture.
fn first_clear(library: &Library, photos: &[PhotoFile]) -> Option<FileHash> {
    const LOOKED_AT_MAX: usize = 24;
    let shown = photos
        .iter()
        .filter(|photo| !photo.archived && !photo.hidden);
    let is_clear = |id: &FileHash| {
        library
            .tidy()
            .previews()
            .clarity(id)
            .is_some_and(|one| one.is_clear)
    };
    shown
        .map(|photo| photo.id)
        .take(LOOKED_AT_MAX)
        .find(is_clear)
}
