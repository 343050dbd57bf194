//! Writes a file under a temporary name, and renames it when it is complete and synced.
//!
//! If a disk is unplugged during an export, no half-written `IMG_1.JPG` remains that looks like a good copy.
//! [`TemporaryFile::put_new`] also refuses to replace a file, which keeps an export from overwriting files that are not
//! its own.

use std::io;
use std::path::{Path, PathBuf};

use kinfolio_common::files;
use tokio::fs::{self, File};
use tokio::io::AsyncWriteExt;

use crate::ExportId;

/// A file with a temporary name. It is deleted on drop, unless it was moved to its final path.
pub(crate) struct TemporaryFile {
    path: PathBuf,
    file: File,
}

impl TemporaryFile {
    /// Creates a temporary file in `folder`. Its name contains the export's id, so it does not collide with other
    /// files. An export must therefore write only one file at a time.
    pub(crate) async fn create(folder: &Path, export: ExportId) -> io::Result<Self> {
        let path = Self::path_in(folder, export);
        let file = File::create_new(&path).await?;
        Ok(Self { path, file })
    }

    /// Like [`Self::create`], for a writer that has the same id after a crash. A leftover file of that writer is
    /// deleted first.
    pub(crate) async fn replace(folder: &Path, writer: ExportId) -> io::Result<Self> {
        files::ignore_missing(files::remove_file(Self::path_in(folder, writer)))?;
        Self::create(folder, writer).await
    }

    fn path_in(folder: &Path, export: ExportId) -> PathBuf {
        folder.join(format!(".kinfolio-{export}.part"))
    }

    /// Writes the next bytes.
    pub(crate) async fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.file.write_all(bytes).await
    }

    /// Moves the file to `to`. Fails if something exists there.
    pub(crate) async fn put_new(mut self, to: &Path) -> io::Result<()> {
        // Syncing can take seconds, so it comes first. Otherwise a file that appears meanwhile would be replaced.
        self.sync().await?;
        match fs::symlink_metadata(to).await {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                files::nonblocking::rename(&self.path, to).await
            }
            Err(error) => Err(error),
            Ok(_) => Err(io::ErrorKind::AlreadyExists.into()),
        }
    }

    /// Syncs the file and moves it to `to`, replacing an existing file.
    pub(crate) async fn put(mut self, to: &Path) -> io::Result<()> {
        self.sync().await?;
        files::nonblocking::rename(&self.path, to).await
    }

    async fn sync(&mut self) -> io::Result<()> {
        self.file.flush().await?;
        let file = self.file.try_clone().await?.into_std().await;
        tokio::task::spawn_blocking(move || files::sync(&file)).await?
    }
}

impl Drop for TemporaryFile {
    fn drop(&mut self) {
        // Best effort: if the file was moved, it is no longer here. If it could not be written,
        // that earlier error is the one to report.
        let _ = files::remove_file(&self.path);
    }
}
