//! What the rest of the library says about the dates of some photos.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use kinfolio_catalog::{Precision, WallTime};
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;

use crate::devices::Device;
use crate::folders::OCCASION_DAYS;
use crate::hashing::HashMap;
use crate::moments::{self, MOMENT_MS};
use crate::shot::{DAY_MS, Shot, during, grouped};

/// Most moments of a run that are looked for among the other photos.
const CONFIRMED_MAX: usize = 200;

/// The photos with an exact time, and the dates in the names of all folders.
pub(crate) struct Evidence<'s> {
    /// In the order of time.
    exact: Vec<&'s Shot>,
    by_folder: BTreeMap<&'s str, Vec<&'s Shot>>,
    named: HashMap<&'s str, Option<WallTime>>,
}

impl<'s> Evidence<'s> {
    pub(crate) fn of(shots: &[&'s Shot]) -> Self {
        let is_exact =
            |shot: &&Shot| shot.is_known_to(Precision::Time) && shot.device != Device::Scanner;
        let exact: Vec<_> = shots.iter().copied().filter(is_exact).collect();
        let now_ms = now_ms();
        let mut named = HashMap::default();
        for folder in shots.iter().flat_map(|shot| &shot.folders) {
            named
                .entry(folder.as_str())
                .or_insert_with(|| folder_name::date(folder, now_ms));
        }
        Self {
            by_folder: grouped(exact.iter().map(|shot| (shot.folder(), *shot))),
            exact,
            named,
        }
    }

    /// Leaves out the photos whose dates are doubted.
    pub(crate) fn retain(&mut self, is_trusted: impl Fn(&Shot) -> bool) {
        for shots in self.by_folder.values_mut().chain([&mut self.exact]) {
            shots.retain(|shot| is_trusted(shot));
        }
    }

    /// The date in the name of a folder.
    pub(crate) fn named(&self, folder: &str) -> Option<WallTime> {
        *self.named.get(folder)?
    }

    /// In the order of time. Files that came without a folder have nothing to do with each other.
    pub(crate) fn in_folder(&self, folder: &str) -> &[&'s Shot] {
        let shots = self.by_folder.get(folder).filter(|_| !folder.is_empty());
        shots.map_or(&[], Vec::as_slice)
    }

    pub(crate) fn during(&self, span: Range<i64>) -> &[&'s Shot] {
        during(&self.exact, span)
    }

    /// Whether other cameras took photos at many of the moments of a run, by its clock as it is.
    pub(crate) fn confirms(&self, run: &[&Shot]) -> bool {
        let mut own = moments::of_shots(run);
        own.truncate(CONFIRMED_MAX);
        let meets = |ms: &&i64| {
            let around = self.during(**ms - MOMENT_MS..**ms + MOMENT_MS);
            around.iter().any(|other| other.camera != run[0].camera)
        };
        let met = own.iter().filter(meets).count();
        met >= own.len().min(3) && 4 * met >= own.len()
    }

    /// Whether anything says that the dates of a run are right: other cameras, or its folder.
    pub(crate) fn supports(&self, run: &[&Shot]) -> bool {
        let first = run[0];
        let has_it =
            |span: Range<i64>| (span.start - DAY_MS..span.end + DAY_MS).contains(&first.ms());
        let mut named = first.folders.iter().filter_map(|folder| self.named(folder));
        named.any(|date| has_it(date.possible_ms()))
            || self.occasion_beside(first).is_some_and(has_it)
            || self.confirms(run)
    }

    /// The time that the other cameras in the folder of a photo cover, if that is one occasion.
    pub(crate) fn occasion_beside(&self, shot: &Shot) -> Option<Range<i64>> {
        let mut others = self
            .in_folder(shot.folder())
            .iter()
            .filter(|other| other.camera != shot.camera);
        let span = others.next()?.ms()..others.next_back()?.ms() + 1;
        (span.end - span.start <= OCCASION_DAYS * DAY_MS).then_some(span)
    }

    /// What makes the moments of a run meet those of the other cameras in its folders.
    pub(crate) fn shift_within_folders(&self, run: &[&Shot]) -> Option<i64> {
        let folders = BTreeSet::from_iter(run.iter().map(|shot| shot.folder()));
        let mut beside: Vec<_> = folders
            .into_iter()
            .flat_map(|folder| self.in_folder(folder))
            .copied()
            .collect();
        beside.sort_by_key(|shot| shot.ms());
        shift_among(run, &beside)
    }

    /// The same with all photos of a span of time.
    pub(crate) fn shift_within(&self, run: &[&Shot], span: Range<i64>) -> Option<i64> {
        shift_among(run, self.during(span))
    }
}

/// A shift of less than a day is a matter of time zones.
fn shift_among(run: &[&Shot], others: &[&Shot]) -> Option<i64> {
    let others = others.iter().filter(|other| other.camera != run[0].camera);
    let others = moments::of(others.map(|shot| shot.ms()));
    let shift_ms = moments::best_shift(&moments::of_shots(run), &others, i64::MIN..i64::MAX)?;
    let is_past = run[run.len() - 1].ms() + shift_ms <= now_ms() + DAY_MS;
    (shift_ms.abs() > DAY_MS * 2 / 3 && is_past).then_some(shift_ms)
}
