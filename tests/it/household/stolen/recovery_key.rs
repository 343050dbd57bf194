//! Replacing the recovery key that a thief has. The new key restores everything, even after a kill, and it reaches the
//! devices that were off.

use std::fs;
use std::process::Stdio;

use harness::emulator::{Cloud, Emulator};
use harness::house::{self, seconds};
use harness::library::{Household, Node, wait};
use harness::three::Three;
use serde_json::json;

use super::{
    KEY, REPLACE, STOLEN, THEFT, accepts, add, backed_up, copy, import, is_refused, key, restores,
    start_backup, token,
};
use crate::backup::alternating_pcs::family::agree;
use crate::ledger::independent_check::{check, dump};

/// Each file shows that another step has begun or ended. The node is killed as soon as it has this text.
const STEPS: [(&str, &str); 6] = [
    ("removals.json", "Laptop"),
    ("secrets.json", "revoked-token/"),
    ("secrets.json", "sessions"),
    ("secrets.json", "theft"),
    ("../printed", "kinfolio-key1"),
    ("../printed", "The recovery key is replaced"),
];

#[test]
fn system_after_a_kill_at_each_step_the_saved_key_restores_everything_and_the_command_goes_on() {
    let [(home, mut node), (laptop, stolen)] = Household::two();
    house::settle();
    let backup = start_backup(&home, "backup", "yes");
    let theirs = token(&laptop, "Frame", &node);
    let old = key(&home);
    add(&home, 1);
    stolen.kill();
    house::settle();
    assert_eq!(home.ask_node("/api/v1/ledger")["quorum"], false);
    let printed = home.root().join("../printed");
    let mut saved = old.clone();
    for (file, text) in STEPS {
        let out = fs::File::options()
            .create(true)
            .append(true)
            .open(&printed)
            .unwrap();
        let mut command = home
            .command(STOLEN)
            .stdout(out)
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let deadline = std::time::Instant::now() + harness::library::TIMEOUT;
        // Without pauses, because some steps take a millisecond.
        while !fs::read_to_string(home.root().join(file)).is_ok_and(|has| has.contains(text)) {
            assert!(
                std::time::Instant::now() < deadline,
                "{file} never had {text}"
            );
            std::thread::yield_now();
        }
        node.kill();
        command.kill().unwrap();
        wait(&mut command);
        for shown in fs::read_to_string(&printed)
            .unwrap()
            .lines()
            .filter(|line| line.starts_with("kinfolio-key1"))
        {
            assert!(
                saved == old || saved == shown,
                "another key is offered after {text}"
            );
            saved = shown.to_owned();
        }
        restores(&backup, &saved, 1);
        node = home.serve();
    }
    assert_eq!(key(&home), saved);
    assert_eq!(home.ask_node(THEFT)["revoked"]["tokens"], json!(["Frame"]));
    assert!(!accepts(&node, &theirs));
    add(&home, 2);
    is_refused(&backup, &old);
    restores(&backup, &saved, 2);
}

#[test]
fn the_old_key_starts_no_branch_that_a_restore_follows() {
    let home = Household::found();
    let node = home.serve();
    let backup = start_backup(&home, "backup", "no");
    let old = key(&home);
    add(&home, 1);
    assert!(node.terminate().success());
    let older_disk = home.folder("older disk");
    copy(&backup, &older_disk);
    // Somebody restores with the old key and goes on, before the backup knows of the new one.
    home.json(REPLACE);
    let other = restores(&backup, &old, 1);
    let theirs = other.serve();
    other.json(["edit", "rating:0", "--caption", "theirs"]);
    backed_up(&other, 1);
    theirs.kill();
    let node = home.serve();
    add(&home, 2);
    home.json(REPLACE);
    let new = key(&home);
    assert_eq!(key(&home.joined("Newcomer")), new);
    backed_up(&home, 2);
    node.kill();
    is_refused(&backup, &old);

    let restored = restores(&backup, &new, 2);
    restored.finds("theirs", 0);
    let node = restored.serve();
    add(&restored, 3);
    assert_eq!(restored.ask_node(THEFT)["needs_key"], false);
    node.kill();
    check(&home, &dump(&restores(&backup, &new, 3))).succeeded();

    // The ledger of an older disk has the old key, so people are asked to replace it again.
    fs::remove_dir_all(&backup).unwrap();
    let earlier = restores(&older_disk, &new, 1);
    let _node = earlier.serve();
    earlier.json(["edit", "rating:0", "--caption", "ours"]);
    assert_eq!(earlier.ask_node(THEFT)["needs_key"], true);
    earlier.json(REPLACE);
    assert_eq!(earlier.ask_node(THEFT)["needs_key"], false);
}

#[test]
fn a_key_that_is_only_tried_out_leaves_the_backup_to_the_current_one() {
    let home = Household::found();
    let _node = home.serve();
    let backup = start_backup(&home, "backup", "yes");
    add(&home, 1);
    let shown = home.run(["recovery-key", "--replace"]).exited(1).stdout;
    let spare = restores(&backup, &shown, 1);
    let _spare = spare.serve();
    backed_up(&spare, 1);
    restores(&backup, &key(&home), 1);
}

#[test]
fn two_devices_that_each_go_on_alone_end_with_a_key_that_opens_what_both_have_stored() {
    let Three {
        homes: [home, _laptop, nas],
        nodes,
    } = Three::found();
    let backup = start_backup(&home, "backup", "yes");
    house::advance(seconds(5));
    for device in [&home, &nas] {
        assert_eq!(device.ask_node(THEFT)["outdated"], json!([]));
        backed_up(device, 0);
    }
    nodes.into_iter().flatten().for_each(Node::kill);
    nas.json(["devices", "recover", "--yes"]);
    let node = home.serve();
    home.json(["devices", "recover", "--yes"]);
    home.json(STOLEN);
    add(&home, 1);
    node.kill();
    let _node = nas.serve();
    house::settle();
    assert_eq!(key(&nas), key(&home), "the NAS has the key from the backup");
    // Its own branch still lists the laptop, which must not get that key.
    assert!(
        nas.run(REPLACE)
            .exited(1)
            .stderr
            .contains("“Laptop” is not removed")
    );
    nas.json(STOLEN);
    import(&nas, 2);
    // It has also adopted the photo of the other branch.
    backed_up(&nas, 2);
    restores(&backup, &key(&nas), 2);
}

#[test]
fn system_a_device_that_was_off_goes_on_with_the_vote_of_a_cloud() {
    let cloud = Emulator::start(Cloud::S3);
    let home = Household::found();
    let node = home.serve_with(cloud.variables());
    let nas = home.joined("NAS");
    let off = nas.serve_with(cloud.variables());
    agree([&node, &off]);
    home.json([
        "household",
        "--bucket",
        &cloud.url("home"),
        "--encrypt-bucket",
        "yes",
        "--bucket-voter",
        "on",
    ]);
    house::settle();
    assert_eq!(home.ask_node(THEFT)["outdated"], json!([]));
    add(&home, 1);
    off.kill();
    let new = home.json(REPLACE)["recovery_key"].clone();
    agree([&node]);
    house::settle();
    assert_eq!(new, key(&home));
    add(&home, 2);
    node.kill();
    let back = nas.serve_with(cloud.variables());
    import(&nas, 3);
    nas.finds("", 3);
    agree([&back]);
    assert_eq!(new, key(&nas));
    fs::write(nas.root().join("identity/recovery.key"), "damaged").unwrap();
    assert_eq!(nas.ask_node(KEY)["recovery_key"], new);
}
