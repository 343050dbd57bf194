//! What the link of a smart album shows while its photos are analysed, and after another program has changed a file.

use std::fs;

use harness::house;
use harness::library::{Household, Node};
use harness::pictures::{put, sidecar, with_xmp};
use harness::vision::{install_models, picture, wait_for_job};
use serde_json::json;

use super::{found, search};
use crate::links::{Visitor, link};

const CAT: &str = "photos/c1.png";

/// A household with a cat and a rocket. `serve` is not running, so nothing is analysed.
fn with_photos() -> Household {
    let home = Household::found();
    install_models(&home, &["things"]);
    fs::create_dir(home.folder("photos")).unwrap();
    for name in ["cat", "rocket"] {
        let source = picture(&format!("things/{name}.jpg"));
        let path = home.folder("photos").join(format!("{}1.png", &name[..1]));
        image::open(source).unwrap().save(path).unwrap();
    }
    import(&home);
    home
}

fn import(home: &Household) {
    home.json(["import".as_ref(), home.folder("photos").as_os_str()]);
}

/// Saves the `original` of the cat with one value, as another program does, and imports the changed file.
fn save_cat(home: &Household, original: &[u8], field: &str, value: &str) {
    fs::write(home.folder(CAT), with_xmp(original, &sidecar(field, value))).unwrap();
    import(home);
}

/// Recognition pauses on battery power, so files that arrive afterwards have no findings.
fn restart_on_battery(home: &Household, node: Node) -> Node {
    house::switch_off(node);
    put(&home.folder("power/BAT0/type"), b"Battery\n");
    put(&home.folder("power/BAT0/status"), b"Discharging\n");
    let supplies = home.folder("power").display().to_string();
    home.serve_with([("KINFOLIO_POWER_SUPPLY".to_owned(), supplies)])
}

fn held_changes(home: &Household) -> usize {
    home.json(["held"])["changes"].as_array().unwrap().len()
}

fn visitor_of(query: &str, home: &Household, node: &Node) -> Visitor {
    let album = json!({ "name": "Lake" });
    let _ = node.client().send("POST", "/api/v1/albums", &album).is(200);
    let settings = json!({ "search": query });
    let _ = node
        .client()
        .send("PATCH", "/api/v1/albums/Lake/settings", &settings)
        .is(200);
    let (secret, _) = link(home, node, json!({}));
    Visitor::of(node, &secret, None)
}

#[test]
fn system_a_link_that_leaves_out_a_thing_shows_no_photo_that_was_never_analysed() {
    let home = with_photos();
    // This is the file that three crashes on the cat leave: one attempt, for things.
    let cat = home.json(["search", "\"c1.png\""])["photos"][0]["id"].clone();
    let attempts = [
        &[1, 1][..],
        &hex::decode(cat.as_str().unwrap()).unwrap(),
        &[3],
    ]
    .concat();
    fs::create_dir_all(home.root().join("recognised")).unwrap();
    fs::write(home.root().join("recognised/attempts"), attempts).unwrap();
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "things", 2);

    let visitor = visitor_of("-thing:cat", &home, &node);
    assert_eq!(found(&client, "-thing:cat").len(), 2);
    assert_eq!(
        json!(visitor.ids()),
        json!([search(&client, "\"r1.png\"")[0]["id"]])
    );
}

#[test]
fn system_the_gate_judges_a_changed_file_by_the_findings_of_its_picture() {
    for (query, is_shown) in [("thing:cat", true), ("-thing:cat", false)] {
        let home = with_photos();
        let node = home.serve();
        let client = node.client();
        wait_for_job(&client, "things", 2);
        visitor_of(query, &home, &node);

        let original = fs::read(home.folder(CAT)).unwrap();
        save_cat(&home, &original, "dc:description", "Only for us");
        assert_eq!(held_changes(&home), usize::from(is_shown), "{query}");
        let id = search(&client, "\"c1.png\"")[0]["id"].clone();
        let cat = client
            .get(&format!("/api/v1/photos/{}", id.as_str().unwrap()))
            .json();
        assert_eq!(cat["versions"].as_array().unwrap().len(), 2, "{query}");
        assert_eq!(cat["caption"] == "Only for us", !is_shown, "{query}: {cat}");
    }
}

#[test]
fn system_a_caption_stays_held_while_the_changed_file_waits_for_recognition() {
    // In the second round, the file is already waiting for recognition when it gets the caption.
    for is_changed_twice in [false, true] {
        let home = with_photos();
        let node = home.serve();
        wait_for_job(&node.client(), "things", 2);
        visitor_of("thing:cat", &home, &node);
        let node = restart_on_battery(&home, node);
        let client = node.client();
        let original = fs::read(home.folder(CAT)).unwrap();
        if is_changed_twice {
            save_cat(&home, &original, "dc:subject", "pets");
        }
        save_cat(&home, &original, "dc:description", "Only for us");
        house::settle();
        assert!(found(&client, "thing:cat").is_empty());
        assert_eq!(held_changes(&home), 1, "twice: {is_changed_twice}");

        home.json(["transfers", "--continue-anyway", "battery"]);
        wait_for_job(&client, "things", 2);
        house::settle();
        let id = search(&client, "thing:cat")[0]["id"].clone();
        assert_eq!(home.json(["show", id.as_str().unwrap()])["caption"], "");
    }
}

#[test]
fn system_an_edited_picture_is_held_although_it_has_no_findings_yet() {
    let home = with_photos();
    let node = home.serve();
    wait_for_job(&node.client(), "things", 2);
    let visitor = visitor_of("thing:cat", &home, &node);
    let shown = visitor.ids();

    let cat = image::open(home.folder(CAT)).unwrap();
    cat.rotate90().save(home.folder(CAT)).unwrap();
    import(&home);
    house::settle();
    assert_eq!(held_changes(&home), 1);
    assert_eq!(visitor.ids(), shown);
}

#[test]
fn system_a_caption_is_held_while_an_edited_picture_waits_for_recognition() {
    let home = with_photos();
    let node = home.serve();
    wait_for_job(&node.client(), "things", 2);
    let visitor = visitor_of("thing:cat", &home, &node);
    assert_eq!(visitor.ids().len(), 1);
    let node = restart_on_battery(&home, node);
    let client = node.client();

    // The family agrees to the edited picture. That version cannot inherit findings, so the album misses it for now.
    let cat = image::open(home.folder(CAT)).unwrap();
    cat.fliph().save(home.folder(CAT)).unwrap();
    import(&home);
    home.json(["held", "apply", "--all"]);
    house::settle();
    assert!(found(&client, "thing:cat").is_empty());

    let edited = fs::read(home.folder(CAT)).unwrap();
    save_cat(&home, &edited, "dc:description", "Only for us");
    assert_eq!(held_changes(&home), 1);

    home.json(["transfers", "--continue-anyway", "battery"]);
    wait_for_job(&client, "things", 2);
    house::settle();
    let id = search(&client, "thing:cat")[0]["id"].clone();
    assert_eq!(home.json(["show", id.as_str().unwrap()])["caption"], "");
}

#[test]
fn system_a_script_may_unhide_a_changed_photo_that_was_never_in_the_album() {
    let home = with_photos();
    let node = home.serve();
    wait_for_job(&node.client(), "things", 2);
    visitor_of("thing:dog", &home, &node);
    let node = restart_on_battery(&home, node);

    let original = fs::read(home.folder(CAT)).unwrap();
    save_cat(&home, &original, "dc:subject", "pets");
    house::settle();
    let id = search(&node.client(), "\"c1.png\"")[0]["id"].clone();
    let id = id.as_str().unwrap();
    home.json(["edit", id, "--hide", "on"]);
    home.json(["edit", id, "--hide", "off"]);
    let cat = home.json(["show", id]);
    assert_eq!(cat["versions"].as_array().unwrap().len(), 2);
    assert_eq!(cat["hidden"], false);
    assert_eq!(held_changes(&home), 0);
}
