//! What the fifth release added: edited versions, folders in place with their disks, and the thefts and held changes
//! in the ledger.

use harness::house;
use harness::library::Node;
use serde_json::{Value, json};

use crate::release::FIFTH;

/// The versions of `P0014.JPG`, which another program has cropped.
const VERSIONS: [&str; 2] = [
    "ad88f7239662f8fe8f0a7410119a851053b00f88a78a3e4e4c804be2a0d79942",
    "2478abd1ddfbf6ecd88ab42293f1385cbfbe08e249d0355eade94bc322ce1a58",
];

/// The photos that a visitor gets with one of the links in `access.json`.
fn visited(node: &Node, link: &str) -> Vec<Value> {
    let secret = json!({ "secret": FIFTH.secret(link) });
    let visit = node.stranger().send("POST", "/api/v1/visits", &secret);
    let id = visit.json()["link"]["id"].as_str().unwrap().to_owned();
    let cookie = visit.header("set-cookie").split(';').next().unwrap();
    let path = format!("/api/v1/visits/{id}/photos");
    let shown = node
        .stranger()
        .ask("GET", &path, &[("cookie", cookie)], b"");
    shown.is(200).json()["photos"].as_array().unwrap().clone()
}

#[test]
fn a_cropped_file_is_still_a_version_of_its_photo() {
    let home = FIFTH.recovered();
    home.run(["reindex"]).succeeded();
    assert_eq!(
        home.json(["show", VERSIONS[1]])["versions"],
        json!(VERSIONS)
    );
    home.finds("P0014.JPG", 1);
}

#[test]
fn a_held_caption_is_at_home_and_visitors_do_not_get_it() {
    let home = FIFTH.recovered();
    let node = home.serve();
    house::settle();
    let held = home.json(["held"]);
    assert_eq!(held["changes"][0]["change"]["caption"], "Not for visitors");
    home.finds("\"not for visitors\"", 1);
    let photos = visited(&node, "held_link");
    assert_eq!(
        Vec::from_iter(photos.iter().map(|photo| &photo["caption"])),
        [""]
    );
}

#[test]
fn the_link_of_a_smart_album_shows_the_same_photos() {
    let home = FIFTH.recovered();
    let node = home.serve();
    house::settle();
    assert_eq!(visited(&node, "smart_link").len(), 3);
}

#[test]
fn the_theft_still_asks_for_a_new_password() {
    let home = FIFTH.stored();
    let _node = home.serve();
    let theft = home.ask_node("/api/v1/household/theft");
    assert_eq!(
        json!([theft["device"], theft["needs_key"], theft["needs_password"]]),
        json!(["Old laptop", false, true])
    );
}

#[test]
fn the_folder_in_place_is_still_followed() {
    let listed = FIFTH.stored().json(["import", "--watch"]);
    let mut folders = listed["folders"].as_array().unwrap().iter();
    let followed = folders.find(|folder| folder["in_place"] == true);
    assert_eq!(followed.unwrap()["path"], "/srv/miller-family/in-place");
}
