//! The backup: a location outside the household's devices (a folder on a NAS, a container of Azure
//! Blob Storage, an S3 bucket) that holds another copy of its originals.
//!
//! Every object is named after its content and written once. An original is stored under the
//! SHA-256 of its bytes, read back and hashed before it counts as stored, and hashed again whenever
//! it is downloaded. Only the backup's votes are changed, by compare-and-swap, and only the
//! contents of old checkpoints are deleted. This crate does not know which device uploads what and
//! when, what a photo is, or in which process it runs. It is given the environment's variables, and
//! no secret appears in an error or a log.

mod address;
mod bundle;
mod checkpoint;
mod cloud;
mod connection;
mod credentials;
mod encrypted_upload;
mod encryption;
mod error;
mod fixed;
mod folder;
mod folder_store;
mod folder_url;
mod guard;
mod inventory;
mod layout;
mod link_folder;
mod lock;
mod mark;
mod opening;
mod original;
mod probe;
mod range;
mod register;
mod remarks;
mod replaced_keys;
mod rescue;
mod segment;
mod spare;
mod store;
mod sums;
mod unconditional;
mod unfinished;
mod xml;

pub use address::Address;
pub use bundle::BundleFile;
pub use checkpoint::Content;
pub use credentials::Credentials;
pub use encryption::Seal;
pub use error::BackupStoreError;
pub use fixed::Verified;
pub use inventory::Inventory;
pub use layout::{LedgerFile, OriginalId};
pub use link_folder::{LinkFolder, Obstacle};
pub use lock::Contents;
pub use original::Put;
pub use register::Version;
pub use remarks::{Remark, RemarkKind};
pub use rescue::{Expected, Stray, StrayContent};
pub use segment::Segment;
pub use spare::StoredCopy;
pub use store::BackupStore;
