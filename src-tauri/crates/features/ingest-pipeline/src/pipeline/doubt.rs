//! Hides a photo if Kinfolio cannot read whether another program had hidden it.
//!
//! For example, only the JSON beside a photo may say that the photo was in Google's Locked Folder. If that JSON is
//! damaged or too large, importing the photo normally would show it to the whole household. So the photo is hidden
//! until a person decides, and the receipt says why.

use std::fs;
use std::path::{Path, PathBuf};

use crate::paths::read_bounded;
use crate::sidecar_finder::DescribingFiles;
use kinfolio_common::limits::{SIDECAR_BYTES_MAX, TAKEOUT_JSON_BYTES_MAX};
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::messages::HIDDEN_IN_DOUBT;

/// Hides the photo until a person decides, and adds the reason to the receipt.
pub(super) fn hide(describing_files: &mut DescribingFiles) {
    describing_files.entry.get_or_insert_default().doubt();
    describing_files.advice = Some(HIDDEN_IN_DOUBT.into());
}

/// Replaces the details from another program with `entry`. A photo that was hidden before stays hidden.
pub(super) fn set_entry(describing_files: &mut DescribingFiles, mut entry: LibraryEntry) {
    if let Some(known) = &describing_files.entry {
        // The doubt ends if the new entry says for certain that the photo is hidden.
        entry.is_in_doubt |= known.is_in_doubt && !entry.hidden;
        entry.hidden |= known.hidden;
    }
    describing_files.entry = Some(Box::new(entry));
}

/// Removes the sidecars that were damaged in their archive. If there are any, the photo is hidden, because they may
/// have said so.
pub(super) fn remove_damaged_sidecars(
    describing_files: &mut DescribingFiles,
    is_damaged: impl Fn(&Path) -> bool,
) {
    let sidecars = [
        &mut describing_files.xmp,
        &mut describing_files.second_xmp,
        &mut describing_files.json,
    ];
    let damaged = sidecars.map(|path| path.take_if(|path| is_damaged(path)));
    if damaged.iter().any(Option::is_some) {
        hide(describing_files);
    }
}

/// Whether a sidecar is too large to be used, and may say that its photo is hidden.
pub(super) fn has_oversized_sidecar(describing_files: &DescribingFiles) -> bool {
    let exceeds = |path: &Path, limit| fs::metadata(path).is_ok_and(|file| file.len() > limit);
    let limit = SIDECAR_BYTES_MAX as u64;
    // Other programs also put large JSON files beside photos. So a large JSON counts only if it mentions the Locked
    // Folder, or cannot be read at all.
    let may_hide = |path: &PathBuf| {
        exceeds(path, TAKEOUT_JSON_BYTES_MAX)
            && read_bounded(path, limit).map_or(true, |bytes| {
                String::from_utf8_lossy(&bytes).contains("inLockedFolder")
            })
    };
    let xmps = [&describing_files.xmp, &describing_files.second_xmp];
    xmps.into_iter().flatten().any(|path| exceeds(path, limit))
        || describing_files.json.iter().any(may_hide)
}
