//! Callers gain nothing by sending a ZIP file, and learn no labels of hidden photos.

use std::fs;

use harness::http::Client;
use harness::library::Household;
use harness::pictures::{put, small, zip};
use harness::prng::Prng;
use serde_json::json;

use super::import;
use crate::access::{add_token, set_password};

pub(super) const PASSWORD: &str = "four words are enough";

/// Imports a picture into a folder of its own, and hides it. Returns its id.
pub(super) fn hidden_photo(home: &Household) -> String {
    let file = home.folder("Camera").join("a.png");
    put(&file, &small(&mut Prng::new(1)));
    let id = import(home, &file)["ids"][0].as_str().unwrap().to_owned();
    home.run(["edit", &id, "--hide", "on"]).succeeded();
    id
}

fn family_phone(home: &Household) -> String {
    home.run(["phones", "on"]).succeeded();
    let phone = home.json(["phones", "add", "Kitchen", "--family"]);
    phone["token"].as_str().unwrap().to_owned()
}

#[test]
fn a_zip_file_changes_no_hidden_photo_without_the_key() {
    let home = Household::found();
    let node = home.serve();
    let id = hidden_photo(&home);
    assert!(set_password(&home, PASSWORD));
    let details = json!({
        "title": "a.png", "description": "sent", "photoTakenTime": { "timestamp": "1500000000" }
    });
    let [with_photo, only_json] = [(); 2].map(|()| {
        // The folder is gone after it was packed.
        let folder = home.folder("Camera");
        put(&folder.join("a.png.json"), details.to_string().as_bytes());
        fs::read(zip(&folder)).unwrap()
    });

    let send = |token: &str, query: &str, archive: &[u8]| {
        let path = format!("/api/v1/archives{query}");
        let job = Client::new(node.api(), Some(token)).form(&path, "file", "a.zip", archive);
        node.client().receipt(&job.is(202).json());
        home.json(["show", &id])["caption"] == "sent"
    };
    let program = add_token(&home, "Program", "edit");
    for token in [&family_phone(&home), &program] {
        assert!(!send(token, "", &with_photo) && !send(token, "", &only_json));
    }
    let password = json!({ "password": PASSWORD });
    let client = Client::new(node.api(), Some(&program));
    let key = client
        .send("POST", "/api/v1/hidden/unlock", &password)
        .json();
    let query = format!("?hidden={}", key["key"].as_str().unwrap());
    assert!(send(&program, &query, &with_photo));
}

#[test]
fn a_zip_file_from_a_phone_brings_back_no_purged_photo() {
    let home = Household::found();
    let node = home.serve();
    let id = hidden_photo(&home);
    home.run(["edit", &id, "--hide", "off"]).succeeded();
    home.run(["edit", &id, "--trash", "on"]).succeeded();
    home.run(["purge", &id, "--last-copy", &id, "--yes"])
        .succeeded();

    let archive = fs::read(zip(&home.folder("Camera"))).unwrap();
    let phone = Client::new(node.api(), Some(&family_phone(&home)));
    let job = phone.form("/api/v1/archives", "file", "a.zip", &archive);
    node.client().receipt(&job.is(202).json());
    assert_eq!(home.json(["show", &id])["purged"], true);
}

#[test]
fn the_receipt_of_a_zip_file_does_not_tell_the_name_of_a_hidden_photo() {
    let home = Household::found();
    let node = home.serve();
    hidden_photo(&home);
    let phone = Client::new(node.api(), Some(&family_phone(&home)));
    let [known, unknown] = ["a.png", "b.png"].map(|name| {
        let folder = home.folder("Takeout");
        let details = json!({ "title": name, "photoTakenTime": { "timestamp": "1500000000" } });
        put(
            &folder.join(format!("Camera/{name}.json")),
            details.to_string().as_bytes(),
        );
        let archive = fs::read(zip(&folder)).unwrap();
        let job = phone.form("/api/v1/archives", "file", "takeout-001.zip", &archive);
        let receipt = phone.receipt(&job.is(202).json());
        ["added", "duplicate", "completed"].map(|count| receipt[count].clone())
    });
    assert_eq!(known, unknown);
}

#[test]
fn a_search_for_the_label_of_a_hidden_photo_offers_no_other_word() {
    let home = Household::found();
    let node = home.serve();
    let id = hidden_photo(&home);
    home.run(["edit", &id, "--add-tag", "cats"]).succeeded();
    let other =
        crate::library::adjustments::upload(&node.client(), "b.png", &small(&mut Prng::new(2)));
    home.run(["edit", &other, "--add-tag", "cars"]).succeeded();
    home.finds("tag:cars", 1);
    let reader = Client::new(node.api(), Some(&add_token(&home, "Frame", "read")));
    for word in ["cats", "cars"] {
        let found = reader
            .get(&format!("/api/v1/search?q={word}"))
            .is(200)
            .json();
        assert!(
            found["did_you_mean"].as_array().is_none_or(Vec::is_empty),
            "{found}"
        );
    }

    // A program that reads the lines of photos gets no hint among them.
    let found = home.run(["search", "cats"]).succeeded();
    assert_eq!(found.stdout.lines().count(), 2, "{found:?}");
    assert_eq!(found.stderr, "Did you mean `cars`?\n");
}
