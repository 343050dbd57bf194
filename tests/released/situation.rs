//! One of the small households in `situations`, and the PCs that a test makes of it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::http::{Answer, Client};
use harness::library::{Household, Node, ran};
use harness::tools::project;
use serde_json::{Value, json};

/// The folder in which each of these households was made.
pub const FAMILY_FOLDER: &str = "/srv/miller-family";

/// A saved household, by the name of its files.
#[derive(Clone, Copy, Debug)]
pub struct Situation(pub &'static str);

impl Situation {
    fn file(self, ending: &str) -> PathBuf {
        project("tests/released/situations").join(format!("{}.{ending}", self.0))
    }

    /// One of the JSON files beside its archive.
    pub fn json(self, ending: &str) -> Value {
        serde_json::from_str(&fs::read_to_string(self.file(ending)).unwrap()).unwrap()
    }

    /// The ids of all its files.
    pub fn ids(self) -> Vec<String> {
        serde_json::from_value(self.json("json")["ids"].take()).unwrap()
    }

    /// A PC without a library, which has the archive's content in its folder `saved`.
    pub fn unpacked(self) -> Household {
        let pc = Household::nowhere().on_another_machine();
        fs::create_dir(pc.folder("saved")).unwrap();
        let mut tar = Command::new("tar");
        tar.arg("-xzf").arg(self.file("tar.gz"));
        ran(tar.arg("-C").arg(pc.folder("saved"))).succeeded();
        pc
    }

    /// The PC that has written the archive's folder `library` or `laptop`, just after its update.
    pub fn updated(self, library: &str) -> Household {
        let pc = self.unpacked();
        fs::rename(pc.folder("saved").join(library), pc.root()).unwrap();
        // With this file it would count as a copy on another machine, which does not vote.
        let mark = pc.root().join("identity/life");
        if mark.exists() {
            fs::remove_file(mark).unwrap();
        }
        pc
    }

    /// The photos that a visitor gets with the link of this album. `None` if the link is refused.
    pub fn visited(self, node: &Node, album: &str) -> Option<Vec<Value>> {
        let visit = Visit::begin(node, self.json("json")["links"][album].as_str()?)?;
        let shown = visit.get("photos").is(200).json();
        Some(shown["photos"].as_array().unwrap().clone())
    }
}

/// Somebody who has opened a link.
pub struct Visit {
    client: Client,
    link: String,
    cookie: String,
}

impl Visit {
    /// `None` if the link is refused.
    pub fn begin(node: &Node, secret: &str) -> Option<Self> {
        let client = node.stranger();
        let visit = client.send("POST", "/api/v1/visits", &json!({ "secret": secret }));
        if visit.status != 200 {
            return None;
        }
        let cookie = visit.header("set-cookie").split(';').next().unwrap();
        Some(Self {
            client,
            link: visit.json()["link"]["id"].as_str().unwrap().to_owned(),
            cookie: cookie.to_owned(),
        })
    }

    /// Asks for a path below the link.
    pub fn get(&self, path: &str) -> Answer {
        let path = format!("/api/v1/visits/{}/{path}", self.link);
        self.client
            .ask("GET", &path, &[("cookie", &self.cookie)], b"")
    }
}

/// Makes a text file of the PC's library name the family's folders where they are now: in its folder `saved`.
pub fn correct_paths(pc: &Household, file: &Path) {
    let text = fs::read_to_string(file).unwrap();
    let saved = pc.folder("saved");
    fs::write(file, text.replace(FAMILY_FOLDER, saved.to_str().unwrap())).unwrap();
}

/// Tells a PC where its backup is now. On a restored PC, that is the change with which it takes over.
pub fn connect_backup(pc: &Household, folder: &Path) {
    ran(pc.command(["household", "--yes", "--bucket"]).arg(folder)).succeeded();
}

/// The id of the photo with this file name.
pub fn id_of(pc: &Household, name: &str) -> String {
    let found = pc.json(["search", name]);
    assert_eq!(found["total"], 1, "{name}");
    found["photos"][0]["id"].as_str().unwrap().to_owned()
}
