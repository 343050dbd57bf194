//! The laptop is off and the backup disk is in a drawer, while a phone goes on sending photos.

use std::fs;
use std::time::Duration;

use harness::disk::other_disk;
use harness::house;
use harness::http::Client;
use harness::library::Household;
use harness::scenes::{Outcome, shot};
use serde_json::{Value, json};

use crate::library::adjustments::upload;
use crate::phones::connect;

const DAY: Duration = Duration::from_secs(86_400);

fn photo(scene: u64) -> Vec<u8> {
    shot(scene, 0, Outcome::Good, "2019:07:12 10:20:30")
}

#[test]
fn the_status_warns_only_after_new_photos_have_waited_for_days() {
    let [(home, node), (_laptop, laptop_node)] = Household::two();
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
    upload(&node.client(), "1.jpg", &photo(1));
    house::advance(Duration::from_secs(600));
    let assert_status = |tone: &str, line: &str| {
        assert_eq!(
            home.ask_node("/api/v1/ledger")["summary"]["tone"],
            tone,
            "{line}"
        );
        let printed = home.run(["status"]).succeeded().stdout;
        assert!(
            printed.contains(&format!("status     {line}\n")),
            "{printed}"
        );
    };
    assert_status("good", "All photos are safe and backed up");

    house::switch_off(laptop_node);
    fs::rename(&backup, &drawer).unwrap();
    house::advance(10 * DAY);
    assert_status(
        "good",
        "All photos are safe · The backup disk has all photos and is not connected",
    );

    upload(&node.client(), "2.jpg", &photo(2));
    house::advance(2 * DAY);
    assert_status("waiting", "1 photo is only on this PC");
    house::switch_off(node);
    let _node = home.serve();
    house::settle();
    assert_status("waiting", "1 photo is only on this PC");
    house::advance(3 * DAY);
    assert_status("warning", "1 photo is only on this PC");

    fs::rename(&drawer, &backup).unwrap();
    house::advance(Duration::from_secs(600));
    assert_status("good", "All photos are safe and backed up");
}

#[test]
fn a_photo_has_its_sender_and_its_day_although_the_laptop_is_off() {
    let [(home, node), (_laptop, laptop_node)] = Household::two();
    let phone = Client::new(node.api(), Some(&connect(&home, "Dad’s phone")));
    house::switch_off(laptop_node);
    upload(&node.client(), "own.jpg", &photo(1));
    house::advance(9 * DAY);
    for scene in [2, 3] {
        let path = format!("/dav/Inbox/{scene}.jpg");
        let _ = phone.ask("PUT", &path, &[], &photo(scene)).is(201);
    }
    house::settle();

    let senders = home.ask_node("/api/v1/senders")["senders"]
        .as_array()
        .unwrap()
        .clone();
    let of_kind = |kind: &str| senders.iter().find(|one| one["kind"] == kind).unwrap();
    let counts = |sender: &Value| json!([sender["total"], sender["latest"]]);
    assert_eq!(of_kind("phone")["name"], "Dad’s phone");
    assert_eq!(
        [counts(of_kind("phone")), counts(of_kind("this_device"))],
        [json!([2, 2]), json!([1, 0])]
    );
    let recent = home.ask_node("/api/v1/recently-added");
    assert_eq!(recent["batches"][0]["sender"], of_kind("phone")["id"]);
    assert_eq!(
        [
            &recent["batches"][0]["count"],
            &recent["batches"][1]["count"]
        ],
        [2, 1]
    );
    for query in ["added this week", "Dad's phone", "sender:dad"] {
        home.finds(query, 2);
    }
    // A stored search with these words keeps its meaning.
    home.finds("match:words added this week", 0);
}
