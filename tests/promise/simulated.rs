//! The histories that need a story's clock: those of folders and of links, in which days or months pass, and the mishaps
//! of the backup's disk. `make test-platforms` plays all others with the program for Windows, and leaves out this module.

use crate::history::History;
use crate::step::{Deed, Event, FIRST_FOLDER_SEED, FIRST_SHARING_SEED, Kind, Mishap};
use crate::{STEPS, lives, plays};

#[test]
fn families_keep_their_folders_whatever_happens_to_their_disks() {
    for seed in 0..harness::size(2, 40) {
        lives(FIRST_FOLDER_SEED + seed);
    }
}

#[test]
fn a_family_moves_its_photos_to_a_new_disk_and_then_to_a_new_pc() {
    use Event::{Answer, Clone, Months, MoveBackup, MoveFolder, NewPhotos, ReplacePc};
    let events = [
        Clone, NewPhotos, MoveFolder, Answer, Months, ReplacePc, Answer, NewPhotos, MoveBackup,
    ];
    plays(FIRST_FOLDER_SEED + 1, events.map(Kind::Folders));
}

/// Two of the earlier disks have had the letter of the last one.
#[test]
fn a_folder_is_found_on_the_last_of_several_disks_with_one_letter() {
    let mut history = History::of(4_409_801_706, STEPS);
    history.keep(&Vec::from_iter(6..=20));
    history.play().unwrap_or_else(|failed| panic!("{failed}"));
}

/// The replaced disk has the same id as its clone, and still has the photos at their old paths.
#[test]
fn photos_that_move_deep_into_a_cloned_disk_are_not_found_on_the_replaced_one() {
    let mut history = History::of(4_587_739_243, STEPS);
    history.keep(&[10, 11, 12]);
    history.play().unwrap_or_else(|failed| panic!("{failed}"));
}

#[test]
fn visitors_and_tokens_get_only_what_a_person_has_agreed_to() {
    for seed in 0..harness::size(2, 40) {
        lives(FIRST_SHARING_SEED + seed);
    }
}

/// Plays deeds, each with its roll, its picture and words of its line in the story. The words make sure that a roll
/// still means the same after a deed has got more choices. An even `seed` has a laptop and a NAS.
fn shares(seed: u64, deeds: &[(Deed, u64, u64, &str)]) {
    let step = |&(deed, roll, picture, _): &_| (Kind::Sharing(deed), roll, picture);
    let steps = Vec::from_iter(deeds.iter().map(step));
    let history = History::with_steps(FIRST_SHARING_SEED + seed, &steps);
    let story = history.play().unwrap_or_else(|failed| panic!("{failed}"));
    assert_eq!(story.lines().count(), deeds.len(), "{story}");
    for (line, (.., words)) in story.lines().zip(deeds) {
        assert!(line.contains(words), "no {words:?} in:\n{story}");
    }
}

/// The first seed has the search `thing:dog`, and the second one `-thing:cat`.
#[test]
fn recognition_takes_photos_off_a_link_and_only_a_person_adds_them() {
    use Deed::{AnswerHeld, Recognise};
    let deeds = [
        (Recognise, 3, 3, "a dog in file 0 of picture 3"),
        (Recognise, 1, 0, "a cat in file 0 of picture 0"),
        (Recognise, 3, 0, "a dog in file 0 of picture 0"),
        (
            AnswerHeld,
            8,
            0,
            r#"["new", "withdrawn"], and applies them: true"#,
        ),
    ];
    shares(0, &deeds);
    shares(3, &deeds);
}

#[test]
fn an_import_shares_only_with_a_yes_and_an_album_that_a_person_has_named() {
    use Deed::{AnswerHeld, Import, ImportTakeout, MergeAlbums};
    let deeds = [
        (
            ImportTakeout,
            2,
            2,
            "the pictures 4 and 2 in its album Lake",
        ),
        (Import, 6, 0, "into Lake, with --yes: false"),
        (Import, 2, 0, "into Lake, with --yes: true"),
        (MergeAlbums, 0, 0, "merges"),
        (
            AnswerHeld,
            8,
            0,
            r#"["differs", "new", "new", "new", "new"], and applies them: true"#,
        ),
    ];
    shares(1, &deeds);
}

#[test]
fn a_yes_on_a_laptop_does_not_count_for_a_link_that_it_does_not_know() {
    use Deed::{AnswerHeld, EditApart};
    let deeds = [
        (
            EditApart,
            107,
            2,
            r#"to Lake; meanwhile the laptop gives file 0 of picture 2 {"add_albums""#,
        ),
        (AnswerHeld, 8, 0, r#"["new"], and applies them: true"#),
        (
            EditApart,
            1819,
            0,
            r#"to Lake; meanwhile the laptop gives file 0 of picture 0 {"caption":"Typed"#,
        ),
    ];
    shares(0, &deeds);
    shares(
        0,
        &[(
            EditApart,
            365,
            0,
            r#"out of Lake; meanwhile the laptop gives file 0 of picture 0 {"add_albums""#,
        )],
    );
}

#[test]
fn what_was_taken_away_does_not_return_with_an_undo() {
    use Deed::{AnswerHeld, TakeAwayAndBack};
    let deeds = [
        (TakeAwayAndBack, 2, 0, "remove_people"),
        (TakeAwayAndBack, 5, 0, "position"),
        (TakeAwayAndBack, 0, 0, "caption"),
        (TakeAwayAndBack, 10, 1, "rating"),
        (TakeAwayAndBack, 14, 0, "hidden"),
        (TakeAwayAndBack, 15, 1, "remove_albums"),
        (AnswerHeld, 8, 0, "applies them: true"),
    ];
    shares(1, &deeds);
}

#[test]
fn another_branch_neither_unhides_nor_shares() {
    use Deed::{AnswerHeld, Edit, ShareOnSparePc};
    let deeds = [
        (Edit, 5, 2, r#"picture 2 {"hidden":true}"#),
        (ShareOnSparePc, 0, 2, ": 200"),
        (AnswerHeld, 8, 0, r#"["unhides"], and applies them: true"#),
    ];
    shares(1, &deeds);
}

/// The hiding and the thief's unhiding are both only in the backup when the family restores it.
#[test]
fn a_restored_pc_judges_a_thief_on_top_of_the_familys_last_changes() {
    let deeds = [
        (Deed::Theft, 1, 0, "its removal waits: true"),
        (Deed::Import, 1, 0, "into Home"),
        (Deed::Edit, 5, 3, r#"picture 3 {"hidden":true}"#),
        (Deed::ThiefWorks, 4, 3, "shows, with picture 3"),
    ];
    shares(2_199_647_280, &deeds);
}

/// The restore follows the branch of the spare PC, on which a person has shared a photo.
#[test]
fn a_restored_pc_judges_visitors_by_the_branch_that_it_follows() {
    let mut history = History::of(10_467_750_406, STEPS);
    history.keep(&[24, 32]);
    history.play().unwrap_or_else(|failed| panic!("{failed}"));
}

/// The PC's last work waits for a person after the restore, because each device has reported the other.
#[test]
fn what_the_family_took_away_stays_away_when_a_theft_is_disputed() {
    let deeds = [
        (Deed::Theft, 1, 0, "its removal waits: true"),
        (Deed::ThiefWorks, 3, 0, "reports the PC"),
        (Deed::ThiefWorks, 6, 0, "purges"),
        (Deed::Link, 11, 0, "to Lake in the cloud"),
        (Deed::Edit, 9, 1, "remove_albums"),
    ];
    shares(2_920_619_964, &deeds[..4]);
    shares(2_920_619_964, &deeds);
}

/// The purge is still pending when the family undoes the move to the trash, and is lost with the PC.
#[test]
fn a_restored_pc_shows_no_visitor_a_photo_whose_purge_was_pending() {
    let deeds = [
        (Deed::Theft, 1, 0, "its removal waits: true"),
        (
            Deed::Import,
            2,
            0,
            "4 is imported into Lake, with --yes: true",
        ),
        (Deed::Purge, 0, 4, "purges picture 4"),
        (Deed::Undo, 0, 0, "undo"),
    ];
    shares(1_135_509_616, &deeds);
}

#[test]
fn nothing_opens_on_a_pc_that_is_restored_from_an_older_disk() {
    use Deed::{FillDrawer, Import, RestoreFromDrawer};
    let deeds = [RestoreFromDrawer, FillDrawer, Import, RestoreFromDrawer];
    plays(FIRST_SHARING_SEED + 1, deeds.into_iter().map(Kind::Sharing));
}

#[test]
fn a_thief_destroys_nothing_and_gains_no_access() {
    use Deed::{FinishRemoval, Import, Theft, ThiefWorks};
    let deeds = [
        (Import, 6, 0, "4 is imported into Lake, with --yes: false"),
        (Theft, 1, 0, "its removal waits: true"),
        (ThiefWorks, 6, 1, "purges"),
        (ThiefWorks, 2, 0, "writes a caption"),
        (ThiefWorks, 1, 2, "shares,"),
        (ThiefWorks, 0, 4, "shares all that waits"),
        (ThiefWorks, 4, 1, "shows"),
        (ThiefWorks, 12, 0, "makes a token"),
        (ThiefWorks, 9, 0, "makes a link"),
        (ThiefWorks, 3, 0, "reports the PC"),
        (FinishRemoval, 0, 0, "NAS"),
        (ThiefWorks, 1, 3, "shares,"),
    ];
    shares(48, &deeds);
    // The first refused edit holds up all later ones, so this one also has to come first once.
    shares(48, &[deeds[0], deeds[1], deeds[5], deeds[10]]);
}

#[test]
fn an_erased_backup_is_never_green() {
    let erased = Mishap::Erased;
    plays(0, [Kind::Mishap(erased), Kind::AfterRestore(erased)]);
    plays(1, [Kind::Mishap(erased)]);
}

/// The loss is noticed by the backup's test, by a running device, and at a start.
#[test]
fn a_new_disk_after_a_restore_gets_and_keeps_the_earlier_history() {
    let losses = [Kind::Mishap(Mishap::FirstBranchLost); 3];
    let new_disk = Kind::AfterRestore(Mishap::NewDisk);
    plays(0, [new_disk].into_iter().chain(losses));
}

/// With an odd number for the photo, the restored PC makes no change before the files are lost.
#[test]
fn a_restored_pc_stores_the_work_of_another_branch_whose_files_are_lost() {
    let lost = Kind::AfterRestore(Mishap::FirstBranchLost);
    let history = History::with_steps(2_958_929_445, &[(Kind::SparePc, 1, 1), (lost, 2, 1)]);
    history.play().unwrap_or_else(|failed| panic!("{failed}"));
}

#[test]
fn lost_files_of_the_ledger_are_written_again() {
    let lost = Mishap::LedgerFilesLost;
    let (before, after) = (Kind::Mishap(lost), Kind::AfterRestore(lost));
    plays(1, [before, after, after, before]);
}
