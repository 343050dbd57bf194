//! The PC is lost or removed, and another one takes over its folders.

use super::*;

impl Family {
    /// The PC is lost. A new one is restored from the backup, which is `G` there. The photo disk is not plugged in.
    pub(super) fn restored(mut self, options: &[&str]) -> Self {
        self.node = None;
        self.disk.unplug();
        let pc = Household::nowhere().on_another_machine().with_drives();
        let backup = self.backup.plug(&pc, 'G').join("Kinfolio Backup");
        let mut restore = pc.command(["restore", "--device", "New", "--key"]);
        ran(restore
            .arg(self.pc.recovery_key())
            .arg(backup)
            .args(options))
        .succeeded();
        self.pc = pc;
        self.switch_on();
        self
    }
}

#[test]
fn a_restored_pc_asks_for_the_folder_before_it_copies_anything() {
    let mut family = Family::with_photo_disk().restored(&["--ask-for-folders"]);
    let asked = family.only_asks("device_gone");
    assert_eq!(
        (&asked["name"], &asked["files"], &asked["suggestion"]),
        (&json!("Photos"), &json!(PHOTOS), &Value::Null)
    );
    assert_eq!(family.get("ledger")["restored"], true);
    let folder = family.disk.plug(&family.pc, 'H').join("Photos");
    assert_eq!(family.folders()[0]["suggestion"], json!(folder));
    family.answer("choose", "Photos", Some(&folder)).succeeded();
    family.photos_open_in_place();
    assert!(family.adds_new_photos_in(&folder, 100));
    family.is_calm(PHOTOS + 1);

    // The next PC asks for the folder once, and not for that of each PC before.
    let family = family.restored(&["--ask-for-folders"]);
    assert_eq!(family.only_asks("device_gone")["files"], PHOTOS + 1);
}

#[test]
fn the_scrub_copies_nothing_while_the_question_waits() {
    let mut family = Family::with_photo_disk().restored(&["--ask-for-folders"]);
    family.switch_off();
    house::advance(house::days(50));
    family.switch_on();
    assert!(family.get("ledger")["scrub"]["finished_at"].is_string());
    family.only_asks("device_gone");
}

#[test]
fn a_new_pc_asks_only_for_the_folder_that_was_used_last() {
    let mut family = Family::with_photo_disk();
    let mut larger = Drive::blank();
    harness::drives::copy_with_times(&family.folder, &larger.root().join("Photos"));
    family.disk.unplug();
    let folder = larger.plug(&family.pc, 'G').join("Photos");
    wait();
    // Windows leaves an empty folder behind.
    move_to(&folder, &larger.root().join("Family photos"));
    fs::create_dir(folder).unwrap();
    wait();
    let asked = family
        .restored(&["--ask-for-folders"])
        .only_asks("device_gone");
    assert_eq!(
        (&asked["name"], &asked["files"]),
        (&json!("Family photos"), &json!(PHOTOS))
    );
}

#[test]
fn what_was_pending_on_the_lost_pc_keeps_its_meaning() {
    use harness::pictures::{sidecar, with_xmp};
    let mut family = Family::with_photo_disk();
    let laptop = family.pc.joined("Laptop");
    let at_laptop = laptop.serve();
    wait();
    house::switch_off(at_laptop);
    let tagged = with_xmp(&picture(0), &sidecar("xmp:Rating", "4"));
    put(&family.folder.join(path_of(0)), &tagged);
    let other = family.disk.root().join("Scans");
    put(&other.join("100.png"), &picture(100));
    ran(family
        .pc
        .command(["import", "--in-place", "--follow"])
        .arg(other))
    .succeeded();
    wait();
    assert_ne!(family.get("ledger")["pending"], 0);

    family = family.restored(&["--ask-for-folders"]);
    let root = family.disk.plug(&family.pc, 'H');
    for name in ["Photos", "Scans"] {
        family
            .answer("choose", name, Some(&root.join(name)))
            .succeeded();
        wait();
    }
    family.pc.finds("", PHOTOS + 1);
    assert!(family.adds_new_photos_in(&root.join("Scans"), 101));
}

#[test]
fn a_wrong_answer_leaves_a_restored_pc_outside_the_household() {
    let family = Family::with_photo_disk().restored(&["--ask-for-folders"]);
    let refused = family
        .answer("choose", "Photos", Some(&family.pc.folder("home")))
        .exited(1);
    assert!(
        refused.stderr.contains("has only 0 of the 12 files"),
        "{refused:?}"
    );
    assert_eq!(family.get("ledger")["restored"], true);
    family.only_asks("device_gone");
}

#[test]
fn a_restored_pc_writes_the_folders_again_if_the_disk_is_lost_too() {
    let family = Family::at_home();
    put(&family.folder.join("Best/3.png"), &picture(3));
    wait();
    let family = family.restored(&["--ask-for-folders"]);
    let home = family.pc.folder("home");
    family
        .answer("get-back", "Pictures", Some(&home))
        .succeeded();
    let folder = home.join("Pictures");
    let paths = (0..PHOTOS).map(|number| (path_of(number), number));
    for (path, number) in paths.chain([("Best/3.png".to_owned(), 3)]) {
        assert_eq!(fs::read(folder.join(path)).unwrap(), picture(number));
    }
    assert!(family.adds_new_photos_in(&folder, 100));
    family.is_calm(PHOTOS + 1);
}

#[test]
fn a_restored_pc_copies_the_photos_of_a_folder_that_is_given_up() {
    let family = Family::with_photo_disk().restored(&["--ask-for-folders"]);
    family.answer("give-up", "Photos", None).succeeded();
    wait();
    assert!(family.is_green());
    assert_eq!(family.get("ledger")["safety"]["safe"], PHOTOS);
    assert_eq!(family.restored(&[]).folders(), [] as [Value; 0]);
}

#[test]
fn a_restore_that_has_copied_everything_frees_the_room_except_for_what_is_in_doubt() {
    let mut family = Family::with_photo_disk().restored(&[]);
    assert_eq!(
        (family.copies(), &family.get("ledger")["folder_questions"]),
        (12, &json!(1))
    );
    let folder = family.disk.plug(&family.pc, 'F').join("Photos");
    family.answer("choose", "Photos", Some(&folder)).succeeded();
    wait();
    assert_eq!(family.folders()[0]["spare_copies"], PHOTOS);

    // The backup's copy of one photo is damaged, and so is the file of another one. Nobody has noticed that yet.
    let id = id_of(0);
    let stored = format!("Kinfolio Backup/originals/{}/{}/{id}", &id[..2], &id[2..4]);
    harness::library::flip(&family.backup.root().join(stored));
    let damaged = folder.join(path_of(1));
    let modified = damaged.metadata().unwrap().modified().unwrap();
    harness::library::flip(&damaged);
    fs::File::open(&damaged)
        .unwrap()
        .set_modified(modified)
        .unwrap();
    let refused = family.answer("free-room", "Photos", None).exited(1);
    assert!(refused.stderr.contains("--yes"), "{refused:?}");
    assert_eq!(family.copies(), 12);
    let freed = family
        .pc
        .run(["in-place", "free-room", "Photos", "--yes"])
        .succeeded()
        .stdout;
    assert!(freed.starts_with("10 copies were deleted"), "{freed}");
    wait();
    assert!(family.pc.blob(&id_of(0)).exists() && family.pc.blob(&id_of(1)).exists());
    assert_eq!(family.copies(), 2);
}

#[test]
fn no_room_is_freed_without_a_backup_on_another_disk() {
    let mut family = Family::with_photo_disk();
    ran(family.pc.command(["import"]).arg(&family.folder)).succeeded();
    wait();
    family.backup.unplug();
    let refused = family
        .pc
        .run(["in-place", "free-room", "Photos", "--yes"])
        .exited(1);
    assert!(refused.stderr.contains("is not finished"), "{refused:?}");
    let beside = family.disk.root().join("Backup");
    fs::create_dir(&beside).unwrap();
    ran(family
        .pc
        .command(["household", "--encrypt-bucket", "no", "--bucket"])
        .arg(beside))
    .succeeded();
    wait();
    assert_eq!(family.folders()[0]["spare_copies"], 0);
    family.answer("free-room", "Photos", None).succeeded();
    assert_eq!(family.copies(), 12);
}

#[test]
fn a_pc_that_only_looks_at_the_backup_asks_nothing() {
    let family = Family::with_photo_disk().restored(&["--read-only"]);
    assert_eq!(family.get("ledger")["folder_questions"], 0);
}

#[test]
fn a_file_that_was_tagged_while_no_pc_knew_it_stays_its_photo() {
    use harness::pictures::{sidecar, with_xmp};
    let mut family = Family::with_photo_disk().restored(&["--ask-for-folders"]);
    let folder = family.disk.plug(&family.pc, 'F').join("Photos");
    put(
        &folder.join(path_of(0)),
        &with_xmp(&picture(0), &sidecar("xmp:Rating", "4")),
    );
    family.answer("choose", "Photos", Some(&folder)).succeeded();
    wait();
    family.pc.finds("rating:4", 1);
    family.pc.finds("", PHOTOS);
    assert!(family.is_green(), "{:#}", family.get("ledger"));
}

#[test]
fn a_pc_that_replaces_a_removed_one_takes_over_its_folder() {
    let mut family = Family::with_photo_disk();
    let laptop = family.pc.joined("Laptop").with_drives();
    let at_laptop = laptop.serve();
    wait();
    let seen_from_laptop = laptop.json(["in-place"])["folders"][0].clone();
    assert_eq!(
        (
            &seen_from_laptop["device_name"],
            &seen_from_laptop["answered_here"]
        ),
        (&json!("Here"), &json!(false))
    );
    laptop
        .run(["devices", "remove", "Here", "--yes"])
        .succeeded();
    wait();
    assert_eq!(laptop.json(["status"])["folder_questions"], 1);

    family.node = None;
    family.disk.unplug();
    family.backup.unplug();
    family.pc = laptop.joined("New").with_drives();
    family.switch_on();
    family.only_asks("device_gone");
    let folder = family.disk.plug(&family.pc, 'D').join("Photos");
    family.answer("choose", "Photos", Some(&folder)).succeeded();
    assert!(family.adds_new_photos_in(&folder, 100));
    family.photos_open_in_place();
    assert_eq!(laptop.json(["status"])["folder_questions"], 0);

    // The other PC's status shows a folder that this one cannot find.
    move_to(&folder, &family.pc.folder("elsewhere"));
    wait();
    assert_eq!(
        at_laptop.client().get("/api/v1/ledger").json()["folder_questions"],
        1
    );
}

impl Family {
    /// Follows a further folder with these pictures.
    pub(super) fn follow(&self, folder: &Path, files: impl IntoIterator<Item = (String, u64)>) {
        for (path, number) in files {
            put(&folder.join(path), &picture(number));
        }
        ran(self
            .pc
            .command(["import", "--in-place", "--follow"])
            .arg(folder))
        .succeeded();
        wait();
    }
}

#[test]
fn a_new_pc_tells_two_folders_with_one_name_apart() {
    let family = Family::with_photo_disk();
    let files = (100..104).map(|number| (format!("Phone/{number}.png"), number));
    family.follow(&family.pc.folder("home/Photos"), files);
    let mut family = family.restored(&["--ask-for-folders"]);
    let with_files = |count: u64| {
        let folder = family
            .folders()
            .into_iter()
            .find(|one| one["files"] == count);
        folder.unwrap()["id"].as_str().unwrap().to_owned()
    };
    let (small, large) = (with_files(4), with_files(PHOTOS));
    family
        .pc
        .run(["in-place", "give-up", &small, "--deleted"])
        .succeeded();
    wait();
    assert_eq!(
        (family.copies(), &family.get("ledger")["deleted_files"]),
        (4, &json!(4))
    );
    let folder = family.disk.plug(&family.pc, 'F').join("Photos");
    family.answer("choose", &large, Some(&folder)).succeeded();
    assert!(family.adds_new_photos_in(&folder, 200));
}

#[test]
fn a_new_pc_copies_nothing_from_a_renamed_subfolder_of_two_folders_with_one_name() {
    let family = Family::with_photo_disk();
    let files = (100..104).map(|number| (format!("Phone/{number}.png"), number));
    family.follow(&family.pc.folder("home/Photos"), files);
    move_to(&family.folder.join("Italy"), &family.folder.join("Rome"));
    wait();
    let mut family = family.restored(&["--ask-for-folders"]);
    assert_eq!(family.copies(), 0);
    let folders = family.folders();
    let large = folders.iter().find(|one| one["files"] == PHOTOS).unwrap();
    let folder = family.disk.plug(&family.pc, 'F').join("Photos");
    family
        .answer("choose", large["id"].as_str().unwrap(), Some(&folder))
        .succeeded();
    wait();
    assert_eq!(family.copies(), 0);
}

#[test]
fn a_new_pc_asks_for_each_followed_folder_whatever_is_in_it() {
    let family = Family::with_photo_disk();
    let root = family.disk.root();
    // The photos of one were copied to the archive, and those of the other were moved there.
    family.follow(
        &root.join("Uploads"),
        [("0.png".to_owned(), 0), ("1.png".to_owned(), 1)],
    );
    family.follow(&root.join("Inbox"), [("100.png".to_owned(), 100)]);
    move_to(
        &root.join("Inbox/100.png"),
        &family.folder.join("Italy/100.png"),
    );
    wait();
    let mut family = family.restored(&["--ask-for-folders"]);
    let root = family.disk.plug(&family.pc, 'F');
    for (name, left) in [("Photos", 2), ("Uploads", 1), ("Inbox", 0)] {
        family
            .answer("choose", name, Some(&root.join(name)))
            .succeeded();
        assert!(family.adds_new_photos_in(&root.join(name), 200 + left));
        assert_eq!(family.get("ledger")["folder_questions"], left);
    }
}

#[test]
fn no_room_is_freed_when_the_disk_with_folder_and_backup_gets_another_letter() {
    let pc = Household::found().with_drives();
    let mut disk = Drive::blank();
    let root = disk.plug(&pc, 'E');
    fill(&root.join("Photos"));
    fs::create_dir(root.join("Kinfolio Backup")).unwrap();
    let node = pc.serve();
    ran(pc
        .command(["household", "--encrypt-bucket", "no", "--bucket"])
        .arg(root.join("Kinfolio Backup")))
    .succeeded();
    ran(pc.command(["import"]).arg(root.join("Photos"))).succeeded();
    ran(pc
        .command(["import", "--in-place", "--follow"])
        .arg(root.join("Photos")))
    .succeeded();
    wait();
    house::switch_off(node);
    disk.plug(&pc, 'H');
    assert_eq!(pc.json(["in-place"])["folders"][0]["spare_copies"], 0);
    pc.run(["in-place", "free-room", "Photos", "--yes"])
        .succeeded();
    assert!((0..PHOTOS).all(|number| pc.blob(&id_of(number)).exists()));
}

#[test]
fn a_look_at_the_timeline_of_a_restored_pc_copies_nothing() {
    let family = Family::with_photo_disk().restored(&["--ask-for-folders"]);
    for number in 0..PHOTOS {
        let preview = format!("/api/v1/photos/{}/thumbnail", id_of(number));
        assert_eq!(family.node().client().get(&preview).status, 200);
    }
    family.only_asks("device_gone");
}
