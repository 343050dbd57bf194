//! Backups that are erased, lose files of the ledger or move to a new disk, also right after a restore.
//!
//! The promise: whenever the status is green or the backup's test passes, a real restore from that disk brings back
//! every album and name that had reached it.

use std::fs;
use std::time::Duration;

use harness::house::{self, seconds};
use harness::prng::Prng;
use serde_json::{Value, json};
use walkdir::WalkDir;

use crate::safety::is_backed_up;
use crate::step::{Mishap, PlannedStep};
use crate::world::{CopyLocation, World, text};

/// A device looks at its backup's disk every 15 seconds.
const NOTICE: Duration = seconds(20);

impl World {
    /// A photo gets an album and a name, which reach the backup. Then all devices may be lost, and the mishap happens.
    pub fn mishap(
        &mut self,
        step: &PlannedStep,
        mishap: Mishap,
        is_after_restore: bool,
    ) -> Option<String> {
        // Only a story can say how long the devices have had to notice.
        house::is_story().then_some(())?;
        self.share_backup(step)?;
        let photo = self.settle_with_photo(step);
        let label = format!("Step {}", step.number);
        let change = json!({ "add_albums": [label], "add_people": [label] });
        self.edit(0, photo, &change);
        self.agree_on(photo);
        house::settle();
        self.check();
        self.backup.named = Some((self.photos[photo].id.clone(), label));

        let mut story = Vec::new();
        if is_after_restore {
            story.push(self.burn()?);
            if step.photo.is_multiple_of(2) {
                story.push(self.edit(0, photo, &json!({ "add_tags": ["restored"] })));
            }
        }
        story.push(match mishap {
            Mishap::Erased => self.erase_backup(),
            Mishap::FirstBranchLost | Mishap::LedgerFilesLost => self.lose_ledger(step, mishap),
            Mishap::NewDisk => self.move_to_new_disk(step),
        });

        // What was missing is written again, by some devices only at their next start. The start after that one ends
        // the report of the loss.
        house::advance(NOTICE);
        self.switch(|_| false);
        self.switch(|_| true);
        house::advance(NOTICE);
        self.switch(|_| false);
        self.settle();
        self.restores_what_was_promised();
        self.backup.named = None;
        Some(story.join("; "))
    }

    /// The disk is erased, is unplugged once that was seen, and later becomes the backup again.
    fn erase_backup(&mut self) -> String {
        let is_needed = |photo| {
            self.in_backup(photo).is_some() && !self.has_another(photo, CopyLocation::Backup)
        };
        if self.photos.iter().any(is_needed) {
            return "the backup is not erased, because it has the last copy of a photo".to_owned();
        }
        house::advance(NOTICE);
        let disks = self.devices[0].ledger()["bucket"]["disks"].clone();
        let mut disks = disks.as_array().into_iter().flatten();
        let disk = text(&disks.find(|disk| disk["here"] == true).unwrap()["disk"]);
        // The other devices never see the erased disk.
        self.leave_alone(0);
        fs::remove_dir_all(&self.backup.mounted).unwrap();
        fs::create_dir(&self.backup.mounted).unwrap();
        house::advance(NOTICE);
        self.expect_true_status();

        fs::remove_dir(&self.backup.mounted).expect("nothing is written unasked");
        self.switch(|_| false);
        self.switch(|_| true);
        house::advance(NOTICE);
        self.expect_true_status();

        fs::create_dir(&self.backup.mounted).unwrap();
        let device = &self.devices[0];
        if device.ledger()["restored"] == true {
            // No backup is left that could say whether another device has continued the household.
            device.home.run(["devices", "recover", "--yes"]).succeeded();
        }
        let replace = ["household", "--replace-disk", &disk, "--yes"];
        device.home.run(replace).succeeded();
        "the backup is erased, unplugged, and written again".to_owned()
    }

    /// Files of the ledger are deleted together with their spares.
    fn lose_ledger(&mut self, step: &PlannedStep, mishap: Mishap) -> String {
        house::advance(NOTICE);
        let root = self.backup.mounted.clone();
        let mut prng = Prng::new(step.roll);
        let mut lost = Vec::new();
        let all = WalkDir::new(&root)
            .sort_by_file_name()
            .into_iter()
            .flatten();
        for file in all.filter(|entry| entry.file_type().is_file()) {
            let name = file.path().strip_prefix(&root).unwrap().to_owned();
            let is_lost = if mishap == Mishap::FirstBranchLost {
                name.parent().is_some_and(|folder| folder == "ledger")
            } else {
                let folders = ["ledger", "epochs", "forks"];
                folders.iter().any(|one| name.starts_with(one)) && prng.below(3) == 0
            };
            lost.extend(is_lost.then_some(name));
        }
        let (is_off, is_tested) = (step.number % 3 == 1, step.number % 3 == 2);
        self.switch(|_| !is_off);
        for name in &lost {
            fs::remove_file(root.join(name)).unwrap();
            let _ = fs::remove_file(root.join("spare").join(name));
        }
        self.switch(|_| true);
        if is_tested && self.devices[0].home.run(["verify", "--backup"]).code == Some(0) {
            self.expect_restorable("the backup's test passes");
        }
        house::advance(NOTICE);
        self.expect_true_status();
        format!("{} files of the ledger are lost", lost.len())
    }

    /// The household chooses a new disk while the devices may still be writing to the old one.
    fn move_to_new_disk(&mut self, step: &PlannedStep) -> String {
        house::pass(Duration::from_millis(step.roll % 1500));
        self.backup.mounted = self.backup.dir.path().join(format!("new{}", step.number));
        fs::create_dir(&self.backup.mounted).unwrap();
        self.backup.used = false;
        let done = self.use_backup(step).unwrap();
        assert!(self.backup.used, "{done}");
        house::advance(NOTICE);
        self.expect_true_status();
        format!("on a new disk, {done}")
    }

    /// Restores the backup if any device shows a green status or calls the backup up to date, and checks what each
    /// device calls safe.
    fn expect_true_status(&mut self) {
        let mut running = self.devices.iter().filter(|one| one.on.is_some());
        let is_green = |ledger: Value| ledger["summary"]["tone"] == "good" || is_backed_up(&ledger);
        if let Some(green) = running.find(|one| is_green(one.ledger())) {
            self.expect_restorable(&format!("the status of {} is green", green.name));
        }
        for at in 0..self.devices.len() {
            self.check_safety(at);
        }
    }

    fn expect_restorable(&self, because: &str) {
        let first_segment = format!("ledger/{:020}", 0);
        assert!(
            self.backup.disk().join(first_segment).exists(),
            "{because}, and a restore would not even find the household's first block"
        );
        self.restores_what_was_promised();
    }
}
