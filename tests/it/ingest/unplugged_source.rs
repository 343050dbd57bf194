//! Cards, disks and folders that are taken away before everything was imported: the import waits, says so,
//! and goes on by itself. Only a real import takes time, so that its source can go in the middle.

use std::ffi::OsStr;
use std::fs;
use std::path::Path;
use std::process::Stdio;

use harness::house;
use harness::library::{Household, Node, eventually};
use harness::pictures::put;
use serde_json::{Value, json};

use crate::backup::alternating_pcs::family::ledger;
use crate::ingest::accounting::picture;
use crate::ingest::watched::wait_for_blobs;

const PHOTOS: u32 = 70;

/// The only import that this node has.
fn job(home: &Household) -> Value {
    let jobs = home.ask_node("/api/v1/imports");
    jobs["imports"][0].clone()
}

fn waits(home: &Household, card: &Path) -> Value {
    house::settle();
    let job = job(home);
    assert_eq!(job["waiting_for"], json!([card]), "{job}");
    // Programs that know nothing of waiting see an import that is not over.
    assert!(["scanning", "running"].contains(&job["state"].as_str().unwrap()));
    assert_eq!(job["rejected"], json!([]));
    let said = job["notes"][0]["text"].as_str().unwrap();
    assert!(said.contains("goes on by itself"), "{said}");
    job
}

fn done(home: &Household) -> Value {
    let job = home.at_socket().receipt(&job(home));
    let told = [&job["found"], &job["added"], &job["rejected_count"]];
    assert_eq!(told, [&json!(PHOTOS), &json!(PHOTOS), &json!(0)], "{job}");
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    job
}

fn photos(node: &Node) -> u64 {
    ledger(node)["photos"].as_u64().unwrap()
}

/// Returns as soon as the library has this many photos, while the import goes on.
fn wait_for_photos(node: &Node, count: u64) {
    eventually("the photos are there", || {
        (photos(node) >= count).then_some(())
    });
}

/// Begins to import, and comes back once the first photos are there.
fn begun(home: &Household, node: &Node, card: &Path) {
    let mut import = home.command([OsStr::new("import"), card.as_os_str()]);
    let import = import.stdout(Stdio::null()).stderr(Stdio::null());
    drop(import.spawn().unwrap());
    wait_for_photos(node, 3);
}

#[test]
fn system_a_killed_import_waits_for_its_card_and_resumes() {
    let home = Household::found();
    let card = home.large_sample("card", PHOTOS);
    let away = home.folder("away");
    let node = home.serve();
    begun(&home, &node, &card);
    node.kill();
    fs::rename(&card, &away).unwrap();
    for place_is_left in [false, true] {
        // Where a disk was mounted an empty folder may stay.
        if place_is_left {
            fs::create_dir(&card).unwrap();
        }
        let node = home.serve();
        waits(&home, &card);
        assert!(node.terminate().success(), "and survives further starts");
    }
    fs::remove_dir(&card).unwrap();
    let _node = home.serve();
    waits(&home, &card);
    fs::rename(&away, &card).unwrap();
    done(&home);
    assert_eq!(
        fs::read_dir(home.root().join("imports")).unwrap().count(),
        0
    );
}

#[test]
fn system_a_card_that_is_taken_out_in_the_middle_is_waited_for() {
    let home = Household::found();
    let card = home.large_sample("card", PHOTOS);
    let away = home.folder("away");
    let node = home.serve();
    begun(&home, &node, &card);
    fs::rename(&card, &away).unwrap();
    let waiting = waits(&home, &card);
    let safe = waiting["added"].as_u64().unwrap();
    assert!((3..u64::from(PHOTOS)).contains(&safe), "{waiting}");
    fs::rename(&away, &card).unwrap();
    done(&home);
}

#[test]
fn system_a_waiting_import_can_be_cancelled() {
    let home = Household::found();
    let card = home.large_sample("card", PHOTOS);
    let node = home.serve();
    begun(&home, &node, &card);
    fs::remove_dir_all(&card).unwrap();
    let id = waits(&home, &card)["id"].as_str().unwrap().to_owned();
    let path = format!("/api/v1/imports/{id}");
    let ended = home
        .at_socket()
        .ask("DELETE", &path, &[], &[])
        .is(200)
        .json();
    assert_eq!(
        (&ended["state"], &ended["waiting_for"]),
        (&json!("cancelled"), &json!([]))
    );
    let left = || fs::read_dir(home.root().join("imports")).unwrap().count();
    assert_eq!(left(), 0);

    // The same of one that an earlier process left, without a node.
    let card = home.large_sample("other", PHOTOS);
    let before = photos(&node);
    let mut import = home.command([OsStr::new("import"), card.as_os_str()]);
    let mut import = import
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    wait_for_photos(&node, before + 1);
    node.kill();
    let _ = import.wait();
    fs::remove_dir_all(&card).unwrap();
    assert_eq!(left(), 1);
    let said = home.run(["import", "--give-up"]).succeeded().stdout;
    assert!(said.starts_with("1 import cancelled"), "{said}");
    assert_eq!(left(), 0);
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
}

#[test]
fn system_the_command_says_what_happened_and_does_not_hang() {
    let home = Household::found();
    let card = home.large_sample("card", PHOTOS);
    let away = home.folder("away");
    let mut import = home.command([OsStr::new("import"), card.as_os_str(), "--json".as_ref()]);
    let import = import
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    wait_for_blobs(&home, 5);
    fs::rename(&card, &away).unwrap();
    let ended = import.wait_with_output().unwrap();
    let stderr = String::from_utf8_lossy(&ended.stderr).into_owned();
    assert_eq!(ended.status.code(), Some(3), "{stderr}");
    assert!(stderr.contains("is not there any more"), "{stderr}");
    let receipt: Value = serde_json::from_slice(&ended.stdout).unwrap();
    assert_eq!(receipt["waiting_for"], json!([card]));
    // It is back, and so is the app.
    fs::rename(&away, &card).unwrap();
    let _node = home.serve();
    done(&home);
}

#[test]
fn system_a_different_card_at_the_same_path_does_not_end_a_waiting_import() {
    let home = Household::found();
    let card = home.large_sample("card", PHOTOS);
    let first = home.folder("first");
    let node = home.serve();
    begun(&home, &node, &card);
    fs::rename(&card, &first).unwrap();
    waits(&home, &card);
    // Photos that the first card does not have.
    fs::create_dir(&card).unwrap();
    fs::write(card.join("letter.txt"), "Dear all").unwrap();
    let receipt = home.json(["import".as_ref(), card.as_os_str()]);
    assert_eq!(receipt["added"], 1, "{receipt}");
    assert!(node.terminate().success());
    let told = home.run(["status"]).succeeded().stdout;
    assert!(told.contains("import     waits for "), "{told}");
    fs::rename(&card, home.folder("second")).unwrap();
    fs::rename(&first, &card).unwrap();
    let told = home.run(["status"]).succeeded().stdout;
    assert!(told.contains(" is not finished: it continues "), "{told}");
    let _node = home.serve();
    done(&home);
}

#[test]
fn system_a_card_that_was_read_completely_is_not_waited_for() {
    let home = Household::found();
    let small = home.large_sample("small", 1);
    let card = home.large_sample("card", PHOTOS);
    let done_with = home.folder("done with");
    let away = home.folder("away");
    let node = home.serve();
    let paths = json!({ "paths": [small, card] });
    let client = home.at_socket();
    assert!(client.send("POST", "/api/v1/imports", &paths).status < 300);
    wait_for_photos(&node, 5);
    fs::rename(&small, &done_with).unwrap();
    fs::rename(&card, &away).unwrap();
    waits(&home, &card);
    fs::rename(&away, &card).unwrap();
    wait_for_photos(&node, PHOTOS.into());
    house::settle();
    let job = job(&home);
    assert_ne!(job["waiting_for"], json!([card]), "{job}");
    assert!(job["found"].as_u64() >= Some(PHOTOS.into()), "{job}");
}

#[test]
fn system_a_disk_that_returns_while_another_one_is_read_is_read_too() {
    let home = Household::found();
    let card = home.large_sample("card", PHOTOS);
    let disk = home.folder("disk");
    put(&disk.join("a.png"), &picture(1));
    let node = home.serve();
    let paths = json!({ "paths": [card, disk] });
    assert!(
        home.at_socket()
            .send("POST", "/api/v1/imports", &paths)
            .status
            < 300
    );
    node.kill();
    let away = |path: &Path| path.with_extension("away");
    for path in [&card, &disk] {
        fs::rename(path, away(path)).unwrap();
    }
    let node = home.serve();
    house::settle();
    assert_eq!(job(&home)["waiting_for"], json!([card, disk]));
    let before = photos(&node);
    fs::rename(away(&card), &card).unwrap();
    wait_for_photos(&node, before + 1);
    fs::rename(away(&disk), &disk).unwrap();
    let job = home.at_socket().receipt(&job(&home));
    assert_eq!(job["added"], PHOTOS + 1, "{job}");
}
