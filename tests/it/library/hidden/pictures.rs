//! What is hidden, purged or withheld does not reach a visitor or a token by another way.

use std::time::Duration;

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, sidecar, small, with_raw_and_video, with_xmp};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::import;
use crate::access::add_token;
use crate::library::adjustments::{change, gradient, upload};
use crate::sharing::links::{Visitor, link};

/// A file with the picture `number` and this caption.
pub(super) fn file(number: u64, caption: &str) -> Vec<u8> {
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
    import(&home, &home.folder("Photos"));
    home.finds("album:Lake", 2);
    assert_eq!(visitor.ids().len(), 1);
}

#[test]
fn sharing_a_typed_caption_does_not_share_the_changed_file_that_has_it_too() {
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
    let id = upload(&node.client(), "a.png", &file(1, "Only for us"));
    home.json(["edit", &id, "--caption", "Only for us"]);
    assert!(!captions().contains("Only for us"));
    // The person agrees to the caption, and has not seen what else the changed file contains.
    let path = format!("/api/v1/photos/{id}?share=yes");
    let typed = json!({ "caption": "Only for us" });
    let _ = node.client().send("PATCH", &path, &typed).is(200);
    assert!(captions().contains("Only for us") && !captions().contains("At the lake"));
    assert!(visitor.photo(&id, "download").is(200).body != file(1, "Only for us"));
}

#[test]
fn a_changed_copy_from_a_program_goes_where_its_picture_is() {
    let (home, node, purged) = with_album();
    let trashed = upload(&node.client(), "b.png", &file(2, "On the way"));
    home.json(["edit", &purged, &trashed, "--trash", "on"]);
    home.json(["purge", &purged, "--last-copy", &purged, "--yes"]);
    let program = Client::new(node.api(), Some(&add_token(&home, "Camera", "add")));
    for number in [1, 2] {
        let sent = program.ask(
            "POST",
            "/api/v1/files?name=c.png",
            &[],
            &file(number, "Again"),
        );
        assert_eq!(sent.json()["trashed"], true);
    }
    home.finds("", 0);
    home.finds("is:trashed", 2);
}

#[test]
fn a_motion_photo_is_kept_although_its_still_picture_was_purged() {
    let home = Household::found();
    let node = home.serve();
    let still = gradient(10);
    let id = upload(&node.client(), "a.jpg", &still);
    home.json(["edit", &id, "--trash", "on"]);
    home.json(["purge", &id, "--last-copy", &id, "--yes"]);
    let [.., (_, video)] = with_raw_and_video(&mut Prng::new(1), 2);
    let xmp = format!(
        "http://ns.adobe.com/xap/1.0/\0<x:xmpmeta xmlns:x=\"adobe:ns:meta/\"><rdf:RDF \
        xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\"><rdf:Description \
        xmlns:GCamera=\"http://ns.google.com/photos/1.0/camera/\" GCamera:MicroVideo=\"1\" \
        GCamera:MicroVideoOffset=\"{}\"/></rdf:RDF></x:xmpmeta>",
        video.len()
    );
    let length = u16::try_from(xmp.len() + 2).unwrap().to_be_bytes();
    let whole = [
        &still[..2],
        &[0xff, 0xe1],
        &length,
        xmp.as_bytes(),
        &still[2..],
        &video,
    ]
    .concat();
    let program = Client::new(node.api(), Some(&add_token(&home, "Camera", "add")));
    let sent = program.ask("POST", "/api/v1/files?name=a.jpg", &[], &whole);
    assert_eq!(sent.json()["trashed"], false);
    home.finds("", 1);
}

#[test]
fn hiding_one_of_many_black_frames_hides_no_other() {
    let home = Household::found();
    let node = home.serve();
    let mut black = std::io::Cursor::new(Vec::new());
    image::GrayImage::new(24, 24)
        .write_to(&mut black, image::ImageFormat::Png)
        .unwrap();
    let frame = |number: u32| {
        with_xmp(
            black.get_ref(),
            &sidecar("dc:description", &number.to_string()),
        )
    };
    let add = |number: u32| upload(&node.client(), &format!("{number}.png"), &frame(number));
    let ids = Vec::from_iter((0..20).map(add));
    home.json(["edit", &ids[0], "--hide", "on"]);
    add(20);
    home.finds("is:hidden", 1);
    home.finds("-is:hidden", 20);
}

#[test]
fn only_an_admin_is_told_what_was_recorded_about_a_purged_photo() {
    let (home, node, id) = with_album();
    let details = json!({ "caption": "At the doctor", "position": [43.77, 11.25], "trash": true });
    let _ = change(&node.client(), &id, &details).is(200);
    home.json(["purge", &id, "--last-copy", &id, "--yes"]);
    let told = |client: Client| {
        let height = client.get("/api/v1/ledger").json()["height"]
            .as_u64()
            .unwrap();
        let blocks = (0..=height).map(|height| format!("ledger/blocks/{height}"));
        let parts = ["", "/history", "/sidecar"].map(|part| format!("photos/{id}{part}"));
        let paths = blocks
            .chain(parts)
            .chain(["undo", "imports"].map(str::to_owned));
        let all = paths.flat_map(|path| client.get(&format!("/api/v1/{path}")).body);
        let list = client.send("POST", "/api/v1/photo-list", &json!({ "ids": [id] }));
        let all = String::from_utf8(all.chain(list.body).collect()).unwrap();
        let in_hex = String::from_iter("doctor".bytes().map(|byte| format!("{byte:02x}")));
        ["a.png", "doctor", "43.77", &in_hex].map(|detail| all.contains(detail))
    };
    let editor = Client::new(node.api(), Some(&add_token(&home, "Script", "edit")));
    assert_eq!(
        editor.get(&format!("/api/v1/photos/{id}")).json()["purged"],
        true
    );
    assert_eq!(told(editor), [false; 4]);
    assert_eq!(told(node.client())[..3], [true; 3]);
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
