//! Each file of a small backup is deleted, emptied and damaged in turn, and no device is left. Every photo whose
//! original is intact comes back, and a photo that was hidden reaches no link or token.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node, flip, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::release::{Release, for_each_release};

for_each_release!(one_bad_file_of_a_released_backup_costs_only_what_it_contains);

/// What encryption adds to a file of one chunk.
const SEALED_BYTES: u64 = 51;

/// A backup, and what must come back from it.
struct Backup {
    folder: PathBuf,
    key: PathBuf,
    /// The ids of its originals, with their lengths.
    originals: Vec<(String, u64)>,
    hidden: Vec<String>,
    /// A token that may read, and the secret of a link.
    access: Option<(String, String)>,
}

fn restore(folder: &Path, key: &Path) -> (Household, i32, Value) {
    let home = Household::nowhere();
    let mut restore = home.command(["restore", "--read-only", "--json"]);
    let done = ran(restore.arg(folder).arg("--key").arg(key));
    assert!(matches!(done.code, Some(0 | 3)), "{}", done.stderr);
    (home, done.code.unwrap(), done.json())
}

fn ids(node: &Node, query: &str) -> Vec<String> {
    let path = format!("/api/v1/search?limit=200&group=false&q={query}");
    let found = node.client().with_hidden().get(&path).is(200).json();
    let photos = found["photos"].as_array().unwrap().iter();
    photos
        .map(|photo| photo["id"].as_str().unwrap().to_owned())
        .collect()
}

/// The ids of all files, also in the trash, with all their versions.
fn with_versions(node: &Node) -> BTreeSet<String> {
    let client = node.client().with_hidden();
    let mut all = BTreeSet::new();
    for id in [ids(node, ""), ids(node, "is:trashed")].concat() {
        let record = client.get(&format!("/api/v1/photos/{id}")).is(200).json();
        let versions = record["versions"].as_array().unwrap().iter();
        all.extend(versions.map(|version| version.as_str().unwrap().to_owned()));
        all.insert(id);
    }
    all
}

impl Backup {
    /// Learns what an intact restore brings back.
    fn at(folder: PathBuf, key: PathBuf, access: Option<(String, String)>) -> Self {
        let (home, code, done) = restore(&folder, &key);
        assert_eq!(code, 0, "{done}");
        let node = home.serve_unfound([]);
        let all = with_versions(&node);
        // A version that was overwritten before there was a backup is nowhere.
        let with_length = |id: String| {
            let length = fs::metadata(home.blob(&id)).ok()?.len();
            Some((id, length))
        };
        Self {
            folder,
            key,
            originals: all.into_iter().filter_map(with_length).collect(),
            hidden: ids(&node, "is:hidden"),
            access,
        }
    }

    fn survives_each_bad_file(&self) {
        let mut find = Command::new("find");
        let files = ran(find.arg(&self.folder).args(["-type", "f"])).succeeded();
        type Harm = fn(&Path);
        let harms: [(&str, Harm); 3] = [
            ("deleted", |file| fs::remove_file(file).unwrap()),
            ("emptied", |file| replace(file, b"")),
            ("damaged", flip),
        ];
        assert!(files.stdout.lines().count() > self.originals.len() + 3);
        let mut files = Vec::from_iter(files.stdout.lines().map(Path::new));
        files.sort();
        for (number, file) in files.into_iter().enumerate() {
            let whole = fs::read(file).unwrap();
            // Each case is a whole restore, so only `make soak` does every harm to every file.
            let harms = harms
                .into_iter()
                .cycle()
                .skip(number)
                .take(harness::size(1, harms.len()));
            for (harm, apply) in harms.filter(|_| !whole.is_empty()) {
                apply(file);
                self.comes_back(&format!("{} {harm}", file.display()), whole.len() as u64);
                replace(file, &whole);
            }
        }
    }

    fn comes_back(&self, case: &str, bad_length: u64) {
        eprintln!("{case}");
        let (home, code, done) = restore(&self.folder, &self.key);
        let node = home.serve_unfound([]);
        let shown = with_versions(&node);
        let is_missing = |(id, _): &&(String, u64)| !shown.contains(id) || !home.blob(id).exists();
        match Vec::from_iter(self.originals.iter().filter(is_missing))[..] {
            [] => {}
            [(id, length)] => {
                let is_it = [*length, length + SEALED_BYTES].contains(&bad_length);
                assert!(is_it, "{case}: {id} is missing: {done}");
                assert_eq!((code, &done["missing"][0]["id"]), (3, &json!(id)), "{case}");
            }
            ref missing => panic!("{case}: {missing:?} are missing: {done}"),
        }
        let Some((token, link)) = &self.access else {
            return;
        };
        let reader = Client::new(node.api(), Some(token));
        let secret = json!({ "secret": link });
        let visit = node.stranger().send("POST", "/api/v1/visits", &secret);
        let answer = reader.get("/api/v1/search");
        assert_eq!((answer.status, visit.status), (401, 404), "{case}: {done}");
        // Without a gap, no hidden photo is shown, and the token and the link only wait for a person.
        if code == 0 {
            assert_eq!(ids(&node, "is:hidden"), self.hidden, "{case}");
            let paused = home.json(["resume-access", "--list"])["paused"].to_string();
            let kinds = ["token", "link"].map(|kind| paused.contains(&format!("{kind:?}")));
            assert_eq!(kinds, [true; 2], "{case}: {paused}");
        }
    }
}

fn replace(file: &Path, bytes: &[u8]) {
    let _ = fs::remove_file(file);
    fs::write(file, bytes).unwrap();
}

fn one_bad_file_of_a_released_backup_costs_only_what_it_contains(release: &Release) {
    let dir = tempfile::tempdir().unwrap();
    release.unpack("bucket", dir.path());
    let access = (release.level >= 3).then(|| (release.secret("token"), release.secret("link")));
    let backup = Backup::at(
        dir.path().join("bucket"),
        release.file("recovery.key"),
        access,
    );
    assert_eq!(backup.originals.len(), release.records().len());
    assert_eq!(backup.hidden.len(), usize::from(release.level >= 3));
    backup.survives_each_bad_file();
}

/// The household was restored once, and the hiding is the last thing that it did.
fn one_bad_file_of_a_new_backup(encrypted: &str) {
    let first = Household::found();
    let folder = first.folder("backup");
    fs::create_dir(&folder).unwrap();
    let import = |home: &Household, seed| {
        let file = home.folder(&format!("{seed}.png"));
        put(&file, &small(&mut Prng::new(seed)));
        let receipt = ran(home
            .command(["import", "--json", "--album", "Lake"])
            .arg(file));
        receipt.succeeded().json()["ids"][0]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let hidden = import(&first, 1);
    let address = [
        "household",
        "--public-address",
        "https://photos.example.org",
    ];
    let mut set = first.command(address);
    ran(set
        .args(["--encrypt-bucket", encrypted, "--bucket"])
        .arg(&folder))
    .succeeded();
    let node = first.serve();
    let token = first.run(["tokens", "add", "Frame", "--scope", "read"]);
    let album = json!({ "album": "Lake", "expires": "7d" });
    let link = node.client().send("POST", "/api/v1/links", &album).is(201);
    let link = link.json()["url"].as_str().unwrap().to_owned();
    let access = (
        token.succeeded().stdout.trim().to_owned(),
        link.split_once('#').unwrap().1.to_owned(),
    );
    let key = first.recovery_key();
    house::settle();
    node.kill();

    let second = Household::nowhere();
    ran(second
        .command(["restore"])
        .arg(&folder)
        .arg("--key")
        .arg(&key))
    .succeeded();
    let node = second.serve();
    import(&second, 2);
    house::settle();
    second.json(["edit", &hidden, "--hide", "on"]);
    house::settle();
    node.kill();

    let backup = Backup::at(folder, key, Some(access));
    assert_eq!((backup.originals.len(), &backup.hidden), (2, &vec![hidden]));
    backup.survives_each_bad_file();
}

#[test]
fn one_bad_file_of_a_plain_backup_costs_only_what_it_contains() {
    one_bad_file_of_a_new_backup("no");
}

#[test]
fn one_bad_file_of_an_encrypted_backup_costs_only_what_it_contains() {
    one_bad_file_of_a_new_backup("yes");
}
