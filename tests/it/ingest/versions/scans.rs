//! A scanner saves every sheet under one name. Each sheet is a photo of its own.

use image::codecs::jpeg::JpegEncoder;
use image::{GrayImage, Luma, imageops};

use super::*;

/// A page with a grid of boxes, in one of which there is a small tick.
fn form(ticked: u32) -> GrayImage {
    let (left, top) = (100 + 70 * ticked, 235);
    GrayImage::from_fn(620, 880, |x, y| {
        let is_in_table = (40..580).contains(&x) && (60..820).contains(&y);
        let is_line = is_in_table && (x % 70 < 2 || y % 54 < 2);
        let is_tick = (left..left + 3).contains(&x) && (top..top + 12).contains(&y);
        let is_title = (40..300).contains(&x) && (20..45).contains(&y);
        Luma([if is_line || is_tick || is_title {
            30
        } else {
            245
        }])
    })
}

fn saved(page: &GrayImage) -> Vec<u8> {
    let mut jpeg = Vec::new();
    JpegEncoder::new_with_quality(&mut jpeg, 90)
        .encode_image(page)
        .unwrap();
    jpeg
}

fn with_first_form(way: Way) -> Family {
    Family::new(way, |_, folder| {
        put(&folder.join("Scan.jpg"), &saved(&form(0)));
    })
}

#[test]
fn two_forms_that_differ_in_one_tick_are_two_photos() {
    let upside_down = imageops::rotate180(&form(1));
    let trimmed = imageops::crop_imm(&form(1), 16, 8, 590, 850).to_image();
    for (way, second) in WAYS.into_iter().zip([upside_down, trimmed, form(1)]) {
        let family = with_first_form(way);
        family.write("Scan.jpg", &saved(&second));
        family.home.finds("", 2);
        let exported = family.export(&["--originals", "jpg"]);
        assert!(exported.contains(&saved(&form(0))) && exported.contains(&saved(&second)));
        assert_eq!(family.home.json(["tidy", "twins"])["cards"], json!([]));
    }
}

#[test]
fn a_form_that_is_turned_upright_stays_one_photo() {
    let family = with_first_form(Way::SecondImport);
    let turned = saved(&imageops::rotate90(&form(0)));
    family.write("Scan.jpg", &turned);
    assert!(family.export(&["jpg"]) == [turned]);
}

#[test]
fn the_next_form_is_imported_although_the_first_one_is_purged() {
    let family = with_first_form(Way::Watched);
    let first = id_of(&saved(&form(0)));
    family.edit(&first, &["--trash", "on"]);
    family
        .home
        .json(["purge", &first, "--yes", "--last-copy", &first]);
    let second = saved(&form(1));
    family.write("Scan.jpg", &second);
    assert_eq!(family.record(&second)["trashed"], false);
}
