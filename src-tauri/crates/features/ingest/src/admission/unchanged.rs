//! Says which files an import need not read, because they have not changed since an earlier import.
//!
//! People import `Pictures` again to get its ten new photos. Reading the other 50 GB would take an hour, so their rows
//! give their hashes. But people also delete a source once the receipt calls its files duplicates, so a file is read
//! again whenever there is doubt:
//!
//! - The system may not have recorded a write, as on Windows.
//! - The file is on a camera's card, whose names and lengths repeat.
//! - The library's copy is damaged, was written to, or was last compared with the file a month ago. Reading repairs it.

use std::path::Path;

use kinfolio_catalog::{FileHash, View};
use kinfolio_common::platform;
use kinfolio_core::error::Result;
use kinfolio_environment::now_ms;
use kinfolio_folders::{CheckedCopy, is_on_card, key_of_real};
use kinfolio_stores::FileState;

use crate::Ingest;
use crate::folders::is_listed_in;

/// For so long, a copy that was intact and has not been written to counts as intact.
const CHECK_AGE_MS_MAX: u64 = 30 * 86_400_000;

/// The original that the file at the canonical path `real` is, if the file need not be read for that. `in_place` says
/// that the import leaves it there. It blocks.
pub(super) fn original_at(
    ingest: &Ingest,
    real: &Path,
    state: FileState,
    in_place: bool,
) -> Result<Option<FileHash>> {
    if !platform::records_each_write() || is_on_card(real) {
        return Ok(None);
    }
    let folders = &ingest.stores().folders;
    let Some(last) = folders.imported_unchanged(&key_of_real(real), state, in_place)? else {
        return Ok(None);
    };
    let is_as_checked = |checked: CheckedCopy, now: FileState| {
        checked.state == now && now_ms().abs_diff(checked.at_ms) < CHECK_AGE_MS_MAX
    };
    let is_intact = match copy_state(ingest, &last.id) {
        Some(now) => last.checked_copy.is_some_and(|it| is_as_checked(it, now)),
        None => in_place,
    };
    // A bit that flips on the disk leaves the copy's times as they are, so only the ledger knows about that damage.
    let here = ingest.device();
    let copies = ingest
        .projection()
        .view()
        .recorded_copies(&last.id, &[here])?;
    let is_recorded_here = !copies.devices.is_empty() || copies.in_place.contains(&here);
    Ok((is_intact && is_recorded_here).then_some(last.id))
}

/// The length and times of the library's own copy of an original. It blocks.
pub(super) fn copy_state(ingest: &Ingest, id: &FileHash) -> Option<FileState> {
    let path = ingest.stores().originals.dir().join(id.key());
    Some(FileState::of(&path.metadata().ok()?))
}

/// Whether admitting a file of the original `id` from `folder` would do nothing but count a duplicate, if the file has
/// no sidecars and the import no albums.
pub(super) fn adds_nothing(
    ingest: &Ingest,
    view: &View,
    id: &FileHash,
    folder: &str,
) -> Result<bool> {
    let here = ingest.device();
    Ok(view.photo(id)?.is_some_and(|photo| {
        photo.added_by == here
            && !photo.trashed
            && !photo.purged
            && !photo.metadata.is_undrawn
            && is_listed_in(&photo, folder)
    }))
}
