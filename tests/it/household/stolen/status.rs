//! After a theft, everybody sees that the key and the password are not replaced yet, and the old password is refused.

use harness::house::{self, seconds};
use harness::http::Client;
use harness::library::{Household, Node};
use harness::three::Three;
use serde_json::{Value, json};

use super::{REPLACE, STOLEN, THEFT};
use crate::access::add_token;

const PASSWORD: &str = "/api/v1/household/password";
const OLD: &str = "the old password";

/// The error's code, or null if the password is set.
fn set_password(home: &Household, password: &str) -> Value {
    let body = json!({ "password": password });
    let answer = home.at_socket().send("PUT", PASSWORD, &body);
    house::settle();
    if answer.status == 204 {
        Value::Null
    } else {
        answer.json()["code"].take()
    }
}

/// The tone and the last sentence of the status line, as a token that may only read gets them.
fn line(node: &Node, token: &str) -> Value {
    house::advance(seconds(5));
    let status = Client::new(node.api(), Some(token)).get("/api/v1/ledger");
    let summary = status.is(200).json()["summary"].take();
    let last = summary["sentences"].as_array().unwrap().last().unwrap();
    json!([summary["tone"], last["id"]])
}

#[test]
fn the_status_is_red_on_every_pc_until_the_key_and_the_password_are_replaced() {
    let mut three = Three::found();
    assert_eq!(set_password(&three.homes[0], OLD), Value::Null);
    let reader = add_token(&three.homes[0], "Frame", "read");
    let laptop = three.homes[1].json(["devices"])["device"].take();
    three.kill(1);
    let [home, _, nas] = &three.homes;
    let lines = || [0, 2].map(|at| line(three.node(at), &reader));
    let both = |tone, id| [json!([tone, id]), json!([tone, id])];
    assert_eq!(lines(), both("good", "empty"));

    let report = format!("/api/v1/devices/{}?stolen=true", laptop.as_str().unwrap());
    let _ = home.at_socket().send("DELETE", &report, &json!({})).is(200);
    assert_eq!(lines(), both("trouble", "old_key_and_password"));
    home.json(REPLACE);
    assert_eq!(lines(), both("trouble", "old_password"));
    let close = || home.at_socket().send("DELETE", THEFT, &json!({}));
    close().is_problem(409, "password_not_replaced");

    assert_eq!(set_password(home, OLD), "stolen_password");
    assert_eq!(lines(), both("trouble", "old_password"));
    assert_eq!(set_password(home, "the new password"), Value::Null);
    assert_eq!(lines(), both("good", "empty"));
    let _ = close().is(204);

    // Neither a detour nor another PC makes the old password acceptable.
    nas.json(["password", "remove", "--yes"]);
    assert_eq!(set_password(nas, OLD), "stolen_password");
    assert_eq!(set_password(nas, "the new password"), Value::Null);
}

#[test]
fn a_password_that_is_changed_while_the_removal_waits_does_not_make_the_old_one_acceptable() {
    let mut three = Three::found();
    assert_eq!(set_password(&three.homes[0], OLD), Value::Null);
    let reader = add_token(&three.homes[0], "Frame", "read");
    three.kill(1);
    three.kill(2);
    house::advance(seconds(30));
    let _ = three.homes[0].run(STOLEN).exited(3);
    assert_eq!(line(three.node(0), &reader), json!(["trouble", "stolen"]));
    assert_eq!(set_password(&three.homes[0], "one in between"), Value::Null);

    three.start(2);
    house::advance(seconds(60));
    three.homes[0].json(REPLACE);
    assert_eq!(
        line(three.node(2), &reader),
        json!(["trouble", "old_password"])
    );
    for password in [OLD, "one in between"] {
        assert_eq!(set_password(&three.homes[2], password), "stolen_password");
    }
}
