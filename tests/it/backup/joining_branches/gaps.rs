//! A backup with a gap: what a restore brings back, and how a rehearsal repairs it.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use harness::house::{self, days};
use harness::http::Client;
use harness::library::{Household, flip};
use serde_json::{Value, json};

use super::{Backup, edit, import, ledger, look, on};
use crate::access::add_token;
use crate::sharing::links::{Visitor, link};

/// Does this work, and returns the files that it has added to the backup.
fn files_of(backup: &Backup, work: impl FnOnce()) -> Vec<PathBuf> {
    house::settle();
    let before = backup.files();
    work();
    house::settle();
    let new = backup
        .files()
        .into_iter()
        .filter(|one| !before.contains(one));
    new.map(|(path, _)| path).collect()
}

fn is_of_ledger(path: &Path) -> bool {
    path.to_str().unwrap().contains("/ledger/")
}

#[test]
fn after_a_gap_links_and_tokens_are_off_and_known_purges_stay() {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    let node = pc.serve();
    let [shared, hidden, purged] = [1, 2, 3].map(|seed| import(&pc, seed, &["--album", "Lake"]));
    let token = add_token(&pc, "Frame", "read");
    let secret = link(&pc, &node, json!({})).0;
    let mut unrecorded = String::new();
    let gap = files_of(&backup, || {
        edit(&pc, &hidden, &["--hide", "on"]);
        unrecorded = import(&pc, 4, &[]);
    });
    import(&pc, 5, &["--tag", "later"]);
    edit(&pc, &unrecorded, &["--add-tag", "later"]);
    edit(&pc, &purged, &["--trash", "on"]);
    house::settle();
    pc.run(["purge", &purged, "--yes"]).succeeded();
    let later = add_token(&pc, "Later", "read");
    house::settle();
    node.kill();
    for file in gap.iter().filter(|path| is_of_ledger(path)) {
        fs::remove_file(file).unwrap();
    }

    let (new, done) = backup.try_restore("New", &[]);
    let done = done.exited(3).json();
    let told = done["left_out"].to_string();
    for part in [
        "is missing or damaged",
        "1 original has no record",
        "links and tokens are off",
    ] {
        assert!(told.contains(part), "{told}");
    }
    assert_eq!(done["missing"], json!([]));
    on(&new, |node| {
        new.finds("tag:later", 2);
        new.finds("tag:later is:hidden", 1);
        let search = |token| Client::new(node.api(), Some(token)).get("/api/v1/search");
        assert_eq!(search(&token).status, 401);
        let visit = json!({ "secret": secret });
        assert_ne!(
            node.stranger()
                .send("POST", "/api/v1/visits", &visit)
                .status,
            200
        );

        edit(&new, &hidden, &["--hide", "on"]);
        house::settle();
        assert_eq!(search(&token).status, 401);
        new.finds("is:trashed", 0);
        assert_eq!(ledger(&new)["access_paused"], true);
        let paused = new.json(["resume-access", "--list"])["paused"].take();
        let names = [0, 1, 2].map(|at| paused[at]["name"].clone());
        assert_eq!(names, ["Frame", "Later", "Lake"]);
        assert_eq!(new.json(["resume-access"])["working"], paused);
        assert_eq!(search(&token).is(200).json()["total"], 2);
        assert_eq!(search(&later).status, 200);
        assert_eq!(
            Visitor::of(node, &secret, None)
                .photo(&shared, "download")
                .status,
            200
        );
    });
    on(&new, |_| {
        let status = ledger(&new);
        assert_eq!(
            (&status["bucket"]["trouble"], &status["safety"]["safe"]),
            (&Value::Null, &json!(4))
        );
    });

    // A person has answered this gap, so the next restore does not report it again.
    let newer = backup.restore("Newer");
    newer.finds("", 4);
}

#[test]
fn a_backup_without_any_ledger_gives_its_originals_back() {
    for encrypted in ["no", "yes"] {
        let pc = Household::found();
        let backup = Backup::of(&pc, encrypted);
        let photo = on(&pc, |_| import(&pc, 1, &[]));
        let length = fs::read(pc.blob(&photo)).unwrap().len();
        // Encryption adds 51 bytes.
        for (path, bytes) in backup.files() {
            if ![length, length + 51].contains(&bytes.len()) {
                fs::remove_file(path).unwrap();
            }
        }

        let (new, done) = backup.try_restore("New", &[]);
        let done = done.exited(3).json();
        assert!(
            done["others"].to_string().contains("a new household"),
            "{done}"
        );
        assert!(fs::read(new.blob(&photo)).unwrap() == fs::read(pc.blob(&photo)).unwrap());
        on(&new, |_| edit(&new, &photo, &["--hide", "off"]));
        new.finds("-is:hidden", 1);

        if encrypted == "yes" {
            fs::copy(Household::found().recovery_key(), &backup.key).unwrap();
            let refused = backup.try_restore("New", &[]).1.exited(1).stderr;
            assert!(refused.contains("another recovery key"), "{refused}");
        }
    }
}

#[test]
fn a_rehearsal_writes_again_what_is_damaged_or_missing() {
    for encrypted in ["no", "yes"] {
        let pc = Household::found();
        let backup = Backup::of(&pc, encrypted);
        let node = pc.serve();
        let photo = import(&pc, 1, &[]);
        let tag = |name| files_of(&backup, || edit(&pc, &photo, &["--add-tag", name]));
        let one = tag("one");
        let both = tag("both");
        let run = [tag("three"), tag("four")].concat();
        tag("last");
        assert_eq!((one.len(), both.len()), (2, 2));
        assert_eq!(ledger(&pc)["bucket"]["rehearsed_at"], Value::Null);

        flip(&one[0]);
        both.iter().for_each(|file| flip(file));
        let readme = backup.folder.join("README.txt");
        for file in run.iter().chain([&readme]) {
            fs::remove_file(file).unwrap();
        }
        let tested = pc.json(["verify", "--backup"]);
        assert_eq!(
            (&tested["ok"], &tested["repaired"]),
            (&json!(true), &json!(5))
        );
        assert_eq!(pc.json(["verify", "--backup"])["repaired"], 0);
        let first = ledger(&pc)["bucket"]["rehearsed_at"].clone();
        assert!(first.is_string() && readme.exists());

        // The scrub does the same by itself.
        both.iter().for_each(|file| flip(file));
        house::advance(days(31));
        assert_ne!(ledger(&pc)["bucket"]["rehearsed_at"], first);
        node.kill();
        backup
            .restore("New")
            .finds("tag:one tag:both tag:three tag:four tag:last", 1);
    }
}

/// Makes reading this file fail, as a loose cable does. Even root cannot read a symbolic link to itself.
fn make_unreadable(file: &Path) {
    fs::remove_file(file).unwrap();
    symlink(file, file).unwrap();
}

/// A PC that is off, its backup, and the first copy and the spare of the segment in which it has hidden a photo.
fn with_hidden_photo() -> (Household, Backup, [PathBuf; 2]) {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    let copies = on(&pc, |_| {
        let photo = import(&pc, 1, &[]);
        files_of(&backup, || edit(&pc, &photo, &["--hide", "on"]))
    });
    (pc, backup, copies.try_into().unwrap())
}

#[test]
fn a_rehearsal_replaces_an_unreadable_file_only_with_its_spare() {
    let (pc, _backup, [first, spare]) = with_hidden_photo();
    make_unreadable(&first);
    assert_eq!(pc.json(["verify", "--backup"])["repaired"], 1);
    assert_eq!(fs::read(&first).unwrap(), fs::read(&spare).unwrap());

    make_unreadable(&first);
    make_unreadable(&spare);
    let refused = pc.run(["verify", "--backup"]).exited(1).stderr;
    assert!(refused.contains("cannot be read"), "{refused}");
    assert!(first.is_symlink() && spare.is_symlink());
}

#[test]
fn a_rehearsal_does_not_replace_an_unreadable_file_with_that_of_another_device() {
    let (pc, backup, [first, _]) = with_hidden_photo();
    // In a store without conditional writes, each device stores a segment under a name of its own.
    fs::write(backup.folder.join("unconditional"), "x").unwrap();
    let of_other_devices = first.with_extension("own");
    fs::create_dir(&of_other_devices).unwrap();
    fs::copy(&first, of_other_devices.join("0123456789abcdef")).unwrap();
    make_unreadable(&first);

    let refused = pc.run(["verify", "--backup"]).exited(1).stderr;
    assert!(refused.contains("cannot be read"), "{refused}");
    assert!(first.is_symlink());
}

#[test]
fn a_test_of_the_backup_fails_while_an_original_is_missing() {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    let photo = on(&pc, |_| import(&pc, 1, &[]));
    let mut files = backup.files().into_iter().map(|(path, _)| path);
    flip(&files.find(|path| path.ends_with(&photo)).unwrap());

    let failed = pc.run(["verify", "--backup"]).exited(1).stdout;
    assert!(
        failed.contains("1 original is missing or damaged"),
        "{failed}"
    );
    on(&pc, |_| ());
    assert_eq!(pc.json(["verify", "--backup"])["ok"], true);
}

/// A PC whose edits stay pending, because the laptop is off.
fn without_majority(work: impl FnOnce(&Household)) -> (Household, Backup) {
    let [(pc, at_pc), (_laptop, at_laptop)] = Household::two();
    let backup = Backup::of(&pc, "yes");
    work(&pc);
    look();
    house::switch_off(at_laptop);
    house::switch_off(at_pc);
    (pc, backup)
}

#[test]
fn a_second_damaged_bundle_of_a_device_is_a_new_gap() {
    let mut photo = String::new();
    let (pc, backup) = without_majority(|pc| photo = import(pc, 1, &[]));
    for (name, option) in [("One", "--favorite"), ("Two", "--hide")] {
        let bundles = on(&pc, |_| {
            files_of(&backup, || edit(&pc, &photo, &[option, "on"]))
        });
        bundles.iter().for_each(|file| flip(file));
        let (new, done) = backup.try_restore(name, &[]);
        assert_eq!(done.code, Some(3), "{name}: {}", done.stdout);
        on(&new, |_| edit(&new, &photo, &["--rating", "3"]));
    }
}

#[test]
fn an_original_that_was_imported_again_after_its_purge_returns_without_its_record() {
    let (pc, backup) = without_majority(|pc| {
        let photo = import(pc, 1, &[]);
        edit(pc, &photo, &["--trash", "on"]);
        look();
        pc.run(["purge", &photo, "--yes"]).succeeded();
    });
    let mut photo = String::new();
    let files = on(&pc, |_| files_of(&backup, || photo = import(&pc, 1, &[])));
    let mut with_photo = 0;
    for file in &files {
        let bytes = fs::read(file).unwrap();
        fs::remove_file(file).unwrap();
        let (new, _) = backup.try_restore("New", &[]);
        with_photo += usize::from(new.blob(&photo).exists());
        fs::write(file, bytes).unwrap();
    }
    assert_eq!(
        with_photo,
        files.len() - 1,
        "only the original itself is needed"
    );
}
