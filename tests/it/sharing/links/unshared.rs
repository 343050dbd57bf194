//! Changes that are not shared yet: their list, the answers, and the end of their link.

use harness::house::{self, days};
use harness::http::Client;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, sidecar};
use serde_json::{Value, json};

use super::lake::{Lake, caption, file, import, unshared};
use super::{Visitor, link};
use crate::access::add_token;

const HELD: &str = "/api/v1/held-changes";

/// Saves the link's photo with this caption, as another program does. Returns the changed file.
fn write_caption(home: &Household, text: &str) -> Vec<u8> {
    let bytes = file(1, &caption(text));
    import(home, "Photos/a.png", &bytes, &[]);
    bytes
}

/// A link shows `a.png`, and another program has written a new caption into it.
fn with_unshared_caption() -> Lake {
    let lake = Lake::new();
    write_caption(&lake.home, "Only for us");
    lake.home.finds("\"only for us\"", 1);
    lake
}

fn download(lake: &Lake) -> Vec<u8> {
    lake.visitor.photo(&lake.id, "download").is(200).body
}

fn album_size(node: &Node) -> Value {
    house::settle();
    node.client()
        .get("/api/v1/albums/Lake/photos")
        .is(200)
        .json()["total"]
        .take()
}

#[test]
fn a_changed_file_is_listed_and_the_link_sends_the_earlier_one_until_it_is_shared() {
    let lake = with_unshared_caption();
    let home = &lake.home;
    assert!(download(&lake) == file(1, &caption("At the lake")));
    let listed = home.json(["held"])["changes"][0].take();
    assert_eq!(
        json!([
            listed["what"],
            listed["albums"],
            listed["photos"][0]["name"],
            listed["change"]
        ]),
        json!(["file_changed", ["Lake"], "a.png", { "caption": "Only for us" }])
    );
    let status = home.run(["status"]);
    assert!(status.stdout.contains("1 change"), "{status:?}");
    let share = ["held", "apply", listed["id"].as_str().unwrap()];
    home.json(share);
    assert!(download(&lake) == file(1, &caption("Only for us")));
    let again = home.run(share).exited(1);
    assert!(again.stderr.contains("no change waits"), "{again:?}");
}

#[test]
fn a_name_that_another_program_writes_into_an_original_is_not_sent() {
    let lake = Lake::new();
    let path = lake.home.folder("Photos/a.png");
    ran(std::process::Command::new("exiftool")
        .args(["-overwrite_original", "-XMP-iptcExt:PersonInImage=Anna"])
        .arg(&path))
    .succeeded();
    ran(lake.home.command(["import"]).arg(&path)).succeeded();
    house::advance(days(1));
    lake.home.finds("person:Anna", 1);
    assert!(download(&lake) == file(1, &caption("At the lake")));
}

#[test]
fn a_link_never_sends_a_caption_that_was_removed_from_the_file_before() {
    let home = Household::found();
    let node = home.serve();
    let id = import(
        &home,
        "Photos/a.png",
        &file(1, &caption("At the lake")),
        &["--album", "Lake"],
    );
    write_caption(&home, "Cleaned");
    let (secret, _) = link(&home, &node, json!({ "originals": true }));
    let visitor = Visitor::of(&node, &secret, None);
    let lake = Lake {
        node,
        home,
        visitor,
        id,
    };
    write_caption(&lake.home, "At the lake ");
    assert!(!lake.sends("At the lake"));
    lake.change(&lake.id, "?share=yes", &json!({ "caption": "Typed" }));
    assert!(lake.sends("Typed") && !lake.sends("At the lake"));
}

#[test]
fn a_caption_is_neither_lost_nor_shared_while_its_photo_is_in_the_trash() {
    let Lake { node, home, .. } = with_unshared_caption();
    home.json(["edit", "a.png", "--trash", "on"]);
    house::switch_off(node);
    let _node = home.serve();
    house::advance(days(1));
    assert_eq!(home.json(["status"])["held_changes"], 0);
    home.json(["edit", "is:trashed", "--trash", "off"]);
    assert_eq!(
        unshared(&home),
        json!([["withdrawn", { "add_albums": ["Lake"], "caption": "Only for us" }]])
    );
}

#[test]
fn a_changed_file_that_is_left_out_is_not_sent_after_another_import() {
    let lake = with_unshared_caption();
    assert_eq!(lake.home.json(["held", "discard", "--all"])["changes"], 1);
    write_caption(&lake.home, "Only for us");
    assert!(download(&lake) == file(1, &caption("At the lake")));
    assert_eq!(unshared(&lake.home), json!([]));
    lake.home.finds("\"only for us\"", 1);
}

#[test]
fn a_change_is_no_longer_listed_when_its_link_is_revoked_or_expires() {
    for is_revoked in [true, false] {
        let Lake { node, home, .. } = with_unshared_caption();
        if is_revoked {
            house::switch_off(node);
            let link = home.json(["links"])["links"][0]["id"].take();
            home.json(["links", "revoke", link.as_str().unwrap()]);
        } else {
            house::advance(days(8));
        }
        assert_eq!(home.json(["status"])["held_changes"], 0);
        assert_eq!(unshared(&home), json!([]));
        home.finds("\"only for us\"", 1);
    }
}

#[test]
fn the_list_needs_the_right_to_edit_and_has_nothing_about_a_hidden_photo() {
    let lake = with_unshared_caption();
    let other = import(&lake.home, "2/b.png", &file(2, ""), &["--album", "Lake"]);
    let ids = lake.home.json(["held"])["ids"].take();
    assert_eq!(ids.as_array().unwrap().len(), 2);
    let share = json!({ "ids": ids, "apply": true });
    let reader = Client::new(
        lake.node.api(),
        Some(&add_token(&lake.home, "Frame", "read")),
    );
    assert_eq!(
        [
            reader.get(HELD).status,
            reader.send("POST", HELD, &share).status
        ],
        [403; 2]
    );

    lake.home.json(["edit", &other, "--hide", "on"]);
    for client in [lake.node.client(), lake.node.client().with_hidden()] {
        let listed = client.get(HELD).is(200).json();
        assert_eq!(listed["ids"].as_array().unwrap().len(), 1);
        assert!(!listed.to_string().contains("b.png"), "{listed}");
    }
    let answered = lake.node.client().with_hidden().send("POST", HELD, &share);
    assert_eq!(answered.json()["changes"], 1);
    lake.home.finds("is:hidden", 1);
    lake.home.json(["edit", &other, "--hide", "off"]);
    assert_eq!(lake.visitor.ids().len(), 1);
}

#[test]
fn undo_and_redo_apply_at_home_without_a_question_and_publish_nothing() {
    let lake = Lake::new();
    let client = lake.node.client();
    let other = import(&lake.home, "2/b.png", &file(2, ""), &[]);
    for share in ["", "?share=ask", "?share=yes"] {
        let post = |route: &str| {
            client
                .ask("POST", &format!("/api/v1/{route}{share}"), &[], b"")
                .status
        };
        lake.change(&other, "?share=yes", &json!({ "add_albums": ["Lake"] }));
        assert_eq!(lake.visitor.ids().len(), 2);
        assert_eq!([post("undo"), post("redo")], [200; 2]);
        assert_eq!(album_size(&lake.node), 2, "{share}");
        assert_eq!(lake.visitor.ids(), [lake.id.as_str()], "{share}");

        lake.home.json(["held", "apply", "--all"]);
        for _ in 0..2 {
            lake.change(&other, "", &json!({ "trash": true }));
        }
        assert_eq!(post("undo"), 200);
        assert_eq!(album_size(&lake.node), 2, "{share}");
        assert_eq!(lake.visitor.ids(), [lake.id.as_str()], "{share}");
        lake.change(&other, "", &json!({ "remove_albums": ["Lake"] }));
    }
}

/// The album also has each photo with five stars. The library has this many other photos.
fn with_smart_album(count: u64) -> Lake {
    let lake = Lake::new();
    lake.search_for("rating:5");
    for number in 0..count {
        put(
            &lake.home.folder(&format!("Many/{number}.png")),
            &file(10 + number, ""),
        );
    }
    ran(lake.home.command(["import"]).arg(lake.home.folder("Many"))).succeeded();
    lake
}

#[test]
fn an_import_in_the_app_shares_neither_known_nor_new_photos_that_a_smart_album_finds() {
    let lake = with_smart_album(1);
    let home = &lake.home;
    put(&home.folder("Copy/0.png"), &file(10, ""));
    put(&home.folder("Copy/0.png.xmp"), &sidecar("xmp:Rating", "5"));
    put(
        &home.folder("Copy/new.png"),
        &file(99, "<xmp:Rating>5</xmp:Rating>"),
    );
    let app = home.at_socket();
    let job = app.send(
        "POST",
        "/api/v1/imports?share=yes",
        &json!({ "paths": [home.folder("Copy")] }),
    );
    app.receipt(&job.json());
    assert_eq!(album_size(&lake.node), 3);
    assert_eq!(lake.visitor.ids(), [lake.id.as_str()]);
    assert_eq!(home.json(["held", "apply", "--all"])["changes"], 2);
    assert_eq!(lake.visitor.ids().len(), 3);
}

#[test]
fn thousands_of_changes_are_listed_in_part_and_shared_together() {
    let count = harness::size(300, 10_000);
    let Lake {
        home,
        visitor,
        node: _node,
        ..
    } = with_smart_album(count);
    for number in 0..count {
        put(
            &home.folder(&format!("Many/{number}.png.xmp")),
            &sidecar("xmp:Rating", "5"),
        );
    }
    ran(home.command(["import"]).arg(home.folder("Many"))).succeeded();
    home.finds("rating:5", count);
    let length = |list: &Value| list.as_array().unwrap().len() as u64;
    let shown = || {
        length(
            &visitor
                .ask("GET", "/photos?limit=20000", b"")
                .is(200)
                .json()["photos"],
        )
    };
    assert_eq!(shown(), 1);
    let listed = home.json(["held"]);
    assert_eq!(
        (length(&listed["ids"]), length(&listed["changes"])),
        (count, 50)
    );
    assert_eq!(home.json(["held", "apply", "--all"])["changes"], count);
    assert_eq!(shown(), count + 1);
}
