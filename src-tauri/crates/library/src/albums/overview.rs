//! What an album shows of itself: its period, its area, and a cover that is worth looking at.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use kinfolio_catalog::{FileHash, Kind, PhotoFile, Precision, View, WallTime};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_pixels::preview::is_clear;
use kinfolio_stores::PreviewSize;
use kinfolio_tidy::is_clutter;

use super::{known, members, settings};
use crate::Library;

/// The records of this many photos are read for the area and the cover. They are spread over a larger album.
const SAMPLE_MAX: usize = 200;

/// The previews of this many of them are looked at.
const LOOKED_AT_MAX: usize = 24;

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
}

/// The overview of an album.
///
/// # Errors
/// The album is unknown, or the index fails.
pub async fn overview(library: &Library, name: &str) -> Result<Overview> {
    let name = known(library, name).await?;
    let all = members(library, &name).await?.all;
    let chosen = settings(library)?.get(&name).and_then(|album| album.cover);
    let core = library.core().clone();
    let read = move |view: &View| {
        let step = all.len().div_ceil(SAMPLE_MAX).max(1);
        let sample = view.photos(&Vec::from_iter(all.iter().copied().step_by(step)))?;
        let chosen = chosen
            .filter(|id| all.contains(id))
            .map(|id| view.photo(&id));
        Ok(Overview {
            count: all.len(),
            period: period(view, &all)?,
            area: area(&sample),
            cover: chosen
                .transpose()?
                .flatten()
                .or_else(|| best(&core, sample)),
        })
    };
    library.core().read(read).await
}

fn period(view: &View, photos: &[FileHash]) -> Result<Option<RangeInclusive<WallTime>>> {
    let mut days = Vec::with_capacity(photos.len());
    for id in photos {
        let day = |at: WallTime| WallTime::period(at.wall_ms, at.precision.max(Precision::Day));
        days.extend(view.date_of(id)?.map(day));
    }
    let ends = days.iter().min().zip(days.iter().max());
    Ok(ends.map(|(first, last)| *first..=*last))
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

/// What people have marked comes first, then wide photos from the middle of the album, when a trip has arrived.
fn best(core: &Core, photos: Vec<PhotoFile>) -> Option<PhotoFile> {
    let middle = photos.len() / 2;
    let mut ranked = Vec::from_iter(photos.into_iter().enumerate());
    ranked.retain(|(_, photo)| {
        photo.metadata.kind != Kind::File && !photo.archived && !is_clutter(photo.clone())
    });
    ranked.sort_by_key(|(at, photo)| {
        let metadata = &photo.metadata;
        let is_wide = (metadata.height..=2 * metadata.height).contains(&metadata.width);
        let merits = (
            photo.favorite,
            photo.rating,
            metadata.kind == Kind::Photo,
            is_wide,
        );
        (Reverse(merits), at.abs_diff(middle))
    });
    let looks_good = |photo: &PhotoFile| {
        let preview = core.stores().previews.get(&photo.id, PreviewSize::Small);
        // A preview may still be on its way to this device. A picture of one colour has no likeness.
        let is_clear = preview
            .ok()
            .flatten()
            .and_then(|preview| is_clear(&preview));
        is_clear.unwrap_or(photo.metadata.likeness.is_some())
    };
    ranked
        .into_iter()
        .map(|(_, photo)| photo)
        .take(LOOKED_AT_MAX)
        .find(looks_good)
}
