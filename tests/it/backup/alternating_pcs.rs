//! Two PCs that are never on together, and one backup. `KINFOLIO_ROUNDS` sets how often each has its turn.

mod bad_input;
pub(crate) mod family;
mod rescue;
mod restoring;
mod swaps;

use std::fs;
use std::time::Duration;

use harness::emulator::{Cloud, Emulator};
use harness::house::{self, seconds};
use serde_json::json;

use family::{Family, backed_up, ledger};

fn rounds() -> usize {
    std::env::var("KINFOLIO_ROUNDS").map_or(2, |rounds| rounds.parse().unwrap())
}

fn after_turns(mut family: Family) -> Family {
    (0..2 * rounds()).for_each(|turn| family.take_turn(turn % 2));
    family
}

fn destroy_both(mut family: Family) {
    family.pcs[0] = family.restore();
    let node = family.start(0);
    family.expect_all(0, &node);
    family.work(&node);
    family.expect_decided(0, &node);
    backed_up(&node);
    node.kill();
    family.pcs[1] = family.restore();
    family.expect_decided(1, &family.start(1));
}

fn give_up_the_laptop(family: &Family) {
    let mut remove = family.pcs[0].command(["devices", "remove", "Laptop", "--gone", "--yes"]);
    harness::library::ran(remove.envs(family.variables.clone())).succeeded();
    let node = family.start(0);
    family.expect_decided(0, &node);
    assert_eq!(ledger(&node)["members"].as_array().unwrap().len(), 1);
}

#[test]
fn both_pcs_commit_the_state_that_they_showed_once_both_are_online() {
    let family = after_turns(Family::with_folder());
    let _nodes = family.meet();
    house::advance(seconds(10));
    let left = family.bundles();
    assert!(left.is_empty(), "{left:?}");
}

#[test]
fn a_restore_has_every_photo_and_edit_after_both_pcs_are_destroyed() {
    destroy_both(after_turns(Family::with_folder()));
}

#[test]
fn the_last_edits_of_a_destroyed_pc_are_kept_by_the_other() {
    give_up_the_laptop(&after_turns(Family::with_folder()));
}

/// `make soak` also plays the other two endings with a cloud.
#[test]
fn system_a_restore_from_a_cloud_has_every_photo_and_edit_after_both_pcs_are_destroyed() {
    let with_cloud = |ending: fn(Family)| {
        let cloud = Emulator::start(Cloud::S3);
        ending(after_turns(Family::with_cloud(&cloud)));
    };
    with_cloud(destroy_both);
    if harness::size(false, true) {
        with_cloud(|family| drop(family.meet()));
        with_cloud(|family| give_up_the_laptop(&family));
    }
}

#[test]
fn a_pc_that_was_given_up_and_returns_applies_nothing_twice_and_gets_its_token() {
    let mut family = Family::with_folder();
    let laptop = family.start(1);
    family.work(&laptop);
    let token = laptop
        .client()
        .send(
            "POST",
            "/api/v1/tokens",
            &json!({"name": "frame", "scope": "read"}),
        )
        .json();
    let status = |node: &harness::library::Node| {
        let bearer = format!("Bearer {}", token["token"].as_str().unwrap());
        node.stranger()
            .ask("GET", "/api/v1/search", &[("authorization", &bearer)], &[])
            .status
    };
    backed_up(&laptop);
    laptop.kill();
    let node = family.start(0);
    family.expect_all(0, &node);
    assert_eq!(status(&node), 401);
    family.work(&node);
    family.pcs[0]
        .run(["devices", "recover", "--yes"])
        .succeeded();
    family.expect_decided(0, &node);
    assert_eq!(status(&node), 401);
    node.terminate();
    let [node, _laptop] = family.meet();
    assert_eq!(status(&node), 200, "the token works");
}

#[test]
fn a_disk_is_set_up_without_the_other_pc_and_has_another_path_there() {
    let mut family = Family::without_backup();
    let paths = [
        family.folder.clone(),
        family.folder.with_file_name("drive-e"),
    ];
    for turn in 0..4 {
        let pc = turn % 2;
        let path = &paths[turn % 2];
        if turn < 2 {
            family.pcs[pc]
                .run([
                    "household",
                    "--encrypt-bucket",
                    "no",
                    "--bucket",
                    &format!("file://{}", path.display()),
                ])
                .succeeded();
        }
        family.take_turn(pc);
        fs::rename(path, &paths[1 - pc]).unwrap();
    }
    // Now one of the two paths becomes the household's, and the other PC has to remember its own.
    let drawer = family.folder.with_file_name("drawer");
    fs::rename(&paths[0], &drawer).unwrap();
    for node in family.meet() {
        node.terminate();
    }
    fs::rename(&drawer, &paths[0]).unwrap();
    for pc in [0, 1, 0] {
        family.take_turn(pc);
        fs::rename(&paths[pc], &paths[1 - pc]).unwrap();
    }
}

#[test]
fn a_pc_without_originals_notices_those_that_arrive_later_under_another_path() {
    let mut family = Family::with_folder();
    let other_path = family.folder.with_file_name("drive-e");
    let variables = [
        (
            "KINFOLIO_BUCKET_URL".to_owned(),
            other_path.display().to_string(),
        ),
        ("KINFOLIO_BUCKET_ENCRYPTED".to_owned(), "0".to_owned()),
    ];
    let nodes = [family.pcs[0].serve_with(variables.clone()), family.start(1)];
    family.pcs[0]
        .run(["household", "--placement", "Laptop=on-demand", "--yes"])
        .succeeded();
    family::agree(&nodes);
    let photo = family.import(&nodes[0]);
    family::agree(&nodes);
    drop(nodes);
    let laptop = family.start(1);
    house::settle();

    std::os::unix::fs::symlink(&family.folder, &other_path).unwrap();
    let _node = family.pcs[0].serve_with(variables);
    house::settle();
    assert_eq!(
        ledger(&laptop)["bucket"]["originals"],
        1,
        "the laptop counts the copy in the backup"
    );
    assert!(!family.pcs[1].blob(&photo).exists());
}

#[test]
fn a_reachable_device_gets_pending_photos_without_a_backup() {
    let mut family = Family::without_backup();
    let [node, laptop] = family.meet();
    let invitation = family.pcs[0]
        .run(["invite", "--observer"])
        .succeeded()
        .stdout;
    let frame = harness::library::Household::nowhere();
    frame
        .run(["join", invitation.trim(), "--device", "Frame"])
        .succeeded();
    let other = frame.serve();
    laptop.kill();
    family.pcs[1] = frame;
    family.work(&node);
    family.expect_all(1, &other);
    family.work(&other);
    family.expect_all(0, &node);
    assert_eq!(
        ledger(&node)["safety"]["one_copy"],
        0,
        "two devices make the photos safe"
    );
    assert_eq!(ledger(&node)["quorum"], false);
}

#[test]
fn a_pc_without_originals_gets_previews_from_the_backup_and_a_purge_deletes_them() {
    let mut family = Family::with_folder();
    let nodes = family.meet();
    family.pcs[0]
        .run(["household", "--placement", "Laptop=on-demand", "--yes"])
        .succeeded();
    family::agree(&nodes);
    drop(nodes);
    let node = family.start(0);
    let [purged, again] = [(); 2].map(|()| family.import(&node));
    backed_up(&node);
    node.kill();
    let laptop = family.start(1);
    let preview = format!("/api/v1/photos/{purged}/thumbnail");
    house::settle();
    assert_eq!(
        laptop.client().get(&preview).status,
        200,
        "the preview is here"
    );
    assert!(!family.pcs[1].blob(&purged).exists());
    for id in [&purged, &again] {
        family.pcs[1].run(["edit", id, "--trash", "on"]).succeeded();
        family.pcs[1].run(["purge", id, "--yes"]).succeeded();
    }
    let bytes = fs::read(family.pcs[0].blob(&again)).unwrap();
    laptop
        .client()
        .ask("POST", "/api/v1/files?name=again.jpg", &[], &bytes);
    backed_up(&laptop);
    let files_of = |id: &str| {
        family::files(&family.folder)
            .iter()
            .filter(|file| file.to_string_lossy().contains(id))
            .count()
    };
    assert_eq!(files_of(&purged), 2, "a pending purge deletes nothing");
    let _node = family.start(0);
    // At no moment may the purge leave the backup without the file that was imported again.
    for _ in 0..250 {
        house::pass(Duration::from_millis(20));
        assert!(files_of(&again) > 0);
    }
    // A PC that finds a deletion claimed by the other one tries again after ten seconds.
    house::advance(seconds(30));
    assert_eq!(
        [&purged, &again, &format!("{again}-")].map(|name| files_of(name)),
        [0, 1, 1],
        "only the new copy of the second file is left"
    );
}

#[test]
fn pending_edits_beyond_the_memory_limit_block_nothing() {
    let family = Family::without_backup();
    let node = family.start(0);
    for _ in 0..400 {
        let answer = node
            .client()
            .ask("POST", "/api/v1/ledger/entries", &[], &vec![7; 60_000]);
        assert_eq!(answer.json()["state"], "pending");
    }
    assert!(node.terminate().success());
    assert_eq!(family.pcs[0].json(["status"])["pending"], 400);
    family.pcs[0]
        .run(["devices", "recover", "--yes"])
        .succeeded();
    family.meet();
}

#[test]
fn a_disk_is_found_at_another_mount_point() {
    let mut family = Family::with_folder();
    family.take_turn(0);
    let disk = family.folder.with_file_name("usb");
    fs::create_dir(&disk).unwrap();
    fs::rename(&family.folder, disk.join("backup")).unwrap();
    family
        .variables
        .push(("KINFOLIO_MOUNTS".to_owned(), disk.display().to_string()));
    family.take_turn(1);
    family.take_turn(0);
}
