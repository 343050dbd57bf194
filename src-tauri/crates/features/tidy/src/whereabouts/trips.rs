//! Groups the fixes far from home into trips, in two steps.
//!
//! Fixes that follow each other in one area form a *stay*, such as four days in Florence. Stays that the same people
//! can have made one after the other, without coming home, form a trip: Florence and then Rome. If one parent is in
//! Rome while the other is in New York, nobody can have been in both places, so each parent gets a trip.
//!
//! A stay has the type [`Trip`] too.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use std::ops::Range;

use kinfolio_catalog::{FileHash, Precision};
use kinfolio_search::homes::{AWAY_KM, Homes, km};

use super::fix::{Fix, during};
use crate::hashing::{HashMap, HashSet};
use crate::shot::{self, DAY_MS, HOUR_MS, Shot};

/// A fix continues a stay only within this distance of the stay's last fix.
const STAY_KM: f64 = 150.0;

/// A stay or a trip continues after at most this many days in a row without a photo.
const PAUSE_DAYS: i64 = 3;
/// Replaces [`PAUSE_DAYS`] within a stay that is more than [`FAR_KM`] from home.
const FAR_PAUSE_DAYS: i64 = 6;
/// Beyond this distance, people are unlikely to go home and come back within a few days.
const FAR_KM: f64 = 400.0;

/// Photos without a position can bridge a gap of at most this many days between two fixes.
const BRIDGED_DAYS_MAX: i64 = 21;

/// Within this distance, a stay can continue a trip without sharing a camera with it.
const ONWARD_KM: f64 = 600.0;

/// A fix that is not quite [`AWAY_KM`] from home is away too if a fix within this distance is. Otherwise a walk around
/// a lake 60 km from home would lose the photos from the nearer shore.
const EDGE_KM: f64 = 15.0;

/// The fixes of one journey, or of one stay.
pub(crate) struct Trip<'s> {
    /// At least one, sorted by instant.
    pub(crate) fixes: Vec<Fix<'s>>,
    days: Range<i64>,
    /// The last fix of each camera.
    cameras: HashMap<&'s str, Fix<'s>>,
}

/// The evidence for whether the travellers came home between two fixes.
struct HomeEvidence<'a, 's> {
    homes: &'a Homes,
    /// The fixes at home, sorted by instant.
    fixes: Vec<Fix<'s>>,
    /// The camera models of which the family has more than one.
    duplicate_models: HashSet<&'s str>,
    /// The dated photos from cameras that have no position, sorted by wall time.
    unlocated: Vec<&'s Shot>,
}

/// Finds all trips, and sets [`Fix::trip`] in `fixes`. `shots` must be sorted by wall time, and `fixes` by instant.
pub(super) fn find<'s>(shots: &[&'s Shot], fixes: &mut [Fix<'s>], homes: &Homes) -> Vec<Trip<'s>> {
    assert!(
        fixes.is_sorted_by_key(|fix| fix.unix_ms),
        "stays are built from fixes in the order of their instants"
    );
    let mut at_edge = at_edge_of_trips(fixes.iter(), homes);
    at_edge.extend(at_edge_of_trips(fixes.iter().rev(), homes));
    let (away, at_home): (Vec<_>, _) = fixes.iter().partition(|fix| {
        homes.is_away(fix.wall_ms(), fix.position) || at_edge.contains(&fix.shot.id)
    });
    let is_unlocated = |shot: &&Shot| {
        shot.position.is_none() && shot.is_from_camera() && shot.is_dated_to(Precision::Day)
    };
    let home = HomeEvidence {
        homes,
        fixes: at_home,
        duplicate_models: duplicate_models(fixes),
        unlocated: Vec::from_iter(shots.iter().copied().filter(is_unlocated)),
    };
    let parts = joined(stays(away, &home), |trip, stay| {
        trip.continues_with(stay, &home)
    });
    // Only a later stay may show that two parts have the same travellers: one phone is used in Lisbon, the other in
    // Athens, and then both on Crete.
    let mut trips = joined(parts, |trip, part| {
        trip.continues_with(part, &home) && !home.shows_apart(trip, part)
    });
    let mut numbers = HashMap::default();
    for (number, trip) in trips.iter_mut().enumerate() {
        assert!(
            trip.fixes.is_sorted_by_key(|fix| fix.unix_ms),
            "a trip's fixes are found by binary search"
        );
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

/// A fix or a stay can continue only one of this many latest stays or trips, which keeps the search linear.
const RECENT_MAX: usize = 16;

/// The fixes that are not far enough from home for a trip, but follow a fix within [`EDGE_KM`] that is. Such a visit
/// ends with a day without photos there, or when its camera is used elsewhere. `fixes` are in the order of time, or in
/// the reverse order.
fn at_edge_of_trips<'l, 's: 'l>(
    fixes: impl Iterator<Item = &'l Fix<'s>>,
    homes: &Homes,
) -> HashSet<FileHash> {
    let mut found = HashSet::default();
    // The latest fix of the visit that is away by itself, and its latest fix of all.
    let mut visit: Option<(&Fix<'s>, &Fix<'s>)> = None;
    for fix in fixes {
        let home_km = home_distance_km(homes, fix).unwrap_or(f64::INFINITY);
        if home_km > AWAY_KM && home_km <= AWAY_KM + EDGE_KM {
            visit = Some((fix, fix));
        } else if let Some((away, last)) = visit {
            if km(away.position, fix.position) <= EDGE_KM && fix.day().abs_diff(last.day()) <= 1 {
                found.insert(fix.shot.id);
                visit = Some((away, fix));
            } else if fix.shot.camera == last.shot.camera {
                visit = None;
            }
        }
    }
    found
}

/// The distance from a fix to the nearest home of that time. `None` if no home is known.
fn home_distance_km(homes: &Homes, fix: &Fix<'_>) -> Option<f64> {
    let homes = homes.at(fix.wall_ms()).iter();
    homes
        .map(|home| km(*home, fix.position))
        .min_by(f64::total_cmp)
}

/// Joins each of `parts` to the latest earlier one that it `continues`. They are in the order of their first fixes.
fn joined<'s>(
    parts: Vec<Trip<'s>>,
    continues: impl Fn(&Trip<'s>, &Trip<'s>) -> bool,
) -> Vec<Trip<'s>> {
    let mut trips = Vec::<Trip<'s>>::new();
    for part in parts {
        let mut recent = trips.iter_mut().rev().take(RECENT_MAX);
        match recent.find(|trip| continues(trip, &part)) {
            Some(trip) => trip.join(part),
            None => trips.push(part),
        }
    }
    trips
}

/// Groups the fixes away from home into stays, which are returned in the order of their first fixes.
fn stays<'s>(away: Vec<Fix<'s>>, home: &HomeEvidence<'_, 's>) -> Vec<Trip<'s>> {
    let mut stays = Vec::<Trip<'s>>::new();
    for fix in away {
        let is_far = home.distance_km(&fix).is_some_and(|km| km > FAR_KM);
        let pause_days = if is_far { FAR_PAUSE_DAYS } else { PAUSE_DAYS };
        let continues = |stay: &&mut Trip<'s>| {
            let last = stay.last();
            let missing_days = fix.day() - last.day() - 1;
            km(last.position, fix.position) <= STAY_KM
                && (missing_days <= pause_days || home.pause_days(last, &fix) <= pause_days)
                && (missing_days <= 0 || !home.was_visited(stay, last, &fix))
        };
        match stays.iter_mut().rev().take(RECENT_MAX).find(continues) {
            Some(stay) => stay.add(fix),
            None => stays.push(Trip::new(fix)),
        }
    }
    stays
}

/// Finds the camera models of which the family must have several, because one person cannot have taken all their
/// photos. Either a fix cannot be reached from the previous fix, or the model jumps far away and back within 30 hours.
fn duplicate_models<'s>(fixes: &[Fix<'s>]) -> HashSet<&'s str> {
    let mut duplicate_models = HashSet::default();
    let mut recent = HashMap::<&str, [Fix<'s>; 2]>::default();
    for fix in fixes {
        let camera = fix.shot.camera.as_str();
        let [earlier, last] = *recent.entry(camera).or_insert([*fix; 2]);
        let is_far = km(last.position, fix.position) > FAR_KM;
        let is_back = is_far
            && fix.unix_ms - earlier.unix_ms < 30 * HOUR_MS
            && km(earlier.position, fix.position) < STAY_KM;
        if !last.can_reach(fix) || is_back {
            duplicate_models.insert(camera);
        }
        recent.insert(camera, [last, *fix]);
    }
    duplicate_models
}

impl<'s> HomeEvidence<'_, 's> {
    fn distance_km(&self, fix: &Fix<'_>) -> Option<f64> {
        home_distance_km(self.homes, fix)
    }

    /// Whether a camera of either trip took a photo at home during the other trip, so that other people made them.
    fn shows_apart(&self, one: &Trip<'s>, other: &Trip<'s>) -> bool {
        [(one, other), (other, one)].iter().any(|(away, stayed)| {
            let at_home = during(&self.fixes, away.fixes[0].unix_ms..away.last().unix_ms);
            at_home
                .iter()
                .any(|fix| stayed.has_camera(&fix.shot.camera))
        })
    }

    /// The most days in a row without a photo between the fixes `last` and `next`.
    ///
    /// Far from home, photos without a position count too, unless they record another UTC offset. For example, a couple
    /// in New York uses only the phone without GPS for nine days, and the trip goes on.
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
        let in_same_zone = between.filter(|shot| {
            shot.taken
                .offset_minutes
                .is_none_or(|offset| offsets.contains(&offset))
        });
        let mut days = vec![last.day()];
        days.extend(in_same_zone.map(|shot| shot.day()).chain([next.day()]));
        days.windows(2)
            .map(|pair| pair[1] - pair[0] - 1)
            .max()
            .unwrap_or(0)
    }

    /// Whether a camera of `trip` took a photo at home between the fixes `last` and `next`. The photos of people who
    /// stayed at home do not count.
    fn was_visited(&self, trip: &Trip<'s>, last: &Fix<'s>, next: &Fix<'s>) -> bool {
        during(&self.fixes, last.unix_ms..next.unix_ms)
            .iter()
            .any(|at_home| {
                let Some(on_trip) = trip.cameras.get(at_home.shot.camera.as_str()) else {
                    return false;
                };
                // File numbers tell two phones of one model apart: the photo at home must be numbered after the trip's
                // photo, and before `next`. Without comparable numbers, it is the same phone unless the family has
                // several of that model.
                let is_same_device = match (
                    on_trip.shot.number_gap_to(at_home.shot),
                    on_trip.shot.number_gap_to(next.shot),
                ) {
                    (to_home, Some(to_next)) => to_home.is_some_and(|to_home| to_home < to_next),
                    (Some(_), None) => true,
                    (None, None) => !self.duplicate_models.contains(at_home.shot.camera.as_str()),
                };
                is_same_device && last.can_reach(at_home) && at_home.can_reach(next)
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

    /// Adds the fixes of `stay`, and keeps all fixes sorted by instant.
    fn join(&mut self, stay: Trip<'s>) {
        let is_last = self.last().unix_ms <= stay.fixes[0].unix_ms;
        for fix in stay.fixes {
            self.add(fix);
        }
        if !is_last {
            self.fixes.sort_by_key(|fix| fix.unix_ms);
        }
    }

    /// Whether `stay`, which begins after this trip's first fix, is part of this trip. The stay can also lie between
    /// two of the trip's fixes, as an excursion from a hotel does.
    fn continues_with(&self, stay: &Trip<'s>, home: &HomeEvidence<'_, 's>) -> bool {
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
        // If home is nearer than the next stay, people probably spent the days without photos at home.
        let is_home_on_way = [last, first]
            .iter()
            .any(|fix| home.distance_km(fix).is_some_and(|km| km < apart_km));
        let shares_camera = stay
            .cameras
            .keys()
            .any(|camera| self.cameras.contains_key(camera));
        // An inland flight in Japan leads on, whichever phone is used after it. Two people from Zurich hardly make
        // separate journeys there, of which one begins just as the other ends.
        let is_onward_flight = || {
            let is_nearer_than_home = |fix| home.distance_km(fix).is_some_and(|km| km > apart_km);
            is_nearer_than_home(last) && is_nearer_than_home(first) && !home.shows_apart(self, stay)
        };
        // After an excursion, the travellers must be able to reach the trip's next fix in time.
        let can_return = after
            .first()
            .is_none_or(|next| stay.last().unix_ms < next.unix_ms && stay.last().can_reach(next));
        (missing_days <= PAUSE_DAYS || home.pause_days(last, first) <= PAUSE_DAYS)
            && (missing_days <= 0 || !is_home_on_way)
            && (shares_camera || apart_km <= ONWARD_KM || is_onward_flight())
            && last.can_reach(first)
            && can_return
            && !home.was_visited(self, last, first)
    }

    pub(crate) fn last(&self) -> &Fix<'s> {
        &self.fixes[self.fixes.len() - 1]
    }

    /// The days from its first to its last fix, in days since 1970 by the local time.
    pub(crate) fn days(&self) -> Range<i64> {
        self.days.clone()
    }

    /// [`Trip::days`] as a span of wall time in milliseconds.
    pub(crate) fn span(&self) -> Range<i64> {
        self.days.start * DAY_MS..self.days.end * DAY_MS
    }

    /// Whether a camera of this model took one of its fixes.
    pub(super) fn has_camera(&self, camera: &str) -> bool {
        self.cameras.contains_key(camera)
    }
}
