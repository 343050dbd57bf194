//! A backup that one broken disk would destroy together with the photos is no second copy.

use std::fs;
use std::path::{Path, PathBuf};

use harness::drives::Drive;
use harness::house::{self, seconds};
use harness::library::{Household, ran};
use harness::pictures::put;
use serde_json::{Value, json};

use crate::ingest::accounting::picture;

/// Plugs in a partition of the physical disk with this name. Without a name, the system cannot tell the disk.
fn partition(pc: &Household, letter: char, disk: &str) -> (Drive, PathBuf) {
    let mut drive = Drive::blank();
    let root = drive.plug(pc, letter);
    fs::write(root.with_added_extension("disk"), disk).unwrap();
    (drive, root)
}

/// Chooses a new folder below `root` for the backup, and returns the command's warnings.
fn back_up_to(pc: &Household, root: &Path) -> String {
    let folder = root.join("Kinfolio Backup");
    fs::create_dir(&folder).unwrap();
    let done = ran(pc.command(["household", "--bucket"]).arg(folder)).succeeded();
    house::advance(seconds(60));
    done.stderr
}

/// What the backup shares its disk with, and the status line's advice.
fn status(pc: &Household) -> Value {
    let ledger = pc.ask_node("/api/v1/ledger");
    json!([
        ledger["bucket"]["shared_disk"],
        ledger["summary"]["risks"][0]["advice"]["id"]
    ])
}

fn import_card(pc: &Household) -> PathBuf {
    let card = pc.folder("card");
    put(&card.join("a.png"), &picture(1));
    pc.json([Path::new("import"), &card]);
    card
}

#[test]
fn two_partitions_of_one_disk_are_one_copy() {
    let drives = tempfile::tempdir().unwrap();
    let root = drives.path().join("C");
    fs::create_dir(&root).unwrap();
    fs::write(root.with_added_extension("volume"), "0C0C-0C0C").unwrap();
    fs::write(root.with_added_extension("disk"), "internal").unwrap();
    let pc = Household::found_in(tempfile::tempdir().unwrap(), root.join("library"))
        .with_drives_at(drives.path());
    let _node = pc.serve();
    let card = import_card(&pc);

    let (_second, second) = partition(&pc, 'D', "internal");
    assert!(back_up_to(&pc, &second).contains("is on the same disk as the library"));
    assert_eq!(pc.ask_node("/api/v1/ledger")["bucket"]["originals"], 1);
    assert_eq!(status(&pc), json!(["library", "same_disk"]));
    let _ = ran(pc.command(["check"]).arg(&card)).exited(3);

    let (_external, external) = partition(&pc, 'E', "external");
    assert_eq!(back_up_to(&pc, &external), "");
    assert_eq!(status(&pc), json!([null, null]));
    ran(pc.command(["check"]).arg(&card)).succeeded();
}

#[test]
fn nothing_is_safe_where_the_system_cannot_tell_the_disk() {
    let pc = Household::found().with_drives();
    let _node = pc.serve();
    let card = import_card(&pc);
    let (_drive, root) = partition(&pc, 'E', "");
    assert!(back_up_to(&pc, &root).contains("the system cannot tell"));
    assert_eq!(pc.ask_node("/api/v1/ledger")["bucket"]["originals"], 1);
    assert_eq!(status(&pc), json!(["unknown", "unknown_disk"]));
    assert!(pc.run(["status"]).stdout.contains("the system cannot tell"));
    pc.finds("is:safe", 0);
    let _ = ran(pc.command(["check"]).arg(&card)).exited(3);
}

#[test]
fn a_backup_on_the_disk_of_a_folder_in_place_does_not_count_even_once_that_is_unplugged() {
    let pc = Household::found().with_drives();
    let node = pc.serve();
    let (mut photos, photo_root) = partition(&pc, 'F', "external");
    let (mut backup, backup_root) = partition(&pc, 'G', "external");
    put(&photo_root.join("Photos/a.png"), &picture(1));
    ran(pc
        .command(["import", "--in-place"])
        .arg(photo_root.join("Photos")))
    .succeeded();
    assert!(back_up_to(&pc, &backup_root).contains("is on the same disk as a folder in place"));
    assert_eq!(status(&pc), json!(["folders", "same_disk"]));
    let backed_up = || pc.ask_node("/api/v1/ledger")["in_place_backed_up"].clone();
    assert_eq!(backed_up(), 0);

    house::switch_off(node);
    photos.unplug();
    backup.unplug();
    let _node = pc.serve();
    house::advance(seconds(60));
    assert_eq!(backed_up(), 0);

    photos.plug(&pc, 'F');
    let (_other, other) = partition(&pc, 'H', "another");
    assert_eq!(back_up_to(&pc, &other), "");
    assert_eq!(backed_up(), 1);
}

#[test]
fn a_folder_inside_the_library_is_refused() {
    let pc = Household::found();
    let node = pc.serve();
    let link = pc.folder("link");
    std::os::unix::fs::symlink(pc.root(), &link).unwrap();
    for folder in [
        pc.root().to_owned(),
        pc.root().join("Kinfolio Backup"),
        link.join("new/backup"),
    ] {
        let refused = ran(pc.command(["household", "--bucket"]).arg(&folder)).exited(2);
        assert!(refused.stderr.contains("inside the library"), "{refused:?}");
        let location = json!({ "bucket": folder });
        for (method, path) in [
            ("PATCH", "/api/v1/household"),
            ("POST", "/api/v1/backup/prepare"),
        ] {
            node.client()
                .send(method, path, &location)
                .is_problem(400, "bucket_in_library");
        }
    }
    assert!(!pc.root().join("Kinfolio Backup").exists());
    assert!(pc.json(["household"])["bucket"].is_null());

    house::switch_off(node);
    let folder = pc.root().join("backup");
    fs::create_dir(&folder).unwrap();
    let _node = pc.serve_with([(
        "KINFOLIO_BUCKET_URL".to_owned(),
        folder.display().to_string(),
    )]);
    house::advance(seconds(60));
    assert_eq!(
        pc.ask_node("/api/v1/ledger")["bucket"]["trouble_code"],
        "bucket_in_library"
    );
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 0);
}
