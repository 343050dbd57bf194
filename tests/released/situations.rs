//! Small households that the released programs have left in one situation each, such as a purge that waits.
//! `situations/README.md` describes them.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use harness::library::{Household, ran};
use harness::tools::project;
use serde_json::Value;

/// What people see of a photo.
const VALUES: [&str; 12] = [
    "name", "taken_at", "tags", "albums", "people", "caption", "title", "rating", "favorite",
    "trashed", "hidden", "purged",
];

fn file(situation: &str, ending: &str) -> PathBuf {
    project("tests/released/situations").join(format!("{situation}.{ending}"))
}

/// A PC without a library, which has the archive's content in its folder `released`.
fn unpacked(situation: &str) -> Household {
    let home = Household::nowhere().on_another_machine();
    fs::create_dir(home.folder("released")).unwrap();
    let mut tar = Command::new("tar");
    tar.arg("-xzf").arg(file(situation, "tar.gz"));
    ran(tar.arg("-C").arg(home.folder("released"))).succeeded();
    home
}

/// The values of those of the situation's files that this PC knows, by id.
fn values(situation: &str, home: &Household) -> BTreeMap<String, [Value; 12]> {
    let about = fs::read_to_string(file(situation, "json")).unwrap();
    let about: Value = serde_json::from_str(&about).unwrap();
    let ids = about["ids"].as_array().unwrap().iter();
    let known = ids.filter_map(|id| {
        let id = id.as_str().unwrap();
        let shown = home.run(["show", id, "--json"]);
        let record = (shown.code == Some(0)).then(|| shown.json())?;
        Some((id.to_owned(), VALUES.map(|name| record[name].clone())))
    });
    known.collect()
}

/// Checks that the library knows `in_library` files, also after a rebuild, and that its backup brings back `in_backup`.
fn opens_and_restores(situation: &str, in_library: usize, in_backup: usize) {
    let home = unpacked(situation);
    fs::rename(home.folder("released/library"), home.root()).unwrap();
    let stored = values(situation, &home);
    home.run(["reindex"]).succeeded();
    assert_eq!(values(situation, &home), stored);

    let new = unpacked(situation);
    let mut restore = new.command(["restore", "--device", "New", "--key"]);
    restore.args(["recovery.key", "backup"].map(|name| new.folder("released").join(name)));
    // It ends with 3 if changes wait for a person.
    let done = ran(&mut restore);
    assert!(matches!(done.code, Some(0 | 3)), "{done:?}");
    let restored = values(situation, &new);
    assert_eq!((stored.len(), restored.len()), (in_library, in_backup));
    if in_library == in_backup {
        assert_eq!(restored, stored);
    }
}

/// Makes a test for each situation, which has the name of its files.
macro_rules! situations {
    ($($name:ident: $in_library:literal, $in_backup:literal;)*) => {
        $(#[test]
        fn $name() {
            opens_and_restores(stringify!($name), $in_library, $in_backup);
        })*
    };
}

// Before 0.3, pending edits reach neither the other PC nor the backup.
situations! {
    adopted_0_4: 4, 4;
    concurrent_0_1: 9, 9;
    concurrent_0_2: 9, 9;
    concurrent_0_3: 9, 9;
    concurrent_0_4: 11, 11;
    in_place_0_3: 6, 6;
    in_place_0_4: 7, 7;
    misread_dates_0_1: 4, 4;
    misread_dates_0_4: 4, 4;
    pending_0_1: 4, 3;
    pending_0_2: 4, 3;
    pending_0_3: 5, 5;
    pending_0_4: 5, 5;
    place_link_0_2: 5, 5;
    postponed_purge_0_3: 2, 2;
    theft_0_4: 3, 3;
    watched_0_2: 2, 2;
}
