//! Versions 0.3 and 0.4 left files in place, and knew nothing of their folders and disks.

use std::fs;
use std::path::{Path, PathBuf};

use harness::disk::Disk;
use harness::drives::Drive;
use harness::house;
use harness::library::{Household, eventually, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use harness::program::Program;
use serde_json::{Value, json};

const THIRD: &str = "bbfd3aa";
const FOURTH: &str = "68e0502";

const PHOTOS: u64 = 8;

fn put_picture(folder: &Path, number: u64) {
    let trip = if number.is_multiple_of(2) {
        "Italy"
    } else {
        "Spain"
    };
    put(
        &folder.join(format!("{trip}/{number}.png")),
        &small(&mut Prng::new(number)),
    );
}

fn leave_in_place(pc: &Household, folder: &Path) {
    (0..PHOTOS).for_each(|number| put_picture(folder, number));
    ran(pc.command(["import", "--in-place"]).arg(folder)).succeeded();
}

fn follow(pc: &Household, folder: &Path) {
    ran(pc.command(["import", "--in-place", "--follow"]).arg(folder)).succeeded();
}

/// These fields of each folder in place.
fn listed(pc: &Household, fields: &[&str]) -> Value {
    let all = pc.json(["in-place"]);
    let pick = |folder: &Value| Value::from_iter(fields.iter().map(|name| folder[name].clone()));
    all["folders"]
        .as_array()
        .unwrap()
        .iter()
        .map(pick)
        .collect()
}

fn all_open(pc: &Household) {
    let out = tempfile::tempdir().unwrap();
    let exported = ran(pc.command(["export", "--json", "--to"]).arg(out.path())).succeeded();
    assert_eq!(exported.json()["exported"], PHOTOS, "{exported:?}");
}

#[test]
fn system_a_library_gets_its_folders_at_the_update() {
    for old in [THIRD, FOURTH].into_iter().filter_map(Program::released) {
        for letter_at_update in [Some("F"), Some("G"), None] {
            let mut pc = Household::found_with(&old).with_drives();
            let Some(disk) = Disk::mount(&pc.folder("disk"), "8m") else {
                return;
            };
            let letters = pc.drives().to_owned();
            let plug = |letter: &str| Disk::plug(disk.at(), &letters.join(letter)).unwrap();
            leave_in_place(&pc, &plug("F").at().join("Photos"));
            let plugged = letter_at_update.map(plug);
            pc.install(&Program::built());
            let state = if plugged.is_some() { "here" } else { "away" };
            assert_eq!(
                listed(&pc, &["name", "files", "state", "question"]),
                json!([["Photos", PHOTOS, state, null]]),
                "{letter_at_update:?}"
            );

            drop(plugged);
            let plugged = plug("H");
            all_open(&pc);
            assert_eq!(
                listed(&pc, &["path", "state"]),
                json!([[plugged.at().join("Photos"), "here"]])
            );
        }
    }
}

#[test]
fn system_a_stick_at_the_letter_of_the_photo_disk_during_the_update_is_not_followed() {
    let Some(old) = Program::released(FOURTH) else {
        return;
    };
    let mut pc = Household::found_with(&old).with_drives();
    let disks = ["photos", "stick"].map(|name| Disk::mount(&pc.folder(name), "8m"));
    let [Some(photos), Some(stick)] = &disks else {
        return;
    };
    let [first, second] = ["F", "G"].map(|letter| pc.drives().join(letter));
    let plugged = Disk::plug(photos.at(), &first);
    leave_in_place(&pc, &first.join("Photos"));
    follow(&pc, &first.join("Photos"));
    drop(plugged);
    put_picture(&stick.at().join("Photos"), 100);
    let _stick = Disk::plug(stick.at(), &first);
    pc.install(&Program::built());
    let _node = pc.serve();
    house::settle();
    assert_eq!(listed(&pc, &["state"]), json!([["away"]]));
    let _plugged = Disk::plug(photos.at(), &second);
    all_open(&pc);
    put_picture(&second.join("Photos"), PHOTOS);
    pc.finds("", PHOTOS + 1);
    assert_eq!(
        listed(&pc, &["path", "files"]),
        json!([[second.join("Photos"), PHOTOS + 1]])
    );
}

#[test]
fn system_a_folder_that_moved_before_the_update_is_followed_again() {
    let Some(old) = Program::released(FOURTH) else {
        return;
    };
    let mut pc = Household::found_with(&old).with_drives();
    let (folder, moved) = (
        pc.folder("home/Pictures"),
        pc.folder("home/OneDrive/Pictures"),
    );
    leave_in_place(&pc, &folder);
    follow(&pc, &folder);
    fs::create_dir(pc.folder("home/OneDrive")).unwrap();
    fs::rename(folder, &moved).unwrap();
    put_picture(&moved, PHOTOS);
    pc.install(&Program::built());
    let _node = pc.serve();
    pc.finds("", PHOTOS + 1);
    assert_eq!(listed(&pc, &["path", "followed"]), json!([[moved, true]]));
}

/// Gives a PC a backup on this disk, and waits until that has everything.
fn back_up(pc: &Household, disk: &mut Drive) -> PathBuf {
    let folder = disk.plug(pc, 'E').join("Kinfolio Backup");
    fs::create_dir(&folder).unwrap();
    ran(pc.command(["household", "--bucket"]).arg(&folder)).succeeded();
    let _node = pc.serve();
    eventually("the backup has everything", || {
        let backup = &pc.ask_node("/api/v1/ledger")["bucket"];
        (backup["originals"] == PHOTOS && backup["blocks_behind"] == 0).then_some(())
    });
    folder
}

#[test]
fn system_a_pc_that_is_restored_from_a_released_backup_asks_for_the_folder() {
    for old in [THIRD, FOURTH].into_iter().filter_map(Program::released) {
        let lost = Household::found_with(&old).with_drives();
        let (mut disk, mut backup) = (Drive::blank(), Drive::blank());
        leave_in_place(&lost, &disk.plug(&lost, 'F').join("Photos"));
        back_up(&lost, &mut backup);

        let pc = Household::nowhere().on_another_machine().with_drives();
        let mut restore = pc.command(["restore", "--ask-for-folders", "--device", "New", "--key"]);
        let folder = backup.plug(&pc, 'G').join("Kinfolio Backup");
        ran(restore.arg(lost.recovery_key()).arg(folder)).succeeded();
        let _node = pc.serve();
        assert_eq!(
            listed(&pc, &["name", "files", "question"]),
            json!([["Photos", PHOTOS, "device_gone"]])
        );
        let folder = disk.plug(&pc, 'H').join("Photos");
        ran(pc.command(["in-place", "choose", "Photos"]).arg(folder)).succeeded();
        house::settle();
        assert_eq!(pc.json(["status"])["in_place_backed_up"], PHOTOS);
        put_picture(&disk.root().join("Photos"), PHOTOS);
        pc.finds("", PHOTOS + 1);
    }
}

#[test]
fn system_a_released_device_goes_on_while_another_asks_for_a_folder() {
    let Some(old) = Program::released(FOURTH) else {
        return;
    };
    let mut laptop = Household::found_with(&old);
    let at_laptop = laptop.serve();
    let pc = laptop
        .joined_with("Desktop", &Program::built())
        .with_drives();
    let _at_pc = pc.serve();
    let (folder, far) = (pc.folder("home/Pictures"), pc.folder("far away"));
    leave_in_place(&pc, &folder);
    follow(&pc, &folder);
    laptop.finds("", PHOTOS);

    fs::rename(folder, &far).unwrap();
    eventually("the PC asks", || {
        (listed(&pc, &["question"]) == json!([["folder_gone"]])).then_some(())
    });
    ran(pc.command(["in-place", "choose", "Pictures"]).arg(&far)).succeeded();
    put_picture(&far, PHOTOS);
    laptop.finds("", PHOTOS + 1);
    let status = laptop.json(["status"]);
    assert_eq!(
        (&status["feature_level"], &status["deleted_files"]),
        (&json!(4), &json!(0)),
        "{status:#}"
    );

    let _at_laptop = laptop.updated(at_laptop, &Program::built());
    eventually("the laptop knows the folder after its update", || {
        (listed(&laptop, &["path", "device_name"]) == json!([[far, "Desktop"]])).then_some(())
    });
}
