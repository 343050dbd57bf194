//! Backups on disks that come and go: an empty mount point, another disk or an older copy in the backup's
//! place is noticed, no original goes because of it, and each of several disks restores the household.

mod alarms;
mod marker;
mod new_disk;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use harness::disk::other_disk;
use harness::house::{self, seconds};
use harness::http::Client;
use harness::library::{Household, eventually, ran};
use serde_json::{Value, json};
use tempfile::TempDir;

/// Time enough to notice another disk. A device looks at least every ten seconds.
const NOTICE: Duration = seconds(15);

/// A household whose backup lies where disks are mounted.
struct Backup {
    home: Household,
    /// Where a disk lies while it is connected.
    mount: PathBuf,
}

impl Backup {
    fn new(encrypted: bool) -> Self {
        let home = Household::found();
        let mount = home.folder("backup");
        fs::create_dir(&mount).unwrap();
        let this = Self { home, mount };
        let encrypted = if encrypted { "yes" } else { "no" };
        let set = [
            "household",
            "--bucket",
            &this.url(),
            "--encrypt-bucket",
            encrypted,
        ];
        this.home.json(set);
        this
    }

    fn url(&self) -> String {
        format!("file://{}", self.mount.display())
    }

    /// Takes the disk out and puts it into this drawer; an empty mount point is left.
    fn unplug(&self, drawer: &str) {
        fs::rename(&self.mount, self.home.folder(drawer)).unwrap();
        fs::create_dir(&self.mount).unwrap();
    }

    /// Connects the disk from this drawer.
    fn plug_in(&self, drawer: &str) {
        fs::remove_dir(&self.mount).expect("nothing was written below the mount point");
        fs::rename(self.home.folder(drawer), &self.mount).unwrap();
    }

    /// A copy of what the backup holds now.
    fn copy(&self, drawer: &str) {
        copy(&self.mount, &self.home.folder(drawer));
    }

    /// A new device from what is connected now; what the command says.
    fn restored(&self) -> (Household, Value) {
        let new = Household::nowhere();
        let key = self.home.recovery_key();
        let mut restore =
            new.command(["restore", &self.url(), "--device", "New", "--json", "--key"]);
        let done = ran(restore.arg(key));
        assert!(done.code == Some(0) || done.code == Some(3), "{done:?}");
        let told = done.json();
        (new, told)
    }
}

fn copy(from: &Path, to: &Path) {
    let copied = Command::new("cp").arg("-a").args([from, to]).status();
    assert!(copied.unwrap().success());
}

/// Imports `count` photos, among them those of a smaller count; what their originals hold, by their ids.
fn import(home: &Household, count: u32) -> BTreeMap<String, Vec<u8>> {
    let folder = home.sample(&format!("photos {count}"), count);
    let receipt = home.json(["import".as_ref(), folder.as_os_str()]);
    let ids = receipt["ids"].as_array().unwrap().iter();
    let ids = ids.map(|id| id.as_str().unwrap().to_owned());
    let held = ids.map(|id| (id.clone(), fs::read(home.blob(&id)).unwrap()));
    held.collect()
}

fn told(client: &Client) -> Value {
    client.get("/api/v1/tasks").is(200).json()["bucket"].clone()
}

fn trouble_with(client: &Client, words: &str) -> String {
    house::advance(NOTICE);
    let trouble = told(client)["trouble"].as_str().unwrap().to_owned();
    assert!(trouble.contains(words), "{trouble}");
    trouble
}

/// Gives the device time to notice the connected disk, and expects that this holds every original and every block.
fn all_is_there(client: &Client) {
    house::advance(NOTICE);
    let told = told(client);
    // What is told may be of the disk before.
    let disks = told["disks"].as_array();
    let here = disks.is_none_or(|disks| disks.iter().any(|disk| disk["here"] == true));
    assert!(here, "{told}");
    assert_eq!([&told["waiting"], &told["blocks_behind"]], [0, 0], "{told}");
    let height = client.get("/api/v1/ledger").json()["height"].as_u64();
    assert_eq!(told["blocks"].as_u64(), height.map(|height| height + 1));
}

fn holds(folder: &Path, originals: &BTreeMap<String, Vec<u8>>) -> bool {
    let at = |id: &str| {
        folder
            .join("originals")
            .join(&id[..2])
            .join(&id[2..4])
            .join(id)
    };
    let mut all = originals.iter();
    all.all(|(id, bytes)| fs::read(at(id)).ok().as_ref() == Some(bytes))
}

fn kept(home: &Household, originals: &BTreeMap<String, Vec<u8>>) -> usize {
    originals.keys().filter(|id| home.blob(id).exists()).count()
}

#[test]
fn an_empty_mount_point_is_not_a_backup_and_causes_no_original_to_be_dropped() {
    for encrypted in [false, true] {
        let backup = Backup::new(encrypted);
        let home = &backup.home;
        let node = home.serve();
        let client = node.client();
        let mut originals = import(home, 4);
        all_is_there(&client);
        backup.unplug("drawer");
        // One that has nothing else to do with the disk finds it out, too.
        originals.append(&mut import(home, 6));
        home.json(["household", "--placement", "Here=on-demand", "--yes"]);
        let said = trouble_with(&client, "is empty");
        assert!(said.contains("--add-disk"), "what to do: {said}");
        assert_eq!(told(&client)["refused"], "empty");
        house::advance(seconds(30));
        assert_eq!(kept(home, &originals), originals.len());
        // Neither does another start take it for the old one.
        assert!(node.terminate().success());
        let node = home.serve();
        let client = node.client();
        trouble_with(&client, "is empty");
        house::advance(seconds(30));
        assert_eq!(kept(home, &originals), originals.len());

        backup.plug_in("drawer");
        house::advance(seconds(30));
        assert_eq!(
            kept(home, &originals),
            0,
            "all are stored, and none is kept here"
        );
        assert!(encrypted || holds(&backup.mount, &originals));
        for (id, bytes) in &originals {
            let url = format!("/api/v1/photos/{id}/original");
            assert!(client.get(&url).is(200).body == *bytes);
        }
    }
}

#[test]
fn an_empty_mount_point_does_not_replace_a_disk_that_was_unplugged_before_the_first_write() {
    let backup = Backup::new(false);
    let home = &backup.home;
    // A backup that holds nothing yet can still become an encrypted one.
    home.json(["household", "--encrypt-bucket", "yes"]);
    home.json(["household", "--encrypt-bucket", "no"]);
    backup.unplug("drawer");
    let node = home.serve();
    let client = node.client();
    let originals = import(home, 2);
    trouble_with(&client, "is empty");

    backup.plug_in("drawer");
    all_is_there(&client);
    assert!(holds(&backup.mount, &originals));
    assert!(!backup.mount.join(".kinfolio-chosen").exists());
}

#[test]
fn the_other_pc_does_not_take_its_empty_mount_point_for_a_disk_that_was_just_chosen() {
    let [(home, first), (laptop, second)] = Household::two();
    assert!(first.terminate().success() && second.terminate().success());
    let mount = home.folder("backup");
    fs::create_dir(&mount).unwrap();
    let backup = Backup { home, mount };
    backup.home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &backup.url(),
    ]);
    backup.unplug("drawer");
    let nodes = [backup.home.serve(), laptop.serve()];
    for node in &nodes {
        trouble_with(&node.client(), "is empty");
    }
    backup.plug_in("drawer");
    all_is_there(&nodes[0].client());
}

#[test]
fn each_of_two_alternating_disks_restores_the_household() {
    for encrypted in [false, true] {
        let backup = Backup::new(encrypted);
        let home = &backup.home;
        let node = home.serve();
        let client = node.client();
        let first = import(home, 3);
        all_is_there(&client);
        let tip_of_first = client.get("/api/v1/ledger").json()["tip"].clone();
        backup.unplug("first");
        home.run(["household", "--add-disk"]);
        let second = import(home, 5);
        all_is_there(&client);
        assert!(encrypted || holds(&backup.mount, &first) && holds(&backup.mount, &second));
        let tip = client.get("/api/v1/ledger").json()["tip"].clone();
        let (new, told_then) = backup.restored();
        assert_eq!(
            (&told_then["tip"], &told_then["originals"]),
            (&tip, &json!(5))
        );
        assert_eq!(new.json(["verify", "--deep"])["faults"], json!([]));

        // The other one is as old as its last visit, and says so.
        backup.unplug("second");
        backup.plug_in("first");
        house::advance(NOTICE);
        let disks = told(&client)["disks"].as_array().unwrap().clone();
        let is_first = |disk: &Value| disk["disk"] == "first" && disk["here"] == true;
        assert!(disks.iter().any(is_first), "{disks:?}");
        assert_eq!(disks.len(), 2, "{disks:?}");
        all_is_there(&client);
        assert!(
            encrypted || holds(&backup.mount, &second),
            "it got what it lacked"
        );
        let now = client.get("/api/v1/ledger").json()["tip"].clone();
        let (_, told_then) = backup.restored();
        assert_eq!(
            (&told_then["tip"], &told_then["originals"]),
            (&now, &json!(5))
        );
        assert_ne!(now, tip_of_first);
    }
}

#[test]
fn an_older_disk_reports_its_age_and_the_originals_that_only_the_other_disk_holds() {
    let backup = Backup::new(false);
    let home = &backup.home;
    let node = home.serve();
    let client = node.client();
    let before = import(home, 4);
    all_is_there(&client);
    backup.unplug("first");
    home.run(["household", "--add-disk"]).succeeded();
    all_is_there(&client);
    let mut only = import(home, 6);
    only.retain(|id, _| !before.contains_key(id));
    all_is_there(&client);
    backup.unplug("second");
    backup.plug_in("first");
    all_is_there(&client);
    assert!(node.terminate().success());
    // As if the disk had been taken out before the originals came.
    for id in only.keys() {
        let file = backup
            .mount
            .join("originals")
            .join(&id[..2])
            .join(&id[2..4])
            .join(id);
        fs::remove_file(file).unwrap();
    }
    let (new, told) = backup.restored();
    assert!(
        told["as_of"]
            .as_str()
            .is_some_and(|at| at.starts_with("20")),
        "{told}"
    );
    let missing = told["missing"].as_array().unwrap();
    assert_eq!((missing.len(), &told["originals"]), (2, &json!(4)));
    for one in missing {
        let why = one["reason"].as_str().unwrap();
        assert!(why.contains("is on the backup disk "), "{why}");
    }
    // With that disk in its place they come.
    backup.unplug("first");
    backup.plug_in("second");
    let node = new.serve();
    house::settle();
    assert_eq!(kept(&new, &only), 2, "all have come");
    assert!(node.terminate().success());
}

#[test]
fn a_backup_replaced_by_a_year_old_copy_is_detected_and_completed() {
    for is_running in [false, true] {
        let backup = Backup::new(false);
        let home = &backup.home;
        let node = home.serve();
        let old = import(home, 3);
        all_is_there(&node.client());
        backup.copy("last year");
        let new = import(home, 5);
        home.json(["edit", "rating:0", "--caption", "this year"]);
        all_is_there(&node.client());
        let running = if is_running {
            Some(node)
        } else {
            assert!(node.terminate().success());
            None
        };
        backup.unplug("broken");
        backup.plug_in("last year");
        let node = running.unwrap_or_else(|| home.serve());
        let client = node.client();
        // After a start, the report lasts only until the first look at the ledger, five seconds later.
        house::advance(if is_running { NOTICE } else { Duration::ZERO });
        let said = told(&client)["trouble"].to_string();
        assert!(said.contains("older copy"), "{said}");
        assert!(said.contains("stored again"), "{said}");
        all_is_there(&client);
        assert!(holds(&backup.mount, &old));
        assert!(holds(&backup.mount, &new));
        let tip = client.get("/api/v1/ledger").json()["tip"].clone();
        assert!(node.terminate().success());
        let (_, told) = backup.restored();
        assert_eq!((&told["tip"], &told["originals"]), (&tip, &json!(5)));
    }
}

#[test]
fn an_import_on_a_restored_device_waits_for_the_backup() {
    let backup = Backup::new(true);
    let home = &backup.home;
    let node = home.serve();
    import(home, 3);
    all_is_there(&node.client());
    assert!(node.terminate().success());
    let (new, _) = backup.restored();
    backup.unplug("drawer");
    let card = home.sample("card", 5);
    let said = new.run(["import".as_ref(), card.as_os_str()]).exited(3);
    assert!(said.stderr.contains("Connect that backup"), "{said:?}");
    let node = new.serve();
    let client = node.client();
    let job = || client.get("/api/v1/imports").json()["imports"][0].clone();
    house::settle();
    assert_ne!(job()["waiting_for"], json!([]));
    let status = new.run(["status"]).succeeded().stdout;
    assert!(status.contains("import     waits for "), "{status}");
    backup.plug_in("drawer");
    house::advance(NOTICE);
    let done = job();
    assert_eq!(done["state"], "done", "{done}");
    let told = [&done["found"], &done["added"], &done["duplicate"]];
    assert_eq!(told, [5, 2, 3], "{done}");
    assert_eq!(new.json(["verify", "--deep"])["ok"], true);
}

/// One original that is missing is a sign that there may be more.
#[test]
fn one_missing_original_triggers_a_check_of_the_whole_backup() {
    let backup = Backup::new(false);
    let home = &backup.home;
    let node = home.serve();
    let client = node.client();
    let originals = import(home, 9);
    all_is_there(&client);
    let ids: Vec<_> = originals.keys().collect();
    let at = |id: &str| {
        let below = backup.mount.join("originals").join(&id[..2]);
        below.join(&id[2..4]).join(id)
    };
    for id in &ids[..6] {
        fs::remove_file(at(id)).unwrap();
    }
    fs::write(at(ids[6]), "cut short").unwrap();
    // Somebody reads one of them.
    let blob = home.blob(ids[0]);
    let aside = home.folder("aside");
    fs::rename(&blob, &aside).unwrap();
    client.get(&format!("/api/v1/photos/{}/original", ids[0]));
    fs::rename(&aside, &blob).unwrap();
    house::settle();
    assert!(holds(&backup.mount, &originals), "all are there again");
}

/// A household whose backup the app has made on another disk than the library's.
pub(crate) struct External {
    pub(crate) home: Household,
    disks: TempDir,
}

impl External {
    pub(crate) fn of(home: Household) -> Self {
        let this = Self {
            home,
            disks: other_disk(),
        };
        fs::create_dir_all(this.folder()).unwrap();
        this.home.json([
            "household",
            "--encrypt-bucket",
            "no",
            "--bucket",
            this.folder().to_str().unwrap(),
        ]);
        this
    }

    /// Where a disk is while it is connected.
    pub(crate) fn drive(&self) -> PathBuf {
        self.disks.path().join("E")
    }

    pub(crate) fn folder(&self) -> PathBuf {
        self.drive().join("Kinfolio Backup")
    }

    pub(crate) fn unplug(&self, drawer: &str) {
        fs::rename(self.drive(), self.disks.path().join(drawer)).unwrap();
    }

    pub(crate) fn plug_in(&self, drawer: &str) {
        fs::rename(self.disks.path().join(drawer), self.drive()).unwrap();
    }

    fn swap_for_blank(&self, drawer: &str) {
        self.unplug(drawer);
        fs::create_dir(self.drive()).unwrap();
    }
}

/// The disks with their numbers of originals.
fn listed(client: &Client) -> Vec<(String, u64)> {
    let disks = told(client)["disks"].as_array().unwrap().clone();
    let entry = |disk: &Value| {
        let id = disk["disk"].as_str().unwrap().to_owned();
        (id, disk["originals"].as_u64().unwrap())
    };
    disks.iter().map(entry).collect()
}

#[test]
fn system_people_search_and_edit_while_a_slow_disk_is_busy() {
    let backup = Backup::new(false);
    let home = &backup.home;
    // Reading the original back takes longer than a test may run.
    let Some(_slow) = harness::disk::Slow::reading(&backup.mount, 50_000) else {
        return;
    };
    let node = home.serve();
    let file = home.folder("large.bin");
    fs::write(&file, vec![7; 50_000_000]).unwrap();
    let receipt = home.json(["import".as_ref(), file.as_os_str()]);
    let id = receipt["ids"][0].as_str().unwrap();
    let stored = backup
        .mount
        .join(format!("originals/{}/{}/{id}", &id[..2], &id[2..4]));
    // The disk is shown as connected, and still lacks the original.
    let is_busy = || {
        let status = told(&node.client());
        status["disks"][0]["here"] == true && status["waiting"] == 1
    };
    eventually("the original is read back", || {
        (stored.exists() && is_busy()).then_some(())
    });
    home.json(["edit", id, "--caption", "meanwhile"]);
    home.finds("meanwhile", 1);
    assert!(is_busy(), "{}", told(&node.client()));
}
