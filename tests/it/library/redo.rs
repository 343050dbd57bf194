//! Redo, and edits that change nothing.

use harness::house;
use harness::library::Household;
use serde_json::json;

use crate::library::adjustments::{change, upload};

#[test]
fn redo_repeats_what_was_undone_until_something_else_is_done() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = upload(&client, "a.txt", b"a");
    let rate = |rating: u8| {
        assert_eq!(
            change(&client, &id, &json!({ "rating": rating })).status,
            200
        );
    };
    let after = |step: &str| {
        let answer = client.ask("POST", &format!("/api/v1/{step}"), &[], b"");
        if answer.status != 200 {
            answer.is_problem(409, "nothing_to_redo");
        }
        client.get(&format!("/api/v1/photos/{id}")).json()["rating"]
            .as_u64()
            .unwrap()
    };
    // The repeated ratings change nothing, so they use no undo.
    for rating in [1, 2, 2, 3, 3, 3] {
        rate(rating);
    }
    let steps = [
        "undo", "undo", "redo", "redo", "redo", "undo", "redo", "undo", "undo",
    ];
    assert_eq!(steps.map(after), [2, 1, 2, 3, 3, 2, 3, 2, 1]);
    rate(5);
    assert_eq!(["redo", "undo"].map(after), [5, 1]);
}

#[test]
fn redo_keeps_later_changes_from_another_device() {
    let [(home, one), (_other, two)] = Household::two();
    let here = one.client();
    let there = two.client();
    let ids = ["a", "b"].map(|text| upload(&here, "a.txt", text.as_bytes()));
    let ratings = |client: &harness::http::Client| {
        ids.each_ref()
            .map(|id| client.get(&format!("/api/v1/photos/{id}")).json()["rating"].clone())
    };
    home.run(["edit", "type:file", "--rating", "4"]).succeeded();
    house::settle();
    assert_eq!(ratings(&there), [4, 4], "the rating arrives");
    home.run(["undo"]).succeeded();
    house::settle();
    assert_eq!(ratings(&there), [0, 0], "the undo arrives");
    assert_eq!(change(&there, &ids[1], &json!({ "rating": 1 })).status, 200);
    house::settle();
    assert_eq!(ratings(&here), [0, 1], "the other rating arrives");
    let redone = here.ask("POST", "/api/v1/redo", &[], b"").is(200).json();
    assert_eq!(
        (&redone["undone"], &redone["skipped"]),
        (&json!(1), &json!(1))
    );
    assert_eq!(ratings(&here), [4, 1]);
}
