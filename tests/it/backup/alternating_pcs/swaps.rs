//! The backup's address leads to other contents than before, while nothing can be decided.

use std::fs;
use std::process::Command;

use harness::emulator::{Cloud, Emulator};
use harness::house::{self, seconds};

use super::family::{Family, backed_up, files};

/// A real program, so that it is killed in the moment in which it claims to be up to date.
#[test]
fn system_an_older_copy_is_not_up_to_date_before_it_has_every_original() {
    let mut family = Family::with_folder();
    let older = family.folder.with_file_name("older");
    assert!(
        Command::new("cp")
            .arg("-a")
            .args([&family.folder, &older])
            .status()
            .unwrap()
            .success()
    );
    family.take_turn(0);
    fs::remove_dir_all(&family.folder).unwrap();
    fs::rename(&older, &family.folder).unwrap();
    backed_up(&family.start(0));
    family.restore();
}

#[test]
fn a_folder_rolled_back_while_the_pc_runs_is_refilled() {
    let mut family = Family::with_folder();
    let node = family.start(0);
    family.work(&node);
    backed_up(&node);
    let originals = files(&family.folder.join("originals"));
    for file in originals.iter().chain(&family.bundles()) {
        fs::remove_file(file).unwrap();
    }
    house::advance(seconds(5));
    assert!(
        originals.iter().all(|file| file.exists()),
        "the originals are back"
    );
}

#[test]
fn system_a_cloud_with_the_same_name_on_another_server_gets_every_original() {
    let clouds = [Cloud::S3; 2].map(Emulator::start);
    let mut family = Family::with_cloud(&clouds[0]);
    family.take_turn(0);
    family.variables = clouds[1].variables();
    backed_up(&family.start(0));
    family.restore();
}

#[test]
fn system_two_disks_that_were_set_up_at_one_path_are_not_taken_for_each_other() {
    let mut family = Family::without_backup();
    let disks = ["first", "second"].map(|name| family.folder.with_file_name(name));
    for (pc, disk) in disks.iter().enumerate() {
        fs::create_dir_all(&family.folder).unwrap();
        family.choose_backup(pc, "no");
        let node = family.start(pc);
        family.import(&node);
        backed_up(&node);
        node.kill();
        fs::rename(&family.folder, disk).unwrap();
    }
    fs::rename(&disks[0], &family.folder).unwrap();
    backed_up(&family.start(1));
    family.restore();
}

#[test]
fn a_new_disk_is_used_as_soon_as_it_is_connected() {
    let mut family = Family::with_folder();
    let mounts = family.folder.parent().unwrap().display().to_string();
    family
        .variables
        .push(("KINFOLIO_MOUNTS".to_owned(), mounts));
    let node = family.start(0);
    family.folder.set_file_name("new");
    family.choose_backup(0, "no");
    family.import(&node);
    backed_up(&node);
    fs::create_dir(&family.folder).unwrap();
    house::settle();
    assert_eq!(files(&family.folder.join("originals")).len(), 1);
}
