//! Compares what Kinfolio says with the files on the family's disks.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde_json::{Value, json};

use super::{Family, Role, files_in};
use crate::world::text;

/// After so many days a disk that was not seen makes no photo safe.
const DAYS_AWAY_MAX: u32 = 90;

impl Family {
    /// The ids of all files in the home folder and on the disks, by their paths.
    pub(super) fn files_on_disks(&self) -> BTreeMap<PathBuf, String> {
        let disks = (0..self.disks.len()).map(Some).chain([None]);
        disks
            .flat_map(|disk| files_in(&self.root_of(disk)))
            .collect()
    }

    /// The ids of the files in the family's folders, also on disks in the drawer.
    pub(super) fn existing(&self) -> BTreeSet<String> {
        let files = self
            .folders
            .iter()
            .flat_map(|one| files_in(&self.path_of(one)));
        files.map(|(_, id)| id).collect()
    }

    pub(super) fn check_promises(&mut self) {
        for disk in self.disks.iter_mut().filter(|one| one.drive.is_plugged()) {
            (disk.days_away, disk.is_noticed, disk.has_unseen_move) = (0, true, false);
        }
        let found = self.get("search?limit=1000")["photos"].clone();
        let shown =
            BTreeSet::from_iter(found.as_array().unwrap().iter().map(|one| text(&one["id"])));
        assert!(
            shown.is_superset(&self.known),
            "a photo has left the library"
        );
        assert!(
            shown.iter().all(|id| self.pictures.contains_key(id)),
            "a photo was imported from a stranger's card"
        );
        self.known = shown;

        let status = self.get("ledger");
        assert_eq!(status["safety"]["lost"], 0, "photos are called lost");
        self.check_nothing_is_called_deleted();
        self.check_nothing_is_copied();
        if is_green(&status) {
            self.check_followed_folders();
            self.check_disks_were_seen();
        }
    }

    fn check_nothing_is_called_deleted(&self) {
        let deleted = self.get("deleted-files")["ids"].clone();
        let deleted = BTreeSet::from_iter(deleted.as_array().unwrap().iter().map(text));
        for folder in &self.folders {
            for (path, id) in files_in(&self.path_of(folder)) {
                assert!(
                    !deleted.contains(&id),
                    "{} exists, and is called deleted",
                    self.shown(&path)
                );
            }
        }
    }

    fn check_nothing_is_copied(&self) {
        for id in self.known.difference(&self.let_go) {
            assert!(
                !self.pc.blob(id).exists(),
                "{id} was copied into the library without a question: {}",
                self.get(&format!("photos/{id}"))["folder"]
            );
        }
    }

    fn check_followed_folders(&self) {
        for folder in self
            .folders
            .iter()
            .filter(|one| one.is_followed && self.is_connected(one))
        {
            for (path, id) in files_in(&self.path_of(folder)) {
                assert!(
                    self.known.contains(&id),
                    "the status is green, and {} is not in the library",
                    self.shown(&path)
                );
            }
        }
    }

    /// A photo is kept if it is in the backup, and also on a disk that was seen not long ago, or on a PC.
    fn check_disks_were_seen(&self) {
        let is_recent = |at: &usize| self.disks[*at].days_away <= DAYS_AWAY_MAX;
        let disks = (0..self.disks.len())
            .filter(is_recent)
            .map(Some)
            .chain([None]);
        let recent = disks.flat_map(|disk| files_in(&self.root_of(disk)).into_values());
        let recent = BTreeSet::from_iter(recent);
        for disk in self.disks.iter().filter(|one| one.role != Role::Stranger) {
            let ids = files_in(&disk.drive.root()).into_values();
            for id in ids.filter(|id| self.known.contains(id) && !recent.contains(id)) {
                let laptop = self.laptop.as_ref().map(|(_, laptop)| laptop);
                assert!(
                    laptop
                        .into_iter()
                        .chain([&self.pc])
                        .any(|pc| pc.blob(&id).exists()),
                    "the status is green, and the disk with {id} was not seen for {} days",
                    disk.days_away
                );
            }
        }
    }

    /// All questions are answered. The status is green, and each photo opens.
    pub(super) fn check_all_is_well(&self) {
        let status = self.get("ledger");
        assert!(is_green(&status), "the status does not become green");
        let client = self.node.as_ref().unwrap().client();
        for id in &self.known {
            let original = client.get(&format!("/api/v1/photos/{id}/original"));
            assert!(
                original.is(200).body == self.pictures[id],
                "{id} has other bytes"
            );
        }
    }
}

/// Whether the status says that the photos are kept, and asks nothing about folders.
fn is_green(status: &Value) -> bool {
    let counts = [
        "folder_questions",
        "folders_with_trouble",
        "files_to_get_back",
    ];
    let is_settled = counts.iter().all(|name| status[name] == 0)
        && status["safety"]["one_copy"] == status["in_place_backed_up"]
        && status["overdue"] == json!([]);
    is_settled || status["summary"]["tone"] == "good"
}
