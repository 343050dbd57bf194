//! Photos whose dates and details an earlier release has misread get better ones, once.

use harness::house;
use harness::library::Household;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::situation::{Situation, Visit, id_of};

/// File names with dates that version 0.1 read wrongly: as noon, and as a day in 2096.
const MESSAGE: &str = "IMG-20190721-WA0001.jpg";
const BARCODE: &str = "4006381333931.jpg";
/// The same as the first, but a person has entered the date.
const CORRECTED: &str = "IMG-20190722-WA0002.jpg";

fn taken(pc: &Household, name: &str) -> String {
    let photo = pc.json(["show", &id_of(pc, name)]);
    photo["taken_at"].as_str().unwrap().to_owned()
}

fn times_reread(pc: &Household, name: &str) -> usize {
    let history = pc.json(["show", &id_of(pc, name), "--history"]);
    let entries = history["entries"].as_array().unwrap().iter();
    entries.filter(|entry| entry["what"] == "reread").count()
}

#[test]
fn improved_dates_reach_all_devices_once_and_can_be_undone() {
    let pc = Situation("misread_dates_0_1").updated("library");
    let node = pc.serve();
    house::advance(house::seconds(35));
    let laptop = pc.joined("Laptop");
    let _at_laptop = laptop.serve();
    house::settle();
    for device in [&pc, &laptop] {
        assert_eq!(taken(device, MESSAGE), "2019-07-21T00:00:00-00:00");
        assert!(!taken(device, BARCODE).starts_with("2096"));
        assert_eq!(taken(device, CORRECTED), "1965-08-12T10:00:00-00:00");
        let names = [MESSAGE, BARCODE, CORRECTED, "Unknown.jpg"];
        assert_eq!(names.map(|name| times_reread(device, name)), [1, 1, 1, 0]);
    }

    // The device that wrote them undoes them as one action. They do not come again.
    let undone = pc.json(["undo"]);
    assert_eq!(
        json!([undone["undone"], undone["reread"]]),
        json!([3, true])
    );
    node.kill();
    let _node = pc.serve();
    house::advance(house::minutes(2));
    for device in [&pc, &laptop] {
        assert_eq!(
            [MESSAGE, BARCODE].map(|name| taken(device, name)),
            ["2019-07-21T12:00:00-00:00", "2096-12-15T03:42:13.931+00:00"]
        );
    }
}

#[test]
fn a_date_from_a_sidecar_stays() {
    let pc = Situation("sidecar_date_0_1").updated("library");
    let _node = pc.serve();
    house::advance(house::seconds(35));
    assert_eq!(times_reread(&pc, MESSAGE), 1);
    assert_eq!(taken(&pc, "corrected.jpg"), "2019-07-13T04:20:30-00:00");
}

#[test]
fn a_photo_from_a_messenger_gets_its_date_at_the_update() {
    let pc = Situation("misread_dates_0_4").updated("library");
    let _node = pc.serve();
    house::advance(house::seconds(35));
    let dated = pc.json(["search", "has:date"]);
    let photos = dated["photos"].as_array().unwrap().iter();
    let names: Value = photos.map(|photo| photo["name"].clone()).collect();
    assert_eq!(names, json!([MESSAGE, CORRECTED]));
    assert_eq!(times_reread(&pc, MESSAGE), 1);
}

/// The title, caption, tags and stars of the photos of `unread_details_0_4`.
fn details(pc: &Household) -> Value {
    let names = [
        "film.mp4",
        "comment.jpg",
        "typed.jpg",
        "windows.jpg",
        "removed.jpg",
        "phone.jpg",
    ];
    let of = |name: &str| {
        let photo = pc.json(["show", &id_of(pc, name)]);
        json!([
            photo["title"],
            photo["caption"],
            photo["tags"],
            photo["rating"]
        ])
    };
    names.into_iter().map(|name| (name, of(name))).collect()
}

#[test]
fn details_that_were_not_read_arrive_and_leave_alone_what_people_have_done() {
    let situation = Situation("unread_details_0_4");
    let pc = situation.updated("library");
    let before = details(&pc);
    let node = pc.serve();
    house::advance(house::seconds(35));
    let expected = json!({
        // A person has removed the tag `secret` from it, and has renamed `garden` in the whole library.
        "film.mp4": ["", "First steps", ["birthday", "yard"], 4],
        "comment.jpg": ["", "At the lake", [], 0],
        "typed.jpg": ["", "Typed here", ["yard"], 0],
        "windows.jpg": ["Harvest", "With the tractor", [], 0],
        "removed.jpg": ["", "", [], 0],
        "phone.jpg": ["", "", [], 0],
    });
    assert_eq!(details(&pc), expected);
    assert_eq!(taken(&pc, "film.mp4"), "2019-08-14T19:30:00-04:00");
    pc.finds("camera:sony", 1);
    pc.finds("has:conflict", 0);
    let shared = situation.visited(&node, "Lake").unwrap();
    assert_eq!(shared.len(), 1);
    assert!(!json!(shared).to_string().contains("At the lake"));

    pc.json(["undo"]);
    house::advance(house::minutes(6));
    assert_eq!(details(&pc), before);
}

#[test]
fn a_caption_that_is_read_later_and_then_removed_is_not_exported() {
    let pc = Situation("unread_details_0_4").updated("library");
    let _node = pc.serve();
    house::advance(house::seconds(35));
    pc.run(["edit", "film.mp4", "--caption", ""]).succeeded();
    pc.run(["edit", "comment.jpg", "--caption", ""]).succeeded();
    let out = pc.folder("out");
    pc.run(["export", "--embed", "--to", out.to_str().unwrap()])
        .succeeded();
    for (name, text) in [("film.mp4", "First steps"), ("comment.jpg", "At the lake")] {
        let mut files = walkdir::WalkDir::new(&out).into_iter().flatten();
        let file = files.find(|file| file.file_name() == name).unwrap();
        let bytes = std::fs::read(file.path()).unwrap();
        assert!(!String::from_utf8_lossy(&bytes).contains(text), "{name}");
    }
}

#[test]
fn a_link_sends_no_original_with_an_unread_value_that_a_person_has_replaced_or_removed() {
    let pc = Situation("unread_details_0_4").updated("library");
    let node = pc.serve();
    house::advance(house::seconds(35));
    for name in ["typed.jpg", "removed.jpg", "film.mp4", "comment.jpg"] {
        pc.json(["edit", name, "--add-album", "Farm"]);
    }
    let address = "https://photos.example.org";
    pc.run(["household", "--public-address", address])
        .succeeded();
    let wanted = json!({ "album": "Farm", "expires": "7d", "originals": true });
    let link = node
        .client()
        .send("POST", "/api/v1/links", &wanted)
        .is(201)
        .json();
    let (_, secret) = link["url"].as_str().unwrap().split_once('#').unwrap();
    let visit = Visit::begin(&node, secret).unwrap();
    let download = |name: &str| {
        let path = format!("photos/{}?version=download", id_of(&pc, name));
        visit.get(&path).is(200).body
    };

    for (name, text) in [
        ("typed.jpg", "From the file"),
        ("removed.jpg", "With the tractor"),
        ("film.mp4", "secret"),
    ] {
        let bytes = download(name);
        assert!(!String::from_utf8_lossy(&bytes).contains(text), "{name}");
        assert_ne!(
            hex::encode(Sha256::digest(bytes)),
            id_of(&pc, name),
            "{name}"
        );
    }
    let untouched = hex::encode(Sha256::digest(download("comment.jpg")));
    assert_eq!(untouched, id_of(&pc, "comment.jpg"));
}
