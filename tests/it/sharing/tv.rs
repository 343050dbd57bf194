//! A TV that plays an album for an evening.

use harness::house::{self, hours, minutes};
use harness::http::{Answer, Client};
use harness::library::{Household, Node};
use serde_json::json;

use crate::library::adjustments::{gradient, upload};

/// A browser that has asked for a code.
struct Tv {
    client: Client,
    cookie: String,
    code: String,
}

impl Tv {
    fn at(node: &Node) -> Self {
        let client = node.stranger();
        let waiting = client.ask("POST", "/api/v1/tv", &[], b"").is(200);
        Self {
            cookie: waiting
                .header("set-cookie")
                .split(';')
                .next()
                .unwrap()
                .to_owned(),
            code: waiting.json()["code"].as_str().unwrap().to_owned(),
            client,
        }
    }

    fn get(&self, path: &str) -> Answer {
        self.client.ask(
            "GET",
            &format!("/api/v1/{path}"),
            &[("cookie", &self.cookie)],
            b"",
        )
    }

    fn sees(&self, id: &str) -> bool {
        self.get(&format!("tv/photos/{id}")).status == 200
    }
}

fn play(parent: &Client, code: &str) -> Answer {
    parent.send(
        "POST",
        "/api/v1/tv-shows",
        &json!({ "code": code, "album": "Lake" }),
    )
}

/// The first two of the photos are in the album Lake.
fn household() -> (Household, Node, [String; 3]) {
    let home = Household::found();
    let node = home.serve();
    let ids =
        [1, 2, 3].map(|number| upload(&node.client(), &format!("{number}.jpg"), &gradient(number)));
    home.json(["edit", &ids[0], &ids[1], "--add-album", "Lake"]);
    (home, node, ids)
}

#[test]
fn a_tv_sees_only_what_was_chosen_and_only_for_the_evening() {
    let (home, node, ids) = household();
    let (tv, other) = (Tv::at(&node), Tv::at(&node));
    assert!(!tv.sees(&ids[0]));
    let _ = play(&node.client(), &tv.code).is(201);
    assert_eq!(ids.each_ref().map(|id| tv.sees(id)), [true, true, false]);
    assert!(!other.sees(&ids[0]));
    for path in [
        "timeline",
        "tv-shows",
        &format!("photos/{}/original", ids[0]),
    ] {
        assert_eq!(tv.get(path).status, 401, "{path}");
    }
    play(&node.client(), &tv.code).is_problem(404, "tv_code_unknown");

    home.json(["edit", &ids[0], "--hide", "on"]);
    home.json(["edit", &ids[2], "--add-album", "Lake"]);
    assert_eq!(ids.each_ref().map(|id| tv.sees(id)), [false, true, false]);
    assert_eq!(tv.get("tv").json()["photos"].as_array().unwrap().len(), 1);

    // The PC may sleep through the end of the evening.
    house::close_lids(hours(7));
    assert!(!tv.sees(&ids[1]));
    tv.get("tv").is_problem(404, "tv_ended");
}

#[test]
fn a_tv_loses_a_caption_that_is_undone() {
    let (home, node, ids) = household();
    home.json(["edit", &ids[0], &ids[1], "--caption", "At the lake"]);
    home.json(["edit", &ids[0], "--caption", "12 Elm Road"]);
    let tv = Tv::at(&node);
    let _ = play(&node.client(), &tv.code).is(201);
    let captions = || {
        let photos = tv.get("tv").json()["photos"].take();
        [&ids[0], &ids[1]].map(|id| {
            let mut all = photos.as_array().unwrap().iter();
            all.find(|photo| photo["id"] == *id).unwrap()["caption"].clone()
        })
    };
    let is_in_picture = || {
        let picture = tv.get(&format!("tv/photos/{}", ids[0])).is(200).body;
        String::from_utf8_lossy(&picture).contains("Elm Road")
    };
    assert_eq!(captions(), ["12 Elm Road", "At the lake"]);

    home.run(["undo"]).succeeded();
    assert_eq!(home.json(["show", &ids[0]])["caption"], "At the lake");
    assert_eq!(captions(), ["", "At the lake"]);
    assert!(!is_in_picture());

    // What has left a TV does not return by itself.
    home.json(["edit", &ids[0], "--caption", "12 Elm Road"]);
    assert_eq!(captions(), ["", "At the lake"]);
}

#[test]
fn a_show_ends_when_it_is_stopped_or_its_phone_is_removed() {
    let (home, node, ids) = household();
    let token = home
        .run(["tokens", "add", "Kitchen", "--scope", "edit"])
        .succeeded()
        .stdout;
    let (first, second) = (Tv::at(&node), Tv::at(&node));
    let show = play(&node.client(), &first.code).is(201).json();
    let _ = play(&Client::new(node.api(), Some(token.trim())), &second.code).is(201);

    let path = format!("/api/v1/tv-shows/{}", show["id"].as_str().unwrap());
    let _ = node.client().ask("DELETE", &path, &[], b"").is(204);
    assert_eq!([first.sees(&ids[0]), second.sees(&ids[0])], [false, true]);
    home.run(["tokens", "revoke", "Kitchen"]).succeeded();
    assert!(!second.sees(&ids[0]));
}

#[test]
fn a_code_is_short_lived_and_cannot_be_guessed() {
    let (_home, node, _) = household();
    let late = Tv::at(&node);
    assert_eq!(play(&node.stranger(), &late.code).status, 401);
    house::advance(minutes(6));
    play(&node.client(), &late.code).is_problem(404, "tv_code_unknown");

    let tv = Tv::at(&node);
    let wrong = (0..30)
        .map(|number| format!("{number:06}"))
        .filter(|code| *code != tv.code);
    let refused = wrong
        .filter(|code| play(&node.client(), code).status == 429)
        .count();
    assert!(refused >= 20, "{refused}");
    play(&node.client(), &tv.code).is_problem(429, "too_many_attempts");

    // A browser that asks again and again only replaces its own codes.
    let many: Vec<_> = (0..200).map(|_| Tv::at(&node)).collect();
    assert_eq!(
        many.iter().filter(|tv| tv.get("tv").status == 200).count(),
        3
    );
}
