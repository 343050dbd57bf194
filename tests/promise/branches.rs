//! Other histories in the backup, and files of the backup that go bad. Each step ends with a real restore.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house;
use harness::library::{flip, ran, state};
use serde_json::json;

use crate::devices::copy;
use crate::safety::{edits_in, expect_edits, is_backed_up};
use crate::step::{PlannedStep, choose};
use crate::world::{World, until};

impl World {
    /// The backup is tried on a spare PC, which adds a tag. The household goes on.
    pub fn try_on_spare_pc(&mut self, step: &PlannedStep) -> Option<String> {
        self.share_backup(step)?;
        let photo = self.settle_with_photo(step);
        self.wait_for_backup();
        self.switch(|_| false);
        let spare = self.restore(&self.backup.mounted, "Spare");
        let id = self.photos[photo].id.clone();
        let node = spare.serve_unfound([]);
        let client = node.client();
        let path = format!("/api/v1/photos/{id}");
        assert_eq!(
            client
                .send("PATCH", &path, &json!({ "add_tags": ["tried"] }))
                .status,
            200
        );
        until("the spare PC has stored its change", || {
            let ledger = client.get("/api/v1/ledger").json();
            (ledger["bucket"]["blocks_behind"] != 0).then(|| ledger["bucket"].to_string())
        });
        let edits = edits_in(&id, &client.get(&format!("{path}/history")).json());
        node.kill();

        self.switch(|_| true);
        for device in &self.devices {
            expect_edits(&device.name, device.client(), &edits);
        }
        self.go_on(step);
        Some("a spare PC tries the backup and adds a tag".to_owned())
    }

    /// The only device is set back to an image of its disk, or to a copy from a system backup. Its backup is newer.
    pub fn set_back(&mut self, step: &PlannedStep, is_image: bool) -> Option<String> {
        (self.devices.len() == 1 && !self.devices[0].drops).then_some(())?;
        self.share_backup(step)?;
        self.settle_with_photo(step);
        self.switch(|_| false);
        let root = self.devices[0].home.root().to_owned();
        let old = tempfile::tempdir().unwrap();
        let id = self.devices[0].id.clone();
        let notes = files_in(&state()).into_iter();
        let notes = notes.filter(|file| is_image && file.to_string_lossy().contains(&id));
        let notes: Vec<_> = notes.map(|file| (fs::read(&file).unwrap(), file)).collect();
        copy(&root.join("."), old.path());
        self.switch(|_| true);
        let photo = self.new_picture(step, 2);
        self.send_picture(0, photo);
        self.wait_for_backup();
        self.check();

        self.switch(|_| false);
        self.destroy_copies(0);
        ran(Command::new("find")
            .arg(&root)
            .args(["!", "-type", "d", "-delete"]))
        .succeeded();
        copy(&old.path().join("."), &root);
        for (bytes, file) in notes {
            fs::write(file, bytes).unwrap();
        }
        let edits = std::mem::take(&mut self.devices[0].shown);
        // The adopted edits are in other blocks.
        for photo in &mut self.photos {
            photo.told.clear();
            photo.acknowledged.clear();
        }
        self.unplug();
        self.switch(|_| true);
        if !is_image {
            self.devices[0]
                .home
                .run(["devices", "recover", "--yes"])
                .succeeded();
        }
        let tag = json!({ "add_tags": ["set back"] });
        self.edit(0, photo - 1, &tag);
        self.plug();
        expect_edits(
            "the device that was set back",
            self.devices[0].client(),
            &edits,
        );
        self.go_on(step);
        let to = if is_image {
            "an image"
        } else {
            "a system backup"
        };
        Some(format!("{} is set back to {to}", self.devices[0].name))
    }

    /// Any one file of the backup is deleted or damaged, and all devices could be lost before they notice. Then one of
    /// them tests the backup.
    pub fn spoil_file(&mut self, step: &PlannedStep) -> Option<String> {
        self.share_backup(step)?;
        self.settle_with_photo(step);
        self.wait_for_backup();
        let is_original = |file: &PathBuf| file.to_string_lossy().contains("/originals/");
        let mut files = files_in(&self.backup.mounted);
        // `Damage` does that.
        files.retain(|file| !is_original(file) && file.metadata().unwrap().len() > 0);
        self.switch(|_| false);
        let file = &files[choose(step.roll, 0..files.len())?];
        let is_deleted = step.photo.is_multiple_of(2);
        if is_deleted {
            fs::remove_file(file).unwrap();
        } else {
            flip(file);
        }
        self.restores_what_was_promised();
        self.settle();
        self.devices[0].home.run(["verify", "--backup"]);
        let name = file.strip_prefix(&self.backup.mounted).unwrap().display();
        let harm = if is_deleted { "deleted" } else { "damaged" };
        Some(format!("{name} in the backup is {harm}"))
    }

    /// A further photo is backed up, and must come back too.
    fn go_on(&mut self, step: &PlannedStep) {
        let photo = self.new_picture(step, 1);
        self.send_picture(0, photo);
        self.settle();
        self.wait_for_backup();
        self.check();
        self.restores_what_was_promised();
    }

    fn wait_for_backup(&mut self) {
        until("the backup is up to date", || {
            let ledger = self.devices[0].ledger();
            (!is_backed_up(&ledger)).then(|| ledger["bucket"].to_string())
        });
        if house::is_story() {
            house::settle();
        }
        self.check();
    }
}

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let found = ran(Command::new("find").arg(folder).args(["-type", "f"]));
    let mut files: Vec<_> = found.stdout.lines().map(PathBuf::from).collect();
    files.sort();
    files
}
