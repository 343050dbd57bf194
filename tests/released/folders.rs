//! Versions 0.3 and 0.4 left files in place, and knew nothing of their folders and disks.

use std::fs;
use std::path::Path;

use harness::drives::{Drive, copy_with_times};
use harness::house;
use harness::library::{Household, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::situation::{FAMILY_FOLDER, Situation};

/// Each has left the folder `Photos` of the disk `F` in place. The second one follows it.
const THIRD: Situation = Situation("photo_disk_0_3");
const FOURTH: Situation = Situation("photo_disk_0_4");

const PHOTOS: u64 = 8;

/// The updated PC as if it had always had the family's folders in this folder of its own, such as `drives`.
fn updated(situation: Situation, parent: &str) -> Household {
    let pc = situation.updated("library").with_drives();
    let parent = pc.folder(parent);
    let parent = parent.to_str().unwrap();
    let log = pc.root().join("in-place.log");
    fs::write(&log, with_other_paths(&fs::read(&log).unwrap(), parent)).unwrap();
    for list in ["watched/folders.json", "spare/watched-folders.json"] {
        let list = pc.root().join(list);
        if let Ok(text) = fs::read_to_string(&list) {
            fs::write(list, text.replace(FAMILY_FOLDER, parent)).unwrap();
        }
    }
    pc
}

/// An `in-place.log` of 0.3 or 0.4 with `parent` in place of the family's folder.
///
/// The file begins with eight random bytes. Each record follows its length and its checksum, and each path in it
/// follows its own length.
fn with_other_paths(log: &[u8], parent: &str) -> Vec<u8> {
    let (generation, mut frames) = log.split_at(8);
    let mut changed = generation.to_vec();
    while let Some((length, rest)) = frames.split_first_chunk() {
        let length = usize::try_from(u32::from_le_bytes(*length)).unwrap();
        let (record, later) = rest[4..].split_at(length);
        frames = later;
        let record = record_with_other_paths(record, parent);
        changed.extend(u32::try_from(record.len()).unwrap().to_le_bytes());
        changed.extend(crc32c::crc32c(&record).to_le_bytes());
        changed.extend(record);
    }
    changed
}

fn record_with_other_paths(record: &[u8], parent: &str) -> Vec<u8> {
    let mut windows = record.windows(FAMILY_FOLDER.len());
    let Some(at) = windows.position(|bytes| bytes == FAMILY_FOLDER.as_bytes()) else {
        return record.to_vec();
    };
    let length = usize::from(record[at - 1]) - FAMILY_FOLDER.len() + parent.len();
    assert!(length < 128, "a longer path needs two bytes");
    let mut changed = record[..at - 1].to_vec();
    changed.push(u8::try_from(length).unwrap());
    changed.extend(parent.as_bytes());
    changed.extend(record_with_other_paths(
        &record[at + FAMILY_FOLDER.len()..],
        parent,
    ));
    changed
}

/// Moves a folder out of the archive's content, where the PC could come across it.
fn move_out(saved: &Path, to: &Path) {
    copy_with_times(saved, to);
    fs::remove_dir_all(saved).unwrap();
}

/// The family's disk, unplugged.
fn photo_disk(pc: &Household) -> Drive {
    let disk = Drive::blank();
    move_out(&pc.folder("saved/F/Photos"), &disk.root().join("Photos"));
    disk
}

fn put_picture(folder: &Path, number: u64) {
    put(
        &folder.join(format!("Italy/{number}.png")),
        &small(&mut Prng::new(number)),
    );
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
fn a_library_gets_its_folders_at_the_update() {
    for situation in [THIRD, FOURTH] {
        for letter_at_update in [Some('F'), Some('G'), None] {
            let pc = updated(situation, "drives");
            let mut disk = photo_disk(&pc);
            let plugged = letter_at_update.map(|letter| disk.plug(&pc, letter));
            let state = if plugged.is_some() { "here" } else { "away" };
            assert_eq!(
                listed(&pc, &["name", "files", "state", "question"]),
                json!([["Photos", PHOTOS, state, null]]),
                "{situation:?} at {letter_at_update:?}"
            );

            let folder = disk.plug(&pc, 'H').join("Photos");
            all_open(&pc);
            assert_eq!(listed(&pc, &["path", "state"]), json!([[folder, "here"]]));
        }
    }
}

#[test]
fn a_stick_at_the_letter_of_the_photo_disk_during_the_update_is_not_followed() {
    let pc = updated(FOURTH, "drives");
    let mut disk = photo_disk(&pc);
    let mut stick = Drive::blank();
    put_picture(&stick.plug(&pc, 'F').join("Photos"), 100);
    let _node = pc.serve();
    house::settle();
    assert_eq!(listed(&pc, &["state"]), json!([["away"]]));

    let folder = disk.plug(&pc, 'G').join("Photos");
    all_open(&pc);
    put_picture(&folder, PHOTOS);
    house::advance(house::minutes(2));
    pc.finds("", PHOTOS + 1);
    assert_eq!(
        listed(&pc, &["path", "files"]),
        json!([[folder, PHOTOS + 1]])
    );
}

#[test]
fn a_folder_that_moved_before_the_update_is_followed_again() {
    let pc = updated(Situation("photo_folder_0_4"), "home");
    let moved = pc.folder("home/OneDrive/Photos");
    move_out(&pc.folder("saved/Photos"), &moved);
    put_picture(&moved, PHOTOS);
    let _node = pc.serve();
    house::advance(house::minutes(2));
    pc.finds("", PHOTOS + 1);
    assert_eq!(listed(&pc, &["path", "followed"]), json!([[moved, true]]));
}

#[test]
fn a_pc_that_is_restored_from_a_released_backup_asks_for_the_folder() {
    for situation in [THIRD, FOURTH] {
        let pc = situation.unpacked().with_drives();
        let mut disk = photo_disk(&pc);
        let mut backup_disk = Drive::blank();
        let backup = backup_disk.plug(&pc, 'G').join("Kinfolio Backup");
        move_out(&pc.folder("saved/backup"), &backup);
        let mut restore = pc.command(["restore", "--ask-for-folders", "--device", "New", "--key"]);
        ran(restore.arg(pc.folder("saved/recovery.key")).arg(backup)).succeeded();
        let _node = pc.serve();
        assert_eq!(
            listed(&pc, &["name", "files", "question"]),
            json!([["Photos", PHOTOS, "device_gone"]])
        );
        let folder = disk.plug(&pc, 'H').join("Photos");
        ran(pc.command(["in-place", "choose", "Photos"]).arg(&folder)).succeeded();
        house::advance(house::seconds(5));
        assert_eq!(pc.json(["status"])["in_place_backed_up"], PHOTOS);
        put_picture(&folder, PHOTOS);
        house::advance(house::minutes(2));
        pc.finds("", PHOTOS + 1);
    }
}
