//! A link ends with the token that made it, and neither outlives its time.

use harness::house::{self, days};
use harness::http::Client;
use serde_json::json;

use super::lake::{Lake, file};
use super::{Visitor, link, open};

#[test]
fn removing_a_phone_ends_the_links_that_it_made_and_no_others() {
    let lake = Lake::new();
    let pc = lake.home.at_socket();
    let _ = pc
        .send("PATCH", "/api/v1/phones", &json!({ "allowed": true }))
        .is(200);
    let phone = pc
        .send(
            "POST",
            "/api/v1/phones",
            &json!({ "name": "Lost", "family": true }),
        )
        .json();
    let phone = Client::new(lake.node.api(), phone["token"].as_str());
    let made = phone
        .send(
            "POST",
            "/api/v1/links",
            &json!({ "album": "Lake", "expires": "3650d" }),
        )
        .is(201)
        .json();
    let (_, secret) = made["url"].as_str().unwrap().split_once('#').unwrap();
    let visitor = Visitor::of(&lake.node, secret, None);
    assert_eq!(visitor.ids().len(), 1);
    let ran = lake.home.run(["phones", "revoke", "Lost"]).succeeded();
    assert!(
        ran.stderr.contains("its link to the album Lake has ended"),
        "{ran:?}"
    );
    visitor
        .ask("GET", "/photos", b"")
        .is_problem(404, "link_unknown");
    assert_eq!(lake.visitor.ids().len(), 1);
}

#[test]
fn an_expired_link_and_token_stay_expired_when_the_clock_goes_back() {
    let Lake { node, home, .. } = Lake::new();
    let (secret, _) = link(&home, &node, json!({ "expires": "1d" }));
    let (lasting, _) = link(&home, &node, json!({ "expires": "30d" }));
    let token = home
        .run([
            "tokens",
            "add",
            "Frame",
            "--scope",
            "read",
            "--expires",
            "1d",
        ])
        .succeeded()
        .stdout;
    let before = house::now_ms() / 1000;
    house::advance(days(2));
    house::switch_off(node);
    let node = home.serve_at_time(before).unwrap();
    open(&node, &secret, None).is_problem(404, "link_expired");
    assert_eq!(
        Client::new(node.api(), Some(token.trim()))
            .get("/api/v1/search")
            .status,
        401
    );
    assert_eq!(Visitor::of(&node, &lasting, None).ids().len(), 1);
}

#[test]
fn a_guests_photo_is_published_and_keeps_its_sender_after_the_link_has_ended() {
    let lake = Lake::new();
    let (secret, id) = link(&lake.home, &lake.node, json!({ "uploads": true }));
    let guest = Visitor::of(&lake.node, &secret, None);
    let _ = guest.ask("POST", "/files?name=g.png", &file(7, "")).is(204);
    assert_eq!((guest.ids().len(), lake.visitor.ids().len()), (2, 2));
    lake.home.finds("sender:Lake", 1);
    lake.home.json(["links", "revoke", &id]);
    lake.home.finds("sender:Lake", 1);
}
