//! The half of importing that works on files: it walks folders and archives, reads the exports of services and the
//! databases of other programs, and stores each file with its previews. Start reading at [`pipeline`].
//!
//! This crate does not depend on the ledger or the catalogue. Its caller, `kinfolio-ingest`, decides what each file
//! becomes in the library, and records it.

pub mod arriving;
pub mod arriving_lists;
pub mod backups;
mod export_parts;
mod exports;
#[doc(hidden)]
pub mod fuzzing;
pub mod late_json;
pub mod messages;
pub mod other_libraries;
mod paths;
mod picasa_hiding;
pub mod pipeline;
mod sidecar_finder;

pub use pipeline::{
    Candidate, Duplicates, ImportError, KnownFile, Outcome, Pipeline, PipelineOptions, Prepared,
    Presence, Progress, Refusal, SourceFile, SourceSidecar, Summary,
};
pub use sidecar_finder::xmp_sidecars;
