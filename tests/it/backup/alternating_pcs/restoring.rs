//! A restore keeps the choice of the backup, and says what it has left out.

use std::fs;

use harness::pictures;
use harness::prng::Prng;

use super::family::{Family, files};

#[test]
fn a_backup_that_was_chosen_without_a_majority_stays_the_backup() {
    let mut family = Family::with_folder();
    let old = family.folder.clone();
    let disk = family.folder.with_file_name("disk");
    let before = files(&old);
    family.folder = disk.join("Kinfolio Backup");
    fs::create_dir_all(&family.folder).unwrap();
    family.choose_backup(0, "yes");
    family.address = disk.display().to_string();
    for _ in 0..3 {
        family.take_turn(0);
        family.pcs[0] = family.restore();
    }
    assert_eq!(files(&old), before);
}

#[test]
fn an_import_without_a_running_app_says_that_nothing_is_backed_up_yet() {
    let family = Family::with_folder();
    let photo = family.folder.with_file_name("new.jpg");
    fs::write(&photo, pictures::small(&mut Prng::new(1))).unwrap();
    let ran = family.pcs[0]
        .run(["import", photo.to_str().unwrap()])
        .succeeded();
    assert!(
        ran.stderr
            .contains("only while the app or `kinfolio serve` runs"),
        "{}",
        ran.stderr
    );
}
