//! Files between devices, on their own connections.
//!
//! This module knows how a file is sent, and that only members get one. Which files exist and what
//! they contain is defined by [`Files`].

pub(crate) mod client;
pub(crate) mod connections;
pub(crate) mod service;

use std::fmt;
use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;

/// Identifies a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct FileRef {
    /// The kind of file, as the application numbers them.
    pub kind: u32,
    /// Which file of that kind, usually a SHA-256.
    pub id: [u8; 32],
}

/// How soon a file is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// A person waits for it.
    Urgent,
    /// It keeps the devices in step. It neither waits for other files nor holds them back.
    Normal,
    /// It is copied while nothing is urgent, and not during a pause.
    Background,
}

/// An open file at some offset.
#[derive(derive_more::Debug)]
#[debug("OpenedFile({size} bytes)")]
pub struct OpenedFile {
    /// Size of the whole file in bytes.
    pub size: u64,
    /// Its bytes, from the offset to the end.
    pub pieces: BoxStream<'static, io::Result<Bytes>>,
}

/// Maximum number of files in one request to hash them.
pub const INSPECTED_MAX: usize = 64;

/// The result of hashing a file on another device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inspected {
    /// The SHA-256 of the file.
    pub id: [u8; 32],
    /// Whether it exists and matches its hash.
    pub whole: bool,
}

/// Why a device does not send a file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileRefused {
    /// It does not have the file.
    #[error("the device does not have this file")]
    NotHere,
    /// It has the file and cannot read it.
    #[error("the file cannot be read there: {0}")]
    Unreadable(String),
}

/// Sends files to other devices.
pub trait Files: fmt::Debug + Send + Sync + 'static {
    /// Opens a file at `offset`, in bytes.
    fn open(
        &self,
        file: FileRef,
        offset: u64,
    ) -> BoxFuture<'static, Result<OpenedFile, FileRefused>>;

    /// Hashes files now, one after the other, and returns the result for each.
    fn inspect(&self, ids: Vec<[u8; 32]>) -> BoxStream<'static, Inspected>;
}

/// The source of files, and the runtime for their connections. Large files must not occupy the
/// thread that accepts connections.
#[derive(Clone, Debug)]
pub struct FileOptions {
    /// The source of files.
    pub files: Arc<dyn Files>,
    /// The runtime for their connections.
    pub runtime: tokio::runtime::Handle,
}
