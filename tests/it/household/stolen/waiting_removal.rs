//! The time between the report of a theft and the removal, which needs a majority. The stolen laptop gets nothing new
//! in that time, and cannot delete photos.

use std::path::PathBuf;

use harness::house::{self, seconds};
use harness::three::Three;
use serde_json::{Value, json};

use super::{
    STOLEN, THEFT, accepts, add, backed_up, import, key, restores, shows, start_backup, token,
    try_restore,
};

/// Only the first device runs. The other two have committed a photo without it.
fn three_with_an_unseen_photo() -> Three {
    let mut three = Three::found();
    three.kill(0);
    import(&three.homes[1], 1);
    three.homes[2].finds("-is:pending", 1);
    three.kill(1);
    three.kill(2);
    three.start(0);
    three
}

#[test]
fn the_removal_waits_for_a_device_that_has_the_last_photo_of_a_broken_one() {
    let mut three = three_with_an_unseen_photo();
    let removed = three.homes[0].json(["devices", "remove", "Laptop", "--gone", "--yes"]);
    assert_eq!(removed["state"], "pending");
    three.start(2);
    house::settle();
    let ledger = three.homes[0].ask_node("/api/v1/ledger");
    assert_eq!(
        ledger["members"].as_array().unwrap().len(),
        2,
        "the laptop is removed"
    );
    three.homes[0].finds("", 1);
}

#[test]
fn the_removal_waits_for_a_device_that_has_the_last_photo_of_the_stolen_one() {
    let mut three = three_with_an_unseen_photo();
    assert!(
        three.homes[0]
            .run(STOLEN)
            .exited(3)
            .stdout
            .contains("NOT removed")
    );
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    three.homes[0].finds("", 1);
}

#[test]
fn a_stolen_laptop_gets_nothing_new_while_its_removal_waits() {
    for is_on_at_the_report in [false, true] {
        let mut three = Three::found();
        three.kill(2);
        if !is_on_at_the_report {
            three.kill(1);
        }
        house::advance(seconds(30));
        assert_ne!(three.homes[0].run(STOLEN).code, Some(0));
        if !is_on_at_the_report {
            three.start(1);
        }
        import(&three.homes[0], 1);
        house::advance(seconds(30));
        assert_eq!(three.found_by(1, ""), 0);

        three.kill(0);
        three.start(0);
        house::advance(seconds(30));
        assert_eq!(three.found_by(1, ""), 0, "the report outlasts a restart");

        three.kill(1);
        three.start(2);
        shows(&three.homes[0], THEFT, "removing", false);
        three.homes[2].finds("", 1);
    }
}

/// The laptop is reported as stolen while the NAS is off, and then purges one of two photos. It can reach the backup.
fn three_with_a_purge_by_the_thief(recovers: bool) -> (Three, PathBuf) {
    let mut three = Three::found();
    let backup = start_backup(&three.homes[0], "backup", "yes");
    add(&three.homes[0], 1);
    add(&three.homes[0], 2);
    house::settle();
    three.kill(1);
    three.kill(2);
    house::advance(seconds(30));
    let said = three.homes[0].run(STOLEN).exited(3).stdout;
    assert!(said.contains("replace its credentials now"), "{said}");

    three.start(1);
    let laptop = &three.homes[1];
    if recovers {
        laptop.run(["devices", "recover", "--yes"]).succeeded();
    }
    let found = laptop.json(["search", ""]);
    let photo = found["photos"][0]["id"].as_str().unwrap();
    laptop.json(["edit", photo, "--trash", "on"]);
    laptop.json(["purge", photo, "--yes"]);
    house::advance(seconds(120));
    (three, backup)
}

#[test]
fn a_purge_by_a_stolen_laptop_deletes_nothing_after_the_report() {
    let (mut three, backup) = three_with_a_purge_by_the_thief(false);
    three.kill(1);
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    house::advance(seconds(120));
    for home in [&three.homes[0], &three.homes[2]] {
        home.finds("is:trashed", 1);
        assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    }
    backed_up(&three.homes[0], 2);
    restores(&backup, &key(&three.homes[0]), 1).finds("is:trashed", 1);
}

#[test]
fn work_by_a_stolen_laptop_does_not_bring_back_a_purged_photo() {
    let mut three = Three::found();
    start_backup(&three.homes[0], "backup", "yes");
    add(&three.homes[0], 1);
    house::settle();
    let found = three.homes[0].json(["search", ""]);
    let photo = found["photos"][0]["id"].as_str().unwrap();
    three.kill(1);
    three.kill(2);
    house::advance(seconds(30));
    let _ = three.homes[0].run(STOLEN).exited(3);
    three.homes[0].json(["edit", photo, "--trash", "on"]);
    three.homes[0].json(["purge", photo, "--yes"]);

    three.kill(0);
    three.start(1);
    three.homes[1].json(["edit", photo, "--add-album", "Lake"]);
    house::advance(seconds(30));
    three.kill(1);
    three.start(0);
    house::advance(seconds(120));
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    house::advance(seconds(120));
    three.homes[0].finds("", 0);
    three.homes[0].finds("is:trashed", 0);
}

#[test]
fn a_stolen_laptop_that_recovers_the_household_cannot_delete_originals_here() {
    let (three, _) = three_with_a_purge_by_the_thief(true);
    three.homes[0].finds("is:trashed", 1);
    assert_eq!(three.homes[0].json(["verify", "--deep"])["ok"], true);
}

#[test]
fn a_theft_whose_removal_waits_is_in_the_status_and_outlasts_a_restore() {
    let (three, backup) = three_with_a_purge_by_the_thief(false);
    let status = three.homes[0].run(["status"]).stdout;
    assert!(
        status.contains("Laptop is reported as stolen, and its removal waits"),
        "{status}"
    );
    let key = key(&three.homes[0]);
    let Three { homes, nodes } = three;
    drop(nodes);
    let (new, restored) = try_restore(&backup, &key);
    assert!(matches!(restored.code, Some(0 | 3)), "{restored:?}");
    let _node = new.serve();
    add(&new, 3);
    new.finds("is:trashed", 1);
    assert_eq!(new.json(["verify", "--deep"])["ok"], true);
    let theft = new.ask_node(THEFT);
    assert_eq!(
        (&theft["device"], &theft["needs_key"]),
        (&json!("Laptop"), &json!(true))
    );
    drop(homes);
}

#[test]
fn a_photo_that_the_family_has_hidden_stays_hidden_in_a_restore_although_the_thief_reports_the_pc()
{
    let (three, backup) = three_with_a_purge_by_the_thief(false);
    three.homes[1].run(["devices", "remove", "Here", "--stolen", "--yes"]);
    house::advance(seconds(120));
    let found = three.homes[0].json(["search", ""]);
    let photo = found["photos"][0]["id"].as_str().unwrap();
    // A reported device may not unhide, so a restore lets this and all later work of the PC wait.
    for state in ["on", "off", "on"] {
        three.homes[0].json(["edit", photo, "--hide", state]);
    }
    house::advance(seconds(120));

    let key = key(&three.homes[0]);
    let Three { homes, nodes } = three;
    drop(nodes);
    let (new, restored) = try_restore(&backup, &key);
    assert!(matches!(restored.code, Some(0 | 3)), "{restored:?}");
    new.finds("is:hidden", 1);
    drop(homes);
}

#[test]
fn the_family_removes_a_laptop_that_reports_its_pc_as_stolen() {
    let (mut three, _) = three_with_a_purge_by_the_thief(false);
    three.homes[1].run(["devices", "remove", "Here", "--stolen", "--yes"]);
    house::advance(seconds(120));
    three.kill(1);
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    house::advance(seconds(120));
    let ours = token(&three.homes[0], "Script", three.node(2));
    assert!(accepts(three.node(0), &ours));
    let members = three.ledger(2)["members"].clone();
    let members = members.as_array().unwrap();
    let is_trusted = |one: &Value| one["name"] != "Laptop" && one["reported"].is_null();
    assert!(
        members.len() == 2 && members.iter().all(is_trusted),
        "{members:?}"
    );
}
