//! Callers gain nothing by sending a ZIP file, or when a small file of the library is lost.

use std::fs;

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node};
use harness::pictures::{put, small, zip};
use harness::prng::Prng;
use serde_json::json;

use super::import;
use crate::access::{add_token, set_password};

const PASSWORD: &str = "four words are enough";

/// Imports a picture into a folder of its own, and hides it. Returns its id.
fn hidden_photo(home: &Household) -> String {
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
    let (node, id) = (home.serve(), hidden_photo(&home));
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
    let (node, id) = (home.serve(), hidden_photo(&home));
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
fn hidden_photos_stay_locked_when_the_secrets_are_lost() {
    for content in [None, Some(""), Some("{\"pass")] {
        let home = Household::found();
        hidden_photo(&home);
        assert!(set_password(&home, PASSWORD));
        let (token, file) = (
            add_token(&home, "Program", "edit"),
            home.root().join("secrets.json"),
        );
        match content {
            None => fs::remove_file(file).unwrap(),
            Some(content) => fs::write(file, content).unwrap(),
        }
        for is_set_again in [false, false, true] {
            assert!(!is_set_again || set_password(&home, PASSWORD));
            let node = home.serve();
            let client = Client::new(node.api(), Some(&token));
            let unlock = |body| client.send("POST", "/api/v1/hidden/unlock", &body).status == 200;
            assert!(!unlock(json!({})), "{content:?}");
            assert_eq!(unlock(json!({ "password": PASSWORD })), is_set_again);
        }
    }
}

#[test]
fn another_pc_brings_back_a_lost_password() {
    let [(pc, at_pc), (_laptop, _at_laptop)] = Household::two();
    assert!(set_password(&pc, PASSWORD));
    house::switch_off(at_pc);
    fs::remove_file(pc.root().join("secrets.json")).unwrap();
    let node = pc.serve();
    house::settle();
    let password = json!({ "password": PASSWORD });
    let answer = node
        .client()
        .send("POST", "/api/v1/hidden/unlock", &password);
    assert_eq!(answer.status, 200);
}

#[test]
fn a_browser_stays_signed_out_when_the_record_of_that_is_lost() {
    let home = Household::found();
    assert!(set_password(&home, PASSWORD));
    let node = home.serve();
    let password = json!({ "password": PASSWORD });
    let signed_in = node.stranger().send("POST", "/api/v1/session", &password);
    let cookie = signed_in.header("set-cookie");
    let cookie = cookie.split(';').next().unwrap().to_owned();
    let status = |node: &Node| {
        let headers = [("cookie", cookie.as_str())];
        node.stranger()
            .ask("GET", "/api/v1/search", &headers, b"")
            .status
    };
    assert_eq!(status(&node), 200);
    home.run(["sign-out"]).succeeded();
    node.terminate();
    fs::remove_file(home.root().join("access.json")).unwrap();
    assert_eq!(status(&home.serve()), 401);
}
