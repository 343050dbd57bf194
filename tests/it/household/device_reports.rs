//! What each device tells of itself and of the others, and the recovery key, told at the machine only.

use std::fs;

use harness::house;
use harness::http::Client;
use harness::library::Household;
use serde_json::{Value, json};

/// What this node knows of the device of that name.
fn member(client: &Client, name: &str) -> Value {
    let ledger = client.get("/api/v1/ledger").is(200).json();
    let members = ledger["members"].as_array().unwrap().iter();
    let mut called = members.filter(|one| one["name"] == name);
    called.next().cloned().unwrap_or(Value::Null)
}

#[test]
fn originals_held_by_only_one_device_are_counted() {
    let [(home, node), (_other, other)] = Household::two();
    let client = node.client();
    let there = member(&client, "Laptop")["id"].clone();
    let path = format!("/api/v1/devices/{}", there.as_str().unwrap());
    let keep = |placement: &str| {
        let change = json!({ "placement": placement });
        assert_eq!(client.send("PATCH", &path, &change).status, 200);
    };
    let sole = |count: u64| {
        house::settle();
        for client in [node.client(), other.client()] {
            let here = member(&client, "Here");
            assert_eq!([&here["originals"], &here["sole_originals"]], [3, count]);
        }
    };
    keep("on-demand");
    let folder = home.sample("photos", 3);
    home.json(["import".as_ref(), folder.as_os_str()]);
    sole(3);
    keep("all");
    sole(0);
}

#[test]
fn pending_edits_held_originals_and_free_space_are_reported_to_all_devices() {
    let first = Household::found();
    let one = first.serve();
    let second = first.joined("Laptop");
    let two = second.serve();
    let third = first.joined("Attic");
    let three = third.serve();
    let folder = first.sample("photos", 3);
    first.json(["import".as_ref(), folder.as_os_str()]);
    house::settle();
    for client in [one.client(), two.client(), three.client()] {
        for name in ["Here", "Laptop", "Attic"] {
            let member = member(&client, name);
            assert_eq!([&member["originals"], &member["pending"]], [3, 0], "{name}");
            assert!(member["free_bytes"].as_u64() > Some(0), "{member}");
        }
    }
    let said = first.run(["status"]).succeeded().stdout;
    assert!(said.contains(", 3 originals, "), "{said}");
    assert!(said.contains(" GB free)"), "{said}");

    // Of two voters one goes; the observer that stays hears what waits on the other.
    let observer = member(&one.client(), "Laptop")["id"].clone();
    let path = format!("/api/v1/devices/{}", observer.as_str().unwrap());
    let change = json!({ "role": "observer" });
    let changed = one.client().send("PATCH", &path, &change).is(200).json();
    assert_eq!(changed["state"], "committed");
    three.kill();
    house::settle();
    let ledger = one.client().get("/api/v1/ledger").json();
    assert_eq!(ledger["quorum"], false, "it is missed");
    first
        .run(["edit", "-is:trashed", "--add-tag", "waits"])
        .succeeded();
    house::settle();
    let waiting = member(&two.client(), "Here")["pending"].take();
    assert!(waiting.as_u64() > Some(0), "the observer hears of it");
    assert_eq!(
        one.client().get("/api/v1/ledger").json()["pending"],
        waiting
    );
    let _back = third.serve();
    house::settle();
    assert_eq!(
        member(&two.client(), "Here")["pending"],
        0,
        "nothing waits any more"
    );
}

#[test]
fn originals_in_the_bucket_are_counted() {
    let home = Household::found();
    let folder = home.folder("bucket");
    fs::create_dir(&folder).unwrap();
    let node = home.serve();
    let photos = home.sample("photos", 4);
    home.json(["import".as_ref(), photos.as_os_str()]);
    let bucket = format!("file://{}", folder.display());
    home.json(["household", "--bucket", &bucket]);
    house::settle();
    let told = node.client().get("/api/v1/tasks").json()["bucket"].clone();
    assert_eq!(told["originals"], 4);
    assert_eq!(told["blocks_behind"], 0);
}

#[test]
fn the_recovery_key_and_exports_are_local_only_and_the_key_is_never_logged() {
    const PATH: &str = "/api/v1/household/recovery-key";
    let home = Household::found();
    let node = home.serve();
    let key = home.run(["recovery-key"]).succeeded().stdout;
    let key = key.trim();
    node.stranger().get(PATH).is_problem(401, "unauthorized");
    // A proxy on this machine forwards what anybody sends, from the same address as this test.
    let client = node.client();
    client.get(PATH).is_problem(403, "not_this_machine");
    let file = json!({ "path": home.folder("key.txt") });
    let refused = client.send("POST", &format!("{PATH}/file"), &file);
    refused.is_problem(403, "not_this_machine");
    assert!(!home.folder("key.txt").exists());
    let to = json!({ "query": "", "to": home.folder("out") });
    let refused = client.send("POST", "/api/v1/exports", &to);
    refused.is_problem(403, "not_this_machine");
    assert!(!home.folder("out").exists());

    let shown = home.at_socket().get(PATH).is(200);
    assert_eq!(shown.header("cache-control"), "no-store");
    let shown = shown.json();
    assert_eq!(shown["recovery_key"], key);
    assert!(shown["qr"].as_str().unwrap().contains("<svg"));
    assert!(node.terminate().success());
    for entry in fs::read_dir(home.root().join("logs")).unwrap() {
        let text = fs::read_to_string(entry.unwrap().path()).unwrap();
        assert!(!text.contains(&key[20..]));
    }
}
