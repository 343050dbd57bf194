//! Finds trips among the fixes far from home.
//!
//! Fixes that follow each other in one area are a stay. Stays that one party can have had after each other, without
//! coming home, are a trip. So people who travel apart at the same time have a trip each.

use std::ops::Range;

use kinfolio_catalog::Precision;
use kinfolio_search::homes::{Homes, km};

use super::fix::{Fix, during};
use crate::hashing::{HashMap, HashSet};
use crate::shot::{self, DAY_MS, HOUR_MS, Shot};

/// The next photo of a stay is within this distance.
const STAY_KM: f64 = 150.0;

/// A trip goes on after this many days without a photo from it.
const PAUSE_DAYS: i64 = 3;
/// The same for a stay that is too far away for going home in between.
const FAR_PAUSE_DAYS: i64 = 6;
const FAR_KM: f64 = 400.0;

/// Photos without a position carry a trip over at most this many days.
const BRIDGED_DAYS_MAX: i64 = 21;

/// Stays without a common camera are one trip only within this distance.
const ONWARD_KM: f64 = 600.0;

pub(crate) struct Trip<'s> {
    /// At least one.
    pub(crate) fixes: Vec<Fix<'s>>,
    days: Range<i64>,
    /// The last fix of each camera.
    cameras: HashMap<&'s str, Fix<'s>>,
}

/// What tells whether people have come home.
struct Home<'a, 's> {
    homes: &'a Homes,
    fixes: Vec<Fix<'s>>,
    /// The models of which the family has more than one.
    twins: HashSet<&'s str>,
    /// The photos of cameras that have no position, in the order of their local times.
    unlocated: Vec<&'s Shot>,
}

/// Also gives the fixes the numbers of their trips.
pub(super) fn find<'s>(shots: &[&'s Shot], fixes: &mut [Fix<'s>], homes: &Homes) -> Vec<Trip<'s>> {
    let (away, at_home): (Vec<_>, _) = fixes
        .iter()
        .partition(|fix| homes.is_away(fix.wall_ms(), fix.position));
    let is_unlocated = |shot: &&Shot| {
        shot.position.is_none() && shot.is_from_camera() && shot.is_known_to(Precision::Day)
    };
    let home = Home {
        homes,
        fixes: at_home,
        twins: twins(fixes),
        unlocated: Vec::from_iter(shots.iter().copied().filter(is_unlocated)),
    };
    let mut trips = Vec::<Trip<'s>>::new();
    for stay in stays(away, &home) {
        let mut recent = trips.iter_mut().rev().take(OPEN_MAX);
        match recent.find(|trip| trip.goes_on_with(&stay, &home)) {
            Some(trip) => trip.join(stay),
            None => trips.push(stay),
        }
    }
    let mut numbers = HashMap::default();
    for (number, trip) in trips.iter_mut().enumerate() {
        for fix in &mut trip.fixes {
            fix.trip = Some(number);
            numbers.insert(fix.shot.id, number);
        }
    }
    for fix in fixes {
        fix.trip = numbers.get(&fix.shot.id).copied();
    }
    trips
}

/// Most stays or trips that are looked at for the next fix or stay.
const OPEN_MAX: usize = 16;

/// In the order of their beginnings.
fn stays<'s>(away: Vec<Fix<'s>>, home: &Home<'_, 's>) -> Vec<Trip<'s>> {
    let mut stays = Vec::<Trip<'s>>::new();
    for fix in away {
        let is_far = home.distance_km(&fix).is_some_and(|km| km > FAR_KM);
        let pause_days = if is_far { FAR_PAUSE_DAYS } else { PAUSE_DAYS };
        let goes_on = |stay: &&mut Trip<'s>| {
            let last = stay.last();
            let missing_days = fix.day() - last.day() - 1;
            km(last.position, fix.position) <= STAY_KM
                && (missing_days <= pause_days || home.pause_days(last, &fix) <= pause_days)
                && (missing_days <= 0 || !home.was_visited(stay, last, &fix))
        };
        match stays.iter_mut().rev().take(OPEN_MAX).find(goes_on) {
            Some(stay) => stay.add(fix),
            None => stays.push(Trip::new(fix)),
        }
    }
    stays
}

/// The models whose photos one person cannot have taken.
fn twins<'s>(fixes: &[Fix<'s>]) -> HashSet<&'s str> {
    let mut twins = HashSet::default();
    let mut recent = HashMap::<&str, [Fix<'s>; 2]>::default();
    for fix in fixes {
        let camera = fix.shot.camera.as_str();
        let [earlier, last] = *recent.entry(camera).or_insert([*fix; 2]);
        let is_far = km(last.position, fix.position) > FAR_KM;
        let is_back = is_far
            && fix.unix_ms - earlier.unix_ms < 30 * HOUR_MS
            && km(earlier.position, fix.position) < STAY_KM;
        if !last.can_reach(fix) || is_back {
            twins.insert(camera);
        }
        recent.insert(camera, [last, *fix]);
    }
    twins
}

impl<'s> Home<'_, 's> {
    fn distance_km(&self, fix: &Fix<'_>) -> Option<f64> {
        let homes = self.homes.at(fix.wall_ms()).iter();
        homes
            .map(|home| km(*home, fix.position))
            .min_by(f64::total_cmp)
    }

    /// The most days in a row between two fixes on which nobody took a photo there. Far from home, a photo without a
    /// position counts too, unless it has another time zone. For example, a couple uses only its other phone.
    fn pause_days(&self, last: &Fix<'s>, next: &Fix<'s>) -> i64 {
        let missing_days = next.day() - last.day() - 1;
        let is_far = |fix: &&Fix<'_>| self.distance_km(fix).is_none_or(|km| km > FAR_KM);
        if missing_days > BRIDGED_DAYS_MAX || ![last, next].iter().all(is_far) {
            return missing_days;
        }
        let offsets = [last.offset_minutes, next.offset_minutes];
        let between = shot::during(
            &self.unlocated,
            (last.day() + 1) * DAY_MS..next.day() * DAY_MS,
        )
        .iter();
        let there = between.filter(|shot| {
            shot.taken
                .offset_minutes
                .is_none_or(|own| offsets.contains(&own))
        });
        let mut days = vec![last.day()];
        days.extend(there.map(|shot| shot.day()).chain([next.day()]));
        days.windows(2)
            .map(|pair| pair[1] - pair[0] - 1)
            .max()
            .unwrap_or(0)
    }

    /// Whether a camera of a trip was at home between two fixes. Photos of those who stayed there do not count.
    fn was_visited(&self, trip: &Trip<'s>, last: &Fix<'s>, next: &Fix<'s>) -> bool {
        during(&self.fixes, last.unix_ms..next.unix_ms)
            .iter()
            .any(|home| {
                let Some(own) = trip.cameras.get(home.shot.camera.as_str()) else {
                    return false;
                };
                // The numbers of the files tell two phones of one model apart.
                let is_same_device = match (
                    own.shot.files_until(home.shot),
                    own.shot.files_until(next.shot),
                ) {
                    (to_home, Some(to_next)) => to_home.is_some_and(|to_home| to_home < to_next),
                    (Some(_), None) => true,
                    (None, None) => !self.twins.contains(home.shot.camera.as_str()),
                };
                is_same_device && last.can_reach(home) && home.can_reach(next)
            })
    }
}

impl<'s> Trip<'s> {
    fn new(fix: Fix<'s>) -> Self {
        let mut trip = Self {
            fixes: Vec::new(),
            days: fix.day()..fix.day() + 1,
            cameras: HashMap::default(),
        };
        trip.add(fix);
        trip
    }

    fn add(&mut self, fix: Fix<'s>) {
        // The local day goes back at the date line.
        self.days = self.days.start.min(fix.day())..self.days.end.max(fix.day() + 1);
        self.cameras.insert(&fix.shot.camera, fix);
        self.fixes.push(fix);
    }

    fn join(&mut self, stay: Trip<'s>) {
        let is_last = self.last().unix_ms <= stay.fixes[0].unix_ms;
        for fix in stay.fixes {
            self.add(fix);
        }
        if !is_last {
            self.fixes.sort_by_key(|fix| fix.unix_ms);
        }
    }

    /// Whether a stay that begins later belongs to it. It can lie between two stays at the same place.
    fn goes_on_with(&self, stay: &Trip<'s>, home: &Home<'_, 's>) -> bool {
        let first = &stay.fixes[0];
        let (before, after) = self.fixes.split_at(
            self.fixes
                .partition_point(|fix| fix.unix_ms <= first.unix_ms),
        );
        let Some(last) = before.last() else {
            return false;
        };
        let apart_km = km(last.position, first.position);
        let missing_days = first.day() - last.day() - 1;
        let is_home_on_way = [last, first]
            .iter()
            .any(|fix| home.distance_km(fix).is_some_and(|km| km < apart_km));
        let shares_camera = stay
            .cameras
            .keys()
            .any(|camera| self.cameras.contains_key(camera));
        let is_onward = after
            .first()
            .is_none_or(|next| stay.last().unix_ms < next.unix_ms && stay.last().can_reach(next));
        (missing_days <= PAUSE_DAYS || home.pause_days(last, first) <= PAUSE_DAYS)
            && (missing_days <= 0 || !is_home_on_way)
            && (shares_camera || apart_km <= ONWARD_KM)
            && last.can_reach(first)
            && is_onward
            && !home.was_visited(self, last, first)
    }

    pub(crate) fn last(&self) -> &Fix<'s> {
        &self.fixes[self.fixes.len() - 1]
    }

    /// In days since 1970, by the local time.
    pub(crate) fn days(&self) -> Range<i64> {
        self.days.clone()
    }

    /// Its days in local milliseconds.
    pub(crate) fn span(&self) -> Range<i64> {
        self.days.start * DAY_MS..self.days.end * DAY_MS
    }

    /// Whether a camera of this model took a fix on it.
    pub(super) fn has_camera(&self, camera: &str) -> bool {
        self.cameras.contains_key(camera)
    }
}
