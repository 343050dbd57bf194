//! Places from GPX tracks.

use kinfolio_formats::gpx::Point;

use super::*;

/// A track that goes north from Munich. Each point has its minutes after 10:00 UTC, and its distance in km.
fn track(points: &[(i64, f64)], lacks_zone: bool) -> Track {
    let points = points.iter().map(|(minutes, km)| Point {
        unix_ms: noon("2019-08-05") - 2 * HOUR_MS + minutes * MINUTE_MS,
        position: north(*km),
    });
    Track::new(gpx::Track {
        points: points.collect(),
        lacks_zone,
    })
}

fn north(km: f64) -> Position {
    Position {
        lat: MUNICH.lat + km / 111.195,
        ..MUNICH
    }
}

/// How far north the first photo is placed, in km.
fn placed(shots: &[Shot], tracks: &[&Track]) -> Option<String> {
    all(shots, tracks)
        .iter()
        .flat_map(|one| &one.steps)
        .find_map(|step| match step {
            (id, Step::Place(guess)) if *id == shots[0].id => {
                Some(format!("{:.1}", (guess.value.lat - MUNICH.lat) * 111.195))
            }
            _ => None,
        })
}

fn photo(camera: &str, time: &str) -> Shot {
    taken("A/a.jpg", camera, &format!("2019-08-05T{time}"), None)
}

#[test]
fn a_photo_lies_between_two_points_if_these_are_near_enough_for_their_time() {
    for (what, points, expected) in [
        ("a train", [(29, 10.0), (31, 16.0)], Some("13.0")),
        ("a tunnel", [(25, 10.0), (35, 20.0)], Some("15.0")),
        ("a rest", [(0, 10.0), (120, 10.0)], Some("10.0")),
        ("a device that was off", [(0, 10.0), (120, 40.0)], None),
        ("the end", [(0, 10.0), (29, 11.0)], Some("11.0")),
        ("after the end", [(0, 10.0), (20, 11.0)], None),
    ] {
        let found = placed(&[photo("Canon", "12:30")], &[&track(&points, false)]);
        assert_eq!(found.as_deref(), expected, "{what}");
    }
}

#[test]
fn nothing_is_placed_between_two_tracks_or_where_they_disagree() {
    let shots = [photo("Canon", "12:30")];
    let [before, after] = [0, 40].map(|start| track(&[(start, 10.0), (start + 20, 10.0)], false));
    assert_eq!(placed(&shots, &[&before, &after]), None);
    let [one, other] = [10.0, 30.0].map(|km| track(&[(0, km), (60, km)], false));
    assert_eq!(placed(&shots, &[&one, &other]), None);
}

#[test]
fn an_offset_tells_the_instant_of_a_camera_and_that_a_phone_was_elsewhere() {
    let walk = track(&[(0, 0.0), (60, 1.8)], false);
    assert_eq!(
        placed(&[photo("Canon", "06:30-04:00")], &[&walk]).as_deref(),
        Some("0.9")
    );
    assert_eq!(placed(&[photo("Phone", "06:30-04:00")], &[&walk]), None);
}

#[test]
fn times_without_a_zone_are_utc_unless_the_local_time_fits_better() {
    let points = Vec::from_iter((0..=18).map(|n| (10 * n, n as f64)));
    let walk = track(&points, true);
    let camera = photo("Canon", "12:30");
    assert_eq!(
        placed(std::slice::from_ref(&camera), &[&walk]).as_deref(),
        Some("3.0")
    );
    let phone = taken(
        "A/b.jpg",
        "Phone",
        "2019-08-05T11:00+02:00",
        Some(north(6.0)),
    );
    assert_eq!(placed(&[camera, phone], &[&walk]).as_deref(), Some("15.0"));
}

#[test]
fn ten_times_as_many_points_take_at_most_ten_times_the_allocations() {
    let allocations = |count: i64| {
        let point = |minute| {
            let time = jiff::Timestamp::from_second(1_563_000_000 + 60 * minute).unwrap();
            format!(r#"<trkpt lat="48.85" lon="2.35"><time>{time}</time></trkpt>"#)
        };
        let text = format!("<gpx>{}</gpx>", String::from_iter((0..count).map(point)));
        let read = || {
            let read = gpx::read(text.as_bytes()).remove(0);
            assert_eq!(read.points.len() as i64, count);
            Track::new(read);
        };
        allocation_counter::measure(read).count_total
    };
    // The first look for a time zone loads their data.
    allocations(1);
    assert!(allocations(1000) <= 11 * allocations(100));
}
