//! Which photos without a position were taken on a trip, and what their camera's clock showed there.
//!
//! A phone that usually records positions was where those say. For any other camera the evidence is, from strong to
//! weak: its offset from UTC, the folder of its photos, the moments that it shares with the travellers or with those at
//! home, the hours of its photos, and with whose phone it is usually used.

mod clock;
mod habits;
mod setting;

use kinfolio_catalog::{FileHash, Precision, TakenSource, WallTime};
use kinfolio_search::homes::Homes;

use super::fix::{self, Fix};
use super::trips::Trip;
use crate::hashing::HashMap;
use crate::shot::{DAY_MS, HOUR_MS, Shot, during, grouped};
use habits::Habits;
use setting::Setting;

/// A trip can have begun this long before its first fix, and have ended this long after its last one.
const MARGIN_MS: i64 = 14 * DAY_MS;

/// A photo without a camera was taken with the travellers if one of theirs is this close.
const BESIDE_MS: u64 = 6 * HOUR_MS.unsigned_abs();

/// A photo on a trip.
pub(super) struct Presence {
    pub(super) trip: usize,
    /// How much speaks for this trip; 0 if only nothing speaks against it.
    weight: usize,
    /// Whether it is safe to tell its place from that of the travellers.
    pub(super) can_be_placed: bool,
    /// Its local time, if its file has another one.
    pub(super) corrected: Option<WallTime>,
}

impl Presence {
    pub(super) fn is_sure(&self) -> bool {
        self.weight > 0
    }
}

/// `zoned` has the local times of files that record no zone.
pub(super) fn on_trips<'s>(
    shots: &[&'s Shot],
    fixes: &[Fix<'s>],
    trips: &[Trip<'s>],
    homes: &Homes,
    zoned: &HashMap<FileHash, WallTime>,
) -> HashMap<FileHash, Presence> {
    let habits = Habits::of(shots);
    let is_open = |shot: &&Shot| shot.position.is_none() && shot.is_from_camera();
    let open = Vec::from_iter(shots.iter().copied().filter(is_open));
    let mut along = HashMap::<FileHash, Presence>::default();
    for (number, trip) in trips.iter().enumerate() {
        let span = trip.span().start - MARGIN_MS..trip.span().end + MARGIN_MS;
        let setting = Setting::new(
            number,
            trip,
            fix::during(fixes, span.clone()),
            homes,
            &habits,
        );
        let is_dated = |shot: &&Shot| shot.is_known_to(Precision::Day);
        let dated = during(&open, span).iter().copied().filter(is_dated);
        let others = setting
            .in_its_folders()
            .filter(|shot| is_open(shot) && !is_dated(shot));
        let cameras = grouped(dated.chain(others).map(|shot| (&shot.camera, shot)));
        for (id, found) in cameras
            .into_values()
            .flat_map(|own| setting.of_camera(own, zoned))
        {
            match along.get_mut(&id) {
                Some(known) if known.weight > found.weight => {}
                Some(known) if known.weight == found.weight => {
                    (known.weight, known.can_be_placed, known.corrected) = (0, false, None);
                }
                _ => drop(along.insert(id, found)),
            }
        }
    }
    let unnamed = shots.iter().filter(|shot| is_without_camera(shot));
    along.extend(unnamed.filter_map(|shot| Some((shot.id, beside_travellers(shot, fixes)?))));
    along
}

/// Whether a photo has its capture time, but has lost its camera and position, as in a shared album.
fn is_without_camera(shot: &Shot) -> bool {
    shot.position.is_none()
        && !shot.is_from_camera()
        && shot.is_known_to(Precision::Time)
        && matches!(
            shot.source,
            Some(TakenSource::ExifOriginal | TakenSource::Xmp)
        )
        && !shot.is_marked_as_screenshot
}

/// The trip of all fixes from the hours around such a photo. If somebody took a photo elsewhere then, it may be theirs.
fn beside_travellers(shot: &Shot, fixes: &[Fix<'_>]) -> Option<Presence> {
    let around = fix::during(fixes, shot.ms() - DAY_MS..shot.ms() + DAY_MS).iter();
    let mut near =
        around.filter(|fix| fix.is_exact() && fix.wall_ms().abs_diff(shot.ms()) <= BESIDE_MS);
    let trip = near.next()?.trip?;
    near.all(|fix| fix.trip == Some(trip)).then_some(Presence {
        trip,
        weight: 0,
        can_be_placed: false,
        corrected: None,
    })
}
