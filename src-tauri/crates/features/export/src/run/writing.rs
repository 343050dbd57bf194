//! Writes a copy and its sidecar into the folder of an export.

use std::fs;
use std::path::Path;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_catalog::Role;
use kinfolio_core::error::{IoContext, LibraryError, Result};

use super::{Destination, Export};
use crate::copy::{Content, PhotoCopy};
use crate::details::{Details, is_another_programs, with_ending};
use crate::disk::{expect_disk, set_time, write_error};
use crate::error::ExportError;
use crate::existing::{Existing, embedded_kind};
use crate::part::TemporaryFile;

impl Export<'_> {
    pub(super) async fn write(&mut self, copy: &PhotoCopy, places: &[&Destination]) -> Result<()> {
        let details = self.details(copy).await?;
        let photo = &copy.photo;
        let embeds = self.request.embed && matches!(copy.content, Content::Original);
        for place in places {
            self.prepare(place, photo.size).await?;
            let embedded = match details
                .clone()
                .filter(|_| embeds && place.existing != Existing::Same)
            {
                Some(mut details) => {
                    let corrects =
                        self.request.update_exif || place.existing == Existing::Corrected;
                    details.now.copy_kind = embedded_kind(self.request.purpose, corrects);
                    self.unless_stopped(copy.embedding(self.exporter, details, corrects))
                        .await?
                }
                None => None,
            };
            let needs_sidecar = match &copy.content {
                Content::Drawn(drawn) => !drawn.has_details,
                Content::Original | Content::Video(_) => embeds && embedded.is_none(),
            };
            let is_written = embedded.is_some()
                || matches!(place.existing, Existing::Nothing | Existing::Outdated);
            if is_written {
                self.file(copy, embedded, place).await?;
            }
            if self.request.file_times || is_written && copy.is_dated_by_file() {
                let path = place.path.clone();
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
            // The sidecar of an original that was here before would crop a drawn copy a second time.
            let is_stale = is_written
                && matches!(copy.content, Content::Drawn(_))
                && tokio::fs::metadata(&place.sidecar).await.is_ok();
            if self.request.sidecars || needs_sidecar || is_stale {
                self.sidecar(copy, details.clone(), &place.sidecar).await?;
            }
            if embeds && needs_sidecar && self.request.update_exif && details.are_corrected() {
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

    /// What is written into a copy or beside it.
    async fn details(&self, copy: &PhotoCopy) -> Result<Option<Details>> {
        let photo = &copy.photo;
        let request = &self.request;
        // Sidecars and notes of other programs get no sidecar themselves.
        let is_notes = Role::of(&photo.name, photo.metadata.kind) == Role::Notes;
        match &copy.content {
            _ if is_notes || !request.purpose.keeps().details => Ok(None),
            Content::Drawn(drawn) => Ok(Some(drawn.details.clone())),
            _ if !request.sidecars && !request.embed => Ok(None),
            _ => self
                .unless_stopped(Details::read(self.exporter, photo))
                .await
                .map(Some),
        }
    }

    /// Creates the folder. Once the disk was full, files that are too large are skipped, while smaller ones may still
    /// fit.
    async fn prepare(&self, place: &Destination, size: u64) -> Result<()> {
        let to = self.request.to.clone();
        let path = place.path.clone();
        let device = self.device;
        let measures = self.is_full && place.existing != Existing::Same;
        let prepare = move || {
            expect_disk(&to, device)?;
            // If the free space cannot be measured, the write itself will fail.
            if measures && fs4::available_space(&to).is_ok_and(|room| room < size) {
                return Err(LibraryError::DiskFull { path: to });
            }
            let folder = path.parent().unwrap_or(&to);
            fs::create_dir_all(folder).doing("create", folder)
        };
        self.exporter.tasks().blocking(prepare).await
    }

    /// Creates the file first: if that fails, the original need not be downloaded.
    async fn file(
        &mut self,
        copy: &PhotoCopy,
        embedded: Option<Bytes>,
        place: &Destination,
    ) -> Result<()> {
        let failed = |source| write_error(&place.path, source);
        let mut part = self.part(&place.path).await?;
        let mut pieces = match embedded {
            Some(bytes) => stream::iter([Ok(bytes)]).boxed(),
            None => self.unless_stopped(copy.pieces(self.exporter)).await?,
        };
        while let Some(piece) = self.unless_stopped(pieces.try_next()).await? {
            part.write(&piece).await.map_err(failed)?;
            if matches!(place.existing, Existing::Nothing | Existing::Outdated) {
                self.progress.change(|job| job.bytes += piece.len() as u64);
            }
        }
        if place.existing != Existing::Nothing {
            return part.put(&place.path).await.map_err(failed);
        }
        part.put_new(&place.path).await.map_err(failed)?;
        if place.is_displaced {
            let name = place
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

    /// A sidecar from another program is kept. One that was imported damaged is written beside the new one.
    async fn sidecar(&mut self, copy: &PhotoCopy, mut details: Details, path: &Path) -> Result<()> {
        let looked = path.to_owned();
        if self
            .exporter
            .tasks()
            .blocking(move || Ok(is_another_programs(&looked)))
            .await?
        {
            self.progress.change(|job| job.sidecars_left += 1);
            self.progress
                .warn(copy.photo.id, &copy.photo.name, ExportError::SidecarLeft);
            return Ok(());
        }
        // The name of a raw file's sidecar may not tell which of two photos it belongs to.
        let is_named = self.request.adobe_names && matches!(copy.content, Content::Original);
        details.now.original = is_named.then_some(copy.photo.id);
        let new = details.sidecar();
        self.small_file(path, new.text.as_bytes()).await?;
        if let Some(imported) = details.sidecar.filter(|_| new.is_without_imported) {
            let path = with_ending(path, ".damaged");
            if tokio::fs::symlink_metadata(&path).await.is_err() {
                self.small_file(&path, &imported).await?;
            }
            self.progress.change(|job| job.sidecars_damaged += 1);
        }
        Ok(())
    }

    async fn small_file(&self, path: &Path, bytes: &[u8]) -> Result<()> {
        let mut part = self.part(path).await?;
        part.write(bytes).await.doing("write", path)?;
        part.put(path).await.doing("write", path)
    }

    async fn part(&self, path: &Path) -> Result<TemporaryFile> {
        let folder = path.parent().unwrap_or(&self.request.to);
        TemporaryFile::create(folder, self.progress.id())
            .await
            .doing("write", path)
    }
}
