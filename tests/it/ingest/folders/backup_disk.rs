//! The backup's disk gets another letter, or another disk gets its letter.

use harness::house::days;

use super::*;

impl Family {
    /// The copies of the first photo, each with the time at which it was recorded.
    fn copies_of_first_photo(&self) -> Value {
        self.get(&format!("photos/{}", id_of(0)))["replicas"].clone()
    }

    fn stay_off_for(&mut self, number_of_days: u32) {
        self.switch_off();
        house::advance(days(number_of_days.into()));
        self.switch_on();
    }
}

#[test]
fn a_backup_disk_keeps_its_records_at_another_letter_and_is_not_asked_for() {
    let mut family = Family::at_home();
    for letter in ['G', 'H', 'E'] {
        let recorded = family.copies_of_first_photo();
        let root = family.backup.plug(&family.pc, letter);
        wait();
        assert_eq!(family.copies_of_first_photo(), recorded);
        for _ in 0..2 {
            family.stay_off_for(50);
            family.is_calm(PHOTOS);
        }
        let shown = family.get("ledger")["bucket"]["bucket"].to_string();
        assert!(shown.contains(root.to_str().unwrap()), "{shown}");
    }
}

#[test]
fn a_backup_disk_that_was_last_at_another_letter_still_counts_in_the_drawer() {
    let mut family = Family::at_home();
    family.backup.plug(&family.pc, 'G');
    assert!(family.adds_new_photos_in(&family.folder, 100));
    family.backup.unplug();
    family.stay_off_for(10);
    family.is_calm(PHOTOS + 1);
    family.stay_off_for(90);
    assert_eq!(family.get("ledger")["overdue"].as_array().unwrap().len(), 1);
}

#[test]
fn a_pc_that_is_restored_at_another_letter_becomes_safe_by_itself() {
    let mut family = Family::at_home().restored(&[]);
    assert_eq!(family.get("ledger")["safety"]["safe"], PHOTOS);

    // The first change is checked with the backup, whatever its letter is by then.
    family.backup.plug(&family.pc, 'K');
    family
        .pc
        .run(["edit", "--yes", "--add-tag", "back", &id_of(0)])
        .succeeded();
    wait();
    let status = family.get("ledger");
    assert_eq!(
        (&status["restored"], &status["safety"]["safe"]),
        (&json!(false), &json!(PHOTOS))
    );
}

#[test]
fn a_card_or_a_stick_at_the_letter_of_the_backup_disk_is_not_offered_as_its_successor() {
    for (mut other, file) in [
        (Drive::blank(), "DCIM/100CANON/IMG_0001.png"),
        (Drive::without_serial(), "DCIM/100CANON/IMG_0001.png"),
        (Drive::blank(), "School/homework.png"),
    ] {
        let mut family = Family::at_home();
        family.backup.unplug();
        put(&other.plug(&family.pc, 'E').join(file), &picture(100));
        wait();
        assert_eq!(
            family.get("ledger")["bucket"]["other_disk"],
            false,
            "{file}"
        );
        family.is_calm(PHOTOS);
        assert!(!other.root().join("Kinfolio Backup").exists());

        // Somebody who does mean it can say so.
        family
            .pc
            .run(["household", "--replace-disk", "--yes"])
            .succeeded();
        wait();
        family.is_calm(PHOTOS);
        assert!(other.root().join("Kinfolio Backup").is_dir());
    }
}

#[test]
fn a_blank_disk_or_the_erased_backup_disk_is_asked_about() {
    let mut family = Family::at_home();
    let erased = family.backup.root();
    put(&erased.join("DCIM/1.png"), &picture(100));
    fs::remove_dir_all(erased.join("Kinfolio Backup")).unwrap();
    wait();
    assert_eq!(family.get("ledger")["bucket"]["other_disk"], true);

    family.backup.unplug();
    wait();
    assert_eq!(family.get("ledger")["bucket"]["other_disk"], false);
    let mut blank = Drive::blank();
    blank.plug(&family.pc, 'E');
    wait();
    assert_eq!(family.get("ledger")["bucket"]["other_disk"], true);
}

#[test]
fn a_disk_whose_backup_was_deleted_with_the_folders_above_it_stays_erased() {
    let mut family = Family::at_home();
    let above = family.backup.root().join("Family");
    let folder = above.join("Safe/Photos");
    fs::create_dir_all(&folder).unwrap();
    ran(family.pc.command(["household", "--bucket"]).arg(folder)).succeeded();
    wait();
    family.is_calm(PHOTOS);
    fs::remove_dir_all(above).unwrap();
    wait();
    family.backup.unplug();
    family.stay_off_for(1);
    assert_eq!(family.get("ledger")["in_place_backed_up"], 0);

    // The serial number has shown which disk it was, so no answer brings its copies back.
    let mut blank = Drive::blank();
    blank.plug(&family.pc, 'E');
    family.node().hold("Storing");
    family.pc.run(["household", "--add-disk"]).succeeded();
    wait();
    assert_eq!(family.get("ledger")["in_place_backed_up"], 0);
}

#[test]
fn two_backup_disks_that_swap_their_letters_keep_their_own_records() {
    let mut family = Family::at_home();
    let mut new = Drive::blank();
    let folder = new.plug(&family.pc, 'G').join("Kinfolio Backup");
    fs::create_dir(&folder).unwrap();
    ran(family.pc.command(["household", "--bucket"]).arg(folder)).succeeded();
    wait();

    // The earlier disk lacks this photo. That must not be held against the new disk.
    assert!(family.adds_new_photos_in(&family.folder, 100));
    family.switch_off();
    fs::remove_file(family.folder.join("New/100.png")).unwrap();
    new.unplug();
    family.backup.plug(&family.pc, 'G');
    family.switch_on();
    assert_eq!(family.get("ledger")["safety"]["lost"], 0);

    family.backup.unplug();
    new.plug(&family.pc, 'E');
    wait();
    let original = format!("/api/v1/photos/{}/original", id_of(100));
    assert_eq!(
        family.node().client().get(&original).is(200).body,
        picture(100)
    );
}
