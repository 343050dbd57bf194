//! Another program writes into the file of a photo. It stays one photo with its work, and no version is lost.

use std::path::{Path, PathBuf};

use harness::library::ran;
use harness::pictures::{put, sidecar, with_xmp};
use serde_json::json;

use crate::promises::Photo;
use crate::step::PlannedStep;
use crate::world::{World, sha256, until};

impl World {
    /// Each PC has the same folder. Both files get other stars while the PCs are apart.
    pub fn change_elsewhere(&mut self, step: &PlannedStep) -> Option<String> {
        self.settle();
        let photo = self.new_picture(step, 0);
        let pcs = Vec::from_iter(0..self.devices.len().min(2));
        for &at in &pcs {
            self.import_own_file(step, at, photo)?;
            self.agree_on(photo);
        }
        self.edit(0, photo, &json!({ "add_albums": ["Versions"] }));
        self.agree_on(photo);
        for &at in &pcs {
            self.leave_alone(at);
            let version = self.with_stars(step, photo, at + 1);
            self.import_own_file(step, at, version)?;
        }
        self.agree_on(photo);
        self.expect_one_photo(photo);
        let name = self.photos[photo].name();
        Some(format!("{} PCs change the file of {name}", pcs.len()))
    }

    /// Waits until each device shows only one of a photo's versions, and that one in the album.
    pub fn expect_one_photo(&self, photo: usize) {
        let versions = self.versions_of(photo);
        until("all show one photo with its album", || {
            (0..self.devices.len()).find_map(|at| {
                let records = versions.iter().map(|&version| self.record(at, version));
                let shown = records.filter(|record| record["current_version"].is_null());
                let albums = Vec::from_iter(shown.map(|record| record["albums"].clone()));
                (albums != [json!(["Versions"])]).then(|| format!("{albums:?}"))
            })
        });
    }

    fn with_stars(&mut self, step: &PlannedStep, photo: usize, stars: usize) -> usize {
        let xmp = sidecar("xmp:Rating", &stars.to_string());
        let bytes = with_xmp(&self.photos[photo].bytes, &xmp);
        let number = self.photos[photo].number + stars;
        assert_eq!(number / 10, step.number);
        self.photos.push(Photo {
            first_version: self.photos[photo].first_version,
            ..Photo::new(number, sha256(&bytes), bytes)
        });
        self.photos.len() - 1
    }

    /// All versions of a photo's file, by their places in the list. Trashing or purging one applies to all.
    pub fn versions_of(&self, photo: usize) -> Vec<usize> {
        let first = self.photos[photo].first_version;
        let all = 0..self.photos.len();
        all.filter(|&one| self.photos[one].first_version == first)
            .collect()
    }

    fn own_folder(&self, step: &PlannedStep, at: usize) -> PathBuf {
        let name = format!("versions {} of {at}/Photos", step.number);
        self.dir.path().join(name)
    }

    /// Saves a picture over the file of a PC, and imports its folder.
    fn import_own_file(&mut self, step: &PlannedStep, at: usize, photo: usize) -> Option<()> {
        let folder = self.own_folder(step, at);
        put(&folder.join("a.png"), &self.photos[photo].bytes);
        let device = &mut self.devices[at];
        let imported = ran(&mut device.home.command([Path::new("import"), &folder]));
        (imported.code == Some(0)).then_some(())?;
        device.owes = true;
        self.photos[photo].imported_on.insert(device.id.clone());
        self.photos[photo].safe = true;
        Some(())
    }
}
