//! The photo disk is unplugged, gets another letter, is cloned, or dies.

use harness::drives::copy_with_times;
use harness::house::days;

use super::*;

#[test]
fn a_disk_is_found_at_another_letter_and_stays_followed() {
    for disk in [Drive::blank(), Drive::without_serial()] {
        let mut family = Family::on_disk(disk);
        let folder = family.disk.plug(&family.pc, 'G').join("Photos");
        family.photos_open_in_place();
        assert!(family.adds_new_photos_in(&folder, 100));
        family.is_calm(PHOTOS + 1);
        assert_eq!(family.states(), [(folder.clone(), "here".into())].into());
        assert_eq!(family.get("watched")["folders"][0]["path"], json!(folder));
        assert_eq!(
            family.listed_below("Photos"),
            json!({ "Photos/Italy": 6, "Photos/New": 1, "Photos/Spain": 6 })
        );
    }
}

#[test]
fn a_disk_without_a_serial_number_is_found_when_it_takes_the_letter_of_a_card() {
    let mut family = Family::on_disk(Drive::without_serial());
    let mut card = Drive::without_serial();
    put(&card.root().join("DCIM/100CANON/IMG_1.png"), &picture(99));
    family.disk.unplug();
    card.plug(&family.pc, 'G');
    wait();
    card.unplug();
    let folder = family.disk.plug(&family.pc, 'G').join("Photos");
    wait();
    assert_eq!(family.states(), [(folder, "here".into())].into());
}

/// On Windows the path of a file never begins like the canonical path of its disk, `\\?\E:\`. A link gives the same
/// difference.
#[test]
#[cfg(unix)]
fn a_disk_is_found_if_its_paths_are_not_canonical() {
    let pc = Household::found().with_drives();
    let letters = pc.folder("letters");
    std::os::unix::fs::symlink(pc.drives(), &letters).unwrap();
    let pc = pc.with_drives_at(&letters);
    let mut disk = Drive::blank();
    fill(&disk.plug(&pc, 'E').join("Photos"));
    ran(pc
        .command(["import", "--in-place"])
        .arg(letters.join("E/Photos")))
    .succeeded();
    disk.plug(&pc, 'F');
    let out = pc.folder("out");
    ran(pc.command(["export", "--to"]).arg(&out)).succeeded();
    assert_eq!(
        pc.json(["in-place"])["folders"][0]["path"],
        json!(letters.join("F/Photos"))
    );
    pc.run(["verify", "--deep"]).succeeded();
}

#[test]
fn a_stick_or_a_card_at_the_letter_of_the_photo_disk_means_away() {
    for (disk, mut other) in [
        (Drive::blank(), Drive::blank()),
        (Drive::without_serial(), Drive::without_serial()),
    ] {
        let mut family = Family::on_disk(disk);
        put(&other.root().join("DCIM/100CANON/IMG_1.png"), &picture(99));
        // The card still has photos that were copied from it.
        fill(&other.root().join("DCIM/101CANON"));
        family.disk.unplug();
        other.plug(&family.pc, 'F');
        wait();
        family.is_calm(PHOTOS);
        assert_eq!(
            family.states(),
            [(family.folder.clone(), "away".into())].into()
        );
        assert_eq!(family.get("ledger")["safety"]["folders_away"], 1);
        other.unplug();
        family.disk.plug(&family.pc, 'F');
        wait();
        family.is_calm(PHOTOS);
        family.photos_open_in_place();
    }
}

#[test]
fn a_card_at_the_letter_of_a_followed_disk_is_not_imported() {
    let mut family = Family::new(Drive::blank(), |pc, disk| disk.plug(pc, 'F'));
    let mut cards = [Drive::blank(), family.disk.with_same_serial()];
    family.disk.unplug();
    for card in &mut cards {
        put(&card.root().join("DCIM/IMG_1.png"), &picture(99));
        card.plug(&family.pc, 'F');
        wait();
        assert!(!family.knows(99));
        card.unplug();
    }
    family.disk.plug(&family.pc, 'G');
    wait();
    family.is_calm(PHOTOS);
}

#[test]
fn a_photo_disk_counts_for_ninety_days() {
    let mut family = Family::with_photo_disk();
    family.disk.unplug();
    house::advance(days(89));
    family.is_calm(PHOTOS);
    family.switch_off();
    house::advance(days(2));
    family.switch_on();
    family.only_asks("overdue");
    assert_eq!(family.get("ledger")["in_place_backed_up"], 0);
    let status = family.pc.run(["status"]).succeeded().stdout;
    assert!(
        status.contains("1 folder in place cannot be found"),
        "{status}"
    );
    family.disk.plug(&family.pc, 'G');
    wait();
    family.is_calm(PHOTOS);
}

#[test]
fn a_disk_that_stays_connected_is_never_overdue() {
    let mut family = Family::with_photo_disk();
    family.switch_off();
    house::advance(days(400));
    assert_eq!(family.pc.json(["status"])["folder_questions"], 0);
}

#[test]
fn a_copy_on_a_larger_disk_takes_over_while_the_old_one_lies_in_the_drawer() {
    for letter in ['F', 'G'] {
        let mut family = Family::with_photo_disk();
        let mut larger = Drive::blank();
        copy_with_times(&family.folder, &larger.root().join("Family/Photos"));
        family.disk.unplug();
        let folder = larger.plug(&family.pc, letter).join("Family/Photos");
        family.photos_open_in_place();
        assert!(family.adds_new_photos_in(&folder, 100));
        // Nobody is asked for the old disk.
        house::advance(days(100));
        wait();
        family.is_calm(PHOTOS + 1);
        assert_eq!(family.states(), [(folder, "here".into())].into());
    }
}

#[test]
fn a_folder_that_leaves_the_larger_disk_is_asked_for_although_the_old_disk_has_its_files() {
    for old in [Drive::blank(), Drive::without_serial()] {
        let mut family = Family::on_disk(old);
        let mut larger = Drive::blank();
        copy_with_times(&family.folder, &larger.root().join("Family/Photos"));
        family.disk.unplug();
        let root = larger.plug(&family.pc, 'F');
        wait();
        family.disk.plug(&family.pc, 'G');
        wait();
        let folder = root.join("Family/Photos");
        move_to(
            &folder,
            &root.join("Old/Computer/Things/To sort/Later/Stuff"),
        );
        fs::create_dir(&folder).unwrap();
        wait();
        assert_eq!(family.only_asks("files_gone")["missing"], PHOTOS);
        family.photos_open_in_place();
    }
}

#[test]
fn the_photo_disk_is_still_followed_after_its_copy_has_stood_in_for_it() {
    let mut family = Family::with_photo_disk();
    copy_with_times(&family.folder, &family.backup.root().join("Photos"));
    family.disk.unplug();
    wait();
    let folder = family.disk.plug(&family.pc, 'G').join("Photos");
    assert!(family.adds_new_photos_in(&folder, 100));
    family.is_calm(PHOTOS + 1);
}

#[test]
fn photos_that_an_earlier_clone_lacks_are_not_called_deleted() {
    let mut family = Family::with_photo_disk();
    let mut clone = family.disk.cloned();
    // File times have a resolution of some milliseconds.
    let earlier = std::time::SystemTime::now() - seconds(60);
    fs::File::open(clone.root().join("Photos/Italy"))
        .unwrap()
        .set_modified(earlier)
        .unwrap();
    put(&family.folder.join("Italy/late.png"), &picture(100));
    wait();
    family.switch_off();
    family.disk.unplug();
    clone.plug(&family.pc, 'F');
    family.switch_on();
    assert_eq!(family.only_asks("files_gone")["missing"], 1);
    family.photos_open_in_place();
    clone.unplug();
    family.disk.plug(&family.pc, 'G');
    wait();
    family.is_calm(PHOTOS + 1);
}

#[test]
fn two_connected_disks_with_one_serial_number_are_a_question() {
    let family = Family::with_photo_disk();
    let mut clone = family.disk.cloned();
    let cloned = clone.plug(&family.pc, 'G').join("Photos");
    wait();
    assert_eq!(family.only_asks("two_disks")["suggestion"], json!(cloned));
    family.answer("choose", "Photos", Some(&cloned)).succeeded();
    assert!(family.adds_new_photos_in(&cloned, 100));
    family.is_calm(PHOTOS + 1);
    assert_eq!(family.states(), [(cloned, "here".into())].into());
}

#[test]
fn a_clone_does_not_take_over_when_the_folder_moves_on_the_other_disk() {
    let family = Family::with_photo_disk();
    let mut clone = family.disk.cloned();
    clone.plug(&family.pc, 'G');
    wait();
    family
        .answer("choose", "Photos", Some(&family.folder))
        .succeeded();
    let moved = family.disk.root().join("Family/Photos");
    move_to(&family.folder, &moved);
    wait();
    family.only_asks("two_disks");
    family.answer("choose", "Photos", Some(&moved)).succeeded();
    assert!(family.adds_new_photos_in(&moved, 100));
    family.is_calm(PHOTOS + 1);
}

#[test]
fn another_disk_with_the_same_serial_number_is_a_question_until_the_right_one_is_back() {
    let mut family = Family::with_photo_disk();
    let mut stick = family.disk.with_same_serial();
    stick.plug(&family.pc, 'G');
    wait();
    family.is_calm(PHOTOS);
    family.disk.unplug();
    wait();
    family.only_asks("folder_gone");
    family.disk.plug(&family.pc, 'H');
    wait();
    family.is_calm(PHOTOS);
}

#[test]
fn a_disk_that_is_pulled_before_its_files_count_as_deleted_is_away() {
    let mut family = Family::with_photo_disk();
    fs::remove_file(family.folder.join(path_of(0))).unwrap();
    family.node().hold("Scanning");
    wait();
    family.node().release("Scanning");
    // The first round has found it gone, and the next one would call it deleted.
    house::pass(seconds(2));
    family.disk.unplug();
    wait();
    family.is_calm(PHOTOS);
}

#[test]
fn a_file_that_was_deleted_while_its_disk_was_elsewhere_is_a_deleted_file() {
    let mut family = Family::with_photo_disk();
    family.disk.unplug();
    wait();
    fs::remove_file(family.disk.root().join("Photos").join(path_of(0))).unwrap();
    family.disk.plug(&family.pc, 'G');
    wait();
    assert_eq!(family.get("deleted-files")["ids"], json!([id_of(0)]));
    assert_eq!(
        (family.copies(), &family.get("ledger")["folder_questions"]),
        (1, &json!(0))
    );
    // The question goes when the file is put back, although the library has a copy by now.
    put(
        &family.disk.root().join("Photos").join(path_of(0)),
        &picture(0),
    );
    wait();
    assert!(family.is_green());
}
