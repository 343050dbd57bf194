//! The index of a long pending log: the summaries of its batches, so that opening does not read them all.
//!
//! It covers only records that were synced. It is not synced itself, and one that does not fit its log is ignored.

use std::collections::VecDeque;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::{BatchStorage, LogFile, StoredBatch};
use crate::store::fault::{self, StoreError};
use crate::store::files::{self, Files};
use crate::summary::Summary;
use crate::wire::{Reader, Writer};

const MAGIC: &[u8] = b"kinfolio pending index v1\0";

type Batches = VecDeque<Arc<StoredBatch>>;

fn path(log: &Path) -> PathBuf {
    log.with_extension("index")
}

pub(super) fn write(files: &dyn Files, log: &Path, batches: &Batches) -> io::Result<()> {
    let mut to = Writer::new();
    to.raw(MAGIC);
    for batch in batches {
        if let BatchStorage::Log(_, offset) = batch.place {
            to.u64(offset);
            to.u8(batch.is_carried.into());
            batch.summary.encode(&mut to);
        }
    }
    let mut bytes = to.finish();
    bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
    files.create(&path(log))?.write_at(&bytes, 0)
}

/// The indexed batches, and the offset behind the last one.
pub(super) fn read(files: &dyn Files, log: &LogFile) -> Option<(Batches, u64)> {
    let bytes = files::read(files, &path(&log.path)).ok()?;
    let (body, checksum) = bytes.split_last_chunk()?;
    if !body.starts_with(MAGIC) || crc32c::crc32c(body).to_le_bytes() != *checksum {
        return None;
    }
    let mut from = Reader::new(bytes.slice(MAGIC.len()..body.len()));
    let (mut batches, mut end) = (Batches::new(), 0);
    while from.left() > 0 {
        let offset = from.u64("an offset").ok()?;
        let is_carried = from.u8("a flag").ok()? != 0;
        let summary = Summary::decode(&mut from).ok()?;
        let batch = StoredBatch {
            summary,
            is_carried,
            place: BatchStorage::Log(log.clone(), offset),
        };
        end = offset + batch.frame_bytes();
        batches.push_back(Arc::new(batch));
    }
    // An older version may have replaced the log and left the index.
    batches.back()?.read().ok()?;
    Some((batches, end))
}

pub(super) fn remove(files: &dyn Files, log: &Path) -> Result<(), StoreError> {
    match files.remove(&path(log)) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            Err(fault::io("could not remove", &path(log))(error))
        }
        _ => Ok(()),
    }
}
