//! A change that brings a photo into a shared album as a side effect does not publish it, even with `share=yes`.

use harness::library::Household;
use harness::pictures::put;
use serde_json::json;

use super::lake::unshared;
use super::{Visitor, add_to, link};
use crate::library::adjustments::{change, gradient, upload};

#[test]
fn of_all_changes_that_give_an_album_more_photos_only_adding_them_asks_and_publishes() {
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
    let has_unshared_photo = || {
        let all = unshared(&home);
        all.as_array()
            .unwrap()
            .iter()
            .any(|change| change[0] == "new" || change[0] == "withdrawn")
    };
    for (method, route, body, gains_photo) in cases {
        for share in ["ask", "yes"] {
            let path = format!("/api/v1/{route}?share={share}");
            assert_eq!(
                client.send(method, &path, &body).status,
                200,
                "{path} {body}"
            );
            assert!(
                visitor.ids().iter().all(|id| *id == shared),
                "{path} {body}"
            );
            assert_eq!(has_unshared_photo(), gains_photo, "{path} {body}");
            let undone = if route == settings {
                client.send(method, &path, &search)
            } else {
                client.ask("POST", "/api/v1/undo", &[], b"")
            };
            assert_eq!(undone.status, 200);
            // A look-alike that was not kept has left the link.
            home.json(["held", "apply", "--all"]);
            assert_eq!(visitor.ids(), [shared.as_str()], "{path} {body}");
        }
    }
    home.json(["edit", &hidden, "--hide", "off", "--yes"]);
    assert_eq!(visitor.ids(), [shared.as_str()]);

    let adding = edit(&private, json!({ "add_albums": ["lake"] }));
    let add = |share| client.send("POST", &format!("/api/v1/edits?share={share}"), &adding);
    add("ask").is_problem(409, "shown_through_link");
    home.finds("album:Lake", 2);
    assert_eq!((add("yes").status, visitor.ids().len()), (200, 2));
    let ran = home
        .run(["edit", &hidden, "--add-album", "Lake", "--yes"])
        .succeeded();
    assert!(
        ran.stderr
            .contains("link to “Lake” will see one more photo"),
        "{ran:?}"
    );
    assert_eq!(visitor.ids().len(), 3);
}

#[test]
fn a_link_shows_another_file_of_a_photo_only_when_that_is_shared() {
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
    for ((route, body), gains_file) in steps {
        let before = visitor.ids();
        let has_new = || visitor.ids().iter().any(|id| !before.contains(id));
        let path = format!("/api/v1/{route}?share=yes");
        assert_eq!(client.send("POST", &path, &body).status, 200, "{body}");
        assert!(!has_new(), "{body}");
        home.json(["held", "apply", "--all"]);
        assert_eq!(has_new(), gains_file, "{body}");
    }
}
