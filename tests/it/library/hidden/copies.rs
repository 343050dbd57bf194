//! Hiding a photo offers to hide its smaller copies too.

use harness::library::{Household, Node};
use harness::pictures::put;
use harness::scenes::{Outcome, for_mail, shot};
use serde_json::json;

use super::import;

/// A library with a photo, its copy for an e-mail, the next shot of the same scene, and another scene.
fn with_copy() -> (Household, Node) {
    let home = Household::found();
    let node = home.serve();
    let folder = home.folder("Photos");
    let present = shot(1, 0, Outcome::Good, "2026:07:12 10:20:30");
    let files = [
        ("mail.jpg", for_mail(&present)),
        ("present.jpg", present),
        ("next.jpg", shot(1, 1, Outcome::Good, "2026:07:12 10:20:32")),
        (
            "other.jpg",
            shot(2, 0, Outcome::Good, "2026:07:12 11:00:00"),
        ),
    ];
    for (name, bytes) in files {
        put(&folder.join(name), &bytes);
    }
    import(&home, &folder);
    (home, node)
}

fn id_of(home: &Household, name: &str) -> String {
    let found = home.json(["search", name]);
    found["photos"][0]["id"].as_str().unwrap().to_owned()
}

#[test]
fn the_answer_names_the_copies_that_are_still_shown() {
    let (home, node) = with_copy();
    let body = json!({ "ids": [id_of(&home, "present.jpg")], "change": { "hidden": true } });
    let done = node.client().send("POST", "/api/v1/edits", &body).is(200);
    assert_eq!(
        done.json()["shown_copies"],
        json!([id_of(&home, "mail.jpg")])
    );
    home.finds("is:hidden", 1);
}

#[test]
fn hiding_a_copy_offers_its_original() {
    let (home, _node) = with_copy();
    home.json(["edit", "next.jpg", "--trash", "on"]);
    let done = home.json(["edit", "mail.jpg", "--hide", "on"]);
    assert_eq!(done["shown_copies"], json!([id_of(&home, "present.jpg")]));
}

#[test]
fn a_script_hides_the_photo_at_once_and_its_copies_with_yes() {
    let (home, _node) = with_copy();
    let hidden = home
        .run(["edit", "present.jpg", "--hide", "on"])
        .succeeded();
    assert_eq!(
        hidden.stderr,
        format!(
            "kinfolio: 1 copy of these photos is still shown:\n  {}\n\
            kinfolio: to hide the copies too, repeat the command with --yes\n",
            id_of(&home, "mail.jpg")
        )
    );
    home.finds("is:hidden", 1);

    let done = home.json(["edit", "present.jpg", "--hide", "on", "--yes"]);
    assert_eq!(done["shown_copies"], json!(null));
    home.finds("is:hidden mail.jpg", 1);
    home.finds("is:hidden", 2);
}
