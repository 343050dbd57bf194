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
mod simulated;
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
use crate::step::{FIRST_FOLDER_SEED, FIRST_SHARING_SEED, Fate, Kind, Way, Work};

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
