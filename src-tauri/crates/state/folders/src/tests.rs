//! Files in place that move, change and vanish.

use std::fs;

use kinfolio_stores::original_store::{FilesInPlace, Hashed};
use tempfile::TempDir;

use super::*;

/// A library's table with the files `a.jpg` and `b.jpg`, which have the same length, in `home/photos`.
struct Setup {
    dir: TempDir,
    list: Folders,
    a: FileHash,
    b: FileHash,
}

impl Setup {
    fn new() -> Self {
        let dir = TempDir::new().unwrap();
        let photos = dir.path().join("home/photos");
        fs::create_dir_all(&photos).unwrap();
        let list = Folders::open(dir.path()).unwrap();
        list.add_folders(std::slice::from_ref(&photos)).unwrap();
        let [a, b] = ["a.jpg", "b.jpg"].map(|name| {
            fs::write(photos.join(name), name).unwrap();
            let hashed = Hashed::read(&photos.join(name), 0, &Cancel::new()).unwrap();
            list.add(vec![(hashed.id, hashed.file)]).unwrap();
            hashed.id
        });
        Self { dir, list, a, b }
    }

    fn path(&self, below_home: &str) -> PathBuf {
        let mut path = self.dir.path().join("home");
        path.extend(below_home.split('/'));
        path
    }

    fn rename(&self, from: &str, to: &str) {
        fs::create_dir_all(self.path(to).parent().unwrap()).unwrap();
        fs::rename(self.path(from), self.path(to)).unwrap();
    }

    fn reopen(&mut self) {
        self.list = Folders::open(self.dir.path()).unwrap();
    }

    fn find(&self, id: FileHash) -> Presence {
        self.list.found.lock().not_found.clear();
        self.list.find(id).unwrap().unwrap()
    }

    fn found_at(&self, id: FileHash) -> PathBuf {
        assert_eq!(self.find(id), Presence::Here);
        self.list.unchanged(&id).unwrap().path
    }
}

#[test]
fn a_moved_file_is_found_again_and_its_new_path_survives_a_restart() {
    for (from, to, expected) in [
        ("photos/a.jpg", "photos/new.jpg", "photos/new.jpg"),
        ("photos/a.jpg", "photos/2019/a.jpg", "photos/2019/a.jpg"),
        ("photos/a.jpg", "sorted/a.jpg", "sorted/a.jpg"),
        ("photos", "old photos", "old photos/a.jpg"),
    ] {
        let mut setup = Setup::new();
        setup.rename(from, to);
        assert_eq!(setup.list.unchanged(&setup.a), None);
        assert_eq!(setup.found_at(setup.a), setup.path(expected));
        setup.reopen();
        assert_eq!(
            setup.list.unchanged(&setup.a).unwrap().path,
            setup.path(expected)
        );
    }
}

#[test]
fn two_files_that_swap_their_names_are_both_found() {
    let setup = Setup::new();
    // Windows tells files apart only by their times, which may be equal here.
    setup.list.distrust(setup.a).unwrap();
    setup.list.distrust(setup.b).unwrap();
    setup.rename("photos/a.jpg", "photos/c.jpg");
    setup.rename("photos/b.jpg", "photos/a.jpg");
    setup.rename("photos/c.jpg", "photos/b.jpg");
    assert_eq!(setup.found_at(setup.a), setup.path("photos/b.jpg"));
    assert_eq!(setup.found_at(setup.b), setup.path("photos/a.jpg"));
}

#[test]
fn a_file_in_the_trash_or_in_a_backup_is_gone() {
    let setup = Setup::new();
    setup.rename("photos/a.jpg", "photos/$RECYCLE.BIN/a.jpg");
    setup.rename("photos/b.jpg", &format!("photos/backup/{}", setup.b));
    assert_eq!(
        [setup.a, setup.b].map(|id| setup.find(id)),
        [Presence::Gone, Presence::Gone]
    );
    let before = *setup.list.arrivals().borrow();
    setup.rename("photos/$RECYCLE.BIN/a.jpg", "photos/a.jpg");
    assert_eq!(setup.find(setup.a), Presence::Here);
    assert!(*setup.list.arrivals().borrow() > before);
}

#[test]
fn a_changed_file_is_not_trusted_until_it_has_its_content_again() {
    let setup = Setup::new();
    let path = setup.path("photos/a.jpg");
    fs::write(&path, "retouched").unwrap();
    let now = Hashed::read(&path, 0, &Cancel::new()).unwrap().id;
    assert_eq!(setup.list.unchanged(&setup.a), None);
    assert_eq!(setup.find(setup.a), Presence::Gone);
    let absences = setup
        .list
        .absences(&setup.list.survey_all().unwrap())
        .unwrap();
    assert_eq!(absences[0].instead, Instead::File(now));
    fs::write(&path, "a.jpg").unwrap();
    assert_eq!(setup.found_at(setup.a), path);
}

#[test]
fn a_file_on_a_disk_that_is_not_connected_is_away() {
    let setup = Setup::new();
    let folder = setup.list.statuses()[0].folder.id;
    let unplug = |folder: &mut Folder| {
        folder.disk.root = setup.path("");
        folder.disk.id = Some("volume:1A2B-3C4D".to_owned());
    };
    setup.list.change_folder(folder, unplug).unwrap();
    fs::remove_dir_all(setup.path("photos")).unwrap();
    assert_eq!(setup.find(setup.a), Presence::Away);
    assert!(
        stored::connected_paths(setup.dir.path())
            .unwrap()
            .is_empty()
    );
}

#[test]
fn an_overwritten_version_does_not_take_its_path_back_at_a_restart() {
    let mut setup = Setup::new();
    let path = setup.path("photos/a.jpg");
    fs::write(&path, "retouched").unwrap();
    let now = Hashed::read(&path, 0, &Cancel::new()).unwrap();
    setup.list.add(vec![(now.id, now.file)]).unwrap();
    let earlier = setup.list.files_of(&setup.a);
    setup
        .list
        .note_deleted(&earlier, &[setup.a].into())
        .unwrap();
    setup.reopen();
    assert_eq!(setup.list.at(&path), Some(now.id));
    assert!(setup.list.deleted()[0].is_offered_for_trash());
}

#[test]
fn the_file_of_a_purged_photo_stays_known_after_a_restart() {
    let mut setup = Setup::new();
    setup.list.release(setup.a).unwrap();
    setup.reopen();
    assert!(!setup.list.contains(&setup.a));
    assert_eq!(setup.list.at(&setup.path("photos/a.jpg")), Some(setup.a));
}

#[test]
fn a_moved_folder_is_found_by_a_sample_and_each_file_is_hashed_before_it_is_read() {
    let setup = Setup::new();
    let hashed = (0..100).map(|number| {
        let path = setup.path(&format!("photos/{number}.jpg"));
        fs::write(&path, format!("photo {number}")).unwrap();
        Hashed::read(&path, 0, &Cancel::new()).unwrap()
    });
    setup
        .list
        .add(hashed.map(|one| (one.id, one.file)).collect())
        .unwrap();
    fs::create_dir(setup.path("copied")).unwrap();
    for entry in fs::read_dir(setup.path("photos")).unwrap().flatten() {
        let copy = setup.path("copied").join(entry.file_name());
        fs::copy(entry.path(), &copy).unwrap();
        // A copy can have all times of its original: under Wine, or if both are written within one tick of the clock.
        let file = fs::File::options().write(true).open(copy).unwrap();
        file.set_modified(std::time::UNIX_EPOCH + std::time::Duration::from_hours(1000))
            .unwrap();
    }
    fs::remove_dir_all(setup.path("photos")).unwrap();
    assert_eq!(setup.found_at(setup.a), setup.path("copied/a.jpg"));
    let ids = setup.list.ids();
    assert!(ids.iter().all(|id| setup.list.is_there(id)));
    assert!(setup.list.found.lock().hashes.len() <= 8);
    assert_eq!(
        ids.iter().filter_map(|id| setup.list.unchanged(id)).count(),
        1
    );
}

#[test]
fn forgetting_leaves_the_file_on_its_disk() {
    let mut setup = Setup::new();
    let files = [setup.a, setup.b].map(|id| setup.list.files_of(&id));
    setup.list.forget(&files.concat()).unwrap();
    setup.reopen();
    assert!(setup.list.is_empty());
    assert_eq!(fs::read(setup.path("photos/a.jpg")).unwrap(), b"a.jpg");
}

#[test]
fn a_look_that_began_before_a_folder_got_a_new_path_does_not_bring_the_old_path_back() {
    let setup = Setup::new();
    let before = setup.list.statuses().remove(0).folder;
    let chosen = setup.path("clone");
    fs::create_dir(&chosen).unwrap();
    let choose = |folder: &mut folder::Folder| folder.path.clone_from(&chosen);
    setup.list.change_folder(before.id, choose).unwrap();

    assert_eq!(setup.list.locate_from(&before, &[]).unwrap(), None);
    assert_eq!(setup.list.statuses()[0].folder.path, chosen);
}
