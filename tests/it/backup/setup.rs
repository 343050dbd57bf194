//! Setting up the backup without a URL and without the environment.

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::Command;

use harness::emulator::{Cloud, Emulator};
use harness::gateway::{Gateway, refuse_conditions};
use harness::house;
use harness::http::Answer;
use harness::library::{Household, Node, ran};
use serde_json::{Value, json};

use crate::backup::{is_complete, wait_for_trouble, wait_until_complete};

const CREDENTIALS: &str = "backup-credentials.json";

fn post(node: &Node, route: &str, location: &Value) -> Answer {
    node.client()
        .send("POST", &format!("/api/v1/backup/{route}"), location)
}

fn status(node: &Node) -> Value {
    node.client().get("/api/v1/tasks").json()["bucket"].clone()
}

fn add_file(node: &Node, number: u8) {
    let path = "/api/v1/files?name=a.txt";
    drop(
        node.client()
            .ask("POST", path, &[], &[b'a', number])
            .is(201),
    );
}

/// Adds a file to a real program, and waits until the backup has the whole ledger and `count` originals.
fn backs_up(node: &Node, count: u8) {
    add_file(node, count);
    wait_until_complete(&node.client(), count.into());
}

#[test]
fn smoke_a_plain_path_is_backed_up_to_and_restored_from() {
    let home = Household::found();
    let node = home.serve();
    let name = "Fotos #2 für 100%";
    fs::create_dir(home.folder(name)).unwrap();
    let set = |bucket| node.client().send("PATCH", "/api/v1/household", &bucket);
    set(json!({ "bucket": name })).is_problem(400, "bad_setting");
    drop(set(json!({ "bucket": home.folder(name) })).is(200));
    backs_up(&node, 1);

    let new = Household::nowhere();
    let mut restore = new.command(["restore", name, "--key"]);
    restore
        .arg(home.recovery_key())
        .current_dir(home.folder(""));
    let said = ran(&mut restore).succeeded().stdout;
    assert!(
        said.contains("password, certificate, webhooks, watched folders"),
        "{said}"
    );
    let again = ran(restore.arg("--json")).succeeded().json();
    assert_eq!(again["originals"], 1);
    assert_eq!(again["configured_bucket"], Value::Null);
    assert_eq!(
        again["not_restored"],
        json!(["password", "certificate", "webhooks", "watched_folders"])
    );
}

#[test]
fn system_the_command_takes_relative_paths_and_warns_of_the_librarys_disk() {
    let home = Household::found();
    let other_disk = harness::disk::other_disk();
    let set = |text| {
        ran(home
            .command(["household", "--json", "--bucket", text])
            .current_dir(home.root()))
    };
    assert!(set("../usb").succeeded().stderr.contains("does not exist"));
    fs::create_dir(home.folder("usb")).unwrap();
    let near = set("../usb/").succeeded();
    assert_eq!(
        near.json()["bucket"],
        format!("file://{}", home.folder("usb").display())
    );
    assert!(near.stderr.contains("same disk"), "{near:?}");
    let far = set(other_disk.path().to_str().unwrap()).succeeded();
    assert!(!far.stderr.contains("kinfolio: "), "{far:?}");
    assert!(far.stderr.contains("kinfolio-key1"), "{far:?}");
    for mistake in ["off", "s3:/photos", ""] {
        assert!(set(mistake).stderr.contains("not valid"), "{mistake}");
    }
}

#[test]
fn a_connected_disk_is_offered_and_gets_a_folder() {
    let home = Household::found();
    let mounts = home.folder("media");
    let usb = harness::disk::other_disk();
    fs::create_dir_all(mounts.join("Own/Letters")).unwrap();
    symlink(usb.path(), mounts.join("USB")).unwrap();
    let node = home.serve_with([("KINFOLIO_MOUNTS".into(), mounts.display().to_string())]);
    let disks = || node.client().get("/api/v1/backup/disks").is(200).json();
    let found = disks();
    let folder = mounts.join("USB/Kinfolio Backup");
    assert_eq!(found[0]["backup"], json!(folder));
    assert_eq!(found[0]["has_backup"], false);
    assert!(found[0]["free_bytes"].as_u64() > Some(0));
    assert_eq!(
        [0, 1].map(|n| found[n]["on_library_disk"] == true),
        [false, true]
    );
    assert_eq!(found[1]["folders"], json!([mounts.join("Own/Letters")]));

    for missing in ["Unplugged/Kinfolio Backup", "USB/Typing mistake"] {
        post(&node, "prepare", &json!({ "bucket": mounts.join(missing) }))
            .is_problem(409, "bucket_missing");
    }
    let location = json!({ "bucket": folder });
    assert_eq!(
        post(&node, "prepare", &location).is(200).json()["can_vote"],
        false
    );
    drop(
        node.client()
            .send("PATCH", "/api/v1/household", &location)
            .is(200),
    );
    add_file(&node, 1);
    house::settle();
    assert!(is_complete(&status(&node), 1), "{}", status(&node));
    assert_eq!(disks()[0]["has_backup"], true);
    // What remains of an unplugged disk is an empty folder.
    fs::remove_file(mounts.join("USB")).unwrap();
    fs::create_dir(mounts.join("USB")).unwrap();
    post(&node, "prepare", &location).is_problem(409, "bucket_missing");
}

#[test]
fn system_credentials_work_at_once_and_stay_on_their_device() {
    for cloud in [Cloud::S3, Cloud::Azure] {
        let emulator = Emulator::start(cloud);
        let [(first, one), (second, two)] = Household::two();
        let url = emulator.url("home");
        let credentials = emulator.credentials();
        let location = json!({ "bucket": url, "credentials": credentials });
        let files_with_secret = |home: &Household| {
            let secret = credentials["secret"].as_str().unwrap();
            ran(Command::new("grep")
                .args(["-rlF", secret])
                .current_dir(home.root()))
            .stdout
        };
        let tested = post(&one, "test", &location).is(200).json();
        assert_eq!(tested, json!({ "has_backup": false, "can_vote": true }));
        assert_eq!(files_with_secret(&first), "");
        drop(post(&one, "prepare", &location).is(200));
        first.json(["household", "--bucket", &url, "--encrypt-bucket", "yes"]);
        backs_up(&one, 1);
        let trouble = wait_for_trouble(&two.client());
        assert!(trouble.contains("no credentials"), "{trouble}");
        assert_eq!(files_with_secret(&second), "");
        let tested = post(&two, "prepare", &location).is(200).json();
        assert_eq!(tested, json!({ "has_backup": true, "can_vote": true }));
        backs_up(&two, 2);

        assert!(one.terminate().success());
        let found = files_with_secret(&first);
        let mut found: Vec<&str> = found.lines().collect();
        found.sort_unstable();
        assert_eq!(found, [CREDENTIALS, &format!("spare/{CREDENTIALS}")]);
        for name in found {
            let file = fs::metadata(first.root().join(name)).unwrap();
            assert_eq!(file.permissions().mode() & 0o777, 0o600);
        }
        backs_up(&first.serve_with(emulator.wrong_variables()), 3);
    }
}

#[test]
fn system_wrong_credentials_replace_nothing_and_a_damaged_file_is_replaced() {
    let emulator = Emulator::start(Cloud::Azure);
    let home = Household::found();
    let node = home.serve();
    let url = emulator.url("home");
    fs::write(home.root().join(CREDENTIALS), "{ half").unwrap();
    let without = json!({ "bucket": url });
    post(&node, "test", &without).is_problem(409, "bucket_no_credentials");
    let right = json!({ "bucket": url, "credentials": emulator.credentials() });
    drop(post(&node, "prepare", &right).is(200));
    for (field, value, status, code) in [
        ("/credentials/secret", "hunter22", 409, "bucket_credentials"),
        ("/credentials/secret", "hunter2!", 409, "bucket_credentials"),
        (
            "/credentials/secret",
            "sv=1&sig=hunter2",
            409,
            "bucket_credentials",
        ),
        ("/credentials/account", "hunter2\n2", 400, "bad_credentials"),
        ("/bucket", "az://other/home", 409, "bucket_missing"),
        ("/bucket", "az://`photos`", 400, "bucket_address"),
    ] {
        let mut wrong = right.clone();
        *wrong.pointer_mut(field).unwrap() = value.into();
        let answer = post(&node, "prepare", &wrong);
        answer.is_problem(status, code);
        assert!(!answer.json().to_string().contains("hunter2"));
    }
    drop(post(&node, "test", &without).is(200));
}

#[test]
fn system_a_store_without_conditions_passes_without_a_vote_and_replaces_an_open_connection() {
    let emulator = Emulator::start(Cloud::S3);
    let gateway = Gateway::start(Some(&emulator), refuse_conditions);
    let home = Household::found();
    let node = home.serve_with(emulator.variables());
    let url = emulator.url("home");
    home.json(["household", "--bucket", &url]);
    backs_up(&node, 1);
    let mut location = json!({ "bucket": url, "credentials": emulator.credentials() });
    location["credentials"]["endpoint"] = format!("http://{}", gateway.address).into();
    let has_written = |part: &str| {
        gateway
            .requests()
            .iter()
            .any(|one| one.method == "PUT" && one.target.contains(part))
    };
    drop(post(&node, "test?read_only=true", &location).is(200));
    assert!(!has_written(""));
    assert_eq!(
        post(&node, "prepare", &location).is(200).json()["can_vote"],
        false
    );
    backs_up(&node, 2);
    assert!(has_written("sealed"));
}
