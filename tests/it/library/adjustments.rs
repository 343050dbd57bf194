//! Edited photos: they look the same everywhere, and their originals do not change.

use std::fs;

use harness::house;
use harness::http::{Answer, Client};
use harness::library::Household;
use image::imageops::{self, FilterType};
use image::{DynamicImage, Rgb, RgbImage};
use serde_json::{Value, json};

use crate::export::sidecars::exiftool;

/// A dull JPEG of 1600 × 1200 px, in which each part has a colour of its own. `blue` makes it another file.
pub(crate) fn gradient(blue: u8) -> Vec<u8> {
    let part = |at: u32, of: u32| 40 + u8::try_from(at * 120 / of).unwrap();
    let file = tempfile::NamedTempFile::with_suffix(".jpg").unwrap();
    harness::generated::copy((include_str!("adjustments.rs"), blue), file.path(), |to| {
        let colour = |x, y| Rgb([part(x, 1600), part(y, 1200), blue]);
        RgbImage::from_fn(1600, 1200, colour).save(to).unwrap();
    });
    fs::read(file).unwrap()
}

/// Uploads a file and returns its id.
pub(crate) fn upload(client: &Client, name: &str, bytes: &[u8]) -> String {
    let added = client.ask("POST", &format!("/api/v1/files?name={name}"), &[], bytes);
    added.json()["id"].as_str().unwrap().to_owned()
}

pub(crate) fn change(client: &Client, id: &str, change: &Value) -> Answer {
    client.send("PATCH", &format!("/api/v1/photos/{id}"), change)
}

fn decoded(jpeg: &[u8]) -> RgbImage {
    image::load_from_memory(jpeg).unwrap().to_rgb8()
}

/// Expects the same shape and colours, at any size.
fn assert_alike(one: &RgbImage, other: &RgbImage, what: &str) {
    let shape = |of: &RgbImage| f64::from(of.width()) / f64::from(of.height());
    assert!(
        (shape(one) / shape(other) - 1.0).abs() < 0.02,
        "{what}: {} and {}",
        shape(one),
        shape(other)
    );
    // The generic functions of `imageops` would be compiled with the tests, without optimisation.
    let small = |of: DynamicImage| of.resize_exact(12, 12, FilterType::Triangle).into_rgb8();
    let [one, other] = [one, other].map(|of| small(of.clone().into()));
    let most = one
        .iter()
        .zip(other.iter())
        .map(|(a, b)| a.abs_diff(*b))
        .max();
    assert!(most < Some(8), "{what}: differs by {most:?}");
}

#[test]
fn an_edit_looks_the_same_in_preview_viewer_and_export_on_all_devices_until_it_is_reset() {
    let [(home, one), (_other, two)] = Household::two();
    let clients = [one.client(), two.client()];
    let original = gradient(90);
    let id = upload(&clients[0], "lake.jpg", &original);
    let at = |path: &str| format!("/api/v1/photos/{id}{path}");
    let adjust = |adjustments: &Value| {
        assert_eq!(
            change(&clients[0], &id, &json!({ "adjustments": adjustments })).status,
            200
        );
        let adjusted = clients[0].get(&at("")).json()["adjustments"].clone();
        house::settle();
        assert_eq!(clients[1].get(&at("/original")).status, 200);
        assert_eq!(clients[1].get(&at("")).json()["adjustments"], adjusted);
    };
    let tone = clients[0].get(&at("/improvement")).is(200).json();
    let turned =
        imageops::crop_imm(&imageops::rotate90(&decoded(&original)), 120, 800, 960, 800).to_image();
    let edits = [
        (
            json!({ "rotate": 90, "crop": [0.1, 0.5, 0.9, 1.0] }),
            Some(turned),
        ),
        (
            json!({ "rotate": 270, "straighten": -12.5, "crop": [0.3, 0.1, 0.6, 0.7], "tone": tone }),
            None,
        ),
        (json!({ "tone": tone }), None),
        (
            json!({ "channels": clients[0].get(&at("/restoration")).is(200).json(), "brightness": 20, "contrast": -10, "warmth": 30 }),
            None,
        ),
    ];
    for (adjustments, expected) in edits {
        adjust(&adjustments);
        let exported = clients[0].get(&at("/export")).is(200).body;
        let expected = expected.unwrap_or_else(|| decoded(&exported));
        for path in [
            "/thumbnail",
            "/thumbnail?size=1080",
            "/picture",
            "/export",
            "/export?format=jpeg&size=300",
        ] {
            for client in &clients {
                let shown = decoded(&client.get(&at(path)).is(200).body);
                assert_alike(&shown, &expected, &format!("{path} of {adjustments}"));
            }
        }
        assert_eq!(clients[1].get(&at("/export")).body, exported);
        assert_eq!(clients[1].get(&at("/original")).body, original);
        assert_eq!(
            clients[1].get(&at("/export?format=originals")).body,
            original
        );
    }
    let improved = decoded(&clients[0].get(&at("/export")).body);
    let range = improved.iter().max().unwrap() - improved.iter().min().unwrap();
    assert!(
        range > 160,
        "the original has 120, the improved photo {range}"
    );

    let export = |name: &str| {
        let to = home.folder(name);
        home.run([
            "export",
            "type:photo",
            "--to",
            to.to_str().unwrap(),
            "--template",
            "{name}",
        ])
        .succeeded();
        let files = fs::read_dir(to).unwrap().map(|entry| entry.unwrap().path());
        let mut jpegs = files.filter(|path| path.extension().is_some_and(|ending| ending == "jpg"));
        fs::read(jpegs.next().unwrap()).unwrap()
    };
    assert_alike(&decoded(&export("edited")), &improved, "the exported file");
    adjust(&json!({}));
    assert_eq!(export("reset"), original);
    assert_eq!(clients[1].get(&at("/export")).body, original);
}

#[test]
fn impossible_edits_are_refused_and_change_nothing() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = upload(&client, "lake.jpg", &gradient(90));
    for (adjustments, word) in [
        (json!({ "crop": [0.5, 0.5, 0.5, 0.9] }), "crop"),
        (json!({ "crop": [0.9, 0.1, 0.2, 0.9] }), "crop"),
        (json!({ "crop": [0, 0, 7, 1] }), "crop"),
        (json!({ "rotate": 45 }), "90"),
        (json!({ "straighten": 1e9 }), "45"),
        (
            json!({ "tone": { "black": 200, "white": 100, "gamma": 1 } }),
            "black",
        ),
    ] {
        let refused = change(
            &client,
            &id,
            &json!({ "adjustments": adjustments, "rating": 5 }),
        )
        .is(422)
        .json();
        assert!(
            refused["detail"].as_str().unwrap().contains(word),
            "{refused}"
        );
    }
    assert_eq!(
        client.get(&format!("/api/v1/photos/{id}")).json()["rating"],
        0
    );
}

#[test]
fn a_copy_for_others_has_place_and_people_only_if_asked() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let file = home.folder("lake.jpg");
    fs::write(&file, gradient(90)).unwrap();
    let tags = [
        "-GPSLatitude=43.77",
        "-GPSLatitudeRef=N",
        "-GPSLongitude=11.25",
        "-GPSLongitudeRef=E",
    ];
    exiftool(
        &[
            &tags[..],
            &["-PersonInImage=Anna", "-City=Fiesole", "-Artist=Anna"],
        ]
        .concat(),
        &file,
    );
    let id = upload(&client, "lake.jpg", &fs::read(&file).unwrap());
    for (place, people) in [(false, false), (true, false), (false, true)] {
        let path = format!(
            "/api/v1/photos/{id}/export?format=jpeg&size=800&place={place}&people={people}"
        );
        let copy = client.get(&path).is(200).body;
        assert_eq!(decoded(&copy).dimensions(), (800, 600));
        fs::write(&file, copy).unwrap();
        let all = exiftool(&["-a", "-n"], &file);
        assert_eq!(
            (all.contains("43.77"), all.contains("Anna")),
            (place, people),
            "{all}"
        );
        assert!(place || !all.contains("Fiesole"), "{all}");
    }
}

#[test]
fn rotating_many_keeps_their_crops_and_is_one_action() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let ids = [10, 200].map(|blue| upload(&client, "lake.jpg", &gradient(blue)));
    upload(&client, "notes.txt", b"not a picture");
    assert_eq!(
        change(
            &client,
            &ids[0],
            &json!({ "adjustments": { "crop": [0, 0, 0.5, 0.25] } })
        )
        .status,
        200
    );
    let shown = || {
        ids.each_ref()
            .map(|id| decoded(&client.get(&format!("/api/v1/photos/{id}/picture")).body))
    };
    let before = shown();
    let done = client.send(
        "POST",
        "/api/v1/rotate",
        &json!({ "query": "", "degrees": -90 }),
    );
    assert_eq!(done.is(200).json()["photos"], 2);
    for (now, before) in shown().iter().zip(&before) {
        assert_alike(now, &imageops::rotate270(before), "rotated");
    }
    home.run(["undo"]).succeeded();
    assert!(shown() == before);
}
