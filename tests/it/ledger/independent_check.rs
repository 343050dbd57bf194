//! `kinfolio ledger dump`, and the Python script that checks it without any of Kinfolio's code.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house;
use harness::library::{Household, Ran, flip, ran};
use serde_json::{Value, json};

fn in_project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

/// The system's Python, which has the packages of `scripts/install`.
fn python(script: &str) -> Command {
    let mut python = Command::new("/usr/bin/python3");
    python.arg(in_project(script));
    python
}

pub(crate) fn check(home: &Household, dump: &str) -> Ran {
    let file = home.folder("ledger.jsonl");
    fs::write(&file, dump).unwrap();
    ran(python("scripts/check-ledger.py").arg(file))
}

pub(crate) fn dump(home: &Household) -> String {
    home.run(["ledger", "dump"]).succeeded().stdout
}

/// A device whose ledger has every kind of edit: a photo, tasks, a device that joins, is renamed and
/// leaves, and both kinds of epochs.
fn with_long_history() -> Household {
    let [(home, node), (laptop, other)] = Household::two();
    let client = home.at_socket();
    let id = laptop.json(["status"])["device"]["id"].clone();
    let device = format!("/api/v1/devices/{}", id.as_str().unwrap());
    let _ = client
        .send("PATCH", &device, &json!({"name": "Büro"}))
        .is(200);
    other.kill();
    house::settle();
    assert_eq!(
        home.ask_node("/api/v1/ledger")["quorum"],
        false,
        "no quorum"
    );
    let household = json!({"household": "Test"});
    let _ = client
        .send("POST", "/api/v1/devices/recover", &household)
        .is(200);
    home.json(["devices", "remove", "Büro", "--yes"]);
    let photos = home.sample("photos", 1);
    home.json(["import".as_ref(), photos.as_os_str()]);
    let backup = home.folder("backup");
    fs::create_dir(&backup).unwrap();
    let url = format!("file://{}", backup.display());
    home.json(["household", "--encrypt-bucket", "no", "--bucket", &url]);
    house::settle();
    let told = home.ask_node("/api/v1/tasks")["bucket"].clone();
    assert_eq!(told["originals"], 1);
    assert_eq!(told["blocks_behind"], 0);
    // A node that runs does not disturb it.
    check(&home, &dump(&home)).succeeded();
    assert!(node.terminate().success());
    let new = Household::nowhere();
    let mut restore = new.command(["restore", &url, "--device", "New", "--key"]);
    ran(restore.arg(home.recovery_key())).succeeded();
    new.json(["edit", "rating:0", "--rating", "5"]);
    new
}

/// Flips every `stride`-th bit of a dump. Returns how many faults were found: all of them.
fn flip_bits(home: &Household, stride: usize) -> usize {
    let file = home.folder("ledger.jsonl");
    fs::write(&file, dump(home)).unwrap();
    let mut flips = python("tests/it/ledger/independent_check/flip-bits.py");
    flips.arg(in_project("scripts/check-ledger.py")).arg(file);
    let flips = ran(flips.arg(stride.to_string())).succeeded().stdout;
    flips.trim().parse().unwrap()
}

#[test]
fn the_script_computes_the_same_tip_and_detects_changed_or_missing_data() {
    let home = with_long_history();
    let text = dump(&home);
    let verified = home.json(["verify"]);
    let told = check(&home, &text).succeeded().stdout;
    let counts = format!("{} blocks, {} edits", verified["blocks"], verified["edits"]);
    // Opening the library may add a block, so its tip may be a later one.
    let node = home.serve();
    let height = verified["blocks"].as_u64().unwrap() - 1;
    let tip = home.ask_node(&format!("/api/v1/ledger/blocks/{height}"))["hash"].clone();
    assert!(node.terminate().success());
    assert!(told.contains(&counts), "{told}");
    assert!(told.contains(tip.as_str().unwrap()), "{told}");

    let lines: Vec<_> = text.split_inclusive('\n').collect();
    let log = hex::encode(fs::read(harness::ledger::log(&home.root().join("ledger"))).unwrap());
    for line in &lines[..lines.len() - 1] {
        let block: Value = serde_json::from_str(line).unwrap();
        assert!(log.contains(block["bytes"].as_str().unwrap()), "{line}");
    }
    for missing in [0, 3, lines.len() - 2, lines.len() - 1] {
        let rest = [&lines[..missing], &lines[missing + 1..]].concat().concat();
        let told = check(&home, &rest).exited(1).stderr;
        assert!(told.starts_with("FAULT: "), "{told}");
    }
    assert!(flip_bits(&home, 199) > 500);
}

#[test]
fn every_flipped_bit_of_a_new_ledger_is_found() {
    let home = Household::found();
    assert!(flip_bits(&home, 1) > 8 * dump(&home).len());
}

#[test]
#[ignore = "takes a minute: `make soak` runs it"]
fn every_flipped_bit_of_a_long_history_is_found() {
    let home = with_long_history();
    let flips = flip_bits(&home, 1);
    assert!(flips > 8 * dump(&home).len());
    eprintln!("{flips} flipped bits were found");
}

#[test]
fn a_damaged_ledger_gives_no_complete_dump() {
    let home = Household::found();
    let photos = home.sample("photos", 2);
    home.json(["import".as_ref(), photos.as_os_str()]);
    flip(&harness::ledger::log(&home.root().join("ledger")));
    let dumped = home.run(["ledger", "dump"]).exited(1);
    assert!(dumped.stderr.contains("`kinfolio verify`"), "{dumped:?}");
    let told = check(&home, &dumped.stdout).exited(1).stderr;
    assert!(told.contains("the dump is incomplete"), "{told}");
}
