//! A laptop runs on its battery, joins a phone's hotspot, and sleeps.

mod doctor;
mod system;
mod workers;

use std::fs;

use harness::cloud_store::{Provider, Store};
use harness::disk::other_disk;
use harness::house::{self, days, hours, minutes, seconds};
use harness::library::{Household, Node};
use harness::prng::Prng;
use kinfolio_environment::power::Conditions;
use serde_json::{Value, json};

use crate::backup::clouds::{backed_up, import, ledger};

const AT_HOME: Conditions = Conditions {
    on_battery: false,
    metered: false,
};
const ON_BATTERY: Conditions = Conditions {
    on_battery: true,
    ..AT_HOME
};
const ON_HOTSPOT: Conditions = Conditions {
    metered: true,
    ..AT_HOME
};

fn status(home: &Household) -> String {
    home.run(["status"]).succeeded().stdout
}

fn continue_anyway(node: &Node, despite: &Value) {
    let _ = node
        .client()
        .send("POST", "/api/v1/power/continue", despite)
        .is(200);
}

/// Imports a file that takes minutes to reach the other PC.
fn begin_slow_transfer(home: &Household) {
    home.run(["transfers", "--upload-limit", "0.2"]).succeeded();
    let mut prng = Prng::new(1);
    let file = home.folder("large.bin");
    fs::write(
        &file,
        Vec::from_iter((0..12_000_000).map(|_| prng.below(256) as u8)),
    )
    .unwrap();
    home.json(["import".as_ref(), file.as_os_str()]);
}

fn finish_transfer(home: &Household) {
    home.run(["transfers", "--upload-limit", "none"])
        .succeeded();
}

#[test]
fn a_long_transfer_keeps_both_pcs_awake_but_only_on_mains_power() {
    let [(desktop, sender), (laptop, receiver)] = Household::two();
    let are_awake = || [&sender, &receiver].map(|node| node.machine().is_kept_awake());
    import(&desktop, "photos", 2);
    house::advance(seconds(20));
    assert_eq!(are_awake(), [false, false]);

    begin_slow_transfer(&desktop);
    house::pass(seconds(15));
    assert_eq!(are_awake(), [true, true]);
    assert!(status(&laptop).contains("This PC stays awake while it copies photos"));

    receiver.machine().set_conditions(ON_BATTERY);
    house::pass(seconds(1));
    assert_eq!(are_awake(), [true, false]);
    receiver.machine().set_conditions(AT_HOME);
    house::pass(seconds(10));
    assert_eq!(are_awake(), [true, true]);

    finish_transfer(&desktop);
    house::advance(seconds(20));
    assert_eq!(are_awake(), [false, false]);
    assert!(!status(&laptop).contains("stays awake"));
}

#[test]
fn a_first_backup_keeps_the_pc_awake_and_goes_on_if_the_system_refuses() {
    for is_refused in [false, true] {
        let store = Store::start(Provider::Amazon);
        let (home, node, _) = backed_up(&store, "yes");
        if is_refused {
            node.machine().refuse_to_stay_awake("access denied");
        }
        begin_slow_transfer(&home);
        house::pass(seconds(15));
        assert_eq!(node.machine().is_kept_awake(), !is_refused);
        let said = status(&home);
        assert_eq!(said.contains("stays awake"), !is_refused, "{said}");
        assert_eq!(
            said.contains("copying pauses if it sleeps: access denied"),
            is_refused,
            "{said}"
        );

        finish_transfer(&home);
        house::advance(minutes(2));
        assert_eq!(ledger(&node)["bucket"]["waiting"], 0);
        assert!(!node.machine().is_kept_awake());
        assert_eq!(ledger(&node)["power"]["awake_refused"], Value::Null);
    }
}

#[test]
fn on_a_hotspot_photos_wait_for_the_cloud_until_somebody_says_to_continue_and_edits_do_not() {
    let store = Store::start(Provider::Amazon);
    let (home, node, photos) = backed_up(&store, "yes");
    let waiting = || ledger(&node)["bucket"]["waiting"].clone();
    node.machine().set_conditions(ON_HOTSPOT);
    import(&home, "more", 3);
    home.json(["edit", &photos[0], "--add-tag", "holiday"]);
    house::advance(minutes(5));
    let waits = ledger(&node);
    assert_eq!(
        (waiting(), &waits["bucket"]["blocks_behind"]),
        (json!(1), &json!(0))
    );
    assert_eq!(waits["summary"]["advice"]["id"], "metered");
    assert_eq!(waits["summary"]["tone"], "waiting");
    assert!(status(&home).contains("uploads to a cloud and downloads of models wait"));
    assert!(
        status(&home).contains("1 photo is only on this PC · The backup waits for another network")
    );
    // Agreeing to work on the battery spends no mobile data.
    home.run(["transfers", "--continue-anyway", "battery"])
        .succeeded();
    house::advance(days(5));
    assert_eq!(ledger(&node)["summary"]["tone"], "warning");

    continue_anyway(&node, &json!({ "metered": true }));
    house::advance(seconds(20));
    assert_eq!(waiting(), 0);

    // The choice was for that one hotspot.
    for conditions in [AT_HOME, ON_HOTSPOT] {
        node.machine().set_conditions(conditions);
        house::settle();
    }
    import(&home, "still more", 4);
    house::advance(minutes(5));
    assert_eq!(waiting(), 1);
    continue_anyway(&node, &json!({ "metered": true }));
    house::advance(seconds(20));
    house::close_lids(hours(8));
    house::settle();
    import(&home, "after the night", 5);
    house::advance(minutes(5));
    assert_eq!(waiting(), 1);
    node.machine().set_conditions(AT_HOME);
    house::advance(seconds(20));
    assert_eq!(waiting(), 0);
}

#[test]
fn an_upload_stops_when_the_laptop_moves_to_a_hotspot() {
    let store = Store::start(Provider::Amazon);
    let (home, node, _) = backed_up(&store, "yes");
    begin_slow_transfer(&home);
    house::pass(seconds(15));
    node.machine().set_conditions(ON_HOTSPOT);
    house::pass(seconds(1));
    finish_transfer(&home);
    house::advance(minutes(5));
    let backup = &ledger(&node)["bucket"];
    assert_eq!(
        (&backup["waiting"], &backup["failed"], &backup["trouble"]),
        (&json!(1), &json!(0), &Value::Null)
    );
    node.machine().set_conditions(AT_HOME);
    house::advance(seconds(20));
    assert_eq!(ledger(&node)["bucket"]["waiting"], 0);
}

#[test]
fn a_backup_disk_and_the_other_pc_get_photos_on_the_battery_and_on_a_hotspot() {
    let [(home, node), (other, _other_node)] = Household::two();
    node.machine().set_conditions(Conditions {
        on_battery: true,
        metered: true,
    });
    let disk = other_disk();
    home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &disk.path().to_string_lossy(),
    ]);
    let photos = import(&home, "photos", 2);
    house::advance(seconds(20));
    assert_eq!(ledger(&node)["bucket"]["originals"], 2);
    assert!(photos.iter().all(|id| other.blob(id).exists()));
}

#[test]
fn a_battery_that_is_never_charged_is_named_and_the_scrub_runs_when_somebody_asks() {
    let home = Household::found();
    import(&home, "photos", 2);
    let node = home.serve();
    node.machine().set_conditions(ON_BATTERY);
    house::advance(days(60));
    assert_eq!(ledger(&node)["scrub"]["checked"], 0);
    let said = status(&home);
    assert!(
        said.contains("the scrub wait for power: kinfolio transfers --continue-anyway"),
        "{said}"
    );

    home.run(["transfers", "--continue-anyway", "battery"])
        .succeeded();
    house::advance(minutes(1));
    assert_eq!(ledger(&node)["scrub"]["checked"], 2);
    assert!(!status(&home).contains("wait for power"));
}

#[test]
fn a_video_is_converted_in_advance_only_on_mains_power_but_always_when_somebody_opens_it() {
    let converted = |home: &Household| {
        let files = walkdir::WalkDir::new(home.root().join("thumbs/videos-2"))
            .into_iter()
            .flatten();
        files
            .filter(|file| {
                file.path()
                    .extension()
                    .is_some_and(|ending| ending == "mp4")
            })
            .count()
    };
    for is_opened in [false, true] {
        let home = Household::found();
        let (_, video) = crate::library::videos::with_video(&home, 1);
        let node = home.serve();
        node.machine().set_conditions(ON_BATTERY);
        house::advance(minutes(10));
        assert_eq!(converted(&home), 0);
        if is_opened {
            let _ = node.client().get(&video).is(200);
        } else if fs4::available_space(home.root()).unwrap() < 11 << 30 {
            return harness::skip::because(
                "videos are converted in advance only with 10 GB of free space",
            );
        } else {
            node.machine().set_conditions(AT_HOME);
        }
        house::advance(seconds(5));
        assert_eq!(converted(&home), 1);
    }
}

#[test]
fn after_waking_a_backup_disk_that_was_plugged_in_is_used_at_once() {
    let home = Household::found();
    let node = home.serve();
    let disk = other_disk();
    let [backup, drawer] = ["backup", "drawer"].map(|name| disk.path().join(name));
    fs::create_dir(&backup).unwrap();
    home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &backup.to_string_lossy(),
    ]);
    house::advance(seconds(20));
    fs::rename(&backup, &drawer).unwrap();
    import(&home, "photos", 2);
    house::advance(hours(1));
    assert_eq!(ledger(&node)["bucket"]["waiting"], 2);

    fs::rename(&drawer, &backup).unwrap();
    house::close_lids(hours(8));
    house::pass(std::time::Duration::from_millis(200));
    let stored = walkdir::WalkDir::new(backup.join("originals"))
        .into_iter()
        .flatten();
    assert_eq!(
        stored.filter(|entry| entry.file_type().is_file()).count(),
        2
    );
}

#[test]
fn after_waking_the_pcs_are_connected_again_within_a_second() {
    let [(home, node), (laptop, _laptop_node)] = Household::two();
    let photo = import(&home, "photos", 1).remove(0);
    house::settle();
    house::close_lids(hours(8));
    house::pass(seconds(1));
    let members = ledger(&node)["members"].clone();
    assert!(
        members
            .as_array()
            .unwrap()
            .iter()
            .all(|member| member["reachable"] == true),
        "{members}"
    );
    home.json(["edit", &photo, "--add-tag", "morning"]);
    laptop.finds("tag:morning", 1);
}

#[test]
fn the_files_that_the_finder_leaves_in_a_library_are_no_fault() {
    let home = Household::found();
    import(&home, "photos", 2);
    let entries = walkdir::WalkDir::new(home.root()).into_iter().flatten();
    for folder in Vec::from_iter(entries.filter(|entry| entry.file_type().is_dir())) {
        fs::write(folder.path().join(".DS_Store"), b"\0\0\0\x01Bud1").unwrap();
    }
    assert_eq!(home.json(["verify", "--deep"])["faults"], json!([]));
    home.finds("", 2);
}
