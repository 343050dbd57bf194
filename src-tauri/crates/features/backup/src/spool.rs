//! The local copy of a checkpoint that `checkpoints` is uploading: one file with the content, and one with its
//! manifest.
//!
//! Going through a file has three benefits. The hash is known before the upload, the catalogue is not held during a
//! slow upload, and after a crash exactly the same bytes are sent again. The manifest is written last, so content
//! without a manifest is incomplete and is ignored.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;

use bytes::Bytes;
use futures_util::Stream;
use kinfolio_catalog::{CHECKPOINT_FORMAT, Snapshot};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::files::write_durably;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::tasks::Tasks;
use kinfolio_node::Tip;
use sha2::{Digest, Sha256};
use tokio_util::io::ReaderStream;

use crate::Backup;
use crate::checkpoint_manifest::CheckpointManifest;

/// Bytes read at a time.
const PIECE_BYTES: usize = 256 << 10;

/// The manifest of a complete local checkpoint from an earlier attempt, if its last block is in this device's chain. It
/// blocks.
pub(crate) fn existing(backup: &Backup) -> Result<Option<CheckpointManifest>> {
    let layout = backup.layout();
    let manifest = fs::read(layout.spooled_manifest()).ok();
    let Some(manifest) = manifest.and_then(|bytes| CheckpointManifest::decode(&bytes)) else {
        return Ok(None);
    };
    let size = fs::metadata(layout.spooled()).map(|file| file.len());
    let block = backup.node().block(manifest.tip.height);
    let block = block.map_err(LibraryError::Node)?;
    let is_ours = block.is_some_and(|block| block.hash() == manifest.tip.hash);
    Ok(Some(manifest).filter(|manifest| is_ours && size.is_ok_and(|size| size == manifest.size)))
}

/// Writes the current catalogue as a local checkpoint, and returns its manifest. `None` if the catalogue does not match
/// the chain at the moment, or if the library closes. It blocks.
pub(crate) fn create(backup: &Backup) -> Result<Option<CheckpointManifest>> {
    let status = backup.node().status();
    let snapshot = backup.projection().catalog.snapshot()?;
    let Some(height) = snapshot.height() else {
        return Ok(None);
    };
    let block = backup.node().block(height).map_err(LibraryError::Node)?;
    let Some(hash) = block.map(|block| block.hash()) else {
        return Ok(None);
    };
    if backup.node().has_new_history() || !snapshot.is_at(hash)? {
        return Ok(None);
    }
    let layout = backup.layout();
    let path = layout.spooled();
    let Some((sha256, size)) = write(backup.tasks(), &snapshot, &path)? else {
        return Ok(None);
    };
    let manifest = CheckpointManifest {
        format: CHECKPOINT_FORMAT,
        household: status.household_id,
        tip: Tip { height, hash },
        edits: status.edits,
        sha256,
        size,
    };
    write_durably(&layout.spooled_manifest(), &manifest.encode())?;
    Ok(Some(manifest))
}

/// Writes the rows, and returns the hash and the length. `None` if the library closes.
fn write(tasks: &Tasks, snapshot: &Snapshot, path: &Path) -> Result<Option<([u8; 32], u64)>> {
    let failed = |source| LibraryError::io("write", path, source);
    let closing = tasks.closing();
    let mut file = BufWriter::new(File::create(path).map_err(failed)?);
    let mut hash = Sha256::new();
    let mut size = 0;
    let mut written = Ok(());
    snapshot.checkpoint(&mut |piece: Bytes| {
        hash.update(&piece);
        size += piece.len() as u64;
        written = file.write_all(&piece);
        written.is_ok() && !closing.is_cancelled()
    })?;
    written.map_err(failed)?;
    let file = file
        .into_inner()
        .map_err(|error| failed(error.into_error()))?;
    file.sync_all().map_err(failed)?;
    Ok((!closing.is_cancelled()).then(|| (hash.finalize().into(), size)))
}

/// Streams the content.
pub(crate) async fn read(
    layout: &Layout,
) -> Result<impl Stream<Item = io::Result<Bytes>> + Send + use<>> {
    let path = layout.spooled();
    let file = tokio::fs::File::open(&path).await.doing("read", &path)?;
    Ok(ReaderStream::with_capacity(file, PIECE_BYTES))
}

/// Whether either of the two files exists.
pub(crate) fn exists(layout: &Layout) -> bool {
    layout.spooled().exists() || layout.spooled_manifest().exists()
}

/// Deletes the files, starting with the manifest: without it, the content is ignored.
pub(crate) fn clear(layout: &Layout) -> Result<()> {
    for path in [layout.spooled_manifest(), layout.spooled()] {
        ignore_missing(files::remove_file(&path)).doing("remove", &path)?;
    }
    Ok(())
}
