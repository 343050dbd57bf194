//! Histories in one backup are joined: a restore and a running device adopt the photos and edits of other branches.

mod gaps;
mod held;
mod lost_ledger;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house::{self, days, minutes, seconds};
use harness::http::Client;
use harness::library::{Household, Node, Ran, ran, state};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::access::add_token;
use crate::sharing::links::{Visitor, link};

/// A backup on another disk, and the recovery key.
struct Backup {
    folder: PathBuf,
    key: PathBuf,
    disk: tempfile::TempDir,
}

impl Backup {
    fn of(home: &Household, encrypted: &str) -> Self {
        let disk = harness::disk::other_disk();
        let folder = disk.path().join("backup");
        let key = disk.path().join("key");
        fs::create_dir(&folder).unwrap();
        let mut set = home.command(["household", "--encrypt-bucket", encrypted, "--bucket"]);
        ran(set.arg(&folder)).succeeded();
        fs::copy(home.recovery_key(), &key).unwrap();
        Self { folder, key, disk }
    }

    fn try_restore(&self, name: &str, options: &[&str]) -> (Household, Ran) {
        let new = Household::nowhere();
        let mut restore = new.command(["restore", "--json", "--device", name]);
        let done = ran(restore
            .args(options)
            .arg(&self.folder)
            .arg("--key")
            .arg(&self.key));
        (new, done)
    }

    #[track_caller]
    fn restore(&self, name: &str) -> Household {
        let (new, done) = self.try_restore(name, &[]);
        assert_eq!(done.code, Some(0), "{}{}", done.stdout, done.stderr);
        new
    }

    /// Each file with its content.
    fn files(&self) -> Vec<(PathBuf, Vec<u8>)> {
        let mut find = Command::new("find");
        let found = ran(find.arg(&self.folder).args(["-type", "f"])).succeeded();
        let read = |path: &str| (PathBuf::from(path), fs::read(path).unwrap());
        let mut files: Vec<_> = found.stdout.lines().map(read).collect();
        files.sort();
        files
    }
}

/// Imports the picture with this number, and returns its id.
fn import(home: &Household, seed: u64, options: &[&str]) -> String {
    let file = home.folder(&format!("picture{seed}.png"));
    put(&file, &small(&mut Prng::new(seed)));
    let receipt = ran(home.command(["import", "--json"]).args(options).arg(file));
    let receipt = receipt.succeeded().json();
    receipt["ids"][0].as_str().unwrap().to_owned()
}

fn edit(home: &Household, photo: &str, options: &[&str]) {
    ran(home.command(["edit", photo, "--yes"]).args(options)).succeeded();
}

fn ledger(home: &Household) -> Value {
    home.json(["status"])
}

/// Lets each running device look into the backup twice, so that it also sees what the others made of its own work.
fn look() {
    house::settle();
    house::advance(seconds(35));
}

/// Switches the device on, lets it do this, and switches it off again.
fn on<T>(home: &Household, work: impl FnOnce(&Node) -> T) -> T {
    let node = home.serve_unfound([]);
    look();
    let result = work(&node);
    look();
    house::switch_off(node);
    result
}

/// The number of times that a photo's history has a change with this text.
fn times_in_history(home: &Household, photo: &str, text: &str) -> usize {
    let history = home.json(["show", photo, "--history"]);
    let entries = history["entries"].as_array().unwrap().iter();
    entries
        .filter(|entry| entry["change"].to_string().contains(text))
        .count()
}

fn copy(from: &Path, to: &Path) {
    ran(Command::new("cp").arg("-a").arg(from).arg(to)).succeeded();
}

/// A PC with one photo in an encrypted backup. It is off.
fn one_pc() -> (Household, Backup, String) {
    let pc = Household::found();
    let backup = Backup::of(&pc, "yes");
    let photo = on(&pc, |_| import(&pc, 1, &["--album", "Lake"]));
    (pc, backup, photo)
}

#[test]
fn a_trial_restore_costs_the_real_pc_nothing() {
    let (pc, backup, first) = one_pc();
    let spare = backup.restore("Spare");
    on(&spare, |_| edit(&spare, &first, &["--favorite", "on"]));

    let second = on(&pc, |_| {
        pc.finds("is:favorite", 1);
        import(&pc, 2, &["--tag", "summer"])
    });
    pc.finds("is:safe", 2);
    let new = backup.restore("New");
    new.finds("is:favorite", 1);
    new.finds("tag:summer", 1);
    assert!(fs::read(new.blob(&second)).unwrap() == fs::read(pc.blob(&second)).unwrap());
    on(&new, |_| edit(&new, &second, &["--rating", "3"]));
    assert_eq!(times_in_history(&new, &first, "favorite"), 1);
    assert_eq!(new.json(["verify", "--deep"])["faults"], json!([]));
}

#[test]
fn a_read_only_restore_never_writes_to_the_backup() {
    let (_pc, backup, photo) = one_pc();
    // A restore that may write would make this file again.
    fs::remove_file(backup.folder.join("encrypted")).unwrap();
    let before = backup.files();
    let (spare, done) = backup.try_restore("Spare", &["--read-only"]);
    assert_eq!(done.succeeded().json()["read_only"], true);
    let _node = spare.serve();
    assert!(spare.blob(&photo).exists());
    for command in [
        &["edit", &photo, "--favorite", "on"][..],
        &["devices", "recover", "--yes"],
    ] {
        let refused = spare.run(command).exited(1).stderr;
        assert!(refused.contains("only to look at the backup"), "{refused}");
    }
    house::advance(days(32));
    assert!(backup.files() == before);
}

#[test]
fn the_pending_work_of_a_pc_without_a_majority_is_joined_too() {
    let [(pc, at_pc), (_laptop, at_laptop)] = Household::two();
    let backup = Backup::of(&pc, "yes");
    let first = import(&pc, 1, &[]);
    look();
    house::switch_off(at_laptop);
    house::switch_off(at_pc);
    let spare = backup.restore("Spare");
    on(&spare, |_| edit(&spare, &first, &["--favorite", "on"]));

    on(&pc, |_| {
        pc.finds("is:favorite", 1);
        let second = import(&pc, 2, &[]);
        edit(&pc, &second, &["--add-tag", "summer"]);
        assert_eq!(ledger(&pc)["quorum"], false);
    });
    backup.restore("New").finds("tag:summer", 1);
    on(&spare, |_| {
        spare.finds("tag:summer is:safe", 1);
        assert_eq!(ledger(&spare)["bucket"]["late"], json!([]));
    });
}

#[test]
fn a_pc_that_is_set_back_to_an_image_keeps_both_histories() {
    for writes_first in [true, false] {
        let (pc, backup, _) = one_pc();
        let image = pc.folder("image");
        let notes = pc.folder("notes");
        copy(pc.root(), &image);
        copy(&state(), &notes);
        on(&pc, |_| {
            let summer = import(&pc, 2, &[]);
            for number in 0..4 {
                house::settle();
                edit(&pc, &summer, &["--add-tag", &format!("summer{number}")]);
            }
        });
        // An image keeps the numbers of folders, by which a copied library is recognised.
        for (from, to) in [(&image, pc.root()), (&notes, &state())] {
            ran(Command::new("find")
                .arg(to)
                .args(["!", "-type", "d", "-delete"]))
            .succeeded();
            copy(&from.join("."), to);
        }
        if writes_first {
            import(&pc, 3, &["--tag", "autumn"]);
        }
        on(&pc, |_| import(&pc, 4, &["--tag", "autumn"]));

        let autumn = 1 + u64::from(writes_first);
        let new = backup.restore("New");
        for home in [&pc, &new] {
            home.finds("tag:summer3", 1);
            home.finds("tag:autumn", autumn);
        }
        on(&pc, |_| {
            pc.finds("is:safe", 2 + autumn);
            let bucket = &ledger(&pc)["bucket"];
            assert_eq!(
                (&bucket["trouble"], &bucket["blocks_behind"]),
                (&Value::Null, &json!(0))
            );
        });
    }
}

#[test]
fn a_library_from_a_system_backup_gets_the_newer_photos_back() {
    let (pc, backup, _) = one_pc();
    copy(pc.root(), &pc.folder("old"));
    on(&pc, |_| import(&pc, 2, &["--tag", "summer"]));
    fs::remove_dir_all(pc.root()).unwrap();
    copy(&pc.folder("old"), pc.root());
    let drawer = backup.disk.path().join("drawer");
    fs::rename(&backup.folder, &drawer).unwrap();
    on(&pc, |_| pc.run(["devices", "recover", "--yes"]).succeeded());
    fs::rename(&drawer, &backup.folder).unwrap();

    on(&pc, |_| pc.finds("tag:summer is:safe", 1));
    backup.restore("New").finds("tag:summer", 1);
}

#[test]
fn the_newer_of_two_disks_is_joined_after_a_restore_from_the_older_one() {
    let (pc, backup, first) = one_pc();
    let swap = |away: &str, back: &str| {
        fs::rename(&backup.folder, backup.disk.path().join(away)).unwrap();
        fs::rename(backup.disk.path().join(back), &backup.folder).unwrap();
    };
    fs::create_dir(backup.disk.path().join("newer")).unwrap();
    swap("older", "newer");
    on(&pc, |_| {
        pc.run(["household", "--add-disk"]).succeeded();
        import(&pc, 2, &["--tag", "summer"])
    });
    swap("newer", "older");
    let new = backup.restore("New");
    on(&new, |_| edit(&new, &first, &["--favorite", "on"]));
    new.finds("tag:summer", 0);

    swap("older", "newer");
    on(&new, |_| new.finds("tag:summer is:safe", 1));
}

#[test]
fn two_restored_pcs_and_the_old_one_go_on_for_a_month() {
    let (pc, backup, first) = one_pc();
    let homes = [pc, backup.restore("Desk"), backup.restore("Sofa")];
    for home in &homes[1..] {
        on(home, |_| {
            home.run(["devices", "recover", "--yes"]).succeeded()
        });
    }
    let mut last = first.clone();
    for week in 0..4 {
        for (number, home) in (0..).zip(&homes) {
            on(home, |_| {
                // Each one builds on the photo of the one before.
                edit(home, &last, &["--add-tag", &format!("seen/{week}{number}")]);
                last = import(home, 10 + week * 3 + number, &[]);
            });
        }
        house::advance(days(7));
    }
    let nodes = homes.each_ref().map(|home| home.serve_unfound([]));
    house::advance(minutes(2));
    let heights = || homes.each_ref().map(|home| ledger(home)["height"].clone());
    let before = heights();
    house::advance(minutes(5));
    assert_eq!(heights(), before, "adopting causes no further blocks");
    nodes.into_iter().for_each(house::switch_off);

    for home in homes.iter().chain([&backup.restore("New")]) {
        home.finds("", 13);
        home.finds("tag:seen", 12);
        assert_eq!(times_in_history(home, &first, "seen/00"), 1);
    }
}

#[test]
fn only_the_hiding_and_the_revocations_of_another_branch_change_access() {
    let (pc, backup, first) = one_pc();
    let (second, old) = on(&pc, |_| {
        (import(&pc, 2, &[]), add_token(&pc, "Old", "read"))
    });
    let spare = backup.restore("Spare");
    let new = on(&spare, |_| {
        edit(&spare, &first, &["--hide", "on"]);
        spare.run(["tokens", "revoke", "Old"]).succeeded();
        spare
            .run(["household", "--time-zone", "Asia/Tokyo"])
            .succeeded();
        edit(&spare, &second, &["--trash", "on"]);
        spare.run(["purge", &second, "--yes"]).succeeded();
        add_token(&spare, "New", "admin")
    });

    on(&pc, |node| {
        for token in [&old, &new] {
            assert_eq!(
                Client::new(node.api(), Some(token))
                    .get("/api/v1/search")
                    .status,
                401
            );
        }
        pc.finds("is:hidden", 1);
        assert_eq!(pc.json(["household"])["time_zone"], Value::Null);
        // The purge has no effect here, so the photo can be kept.
        edit(&pc, &second, &["--trash", "off"]);
    });
    on(&pc, |_| pc.finds("is:safe", 2));
    let restored = backup.restore("Restored");
    restored.finds("", 2);
    assert!(restored.blob(&second).exists());

    // A released version applies all that a copy contains.
    let blocks = pc.run(["ledger", "dump"]).succeeded().stdout;
    let hex = |text: &str| String::from_iter(text.bytes().map(|byte| format!("{byte:02x}")));
    assert!(blocks.contains(&hex("Old")) && !blocks.contains(&hex("Asia/Tokyo")));
}

#[test]
fn edits_that_would_unhide_or_share_wait_for_a_person() {
    let (pc, backup, _) = one_pc();
    let (hidden, secret) = on(&pc, |node| {
        let hidden = import(&pc, 2, &[]);
        edit(&pc, &hidden, &["--hide", "on"]);
        (hidden, link(&pc, node, json!({})).0)
    });
    let spare = backup.restore("Spare");
    let new = on(&spare, |_| {
        edit(&spare, &hidden, &["--hide", "off", "--add-tag", "found"]);
        import(&spare, 3, &["--album", "Lake"])
    });

    on(&pc, |node| {
        let visitor = Visitor::of(node, &secret, None);
        pc.finds("", 3);
        pc.finds("is:hidden tag:found", 1);
        assert_eq!(visitor.photo(&new, "download").status, 404);
        let late = &ledger(&pc)["bucket"]["late"];
        assert_eq!(
            (&late[0]["name"], &late[0]["reason"]),
            (&json!("Spare"), &json!("shows_more"))
        );
    });
    on(&pc, |node| {
        pc.run(["devices", "accept", "Spare"]).succeeded();
        pc.finds("is:hidden", 0);
        let visitor = Visitor::of(node, &secret, None);
        assert_eq!(visitor.photo(&new, "download").status, 404);
        pc.json(["held", "apply", "--all"]);
        assert_eq!(visitor.photo(&new, "download").status, 200);
        assert_eq!(ledger(&pc)["bucket"]["late"], json!([]));
    });
    on(&spare, |_| {
        assert_eq!(ledger(&spare)["bucket"]["late"], json!([]));
    });
}

#[test]
fn a_link_with_a_search_shows_no_photo_of_another_branch_unasked() {
    let (pc, backup, _) = one_pc();
    let secret = on(&pc, |node| {
        let search = json!({ "search": "tag:lake" });
        assert_eq!(
            node.client()
                .send("PATCH", "/api/v1/albums/Lake/settings", &search)
                .status,
            200
        );
        link(&pc, node, json!({})).0
    });
    let spare = backup.restore("Spare");
    let new = on(&spare, |_| {
        let new = import(&spare, 2, &["--tag", "lake"]);
        // What another branch has published does not count here.
        assert_eq!(spare.json(["held", "apply", "--all"])["changes"], 1);
        new
    });

    on(&pc, |node| {
        let visitor = Visitor::of(node, &secret, None);
        assert_eq!(visitor.photo(&new, "download").status, 404);
        pc.json(["held", "apply", "--album", "Lake"]);
        assert_eq!(visitor.photo(&new, "download").status, 200);
    });
}

#[test]
fn a_purge_on_a_spare_pc_leaves_a_photo_that_the_real_pc_took_out_of_the_trash() {
    let (pc, backup, first) = one_pc();
    let second = on(&pc, |_| {
        let second = import(&pc, 2, &[]);
        edit(&pc, &second, &["--trash", "on"]);
        second
    });
    let spare = backup.restore("Spare");
    on(&spare, |_| edit(&spare, &first, &["--favorite", "on"]));
    on(&pc, |_| edit(&pc, &second, &["--trash", "off"]));
    spare.run(["purge", &second, "--yes"]).succeeded();
    on(&spare, |_| house::advance(minutes(2)));

    let new = backup.restore("New");
    new.finds("", 2);
    assert!(fs::read(new.blob(&second)).unwrap() == fs::read(pc.blob(&second)).unwrap());
}

#[test]
fn a_branch_with_a_replaced_key_waits_and_its_pc_does_not_call_the_backup_a_copy() {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    let first = on(&pc, |_| import(&pc, 1, &[]));
    let other = backup.restore("Other");
    on(&other, |_| {
        import(&other, 2, &["--tag", "theirs"]);
        edit(&other, &first, &["--trash", "on"]);
    });
    let key = pc
        .run(["recovery-key", "--replace", "--yes"])
        .succeeded()
        .stdout;
    fs::write(&backup.key, key).unwrap();

    on(&pc, |_| {
        pc.finds("is:trashed", 0);
        assert_eq!(ledger(&pc)["bucket"]["late"][0]["reason"], "old_key");
        pc.run(["devices", "dismiss", "Other"]).succeeded();
    });
    on(&other, |_| {
        other.finds("is:safe", 0);
        assert_eq!(ledger(&other)["bucket"]["leaves_out_history"], true);
    });
    assert_eq!(
        other
            .run(["check".as_ref(), other.folder("picture2.png").as_os_str()])
            .code,
        Some(3)
    );
    backup.restore("New").finds("tag:theirs", 0);
    on(&pc, |_| {
        assert_eq!(ledger(&pc)["bucket"]["late"], json!([]));
        let id = ledger(&other)["device"]["id"].as_str().unwrap().to_owned();
        pc.run(["devices", "accept", &id]).succeeded();
        pc.finds("tag:theirs", 1);
    });
}

#[test]
fn the_late_work_of_a_pc_that_was_reported_stolen_waits() {
    let (pc, backup, first) = one_pc();
    let id = ledger(&pc)["device"]["id"].as_str().unwrap().to_owned();
    let new = backup.restore("New");
    on(&new, |node| {
        let path = format!("/api/v1/devices/{id}?stolen=true");
        assert_eq!(
            node.client().send("DELETE", &path, &Value::Null).status,
            200
        );
    });
    on(&pc, |_| edit(&pc, &first, &["--trash", "on"]));

    on(&new, |_| {
        new.finds("is:trashed", 0);
        assert_eq!(ledger(&new)["bucket"]["late"][0]["reason"], "removed");
        let status = new.run(["status"]).stdout;
        assert!(status.contains("kinfolio devices accept"), "{status}");
        let accept = ["devices", "accept", &id];
        new.run(accept).succeeded();
        new.finds("is:trashed", 1);
        assert_eq!(new.run(accept).code, Some(1));
    });
}

#[test]
fn a_forged_branch_is_left_out_and_named() {
    let pc = Household::found();
    let backup = Backup::of(&pc, "no");
    let first = on(&pc, |_| import(&pc, 1, &[]));
    let spare = backup.restore("Spare");
    on(&spare, |_| edit(&spare, &first, &["--caption", "honest"]));
    for (path, mut bytes) in backup.files() {
        if let Some(at) = bytes.windows(6).position(|text| text == b"honest") {
            bytes[at..at + 6].copy_from_slice(b"forged");
            fs::remove_file(&path).unwrap();
            fs::write(path, crate::backup::restore::with_checksum(bytes)).unwrap();
        }
    }

    on(&pc, |_| pc.finds("forged", 0));
    let (new, done) = backup.try_restore("New", &[]);
    let told = done.exited(3).json()["left_out"].to_string();
    assert!(
        told.contains("no known device of this household signed"),
        "{told}"
    );
    new.finds("forged", 0);
    new.finds("", 1);
}

#[test]
fn a_kill_during_the_adoption_applies_nothing_twice() {
    let (pc, backup, first) = one_pc();
    let spare = backup.restore("Spare");
    on(&spare, |_| {
        for number in 0..5 {
            edit(&spare, &first, &["--caption", &format!("caption {number}")]);
            house::settle();
        }
    });
    for milliseconds in [0, 1, 5, 20, 100, 400, 1500] {
        let node = pc.serve();
        house::pass(std::time::Duration::from_millis(milliseconds));
        node.kill();
        // Without its notes, the device reads the other branch from the start.
        let _ = fs::remove_file(pc.root().join("backup-ledgers.json"));
    }
    on(&pc, |_| pc.finds("\"caption 4\"", 1));
    assert_eq!(times_in_history(&pc, &first, "caption "), 5);
}
