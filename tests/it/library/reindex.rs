//! Index and catalogue are thrown away, killed at, cut in half: they come out of the chain again,
//! equal to the bit, and nothing is missing or there twice.

use std::path::Path;
use std::process::Stdio;
use std::time::Duration;
use std::{fs, thread};

use harness::house;
use harness::http::{Answer, Client};
use harness::library::{Household, Node, wait};
use harness::prng::Prng;
use harness::size;
use serde_json::{Value, json};

use crate::access::add_token;

fn total(home: &Household, query: &str) -> u64 {
    home.json(["search", query])["total"].as_u64().unwrap()
}

/// Every photo that a search finds, sorted; each must come once.
fn all(home: &Household) -> Vec<String> {
    let found = home.json(["search", "", "--limit", "20000"]);
    let photos = found["photos"].as_array().unwrap().iter();
    let mut ids: Vec<_> = photos
        .map(|photo| photo["id"].as_str().unwrap().to_owned())
        .collect();
    ids.sort();
    assert_eq!(found["total"], ids.len() as u64);
    let before = ids.len();
    ids.dedup();
    assert_eq!(ids.len(), before, "a photo is there twice");
    ids
}

#[test]
fn every_device_rebuilds_the_same_state() {
    let [(home, here), (other, there)] = Household::two();
    let folder = home.sample("sample", 30);
    home.run(["import", folder.to_str().unwrap(), "--tag", "a/b"])
        .succeeded();
    let client = here.client();
    let bulk =
        json!({ "query": "taken:2010..2016", "change": { "rating": 3, "add_albums": ["x"] } });
    ok(client.send("POST", "/api/v1/edits", &bulk));
    ok(client.send("PATCH", "/api/v1/tags/a", &json!({ "name": "c" })));
    ok(client.send("POST", "/api/v1/undo", &json!({})));
    ok(there
        .client()
        .send("POST", "/api/v1/albums", &json!({ "name": "empty" })));
    let height = |node: &Node| node.client().get("/api/v1/ledger").json()["height"].clone();
    house::settle();
    assert_eq!(height(&here), height(&there), "both at one height");
    let ids = all(&home);
    // While a node runs, the files are its own.
    let refused = home.run(["reindex"]).exited(1);
    assert!(refused.stderr.contains("is in use"), "{}", refused.stderr);
    for node in [here, there] {
        assert!(node.terminate().success());
    }
    let again: Vec<Value> = [&home, &other].map(|one| one.json(["reindex"])).into();
    for one in &again {
        assert_eq!(one["state_hash_before"], one["state_hash_after"], "{one}");
        assert_eq!(one["photos"], 30);
    }
    assert_eq!(again[0]["state_hash_after"], again[1]["state_hash_after"]);
    assert_eq!(all(&home), ids);
}

#[test]
fn an_index_that_is_cut_in_half_or_of_another_version_is_built_again() {
    let home = Household::found();
    let folder = home.sample("sample", 20);
    home.run(["import", folder.to_str().unwrap(), "--tag", "beach"])
        .succeeded();
    let ids = all(&home);
    let harm = |what: &str, harm: &dyn Fn(&Path)| {
        harm(home.root());
        assert_eq!(all(&home), ids, "{what}");
        assert_eq!(total(&home, "tag:beach"), 20, "{what}");
        home.run(["verify"]).succeeded();
    };
    harm("half of the index is deleted", &|root| {
        let mut files: Vec<_> = fs::read_dir(root.join("index")).unwrap().collect();
        files.truncate(files.len() / 2);
        for file in files {
            let path = file.unwrap().path();
            if path.is_file() {
                fs::remove_file(path).unwrap();
            }
        }
    });
    harm("index and catalogue are deleted", &|root| {
        fs::remove_dir_all(root.join("index")).unwrap();
        fs::remove_dir_all(root.join("catalog")).unwrap();
    });
    harm("files of the index are cut short", &|root| {
        for file in fs::read_dir(root.join("index")).unwrap() {
            let path = file.unwrap().path();
            let bytes = fs::read(&path).unwrap_or_default();
            if bytes.len() > 10 {
                fs::write(&path, &bytes[..bytes.len() / 2]).unwrap();
            }
        }
    });
    harm("the index is of an older version", &|root| {
        let path = root.join("index/meta.json");
        let meta = fs::read_to_string(&path).unwrap();
        let mut meta: Value = serde_json::from_str(&meta).unwrap();
        let payload = meta["payload"].as_str().unwrap().to_owned();
        let words: Vec<_> = payload.split(' ').collect();
        meta["payload"] = json!(format!("{} 1 {}", words[0], words[2]));
        fs::write(&path, meta.to_string()).unwrap();
    });
    harm("the catalogue is garbage", &|root| {
        fs::write(root.join("catalog/catalog.redb"), [7; 100_000]).unwrap();
    });
}

#[test]
fn an_index_from_another_history_is_built_again() {
    let home = Household::found();
    let other = Household::found();
    let folder = home.sample("sample", 3);
    for (one, tag) in [(&home, "here"), (&other, "there")] {
        one.run(["import", folder.to_str().unwrap(), "--tag", tag])
            .succeeded();
        assert_eq!(total(one, &format!("tag:{tag}")), 3);
    }
    // The other index has as many photos, and is not ahead.
    let ids = all(&home);
    for rating in ["1", "2", "3"] {
        home.run(["edit", &ids[0], "--rating", rating]).succeeded();
    }
    let index = home.root().join("index");
    fs::remove_dir_all(&index).unwrap();
    fs::rename(other.root().join("index"), &index).unwrap();
    assert_eq!(total(&home, "tag:there"), 0);
    assert_eq!(total(&home, "tag:here"), 3);

    // Its own index is kept. A merge may rewrite this file at any time, but it is no operation on documents.
    let commit = || {
        let meta = fs::read(index.join("meta.json")).unwrap();
        serde_json::from_slice::<Value>(&meta).unwrap()["opstamp"]
            .as_u64()
            .unwrap()
    };
    let before = commit();
    assert_eq!(total(&home, "tag:here"), 3);
    assert_eq!(commit(), before);
}

#[test]
fn a_deep_verification_reports_a_wrong_index_but_not_one_that_is_behind() {
    let home = Household::found();
    let folder = home.sample("sample", 5);
    home.run(["import", folder.to_str().unwrap(), "--tag", "beach"])
        .succeeded();
    let ids = all(&home);
    home.run(["verify", "--deep"]).succeeded();

    // Keep the index as it is now, and put it back after an edit.
    let index = home.root().join("index");
    let earlier = home.folder("earlier");
    fs::create_dir_all(&earlier).unwrap();
    for file in fs::read_dir(&index).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), earlier.join(file.file_name())).unwrap();
    }
    home.run(["edit", &ids[0], "--trash", "on"]).succeeded();
    assert_eq!(total(&home, "tag:beach"), 4);
    let meta_path = index.join("meta.json");
    let read_meta = || serde_json::from_slice::<Value>(&fs::read(&meta_path).unwrap()).unwrap();
    let current = read_meta()["payload"].clone();
    fs::remove_dir_all(&index).unwrap();
    fs::rename(&earlier, &index).unwrap();
    let former = read_meta()["payload"].clone();
    home.run(["verify", "--deep"]).succeeded();

    let claim = |payload: Value| {
        let mut meta = read_meta();
        meta["payload"] = payload;
        fs::write(&meta_path, meta.to_string()).unwrap();
    };
    claim(json!("kinfolio-search 1 1"));
    home.run(["verify", "--deep"]).succeeded();

    // The first five words name the format and the file of marks, and the others say how far the index has come.
    let words =
        |payload: &Value| Vec::from_iter(payload.as_str().unwrap().split(' ').map(str::to_owned));
    claim(json!(
        [&words(&former)[..5], &words(&current)[5..]]
            .concat()
            .join(" ")
    ));
    let report = home.run(["verify", "--deep"]).exited(1).stdout;
    let expected = format!("photos with outdated details: 1, such as {}", ids[0]);
    assert!(report.contains(&expected), "{report}");
    home.run(["reindex"]).succeeded();
    home.run(["verify", "--deep"]).succeeded();
}

#[test]
fn an_index_that_is_behind_gives_no_photo_that_has_stopped_matching() {
    let home = Household::found();
    let node = home.serve();
    let folder = home.sample("sample", 5);
    home.run(["import", folder.to_str().unwrap(), "--tag", "beach"])
        .succeeded();
    house::settle();
    let ids = all(&home);
    let reader = Client::new(node.api(), Some(&add_token(&home, "Frame", "read")));

    node.hold("IndexFollower");
    home.run(["edit", &ids[0], "--trash", "on"]).succeeded();
    home.run(["edit", &ids[1], "--remove-tag", "beach"])
        .succeeded();
    home.run(["edit", &ids[2], "--rating", "5"]).succeeded();
    // This is answered only when the index has followed.
    let _hiding = node.client().begin(
        "PATCH",
        &format!("/api/v1/photos/{}", ids[3]),
        &[("content-type", "application/json")],
        br#"{"hidden":true}"#,
    );
    house::pass(Duration::from_secs(2));

    let found = reader.get("/api/v1/search?q=tag:beach").is(200).json();
    let photos = found["photos"].as_array().unwrap().iter();
    let mut listed = Vec::from_iter(photos.map(|photo| photo["id"].as_str().unwrap()));
    listed.sort_unstable();
    assert_eq!(listed, [&ids[2], &ids[4]]);
    assert_eq!(found["total"], 2);
    // The export leaves the hidden photo out too, and knows that it does.
    let to = home.folder("exported");
    let exported = home.json(["export", "tag:beach", "--to", to.to_str().unwrap()]);
    assert_eq!(
        [&exported["exported"], &exported["hidden_left_out"]],
        [2, 1],
        "{exported}"
    );
    node.release("IndexFollower");
}

/// Killed with -9 while it indexes, twenty times.
#[test]
fn system_a_node_that_is_killed_while_it_indexes_catches_up() {
    let home = Household::found();
    let folder = home.folder("many");
    fs::create_dir_all(&folder).unwrap();
    let mut prng = Prng::seeded();
    let mut files = 0;
    for round in 0..size(4, 20) {
        let more = 50 + prng.below(400);
        for _ in 0..more {
            fs::write(folder.join(format!("{files}.txt")), format!("file {files}")).unwrap();
            files += 1;
        }
        // Every other time it has to begin at the beginning.
        if round % 2 == 1 {
            fs::remove_dir_all(home.root().join("index")).unwrap();
        }
        let node = home.serve();
        let mut import = home.command(["import", folder.to_str().unwrap()]);
        let mut import = import
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        thread::sleep(Duration::from_millis(prng.below(900)));
        node.kill();
        wait(&mut import);
    }
    let ran = home.json(["import", folder.to_str().unwrap()]);
    assert_eq!(ran["found"], files);
    assert_eq!(all(&home).len() as u64, files);
    let again = home.json(["reindex"]);
    assert_eq!(again["state_hash_before"], again["state_hash_after"]);
    assert_eq!(again["photos"], files);
    assert_eq!(all(&home).len() as u64, files);
}

fn ok(answer: Answer) {
    assert_eq!(answer.is(200).status, 200);
}

#[test]
fn an_index_that_is_deleted_under_a_running_device_is_built_again() {
    let home = Household::found();
    let node = home.serve();
    let photos = home.sample("photos", 3);
    let ids = home.json(["import".as_ref(), photos.as_os_str()])["ids"].clone();
    home.finds("", 3);

    std::fs::remove_dir_all(home.root().join("index")).unwrap();
    home.json(["edit", ids[0].as_str().unwrap(), "--trash", "on"]);
    home.json(["edit", ids[1].as_str().unwrap(), "--add-tag", "new"]);
    home.finds("tag:new", 1);
    home.finds("", 2);
    harness::house::switch_off(node);
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    home.finds("tag:new", 1);
}
