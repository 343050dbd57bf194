//! What the chooser prefers, on photos that exist only as facts.

use sha2::{Digest, Sha256};

use super::*;

const GOOD: Clarity = Clarity {
    is_clear: true,
    quality: 0.8,
    is_paper: false,
    may_be_paper: false,
};

/// Photos with different numbers have different pictures.
fn photo(number: u16, day: i64, second: i64) -> Candidate {
    let id = FileHash(Sha256::digest(number.to_be_bytes()).into());
    Candidate {
        id,
        exposure: Exposure {
            camera: 1,
            wall_ms: day * DAY_MS + second * 1_000,
            likeness: id.0.first_chunk().copied().map(u64::from_be_bytes),
            is_in_burst: false,
        },
        day: Some(day),
        has_time: true,
        area: Some([52, 13]),
        people: Vec::new(),
        merit: 0.0,
    }
}

fn chosen(photos: &[Candidate], count: usize) -> Vec<&Candidate> {
    let ids = choose(photos.to_vec(), count, &mut |_: &FileHash| Some(GOOD));
    let reversed = photos.iter().rev().cloned().collect();
    assert_eq!(ids, choose(reversed, count, &mut |_: &FileHash| Some(GOOD)));
    photos
        .iter()
        .filter(|photo| ids.contains(&photo.id))
        .collect()
}

#[test]
fn a_moment_gives_its_best_shot_that_is_neither_black_nor_a_document() {
    let photos = Vec::from_iter((0..5).map(|n| photo(n, 0, 3 * i64::from(n))));
    let black = Clarity {
        is_clear: false,
        ..GOOD
    };
    let paper = Clarity {
        is_paper: true,
        quality: 1.0,
        ..GOOD
    };
    let soft = Clarity {
        quality: 0.4,
        ..GOOD
    };
    let looks = [Some(black), Some(paper), Some(GOOD), Some(soft), None];
    let mut pictures = |id: &FileHash| looks[photos.iter().position(|photo| photo.id == *id)?];
    assert_eq!(choose(photos.clone(), 5, &mut pictures), [photos[2].id]);
    assert_eq!(choose(photos, 5, &mut |_: &FileHash| Some(black)), []);
}

#[test]
fn every_day_with_a_favourite_comes_before_a_second_favourite() {
    let mut photos =
        Vec::from_iter((0..60).map(|n| photo(n, i64::from(n / 6) * 9, i64::from(n % 6) * 7_000)));
    for at in [0, 1, 2, 3, 20, 50] {
        photos[at].merit = liking(true, 0, false);
    }
    let days = Vec::from_iter(
        chosen(&photos, 3)
            .iter()
            .map(|photo| (photo.day, photo.merit)),
    );
    assert_eq!(
        days,
        [0, 27, 72].map(|day| (Some(day), liking(true, 0, false)))
    );
}

#[test]
fn a_short_trip_and_a_rare_guest_are_represented() {
    let mut photos = Vec::from_iter((0..300).map(|n| photo(n, i64::from(n), 0)));
    photos[17].area = Some([41, 12]);
    photos[230].people.push("Grandma".to_owned());
    let chosen = chosen(&photos, 8);
    assert!(
        [17, 230]
            .iter()
            .all(|day| chosen.iter().any(|photo| photo.day == Some(*day)))
    );
}

#[test]
fn a_time_lapse_is_one_moment() {
    let frame = |n: u16| Candidate {
        exposure: Exposure {
            likeness: Some(0x7ff << (n % 50)),
            ..photo(n, 0, 5 * i64::from(n)).exposure
        },
        ..photo(n, 0, 0)
    };
    assert_eq!(chosen(&Vec::from_iter((0..5_000).map(frame)), 40).len(), 1);
}

#[test]
fn scans_without_times_are_a_moment_each_unless_they_are_copies() {
    let scan = |n| Candidate {
        day: None,
        has_time: false,
        ..photo(n, 0, 0)
    };
    let mut scans = Vec::from_iter((0..20).map(scan));
    scans[1].exposure.likeness = scans[0].exposure.likeness;
    assert_eq!(chosen(&scans, 40).len(), 19);
}
