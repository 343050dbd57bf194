//! Dates that contradict other evidence.

use super::*;

/// Minutes after the start of an occasion at which the family takes out its cameras.
const MOMENTS: [i64; 8] = [0, 47, 131, 290, 1475, 1560, 1790, 2950];

fn ms(time: &str) -> i64 {
    time.parse::<WallTime>().unwrap().wall_ms
}

/// Eight photos of an occasion, numbered from `number` on.
fn occasion(folder: &str, camera: &str, start: &str, number: i64) -> Vec<Shot> {
    let position = (camera == "Phone").then_some(BERLIN);
    let photo = |(number, minutes): (i64, i64)| {
        shot(
            &format!("{folder}/IMG_{number:04}.jpg"),
            camera,
            ms(start) + minutes * MINUTE_MS,
            position,
        )
    };
    (number..).zip(MOMENTS).map(photo).collect()
}

#[test]
fn a_clock_that_was_reset_to_any_year_is_corrected_in_all_its_folders() {
    for year in [2000, 2008, 2016, 2023] {
        let shots = [
            occasion("Before", "Canon", "2023-05-02T10:00", 1),
            occasion("Holiday", "Phone", "2023-07-10T10:00", 500),
            occasion("Holiday", "Canon", &format!("{year}-01-01T00:02"), 9),
            occasion("Zoo", "Canon", &format!("{year}-02-20T03:00"), 17)[..3].to_vec(),
            occasion("After", "Canon", "2023-11-02T10:00", 25),
        ];
        assert_eq!(
            clocks(&shots.concat()),
            ["ClockReset 11 2023-07-10T10:00:00-00:00"],
            "{year}"
        );
    }
}

#[test]
fn a_reset_without_other_cameras_gets_the_date_of_its_folder_or_is_asked_about() {
    for (folder, expected) in [
        ("2019-08 Italy", "ClockReset 8 2019-08"),
        ("DCIM", "ClockReset 8 ?"),
    ] {
        assert_eq!(
            clocks(&occasion(folder, "Canon", "2011-01-01T00:02", 1)),
            [expected]
        );
    }
}

#[test]
fn a_clock_can_also_begin_at_noon() {
    let run = |start| occasion("DCIM", "Kodak", start, 1);
    assert_eq!(clocks(&run("2011-01-01T12:01")), ["ClockReset 8 ?"]);
    assert_eq!(clocks(&run("2011-01-01T12:40")), [""; 0]);
}

#[test]
fn the_month_of_a_birth_does_not_move_the_photos_from_a_later_birthday_on() {
    let folder = "Emma 2015-06";
    let shots = [
        occasion(folder, "Canon", "2017-06-14T10:00", 1),
        occasion(folder, "Canon", "2018-03-20T10:00", 9),
    ];
    assert_eq!(clocks(&shots.concat()), ["OtherYear 16 ?"]);
}

#[test]
fn real_photos_from_just_after_midnight_on_new_years_day_keep_their_date() {
    let party = occasion("DCIM", "Canon", "2016-01-01T00:02", 9);
    for (what, evidence) in [
        (
            "the camera's earlier photos",
            occasion("DCIM", "Canon", "2015-12-24T18:00", 1),
        ),
        (
            "a phone on that evening",
            vec![taken("Phone/a.jpg", "Phone", "2015-12-31T22:00", None)],
        ),
    ] {
        assert_eq!(
            clocks(&[party.clone(), evidence].concat()),
            [""; 0],
            "{what}"
        );
    }
    for (folder, camera) in [("Silvester 2015", "Canon"), ("DCIM", "Phone")] {
        assert_eq!(
            clocks(&occasion(folder, camera, "2016-01-01T00:02", 1)),
            [""; 0],
            "{folder}"
        );
    }
}

#[test]
fn dates_that_do_not_fit_the_numbers_of_their_files_are_doubted() {
    for wrong in ["2018-06-10T10:00", "2020-06-10T10:00"] {
        let shots = [
            occasion("DCIM", "Canon", "2019-03-02T10:00", 1),
            occasion("DCIM", "Canon", "2019-06-02T10:00", 9),
            occasion("DCIM", "Canon", wrong, 17),
            occasion("DCIM", "Canon", "2019-06-20T10:00", 25),
            occasion("DCIM", "Canon", "2019-09-20T10:00", 33),
        ];
        assert_eq!(clocks(&shots.concat()), ["OutOfOrder 8 2019-06"], "{wrong}");
    }
}

#[test]
fn two_cameras_of_one_model_are_not_out_of_order() {
    let photo = |number: i64| {
        let day = number + number % 2 * 400;
        shot(
            &format!("DCIM/IMG_{number:04}.jpg"),
            "Canon",
            noon("2015-02-01") + day * DAY_MS,
            None,
        )
    };
    assert_eq!(clocks(&Vec::from_iter((0..100).map(photo))), [""; 0]);
}

#[test]
fn a_date_from_years_before_the_other_photos_of_a_camera_is_doubted() {
    let later = [
        occasion("A", "Canon", "2019-03-02T10:00", 9),
        occasion("A", "Canon", "2019-06-02T10:00", 17),
    ]
    .concat();
    for (start, expected) in [
        ("2009-05-05T10:00", vec!["BeforeCamera 8 ?"]),
        ("2017-05-05T10:00", vec![]),
    ] {
        assert_eq!(
            clocks(&[occasion("B", "Canon", start, 1), later.clone()].concat()),
            expected
        );
    }
}

#[test]
fn a_year_that_the_folder_contradicts_is_corrected_or_asked_about() {
    let wrong = |folder| occasion(folder, "Canon", "2018-08-05T10:00", 9);
    assert_eq!(
        clocks(&wrong("2019-08 Italy")),
        ["OtherYear 8 2019-08-05T10:00:00-00:00"]
    );
    assert_eq!(clocks(&wrong("Italy 2019")), ["OtherYear 8 ?"]);
    let with_phone = [
        wrong("Italy"),
        occasion("Italy", "Phone", "2019-08-05T10:00", 500),
    ];
    assert_eq!(
        clocks(&with_phone.concat()),
        ["ClockOff 8 2019-08-05T10:00:00-00:00"]
    );
    let reunion = [
        wrong("Class of 1998"),
        occasion("Class of 1998", "Phone", "2018-08-06T17:00", 500)[..2].to_vec(),
    ];
    assert_eq!(clocks(&reunion.concat()), [""; 0]);
    let misfiled = [
        occasion("DCIM", "Canon", "2018-07-05T10:00", 1),
        wrong("Best of 2019"),
        occasion("DCIM", "Canon", "2018-09-05T10:00", 17),
    ];
    assert_eq!(clocks(&misfiled.concat()), [""; 0]);
}

#[test]
fn a_scan_gets_the_date_of_its_folder_unless_that_is_when_it_was_scanned() {
    for (folder, expected) in [
        ("Scans/Summer 1988", "Scanned 1 1988"),
        ("Scans 2021", "Scanned 1 ?"),
        ("Scans/2021", "Scanned 1 ?"),
    ] {
        let scan = Shot {
            camera_kind: CameraKind::Scanner,
            ..taken(
                &format!("{folder}/a.jpg"),
                "EPSON Perfection V39",
                "2021-01-17T14:10",
                None,
            )
        };
        assert_eq!(clocks(&[scan]), [expected], "{folder}");
    }
}

#[test]
fn a_date_that_an_earlier_version_read_from_a_folder_is_read_again() {
    for (folder, expected) in [
        ("2004-05-21", vec!["FolderName 1 2004-05-21"]),
        ("School year 2004-05", vec!["FolderName 1 ?"]),
        ("2004-05 Italy", vec![]),
    ] {
        let imported = Shot {
            source: Some(TakenSource::FolderName),
            dating: Dating::Estimated,
            ..taken(&format!("{folder}/a.jpg"), "", "2004-05", None)
        };
        assert_eq!(clocks(&[imported]), expected, "{folder}");
    }
}

#[test]
fn a_date_that_a_person_has_confirmed_is_not_doubted_again() {
    let mut shots = occasion("DCIM", "Canon", "2011-01-01T00:02", 1);
    let topic = on(Card::Clocks, &shots)[0].topic;
    for shot in &mut shots {
        shot.answers.push(Answer {
            topic,
            accepted: false,
        });
    }
    assert_eq!(clocks(&shots), [""; 0]);
}
