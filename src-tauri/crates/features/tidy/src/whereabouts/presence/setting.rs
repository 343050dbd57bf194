//! Weighs the evidence that a camera came along on one trip.

use std::collections::BTreeSet;
use std::ops::Range;

use kinfolio_catalog::{FileHash, Precision, WallTime};
use kinfolio_search::homes::Homes;

use super::Presence;
use super::clock::{self, Clock, Reading};
use super::habits::Habits;
use crate::devices::Device;
use crate::hashing::{HashMap, HashSet};
use crate::moments::{self, MOMENT_MS};
use crate::shot::{DAY_MS, MINUTE_MS, Shot, grouped};
use crate::whereabouts::fix::{Fix, travel_ms};
use crate::whereabouts::trips::Trip;
use crate::whereabouts::zones::has_assumed_zone;

/// Fixes of its own phone that a photo is compared with, on each side.
const COMPARED_MAX: usize = 12;

/// A photo is from the same phone as a fix if their numbers are this close.
const NEAR_FILES_MAX: u64 = 5;

/// The weights of the evidence. Each shared moment adds 1.
const BY_OWN_FIX: usize = 3_000;
const BY_FOLDER: usize = 2_000;
const BY_OFFSET: usize = 1_000;

/// A trip, with what else happened in those weeks.
pub(super) struct Setting<'a, 's> {
    number: usize,
    trip: &'a Trip<'s>,
    /// All fixes of those weeks, also of other trips.
    around: &'a [Fix<'s>],
    /// The fixes that others took during the trip.
    elsewhere: Vec<&'a Fix<'s>>,
    /// The local times of all fixes that are not its own, and of the photos in its folders, in order.
    times_elsewhere: Vec<i64>,
    times_in_folders: Vec<i64>,
    /// The instants, in Unix milliseconds, at which the travellers can hardly have been at home.
    away: Range<i64>,
    /// From when the travellers were last seen elsewhere until they were seen there again, in Unix milliseconds.
    absence: Range<i64>,
    /// The folders that people have made for it.
    folders: BTreeSet<&'s str>,
    home_offset: Option<i16>,
    habits: &'a Habits<'s>,
}

/// A photo with its best known time.
type Timed<'s> = (&'s Shot, WallTime);

/// Why a camera is taken to have come along.
#[derive(Clone, Copy)]
struct Verdict {
    clock: Clock,
    weight: usize,
}

impl<'a, 's> Setting<'a, 's> {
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
        let stayed: HashSet<_> = elsewhere.iter().map(|fix| &fix.shot.camera).collect();
        let of_travellers = || {
            let own = others().filter(|fix| {
                trip.has_camera(&fix.shot.camera) && !stayed.contains(&fix.shot.camera)
            });
            own.map(|fix| fix.unix_ms)
        };
        let left_ms = of_travellers()
            .rfind(|ms| *ms < first.unix_ms)
            .map_or(i64::MIN, |ms| ms + 3 * MOMENT_MS);
        let back_ms = of_travellers()
            .find(|ms| *ms > last.unix_ms)
            .map_or(i64::MAX, |ms| ms - 3 * MOMENT_MS);
        let mut folders = grouped(trip.fixes.iter().map(|fix| (fix.shot.folder(), ())));
        folders.retain(|folder, own| {
            let located =
                |shots: &[&Shot]| shots.iter().filter(|shot| shot.position.is_some()).count();
            habits
                .occasion(folder)
                .is_some_and(|shots| 3 * own.len() >= 2 * located(shots))
        });
        let home = homes.at(first.wall_ms()).first();
        let filed = folders
            .keys()
            .filter_map(|folder| habits.occasion(folder))
            .flatten();
        let travel_ms = |fix: &Fix<'_>| home.map_or(DAY_MS, |home| travel_ms(*home, fix.position));
        Self {
            times_elsewhere: sorted(others().map(Fix::wall_ms)),
            times_in_folders: sorted(filed.map(|shot| shot.ms())),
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

    pub(super) fn in_its_folders(&self) -> impl Iterator<Item = &'s Shot> {
        let folders = self
            .folders
            .iter()
            .filter_map(|folder| self.habits.occasion(folder));
        folders.flatten().copied()
    }

    /// Those of the photos of one model that were taken on the trip.
    pub(super) fn of_camera(
        &self,
        shots: Vec<&'s Shot>,
        zoned: &HashMap<FileHash, WallTime>,
    ) -> Vec<(FileHash, Presence)> {
        let camera = &shots[0].camera;
        let is_own = |fix: &&Fix<'_>| fix.shot.camera == *camera && !fix.shot.is_tracked;
        let own_fixes = Vec::from_iter(self.around.iter().filter(is_own));
        let mut groups = Vec::new();
        let mut unknown = Vec::new();
        for shot in shots {
            let time = zoned.get(&shot.id).copied().unwrap_or(shot.taken);
            let is_filed = self.folders.contains(shot.folder());
            match self.own_fix((shot, time), &own_fixes).filter(|_| !is_filed) {
                Some(fix) if fix.trip == Some(self.number) => {
                    let verdict = Verdict {
                        clock: Clock::Local,
                        weight: BY_OWN_FIX,
                    };
                    groups.push((verdict, vec![(shot, time)]));
                }
                Some(_) => {}
                None => unknown.push(((time.offset_minutes, is_filed), (shot, time))),
            }
        }
        let judged = grouped(unknown)
            .into_iter()
            .filter_map(|((offset, is_filed), group)| {
                Some((self.judge(&group, offset, is_filed)?, group))
            });
        groups.extend(judged);
        groups
            .iter()
            .flat_map(|(verdict, group)| self.members(*verdict, group))
            .collect()
    }

    /// The fix that tells where a photo was taken, if one is from the same phone and not only from the same model.
    fn own_fix(&self, (shot, time): Timed<'s>, fixes: &[&'a Fix<'s>]) -> Option<&'a Fix<'s>> {
        let at = fixes.partition_point(|fix| fix.wall_ms() < time.wall_ms);
        let near = &fixes[at.saturating_sub(COMPARED_MAX)..fixes.len().min(at + COMPARED_MAX)];
        let is_only_phone = !near.is_empty() && self.habits.usually_has_position(&shot.camera);
        let is_own = |fix: &&Fix<'_>| {
            let (earlier, later) = if fix.shot.ms() <= shot.ms() {
                (fix.shot, shot)
            } else {
                (shot, fix.shot)
            };
            let is_next = earlier
                .files_until(later)
                .is_some_and(|gap| gap <= NEAR_FILES_MAX);
            let is_beside = is_only_phone && fix.shot.folder() == shot.folder();
            (is_next || is_beside)
                && time
                    .offset_minutes
                    .is_none_or(|own| own == fix.offset_minutes)
        };
        let own = near.iter().copied().filter(is_own);
        own.min_by_key(|fix| fix.wall_ms().abs_diff(time.wall_ms))
    }

    /// Whether the camera of some photos came along. They have one offset, and all or none are in the trip's folders.
    fn judge(&self, group: &[Timed<'s>], offset: Option<i16>, is_filed: bool) -> Option<Verdict> {
        let shot = group[0].0;
        let is_local =
            offset.is_some_and(|own| self.trip.fixes.iter().any(|fix| fix.offset_minutes == own));
        let is_other_zone = offset.is_some() && !is_local;
        let is_phone = shot.device == Device::Phone;
        if is_other_zone
            && (is_phone && offset != self.home_offset || has_assumed_zone(shot) && !is_filed)
        {
            return None;
        }
        let near = self.trip.span().start - DAY_MS..self.trip.span().end + DAY_MS;
        let counts = |time: &&WallTime| {
            time.precision == Precision::Time && (is_filed || near.contains(&time.wall_ms))
        };
        let own = moments::of(
            group
                .iter()
                .map(|(_, time)| time)
                .filter(counts)
                .map(|time| time.wall_ms),
        );
        let camera = clock::Camera {
            moments: &own,
            offset,
            may_be_wrong: !is_phone && !is_local,
            came_along: is_filed,
        };
        if is_phone && !is_local {
            let on_home_time = self.phone_on_home_time(&camera);
            if on_home_time.is_some() || is_other_zone {
                return on_home_time;
            }
        }
        let Reading {
            clock,
            met,
            is_convincing,
            is_by_daylight,
        } = clock::compare(&camera, self.trip, self.home_offset);
        let verdict = |weight| Some(Verdict { clock, weight });
        if is_filed {
            return verdict(BY_FOLDER + met);
        }
        if is_local && self.home_offset.is_some_and(|home| offset != Some(home)) {
            return verdict(BY_OFFSET + met);
        }
        let met_elsewhere = moments::meetings(own.iter().copied(), &self.times_elsewhere);
        let met_in_folders = moments::meetings(own.iter().copied(), &self.times_in_folders);
        let met = met.max(met_in_folders);
        if is_convincing && met > met_elsewhere || is_by_daylight && met >= met_elsewhere {
            return verdict(met.max(1));
        }
        let is_likely = if met_elsewhere > met {
            false
        } else if is_other_zone {
            met > 0 && self.elsewhere.is_empty()
        } else if is_phone {
            met > met_elsewhere && 5 * met >= own.len() || is_local && self.home_offset.is_none()
        } else {
            met > met_elsewhere || self.is_usually_with_travellers(shot)
        };
        // Without evidence for another clock, no time is changed.
        is_likely.then_some(Verdict {
            clock: Clock::Local,
            weight: 0,
        })
    }

    /// A phone on the time of home has usually stayed there. It came along in flight mode if its photos are from the
    /// night at home, or from the same moments as those of the travellers.
    fn phone_on_home_time(&self, camera: &clock::Camera<'_>) -> Option<Verdict> {
        let clock = Clock::Fixed(i64::from(self.home_offset?) * MINUTE_MS);
        let camera = clock::Camera {
            may_be_wrong: true,
            ..*camera
        };
        let reading = clock::compare(&camera, self.trip, self.home_offset);
        let met_elsewhere =
            moments::meetings(camera.moments.iter().copied(), &self.times_elsewhere);
        let is_together = reading.is_convincing && reading.met >= met_elsewhere + 3;
        let is_along = is_together || reading.is_by_daylight && reading.met >= met_elsewhere;
        (reading.clock == clock && is_along).then_some(Verdict {
            clock,
            weight: reading.met.max(1),
        })
    }

    /// It is if nobody is known to have stayed behind.
    fn is_usually_with_travellers(&self, shot: &'s Shot) -> bool {
        let together = |fix: &Fix<'s>| self.habits.moments_together(&shot.camera, &fix.shot.camera);
        let with_others = self.elsewhere.iter().map(|fix| together(fix)).max();
        with_others.is_none_or(|others| self.trip.fixes.iter().any(|fix| together(fix) >= others))
    }

    /// Those photos of a camera that came along which it took on the trip, and not before or after it.
    fn members(
        &self,
        Verdict { clock, weight }: Verdict,
        group: &[Timed<'s>],
    ) -> Vec<(FileHash, Presence)> {
        let days = self.trip.days();
        let read = group.iter().map(|&(shot, time)| {
            let (unix_ms, local) = clock.read(time, self.trip);
            let day = local.wall_ms.div_euclid(DAY_MS);
            (shot, time, unix_ms, local, day)
        });
        let read = Vec::from_iter(read);
        let on_its_days = read.iter().filter(|(.., day)| days.contains(day));
        let used: HashSet<_> = on_its_days.map(|(shot, ..)| shot.folder()).collect();
        let members = read
            .iter()
            .filter_map(|&(shot, time, unix_ms, local, day)| {
                let outside = (days.start - day).max(day + 1 - days.end).max(0);
                let is_filed = self.folders.contains(shot.folder());
                let is_beside = used.contains(shot.folder());
                let has_own_folder = is_beside && self.habits.occasion(shot.folder()).is_some();
                let is_abroad = self.home_offset.is_some()
                    && time
                        .offset_minutes
                        .is_some_and(|own| Some(own) != self.home_offset);
                let is_proven = outside == 0 || has_own_folder || is_abroad && weight >= BY_OFFSET;
                // On the first or the last day of a longer trip, perhaps nobody took a photo with a position.
                let is_likely = outside == 1
                    && days.end - days.start > 1
                    && (weight >= BY_OWN_FIX || is_beside && shot.device != Device::Phone)
                    && !self.around.iter().any(|fix| fix.day() == day);
                // The first or the last photos of a camera may be from home, where its clock was right.
                let is_near =
                    |other_ms: i64| other_ms.abs_diff(unix_ms) <= MOMENT_MS.unsigned_abs();
                let is_end = [&read[0], &read[read.len() - 1]]
                    .iter()
                    .any(|end| is_near(end.2));
                let is_corrected = clock != Clock::Local
                    && local != time
                    && time.precision == Precision::Time
                    && (self.away.contains(&unix_ms) || !is_end);
                let is_alone = self.elsewhere.is_empty() && shot.device != Device::Phone;
                let presence = Presence {
                    trip: self.number,
                    // Of two trips in one zone, the nearer one gets it.
                    weight: weight.saturating_sub(30 * outside.unsigned_abs().min(30) as usize),
                    can_be_placed: is_filed
                        || is_proven && (weight > 0 || is_alone || self.home_offset.is_none()),
                    corrected: is_corrected.then_some(local),
                };
                let is_member =
                    is_filed || (is_proven || is_likely) && self.absence.contains(&unix_ms);
                is_member.then_some((shot.id, presence))
            });
        members.collect()
    }
}

fn sorted(times: impl Iterator<Item = i64>) -> Vec<i64> {
    let mut times = Vec::from_iter(times);
    times.sort_unstable();
    times
}
