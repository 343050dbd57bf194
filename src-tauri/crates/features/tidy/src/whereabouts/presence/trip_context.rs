//! Weighs the evidence that a camera without positions came along on one trip, and decides which of its photos are from
//! that trip.
//!
//! The evidence has these weights, by which [`presence`](super) chooses between trips:
//!
//! | evidence | example | weight |
//! |---|---|---|
//! | a fix from the same phone | `IMG_0102` has no position, but `IMG_0101` is from Rome | `BY_OWN_FIX` |
//! | the folder | The camera's photos are in `Rome`, beside the phone's | `BY_FOLDER` |
//! | the UTC offset | The camera records the offset of New York, and home has another | `BY_OFFSET` |
//! | shared moments | The camera was used when the travellers took photos | 1 for each |
//! | nothing against it | Nobody is known to have stayed at home | 0 |
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use std::collections::BTreeSet;
use std::ops::Range;

use kinfolio_catalog::{FileHash, Precision, WallTime};
use kinfolio_search::homes::Homes;

use super::Presence;
use super::clock::{self, Clock, ClockFit};
use super::habits::Habits;
use crate::camera_kinds::CameraKind;
use crate::hashing::{HashMap, HashSet};
use crate::moments::{self, MOMENT_MS};
use crate::shot::{DAY_MS, MINUTE_MS, Shot, grouped};
use crate::whereabouts::fix::{Fix, travel_ms};
use crate::whereabouts::trips::Trip;
use crate::whereabouts::zones::has_assumed_zone;

/// How many fixes of the same camera model are looked at before a photo, and how many after it.
const COMPARED_MAX: usize = 12;

/// A photo is from the same phone as a fix if their file numbers differ by at most this.
const NEAR_FILES_MAX: u64 = 5;

/// A camera without positions carries a trip on for at most this many days before its first fix, or after its last.
const CARRIED_DAYS_MAX: usize = 6;

/// The weight of a neighbouring fix from the same phone. The weights are far apart, so that shared moments, which add 1
/// each, only decide between trips with the same kind of evidence.
const BY_OWN_FIX: usize = 3_000;
/// The weight of lying in one of the trip's folders.
const BY_FOLDER: usize = 2_000;
/// The weight of a recorded UTC offset that the trip has, and home has not.
const BY_OFFSET: usize = 1_000;

/// One trip, with what else happened in the weeks around it.
pub(super) struct TripContext<'a, 's> {
    /// The trip's number, as in [`Fix::trip`].
    number: usize,
    trip: &'a Trip<'s>,
    /// All fixes of those weeks, also those at home and on other trips, sorted by instant.
    around: &'a [Fix<'s>],
    /// The fixes that people who were not on this trip took between its first and its last fix.
    elsewhere: Vec<&'a Fix<'s>>,
    /// The wall times of the fixes in `around` that are not from this trip, ascending.
    times_elsewhere: Vec<i64>,
    /// The wall times of the photos in the trip's folders, ascending.
    times_in_folders: Vec<i64>,
    /// The instants at which the travellers cannot have been at home: the trip, and the shortest journeys there and
    /// back.
    away: Range<i64>,
    /// The instants at which the travellers can have been on the trip. It starts half an hour after their last fix
    /// before the trip, and ends half an hour before their first fix after it.
    absence: Range<i64>,
    /// The trip's folders: those about one occasion in which at least two thirds of the photos with a position are from
    /// this trip.
    folders: BTreeSet<&'s str>,
    /// The UTC offset at home in minutes. `None` if no home is known.
    home_offset: Option<i16>,
    habits: &'a Habits<'s>,
}

/// A photo with its capture time, after any correction by [`zones`](crate::whereabouts::zones).
type Timed<'s> = (&'s Shot, WallTime);

/// The conclusion that a camera came along: what its clock showed, and the weight of the evidence.
#[derive(Clone, Copy)]
struct Verdict {
    clock: Clock,
    weight: usize,
}

impl<'a, 's> TripContext<'a, 's> {
    /// Collects the context of the trip with this `number`. `around` has all fixes of the weeks around the trip, sorted
    /// by instant.
    pub(super) fn new(
        number: usize,
        trip: &'a Trip<'s>,
        around: &'a [Fix<'s>],
        homes: &Homes,
        habits: &'a Habits<'s>,
    ) -> Self {
        let (first, last) = (&trip.fixes[0], trip.last());
        let others = || around.iter().filter(|fix| fix.trip != Some(number));
        let elsewhere = Vec::from_iter(
            others().filter(|fix| (first.unix_ms..last.unix_ms).contains(&fix.unix_ms)),
        );
        // A model that was also used elsewhere during the trip does not tell when the travellers left or came back.
        let stayed: HashSet<_> = elsewhere.iter().map(|fix| &fix.shot.camera).collect();
        let of_travellers = || {
            let by_travellers = others().filter(|fix| {
                trip.has_camera(&fix.shot.camera) && !stayed.contains(&fix.shot.camera)
            });
            by_travellers.map(|fix| fix.unix_ms)
        };
        let left_ms = of_travellers()
            .rfind(|ms| *ms < first.unix_ms)
            .map_or(i64::MIN, |ms| ms + 3 * MOMENT_MS);
        let back_ms = of_travellers()
            .find(|ms| *ms > last.unix_ms)
            .map_or(i64::MAX, |ms| ms - 3 * MOMENT_MS);
        let mut folders = grouped(trip.fixes.iter().map(|fix| (fix.shot.folder(), ())));
        folders.retain(|folder, trip_fixes| {
            let located =
                |shots: &[&Shot]| shots.iter().filter(|shot| shot.position.is_some()).count();
            habits
                .occasion(folder)
                .is_some_and(|shots| 3 * trip_fixes.len() >= 2 * located(shots))
        });
        let home = homes.at(first.wall_ms()).first();
        let in_folders = folders
            .keys()
            .filter_map(|folder| habits.occasion(folder))
            .flatten();
        let travel_ms = |fix: &Fix<'_>| home.map_or(DAY_MS, |home| travel_ms(*home, fix.position));
        Self {
            times_elsewhere: sorted(others().map(Fix::wall_ms)),
            times_in_folders: sorted(in_folders.map(|shot| shot.wall_ms())),
            away: first.unix_ms - travel_ms(first)..last.unix_ms + travel_ms(last),
            number,
            trip,
            around,
            elsewhere,
            absence: left_ms..back_ms,
            folders: folders.into_keys().collect(),
            home_offset: home
                .and_then(|home| kinfolio_places::offset_at(home.lat, home.lon, first.unix_ms)),
            habits,
        }
    }

    /// All photos in the trip's folders.
    pub(super) fn in_its_folders(&self) -> impl Iterator<Item = &'s Shot> {
        let folders = self
            .folders
            .iter()
            .filter_map(|folder| self.habits.occasion(folder));
        folders.flatten().copied()
    }

    /// Returns those of `shots` that were taken on the trip. `shots` must be from one camera model, and not be empty.
    /// `zoned` has the local times that [`zones`](crate::whereabouts::zones) has corrected.
    pub(super) fn of_camera(
        &self,
        shots: Vec<&'s Shot>,
        zoned: &HashMap<FileHash, WallTime>,
    ) -> Vec<(FileHash, Presence)> {
        let camera = &shots[0].camera;
        let is_own = |fix: &&Fix<'_>| fix.shot.camera == *camera && !fix.shot.is_placed_by_track;
        let own_fixes = Vec::from_iter(self.around.iter().filter(is_own));
        let mut groups = Vec::new();
        let mut unknown = Vec::new();
        for shot in shots {
            let time = zoned.get(&shot.id).copied().unwrap_or(shot.taken);
            let is_in_trip_folder = self.folders.contains(shot.folder());
            match self
                .own_fix((shot, time), &own_fixes)
                .filter(|_| !is_in_trip_folder)
            {
                Some(fix) if fix.trip == Some(self.number) => {
                    let verdict = Verdict {
                        clock: Clock::Local,
                        weight: BY_OWN_FIX,
                    };
                    groups.push((verdict, vec![(shot, time)]));
                }
                // The same phone was at home or on another trip.
                Some(_) => {}
                None => unknown.push(((time.offset_minutes, is_in_trip_folder), (shot, time))),
            }
        }
        // Photos of one model with different offsets or folders may be from different cameras, so each such group gets
        // its own verdict.
        let judged =
            grouped(unknown)
                .into_iter()
                .filter_map(|((offset, is_in_trip_folder), group)| {
                    Some((self.judge(&group, offset, is_in_trip_folder)?, group))
                });
        groups.extend(judged);
        groups
            .iter()
            .flat_map(|(verdict, group)| self.members(*verdict, group))
            .collect()
    }

    /// The nearest of `fixes` that is from the same phone as the photo, and not only from the same model. Their file
    /// numbers must be close, or they must share a folder while the model usually records positions. A recorded UTC
    /// offset must agree too.
    fn own_fix(&self, (shot, time): Timed<'s>, fixes: &[&'a Fix<'s>]) -> Option<&'a Fix<'s>> {
        let at = fixes.partition_point(|fix| fix.wall_ms() < time.wall_ms);
        let near = &fixes[at.saturating_sub(COMPARED_MAX)..fixes.len().min(at + COMPARED_MAX)];
        let is_only_phone = !near.is_empty() && self.habits.usually_has_position(&shot.camera);
        let is_same_phone = |fix: &&Fix<'_>| {
            let (earlier, later) = if fix.shot.wall_ms() <= shot.wall_ms() {
                (fix.shot, shot)
            } else {
                (shot, fix.shot)
            };
            let has_close_number = earlier
                .number_gap_to(later)
                .is_some_and(|gap| gap <= NEAR_FILES_MAX);
            let is_in_same_folder = is_only_phone && fix.shot.folder() == shot.folder();
            (has_close_number || is_in_same_folder)
                && time
                    .offset_minutes
                    .is_none_or(|own| own == fix.offset_minutes)
        };
        let own = near.iter().copied().filter(is_same_phone);
        own.min_by_key(|fix| fix.wall_ms().abs_diff(time.wall_ms))
    }

    /// Decides whether the camera of `group` came along, and returns `None` if it did not. All photos of `group` record
    /// the same `offset`, and either all or none are in the trip's folders.
    fn judge(
        &self,
        group: &[Timed<'s>],
        offset: Option<i16>,
        is_in_trip_folder: bool,
    ) -> Option<Verdict> {
        let shot = group[0].0;
        let is_local = offset.is_some_and(|recorded| {
            self.trip
                .fixes
                .iter()
                .any(|fix| fix.offset_minutes == recorded)
        });
        let is_other_zone = offset.is_some() && !is_local;
        let is_phone = shot.camera_kind == CameraKind::Phone;
        // A phone in a zone that is neither the trip's nor that of home was somewhere else. So was a file with an
        // assumed zone that the photos around it did not correct to the trip's, unless it is in a trip's folder.
        if is_other_zone
            && (is_phone && offset != self.home_offset
                || has_assumed_zone(shot) && !is_in_trip_folder)
        {
            return None;
        }
        let near = self.trip.span().start - DAY_MS..self.trip.span().end + DAY_MS;
        let is_comparable = |time: &&WallTime| {
            time.precision == Precision::Time && (is_in_trip_folder || near.contains(&time.wall_ms))
        };
        let camera_moments = moments::from_times(
            group
                .iter()
                .map(|(_, time)| time)
                .filter(is_comparable)
                .map(|time| time.wall_ms),
        );
        let camera = clock::CameraFacts {
            moments: &camera_moments,
            offset,
            may_be_wrong: !is_phone && !is_local,
            is_known_on_trip: is_in_trip_folder,
        };
        if is_phone && !is_local {
            let on_home_time = self.phone_on_home_time(&camera);
            // A phone that records the offset of home came along only if it was in flight mode.
            if on_home_time.is_some() || is_other_zone {
                return on_home_time;
            }
        }
        let ClockFit {
            clock,
            matched,
            is_convincing,
            avoids_night,
        } = clock::best_fit(&camera, self.trip, self.home_offset);
        let verdict = |weight| Some(Verdict { clock, weight });
        if is_in_trip_folder {
            return verdict(BY_FOLDER + matched);
        }
        if is_local && self.home_offset.is_some_and(|home| offset != Some(home)) {
            return verdict(BY_OFFSET + matched);
        }
        let matched_elsewhere =
            moments::count_matches(camera_moments.iter().copied(), &self.times_elsewhere);
        let matched_in_folders =
            moments::count_matches(camera_moments.iter().copied(), &self.times_in_folders);
        let matched = matched.max(matched_in_folders);
        if is_convincing && matched > matched_elsewhere
            || avoids_night && matched >= matched_elsewhere
        {
            return verdict(matched.max(1));
        }
        // No strong evidence is left, so decide whether the trip is at least plausible. A phone needs more evidence
        // than another camera, because its owner may have stayed at home.
        let is_likely = if matched_elsewhere > matched {
            false
        } else if is_other_zone {
            matched > 0 && self.elsewhere.is_empty()
        } else if is_phone {
            matched > matched_elsewhere && 5 * matched >= camera_moments.len()
                || is_local && self.home_offset.is_none()
        } else {
            matched > matched_elsewhere || self.is_usually_with_travellers(shot)
        };
        // Without evidence for another clock, no time is changed.
        is_likely.then_some(Verdict {
            clock: Clock::Local,
            weight: 0,
        })
    }

    /// Decides whether a phone came along in flight mode, so that its clock stayed on the time of home. Usually such a
    /// phone has simply stayed at home. It came along if its photos would be from the night at home, or clearly match
    /// the travellers' moments.
    fn phone_on_home_time(&self, camera: &clock::CameraFacts<'_>) -> Option<Verdict> {
        let clock = Clock::Fixed(i64::from(self.home_offset?) * MINUTE_MS);
        let camera = clock::CameraFacts {
            may_be_wrong: true,
            ..*camera
        };
        let fit = clock::best_fit(&camera, self.trip, self.home_offset);
        let matched_elsewhere =
            moments::count_matches(camera.moments.iter().copied(), &self.times_elsewhere);
        let is_together = fit.is_convincing && fit.matched >= matched_elsewhere + 3;
        let is_along = is_together || fit.avoids_night && fit.matched >= matched_elsewhere;
        (fit.clock == clock && is_along).then_some(Verdict {
            clock,
            weight: fit.matched.max(1),
        })
    }

    /// Whether the camera of `shot` is used together with a traveller's camera at least as often as with any camera
    /// that was elsewhere. It is true if nobody is known to have been elsewhere.
    fn is_usually_with_travellers(&self, shot: &'s Shot) -> bool {
        let together = |fix: &Fix<'s>| self.habits.moments_together(&shot.camera, &fix.shot.camera);
        let with_others = self.elsewhere.iter().map(|fix| together(fix)).max();
        with_others.is_none_or(|others| self.trip.fixes.iter().any(|fix| together(fix) >= others))
    }

    /// For a camera that came along, returns the photos of `group` that it took on the trip, and not before or after
    /// it.
    fn members(
        &self,
        Verdict { clock, weight }: Verdict,
        group: &[Timed<'s>],
    ) -> Vec<(FileHash, Presence)> {
        let days = self.trip.days();
        let interpreted = group.iter().map(|&(shot, time)| {
            let (unix_ms, local) = clock.interpret(time, self.trip);
            let day = local.wall_ms.div_euclid(DAY_MS);
            (shot, time, unix_ms, local, day)
        });
        let interpreted = Vec::from_iter(interpreted);
        let during_trip = interpreted.iter().filter(|(.., day)| days.contains(day));
        let folders_during_trip: HashSet<_> = during_trip.map(|(shot, ..)| shot.folder()).collect();
        let carried = if weight > 0 {
            self.days_carried_by(interpreted.iter().map(|(.., day)| *day))
        } else {
            days.clone()
        };
        let members = interpreted
            .iter()
            .filter_map(|&(shot, time, unix_ms, local, day)| {
                // By how many days the photo lies before or after the trip's days. It is 0 during the trip.
                let days_outside = (days.start - day).max(day + 1 - days.end).max(0);
                let is_in_trip_folder = self.folders.contains(shot.folder());
                let is_in_used_folder = folders_during_trip.contains(shot.folder());
                let has_own_folder =
                    is_in_used_folder && self.habits.occasion(shot.folder()).is_some();
                let is_abroad = self.home_offset.is_some()
                    && time
                        .offset_minutes
                        .is_some_and(|recorded| Some(recorded) != self.home_offset);
                let is_proven =
                    days_outside == 0 || has_own_folder || is_abroad && weight >= BY_OFFSET;
                // On the first or the last day of a longer trip, perhaps nobody took a photo with a position.
                let is_likely = days_outside == 1
                    && days.end - days.start > 1
                    && (weight >= BY_OWN_FIX
                        || is_in_used_folder && shot.camera_kind != CameraKind::Phone)
                    && !self.around.iter().any(|fix| fix.day() == day);
                // The group's first and last moment may be from home, where the clock was right. So they are corrected
                // only if the travellers were certainly away.
                let is_near =
                    |other_ms: i64| other_ms.abs_diff(unix_ms) <= MOMENT_MS.unsigned_abs();
                let is_first_or_last_moment =
                    [&interpreted[0], &interpreted[interpreted.len() - 1]]
                        .iter()
                        .any(|end| is_near(end.2));
                let is_corrected = clock != Clock::Local
                    && local != time
                    && time.precision == Precision::Time
                    && (self.away.contains(&unix_ms) || !is_first_or_last_moment);
                let is_alone = self.elsewhere.is_empty() && shot.camera_kind != CameraKind::Phone;
                let presence = Presence {
                    trip: self.number,
                    // The weight falls with each day outside the trip, so the nearer of two trips in one zone wins.
                    weight: weight
                        .saturating_sub(30 * days_outside.unsigned_abs().min(30) as usize),
                    can_be_placed: is_in_trip_folder
                        || is_proven && (weight > 0 || is_alone || self.home_offset.is_none()),
                    corrected: is_corrected.then_some(local),
                };
                let is_member = is_in_trip_folder
                    || (is_proven || is_likely || carried.contains(&day))
                        && self.absence.contains(&unix_ms);
                is_member.then_some((shot.id, presence))
            });
        members.collect()
    }

    /// The trip's days, and the days before and after them on which a camera that came along was used as on the trip.
    /// `photo_days` has the day of each of its photos.
    ///
    /// For example, the phone with GPS stays in the bag on the last two days, while the other phone goes on taking
    /// photos. A day without photos ends that, and so does a traveller's fix. A camera that goes on for a week, or for
    /// longer than the trip's fixes last, is in daily use anyway and tells nothing.
    fn days_carried_by(&self, photo_days: impl Iterator<Item = i64>) -> Range<i64> {
        let days = self.trip.days();
        let counts = grouped(photo_days.map(|day| (day, ())));
        let on_trip = Vec::from_iter(counts.range(days.clone()).map(|(_, photos)| photos.len()));
        if on_trip.len() < 2 {
            return days;
        }
        let total: usize = on_trip.iter().sum();
        // People take fewer photos at home, so a day needs a third of the camera's average on the trip.
        let is_as_on_trip = |day: &i64| {
            let count = counts.get(day).map_or(0, Vec::len);
            let is_elsewhere =
                |fix: &Fix<'_>| fix.day() == *day && self.trip.has_camera(&fix.shot.camera);
            3 * count * on_trip.len() >= total && !self.around.iter().any(is_elsewhere)
        };
        let most = CARRIED_DAYS_MAX.min(on_trip.len());
        let carried = |from: i64, step: i64| {
            let mut further = (0..=most as i64).map(|count| (count, from + count * step));
            further
                .find(|(_, day)| !is_as_on_trip(day))
                .map_or(0, |(count, _)| count)
        };
        days.start - carried(days.start - 1, -1)..days.end + carried(days.end, 1)
    }
}

fn sorted(times: impl Iterator<Item = i64>) -> Vec<i64> {
    let mut times = Vec::from_iter(times);
    times.sort_unstable();
    times
}
