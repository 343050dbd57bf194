//! What a PC tells a phone about its copy of the library, and about the photos that it has sent.

use harness::house::{self, seconds};
use harness::http::Client;
use harness::library::Household;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::library::adjustments::{gradient, upload};
use crate::phones::connect;

fn tags(index: &Value, list: &str) -> Vec<Value> {
    index[list]
        .as_array()
        .unwrap()
        .iter()
        .map(|part| part["tag"].clone())
        .collect()
}

#[test]
fn both_pcs_give_the_same_index_and_it_changes_when_a_photo_is_hidden() {
    let [(home, pc), (_laptop, laptop)] = Household::two();
    let ids =
        [1, 2].map(|number| upload(&pc.client(), &format!("{number}.jpg"), &gradient(number)));
    home.json(["edit", &ids[0], &ids[1], "--add-album", "Lake"]);
    home.json(["edit", &ids[1], "--add-album", "Garden"]);
    house::advance(seconds(10));
    let first = pc.client().get("/api/v1/offline").is(200);
    let again = |client: Client| {
        client.ask(
            "GET",
            "/api/v1/offline",
            &[("if-none-match", first.header("etag"))],
            b"",
        )
    };
    assert_eq!(
        [again(pc.client()).status, again(laptop.client()).status],
        [304, 304]
    );

    home.json(["edit", &ids[0], "--hide", "on"]);
    let (before, after) = (first.json(), again(pc.client()).is(200).json());
    assert_ne!(tags(&before, "months"), tags(&after, "months"));
    let same = std::iter::zip(tags(&before, "albums"), tags(&after, "albums"))
        .map(|(one, other)| one == other);
    assert_eq!(Vec::from_iter(same), [true, false]);
}

#[test]
fn an_album_that_cannot_be_listed_does_not_stop_the_index() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let _ = client
        .send(
            "POST",
            "/api/v1/fields",
            &json!({ "name": "box", "type": "text" }),
        )
        .is(200);
    home.json(["albums", "add", "Boxed"]);
    let _ = client
        .send(
            "PATCH",
            "/api/v1/albums/Boxed/settings",
            &json!({ "search": "field.box:one" }),
        )
        .is(200);
    let _ = client.ask("DELETE", "/api/v1/fields/box", &[], b"").is(200);
    assert_eq!(client.get("/api/v1/albums/Boxed/photos").status, 400);
    assert_eq!(
        tags(&client.get("/api/v1/offline").is(200).json(), "albums").len(),
        1
    );
}

#[test]
fn a_phone_learns_which_of_its_photos_are_safe() {
    let home = Household::found();
    let node = home.serve();
    let phone = Client::new(node.api(), Some(&connect(&home, "Kitchen")));
    let id = hex::encode(Sha256::digest(gradient(1)));
    let _ = phone
        .ask("PUT", "/dav/Inbox/lake.jpg", &[], &gradient(1))
        .is(201);
    let safety = || {
        house::advance(seconds(60));
        let one = phone
            .send("POST", "/api/v1/phone/safety", &json!({ "ids": [id] }))
            .is(200)
            .json();
        (
            one["safe"][0].clone(),
            phone.get("/api/v1/phone/safety").is(200).json(),
        )
    };
    assert_eq!(
        safety(),
        (
            json!(false),
            json!({ "safe": 0, "waiting": 1, "waiting_names": ["lake.jpg"] })
        )
    );

    home.json(["edit", &id, "--hide", "on"]);
    assert_eq!(
        safety().1,
        json!({ "safe": 0, "waiting": 1, "waiting_names": [] })
    );
    home.json(["edit", &id, "--hide", "off"]);

    let laptop = home.joined("Laptop");
    let _laptop = laptop.serve();
    assert_eq!(
        safety(),
        (
            json!(true),
            json!({ "safe": 1, "waiting": 0, "waiting_names": [] })
        )
    );
    home.json(["edit", &id, "--trash", "on"]);
    assert_eq!(
        safety(),
        (
            json!(false),
            json!({ "safe": 0, "waiting": 0, "waiting_names": [] })
        )
    );
}

#[test]
fn a_phone_learns_that_a_photo_is_in_the_trash_or_purged() {
    let home = Household::found();
    let node = home.serve();
    let phone = Client::new(node.api(), Some(&connect(&home, "Kitchen")));
    let [imported, trashed, purged, hidden] = [1, 2, 3, 4]
        .map(|number| upload(&node.client(), &format!("{number}.jpg"), &gradient(number)));
    home.json(["edit", &purged, "--trash", "on"]);
    home.run(["purge", &purged, "--last-copy", &purged, "--yes"])
        .succeeded();
    home.json(["edit", &trashed, "--trash", "on"]);
    home.json(["edit", &hidden, "--hide", "on"]);
    for number in [2, 3, 5] {
        let path = format!("/dav/Inbox/{number}.jpg");
        let _ = phone.ask("PUT", &path, &[], &gradient(number)).is(201);
    }
    let own = hex::encode(Sha256::digest(gradient(5)));

    let asked = json!({ "ids": [own, imported, trashed, purged, hidden] });
    assert_eq!(
        phone.send("POST", "/api/v1/phone/safety", &asked).json(),
        json!({
            "safe": [false, false, false, false, false],
            "states": ["waiting", "waiting", "trashed", "purged", "unknown"],
            "counted": [true, false, false, false, false],
        })
    );
    assert_eq!(phone.get("/api/v1/phone/safety").json()["waiting"], 1);
}
