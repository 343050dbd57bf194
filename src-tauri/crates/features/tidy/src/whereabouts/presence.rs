//! Decides which photos without a position were taken on a trip, and what their camera's clock showed there.
//!
//! The date alone does not tell. While one parent is in Rome, the other takes photos at home with a camera without GPS,
//! and these must get neither the album nor the places of Rome.
//!
//! A phone that usually records positions was where its neighbouring fixes are. For any other camera the evidence is,
//! from strong to weak: the folder of its photos, its UTC offset, the moments that it shares with the travellers or
//! with those at home, the hours of its photos, and the phone with which it is usually used. [`trip_context`] weighs
//! this evidence for one trip. This module tries all trips, and keeps the best trip for each photo.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

mod clock;
mod habits;
mod trip_context;

use kinfolio_catalog::{FileHash, Precision, TakenSource, WallTime};
use kinfolio_search::homes::Homes;

use super::fix::{self, Fix};
use super::trips::Trip;
use crate::hashing::HashMap;
use crate::shot::{DAY_MS, HOUR_MS, Shot, during, grouped};
use habits::Habits;
use trip_context::TripContext;

/// A trip can have begun this long before its first fix, and have ended this long after its last one.
const MARGIN_MS: i64 = 14 * DAY_MS;

/// A photo that names no camera is compared with the fixes within this time.
const NO_CAMERA_WITHIN_MS: u64 = 6 * HOUR_MS.unsigned_abs();

/// The conclusion that a photo without a position was taken on a trip.
pub(super) struct Presence {
    /// The number of the trip.
    pub(super) trip: usize,
    /// The strength of the evidence, for choosing between trips. It is 0 if the trip is merely plausible.
    weight: usize,
    /// Whether it is safe to give the photo a place from the travellers' fixes.
    pub(super) can_be_placed: bool,
    /// The true local time, if the camera's clock showed another time.
    pub(super) corrected: Option<WallTime>,
}

impl Presence {
    pub(super) fn is_sure(&self) -> bool {
        self.weight > 0
    }
}

/// Finds the photos without a position that were taken on a trip. `shots` must be sorted by wall time, and `fixes` by
/// instant. `zoned` has the local times that [`zones`](super::zones) has corrected.
pub(super) fn on_trips<'s>(
    shots: &[&'s Shot],
    fixes: &[Fix<'s>],
    trips: &[Trip<'s>],
    homes: &Homes,
    zoned: &HashMap<FileHash, WallTime>,
) -> HashMap<FileHash, Presence> {
    let habits = Habits::of(shots);
    let is_unlocated = |shot: &&Shot| shot.position.is_none() && shot.is_from_camera();
    let unlocated = Vec::from_iter(shots.iter().copied().filter(is_unlocated));
    let mut presences = HashMap::<FileHash, Presence>::default();
    for (number, trip) in trips.iter().enumerate() {
        let span = trip.span().start - MARGIN_MS..trip.span().end + MARGIN_MS;
        let context = TripContext::new(
            number,
            trip,
            fix::during(fixes, span.clone()),
            homes,
            &habits,
        );
        let is_dated = |shot: &&Shot| shot.is_dated_to(Precision::Day);
        let dated = during(&unlocated, span).iter().copied().filter(is_dated);
        // A photo without a known day can still belong to the trip by its folder.
        let undated = context
            .in_its_folders()
            .filter(|shot| is_unlocated(shot) && !is_dated(shot));
        let cameras = grouped(dated.chain(undated).map(|shot| (&shot.camera, shot)));
        for (id, found) in cameras
            .into_values()
            .flat_map(|camera_shots| context.of_camera(camera_shots, zoned))
        {
            match presences.get_mut(&id) {
                Some(known) if known.weight > found.weight => {}
                Some(known) if known.weight == found.weight => {
                    // Two trips are equally likely. The photo stays with the first, but gets no place or time from it.
                    (known.weight, known.can_be_placed, known.corrected) = (0, false, None);
                }
                _ => drop(presences.insert(id, found)),
            }
        }
    }
    let without_camera = shots.iter().filter(|shot| is_without_camera(shot));
    presences
        .extend(without_camera.filter_map(|shot| Some((shot.id, beside_travellers(shot, fixes)?))));
    presences
}

/// Whether a photo has its capture time, but has lost its camera and position, as in a shared album.
fn is_without_camera(shot: &Shot) -> bool {
    shot.position.is_none()
        && !shot.is_from_camera()
        && shot.is_dated_to(Precision::Time)
        && matches!(
            shot.source,
            Some(TakenSource::ExifOriginal | TakenSource::Xmp)
        )
        && !shot.is_marked_as_screenshot
}

/// Puts a photo that names no camera on a trip if all fixes within [`NO_CAMERA_WITHIN_MS`] are from that trip. If
/// somebody took a photo elsewhere in those hours, this photo may be theirs.
fn beside_travellers(shot: &Shot, fixes: &[Fix<'_>]) -> Option<Presence> {
    let around = fix::during(fixes, shot.wall_ms() - DAY_MS..shot.wall_ms() + DAY_MS).iter();
    let mut near = around.filter(|fix| {
        fix.is_exact() && fix.wall_ms().abs_diff(shot.wall_ms()) <= NO_CAMERA_WITHIN_MS
    });
    let trip = near.next()?.trip?;
    near.all(|fix| fix.trip == Some(trip)).then_some(Presence {
        trip,
        weight: 0,
        can_be_placed: false,
        corrected: None,
    })
}
