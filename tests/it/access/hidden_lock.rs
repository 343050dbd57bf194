//! Who opens hidden photos in a household without a password, and what the commands about access do by default.

use harness::house::{self, days};
use harness::http::{Answer, Client};
use harness::library::Household;
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::{Value, json};

use super::{PASSWORD, add_token, set_password, status};
use crate::library::adjustments::upload;

pub(super) fn unlock(client: &Client, password: Option<&str>) -> Answer {
    let body = json!({ "password": password });
    client.send("POST", "/api/v1/hidden/unlock", &body)
}

#[test]
fn without_a_password_an_edit_token_neither_opens_nor_unhides_a_photo() {
    let home = Household::found();
    let node = home.serve();
    let id = upload(&node.client(), "a.png", &small(&mut Prng::new(1)));
    let tablet = Client::new(node.api(), Some(&add_token(&home, "Tablet", "edit")));
    let hide = json!({ "ids": [id], "change": { "hidden": true } });
    let _ = tablet.send("POST", "/api/v1/edits", &hide).is(200);

    unlock(&tablet, None).is_problem(403, "password_not_set");
    tablet.send("POST", "/api/v1/undo", &json!({}));
    home.finds("is:hidden", 1);
    let original = format!("/api/v1/photos/{id}/original");
    assert_eq!(tablet.get(&original).status, 404);
    assert_eq!(node.client().with_hidden().get(&original).status, 200);
    assert_eq!(unlock(&home.at_socket(), None).status, 200);

    assert!(set_password(&home, PASSWORD));
    let key = unlock(&tablet, Some(PASSWORD)).is(200).json()["key"].take();
    let unlocked = format!("{original}?hidden={}", key.as_str().unwrap());
    assert_eq!(tablet.get(&unlocked).status, 200);
    home.run(["password", "remove", "--yes"]).succeeded();
    tablet.get(&unlocked).is_problem(403, "hidden_locked");
}

#[test]
fn a_script_removes_the_password_only_with_yes() {
    let home = Household::found();
    let node = home.serve();
    assert!(set_password(&home, PASSWORD));
    let refused = home.run(["password", "remove"]).exited(1).stderr;
    assert!(refused.contains("--yes"), "{refused}");
    unlock(&node.client(), None).is_problem(403, "password_needed");
}

#[test]
fn a_token_works_for_90_days_unless_it_is_made_for_ever() {
    let home = Household::found();
    let node = home.serve();
    let by_api = |body: Value| node.client().send("POST", "/api/v1/tokens", &body).json();
    let made = [
        home.json(["tokens", "add", "A", "--scope", "read"]),
        by_api(json!({ "name": "B", "scope": "read" })),
        home.json([
            "tokens",
            "add",
            "C",
            "--scope",
            "read",
            "--expires",
            "never",
        ]),
        by_api(json!({ "name": "D", "scope": "read", "expires": null })),
    ];
    let answers = || {
        made.each_ref()
            .map(|one| status(&node, one["token"].as_str().unwrap()))
    };
    house::close_lids(days(89));
    assert_eq!(answers(), [200; 4]);
    house::close_lids(days(2));
    assert_eq!(answers(), [401, 401, 200, 200]);
}
