//! What the second release stored beside photos: albums with their settings, birthdays, ways in, watched folders.
//!
//! The secrets in its `access.json` open nothing but this made-up household. The link expires in December 2036.

use harness::http::Client;
use serde_json::{Value, json};

use crate::records::differences;
use crate::release::SECOND;

#[test]
fn albums_people_and_watched_folders_are_as_released() {
    let home = SECOND.stored();
    let node = home.serve();
    home.finds("album:Tuscany", 3);
    let get = |route: &str| node.client().get(&format!("/api/v1{route}")).is(200).json();
    let answers: Value = serde_json::from_str(&SECOND.text("routes.json")).unwrap();
    for (route, released) in answers.as_object().unwrap() {
        assert_eq!(differences(route, released, &get(route)), [""; 0]);
    }
    assert_eq!(
        get("/watched")["folders"][0]["path"],
        "/srv/miller-family/Scans"
    );
}

#[test]
fn password_tokens_and_link_still_let_people_in() {
    let home = SECOND.stored();
    home.run(["devices", "recover"]).succeeded();
    let node = home.serve();
    let access: Value = serde_json::from_str(&SECOND.text("access.json")).unwrap();
    let with = |name: &str| Client::new(node.api(), access[name].as_str());
    assert_eq!(with("token").get("/api/v1/session").json()["scope"], "read");
    let inbox = with("phone").ask("PROPFIND", "/dav/Inbox/", &[("depth", "1")], b"");
    let inbox = String::from_utf8(inbox.is(207).body).unwrap();
    assert!(
        inbox.contains("IMG_0009.jpg") && inbox.contains("list.txt"),
        "{inbox}"
    );
    for (route, body) in [
        ("/api/v1/session", json!({ "password": access["password"] })),
        ("/api/v1/visits", json!({ "secret": access["link"] })),
    ] {
        let answer = node.stranger().send("POST", route, &body);
        assert!(
            answer.status < 300 && !answer.header("set-cookie").is_empty(),
            "{route}"
        );
    }
}
