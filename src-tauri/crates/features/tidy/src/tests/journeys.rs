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
        let trip = corrected(&shots, parts, days)?.proposal;
        Some(format!("{}: {}", trip.title, trip.steps.len()))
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

/// The number of photos in each proposed trip, the latest first.
fn sizes(parts: &[Vec<Shot>]) -> Vec<usize> {
    let trips = on(Card::Trips, &[at_home(), parts.concat()].concat());
    trips.iter().map(|trip| trip.steps.len()).collect()
}

/// A position this far north of the home in Berlin.
fn north(km: f64) -> Position {
    at(BERLIN.lat + km / 111.2, BERLIN.lon)
}

#[test]
fn a_trip_just_far_enough_from_home_has_its_photos_that_are_a_little_nearer() {
    for nearer in [vec![0, 1], vec![6, 9], vec![13, 14], Vec::from_iter(1..15)] {
        let mut outing = series("2019-01-10", 15, 20 * MINUTE_MS, north(60.4));
        for number in &nearer {
            outing[*number].position = Some(north(59.2));
        }
        assert_eq!(sizes(&[outing]), [15], "{nearer:?}");
    }
    let place = |day: i64| Some(north(if day == 1 { 55.0 } else { 62.0 }));
    assert_eq!(sizes(&[days("Phone", "2019-01-10", 3, place)]), [9]);
}

#[test]
fn a_visit_that_is_not_far_enough_stays_out_of_the_trip_of_the_day_before() {
    let trip = series("2019-01-10", 8, 20 * MINUTE_MS, north(62.0));
    let back = series("2019-01-11", 1, 0, BERLIN);
    let mut visit = days("Phone", "2019-01-11", 1, |_| Some(north(55.0)));
    visit.remove(0);
    assert_eq!(sizes(&[trip, back, visit]), [8]);
}

#[test]
fn a_journey_goes_on_after_a_flight_although_another_phone_is_used() {
    let stay = |camera, first, count, place| days(camera, first, count, |_| Some(place));
    let tokyo = stay("Phone", "2019-04-08", 4, at(35.68, 139.76));
    let fukuoka = stay("Other phone", "2019-04-12", 2, at(33.59, 130.4));
    assert_eq!(sizes(&[tokyo.clone(), fukuoka.clone()]), [18]);
    let stayed = stay("Other phone", "2019-04-09", 1, BERLIN);
    assert_eq!(sizes(&[tokyo, fukuoka, stayed]), [6, 12]);

    // Here home is nearer than the next stop, so only the phones on Crete show that it is one journey.
    let lisbon = stay("Phone", "2019-04-08", 4, at(38.72, -9.14));
    let athens = stay("Other phone", "2019-04-12", 2, at(37.98, 23.73));
    assert_eq!(sizes(&[lisbon.clone(), athens.clone()]), [6, 12]);
    let crete = ["Phone", "Other phone"].map(|camera| stay(camera, "2019-04-14", 2, CHANIA));
    assert_eq!(sizes(&[lisbon, athens, crete.concat()]), [30]);
}

#[test]
fn a_second_phone_carries_the_first_and_last_days_unless_it_is_in_daily_use() {
    let located = days("Phone", "2019-09-12", 7, |_| Some(at(37.1, -8.67)));
    let with = |first, count, more: Vec<Shot>| {
        sizes(&[
            located.clone(),
            days("Other phone", first, count, |_| None),
            more,
        ])
    };
    assert_eq!(with("2019-09-12", 9, Vec::new()), [21 + 27]);
    assert_eq!(with("2019-09-09", 13, Vec::new()), [21 + 39]);
    assert_eq!(with("2019-09-01", 30, Vec::new()), [21 + 21]);
    let back = series("2019-09-20", 1, 0, BERLIN);
    assert_eq!(with("2019-09-12", 10, back), [21 + 24]);
}

#[test]
fn a_trip_offers_the_photos_of_its_days_that_it_does_not_propose() {
    let away = days("Phone", "2019-01-10", 2, |_| Some(CHANIA));
    let mut stayed = days("Other phone", "2019-01-09", 4, |_| Some(BERLIN));
    stayed[3].is_archived = true;
    let mut shots = [at_home(), away, stayed].concat();
    shots.sort_by_key(Shot::sort_key);
    let trip = corrected(&shots, &on(Card::Trips, &shots), Days::default()).unwrap();
    let (proposed, others): (Vec<&TripPhoto>, Vec<_>) =
        trip.photos.iter().partition(|photo| photo.is_proposed);
    assert_eq!((proposed.len(), others.len()), (6, 5));
    assert!(
        trip.photos
            .is_sorted_by_key(|photo| photo.taken.unwrap().wall_ms)
    );
}
