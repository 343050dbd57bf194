//! Finds a job's model files, notices when they change, and hashes them.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use sha2::{Digest, Sha256};

use super::{VisionError, faces, labels, scenes, text, unusable};
use crate::{Job, ModelId};

/// A job's files at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Files {
    pub(super) job: Job,
    pub(super) folder: PathBuf,
    /// The size and time of each file, if it exists.
    stamps: Vec<Option<(u64, Option<SystemTime>)>>,
}

impl Files {
    /// From the first folder that has any of the job's files.
    pub(super) fn find(folders: &[PathBuf], job: Job) -> Result<Files, VisionError> {
        let mut candidates = folders
            .iter()
            .map(|folder| Files::of(job, folder.join(job.name())));
        let found = candidates.find(|files| files.stamps.iter().any(Option::is_some));
        let files = found.ok_or(VisionError::NoModel)?;
        match required(job)
            .iter()
            .zip(&files.stamps)
            .find(|(_, stamp)| stamp.is_none())
        {
            Some((name, _)) => Err(unusable(&files.folder.join(name), "the file is missing")),
            None => Ok(files),
        }
    }

    fn of(job: Job, folder: PathBuf) -> Files {
        let optional = (job == Job::Scenes).then_some(&scenes::SETTINGS);
        let stamp = |name| {
            let file = fs::metadata(folder.join(name))
                .ok()
                .filter(fs::Metadata::is_file)?;
            Some((file.len(), file.modified().ok()))
        };
        let stamps = required(job).iter().chain(optional).map(stamp).collect();
        Files {
            job,
            folder,
            stamps,
        }
    }

    /// Runs `read` on the folder. Fails if the files changed meanwhile: the result would get another model's id.
    pub(super) fn read<T>(
        &self,
        read: impl FnOnce(&Path) -> Result<T, VisionError>,
    ) -> Result<T, VisionError> {
        let result = read(&self.folder);
        if Files::of(self.job, self.folder.clone()) == *self {
            result
        } else {
            Err(unusable(&self.folder, "its files are still being written"))
        }
    }

    pub(super) fn id(&self) -> Result<ModelId, VisionError> {
        let mut hash = Sha256::new();
        hash.update([revision(self.job)]);
        for name in required(self.job) {
            let path = self.folder.join(name);
            let length = File::open(&path).and_then(|mut file| io::copy(&mut file, &mut hash));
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

fn required(job: Job) -> &'static [&'static str] {
    match job {
        Job::Faces => &[faces::DETECTOR, faces::EMBEDDER],
        Job::Things => &[labels::CLASSIFIER],
        Job::Text => &[text::DETECTOR, text::RECOGNISER],
        Job::Scenes => &[scenes::IMAGE, scenes::TEXT, scenes::TOKENIZER],
    }
}

/// Raise a job's number when a change to its code makes earlier findings outdated. All photos are then analysed again.
fn revision(job: Job) -> u8 {
    match job {
        Job::Faces | Job::Things | Job::Text | Job::Scenes => 1,
    }
}
