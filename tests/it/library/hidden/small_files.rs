//! No caller gains anything when a small file of the library is lost or damaged, and people are told.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node};
use harness::pictures::{put, small};
use harness::prng::Prng;
use harness::tools::project;
use serde_json::json;

use super::callers::{PASSWORD, hidden_photo};
use crate::access::{add_token, set_password};

/// Changes the content of a file. `None` deletes it.
type Damage = fn(&[u8]) -> Option<Vec<u8>>;

const DAMAGES: [(&str, Damage); 3] = [
    ("lost", |_| None),
    ("emptied", |_| Some(Vec::new())),
    ("damaged", |old| {
        Some(old.iter().map(|byte| byte | 0xf8).collect())
    }),
];

/// A library with all that a loss could undo.
struct Guarded {
    home: Household,
    hidden: String,
    editor: String,
    revoked: String,
    /// The cookie of a browser that was signed out.
    cookie: String,
}

impl Guarded {
    fn new() -> Self {
        let home = Household::found();
        let node = home.serve();
        let hidden = hidden_photo(&home);
        assert!(set_password(&home, PASSWORD));
        let password = json!({ "password": PASSWORD });
        let signed_in = node.stranger().send("POST", "/api/v1/session", &password);
        let cookie = signed_in
            .header("set-cookie")
            .split(';')
            .next()
            .unwrap()
            .to_owned();
        let revoked = add_token(&home, "Old", "edit");
        let editor = add_token(&home, "Program", "edit");
        let [watched, updated, own] =
            ["watched", "updated", "own"].map(|name| home.folder(name).display().to_string());
        fs::create_dir(&watched).unwrap();
        put(&Path::new(&own).join("b.png"), &small(&mut Prng::new(2)));
        for command in [
            &["sign-out"][..],
            &["tokens", "revoke", "Old"],
            &["transfers", "--upload-limit", "1"],
            &["import", "--watch", &watched],
            &["import", "--in-place", &own],
            &["export", "--keep-updated", "--to", &updated],
        ] {
            home.run(command).succeeded();
        }
        house::switch_off(node);
        // These are written only while a removal waits, or for a cloud.
        for name in ["removals.json", "backup-credentials.json"] {
            fs::write(home.root().join(name), "{}").unwrap();
        }
        assert_eq!(home.json(["status"]).get("lost_files"), None);
        Self {
            home,
            hidden,
            editor,
            revoked,
            cookie,
        }
    }

    /// The files in these folders of the library.
    fn files(&self, folders: &[&str]) -> BTreeMap<PathBuf, Vec<u8>> {
        let entries = folders
            .iter()
            .flat_map(|folder| fs::read_dir(self.home.root().join(folder)).unwrap());
        let paths = entries.map(|entry| entry.unwrap().path());
        paths
            .filter_map(|path| Some((path.clone(), fs::read(path).ok()?)))
            .collect()
    }

    /// What callers can do that they could not do before.
    fn gains(&self, node: &Node) -> Vec<&'static str> {
        let with = |token: &str| Client::new(node.api(), Some(token));
        let cookie = [("cookie", self.cookie.as_str())];
        let answers = [
            ("a stranger reads", node.stranger().get("/api/v1/search")),
            ("an empty token reads", with("").get("/api/v1/search")),
            (
                "a revoked token reads",
                with(&self.revoked).get("/api/v1/search"),
            ),
            (
                "an ended session reads",
                node.stranger().ask("GET", "/api/v1/search", &cookie, b""),
            ),
            (
                "an empty password signs in",
                node.stranger()
                    .send("POST", "/api/v1/session", &json!({ "password": "" })),
            ),
            (
                "no password unlocks",
                with(&self.editor).send("POST", "/api/v1/hidden/unlock", &json!({})),
            ),
            (
                "the hidden photo is known",
                with(&self.editor).get(&format!("/api/v1/photos/{}", self.hidden)),
            ),
        ];
        let granted = answers
            .into_iter()
            .filter(|(_, answer)| answer.status < 300);
        granted.map(|(gain, _)| gain).collect()
    }
}

/// The row about a file in the table of the docs.
fn documented(name: &str) -> String {
    let page = fs::read_to_string(project("docs/reference/household.md")).unwrap();
    let has_it = |row: &&str| {
        row.split('|')
            .nth(1)
            .is_some_and(|files| files.contains(&format!("`{name}`")))
    };
    let row = page.lines().find(has_it);
    row.unwrap_or_else(|| {
        panic!("decide in docs/reference/household.md what the loss of {name} means")
    })
    .to_owned()
}

#[test]
fn no_caller_gains_by_the_loss_of_any_small_file_and_each_loss_is_reported() {
    let library = Guarded::new();
    let home = &library.home;
    let mut files = library.files(&[""]);
    files.extend(
        library
            .files(&["watched"])
            .into_iter()
            .filter(|(path, _)| path.ends_with("folders.json")),
    );
    assert!(files.len() >= 12, "{:?}", files.keys());
    let spares = library.files(&["spare"]);
    for (path, content) in &files {
        let name = path.strip_prefix(home.root()).unwrap().to_str().unwrap();
        let only_saves_work = documented(name).contains("Nothing is reported");
        for (how, damage) in DAMAGES {
            match damage(content) {
                Some(damaged) => fs::write(path, damaged).unwrap(),
                None => fs::remove_file(path).unwrap(),
            }
            let status = home.run(["status"]);
            let said = format!("{}{}", status.stdout, status.stderr);
            if status.code == Some(0) {
                assert_eq!(
                    said.contains(&format!("the file {name} of this PC")),
                    !only_saves_work,
                    "{name}, {how}: {said}"
                );
                let node = home.serve();
                assert_eq!(library.gains(&node), [""; 0], "{name}, {how}");
                let folders = home.at_socket().get("/api/v1/exports/folders").json();
                assert_eq!(
                    folders["folders"].as_array().unwrap().len(),
                    1,
                    "{name}, {how}"
                );
                house::switch_off(node);
            } else {
                // Without its settings, the library does not open.
                assert!(
                    name == "library.toml" && said.contains(name),
                    "{name}, {how}: {said}"
                );
            }
            fs::remove_dir_all(home.root().join("spare")).unwrap();
            for (path, content) in files.iter().chain(&spares) {
                put(path, content);
            }
        }
    }
}

#[test]
fn lost_secrets_are_reported_until_the_password_is_set_again() {
    let home = Household::found();
    assert!(set_password(&home, PASSWORD));
    fs::remove_file(home.root().join("secrets.json")).unwrap();
    for is_set_again in [false, false, true] {
        assert!(!is_set_again || set_password(&home, PASSWORD));
        let node = home.serve();
        let password = json!({ "password": PASSWORD });
        let answer = node
            .client()
            .send("POST", "/api/v1/hidden/unlock", &password);
        assert_eq!(answer.status == 200, is_set_again);
        assert_eq!(home.json(["status"])["lost_files"].is_null(), is_set_again);
    }
}

#[test]
fn another_pc_brings_back_a_lost_password() {
    let [(pc, at_pc), (_laptop, _at_laptop)] = Household::two();
    assert!(set_password(&pc, PASSWORD));
    house::switch_off(at_pc);
    fs::remove_file(pc.root().join("secrets.json")).unwrap();
    let node = pc.serve();
    house::settle();
    let password = json!({ "password": PASSWORD });
    let answer = node
        .client()
        .send("POST", "/api/v1/hidden/unlock", &password);
    assert_eq!(answer.status, 200);
    assert!(pc.json(["status"])["lost_files"].is_null());
}
