//! A kill or a full disk in the middle of a change of all photos, or of a rebuild.

use std::fs;
use std::process::Stdio;

use harness::disk::{Disk, fill};
use harness::library::{Household, eventually};
use kinfolio_catalog::{FileHash, ImportId, Kind, LibraryEdit, Metadata, PhotoAdded};
use kinfolio_node::Node;
use serde_json::{Value, json};
use tempfile::TempDir;

/// A rebuild of so many takes several transactions, and the index follows meanwhile.
const PHOTOS: u32 = 14_000;

/// Writes records without files into the ledger.
fn add_records(home: &Household) {
    let record = |number: u32| {
        let bytes = number.to_le_bytes();
        LibraryEdit::PhotoAdded(Box::new(PhotoAdded {
            id: FileHash(std::array::from_fn(|at| bytes[at % 4])),
            import: ImportId::default(),
            uploader: None,
            sender: None,
            name: format!("{number}.jpg"),
            folder: String::new(),
            size: 1,
            tags: vec![format!("group {}", number % 7)],
            albums: Vec::new(),
            people: Vec::new(),
            caption: String::new(),
            rating: 0,
            favorite: false,
            hidden: false,
            archived: false,
            fields: [].into(),
            sidecar: Vec::new(),
            change: None,
            metadata: Metadata {
                mime: "image/jpeg".to_owned(),
                kind: Kind::Photo,
                orientation: 1,
                ..Metadata::default()
            },
        }))
    };
    let write = async {
        let node = Node::open(home.root()).expect("nobody else has it open");
        for first in (0..PHOTOS).step_by(100) {
            let edits = (first..first + 100).map(|number| record(number).encode());
            node.submit(edits.collect()).await.expect("it is alone");
        }
        node.close().await.expect("the disk has room");
    };
    let runtime = tokio::runtime::Runtime::new().expect("threads can be started");
    runtime.block_on(write);
}

fn total(home: &Household, query: &str) -> Value {
    home.json(["search", query, "--limit", "1"])["total"].clone()
}

/// Everything is found, and a rebuild gives the same catalogue.
fn expect_whole(home: &Household, tagged: u32) {
    assert_eq!(total(home, ""), PHOTOS);
    assert_eq!(total(home, "tag:\"group 3\""), PHOTOS / 7);
    assert_eq!(total(home, "tag:all"), tagged);
    let again = home.json(["reindex"]);
    assert_eq!(again["state_hash_before"], again["state_hash_after"]);
}

#[test]
fn system_a_kill_during_a_rebuild_a_large_change_or_its_undo_loses_nothing() {
    let home = Household::found();
    add_records(&home);
    let mut rebuilding = home.command(["search", ""]);
    let mut rebuilding = rebuilding
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    eventually("the index has its first photos", || {
        let mut files = fs::read_dir(home.root().join("index")).ok()?.flatten();
        files.find(|file| file.file_name().to_string_lossy().starts_with("marks."))
    });
    rebuilding.kill().unwrap();
    rebuilding.wait().unwrap();

    let tag = json!({"query": "", "change": {"add_tags": ["all"]}});
    for (route, body, tagged) in [("edits", tag, PHOTOS), ("undo", json!({}), 0)] {
        let node = home.serve();
        let client = node.client();
        assert_eq!(client.get("/api/v1/search?limit=1").json()["total"], PHOTOS);
        let _unanswered = client.begin(
            "POST",
            &format!("/api/v1/{route}"),
            &[("content-type", "application/json")],
            body.to_string().as_bytes(),
        );
        // Once the catalogue has begun to write, the edit is in the ledger.
        eventually("the catalogue is in the middle of it", || {
            let status = client.get("/api/v1/ledger").is(200).json();
            let found = || {
                client
                    .get("/api/v1/search?limit=1&q=tag:all")
                    .is(200)
                    .json()
            };
            (status["changing"]["done"].as_u64() > Some(0) || found()["total"] == tagged)
                .then_some(())
        });
        node.kill();
        assert_eq!(total(&home, "tag:all"), tagged);
    }
    expect_whole(&home, 0);
}

#[test]
fn system_a_disk_that_fills_up_during_a_rebuild_or_a_large_change_loses_nothing() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "200m") else {
        return;
    };
    let home = Household::found_in(dir, disk.at().join("library"));
    add_records(&home);
    let filling = disk.at().join("filling");
    fill(&filling, 3 << 20);
    let refused = home.run(["search", ""]).exited(1).stderr;
    assert!(refused.contains("full"), "{refused}");
    fs::remove_file(&filling).unwrap();

    let node = home.serve();
    let client = node.client();
    assert_eq!(total(&home, ""), PHOTOS);
    // The edit fits into the ledger, but its effects do not fit into the catalogue.
    fill(&filling, 2 << 20);
    let tag = json!({"query": "", "change": {"add_tags": ["all"]}});
    let answer = client.send("POST", "/api/v1/edits", &tag);
    assert!([200, 507].contains(&answer.status), "{}", answer.json());
    assert_eq!(client.get("/api/v1/ledger").status, 200);
    assert_eq!(
        client.get("/api/v1/timeline").is(200).json()["total"],
        PHOTOS
    );
    fs::remove_file(&filling).unwrap();
    eventually("the change is found without a restart", || {
        let found = client.get("/api/v1/search?limit=1&q=tag:all");
        (found.status == 200 && found.json()["total"] == PHOTOS).then_some(())
    });
    node.kill();

    fill(&filling, 0);
    let node = home.serve();
    let timeline = node.client().get("/api/v1/timeline");
    assert_eq!(timeline.is(200).json()["total"], PHOTOS);
    fs::remove_file(&filling).unwrap();
    node.terminate();
    expect_whole(&home, PHOTOS);
}
