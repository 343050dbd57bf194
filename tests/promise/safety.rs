//! The third promise: whatever a device reports as safe or as backed up survives the loss of any one device.

use std::collections::BTreeSet;
use std::path::Path;

use harness::http::Client;
use harness::library::{Household, ran};
use serde_json::Value;
use tempfile::TempDir;

use crate::devices::copy;
use crate::promises::Photo;
use crate::world::{CopyLocation, World, is_good, text, until};

/// Edits, each with the id of its photo first.
pub type Edits = BTreeSet<(String, String)>;

impl World {
    /// Compares what a device says with the files on all disks.
    pub fn check_safety(&mut self, at: usize) {
        if self.devices[at].on.is_none() {
            return;
        }
        let ledger = self.devices[at].ledger();
        if is_backed_up(&ledger) {
            self.check_backup(at);
        }
        let device = &self.devices[at];
        let found = device
            .client()
            .get("/api/v1/search?q=is:safe&limit=200")
            .is(200)
            .json();
        let found = found["photos"].as_array().expect("a list of photos");
        let survives = |photo: &&Photo| self.survives(photo, &ledger);
        for hit in found {
            let photo = self
                .photos
                .iter()
                .find(|photo| hit["id"] == *photo.id)
                .expect("a known photo");
            if !survives(&photo) && self.devices.iter().any(|one| one.drops) {
                // A device may have dropped its copy since this one answered.
                until("a dropped copy no longer counts", || {
                    let now = device
                        .client()
                        .get("/api/v1/search?q=is:safe&limit=200")
                        .json();
                    (now.to_string().contains(&photo.id) && !survives(&photo))
                        .then(|| format!("{} calls {} safe", device.name, photo.name()))
                });
                continue;
            }
            assert!(
                survives(&photo),
                "{} calls {} safe, which is only in {:?}",
                device.name,
                photo.name(),
                self.copies(photo)
            );
        }
        // The photos are counted in the background.
        until("only safe photos are counted as safe", || {
            let counted = device.ledger()["safety"]["safe"].as_u64()?;
            let safe = self.photos.iter().filter(survives).count() as u64;
            (counted > safe).then(|| format!("{} counts {counted} of {safe}", device.name))
        });
    }

    /// Whether an original is left after the loss of any one device. A copy that was destroyed secretly still counts,
    /// as long as its device is a member in `ledger`.
    fn survives(&self, photo: &Photo, ledger: &Value) -> bool {
        let places = self.copies(photo);
        let members = ledger["members"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|one| text(&one["id"]));
        let mut holders: BTreeSet<_> = members.filter(|id| photo.spoiled_on.contains(id)).collect();
        let devices = self
            .devices
            .iter()
            .filter(|one| places.contains(&CopyLocation::Device(one.number)));
        holders.extend(devices.map(|one| one.id.clone()));
        photo.was_purged
            || photo.spoiled_in_backup
            || places.contains(&CopyLocation::Backup)
            || holders.len() > 1
    }

    /// A device says that the backup is up to date. So that has all that the device has shown before.
    fn check_backup(&mut self, at: usize) {
        let device = &self.devices[at];
        for photo in self
            .photos
            .iter()
            .filter(|photo| !photo.was_purged && !photo.spoiled_in_backup)
        {
            let is_shown = device.shown.iter().any(|(id, _)| *id == photo.id);
            assert!(
                !is_shown || self.in_backup(photo).is_some(),
                "{} says that the backup is up to date, and {} is not there",
                device.name,
                photo.name()
            );
        }
        if self
            .backup
            .promised
            .as_ref()
            .is_some_and(|known| device.shown.is_subset(known))
        {
            return;
        }
        let promised = self.backup.promised.get_or_insert_default();
        promised.extend(device.shown.iter().cloned());
        self.restores_what_was_promised();
    }

    /// Makes a device from a copy of the backup. It has each edit and each original that was called backed up.
    pub fn restores_what_was_promised(&self) {
        // Real devices keep writing. Bundles are copied first, because they are deleted once the ledger has their
        // edits.
        let disk = self.backup.disk();
        let image = TempDir::new().expect("a temporary folder");
        copy(&disk.join("pending"), image.path());
        copy(&disk.join("."), image.path());
        let restored = self.restore(image.path(), "Trial");
        let node = restored.serve_unfound([]);
        let promised = self.backup.promised.clone().unwrap_or_default();
        let who = "a device that is made from the backup";
        expect_edits(who, &node.client().with_hidden(), &promised);
        if let Some((id, label)) = &self.backup.named {
            let record = node.client().get(&format!("/api/v1/photos/{id}")).json();
            for field in ["albums", "people"] {
                let has = record[field].to_string().contains(label);
                assert!(has, "{who} lacks {label} among the {field} of {record}");
            }
        }
        for photo in &self.photos {
            let is_due = !photo.was_purged
                && !photo.spoiled_in_backup
                && promised.iter().any(|(id, _)| *id == photo.id);
            let has = is_good(&restored.blob(&photo.id), &photo.id);
            assert!(has || !is_due, "{who} lacks {}", photo.name());
            let original = format!("/api/v1/photos/{}/original", photo.id);
            let gives = || node.client().with_hidden().get(&original).body == photo.bytes;
            assert!(
                !is_due || gives(),
                "{who} does not give {} out",
                photo.name()
            );
        }
    }

    /// A new device from the backup in this folder. It may lack originals that were not backed up yet.
    pub fn restore(&self, backup: &Path, name: &str) -> Household {
        let new = Household::nowhere();
        let url = format!("file://{}", backup.display());
        let mut restore = new.command(["restore", &url, "--device", name, "--json", "--key"]);
        let restored = ran(restore.arg(self.recovery_key()));
        assert!(
            matches!(restored.code, Some(0 | 3)),
            "the backup gives nothing back: {}",
            restored.stderr
        );
        new
    }
}

pub fn is_backed_up(ledger: &Value) -> bool {
    ledger["bucket"]["waiting"] == 0 && ledger["bucket"]["blocks_behind"] == 0
}

/// The edits in a photo's history, without those that may still come to nothing.
pub fn edits_in(photo: &str, history: &Value) -> Edits {
    let entries = history["entries"].as_array().into_iter().flatten();
    let lasting = entries.filter(|entry| entry["what"] != "purged" && entry["what"] != "undone");
    lasting
        .map(|entry| (photo.to_owned(), text(&entry["edit"])))
        .collect()
}

/// Waits until a device shows these edits.
pub fn expect_edits(who: &str, client: &Client, edits: &Edits) {
    let mut missing = edits.clone();
    until(&format!("{who} shows what was promised"), || {
        loop {
            let first @ (photo, edit) = &missing.first()?.clone();
            let history = client
                .get(&format!("/api/v1/photos/{photo}/history"))
                .json();
            missing = &missing - &edits_in(photo, &history);
            if missing.contains(first) {
                accept_what_could_show_more(client);
                return Some(format!("the edit {edit} of {photo} is not in {history}"));
            }
        }
    });
}

/// An edit from another branch waits for a person if it could show a hidden photo, as splitting a Live Photo can. It is
/// not lost as long as the device lists it, and applies it once the family accepts.
fn accept_what_could_show_more(client: &Client) {
    let ledger = client.get("/api/v1/ledger").json();
    let waiting = ledger["bucket"]["late"].as_array().into_iter().flatten();
    for late in waiting.filter(|late| late["reason"] == "shows_more") {
        let path = format!("/api/v1/devices/{}/late-changes", text(&late["device"]));
        client.send("POST", &path, &serde_json::json!({ "accept": true }));
    }
}
