//! Trouble with one device of several: it is said which device it is and what to do, and the rest goes
//! on.

use std::fs;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use harness::disk::{Disk, fill};
use harness::house;
use harness::ledger;
use harness::library::{Household, Node, TIMEOUT, eventually};
use harness::three::Three;
use kinfolio_transport::{Dialer, Hello, Identity, LinkEvent, PeerMessage, Protocol, RefusalCode};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::backup::alternating_pcs::family::agree;

fn write(node: &Node, text: &str) -> Value {
    let path = format!("/api/v1/files?name={text}.txt");
    let written = node.client().ask("POST", &path, &[], text.as_bytes());
    assert!(matches!(written.status, 200 | 201), "{written:?}");
    written.json()
}

/// The device called `name`, as the node of `home` shows it.
fn member(home: &Household, name: &str) -> Value {
    let members = home.json(["status"])["members"].clone();
    let mut members = members.as_array().unwrap().iter();
    members.find(|one| one["name"] == name).unwrap().clone()
}

/// Waits until a real device has this many originals, all whole. Downloads that failed are repeated only after a pause.
pub(crate) fn wait_for_originals(home: &Household, count: u32) {
    eventually("it has every original", || {
        let report = home.run(["verify", "--deep", "--json"]);
        (report.code == Some(0) && report.json()["originals"] == count).then_some(())
    });
}

#[test]
fn system_a_device_of_another_version_is_reported_and_the_others_continue() {
    let mut three = Three::found();
    three.kill(2);
    let text = fs::read_to_string(three.homes[2].root().join("identity/device.key")).unwrap();
    let seed: [u8; 32] = hex::decode(text.trim()).unwrap().try_into().unwrap();
    let identity = Arc::new(Identity::new(&SigningKey::from_bytes(&seed)).unwrap());
    let status = three.ledger(0);
    let device = status["device"]["id"].as_str().unwrap().parse().unwrap();
    let mut words = three.node(0).ready.split_whitespace();
    let address = words.find_map(|word| word.strip_prefix("peer=")).unwrap();
    let address: SocketAddr = address.parse().unwrap();
    let later = Protocol(Protocol::OWN.0 + 1);
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let told = runtime.block_on(async {
        let (heard, mut events) = tokio::sync::mpsc::channel(64);
        let _dialer = Dialer::spawn(identity, device, vec![address.into()], heard);
        let mut links = Vec::new();
        let told = async {
            loop {
                match events.recv().await.unwrap() {
                    LinkEvent::Up { link, .. } => links.push(link),
                    LinkEvent::Received {
                        message: PeerMessage::Hello(theirs),
                        ..
                    } => {
                        let hello = Hello {
                            protocol: later,
                            yours: None,
                            ..theirs
                        };
                        links[0].send(&PeerMessage::Hello(hello)).unwrap();
                        // The other device's words need not say which one.
                        let refused = PeerMessage::Refused {
                            code: RefusalCode::Version,
                            detail: "update the older one".to_owned(),
                            mismatch: None,
                        };
                        links[0].send(&refused).unwrap();
                    }
                    LinkEvent::Received {
                        message:
                            PeerMessage::Refused {
                                code: RefusalCode::Version,
                                detail,
                                ..
                            },
                        ..
                    } => return detail,
                    _ => {}
                }
            }
        };
        tokio::time::timeout(TIMEOUT, told).await.unwrap()
    });
    // Each of the two is told which one to update.
    assert!(told.contains("runs an older version"), "{told}");
    assert!(told.ends_with("update Kinfolio there"), "{told}");
    house::settle();
    let nas = member(&three.homes[0], "NAS");
    let trouble = nas["trouble"].as_str().unwrap_or_default();
    assert!(trouble.ends_with("update Kinfolio on this device"), "{nas}");
    assert!(nas["trouble_said"]["sentence"].is_string(), "{nas}");
    assert!(nas["trouble_said"]["id"].is_string(), "{nas}");
    let shown = three.homes[0].run(["devices"]).succeeded().stdout;
    assert!(shown.contains("update Kinfolio on this device"), "{shown}");
    assert_eq!(three.ledger(0)["needs_update"], true);
    three
        .client(1)
        .wait_for_commit(&write(three.node(1), "meanwhile"));
    // Once it is brought up to date there is no trouble any more.
    three.start(2);
    house::settle();
    let nas = member(&three.homes[0], "NAS");
    assert!(
        nas["trouble"].is_null() && nas["reachable"] == true,
        "{nas}"
    );
    three.agree();
}

#[test]
fn system_a_full_disk_on_one_device_stops_that_one_only() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "60m") else {
        return;
    };
    let first = Household::found();
    let one = first.serve();
    let second = first.joined("Laptop");
    let two = second.serve();
    let third = first.joined_in("Full", dir, disk.at().join("library"));
    let three = third.serve();
    agree([&one, &two, &three]);
    house::settle();
    let filling: PathBuf = disk.at().join("filling");
    fill(&filling, 0);
    let bytes = vec![7; 300_000];
    let refused = three
        .client()
        .ask("POST", "/api/v1/files?name=big", &[], &bytes);
    assert_eq!(refused.status, 507, "{refused:?}");
    let text = String::from_utf8(refused.body).unwrap();
    assert!(
        text.contains("disk_full") && text.contains("full"),
        "{text}"
    );
    // The others store, search and decide.
    for n in 0..20 {
        let path = format!("/api/v1/files?name={n}.bin");
        let client = [&one, &two][n % 2].client();
        let stored = client.ask("POST", &path, &[], &[n as u8; 200_000]);
        client.wait_for_commit(&stored.is(201).json());
    }
    agree([&one, &two]);
    let looked = three.client().get("/api/v1/search?q=");
    assert!(matches!(looked.status, 200 | 507), "{looked:?}");
    // With room again it catches up.
    fs::remove_file(&filling).unwrap();
    agree([&one, &two, &three]);
    wait_for_originals(&third, 20);
}

#[test]
fn a_clock_that_is_a_year_off_loses_nothing_and_blocks_no_device() {
    let mut three = Three::found();
    write(three.node(0), "before");
    for (text, way) in [("ahead", 1), ("behind", -1)] {
        let wrong = house::now_ms() / 1000 + way * 365 * 24 * 3600;
        three.nodes[2].take().unwrap().terminate();
        let Some(node) = three.homes[2].serve_at_time(wrong) else {
            return;
        };
        three.nodes[2] = Some(node);
        house::settle();
        let one = member(&three.homes[0], "NAS");
        assert_eq!(one["reachable"], true);
        assert_eq!(three.ledger(2)["quorum"], true);
        for home in &three.homes {
            let told = |name| member(home, name)["clock_ahead_seconds"].as_i64();
            let days = told("NAS").unwrap() * way / 86_400;
            assert!((364..=367).contains(&days), "{days}");
            assert_eq!([told("Here"), told("Laptop")], [None, None]);
            let said = home.run(["status"]).succeeded().stdout;
            assert!(said.contains("the clock of NAS is 36"), "{said}");
        }
        let id = write(three.node(2), text)["id"].clone();
        let path = format!("/api/v1/photos/{}", id.as_str().unwrap());
        let rated = three
            .client(2)
            .send("PATCH", &path, &json!({ "rating": 4 }));
        three.client(2).wait_for_commit(&rated.is(200).json());
        let edit = json!({ "query": "", "change": { "add_tags": [text] } });
        let edited = three.client(1).send("POST", "/api/v1/edits", &edit);
        three.client(1).wait_for_commit(&edited.is(200).json());
        three.agree();
        // Its vote counts as any.
        three.kill(1);
        three
            .client(0)
            .wait_for_commit(&write(three.node(0), &format!("{text}-2")));
        three.start(1);
        three.agree();
    }
    for (n, home) in three.homes.iter().enumerate() {
        home.run(["verify"]).succeeded();
        assert_eq!(three.found_by(n, ""), 5);
    }
}

#[test]
fn an_invitation_of_another_household_changes_nothing_here() {
    let ours = Household::found();
    let theirs = Household::found();
    let _theirs = theirs.serve();
    let invitation = theirs.run(["invite"]).succeeded().stdout;
    let tip = ours.json(["status"])["tip"].clone();
    let refused = ours
        .run(["join", invitation.trim(), "--device", "X"])
        .exited(1);
    let path = ours.root().display().to_string();
    assert!(refused.stderr.contains(&path), "{}", refused.stderr);
    assert_eq!(ours.json(["status"])["tip"], tip);
    assert_eq!(
        theirs.json(["devices"])["devices"]
            .as_array()
            .unwrap()
            .len(),
        1
    );
}

#[test]
fn an_address_that_is_in_use_is_named_with_the_option_that_changes_it() {
    let home = Household::found();
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let taken = taken.local_addr().unwrap().to_string();
    for option in ["--api", "--peer"] {
        let mut serve = vec!["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
        let at = serve.iter().position(|one| *one == option).unwrap();
        serve[at + 1] = &taken;
        let refused = home.run(serve).exited(1);
        assert!(refused.stderr.contains(&taken), "{}", refused.stderr);
        assert!(refused.stderr.contains(option), "{}", refused.stderr);
    }
}

#[test]
fn system_an_invalid_bucket_url_is_reported_at_startup() {
    let home = Household::found();
    let said = home.folder("said");
    let mut serve = home.command(["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"]);
    serve.env("KINFOLIO_BUCKET_URL", "ftp://nowhere");
    serve.stderr(fs::File::create(&said).unwrap());
    let _node = home.serving(&mut serve);
    house::settle();
    let text = fs::read_to_string(&said).unwrap();
    assert!(text.contains("KINFOLIO_BUCKET_URL"), "{text}");
}

#[test]
fn a_library_of_a_newer_version_is_not_reported_as_damaged_and_is_left_unchanged() {
    // Of two devices, so that damage would be mended from the other one.
    let [(_first, _inviter), (home, node)] = Household::two();
    node.kill();
    let log = ledger::log(&home.root().join("ledger"));
    let sound = fs::read(&log).unwrap();
    let newer = ledger::of_newer_version(&sound);
    fs::write(&log, &newer).unwrap();
    let serve = ["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
    for command in [&["search", ""][..], &serve] {
        let said = home.run(command).exited(1).stderr;
        assert!(said.contains("a newer version of Kinfolio wrote"), "{said}");
        assert!(said.contains("update Kinfolio on this device"), "{said}");
    }
    let report = home.run(["verify", "--json"]).exited(1).json();
    assert!(report.to_string().contains("newer version"), "{report}");
    assert_eq!(fs::read(&log).unwrap(), newer);
    fs::write(&log, &sound).unwrap();
    assert_eq!(home.json(["verify"])["ok"], true);
}
