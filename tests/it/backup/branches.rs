//! The bucket where the household's history has several lines, and where it loses a part of it.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::house::{self, seconds};
use harness::http::{Answer, Client};
use harness::library::{Household, Node, Ran, ran};
use serde_json::{Value, json};

use crate::library::device_store::stored;

/// How often a device looks for other branches in the bucket.
const BRANCH_CHECK: Duration = seconds(15);

/// A folder that is the household's bucket.
struct BackupFolder(PathBuf);

impl BackupFolder {
    fn made(path: PathBuf) -> Self {
        fs::create_dir(&path).unwrap();
        Self(path)
    }

    fn url(&self) -> String {
        format!("file://{}", self.0.display())
    }

    fn set(&self) -> [(String, String); 2] {
        [
            ("KINFOLIO_BUCKET_URL".to_owned(), self.url()),
            ("KINFOLIO_BUCKET_ENCRYPTED".to_owned(), "0".to_owned()),
        ]
    }

    /// The segments of the first line.
    fn segments(&self) -> Vec<PathBuf> {
        let found = fs::read_dir(self.0.join("ledger")).unwrap();
        let mut found: Vec<_> = found.map(|entry| entry.unwrap().path()).collect();
        found.retain(|path| path.is_file());
        found.sort();
        found
    }

    fn restore(&self, device: &str, key: &Path) -> (Household, Value) {
        let new = Household::nowhere();
        let url = self.url();
        let args = ["restore", &url, "--device", device, "--json", "--key"];
        let restored = ran(new.command(args).arg(key)).succeeded().json();
        (new, restored)
    }
}

fn import(home: &Household, count: u32) {
    let folder = home.sample(&format!("photos {count}"), count);
    home.json(["import".as_ref(), folder.as_os_str()]);
}

fn caption(home: &Household, text: &str) {
    home.json(["edit", "rating:0", "--caption", text]);
}

fn tip(client: &Client) -> Value {
    client.get("/api/v1/ledger").is(200).json()["tip"].clone()
}

fn bucket(client: &Client) -> Value {
    client.get("/api/v1/tasks").is(200).json()["bucket"].clone()
}

#[track_caller]
fn all_is_there(client: &Client) {
    house::settle();
    let told = bucket(client);
    let height = client.get("/api/v1/ledger").json()["height"]
        .as_u64()
        .unwrap();
    assert_eq!(
        [&told["blocks"], &told["waiting"]],
        [height + 1, 0],
        "{told}"
    );
}

/// Two of three devices are lost after they have put blocks into the bucket that the third has never
/// seen. It goes on, the bucket takes that in beside the old line, and leads to it.
#[test]
fn a_partitioned_survivor_has_its_own_branch_in_the_bucket() {
    let dir = tempfile::tempdir().unwrap();
    let place = BackupFolder::made(dir.path().join("nas"));
    let first = Household::found();
    let alone = first.serve_with(place.set());
    import(&first, 4);
    let second = first.joined("Laptop");
    let laptop = second.serve_with(place.set());
    let third = first.joined("Attic");
    let attic = third.serve_with(place.set());
    house::settle();
    let members = alone.client().get("/api/v1/ledger").json()["members"].clone();
    let votes = members.as_array().unwrap().iter();
    assert_eq!(
        votes.filter(|one| one["role"] == "voter").count(),
        3,
        "all three vote"
    );
    caption(&first, "all of us");
    house::settle();
    assert_eq!(
        tip(&attic.client()),
        tip(&alone.client()),
        "the third has it"
    );
    assert!(attic.terminate().success());
    caption(&first, "without the third");
    caption(&second, "and once more");
    all_is_there(&alone.client());
    let lost = tip(&alone.client());
    let before = place.segments();
    alone.kill();
    laptop.kill();

    // It cannot reach the bucket either.
    let attic = third.serve();
    assert_ne!(tip(&attic.client()), lost);
    third.json(["devices", "recover", "--yes"]);
    caption(&third, "I am what is left");
    assert!(attic.terminate().success());
    let attic = third.serve_with(place.set());
    let client = attic.client();
    caption(&third, "and I go on");
    all_is_there(&client);
    let last = tip(&client);
    assert!(bucket(&client)["trouble"].is_null(), "{}", bucket(&client));
    assert!(place.segments().starts_with(&before), "the old line stays");
    let key = third.recovery_key();
    assert!(attic.terminate().success());
    let (new, restored) = place.restore("New", &key);
    assert_eq!(restored["tip"], last);
    // What the lost ones wrote last is on another branch, and that is told.
    let others = restored["others"].to_string();
    assert!(others.contains("continued after block"), "{restored}");
    assert_eq!(new.json(["search", "go on"])["total"], 4);
    assert_eq!(new.json(["verify", "--deep"])["ok"], true);

    // Another start, with what it has noted, and without.
    for forgets in [false, true] {
        if forgets {
            stored(&third, "backup-progress").remove().unwrap();
        }
        let attic = third.serve_with(place.set());
        caption(&third, &format!("forgetful: {forgets}"));
        all_is_there(&attic.client());
        let last = tip(&attic.client());
        assert!(attic.terminate().success());
        assert_eq!(place.restore("Newer", &key).1["tip"], last);
    }

    // The old line is gone on with after all, by those who were thought lost: each has its own place.
    let old = [
        first.serve_with(place.set()),
        second.serve_with(place.set()),
    ];
    let clients = old.each_ref().map(Node::client);
    house::settle();
    let ledger = clients[0].get("/api/v1/ledger").json();
    assert_eq!(ledger["quorum"], true, "the two are together");
    caption(&first, "we are not lost");
    all_is_there(&clients[0]);
    let told = bucket(&clients[0])["trouble"].to_string();
    assert!(told.contains("“Attic” continues separately"), "{told}");
    assert!(told.contains("kinfolio devices follow "), "{told}");
    assert!(place.segments().len() > before.len());
}

/// Edits by a restored device; whether it may.
fn edit(home: &Household, text: &str) -> Ran {
    home.run(["edit", "rating:0", "--caption", text])
}

/// A device that was thought lost, and went on in the ledger that the restored one has left.
#[test]
fn a_ledger_that_diverges_from_the_restored_one_is_reported() {
    let dir = tempfile::tempdir().unwrap();
    let place = BackupFolder::made(dir.path().join("nas"));
    let home = Household::found();
    import(&home, 3);
    let old = home.serve_with(place.set());
    all_is_there(&old.client());
    let key = home.recovery_key();
    assert!(old.terminate().success());
    let (late, _) = place.restore("Late", &key);
    let (desk, told) = place.restore("Desk", &key);
    assert_eq!(told["others"], json!([]));
    edit(&desk, "at the desk").succeeded();
    let new = desk.serve_with(place.set());
    all_is_there(&new.client());
    let old = home.serve_with(place.set());
    // It is not reported for only running. But it may finish a task of its last run, and that is a block.
    let fork = told["tip"].clone();
    let has_written = || tip(&old.client()) != fork;
    let second = place.restore("Second", &key).1;
    assert!(second["others"] == json!([]) || has_written(), "{second}");

    // Neither hears of the other but from the bucket.
    let told = |client: &Client, says: &str| {
        house::advance(BRANCH_CHECK);
        let trouble = bucket(client)["trouble"].as_str().unwrap().to_owned();
        assert!(trouble.contains(says), "{trouble}");
        trouble
    };
    let says = told(&old.client(), "“Desk” continues separately");
    assert!(says.contains("kinfolio join"), "{says}");
    let backup = bucket(&new.client());
    assert!(backup["trouble"].is_null() || has_written(), "{backup}");
    edit(&home, "at home").succeeded();
    all_is_there(&old.client());
    told(
        &new.client(),
        ", which was thought lost, continues separately",
    );
    // Who was restored before that, and has changed nothing, does not take a living device's place.
    let refused = edit(&late, "too late").exited(1).stderr;
    assert!(
        refused.contains("another device of this household is still in use"),
        "{refused}"
    );
    assert!(refused.contains("devices recover"), "{refused}");
    let (third, told) = place.restore("Third", &key);
    assert_eq!(told["tip"], tip(&new.client()));
    let others = told["others"].to_string();
    assert!(others.contains("continued after block"), "{told}");
    // The later caption counts, though it is from the other branch.
    assert_eq!(third.json(["search", "home"])["total"], 3);
}

#[test]
fn only_one_of_two_devices_restored_from_the_same_bucket_continues() {
    let dir = tempfile::tempdir().unwrap();
    let place = BackupFolder::made(dir.path().join("nas"));
    let home = Household::found();
    import(&home, 3);
    let node = home.serve_with(place.set());
    all_is_there(&node.client());
    let key = home.recovery_key();
    node.kill();
    let names = ["Desk", "Sofa"];
    let restored = names.map(|name| place.restore(name, &key).0);
    let nodes = restored.each_ref().map(|home| home.serve_with(place.set()));
    let mine = json!({ "query": "rating:0", "change": { "caption": "mine" } }).to_string();
    let headers = [("content-type", "application/json")];
    let edits = restored.each_ref().map(|home| {
        home.at_socket()
            .begin("POST", "/api/v1/edits", &headers, mine.as_bytes())
    });
    let wrote = edits.map(|mut edit| Answer::read_from(&mut *edit).status == 200);
    assert_ne!(wrote[0], wrote[1], "one of them goes on, and one only");
    let winner = usize::from(wrote[1]);
    let loser = 1 - winner;
    let client = nodes[winner].client();
    all_is_there(&client);
    let last = tip(&client);
    // However often it is tried, and with nobody there to ask but the bucket.
    let before = tip(&nodes[loser].client());
    let says = format!("already continues on another device, “{}”", names[winner]);
    for _ in 0..2 {
        let refused = edit(&restored[loser], "mine, too").exited(1).stderr;
        assert!(refused.contains(&says), "{refused}");
        assert!(refused.contains("kinfolio join"), "{refused}");
    }
    assert_eq!(tip(&nodes[loser].client()), before);
    // And before it is tried.
    house::advance(BRANCH_CHECK);
    let trouble = bucket(&nodes[loser].client())["trouble"].to_string();
    assert!(trouble.contains(&says), "{trouble}");
    assert_eq!(edit(&restored[winner], "again").succeeded().stderr, "");
    all_is_there(&client);
    assert_ne!(tip(&client), last);
    let last = tip(&client);
    for node in nodes {
        node.kill();
    }
    // A person who restores once more has seen that, and may go on after it.
    let (third, told) = place.restore("Third", &key);
    assert_eq!(told["tip"], last);
    edit(&third, "a third life").succeeded();
    let node = third.serve_with(place.set());
    all_is_there(&node.client());
    let last = tip(&node.client());
    assert!(node.terminate().success());
    assert_eq!(place.restore("Fourth", &key).1["tip"], last);
    // Without the bucket nobody knows, and a person's word counts.
    fs::rename(&place.0, dir.path().join("gone")).unwrap();
    let refused = edit(&restored[loser], "mine, too").exited(1).stderr;
    assert!(refused.contains("devices recover"), "{refused}");
    let node = restored[loser].serve();
    restored[loser]
        .run(["devices", "recover", "--yes"])
        .succeeded();
    let caption = restored[loser].json(["edit", "rating:0", "--caption", "on its own"]);
    assert_eq!(caption["state"], "committed", "{caption}");
    assert_ne!(tip(&node.client()), before);
}

#[test]
fn ledger_data_lost_from_the_bucket_is_reported_and_uploaded_again() {
    let dir = tempfile::tempdir().unwrap();
    let place = BackupFolder::made(dir.path().join("nas"));
    let home = Household::found();
    import(&home, 3);
    let key = home.recovery_key();
    for case in ["the end", "a hole", "all"] {
        let node = home.serve_with(place.set());
        let client = node.client();
        all_is_there(&client);
        for n in 0.. {
            if place.segments().len() > 5 {
                break;
            }
            caption(&home, &format!("{case}: round {n}"));
            all_is_there(&client);
        }
        let height = client.get("/api/v1/ledger").json()["height"].as_u64();
        assert!(node.terminate().success());
        let whole = place.segments();
        let lost = match case {
            "the end" => &whole[whole.len() - 2..],
            "a hole" => &whole[2..3],
            _ => &whole[..],
        };
        for path in lost {
            fs::remove_file(path).unwrap();
        }
        let node = home.serve_with(place.set());
        let client = node.client();
        // A hole is simply filled. A lost end may mean that the disk is an older copy, so people are told.
        house::pass(seconds(3));
        if case != "a hole" {
            let told = bucket(&client)["trouble"].to_string();
            let says = "a part of the household's ledger is missing";
            assert!(told.contains(says), "{case}: {told}");
            assert!(told.contains(&place.url()), "{told}");
            let metrics = String::from_utf8(client.get("/metrics").is(200).body).unwrap();
            assert!(metrics.contains("ledger is missing"), "{metrics}");
        }
        all_is_there(&client);
        assert!(lost[0].exists(), "it is there again");
        assert!(node.terminate().success());
        // Background work may have added blocks since.
        let restored = place.restore("New", &key).1;
        assert!(restored["height"].as_u64() >= height, "{case}: {restored}");
    }
}
