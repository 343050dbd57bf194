//! Compares a proposed copy with the better photo before it goes to the trash. The proposal knows only fingerprints,
//! which a small retouch does not change.

use std::fs;

use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_common::limits::DECODED_FILE_BYTES_MAX;
use kinfolio_core::error::Result;
use kinfolio_formats::containers::jpeg::has_picture_of;
use kinfolio_formats::hash::Hash;
use kinfolio_stores::OriginalStore;

/// What the files say about a proposed copy.
pub(super) enum Comparison {
    /// It has the same picture data, or it is smaller, so that the data says nothing.
    Copy,
    /// It has the same size, but other picture data.
    Different { name: String },
    /// This device lacks a good copy of one of the two.
    Unknown { name: String },
}

pub(super) fn compare(
    view: &View,
    originals: &OriginalStore,
    copy: FileHash,
    kept: FileHash,
) -> Result<Comparison> {
    let (Some(copy), Some(kept)) = (view.photo(&copy)?, view.photo(&kept)?) else {
        return Err(super::TidyError::Changed.into());
    };
    let size = |file: &PhotoFile| (file.metadata.width, file.metadata.height);
    if size(&copy) != size(&kept) {
        return Ok(Comparison::Copy);
    }
    Ok(match read(originals, &copy).zip(read(originals, &kept)) {
        Some((copied, original)) if has_picture_of(&original, &copied) => Comparison::Copy,
        Some(_) => Comparison::Different { name: copy.name },
        None => Comparison::Unknown { name: copy.name },
    })
}

fn read(originals: &OriginalStore, file: &PhotoFile) -> Option<Vec<u8>> {
    if file.size > DECODED_FILE_BYTES_MAX {
        return None;
    }
    let bytes = fs::read(originals.path(&file.id)).ok()?;
    let mut hash = Hash::default();
    hash.update(&bytes);
    (hash.id() == file.id).then_some(bytes)
}
