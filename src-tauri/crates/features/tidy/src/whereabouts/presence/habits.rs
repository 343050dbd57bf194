//! Statistics about how the family uses its cameras and folders, counted once over the whole library.
//!
//! [`trip_context`](super::trip_context) uses them as evidence for who was on a trip. For example, if the Canon is
//! usually used at the same moments as the mother's phone, it probably travelled with her. And the photos in a folder
//! `Crete` that spans two weeks are probably all from one trip.
//!
//! A *moment* is a group of photos that were taken in quick succession.

use std::collections::BTreeMap;

use kinfolio_catalog::Precision;
use kinfolio_formats::folder_name;

use crate::hashing::HashMap;
use crate::moments::MOMENT_MS;
use crate::shot::{Shot, grouped};

/// A folder whose photos span more days than this is not the folder of one trip.
const TRIP_DAYS_MAX: i64 = 35;

pub(super) struct Habits<'s> {
    /// For each pair of camera models, in alphabetical order: how often a photo of one directly follows a photo of the
    /// other within [`MOMENT_MS`].
    together: HashMap<(&'s str, &'s str), usize>,
    /// For each camera model: the number of its photos without a position, and the number with a position.
    located: HashMap<&'s str, [usize; 2]>,
    /// The photos of each folder that is about one occasion. Such a folder spans at most [`TRIP_DAYS_MAX`] days, and it
    /// or one of the two folders above it has a meaningful name.
    occasions: BTreeMap<&'s str, Vec<&'s Shot>>,
}

impl<'s> Habits<'s> {
    /// Counts `shots`, which must be sorted by wall time.
    pub(super) fn of(shots: &[&'s Shot]) -> Self {
        let mut together = HashMap::default();
        for pair in shots.windows(2) {
            let [one, other] = [pair[0], pair[1]].map(|shot| shot.camera.as_str());
            if one != other && pair[1].wall_ms() - pair[0].wall_ms() <= MOMENT_MS {
                *together
                    .entry((one.min(other), one.max(other)))
                    .or_default() += 1;
            }
        }
        let mut located = HashMap::<_, [usize; 2]>::default();
        for shot in shots {
            located.entry(shot.camera.as_str()).or_default()
                [usize::from(shot.position.is_some())] += 1;
        }
        let mut occasions = grouped(shots.iter().map(|shot| (shot.folder(), *shot)));
        occasions.retain(|folder, shots| {
            let mut days = shots
                .iter()
                .filter(|shot| shot.is_dated_to(Precision::Day))
                .map(|shot| shot.day());
            let first = days.next();
            let is_short = first
                .zip(days.next_back())
                .is_none_or(|(first, last)| last - first <= TRIP_DAYS_MAX);
            is_short && folder.rsplit('/').take(3).any(folder_name::is_meaningful)
        });
        Self {
            together,
            located,
            occasions,
        }
    }

    /// How often two camera models were used at the same moment.
    pub(super) fn moments_together(&self, one: &'s str, other: &'s str) -> usize {
        self.together
            .get(&(one.min(other), one.max(other)))
            .copied()
            .unwrap_or(0)
    }

    /// Whether at least 80 % of a model's photos have a position. If not, its photos without a position may be from a
    /// second phone of that model, whose GPS is off.
    pub(super) fn usually_has_position(&self, camera: &str) -> bool {
        self.located
            .get(camera)
            .is_some_and(|[without, with]| *with >= 4 * without)
    }

    /// The photos in `folder`, if the folder is about one occasion.
    pub(super) fn occasion(&self, folder: &str) -> Option<&[&'s Shot]> {
        self.occasions.get(folder).map(Vec::as_slice)
    }
}
