//! What releases store beside photos since the second: albums with their settings, birthdays, ways in, watched folders.
//!
//! The secrets in each `access.json` open nothing but its made-up household. The links expire in December 2036.

use harness::http::Client;
use serde_json::{Value, json};

use crate::records::differences;
use crate::release::{FIFTH, FOURTH, SECOND, THIRD};

#[test]
fn albums_people_and_watched_folders_are_as_released() {
    for release in [SECOND, THIRD, FOURTH, FIFTH] {
        let home = release.stored();
        // A command ends only after it has rebuilt the index. A node would answer before that.
        assert_eq!(home.json(["search", "album:Tuscany"])["total"], 3);
        let node = home.serve();
        let get = |route: &str| node.client().get(&format!("/api/v1{route}")).is(200).json();
        let answers: Value = serde_json::from_str(&release.text("routes.json")).unwrap();
        for (route, released) in answers.as_object().unwrap() {
            assert_eq!(differences(route, released, &get(route)), [""; 0]);
        }
        let watched = get("/watched");
        let mut folders = watched["folders"].as_array().unwrap().iter();
        assert!(
            folders.any(|folder| folder["path"] == "/srv/miller-family/Scans"),
            "{watched}"
        );
    }
}

#[test]
fn password_tokens_and_link_still_let_people_in() {
    for (release, uploaded) in [
        (SECOND, "IMG_0009.jpg"),
        (THIRD, "P0011.JPG"),
        (FOURTH, "P0011.JPG"),
        (FIFTH, "P0011.JPG"),
    ] {
        let home = release.recovered();
        let node = home.serve();
        let with = |name: &str| Client::new(node.api(), Some(&release.secret(name)));
        assert_eq!(with("token").get("/api/v1/session").json()["scope"], "read");
        let inbox = with("phone").ask("PROPFIND", "/dav/Inbox/", &[("depth", "1")], b"");
        let inbox = String::from_utf8(inbox.is(207).body).unwrap();
        assert!(
            inbox.contains(uploaded) && inbox.contains("list.txt"),
            "{inbox}"
        );
        for (route, body) in [
            (
                "/api/v1/session",
                json!({ "password": release.secret("password") }),
            ),
            (
                "/api/v1/visits",
                json!({ "secret": release.secret("link") }),
            ),
        ] {
            let answer = node.stranger().send("POST", route, &body);
            assert!(
                answer.status < 300 && !answer.header("set-cookie").is_empty(),
                "{route}"
            );
        }
    }
}
