//! What the fourth release added: versions of files, followed folders, the regions of trips, and what waits for a
//! person after a theft or a restore.
//!
//! Some of that does not fit into one household, so `other-libraries.tar.gz` has three small libraries:
//!
//! - `adopted` was restored from `backup`, which has two branches. It has adopted a caption, and an unhiding waits.
//! - `gap` was restored from a backup that lacked a segment, so its tokens are off.
//! - `trip` has an accepted trip to Florence, with two photos that have no position.

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::pictures::put;
use serde_json::{Value, json};

use crate::records::is_whole;
use crate::release::FOURTH;

/// The versions of `P0014.JPG`, which has got three stars in another program.
const VERSIONS: [&str; 2] = [
    "ad88f7239662f8fe8f0a7410119a851053b00f88a78a3e4e4c804be2a0d79942",
    "cdae3fdb186e5e0bb68033b8a9b44f81c546a7e22b589c89d312eb7c1f26a727",
];

/// The first version of the file in place. It was overwritten before there was a backup.
const OVERWRITTEN: &str = "b927b5da9393ee18e52317466abe888490ac21990e5803d82ed6c2f18d71888d";

/// The photo that a family member's phone has made a favourite.
const FAVOURITE: &str = "69d575c28c3e2f2d5ee1dd99a7128d6642d6935ab95e4e6449f196a318315bff";

/// One of `other-libraries.tar.gz`, after it was told to go on in its new place.
fn other_library(name: &str) -> Household {
    let home = Household::nowhere().on_another_machine();
    FOURTH.unpack_from("other-libraries.tar.gz", name, &home.folder(""));
    std::fs::rename(home.folder(name), home.root()).unwrap();
    home.run(["devices", "recover", "--yes"]).succeeded();
    home
}

#[test]
fn each_stored_version_keeps_its_bytes_and_names_its_photo() {
    let home = FOURTH.recovered();
    let node = home.serve();
    for id in VERSIONS {
        let original = node.client().get(&format!("/api/v1/photos/{id}/original"));
        let file = home.folder(id);
        put(&file, &original.is(200).body);
        assert!(is_whole(&file, id), "{id}");
    }
    home.json(["edit", VERSIONS[0], "--add-tag", "later"]);
    assert_eq!(home.json(["show", VERSIONS[1]])["tags"], json!(["later"]));
}

#[test]
fn an_overwritten_version_names_its_photo_and_is_not_lost() {
    let home = FOURTH.recovered();
    let shown = home.json(["show", OVERWRITTEN]);
    assert_eq!(shown["current_version"].as_str(), FOURTH.in_place);
    home.finds("is:lost", 0);
}

#[test]
fn a_file_in_place_that_changes_again_stays_its_photo() {
    let home = FOURTH.recovered();
    let folder = home.folder("in-place");
    let mut exiftool = std::process::Command::new("exiftool");
    exiftool.args(["-overwrite_original", "-XMP:Rating=2"]);
    ran(exiftool.arg(&folder)).succeeded();
    ran(home.command(["import", "--in-place"]).arg(&folder)).succeeded();
    home.finds("tag:\"tagged in place\" rating:2", 1);
    home.finds("", FOURTH.shown.into());
}

#[test]
fn the_folder_in_place_is_still_followed() {
    let listed = FOURTH.stored().json(["import", "--watch"]);
    let folders = listed["folders"].as_array().unwrap().iter();
    let folders = folders.map(|folder| json!([folder["path"], folder["in_place"]]));
    assert_eq!(
        Value::from_iter(folders),
        json!([
            ["/srv/miller-family/Scans", false],
            ["/srv/miller-family/in-place", true]
        ])
    );
}

#[test]
fn nobody_is_asked_again_about_the_deleted_file() {
    let home = FOURTH.recovered();
    let _node = home.serve();
    house::advance(house::minutes(2));
    assert_eq!(home.ask_node("/api/v1/deleted-files")["ids"], json!([]));
    home.finds("P0013.JPG", 1);
}

#[test]
fn the_history_names_the_phone_that_made_a_change() {
    let history = FOURTH.stored().json(["show", FAVOURITE, "--history"]);
    let mut entries = history["entries"].as_array().unwrap().iter();
    let change = entries.find(|entry| entry["change"]["favorite"] == true);
    assert_eq!(change.unwrap()["phone"], "Anna", "{history}");
}

#[test]
fn the_theft_is_still_listed() {
    let home = FOURTH.stored();
    let _node = home.serve();
    let theft = home.ask_node("/api/v1/household/theft");
    assert_eq!(
        (&theft["device"], &theft["needs_key"]),
        (&json!("Old laptop"), &json!(false))
    );
}

#[test]
fn the_theft_moves_from_its_file_into_the_ledger() {
    let home = FOURTH.recovered();
    let _node = home.serve();
    house::settle();
    for file in ["stolen.json", "spare/stolen.json"] {
        assert!(!home.root().join(file).exists(), "{file}");
    }
    // A removed device that is not known as stolen would be offered for a report.
    let former = home.ask_node("/api/v1/household/theft")["former"].to_string();
    assert!(!former.contains("Old laptop"), "{former}");
    assert_eq!(home.json(["status"])["lost_files"], Value::Null);
}

#[test]
fn an_adopted_unhiding_waits_until_a_person_accepts_it() {
    let home = other_library("adopted");
    FOURTH.unpack_from("other-libraries.tar.gz", "backup", &home.folder(""));
    let mut connect = home.command(["household", "--yes", "--bucket"]);
    ran(connect.arg(home.folder("backup"))).succeeded();
    let _node = home.serve();
    house::settle();
    home.finds("Grandma is:favorite rating:4", 1);
    home.finds("is:hidden", 1);
    assert_eq!(home.json(["status"])["lost_files"], Value::Null);
    home.run(["devices", "accept", "Desktop"]).succeeded();
    house::settle();
    home.finds("is:hidden", 0);
}

#[test]
fn tokens_are_off_after_a_gap_until_a_person_switches_them_on() {
    let home = other_library("gap");
    let node = home.serve();
    let answers = || {
        ["token_before_gap", "token_behind_gap"].map(|name| {
            let client = Client::new(node.api(), Some(&FOURTH.secret(name)));
            client.get("/api/v1/search").status
        })
    };
    assert_eq!(answers(), [401, 401]);
    assert_eq!(home.json(["resume-access"])["resumed"], true);
    assert_eq!(answers(), [200, 200]);
}

#[test]
fn the_region_of_a_trip_is_a_place_but_no_position() {
    let home = other_library("trip");
    home.run(["reindex"]).succeeded();
    let found = home.json(["search", "trip1.jpg"]);
    let photo = home.json(["show", found["photos"][0]["id"].as_str().unwrap()]);
    assert_eq!(
        json!([photo["place"], photo["place_guess"], photo["position"]]),
        json!(["Tuscany, Italy", "trip_region", null])
    );
}
