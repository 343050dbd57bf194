//! A person says where a missing folder is, gets it back from the backup, or gives it up.

use super::*;

/// A family whose folder has moved to a place at which Kinfolio does not look. Returns that place.
fn with_missing_folder() -> (Family, PathBuf) {
    let family = Family::at_home();
    let moved = family.pc.folder("elsewhere/Family/Pictures");
    move_to(&family.folder, &moved);
    wait();
    family.only_asks("folder_gone");
    (family, moved)
}

#[test]
fn a_chosen_folder_is_in_place_and_followed() {
    // People also choose a folder above the right one.
    for levels_above in [0, 2] {
        let (family, moved) = with_missing_folder();
        let chosen = family.answer("choose", "Pictures", moved.ancestors().nth(levels_above));
        assert_eq!(
            chosen.succeeded().stdout,
            "The folder is in place again, with 12 files.\n"
        );
        family.photos_open_in_place();
        assert!(family.adds_new_photos_in(&moved, 100));
        family.is_calm(PHOTOS + 1);
        assert_eq!(family.states(), [(moved, "here".into())].into());
    }
}

#[test]
fn a_folder_whose_files_were_sorted_differently_can_be_chosen() {
    let (family, moved) = with_missing_folder();
    for number in 0..PHOTOS {
        move_to(
            &moved.join(path_of(number)),
            &moved.join(format!("{}/{number}.png", 2010 + number % 3)),
        );
    }
    family
        .answer("choose", "Pictures", Some(&moved))
        .succeeded();
    wait();
    family.is_calm(PHOTOS);
    assert_eq!(
        family.listed_below("Pictures"),
        json!({ "Pictures/2010": 4, "Pictures/2011": 4, "Pictures/2012": 4 })
    );
}

#[test]
fn the_wrong_folder_is_refused_and_nothing_in_it_is_imported() {
    let (family, _) = with_missing_folder();
    let wrong = family.pc.folder("private");
    put(&wrong.join("passport.png"), &picture(200));
    put(&wrong.join(path_of(0)), &picture(0));
    let refused = family
        .answer("choose", "Pictures", Some(&wrong))
        .exited(1)
        .stderr;
    assert!(
        refused
            .contains("has only 1 of the 12 files that were in “Pictures”, so nothing was changed"),
        "{refused}"
    );
    for path in [&family.pc.folder("none"), family.pc.root()] {
        let refused = family
            .answer("choose", "Pictures", Some(path))
            .exited(2)
            .stderr;
        assert!(refused.contains("is not a folder"), "{refused}");
    }
    let unknown = family.answer("give-up", "Videos", None).exited(2).stderr;
    assert!(
        unknown.contains("0 folders in place are called “Videos”"),
        "{unknown}"
    );
    wait();
    family.only_asks("folder_gone");
    assert!(!family.knows(200));
}

#[test]
fn the_question_stays_for_the_files_that_a_chosen_folder_lacks() {
    let (family, moved) = with_missing_folder();
    let third = family.pc.folder("third/Spain");
    move_to(&moved.join("Spain"), &third);
    let chosen = family
        .answer("choose", "Pictures", Some(&moved))
        .succeeded()
        .stdout;
    assert!(
        chosen.starts_with("6 of 12 files were found there."),
        "{chosen}"
    );
    wait();
    assert_eq!(family.only_asks("files_gone")["missing"], 6);
    family
        .answer("choose", "Pictures", Some(&third))
        .succeeded();
    wait();
    family.is_calm(PHOTOS);
    family.photos_open_in_place();
}

#[test]
fn a_folder_comes_back_from_the_backup_with_its_names_and_without_hidden_photos() {
    let mut family = Family::with_photo_disk();
    family.pc.json(["edit", &id_of(0), "--hide", "on"]);
    family.disk.unplug();
    let mut new = Drive::blank();
    let root = new.plug(&family.pc, 'G');
    let written = family
        .answer("get-back", "Photos", Some(&root))
        .succeeded()
        .stdout;
    assert!(
        written.starts_with("11 files were written to") && written.contains("1 file was left out"),
        "{written}"
    );
    let folder = root.join("Photos");
    for number in 1..PHOTOS {
        assert_eq!(
            fs::read(folder.join(path_of(number))).unwrap(),
            picture(number)
        );
    }
    assert!(!folder.join(path_of(0)).exists());
    assert!(family.adds_new_photos_in(&folder, 100));
    assert!(family.is_green());
    assert_eq!(
        (family.copies(), &family.get("ledger")["in_place_backed_up"]),
        (1, &json!(PHOTOS))
    );
}

#[test]
fn getting_a_folder_back_waits_for_the_backup_and_outlasts_a_restart() {
    let (mut family, _) = with_missing_folder();
    family.backup.unplug();
    let place = family.pc.folder("home");
    let stopped = family
        .answer("get-back", "Pictures", Some(&place))
        .exited(1)
        .stderr;
    assert!(stopped.contains("is not finished"), "{stopped}");
    family.switch_off();
    family.switch_on();
    assert_eq!(family.get("ledger")["files_to_get_back"], PHOTOS);
    // Somebody has put another photo at one of the paths meanwhile.
    put(&family.folder.join(path_of(0)), &picture(100));
    family.backup.plug(&family.pc, 'E');
    wait();
    wait();
    family.is_calm(PHOTOS + 1);
    assert_eq!(
        fs::read(family.folder.join(path_of(0))).unwrap(),
        picture(100)
    );
    assert_eq!(
        fs::read(family.folder.join("Italy/0 (2).png")).unwrap(),
        picture(0)
    );
}

#[test]
fn nothing_is_written_into_a_folder_that_has_files() {
    let (family, moved) = with_missing_folder();
    let refused = family
        .answer("get-back", "Pictures", moved.parent())
        .exited(1)
        .stderr;
    assert!(
        refused.contains("Kinfolio writes only into a new folder"),
        "{refused}"
    );
    family.only_asks("folder_gone");
}

#[test]
fn the_photos_of_a_folder_that_is_given_up_are_copied_from_the_backup() {
    for (options, offered) in [(&[][..], 0), (&["--deleted"], PHOTOS)] {
        let (family, _) = with_missing_folder();
        ran(family
            .pc
            .command(["in-place", "give-up", "Pictures"])
            .args(options))
        .succeeded();
        wait();
        let status = family.get("ledger");
        assert_eq!(status["safety"]["safe"], PHOTOS);
        assert_eq!(
            (&status["folder_questions"], &status["deleted_files"]),
            (&json!(0), &json!(offered))
        );
        assert_eq!(family.get("watched")["folders"], json!([]));
        assert_eq!(family.folders(), [] as [Value; 0]);
    }
}

#[test]
fn photos_without_a_backup_are_lost_with_their_folder_until_its_disk_turns_up() {
    let pc = Household::found().with_drives();
    let mut disk = Drive::blank();
    let folder = disk.plug(&pc, 'F').join("Photos");
    fill(&folder);
    let node = pc.serve();
    wait();
    node.hold("KeepingCopies");
    ran(pc.command(["import", "--in-place"]).arg(&folder)).succeeded();
    disk.unplug();
    let refused = ran(pc
        .command(["in-place", "get-back", "Photos"])
        .arg(pc.folder("home")))
    .exited(1);
    assert!(
        refused
            .stderr
            .contains("that a backup or another device has"),
        "{refused:?}"
    );
    pc.run(["in-place", "give-up", "Photos"]).succeeded();
    pc.finds("is:lost", PHOTOS);
    disk.plug(&pc, 'G');
    wait();
    pc.finds("is:lost", 0);
}

#[test]
fn only_the_pc_itself_can_name_a_path_and_only_an_admin_sees_the_folders() {
    let (family, moved) = with_missing_folder();
    let id = family.folders()[0]["id"].as_str().unwrap().to_owned();
    for answer in ["choose", "get-back"] {
        let path = format!("/api/v1/in-place/{id}/{answer}");
        let refused = family
            .node()
            .client()
            .send("POST", &path, &json!({ "path": moved }));
        refused.is_problem(403, "not_this_machine");
    }
    let token = crate::access::add_token(&family.pc, "Frame", "read");
    let frame = harness::http::Client::new(&family.node().address, Some(&token));
    assert_eq!(frame.get("/api/v1/in-place").status, 403);
}

#[test]
fn a_disk_that_turns_up_after_its_photos_were_written_again_brings_what_the_backup_lacked() {
    let mut family = Family::with_photo_disk();
    family.backup.unplug();
    family.node().hold("KeepingCopies");
    assert!(family.adds_new_photos_in(&family.folder, 100));
    family.disk.unplug();
    family.backup.plug(&family.pc, 'E');
    wait();
    family
        .answer("get-back", "Photos", Some(&family.pc.folder("home")))
        .succeeded();
    wait();
    assert_eq!(family.get("ledger")["safety"]["lost"], 1);
    let folder = family.disk.plug(&family.pc, 'G').join("Photos");
    assert!(family.adds_new_photos_in(&folder, 101));
    family.is_calm(PHOTOS + 2);
}

#[test]
fn a_deleted_subfolder_is_named_and_can_be_put_back_where_it_was() {
    let family = Family::at_home();
    fs::remove_dir_all(family.folder.join("Spain")).unwrap();
    wait();
    assert_eq!(family.only_asks("files_gone")["missing_in"], "Spain");
    family
        .answer("get-back", "Pictures", Some(&family.folder))
        .succeeded();
    assert_eq!(
        fs::read(family.folder.join(path_of(7))).unwrap(),
        picture(7)
    );
    wait();
    family.is_calm(PHOTOS);
    assert_eq!(family.folders().len(), 1);
}
