//! Who was where, and what their clocks showed.

use kinfolio_catalog::GuessSource;

use super::*;

const SYDNEY: Position = Position {
    lat: -33.86,
    lon: 151.21,
};
const NEW_YORK: Position = Position {
    lat: 40.76,
    lon: -73.99,
};
const HONOLULU: Position = Position {
    lat: 21.31,
    lon: -157.86,
};
const ROME: Position = Position {
    lat: 41.9,
    lon: 12.5,
};

/// A phone that is in Berlin each week, until the end of July.
fn at_home() -> Vec<Shot> {
    series("2019-03-02", 22, 7 * DAY_MS, BERLIN)
}

/// Two photos a day, at 10 and at 15 o'clock and a few minutes, from this day of August on.
fn days(
    camera: &str,
    first_day: i64,
    count: i64,
    offset: &str,
    position: Option<Position>,
) -> Vec<Shot> {
    let photo = |n: i64| {
        let time = format!(
            "2019-08-{:02}T{}:{:02}{offset}",
            first_day + n / 2,
            10 + n % 2 * 5,
            n * 7 % 60
        );
        taken(&format!("DCIM/{camera}.jpg"), camera, &time, position)
    };
    (0..2 * count).map(photo).collect()
}

/// The same instants, as a clock with this offset shows them.
fn by_other_clock(mut shots: Vec<Shot>, offset_minutes: i16, is_recorded: bool) -> Vec<Shot> {
    for shot in &mut shots {
        shot.taken.wall_ms = shot.taken.unix_ms() + i64::from(offset_minutes) * MINUTE_MS;
        shot.taken.offset_minutes = is_recorded.then_some(offset_minutes);
    }
    shots
}

#[test]
fn a_camera_on_home_time_gets_the_zone_of_the_phone_beside_it() {
    for is_recorded in [false, true] {
        let camera = by_other_clock(days("Canon", 5, 3, "-04:00", None), 120, is_recorded);
        let shots = [
            at_home(),
            days("Phone", 5, 3, "-04:00", Some(NEW_YORK)),
            camera,
        ]
        .concat();
        assert_eq!(clocks(&shots), ["ClockOff 6 2019-08-05T10:00:00-04:00"]);
        assert_eq!(titles(Card::Trips, &shots), ["New York, August 2019: 12"]);
    }
}

#[test]
fn those_who_stayed_at_home_get_neither_the_trip_nor_its_places() {
    for camera in ["Other phone", "Canon"] {
        let trip = days("Phone", 5, 4, "+10:00", Some(SYDNEY));
        let mut stayed = days(camera, 5, 4, "+02:00", None);
        // Only the first of their photos is from the same time of day as one of the trip.
        for shot in &mut stayed[1..] {
            shot.taken.wall_ms += HOUR_MS;
        }
        let shots = [at_home(), trip, stayed].concat();
        assert_eq!(
            titles(Card::Trips, &shots),
            ["Sydney, August 2019: 8"],
            "{camera}"
        );
        assert_eq!(on(Card::Places, &shots), []);
        assert_eq!(clocks(&shots), [""; 0]);
    }
}

#[test]
fn a_camera_was_with_those_whose_moments_it_shares() {
    let mut stayed = days("Other phone", 5, 4, "+02:00", Some(BERLIN));
    let mut camera = days("Canon", 5, 4, "", None);
    for shot in stayed.iter_mut().chain(&mut camera) {
        shot.taken.wall_ms += 2 * HOUR_MS;
    }
    let shots = [
        at_home(),
        days("Phone", 5, 4, "+02:00", Some(ROME)),
        stayed,
        camera,
    ]
    .concat();
    assert_eq!(titles(Card::Trips, &shots), ["Rome, August 2019: 8"]);
    assert_eq!(titles(Card::Places, &shots), ["Berlin, Germany: 8"]);
}

#[test]
fn two_phones_of_one_model_in_different_countries_have_a_trip_each() {
    let shots = [
        at_home(),
        days("Phone", 5, 4, "-04:00", Some(NEW_YORK)),
        days("Phone", 6, 4, "+02:00", Some(ROME)),
        days("Phone", 4, 7, "+02:00", Some(BERLIN)),
    ];
    assert_eq!(
        titles(Card::Trips, &shots.concat()),
        ["Rome, August 2019: 8", "New York, August 2019: 8"]
    );
}

#[test]
fn a_flight_across_the_date_line_stays_one_trip() {
    let phone = [
        days("Phone", 5, 3, "+10:00", Some(SYDNEY)),
        days("Phone", 7, 3, "-10:00", Some(HONOLULU)),
    ];
    let camera = by_other_clock(
        [
            days("Canon", 5, 3, "+10:00", None),
            days("Canon", 7, 3, "-10:00", None),
        ]
        .concat(),
        120,
        true,
    );
    let shots = [at_home(), phone.concat(), camera].concat();
    assert_eq!(
        titles(Card::Trips, &shots),
        ["Australia and United States, August 2019: 24"]
    );
    assert_eq!(
        clocks(&shots),
        [
            "ClockOff 6 2019-08-07T10:00:00-10:00",
            "ClockOff 6 2019-08-05T10:00:00+10:00"
        ]
    );
}

#[test]
fn in_the_night_when_the_clocks_change_a_photo_gets_the_place_of_its_instant() {
    let potsdam = Position {
        lat: 52.4,
        lon: 13.06,
    };
    let shots = [
        taken("A/1.jpg", "Phone", "2019-10-27T02:30+02:00", Some(BERLIN)),
        taken("A/2.jpg", "Phone", "2019-10-27T02:30+01:00", Some(potsdam)),
        taken("A/3.jpg", "Canon", "2019-10-27T02:32+01:00", None),
    ];
    let shots = [at_home(), shots.to_vec()].concat();
    assert_eq!(
        titles(Card::Places, &shots),
        ["Potsdam, Brandenburg, Germany: 1"]
    );
    assert_eq!(clocks(&shots), [""; 0]);
}

#[test]
fn a_family_that_lives_in_two_places_takes_no_trips_between_them() {
    let weekdays = series("2019-01-02", 50, 7 * DAY_MS, BERLIN);
    let weekends = (0..8).map(|hour| {
        let mut shots = series("2019-01-05", 25, 14 * DAY_MS, MUNICH);
        for shot in &mut shots {
            *shot = super::shot(
                "DCIM/a.jpg",
                "Phone",
                shot.wall_ms() + hour * HOUR_MS,
                shot.position,
            );
        }
        shots
    });
    let shots = [
        weekdays,
        weekends.flatten().collect(),
        days("Phone", 20, 4, "+02:00", Some(ROME)),
    ]
    .concat();
    let trips = titles(Card::Trips, &shots);
    assert_eq!(trips, ["Rome, August 2019: 8"]);
}

#[test]
fn a_video_without_a_zone_gets_that_of_the_photos_around_it() {
    let video = |time| Shot {
        kind: Kind::Video,
        dating: Dating::Camera,
        source: Some(TakenSource::Video),
        ..taken("DCIM/Phone.mp4", "", time, None)
    };
    let trip = days("Phone", 5, 3, "-04:00", Some(NEW_YORK));
    let shots = [
        at_home(),
        trip,
        vec![
            video("2019-08-06T19:00+02:00"),
            video("2019-07-27T12:05+02:00"),
        ],
    ]
    .concat();
    assert_eq!(clocks(&shots), ["Zone 1 2019-08-06T13:00:00-04:00"]);
    assert_eq!(titles(Card::Trips, &shots), ["New York, August 2019: 7"]);
}

#[test]
fn a_trip_gives_the_region_or_the_country_that_the_photos_around_share() {
    let florence = Position {
        lat: 43.77,
        lon: 11.25,
    };
    let camera =
        ["2019-08-05T13:00", "2019-08-06T20:00"].map(|time| taken("A/a.jpg", "Canon", time, None));
    let phone = [
        days("Phone", 5, 2, "+02:00", Some(florence)),
        days("Phone", 7, 2, "+02:00", Some(ROME)),
    ];
    let mut shots = [at_home(), phone.concat(), camera.to_vec()].concat();
    let areas = |trip: &Proposal| {
        let areas = trip.steps.iter().filter_map(|(_, step)| match step {
            Step::Album(area) => Some(area.as_ref()?.source),
            _ => None,
        });
        (trip.reason, areas.collect::<Vec<_>>())
    };
    let expected = vec![GuessSource::TripRegion, GuessSource::TripCountry];
    assert_eq!(
        areas(&on(Card::Trips, &shots)[0]),
        (Reason::NewAlbum, expected.clone())
    );
    for shot in &mut shots[at_home().len()..] {
        shot.albums.push("Our holiday".to_owned());
    }
    assert_eq!(
        areas(&on(Card::Trips, &shots)[0]),
        (Reason::TripArea, expected)
    );
}

#[test]
fn the_album_of_one_stop_does_not_get_the_photos_of_another() {
    let in_album = |name: &str, mut shots: Vec<Shot>| {
        shots
            .iter_mut()
            .for_each(|shot| shot.albums.push(name.to_owned()));
        shots
    };
    let first = series("2019-08-03", 6, HOUR_MS, HERAKLION);
    let second = in_album("Chania", days("Phone", 4, 6, "+03:00", Some(CHANIA)));
    let shots = [at_home(), first, second.clone()].concat();
    assert_eq!(titles(Card::Trips, &shots), ["Chania, August 2019: 18"]);

    let forgotten = series("2019-08-10", 3, HOUR_MS, CHANIA);
    let shots = [at_home(), second, forgotten].concat();
    assert_eq!(titles(Card::Trips, &shots), ["Chania: 3"]);
}

#[test]
fn a_phone_without_positions_carries_a_trip_unless_it_is_at_home() {
    let shots = |offset| {
        let first = days("Phone", 1, 3, "-04:00", Some(NEW_YORK));
        let between = days("Other phone", 4, 9, offset, None);
        [
            at_home(),
            first,
            between,
            days("Phone", 13, 3, "-04:00", Some(NEW_YORK)),
        ]
        .concat()
    };
    assert_eq!(
        titles(Card::Trips, &shots("-04:00")),
        ["New York, August 2019: 30"]
    );
    assert_eq!(on(Card::Trips, &shots("+02:00")).len(), 2);
}

#[test]
fn photos_from_a_shared_album_join_the_trip_on_which_they_were_taken() {
    let saved = days("Canon", 6, 6, "", None).into_iter().map(|shot| Shot {
        camera: String::new(),
        ..shot
    });
    let shots = [
        at_home(),
        days("Phone", 5, 3, "+02:00", Some(ROME)),
        saved.collect(),
    ]
    .concat();
    assert_eq!(titles(Card::Trips, &shots), ["Rome, August 2019: 10"]);
}

#[test]
fn the_satellites_tell_that_a_phone_has_stayed_on_home_time() {
    let with_offset = |minutes| {
        let mut abroad = by_other_clock(days("Phone", 5, 3, "-04:00", Some(NEW_YORK)), 120, false);
        abroad
            .iter_mut()
            .for_each(|shot| shot.satellite_offset = Some(minutes));
        clocks(&[at_home(), abroad].concat())
    };
    assert_eq!(with_offset(120), ["ClockOff 6 2019-08-05T10:00:00-04:00"]);
    assert_eq!(
        with_offset(0),
        [""; 0],
        "some phones write their local time there"
    );
}

#[test]
fn christmas_with_the_grandparents_is_named_after_both() {
    let home = series("2019-07-06", 24, 7 * DAY_MS, BERLIN);
    let shots = [home, series("2019-12-24", 8, 6 * HOUR_MS, MUNICH)].concat();
    assert_eq!(titles(Card::Trips, &shots), ["Christmas 2019 in Munich: 8"]);
}

#[test]
fn a_position_without_its_hemisphere_moves_to_the_photos_of_the_same_hour() {
    let steps = |phone: Position| {
        let north = Position {
            lat: -SYDNEY.lat,
            ..SYDNEY
        };
        let drone = Shot {
            lacks_hemisphere: true,
            ..taken("DCIM/d.jpg", "DJI", "2019-08-05T10:10", Some(north))
        };
        let shots = [days("Phone", 5, 3, "+10:00", Some(phone)), vec![drone]].concat();
        Vec::from_iter(on(Card::Places, &shots).iter().map(|one| one.steps[0].1))
    };
    assert_eq!(steps(SYDNEY), [Step::Move(SYDNEY)]);
    assert_eq!(steps(ROME), []);
}

#[test]
fn the_position_tells_that_a_phone_has_kept_the_offset_of_home() {
    let abroad =
        |count| by_other_clock(days("Phone", 5, count, "-04:00", Some(NEW_YORK)), 120, true);
    assert_eq!(
        clocks(&[at_home(), abroad(3)].concat()),
        ["ClockOff 6 2019-08-05T10:00:00-04:00"]
    );
    assert_eq!(
        clocks(&[at_home(), abroad(1)].concat()),
        [""; 0],
        "it may have just landed"
    );
}

#[test]
fn days_that_are_shifted_into_the_night_tell_that_a_phone_has_stayed_on_home_time() {
    let local = days("Phone", 5, 4, "+10:00", Some(SYDNEY));
    let shots = |offset| [at_home(), by_other_clock(local.clone(), offset, false)].concat();
    assert_eq!(
        clocks(&shots(120)),
        ["ClockOff 8 2019-08-05T10:00:00+10:00"]
    );
    assert_eq!(clocks(&shots(600)), [""; 0]);
}

#[test]
fn a_second_phone_in_flight_mode_comes_along() {
    for is_recorded in [false, true] {
        let second = by_other_clock(days("Other phone", 5, 4, "+10:00", None), 120, is_recorded);
        let shots = [
            at_home(),
            days("Phone", 5, 4, "+10:00", Some(SYDNEY)),
            second,
        ]
        .concat();
        assert_eq!(titles(Card::Trips, &shots), ["Sydney, August 2019: 16"]);
        assert_eq!(clocks(&shots), ["ClockOff 8 2019-08-05T10:00:00+10:00"]);
    }
}
