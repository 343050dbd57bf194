//! Several devices share the work and its results.

use std::fs;

use harness::house;
use harness::library::{Household, eventually};
use harness::three::Three;
use harness::vision::{copy_faces, install_models, job, wait_for_job};
use serde_json::json;

use super::{decide, face, groups, shows, summary};

fn people() -> u32 {
    harness::size(6, 12)
}

fn photos() -> u64 {
    u64::from(people()) * 10
}

/// Three devices that have begun with the pictures of some people.
fn at_work() -> Three {
    let three = Three::found();
    for (n, home) in three.homes.iter().enumerate() {
        install_models(home, &["faces"]);
        assert!(job(&three.client(n), "faces")["model"].is_string());
    }
    let folder = three.homes[0].folder("photos");
    (1..=people()).for_each(|person| copy_faces(&folder, person, 10));
    three.homes[0]
        .run(["import", folder.to_str().unwrap()])
        .succeeded();
    eventually("the third device works", || {
        (processed(&three, 2) >= harness::size(2, 10)).then_some(())
    });
    three
}

fn processed(three: &Three, n: usize) -> u64 {
    job(&three.client(n), "faces")["processed_here"]
        .as_u64()
        .unwrap()
}

#[track_caller]
fn have_equal_groups(three: &Three) {
    house::settle();
    let [first, second, third] = [0, 1, 2].map(|n| groups(&three.client(n)));
    assert!(first.len() >= people() as usize, "{first:?}");
    assert_eq!(first, second);
    assert_eq!(first, third);
}

fn findings(home: &Household) -> u64 {
    fs::metadata(home.root().join("recognised/findings")).map_or(0, |file| file.len())
}

#[test]
fn system_a_killed_device_returns_and_no_photo_is_analysed_twice() {
    let mut three = at_work();
    three.kill(2);
    three.start(2);
    for n in 0..3 {
        wait_for_job(&three.client(n), "faces", photos());
    }
    // A file also has the records that were replaced by others for the same photo.
    let stored = |home: &Household| {
        let bytes = fs::read(home.root().join("recognised/findings")).unwrap();
        let mut rest = &bytes[8..];
        let mut records = Vec::new();
        while let Some((length, _)) = rest.split_first_chunk() {
            records.push(
                rest.split_off(..8 + u32::from_le_bytes(*length) as usize)
                    .unwrap()
                    .to_vec(),
            );
        }
        records
    };
    let all: std::collections::BTreeSet<_> = three.homes.iter().flat_map(stored).collect();
    assert_eq!(all.len() as u64, photos());
    assert!((0..3).all(|n| processed(&three, n) > 0));
    have_equal_groups(&three);

    let naming = json!({ "action": "name", "groups": [face(&three.client(2), "p1n1")["group"]], "name": "Anna" });
    decide(&three.client(2), &naming);
    house::settle();
    for n in 0..3 {
        let shown = summary(&three.client(n));
        assert!(shown.starts_with("Anna:"), "{shown}");
    }

    three.kill(1);
    three.homes[0]
        .run(["recognition", "--faces", "off"])
        .succeeded();
    three.start(1);
    house::settle();
    for (n, home) in three.homes.iter().enumerate() {
        assert_eq!(findings(home), 8, "the embeddings are deleted");
        assert_eq!(groups(&three.client(n)).len(), 1);
    }
}

#[test]
fn system_the_others_finish_the_share_of_a_device_that_stays_away() {
    let mut three = at_work();
    three.kill(2);
    for n in 0..2 {
        wait_for_job(&three.client(n), "faces", photos());
    }
    assert!(processed(&three, 0) + processed(&three, 1) <= photos());
    three.start(2);
    wait_for_job(&three.client(2), "faces", photos());
    assert_eq!(processed(&three, 2), 0);
    have_equal_groups(&three);
}

#[test]
fn system_the_others_finish_the_share_of_a_device_that_goes_to_sleep() {
    let three = at_work();
    three.node(2).signal("STOP");
    for n in 0..2 {
        wait_for_job(&three.client(n), "faces", photos());
    }
    three.node(2).signal("CONT");
    wait_for_job(&three.client(2), "faces", photos());
    have_equal_groups(&three);
}

#[test]
fn system_a_laptop_waits_for_power_and_a_device_without_models_shows_its_results() {
    let home = Household::found();
    let node = home.serve();
    let laptop = home.joined("Laptop");
    let folder = home.folder("photos");
    let battery = laptop.folder("power/BAT0");
    fs::create_dir_all(&battery).unwrap();
    fs::write(battery.join("type"), "Battery\n").unwrap();
    fs::write(battery.join("status"), "Discharging\n").unwrap();
    install_models(&laptop, &["faces"]);
    let supplies = battery.parent().unwrap().display().to_string();
    let mobile = laptop.serve_with([("KINFOLIO_POWER_SUPPLY".to_owned(), supplies)]);
    copy_faces(&folder, 1, 5);
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    house::settle();
    assert_eq!(
        mobile.client().get("/api/v1/recognition").json()["waiting_for"],
        "battery"
    );
    let pauses = || {
        mobile
            .client()
            .metric(r#"worker_pauses_total{worker="Analysing"}"#)
    };
    let before = pauses();
    let _ = node
        .client()
        .send("POST", "/api/v1/tags", &json!({"name": "wakes the worker"}))
        .is(200);
    house::settle();
    assert!(pauses() > before, "the worker has had another turn");
    assert_eq!(job(&mobile.client(), "faces")["done"], 0);

    fs::write(battery.join("status"), "Charging\n").unwrap();
    wait_for_job(&node.client(), "faces", 5);
    assert_eq!(job(&node.client(), "faces")["problem"]["code"], "no_model");
    shows(&node.client(), "-:5");

    // A purged photo leaves no face behind.
    let before = findings(&laptop);
    let ids = [face(&node.client(), "p1n1")["photo"].clone()];
    let _ = node
        .client()
        .send(
            "POST",
            "/api/v1/edits",
            &json!({ "ids": ids, "change": { "trash": true } }),
        )
        .is(200);
    let _ = node
        .client()
        .send(
            "POST",
            "/api/v1/purge",
            &json!({ "ids": ids, "last_copies": ids }),
        )
        .is(200);
    house::settle();
    assert!(findings(&laptop) < before && findings(&home) < before);
}
