//! Edits of generated pictures are found, and other pictures are not.

use super::*;

/// A part of an endless scene with details of all sizes. `at` says where a pixel is in the scene.
fn picture(seed: u32, size: (usize, usize), at: impl Fn(f32, f32) -> (f32, f32)) -> Vec<u8> {
    let random = |x: f32, y: f32, size: f32| {
        let mixed = (x as i32).cast_unsigned().wrapping_mul(0x9e37_79b9)
            ^ (y as i32).cast_unsigned().wrapping_mul(0x85eb_ca6b)
            ^ (seed + size as u32).wrapping_mul(0xc2b2_ae35);
        ((mixed ^ (mixed >> 15)).wrapping_mul(0x2c1b_3c6d) >> 24) as f32
    };
    let pixels =
        (0..size.0 * size.1).map(|n| at((n % size.0) as f32 + 0.5, (n / size.0) as f32 + 0.5));
    let grey = pixels.map(|(x, y)| {
        let layers =
            [7.0, 23.0, 61.0].map(|size| random((x + 99.0) / size, (y + 99.0) / size, size));
        (layers.iter().sum::<f32>() / 3.0) as u8
    });
    grey.flat_map(|value| [value; 3]).collect()
}

const SIZE: (usize, usize) = (400, 300);

fn compared(later: &[u8], size: (usize, usize)) -> Option<Alignment> {
    let earlier = Grey::new(&picture(1, SIZE, |x, y| (x, y)), SIZE);
    align_grey(&earlier, &Grey::new(later, size))
}

fn same(later: &[u8], size: (usize, usize)) -> Alignment {
    let found = compared(later, size).expect("both have details");
    assert!(found.agreement >= Agreement::Same, "{found:?}");
    found
}

#[test]
fn a_turned_or_brightened_picture_is_the_same() {
    let turned = same(&picture(1, (300, 400), |x, y| (y, 300.0 - x)), (300, 400));
    assert_eq!(
        (turned.framing, turned.has_same_tones),
        (Framing::of_orientation(6), true)
    );

    let mut brighter = picture(1, SIZE, |x, y| (x, y));
    brighter
        .iter_mut()
        .for_each(|value| *value = value.saturating_add(*value / 4));
    let brighter = same(&brighter, SIZE);
    assert_eq!(
        (brighter.framing, brighter.has_same_tones),
        (Framing::SAME, false)
    );
}

#[test]
fn a_picture_whose_last_blocks_were_not_turned_is_the_same() {
    let as_jpegtran = |x: f32, y: f32| (y, if x < 288.0 { 288.0 - x } else { x });
    let turned = same(&picture(1, (300, 400), as_jpegtran), (300, 400));
    assert_eq!(turned.framing, Framing::of_orientation(6));
}

#[test]
fn a_crop_is_found_at_its_place_and_so_is_its_way_back() {
    let is_near =
        |found: [i32; 2], edges: [i32; 2]| (0..2).all(|at| found[at].abs_diff(edges[at]) < 100);
    let crop = same(
        &picture(1, SIZE, |x, y| (120.0 + x / 2.0, 30.0 + y / 2.0)),
        SIZE,
    )
    .framing;
    assert!(
        is_near(crop.across, [3000, 8000]) && is_near(crop.down, [1000, 6000]),
        "{crop:?}"
    );

    let wider = same(&picture(1, (500, 300), |x, y| (x - 100.0, y)), (500, 300)).framing;
    assert!(is_near(wider.across, [-2500, 10_000]), "{wider:?}");
}

#[test]
fn a_straightened_picture_is_the_same() {
    let tilted = |x: f32, y: f32| (30.0 + 0.85 * x - 0.03 * y, 15.0 + 0.03 * x + 0.85 * y);
    assert!(!same(&picture(1, SIZE, tilted), SIZE).framing.is_whole());
}

#[test]
fn another_scene_and_the_next_shot_of_a_series_are_different() {
    let other_scene = picture(2, SIZE, |x, y| (x, y));
    let camera_has_moved = picture(1, SIZE, |x, y| (x + 5.0, y - 2.0));
    for later in [other_scene, camera_has_moved] {
        assert_eq!(
            compared(&later, SIZE).unwrap().agreement,
            Agreement::Different
        );
    }
    let subject_has_moved = |x: f32, y: f32| {
        (
            if (100.0..220.0).contains(&x) {
                x + 11.0
            } else {
                x
            },
            y,
        )
    };
    let found = compared(&picture(1, SIZE, subject_has_moved), SIZE);
    assert_eq!(found.unwrap().agreement, Agreement::Similar);
}

#[test]
fn one_small_stroke_is_a_difference_even_in_a_brightened_picture() {
    for levels in [0, 30] {
        let mut later = picture(1, SIZE, |x, y| (x, y));
        later
            .iter_mut()
            .for_each(|value| *value = value.saturating_add(levels));
        assert_eq!(same(&later, SIZE).agreement, Agreement::Exact);
        for row in 100..110 {
            later[(row * SIZE.0 + 200) * 3..][..9].fill(0);
        }
        assert_eq!(same(&later, SIZE).agreement, Agreement::Same);
    }
}

#[test]
fn pictures_without_details_or_with_odd_sizes_tell_nothing() {
    assert_eq!(compared(&vec![90; 400 * 300 * 3], SIZE), None);
    for size in [(1, 1), (1080, 1), (2, 1080)] {
        assert_eq!(
            compared(&picture(1, size, |x, y| (x, y)), size),
            None,
            "{size:?}"
        );
    }
}
