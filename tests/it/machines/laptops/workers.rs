//! What each background worker does on the battery and on a metered network.

use std::collections::BTreeSet;
use std::fs;

use harness::cloud_store::{Provider, Store};
use harness::house::{self, days, minutes};
use harness::tools::project;

use super::{AT_HOME, ON_BATTERY, ON_HOTSPOT};
use crate::backup::clouds::backed_up;

/// Each kind of work, whether its workers ask the power policy themselves, and those workers.
const WORKERS: [(&str, bool, &str); 6] = [
    (
        "Optional",
        false,
        "Converting Pass RenewingPreviews Rereading",
    ),
    ("Optional", true, "Analysing"),
    (
        "InternetTransfer",
        true,
        "Downloading Moving Rehearsing Storing",
    ),
    ("Transfer", false, "UpdatingFolders WritingFolders"),
    ("Transfer", true, "Downloads KeptOriginals"),
    (
        "Essential",
        false,
        "Carrying CatalogFollower Checking Counting DeviceEvents DrawingLeftovers \
        Expiring Fetching FindingGaps FinishingRemovals FromDevices Hashing IndexFollower Joining \
        KeepingCopies Ledger LocatingFolders Measuring Migrating NewBlocks Purging ReadingContents \
        RecordingBackupChoice Regrouping ComparingLinks NarrowingShows RemovingLinkFiles Repairing \
        RecordingFiles RepeatingPurges Scanning SettingsFollower Voting Watching WatchingDamage",
    ),
];

fn listed() -> impl Iterator<Item = (String, String, bool)> {
    WORKERS.into_iter().flat_map(|(work, asks_itself, names)| {
        names
            .split_whitespace()
            .map(move |name| (name.to_owned(), work.to_owned(), asks_itself))
    })
}

/// The compiler demands a kind of work from each worker. This test demands that somebody has thought about it.
#[test]
fn every_worker_is_listed_with_the_work_that_it_declares() {
    let mut declared = BTreeSet::new();
    for file in walkdir::WalkDir::new(project("src-tauri/crates"))
        .into_iter()
        .flatten()
    {
        if file.path().extension().is_none_or(|ending| ending != "rs")
            || file.file_name() == "tests.rs"
        {
            continue;
        }
        for implementation in fs::read_to_string(file.path())
            .unwrap()
            .split("\nimpl Worker")
            .skip(1)
        {
            let constants = implementation.split(" fn round(").next().unwrap();
            let word_after = |text: &str| {
                let rest = constants.split_once(text).map_or("", |(_, rest)| rest);
                String::from_iter(rest.chars().take_while(char::is_ascii_alphanumeric))
            };
            declared.insert((
                word_after(" for "),
                word_after("Work::"),
                word_after("ASKS_POWER_ITSELF: bool = ") == "true",
            ));
        }
    }
    assert_eq!(declared, listed().collect());
}

#[test]
fn only_optional_workers_stand_still_on_the_battery_and_none_on_a_metered_network() {
    for conditions in [ON_BATTERY, ON_HOTSPOT] {
        let store = Store::start(Provider::Amazon);
        let (_home, node, _) = backed_up(&store, "yes");
        house::advance(minutes(2));
        let rounds = |name: &str| {
            node.client()
                .metric(&format!(r#"worker_pauses_total{{worker="{name}"}}"#))
        };
        // Waking makes every worker look again, unless it has finished for good.
        let workers_that_run = || {
            house::settle();
            let before = Vec::from_iter(listed().map(|(name, ..)| rounds(&name)));
            house::close_lids(days(1));
            house::advance(minutes(1));
            let running = listed()
                .zip(before)
                .filter(|((name, ..), before)| rounds(name) != *before);
            BTreeSet::from_iter(running.map(|(worker, _)| worker))
        };
        let at_home = workers_that_run();
        let is_optional =
            |(_, work, asks_itself): &(String, String, bool)| work == "Optional" && !asks_itself;
        assert!(
            at_home.len() > 35 && at_home.iter().filter(|one| is_optional(one)).count() >= 3,
            "{at_home:?}"
        );

        node.machine().set_conditions(conditions);
        let mut expected = at_home.clone();
        expected.retain(|worker| !(conditions.on_battery && is_optional(worker)));
        assert_eq!(workers_that_run(), expected, "{conditions:?}");
        node.machine().set_conditions(AT_HOME);
        assert_eq!(workers_that_run(), at_home);
    }
}
