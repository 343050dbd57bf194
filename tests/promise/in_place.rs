//! A picture is left in place. Its file is never counted or touched, and the backup gets it whatever happens to it.

use std::fs;

use harness::disk::Disk;
use harness::pictures::put;

use crate::step::{Fate, PlannedStep};
use crate::ways::receipt;
use crate::world::{World, until};

impl World {
    /// `None` if the device cannot import now, or there can be no backup.
    pub fn leave_in_place(&mut self, step: &PlannedStep, at: usize, fate: Fate) -> Option<String> {
        self.share_backup(step)?;
        let name = format!("own {}", step.number);
        let folder = self.dir.path().join(&name);
        let content = self.backup.dir.path().join(&name);
        let plug = || {
            fs::create_dir_all(&content).unwrap();
            Disk::plug(&content, &folder)
        };
        let mut disk = if fate == Fate::Unplugged {
            Some(plug()?)
        } else {
            None
        };
        // Files that cannot get lost this way meet their fate before the backup has them.
        if matches!(fate, Fate::Moved | Fate::Unplugged) {
            self.unplug();
        }
        let photo = self.new_picture(step, 0);
        let mut path = folder.join("Photos/a.png");
        put(&path, &self.photos[photo].bytes);
        let device = &self.devices[at];
        let mut import = device.home.command(["import", "--json", "--in-place"]);
        receipt(import.arg(folder.join("Photos")), device)?;
        assert!(!device.home.blob(&self.photos[photo].id).exists());
        self.photos[photo].imported_on.insert(device.id.clone());
        self.devices[at].owes = true;
        self.check();
        let mut in_folder = Some(photo);
        match fate {
            Fate::Moved => {
                let sorted = folder.join("Sorted.png");
                fs::rename(std::mem::replace(&mut path, sorted.clone()), sorted).unwrap();
            }
            Fate::Unplugged => {
                drop(disk);
                self.check();
                disk = plug();
            }
            Fate::Deleted => {
                self.back_up(photo);
                fs::remove_file(&path).unwrap();
                in_folder = None;
            }
            Fate::Changed => {
                self.back_up(photo);
                let version = *in_folder.insert(self.new_picture(step, 1));
                put(&path, &self.photos[version].bytes);
            }
        }
        for one in in_folder.into_iter().chain([photo]) {
            self.back_up(one);
            let address = format!("/api/v1/photos/{}/original", self.photos[one].id);
            let read = self.devices[at].client().get(&address);
            assert!(
                read.is(200).body == self.photos[one].bytes,
                "other bytes are shown"
            );
        }
        let expected = in_folder.map(|one| &self.photos[one].bytes);
        assert!(
            fs::read(&path).ok().as_ref() == expected,
            "the person's file was touched"
        );
        drop(disk);
        Some(format!(
            "{} leaves {} in place: {fate:?}",
            self.devices[at].name,
            self.photos[photo].name()
        ))
    }

    /// Waits until the backup has a photo.
    pub fn back_up(&mut self, photo: usize) {
        self.plug();
        until("the backup has the file in place", || {
            let photo = &self.photos[photo];
            self.in_backup(photo).is_none().then(|| photo.name())
        });
        self.photos[photo].safe = true;
    }
}
