//! Two PCs and a bucket that votes: either of them goes on while the other is away, and when both
//! do so at once, each out of the other's sight, there is one chain all the same.

use std::collections::BTreeMap;
use std::thread;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use harness::emulator::{Cloud, Emulator};
use harness::house;
use harness::http::Client;
use harness::library::{Household, eventually, ran};
use serde_json::{Value, json};

use crate::backup::alternating_pcs::family::agree;

fn with_bucket(emulator: &Emulator) -> Vec<(String, String)> {
    let url = ("KINFOLIO_BUCKET_URL".to_owned(), emulator.url("home"));
    emulator
        .variables()
        .into_iter()
        .chain([
            url,
            ("KINFOLIO_BUCKET_ENCRYPTED".to_owned(), "0".to_owned()),
        ])
        .collect()
}

fn ledger(client: &Client) -> Value {
    client.get("/api/v1/ledger").is(200).json()
}

fn members(client: &Client) -> Vec<Value> {
    ledger(client)["members"].as_array().unwrap().clone()
}

/// Waits until the bucket can be asked here.
fn has_bucket(client: &Client) {
    eventually("the bucket is a member that can be asked", || {
        let is_there = |one: &Value| one["role"] == "bucket" && one["reachable"] == true;
        members(client).iter().any(is_there).then_some(())
    });
}

fn append(client: &Client, text: &str) -> Value {
    let answer = client.ask("POST", "/api/v1/ledger/entries", &[], text.as_bytes());
    assert!(answer.status == 200 || answer.status == 202, "{answer:?}");
    answer.json()
}

/// Appends until one is committed at once; how many it took.
fn commits(client: &Client, what: &str) -> Vec<String> {
    let mut said = Vec::new();
    eventually("an entry is committed by one device and the bucket", || {
        let text = format!("{what} {}", said.len());
        let receipt = append(client, &text);
        said.push(text);
        (receipt["state"] == "committed").then_some(())
    });
    said
}

/// How often each entry stands in the chain.
fn entries(client: &Client) -> BTreeMap<String, usize> {
    let mut found = BTreeMap::new();
    for height in 0..=ledger(client)["height"].as_u64().unwrap() {
        let block = client.get(&format!("/api/v1/ledger/blocks/{height}"));
        for edit in block.is(200).json()["edits"].as_array().unwrap() {
            let payload = edit["payload"].as_str().unwrap_or_default();
            let text = STANDARD.decode(payload).ok();
            if let Some(text) = text.and_then(|text| String::from_utf8(text).ok()) {
                *found.entry(text).or_default() += 1;
            }
        }
    }
    found
}

fn sees(client: &Client, texts: &[String]) {
    eventually("everything that was written is here", || {
        let found = entries(client);
        texts
            .iter()
            .all(|text| found.contains_key(text))
            .then_some(())
    });
}

#[test]
fn system_either_of_two_devices_commits_with_the_bucket_and_they_never_diverge() {
    for cloud in [Cloud::Azure, Cloud::S3] {
        let emulator = Emulator::start(cloud);
        let bucket = || with_bucket(&emulator);
        let first = Household::found();
        let one = first.serve_with(bucket());
        let second = first.joined("Laptop");
        let other = second.serve_with(bucket());
        agree([&one, &other]);
        house::settle();
        let agreed = first.json(["household", "--bucket-voter", "on"]);
        assert_eq!(agreed["bucket_voter"], true);
        assert_eq!(agreed["placements"].as_array().unwrap().len(), 2);
        for node in [&one, &other] {
            has_bucket(&node.client());
        }

        // One alone, whose neighbour is killed.
        other.kill();
        let mut said = commits(&one.client(), "the first alone");
        assert_eq!(ledger(&one.client())["quorum"], true);
        assert!(one.terminate().success());
        // The other alone, which has seen nothing of that, and then sees it.
        let other = second.serve_with(bucket());
        has_bucket(&other.client());
        sees(&other.client(), &said);
        said.extend(commits(&other.client(), "the second alone"));
        assert_eq!(ledger(&other.client())["quorum"], true);
        assert!(other.terminate().success());

        // Both at once, neither of which finds the other.
        let nodes = [
            first.serve_unfound(bucket()),
            second.serve_unfound(bucket()),
        ];
        let writers = nodes.iter().enumerate().map(|(n, node)| {
            has_bucket(&node.client());
            let client = node.client();
            thread::spawn(move || {
                let texts = (0..harness::size(6, 20)).map(|k| format!("both at once {n} {k}"));
                texts
                    .inspect(|text| drop(append(&client, text)))
                    .collect::<Vec<_>>()
            })
        });
        let writers: Vec<_> = writers.collect();
        for writer in writers {
            said.extend(writer.join().unwrap());
        }
        for node in &nodes {
            let client = node.client();
            sees(&client, &said);
            let seen = members(&client);
            let devices = seen.iter().filter(|one| one["role"] == "voter");
            let reachable = devices.filter(|one| one["reachable"] == true);
            assert_eq!(reachable.count(), 1, "they never met: {seen:?}");
        }
        for node in nodes {
            assert!(node.terminate().success());
        }

        // They meet again.
        let one = first.serve_with(bucket());
        let other = second.serve_with(bucket());
        has_bucket(&one.client());
        has_bucket(&other.client());
        agree([&one, &other]);
        house::settle();
        let found = entries(&one.client());
        assert_eq!(found, entries(&other.client()));
        for text in &said {
            assert_eq!(found.get(text), Some(&1), "{text}");
        }
        for home in [&first, &second] {
            home.run(["verify"]).succeeded();
        }
        let agreed = first.json(["household", "--bucket-voter", "off"]);
        assert_eq!(agreed["bucket_voter"], false);
        commits(&other.client(), "without it");
    }
}

/// Waits until the bucket's trouble names `url`, and returns it.
fn trouble_with(client: &Client, url: &str) -> String {
    eventually("the trouble is told", || {
        let _ = append(client, "waits");
        let members = members(client);
        let bucket = members.iter().find(|one| one["role"] == "bucket")?;
        let told = bucket["trouble"].as_str()?;
        told.contains(url).then(|| told.to_owned())
    })
}

#[test]
fn system_a_bucket_that_cannot_vote_is_rejected_and_a_voting_bucket_cannot_be_replaced() {
    let home = Household::found();
    let folder = home.folder("nas");
    std::fs::create_dir(&folder).unwrap();
    let node = home.serve();
    let client = node.client();
    let change = |body: Value| client.send("PATCH", "/api/v1/household", &body);
    change(json!({ "bucket_voter": true })).is_problem(409, "no_bucket");
    let url = format!("file://{}", folder.display());
    let refused = change(json!({ "bucket": url, "bucket_voter": true }));
    refused.is_problem(503, "bucket");
    let told = refused.json()["detail"].as_str().unwrap().to_owned();
    assert!(
        told.contains(&url) && told.contains("kinfolio serve"),
        "{told}"
    );
    assert!(node.terminate().success());

    let emulator = Emulator::start(Cloud::Azure);
    let node = home.serve_with(emulator.variables());
    let client = node.client();
    let change = |body: Value| client.send("PATCH", "/api/v1/household", &body);
    let url = emulator.url("home");
    let on = change(json!({ "bucket": url, "bucket_voter": true })).is(200);
    client.wait_for_commit(&on.json());
    has_bucket(&client);
    client.wait_for_commit(&append(&client, "by both"));
    // Its card and its line among the members count what is stored there.
    let stored = client.ask("POST", "/api/v1/files?name=a.txt", &[], b"a file");
    client.wait_for_commit(&stored.is(201).json());
    house::settle();
    let bucket = ledger(&client)["bucket"].clone();
    assert!(
        bucket["originals"] == 1 && bucket["votes"] == true && bucket["waiting"] == 0,
        "{bucket}"
    );
    let member = members(&client)
        .into_iter()
        .find(|one| one["role"] == "bucket")
        .unwrap();
    assert_eq!(member["originals"], 1);
    let left = change(json!({ "bucket": emulator.url("elsewhere") }));
    left.is_problem(409, "bucket_votes");
    let path = format!("/api/v1/devices/{}", member["id"].as_str().unwrap());
    let role = client.send("PATCH", &path, &json!({ "role": "observer" }));
    role.is_problem(409, "bucket_role");
    // Another backup is set on this device only.
    assert!(node.terminate().success());
    let other = ("KINFOLIO_BUCKET_URL".to_owned(), emulator.url("elsewhere"));
    let node = home.serve_with(emulator.variables().into_iter().chain([other]));
    let client = node.client();
    let told = trouble_with(&client, &emulator.url("elsewhere"));
    assert!(told.contains("another backup votes"), "{told}");
    assert!(node.terminate().success());
    let node = home.serve_with(emulator.variables());
    let client = node.client();
    has_bucket(&client);
    // What it is in trouble with is told beside its name, and all else waits for it.
    drop(emulator);
    trouble_with(&client, &url);
    assert_eq!(ledger(&client)["quorum"], false);
}

/// Each block reaches the ledger in the bucket a moment after it was decided; the vote on it is there
/// before.
#[test]
fn system_a_block_held_only_in_the_bucket_vote_is_restored() {
    let emulator = Emulator::start(Cloud::Azure);
    let home = Household::found();
    let key = home.recovery_key();
    let node = home.serve_with(with_bucket(&emulator));
    let client = node.client();
    home.json(["household", "--bucket-voter", "on"]);
    has_bucket(&client);
    let mut said = commits(&client, "entry");
    for n in 0..3 {
        let text = format!("last {n}");
        client.wait_for_commit(&append(&client, &text));
        said.push(text);
    }
    node.kill();

    let new = Household::nowhere();
    let url = emulator.url("home");
    let mut restore = new.command(["restore", &url, "--device", "New", "--json", "--key"]);
    let restored = ran(restore.arg(&key).envs(emulator.variables())).succeeded();
    eprintln!("{}", restored.stdout);
    let node = new.serve();
    let found = entries(&node.client());
    for text in &said {
        assert_eq!(found.get(text), Some(&1), "{text} is lost: {found:?}");
    }
}
