//! What a household does every few years: other disks, and a recovery.

use serde_json::json;

use crate::promises::Photo;
use crate::safety::{expect_edits, is_backed_up};
use crate::step::{PlannedStep, choose};
use crate::world::{Device, World, is_good, stored, until};

impl World {
    pub fn has_other_voter(&self, than: &Device) -> bool {
        self.devices
            .iter()
            .any(|one| one.number != than.number && !one.is_observer)
    }

    /// Settles with a new photo, after which a restored device takes part too.
    pub fn settle_with_photo(&mut self, step: &PlannedStep) -> usize {
        self.settle();
        let photo = self.new_picture(step, 0);
        self.send_picture(0, photo);
        self.agree_on(photo);
        self.check();
        photo
    }

    pub fn second_disk(&mut self, step: &PlannedStep) -> Option<String> {
        // The first disk is not connected meanwhile, so the originals have to be on a device.
        self.devices.iter().find(|one| !one.drops)?;
        self.photos
            .iter()
            .all(|photo| photo.spoiled_on.is_empty())
            .then_some(())?;
        self.share_backup(step)?;
        self.settle_with_photo(step);
        self.unplug();
        let device = &self.devices[0];
        device.home.run(["household", "--add-disk"]).succeeded();
        until("the second disk has everything", || {
            let is_there = |photo: &&Photo| {
                stored(&self.backup.mounted, &photo.id)
                    .iter()
                    .any(|path| is_good(path, &photo.id))
            };
            let missing = self
                .photos
                .iter()
                .filter(|photo| photo.safe && !photo.disputed)
                .find(|photo| !is_there(photo));
            (missing.is_some() || !is_backed_up(&device.ledger()))
                .then(|| device.ledger()["bucket"].to_string())
        });
        self.switch(|_| false);
        let restored = self.restore(&self.backup.mounted, "Trial");
        expect_edits(
            "a device from the second disk",
            &restored.serve_unfound([]).client().with_hidden(),
            &self.devices[0].shown,
        );
        self.settle();
        Some("a second disk is filled and put away".to_owned())
    }

    pub fn new_address(&mut self, step: &PlannedStep) -> Option<String> {
        self.share_backup(step)?;
        self.settle_with_photo(step);
        self.backup.mounted = self
            .backup
            .dir
            .path()
            .join(format!("backup{}", step.number));
        std::fs::create_dir(&self.backup.mounted).unwrap();
        (self.backup.used, self.backup.promised) = (false, None);
        let done = self.use_backup(step)?;
        assert!(self.backup.used, "{done}");
        self.settle();
        Some(format!("at another address, {done}"))
    }

    pub fn recover(&mut self, step: &PlannedStep) -> Option<String> {
        let is_one_of_several =
            |at: &usize| !self.devices[*at].is_observer && self.has_other_voter(&self.devices[*at]);
        let at = choose(step.roll, (0..self.devices.len()).filter(is_one_of_several))?;
        let photo = self.settle_with_photo(step);
        let other = (at + 1) % self.devices.len();
        self.leave_alone(other);
        self.edit(
            other,
            photo,
            &json!({ "add_tags": ["before the recovery"] }),
        );
        self.check();
        self.leave_alone(at);
        let fork = self.devices[at].ledger()["height"].as_u64()?;
        let done = self.devices[at].home.run(["devices", "recover", "--yes"]);
        if done.code == Some(0) {
            // The other device may have decided its edit alone, as the only voter after an earlier recovery.
            for photo in &mut self.photos {
                photo.leave_branch(fork);
            }
        }
        self.edit(at, photo, &json!({ "add_tags": ["after the recovery"] }));
        self.switch(|_| true);
        // Devices that still have a majority go on by themselves until a person decides.
        until("all follow the recovered device", || {
            let recovered = &self.devices[at];
            let behind = self
                .devices
                .iter()
                .filter(|one| one.ledger()["tip"] != recovered.ledger()["tip"]);
            behind
                .map(|one| one.home.run(["devices", "follow", &recovered.id]).stderr)
                .reduce(|all, one| all + &one)
        });
        self.agree_on(photo);
        assert_eq!(
            self.record(at, photo)["tags"],
            json!(["after the recovery", "before the recovery"])
        );
        Some(format!(
            "{} recovers while the others are off: {:?}",
            self.devices[at].name, done.code
        ))
    }
}
