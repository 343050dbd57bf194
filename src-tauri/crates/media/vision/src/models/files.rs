//! Finds a job's model files, notices when they change, and hashes them.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use sha2::{Digest, Sha256};

use super::{VisionError, faces, labels, quantised, scenes, siglip, text, unusable};
use crate::published::{self, BUILT_IN_SCENES, Published};
use crate::{Job, ModelId};

/// A job's files at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Files {
    pub(super) job: Job,
    pub(super) folder: PathBuf,
    /// Whether they are the built-in model for [`Job::Scenes`].
    pub(super) is_built_in: bool,
    /// The size and time of each file, if it exists.
    stamps: Vec<Option<(u64, Option<SystemTime>)>>,
}

impl Files {
    /// From the first folder that has any of the job's files. A model that people have added comes before the built-in
    /// one, whichever folder it is in.
    pub(super) fn locate(folders: &[PathBuf], job: Job) -> Option<Files> {
        let built_in = (job == Job::Scenes).then_some((BUILT_IN_SCENES, true));
        let names = [(job.name(), false)].into_iter().chain(built_in);
        names
            .flat_map(|(name, is_built_in)| {
                folders
                    .iter()
                    .map(move |folder| Files::of(job, folder.join(name), is_built_in))
            })
            .find(|files| files.stamps.iter().any(Option::is_some))
    }

    /// The same, if none of them is missing.
    pub(super) fn find(folders: &[PathBuf], job: Job) -> Result<Files, VisionError> {
        let files = Files::locate(folders, job).ok_or(VisionError::NoModel)?;
        let mut required = required(job, files.is_built_in).iter().zip(&files.stamps);
        match required.find(|(_, stamp)| stamp.is_none()) {
            Some((name, _)) => Err(unusable(&files.folder.join(name), "the file is missing")),
            None => Ok(files),
        }
    }

    fn of(job: Job, folder: PathBuf, is_built_in: bool) -> Files {
        let optional = (job == Job::Scenes && !is_built_in).then_some(&scenes::SETTINGS);
        let stamp = |name| {
            let file = fs::metadata(folder.join(name))
                .ok()
                .filter(fs::Metadata::is_file)?;
            Some((file.len(), file.modified().ok()))
        };
        let names = required(job, is_built_in).iter().chain(optional);
        Files {
            job,
            stamps: names.map(stamp).collect(),
            folder,
            is_built_in,
        }
    }

    /// Fails unless each file of the built-in model passes `check`.
    pub(super) fn expect_published(
        &self,
        check: fn(&Published, &Path) -> io::Result<bool>,
    ) -> Result<(), VisionError> {
        for file in published::of(self.job) {
            let path = self.folder.with_file_name(file.path);
            if !check(file, &path).map_err(|error| unusable(&path, error))? {
                return Err(unusable(&path, "it is incomplete or damaged"));
            }
        }
        Ok(())
    }

    /// Runs `read` on the folder. Fails if the files changed meanwhile: the result would get another model's id.
    pub(super) fn read<T>(
        &self,
        read: impl FnOnce(&Path) -> Result<T, VisionError>,
    ) -> Result<T, VisionError> {
        let result = read(&self.folder);
        if Files::of(self.job, self.folder.clone(), self.is_built_in) == *self {
            result
        } else {
            Err(unusable(&self.folder, "its files are still being written"))
        }
    }

    pub(super) fn id(&self) -> Result<ModelId, VisionError> {
        let mut hash = Sha256::new();
        hash.update([revision(self.job)]);
        for name in required(self.job, false) {
            let path = self.folder.join(name);
            let length = match quantised::converted(&path)? {
                Some(model) => io::copy(&mut &model[..], &mut hash),
                None => File::open(&path).and_then(|mut file| io::copy(&mut file, &mut hash)),
            };
            hash.update(
                length
                    .map_err(|error| unusable(&path, error))?
                    .to_le_bytes(),
            );
        }
        if self.job == Job::Scenes {
            hash.update(scenes::Settings::read(&self.folder)?.for_pictures());
        }
        let hash = hash.finalize();
        Ok(ModelId(std::array::from_fn(|position| hash[position])))
    }
}

fn required(job: Job, is_built_in: bool) -> &'static [&'static str] {
    match job {
        Job::Faces => &[faces::DETECTOR, faces::EMBEDDER],
        Job::Things => &[labels::CLASSIFIER],
        Job::Text => &[text::DETECTOR, text::RECOGNISER],
        Job::Scenes if is_built_in => &[siglip::WEIGHTS, siglip::VOCABULARY],
        Job::Scenes => &[scenes::IMAGE, scenes::TEXT, scenes::TOKENIZER],
    }
}

/// Raise a job's number when a change to its code makes earlier findings outdated. All photos are then analysed again.
fn revision(job: Job) -> u8 {
    match job {
        Job::Faces | Job::Things | Job::Text | Job::Scenes => 1,
    }
}
