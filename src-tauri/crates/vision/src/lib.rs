//! Finds faces, things and text in pictures, and groups faces.
//!
//! The models run in ONNX Runtime, which is loaded when it is first needed. This crate knows nothing about the ledger
//! or other devices.

mod clusters;
mod embedding;
mod findings;
pub mod groups;
mod models;
pub mod things;

pub use clusters::Clusters;
pub use embedding::Embedding;
pub use findings::{FACES_MAX, Face, Findings, Job, ModelId};
pub use models::{Models, VisionError};
