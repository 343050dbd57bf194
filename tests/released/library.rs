//! The released library, opened by today's program.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use harness::http::Client;
use harness::library::{Household, eventually, ran};
use serde_json::{Value, json};

use crate::records::{
    all_are_as_released, all_are_decided, all_originals_are_whole, differences, is_whole,
    on_a_new_device, without_held_caption, without_what_came_later,
};
use crate::release::{Release, for_each_release};

for_each_release!(
    reading_a_released_library_shows_everything_and_keeps_what_is_stored,
    a_released_library_supports_edit_undo_import_and_export,
    system_a_released_library_accepts_new_devices
);

/// Every file below these folders, with its bytes.
fn files(folders: &[PathBuf]) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut found = BTreeMap::new();
    let mut folders = folders.to_vec();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else {
                found.insert(path.clone(), fs::read(path).unwrap());
            }
        }
    }
    found
}

fn total(home: &Household, query: &str) -> Value {
    home.json(["search", query])["total"].clone()
}

/// What there is to find in the released library.
fn finds_all(release: &Release, home: &Household) {
    for (query, count) in [("", release.shown)].iter().chain(release.finds) {
        assert_eq!(total(home, query), *count, "{query}");
    }
    // The indexes of the first two releases have no continents.
    let continents = "place:europe OR place:asia OR place:oceania OR place:\"south america\"";
    assert_eq!(total(home, continents), total(home, "has:gps"));
}

fn reading_a_released_library_shows_everything_and_keeps_what_is_stored(release: &Release) {
    let home = release.stored();
    let truth = ["ledger", "blobs"].map(|name| home.root().join(name));
    let before = files(&truth);
    assert!(before.len() >= release.records().len());

    all_are_as_released(release, &home, |_, _| ());
    finds_all(release, &home);
    verifies(release, &home);

    let node = home.serve();
    shows_all(release, &node.client());
    assert_eq!(home.json(["status"])["lost_files"], Value::Null);
    assert!(node.terminate().success());
    // The ledger grows, and the 20 bytes at the head of each of its files get today's version.
    let is_kept = |then: &[u8], now: &[u8]| {
        then == now || then.starts_with(b"KINFOLIO") && now[20..].starts_with(&then[20..])
    };
    let altered = altered(&before, &truth, is_kept);
    assert!(altered.is_empty(), "{altered:?}");
}

/// Checks that `verify --deep` finds the whole ledger and every original that is stored for it.
fn verifies(release: &Release, home: &Household) {
    let verified = home.run(["verify", "--deep", "--json"]).json();
    let records = release.records();
    let stored = records
        .iter()
        .filter(|(id, record)| !record["block"].is_null() && release.in_place != Some(id.as_str()));
    let expected = [release.blocks, release.edits, stored.count() as u64];
    let told = ["blocks", "edits", "originals"].map(|name| verified[name].clone());
    assert_eq!(told, expected);
    // The file in place is not at its old path. The fifth release knows its disk, so there it is only away.
    let missing = release.in_place.filter(|_| release.level < 5);
    let faults = verified["faults"].as_array().unwrap().iter();
    let places: Vec<_> = faults.map(|fault| fault["where"].clone()).collect();
    assert_eq!(places, missing.as_slice(), "{verified}");
    assert_eq!(verified["ok"], missing.is_none());
}

/// Those of the files before that are not `kept` in these folders.
fn altered(
    before: &BTreeMap<PathBuf, Vec<u8>>,
    folders: &[PathBuf],
    kept: impl Fn(&[u8], &[u8]) -> bool,
) -> Vec<PathBuf> {
    let after = files(folders);
    let gone = |path: &PathBuf, then: &[u8]| !after.get(path).is_some_and(|now| kept(then, now));
    let altered = before.iter().filter(|(path, then)| gone(path, then));
    altered.map(|(path, _)| path.clone()).collect()
}

/// Every record and preview comes over HTTP, except those of hidden photos.
fn shows_all(release: &Release, client: &Client) {
    for (id, record) in release.records() {
        let path = format!("/api/v1/photos/{id}");
        if record["hidden"] == true {
            assert_eq!(client.get(&path).status, 404, "{path}");
            continue;
        }
        let mut shown = client.get(&path).is(200).json();
        without_held_caption(&record, &mut shown);
        assert_eq!(differences(&id, &record, &shown), [""; 0]);
        for size in [256, 1080] {
            let path = format!("{path}/thumbnail?size={size}");
            let has_preview = record["kind"] != "file";
            assert_eq!(client.get(&path).status == 200, has_preview, "{path}");
        }
    }
}

fn a_released_library_supports_edit_undo_import_and_export(release: &Release) {
    let home = release.recovered();

    all_are_decided(release, &home);

    let node = home.serve();
    let edited = home.json([
        "edit",
        release.photo,
        "--caption",
        "New",
        "--add-tag",
        "later",
    ]);
    assert_eq!(edited["state"], "committed");
    let shown = home.json(["show", release.photo]);
    assert_eq!(
        (&shown["caption"], &shown["tags"]),
        (&json!("New"), &json!(["journey/scotland", "later"]))
    );
    assert_eq!(home.json(["undo"])["undone"], 1);
    all_are_as_released(release, &home, without_what_came_later);

    let folder = home.sample("more", 3);
    let imported = home.json(["import".as_ref(), folder.as_os_str()]);
    assert_eq!(imported["added"], 3, "{imported}");
    exports_and_takes_back(release, &home);
    assert!(node.terminate().success());

    home.run(["reindex"]).succeeded();
    assert_eq!(total(&home, ""), release.shown + 3);
    let verified = home.json(["verify", "--deep"]);
    assert_eq!(
        (&verified["ok"], &verified["originals"]),
        (&json!(true), &json!(release.records().len() + 3))
    );
    all_originals_are_whole(release, &home);
    let _node = home.serve();
    all_are_as_released(release, &home, without_what_came_later);
}

/// Exports come out byte for byte, and are known when they are imported again.
fn exports_and_takes_back(release: &Release, home: &Household) {
    let to = home.folder("out");
    let ids: Vec<_> = release.records().into_keys().collect();
    let words = "export --template {id} --originals --sidecars --json --to".split(' ');
    let mut export = home.command(words);
    let exported = ran(export.arg(&to).args(&ids)).succeeded().json();
    assert_eq!(exported["exported"], ids.len(), "{exported}");
    for id in &ids {
        let written = find(&to, id);
        assert!(is_whole(&written, id), "{} is not {id}", written.display());
    }
    let again = home.json(["import".as_ref(), to.as_os_str()]);
    assert_eq!(
        (&again["added"], &again["rejected"]),
        (&json!(0), &json!([])),
        "{again}"
    );
}

/// The exported original of a photo, whatever its extension is.
fn find(folder: &Path, id: &str) -> PathBuf {
    let mut names = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let found = names.find(|path| {
        let name = path.file_name().unwrap().to_string_lossy();
        name.starts_with(id) && !name.ends_with(".xmp")
    });
    found.unwrap_or_else(|| panic!("{id} was not exported"))
}

fn system_a_released_library_accepts_new_devices(release: &Release) {
    let home = release.recovered();
    let node = home.serve();
    let second = home.joined("New laptop");
    let laptop = second.serve();
    eventually("all is there, and it votes", || {
        let ledger = laptop.client().get("/api/v1/ledger").json();
        let done = ledger["proving"].is_null() && ledger["device"]["role"] == "voter";
        (done && ledger["tip"] == node.client().get("/api/v1/ledger").json()["tip"]).then_some(())
    });
    eventually("every original has come", || {
        let all = release
            .records()
            .into_keys()
            .all(|id| is_whole(&second.blob(&id), &id));
        all.then_some(())
    });
    all_are_as_released(release, &second, on_a_new_device);
}
