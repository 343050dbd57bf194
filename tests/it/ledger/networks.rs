//! Firewalls, slow networks and wrong clocks.

use std::io::{self, Read};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::{fs, thread};

use harness::house::{self, seconds};
use harness::library::{Household, Node, eventually, flip, ran};
use serde_json::{Value, json};

use crate::access::tls::curl;

/// Imports a file of this size, and returns its id.
fn add(home: &Household, bytes: usize) -> String {
    let file = home.folder("file.bin");
    fs::write(
        &file,
        (0..bytes).map(|n| (n % 251) as u8).collect::<Vec<_>>(),
    )
    .unwrap();
    home.json(["import", file.to_str().unwrap()])["ids"][0]
        .as_str()
        .unwrap()
        .to_owned()
}

/// For real programs that are emulated, cut off or about to be killed, and so cannot settle.
#[track_caller]
pub(crate) fn until_exists(path: &Path) {
    let what = format!("{} exists", path.display());
    eventually(&what, || path.exists().then_some(()));
}

#[track_caller]
fn gets(home: &Household, id: &str) {
    house::settle();
    assert!(home.blob(id).exists(), "the original has not arrived");
}

#[track_caller]
fn says(home: &Household, text: &str) {
    let status = home.run(["status"]).stdout;
    assert!(status.contains(text), "{status}");
}

fn partial(home: &Household, id: &str) -> PathBuf {
    home.root().join("blobs/staging").join(id)
}

#[test]
fn originals_repairs_and_secrets_leave_a_device_behind_a_firewall() {
    let [(desktop, node), (laptop, open)] = Household::two();
    open.terminate();
    let closed = laptop.serve_behind_firewall();
    let there = add(&desktop, 1000);
    let back = add(&laptop, 2000);
    gets(&laptop, &there);
    gets(&desktop, &back);
    flip(&desktop.blob(&back));
    let repaired = node
        .client()
        .get(&format!("/api/v1/photos/{back}/original"))
        .is(200);
    assert_eq!(repaired.body, fs::read(laptop.blob(&back)).unwrap());
    assert_eq!(closed.client().get("/kinfolio-ca.crt").status, 200);
    house::settle();
    let secrets = fs::read_to_string(desktop.root().join("secrets.json")).unwrap();
    assert!(secrets.contains("root-certificate"));
}

#[test]
fn devices_that_cannot_find_each_other_say_so_and_meet_at_an_entered_address() {
    let [(desktop, one), (laptop, other)] = Household::two();
    one.terminate();
    other.terminate();
    let address = harness::tools::free_address();
    let _desktop = desktop.serve_at(&address);
    let serve = ["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
    let _laptop = laptop.serving(laptop.command(serve).args(["--advertise", "localhost:1"]));
    house::advance(seconds(60));
    says(
        &laptop,
        "allow Kinfolio in the firewall of one of them, or enter its address",
    );
    says(&desktop, "this PC is not in a network");
    assert!(desktop.run(["invite"]).stderr.contains("not in a network"));
    assert_eq!(laptop.json(["invite"])["no_network"], false);
    for wrong in ["1.2.3", "0.0.0.0", "localhost:0", "http://localhost"] {
        assert!(
            laptop
                .run(["devices", "address", "Here", wrong])
                .stderr
                .contains("write it like"),
            "{wrong}"
        );
    }
    laptop
        .run(["devices", "address", "Here", &address])
        .succeeded();
    gets(&desktop, &add(&laptop, 1000));
}

#[test]
fn a_paused_download_continues_after_a_restart_even_if_its_bytes_are_wrong() {
    for is_damaged in [false, true] {
        let [(desktop, _node), (laptop, node)] = Household::two();
        desktop
            .run(["transfers", "--upload-limit", "0.5"])
            .succeeded();
        let id = add(&desktop, 12_000_000);
        house::pass(seconds(15));
        says(&laptop, "Mbit/s");
        let transfers = desktop.json(["transfers"]);
        assert!(transfers["sending"]["seconds_left"].is_u64(), "{transfers}");
        laptop.run(["transfers", "--pause"]).succeeded();
        house::settle();
        says(&desktop, "Laptop is paused");
        assert!(partial(&laptop, &id).exists(), "the part is kept");
        node.kill();
        // The sender's beginning is spoiled, so only a download that continues can succeed.
        if is_damaged {
            flip(&partial(&laptop, &id));
        } else {
            let mut bytes = fs::read(desktop.blob(&id)).unwrap();
            bytes[0] ^= 1;
            fs::remove_file(desktop.blob(&id)).unwrap();
            fs::write(desktop.blob(&id), bytes).unwrap();
        }
        let _node = laptop.serve();
        assert_eq!(laptop.json(["transfers"])["paused"], true);
        desktop
            .run(["transfers", "--upload-limit", "none"])
            .succeeded();
        laptop.run(["transfers", "--resume"]).succeeded();
        gets(&laptop, &id);
        assert!(
            fs::read(laptop.blob(&id)).unwrap() == fs::read(desktop.folder("file.bin")).unwrap()
        );
    }
}

/// The address of a relay to `target`. It cuts each connection after this many bytes in one direction.
fn relay_that_cuts(target: String, bytes: u64) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    thread::spawn(move || {
        for near in listener.incoming().flatten() {
            let Ok(far) = TcpStream::connect(&target) else {
                continue;
            };
            for (from, mut to) in [
                (near.try_clone().unwrap(), far.try_clone().unwrap()),
                (far, near),
            ] {
                thread::spawn(move || {
                    let _ = io::copy(&mut from.take(bytes), &mut to);
                    to.shutdown(Shutdown::Both)
                });
            }
        }
    });
    address
}

#[test]
fn system_an_original_arrives_although_no_connection_lasts_for_a_quarter_of_it() {
    let [(desktop, one), (laptop, other)] = Household::two();
    one.terminate();
    other.terminate();
    let address = harness::tools::free_address();
    let relay = relay_that_cuts(address.clone(), 3_000_000);
    let mut serve = desktop.command(["serve", "--api", "127.0.0.1:0", "--peer", &address]);
    let _desktop = desktop.serving(serve.env("KINFOLIO_ADVERTISE", &relay));
    let _laptop = laptop.serve_behind_firewall();
    laptop
        .run(["devices", "address", "Here", &relay])
        .succeeded();
    let id = add(&desktop, 12_000_000);
    until_exists(&laptop.blob(&id));
    assert!(fs::read(laptop.blob(&id)).unwrap() == fs::read(desktop.blob(&id)).unwrap());
}

#[test]
fn a_pause_holds_back_copies_but_not_edits_or_the_photo_that_someone_opens() {
    let [(desktop, sender), (laptop, node)] = Household::two();
    let change = |body: Value| sender.client().send("PATCH", "/api/v1/transfers", &body);
    change(json!({ "upload_limit": 1 })).is_problem(400, "limit_too_low");
    assert_eq!(change(json!({ "paused": true })).json()["paused"], true);
    let opened = add(&desktop, 1000);
    let other = add(&desktop, 2000);
    laptop.finds("", 2);
    says(&laptop, "gets none from the device that is paused");
    assert_eq!(
        node.client()
            .get(&format!("/api/v1/photos/{opened}/original"))
            .is(200)
            .body
            .len(),
        1000
    );
    assert!(!laptop.blob(&other).exists());
    change(json!({ "paused": false }));
    gets(&laptop, &other);
}

#[test]
fn system_a_clock_that_jumps_never_replaces_the_root_that_phones_trust() {
    let home = Household::found();
    let root = |node: &Node| node.client().get("/kinfolio-ca.crt").is(200).body;
    let trusts = |node: &Node, root: &[u8]| {
        fs::write(home.folder("root.crt"), root).unwrap();
        ran(curl(&home.folder("root.crt")).arg(format!("https://{}/healthz", node.api())))
            .succeeded();
    };
    let Some(node) = home.serve_at_time(24 * 3600) else {
        return;
    };
    let installed = root(&node);
    node.terminate();
    for years in [10, -10] {
        let second = house::now_ms() / 1000 + years * 365 * 24 * 3600;
        assert_eq!(root(&home.serve_at_time(second).unwrap()), installed);
    }
    trusts(&home.serve(), &installed);
    assert_eq!(home.json(["phones"])["certificate_outdated"], false);

    // Without this mark, it is a root that 088a1b0 made in 1970.
    let file = home.root().join("secrets.json");
    fs::write(
        &file,
        fs::read_to_string(&file)
            .unwrap()
            .replace("has_fixed_dates", "unknown"),
    )
    .unwrap();
    let node = home.serve();
    assert_ne!(root(&node), installed);
    trusts(&node, &root(&node));
    trusts(&node, &installed);
    assert!(
        home.run(["phones"])
            .stdout
            .contains("install /kinfolio-ca.crt again")
    );
}
