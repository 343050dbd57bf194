//! Changes that the gate holds: their list, the answers, and the end of their link.

use harness::house::{self, days};
use harness::http::Client;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, sidecar, small, with_xmp};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::import;
use super::pictures::{file, visitor, with_album};
use crate::access::add_token;
use crate::adjustments::{change, upload};
use crate::links::Visitor;

const HELD: &str = "/api/v1/held-changes";

/// A link shows `a.png`, and another program has written a new caption into it.
fn with_held_caption(options: Value) -> (Household, Node, Visitor) {
    let (home, node, _) = with_album();
    let visitor = visitor(&home, &node, options);
    put(
        &home.folder("Photos").join("a.png"),
        &file(1, "Only for us"),
    );
    let receipt = import(&home, &home.folder("Photos"))["differing"].to_string();
    assert!(
        receipt.contains("a.png") && receipt.contains("Held changes"),
        "{receipt}"
    );
    home.finds("\"only for us\"", 0);
    (home, node, visitor)
}

fn downloads(visitor: &Visitor) -> Vec<Vec<u8>> {
    visitor
        .ids()
        .iter()
        .map(|id| visitor.photo(id, "download").is(200).body)
        .collect()
}

#[test]
fn a_held_caption_is_listed_and_the_link_sends_the_earlier_file_until_it_is_applied() {
    let (home, _node, visitor) = with_held_caption(json!({ "originals": true }));
    assert!(downloads(&visitor).contains(&file(1, "At the lake")));
    let listed = home.json(["held"])["changes"][0].clone();
    assert_eq!(
        json!([
            listed["what"],
            listed["albums"],
            listed["photos"][0]["name"],
            listed["change"]
        ]),
        json!(["file_changed", ["Lake"], "a.png", { "caption": "Only for us" }])
    );
    assert!(home.run(["status"]).stdout.contains("1 change waits"));
    home.json(["held", "apply", listed["id"].as_str().unwrap()]);
    home.finds("\"only for us\"", 1);
    assert!(downloads(&visitor).contains(&file(1, "Only for us")));
    let again = home
        .run(["held", "apply", listed["id"].as_str().unwrap()])
        .exited(1);
    assert!(again.stderr.contains("no change waits"), "{again:?}");
}

#[test]
fn a_name_that_another_program_writes_into_an_original_waits_too() {
    let (home, node, _) = with_album();
    let visitor = visitor(&home, &node, json!({ "originals": true }));
    let path = home.folder("Photos").join("a.png");
    ran(std::process::Command::new("exiftool")
        .args(["-overwrite_original", "-XMP-iptcExt:PersonInImage=Anna"])
        .arg(&path))
    .succeeded();
    import(&home, &home.folder("Photos"));
    house::advance(days(1));
    home.finds("Anna", 0);
    assert!(downloads(&visitor).contains(&file(1, "At the lake")));
}

#[test]
fn a_link_never_sends_a_caption_that_was_removed_from_the_file_before() {
    let (home, node, id) = with_album();
    let write = |caption| {
        put(&home.folder("Photos").join("a.png"), &file(1, caption));
        import(&home, &home.folder("Photos"));
    };
    write("Cleaned");
    let visitor = visitor(&home, &node, json!({ "originals": true }));
    let sends_first =
        || String::from_utf8_lossy(&downloads(&visitor).concat()).contains("At the lake");
    write("At the lake ");
    assert!(!sends_first());
    home.json(["edit", &id, "--caption", "Typed"]);
    assert!(!sends_first());
}

#[test]
fn a_caption_stays_held_while_its_photo_is_in_the_trash() {
    let (home, node, _) = with_held_caption(json!({}));
    home.json(["edit", "a.png", "--trash", "on"]);
    house::switch_off(node);
    let _node = home.serve();
    house::advance(days(1));
    assert_eq!(home.json(["status"])["held_changes"], 1);
}

#[test]
fn a_discarded_caption_is_never_applied_or_sent() {
    let (home, _node, visitor) = with_held_caption(json!({ "originals": true }));
    assert_eq!(home.json(["held", "discard", "--all"])["changes"], 1);
    import(&home, &home.folder("Photos"));
    assert!(downloads(&visitor).contains(&file(1, "At the lake")));
    let link = home.json(["links"])["links"][0]["id"].clone();
    home.json(["links", "revoke", link.as_str().unwrap()]);
    home.finds("\"only for us\"", 0);
}

#[test]
fn a_held_caption_is_applied_when_its_link_is_revoked_or_expires() {
    for is_revoked in [true, false] {
        let (home, node, _) = with_held_caption(json!({ "expires": "1d" }));
        if is_revoked {
            house::switch_off(node);
            let link = home.json(["links"])["links"][0]["id"].clone();
            home.json(["links", "revoke", link.as_str().unwrap()]);
        } else {
            house::advance(days(2));
        }
        assert_eq!(home.json(["held"])["ids"], json!([]));
        home.finds("\"only for us\"", 1);
    }
}

#[test]
fn the_list_needs_the_right_to_edit_and_the_key_for_what_is_about_a_hidden_photo() {
    let (home, node, _) = with_held_caption(json!({}));
    let reader = Client::new(node.api(), Some(&add_token(&home, "Frame", "read")));
    assert_eq!(reader.get(HELD).status, 403);
    // The other photo comes back hidden after a purge.
    let id = upload(&node.client(), "b.png", &file(2, "On the way"));
    home.json(["edit", &id, "--trash", "on"]);
    home.json(["purge", &id, "--last-copy", &id, "--yes"]);
    import(&home, &home.folder("Photos"));
    let ids = home.json(["held"])["ids"].clone();
    let without_key = node.client().get(HELD).json();
    assert_eq!(
        json!([without_key["ids"], without_key["hidden"]]),
        json!([[ids[0]], 1])
    );
    let answered = node
        .client()
        .send("POST", HELD, &json!({ "ids": ids, "apply": true }));
    assert_eq!(answered.json()["changes"], 1);
    home.finds("is:hidden", 1);
}

#[test]
fn undo_and_redo_ask_and_never_bring_a_trashed_photo_into_a_link_by_default() {
    let (home, node, id) = with_album();
    let visitor = visitor(&home, &node, json!({}));
    let client = node.client();
    let post = |path: &str| client.ask("POST", &format!("/api/v1/{path}"), &[], b"");
    let _ = change(&client, &id, &json!({ "remove_albums": ["Lake"] })).is(200);
    post("undo?share=ask").is_problem(409, "shown_through_link");
    assert_eq!((post("undo").status, visitor.ids().len()), (200, 2));
    for _ in 0..2 {
        let _ = change(&client, &id, &json!({ "trash": true })).is(200);
    }
    post("undo").is_problem(409, "shown_through_link");
    assert_eq!((home.run(["undo"]).code, visitor.ids().len()), (Some(1), 1));
    home.run(["undo", "--yes"]).succeeded();
    assert_eq!(visitor.ids().len(), 2);

    let other = upload(&client, "c.png", &file(3, "At home"));
    let _ = change(&client, &other, &json!({ "add_albums": ["Lake"] })).is(200);
    let _ = post("undo").is(200);
    post("redo?share=ask").is_problem(409, "shown_through_link");
    assert_eq!(visitor.ids().len(), 2);
}

/// A link to Lake also shows each photo with five stars. The folder has this many other photos.
fn with_smart_link(count: u64) -> (Household, Node, Visitor) {
    let (home, node, _) = with_album();
    let _ = node
        .client()
        .send(
            "PATCH",
            "/api/v1/albums/Lake/settings",
            &json!({ "search": "rating:5" }),
        )
        .is(200);
    let visitor = visitor(&home, &node, json!({}));
    for number in 0..count {
        put(
            &home.folder(&format!("Many/{number}.png")),
            &small(&mut Prng::new(10 + number)),
        );
    }
    import(&home, &home.folder("Many"));
    (home, node, visitor)
}

#[test]
fn an_import_in_the_app_holds_what_files_say_about_known_photos_but_shows_new_ones() {
    let (home, _node, visitor) = with_smart_link(1);
    let stars = sidecar("xmp:Rating", "5");
    put(&home.folder("Copy/0.png"), &small(&mut Prng::new(10)));
    put(&home.folder("Copy/0.png.xmp"), &stars);
    put(
        &home.folder("Copy/new.png"),
        &with_xmp(&small(&mut Prng::new(99)), &stars),
    );
    let app = home.at_socket();
    let job = app.send(
        "POST",
        "/api/v1/imports?hold=true",
        &json!({ "paths": [home.folder("Copy")] }),
    );
    app.receipt(&job.json());
    assert_eq!(
        (visitor.ids().len(), &home.json(["status"])["held_changes"]),
        (3, &json!(1))
    );
    home.json(["held", "apply", "--all"]);
    house::settle();
    assert_eq!(visitor.ids().len(), 4);
}

#[test]
fn thousands_of_held_changes_are_listed_in_part_and_answered_together() {
    let count = harness::size(300, 10_000);
    let (home, _node, visitor) = with_smart_link(count);
    for number in 0..count {
        put(
            &home.folder(&format!("Many/{number}.png.xmp")),
            &sidecar("xmp:Rating", "5"),
        );
    }
    ran(home.command(["import"]).arg(home.folder("Many"))).succeeded();
    assert_eq!(visitor.ids().len(), 2);
    let listed = home.json(["held"]);
    let length = |list: &str| listed[list].as_array().unwrap().len() as u64;
    assert_eq!((length("ids"), length("changes")), (count, 50));
    assert_eq!(home.json(["held", "apply", "--all"])["changes"], count);
    home.finds("rating:5", count);
}
