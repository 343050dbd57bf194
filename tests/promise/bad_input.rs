//! Libraries that are copied while they run, clocks in 1970, last year's backup of the folder: nothing
//! is lost, and one sentence says what happened and what to do.

use harness::http::Client;
use harness::library::{Household, Node};
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::devices::copy;
use crate::world::{sha256, until};

/// A file name and a caption for each picture, and what they must be found by afterwards.
struct Album(Vec<(String, Vec<u8>)>);

impl Album {
    fn of(seed: u64, count: usize) -> Self {
        let mut prng = Prng::new(seed);
        let pictures = (0..count).map(|_| small(&mut prng));
        Self(pictures.map(|bytes| (sha256(&bytes), bytes)).collect())
    }

    /// Imports all and gives each a caption.
    fn import(&self, client: &Client) {
        for (id, bytes) in &self.0 {
            let sent = client.ask("POST", "/api/v1/files?name=a.png", &[], bytes);
            assert!(matches!(sent.status, 200 | 201), "{sent:?}");
            let change = json!({ "caption": format!("caption {}", &id[..8]) });
            let _ = client
                .send("PATCH", &format!("/api/v1/photos/{id}"), &change)
                .is(200);
        }
    }

    /// Waits until all are there, with their captions and originals.
    fn is_at(&self, client: &Client) {
        for (id, bytes) in &self.0 {
            until("every photo is there as it was", || {
                let path = format!("/api/v1/photos/{id}");
                let record = client.get(&path);
                if record.status != 200 {
                    return Some(format!("{path}: {}", record.status));
                }
                let caption = record.json()["caption"].clone();
                if caption != format!("caption {}", &id[..8]) {
                    return Some(format!("{path} has the caption {caption}"));
                }
                let original = client.get(&format!("{path}/original"));
                let same = original.status == 200 && original.body == *bytes;
                (!same).then(|| format!("{path} has no original: {}", original.status))
            });
        }
    }
}

fn ledger(node: &Node) -> Value {
    node.client().get("/api/v1/ledger").is(200).json()
}

fn is_well(node: &Node) {
    until("it goes on", || {
        let told = ledger(node);
        let well = told["standing"] == "good" && told["pending"] == 0;
        (!well).then(|| told.to_string())
    });
}

/// What `kinfolio status` says has all these words.
fn says(home: &Household, words: &[&str]) {
    until("it is said what happened and what to do", || {
        let told = home.run(["status"]).succeeded().stdout;
        let mut words = words.iter();
        let missing = words.find(|word| !told.contains(**word))?;
        Some(format!("{missing:?} is not in {told}"))
    });
}

#[test]
fn system_a_library_copied_during_an_import_continues_and_the_copy_is_detected() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let before = Album::of(1, 4);
    let meanwhile = Album::of(2, 25);
    let after = Album::of(3, 4);
    before.import(&client);
    let twin = Household::nowhere();
    std::thread::scope(|scope| {
        let work = scope.spawn(|| meanwhile.import(&client));
        copy(home.root(), twin.root());
        work.join().unwrap();
    });
    let copied = twin.serve();
    says(&twin, &["copied", "stop one of the two"]);
    before.is_at(&copied.client());
    // The copy decides nothing, and the first one is not disturbed.
    let rating = json!({ "query": "", "change": { "rating": 1 } });
    let edited = copied.client().send("POST", "/api/v1/edits", &rating);
    assert_eq!(edited.is(200).json()["state"], "pending");
    after.import(&client);
    assert!(copied.terminate().success());
    assert!(node.terminate().success());
    // Whether the first one needs a person's word now, it says itself.
    let node = home.serve();
    if ledger(&node)["standing"] == "healing" {
        says(&home, &["copied", "kinfolio devices recover"]);
        home.run(["devices", "recover", "--yes"]).succeeded();
    }
    is_well(&node);
    for album in [&before, &meanwhile, &after] {
        album.is_at(&node.client());
    }
    assert!(node.terminate().success());
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
}

#[test]
fn a_clock_in_1970_loses_nothing_and_is_reported() {
    let [(home, here), (laptop, other)] = Household::two();
    let first = Album::of(4, 3);
    let second = Album::of(5, 3);
    first.import(&here.client());
    first.is_at(&other.client());
    assert!(other.terminate().success());
    let Some(other) = laptop.serve_at_time(12 * 3600) else {
        return;
    };
    is_well(&other);
    second.import(&other.client());
    second.is_at(&here.client());
    // The later edit wins, whatever the clocks say.
    let (id, _) = &first.0[0];
    let path = format!("/api/v1/photos/{id}");
    let _ = other
        .client()
        .send("PATCH", &path, &json!({ "rating": 4 }))
        .is(200);
    until("both show the later rating", || {
        let rating = here.client().get(&path).json()["rating"].clone();
        (rating != 4).then(|| rating.to_string())
    });
    for device in [&home, &laptop] {
        says(device, &["clock of Laptop", " correct"]);
    }
    assert!(other.terminate().success());
    let other = laptop.serve();
    is_well(&other);
    for client in [here.client(), other.client()] {
        first.is_at(&client);
        second.is_at(&client);
    }
}

/// Nobody else is there to compare clocks with.
#[test]
fn a_lone_device_whose_clock_goes_back_to_1970_loses_nothing_and_says_so() {
    let home = Household::found();
    let node = home.serve();
    let first = Album::of(6, 3);
    let second = Album::of(7, 3);
    first.import(&node.client());
    assert!(node.terminate().success());
    let Some(node) = home.serve_at_time(12 * 3600) else {
        return;
    };
    second.import(&node.client());
    says(&home, &["clock"]);
    assert!(node.terminate().success());
    let node = home.serve();
    is_well(&node);
    first.is_at(&node.client());
    second.is_at(&node.client());
}

/// Last year's files are copied over those of today; what is only there today stays where it is.
#[test]
fn an_old_backup_copied_over_a_library_is_detected_and_peers_restore_the_rest() {
    let [(home, here), (laptop, other)] = Household::two();
    let old = Album::of(8, 3);
    let new = Album::of(9, 3);
    old.import(&here.client());
    old.is_at(&other.client());
    assert!(other.terminate().success());
    let backup = laptop.folder("last year");
    copy(laptop.root(), &backup);
    let other = laptop.serve();
    new.import(&other.client());
    is_well(&other);
    new.is_at(&here.client());
    assert!(other.terminate().success());
    assert!(here.terminate().success());
    copy(&backup.join("."), laptop.root());
    let other = laptop.serve();
    says(&laptop, &["restored from an earlier state"]);
    let here = home.serve();
    for node in [&here, &other] {
        is_well(node);
        old.is_at(&node.client());
        new.is_at(&node.client());
    }
}

/// The same in a household of one device, whose backup has the rest.
#[test]
fn an_old_backup_copied_over_the_only_library_needs_confirmation_and_is_complete() {
    let home = Household::found();
    let node = home.serve();
    let nas = home.folder("nas");
    std::fs::create_dir(&nas).unwrap();
    let bucket = format!("file://{}", nas.display());
    home.json(["household", "--bucket", &bucket, "--encrypt-bucket", "no"]);
    let old = Album::of(10, 3);
    let new = Album::of(11, 3);
    old.import(&node.client());
    assert!(node.terminate().success());
    let backup = home.folder("last year");
    copy(home.root(), &backup);
    let node = home.serve();
    new.import(&node.client());
    until("the backup has all", || {
        let told = ledger(&node)["bucket"].clone();
        let all = told["waiting"] == 0 && told["blocks_behind"] == 0 && told["trouble"].is_null();
        (!all).then(|| told.to_string())
    });
    assert!(node.terminate().success());
    copy(&backup.join("."), home.root());
    let node = home.serve();
    says(
        &home,
        &["restored from an earlier state", "kinfolio devices recover"],
    );
    old.is_at(&node.client());
    new.is_at(&node.client());
    home.run(["devices", "recover", "--yes"]).succeeded();
    is_well(&node);
    old.is_at(&node.client());
    new.is_at(&node.client());
}
