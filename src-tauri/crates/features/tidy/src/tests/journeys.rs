//! Unusual journeys get a sensible proposal or none, and a person can correct one.

use super::*;
use crate::correction::corrected;

fn at(lat: f64, lon: f64) -> Position {
    Position { lat, lon }
}

/// A phone that is in Berlin each week of 2018.
fn at_home() -> Vec<Shot> {
    series("2018-01-06", 52, 7 * DAY_MS, BERLIN)
}

/// Three photos over six hours on each of `count` days. `place` gets the number of the day.
fn days(
    camera: &str,
    first: &str,
    count: i64,
    place: impl Fn(i64) -> Option<Position>,
) -> Vec<Shot> {
    let photo = |n: i64| {
        let ms = noon(first) + n / 3 * DAY_MS + n % 3 * 3 * HOUR_MS;
        shot("DCIM/a.jpg", camera, ms, place(n / 3))
    };
    (0..3 * count).map(photo).collect()
}

#[test]
fn a_journey_of_six_months_is_one_album() {
    // The family moves on every three weeks, from the north of Vietnam to the south.
    let place = |day: i64| {
        Some(at(
            21.0 - 1.2 * (day / 21) as f64,
            105.8 + 0.25 * (day / 21) as f64,
        ))
    };
    let shots = [at_home(), days("Phone", "2019-01-10", 182, place)].concat();
    let trips = on(Card::Trips, &shots);
    assert_eq!(
        Vec::from_iter(trips.iter().map(|trip| trip.steps.len())),
        [3 * 182]
    );
}

#[test]
fn a_phone_without_a_position_extends_the_first_and_the_last_day() {
    let place = |day: i64| (1..6).contains(&day).then_some(CHANIA);
    let mut shots = [at_home(), days("Phone", "2019-01-10", 7, place)].concat();
    for shot in &mut shots {
        (shot.camera_kind, shot.taken.offset_minutes) = (CameraKind::Phone, None);
    }
    assert_eq!(titles(Card::Trips, &shots), ["Chania, January 2019: 21"]);
}

#[test]
fn a_weekly_commute_is_no_trip() {
    let place = |day: i64| Some(if day % 7 < 4 { MUNICH } else { BERLIN });
    let shots = [at_home(), days("Phone", "2019-01-07", 77, place)].concat();
    assert_eq!(titles(Card::Trips, &shots), [""; 0]);
}

#[test]
fn a_cruise_is_one_album_with_its_days_at_sea() {
    let ports = [
        (41.35, 2.17),
        (42.3, 4.2),
        (43.33, 5.34),
        (44.41, 8.92),
        (42.5, 9.9),
        (40.84, 14.26),
        (39.0, 10.0),
    ];
    let place = |day: i64| Some(at(ports[day as usize].0, ports[day as usize].1));
    let shots = [at_home(), days("Phone", "2019-01-10", 7, place)].concat();
    assert_eq!(
        titles(Card::Trips, &shots),
        ["Italy and France, January 2019: 21"]
    );
}

#[test]
fn the_parent_at_home_has_no_part_in_a_trip() {
    let away = days("Phone", "2019-01-10", 5, |_| Some(CHANIA));
    let stayed = days("Other phone", "2019-01-09", 7, |_| Some(BERLIN));
    let shots = [at_home(), away, stayed].concat();
    assert_eq!(titles(Card::Trips, &shots), ["Chania, January 2019: 15"]);
}

#[test]
fn photos_from_the_holiday_of_friends_stay_out_of_the_familys_trip() {
    let own = days("Phone", "2019-01-10", 5, |_| Some(CHANIA));
    let received = days("Friend's phone", "2019-01-12", 2, |_| Some(at(28.1, -15.4)));
    let forwarded = days("", "2019-01-11", 2, |_| None);
    let shots = [at_home(), own, received, forwarded].concat();
    assert!(titles(Card::Trips, &shots).contains(&"Chania, January 2019: 15".to_owned()));
}

#[test]
fn a_corrected_trip_has_the_photos_of_its_cameras_on_its_days() {
    let mut shots = [
        at_home(),
        days("Phone", "2019-01-10", 3, |_| Some(CHANIA)),
        days("Phone", "2019-01-15", 1, |_| Some(BERLIN)),
        days("Other phone", "2019-01-15", 1, |_| Some(BERLIN)),
        days("Phone", "2019-01-20", 3, |_| Some(HERAKLION)),
    ]
    .concat();
    shots.sort_by_key(Shot::sort_key);
    let trips = on(Card::Trips, &shots);
    let with = |parts: &[Proposal], first: &str, last: &str| {
        let days = Days {
            first: first.parse().ok(),
            last: last.parse().ok(),
        };
        corrected(&shots, parts, days).map(|trip| format!("{}: {}", trip.title, trip.steps.len()))
    };
    assert_eq!(with(&trips, "", "").unwrap(), "Chania, January 2019: 21");
    assert_eq!(
        with(&trips[1..], "2019-01-11", "").unwrap(),
        "Chania, January 2019: 6"
    );
    assert_eq!(
        with(&trips[1..], "", "2019-01-15").unwrap(),
        "Chania, January 2019: 12"
    );
    assert_eq!(with(&trips[1..], "2019-01-13", "2019-01-11"), None);
}
