//! Two people of one household change the same things without knowing of each other: on all devices
//! nothing is lost, and what one of them did in vain is told.

use std::fs;

use harness::house;
use harness::library::Household;
use harness::three::Three;
use serde_json::{Value, json};

/// Stores a new file with the first device; returns its id.
fn store(three: &Three, text: &str) -> String {
    let path = format!("/api/v1/files?name={text}.txt");
    let stored = three.client(0).ask("POST", &path, &[], text.as_bytes());
    stored.is(201).json()["id"].as_str().unwrap().to_owned()
}

/// While the third device is off, `online` acts on the first one; then `alone` acts on the third, which
/// has heard nothing. Ends when all devices agree.
fn apart(three: &mut Three, online: impl Fn(&Household), alone: impl Fn(&Household)) {
    assert!(three.nodes[2].take().unwrap().terminate().success());
    online(&three.homes[0]);
    for n in [0, 1] {
        assert!(three.nodes[n].take().unwrap().terminate().success());
    }
    alone(&three.homes[2]);
    for n in 0..3 {
        three.start(n);
    }
    three.settle();
}

fn shown(three: &Three, n: usize, id: &str) -> Value {
    let shown = three.client(n).get(&format!("/api/v1/photos/{id}"));
    shown.is(200).json()
}

/// On each device the photo stands as `expected` says, in the fields that it names.
fn stands(three: &Three, id: &str, expected: &Value) {
    for n in 0..3 {
        let photo = shown(three, n, id);
        for (field, value) in expected.as_object().unwrap() {
            assert_eq!(photo[field], *value, "{field} on device {n}: {photo}");
        }
    }
}

fn conflicts(three: &Three, id: &str) -> usize {
    shown(three, 1, id)["conflicts"].as_array().unwrap().len()
}

#[test]
fn concurrent_offline_edits_by_two_people_lose_no_photos() {
    let mut three = Three::found();
    let names = ["best", "other", "captioned", "thrown", "sommer"];
    let [best, other, captioned, thrown, sommer] = names.map(|name| store(&three, name));
    three.homes[0].json(["edit", &sommer, "--add-album", "Sommer"]);
    three.homes[0].json(["albums", "add", "Urlaub"]);
    three.agree();
    let keep = |home: &Household, keep: &str, other: &str| {
        home.run(["alike", "--keep", keep, other]).succeeded();
    };
    apart(
        &mut three,
        |home| {
            keep(home, &best, &other);
            home.json(["edit", &captioned, "--trash", "on"]);
            home.json(["edit", &thrown, "--trash", "on"]);
            home.json(["albums", "rename", "Sommer", "Urlaub", "--yes"]);
        },
        |home| {
            keep(home, &other, &best);
            home.json(["edit", &captioned, "--caption", "Oma"]);
            home.json(["albums", "remove", "Urlaub", "--yes"]);
        },
    );
    for id in [&best, &other] {
        stands(&three, id, &json!({ "trashed": false }));
        assert_eq!(conflicts(&three, id), 1);
    }
    stands(
        &three,
        &captioned,
        &json!({ "trashed": false, "caption": "Oma" }),
    );
    assert_eq!(conflicts(&three, &captioned), 1);
    stands(&three, &thrown, &json!({ "trashed": true }));
    stands(&three, &sommer, &json!({ "albums": ["Urlaub"] }));
}

/// One device purges a photo that another, which is off, has taken out of the trash and captioned.
#[test]
fn a_photo_rescued_offline_survives_a_concurrent_purge() {
    let mut three = Three::found();
    let [rescued, gone] = ["rescued", "gone"].map(|name| store(&three, name));
    for id in [&rescued, &gone] {
        three.homes[0].json(["edit", id, "--trash", "on"]);
    }
    three.agree();
    for home in &three.homes {
        assert!(home.blob(&rescued).exists() && home.blob(&gone).exists());
    }
    let copies = |id| shown(&three, 0, id)["replicas"].as_array().unwrap().len();
    assert_eq!([copies(&rescued), copies(&gone)], [3, 3]);
    apart(
        &mut three,
        |home| {
            home.run(["purge", &rescued, &gone, "--yes"]).succeeded();
            house::settle();
            assert!(!home.blob(&rescued).exists() && !home.blob(&gone).exists());
        },
        |home| {
            home.json(["edit", &rescued, "--trash", "off", "--caption", "Oma"]);
        },
    );
    let back = |n: usize| three.homes[n].blob(&rescued).exists();
    assert!((0..3).all(back), "the photo is back on all devices");
    stands(
        &three,
        &rescued,
        &json!({ "trashed": false, "purged": false, "caption": "Oma" }),
    );
    // People are told that somebody had deleted it.
    assert_eq!(conflicts(&three, &rescued), 1);
    assert_eq!(fs::read(three.homes[0].blob(&rescued)).unwrap(), b"rescued");
    for home in &three.homes {
        assert!(!home.blob(&gone).exists());
    }
}

#[test]
fn all_devices_tell_that_two_of_them_have_renamed_one_album() {
    let mut three = Three::found();
    let photo = store(&three, "photo");
    three.homes[0].json([
        "edit",
        &photo,
        "--add-album",
        "Summer",
        "--add-album",
        "Winter",
    ]);
    three.agree();
    let rename = |home: &Household, to| {
        home.json(["albums", "rename", "Summer", to]);
        home.json(["albums", "rename", "Winter", "Snow"]);
    };
    apart(
        &mut three,
        |home| rename(home, "Crete"),
        |home| rename(home, "Greece"),
    );
    let names = |n| {
        let listed = three.client(n).get("/api/v1/albums").json();
        let albums = listed["albums"].as_array().unwrap().iter();
        Value::from_iter(albums.map(|album| json!([album["name"], album["replaced_name"]])))
    };
    for n in 0..3 {
        assert_eq!(names(n), json!([["Greece", "Crete"], ["Snow", null]]));
    }

    // The other name can be that of an album with only hidden photos.
    let secret = store(&three, "secret");
    three.homes[0].json(["edit", &secret, "--add-album", "Greece"]);
    let hide = |state| three.homes[0].json(["edit", &secret, "--hide", state]);
    hide("on");
    assert_eq!(names(0), json!([["Greece", null], ["Snow", null]]));
    hide("off");

    three.homes[0].json(["albums", "rename", "Greece", "Crete"]);
    assert_eq!(names(0), json!([["Crete", null], ["Snow", null]]));
}
