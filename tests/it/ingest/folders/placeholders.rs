//! A sync client keeps files only on its server.

use harness::disk::mark_online_only;
use harness::house::days;

use super::*;

#[test]
fn a_file_that_onedrive_has_removed_from_the_disk_is_never_read() {
    let family = Family::at_home();
    let path = family.folder.join(path_of(0));
    let times = |path: &Path| {
        path.metadata()
            .map(|file| (file.modified().ok(), file.created().ok()))
            .ok()
    };
    let before = times(&path);
    mark_online_only(&path);
    assert_eq!(
        times(&path),
        before,
        "Windows keeps the times of such a file"
    );
    house::advance(days(31));
    wait();
    assert_eq!(family.get("ledger")["scrub"]["checked"], PHOTOS - 1);
    family.is_calm(PHOTOS);
}

#[test]
fn a_file_that_has_become_a_placeholder_is_not_deleted() {
    let family = Family::at_home();
    for (number, placeholder) in [
        (0, "0.png.nextcloud"),
        (1, ".1.png.icloud"),
        (2, "2.png.rsls"),
        (3, "3.png"),
    ] {
        fs::remove_file(family.folder.join(path_of(number))).unwrap();
        put(&family.folder.join("Italy").join(placeholder), b" ");
    }
    fs::remove_dir_all(family.folder.join("Spain")).unwrap();
    put(&family.folder.join("Spain.cloudf"), b"");
    wait();
    family.is_calm(PHOTOS);
    family.pc.run(["verify"]).succeeded();
}

#[test]
fn files_that_are_all_emptied_are_a_question() {
    let family = Family::at_home();
    (0..PHOTOS).for_each(|number| put(&family.folder.join(path_of(number)), b""));
    wait();
    family.only_asks("files_gone");
}

#[test]
fn a_placeholder_is_neither_imported_nor_safe_to_delete() {
    let family = Family::at_home();
    let folder = family.pc.folder("Nextcloud");
    put(&folder.join("IMG_1.png"), &picture(100));
    for name in [
        "IMG_2.jpg.nextcloud",
        "IMG_3.jpg.owncloud",
        "IMG_4.jpg",
        "Older.cloudf",
    ] {
        put(&folder.join(name), b" ");
    }
    let receipt = ran(family.pc.command(["import", "--json"]).arg(&folder))
        .exited(3)
        .json();
    assert_eq!(
        (
            &receipt["added"],
            receipt["rejected"].as_array().unwrap().len()
        ),
        (&json!(1), 4)
    );
    wait();
    let check = ran(family.pc.command(["check", "--json"]).arg(&folder))
        .exited(3)
        .json();
    let counts = ["safe", "rejected"].map(|list| check[list].as_array().unwrap().len());
    assert_eq!(counts, [1, 4], "{check:#}");
    assert!(
        check["rejected"][0]["reason"]
            .as_str()
            .unwrap()
            .contains("only stands for a file on the server")
    );
}

#[test]
fn new_photos_are_added_beside_folders_that_have_become_placeholders() {
    let family = Family::with_photo_disk();
    for trip in ["Italy", "Spain"] {
        fs::remove_dir_all(family.folder.join(trip)).unwrap();
        put(&family.folder.join(trip).with_extension("cloudf"), b"{}");
    }
    assert!(family.adds_new_photos_in(&family.folder, 100));
    assert_eq!(family.get("ledger")["deleted_files"], 0);
}

#[test]
fn a_file_with_one_letter_is_no_placeholder() {
    let family = Family::with_photo_disk();
    let file = family.pc.folder("a.jpg");
    put(&file, b"7");
    assert_eq!(
        family.pc.json(["import".as_ref(), file.as_os_str()])["added"],
        1
    );
}
