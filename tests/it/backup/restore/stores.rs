//! Backups in stores that can do less than Azure and S3: no conditional writes, no hard links, no
//! deletions.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Condvar, Mutex};
use std::time::Duration;

use harness::disk::Disk;
use harness::emulator::{Cloud, Emulator};
use harness::gateway::{Gateway, Request, ignore_conditions, refuse_conditions};
use harness::library::{Household, Node, Ran, eventually, ran};
use serde_json::{Value, json};
use tempfile::TempDir;

use super::{BackupAddress, all_is_there, bucket, holds_all, import, restore, tip};
use crate::machines::platforms::backed_up;

fn behind(gateway: &Gateway, emulator: &Emulator) -> BackupAddress {
    BackupAddress {
        url: emulator.url("home"),
        variables: gateway.variables(emulator),
    }
}

/// Restores the household from `place`, and checks that it has both photos and the block `last`.
fn restored(place: &BackupAddress, key: &Path, last: &Value) -> Household {
    let new = Household::nowhere();
    assert_eq!(restore(&new, place, key).succeeded().json()["originals"], 2);
    new.run(["verify", "--deep"]).succeeded();
    // It need not be the tip: devices record their copies in the background.
    let dump = new.run(["ledger", "dump"]).succeeded().stdout;
    assert!(dump.contains(last.as_str().unwrap()));
    new
}

fn rate(home: &Household, place: &BackupAddress) -> Ran {
    let mut edit = home.command(["edit", "rating:0", "--rating", "5"]);
    ran(edit.envs(place.variables.clone()))
}

/// A household is lost, restored and continued, and then lost and restored again.
fn comes_back(place: &BackupAddress) {
    let home = Household::found();
    import(&home, 2);
    let key = home.recovery_key();
    let lose_and_restore = |home: &Household| {
        let node = home.serve_with(place.set());
        let last = tip(&node.client());
        all_is_there(&node.client());
        node.kill();
        restored(place, &key, &last)
    };
    let second = lose_and_restore(&home);
    rate(&second, place).succeeded();
    assert_eq!(
        lose_and_restore(&second).json(["search", "rating:5"])["total"],
        2
    );
}

#[test]
fn system_a_household_is_restored_from_an_encrypted_store_without_conditional_writes() {
    let moto = Emulator::start(Cloud::S3);
    let gateway = Gateway::start(Some(&moto), ignore_conditions);
    comes_back(&behind(&gateway, &moto).encrypted());
}

#[test]
fn system_a_household_is_restored_from_an_exfat_disk() {
    let dir = TempDir::new().unwrap();
    if let Some(disk) = Disk::exfat(&dir.path().join("disk")) {
        comes_back(&BackupAddress::folder(&disk.at().join("backup")));
    }
}

/// The names under which devices have stored segments, in order.
fn own_segments(gateway: &Gateway) -> Vec<String> {
    let requests = gateway.requests().into_iter();
    let puts = requests.filter(|one| one.method == "PUT" && one.target.contains(".own/"));
    puts.map(|one| one.target).collect()
}

#[test]
fn system_two_devices_write_the_same_segments_without_conditions_and_lose_nothing() {
    let moto = Emulator::start(Cloud::S3);
    // A write of a segment waits a while for the other device's, so that both find the number free.
    let arrived = Mutex::new(0_u32);
    let another = Condvar::new();
    let gateway = Gateway::start(Some(&moto), move |request: &mut Request| {
        if request.method == "PUT" && request.target.contains(".own/") {
            let mut count = arrived.lock().unwrap();
            *count += 1;
            let own = *count;
            if own % 2 == 1 {
                let patience = Duration::from_millis(1500);
                drop(another.wait_timeout_while(count, patience, |now| *now == own));
            }
            another.notify_all();
        }
        refuse_conditions(request)
    });
    let place = behind(&gateway, &moto);
    let [(home, first), (laptop, second)] = Household::two();
    import(&home, 2);
    assert!(first.terminate().success() && second.terminate().success());
    let nodes = [&home, &laptop].map(|one| one.serve_with(place.set()));
    let clients = [nodes[0].client(), nodes[1].client()];
    let mut edits = 0;
    eventually("both have written three numbers", || {
        edits += 1;
        let caption = format!("edit {edits}");
        [&home, &laptop][edits % 2].json(["edit", "rating:0", "--caption", &caption]);
        let names = own_segments(&gateway);
        let numbers = names.iter().map(|name| name.split(".own/").next());
        (names.len() >= numbers.collect::<BTreeSet<_>>().len() + 3).then_some(())
    });
    home.json(["edit", "rating:0", "--caption", "last"]);
    let last = all_is_there(&clients[0]);
    assert_eq!(holds_all(&clients[1]), last);
    let names = own_segments(&gateway);
    assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len());

    let refused = home.run(["household", "--bucket-voter", "on"]).exited(1);
    for words in ["cannot vote", "conditional writes", "can still hold"] {
        assert!(refused.stderr.contains(words), "{refused:?}");
    }
    let key = home.recovery_key();
    nodes.into_iter().for_each(Node::kill);
    // Also if the store has learned conditions since.
    let new = restored(&BackupAddress::emulated(&moto, "home"), &key, &last);
    assert_eq!(new.json(["search", "last"])["total"], 2);

    // Only one of two restored devices continues.
    let rival = restored(&place, &key, &last);
    rate(&new, &place).succeeded();
    assert!(rate(&rival, &place).exited(1).stderr.contains("“New”"));
}

#[test]
fn system_a_store_that_refuses_deletes_keeps_everything_and_is_reported() {
    let moto = Emulator::start(Cloud::S3);
    let gateway = Gateway::start(Some(&moto), |request: &mut Request| {
        let denied = request.is_deletion();
        denied.then(|| request.error(403, "AccessDenied", "Access Denied"))
    });
    let place = behind(&gateway, &moto);
    let home = Household::found();
    import(&home, 2);
    let node = home.serve_with(place.set());
    backed_up(&node, 2);
    let told = bucket(&node.client());
    let trouble = told["trouble"].as_str().unwrap();
    assert!(trouble.contains("does not permit deleting"), "{trouble}");
    let restored = restore(&Household::nowhere(), &place, &home.recovery_key());
    assert_eq!(restored.succeeded().json()["originals"], json!(2));
}
