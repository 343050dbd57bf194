//! The content of a file for the decoders: from memory if the import kept it, otherwise read on demand, up to a
//! limit.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use kinfolio_common::limits::DECODED_FILE_BYTES_MAX;

const HEAD: u64 = 64 << 10;

/// One file, which may be in memory already.
#[derive(Debug, Clone)]
pub struct Source {
    path: PathBuf,
    size: u64,
    bytes: Option<Bytes>,
}

impl Source {
    /// The file at `path`, with its content if the caller has it.
    pub fn new(path: &Path, size: u64, bytes: Option<Bytes>) -> Self {
        Self {
            path: path.to_owned(),
            size,
            bytes,
        }
    }

    /// Where the file is.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Its length in bytes.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// The start of the file, or all of it if it is in memory.
    pub fn head(&self) -> io::Result<Bytes> {
        match &self.bytes {
            Some(bytes) => Ok(bytes.clone()),
            None => self.read(HEAD),
        }
    }

    /// The whole file; `None` if it is too large for memory.
    pub fn load(&mut self) -> io::Result<Option<Bytes>> {
        if self.bytes.is_none() && self.size <= DECODED_FILE_BYTES_MAX {
            self.bytes = Some(self.read(self.size)?);
        }
        Ok(self.bytes.clone())
    }

    /// The start of the file, up to this many bytes.
    pub fn read(&self, limit: u64) -> io::Result<Bytes> {
        let mut bytes = Vec::with_capacity(limit.min(self.size) as usize);
        File::open(&self.path)?
            .take(limit)
            .read_to_end(&mut bytes)?;
        Ok(bytes.into())
    }
}
