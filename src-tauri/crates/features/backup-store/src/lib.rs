//! The storage behind a backup: a folder on a disk or a NAS, a container of Azure Blob Storage, or an S3 bucket.
//!
//! [`BackupStore`] gives all three one interface, with optional encryption. The crates `backup` and `backup-branches`
//! use it, and they decide which device stores what and when. This crate does not know what a photo is, and treats the
//! ledger's files as opaque bytes.
//!
//! It keeps these rules:
//!
//! - An original is named after its SHA-256. It counts as stored only after it was read back with the right hash, and
//!   it is verified again on each download. A device may delete its own copy because the backup has one, so an
//!   unchecked upload could lose the photo.
//! - A file of the ledger is created once and replaced only if it is damaged, so two PCs cannot overwrite each other's
//!   history.
//! - The votes of a backup that votes are changed only by compare-and-swap.
//! - No secret appears in an error or a log.
//!
//! Start with `store.rs` for the basic requests and `layout.rs` for the list of all files. Most other modules add the
//! methods for one kind of file to [`BackupStore`]. In this crate, an *object* is a file in the backup, and the *store*
//! is the `object_store::ObjectStore` that holds the objects. An object has a *real name*, such as `ledger/<number>`,
//! and a *stored name*. The two differ only in an encrypted backup.

mod address;
mod bundle;
mod cloud;
mod connection;
mod content_addressed;
mod credentials;
mod encrypted_upload;
mod encryption;
mod error;
mod folder;
mod folder_store;
mod folder_url;
mod guard;
mod inventory;
mod key_check;
mod layout;
mod link_folder;
mod marker;
mod old_catalogs;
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
pub use content_addressed::VerifiedStream;
pub use credentials::Credentials;
pub use encryption::BackupKeys;
pub use error::BackupStoreError;
pub use inventory::Inventory;
pub use key_check::Contents;
pub use layout::{LedgerFile, OriginalId};
pub use link_folder::{LinkFolder, Obstacle};
pub use original::Put;
pub use register::Version;
pub use remarks::{Remark, RemarkKind};
pub use rescue::{ExpectedObjects, Stray, StrayContent};
pub use segment::Segment;
pub use spare::StoredLedgerFile;
pub use store::BackupStore;
