//! What can go wrong with pending edits in a backup.

use std::fs;
use std::path::Path;

use harness::disk::{Disk, fill};
use harness::house;
use harness::library::flip;

use super::family::{Family, backed_up, ledger, says};

/// Changes a byte of a bundle, and makes its checksum fit again.
fn rewrite(bundle: &Path, at: impl Fn(usize) -> usize) {
    let mut bytes = fs::read(bundle).unwrap();
    bytes.truncate(bytes.len() - 4);
    let at = at(bytes.len());
    bytes[at] ^= 0x80;
    bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
    fs::write(bundle, bytes).unwrap();
}

/// Spoils the first bundle of a turn. Returns whether it is still there after its author has stored it again.
fn is_reported_and_stored_again(spoil: impl Fn(&Path), words: &str) -> bool {
    let mut family = Family::with_folder();
    family.take_turn(0);
    let spoiled = family.bundles().remove(0);
    spoil(&spoiled);
    let laptop = family.start(1);
    says(&laptop, words);
    assert_eq!(
        ledger(&laptop)["photos"],
        0,
        "later edits may build on the missing ones"
    );
    laptop.kill();
    assert!(family.try_restore().1.exited(3).stdout.contains(words));
    family.take_turn(0);
    family.take_turn(1);
    spoiled.exists()
}

#[test]
fn a_damaged_bundle_is_replaced() {
    assert!(!is_reported_and_stored_again(flip, "it is damaged"));
}

#[test]
fn a_forged_bundle_is_replaced() {
    assert!(!is_reported_and_stored_again(
        |bundle| rewrite(bundle, |length| length - 1),
        "no device of this household signed it"
    ));
}

#[test]
fn a_bundle_of_a_later_version_is_left_alone() {
    assert!(is_reported_and_stored_again(
        |bundle| rewrite(bundle, |_| 8),
        "a later version"
    ));
}

#[test]
fn a_deleted_bundle_is_detected_and_stored_again() {
    let mut family = Family::with_folder();
    family.take_turn(0);
    family.take_turn(0);
    fs::remove_file(family.bundles().remove(0)).unwrap();
    says(&family.start(1), "earlier changes are missing");
    assert!(
        family
            .try_restore()
            .1
            .exited(3)
            .stdout
            .contains("earlier ones that the backup lacks")
    );
    family.take_turn(0);
    family.take_turn(1);
}

#[test]
fn a_disk_that_is_pulled_out_in_a_write_gets_everything_when_it_is_back() {
    let mut family = Family::with_folder();
    let node = family.start(0);
    let away = family.folder.with_file_name("away");
    family.work(&node);
    backed_up(&node);
    let last = family.bundles().pop().unwrap();
    fs::write(&last, &fs::read(&last).unwrap()[..60]).unwrap();
    fs::rename(&family.folder, &away).unwrap();
    family.work(&node);
    says(&node, "backup");
    let bucket = &ledger(&node)["bucket"];
    assert!(
        bucket["waiting"] == 2 && bucket["changes_behind"] != 0 && bucket["blocks_behind"] != 0,
        "{bucket}"
    );
    fs::rename(&away, &family.folder).unwrap();
    backed_up(&node);
    node.kill();
    family.take_turn(1);
}

#[test]
fn system_a_full_backup_says_so_and_catches_up() {
    let family = Family::without_backup();
    fs::remove_dir(&family.folder).unwrap();
    let Some(disk) = Disk::mount(&family.folder, "4m") else {
        return;
    };
    let mut family = family.set_backup("no");
    fill(&disk.at().join("films"), 0);
    let node = family.start(0);
    family.work(&node);
    says(&node, "full");
    assert_eq!(ledger(&node)["safety"]["safe"], 0);
    disk.grow("16m");
    backed_up(&node);
    assert_eq!(ledger(&node)["safety"]["safe"], 2);
    node.kill();
    family.take_turn(1);
    drop(disk);
}

#[test]
fn two_pcs_that_cannot_reach_each_other_write_to_one_folder_at_once() {
    let mut family = Family::with_folder();
    let nodes = family.pcs.each_ref().map(|pc| pc.serve_unfound([]));
    for turn in 0..20 {
        family.import(&nodes[turn % 2]);
    }
    for (pc, node) in nodes.iter().enumerate() {
        family.expect_all(pc, node);
        assert_eq!(ledger(node)["quorum"], false);
    }
    drop(nodes);
    family.meet();
}

#[test]
fn changes_of_a_pc_that_reappears_after_a_restore_are_adopted() {
    let mut family = Family::with_folder();
    family.take_turn(1);
    family.pcs[0] = family.restore();
    family.take_turn(0);
    let laptop = family.start(1);
    let late = family.import(&laptop);
    backed_up(&laptop);
    laptop.kill();
    let (restored, done) = family.try_restore();
    assert_eq!(done.code, Some(0), "{}", done.stdout);
    assert!(restored.blob(&late).exists());
    let node = family.start(0);
    house::settle();
    let shown = node.client().get(&format!("/api/v1/photos/{late}"));
    assert_eq!(shown.status, 200);
    assert_eq!(ledger(&node)["bucket"]["late"], serde_json::json!([]));
    family.expect_decided(0, &node);
}

#[test]
fn a_rolled_back_library_recovers_its_later_edits_from_the_backup() {
    let mut family = Family::with_folder();
    let root = family.pcs[0].root().to_owned();
    let image = family.folder.with_file_name("image");
    assert!(
        std::process::Command::new("cp")
            .arg("-a")
            .args([&root, &image])
            .status()
            .unwrap()
            .success()
    );
    family.take_turn(0);
    family.take_turn(0);
    fs::remove_dir_all(&root).unwrap();
    fs::rename(&image, &root).unwrap();
    family.take_turn(0);
    family.take_turn(1);
}
