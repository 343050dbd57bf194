//! The rules of each card, on photos that exist only as facts. `tests/it/tidy/proposals.rs` has real files.

mod dates;
mod journeys;
mod tracks;
mod whereabouts;

use std::cmp::Ordering;

use kinfolio_catalog::{
    Answer, Kind, Picture, PictureHash, Position, Precision, TakenSource, WallTime,
};
use sha2::{Digest, Sha256};

use super::*;
use crate::camera_kinds::CameraKind;
use crate::shot::{DAY_MS, Dating, HOUR_MS, MINUTE_MS};
use crate::traces::Traces;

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
        block: None,
        id: FileHash(Sha256::digest(format!("{path}{camera}{ms}")).into()),
        name: name.to_lowercase(),
        folders: vec![folder.to_owned()],
        kind: Kind::Photo,
        bytes: 4_000_000,
        size: (4000, 3000),
        camera: camera.to_owned(),
        camera_kind: if camera.to_lowercase().contains("phone") {
            CameraKind::Phone
        } else {
            CameraKind::Other
        },
        source: Some(if camera.is_empty() {
            TakenSource::FileTime
        } else {
            TakenSource::ExifOriginal
        }),
        taken: WallTime {
            wall_ms: ms,
            offset_minutes: None,
            precision: Precision::Time,
        },
        recorded_ms: (!camera.is_empty()).then_some(ms),
        satellite_offset: None,
        traces: Traces::default(),
        is_cover: false,
        dating: if camera.is_empty() {
            Dating::Unknown
        } else {
            Dating::Camera
        },
        position,
        lacks_position: position.is_none(),
        lacks_hemisphere: false,
        is_placed_by_track: false,
        lacks_place: position.is_none(),
        exif_caption: None,
        likeness: None,
        exposure: kinfolio_catalog::burst::Exposure {
            camera: 0,
            wall_ms: ms,
            likeness: None,
            is_in_burst: false,
        },
        liking: 0.0,
        is_marked: false,
        picture: None,
        thumbhash: vec![0; 20],
        albums: Vec::new(),
        people: Vec::new(),
        answers: Vec::new(),
        is_curated: false,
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

/// A photo whose time is given as text, with or without an offset.
fn taken(path: &str, camera: &str, time: &str, position: Option<Position>) -> Shot {
    let taken: WallTime = time.parse().unwrap();
    Shot {
        taken,
        ..shot(path, camera, taken.wall_ms, position)
    }
}

/// All proposals, which must not depend on the order of the photos.
fn all(shots: &[Shot], tracks: &[&Track]) -> Vec<Proposal> {
    let context = Context {
        tracks,
        birthdays: &[("Anna".to_owned(), jiff::civil::date(2014, 5, 3))],
    };
    let all = propose(shots.iter().collect(), context, &mut |_, _| true);
    assert_eq!(
        all,
        propose(shots.iter().rev().collect(), context, &mut |_, _| true)
    );
    all
}

fn on(card: Card, shots: &[Shot]) -> Vec<Proposal> {
    let mut all = all(shots, &[]);
    all.retain(|proposal| proposal.card == card);
    all
}

/// Each proposal about clocks: its reason, its number of photos, and the first time afterwards or a question mark.
fn clocks(shots: &[Shot]) -> Vec<String> {
    let describe = |one: &Proposal| {
        let first = one.period.filter(|_| one.can_be_accepted());
        let first = first.map_or("?".to_owned(), |(first, _)| first.known_part());
        format!("{:?} {} {first}", one.reason, one.steps.len())
    };
    on(Card::Clocks, shots).iter().map(describe).collect()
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
    shots.push(shot(
        "DCIM/b.jpg",
        "Canon",
        noon("2019-08-10") + 3 * HOUR_MS,
        None,
    ));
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
    assert_eq!(titles(Card::Trips, &shots), ["Holiday: 14"]);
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
        assert_eq!(all(&shots, &[]), []);
    }
}

#[test]
fn folders_become_albums_by_their_whole_paths() {
    let photos = [
        ("2018/Christmas", "2018-12-24"),
        ("2019/Christmas", "2019-12-24"),
        ("Italy/DCIM/100CANON", "2012-06-01"),
        ("Backup/italy", "2012-06-03"),
        ("Backup/New folder (2)", "2013-01-05"),
        ("Anna/2010", "2010-02-01"),
        ("Anna/2010", "2010-11-01"),
        ("Spain/2021", "2021-08-01"),
        ("Spain/2022", "2022-08-01"),
        ("A/Beach", "2016-08-02"),
        ("B/Beach", "2022-07-10"),
        ("Paris/Zoo", "2015-03-01"),
        ("Prague/Zoo", "2015-09-01"),
        ("AirDrop", "2020-03-03"),
    ];
    let shots =
        photos.map(|(folder, day)| shot(&format!("{folder}/a.jpg"), "Phone", noon(day), None));
    assert_eq!(
        titles(Card::Folders, &shots),
        [
            "Beach 2016: 1",
            "Beach 2022: 1",
            "Christmas 2018: 1",
            "Christmas 2019: 1",
            "Italy: 2",
            "Spain 2021: 1",
            "Spain 2022: 1",
            "Zoo (Paris): 1",
            "Zoo (Prague): 1"
        ]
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
    assert_eq!(folders::subfolders(shots.iter(), "")[0].count, 20_000);
    assert_eq!(folders::subfolders(shots.iter(), "Photos").len(), 20_000);
    assert_eq!(on(Card::Folders, &shots).len(), 20_000);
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
    let sized = |size| Traces {
        size: Some(size),
        ..Traces::default()
    };
    let full = (4000, 3000);
    let half = (2000, 1500);
    let small = alike("Mail/IMG_1.jpg", "", ms, half);
    for (what, other, count) in [
        (
            "an enlarged one",
            Shot {
                traces: sized(Ordering::Greater),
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
            "an enlarged one that states its new size",
            Shot {
                traces: sized(Ordering::Equal),
                ..alike("B/IMG_1.jpg", "Canon", ms, (8000, 6000))
            },
            0,
        ),
        (
            "a smaller one that states its old size",
            Shot {
                traces: sized(Ordering::Less),
                ..alike("B/IMG_1.jpg", "Canon", ms, half)
            },
            1,
        ),
        (
            "a smaller one that somebody has rated",
            Shot {
                is_marked: true,
                ..small.clone()
            },
            0,
        ),
        (
            "one that may as well be the camera's",
            with_data(1, alike("A/Grandma.jpg", "Canon", ms, full)),
            0,
        ),
        (
            "a rotated one without its camera",
            with_data(1, alike("B/IMG_1.jpg", "", ms, (3000, 4000))),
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
fn a_received_photo_is_clutter_only_if_the_library_has_its_original() {
    let alike = |path: &str, camera, likeness| Shot {
        likeness: Some(likeness),
        ..shot(path, camera, noon("2019-08-05"), None)
    };
    for (name, likeness, is_clutter) in [
        ("IMG-20190805-WA0001", 0b1001, true),
        ("signal-2019-08-05", 0, true),
        ("IMG-20190805-WA0002", u64::MAX, false),
        ("img-anna-walking", 0, false),
        ("signal-hill", 0, false),
    ] {
        let shots = [
            alike("DCIM/a.jpg", "Canon", 0),
            alike(&format!("Zoo/{name}.jpg"), "", likeness),
        ];
        assert_eq!(
            on(Card::Clutter, &shots).len(),
            usize::from(is_clutter),
            "{name}"
        );
        assert_eq!(
            on(Card::Folders, &shots).len(),
            usize::from(!is_clutter),
            "{name}"
        );
    }
}

#[test]
fn a_text_on_nearly_all_photos_of_a_camera_is_no_caption() {
    let captioned = |every_ms: i64, text: &str| {
        let mut shots = series("2019-01-01", 12, every_ms, BERLIN);
        for shot in &mut shots {
            shot.exif_caption = Some(text.to_owned());
        }
        titles(Card::Captions, &shots)
    };
    assert_eq!(captioned(30 * DAY_MS, "Shot by Acme"), ["Shot by Acme: 12"]);
    assert_eq!(captioned(DAY_MS, "_cuva"), ["_cuva: 12"]);
    assert_eq!(captioned(DAY_MS, "Skiing"), [""; 0]);
}

#[test]
fn a_day_with_unusually_many_photos_is_an_event() {
    let usual = series("2019-01-01", 30, 3 * DAY_MS, BERLIN);
    let with = |every_ms| [usual.clone(), series("2019-02-15", 20, every_ms, BERLIN)].concat();
    let event = &on(Card::Trips, &with(10 * MINUTE_MS))[0];
    assert_eq!(
        (event.title.as_str(), event.reason),
        ("15 February 2019", Reason::BusyDay)
    );
    assert_eq!(on(Card::Trips, &with(1000)), []);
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
                is_curated: true,
                ..screenshot
            }]
        ),
        []
    );
}
