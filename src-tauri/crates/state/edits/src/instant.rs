//! Orders photos by the instants at which they were taken, whatever their cameras' clocks showed.
//!
//! A photo that records its offset from UTC has an exact instant. Any other one gets the offset of the photo with the
//! nearest local time that has one, so it keeps its place among its neighbours.

use std::cmp::Reverse;

use kinfolio_metadata::{Precision, WallTime};

/// Sorts photos that are given newest first by local time, so that the latest instant is first. Photos of the same
/// instant keep their order.
pub fn sort_newest_first<T>(photos: &mut [T], taken: impl Fn(&T) -> WallTime) {
    let own_offset = |time: WallTime| {
        time.offset_minutes
            .filter(|_| time.precision == Precision::Time)
    };
    let times = photos.iter().map(&taken);
    let known: Vec<_> = times
        .filter_map(|time| Some((time.wall_ms, own_offset(time)?)))
        .collect();
    if known.windows(2).all(|pair| pair[0].1 == pair[1].1) {
        return;
    }
    let nearest_offset = |wall_ms: i64| {
        let at = known.partition_point(|(other_ms, _)| *other_ms > wall_ms);
        let around = &known[at.saturating_sub(1)..known.len().min(at + 1)];
        let nearest = around
            .iter()
            .min_by_key(|(other_ms, _)| other_ms.abs_diff(wall_ms));
        nearest.map_or(0, |(_, offset)| *offset)
    };
    photos.sort_by_cached_key(|photo| {
        let time = taken(photo);
        let offset = own_offset(time).unwrap_or_else(|| nearest_offset(time.wall_ms));
        Reverse(time.wall_ms.saturating_sub(i64::from(offset) * 60_000))
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `expected` is newest first.
    #[track_caller]
    fn check(expected: &[&str]) {
        let taken = |text: &&str| text.parse::<WallTime>().unwrap();
        let mut photos = expected.to_vec();
        photos.sort_by_key(|text| Reverse(taken(text).wall_ms));
        assert_ne!(photos, expected);
        sort_newest_first(&mut photos, taken);
        assert_eq!(photos, expected);
    }

    #[test]
    fn the_hour_that_occurs_twice_is_in_order() {
        check(&[
            "2019-10-27T02:10+01:00",
            "2019-10-27T02:50+02:00",
            "2019-10-27T01:00+02:00",
        ]);
    }

    #[test]
    fn a_photo_without_an_offset_crosses_the_date_line_with_its_neighbour() {
        check(&[
            "2019-07-10T09:05",
            "2019-07-10T09:00-10:00",
            "2019-07-10T20:05",
            "2019-07-10T20:00+09:00",
        ]);
    }
}
