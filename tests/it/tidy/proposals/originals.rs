//! Tidy up and Look-alikes never propose a camera's own file as the copy, nor a shot that a person has chosen.

use harness::scenes::series;
use image::codecs::jpeg::JpegEncoder;
use image::imageops::{FilterType, resize};
use image::{Rgb, RgbImage};
use sha2::{Digest, Sha256};

use super::*;
use crate::export::sidecars::exiftool;

/// A grainy picture of 480 × 360 pixels, scaled to this width.
fn picture(width: u32) -> Vec<u8> {
    let mut prng = Prng::new(1);
    let shot = RgbImage::from_fn(480, 360, |x, y| {
        let wave = (f64::from(x) / 50.0 + f64::from(x * y) / 9_000.0).sin();
        Rgb([(110.0 + 80.0 * wave) as u8 + prng.below(24) as u8; 3])
    });
    let scaled = resize(&shot, width, width * 3 / 4, FilterType::CatmullRom);
    let mut jpeg = Vec::new();
    JpegEncoder::new_with_quality(&mut jpeg, 95)
        .encode_image(&scaled)
        .unwrap();
    jpeg
}

/// Writes the picture with a camera's EXIF and further tags, and returns its id.
fn put_shot(home: &Household, path: &str, width: u32, tags: &[&str]) -> String {
    let path = home.folder("Photos").join(path);
    put(&path, &picture(width));
    let camera = [
        "-overwrite_original",
        "-Model=Acme One",
        "-DateTimeOriginal=2019:07:12 10:00:00",
    ];
    exiftool(&[&camera[..], tags].concat(), &path);
    hex::encode(Sha256::digest(std::fs::read(path).unwrap()))
}

/// The photos that any card proposes for the trash, sorted.
fn proposed_by_tidy_up(home: &Household) -> Vec<String> {
    let all = [proposals(home, "copies"), proposals(home, "stacks")].concat();
    let photos = all.iter().flat_map(|one| one["photos"].as_array().unwrap());
    let mut ids = Vec::from_iter(photos.map(|photo| photo["id"].as_str().unwrap().to_owned()));
    ids.sort();
    ids.dedup();
    ids
}

/// The best photo of the only group, and those that are proposed for the trash, sorted.
fn proposed_by_look_alikes(home: &Household) -> (String, Vec<String>) {
    let group = home.json(["alike"])["groups"][0].clone();
    let photos = group["photos"].as_array().unwrap().iter();
    let mut ids = Vec::from_iter(photos.map(|photo| photo["id"].as_str().unwrap().to_owned()));
    let best = ids[0].clone();
    ids.retain(|id| !group["keep"].as_array().unwrap().contains(&json!(id)));
    ids.sort();
    (best, ids)
}

#[test]
fn a_cameras_file_is_no_copy_of_its_enlargement() {
    let own_size = ["-ExifImageWidth=480", "-ExifImageHeight=360"];
    let new_size = ["-ExifImageWidth=960", "-ExifImageHeight=720"];
    for (folder, tags, enlarged_tags) in [
        ("DCIM", &own_size[..], &new_size[..]),
        ("Mail", &own_size, &new_size),
        ("2019", &own_size, &own_size),
        ("2019", &[], &[]),
    ] {
        let home = Household::found();
        let original = put_shot(&home, &format!("{folder}/IMG_0042.JPG"), 480, tags);
        put_shot(&home, "Poster/IMG_0042.JPG", 960, enlarged_tags);
        import(&home, &[]);
        assert!(proposed_by_tidy_up(&home).is_empty(), "{folder} {tags:?}");
        assert_eq!(
            proposed_by_look_alikes(&home).0,
            original,
            "{folder} {tags:?}"
        );
    }
}

#[test]
fn a_cameras_file_stays_in_place_of_a_larger_one_with_tags() {
    let home = Household::found();
    let original = put_shot(&home, "A/IMG_0042.JPG", 480, &[]);
    let tagged = put_shot(&home, "B/IMG_0042.JPG", 480, &["-XMP:Subject=lake"]);
    import(&home, &[]);
    assert_eq!(proposed_by_tidy_up(&home), [tagged.as_str()]);
    assert_eq!(proposed_by_look_alikes(&home), (original, vec![tagged]));
}

#[test]
fn a_smaller_copy_is_proposed_until_somebody_rates_it() {
    let home = Household::found();
    put_shot(&home, "A/IMG_0042.JPG", 480, &["-ExifImageWidth=480"]);
    let copy = put_shot(&home, "B/IMG_0042.JPG", 360, &["-ExifImageWidth=480"]);
    import(&home, &[]);
    assert_eq!(proposed_by_tidy_up(&home), [copy.as_str()]);
    assert_eq!(proposed_by_look_alikes(&home).1, [copy.as_str()]);
    home.json(["edit", &copy, "--rating", "3"]);
    assert!(proposed_by_tidy_up(&home).is_empty());
    assert!(proposed_by_look_alikes(&home).1.is_empty());
}

#[test]
fn a_shot_that_somebody_has_rated_chosen_or_restored_is_not_proposed() {
    let home = Household::found();
    let node = home.serve();
    let shots = series(1, 8, "2019:07:12 10:00").enumerate();
    let ids = Vec::from_iter(shots.map(|(take, bytes)| {
        put(&home.folder(&format!("Photos/{take}.jpg")), &bytes);
        hex::encode(Sha256::digest(bytes))
    }));
    import(&home, &[]);
    let [
        best,
        rated,
        restored,
        cover,
        in_book,
        kept,
        given_up,
        untouched,
    ] = &ids[..]
    else {
        panic!("there are eight shots");
    };
    home.json(["edit", best, "--rating", "5"]);
    home.json(["edit", rated, "--rating", "1"]);
    home.json(["edit", restored, "--trash", "on"]);
    home.json(["edit", restored, "--trash", "off"]);
    home.json(["edit", in_book, "--add-album", "Book"]);
    home.json(["edit", "type:photo", "--add-album", "All"]);
    let settings = json!({ "cover": cover });
    let path = "/api/v1/albums/All/settings";
    let _ = node.client().send("PATCH", path, &settings).is(200);
    home.json(["alike", "--keep", kept, given_up]);
    house::settle();

    assert_eq!(proposed_by_tidy_up(&home), [untouched.as_str()]);
    let (_, proposed) = proposed_by_look_alikes(&home);
    assert!(proposed.iter().all(|id| id == untouched), "{proposed:?}");
}

#[test]
fn the_command_and_the_api_leave_archived_look_alikes_out_as_the_app_does() {
    let home = Household::found();
    let _node = home.serve();
    put_shot(&home, "A/IMG_0042.JPG", 480, &[]);
    let copy = put_shot(&home, "B/IMG_0042.JPG", 360, &[]);
    import(&home, &[]);
    home.json(["edit", &copy, "--archive", "on"]);
    house::settle();
    assert_eq!(home.json(["alike"])["total"], 0);
    assert_eq!(home.ask_node("/api/v1/alike")["total"], 0);
    assert_eq!(home.json(["alike", "--archived"])["total"], 1);
}
