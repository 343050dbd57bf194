//! What bad disks do to one device, the others make good.

use std::fs;
use std::path::PathBuf;

use harness::house::{self, seconds};
use harness::library::{Household, Node, flip};
use serde_json::{Value, json};

use crate::library::device_store::{make_scrub_due, stored};

fn preview(home: &Household, id: &str) -> PathBuf {
    let path = format!("thumbs/{}/{}/{id}-256.jpg", &id[..2], &id[2..4]);
    home.root().join(path)
}

/// The result of the scrub that begins a few seconds after the start.
fn scrubbed(node: &Node) -> Value {
    house::advance(seconds(10));
    let scrub = node.client().get("/api/v1/ledger").json()["scrub"].clone();
    assert_eq!(scrub["running"], false, "{scrub}");
    assert_ne!(scrub["checked"], 0, "{scrub}");
    scrub
}

/// The devices that hold an original, as the device of this node knows.
fn holders(node: &Node, id: &str) -> Vec<String> {
    let record = node.client().get(&format!("/api/v1/photos/{id}")).json();
    let replicas = record["replicas"].as_array().unwrap().iter();
    let known = replicas.filter(|one| !one["verified_at"].is_null());
    known
        .map(|one| one["device"].as_str().unwrap().to_owned())
        .collect()
}

fn device(home: &Household) -> String {
    let id = home.json(["status"])["device"]["id"].clone();
    id.as_str().unwrap().to_owned()
}

#[test]
fn damage_on_one_device_is_reported_and_repaired_from_the_other() {
    let first = Household::found();
    let one = first.serve();
    let second = first.joined("Laptop");
    let other = second.serve();
    let folder = first.sample("photos", 6);
    let receipt = first.json(["import".as_ref(), folder.as_os_str()]);
    let ids = receipt["ids"].as_array().unwrap().iter();
    let ids: Vec<_> = ids.map(|id| id.as_str().unwrap()).collect();
    let mine = device(&first);
    let theirs = device(&second);
    let mut both = [mine, theirs.clone()];
    both.sort();
    house::settle();
    for id in &ids {
        // Each knows of the other's copy, and since when it is good.
        for node in [&one, &other] {
            let mut holders = holders(node, id);
            holders.sort();
            assert_eq!(holders, both);
        }
    }

    assert!(other.terminate().success());
    let altered = ids[0];
    let lost = ids[1];
    let faded = ids[2];
    let good = fs::read(preview(&second, faded)).unwrap();
    flip(&second.blob(altered));
    fs::remove_file(second.blob(lost)).unwrap();
    flip(&preview(&second, faded));
    let named = second.run(["verify", "--deep"]).exited(1).stdout;
    for (what, id) in [
        ("original", altered),
        ("original", lost),
        ("preview", faded),
    ] {
        let line =
            |line: &str| line.starts_with(&format!("FAULT  {what} at ")) && line.contains(id);
        assert!(named.lines().any(line), "{what} {id}: {named}");
    }
    let segment = fs::read_dir(second.root().join("ledger")).unwrap();
    let segment = segment
        .map(|entry| entry.unwrap().path())
        .max_by_key(|path| fs::metadata(path).unwrap().len());
    flip(&segment.unwrap());
    let damaged = second.run(["verify", "--deep"]);
    assert_eq!(damaged.code, Some(1), "{damaged:?}");

    make_scrub_due(&second);
    let other = second.serve();
    let scrub = scrubbed(&other);
    assert_eq!(
        (&scrub["checked"], &scrub["missing"]),
        (&6.into(), &0.into()),
        "{scrub}"
    );
    // The lost one may have been gathered before the scrub came to it.
    assert!(scrub["repaired"].as_u64().unwrap() >= 2, "{scrub}");
    for id in &ids {
        assert!(fs::read(second.blob(id)).unwrap() == fs::read(first.blob(id)).unwrap());
    }
    assert!(fs::read(preview(&second, faded)).unwrap() == good);
    second.run(["verify", "--deep", "--json"]).succeeded();
    let mut log = String::new();
    for entry in fs::read_dir(second.root().join("logs")).unwrap() {
        log.push_str(&fs::read_to_string(entry.unwrap().path()).unwrap());
    }
    for id in [altered, faded] {
        let named = |line: &&str| line.contains(id) && line.contains("repaired");
        assert!(log.lines().any(|line| named(&line)), "{id} is not named");
    }
    let text = second.run(["status"]).succeeded().stdout;
    assert!(text.contains("6 checked"), "{text}");

    // What nobody can give is said to be missing, by name, and where it was is no copy.
    assert!(other.terminate().success());
    assert!(one.terminate().success());
    flip(&first.blob(altered));
    make_scrub_due(&first);
    let one = first.serve();
    let scrub = scrubbed(&one);
    assert_eq!(scrub["missing"], 1, "{scrub}");
    let other = second.serve();
    house::settle();
    for node in [&one, &other] {
        assert_eq!(holders(node, altered), [theirs.as_str()]);
    }
}

#[test]
fn a_device_that_is_restarted_daily_still_runs_its_scrub() {
    let home = Household::found();
    let folder = home.sample("photos", 3);
    home.json(["import".as_ref(), folder.as_os_str()]);
    let saved = stored(&home, "scrub");
    let waits_since = || {
        let kept = saved.read().unwrap().unwrap();
        kept["since_ms"].as_i64().unwrap()
    };
    let scrub = |node: &Node| node.client().get("/api/v1/ledger").json()["scrub"].clone();

    let node = home.serve();
    assert_eq!(
        scrub(&node)["finished_at"],
        Value::Null,
        "nothing was looked at"
    );
    let since = waits_since();
    drop(node);
    drop(home.serve());
    assert_eq!(waits_since(), since, "it does not begin to wait again");

    let month_ms = 30 * 24 * 3600 * 1000;
    let earlier = json!({ "since_ms": since - month_ms });
    saved.write(&earlier).unwrap();
    let node = home.serve();
    let done = scrubbed(&node);
    assert_eq!(
        (&done["checked"], &done["missing"]),
        (&Value::from(3), &Value::from(0))
    );
    assert_ne!(done["finished_at"], Value::Null);
    assert!(waits_since() > since);
}
