//! Receives the *lists* of an export that is dropped on a browser: the text files that describe its photos, such as
//! iCloud's `Photo Details.csv`.
//!
//! A browser uploads one file at a time, but a list may say that a photo is hidden, and that has to be known when the
//! photo is added. So the browser sends all lists first. They wait in one temporary file until all have arrived. The
//! browser then gets the details of each photo, and sends them with the photo as a sidecar.

use std::collections::HashMap;
use std::fs::File;
use std::io;
use std::ops::Range;
use std::pin::pin;

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_common::limits::{DROPPED_FILES_MAX, DROPPED_LISTS_BYTES_MAX, SIDECAR_BYTES_MAX};
use kinfolio_common::platform::read_exact_at;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_environment::PerProcess;
use kinfolio_ingest_pipeline::pipeline::dropped;
use tokio::io::AsyncWriteExt;
use tokio::sync::Semaphore;

use super::space;
use crate::Ingest;
use crate::error::IngestError;

pub use dropped::DroppedDetails;

/// Lets only one drop at a time read its lists, because one can use all the memory that is allowed for exports.
static READING: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(1));

/// The lists of one drop, one after the other in a temporary file. Dropping this value deletes the file.
pub struct DroppedLists {
    file: tokio::fs::File,
    length: u64,
    /// The bytes of each list in `file`, by the list's position among the dropped paths.
    within: HashMap<usize, Range<u64>>,
}

impl DroppedLists {
    /// Creates the empty temporary file.
    ///
    /// # Errors
    /// The disk is full.
    pub async fn new(ingest: &Ingest) -> Result<Self> {
        space::reserve(ingest, SIDECAR_BYTES_MAX as u64).await?;
        let folder = ingest.layout().scratch();
        let create = move || {
            let created =
                std::fs::create_dir_all(&folder).and_then(|()| tempfile::tempfile_in(&folder));
            created.doing("write", &folder)
        };
        Ok(Self {
            file: ingest.tasks().blocking(create).await?.into(),
            length: 0,
            within: HashMap::new(),
        })
    }

    /// Receives the list that has this position among the paths.
    ///
    /// # Errors
    /// The stream failed, the lists are too large together, or the disk is full.
    pub async fn receive(
        &mut self,
        ingest: &Ingest,
        position: usize,
        bytes: impl Stream<Item = io::Result<Bytes>>,
    ) -> Result<()> {
        let start = self.length;
        let mut bytes = pin!(bytes);
        while let Some(piece) = bytes.next().await {
            let piece = piece.map_err(|error| LibraryError::UploadBroken {
                detail: error.to_string(),
            })?;
            self.length += piece.len() as u64;
            if self.length > DROPPED_LISTS_BYTES_MAX {
                return Err(IngestError::ListsTooLarge.into());
            }
            let written = self.file.write_all(&piece).await;
            written.doing("write", &ingest.layout().scratch())?;
        }
        self.within.insert(position, start..self.length);
        Ok(())
    }

    /// What the lists say about the files with these paths. A list that was not sent counts as unreadable.
    ///
    /// # Errors
    /// There are too many paths, the disk is full, or the library is closing.
    pub async fn details(
        mut self,
        ingest: &Ingest,
        paths: Vec<String>,
    ) -> Result<Vec<DroppedDetails>> {
        check_count(&paths)?;
        let flushed = self.file.flush().await;
        flushed.doing("write", &ingest.layout().scratch())?;
        let file = self.file.into_std().await;
        let turn = READING.acquire().await;
        let details = move || {
            // The permit moves into the blocking work, which goes on even if the request is cancelled.
            let _turn = turn;
            Ok(dropped::details(&paths, &|position| {
                read(&file, self.within.get(&position))
            }))
        };
        ingest.tasks().blocking(details).await
    }
}

/// Refuses a drop whose plan or details would take too much memory.
pub(super) fn check_count(paths: &[String]) -> Result<()> {
    if paths.len() > DROPPED_FILES_MAX {
        return Err(IngestError::TooManyFiles {
            max: DROPPED_FILES_MAX,
        }
        .into());
    }
    Ok(())
}

/// Reads one list from the temporary file. The error is the reason that the user is shown.
fn read(file: &File, within: Option<&Range<u64>>) -> Result<Vec<u8>, String> {
    let within = within.ok_or("the browser cannot read it")?;
    let length = (within.end - within.start) as usize;
    if length > SIDECAR_BYTES_MAX {
        return Err(format!(
            "it is too large (the limit is {} MB)",
            SIDECAR_BYTES_MAX >> 20
        ));
    }
    let mut bytes = vec![0; length];
    read_exact_at(file, &mut bytes, within.start).map_err(|error| error.to_string())?;
    Ok(bytes)
}
