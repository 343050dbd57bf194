//! A folder, or a part of it, moves.

use harness::drives::copy_with_times;

use super::*;

#[test]
fn pictures_move_into_onedrive_and_new_photos_follow() {
    // Windows gives the new folder a name in the user's language.
    for name in ["Pictures", "Bilder"] {
        let family = Family::at_home();
        let moved = family.pc.folder("home/OneDrive").join(name);
        for country in ["Italy", "Spain"] {
            move_to(&family.folder.join(country), &moved.join(country));
        }
        put(&family.folder.join("desktop.ini"), b"[.ShellClassInfo]\r\n");
        family.photos_open_in_place();
        assert!(family.adds_new_photos_in(&moved, 100));
        assert!(
            family.adds_new_photos_in(&family.folder, 101),
            "the old folder is still there"
        );
        family.is_calm(PHOTOS + 2);
        assert_eq!(family.listed_below(name)[format!("{name}/Italy")], 6);
    }
}

#[test]
fn nobody_is_asked_when_the_empty_folder_that_stayed_behind_is_deleted() {
    let family = Family::at_home();
    let moved = family.pc.folder("home/OneDrive/Pictures");
    move_to(&family.folder, &moved);
    fs::create_dir(&family.folder).unwrap();
    wait();
    fs::remove_dir(&family.folder).unwrap();
    wait();
    family.is_calm(PHOTOS);
    assert_eq!(family.states(), [(moved, "here".into())].into());
    assert_eq!(
        family.get("watched")["folders"].as_array().unwrap().len(),
        1
    );
}

#[test]
fn a_folder_that_is_moved_to_a_larger_disk_is_followed_there() {
    let mut family = Family::with_photo_disk();
    let id = family.folders()[0]["id"].clone();
    family.switch_off();
    let mut larger = Drive::blank();
    let folder = larger.plug(&family.pc, 'G').join("Archive/Our photos");
    copy_with_times(&family.folder, &folder);
    fs::remove_dir_all(&family.folder).unwrap();
    family.switch_on();
    family.photos_open_in_place();
    assert!(family.adds_new_photos_in(&folder, 100));
    family.is_calm(PHOTOS + 1);
    assert_eq!(family.folders()[0]["id"], id);
    family.pc.finds("path:\"Our photos\"", PHOTOS + 1);
}

#[test]
fn a_damaged_file_in_the_moved_folder_is_never_shown_as_the_photo() {
    let family = Family::with_photo_disk();
    let mut larger = Drive::blank();
    let folder = larger.plug(&family.pc, 'G').join("Photos");
    copy_with_times(&family.folder, &folder);
    let damaged = folder.join(path_of(0));
    let modified = damaged.metadata().unwrap().modified().unwrap();
    harness::library::flip(&damaged);
    fs::File::open(&damaged)
        .unwrap()
        .set_modified(modified)
        .unwrap();
    fs::remove_dir_all(&family.folder).unwrap();
    let original = family
        .node()
        .client()
        .get(&format!("/api/v1/photos/{}/original", id_of(0)));
    assert_eq!(original.is(200).body, picture(0));
}

#[test]
fn a_folder_that_is_gone_is_a_question_until_it_is_back() {
    let family = Family::at_home();
    let hidden = family.pc.folder("elsewhere");
    move_to(&family.folder, &hidden);
    wait();
    assert_eq!(family.only_asks("folder_gone")["missing"], PHOTOS);
    assert_eq!(family.get("ledger")["in_place_backed_up"], 0);
    move_to(&hidden, &family.folder);
    wait();
    family.is_calm(PHOTOS);
}

#[test]
fn half_a_folder_that_is_gone_is_a_question_until_the_last_file_is_back() {
    let mut family = Family::at_home();
    let hidden = family.pc.folder("elsewhere");
    let half = || (0..PHOTOS).step_by(2);
    for path in half().map(path_of) {
        move_to(&family.folder.join(&path), &hidden.join(&path));
    }
    wait();
    assert_eq!(family.only_asks("files_gone")["missing"], 6);
    assert!(family.adds_new_photos_in(&family.folder, 100));
    for number in half() {
        family.switch_off();
        family.switch_on();
        family.only_asks("files_gone");
        move_to(
            &hidden.join(path_of(number)),
            &family.folder.join(path_of(number)),
        );
    }
    wait();
    family.is_calm(PHOTOS + 1);
}

#[test]
fn half_a_folder_that_has_moved_to_onedrive_is_followed_in_both_places() {
    let family = Family::at_home();
    let moved = family.pc.folder("home/OneDrive/Pictures");
    move_to(&family.folder.join("Italy"), &moved.join("Italy"));
    wait();
    family.photos_open_in_place();
    assert!(family.adds_new_photos_in(&moved, 100));
    assert!(family.adds_new_photos_in(&family.folder, 101));
    family.is_calm(PHOTOS + 2);
}

#[test]
fn a_folder_that_is_moved_file_by_file_has_no_deleted_files() {
    let family = Family::at_home();
    let hidden = family.pc.folder("elsewhere");
    for number in 0..PHOTOS {
        move_to(
            &family.folder.join(path_of(number)),
            &hidden.join(path_of(number)),
        );
        house::advance(seconds(1));
    }
    wait();
    family.only_asks("files_gone");
}

#[test]
fn photos_that_are_put_among_private_files_do_not_make_kinfolio_import_those() {
    for (place, private) in [("home/Documents", 1), ("home/Scans", 20)] {
        let family = Family::at_home();
        let place = family.pc.folder(place);
        for number in 0..private {
            put(
                &place.join(format!("Passports/{number}.png")),
                &picture(200 + number),
            );
        }
        for country in ["Italy", "Spain"] {
            move_to(&family.folder.join(country), &place.join(country));
        }
        wait();
        family.photos_open_in_place();
        assert!(!family.knows(200));
        assert_eq!(family.only_asks("files_moved")["suggestion"], json!(place));
        family
            .answer("choose", "Pictures", Some(&family.folder))
            .succeeded();
        wait();
        family.is_calm(PHOTOS);
        assert!(!family.knows(200));
    }
}

#[test]
fn a_followed_folder_inside_another_one_moves_with_it() {
    let mut family = Family::with_photo_disk();
    let inner = ["import", "--in-place", "--follow", "--album", "Inner"];
    ran(family.pc.command(inner).arg(family.folder.join("Spain"))).succeeded();
    let root = family.disk.plug(&family.pc, 'G');
    move_to(&root.join("Photos"), &root.join("Family"));
    wait();
    assert!(family.adds_new_photos_in(&root.join("Family/Spain"), 100));
    assert!(family.adds_new_photos_in(&root.join("Family"), 101));
    family.is_calm(PHOTOS + 2);
    family.pc.finds("", PHOTOS + 2);
    family.pc.finds("album:Inner", PHOTOS / 2 + 1);
    let here = ["Family", "Family/Spain"].map(|path| (root.join(path), "here".to_owned()));
    assert_eq!(family.states(), here.into());
}

#[test]
fn importing_a_moved_folder_answers_the_question() {
    let family = Family::at_home();
    let moved = family.pc.folder("elsewhere/Pictures");
    move_to(&family.folder, &moved);
    wait();
    family.only_asks("folder_gone");
    ran(family.pc.command(["import", "--in-place"]).arg(&moved)).succeeded();
    assert!(family.adds_new_photos_in(&moved, 100));
    family.is_calm(PHOTOS + 1);
}

#[test]
fn the_folders_come_back_from_the_ledger_if_their_list_is_lost() {
    let mut family = Family::with_photo_disk();
    family.switch_off();
    fs::remove_file(family.pc.root().join("device.db")).unwrap();
    family.switch_on();
    family.photos_open_in_place();
    assert!(family.adds_new_photos_in(&family.folder, 100));
    family.is_calm(PHOTOS + 1);
    assert_eq!(
        family.states(),
        [(family.folder.clone(), "here".into())].into()
    );
}

#[test]
fn a_folder_that_is_made_again_at_its_old_path_is_followed_too() {
    let mut family = Family::at_home();
    move_to(&family.folder, &family.pc.folder("home/Until 2026"));
    wait();
    assert_eq!(family.folders().len(), 1);
    family.switch_off();
    family.switch_on();
    assert!(family.adds_new_photos_in(&family.folder, 100));
    family.is_calm(PHOTOS + 1);
}

#[test]
fn an_inbox_that_was_emptied_is_asked_for_when_it_goes() {
    let family = Family::with_photo_disk();
    let inbox = family.pc.folder("home/Inbox");
    family.follow(&inbox, [("100.png".to_owned(), 100)]);
    move_to(&inbox.join("100.png"), &family.folder.join("100.png"));
    wait();
    let moved = family.pc.folder("home/OneDrive/Inbox");
    move_to(&inbox, &moved);
    wait();
    family.only_asks("folder_gone");
    family.answer("choose", "Inbox", Some(&moved)).succeeded();
    assert!(family.adds_new_photos_in(&moved, 101));
}

#[test]
fn a_small_folder_that_is_gone_is_a_question_also_if_one_photo_has_a_second_copy() {
    let family = Family::at_home();
    for number in 100..104 {
        put(
            &family.folder.join(format!("Norway/{number}.png")),
            &picture(number),
        );
    }
    put(&family.folder.join("Calendar/100.png"), &picture(100));
    wait();
    move_to(
        &family.folder.join("Norway"),
        &family.pc.folder("elsewhere"),
    );
    wait();
    assert_eq!(family.only_asks("files_gone")["missing"], 3);
}

#[test]
fn a_small_subfolder_on_another_disk_is_followed_after_one_answer() {
    let mut family = Family::at_home();
    for number in 100..103 {
        put(
            &family.folder.join(format!("2027/{number}.png")),
            &picture(number),
        );
    }
    wait();
    let moved = family.disk.plug(&family.pc, 'G').join("2027");
    move_to(&family.folder.join("2027"), &moved);
    wait();
    assert_eq!(family.only_asks("files_moved")["suggestion"], json!(moved));
    family
        .answer("choose", "Pictures", Some(&moved))
        .succeeded();
    assert!(
        family.adds_new_photos_in(&moved, 200) && family.adds_new_photos_in(&family.folder, 201)
    );
    family.is_calm(PHOTOS + 5);
}

#[test]
fn each_subfolder_that_has_moved_out_gets_its_own_answer_also_after_a_second_move() {
    let mut family = Family::at_home();
    for number in 100..106 {
        let year = 2026 + number % 2;
        put(
            &family.folder.join(format!("{year}/Trip/{number}.png")),
            &picture(number),
        );
    }
    wait();
    let disk = family.disk.plug(&family.pc, 'G');
    for year in ["2026", "2027"] {
        move_to(&family.folder.join(year), &disk.join(year));
        wait();
    }
    move_to(&disk.join("2026"), &disk.join("Old"));
    wait();
    for _ in 0..2 {
        let suggestion = family.only_asks("files_moved")["suggestion"].clone();
        let moved = std::path::Path::new(suggestion.as_str().unwrap());
        family.answer("choose", "Pictures", Some(moved)).succeeded();
        wait();
    }
    assert!(family.adds_new_photos_in(&disk.join("Old/Trip"), 200));
    assert!(family.adds_new_photos_in(&disk.join("2027/Trip"), 201));
    family.is_calm(PHOTOS + 8);
}

#[test]
fn a_watched_folder_that_leaves_the_home_folder_is_in_the_status() {
    let family = Family::with_photo_disk();
    let scans = family.pc.folder("home/Scans");
    fs::create_dir(&scans).unwrap();
    ran(family.pc.command(["import", "--watch"]).arg(&scans)).succeeded();
    move_to(&scans, &family.pc.folder("home/OneDrive/Scans"));
    wait();
    assert_eq!(family.get("ledger")["folders_with_trouble"], 1);
}
