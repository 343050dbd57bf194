//! A file lies in several folders.

use harness::pictures::{sidecar, with_xmp};

use super::*;

/// A family that has the photos from Italy in two more folders, three in each.
fn with_second_copies() -> Family {
    let family = Family::at_home();
    for number in 0..6 {
        let folder = if number < 3 { "New folder" } else { "To print" };
        put(
            &family.folder.join(format!("{folder}/{number}.png")),
            &picture(number),
        );
    }
    wait();
    let listed = json!({ "Pictures/Italy": 6, "Pictures/New folder": 3, "Pictures/Spain": 6, "Pictures/To print": 3 });
    assert_eq!(family.listed_below("Pictures"), listed);
    family
}

#[test]
fn folders_of_second_copies_are_renamed_and_deleted() {
    for is_followed in [true, false] {
        let family = with_second_copies();
        if !is_followed {
            ran(family
                .pc
                .command(["import", "--unwatch"])
                .arg(&family.folder))
            .succeeded();
        }
        move_to(
            &family.folder.join("New folder"),
            &family.folder.join("Lisbon"),
        );
        fs::remove_dir_all(family.folder.join("To print")).unwrap();
        wait();
        let listed = json!({ "Pictures/Italy": 6, "Pictures/Lisbon": 3, "Pictures/Spain": 6 });
        assert_eq!(family.listed_below("Pictures"), listed);
        family.is_calm(PHOTOS);
    }
}

#[test]
fn a_second_copy_takes_over_when_the_first_folder_is_deleted() {
    let family = with_second_copies();
    fs::remove_dir_all(family.folder.join("Italy")).unwrap();
    family.photos_open_in_place();
    wait();
    let listed = json!({ "Pictures/New folder": 3, "Pictures/Spain": 6, "Pictures/To print": 3 });
    assert_eq!(family.listed_below("Pictures"), listed);
    family.is_calm(PHOTOS);
}

#[test]
fn giving_stars_to_one_copy_moves_nothing() {
    let mut family = with_second_copies();
    let before = family.listed_below("Pictures");
    family.switch_off();
    for (path, number) in [
        ("Italy/0.png", 0),
        ("New folder/1.png", 1),
        ("Italy/4.png", 4),
        ("To print/5.png", 5),
    ] {
        put(
            &family.folder.join(path),
            &with_xmp(&picture(number), &sidecar("xmp:Rating", "5")),
        );
    }
    family.switch_on();
    family.pc.finds("rating:5", 4);
    family.pc.finds("", PHOTOS);
    assert_eq!(family.listed_below("Pictures"), before);
    family.is_calm(PHOTOS);

    // The copy without stars is an earlier version now, and is still followed.
    move_to(
        &family.folder.join("New folder"),
        &family.folder.join("Lisbon"),
    );
    wait();
    assert_eq!(family.listed_below("Pictures")["Pictures/Lisbon"], 3);
    assert_eq!(
        family.listed_below("Pictures")["Pictures/New folder"],
        Value::Null
    );
    family.pc.finds("rating:5", 4);
}

#[test]
fn a_photo_is_not_called_deleted_when_its_second_copy_with_stars_goes() {
    let family = Family::at_home();
    let copy = family.folder.join("Calendar/0.png");
    put(&copy, &picture(0));
    wait();
    let stars = harness::pictures::sidecar("xmp:Rating", "4");
    put(&copy, &harness::pictures::with_xmp(&picture(0), &stars));
    wait();
    fs::remove_dir_all(family.folder.join("Calendar")).unwrap();
    wait();
    assert!(family.is_green(), "{:#}", family.get("ledger"));
    assert_eq!(
        family.listed_below("Pictures"),
        json!({ "Pictures/Italy": 6, "Pictures/Spain": 6 })
    );
}

#[test]
fn an_overwritten_file_is_imported_although_its_earlier_photo_was_downloaded_first() {
    let family = Family::at_home();
    let unfollowed = family.pc.folder("Scans");
    let path = unfollowed.join("scan.png");
    put(&path, &picture(100));
    ran(family.pc.command(["import", "--in-place"]).arg(&unfollowed)).succeeded();
    wait();

    put(&path, &picture(101));
    let address = format!("/api/v1/photos/{}/original", id_of(100));
    let earlier = family.node().client().get(&address);
    assert_eq!(earlier.is(200).body, picture(100));
    assert!(family.pc.blob(&id_of(100)).exists() && !family.knows(101));
    wait();
    assert!(family.knows(101));
}
