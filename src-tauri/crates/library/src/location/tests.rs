//! Moves that succeed, are interrupted, and are refused.

use std::cell::Cell;

use kinfolio_core::lifecycle::founding::{Founding, found};
use tempfile::TempDir;

use super::*;

/// A folder with the library `data`, which has a file in `blobs`, and with the empty folder `disk`.
fn setup() -> (TempDir, PathBuf, PathBuf) {
    let dir = TempDir::new().unwrap();
    let data = dir.path().join("data");
    let disk = dir.path().join("disk");
    found_in(&data);
    fs::write(data.join("blobs/photo"), "original").unwrap();
    fs::create_dir(&disk).unwrap();
    (dir, data, disk)
}

fn found_in(root: &Path) {
    let household = "Home".to_owned();
    let device = "Here".to_owned();
    found(root, &Founding { household, device }).unwrap();
}

fn is_whole_at(data: &Path, expected: &Path) -> bool {
    root(data).unwrap() == expected
        && Layout::new(expected).expect_library().is_ok()
        && fs::read(expected.join("blobs/photo")).unwrap() == b"original"
}

fn code(result: Result<PathBuf>) -> Code {
    result.unwrap_err().code()
}

#[test]
fn a_library_moves_away_and_back_and_leaves_nothing_behind() {
    let (_dir, data, disk) = setup();
    let moved = choose(&data, &disk, &|_| true).unwrap();
    assert!(is_whole_at(&data, &disk.join(OWN_FOLDER)));
    assert_eq!(fs::read_dir(&data).unwrap().count(), 1);
    assert_eq!(choose(&data, &disk, &|_| true).unwrap(), moved);
    choose(&data, &data, &|_| true).unwrap();
    assert!(is_whole_at(&data, &data) && !moved.exists());
}

#[test]
fn a_move_that_is_cancelled_or_killed_at_any_file_can_be_repeated() {
    let (_dir, data, disk) = setup();
    for files in 0.. {
        let seen = Cell::new(0);
        let is_before = |_| seen.replace(seen.get() + 1) < files;
        if files % 2 == 0 && choose(&data, &disk, &is_before).is_ok() {
            break;
        }
        seen.set(0);
        // A panic skips the cleaning up, as a kill does.
        let killed = || {
            choose(&data, &disk, &|at| {
                is_before(at) || std::panic::resume_unwind(Box::new(()))
            })
        };
        if std::panic::catch_unwind(std::panic::AssertUnwindSafe(killed)).is_ok() {
            break;
        }
        assert!(is_whole_at(&data, &data));
    }
    assert!(is_whole_at(&data, &disk.join(OWN_FOLDER)));
}

#[test]
fn a_place_that_cannot_hold_the_library_is_refused() {
    let (_dir, data, disk) = setup();
    let to = |place: &Path| choose(&data, place, &|_| true);
    assert_eq!(
        code(to(&data.join("blobs"))),
        Code::Conflict("inside_library")
    );
    assert!(to(&disk.join("unplugged/library")).is_err() && !disk.join("unplugged").exists());
    found_in(&disk.join(OWN_FOLDER));
    assert_eq!(code(to(&disk)), Code::Conflict("already_exists"));
    assert!(Layout::new(&disk.join(OWN_FOLDER)).expect_library().is_ok());
    let _open = lock(&Layout::new(&data)).unwrap();
    assert!(matches!(
        to(&disk.join("other")),
        Err(LibraryError::InUse { .. })
    ));
    assert!(is_whole_at(&data, &data));
}

#[test]
fn a_library_whose_disk_has_a_new_path_is_missing_until_that_is_chosen() {
    let (dir, data, disk) = setup();
    choose(&data, &disk, &|_| true).unwrap();
    let renamed = dir.path().join("other letter");
    fs::rename(&disk, &renamed).unwrap();
    assert_eq!(code(root(&data)), Code::Conflict("library_folder_missing"));
    let wrong = choose(&data, &dir.path().join("wrong"), &|_| true);
    assert_eq!(code(wrong), Code::Conflict("library_folder_missing"));
    choose(&data, &renamed, &|_| true).unwrap();
    assert!(is_whole_at(&data, &renamed.join(OWN_FOLDER)));
}

#[test]
fn the_place_can_be_chosen_before_there_is_a_library() {
    let dir = TempDir::new().unwrap();
    let data = dir.path().join("data");
    let place = choose(&data, dir.path(), &|_| true).unwrap();
    assert_eq!(root(&data).unwrap(), place);
    choose(&data, &data, &|_| true).unwrap();
    found_in(&root(&data).unwrap());
    assert!(Layout::new(&data).expect_library().is_ok());
}

#[test]
fn a_library_that_is_set_aside_stays_whole_and_makes_room_for_a_new_one_on_its_disk() {
    let (_dir, data, disk) = setup();
    let place = choose(&data, &disk, &|_| true).unwrap();
    let aside = set_aside(&data).unwrap();
    assert!(is_whole_at(&aside, &aside));
    assert!(is_same(aside.parent().unwrap(), &disk));
    assert_eq!(root(&data).unwrap(), place);
    found_in(&place);
}

#[test]
fn a_library_that_is_open_is_not_set_aside() {
    let (_dir, data, _disk) = setup();
    let _open = lock(&Layout::new(&data)).unwrap();
    assert!(matches!(set_aside(&data), Err(LibraryError::InUse { .. })));
    assert!(is_whole_at(&data, &data));
}
