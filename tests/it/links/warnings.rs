//! People are told before a link shows more photos.

use harness::library::Household;
use harness::pictures::put;
use serde_json::json;

use super::{Visitor, add_to, link};
use crate::adjustments::{change, gradient, upload};

#[test]
fn a_change_is_held_back_exactly_if_a_link_would_show_more() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let [shared, trashed, hidden] = [10, 60, 160].map(|blue| add_to(&client, "Lake", blue));
    let private = add_to(&client, "Home", 110);
    for (id, values) in [
        (&trashed, json!({ "trash": true })),
        (
            &private,
            json!({ "add_tags": ["sand"], "taken_at": "2000-12-31T23:59" }),
        ),
    ] {
        assert_eq!(change(&client, id, &values).status, 200);
    }
    home.run(["edit", &hidden, "--hide", "on"]).succeeded();
    let settings = "albums/Lake/settings";
    let search = json!({ "search": "tag:beach OR rating:5 OR taken:2001 OR -person:Annabel" });
    assert_eq!(
        client
            .send("PATCH", &format!("/api/v1/{settings}"), &search)
            .status,
        200
    );
    let visitor = Visitor::of(&node, &link(&home, &node, json!({})).0, None);

    let edit = |id: &str, change| json!({ "ids": [id], "change": change });
    let one = format!("photos/{private}");
    #[rustfmt::skip]
    let cases = [
        ("PATCH", "albums/Lake", json!({ "name": "Home" }), true),
        ("PATCH", "albums/Home", json!({ "name": "Lake" }), true),
        ("PATCH", "albums/Lake", json!({ "name": "Sea" }), false),
        ("PATCH", "tags/sand", json!({ "name": "beach" }), true),
        ("PATCH", "tags/sand", json!({ "name": "dune" }), false),
        ("POST", "alike/keep", json!({ "keep": private, "others": [shared] }), true),
        ("POST", "alike/keep", json!({ "keep": shared, "others": [private] }), false),
        ("POST", "edits", edit(&private, json!({ "add_albums": ["lake"] })), true),
        ("POST", "edits", edit(&trashed, json!({ "trash": false })), true),
        ("POST", "edits", edit(&trashed, json!({ "rating": 5 })), false),
        ("POST", "edits", edit(&shared, json!({ "rating": 5 })), false),
        ("PATCH", &one, json!({ "rating": 5 }), true),
        ("PATCH", &one, json!({ "rating": 4 }), false),
        ("DELETE", "people/Annabel", json!({}), true),
        ("DELETE", "tags/sand", json!({}), false),
        ("POST", "shift", json!({ "ids": [private], "seconds": 120 }), true),
        ("PATCH", settings, json!({ "search": "tag:sand" }), true),
    ];
    for (method, route, body, shows_more) in cases {
        let send = |share| client.send(method, &format!("/api/v1/{route}?share={share}"), &body);
        let mut answer = send("ask");
        if shows_more {
            assert_eq!(
                answer.json()["code"],
                "shown_through_link",
                "{route} {body}"
            );
            assert_eq!(visitor.ids(), [shared.as_str()]);
            answer = send("yes");
        }
        assert_eq!(answer.status, 200, "{route} {body}");
        assert_eq!(
            visitor.ids() != [shared.as_str()],
            shows_more,
            "{route} {body}"
        );
        let undone = if route == settings {
            client.send(method, &format!("/api/v1/{route}"), &search)
        } else {
            client.ask("POST", "/api/v1/undo?share=yes", &[], b"")
        };
        assert_eq!(undone.status, 200);
    }

    // A merge needs consent even from those who do not ask.
    let merged = client.send("PATCH", "/api/v1/albums/Lake", &json!({ "name": "Home" }));
    merged.is_problem(409, "shown_through_link");
    let unasked = home.run(["albums", "rename", "Lake", "Home"]);
    assert_eq!((unasked.code, visitor.ids().len()), (Some(1), 1));
    for (command, code, shown) in [
        (vec!["edit", &hidden, "--hide", "off"], 1, 1),
        (vec!["edit", &hidden, "--hide", "off", "--yes"], 0, 2),
        (vec!["albums", "rename", "Lake", "Home", "--yes"], 0, 3),
    ] {
        let ran = harness::library::ran(home.command([command[0]]).args(&command[1..]));
        assert!(
            ran.stderr
                .contains("link to “Lake” will see one more photo"),
            "{ran:?}"
        );
        assert_eq!((ran.code, visitor.ids().len()), (Some(code), shown));
    }
}

#[test]
fn people_are_asked_before_a_link_shows_another_file_of_a_photo() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let folder = home.folder("Trip");
    // Each photo has an edited version, which is the one that visitors see.
    let files = [
        ("a-edited.jpg", 10),
        ("a.jpg", 60),
        ("b.jpg", 110),
        (".picasaoriginals/b.jpg", 160),
    ];
    for (name, blue) in files {
        put(&folder.join(name), &gradient(blue));
    }
    home.json(["import", "--album", "Lake", folder.to_str().unwrap()]);
    let [edited, original, copy, _] =
        files.map(|(_, blue)| upload(&client, "again.jpg", &gradient(blue)));
    let best = add_to(&client, "Lake", 210);
    let visitor = Visitor::of(&node, &link(&home, &node, json!({})).0, None);
    assert_eq!(visitor.ids().len(), 3);

    let edit = |ids: &[&String], change| ("edits", json!({ "ids": ids, "change": change }));
    #[rustfmt::skip]
    let steps = [
        (edit(&[&edited], json!({ "separate": true })), true),
        (edit(&[&edited], json!({ "separate": false })), false),
        (edit(&[&edited, &original], json!({ "trash": true })), false),
        (edit(&[&original], json!({ "trash": false })), true),
        (edit(&[&edited], json!({ "trash": false })), true),
        (edit(&[&edited], json!({ "hidden": true })), false),
        (edit(&[&original], json!({ "hidden": false })), true),
        (edit(&[&original], json!({ "trash": true })), false),
        (edit(&[&original], json!({ "trash": false })), false),
        (edit(&[&edited], json!({ "trash": true })), true),
        (edit(&[&original], json!({ "hidden": true })), false),
        (edit(&[&edited], json!({ "trash": false })), false),
        (edit(&[&original], json!({ "trash": true })), true),
        (("alike/keep", json!({ "keep": best, "others": [copy], "group": true })), true),
    ];
    let client = client.with_hidden();
    for ((route, body), shows_more) in steps {
        let before = visitor.ids();
        let send = |share| client.send("POST", &format!("/api/v1/{route}?share={share}"), &body);
        let mut answer = send("ask");
        if shows_more {
            assert_eq!(answer.json()["code"], "shown_through_link", "{body}");
            assert_eq!(visitor.ids(), before);
            answer = send("yes");
        }
        assert_eq!(answer.status, 200, "{body}");
        let has_new = visitor.ids().iter().any(|id| !before.contains(id));
        assert_eq!(has_new, shows_more, "{body}");
    }
}
