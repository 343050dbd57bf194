//! Writes a copy and its sidecar into the folder of an export. `run.rs` has already chosen the paths, and checked that
//! the files there may be replaced.
//!
//! The details of a photo go into the file itself if that was asked for and the format allows it, and otherwise into a
//! sidecar. A sidecar that another program has written or changed is never replaced, because it may hold somebody's
//! work, such as Lightroom's develop settings.

use std::fs;
use std::path::Path;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_catalog::Role;
use kinfolio_core::error::{IoContext, LibraryError, Result};

use super::{Destination, Export};
use crate::details::{Details, is_foreign_sidecar, with_ending};
use crate::disk::{expect_disk, set_time, write_error};
use crate::error::ExportError;
use crate::existing::{Existing, embedded_kind};
use crate::exported_file::{Content, ExportedFile};
use crate::temporary_file::TemporaryFile;

impl Export<'_> {
    /// Writes a copy to each of its destinations: one, or one for each album.
    pub(super) async fn write(
        &mut self,
        copy: &ExportedFile,
        destinations: &[&Destination],
    ) -> Result<()> {
        let details = self.details(copy).await?;
        let photo = &copy.photo;
        let embeds = self.request.embed && matches!(copy.content, Content::Original);
        for destination in destinations {
            self.prepare(destination, photo.size).await?;
            // A file with the bytes of the original stays as it is, so it gets a sidecar instead.
            let embedded = match details
                .clone()
                .filter(|_| embeds && destination.existing != Existing::Same)
            {
                Some(mut details) => {
                    details.now.copy_kind = embedded_kind(self.request.purpose);
                    self.unless_stopped(copy.with_embedded_details(self.exporter, details))
                        .await?
                }
                None => None,
            };
            let needs_sidecar = match &copy.content {
                Content::Drawn(drawn) => !drawn.has_details,
                Content::Original | Content::Video(_) => self.request.embed && embedded.is_none(),
            };
            let is_written = embedded.is_some()
                || matches!(destination.existing, Existing::Nothing | Existing::Outdated);
            if is_written {
                self.write_file(copy, embedded, destination).await?;
            }
            // A file that was there already keeps its time, because it may be somebody's own copy of the original.
            if is_written && (self.request.file_times || copy.is_dated_by_file()) {
                let path = destination.path.clone();
                let time = copy.file_time(self.exporter);
                if !self
                    .exporter
                    .tasks()
                    .blocking(move || Ok(set_time(&path, time)))
                    .await?
                {
                    self.progress
                        .warn(photo.id, &photo.name, ExportError::TimeNotSet);
                }
            }
            let Some(details) = &details else { continue };
            // A drawn copy may have replaced an earlier export whose sidecar is still there. That sidecar is written
            // again, because its adjustments would crop the drawn copy a second time.
            let has_stale_sidecar = is_written
                && matches!(copy.content, Content::Drawn(_))
                && tokio::fs::metadata(&destination.sidecar).await.is_ok();
            let keeps_hidden_mark =
                photo.hidden && !embeds && matches!(copy.content, Content::Original);
            if self.request.sidecars || needs_sidecar || has_stale_sidecar || keeps_hidden_mark {
                self.write_sidecar(copy, details.clone(), &destination.sidecar)
                    .await?;
            }
            if embeds && needs_sidecar && details.are_corrected() {
                self.progress
                    .warn(photo.id, &photo.name, ExportError::ExifNotUpdated);
            }
            self.progress.change(|job| {
                job.embedded += u64::from(embeds && !needs_sidecar);
                job.not_embedded += u64::from(needs_sidecar);
            });
        }
        Ok(())
    }

    /// The details to write into a copy or beside it. Returns `None` if there are none to write.
    async fn details(&self, copy: &ExportedFile) -> Result<Option<Details>> {
        let photo = &copy.photo;
        let request = &self.request;
        // Sidecars and notes of other programs get no sidecar themselves.
        let is_notes = Role::of(&photo.name, photo.metadata.kind) == Role::Notes;
        match &copy.content {
            _ if is_notes || !request.purpose.keeps().details => Ok(None),
            Content::Drawn(drawn) => Ok(Some(drawn.details.clone())),
            // A hidden photo always keeps its mark, or else an import of the folder would show it to everybody.
            _ if !request.sidecars && !request.embed && !photo.hidden => Ok(None),
            _ => {
                let details = self
                    .unless_stopped(Details::read(self.exporter, photo))
                    .await?;
                Ok(Some(if request.embed {
                    details.for_embedding()
                } else {
                    details
                }))
            }
        }
    }

    /// Checks that the disk is still there, and creates the folder. Once the disk has been full, a file that is too
    /// large fails here without being written, while smaller files may still fit.
    async fn prepare(&self, destination: &Destination, size: u64) -> Result<()> {
        let to = self.request.to.clone();
        let path = destination.path.clone();
        let device = self.device;
        let checks_space = self.was_disk_full && destination.existing != Existing::Same;
        let prepare = move || {
            expect_disk(&to, device)?;
            // If the free space cannot be measured, the write itself will fail.
            if checks_space && fs4::available_space(&to).is_ok_and(|room| room < size) {
                return Err(LibraryError::DiskFull { path: to });
            }
            let folder = path.parent().unwrap_or(&to);
            fs::create_dir_all(folder).doing("create", folder)
        };
        self.exporter.tasks().blocking(prepare).await
    }

    /// Writes the copy itself, or the `embedded` bytes if there are any. The temporary file is created first: if that
    /// fails, the original need not be downloaded.
    async fn write_file(
        &mut self,
        copy: &ExportedFile,
        embedded: Option<Bytes>,
        destination: &Destination,
    ) -> Result<()> {
        let failed = |source| write_error(&destination.path, source);
        let mut file = self.temporary_file(&destination.path).await?;
        let mut pieces = match embedded {
            Some(bytes) => stream::iter([Ok(bytes)]).boxed(),
            None => self.unless_stopped(copy.pieces(self.exporter)).await?,
        };
        while let Some(piece) = self.unless_stopped(pieces.try_next()).await? {
            file.write(&piece).await.map_err(failed)?;
            if matches!(destination.existing, Existing::Nothing | Existing::Outdated) {
                self.progress.change(|job| job.bytes += piece.len() as u64);
            }
        }
        if destination.existing != Existing::Nothing {
            return file.put(&destination.path).await.map_err(failed);
        }
        file.put_new(&destination.path).await.map_err(failed)?;
        if destination.is_displaced {
            let name = destination
                .path
                .file_name()
                .unwrap_or_default()
                .display()
                .to_string();
            self.progress.warn(
                copy.photo.id,
                &copy.photo.name,
                ExportError::NameTaken(name),
            );
        }
        Ok(())
    }

    /// Writes the sidecar, unless another program's sidecar is at `path`. If the imported sidecar was damaged, it is
    /// written beside the new one with the ending `.damaged`.
    async fn write_sidecar(
        &mut self,
        copy: &ExportedFile,
        mut details: Details,
        path: &Path,
    ) -> Result<()> {
        let owned_path = path.to_owned();
        if self
            .exporter
            .tasks()
            .blocking(move || Ok(is_foreign_sidecar(&owned_path)))
            .await?
        {
            self.progress.change(|job| job.sidecars_left += 1);
            self.progress
                .warn(copy.photo.id, &copy.photo.name, ExportError::SidecarLeft);
            return Ok(());
        }
        // `Nikon.xmp` does not tell by its name which photo it belongs to, so the photo's id is written into it.
        let names_its_photo = self.request.adobe_names && matches!(copy.content, Content::Original);
        details.now.original = names_its_photo.then_some(copy.photo.id);
        let new = details.sidecar();
        self.write_small_file(path, new.text.as_bytes()).await?;
        if let Some(imported) = details.sidecar.filter(|_| new.was_imported_damaged) {
            let path = with_ending(path, ".damaged");
            if tokio::fs::symlink_metadata(&path).await.is_err() {
                self.write_small_file(&path, &imported).await?;
            }
            self.progress.change(|job| job.sidecars_damaged += 1);
        }
        Ok(())
    }

    async fn write_small_file(&self, path: &Path, bytes: &[u8]) -> Result<()> {
        let mut file = self.temporary_file(path).await?;
        file.write(bytes).await.doing("write", path)?;
        file.put(path).await.doing("write", path)
    }

    /// Creates a temporary file in the folder of `path`.
    async fn temporary_file(&self, path: &Path) -> Result<TemporaryFile> {
        let folder = path.parent().unwrap_or(&self.request.to);
        TemporaryFile::create(folder, self.progress.id())
            .await
            .doing("write", path)
    }
}
