//! The first start after an update, with the households that `situations/README.md` describes.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

use harness::disk::{Disk, fill};
use harness::house::{self, days};
use harness::library::{Household, ran};
use harness::pictures::put;
use harness::tools::project;
use kinfolio_node::FORMAT_VERSION;
use serde_json::{Value, json};
use walkdir::WalkDir;

/// Situations that have an old file, each with that file.
const OLD_FILES: [(&str, &str); 6] = [
    ("adopted_0_4", "held-changes"),
    ("in_place_0_3", "in-place.log"),
    ("in_place_0_4", "in-place.log"),
    ("postponed_purge_0_3", "purges.json"),
    ("theft_0_4", "stolen.json"),
    ("watched_0_2", "watched/09814cb9a287d12a.seen"),
];

/// Unpacks the library of a situation into the folder of a PC's library.
fn unpack(situation: &str, home: &Household) {
    let archive = project("tests/released/situations").join(format!("{situation}.tar.gz"));
    fs::create_dir_all(home.root()).unwrap();
    let mut tar = Command::new("tar");
    tar.arg("-xzf").arg(archive).arg("-C").arg(home.root());
    ran(tar.args(["--strip-components=1", "library"])).succeeded();
}

/// A PC that has the library of a situation, and has not opened it since its update.
fn updated(situation: &str) -> Household {
    let home = Household::nowhere().on_another_machine();
    unpack(situation, &home);
    home
}

/// The content of a library's files, by their paths in its folder.
fn files(root: &Path) -> BTreeMap<String, Vec<u8>> {
    let entries = WalkDir::new(root).into_iter().flatten();
    let files = entries.filter_map(|entry| {
        let name = entry.path().strip_prefix(root).ok()?.to_str()?.to_owned();
        Some((name, fs::read(entry.path()).ok()?))
    });
    files
        .filter(|(name, _)| !name.starts_with("logs/"))
        .collect()
}

/// The version in the head of the ledger's first segment.
fn ledger_version(home: &Household) -> u8 {
    fs::read(home.root().join("ledger/00000000.log")).unwrap()[8]
}

fn progress(home: &Household) -> Value {
    serde_json::from_slice(&fs::read(home.root().join("migrations.json")).unwrap()).unwrap()
}

/// What the old files have a say in. A report or a held change that was recorded twice would be one more pending edit.
fn outcome(home: &Household) -> Value {
    let status = home.json(["status"]);
    let members = status["members"].as_array().unwrap().iter();
    let reported = Vec::from_iter(members.map(|member| &member["reported"]));
    let fields = [
        "photos",
        "pending",
        "held_changes",
        "purge_cancelled",
        "lost_files",
    ];
    json!([fields.map(|name| &status[name]), reported])
}

fn stolen(home: &Household) -> Vec<String> {
    let status = home.json(["status"]);
    let members = status["members"].as_array().unwrap().iter();
    let stolen = members.filter(|member| member["reported"] == "stolen");
    stolen
        .map(|member| member["name"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn the_first_start_leaves_no_old_file_and_a_ledger_that_earlier_versions_refuse() {
    for (situation, old) in OLD_FILES {
        let home = updated(situation);
        assert!(home.root().join(old).exists(), "{situation}");
        assert_eq!(ledger_version(&home), 1);
        home.json(["status"]);
        let mut left = files(home.root()).into_keys();
        assert_eq!(
            left.find(|name| name == old || *name == format!("spare/{old}")),
            None
        );
        assert_eq!(ledger_version(&home), FORMAT_VERSION);
    }
}

#[test]
fn a_new_library_is_refused_by_earlier_versions_and_has_nothing_to_migrate() {
    let home = Household::found();
    assert_eq!(ledger_version(&home), FORMAT_VERSION);
    let _node = home.serve();
    house::advance(days(1));
    assert_eq!(progress(&home)["unfinished"], json!([]));
}

/// A step writes the new form, deletes the old file, and is then noted as finished. A kill before the first of these
/// leaves the library as it was, and this test makes the two other states.
#[test]
fn a_step_that_was_killed_resumes_without_doing_anything_twice() {
    for (situation, old) in OLD_FILES {
        let home = updated(situation);
        let content = fs::read(home.root().join(old)).unwrap();
        let expected = outcome(&home);
        let number = progress(&home)["number"].as_u64().unwrap();
        let begun = json!({ "number": number, "unfinished": Vec::from_iter(0..number) });
        for is_old_file_left in [true, false] {
            if is_old_file_left {
                put(&home.root().join(old), &content);
            }
            fs::write(home.root().join("migrations.json"), begun.to_string()).unwrap();
            assert_eq!(outcome(&home), expected, "{situation}");
            assert!(!home.root().join(old).exists(), "{situation}");
        }
    }
}

#[test]
fn a_second_start_migrates_nothing() {
    for (situation, old) in OLD_FILES {
        let home = updated(situation);
        let content = fs::read(home.root().join(old)).unwrap();
        let expected = (outcome(&home), progress(&home));
        put(&home.root().join(old), &content);
        assert_eq!((outcome(&home), progress(&home)), expected, "{situation}");
        assert!(home.root().join(old).exists(), "{situation}");
    }
}

#[test]
fn a_theft_counts_before_and_after_it_is_in_the_ledger() {
    let home = updated("theft_0_4");
    assert_eq!(stolen(&home), ["Laptop"]);
    assert!(!home.root().join("stolen.json").exists());
    fs::remove_file(home.root().join("migrations.json")).unwrap();
    home.run(["reindex"]).succeeded();
    assert_eq!(stolen(&home), ["Laptop"]);
}

#[test]
fn a_postponed_purge_is_not_carried_out_and_the_status_says_so_for_a_month() {
    let home = updated("postponed_purge_0_3");
    let told = "the update has cancelled a purge";
    assert!(home.run(["status"]).succeeded().stdout.contains(told));
    let _node = home.serve();
    house::advance(days(1));
    assert_eq!(home.json(["status"])["purge_cancelled"], true);
    house::close_lids(days(30));
    assert_eq!(home.json(["status"])["purge_cancelled"], Value::Null);
    let trash = home.json(["search", "is:trashed"]);
    assert_eq!(trash["photos"][0]["name"], "to-purge.jpg");
    assert!(
        home.blob(trash["photos"][0]["id"].as_str().unwrap())
            .exists()
    );
}

#[test]
fn the_status_stops_mentioning_a_cancelled_purge_once_its_photos_have_left_the_trash() {
    let home = updated("postponed_purge_0_3");
    home.run(["edit", "is:trashed", "--trash", "off"])
        .succeeded();
    assert_eq!(home.json(["status"])["purge_cancelled"], Value::Null);
}

#[test]
fn photos_from_a_messenger_get_their_dates() {
    for situation in ["misread_dates_0_1", "misread_dates_0_4"] {
        let home = updated(situation);
        home.run(["devices", "recover", "--yes"]).succeeded();
        let _node = home.serve();
        house::advance(days(1));
        home.finds("IMG-20190721-WA0001.jpg has:date", 1);
        assert_eq!(progress(&home)["unfinished"], json!([]), "{situation}");
    }
}

#[test]
fn verify_reads_a_library_that_is_not_migrated_and_writes_nothing() {
    let home = updated("in_place_0_4");
    let before = files(home.root());
    // The family's folders are not at their old paths, so each file in place is a fault.
    let faults = || home.run(["verify", "--json"]).json()["faults"].clone();
    let unmigrated = faults();
    assert_eq!(files(home.root()), before);
    assert!(
        !unmigrated.to_string().contains("it is missing"),
        "{unmigrated}"
    );

    let home = updated("theft_0_4");
    let before = files(home.root());
    home.run(["verify", "--deep"]).succeeded();
    assert_eq!(files(home.root()), before);
}

#[test]
fn a_library_of_a_later_version_is_refused_untouched() {
    let home = updated("theft_0_4");
    fs::write(home.root().join("migrations.json"), r#"{"number": 1000}"#).unwrap();
    let before = files(home.root());
    let sentence = format!(
        "a newer version of Kinfolio has used the library in {}, so nothing was changed: update Kinfolio on this \
        device to open it",
        home.root().display()
    );
    for command in ["status", "reindex", "verify"] {
        let refused = home.run([command]);
        assert_ne!(refused.code, Some(0));
        assert!(refused.stderr.contains(&sentence), "{refused:?}");
        assert_eq!(files(home.root()), before, "{command}");
    }
}

#[test]
fn system_a_full_disk_stops_the_migration_until_there_is_room() {
    for situation in ["in_place_0_4", "postponed_purge_0_3", "theft_0_4"] {
        let expected = outcome(&updated(situation));
        let home = Household::nowhere().on_another_machine();
        let Some(disk) = Disk::mount(home.root(), "40m") else {
            return;
        };
        unpack(situation, &home);
        let filling = disk.at().join("filling");
        // With each page of room, the start gets a little further.
        for pages in 0..4 {
            fill(&filling, pages * 4096);
            let status = home.run(["status"]);
            let is_refused = status.stderr.contains("full");
            assert!(
                is_refused || pages > 0 && status.code == Some(0),
                "{status:?}"
            );
        }
        fs::remove_file(filling).unwrap();
        assert_eq!(outcome(&home), expected, "{situation}");
    }
}
