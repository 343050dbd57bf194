//! An import records HEIC photos first, and draws their previews afterwards.

use std::fs;
use std::path::PathBuf;

use harness::house;
use harness::http::Client;
use harness::library::{Household, Ran};
use harness::pictures::{heic, put, small};
use harness::prng::Prng;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

const PLACEHOLDER: &str = "?placeholder=true";

/// Puts a photo on the card, and returns its id.
fn take(home: &Household, bytes: &[u8]) -> String {
    let id = hex::encode(Sha256::digest(bytes));
    put(&home.folder("card").join(format!("{id}.heic")), bytes);
    id
}

fn import(home: &Household) -> Ran {
    house::settle();
    home.run(["import", "--json", home.folder("card").to_str().unwrap()])
}

/// Imports a photo while a file is in the way of its previews. Returns its id and that file.
fn import_undrawn(home: &Household, inner: &str) -> (String, PathBuf) {
    let id = take(home, &heic(inner, 0));
    let obstacle = home.root().join("thumbs").join(&id[..2]);
    fs::write(&obstacle, "").unwrap();
    assert!(import(home).exited(1).stderr.contains("previews"));
    let record = home.json(["show", &id]);
    assert_eq!(
        json!([record["width"], record["height"], record["thumbhash"]]),
        json!([128, 96, ""])
    );
    (id, obstacle)
}

fn record(client: &Client, id: &str) -> Value {
    client.get(&format!("/api/v1/photos/{id}")).json()
}

fn is_drawn(client: &Client, id: &str) -> bool {
    record(client, id)["thumbhash"]
        .as_str()
        .is_some_and(|hash| !hash.is_empty())
}

/// The colour of a preview, if one is sent.
fn colour(client: &Client, id: &str, query: &str) -> Option<&'static str> {
    let answer = client.get(&format!("/api/v1/photos/{id}/thumbnail{query}"));
    let [red, _, blue] = image::load_from_memory(&answer.body).ok()?.to_rgb8()[(9, 9)].0;
    assert_eq!(answer.header("cache-control") == "no-store", blue > red);
    Some(if blue > red { "blue" } else { "red" })
}

fn has_previews(home: &Household, id: &str) -> bool {
    let path = |px| {
        home.root()
            .join(format!("thumbs/{}/{}/{id}-{px}.jpg", &id[..2], &id[2..4]))
    };
    path(256).is_file() && path(1080).is_file()
}

#[test]
fn an_import_ends_with_the_real_previews_and_the_other_device_gets_them() {
    let [(home, node), (laptop, other)] = Household::two();
    let ids = ["missing", "wrong", "turned"].map(|inner| take(&home, &heic(inner, 0)));
    assert_eq!(import(&home).succeeded().json()["warned"], json!([]));
    for id in &ids {
        assert!(has_previews(&home, id) && is_drawn(&node.client(), id));
    }
    house::settle();
    for id in &ids {
        assert!(has_previews(&laptop, id), "the laptop has the previews");
        for client in [node.client(), other.client()] {
            assert_eq!(colour(&client, id, PLACEHOLDER), Some("red"));
        }
    }
    assert_eq!(home.json(["undo"])["undone"], 3);
}

#[test]
fn a_photo_gets_its_real_preview_after_a_kill() {
    for (inner, placeholder) in [("missing", None), ("wrong", Some("blue")), ("turned", None)] {
        let home = Household::found();
        let node = home.serve();
        let (id, obstacle) = import_undrawn(&home, inner);
        assert_eq!(colour(&node.client(), &id, PLACEHOLDER), placeholder);
        assert_eq!(colour(&node.client(), &id, ""), None);
        node.kill();
        fs::remove_file(obstacle).unwrap();
        fs::remove_dir_all(home.folder("card")).unwrap();
        let node = home.serve();
        house::settle();
        assert!(is_drawn(&node.client(), &id));
        assert_eq!(colour(&node.client(), &id, PLACEHOLDER), Some("red"));
    }
}

#[test]
fn a_repeated_import_draws_what_the_first_one_left() {
    let home = Household::found();
    let node = home.serve();
    let (id, obstacle) = import_undrawn(&home, "wrong");
    node.kill();
    fs::remove_file(obstacle).unwrap();
    assert_eq!(
        home.json(["import", home.folder("card").to_str().unwrap()])["duplicate"],
        1
    );
    assert!(has_previews(&home, &id));
}

#[test]
fn another_device_shows_no_placeholder_and_draws_if_the_first_one_is_lost() {
    let [(home, node), (laptop, other)] = Household::two();
    let (id, _) = import_undrawn(&home, "wrong");
    house::settle();
    assert!(laptop.blob(&id).exists(), "the laptop has the original");
    assert_eq!(colour(&other.client(), &id, PLACEHOLDER), Some("red"));
    node.kill();
    house::settle();
    assert!(is_drawn(&other.client(), &id));
}

#[test]
fn a_hidden_photo_has_no_placeholder() {
    let home = Household::found();
    let node = home.serve();
    let (id, _) = import_undrawn(&home, "wrong");
    let hide = json!({ "ids": [id], "change": { "hidden": true } });
    let _ = node.client().send("POST", "/api/v1/edits", &hide).is(200);
    let _ = node
        .client()
        .get(&format!("/api/v1/photos/{id}/thumbnail{PLACEHOLDER}"))
        .is(404);
}

#[test]
fn the_receipt_names_a_photo_that_turns_out_to_be_damaged() {
    let home = Household::found();
    let node = home.serve();
    let mut bytes = heic("missing", 0);
    let picture = bytes.windows(4).position(|name| name == b"mdat").unwrap() + 4;
    bytes[picture..][..12].fill(0xff);
    let id = take(&home, &bytes);
    let warned = import(&home).succeeded().json()["warned"].to_string();
    assert!(
        warned.contains(&id) && warned.contains("no preview"),
        "{warned}"
    );
    assert!(
        record(&node.client(), &id)["warning"]
            .to_string()
            .contains("no preview")
    );
}

#[test]
fn a_photo_whose_previews_cannot_be_stored_does_not_hold_up_the_others() {
    let home = Household::found();
    let node = home.serve();
    let others = [1, 2, 3, 4].map(|number| take(&home, &heic("missing", number)));
    import_undrawn(&home, "wrong");
    assert!(others.iter().all(|id| is_drawn(&node.client(), id)));
}

#[test]
fn an_undrawn_photo_replaces_no_other_one_because_it_may_be_damaged() {
    let home = Household::found();
    let node = home.serve();
    let good = take(&home, &small(&mut Prng::new(1)));
    let (undrawn, _) = import_undrawn(&home, "wrong");
    home.run(["alike", "--keep", &undrawn, &good]).succeeded();
    assert_eq!(record(&node.client(), &good)["trashed"], false);
}
