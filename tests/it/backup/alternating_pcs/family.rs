//! Two PCs, their backup, and what all of them should show.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::emulator::Emulator;
use harness::house::{self, seconds};
use harness::library::{Household, Node, Ran, eventually, ran};
use harness::pictures;
use harness::prng::Prng;
use serde_json::{Value, json};
use tempfile::TempDir;

pub(crate) struct Family {
    pub(crate) pcs: [Household; 2],
    pub(crate) folder: PathBuf,
    pub(crate) variables: Vec<(String, String)>,
    pub(crate) address: String,
    dir: TempDir,
    prng: Prng,
    photos: BTreeMap<String, Expected>,
    /// The photos of the last turn.
    newest: Option<[String; 2]>,
}

#[derive(Debug, Default)]
struct Expected {
    tags: Vec<String>,
    trashed: bool,
    /// The entries in its history after the import.
    edits: usize,
}

pub(crate) fn ledger(node: &Node) -> Value {
    node.client().get("/api/v1/ledger").is(200).json()
}

/// A story checks this after `time`. Real programs are asked until it is true, because a backup has timers that
/// settling does not wait for.
#[track_caller]
pub(crate) fn expect_after(time: Duration, what: &str, mut is_true: impl FnMut() -> bool) {
    if house::is_story() {
        house::advance(time);
        assert!(is_true(), "it is not true that {what}");
    } else {
        eventually(what, || is_true().then_some(()));
    }
}

/// The device says that the backup has everything. With a real program, this returns as soon as it does.
#[track_caller]
pub(crate) fn backed_up(node: &Node) {
    expect_after(seconds(5), "the backup is up to date", || {
        let bucket = &ledger(node)["bucket"];
        bucket["waiting"] == 0 && bucket["blocks_behind"] == 0
    });
}

/// The backup's card has these words when the devices have finished.
#[track_caller]
pub(crate) fn says(node: &Node, words: &str) {
    house::settle();
    let trouble = &ledger(node)["bucket"]["trouble"];
    assert!(
        trouble.as_str().is_some_and(|text| text.contains(words)),
        "{trouble}"
    );
}

/// All these devices vote, and have a quorum, the same tip and nothing pending.
#[track_caller]
pub(crate) fn agree<'a>(nodes: impl IntoIterator<Item = &'a Node> + Copy) {
    expect_after(seconds(5), "the devices agree", || {
        let ledgers: Vec<_> = nodes.into_iter().map(ledger).collect();
        ledgers.iter().all(|one| {
            let votes = one["quorum"] == true && one["device"]["role"] == "voter";
            votes && one["pending"] == 0 && one["tip"] == ledgers[0]["tip"]
        })
    });
}

/// The files below a folder, sorted.
pub(crate) fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path());
    let mut found: Vec<_> = paths
        .flat_map(|path| {
            if path.is_dir() {
                files(&path)
            } else {
                vec![path]
            }
        })
        .collect();
    found.sort();
    found
}

impl Family {
    /// Both PCs are off.
    pub(crate) fn without_backup() -> Self {
        let first = Household::found();
        let node = first.serve();
        let second = first.joined("Laptop");
        let nodes = [node, second.serve()];
        agree(&nodes);
        let dir = TempDir::new().unwrap();
        let folder = dir.path().join("backup");
        fs::create_dir(&folder).unwrap();
        fs::copy(first.recovery_key(), dir.path().join("key")).unwrap();
        for node in nodes {
            node.terminate();
        }
        let address = format!("file://{}", folder.display());
        Self {
            pcs: [first, second],
            folder,
            variables: Vec::new(),
            address,
            dir,
            prng: Prng::new(38),
            photos: BTreeMap::new(),
            newest: None,
        }
    }

    pub(crate) fn with_folder() -> Self {
        Self::without_backup().set_backup("no")
    }

    pub(crate) fn with_cloud(cloud: &Emulator) -> Self {
        Self {
            address: cloud.url("home"),
            variables: cloud.variables(),
            ..Self::without_backup()
        }
        .set_backup("yes")
    }

    pub(crate) fn set_backup(self, encrypted: &str) -> Self {
        let nodes = self.meet();
        self.pcs[0]
            .run([
                "household",
                "--bucket",
                &self.address,
                "--encrypt-bucket",
                encrypted,
            ])
            .succeeded();
        nodes.iter().for_each(backed_up);
        agree(&nodes);
        for node in nodes {
            node.terminate();
        }
        self
    }

    /// Makes the folder the backup on one PC.
    pub(crate) fn choose_backup(&self, pc: usize, encrypted: &str) {
        self.pcs[pc]
            .run([
                "household",
                "--bucket",
                self.folder.to_str().unwrap(),
                "--encrypt-bucket",
                encrypted,
            ])
            .succeeded();
    }

    pub(crate) fn start(&self, pc: usize) -> Node {
        self.pcs[pc].serve_with(self.variables.clone())
    }

    /// Switches both on, and checks that they agree.
    pub(crate) fn meet(&self) -> [Node; 2] {
        let nodes = [self.start(0), self.start(1)];
        agree(&nodes);
        (0..2).for_each(|pc| self.expect_decided(pc, &nodes[pc]));
        nodes
    }

    /// The PC loses power once it says that the backup is up to date.
    pub(crate) fn take_turn(&mut self, pc: usize) {
        let node = self.start(pc);
        self.expect_all(pc, &node);
        self.work(&node);
        self.expect_all(pc, &node);
        backed_up(&node);
        node.kill();
    }

    pub(crate) fn import(&mut self, node: &Node) -> String {
        let path = format!("/api/v1/files?name={}.jpg", self.photos.len());
        let answer = node
            .client()
            .ask("POST", &path, &[], &pictures::small(&mut self.prng));
        let id = answer.json()["id"].as_str().unwrap().to_owned();
        self.photos.insert(id.clone(), Expected::default());
        id
    }

    /// Imports and tags new photos. Retags, trashes and undoes on those of the turn before.
    pub(crate) fn work(&mut self, node: &Node) {
        let new = [self.import(node), self.import(node)];
        self.edit(node, &new[0], &json!({"add_tags": ["new"]})).tags = vec!["new".to_owned()];
        if let Some([tagged, plain]) = self.newest.replace(new) {
            self.edit(
                node,
                &tagged,
                &json!({"remove_tags": ["new"], "add_tags": ["seen"]}),
            )
            .tags = vec!["seen".to_owned()];
            self.edit(node, &plain, &json!({"trash": true})).trashed = true;
            self.edit(node, &tagged, &json!({"trash": true})).edits += 1;
            assert_eq!(
                node.client()
                    .send("POST", "/api/v1/undo", &json!({}))
                    .json()["undone"],
                1
            );
        }
    }

    fn edit(&mut self, node: &Node, id: &str, change: &Value) -> &mut Expected {
        let answer = node
            .client()
            .send("PATCH", &format!("/api/v1/photos/{id}"), change);
        assert!(answer.status < 300, "{}", answer.json());
        let expected = self.photos.get_mut(id).unwrap();
        expected.edits += 1;
        expected
    }

    /// The PC has every original, and shows every edit once.
    pub(crate) fn expect_all(&self, pc: usize, node: &Node) {
        let client = node.client();
        let is_right = |(id, expected): (&String, &Expected)| {
            let photo = client.get(&format!("/api/v1/photos/{id}")).json();
            let history = client.get(&format!("/api/v1/photos/{id}/history")).json();
            photo["tags"] == json!(expected.tags)
                && photo["trashed"] == expected.trashed
                && history["entries"].as_array().map(Vec::len) == Some(expected.edits + 1)
                && self.pcs[pc].blob(id).exists()
        };
        let what = format!("PC {pc} shows {:?}", self.photos);
        expect_after(Duration::ZERO, &what, || self.photos.iter().all(is_right));
        self.pcs[pc].finds(
            "",
            self.photos.values().filter(|photo| !photo.trashed).count() as u64,
        );
        self.pcs[pc].finds("has:conflict", 0);
    }

    pub(crate) fn expect_decided(&self, pc: usize, node: &Node) {
        self.expect_all(pc, node);
        self.pcs[pc].finds("is:pending", 0);
        self.expect_all(pc, node);
    }

    pub(crate) fn try_restore(&self) -> (Household, Ran) {
        let new = Household::nowhere();
        let mut restore = new.command(["restore", &self.address, "--key"]);
        let ran = ran(restore
            .arg(self.dir.path().join("key"))
            .envs(self.variables.clone()));
        (new, ran)
    }

    pub(crate) fn restore(&self) -> Household {
        let (new, ran) = self.try_restore();
        let ran = ran.succeeded();
        let missing: Vec<_> = self
            .photos
            .keys()
            .filter(|id| !new.blob(id).exists())
            .collect();
        assert!(
            missing.is_empty(),
            "of {}, {missing:?} are missing: {}{}",
            self.photos.len(),
            ran.stdout,
            ran.stderr
        );
        new
    }

    /// The bundles in the folder.
    pub(crate) fn bundles(&self) -> Vec<PathBuf> {
        files(&self.folder.join("pending"))
    }
}
