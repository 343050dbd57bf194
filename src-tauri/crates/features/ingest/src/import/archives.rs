//! Imports the ZIP files that a browser uploads.
//!
//! The archives wait in a temporary folder until all have arrived, because one part of an export such as a Google
//! Takeout describes the photos in the other parts. Such an import has no journal, so it does not continue after a
//! restart.

use std::io;
use std::path::PathBuf;
use std::pin::pin;

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_catalog::ImportId;
use kinfolio_common::files;
use kinfolio_common::platform::System;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_environment::random;
use kinfolio_formats::names;
use tokio::fs::{self, File};
use tokio::io::AsyncWriteExt;

use super::{Job, Plan, SourceSnapshot, begin, find};
use crate::Ingest;
use crate::error::IngestError;
use crate::origin::Origin;
use crate::upload::space;

/// The free space is measured again after this many bytes.
const STEP_BYTES: u64 = 16 << 20;

/// The archives of one upload. Dropping this value deletes them.
#[derive(Debug)]
pub struct UploadedArchives {
    id: ImportId,
    folder: PathBuf,
    paths: Vec<PathBuf>,
}

impl UploadedArchives {
    /// Creates an empty set of archives.
    pub fn new(ingest: &Ingest) -> Self {
        let id = ImportId(random());
        Self {
            id,
            folder: ingest.layout().scratch().join(id.to_string()),
            paths: Vec::new(),
        }
    }

    /// Receives one archive.
    ///
    /// # Errors
    /// Its name is not that of a ZIP file, the stream failed or was too long, or the disk is full.
    pub async fn receive(
        &mut self,
        ingest: &Ingest,
        name: &str,
        bytes: impl Stream<Item = io::Result<Bytes>>,
    ) -> Result<()> {
        let name = System::CURRENT.stored_name(&names::uploaded(name));
        // An uploaded database would make the import read the folders that it names.
        if !name.to_lowercase().ends_with(".zip") || name.len() > 255 {
            return Err(LibraryError::BadName {
                what: "an archive",
                given: name.chars().take(50).collect(),
                reason: "it must end with .zip, and have at most 255 bytes",
            });
        }
        // Each archive gets a numbered folder, because two archives can have the same name.
        let folder = self.folder.join(self.paths.len().to_string());
        fs::create_dir_all(&folder).await.doing("create", &folder)?;
        let path = folder.join(name);
        let max = ingest.settings().limits.upload_bytes_max;
        let mut file = File::create(&path).await.doing("create", &path)?;
        let mut bytes = pin!(bytes);
        let mut size = 0;
        let mut measured = 0;
        while let Some(piece) = bytes.next().await {
            let piece = piece.map_err(|error| LibraryError::UploadBroken {
                detail: error.to_string(),
            })?;
            size += piece.len() as u64;
            if size > max {
                return Err(IngestError::UploadTooLarge { max }.into());
            }
            if size > measured {
                // This only checks that there is room. The reservation is dropped at once.
                space::reserve(ingest, STEP_BYTES).await?;
                measured += STEP_BYTES;
            }
            file.write_all(&piece).await.doing("write", &path)?;
        }
        file.flush().await.doing("write", &path)?;
        self.paths.push(path);
        Ok(())
    }

    /// Starts the import of the archives and returns immediately. They are deleted when the import ends.
    ///
    /// # Errors
    /// No archive was received.
    pub fn start(self, ingest: &Ingest, origin: Origin) -> Result<Job> {
        if self.paths.is_empty() {
            return Err(IngestError::NothingToImport.into());
        }
        let plan = Plan {
            id: self.id,
            paths: self.paths.clone(),
            tags: Vec::new(),
            albums: Vec::new(),
            download: false,
            unpack: true,
            uploaded_to: Some(self.folder.clone()),
            in_place: false,
            shares: false,
            snapshot: SourceSnapshot::default(),
            origin,
        };
        let job = begin(ingest, plan, false);
        let entry = find(ingest, job.id)?;
        ingest.tasks().spawn(async move {
            // However the import ends, the archives are not needed any more.
            let _ = entry.ended().await;
            drop(self);
        });
        Ok(job)
    }
}

impl Drop for UploadedArchives {
    fn drop(&mut self) {
        // If this fails, the next start deletes what is left.
        let _ = files::remove_dir_all(&self.folder);
    }
}
