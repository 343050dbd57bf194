//! Which documents of a segment were taken at home, and which far from it.
//!
//! The homes change over time, so asking for them as periods and circles needs a pass over the index for each period.
//! This takes one pass, and a segment keeps the result for as long as the homes stay the same.

use std::sync::Arc;

use kinfolio_catalog::Position;
use parking_lot::Mutex;
use tantivy::{Result, SegmentReader};

use crate::doc_set::DocSet;
use crate::homes::{AWAY_KM, HOME_KM, Homes, km};
use crate::schema::{LAT, LON, TAKEN, TAKEN_LAST};

/// Searches with and without hidden photos can learn different homes.
const KEPT_MAX: usize = 2;

/// Where a photo is in relation to the homes of its time. A photo from a time without a home is in none of these.
#[derive(Clone, Copy)]
pub(crate) enum FromHome {
    /// Anywhere, also without a position.
    Anywhere,
    /// Within [`HOME_KM`] of a home.
    AtHome,
    /// Not within [`AWAY_KM`] of any home. That includes photos without a position.
    NotNearby,
}

/// The sets of one segment, by the homes for which they were made. The latest comes first.
#[derive(Default)]
pub(crate) struct Whereabouts(Mutex<Vec<(Arc<Homes>, [DocSet; 3])>>);

impl Whereabouts {
    /// The candidates that are at this distance from these homes.
    pub(crate) fn matches(
        &self,
        segment: &SegmentReader,
        homes: &Arc<Homes>,
        wanted: FromHome,
        candidates: DocSet,
    ) -> Result<DocSet> {
        let mut kept = self.0.lock();
        let known = kept.iter().position(|(known, _)| known == homes);
        let sets = match known {
            Some(at) => kept.remove(at).1,
            None => read(segment, homes)?,
        };
        let matches = candidates.and(&sets[wanted as usize]);
        kept.insert(0, (Arc::clone(homes), sets));
        kept.truncate(KEPT_MAX);
        Ok(matches)
    }
}

fn read(segment: &SegmentReader, homes: &Homes) -> Result<[DocSet; 3]> {
    let mut sets = [(); 3].map(|()| DocSet::empty(segment));
    let columns = segment.fast_fields();
    let [taken, taken_last] = [TAKEN, TAKEN_LAST].map(|name| columns.column_opt::<i64>(name));
    let Some((taken, taken_last)) = taken?.zip(taken_last?) else {
        return Ok(sets);
    };
    let positions = columns
        .column_opt::<f64>(LAT)?
        .zip(columns.column_opt::<f64>(LON)?);
    for document in 0..segment.max_doc() {
        let time = taken.first(document).zip(taken_last.first(document));
        let centres = time.map_or(&[][..], |(first_ms, last_ms)| {
            homes.during(first_ms, last_ms)
        });
        if centres.is_empty() {
            continue;
        }
        let position = positions.as_ref().and_then(|(lat, lon)| {
            let (lat, lon) = lat.first(document).zip(lon.first(document))?;
            Some(Position { lat, lon })
        });
        let distances = position
            .into_iter()
            .flat_map(|at| centres.iter().map(move |home| km(*home, at)));
        let nearest_km = distances.fold(f64::INFINITY, f64::min);
        sets[FromHome::Anywhere as usize].extend(&[document]);
        if nearest_km <= HOME_KM {
            sets[FromHome::AtHome as usize].extend(&[document]);
        } else if nearest_km > AWAY_KM {
            sets[FromHome::NotNearby as usize].extend(&[document]);
        }
    }
    Ok(sets)
}
