//! How the family uses its cameras and its folders, from the whole library.

use std::collections::BTreeMap;

use kinfolio_catalog::Precision;
use kinfolio_formats::folder_name;

use crate::hashing::HashMap;
use crate::moments::MOMENT_MS;
use crate::shot::{Shot, grouped};

/// The folder of one trip has photos from at most this many days.
const TRIP_DAYS_MAX: i64 = 35;

pub(super) struct Habits<'s> {
    /// How often photos of two models were taken at the same moment.
    together: HashMap<(&'s str, &'s str), usize>,
    /// For each model, its photos without a position and those with one.
    located: HashMap<&'s str, [usize; 2]>,
    /// The folders that somebody has named and that have the photos of a few weeks.
    occasions: BTreeMap<&'s str, Vec<&'s Shot>>,
}

impl<'s> Habits<'s> {
    pub(super) fn of(shots: &[&'s Shot]) -> Self {
        let mut together = HashMap::default();
        for pair in shots.windows(2) {
            let [one, other] = [pair[0], pair[1]].map(|shot| shot.camera.as_str());
            if one != other && pair[1].ms() - pair[0].ms() <= MOMENT_MS {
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
                .filter(|shot| shot.is_known_to(Precision::Day))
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

    pub(super) fn moments_together(&self, one: &'s str, other: &'s str) -> usize {
        self.together
            .get(&(one.min(other), one.max(other)))
            .copied()
            .unwrap_or(0)
    }

    /// If it does not, its photos without a position may be from a second phone of that model.
    pub(super) fn usually_has_position(&self, camera: &str) -> bool {
        self.located
            .get(camera)
            .is_some_and(|[without, with]| *with >= 4 * without)
    }

    /// The photos in a folder, if that is the one of an occasion.
    pub(super) fn occasion(&self, folder: &str) -> Option<&[&'s Shot]> {
        self.occasions.get(folder).map(Vec::as_slice)
    }
}
