//! The backup's test and the status go by this device's own ledger, and not by what is left in the backup.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use harness::house;
use harness::library::{Household, ran};
use serde_json::Value;

use super::{Backup, edit, import, ledger, look, on, one_pc};

/// A PC that was restored this many times and is off, and the new disk that it has chosen since.
fn restored_with_new_disk(restores: usize) -> (Household, Backup) {
    let pc = Household::found();
    let old = Backup::of(&pc, "no");
    let photo = on(&pc, |_| import(&pc, 1, &["--album", "Lake"]));
    let mut pc = pc;
    for number in 0..restores {
        pc = old.restore(&format!("PC {number}"));
        on(&pc, |_| {
            edit(&pc, &photo, &["--add-tag", &format!("t{number}")]);
        });
    }
    let new = on(&pc, |_| {
        edit(&pc, &photo, &["--add-tag", "later"]);
        Backup::of(&pc, "no")
    });
    (pc, new)
}

impl Backup {
    /// Deletes a file of the ledger and its spare.
    fn lose(&self, name: &Path) {
        for folder in ["", "spare"] {
            fs::remove_file(self.folder.join(folder).join(name)).unwrap();
        }
    }

    /// Fills a file of the ledger and its spare with zeros, as a failed copy leaves them.
    fn overwrite(&self, name: &Path) {
        for folder in ["", "spare"] {
            let path = self.folder.join(folder).join(name);
            fs::write(&path, vec![0; fs::read(&path).unwrap().len()]).unwrap();
        }
    }

    /// The names of the first branch's segments, in order.
    fn first_branch(&self) -> Vec<PathBuf> {
        let files = self.files().into_iter();
        let names = files.map(|(path, _)| path.strip_prefix(&self.folder).unwrap().to_owned());
        names
            .filter(|name| name.parent() == Some(Path::new("ledger")))
            .collect()
    }

    fn lose_first_branch(&self) {
        let names = self.first_branch();
        assert!(!names.is_empty(), "the disk has the earlier history");
        names.iter().for_each(|name| self.lose(name));
    }

    #[track_caller]
    fn brings_back(&self, query: &str) {
        self.restore("Trial").finds(query, 1);
    }
}

#[test]
fn the_test_writes_the_history_from_before_a_restore_again() {
    let (pc, backup) = restored_with_new_disk(1);
    backup.lose_first_branch();
    let tested = pc.json(["verify", "--backup"]);
    assert_eq!(
        (&tested["ok"], &tested["repaired"]),
        (&true.into(), &1.into())
    );
    backup.brings_back("album:Lake tag:later");
}

#[test]
fn the_history_from_before_a_restore_is_written_again_without_a_test() {
    let (pc, backup) = restored_with_new_disk(1);
    backup.lose_first_branch();
    let node = pc.serve_unfound([]);
    house::settle();
    backup.brings_back("album:Lake tag:later");

    // While the PC runs, the backup does not count between the loss and the repair.
    let overwrite = |backup: &Backup| backup.overwrite(&backup.first_branch()[0]);
    for damage in [Backup::lose_first_branch, overwrite] {
        node.hold("Rehearsing");
        damage(&backup);
        look();
        pc.finds("is:only-copy", 1);
        assert_ne!(ledger(&pc)["summary"]["tone"], "good");
        node.release("Rehearsing");
        look();
        assert_eq!(ledger(&pc)["summary"]["tone"], "good");
        backup.brings_back("album:Lake tag:later");
    }
}

#[test]
fn a_restore_follows_all_epochs_after_the_entry_of_the_first_was_lost() {
    let (pc, backup) = restored_with_new_disk(2);
    backup.lose(format!("epochs/{:020}", 0).as_ref());
    pc.run(["verify", "--backup"]).succeeded();
    let (_, done) = backup.try_restore("Trial", &[]);
    assert_eq!(done.succeeded().json()["tip"], ledger(&pc)["tip"]);
}

#[test]
fn a_restored_pc_takes_its_first_change_after_it_has_written_a_lost_entry_again() {
    let (_lost, backup) = restored_with_new_disk(2);
    let pc = backup.restore("Last");
    let _node = pc.serve_unfound([]);
    look();
    backup.lose(format!("epochs/{:020}", 0).as_ref());
    look();
    look();
    assert!(backup.folder.join(format!("epochs/{:020}", 2)).exists());
    pc.json(["edit", "album:Lake", "--add-tag", "last", "--yes"]);
    look();
    backup.brings_back("album:Lake tag:last");
}

#[test]
fn a_long_run_of_lost_segments_is_not_taken_for_the_end() {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    on(&pc, |_| {
        let photo = import(&pc, 1, &[]);
        for number in 0..10 {
            edit(&pc, &photo, &["--add-tag", &format!("t{number}")]);
            house::settle();
        }
    });
    let segments = backup.first_branch();
    let lost = &segments[segments.len() - 9..segments.len() - 1];
    lost.iter().for_each(|name| backup.lose(name));
    assert_eq!(pc.json(["verify", "--backup"])["repaired"], 8);
    backup.brings_back("tag:t0 tag:t5 tag:t9");
}

#[test]
fn an_encrypted_backup_gets_a_lost_segment_again_at_the_next_start() {
    let (pc, backup, photo) = one_pc();
    let mut lost = Vec::new();
    on(&pc, |_| {
        let before = backup.files();
        edit(&pc, &photo, &["--add-album", "Crete"]);
        house::settle();
        lost.extend(
            backup
                .files()
                .into_iter()
                .filter(|one| !before.contains(one)),
        );
        edit(&pc, &photo, &["--add-tag", "later"]);
    });
    assert_eq!(lost.len(), 2);
    for (path, _) in lost {
        fs::remove_file(path).unwrap();
    }
    let node = pc.serve_unfound([]);
    node.hold("FindingGaps");
    house::settle();
    backup.brings_back("album:Crete tag:later");
}

#[test]
fn a_disk_that_is_erased_during_its_test_fails_it_and_stops_counting() {
    let (pc, backup) = restored_with_new_disk(1);
    pc.finds("is:safe", 1);
    // Opening a named pipe waits for its other end, so the test stands still at this file and its spare.
    let name = backup.first_branch().remove(0);
    backup.lose(&name);
    let (folder, erased) = (backup.folder.clone(), backup.disk.path().join("erased"));
    let pipes = [folder.join(&name), folder.join("spare").join(&name)];
    ran(Command::new("mkfifo").args(&pipes)).succeeded();
    let eraser = thread::spawn(move || {
        let first = fs::File::options().write(true).open(&pipes[0]).unwrap();
        fs::rename(&folder, &erased).unwrap();
        fs::create_dir(&folder).unwrap();
        let spare = erased.join("spare").join(name);
        let spare = fs::File::options().read(true).write(true).open(spare);
        (first, spare.unwrap())
    });
    let failed = pc.run(["verify", "--backup"]).exited(1).stderr;
    eraser.join().unwrap();
    assert!(failed.contains("has no backup"), "{failed}");
    assert_eq!(failed.lines().count(), 1, "{failed}");

    fs::remove_dir(&backup.folder).expect("nothing was written");
    pc.finds("is:only-copy", 1);
    on(&pc, |_| {
        let status = ledger(&pc);
        assert_ne!(status["summary"]["tone"], "good");
        assert_eq!(status["bucket"]["rehearsed_at"], Value::Null);
    });
}

#[test]
fn a_check_without_a_running_pc_notices_that_the_ledger_is_gone() {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    let card = pc.sample("card", 1);
    on(&pc, |_| {
        ran(pc.command(["import", "--album", "Lake"]).arg(&card)).succeeded()
    });
    let may_delete = || ran(pc.command(["check"]).arg(&card)).code == Some(0);
    assert!(may_delete());

    backup.lose(backup.first_branch().last().unwrap());
    assert!(!may_delete());
    on(&pc, |_| ());
    assert!(may_delete());
    backup.brings_back("album:Lake");
}

#[test]
fn the_status_of_a_pc_that_is_off_is_about_the_disk_as_it_is_now() {
    let damages: [fn(&Backup); 2] = [
        |backup| backup.overwrite(&backup.first_branch()[0]),
        |backup| {
            fs::remove_dir_all(&backup.folder).unwrap();
            fs::create_dir(&backup.folder).unwrap();
        },
    ];
    for damage in damages {
        let (pc, backup) = restored_with_new_disk(1);
        assert_eq!(pc.json(["status"])["safety"]["safe"], 1);
        damage(&backup);
        assert_eq!(pc.json(["status"])["safety"]["safe"], 0);
    }
}
