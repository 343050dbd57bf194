//! Following a folder imports all photos in it, so Kinfolio follows no folder that may be somebody else's.

use super::*;

#[test]
fn a_visitors_stick_with_some_of_the_photos_is_a_question_until_it_is_gone() {
    for (shared, has_own) in [(7, false), (7, true), (PHOTOS, true)] {
        let mut family = Family::with_photo_disk();
        let mut stick = Drive::blank();
        for number in 0..shared {
            put(
                &stick.root().join("Photos").join(path_of(number)),
                &picture(number),
            );
        }
        if has_own {
            put(&stick.root().join("Photos/Doctor/100.png"), &picture(100));
        }
        family.disk.unplug();
        let folder = stick.plug(&family.pc, 'G').join("Photos");
        wait();
        assert_eq!(family.only_asks("copy_found")["suggestion"], json!(folder));
        assert!(!family.adds_new_photos_in(&folder, 101) && !family.knows(100));
        stick.unplug();
        wait();
        family.is_calm(PHOTOS);
    }
}

#[test]
fn a_larger_disk_that_has_new_photos_already_is_followed_after_one_answer() {
    let mut family = Family::with_photo_disk();
    let mut larger = Drive::blank();
    harness::drives::copy_with_times(&family.folder, &larger.root().join("Photos"));
    put(&larger.root().join("Photos/Italy/100.png"), &picture(100));
    family.disk.unplug();
    let folder = larger.plug(&family.pc, 'G').join("Photos");
    wait();
    family.answer("choose", "Photos", Some(&folder)).succeeded();
    wait();
    family.is_calm(PHOTOS + 1);
}

#[test]
fn a_few_scans_beside_the_moved_photos_stay_out_of_the_library() {
    let family = Family::at_home();
    let other = family.pc.folder("home/Documents/Family");
    put(&other.join("passport.png"), &picture(100));
    for trip in ["Italy", "Spain"] {
        move_to(&family.folder.join(trip), &other.join(trip));
    }
    wait();
    family.only_asks("files_moved");
    family.photos_open_in_place();
    assert!(!family.knows(100));
}

#[test]
fn an_archive_that_may_hold_a_hidden_photo_is_not_written_back() {
    let family = Family::at_home();
    let archive = family.folder.join("sent.tar");
    let mut tar = std::process::Command::new("tar");
    ran(tar
        .arg("-cf")
        .arg(&archive)
        .arg("-C")
        .arg(&family.folder)
        .arg(path_of(0)))
    .succeeded();
    let imported = ran(family.pc.command(["import", "--in-place"]).arg(&archive)).succeeded();
    family
        .pc
        .run(["edit", &id_of(0), "--hide", "on"])
        .succeeded();
    wait();
    fs::remove_dir_all(&family.folder).unwrap();
    wait();
    assert_eq!(
        family.only_asks("folder_gone")["missing"],
        PHOTOS + 1,
        "{imported:?}"
    );
    family
        .answer("get-back", "Pictures", Some(&family.pc.folder("home")))
        .succeeded();
    assert!(family.folder.join(path_of(1)).exists() && !archive.exists());
}

#[test]
fn nobody_is_asked_for_a_stick_that_once_stood_in_for_the_photo_disk() {
    let mut family = Family::with_photo_disk();
    let mut stick = Drive::blank();
    harness::drives::copy_with_times(&family.folder, &stick.root().join("Photos"));
    family.disk.unplug();
    stick.plug(&family.pc, 'G');
    wait();
    stick.unplug();
    family.disk.plug(&family.pc, 'F');
    family.switch_off();
    house::advance(house::days(100));
    family.switch_on();
    family.is_calm(PHOTOS);
}
