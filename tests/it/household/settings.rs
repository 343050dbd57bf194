//! What a household agrees upon, in force on all devices: its bucket, which originals each of them
//! keeps; and the end of what is purged.

use std::fs::{self, File};
use std::time::{Duration, UNIX_EPOCH};

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use serde_json::{Value, json};

fn device(home: &Household) -> String {
    let id = home.json(["status"])["device"]["id"].clone();
    id.as_str().unwrap().to_owned()
}

fn import(home: &Household, count: u32) -> Vec<String> {
    let folder = home.sample(&format!("photos {count}"), count);
    let receipt = home.json(["import".as_ref(), folder.as_os_str()]);
    let ids = receipt["ids"].as_array().unwrap();
    let ids = ids.iter().map(|id| id.as_str().unwrap().to_owned());
    ids.collect()
}

/// How many copies of an original this node knows of.
fn copies(client: &Client, id: &str) -> usize {
    let record = client.get(&format!("/api/v1/photos/{id}")).is(200).json();
    let replicas = record["replicas"].as_array().unwrap().iter();
    replicas.filter(|one| !one["verified_at"].is_null()).count()
}

#[test]
fn settings_apply_on_all_devices_and_invalid_ones_are_rejected() {
    let [(first, one), (second, other)] = Household::two();
    let laptop = device(&second);
    let before = first.json(["household"]);
    assert_eq!(
        (&before["bucket"], &before["scrub_every"]),
        (&json!(null), &json!("30d"))
    );
    assert_eq!(before["prune_after"], "30d");
    let folder = first.folder("bucket");
    std::fs::create_dir(&folder).unwrap();
    let bucket = format!("file://{}", folder.display());
    let changed = first.json([
        "household",
        "--bucket",
        &bucket,
        "--encrypt-bucket",
        "no",
        "--scrub-every",
        "48h",
        "--prune-after",
        "90d",
        "--placement",
        "Laptop=recent:7",
        "--yes",
    ]);
    assert_eq!(changed["scrub_every"], "2d");
    assert_eq!(changed["prune_after"], "90d");
    house::settle();
    let agreed = other.client().get("/api/v1/household").is(200).json();
    assert_eq!(agreed, changed);
    let placed = agreed["placements"].as_array().unwrap();
    let placed = placed.iter().find(|one| one["device"] == laptop.as_str());
    assert_eq!(placed.unwrap()["placement"], "recent:7");

    // Nothing was started again, and the bucket is in use on both.
    let ids = import(&first, 3);
    house::settle();
    for node in [&one, &other] {
        let client = node.client();
        let told = client.get("/api/v1/tasks").json()["bucket"].clone();
        assert_eq!(told["bucket"], bucket.as_str());
        assert_eq!(told["waiting"], 0, "the bucket holds all");
        assert!(
            ids.iter().all(|id| copies(&client, id) == 3),
            "all copies are known of"
        );
    }
    let path = format!("/api/v1/devices/{laptop}");
    let all = json!({ "placement": "all" });
    let _ = one.client().send("PATCH", &path, &all).is(200);
    let none = json!({ "bucket": null, "scrub_every": "3d", "prune_after": "never" });
    let _ = other
        .client()
        .send("PATCH", "/api/v1/household", &none)
        .is(200);
    house::settle();
    let agreed = one.client().get("/api/v1/household").json();
    assert_eq!(agreed["bucket"], Value::Null);
    assert_eq!(
        [&agreed["prune_after"], &agreed["scrub_every"]],
        ["never", "3d"]
    );
    let placed = agreed["placements"].as_array().unwrap();
    assert!(
        placed.iter().all(|one| one["placement"] == "all"),
        "{agreed}"
    );
    assert!(one.client().get("/api/v1/tasks").json()["bucket"].is_null());

    // What cannot be is refused, in words, and without what may be a secret.
    let refuse = |body: Value, expect: &str| {
        let answer = one.client().send("PATCH", "/api/v1/household", &body);
        let problem = answer.is(400).json();
        assert_eq!(problem["code"], "bad_setting", "{problem}");
        let detail = problem["detail"].as_str().unwrap();
        assert!(
            detail.contains(expect) && !detail.contains("hunter2"),
            "{detail}"
        );
    };
    refuse(json!({ "bucket": "https://me:hunter2@host/x" }), "password");
    refuse(json!({ "bucket": "ftp://host/x" }), "s3://");
    refuse(json!({ "scrub_every": "soon" }), "30d");
    refuse(json!({ "scrub_every": "5s" }), "too frequent");
    refuse(json!({ "prune_after": "5h" }), "never");
    let nobody = "00".repeat(16);
    refuse(json!({ "placements": { &*laptop: "some" } }), "on-demand");
    let unknown = json!({ "placements": { &*nobody: "all" } });
    let answer = one.client().send("PATCH", "/api/v1/household", &unknown);
    assert_eq!(answer.is(404).json()["code"], "device_unknown");
    let wrong = first.run(["household", "--scrub-every", "5s"]);
    assert_eq!(wrong.code, Some(2), "{wrong:?}");
    let wrong = first.run(["household", "--placement", "Laptop=none"]);
    assert_eq!(wrong.code, Some(2), "{wrong:?}");
}

/// As on a server that runs in UTC.
#[test]
fn system_the_household_time_zone_is_used_when_no_other_is_known() {
    let home = Household::found();
    let import = |name: &str| {
        let path = home.folder(name);
        fs::write(&path, name).unwrap();
        let file = File::options().write(true).open(&path).unwrap();
        // 2019-07-21T22:30:00Z
        let modified = UNIX_EPOCH + Duration::from_secs(1_563_748_200);
        file.set_modified(modified).unwrap();
        let mut import = home.command(["import".as_ref(), path.as_os_str()]);
        ran(import.env("TZ", "UTC")).succeeded();
        home.json(["search", name])["photos"][0]["taken_at"].clone()
    };
    assert_eq!(import("before.txt"), "2019-07-21T22:30:00+00:00");
    let agreed = home.json(["household", "--time-zone", "Europe/Berlin"]);
    assert_eq!(agreed["time_zone"], "Europe/Berlin");
    assert_eq!(import("after.txt"), "2019-07-22T00:30:00+02:00");
    let wrong = home.run(["household", "--time-zone", "Europe/Nowhere"]);
    assert_eq!(wrong.code, Some(2), "{wrong:?}");
    assert!(wrong.stderr.contains("Europe/Berlin"), "{wrong:?}");
    let none = home.json(["household", "--time-zone", "none"]);
    assert_eq!(none["time_zone"], json!(null));
}

#[test]
fn a_device_drops_originals_that_another_holds_but_one_copy_always_remains() {
    let [(first, one), (second, other)] = Household::two();
    let ids = import(&first, 6);
    house::settle();
    for node in [&one, &other] {
        let client = node.client();
        assert!(
            ids.iter().all(|id| copies(&client, id) == 2),
            "both are known to hold all"
        );
    }
    let favorite = json!({ "favorite": true });
    let path = format!("/api/v1/photos/{}", ids[0]);
    let _ = one.client().send("PATCH", &path, &favorite).is(200);
    let kept = |home: &Household| ids.iter().filter(|id| home.blob(id).exists()).count();

    // Both at the same time: each original stays on one of them.
    let a = device(&first);
    let b = device(&second);
    let both = json!({ "placements": { &*a: "on-demand", &*b: "on-demand" } });
    let _ = one
        .client()
        .send("PATCH", "/api/v1/household", &both)
        .is(200);
    house::settle();
    assert_eq!(
        kept(&first) + kept(&second),
        ids.len(),
        "no copy is left that is not needed"
    );
    for id in &ids {
        assert!(first.blob(id).exists() != second.blob(id).exists(), "{id}");
        for node in [&one, &other] {
            let client = node.client();
            assert_eq!(copies(&client, id), 1, "the ledger says so");
            // What is not here comes from where it is, and is lent for a while.
            let got = client.get(&format!("/api/v1/photos/{id}/original")).is(200);
            assert!(!got.body.is_empty());
        }
    }

    // Told to keep all again, it fetches what it had let go of.
    let all = json!({ "placements": { &*b: "all" } });
    let _ = one
        .client()
        .send("PATCH", "/api/v1/household", &all)
        .is(200);
    house::settle();
    assert_eq!(kept(&second), ids.len(), "the other one has all again");
    second.run(["verify", "--deep", "--json"]).succeeded();
    // Favourites come back.
    first.json(["household", "--placement", "Here=recent:1", "--yes"]);
    house::settle();
    assert!(first.blob(&ids[0]).exists(), "the favourite is here");
    // What comes back to the device that had added it is known of as well.
    first.json(["household", "--placement", "Here=all"]);
    house::settle();
    for node in [&one, &other] {
        let client = node.client();
        assert!(
            ids.iter().all(|id| copies(&client, id) == 2),
            "both are known to hold all again"
        );
    }
}

#[test]
fn a_purge_deletes_on_all_devices_and_a_last_copy_must_be_named_explicitly() {
    let [(first, one), (second, other)] = Household::two();
    let ids = import(&first, 4);
    let client = one.client();
    house::settle();
    assert!(
        ids.iter().all(|id| copies(&client, id) == 2),
        "both are known to hold all"
    );
    let purge = |body: &Value| client.send("POST", "/api/v1/purge", body);
    let not_there = purge(&json!({ "ids": [ids[0]] }));
    assert_eq!(not_there.is(409).json()["code"], "not_in_trash");
    let trash = json!({ "ids": [ids[0], ids[1]], "change": { "trash": true } });
    let _ = client.send("POST", "/api/v1/edits", &trash).is(200);
    let but_one = purge(&json!({ "query": "is:trashed", "except": [ids[1]] }));
    assert_eq!(but_one.is(200).json()["photos"], 1);
    let kept = client.get(&format!("/api/v1/photos/{}", ids[1])).is(200);
    assert_eq!(kept.json()["purged"], false);
    let purged = first.json(["purge", "is:trashed", "--yes"]);
    assert_eq!(
        (&purged["photos"], &purged["state"]),
        (&json!(1), &json!("committed"))
    );
    house::settle();
    for (home, node) in [(&first, &one), (&second, &other)] {
        let client = node.client();
        assert!(ids[..2].iter().all(|id| !home.blob(id).exists()));
        assert_eq!(
            client.get("/api/v1/search?q=is%3Atrashed").json()["total"],
            0
        );
        assert_eq!(client.get("/api/v1/search").json()["total"], 2);
        let record = client
            .get(&format!("/api/v1/photos/{}", ids[0]))
            .is(200)
            .json();
        assert_eq!(
            (&record["purged"], &record["replicas"]),
            (&json!(true), &json!([]))
        );
        let history = client.get(&format!("/api/v1/photos/{}/history", ids[0]));
        let entries = history.is(200).json()["entries"].clone();
        assert_eq!(
            entries.as_array().unwrap().last().unwrap()["what"],
            "purged"
        );
        let gone = client.get(&format!("/api/v1/photos/{}/original", ids[0]));
        assert_eq!(gone.is(404).json()["code"], "purged");
        home.run(["verify", "--deep"]).succeeded();
    }

    // One that only one device has.
    assert!(other.terminate().success());
    drop(one);
    let alone = Household::found();
    let lone = import(&alone, 2);
    let node = alone.serve();
    let trash = json!({ "query": "", "change": { "trash": true } });
    let _ = node.client().send("POST", "/api/v1/edits", &trash).is(200);
    let refused = alone.run(["purge", "is:trashed", "--yes"]);
    assert_eq!(refused.code, Some(1), "{refused:?}");
    assert!(refused.stderr.contains("2 of these photos"), "{refused:?}");
    assert!(alone.blob(&lone[0]).exists());
    alone
        .run(["purge", &lone[0], "--yes", "--last-copy", &lone[0]])
        .succeeded();
    house::settle();
    assert!(!alone.blob(&lone[0]).exists(), "it is gone");
    assert!(alone.blob(&lone[1]).exists());

    // The same file again is no duplicate of what is gone.
    let again = alone.json(["import".as_ref(), alone.folder("photos 2").as_os_str()]);
    assert_eq!(
        (&again["added"], &again["duplicate"]),
        (&json!(1), &json!(1))
    );
    assert_eq!(node.client().get("/api/v1/search").json()["total"], 1);
    assert!(alone.blob(&lone[0]).exists());
}
