//! Nothing is ever lost: small households, in which anything may happen, seed after
//! seed.
//!
//! After every step three sentences are checked: each original that was imported can be produced with
//! the right hash from somewhere; each acknowledged edit is in the history of every device that is up to
//! date; and whatever is reported as backed up or safe survives the loss of any one device, and comes back
//! in a real restore. Each import must also account for all its files (`ways`), only people remove photos (`removals`),
//! and searches agree with the catalogue (`searches`). A seed that fails is told with its steps, and so is the shortest
//! history found that still fails.
//!
//! A green status and a passed test of the backup are checked with a real restore, whatever has happened to the
//! backup's disk (`backups`).
//!
//! Histories of a second sort are about a family's folders and disks, and have promises of their own (`folders`).
//! Those of a third sort are about who gets to see what, and about a theft (`sharing`).

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod backups;
mod bad_input;
mod branches;
mod coverage;
mod devices;
mod folders;
mod history;
mod in_place;
mod losses;
mod photos;
mod promises;
mod removals;
mod safety;
mod saved_over;
mod searches;
mod sharing;
mod step;
mod tidy_up;
mod upkeep;
mod versions;
mod ways;
mod world;

use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use harness::failures::Failures;
use harness::house;
use harness::prng::Prng;

use crate::history::{Failed, History, number_from};
use crate::step::{
    Deed, Event, FIRST_FOLDER_SEED, FIRST_SHARING_SEED, Fate, Kind, Mishap, Way, Work,
};

harness::link_kinfolio!();

/// Steps of a history in `make test`, and in `make soak`.
const STEPS: usize = 40;

fn lives(seed: u64) {
    if let Err(failed) = History::of(seed, STEPS).play() {
        eprintln!("{failed}");
        panic!("{}", failed.shortened());
    }
}

/// Damaged originals are imported again.
#[test]
fn two_devices_lose_nothing() {
    lives(19);
}

/// One device purges what another one rescues, and imports are killed.
#[test]
fn devices_that_disagree_lose_nothing() {
    lives(46);
}

/// Three devices, which damage and import a good deal.
#[test]
fn three_devices_lose_nothing() {
    lives(29);
}

/// The same with real programs, which a kill can end in the middle of a write.
#[test]
fn system_devices_that_are_killed_lose_nothing() {
    lives(46);
}

/// Two devices take turns and lose one; a new one joins, and then all are lost.
#[test]
fn devices_that_take_turns_lose_nothing() {
    use Kind::{Burn, Gone, Import, Join, Late, Settle, Turns};
    let kinds = [
        Turns, Late, Join, Settle, Turns, Import, Burn, Import, Join, Settle, Gone,
    ];
    if let Err(failed) = History::with_kinds(1, &kinds).play() {
        panic!("{failed}");
    }
}

/// The backup's first file is deleted, and a restored PC that knows only its first half meets the gap.
#[test]
fn a_lost_file_of_the_ledger_comes_back_whole() {
    let mut history = History::of(91_848_703, STEPS);
    history.keep(&[20, 25, 26, 27, 36, 37, 38]);
    let story = history.play().unwrap_or_else(|failed| panic!("{failed}"));
    let deleted = format!("ledger/{:020} in the backup is deleted", 0);
    assert!(
        story.contains("a spare PC") && story.contains(&deleted),
        "{story}"
    );
}

#[test]
fn an_undo_by_name_leaves_a_later_change_alone() {
    let steps = [
        (Kind::Import, 0, 0),
        (Kind::Undo, 0, 1),
        (Kind::Settle, 0, 0),
    ];
    let story = History::with_steps(1, &steps).play();
    let story = story.unwrap_or_else(|failed| panic!("{failed}"));
    assert!(
        story.contains("takes back the change before that"),
        "{story}"
    );
}

#[test]
fn a_device_behind_a_firewall_loses_nothing() {
    use Kind::{Damage, Drop, Firewall, Import, Settle};
    let kinds = [
        Firewall, Import, Import, Import, Settle, Damage, Drop, Settle,
    ];
    if let Err(failed) = History::with_kinds(1, &kinds).play() {
        panic!("{failed}");
    }
}

/// Plays steps of these kinds, all of which must be possible. A story leaves out those that need a system test.
fn plays(seed: u64, kinds: impl IntoIterator<Item = Kind>) {
    let is_possible = |kind: &Kind| !kind.needs_system() || !house::is_story();
    let kinds: Vec<_> = kinds.into_iter().filter(is_possible).collect();
    let story = History::with_kinds(seed, &kinds)
        .play()
        .unwrap_or_else(|failed| panic!("{failed}"));
    assert_eq!(story.lines().count(), kinds.len(), "{story}");
}

#[test]
fn every_way_in_counts_its_files_and_outlasts_the_undo_of_another_import() {
    plays(1, Way::ALL.iter().copied().map(Kind::DeliverAndUndo));
}

#[test]
fn every_kind_of_unseen_work_keeps_a_whole_photo() {
    plays(
        0,
        [Kind::Observe]
            .into_iter()
            .chain(Work::ALL.iter().copied().map(Kind::Race)),
    );
}

#[test]
fn keeping_the_best_and_changing_the_backup_lose_nothing() {
    use Kind::{KeepBest, NewAddress, Recover, Redo, Rename, SecondDisk, Undo};
    plays(
        1,
        [
            KeepBest, Rename, Undo, Redo, Recover, SecondDisk, NewAddress,
        ],
    );
}

#[test]
fn searches_stay_right_when_commands_and_the_app_take_turns() {
    plays(0, [Kind::Restart; 8]);
}

#[test]
fn accepted_proposals_outlast_the_loss_of_all_devices() {
    plays(1, [Kind::TidyUp, Kind::Backup, Kind::Settle, Kind::Burn]);
}

#[test]
fn files_in_place_are_moved_changed_deleted_and_unplugged_without_a_loss() {
    let fates = Fate::ALL.iter().copied().map(Kind::InPlace);
    plays(1, fates.chain([Kind::Settle, Kind::Burn]));
}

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
fn files_that_two_devices_change_apart_stay_one_photo() {
    use Kind::{Backup, Burn, ChangedElsewhere, Settle};
    plays(1, [ChangedElsewhere, Backup, Settle, Burn]);
}

#[test]
fn pictures_that_were_backed_up_outlast_edits_rot_and_ransomware() {
    let savers = step::Saver::ALL.iter().map(|&saver| Kind::SavedOver(saver));
    plays(1, savers.chain([Kind::Settle, Kind::Burn]));
}

#[test]
fn all_versions_of_a_file_are_trashed_and_purged_together() {
    use Kind::{ChangedElsewhere, Purge, Settle, Trash};
    plays(1, [ChangedElsewhere, Trash, Settle, Purge, Settle]);
}

#[test]
fn versions_that_no_device_keeps_come_from_the_backup() {
    use Kind::{Backup, Burn, ChangedElsewhere, Drop, NewAddress, Settle};
    plays(
        1,
        [
            ChangedElsewhere,
            Backup,
            Drop,
            Drop,
            Settle,
            NewAddress,
            Burn,
        ],
    );
}

#[test]
fn devices_that_recover_in_turn_lose_nothing() {
    plays(1, [Kind::Recover; 4]);
}

#[test]
fn a_new_recovery_key_alone_brings_everything_back() {
    use Kind::{Backup, Burn, Import, NewKey, Settle};
    plays(1, [Import, Backup, Settle, NewKey, Import, Settle, Burn]);
}

#[test]
fn other_histories_in_the_backup_lose_nothing() {
    use Kind::{Burn, Image, SparePc, SystemBackup};
    plays(0, [Image, SparePc, SystemBackup, Burn]);
}

#[test]
fn two_devices_and_a_spare_pc_lose_nothing() {
    plays(1, [Kind::SparePc, Kind::Turns, Kind::Burn]);
}

#[test]
fn one_bad_file_of_the_backup_loses_nothing() {
    plays(0, [Kind::BadFile; 5]);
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

#[test]
fn system_steps_with_a_mount_a_model_or_a_server_lose_nothing() {
    let kinds = [
        Kind::Observe,
        Kind::DeliverAndUndo(Way::ImmichServer),
        Kind::Race(Work::Face),
        Kind::InPlace(Fate::Unplugged),
    ];
    plays(0, kinds);
}

/// Plays one seed, of which `KINFOLIO_STEPS` may name the only steps to take.
#[test]
#[ignore = "replays a seed that failed"]
fn replay() {
    let mut history = History::of(number_from("KINFOLIO_SEED").expect("a seed"), STEPS);
    if let Ok(steps) = std::env::var("KINFOLIO_STEPS") {
        let steps: Vec<usize> = steps.split(',').map(|one| one.parse().unwrap()).collect();
        history.keep(&steps);
    }
    match history.play() {
        Ok(story) => println!("{story}\nNothing was lost."),
        Err(failed) => panic!("{failed}"),
    }
}

#[test]
#[ignore = "replays a seed that failed with real programs"]
fn system_replay() {
    replay();
}

#[test]
#[ignore = "takes as long as it is told to"]
fn soak() {
    explore();
}

#[test]
#[ignore = "takes as long as it is told to"]
fn system_soak() {
    explore();
}

/// Seed after seed, one on each core, for `KINFOLIO_SECONDS_MAX`. It goes on after a failure, and in the end lists
/// each kind of failure with its shortest history.
fn explore() {
    let seconds = number_from("KINFOLIO_SECONDS_MAX").unwrap_or(600);
    let begun = Instant::now();
    let prng = Mutex::new(Prng::seeded());
    let failures = Mutex::new(Failures::default());
    let histories = AtomicU64::new(0);
    // The first seed of each sort of history. Only the first sort works without the clock of a story.
    let sorts: &[u64] = match std::env::var("KINFOLIO_ONLY").as_deref() {
        _ if !house::is_story() => &[0],
        Ok("folders") => &[FIRST_FOLDER_SEED],
        Ok("sharing") => &[FIRST_SHARING_SEED],
        _ => &[0, FIRST_FOLDER_SEED, FIRST_SHARING_SEED],
    };
    let play = || {
        while begun.elapsed() < Duration::from_secs(seconds) {
            let drawn = prng
                .lock()
                .unwrap()
                .below(sorts.len() as u64 * FIRST_FOLDER_SEED);
            let seed = sorts[usize::try_from(drawn / FIRST_FOLDER_SEED).unwrap()]
                + drawn % FIRST_FOLDER_SEED;
            if let Err(failed) = History::of(seed, STEPS).play() {
                failures.lock().unwrap().add(&failed.fault.clone(), failed);
            }
            histories.fetch_add(1, Ordering::Relaxed);
        }
    };
    let cores = thread::available_parallelism().map_or(1, usize::from);
    // A thread's name decides whether it runs real programs.
    let name = thread::current().name().unwrap().to_owned();
    thread::scope(|scope| {
        for _ in 0..cores {
            let thread = thread::Builder::new().name(name.clone());
            thread.spawn_scoped(scope, play).unwrap();
        }
    });
    let histories = histories.into_inner();
    let per_minute = (histories * STEPS as u64 * 60) / begun.elapsed().as_secs().max(1);
    eprintln!("{histories} histories were played, at {per_minute} steps a minute");
    let failures = failures.into_inner().unwrap();
    failures.map(Failed::shortened).expect_none();
}
