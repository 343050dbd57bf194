//! Links to albums: what visitors get, and what they do not.

mod apart;
mod ending;
mod lake;
mod places;
mod publishing;
mod side_effects;
mod taking_away;
mod unshared;
mod uploaders;

use std::fs;
use std::io::{Read, Write};

use harness::house::{self, seconds};
use harness::http::{Answer, Client};
use harness::library::{Household, Node};
use serde_json::{Value, json};

use crate::library::adjustments::{change, gradient, upload};

const PASSWORD: &str = "blue lake 1965";

/// Somebody who has opened a link.
pub(crate) struct Visitor {
    client: Client,
    pub(crate) cookie: String,
    pub(crate) base: String,
}

impl Visitor {
    pub(crate) fn of(node: &Node, secret: &str, password: Option<&str>) -> Self {
        let opened = open(node, secret, password).is(200);
        Self {
            client: node.stranger(),
            cookie: opened
                .header("set-cookie")
                .split(';')
                .next()
                .unwrap()
                .to_owned(),
            base: format!(
                "/api/v1/visits/{}",
                opened.json()["link"]["id"].as_str().unwrap()
            ),
        }
    }

    /// The visitor of a new link to an album.
    pub(crate) fn of_album(home: &Household, node: &Node, album: &str) -> Self {
        home.json([
            "household",
            "--public-address",
            "https://photos.example.org",
        ]);
        let made = home.json(["links", "add", album]);
        let (_, secret) = made["url"].as_str().unwrap().split_once('#').unwrap();
        Self::of(node, secret, None)
    }

    /// The same visit at a device that was started again.
    pub(crate) fn at(self, node: &Node) -> Self {
        Self {
            client: node.stranger(),
            ..self
        }
    }

    pub(crate) fn ask(&self, method: &str, path: &str, body: &[u8]) -> Answer {
        self.client.ask(
            method,
            &format!("{}{path}", self.base),
            &[("cookie", &self.cookie)],
            body,
        )
    }

    pub(crate) fn photo(&self, id: &str, version: &str) -> Answer {
        self.ask("GET", &format!("/photos/{id}?version={version}"), b"")
    }

    pub(crate) fn ids(&self) -> Vec<String> {
        let page = self.ask("GET", "/photos", b"").is(200).json();
        page["photos"]
            .as_array()
            .unwrap()
            .iter()
            .map(|photo| photo["id"].as_str().unwrap().to_owned())
            .collect()
    }
}

fn open(node: &Node, secret: &str, password: Option<&str>) -> Answer {
    node.stranger().send(
        "POST",
        "/api/v1/visits",
        &json!({ "secret": secret, "password": password }),
    )
}

/// Creates a link to the album Lake, and returns its secret and id.
pub(crate) fn link(home: &Household, node: &Node, mut options: Value) -> (String, String) {
    home.run([
        "household",
        "--public-address",
        "https://photos.example.org",
    ])
    .succeeded();
    options["album"] = json!("Lake");
    options
        .as_object_mut()
        .unwrap()
        .entry("expires")
        .or_insert(json!("7d"));
    let created = node
        .client()
        .send("POST", "/api/v1/links", &options)
        .is(201)
        .json();
    let secret = created["url"]
        .as_str()
        .unwrap()
        .strip_prefix("https://photos.example.org/share#");
    (
        secret.unwrap().to_owned(),
        created["link"]["id"].as_str().unwrap().to_owned(),
    )
}

fn add_to(client: &Client, album: &str, blue: u8) -> String {
    let id = upload(client, "lake.jpg", &gradient(blue));
    let values =
        json!({ "add_albums": [album], "add_people": ["Annabel"], "position": [43.77, 11.25] });
    assert_eq!(change(client, &id, &values).status, 200);
    id
}

#[test]
fn a_link_shows_its_album_on_every_device_and_nothing_else_until_it_is_revoked() {
    let [(home, one), (_other, two)] = Household::two();
    let client = one.client();
    let shared = add_to(&client, "Lake", 10);
    let trashed = add_to(&client, "Lake", 60);
    let private = add_to(&client, "Lake house", 110);
    assert_eq!(
        change(&client, &trashed, &json!({ "trash": true })).status,
        200
    );
    let refused = client.send(
        "POST",
        "/api/v1/links",
        &json!({ "album": "Lake", "expires": "7d" }),
    );
    refused.is_problem(409, "no_public_address");
    let (secret, id) = link(
        &home,
        &one,
        json!({ "password": PASSWORD, "originals": true }),
    );
    house::settle();
    assert_eq!(
        open(&two, &secret, None).status,
        403,
        "the other device knows it"
    );
    open(&two, &secret, Some("green lake 1965")).is_problem(403, "link_password");
    open(&two, "guessed", None).is_problem(404, "link_unknown");

    let visitor = Visitor::of(&two, &secret, Some(PASSWORD));
    assert_eq!(visitor.ids(), [shared.as_str()]);
    let listed = String::from_utf8(visitor.ask("GET", "/photos", b"").body).unwrap();
    assert!(
        !listed.contains("Annabel") && !listed.contains("43.77"),
        "{listed}"
    );
    assert_eq!(
        visitor.photo(&shared, "download").body,
        gradient(10),
        "the original"
    );
    for version in ["small", "large", "screen", "download"] {
        assert_eq!(
            visitor.photo(&shared, version).header("content-type"),
            "image/jpeg"
        );
        for other in [&private, &trashed, &"0".repeat(64)] {
            visitor.photo(other, version).is_problem(404, "not_shared");
        }
    }
    visitor
        .ask("POST", "/files?name=a.jpg", b"a")
        .is_problem(403, "no_uploads");

    // Neither the secret nor the cookie is a token or a session.
    let ticket = visitor.cookie.split_once('=').unwrap().1;
    let description = client.get("/openapi.json").json();
    let mut refused = 0;
    for (route, operations) in description["paths"].as_object().unwrap() {
        let protected = operations
            .as_object()
            .unwrap()
            .iter()
            .filter(|(_, one)| !one["security"][0]["token"].is_null());
        for (method, _) in protected {
            let path = route.replace("{id}", &shared).replace(['{', '}'], "");
            let answer = visitor.client.ask(
                &method.to_uppercase(),
                &path,
                &[("cookie", &visitor.cookie)],
                b"",
            );
            assert_eq!(answer.status, 401, "{method} {route}");
            refused += 1;
        }
    }
    assert!(refused > 100);
    for token in [&secret, ticket] {
        assert_eq!(
            Client::new(two.api(), Some(token))
                .get("/api/v1/search")
                .status,
            401
        );
    }
    let without_password = Visitor {
        cookie: format!("kinfolio_visit={secret}."),
        ..Visitor::of(&two, &secret, Some(PASSWORD))
    };
    without_password
        .photo(&shared, "small")
        .is_problem(403, "link_password");
    for entry in fs::read_dir(home.root().join("ledger")).unwrap() {
        let stored = fs::read(entry.unwrap().path()).unwrap_or_default();
        let stored = String::from_utf8_lossy(&stored);
        assert!(!stored.contains(&secret) && !stored.contains(PASSWORD));
    }

    home.run(["links", "revoke", &id]).succeeded();
    house::settle();
    assert_eq!(
        visitor.photo(&shared, "small").status,
        404,
        "it is revoked there"
    );
    open(&two, &secret, Some(PASSWORD)).is_problem(404, "link_unknown");
}

#[test]
fn a_link_gives_copies_by_default_follows_its_album_and_expires() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = add_to(&client, "Lake", 10);
    let (brief, _) = link(&home, &node, json!({ "expires": "1s" }));
    house::advance(seconds(2));
    assert_eq!(open(&node, &brief, None).json()["code"], "link_expired");

    let (secret, _) = link(&home, &node, json!({}));
    let visitor = Visitor::of(&node, &secret, None);
    let copy = home.folder("copy.jpg");
    fs::write(&copy, visitor.photo(&id, "download").is(200).body).unwrap();
    let tags = crate::export::sidecars::exiftool(&["-a", "-n"], &copy);
    assert!(
        tags.contains("1600") && !tags.contains("GPS") && !tags.contains("Annabel"),
        "{tags}"
    );

    assert_eq!(
        client
            .send("PATCH", "/api/v1/albums/Lake", &json!({ "name": "Sea" }))
            .status,
        200
    );
    add_to(&client, "Lake", 110);
    assert_eq!(visitor.ids(), [id]);
    assert_eq!(
        client.ask("DELETE", "/api/v1/albums/Sea", &[], b"").status,
        200
    );
    add_to(&client, "Sea", 160);
    visitor
        .ask("GET", "/photos", b"")
        .is_problem(404, "link_unknown");
}

#[test]
fn guests_can_add_photos_but_not_other_files_or_five_gigabyte_files() {
    let home = Household::found();
    let node = home.serve();
    add_to(&node.client(), "Lake", 10);
    let (secret, _) = link(&home, &node, json!({ "uploads": true, "originals": true }));
    let guest = Visitor::of(&node, &secret, None);
    guest
        .ask("POST", "/files?name=a.jpg", b"<script>")
        .is_problem(400, "not_a_photo");

    // The answer comes before the file is sent.
    let mut stream = node.stranger().connect();
    let head = format!(
        "POST {}/files?name=a.mp4 HTTP/1.1\r\nhost: localhost\r\ncookie: {}",
        guest.base, guest.cookie
    );
    write!(stream, "{head}\r\ncontent-length: 5000000000\r\n\r\n").unwrap();
    let mut answer = Vec::new();
    while !answer.ends_with(b"}") {
        let mut byte = [0];
        stream.read_exact(&mut byte).unwrap();
        answer.extend(byte);
    }
    let answer = String::from_utf8(answer).unwrap();
    assert!(
        answer.starts_with("HTTP/1.1 413") && answer.contains("up to 2 GB"),
        "{answer}"
    );
    drop(stream);
    home.finds("", 1);

    for _ in 0..2 {
        assert_eq!(
            guest
                .ask("POST", "/files?name=mine.jpg", &gradient(200))
                .status,
            204
        );
    }
    assert_eq!(guest.ids().len(), 2);
    home.finds("album:Lake mine folder:Guests", 1);
    let found = home.json(["search", "mine"]);
    assert_eq!(
        fs::read(home.blob(found["photos"][0]["id"].as_str().unwrap())).unwrap(),
        gradient(200)
    );
}

#[test]
fn visitors_get_no_file_names_and_no_inner_errors() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = add_to(&client, "Lake", 10);
    let private = add_to(&client, "Home", 60);
    let visitors = [false, true].map(|originals| {
        let (secret, _) = link(&home, &node, json!({ "originals": originals }));
        Visitor::of(&node, &secret, None)
    });
    for visitor in &visitors {
        let download = visitor.photo(&id, "download").is(200);
        let name = download.header("content-disposition");
        assert!(
            !name.contains("lake") && name.contains(&format!("{}.jpg", &id[..8])),
            "{name}"
        );
    }
    // This search fails, because the photo is not analysed.
    let search = json!({ "search": format!("like:{private}") });
    assert_eq!(
        client
            .send("PATCH", "/api/v1/albums/Lake/settings", &search)
            .status,
        200
    );
    for answer in [
        visitors[0].ask("GET", "/photos", b""),
        visitors[0].photo(&id, "small"),
    ] {
        let problem = answer.json();
        assert!(
            problem["code"] == "unavailable" && !problem.to_string().contains(&private),
            "{problem}"
        );
    }
}
