//! The marker file that says whose backup a disk holds. If it is missing or damaged, it is written again, but never on
//! another household's backup.

use std::fs;
use std::path::Path;

use harness::house;
use harness::library::flip;
use serde_json::Value;

use super::{Backup, all_is_there, copy, holds, import, listed, told, trouble_with};
use crate::backup::alternating_pcs::family::files;

/// As the released version left them.
#[test]
fn backups_without_a_marker_are_adopted_based_on_their_contents() {
    let backup = Backup::new(false);
    let home = &backup.home;
    let node = home.serve();
    let originals = import(home, 4);
    all_is_there(&node.client());
    assert!(node.terminate().success());
    let mark = backup.mount.join("kinfolio-backup");
    fs::remove_file(&mark).unwrap();
    let lost = originals.keys().next().unwrap();
    let file = backup
        .mount
        .join("originals")
        .join(&lost[..2])
        .join(&lost[2..4])
        .join(lost);
    fs::remove_file(&file).unwrap();
    let node = home.serve();
    house::settle();
    assert!(mark.exists(), "it has a mark again");
    assert!(holds(&backup.mount, &originals), "it was checked");
    all_is_there(&node.client());
    assert!(node.terminate().success());

    // Somebody else's is not.
    let other = Backup::new(false);
    let node = other.home.serve();
    import(&other.home, 1);
    all_is_there(&node.client());
    assert!(node.terminate().success());
    backup.unplug("ours");
    fs::remove_dir(&backup.mount).unwrap();
    copy(&other.mount, &backup.mount);
    let before = fs::read_dir(backup.mount.join("ledger")).unwrap().count();
    let node = home.serve();
    let said = trouble_with(&node.client(), "another household");
    assert!(said.contains(&backup.url()), "{said}");
    let refused = home.run(["household", "--add-disk"]).exited(1).stderr;
    assert!(refused.contains("another household"), "{refused}");
    import(home, 2);
    assert_eq!(
        fs::read_dir(backup.mount.join("ledger")).unwrap().count(),
        before
    );
}

#[test]
fn a_marker_that_is_deleted_emptied_or_damaged_is_written_again() {
    let backup = Backup::new(false);
    let home = &backup.home;
    let node = home.serve();
    let originals = import(home, 2);
    all_is_there(&node.client());
    let marker = backup.mount.join("kinfolio-backup");
    let read = || serde_json::from_slice::<Value>(&fs::read(&marker).unwrap()).unwrap();
    let good = read();
    let with = |field: &str, value: &str| {
        let mut changed = good.clone();
        changed[field] = value.into();
        Some(changed.to_string())
    };
    for content in [
        None,
        Some(String::new()),
        Some("{".to_owned()),
        with("household", "0123456789abcdef0123456789abcdef"),
        with("disk", "../3f2a9"),
    ] {
        fs::remove_file(&marker).unwrap();
        if let Some(content) = &content {
            fs::write(&marker, content).unwrap();
        }
        all_is_there(&node.client());
        assert_eq!(read()["household"], good["household"], "{content:?}");
        assert_ne!(read()["disk"], "../3f2a9");
        assert_eq!(listed(&node.client()), [("first".to_owned(), 2)]);
    }
    assert!(holds(&backup.mount, &originals));
}

#[test]
fn the_marker_of_an_encrypted_backup_is_written_again() {
    let backup = Backup::new(true);
    let home = &backup.home;
    let node = home.serve();
    node.hold("Ledger");
    house::settle();
    let early = files(&backup.mount.join("sealed"));
    node.release("Ledger");
    import(home, 1);
    all_is_there(&node.client());
    let damages: [fn(&Path); 3] = [
        |file| fs::remove_file(file).unwrap(),
        |file| {
            fs::remove_file(file).unwrap();
            fs::write(file, "").unwrap();
        },
        flip,
    ];
    // Its name is hidden. Of the files before the ledger, only its loss makes the disk count as not connected.
    let marker = early
        .iter()
        .find(|file| {
            let aside = home.folder("aside");
            fs::rename(file, &aside).unwrap();
            let is_marker = told(&node.client())["disks"][0]["here"] == false;
            fs::rename(aside, file).unwrap();
            is_marker
        })
        .unwrap();
    let length = fs::metadata(marker).unwrap().len();
    for damage in damages {
        damage(marker);
        all_is_there(&node.client());
        assert_eq!(fs::metadata(marker).unwrap().len(), length);
        assert_eq!(listed(&node.client()), [("first".to_owned(), 1)]);
    }
}
