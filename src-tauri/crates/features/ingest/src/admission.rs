//! Decides what each arriving file becomes: a new photo, a version of a photo, or a duplicate.
//!
//! Imports and uploads only get a file stored and read. They then pass it to [`Admission::admit`], which decides what
//! the ledger records about it, by the rights of its [`Origin`]. There is no other way into a library, so a rule holds
//! for every protocol. For example, a phone cannot bring back a purged photo by using WebDAV instead of tus.
//!
//! A photo enters the ledger only after its original, or the path of its file in place, is on disk. Otherwise a crash
//! could leave a photo without bytes, and somebody who sees it in the timeline might format the card.
//!
//! The work is divided like this:
//!
//! - `policy.rs` says what the caller may do and has asked for.
//! - `new_files.rs` plans and queues the record of a file with unknown bytes.
//! - `duplicates.rs` recognises known bytes, and queues the details that such a file adds to its photo.
//! - `changed_files.rs` decides what it means that a file with new bytes has replaced a known file.
//! - `known_files.rs` follows a file with known bytes whose sidecar has changed, or that has replaced another file.
//! - `unchanged.rs` says which files an import need not read again.
//! - `paths.rs` collects what the table of folders learns about each path.
//! - `writing.rs` writes all that is queued, in an order that survives a crash.

mod changed_files;
mod duplicates;
mod known_files;
mod new_files;
mod paths;
mod policy;
mod unchanged;
mod writing;

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use futures_util::future::BoxFuture;
use jiff::tz::TimeZone;
use kinfolio_catalog::{FileHash, ImportId};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::{self, settings};
use kinfolio_core::writing::submit::Sent;
use kinfolio_formats::Described;
use kinfolio_ingest_pipeline::{Candidate, Pipeline, PipelineOptions};
use kinfolio_messages::Message;

use crate::Ingest;
use crate::batch::Batch;
use crate::origin::Origin;
use crate::record;
use crate::remark::Remark;
use crate::takeout_parts::TakeoutParts;
use duplicates::Duplicate;
use paths::UnsavedPaths;
use policy::Policy;
use writing::UnwrittenDetails;

/// Admits the files of one import or upload.
///
/// Call [`Admission::admit`] for each file, [`Admission::write_due`] between files, and [`Admission::finish`] at the
/// end. Edits that are still queued when the admission is dropped are not written.
pub(crate) struct Admission {
    ingest: Ingest,
    pub(crate) policy: Policy,
    /// The records of new files and the edits that go with them. The admission holds the claim of each id in the batch,
    /// which is the sole right on this device to add that file.
    batch: Batch,
    paths: UnsavedPaths,
    details: UnwrittenDetails,
    pub(crate) written: Written,
    /// Caches [`crate::versions::hidden_shots`]. `None` until a file needs them.
    hidden_shots: Option<HashSet<(String, i64)>>,
}

/// What became of a file.
pub(crate) enum Verdict {
    /// The file's record is written with the next batch. The warnings say what could not be read.
    New(Vec<Message>),
    /// The library already has a photo with these bytes.
    Duplicate(Duplicate),
    /// A purge deleted the file's bytes after they were stored, so nothing is recorded.
    Vanished,
}

/// What an admission has written so far. The caller builds its receipt from this.
#[derive(Default)]
pub(crate) struct Written {
    /// The new files whose records were sent to the ledger.
    pub(crate) added: Vec<FileHash>,
    /// The number of photos where a file filled in a missing or estimated value.
    pub(crate) completed: u64,
    /// The files whose values differ from those of their photo, with the reasons.
    pub(crate) differing: Vec<Remark>,
    /// Custom fields that the files have values for, but that the household has not defined.
    pub(crate) undefined: BTreeSet<String>,
    /// The ledger's answer to the edits that were sent last.
    pub(crate) last: Option<Sent>,
}

/// Releases the claims of unwritten records, also after an error or a cancellation. Otherwise another import of the
/// same bytes would wait for ever.
impl Drop for Admission {
    fn drop(&mut self) {
        self.ingest
            .stores()
            .claims
            .release(self.batch.ids().iter().copied());
    }
}

impl Admission {
    pub(crate) fn new(ingest: &Ingest, import: ImportId, origin: &Origin) -> Self {
        Self {
            ingest: ingest.clone(),
            policy: Policy::new(import, origin),
            batch: Batch::default(),
            paths: UnsavedPaths::default(),
            details: UnwrittenDetails::default(),
            written: Written::default(),
            hidden_shots: None,
        }
    }

    /// Builds the pipeline that stores and reads the files. `zone` is the time zone of the device that sends them.
    pub(crate) fn pipeline(&self, zone: Option<TimeZone>) -> Pipeline {
        let ingest = &self.ingest;
        let options = PipelineOptions {
            workers: ingest.threads(),
            zone: settings::zone(ingest, zone),
            scratch: ingest.layout().scratch(),
            ..PipelineOptions::default()
        };
        Pipeline::new(
            ingest.stores().originals.clone(),
            ingest.stores().previews.clone(),
            Box::new(self.finder()),
            options,
        )
        .with_earlier_takeout_parts(Arc::new(TakeoutParts::new(
            ingest.clone(),
            self.policy.origin.clone(),
        )))
    }

    /// Decides about a file and queues its edits. [`Admission::write_due`] or [`Admission::finish`] writes them.
    pub(crate) fn admit(&mut self, file: Candidate) -> BoxFuture<'_, Result<Verdict>> {
        Box::pin(async move {
            match file {
                Candidate::Known(known) => self.admit_duplicate(*known).await,
                Candidate::New(prepared) => self.admit_new(*prepared).await,
            }
        })
    }

    /// Adds the custom fields of a file that the household has not defined to the receipt.
    fn note_undefined(&mut self, described: &Described) {
        if !described.fields.is_empty() {
            let names = described.fields.iter().map(|(name, _)| name);
            self.written
                .undefined
                .extend(record::undefined(&settings(&self.ingest).fields, names));
        }
    }
}

#[cfg(test)]
mod tests;
