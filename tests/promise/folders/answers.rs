//! The family answers *Where is this folder now?*

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use harness::library::ran;
use harness::prng::Prng;
use serde_json::Value;

use super::disks::plug;
use super::{Family, Folder, Role, files_in, wait};
use crate::world::text;

/// An answer can lead to a further question, for example about a part of the folder that is elsewhere.
const ANSWERS_MAX: usize = 30;

impl Family {
    /// The family fetches its photo disks from the drawer, and answers until nothing is asked any more.
    pub(super) fn answer_all(&mut self, prng: &mut Prng) -> String {
        for at in 0..self.disks.len() {
            match self.disks[at].role {
                Role::Photos => self.connect(at, prng),
                _ => self.disks[at].drive.unplug(),
            }
        }
        if !self.backup.is_plugged() {
            plug(&mut self.backup, &self.pc, prng);
        }
        self.switch_on();
        let mut told = vec!["all photo disks are connected".to_owned()];
        let mut tried = BTreeSet::new();
        loop {
            wait();
            let Some(asked) = self
                .listed()
                .into_iter()
                .find(|one| !one["question"].is_null())
            else {
                return told.join("; ");
            };
            assert!(
                told.len() <= ANSWERS_MAX,
                "the questions never end: {told:?}"
            );
            let answer = self.answer(&asked, &mut tried, prng);
            told.push(format!(
                "{} ({}) {answer}",
                asked["name"], asked["question"]
            ));
        }
    }

    /// The family tries one folder after the other, so most of its choices are wrong ones.
    ///
    /// `tried` has the folders that the family has insisted on. It does that once for each, because files that are in
    /// neither of two folders would otherwise go back and forth between them.
    fn answer(&mut self, asked: &Value, tried: &mut BTreeSet<PathBuf>, prng: &mut Prng) -> String {
        let id = text(&asked["id"]);
        // Without any file to compare, Kinfolio has to believe the family. So that names a folder that it uses.
        let is_believed = asked["question"] == "device_gone" && asked["files"] == 0;
        let mut folders = Vec::from_iter(&self.folders);
        if is_believed {
            let listed = self.listed();
            let is_followed = |path: &Path| {
                listed.iter().any(|one| {
                    one["followed"] == true
                        && one["path"].as_str().map(Path::new) == Some(path)
                        && one["question"].is_null()
                })
            };
            folders.sort_by_key(|one| !one.is_followed || is_followed(&self.path_of(one)));
        }
        for folder in folders {
            let path = self.path_of(folder);
            let chosen = ran(self.pc.command(["in-place", "choose", &id]).arg(&path));
            if chosen.code == Some(0) {
                return format!("is {}", self.shown(&path));
            }
            assert_eq!(chosen.code, Some(1), "{chosen:?}");
        }
        // The files may be in several folders by now, none of which has half of them.
        for folder in &self.folders {
            let path = self.path_of(folder);
            let mut choose = self.pc.command(["in-place", "choose", "--anyway", &id]);
            if asked["question"] != "overdue"
                && self.has_missing_files(&path)
                && !tried.contains(&path)
                && ran(choose.arg(&path)).code == Some(0)
            {
                tried.insert(path.clone());
                return format!("is in part in {}", self.shown(&path));
            }
        }
        let existing = self.existing();
        if prng.below(2) == 0 && asked["missing"] != 0 {
            let place = self.name("Back");
            let home = self.root_of(None);
            std::fs::create_dir(home.join(&place)).unwrap();
            let mut get_back = self.pc.command(["in-place", "get-back", &id]);
            ran(get_back.arg(home.join(&place))).succeeded();
            self.folders.push(Folder {
                disk: None,
                path: Path::new(&place).join(text(&asked["name"])),
                is_followed: asked["followed"] == true && asked["question"] != "files_gone",
            });
            return "is written again".to_owned();
        }
        self.let_go.extend(&self.known - &existing);
        self.pc.run(["in-place", "give-up", &id]).succeeded();
        "is given up".to_owned()
    }

    /// Whether a folder has photos of the library, and is not among the folders that Kinfolio has found.
    fn has_missing_files(&self, path: &Path) -> bool {
        let is_found = |one: &Value| one["path"].as_str().map(Path::new) == Some(path);
        let ids = BTreeSet::from_iter(files_in(path).into_values());
        !ids.is_disjoint(&self.known) && !self.listed().iter().any(is_found)
    }
}
