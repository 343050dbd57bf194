//! Each kind of small file after its loss.

use std::collections::BTreeMap;

use super::*;
use crate::error::LibraryError;
use crate::folder::files::StateFile;

type Map = BTreeMap<String, u8>;

fn names(root: &Path) -> Vec<(&'static str, bool)> {
    let lost = lost(root).into_iter();
    lost.map(|file| (file.name, file.is_repaired)).collect()
}

#[test]
fn a_file_that_was_never_written_is_no_loss() {
    let root = tempfile::tempdir().unwrap();
    check_all(root.path());
    let secrets = StateFile::<Map>::json(root.path().join(SECRETS));
    assert_eq!(secrets.read().unwrap(), None);
    assert_eq!(names(root.path()), []);
}

#[test]
fn each_file_with_a_copy_is_put_back() {
    let content = br#"{"read-only": 1}"#;
    let with_copy = ALL
        .iter()
        .filter(|file| matches!(file.on_loss, OnLoss::PutBack));
    for file in with_copy {
        for damaged in [None, Some(&content[..0]), Some(&content[..9])] {
            let root = tempfile::tempdir().unwrap();
            let path = root.path().join(file.name);
            // An older version has written it.
            write(&path, content);
            check_all(root.path());
            match damaged {
                None => files::remove_file(&path).unwrap(),
                Some(damaged) => fs::write(&path, damaged).unwrap(),
            }
            check_all(root.path());
            assert_eq!(fs::read(&path).unwrap(), content, "{}", file.name);
            assert_eq!(names(root.path()), [(file.name, true)]);
        }
    }
}

#[test]
fn a_file_that_is_lost_while_the_library_is_open_is_put_back_when_it_is_read() {
    let root = tempfile::tempdir().unwrap();
    let path = root.path().join("removals.json");
    let file = StateFile::<Map>::json(path.clone());
    let value = Map::from([("a".to_owned(), 1)]);
    file.write(&value).unwrap();
    fs::write(&path, "[1]").unwrap();
    assert_eq!(file.read().unwrap(), Some(value));

    files::remove_file(&path).unwrap();
    fs::write(root.path().join("spare/removals.json"), "").unwrap();
    assert_eq!(file.read().unwrap(), None);
    assert_eq!(names(root.path()), [("removals.json", false)]);
}

#[test]
fn secrets_that_lack_a_key_are_damaged() {
    let root = tempfile::tempdir().unwrap();
    let path = root.path().join(SECRETS);
    let file = StateFile::<Map>::json(path.clone());
    file.write(&Map::from([("password".to_owned(), 1)]))
        .unwrap();
    for damaged in ["{}", r#"{"passwore": 1}"#] {
        fs::write(&path, damaged).unwrap();
        assert!(matches!(file.read(), Err(LibraryError::DamagedFile { .. })));
    }
}
