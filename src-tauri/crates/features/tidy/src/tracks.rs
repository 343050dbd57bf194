//! Looks up where a GPX track was at the instant of a photo, for the card *places*.
//!
//! For example, a watch records a hike, and the camera has no GPS. A photo from 12:30 gets the position between the
//! track's points from 12:29 and 12:31. If the watch was off for two hours and moved 30 km meanwhile, the photos from
//! that gap get no position.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use kinfolio_catalog::{Kind, PhotoFile, Position};
use kinfolio_common::limits::TRACK_BYTES_MAX;
use kinfolio_formats::gpx::{self, Point};
use kinfolio_search::homes::km;

use crate::shot::{HOUR_MS, MINUTE_MS, Shot, during};
use crate::whereabouts::{Fix, fixes_during};

/// The gaps between two points across which a position is interpolated, each as the longest time and the longest
/// distance in km. The entries stand for a plane, a train or a tunnel, a walk, and a rest during which nothing was
/// recorded.
const INTERPOLATED_GAPS_MAX: [(i64, f64); 4] = [
    (2 * MINUTE_MS, 35.0),
    (15 * MINUTE_MS, 25.0),
    (HOUR_MS, 2.0),
    (6 * HOUR_MS, 0.5),
];

/// Where no interpolation is possible, a photo gets the position of a point within this time.
const NEAREST_POINT_WITHIN_MS: u64 = 2 * MINUTE_MS.unsigned_abs();

/// A photo with a position confirms a track if the track was within this distance at that instant.
const CONFIRMING_KM: f64 = 1.0;

/// Whether a file is a GPX file that may be used. Very large files and files from guests are ignored.
pub(crate) fn is_track(photo: &PhotoFile) -> bool {
    photo.metadata.kind == Kind::File
        && photo.folder != kinfolio_core::reading::photo::GUEST_FOLDER
        && photo.size <= TRACK_BYTES_MAX
        && gpx::has_ending(&photo.name)
}

/// A track with the time zones that it passes.
#[derive(Clone, Debug)]
pub(crate) struct Track {
    /// At least one, in the order of time.
    points: Vec<Point>,
    /// The offset from UTC in minutes at each point. At sea it is that of the last land.
    offsets: Vec<i16>,
    /// Whether the file's times name no time zone. They were read as UTC, but may be local times.
    lacks_zone: bool,
}

impl Track {
    pub(crate) fn new(gpx::Track { points, lacks_zone }: gpx::Track) -> Self {
        let mut last = None;
        let offsets = points.iter().map(|&Point { unix_ms, position }| {
            last = kinfolio_places::offset_at(position.lat, position.lon, unix_ms).or(last);
            // Before the first land, estimate the offset from the longitude: one hour for each 15 degrees.
            last.unwrap_or((position.lon / 15.0).round() as i16 * 60)
        });
        Self {
            offsets: offsets.collect(),
            points,
            lacks_zone,
        }
    }

    /// The span of wall time in which a photo can lie on this track, whatever time zone its camera was set to.
    pub(crate) fn possible_wall_ms(&self) -> std::ops::Range<i64> {
        self.points[0].unix_ms - 15 * HOUR_MS
            ..self.points[self.points.len() - 1].unix_ms + 15 * HOUR_MS
    }

    /// This track with its times read as local times instead of UTC. Returns `None` unless the file names no time zone
    /// and the local reading fits the photos better.
    pub(crate) fn as_local_time(&self, shots: &[&Shot], fixes: &[Fix<'_>]) -> Option<Self> {
        if !self.lacks_zone {
            return None;
        }
        let mut local = self.clone();
        for point in &mut local.points {
            point.unix_ms -= i64::from(self.offsets[0]) * MINUTE_MS;
        }
        // The reading that more fixes confirm wins. In a tie, the reading that covers more of `shots` wins.
        let fit = |track: &Self| {
            let confirms = |fix: &&Fix<'_>| {
                let found = track
                    .position_at(fix.unix_ms)
                    .filter(|_| !fix.shot.is_placed_by_track);
                found.is_some_and(|position| km(position, fix.position) <= CONFIRMING_KM)
            };
            let is_covered = |shot: &&&Shot| track.position_at(track.instant_of(shot)).is_some();
            let confirming = fixes_during(fixes, self.possible_wall_ms())
                .iter()
                .filter(confirms);
            (
                confirming.count(),
                during(shots, self.possible_wall_ms())
                    .iter()
                    .filter(is_covered)
                    .count(),
            )
        };
        (fit(&local) > fit(self)).then_some(local)
    }

    /// The instant of a photo in Unix milliseconds. If the photo records no UTC offset, its clock is assumed to show
    /// the local time on the track.
    pub(crate) fn instant_of(&self, shot: &Shot) -> i64 {
        let offset = shot.taken.offset_minutes.unwrap_or_else(|| {
            // The offset depends on the instant, and the instant on the offset, so approximate in two steps.
            let roughly = shot.wall_ms() - i64::from(self.offset_at(shot.wall_ms())) * MINUTE_MS;
            self.offset_at(roughly)
        });
        shot.wall_ms() - i64::from(offset) * MINUTE_MS
    }

    /// The UTC offset in minutes at the first point from `unix_ms` on, or at the last point if there is none.
    pub(crate) fn offset_at(&self, unix_ms: i64) -> i16 {
        let next = self.points.partition_point(|point| point.unix_ms < unix_ms);
        self.offsets[next.min(self.offsets.len() - 1)]
    }

    /// Where the track was at an instant. Returns `None` outside the track and in its larger gaps.
    pub(crate) fn position_at(&self, unix_ms: i64) -> Option<Position> {
        let next = self.points.partition_point(|point| point.unix_ms < unix_ms);
        let around = &self.points[next.saturating_sub(1)..self.points.len().min(next + 1)];
        if let [from, to] = around {
            let (ms, km) = (to.unix_ms - from.unix_ms, km(from.position, to.position));
            if INTERPOLATED_GAPS_MAX
                .iter()
                .any(|(ms_max, km_max)| ms <= *ms_max && km <= *km_max)
            {
                return interpolate(
                    from.position,
                    to.position,
                    (unix_ms - from.unix_ms) as f64 / ms as f64,
                );
            }
        }
        let nearest = around
            .iter()
            .min_by_key(|point| point.unix_ms.abs_diff(unix_ms))?;
        (nearest.unix_ms.abs_diff(unix_ms) <= NEAREST_POINT_WITHIN_MS).then_some(nearest.position)
    }
}

/// The position at the fraction `part` of the way from `from` to `to`, taking the short way across the date line. It is
/// rounded to a tenth of a metre, so that every processor gives the same result.
fn interpolate(from: Position, to: Position, part: f64) -> Option<Position> {
    let wrapped = |lon: f64| (lon + 180.0).rem_euclid(360.0) - 180.0;
    let lat = from.lat + part * (to.lat - from.lat);
    let lon = wrapped(from.lon + part * wrapped(to.lon - from.lon));
    let [lat, lon] = [lat, lon].map(|degrees| (degrees * 1e6).round() / 1e6);
    Position::new(lat, lon)
}
