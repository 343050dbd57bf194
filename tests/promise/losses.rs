//! Devices that take turns with the backup, and devices that are lost without a warning.

use std::fs;

use serde_json::json;

use crate::safety::{Edits, expect_edits, is_backed_up};
use crate::step::{PlannedStep, choose};
use crate::world::{Device, World, until};

const TURNS: usize = 3;

impl World {
    /// One device at a time is on. It shows all that the one before has done, and builds on it.
    pub fn take_turns(&mut self, step: &PlannedStep) -> Option<String> {
        let first = choose(step.roll, 0..self.devices.len()).filter(|_| self.devices.len() > 1)?;
        self.share_backup(step)?;
        let mut names = Vec::new();
        let mut edits = Edits::new();
        let mut photo = None;
        for turn in 0..TURNS {
            let at = (first + turn) % self.devices.len();
            self.leave_alone(at);
            let device = &self.devices[at];
            names.push(device.name.clone());
            expect_edits(&device.name, device.client(), &edits);
            if let Some(photo) = photo {
                self.edit(at, photo, &json!({ "add_tags": [format!("turn {turn}")] }));
            }
            photo = Some(self.import_and_back_up(step, turn, at));
            edits.clone_from(&self.devices[at].shown);
        }
        Some(format!("{} take turns with the backup", names.join(", ")))
    }

    /// Makes sure that the backup is there, and that all devices know it.
    pub fn share_backup(&mut self, step: &PlannedStep) -> Option<()> {
        self.plug();
        self.use_backup(step);
        if !self.devices.iter().all(|one| one.knows_backup) {
            self.settle();
        }
        self.backup.used.then_some(())
    }

    pub fn leave_alone(&mut self, at: usize) {
        let is_on = self.devices[at].on.is_some();
        self.switch(|one| is_on && one == at);
        self.switch(|one| one == at);
    }

    fn import_and_back_up(&mut self, step: &PlannedStep, nth: usize, at: usize) -> usize {
        let photo = self.new_picture(step, nth);
        self.send_picture(at, photo);
        self.check();
        until("the backup has what this device can give it", || {
            let ledger = self.devices[at].ledger();
            let is_stored = |photo| self.in_backup(photo).is_some();
            // Some originals may be only on a device that is off.
            let is_stuck = ledger["bucket"]["blocks_behind"] == 0
                && is_stored(&self.photos[photo])
                && !self.photos.iter().all(is_stored);
            (!is_backed_up(&ledger) && !is_stuck).then(|| ledger["bucket"].to_string())
        });
        self.check_safety(at);
        photo
    }

    /// A device is destroyed as it is, and removed as gone for good. With `is_late`, its last work is on the backup's
    /// disk, which turns up only afterwards.
    pub fn lose_one(&mut self, step: &PlannedStep, is_late: bool) -> Option<String> {
        let at = choose(step.roll, 0..self.devices.len()).filter(|_| self.devices.len() > 1)?;
        if !self.has_other_voter(&self.devices[at]) {
            return None;
        }
        let mut late = None;
        if is_late {
            self.share_backup(step)?;
            self.leave_alone(at);
            if self.devices[at].ledger()["members"]
                .as_array()?
                .iter()
                .filter(|one| one["role"] == "voter")
                .count()
                < 2
            {
                return Some("the only voter is left alone".to_owned());
            }
            late = Some(self.import_and_back_up(step, 0, at));
        }
        self.destroy_copies(at);
        let mut gone = self.devices.remove(at);
        gone.on = None;
        if is_late {
            self.unplug()
        } else {
            self.plug()
        };
        // The first one removes it.
        self.devices.sort_by_key(|one| one.is_observer);
        self.switch(|_| true);
        until("the other devices have met", || {
            let ledger = self.devices[0].ledger();
            let members = ledger["members"].as_array()?.iter();
            let mut wrong = members.filter(|one| one["reachable"] == (one["id"] == *gone.id));
            wrong.next().map(ToString::to_string)
        });
        self.devices[0]
            .home
            .run(["devices", "remove", &gone.name, "--gone", "--yes"])
            .succeeded();
        if let Some(photo) = late {
            self.answer_late_changes(step, &gone, photo);
        }
        self.continue_after_loss();
        let when = if is_late {
            ", and its last changes are accepted later"
        } else {
            ""
        };
        Some(format!(
            "{} is destroyed, {} removes it{when}",
            gone.name, self.devices[0].name
        ))
    }

    fn answer_late_changes(&mut self, step: &PlannedStep, gone: &Device, photo: usize) {
        self.plug();
        let device = &self.devices[0];
        let is_listed = || device.ledger()["bucket"]["late"][0]["device"] == *gone.id;
        until("the late changes are listed", || {
            (!is_listed()).then(|| device.ledger()["bucket"].to_string())
        });
        if step.roll.is_multiple_of(2) {
            device
                .home
                .run(["devices", "dismiss", &gone.name])
                .succeeded();
            assert!(!is_listed(), "dismissed changes are still listed");
        }
        let shown = device
            .client()
            .get(&format!("/api/v1/photos/{}", self.photos[photo].id));
        assert_eq!(
            shown.status, 404,
            "a late photo is shown before it is accepted"
        );
        device.home.run(["devices", "accept", &gone.id]).succeeded();
        expect_edits(&device.name, device.client(), &gone.shown);
    }

    /// All devices are destroyed as they are. The backup and the recovery key are left.
    pub fn burn(&mut self) -> Option<String> {
        self.backup.promised.as_ref()?;
        self.devices.clear();
        self.plug();
        let name = format!("PC {}", self.made + 1);
        self.add(&name, self.restore(&self.backup.mounted, &name));
        expect_edits(
            &name,
            self.devices[0].client(),
            self.backup.promised.as_ref()?,
        );
        self.continue_after_loss();
        Some(format!(
            "all devices are lost, {name} is made from the backup"
        ))
    }

    /// The originals on a device are about to vanish, and the others may not hear of it at once.
    pub fn destroy_copies(&mut self, at: usize) {
        let device = &self.devices[at];
        for photo in self
            .photos
            .iter_mut()
            .filter(|photo| device.home.blob(&photo.id).exists())
        {
            photo.spoiled_on.insert(device.id.clone());
        }
    }

    /// What was backed up or shown by a remaining device is still there. The rest may be lost: it is forgotten, or
    /// imported again if only its original is missing.
    fn continue_after_loss(&mut self) {
        if self.backup.used && self.devices[0].ledger()["bucket"].is_null() {
            // The setting was pending on the lost device, so a person starts a new backup.
            fs::remove_dir_all(&self.backup.mounted).expect("a folder that can be deleted");
            fs::create_dir(&self.backup.mounted).expect("a folder");
            (self.backup.used, self.backup.promised) = (false, None);
        }
        let mut edits = self.backup.promised.clone().unwrap_or_default();
        edits.extend(
            self.devices
                .iter()
                .flat_map(|one| one.shown.iter().cloned()),
        );
        for device in &mut self.devices {
            expect_edits(&device.name, device.client(), &edits);
            device.read = None;
        }
        for at in 0..self.photos.len() {
            let photo = &self.photos[at];
            let answer = self.devices[0]
                .client()
                .get(&format!("/api/v1/photos/{}", photo.id));
            let is_shown = answer.status == 200 && answer.json()["purged"] != true;
            let is_missing = is_shown && self.copies(photo).is_empty();
            let mut promised = self.backup.promised.iter().flatten();
            let is_promised = promised.any(|(id, _)| *id == photo.id)
                && !photo.was_purged
                && !photo.spoiled_in_backup;
            assert!(
                !(is_missing && is_promised),
                "{} was backed up and is lost",
                photo.name()
            );
            let photo = &mut self.photos[at];
            photo.safe &= is_shown;
            photo.told.clear();
            photo.acknowledged.clear();
            if is_missing {
                self.send_picture(0, at);
            }
        }
    }
}
