//! A device in other hands: what ends with it, and that the household keeps its backup.

mod recovery_key;
mod status;
mod waiting_removal;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use harness::house::{self, seconds};
use harness::library::{Household, Node, Ran, ran};
use harness::three::Three;
use serde_json::{Value, json};

use crate::backup::alternating_pcs::family::expect_after;

const THEFT: &str = "/api/v1/household/theft";
const KEY: &str = "/api/v1/household/recovery-key";
const STOLEN: [&str; 5] = ["devices", "remove", "Laptop", "--stolen", "--yes"];
const REPLACE: [&str; 3] = ["recovery-key", "--replace", "--yes"];

fn key(home: &Household) -> String {
    home.run(["recovery-key"])
        .succeeded()
        .stdout
        .trim()
        .to_owned()
}

fn start_backup(home: &Household, name: &str, encrypted: &str) -> PathBuf {
    let folder = home.folder(name);
    fs::create_dir(&folder).unwrap();
    home.json([
        "household",
        "--bucket",
        &format!("file://{}", folder.display()),
        "--encrypt-bucket",
        encrypted,
    ]);
    folder
}

fn import(home: &Household, number: u64) {
    let folder = home.folder(&format!("photo {number}"));
    let folder = folder.to_str().unwrap();
    home.json([
        "sample",
        "--pixels",
        "76800",
        "--count",
        "1",
        "--seed",
        &number.to_string(),
        "--to",
        folder,
    ]);
    home.json(["import", folder]);
}

#[track_caller]
fn backed_up(home: &Household, originals: u64) {
    expect_after(Duration::ZERO, "the backup has everything", || {
        let tasks = home.ask_node("/api/v1/tasks");
        let bucket = &tasks["bucket"];
        bucket["originals"] == originals
            && bucket["blocks_behind"] == 0
            && tasks["tasks"] == json!([])
    });
}

/// Imports the household's photo with this number, and waits for the backup.
fn add(home: &Household, number: u64) {
    import(home, number);
    backed_up(home, number);
}

fn copy(from: &Path, to: &Path) {
    ran(Command::new("cp").arg("-aT").arg(from).arg(to)).succeeded();
}

fn try_restore(backup: &Path, key: &str) -> (Household, Ran) {
    let home = Household::nowhere();
    fs::write(home.folder("key"), key).unwrap();
    let restored = ran(home
        .command(["restore", "--key"])
        .arg(home.folder("key"))
        .arg(backup));
    (home, restored)
}

#[track_caller]
fn restores(backup: &Path, key: &str, photos: u64) -> Household {
    let (home, restored) = try_restore(backup, key);
    restored.succeeded();
    assert_eq!(home.json(["search", ""])["total"], photos);
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    home
}

#[track_caller]
fn is_refused(backup: &Path, key: &str) {
    let said = try_restore(backup, key).1.exited(1).stderr;
    assert!(said.contains("was replaced"), "{said}");
}

/// The encrypted files of a backup, each with the id of its key.
fn key_ids(backup: &Path) -> Vec<(String, Vec<u8>)> {
    let files = ran(Command::new("find").arg(backup).args(["-type", "f"])).stdout;
    let id = |file: &str| {
        Some((
            file.to_owned(),
            fs::read(file)
                .ok()?
                .strip_prefix(b"kinfolio")?
                .get(..8)?
                .to_vec(),
        ))
    };
    files.lines().filter_map(id).collect()
}

/// An admin's token that is made on `home`, and that `other` accepts.
fn token(home: &Household, name: &str, other: &Node) -> String {
    let made = home.run(["tokens", "add", name, "--scope", "admin"]);
    let token = made.succeeded().stdout.trim().to_owned();
    house::settle();
    assert!(accepts(other, &token));
    token
}

fn accepts(node: &Node, token: &str) -> bool {
    is_signed_in(node, ("authorization", &format!("Bearer {token}")))
}

fn is_signed_in(node: &Node, header: (&str, &str)) -> bool {
    node.stranger()
        .ask("GET", "/api/v1/session", &[header], b"")
        .status
        == 200
}

/// The device answers this when it has had the time to notice who is there.
#[track_caller]
fn shows(home: &Household, path: &str, field: &str, value: impl Into<Value>) {
    house::advance(seconds(5));
    assert_eq!(home.ask_node(path)[field], value.into(), "{field}");
}

#[test]
fn a_plain_removal_revokes_and_lists_only_the_tokens_of_that_device() {
    let [(home, node), (laptop, other)] = Household::two();
    let theirs = token(&laptop, "Frame", &node);
    let ours = token(&home, "Script", &other);
    let before = key(&home);
    let here = format!(
        "/api/v1/devices/{}",
        home.json(["devices"])["device"].as_str().unwrap()
    );
    let id = laptop.json(["devices"])["device"].clone();
    node.client()
        .ask("DELETE", &format!("{here}?stolen=true"), &[], b"")
        .is_problem(409, "not_another_device");
    let said = home
        .run(["devices", "remove", "Laptop", "--yes"])
        .succeeded()
        .stdout;
    assert!(said.ends_with("tokens and phones: Frame\n"), "{said}");
    assert_eq!(
        [accepts(&node, &theirs), accepts(&node, &ours)],
        [false, true]
    );
    // It is stolen later. Nobody says that the new key is saved.
    let _ = home
        .run(["devices", "remove", id.as_str().unwrap(), "--stolen"])
        .exited(3);
    node.client()
        .ask("DELETE", THEFT, &[], b"")
        .is_problem(409, "key_not_replaced");
    node.client()
        .get(&format!("{KEY}/next"))
        .is_problem(403, "not_this_machine");
    let other_key = json!({ "recovery_key": key(&Household::found()) });
    home.at_socket()
        .send("PUT", KEY, &other_key)
        .is_problem(409, "other_next_key");
    assert_eq!(key(&home), before);
}

#[test]
fn a_stolen_laptop_gets_nothing_new_and_a_device_that_was_off_goes_on() {
    let Three {
        homes: [home, laptop, nas],
        nodes,
    } = Three::found();
    let mut nodes = nodes.into_iter().flatten();
    let [node, stolen, off] = [(); 3].map(|()| nodes.next().unwrap());
    let backup = start_backup(&home, "backup", "yes");
    let old = key(&laptop);
    let theirs = token(&laptop, "Frame", &off);
    add(&home, 1);
    laptop.finds("", 1);
    laptop.json(["edit", "rating:0", "--add-album", "Lake"]);
    laptop.json([
        "household",
        "--public-address",
        "https://photos.example.org",
    ]);
    let link = laptop.run(["links", "add", "Lake"]).succeeded().stdout;
    let visit = json!({ "secret": link.trim().split_once('#').unwrap().1 });
    let opens_link = |node: &Node| {
        node.stranger()
            .send("POST", "/api/v1/visits", &visit)
            .status
            == 200
    };
    let receiver = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/", receiver.local_addr().unwrap());
    laptop.json(["webhooks", "add", "theirs", &url]);
    let secret = home.json(["webhooks", "add", "ours", &url])["secret"].clone();
    let set_password = |text: &str| {
        drop(
            home.at_socket()
                .send(
                    "PUT",
                    "/api/v1/household/password",
                    &json!({ "password": text }),
                )
                .is(204),
        );
    };
    set_password("the old password");
    let signed_in = off
        .stranger()
        .send("POST", "/api/v1/session", &json!({ "token": off.token() }))
        .is(204);
    let cookie = (
        "cookie",
        signed_in.header("set-cookie").split(';').next().unwrap(),
    );
    let certificate = |node: &Node| node.stranger().get("/kinfolio-ca.crt").is(200).body;
    let old_certificate = certificate(&node);
    house::settle();
    assert!(opens_link(&node) && opens_link(&off));
    assert!(home.json(["webhooks"])["webhooks"][1].is_object());
    assert!(is_signed_in(&off, cookie));
    backed_up(&home, 1);
    off.kill();
    stolen.kill();
    let older_disk = home.folder("older disk");
    copy(&backup, &older_disk);

    shows(&home, "/api/v1/ledger", "quorum", false);
    let _ = home.run(STOLEN).exited(3);
    assert!(!accepts(&node, &theirs) && !opens_link(&node));
    home.json(["devices", "recover", "--yes"]);
    shows(&home, THEFT, "removing", false);
    let id = home.ask_node(THEFT)["id"].as_str().unwrap().to_owned();
    let again = format!("/api/v1/devices/{id}?stolen=true");
    let _ = home.at_socket().send("DELETE", &again, &json!({})).is(200);
    let done = home.json(STOLEN);
    let new = done["new_key"]["recovery_key"].as_str().unwrap();
    assert_eq!(
        done["revoked"],
        json!({ "tokens": ["Frame"], "links": ["Lake"], "webhooks": ["theirs"] })
    );
    assert!(done["webhooks"][0]["secret"].is_string() && done["webhooks"][0]["secret"] != secret);
    assert_eq!(
        node.client().get(THEFT).json()["webhooks"],
        json!([{ "name": "ours", "secret": null }])
    );
    assert!(
        !accepts(&node, &theirs) && !opens_link(&node) && certificate(&node) != old_certificate
    );
    assert_eq!(done["needs_password"], true);
    set_password("the new password");
    assert_eq!(home.ask_node(THEFT)["needs_password"], false);
    backed_up(&home, 1);
    let before = key_ids(&backup);
    add(&home, 2);
    assert!(node.terminate().success());

    // The NAS meets nobody. It finds the key and the ledger in the backup.
    let back = nas.serve();
    import(&nas, 3);
    house::advance(seconds(10));
    assert_eq!(key(&nas), new, "the NAS has the new key");
    nas.finds("", 3);
    assert!(!accepts(&back, &theirs) && !opens_link(&back));
    let _node = home.serve();
    shows(&nas, THEFT, "device", "Laptop");
    assert!(!is_signed_in(&back, cookie) && certificate(&back) != old_certificate);
    backed_up(&home, 3);

    // The laptop can still reach the backup and the others.
    let _stolen = laptop.serve();
    shows(&laptop, "/api/v1/ledger", "standing", "removed");
    assert_eq!(
        (key(&laptop), &laptop.json(["search", ""])["total"]),
        (old.clone(), &json!(1))
    );
    let old_id = key_ids(&older_disk).remove(0).1;
    let mut written = key_ids(&backup);
    written.retain(|file| !before.contains(file));
    assert!(
        written.len() > 2 && written.iter().all(|(_, id)| *id != old_id),
        "{written:?}"
    );
    is_refused(&backup, &old);
    restores(&backup, new, 3);
    restores(&older_disk, new, 1);
    let later = start_backup(&home, "later", "yes");
    house::settle();
    assert!(later.join("encrypted").exists());
    backed_up(&home, 3);
    is_refused(&later, &old);
    assert!(key_ids(&later).iter().all(|(_, id)| *id != old_id));
}

#[test]
fn a_second_stolen_device_can_be_reported_after_the_pc_has_gone_on_alone() {
    let mut three = Three::found();
    let theirs = token(&three.homes[2], "Frame", three.node(0));
    three.kill(1);
    three.kill(2);
    house::advance(seconds(30));
    let home = &three.homes[0];
    home.json(["devices", "recover", "--yes"]);
    home.json(["devices", "remove", "NAS", "--gone", "--yes"]);
    home.json(STOLEN);
    let former = home.ask_node(THEFT)["former"].clone();
    assert_eq!((&former[0]["name"], former.get(1)), (&json!("NAS"), None));
    let report = format!(
        "/api/v1/devices/{}?stolen=true",
        former[0]["id"].as_str().unwrap()
    );
    let _ = home.at_socket().send("DELETE", &report, &json!({})).is(200);
    let theft = home.ask_node(THEFT);
    assert_eq!(
        json!([theft["device"], theft["needs_key"], theft["former"]]),
        json!(["NAS", true, []])
    );
    assert!(!accepts(three.node(0), &theirs));
}

#[test]
fn secrets_that_only_a_device_that_was_off_shares_with_the_laptop_are_replaced_when_it_returns() {
    let mut three = Three::found();
    shows(&three.homes[0], THEFT, "outdated", json!([]));
    three.kill(0);
    let certificate = |three: &Three| three.client(2).get("/kinfolio-ca.crt").is(200).body;
    let old = certificate(&three);
    let password = json!({ "password": "the old password" });
    let _ = three
        .client(2)
        .send("PUT", "/api/v1/household/password", &password)
        .is(204);
    three.kill(1);
    three.kill(2);
    three.homes[0].json(["devices", "recover", "--yes"]);
    assert_eq!(three.homes[0].json(STOLEN)["needs_password"], false);
    three.start(0);
    three.start(2);
    shows(&three.homes[0], THEFT, "needs_password", true);
    assert!(certificate(&three) != old, "the root is replaced");
}
