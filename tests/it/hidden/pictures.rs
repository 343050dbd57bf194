//! What is hidden, purged or withheld does not reach a visitor or a token by another way.

use std::time::Duration;

use harness::house;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, sidecar, small, with_xmp};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::import;
use crate::adjustments::upload;
use crate::links::{Visitor, link};

/// A file with the picture `number` and this caption.
fn file(number: u64, caption: &str) -> Vec<u8> {
    with_xmp(
        &small(&mut Prng::new(number)),
        &sidecar("dc:description", caption),
    )
}

/// A household whose album Lake has `a.png` and `b.png` from its folder `Photos`. Returns the id of the first.
fn with_album() -> (Household, Node, String) {
    let home = Household::found();
    let node = home.serve();
    let folder = home.folder("Photos");
    put(&folder.join("a.png"), &file(1, "At the lake"));
    put(&folder.join("b.png"), &file(2, "On the way"));
    ran(home.command(["import", "--album", "Lake"]).arg(&folder)).succeeded();
    let id = upload(&node.client(), "a.png", &file(1, "At the lake"));
    (home, node, id)
}

fn visitor(home: &Household, node: &Node, options: Value) -> Visitor {
    Visitor::of(node, &link(home, node, options).0, None)
}

#[test]
fn hiding_a_photo_hides_its_copy_in_the_trash_and_changes_nothing_else_there() {
    let (home, node, id) = with_album();
    let copy = upload(&node.client(), "copy.png", &file(1, "From the old laptop"));
    home.run(["edit", &copy, "--trash", "on"]).succeeded();
    let status = || {
        node.client()
            .get(&format!("/api/v1/photos/{copy}/original"))
            .status
    };
    home.run(["edit", &id, "--hide", "on", "--favorite", "on"])
        .succeeded();
    assert_eq!(status(), 404);
    home.run(["edit", &id, "--hide", "off"]).succeeded();
    assert_eq!(status(), 200);
    home.finds("is:trashed -is:favorite", 1);
}

#[test]
fn a_guests_copy_of_a_hidden_photo_is_hidden() {
    let (home, node, id) = with_album();
    home.run(["edit", &id, "--hide", "on"]).succeeded();
    let guest = visitor(&home, &node, json!({ "uploads": true }));
    guest.ask("POST", "/files?name=a.png", &file(1, "From a guest"));
    home.finds("is:hidden", 2);
    assert_eq!(guest.ids().len(), 1);
}

#[test]
fn a_purged_photo_does_not_return_into_a_link() {
    let (home, node, id) = with_album();
    home.run(["edit", &id, "--trash", "on"]).succeeded();
    home.run(["purge", &id, "--last-copy", &id, "--yes"])
        .succeeded();
    let visitor = visitor(&home, &node, json!({}));
    let receipt = import(&home, &home.folder("Photos")).to_string();
    assert!(receipt.contains("came back hidden"), "{receipt}");
    home.finds("is:hidden", 1);
    assert_eq!(visitor.ids().len(), 1);
}

#[test]
fn a_visitors_download_lacks_a_new_caption_that_the_library_has_left_out() {
    let (home, node, _) = with_album();
    let visitor = visitor(&home, &node, json!({ "originals": true }));
    let captions = || {
        let downloads = visitor
            .ids()
            .into_iter()
            .map(|id| visitor.photo(&id, "download").is(200).body);
        String::from_utf8_lossy(&downloads.flatten().collect::<Vec<_>>()).into_owned()
    };
    put(
        &home.folder("Photos").join("a.png"),
        &file(1, "Only for us"),
    );
    import(&home, &home.folder("Photos"));
    assert!(captions().contains("At the lake") && !captions().contains("Only for us"));
    // Once a person has set that caption, visitors get the file itself.
    let id = upload(&node.client(), "a.png", &file(1, "Only for us"));
    home.run(["edit", &id, "--caption", "Only for us"])
        .succeeded();
    assert_eq!(visitor.photo(&id, "download").body, file(1, "Only for us"));
}

#[test]
fn the_page_hidden_locks_while_the_pc_sleeps() {
    let (home, node, id) = with_album();
    home.run(["edit", &id, "--hide", "on"]).succeeded();
    let client = node.client();
    let unlocked = client
        .send("POST", "/api/v1/hidden/unlock", &json!({}))
        .json();
    let path = format!(
        "/api/v1/photos/{id}/original?hidden={}",
        unlocked["key"].as_str().unwrap()
    );
    house::close_lids(Duration::from_secs(50 * 60));
    assert_eq!(client.get(&path).status, 200);
    house::close_lids(Duration::from_secs(11 * 60));
    assert_eq!(client.get(&path).is(403).json()["code"], "hidden_locked");
}
