//! A model's file while it is being downloaded.
//!
//! The file grows in `models/incomplete`, named after its expected hash, so an interrupted download can continue. It is
//! moved to its real name only when all files of the model have the right hashes. Otherwise the analysis could load
//! half a file.

use std::fs::{self, File};
use std::io::{self, Seek, Write};
use std::path::{Path, PathBuf};

use kinfolio_common::files;
use kinfolio_core::folder::layout::Layout;
use kinfolio_environment::threads::block_in_place;
use kinfolio_vision::published::Published;

use super::DownloadProblem;
use crate::Recognizer;

/// A download starts only if this much space would stay free, because photos and edits matter more than models.
const FREE_BYTES_MIN: u64 = 500_000_000;

/// The folder for incomplete files.
pub(super) fn folder(layout: &Layout) -> PathBuf {
    layout.models().join("incomplete")
}

/// One file of a model, which may be missing, incomplete or complete.
pub(super) struct Partial {
    /// The expected size and hash, and where to get the file.
    pub(super) file: &'static Published,
    /// Where the file is while it is incomplete.
    path: PathBuf,
    /// Where [`Partial::install`] puts it.
    target: PathBuf,
}

/// Fails if downloading the rest of `files` would leave less than [`FREE_BYTES_MIN`] free.
pub(super) fn check_space(layout: &Layout, files: &[Partial]) -> Result<(), DownloadProblem> {
    let rest: u64 = files
        .iter()
        .map(|partial| partial.file.bytes - partial.len())
        .sum();
    // The folder for models can be a link to another disk.
    let models = layout.models();
    let free = fs4::available_space(&models).or_else(|_| fs4::available_space(layout.root()));
    match (rest + FREE_BYTES_MIN).saturating_sub(free.unwrap_or(u64::MAX)) {
        bytes if bytes > 0 && rest > 0 => Err(DownloadProblem::NoSpace { bytes }),
        _ => Ok(()),
    }
}

impl Partial {
    pub(super) fn of(recognizer: &Recognizer, file: &'static Published) -> Partial {
        Partial {
            file,
            path: folder(recognizer.layout()).join(hex::encode(file.sha256)),
            target: recognizer.layout().models().join(file.path),
        }
    }

    /// The number of bytes that have arrived.
    pub(super) fn len(&self) -> u64 {
        let length = self.path.metadata().map_or(0, |found| found.len());
        length.min(self.file.bytes)
    }

    /// Opens the file to append after its first `length` bytes. Anything beyond them is cut off.
    pub(super) fn writer(&self, length: u64) -> Result<Writer<'_>, DownloadProblem> {
        let open = || {
            fs::create_dir_all(parent(&self.path))?;
            let mut file = File::options()
                .create(true)
                .write(true)
                .truncate(false)
                .open(&self.path)?;
            file.set_len(length)?;
            file.seek(io::SeekFrom::End(0))?;
            Ok(Writer {
                file,
                partial: self,
            })
        };
        open().map_err(|error| self.failed(&error))
    }

    /// Deletes the file and fails if less than half of [`FREE_BYTES_MIN`] is free.
    pub(super) fn leave_space(&self) -> Result<(), DownloadProblem> {
        match fs4::available_space(parent(&self.path)) {
            Ok(free) if free < FREE_BYTES_MIN / 2 => {
                Err(self.failed(&io::ErrorKind::StorageFull.into()))
            }
            _ => Ok(()),
        }
    }

    /// Whether the file has the expected hash. A file with another hash is deleted.
    pub(super) async fn is_intact(&self) -> Result<bool, DownloadProblem> {
        let file = self.file;
        let path = self.path.clone();
        let check =
            move || Ok(file.has_hash_of(&path)? || files::remove_file(&path).map(|()| false)?);
        let checked = tokio::task::spawn_blocking(check).await;
        checked
            .unwrap_or_else(|error| Err(io::Error::other(error)))
            .map_err(|error| self.failed(&error))
    }

    /// Moves the file to where the models are loaded from. Check [`Partial::is_intact`] first.
    pub(super) fn install(&self) -> Result<(), DownloadProblem> {
        fs::create_dir_all(parent(&self.target))
            .and_then(|()| files::rename(&self.path, &self.target))
            .map_err(|error| self.failed(&error))
    }

    /// Turns an error into the problem that people see. If the disk is full, it also deletes the file to free its
    /// space.
    fn failed(&self, error: &io::Error) -> DownloadProblem {
        if !files::is_disk_full(error) {
            return DownloadProblem::Unwritable(error.to_string());
        }
        // If the file cannot be deleted now, stopping the download deletes it.
        let _ = files::remove_file(&self.path);
        DownloadProblem::NoSpace {
            bytes: self.file.bytes,
        }
    }
}

fn parent(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}

/// Appends to an incomplete file.
pub(super) struct Writer<'a> {
    file: File,
    partial: &'a Partial,
}

impl Writer<'_> {
    pub(super) fn write(&mut self, piece: &[u8]) -> Result<(), DownloadProblem> {
        block_in_place(|| self.file.write_all(piece)).map_err(|error| self.partial.failed(&error))
    }

    /// Syncs the file to disk.
    pub(super) fn finish(self) -> Result<(), DownloadProblem> {
        block_in_place(|| self.file.sync_all()).map_err(|error| self.partial.failed(&error))
    }
}
