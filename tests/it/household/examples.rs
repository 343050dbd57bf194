//! Short stories of a household, which also show what the harness offers: settling, its clock, and holding a worker.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::house::{self, days, seconds};
use harness::library::{Household, Node, flip, ran};
use serde_json::{Value, json};

fn ledger(node: &Node) -> Value {
    node.client().get("/api/v1/ledger").is(200).json()
}

fn found(node: &Node, query: &str) -> Value {
    let path = format!("/api/v1/search?q={query}");
    node.client().get(&path).is(200).json()["total"].clone()
}

/// Imports one photo, and returns its id.
fn import(home: &Household) -> String {
    let photos = home.sample("photos", 1);
    let receipt = home.json(["import".as_ref(), photos.as_os_str()]);
    receipt["ids"][0].as_str().unwrap().to_owned()
}

fn set_backup(home: &Household) -> PathBuf {
    let folder = home.folder("backup");
    fs::create_dir(&folder).unwrap();
    home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &url(&folder),
    ]);
    folder
}

fn url(folder: &Path) -> String {
    format!("file://{}", folder.display())
}

#[test]
fn two_pcs_that_are_never_on_together_share_photos_through_the_backup() {
    let [(pc, at_pc), (laptop, at_laptop)] = Household::two();
    set_backup(&pc);
    house::settle();
    house::switch_off(at_laptop);
    let photo = import(&pc);
    house::settle();
    house::switch_off(at_pc);

    let at_laptop = laptop.serve();
    house::advance(seconds(5));
    assert!(fs::read(laptop.blob(&photo)).unwrap() == fs::read(pc.blob(&photo)).unwrap());
    laptop.json(["edit", &photo, "--add-tag", "holiday"]);
    house::settle();
    house::switch_off(at_laptop);

    let at_pc = pc.serve();
    house::advance(seconds(5));
    assert_eq!(found(&at_pc, "tag:holiday"), 1);
}

#[test]
fn a_damaged_original_is_repaired_from_the_other_pc() {
    let [(pc, at_pc), (_laptop, _at_laptop)] = Household::two();
    let photo = import(&pc);
    house::settle();
    let original = fs::read(pc.blob(&photo)).unwrap();

    flip(&pc.blob(&photo));
    let path = format!("/api/v1/photos/{photo}/original");
    assert_eq!(at_pc.client().get(&path).is(200).body, original);
    house::settle();
    assert!(fs::read(pc.blob(&photo)).unwrap() == original);
}

#[test]
fn a_new_pc_gets_everything_back_from_the_backup() {
    let old = Household::found();
    let at_old = old.serve();
    let backup = set_backup(&old);
    let photo = import(&old);
    old.json(["edit", &photo, "--add-tag", "holiday"]);
    let key = old.recovery_key();
    house::settle();
    at_old.kill();

    let new = Household::nowhere();
    ran(new.command(["restore", &url(&backup), "--key"]).arg(key)).succeeded();
    let at_new = new.serve();
    house::settle();
    assert_eq!(found(&at_new, "tag:holiday"), 1);
    assert!(fs::read(new.blob(&photo)).unwrap() == fs::read(old.blob(&photo)).unwrap());
}

#[test]
fn damage_that_nobody_has_seen_is_repaired_within_a_month() {
    let [(pc, _at_pc), (laptop, at_laptop)] = Household::two();
    let photo = import(&pc);
    set_backup(&pc);
    house::settle();
    house::switch_off(at_laptop);

    flip(&pc.blob(&photo));
    house::advance(days(31));
    assert!(fs::read(pc.blob(&photo)).unwrap() == fs::read(laptop.blob(&photo)).unwrap());
}

/// Each failed download makes the other PC check its copy, and that must not start its next download at once.
#[test]
fn two_pcs_that_both_have_a_damaged_original_come_to_rest_and_try_again_later() {
    let [(pc, at_pc), (laptop, _at_laptop)] = Household::two();
    let photo = import(&pc);
    house::settle();
    let original = fs::read(pc.blob(&photo)).unwrap();

    flip(&pc.blob(&photo));
    flip(&laptop.blob(&photo));
    at_pc
        .client()
        .get(&format!("/api/v1/photos/{photo}/original"));
    house::settle();
    assert_eq!(found(&at_pc, "is:lost"), 1);

    flip(&laptop.blob(&photo));
    house::advance(seconds(60));
    assert_eq!(found(&at_pc, "is:lost"), 0);
    assert!(fs::read(pc.blob(&photo)).unwrap() == original);
}

#[test]
fn a_photo_that_was_only_viewed_on_the_laptop_is_not_lost_with_the_pc() {
    let [(pc, at_pc), (laptop, at_laptop)] = Household::two();
    let photo = import(&pc);
    let device = ledger(&at_laptop)["device"]["id"].clone();
    let path = format!("/api/v1/devices/{}", device.as_str().unwrap());
    let change = json!({ "placement": "on-demand" });
    assert_eq!(at_pc.client().send("PATCH", &path, &change).status, 200);
    house::advance(seconds(60));
    assert!(!laptop.blob(&photo).exists());

    let path = format!("/api/v1/photos/{photo}/original");
    assert_eq!(at_laptop.client().get(&path).status, 200);
    house::settle();
    at_pc.kill();
    house::settle();
    laptop.json(["devices", "remove", "Here", "--gone", "--yes"]);
    house::advance(seconds(60));
    assert_eq!(found(&at_laptop, "is:lost"), 0);
}

#[test]
fn a_write_without_a_majority_waits_one_second_on_the_clock_of_the_story() {
    let [(pc, at_pc), (_laptop, at_laptop)] = Household::two();
    let photo = import(&pc);
    house::switch_off(at_laptop);
    house::settle();

    let before = house::now_ms();
    let path = format!("/api/v1/photos/{photo}");
    let receipt = at_pc.client().send("PATCH", &path, &json!({ "rating": 5 }));
    assert_eq!(receipt.is(200).json()["state"], "pending");
    let waited = Duration::from_millis((house::now_ms() - before).cast_unsigned());
    assert_eq!(waited.as_secs(), 1, "{waited:?}");
}

#[test]
fn a_held_worker_does_nothing_until_it_is_released() {
    let pc = Household::found();
    let at_pc = pc.serve();
    set_backup(&pc);
    house::settle();

    at_pc.hold("Storing");
    import(&pc);
    house::settle();
    assert_eq!(ledger(&at_pc)["bucket"]["originals"], 0);
    at_pc.release("Storing");
    house::settle();
    assert_eq!(ledger(&at_pc)["bucket"]["originals"], 1);
}

#[test]
fn smoke_a_real_program_settles_and_holds_a_worker() {
    a_held_worker_does_nothing_until_it_is_released();
}

#[test]
fn the_network_cannot_hold_a_worker() {
    let pc = Household::found();
    let at_pc = pc.serve();
    let answer = at_pc
        .client()
        .ask("PUT", "/testing/held/IndexFollower", &[], &[]);
    assert!(answer.status >= 400, "{answer:?}");
    import(&pc);
    house::settle();
    assert_eq!(found(&at_pc, ""), 1);
}

/// This is the example in `docs/internals/testing.md`.
#[test]
fn a_laptop_that_was_off_learns_of_the_trash() {
    let [(pc, _at_pc), (laptop, at_laptop)] = Household::two();
    ran(pc.command(["import"]).arg(pc.sample("photos", 1))).succeeded();
    house::settle();
    house::switch_off(at_laptop);

    pc.run(["edit", "rating:0", "--trash", "on"]).succeeded();
    house::advance(days(1));
    let at_laptop = laptop.serve();
    house::settle();
    assert_eq!(laptop.json(["search", "is:trashed"])["total"], 1);
    assert_eq!(at_laptop.client().get("/api/v1/search").json()["total"], 0);
}
