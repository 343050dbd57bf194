//! A device in other hands: what ends with it, and that the household keeps its backup.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use harness::emulator::{Cloud, Emulator};
use harness::house::{self, seconds};
use harness::library::{Household, Node, Ran, eventually, ran, wait};
use harness::program::Program;
use harness::three::Three;
use serde_json::{Value, json};

use crate::dump::{check, dump};
use crate::turns::family::{agree, expect_after};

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
    let said = home.run(["devices", "remove", "Laptop"]).succeeded().stdout;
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
    home.json(["devices", "recover"]);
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

/// Only the first device runs. The other two have committed a photo without it.
fn three_with_an_unseen_photo() -> Three {
    let mut three = Three::found();
    three.kill(0);
    import(&three.homes[1], 1);
    three.homes[2].finds("-is:pending", 1);
    three.kill(1);
    three.kill(2);
    three.start(0);
    three
}

#[test]
fn the_removal_waits_for_a_device_that_has_the_last_photo_of_a_broken_one() {
    let mut three = three_with_an_unseen_photo();
    let removed = three.homes[0].json(["devices", "remove", "Laptop", "--gone", "--yes"]);
    assert_eq!(removed["state"], "pending");
    three.start(2);
    house::settle();
    let ledger = three.homes[0].ask_node("/api/v1/ledger");
    assert_eq!(
        ledger["members"].as_array().unwrap().len(),
        2,
        "the laptop is removed"
    );
    three.homes[0].finds("", 1);
}

#[test]
fn the_removal_waits_for_a_device_that_has_the_last_photo_of_the_stolen_one() {
    let mut three = three_with_an_unseen_photo();
    assert!(
        three.homes[0]
            .run(STOLEN)
            .exited(3)
            .stdout
            .contains("NOT removed")
    );
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    three.homes[0].finds("", 1);
}

#[test]
fn a_stolen_laptop_gets_nothing_new_while_its_removal_waits() {
    for is_on_at_the_report in [false, true] {
        let mut three = Three::found();
        three.kill(2);
        if !is_on_at_the_report {
            three.kill(1);
        }
        house::advance(seconds(30));
        assert_ne!(three.homes[0].run(STOLEN).code, Some(0));
        if !is_on_at_the_report {
            three.start(1);
        }
        import(&three.homes[0], 1);
        house::advance(seconds(30));
        assert_eq!(three.found_by(1, ""), 0);

        three.kill(0);
        three.start(0);
        house::advance(seconds(30));
        assert_eq!(three.found_by(1, ""), 0, "the report outlasts a restart");

        three.kill(1);
        three.start(2);
        shows(&three.homes[0], THEFT, "removing", false);
        three.homes[2].finds("", 1);
    }
}

/// The laptop is reported as stolen while the NAS is off, and then purges one of two photos. It can reach the backup.
fn three_with_a_purge_by_the_thief(recovers: bool) -> (Three, PathBuf) {
    let mut three = Three::found();
    let backup = start_backup(&three.homes[0], "backup", "yes");
    add(&three.homes[0], 1);
    add(&three.homes[0], 2);
    house::settle();
    three.kill(1);
    three.kill(2);
    house::advance(seconds(30));
    let said = three.homes[0].run(STOLEN).exited(3).stdout;
    assert!(said.contains("replace its credentials now"), "{said}");

    three.start(1);
    let laptop = &three.homes[1];
    if recovers {
        laptop.run(["devices", "recover"]).succeeded();
    }
    let found = laptop.json(["search", ""]);
    let photo = found["photos"][0]["id"].as_str().unwrap();
    laptop.json(["edit", photo, "--trash", "on"]);
    laptop.json(["purge", photo, "--yes"]);
    house::advance(seconds(120));
    (three, backup)
}

#[test]
fn a_purge_by_a_stolen_laptop_deletes_nothing_after_the_report() {
    let (mut three, backup) = three_with_a_purge_by_the_thief(false);
    three.kill(1);
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    house::advance(seconds(120));
    for home in [&three.homes[0], &three.homes[2]] {
        home.finds("is:trashed", 1);
        assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    }
    backed_up(&three.homes[0], 2);
    restores(&backup, &key(&three.homes[0]), 1).finds("is:trashed", 1);
}

#[test]
fn a_stolen_laptop_that_recovers_the_household_cannot_delete_originals_here() {
    let (three, _) = three_with_a_purge_by_the_thief(true);
    three.homes[0].finds("is:trashed", 1);
    assert_eq!(three.homes[0].json(["verify", "--deep"])["ok"], true);
}

#[test]
fn a_theft_whose_removal_waits_is_in_the_status_and_outlasts_a_restore() {
    let (three, backup) = three_with_a_purge_by_the_thief(false);
    let status = three.homes[0].run(["status"]).stdout;
    assert!(
        status.contains("Laptop is reported as stolen, and its removal waits"),
        "{status}"
    );
    let key = key(&three.homes[0]);
    let Three { homes, nodes } = three;
    drop(nodes);
    let (new, restored) = try_restore(&backup, &key);
    assert!(matches!(restored.code, Some(0 | 3)), "{restored:?}");
    let _node = new.serve();
    add(&new, 3);
    new.finds("is:trashed", 1);
    assert_eq!(new.json(["verify", "--deep"])["ok"], true);
    let theft = new.ask_node(THEFT);
    assert_eq!(
        (&theft["device"], &theft["needs_key"]),
        (&json!("Laptop"), &json!(true))
    );
    drop(homes);
}

#[test]
fn the_family_removes_a_laptop_that_reports_its_pc_as_stolen() {
    let (mut three, _) = three_with_a_purge_by_the_thief(false);
    three.homes[1].run(["devices", "remove", "Here", "--stolen", "--yes"]);
    house::advance(seconds(120));
    three.kill(1);
    three.start(2);
    shows(&three.homes[0], THEFT, "removing", false);
    house::advance(seconds(120));
    let ours = token(&three.homes[0], "Script", three.node(2));
    assert!(accepts(three.node(0), &ours));
    let members = three.ledger(2)["members"].clone();
    let members = members.as_array().unwrap();
    let is_trusted = |one: &Value| one["name"] != "Laptop" && one["reported"].is_null();
    assert!(
        members.len() == 2 && members.iter().all(is_trusted),
        "{members:?}"
    );
}

#[test]
fn a_second_stolen_device_can_be_reported_after_the_pc_has_gone_on_alone() {
    let mut three = Three::found();
    let theirs = token(&three.homes[2], "Frame", three.node(0));
    three.kill(1);
    three.kill(2);
    house::advance(seconds(30));
    let home = &three.homes[0];
    home.json(["devices", "recover"]);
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

/// Each file shows that another step has begun or ended. The node is killed as soon as it has this text.
const STEPS: [(&str, &str); 6] = [
    ("removals.json", "Laptop"),
    ("secrets.json", "revoked-token/"),
    ("secrets.json", "sessions"),
    ("secrets.json", "theft"),
    ("../printed", "kinfolio-key1"),
    ("../printed", "The recovery key is replaced"),
];

#[test]
fn system_after_a_kill_at_each_step_the_saved_key_restores_everything_and_the_command_goes_on() {
    let [(home, mut node), (laptop, stolen)] = Household::two();
    house::settle();
    let backup = start_backup(&home, "backup", "yes");
    let theirs = token(&laptop, "Frame", &node);
    let old = key(&home);
    add(&home, 1);
    stolen.kill();
    house::settle();
    assert_eq!(home.ask_node("/api/v1/ledger")["quorum"], false);
    let printed = home.root().join("../printed");
    let mut saved = old.clone();
    for (file, text) in STEPS {
        let out = fs::File::options()
            .create(true)
            .append(true)
            .open(&printed)
            .unwrap();
        let mut command = home
            .command(STOLEN)
            .stdout(out)
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let deadline = std::time::Instant::now() + harness::library::TIMEOUT;
        // Without pauses, because some steps take a millisecond.
        while !fs::read_to_string(home.root().join(file)).is_ok_and(|has| has.contains(text)) {
            assert!(
                std::time::Instant::now() < deadline,
                "{file} never had {text}"
            );
            std::thread::yield_now();
        }
        node.kill();
        command.kill().unwrap();
        wait(&mut command);
        for shown in fs::read_to_string(&printed)
            .unwrap()
            .lines()
            .filter(|line| line.starts_with("kinfolio-key1"))
        {
            assert!(
                saved == old || saved == shown,
                "another key is offered after {text}"
            );
            saved = shown.to_owned();
        }
        restores(&backup, &saved, 1);
        node = home.serve();
    }
    assert_eq!(key(&home), saved);
    assert_eq!(home.ask_node(THEFT)["revoked"]["tokens"], json!(["Frame"]));
    assert!(!accepts(&node, &theirs));
    add(&home, 2);
    is_refused(&backup, &old);
    restores(&backup, &saved, 2);
}

#[test]
fn the_old_key_starts_no_branch_that_a_restore_follows() {
    let home = Household::found();
    let node = home.serve();
    let backup = start_backup(&home, "backup", "no");
    let old = key(&home);
    add(&home, 1);
    assert!(node.terminate().success());
    let older_disk = home.folder("older disk");
    copy(&backup, &older_disk);
    // Somebody restores with the old key and goes on, before the backup knows of the new one.
    home.json(REPLACE);
    let other = restores(&backup, &old, 1);
    let theirs = other.serve();
    other.json(["edit", "rating:0", "--caption", "theirs"]);
    backed_up(&other, 1);
    theirs.kill();
    let node = home.serve();
    add(&home, 2);
    home.json(REPLACE);
    let new = key(&home);
    assert_eq!(key(&home.joined("Newcomer")), new);
    backed_up(&home, 2);
    node.kill();
    is_refused(&backup, &old);

    let restored = restores(&backup, &new, 2);
    restored.finds("theirs", 0);
    let node = restored.serve();
    add(&restored, 3);
    assert_eq!(restored.ask_node(THEFT)["needs_key"], false);
    node.kill();
    check(&home, &dump(&restores(&backup, &new, 3))).succeeded();

    // The ledger of an older disk has the old key, so people are asked to replace it again.
    fs::remove_dir_all(&backup).unwrap();
    let earlier = restores(&older_disk, &new, 1);
    let _node = earlier.serve();
    earlier.json(["edit", "rating:0", "--caption", "ours"]);
    assert_eq!(earlier.ask_node(THEFT)["needs_key"], true);
    earlier.json(REPLACE);
    assert_eq!(earlier.ask_node(THEFT)["needs_key"], false);
}

#[test]
fn a_key_that_is_only_tried_out_leaves_the_backup_to_the_current_one() {
    let home = Household::found();
    let _node = home.serve();
    let backup = start_backup(&home, "backup", "yes");
    add(&home, 1);
    let shown = home.run(["recovery-key", "--replace"]).exited(1).stdout;
    let spare = restores(&backup, &shown, 1);
    let _spare = spare.serve();
    backed_up(&spare, 1);
    restores(&backup, &key(&home), 1);
}

#[test]
fn two_devices_that_each_go_on_alone_end_with_a_key_that_opens_what_both_have_stored() {
    let Three {
        homes: [home, _laptop, nas],
        nodes,
    } = Three::found();
    let backup = start_backup(&home, "backup", "yes");
    house::advance(seconds(5));
    for device in [&home, &nas] {
        assert_eq!(device.ask_node(THEFT)["outdated"], json!([]));
        backed_up(device, 0);
    }
    nodes.into_iter().flatten().for_each(Node::kill);
    nas.json(["devices", "recover"]);
    let node = home.serve();
    home.json(["devices", "recover"]);
    home.json(STOLEN);
    add(&home, 1);
    node.kill();
    let _node = nas.serve();
    house::settle();
    assert_eq!(key(&nas), key(&home), "the NAS has the key from the backup");
    // Its own branch still lists the laptop, which must not get that key.
    assert!(
        nas.run(REPLACE)
            .exited(1)
            .stderr
            .contains("“Laptop” is not removed")
    );
    nas.json(STOLEN);
    import(&nas, 2);
    // It has also adopted the photo of the other branch.
    backed_up(&nas, 2);
    restores(&backup, &key(&nas), 2);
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
    three.homes[0].json(["devices", "recover"]);
    assert_eq!(three.homes[0].json(STOLEN)["needs_password"], false);
    three.start(0);
    three.start(2);
    shows(&three.homes[0], THEFT, "needs_password", true);
    assert!(certificate(&three) != old, "the root is replaced");
}

#[test]
fn system_tokens_of_a_released_version_end_at_once_and_the_key_waits_for_its_update() {
    let Some(released) = Program::released("088a1b0") else {
        return;
    };
    let Three {
        homes: [mut home, laptop, mut nas],
        nodes,
    } = Three::found_with(&released);
    let mut nodes = nodes.into_iter().flatten();
    let [node, stolen, other] = [(); 3].map(|()| nodes.next().unwrap());
    let backup = start_backup(&home, "backup", "yes");
    let old = key(&home);
    let theirs = eventually("all devices know of tokens", || {
        let made = laptop.run(["tokens", "add", "Frame", "--scope", "admin"]);
        (made.code == Some(0)).then(|| made.stdout.trim().to_owned())
    });
    let wait_until_the_older_device_accepts = |is_accepted: bool| {
        eventually(&format!("the token is accepted: {is_accepted}"), || {
            (accepts(&other, &theirs) == is_accepted).then_some(())
        });
    };
    wait_until_the_older_device_accepts(true);
    add(&home, 1);
    stolen.kill();
    let node = home.updated(node, &Program::built());
    agree([&node, &other]);
    let said = home.run(STOLEN).exited(3).stdout;
    assert!(
        said.contains("Frame") && said.contains("Update and start Kinfolio on NAS"),
        "{said}"
    );
    assert!(!accepts(&node, &theirs));
    wait_until_the_older_device_accepts(false);
    let _ = home.run(REPLACE).exited(1);
    assert_eq!(key(&home), old);

    let other = nas.updated(other, &Program::built());
    house::settle();
    assert_eq!(home.ask_node(THEFT)["outdated"], json!([]));
    let new = home.json(REPLACE)["recovery_key"]
        .as_str()
        .unwrap()
        .to_owned();
    house::settle();
    assert_eq!(key(&nas), new);
    fs::write(nas.root().join("identity/recovery.key"), "damaged").unwrap();
    assert_eq!(nas.ask_node(KEY)["recovery_key"], new);
    add(&nas, 2);
    restores(&backup, &new, 2);
    let mut late = Household::nowhere();
    let invitation = home.run(["invite"]).succeeded().stdout;
    late.install(&released);
    let said = late
        .run(["join", invitation.trim(), "--device", "Late"])
        .exited(1)
        .stderr;
    assert!(said.contains("protocol"), "{said}");
    // A downgrade refuses the library, and leaves it as it is.
    assert!(other.terminate().success());
    nas.install(&released);
    let _ = nas.run(["status"]).exited(1);
    nas.install(&Program::built());
    assert_eq!(nas.json(["verify"])["ok"], true);
}

#[test]
fn system_a_device_that_was_off_goes_on_with_the_vote_of_a_cloud() {
    let cloud = Emulator::start(Cloud::S3);
    let home = Household::found();
    let node = home.serve_with(cloud.variables());
    let nas = home.joined("NAS");
    let off = nas.serve_with(cloud.variables());
    agree([&node, &off]);
    home.json([
        "household",
        "--bucket",
        &cloud.url("home"),
        "--encrypt-bucket",
        "yes",
        "--bucket-voter",
        "on",
    ]);
    house::settle();
    assert_eq!(home.ask_node(THEFT)["outdated"], json!([]));
    add(&home, 1);
    off.kill();
    let new = home.json(REPLACE)["recovery_key"].clone();
    agree([&node]);
    house::settle();
    assert_eq!(new, key(&home));
    add(&home, 2);
    node.kill();
    let back = nas.serve_with(cloud.variables());
    import(&nas, 3);
    nas.finds("", 3);
    agree([&back]);
    assert_eq!(new, key(&nas));
}
