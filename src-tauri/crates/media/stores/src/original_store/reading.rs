//! Streams an original.

use std::fs::File;
use std::io;
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use kinfolio_common::platform;
use kinfolio_formats::names::escaped_path;
use kinfolio_metadata::FileHash;

use super::{FileState, OriginalError, OriginalStore, blocking};

/// Each piece changes threads twice.
const PIECE_BYTES: u64 = 256 << 10;

/// A range of an original, opened for reading.
#[derive(derive_more::Debug)]
#[debug("OriginalRange({range:?} of {size})")]
pub struct OriginalRange {
    /// Length of the whole original in bytes.
    pub size: u64,
    /// The range that the stream returns.
    pub range: Range<u64>,
    /// The bytes, in chunks.
    pub stream: BoxStream<'static, Result<Bytes, OriginalError>>,
}

struct Opened {
    id: FileHash,
    path: String,
    file: File,
    size: u64,
    /// For a file in place: its state when it was hashed.
    hashed: Option<FileState>,
}

impl OriginalStore {
    /// Opens an original or a range of it for reading. A range that extends past the end of the file is shortened. If a
    /// file in place changes meanwhile, the stream fails before it returns a new byte.
    pub async fn open_range(
        &self,
        id: &FileHash,
        range: Option<Range<u64>>,
    ) -> Result<OriginalRange, OriginalError> {
        let store = self.clone();
        let id = *id;
        let opened = Arc::new(blocking(move || store.open_file(id)).await?);
        let size = opened.size;
        let Range { start, end } = range.unwrap_or(0..size);
        let range = start..end.min(size);
        if range.start > range.end || (range.is_empty() && size > 0) {
            return Err(OriginalError::Range { start, end, size });
        }
        let pieces = stream::try_unfold(range.clone(), move |rest| {
            let opened = opened.clone();
            async move {
                if rest.is_empty() {
                    return Ok(None);
                }
                let end = rest.end.min(rest.start + PIECE_BYTES);
                let piece = blocking(move || opened.read(rest.start..end)).await?;
                Ok(Some((piece, end..rest.end)))
            }
        });
        Ok(OriginalRange {
            size,
            range,
            stream: pieces.boxed(),
        })
    }

    fn open_file(&self, id: FileHash) -> Result<Opened, OriginalError> {
        let (path, hashed) = match self.file_in_place(&id) {
            Some(file) => (file.path, Some(file.state)),
            None => (self.stored_path(&id), None),
        };
        match File::open(&path).and_then(|file| Ok((file.metadata()?.len(), file))) {
            Ok((size, file)) => Ok(Opened {
                id,
                path: escaped_path(&path),
                file,
                size,
                hashed,
            }),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                Err(OriginalError::NotFound { id })
            }
            Err(error) => Err(OriginalError::store(&path, error)),
        }
    }
}

impl Opened {
    fn read(&self, range: Range<u64>) -> Result<Bytes, OriginalError> {
        let mut piece = vec![0; (range.end - range.start) as usize];
        let read = platform::read_exact_at(&self.file, &mut piece, range.start);
        let now = || self.file.metadata().ok().map(|now| FileState::of(&now));
        if self.hashed.is_some() && self.hashed != now() {
            return Err(OriginalError::Damaged { id: self.id });
        }
        read.map(|()| piece.into())
            .map_err(|source| OriginalError::Store {
                path: self.path.clone(),
                source,
            })
    }
}
