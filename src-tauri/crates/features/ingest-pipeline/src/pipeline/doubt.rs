//! Doubt never shows a hidden photo. If Kinfolio cannot read whether a photo is hidden, the photo is hidden, and the
//! receipt says why.

use std::fs;
use std::path::{Path, PathBuf};

use crate::sidecar_finder::{DescribingFiles, read_bounded};
use kinfolio_common::limits::{SIDECAR_BYTES_MAX, TAKEOUT_JSON_BYTES_MAX};
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::messages::HIDDEN_IN_DOUBT;

/// Hides the photo that these files describe.
pub(super) fn hide(beside: &mut DescribingFiles) {
    beside.entry.get_or_insert_default().doubt();
    beside.advice = Some(HIDDEN_IN_DOUBT.into());
}

/// Sets what another program says about the photo. One that is hidden already stays hidden.
pub(super) fn set_entry(beside: &mut DescribingFiles, mut entry: LibraryEntry) {
    if let Some(known) = &beside.entry {
        entry.is_in_doubt |= known.is_in_doubt && !entry.hidden;
        entry.hidden |= known.hidden;
    }
    beside.entry = Some(Box::new(entry));
}

/// Leaves out the sidecars that were damaged in their archive. They may have hidden the photo.
pub(super) fn without_damaged(beside: &mut DescribingFiles, is_damaged: impl Fn(&Path) -> bool) {
    let sidecars = [&mut beside.xmp, &mut beside.second_xmp, &mut beside.json];
    let damaged = sidecars.map(|path| path.take_if(|path| is_damaged(path)));
    if damaged.iter().any(Option::is_some) {
        hide(beside);
    }
}

/// Whether a sidecar is too large to be used, and may hide its photo.
pub(super) fn has_oversized_sidecar(beside: &DescribingFiles) -> bool {
    let exceeds = |path: &Path, limit| fs::metadata(path).is_ok_and(|file| file.len() > limit);
    let limit = SIDECAR_BYTES_MAX as u64;
    // Other programs also put large JSON files beside photos.
    let may_lock = |path: &PathBuf| {
        exceeds(path, TAKEOUT_JSON_BYTES_MAX)
            && read_bounded(path, limit).map_or(true, |bytes| {
                String::from_utf8_lossy(&bytes).contains("inLockedFolder")
            })
    };
    beside.xmp.iter().any(|path| exceeds(path, limit)) || beside.json.iter().any(may_lock)
}
