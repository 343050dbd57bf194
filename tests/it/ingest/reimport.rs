//! Photos that are imported again: whatever has happened to their originals here meanwhile, they are
//! whole afterwards.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use harness::house;
use harness::library::{Household, Node, flip};
use harness::prng::Prng;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

fn hash(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

fn is_whole(home: &Household, id: &str) -> bool {
    fs::read(home.blob(id)).is_ok_and(|bytes| hash(&bytes) == id)
}

fn import(home: &Household, path: &Path) -> Value {
    home.json([OsStr::new("import"), path.as_os_str()])
}

fn ids(receipt: &Value) -> Vec<String> {
    let ids = receipt["ids"].as_array().unwrap().iter();
    ids.map(|id| id.as_str().unwrap().to_owned()).collect()
}

#[test]
fn reimporting_a_card_repairs_damaged_originals() {
    let home = Household::found();
    let card = home.sample("card", 4);
    let ids = ids(&import(&home, &card));
    // As after a power cut: the length is right.
    flip(&home.blob(&ids[0]));
    let short = fs::read(home.blob(&ids[1])).unwrap();
    fs::remove_file(home.blob(&ids[1])).unwrap();
    fs::write(home.blob(&ids[1]), &short[..100]).unwrap();
    let again = import(&home, &card);
    for id in &ids {
        assert!(
            is_whole(&home, id),
            "{id}: the good bytes were at hand, {again}"
        );
    }
    assert_eq!(
        (&again["duplicate"], &again["mended"]),
        (&json!(4), &json!(2))
    );
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    let third = import(&home, &card);
    assert_eq!(
        (&third["duplicate"], &third["mended"]),
        (&json!(4), &json!(0))
    );
}

/// The small preview, once the device has finished looking at its original.
fn preview(node: &Node, id: &str) -> Vec<u8> {
    let path = format!("/api/v1/photos/{id}/thumbnail?size=256");
    house::settle();
    node.client().get(&path).is(200).body
}

#[test]
fn previews_of_a_damaged_original_are_not_kept() {
    let home = Household::found();
    let card = home.sample("card", 1);
    let id = ids(&import(&home, &card)).remove(0);
    let photo = fs::read(home.blob(&id)).unwrap();
    let node = home.serve();
    let good = preview(&node, &id);
    for by_upload in [false, true] {
        // The lower half is lost, and so are the previews.
        let mut damaged = photo.clone();
        let from = damaged.len() / 2;
        let to = damaged.len() - 2;
        damaged[from..to].fill(0x55);
        fs::remove_file(home.blob(&id)).unwrap();
        fs::write(home.blob(&id), &damaged).unwrap();
        fs::remove_dir_all(home.root().join("thumbs").join(&id[..2])).unwrap();
        let path = format!("/api/v1/photos/{id}/thumbnail?size=256");
        let shown = node.client().get(&path);
        assert!(shown.status != 200 || shown.body == good, "damage is shown");
        if by_upload {
            let sent = node
                .client()
                .ask("POST", "/api/v1/files?name=a.jpg", &[], &photo);
            let sent = sent.is(200).json();
            assert_eq!(
                (&sent["status"], &sent["mended"]),
                (&json!("duplicate"), &json!(true))
            );
        } else {
            assert_eq!(import(&home, &card)["mended"], 1);
        }
        assert!(is_whole(&home, &id));
        assert!(
            preview(&node, &id) == good,
            "the preview is that of the photo"
        );
    }
}

/// Imports files by the API, and waits for the end.
fn import_by_api(home: &Household, paths: &[PathBuf]) -> Value {
    let client = home.at_socket();
    let begun = client.send("POST", "/api/v1/imports", &json!({ "paths": paths }));
    let path = format!(
        "/api/v1/imports/{}",
        begun.is(202).json()["id"].as_str().unwrap()
    );
    house::settle();
    let job = client.get(&path).is(200).json();
    assert_eq!(job["state"], "done", "{job}");
    job
}

#[test]
fn every_original_that_an_import_reports_is_intact_despite_earlier_damage() {
    let mut prng = Prng::seeded();
    let home = Household::found();
    let folder = home.folder("card");
    fs::create_dir(&folder).unwrap();
    let files: Vec<_> = (0..8_u8)
        .map(|n| {
            let bytes = vec![n; 1000 + 90_000 * usize::from(n)];
            let path = folder.join(format!("{n}.bin"));
            fs::write(&path, &bytes).unwrap();
            (path, hash(&bytes))
        })
        .collect();
    let node = home.serve();
    for step in 0..60 {
        let (path, id) = &files[prng.below(8) as usize];
        let blob = home.blob(id);
        let stored = fs::read(&blob).unwrap_or_default();
        match prng.below(6) {
            0 if !stored.is_empty() => flip(&blob),
            1 if !stored.is_empty() => {
                fs::remove_file(&blob).unwrap();
                fs::write(&blob, &stored[..prng.below(stored.len() as u64) as usize]).unwrap();
            }
            2 if !stored.is_empty() => fs::remove_file(&blob).unwrap(),
            3 => {
                let name = format!("/api/v1/files?name={step}.bin");
                let sent = node
                    .client()
                    .ask("POST", &name, &[], &fs::read(path).unwrap());
                assert!(matches!(sent.status, 200 | 201), "{sent:?}");
                assert!(is_whole(&home, id), "step {step}: {sent:?}");
            }
            _ => {
                let some: Vec<_> = files.iter().filter(|_| prng.below(2) == 0).collect();
                if some.is_empty() {
                    continue;
                }
                let paths: Vec<_> = some.iter().map(|(path, _)| path.clone()).collect();
                let job = import_by_api(&home, &paths);
                let told = job["added"].as_u64().unwrap() + job["duplicate"].as_u64().unwrap();
                assert_eq!(told, some.len() as u64, "step {step}: {job}");
                for (_, id) in some {
                    assert!(is_whole(&home, id), "step {step}: {id}, {job}");
                }
            }
        }
    }
}
