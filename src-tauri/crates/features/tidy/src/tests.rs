//! The rules of each card, on photos that exist only as facts. `tests/it/tidy_up.rs` has real files.

use kinfolio_catalog::{Answer, Kind, Picture, PictureHash, Position, Precision, WallTime};
use sha2::{Digest, Sha256};

use super::*;
use crate::shot::{DAY_MS, Dating, HOUR_MS, MINUTE_MS};

const BERLIN: Position = Position {
    lat: 52.52,
    lon: 13.40,
};
const MUNICH: Position = Position {
    lat: 48.14,
    lon: 11.58,
};
const CHANIA: Position = Position {
    lat: 35.51,
    lon: 24.02,
};
const HERAKLION: Position = Position {
    lat: 35.33,
    lon: 25.13,
};

fn noon(day: &str) -> i64 {
    day.parse::<WallTime>().unwrap().wall_ms + 12 * HOUR_MS
}

fn shot(path: &str, camera: &str, ms: i64, position: Option<Position>) -> Shot {
    let (folder, name) = path.rsplit_once('/').unwrap();
    Shot {
        id: FileHash(Sha256::digest(format!("{path}{camera}{ms}")).into()),
        name: name.to_lowercase(),
        folders: vec![folder.to_owned()],
        kind: Kind::Photo,
        bytes: 4_000_000,
        size: (4000, 3000),
        camera: camera.to_owned(),
        taken: WallTime {
            wall_ms: ms,
            offset_minutes: None,
            precision: Precision::Time,
        },
        recorded_ms: (!camera.is_empty()).then_some(ms),
        is_enlarged: false,
        dating: if camera.is_empty() {
            Dating::Unknown
        } else {
            Dating::Camera
        },
        position,
        lacks_position: position.is_none(),
        likeness: None,
        picture: None,
        thumbhash: vec![0; 20],
        albums: Vec::new(),
        people: Vec::new(),
        answers: Vec::new(),
        is_valued: false,
        has_parts: false,
        is_damaged: false,
        is_marked_as_screenshot: false,
        look: None,
        is_archived: false,
        is_from_guest: false,
    }
}

/// Photos of a phone at regular intervals.
fn series(from: &str, count: i64, every_ms: i64, position: Position) -> Vec<Shot> {
    (0..count)
        .map(|n| {
            shot(
                "DCIM/a.jpg",
                "Phone",
                noon(from) + n * every_ms,
                Some(position),
            )
        })
        .collect()
}

fn on(card: Card, shots: &[Shot]) -> Vec<Proposal> {
    let birthdays = [("Anna".to_owned(), jiff::civil::date(2014, 5, 3))];
    let mut all = propose(
        shots.iter().collect(),
        Vec::new(),
        &birthdays,
        &mut |_, _| true,
    );
    assert_eq!(
        all,
        propose(
            shots.iter().rev().collect(),
            Vec::new(),
            &birthdays,
            &mut |_, _| true
        )
    );
    all.retain(|proposal| proposal.card == card);
    all
}

fn titles(card: Card, shots: &[Shot]) -> Vec<String> {
    on(card, shots)
        .iter()
        .map(|one| format!("{}: {}", one.title, one.steps.len()))
        .collect()
}

#[test]
fn a_move_is_no_trip_but_a_later_visit_to_the_old_home_is() {
    let mut shots = [
        series("2019-01-01", 60, 3 * DAY_MS, BERLIN),
        series("2019-08-05", 8, DAY_MS / 2, CHANIA),
        series("2019-08-11", 8, DAY_MS / 2, HERAKLION),
        series("2019-08-20", 200, 3 * DAY_MS, MUNICH),
        series("2020-10-03", 9, MINUTE_MS, BERLIN),
        series("2020-12-24", 9, MINUTE_MS, MUNICH),
        series("2019-05-03", 9, MINUTE_MS, BERLIN),
    ]
    .concat();
    shots.last_mut().unwrap().people.push("Anna".to_owned());
    shots.push(shot("DCIM/b.jpg", "Canon", noon("2019-08-10"), None));
    shots.push(shot(
        "DCIM/c.jpg",
        "Other phone",
        noon("2019-08-10"),
        Some(BERLIN),
    ));
    assert_eq!(
        titles(Card::Trips, &shots),
        [
            "Christmas 2020 at home: 10",
            "Berlin, October 2020: 9",
            "Crete, August 2019: 17",
            "Anna's 5th birthday: 9"
        ]
    );
}

#[test]
fn a_trip_joins_the_album_of_its_camera_and_includes_a_last_day_without_positions() {
    let mut shots = series("2019-08-05", 8, DAY_MS / 2, CHANIA);
    shots.extend((0..6).map(|day| Shot {
        albums: Vec::from_iter((day < 5).then(|| "Holiday".to_owned())),
        ..shot("A/b.jpg", "Canon", noon("2019-08-05") + day * DAY_MS, None)
    }));
    assert_eq!(titles(Card::Trips, &shots), ["Holiday: 9"]);
}

#[test]
fn nothing_is_proposed_without_positions_or_for_a_single_day() {
    let unplaced =
        (0..500).map(|n| shot("DCIM/a.jpg", "Canon", noon("2019-01-01") + n * DAY_MS, None));
    for shots in [
        unplaced.collect(),
        series("2019-06-01", 5_000, 1000, BERLIN),
        Vec::new(),
    ] {
        assert_eq!(
            propose(shots.iter().collect(), Vec::new(), &[], &mut |_, _| true),
            []
        );
    }
}

#[test]
fn folders_become_albums_under_their_nearest_meaningful_name() {
    let paths = [
        "2018/Christmas",
        "2019/Christmas",
        "Italy/DCIM/100CANON",
        "Backup/italy",
        "Backup/New folder (2)",
        "Anna/2010",
        "Anna/2019",
    ];
    let shots: Vec<_> = (0..)
        .zip(paths)
        .map(|(n, path)| {
            shot(
                &format!("{path}/a.jpg"),
                "Canon",
                noon("2010-06-01") + n * 400 * DAY_MS,
                None,
            )
        })
        .collect();
    assert_eq!(
        titles(Card::Folders, &shots),
        ["Christmas 2018: 1", "Christmas 2019: 1", "italy: 2"]
    );
}

#[test]
fn twenty_thousand_folders_are_listed_and_proposed() {
    let shots: Vec<_> = (0..20_000)
        .map(|n| {
            shot(
                &format!("Photos/Outing {n}/a.jpg"),
                "Canon",
                noon("2010-06-01") + n,
                None,
            )
        })
        .collect();
    assert_eq!(folders::within(shots.iter(), "")[0].count, 20_000);
    assert_eq!(folders::within(shots.iter(), "Photos").len(), 20_000);
    assert_eq!(
        propose(shots.iter().collect(), Vec::new(), &[], &mut |_, _| true).len(),
        20_000
    );
}

#[test]
fn later_photos_follow_a_renamed_album_and_do_not_revive_a_dismissed_or_deleted_one() {
    let mut shots = ["Italy/a.jpg", "Italy/b.jpg", "Italy/c.jpg"]
        .map(|path| shot(path, "Canon", noon("2010-06-01"), None));
    let topic = on(Card::Folders, &shots)[0].topic;
    for accepted in [false, true] {
        shots[0].answers = vec![Answer { topic, accepted }];
        assert_eq!(on(Card::Folders, &shots), []);
    }
    shots[0].albums.push("Honeymoon".to_owned());
    assert_eq!(titles(Card::Folders, &shots), ["Honeymoon: 2"]);
}

#[test]
fn a_copy_needs_more_evidence_than_looking_alike() {
    let ms = noon("2019-06-01");
    let alike = |path, camera, ms, size: (u32, u32)| Shot {
        bytes: u64::from(size.0) * 1000,
        likeness: Some(1),
        size,
        ..shot(path, camera, ms, None)
    };
    let with_data = |data, shot| Shot {
        picture: Some(Picture {
            hash: PictureHash([data; 16]),
            extras: Vec::new(),
            profile: 0,
            orientation: 1,
        }),
        ..shot
    };
    let full = (4000, 3000);
    let half = (2000, 1500);
    let small = alike("Mail/IMG_1.jpg", "", ms, half);
    for (what, other, count) in [
        (
            "an enlarged one",
            Shot {
                is_enlarged: true,
                ..alike("B/IMG_1.jpg", "Canon", ms, (8000, 6000))
            },
            0,
        ),
        (
            "one from later in that second",
            Shot {
                recorded_ms: Some(ms + 800),
                ..small.clone()
            },
            0,
        ),
        ("a smaller one", small.clone(), 1),
        (
            "one with other metadata",
            with_data(1, alike("A/Grandma.jpg", "Canon", ms, full)),
            1,
        ),
        (
            "a rotated one",
            with_data(1, alike("B/IMG_1.jpg", "Canon", ms, (3000, 4000))),
            1,
        ),
        (
            "one of another day with equal data",
            with_data(1, alike("B/IMG_1.jpg", "Canon", ms + DAY_MS, full)),
            0,
        ),
        (
            "one whose data is unknown",
            alike("A/IMG_1 - Copy.jpg", "Canon", ms, full),
            0,
        ),
        (
            "the next of a burst",
            alike("A/IMG_2.jpg", "Canon", ms, full),
            0,
        ),
        (
            "a smaller one of that",
            alike("Mail/IMG_2.jpg", "Canon", ms, half),
            0,
        ),
        (
            "a numbered burst",
            alike("A/IMG_1(1).jpg", "Canon", ms, full),
            0,
        ),
        (
            "the same view on another day",
            alike("B/IMG_1.jpg", "Canon", ms + DAY_MS, half),
            0,
        ),
        (
            "a cropped one",
            alike("B/IMG_1.jpg", "Canon", ms, (3800, 2850)),
            0,
        ),
        (
            "a retouched one",
            with_data(2, alike("B/IMG_1.jpg", "Canon", ms, full)),
            0,
        ),
        (
            "one in other colours",
            Shot {
                thumbhash: vec![9; 20],
                ..small.clone()
            },
            0,
        ),
        (
            "one with a video",
            Shot {
                has_parts: true,
                ..small
            },
            0,
        ),
    ] {
        assert_eq!(
            on(
                Card::Copies,
                &[with_data(1, alike("A/IMG_1.jpg", "Canon", ms, full)), other]
            )
            .len(),
            count,
            "{what}"
        );
    }
}

#[test]
fn a_clock_is_corrected_by_the_moments_that_it_shares_with_a_phone() {
    let start = noon("2019-08-05");
    for wrong_ms in [0, 6 * HOUR_MS, start - noon("2000-01-01")] {
        let shots: Vec<_> = (0..12)
            .flat_map(|n| {
                let ms = start + n * n * 47 * MINUTE_MS;
                let path = format!("Crete/{n}.jpg");
                [
                    shot(&path, "Phone", ms, Some(CHANIA)),
                    shot(&path, "Canon", ms - wrong_ms, None),
                ]
            })
            .collect();
        let found: Vec<_> = on(Card::Clocks, &shots)
            .iter()
            .map(|one| (one.shift_ms, one.steps.len()))
            .collect();
        assert_eq!(
            found,
            Vec::from_iter((wrong_ms != 0).then_some((Some(wrong_ms), 12)))
        );
        assert_eq!(on(Card::Places, &shots).is_empty(), wrong_ms != 0);
    }
}

#[test]
fn photos_that_are_really_from_january_2000_keep_their_date() {
    let early = shot("DCIM/1.jpg", "Canon", noon("2000-01-01"), None);
    assert!(!on(Card::Clocks, std::slice::from_ref(&early))[0].can_be_accepted());
    assert_eq!(
        on(
            Card::Clocks,
            &[early, shot("DCIM/2.jpg", "Canon", noon("2000-06-01"), None)]
        ),
        []
    );
}

#[test]
fn a_date_from_neighbours_is_only_as_exact_as_they_agree() {
    for (after, expected) in [
        ("2019-08-05", Some("2019-08-05")),
        ("2019-08-20", Some("2019-08")),
        ("2021-01-01", None),
    ] {
        let shots = [
            shot("A/IMG_9.jpg", "Canon", noon("2019-08-05"), None),
            shot("A/IMG_10.jpg", "", noon("2024-01-01"), None),
            shot("A/IMG_11.jpg", "Canon", noon(after), None),
        ];
        assert_eq!(
            on(Card::Dates, &shots)[0]
                .period
                .map(|(first, _)| first.known_part())
                .as_deref(),
            expected
        );
    }
}

#[test]
fn no_place_is_guessed_while_the_family_is_in_two_places() {
    let ms = noon("2019-08-05");
    let shots = [
        shot("A/1.jpg", "Canon", ms, None),
        shot("A/2.jpg", "Phone", ms - MINUTE_MS, Some(CHANIA)),
        shot("A/3.jpg", "Other phone", ms + MINUTE_MS, Some(BERLIN)),
    ];
    assert_eq!(
        titles(Card::Places, &shots[..2]),
        ["Chania, Crete, Greece: 1"]
    );
    assert_eq!(on(Card::Places, &shots), []);
}

#[test]
fn a_track_that_is_cut_gives_its_valid_points_in_local_time() {
    let text = r#"<gpx><metadata><time>2020-01-01T00:00:00Z</time></metadata><trk><trkseg>
        <trkpt lat="95" lon="0"><time>2019-08-05T08:00:00Z</time></trkpt>
        <trkpt lon="24.02" lat="35.51"><ele>3</ele> <time>2019-08-05T09:00:00.000Z</time></trkpt><trkpt lat="#;
    assert_eq!(
        track::read(text),
        [Point {
            wall_ms: noon("2019-08-05"),
            position: CHANIA
        }]
    );
}

#[test]
fn only_the_exact_names_of_messengers_count_as_forwarded() {
    for (name, count) in [
        ("IMG-20190805-WA0001", 1),
        ("signal-2019-08-05", 1),
        ("img-anna-walking", 0),
        ("signal-hill", 0),
    ] {
        assert_eq!(
            on(
                Card::Clutter,
                &[shot(&format!("A/{name}.jpg"), "", 0, None)]
            )
            .len(),
            count,
            "{name}"
        );
    }
}

#[test]
fn a_screenshot_that_somebody_has_worked_on_is_no_clutter() {
    let screenshot = shot("DCIM/IMG_0042.PNG", "", noon("2019-08-05"), None);
    assert_eq!(
        on(Card::Clutter, std::slice::from_ref(&screenshot))[0].reason,
        Reason::Screenshot
    );
    assert_eq!(
        on(
            Card::Clutter,
            &[Shot {
                is_valued: true,
                ..screenshot
            }]
        ),
        []
    );
}
