//! An undo that names its action takes back exactly that one, whatever others have done on the same device.

use harness::http::{Answer, Client};
use harness::library::{Household, ran};
use serde_json::{Value, json};

use crate::library::adjustments::{change, upload};

fn edit(client: &Client, id: &str, change: &Value) -> Value {
    let body = json!({ "ids": [id], "change": change });
    client.send("POST", "/api/v1/edits", &body).is(200).json()
}

/// Undoes or redoes the action of an answer.
fn step(client: &Client, step: &str, answer: &Value) -> Answer {
    let action = answer["action"].as_str().unwrap();
    client.ask("POST", &format!("/api/v1/{step}?action={action}"), &[], b"")
}

fn value(client: &Client, id: &str, field: &str) -> Value {
    client.get(&format!("/api/v1/photos/{id}")).json()[field].clone()
}

#[test]
fn a_trashed_photo_returns_and_the_later_change_of_another_browser_stays() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let [mine, theirs] = ["a", "b"].map(|text| upload(&client, "a.txt", text.as_bytes()));
    let state = || {
        json!([
            value(&client, &mine, "trashed"),
            value(&client, &theirs, "rating")
        ])
    };
    let trashing = edit(&client, &mine, &json!({ "trash": true }));
    assert_eq!(
        change(&client, &theirs, &json!({ "rating": 4 })).status,
        200
    );
    // The other browser still showed the photo.
    assert_eq!(
        edit(&client, &mine, &json!({ "trash": true }))["unchanged"],
        true
    );

    let action = trashing["action"].as_str().unwrap();
    let preview = client.get(&format!("/api/v1/undo?action={action}")).json();
    assert_eq!(preview["change"], json!({ "trash": true }));
    let undone = step(&client, "undo", &trashing).is(200).json();
    assert_eq!(state(), json!([false, 4]));

    // A second click and an id that is none take back nothing else.
    step(&client, "undo", &trashing).is_problem(409, "nothing_to_undo");
    for query in ["action=x", "action="] {
        assert_eq!(
            client
                .ask("POST", &format!("/api/v1/undo?{query}"), &[], b"")
                .status,
            400
        );
    }
    assert_eq!(state(), json!([false, 4]));

    let redone = step(&client, "redo", &undone).is(200).json();
    assert_eq!(state(), json!([true, 4]));
    let undone = step(&client, "undo", &redone).is(200).json();
    assert_eq!(state(), json!([false, 4]));

    // Without a name it is the last action, which the first browser cannot redo by mistake.
    assert_eq!(client.ask("POST", "/api/v1/undo", &[], b"").status, 200);
    step(&client, "redo", &undone).is_problem(409, "nothing_to_redo");
    assert_eq!(state(), json!([false, 0]));
}

#[test]
fn a_value_that_another_browser_has_changed_since_stays() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = upload(&client, "a.txt", b"a");
    let first = edit(&client, &id, &json!({ "rating": 2, "add_tags": ["sea"] }));
    assert_eq!(change(&client, &id, &json!({ "rating": 5 })).status, 200);
    assert_eq!(step(&client, "undo", &first).status, 200);
    assert_eq!(value(&client, &id, "rating"), 5);
    assert_eq!(value(&client, &id, "tags"), json!([]));
}

#[test]
fn changes_of_labels_and_places_are_undone_in_any_order() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = upload(&client, "a.txt", b"a");
    edit(
        &client,
        &id,
        &json!({ "add_tags": ["sea"], "add_albums": ["Trip"] }),
    );
    let garden = json!({ "name": "Garden", "position": [52.5, 13.4], "radius_m": 50 });
    let [place, tag, album] = [
        ("POST", "own-places", garden),
        ("PATCH", "tags/sea", json!({ "name": "lake" })),
        ("PATCH", "albums/Trip", json!({ "name": "Tour" })),
    ]
    .map(|(method, path, body)| {
        client
            .send(method, &format!("/api/v1/{path}"), &body)
            .is(200)
            .json()
    });
    let labels = || json!([value(&client, &id, "tags"), value(&client, &id, "albums")]);

    assert_eq!(step(&client, "undo", &tag).status, 200);
    assert_eq!(step(&client, "undo", &place).status, 200);
    assert_eq!(client.get("/api/v1/own-places").json()["places"], json!([]));
    assert_eq!(labels(), json!([["sea"], ["Tour"]]));
    assert_eq!(step(&client, "undo", &album).status, 200);
    assert_eq!(labels(), json!([["sea"], ["Trip"]]));
}

#[test]
fn an_action_that_another_browser_has_built_on_is_undone_only_after_that() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let [mine, theirs] = ["a", "b"].map(|text| upload(&client, "a.txt", text.as_bytes()));
    edit(
        &client,
        &mine,
        &json!({ "add_albums": ["Trip"], "trash": true }),
    );
    let restoring = edit(&client, &mine, &json!({ "trash": false }));
    let renaming = client
        .send("PATCH", "/api/v1/albums/Trip", &json!({ "name": "Tour" }))
        .is(200)
        .json();

    for (earlier, id, later) in [
        (&renaming, &theirs, json!({ "add_albums": ["Trip"] })),
        (&renaming, &theirs, json!({ "add_albums": ["Tour"] })),
        (&restoring, &mine, json!({ "rating": 5 })),
    ] {
        let later = edit(&client, id, &later);
        step(&client, "undo", earlier).is_problem(409, "used_since");
        assert_eq!(value(&client, &mine, "albums"), json!(["Tour"]));
        assert_eq!(value(&client, &mine, "trashed"), false);
        assert_eq!(step(&client, "undo", &later).status, 200);
    }

    assert_eq!(step(&client, "undo", &renaming).status, 200);
    assert_eq!(step(&client, "undo", &restoring).status, 200);
    assert_eq!(value(&client, &mine, "albums"), json!(["Trip"]));
    assert_eq!(value(&client, &mine, "trashed"), true);
}

#[test]
fn a_photo_that_is_kept_was_never_restored_from_the_trash() {
    let home = Household::found();
    ran(home.command(["import"]).arg(home.sample("photos", 2))).succeeded();
    let node = home.serve();
    let client = node.client();
    let found = client.get("/api/v1/search").json();
    let [best, other] = [0, 1].map(|at| found["photos"][at]["id"].as_str().unwrap());
    for (id, year) in [(best, "1974"), (other, "1975")] {
        edit(&client, id, &json!({ "taken_at": year }));
    }
    let body = json!({ "keep": best, "others": [other] });
    let keeping = client
        .send("POST", "/api/v1/alike/keep", &body)
        .is(200)
        .json();

    let history = home.run(["show", best, "--history"]).succeeded().stdout;
    assert!(history.contains(": chosen to keep"), "{history}");
    assert!(
        history.contains(": a look-alike had: taken 1975"),
        "{history}"
    );
    assert!(
        !history.contains("trash") && !history.contains("again"),
        "{history}"
    );

    let undone = step(&client, "undo", &keeping).is(200).json();
    assert_eq!(json!([undone["undone"], undone["kept"]]), json!([2, 1]));

    for trash in [true, false] {
        edit(&client, other, &json!({ "trash": trash }));
    }
    let history = home.run(["show", other, "--history"]).succeeded().stdout;
    assert!(
        history.ends_with(": restored from the trash\n"),
        "{history}"
    );
}
