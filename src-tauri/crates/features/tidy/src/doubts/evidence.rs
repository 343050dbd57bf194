//! Answers what the rest of the library says about the dates of a run of photos: whether other cameras or the name of a
//! folder agree with them, and which shift would make them agree.
//!
//! [`doubts`](crate::doubts) asks before it doubts a date. For example, a camera's photos from just after midnight on 1
//! January look like a reset clock, but are right if a phone took photos at the same moments. [`clocks`](crate::clocks)
//! asks for the shift that corrects a doubted run.
//!
//! A *run* is a group of consecutive photos from one camera.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use kinfolio_catalog::{Precision, WallTime};
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;

use crate::camera_kinds::CameraKind;
use crate::folders::OCCASION_DAYS;
use crate::hashing::HashMap;
use crate::moments::{self, MOMENT_MS};
use crate::shot::{DAY_MS, Shot, during, grouped};

/// [`Evidence::confirms`] checks only this many of a run's first moments.
const CHECKED_MOMENTS_MAX: usize = 200;

/// The photos with an exact time, and the dates in the names of all folders.
pub(crate) struct Evidence<'s> {
    /// The photos with a time of day that is neither estimated nor from a scanner, sorted by wall time.
    exact: Vec<&'s Shot>,
    /// The photos of `exact` by their first folder.
    by_folder: BTreeMap<&'s str, Vec<&'s Shot>>,
    /// The date in each folder's name, if there is one.
    folder_dates: HashMap<&'s str, Option<WallTime>>,
}

impl<'s> Evidence<'s> {
    /// Indexes `shots`, which must be sorted by wall time.
    pub(crate) fn of(shots: &[&'s Shot]) -> Self {
        let is_exact = |shot: &&Shot| {
            shot.is_dated_to(Precision::Time) && shot.camera_kind != CameraKind::Scanner
        };
        let exact: Vec<_> = shots.iter().copied().filter(is_exact).collect();
        let now_ms = now_ms();
        let mut folder_dates = HashMap::default();
        for folder in shots.iter().flat_map(|shot| &shot.folders) {
            folder_dates
                .entry(folder.as_str())
                .or_insert_with(|| folder_name::date(folder, now_ms));
        }
        Self {
            by_folder: grouped(exact.iter().map(|shot| (shot.folder(), *shot))),
            exact,
            folder_dates,
        }
    }

    /// Keeps only the trusted photos, so that one wrong clock is not corrected to match another.
    pub(crate) fn retain(&mut self, is_trusted: impl Fn(&Shot) -> bool) {
        for shots in self.by_folder.values_mut().chain([&mut self.exact]) {
            shots.retain(|shot| is_trusted(shot));
        }
    }

    /// The date in the name of a folder.
    pub(crate) fn folder_date(&self, folder: &str) -> Option<WallTime> {
        *self.folder_dates.get(folder)?
    }

    /// The photos with an exact time in `folder`, sorted by wall time. The empty folder name gives no photos, because
    /// files that came without a folder have nothing to do with each other.
    pub(crate) fn in_folder(&self, folder: &str) -> &[&'s Shot] {
        let shots = self.by_folder.get(folder).filter(|_| !folder.is_empty());
        shots.map_or(&[], Vec::as_slice)
    }

    /// The photos with an exact time in a span of wall time.
    pub(crate) fn during(&self, span: Range<i64>) -> &[&'s Shot] {
        during(&self.exact, span)
    }

    /// Whether other cameras took photos at the same moments as `run`, without any shift. At least a quarter of the
    /// run's moments must match, and at least three, or all if the run has fewer.
    pub(crate) fn confirms(&self, run: &[&Shot]) -> bool {
        let mut run_moments = moments::from_shots(run);
        run_moments.truncate(CHECKED_MOMENTS_MAX);
        let has_match = |ms: &&i64| {
            let around = self.during(**ms - MOMENT_MS..**ms + MOMENT_MS);
            around.iter().any(|other| other.camera != run[0].camera)
        };
        let matched = run_moments.iter().filter(has_match).count();
        matched >= run_moments.len().min(3) && 4 * matched >= run_moments.len()
    }

    /// Whether anything says that the dates of `run` are right: the name of a folder of its first photo, the period of
    /// the other cameras in that photo's folder, or [`Evidence::confirms`]. `run` must not be empty.
    pub(crate) fn supports(&self, run: &[&Shot]) -> bool {
        let first = run[0];
        let covers_first =
            |span: Range<i64>| (span.start - DAY_MS..span.end + DAY_MS).contains(&first.wall_ms());
        let mut folder_dates = first
            .folders
            .iter()
            .filter_map(|folder| self.folder_date(folder));
        folder_dates.any(|date| covers_first(date.possible_ms()))
            || self.occasion_beside(first).is_some_and(covers_first)
            || self.confirms(run)
    }

    /// The span of wall time that the other cameras cover in the folder of `shot`. Returns `None` if they have fewer
    /// than two photos there, or if the span exceeds [`OCCASION_DAYS`], so that the folder is not about one occasion.
    pub(crate) fn occasion_beside(&self, shot: &Shot) -> Option<Range<i64>> {
        let mut others = self
            .in_folder(shot.folder())
            .iter()
            .filter(|other| other.camera != shot.camera);
        let span = others.next()?.wall_ms()..others.next_back()?.wall_ms() + 1;
        (span.end - span.start <= OCCASION_DAYS * DAY_MS).then_some(span)
    }

    /// The shift in milliseconds that makes the moments of `run` match those of the other cameras in its folders.
    pub(crate) fn shift_within_folders(&self, run: &[&Shot]) -> Option<i64> {
        let folders = BTreeSet::from_iter(run.iter().map(|shot| shot.folder()));
        let mut in_same_folders: Vec<_> = folders
            .into_iter()
            .flat_map(|folder| self.in_folder(folder))
            .copied()
            .collect();
        in_same_folders.sort_by_key(|shot| shot.wall_ms());
        shift_among(run, &in_same_folders)
    }

    /// Like [`Evidence::shift_within_folders`], but compares with the other cameras' photos in `span`, in any folder.
    pub(crate) fn shift_within(&self, run: &[&Shot], span: Range<i64>) -> Option<i64> {
        shift_among(run, self.during(span))
    }
}

/// The shift that makes the moments of `run` match those of the other cameras among `others`. A shift into the future
/// is rejected. So is a shift of up to 16 hours, which is a matter of time zones and left to `whereabouts`.
fn shift_among(run: &[&Shot], others: &[&Shot]) -> Option<i64> {
    let others = others.iter().filter(|other| other.camera != run[0].camera);
    let others = moments::from_times(others.map(|shot| shot.wall_ms()));
    let shift_ms = moments::best_shift(&moments::from_shots(run), &others, i64::MIN..i64::MAX)?;
    let is_past = run[run.len() - 1].wall_ms() + shift_ms <= now_ms() + DAY_MS;
    (shift_ms.abs() > DAY_MS * 2 / 3 && is_past).then_some(shift_ms)
}
