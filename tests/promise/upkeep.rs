//! What a household does every few years: other disks, a recovery, devices with older versions.

use harness::library::{Household, ran};
use harness::pictures::{put, sidecar, small, with_xmp};
use harness::prng::Prng;
use harness::program::Program;
use serde_json::json;

use crate::devices::DEVICES_MAX;
use crate::promises::Photo;
use crate::safety::{expect_edits, is_backed_up};
use crate::step::{PlannedStep, choose};
use crate::world::{Device, World, is_good, sha256, stored, until};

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

    pub fn with_released(&mut self, step: &PlannedStep, commit: &str) -> Option<String> {
        // A released version that joins carries out the refused purges of the past in the backup: see
        // docs/reference/deleting.md.
        let would_delete = self.backup.used && self.photos.iter().any(|photo| photo.was_purged);
        // It cannot join once the recovery key was replaced, which makes the key longer.
        let has_first_key = std::fs::read_to_string(self.recovery_key())
            .ok()?
            .trim()
            .len()
            == 72;
        (self.devices.len() <= DEVICES_MAX && !would_delete && has_first_key).then_some(())?;
        let mut home = Household::nowhere();
        let name = format!("PC {}", self.made + 1);
        home.install(&Program::released(commit)?);
        // This takes firewalls away, which keep a new device from joining.
        self.switch(|_| false);
        let photo = self.settle_with_photo(step);
        let invitation = self.devices[0]
            .home
            .run(["invite", "--observer"])
            .succeeded()
            .stdout;
        home.run(["join", invitation.trim(), "--device", &name])
            .succeeded();
        let node = home.serve();

        // To the older device each version is a photo, and the new one must be hidden like the first.
        let version = self.change_hidden_file(step)?;
        let path = format!("/api/v1/photos/{}", self.photos[version].id);
        let client = node.client().with_hidden();
        until("the older device has the new version", || {
            (client.get(&path).status != 200).then(String::new)
        });
        // The first two releases cannot hide photos.
        if !["72c6356", "088a1b0"].contains(&commit) {
            assert_eq!(client.get(&path).json()["hidden"], true);
        }

        // Its sidecar corrects the clock by six hours.
        let date = |time| sidecar("exif:DateTimeOriginal", time);
        let bytes = with_xmp(
            &small(&mut Prng::new(step.roll)),
            &date("2019-07-12T22:20:30"),
        );
        put(&home.folder("old/a.png"), &bytes);
        put(&home.folder("old/a.xmp"), &date("2019-07-13T04:20:30"));
        // A later version reads the date in this name better, which shows that it has read both again.
        let marker = self.new_picture(step, 2);
        put(
            &home.folder("old/IMG-20190721-WA0001.png"),
            &self.photos[marker].bytes,
        );
        ran(home.command(["import"]).arg(home.folder("old"))).succeeded();
        self.photos
            .push(Photo::new(step.number * 10 + 1, sha256(&bytes), bytes));
        let is_held = || is_good(&home.blob(&self.photos[photo].id), &self.photos[photo].id);
        until("the older device has a copy", || {
            (!is_held()).then(String::new)
        });

        node.terminate();
        let purger = self.devices.len() - 1;
        if purger > 0 {
            self.unplug();
            self.leave_alone(purger);
            self.remove_files(purger, &[photo], true);
            self.switch(|_| false);
            self.switch(|at| at != purger);
            self.edit(0, photo, &json!({ "caption": "Keep this" }));
        }
        let node = home.serve();
        self.expect_kept(&[photo]);
        until("the older device is up to date", || {
            (home.ask_node("/api/v1/ledger")["tip"] != self.devices[0].ledger()["tip"])
                .then(String::new)
        });
        let history = home.ask_node(&format!("/api/v1/photos/{}/history", self.photos[photo].id));
        assert!(
            history["entries"]
                .as_array()?
                .iter()
                .all(|entry| entry["what"] != "purged"),
            "{commit} has deleted a photo that stays"
        );

        node.terminate();
        home.install(&Program::built());
        self.add(&name, home);
        let device = self.devices.last_mut()?;
        device.is_observer = true;
        for file in &mut self.photos[marker..] {
            (file.safe, file.imported_on) = (true, [device.id.clone()].into());
        }
        // Otherwise the device whose turn it is may look again only after minutes.
        self.agree_on(marker);
        self.switch(|_| false);
        self.switch(|_| true);
        until("its files are read again", || {
            Some(self.record(0, marker))
                .filter(|record| record["taken_precision"] != "day")
                .map(|record| record.to_string())
        });
        assert!(
            self.record(0, marker + 1)["taken_at"]
                .as_str()?
                .starts_with("2019-07-13T04:20:30"),
            "the sidecar's date is lost"
        );
        Some(format!(
            "{name} joins with {commit}, keeps a photo whose purge fails, and is updated"
        ))
    }
}
