//! An editor, rot or ransomware changes the picture in a file. Each picture that was backed up can still be exported.

use std::fs;
use std::path::{Path, PathBuf};

use harness::library::ran;
use harness::pictures::{Shot, encrypted, put};
use serde_json::json;
use tempfile::TempDir;

use crate::promises::Photo;
use crate::step::{PlannedStep, Saver};
use crate::ways::receipt;
use crate::world::{World, sha256, until};

impl World {
    /// Each of two PCs has the same photo in a folder of its own, and both files change while the PCs are apart.
    pub fn save_over(&mut self, step: &PlannedStep, saver: Saver) -> Option<String> {
        self.share_backup(step)?;
        self.settle();
        // Two steps may have the same roll, and must not make the same picture.
        let shot = Shot::new((step.roll % 100_000) << 12 | step.number as u64);
        let photo = self.add_version(step, 0, shot.png());
        let pcs = 0..self.devices.len().min(2);
        for at in pcs.clone() {
            self.save_and_import(step, at, &shot.png())?;
            self.imported(at, photo);
            self.agree_on(photo);
        }
        self.edit(0, photo, &json!({ "add_albums": ["Versions"] }));
        self.agree_on(photo);

        for at in pcs.clone() {
            self.leave_alone(at);
            let bytes = saved_by(saver, &shot, at);
            self.save_and_import(step, at, &bytes)?;
            if saver == Saver::Editor {
                let version = self.add_version(step, at + 1, bytes);
                self.imported(at, version);
            } else {
                let path = format!("/api/v1/photos/{}", sha256(&bytes));
                assert_eq!(
                    self.devices[at].client().get(&path).status,
                    404,
                    "a damaged file was imported"
                );
            }
        }
        self.agree_on(photo);
        self.expect_one_photo(photo);
        if saver == Saver::Editor && step.roll.is_multiple_of(2) {
            let path = format!(
                "/api/v1/photos/{}/versions?share=yes",
                self.photos[photo].id
            );
            let _ = self.devices[0]
                .ask("POST", &path, &json!({ "choice": "use" }))
                .is(200);
            self.agree_on(photo);
            assert!(self.record(pcs.end - 1, photo)["current_version"].is_null());
        }
        for version in self.versions_of(photo) {
            pcs.clone().for_each(|at| self.expect_export(at, version));
        }
        Some(format!(
            "{saver:?} changes {} on {} PCs",
            self.photos[photo].name(),
            pcs.len()
        ))
    }

    fn add_version(&mut self, step: &PlannedStep, nth: usize, bytes: Vec<u8>) -> usize {
        self.photos.push(Photo {
            first_version: step.number * 10,
            ..Photo::new(step.number * 10 + nth, sha256(&bytes), bytes)
        });
        self.photos.len() - 1
    }

    fn folder_in_place(&self, step: &PlannedStep, at: usize) -> PathBuf {
        self.dir
            .path()
            .join(format!("saved over {} of {at}/Photos", step.number))
    }

    /// `None` if the device cannot import now.
    fn save_and_import(&mut self, step: &PlannedStep, at: usize, bytes: &[u8]) -> Option<()> {
        let folder = self.folder_in_place(step, at);
        put(&folder.join("a.png"), bytes);
        let device = &mut self.devices[at];
        let mut import = device.home.command(["import", "--json", "--in-place"]);
        receipt(import.arg(&folder), device)?;
        device.owes = true;
        Some(())
    }

    fn imported(&mut self, at: usize, photo: usize) {
        self.photos[photo]
            .imported_on
            .insert(self.devices[at].id.clone());
        self.back_up(photo);
    }

    fn expect_export(&self, at: usize, photo: usize) {
        let (device, photo) = (&self.devices[at], &self.photos[photo]);
        until("a picture that was backed up is exported", || {
            let out = TempDir::new().unwrap();
            let mut export = device
                .home
                .command(["export", "--originals", &photo.id, "--to"]);
            let exported = ran(export.arg(out.path()));
            (files_in(out.path()) != [photo.bytes.clone()])
                .then(|| format!("{} lacks {}: {exported:?}", device.name, photo.name()))
        });
    }
}

/// What the file of a PC has afterwards. The editors of the two PCs crop differently.
fn saved_by(saver: Saver, shot: &Shot, at: usize) -> Vec<u8> {
    let mut bytes = shot.png();
    match saver {
        Saver::Editor if at == 0 => shot.cropped(0..80).png(),
        Saver::Editor => shot.cropped(30..120).turned().png(),
        Saver::Ransomware => encrypted(&bytes),
        Saver::Rot => {
            bytes[4096 * (at + 1)..][..512].fill(0xff);
            bytes
        }
    }
}

fn files_in(folder: &Path) -> Vec<Vec<u8>> {
    let files = folder.read_dir().unwrap();
    files
        .map(|file| fs::read(file.unwrap().path()).unwrap())
        .collect()
}
