//! Where a GPX track was at the instant of a photo.

use kinfolio_catalog::{Kind, PhotoFile, Position};
use kinfolio_common::limits::TRACK_BYTES_MAX;
use kinfolio_formats::gpx::{self, Point};
use kinfolio_search::homes::km;

use crate::shot::{HOUR_MS, MINUTE_MS, Shot, during};
use crate::whereabouts::{Fix, fixes_during};

/// A position lies on the line between two points if these are within one of these times, and its distance in km: in a
/// plane, in a train or a tunnel, on a walk, and during a rest in which the device recorded nothing.
const BETWEEN_MAX: [(i64, f64); 4] = [
    (2 * MINUTE_MS, 35.0),
    (15 * MINUTE_MS, 25.0),
    (HOUR_MS, 2.0),
    (6 * HOUR_MS, 0.5),
];

/// Otherwise a single point counts within this time.
const BESIDE_MS: u64 = 2 * MINUTE_MS.unsigned_abs();

/// A photo with a position confirms a track within this distance.
const CONFIRMING_KM: f64 = 1.0;

pub(crate) fn is_track(photo: &PhotoFile) -> bool {
    photo.metadata.kind == Kind::File
        && photo.folder != kinfolio_core::reading::photo::GUEST_FOLDER
        && photo.size <= TRACK_BYTES_MAX
        && gpx::has_ending(&photo.name)
}

/// A track with the time zones that it passes.
#[derive(Clone, Debug)]
pub(crate) struct Track {
    points: Vec<Point>,
    /// The offset from UTC in minutes at each point. At sea it is that of the last land.
    offsets: Vec<i16>,
    lacks_zone: bool,
}

impl Track {
    pub(crate) fn new(gpx::Track { points, lacks_zone }: gpx::Track) -> Self {
        let mut last = None;
        let offsets = points.iter().map(|&Point { unix_ms, position }| {
            last = kinfolio_places::offset_at(position.lat, position.lon, unix_ms).or(last);
            last.unwrap_or((position.lon / 15.0).round() as i16 * 60)
        });
        Self {
            offsets: offsets.collect(),
            points,
            lacks_zone,
        }
    }

    /// The local times that it may cover, by any clock on Earth.
    pub(crate) fn reach(&self) -> std::ops::Range<i64> {
        self.points[0].unix_ms - 15 * HOUR_MS
            ..self.points[self.points.len() - 1].unix_ms + 15 * HOUR_MS
    }

    /// The same track with its true instants, if its times name no zone and fit the photos better as local ones.
    pub(crate) fn as_local_time(&self, shots: &[&Shot], fixes: &[Fix<'_>]) -> Option<Self> {
        if !self.lacks_zone {
            return None;
        }
        let mut local = self.clone();
        for point in &mut local.points {
            point.unix_ms -= i64::from(self.offsets[0]) * MINUTE_MS;
        }
        let fit = |track: &Self| {
            let confirms = |fix: &&Fix<'_>| {
                let found = track
                    .position_at(fix.unix_ms)
                    .filter(|_| !fix.shot.is_tracked);
                found.is_some_and(|position| km(position, fix.position) <= CONFIRMING_KM)
            };
            let is_covered = |shot: &&&Shot| track.position_at(track.instant_of(shot)).is_some();
            let confirming = fixes_during(fixes, self.reach()).iter().filter(confirms);
            (
                confirming.count(),
                during(shots, self.reach())
                    .iter()
                    .filter(is_covered)
                    .count(),
            )
        };
        (fit(&local) > fit(self)).then_some(local)
    }

    /// When a photo was taken, if its clock showed the time where the track was, or records its offset.
    pub(crate) fn instant_of(&self, shot: &Shot) -> i64 {
        let offset = shot.taken.offset_minutes.unwrap_or_else(|| {
            let roughly = shot.ms() - i64::from(self.offset_at(shot.ms())) * MINUTE_MS;
            self.offset_at(roughly)
        });
        shot.ms() - i64::from(offset) * MINUTE_MS
    }

    pub(crate) fn offset_at(&self, unix_ms: i64) -> i16 {
        let next = self.points.partition_point(|point| point.unix_ms < unix_ms);
        self.offsets[next.min(self.offsets.len() - 1)]
    }

    pub(crate) fn position_at(&self, unix_ms: i64) -> Option<Position> {
        let next = self.points.partition_point(|point| point.unix_ms < unix_ms);
        let around = &self.points[next.saturating_sub(1)..self.points.len().min(next + 1)];
        if let [from, to] = around {
            let (ms, km) = (to.unix_ms - from.unix_ms, km(from.position, to.position));
            if BETWEEN_MAX
                .iter()
                .any(|(ms_max, km_max)| ms <= *ms_max && km <= *km_max)
            {
                return between(
                    from.position,
                    to.position,
                    (unix_ms - from.unix_ms) as f64 / ms as f64,
                );
            }
        }
        let nearest = around
            .iter()
            .min_by_key(|point| point.unix_ms.abs_diff(unix_ms))?;
        (nearest.unix_ms.abs_diff(unix_ms) <= BESIDE_MS).then_some(nearest.position)
    }
}

/// The line takes the short way across the date line. The result is rounded to a tenth of a metre, so that it is the
/// same on every processor.
fn between(from: Position, to: Position, part: f64) -> Option<Position> {
    let wrapped = |lon: f64| (lon + 180.0).rem_euclid(360.0) - 180.0;
    let lat = from.lat + part * (to.lat - from.lat);
    let lon = wrapped(from.lon + part * wrapped(to.lon - from.lon));
    let [lat, lon] = [lat, lon].map(|degrees| (degrees * 1e6).round() / 1e6);
    Position::new(lat, lon)
}
