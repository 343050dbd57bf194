//! The ledger in the bucket, and a household that comes back from it: with a folder, and with services that stand for
//! the clouds.

mod failures;
mod old_catalogs;
mod stores;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use harness::emulator::{Cloud, Emulator};
use harness::house::{self, seconds};
use harness::http::Client;
use harness::library::{Household, Node, Ran, ran};
use serde_json::{Value, json};

use crate::library::device_store::stored;

/// Where a household keeps its bucket, and with which variables.
#[derive(Clone)]
struct BackupAddress {
    url: String,
    variables: Vec<(String, String)>,
}

impl BackupAddress {
    fn folder(path: &Path) -> Self {
        fs::create_dir(path).unwrap();
        Self {
            url: format!("file://{}", path.display()),
            variables: Vec::new(),
        }
    }

    fn emulated(emulator: &Emulator, prefix: &str) -> Self {
        Self {
            url: emulator.url(prefix),
            variables: emulator.variables(),
        }
    }

    fn encrypted(mut self) -> Self {
        let encrypted = ("KINFOLIO_BUCKET_ENCRYPTED".to_owned(), "1".to_owned());
        self.variables.push(encrypted);
        self
    }

    /// What a node is given.
    fn set(&self) -> Vec<(String, String)> {
        let url = ("KINFOLIO_BUCKET_URL".to_owned(), self.url.clone());
        // A later value replaces this one.
        let plain = ("KINFOLIO_BUCKET_ENCRYPTED".to_owned(), "0".to_owned());
        [plain, url]
            .into_iter()
            .chain(self.variables.clone())
            .collect()
    }
}

fn import(home: &Household, count: u32) {
    let folder = home.sample(&format!("photos {count}"), count);
    home.json(["import".as_ref(), folder.as_os_str()]);
}

fn bucket(client: &Client) -> Value {
    client.get("/api/v1/tasks").is(200).json()["bucket"].clone()
}

/// The line of `/metrics` with the value of this metric.
fn metric(client: &Client, name: &str) -> String {
    let text = String::from_utf8(client.get("/metrics").is(200).body).unwrap();
    let line = text.lines().find(|line| line.starts_with(name));
    line.expect("the metric exists").to_owned()
}

/// Checks that the bucket holds every original and every block of this device. Returns the tip.
#[track_caller]
fn holds_all(client: &Client) -> Value {
    let told = bucket(client);
    let all = told["waiting"] == 0 && told["blocks_behind"] == 0 && told["trouble"].is_null();
    assert!(all, "{told}");
    let ledger = client.get("/api/v1/ledger").json();
    assert_eq!(told["blocks"], ledger["height"].as_u64().unwrap() + 1);
    ledger["tip"].clone()
}

/// The same when the devices have finished.
#[track_caller]
fn all_is_there(client: &Client) -> Value {
    house::settle();
    holds_all(client)
}

/// The same, and no task is left, whose end would be one more block.
#[track_caller]
fn backed_up_tip(client: &Client) -> Value {
    let last = all_is_there(client);
    let tasks = client.get("/api/v1/tasks").is(200).json();
    assert_eq!(tasks["tasks"], json!([]));
    last
}

/// Edits the photos of a household that serves, and waits until the bucket has that.
fn caption(home: &Household, client: &Client, text: &str) {
    home.json(["edit", "rating:0", "--caption", text]);
    all_is_there(client);
}

fn crc32c(bytes: &[u8]) -> u32 {
    let sum = bytes.iter().fold(!0, |sum: u32, byte| {
        (0..8).fold(sum ^ u32::from(*byte), |sum, _| {
            (sum >> 1) ^ if sum & 1 == 1 { 0x82F6_3B78 } else { 0 }
        })
    });
    !sum
}

/// A segment with the checksum that fits its bytes.
pub(crate) fn with_checksum(mut bytes: Vec<u8>) -> Vec<u8> {
    let end = bytes.len() - 4;
    let sum = crc32c(&bytes[..end]);
    bytes[end..].copy_from_slice(&sum.to_le_bytes());
    bytes
}

fn restore(to: &Household, place: &BackupAddress, key: &Path) -> Ran {
    let args = ["restore", &place.url, "--device", "New", "--json", "--key"];
    let mut command = to.command(args);
    ran(command.arg(key).envs(place.variables.clone()))
}

fn tip(client: &Client) -> Value {
    client.get("/api/v1/ledger").is(200).json()["tip"].clone()
}

/// Has everything that `photos` photos and this tip amount to.
fn is_whole(home: &Household, photos: u64, expected: &Value) {
    let verified = home.json(["verify", "--deep"]);
    assert_eq!(
        (&verified["ok"], &verified["faults"]),
        (&json!(true), &json!([]))
    );
    assert_eq!(verified["originals"], photos);
    let node = home.serve();
    let client = node.client();
    assert_eq!(tip(&client), *expected);
    assert_eq!(client.get("/api/v1/search").json()["total"], photos);
}

fn comes_back(place: &BackupAddress) {
    const PHOTOS: u32 = 12;
    let home = Household::found();
    import(&home, PHOTOS);
    let node = home.serve_with(place.set());
    let client = node.client();
    all_is_there(&client);
    home.json(["edit", "rating:0", "--add-tag", "holiday/greece"]);
    let key = home.recovery_key();
    let last = backed_up_tip(&client);
    node.kill();
    fs::remove_dir_all(home.root()).unwrap();

    let new = Household::nowhere();
    let restored = restore(&new, place, &key).succeeded().json();
    assert_eq!(restored["tip"], last);
    assert_eq!(restored["household"], "Test");
    assert_eq!(
        (&restored["originals"], &restored["missing"]),
        (&json!(PHOTOS), &json!([]))
    );
    is_whole(&new, u64::from(PHOTOS), &last);
    assert_eq!(new.json(["search", "tag:holiday/greece"])["total"], PHOTOS);
    let again = new.run(["recovery-key"]).succeeded().stdout;
    assert_eq!(again, fs::read_to_string(&key).unwrap());
    goes_on(&new, place, PHOTOS);
}

/// The first thing that is written on a restored device begins an epoch, of which it is the only
/// member; and the bucket takes that in.
fn goes_on(new: &Household, place: &BackupAddress, photos: u32) {
    // The bucket is asked first whether another device has.
    let args = ["edit", "rating:0", "--rating", "5", "--json"];
    let mut edit = new.command(args);
    let edited = ran(edit.envs(place.variables.clone())).succeeded().json();
    assert_eq!(edited["photos"], photos, "{edited}");
    let node = new.serve_with(place.set());
    let client = node.client();
    let ledger = client.get("/api/v1/ledger").is(200).json();
    assert_eq!(ledger["quorum"], true);
    let members = ledger["members"].as_array().unwrap();
    assert_eq!(members.len(), 1, "{members:?}");
    assert_eq!(members[0]["role"], "voter");
    let last = backed_up_tip(&client);
    let key = new.recovery_key();
    assert!(node.terminate().success());
    is_whole(new, u64::from(photos), &last);
    // What the bucket holds now leads through the epoch.
    let third = Household::nowhere();
    assert_eq!(restore(&third, place, &key).succeeded().json()["tip"], last);
    assert_eq!(third.json(["search", "rating:5"])["total"], photos);
    is_whole(&third, u64::from(photos), &last);
}

/// What was purged is not missed, and does not come back.
#[test]
fn purged_photos_are_not_restored() {
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("bucket");
    let place = BackupAddress::folder(&folder);
    let home = Household::found();
    import(&home, 5);
    let node = home.serve_with(place.set());
    let client = node.client();
    all_is_there(&client);
    let found = home.json(["search", "", "--limit", "1"]);
    let id = found["photos"][0]["id"].as_str().unwrap();
    let path = format!("/api/v1/photos/{id}");
    let _ = client
        .send("PATCH", &path, &json!({ "trash": true }))
        .is(200);
    home.run(["purge", id, "--yes"]).succeeded();
    let stored = folder.join("originals").join(&id[..2]).join(&id[2..4]);
    house::settle();
    assert!(!stored.join(id).exists(), "it is gone from the bucket");
    let last = backed_up_tip(&client);
    let key = home.recovery_key();
    node.kill();

    let new = Household::nowhere();
    let restored = restore(&new, &place, &key).succeeded().json();
    assert_eq!(
        (&restored["originals"], &restored["missing"]),
        (&json!(4), &json!([]))
    );
    is_whole(&new, 4, &last);
}

#[test]
fn a_household_is_restored_from_only_its_bucket_and_key() {
    let dir = tempfile::tempdir().unwrap();
    comes_back(&BackupAddress::folder(&dir.path().join("plain")));
    comes_back(&BackupAddress::folder(&dir.path().join("sealed")).encrypted());
    assert!(dir.path().join("sealed/encrypted").exists());
    assert!(!dir.path().join("sealed/ledger").exists());
}

#[test]
fn restoring_from_a_moved_backup_reports_the_configured_address() {
    let dir = tempfile::tempdir().unwrap();
    let [old, moved] = ["old", "moved"].map(|name| dir.path().join(name));
    let place = BackupAddress::folder(&old);
    let new_place = BackupAddress::folder(&moved);
    let home = Household::found();
    import(&home, 1);
    home.run([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &place.url,
    ])
    .succeeded();
    let node = home.serve();
    all_is_there(&node.client());
    let key = home.recovery_key();
    node.kill();
    let named = |place| {
        restore(&Household::nowhere(), place, &key)
            .succeeded()
            .json()["configured_bucket"]
            .clone()
    };
    assert_eq!(named(&place), Value::Null);
    fs::rename(old, moved).unwrap();
    assert_eq!(named(&new_place), place.url);
}

#[test]
fn system_a_household_is_restored_from_a_cloud() {
    for cloud in [Cloud::Azure, Cloud::S3] {
        let emulator = Emulator::start(cloud);
        let places = [
            BackupAddress::emulated(&emulator, "home"),
            BackupAddress::emulated(&emulator, "sealed").encrypted(),
        ];
        harness::combined(&places, cloud == Cloud::S3).for_each(comes_back);
    }
}

/// The segments in a folder, which must be numbered without gaps.
fn segments(folder: &Path) -> Vec<PathBuf> {
    let names = fs::read_dir(folder.join("ledger")).unwrap();
    let mut paths: Vec<_> = names.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    for (number, path) in paths.iter().enumerate() {
        assert!(path.ends_with(format!("{number:020}")), "{paths:?}");
    }
    paths
}

#[test]
fn two_devices_upload_one_ledger_to_the_bucket() {
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("nas");
    let place = BackupAddress::folder(&folder);
    let first = Household::found();
    let alone = first.serve_with(place.set());
    let second = first.joined("Laptop");
    let nodes = [alone, second.serve_with(place.set())];
    let clients = nodes.each_ref().map(Node::client);
    import(&first, 6);
    for n in 0..12 {
        let home = [&first, &second][n % 2];
        home.json(["edit", "rating:0", "--caption", &format!("round {n}")]);
        if n % 4 == 3 {
            all_is_there(&clients[0]);
            holds_all(&clients[1]);
        }
    }
    assert!(segments(&folder).len() > 2);
    let last = backed_up_tip(&clients[0]);
    assert_eq!(tip(&clients[1]), last);
    // Both have the household's key.
    let key = second.recovery_key();
    let same = first.run(["recovery-key"]).succeeded().stdout;
    assert_eq!(fs::read_to_string(&key).unwrap(), same);
    for home in [&first, &second] {
        let kept = fs::metadata(home.root().join("identity/recovery.key")).unwrap();
        assert_eq!(kept.permissions().mode() & 0o777, 0o600);
    }
    let new = Household::nowhere();
    assert_eq!(restore(&new, &place, &key).succeeded().json()["tip"], last);
    is_whole(&new, 6, &last);
}

#[test]
fn an_isolated_device_fetches_the_uploads_of_another_device_from_the_bucket() {
    let dir = tempfile::tempdir().unwrap();
    let place = BackupAddress::folder(&dir.path().join("nas"));
    let first = Household::found();
    let node = first.serve_with(place.set());
    import(&first, 3);
    let invitation = first.run(["invite", "--observer"]).succeeded().stdout;
    let second = Household::nowhere();
    let join = ["join", invitation.trim(), "--device", "Laptop"];
    ran(&mut second.command(join)).succeeded();
    // It learns of the backup from the ledger.
    let at_second = second.serve_with(place.set());
    house::settle();
    house::switch_off(at_second);
    // All of this happens while it is off, and nobody is there any more when it comes back.
    import(&first, 5);
    caption(&first, &node.client(), "while you were away");
    let last = backed_up_tip(&node.client());
    let total = node.client().get("/api/v1/search").json()["total"].clone();
    assert!(total.as_u64() > Some(3), "{total}");
    assert!(node.terminate().success());

    let node = second.serve_with(place.set());
    let client = node.client();
    house::settle();
    let found = client.get("/api/v1/search").json()["total"].clone();
    assert_eq!(tip(&client), last);
    assert_eq!(found, total);
    second.finds("away", total.as_u64().unwrap());
    assert_eq!(bucket(&client)["trouble"], Value::Null);
    assert!(node.terminate().success());

    // What goes beyond its chain is news, also where it has been there before.
    let node = first.serve_with(place.set());
    caption(&first, &node.client(), "and once more");
    let last = backed_up_tip(&node.client());
    assert!(node.terminate().success());
    let node = second.serve_with(place.set());
    let client = node.client();
    house::settle();
    assert_eq!(tip(&client), last, "it has the rest");
    assert_eq!(bucket(&client)["trouble"], Value::Null);
}

#[test]
fn after_an_outage_the_bucket_catches_up_and_an_idle_household_writes_nothing() {
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("nas");
    let away = dir.path().join("away");
    let place = BackupAddress::folder(&folder);
    let home = Household::found();
    let node = home.serve_with(place.set());
    let client = node.client();
    all_is_there(&client);
    fs::rename(&folder, &away).unwrap();
    import(&home, 5);
    house::settle();
    let told = bucket(&client);
    assert!(told["blocks_behind"].as_u64() > Some(0), "{told}");
    assert!(
        told["trouble"].to_string().contains("not mounted"),
        "{told}"
    );
    fs::rename(&away, &folder).unwrap();
    backed_up_tip(&client);
    assert!(node.terminate().success());
    let before = segments(&folder);
    let node = home.serve_with(place.set());
    house::advance(seconds(15));
    assert_eq!(segments(&folder), before);
    // What it remembers is not needed.
    assert!(node.terminate().success());
    stored(&home, "backup-progress").remove().unwrap();
    let node = home.serve_with(place.set());
    home.json(["edit", "rating:0", "--caption", "after"]);
    all_is_there(&node.client());
    assert!(segments(&folder).starts_with(&before));
}

#[test]
fn another_household_in_the_bucket_is_reported() {
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("nas");
    let place = BackupAddress::folder(&folder);
    let home = Household::found();
    let node = home.serve_with(place.set());
    all_is_there(&node.client());
    let behind = metric(&node.client(), "kinfolio_bucket_blocks_behind");
    assert!(behind.ends_with(" 0"), "{behind}");
    assert!(node.terminate().success());

    let other = Household::found();
    let node = other.serve_with(place.set());
    let client = node.client();
    house::settle();
    let told = bucket(&client)["trouble"].to_string();
    assert!(told.contains("another household"), "{told}");
    // How far the bucket is behind is unknown, so monitoring relies on this gauge.
    let up = metric(&client, "kinfolio_bucket_up");
    assert!(
        up.contains("another household") && up.ends_with(" 0"),
        "{up}"
    );
}
