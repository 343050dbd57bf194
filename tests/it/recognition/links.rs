//! What the link of a smart album shows while its photos are analysed, and after another program has changed a file.

use std::fs;

use harness::house;
use harness::library::{Household, Node};
use harness::pictures::{put, sidecar, with_xmp};
use harness::vision::{install_models, picture, wait_for_job};
use serde_json::{Value, json};

use super::{found, search};
use crate::sharing::links::{Visitor, link};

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
fn serve_on_battery(home: &Household) -> Node {
    put(&home.folder("power/BAT0/type"), b"Battery\n");
    put(&home.folder("power/BAT0/status"), b"Discharging\n");
    let supplies = home.folder("power").display().to_string();
    home.serve_with([("KINFOLIO_POWER_SUPPLY".to_owned(), supplies)])
}

/// Why each change is not shared yet.
fn unshared(home: &Household) -> Vec<Value> {
    let listed = home.json(["held"]);
    let changes = listed["changes"].as_array().unwrap().iter();
    changes.map(|change| change["why"].clone()).collect()
}

fn analyse_on_battery(home: &Household, node: &Node, photos: u64) {
    home.json(["transfers", "--continue-anyway", "battery"]);
    wait_for_job(&node.client(), "things", photos);
    house::settle();
}

fn reads(visitor: &Visitor, text: &str) -> bool {
    let page = visitor.ask("GET", "/photos", b"").is(200).json();
    page.to_string().contains(text)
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
    assert_eq!(unshared(&home), [""; 0]);
}

#[test]
fn system_what_is_recognised_later_joins_the_album_and_not_its_link() {
    let home = with_photos();
    let node = serve_on_battery(&home);
    let visitor = visitor_of("thing:cat", &home, &node);
    analyse_on_battery(&home, &node, 2);
    assert_eq!(found(&node.client(), "thing:cat"), ["c1.png"]);
    assert_eq!(visitor.ids(), [""; 0]);
    assert_eq!(unshared(&home), ["new"]);
    home.json(["held", "apply", "--album", "Lake"]);
    assert_eq!(visitor.ids().len(), 1);
}

#[test]
fn system_a_changed_file_is_offered_for_sharing_only_if_the_search_finds_its_picture() {
    for (query, expected) in [("thing:cat", &["differs"][..]), ("-thing:cat", &[])] {
        let home = with_photos();
        let node = home.serve();
        let client = node.client();
        wait_for_job(&client, "things", 2);
        let visitor = visitor_of(query, &home, &node);
        let shown = visitor.ids();

        let original = fs::read(home.folder(CAT)).unwrap();
        save_cat(&home, &original, "dc:description", "Only for us");
        house::settle();
        assert_eq!(unshared(&home), expected, "{query}");
        assert_eq!(visitor.ids(), shown, "{query}");
        assert!(!reads(&visitor, "Only for us"), "{query}");
        let id = search(&client, "\"c1.png\"")[0]["id"].clone();
        let cat = home.json(["show", id.as_str().unwrap()]);
        assert_eq!(cat["versions"].as_array().unwrap().len(), 2, "{query}");
        assert_eq!(cat["caption"], "Only for us", "{query}");
    }
}

#[test]
fn system_a_photo_stays_published_as_it_was_while_its_changed_file_waits_for_recognition() {
    // In the later rounds, the file is already waiting for recognition when it gets the caption.
    for first_change in [None, Some("tag"), Some("picture")] {
        let home = with_photos();
        let node = home.serve();
        wait_for_job(&node.client(), "things", 2);
        let visitor = visitor_of("thing:cat", &home, &node);
        let shown = visitor.ids();
        assert_eq!(shown.len(), 1);
        house::switch_off(node);
        let node = serve_on_battery(&home);
        let visitor = visitor.at(&node);
        house::settle();
        assert_eq!(visitor.ids(), shown);
        if first_change == Some("picture") {
            // That version cannot inherit findings.
            let cat = image::open(home.folder(CAT)).unwrap();
            cat.fliph().save(home.folder(CAT)).unwrap();
            import(&home);
        }
        let original = fs::read(home.folder(CAT)).unwrap();
        if first_change == Some("tag") {
            save_cat(&home, &original, "dc:subject", "pets");
        }
        save_cat(&home, &original, "dc:description", "Only for us");
        house::settle();
        assert!(found(&node.client(), "thing:cat").is_empty());
        assert!(!reads(&visitor, "Only for us"), "{first_change:?}");

        analyse_on_battery(&home, &node, 2);
        home.finds("\"only for us\"", 1);
        // Without an edit, a link reads its list again only after a minute.
        home.json(["edit", "r1.png", "--rating", "3"]);
        assert_eq!(unshared(&home), ["differs"], "{first_change:?}");
        assert_eq!(visitor.ids(), shown, "{first_change:?}");
        assert!(!reads(&visitor, "Only for us"), "{first_change:?}");
    }
}

#[test]
fn system_a_link_keeps_the_published_picture_when_the_turned_one_is_recognised() {
    let home = with_photos();
    let node = home.serve();
    wait_for_job(&node.client(), "things", 2);
    let visitor = visitor_of("thing:cat", &home, &node);
    let shown = visitor.ids();

    let cat = image::open(home.folder(CAT)).unwrap();
    cat.rotate90().save(home.folder(CAT)).unwrap();
    import(&home);
    house::settle();
    assert_eq!(unshared(&home), ["differs"]);
    assert_eq!(visitor.ids(), shown);
}
