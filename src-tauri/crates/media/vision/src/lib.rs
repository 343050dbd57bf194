//! Finds faces, things and text in pictures, groups faces, and compares pictures with descriptions.
//!
//! The models run in ONNX Runtime, which is loaded when it is first needed. This crate knows nothing about the ledger
//! or other devices.

mod clusters;
mod description;
mod embedding;
mod findings;
pub mod groups;
mod job;
mod models;
pub mod published;
pub mod things;

pub use clusters::{Clusters, SAME_PERSON};
pub use description::Description;
pub use embedding::Embedding;
pub use findings::{FACES_MAX, Face, Findings, ModelId};
pub use job::Job;
pub use models::{Models, VisionError};
