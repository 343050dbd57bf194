//! Acts on the files in place that `absences.rs` or a person has found to be deleted, overwritten or given up.
//!
//! The ledger learns that the files are gone, and their originals are downloaded if the household has a copy. If this
//! device has a temporary copy, that becomes the library's own.
//!
//! An overwritten file is no loss if a later version has all its parts, or is an edit of it. If the other program has
//! only dropped a part, such as the video of a motion photo, the earlier version is lost unless there is a copy.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, FolderId, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::send;
use kinfolio_folders::{Decision, ListedFile};

use super::STEP;
use crate::{Ingest, deleted_files, temporary_copies};

/// What to do about the files that count as deleted.
#[derive(Default)]
struct Findings {
    /// The originals that the ledger still has as in place on this device.
    gone: Vec<FileHash>,
    /// The originals for the check of suspect copies, which downloads them or records the copy that is here now.
    wanted: Vec<FileHash>,
    /// The files that can leave the table: this device has a recorded copy now, or another file or version has replaced
    /// them.
    done: Vec<ListedFile>,
}

/// Carries out what [`decide_follow_up`] finds, for the files of one `folder` or of all. `awaited` are the originals
/// whose overwritten files still have to be imported.
pub(crate) async fn follow_up(
    ingest: &Ingest,
    folder: Option<FolderId>,
    awaited: HashSet<FileHash>,
) -> Result<()> {
    let _alone = ingest.state.recording.lock().await;
    let mut files = ingest.stores().folders.deleted();
    files.retain(|file| folder.is_none_or(|folder| file.folder() == folder));
    if files.is_empty() || !ingest.may_record() {
        return Ok(());
    }
    let here = ingest.clone();
    let Findings { gone, wanted, done } = ingest
        .read(move |view| decide_follow_up(&here, view, files, &awaited))
        .await?;
    for originals in gone.chunks(STEP) {
        tracing::warn!(
            count = originals.len(),
            "files in place were changed or deleted"
        );
        let lost = LibraryEdit::Lost {
            originals: originals.to_vec(),
            backup: None,
        };
        send(ingest, vec![lost.encode()]).await?;
    }
    for id in wanted {
        ingest.copies().suspects.here(id);
    }
    // A file leaves the table only after the ledger has it as gone. Otherwise `repair_list` would put it back.
    let in_place = ingest.stores().folders.clone();
    ingest
        .tasks()
        .blocking(move || Ok(in_place.forget_deleted(&done)?))
        .await
}

/// Decides what to do about each file that counts as deleted. It also moves a needed temporary copy into the
/// library. It blocks.
fn decide_follow_up(
    ingest: &Ingest,
    view: &View,
    files: Vec<ListedFile>,
    awaited: &HashSet<FileHash>,
) -> Result<Findings> {
    let stores = ingest.stores();
    let mut findings = Findings::default();
    // A file that people are asked about stays listed, so that the question goes away if the file comes back.
    let asked = HashSet::<_>::from_iter(deleted_files::unanswered(ingest, view)?);
    for file in files {
        let id = file.id;
        let copies = view.copy_locations(&[id], ingest.device())?.pop();
        let Some((_, copies)) = copies.filter(|(_, copies)| !copies.purged) else {
            continue;
        };
        let has_other_file = stores
            .folders
            .files_of(&id)
            .iter()
            .any(|other| other.decision() != Decision::Deleted);
        if has_other_file || stores.originals.holds(&id) {
            let is_to_be_asked = file.is_offered_for_trash() && copies.in_place && !has_other_file;
            let is_needed = awaited.contains(&id) || asked.contains(&id) || is_to_be_asked;
            findings
                .done
                .extend(((has_other_file || copies.held) && !is_needed).then_some(file));
            continue;
        }
        let recorded = view.copies_in_household(&id)?;
        if !is_replaced_without_loss(view, &id, recorded.substitute)?
            && temporary_copies::keep(ingest, &id)?
        {
            // The check of suspect copies records that this device has a copy now.
            findings.wanted.push(id);
            continue;
        }
        findings.gone.extend(copies.in_place.then_some(id));
        if let Some(substitute) = recorded.substitute {
            if view.current(&id)? != id {
                findings.done.push(file);
                continue;
            }
            // The version that is shown is gone, so the photo depends on its substitute now.
            findings
                .wanted
                .extend((!stores.originals.can_read(&substitute)).then_some(substitute));
        }
        let has_copy = !recorded.devices.is_empty() || !recorded.backups.is_empty();
        findings.wanted.extend(has_copy.then_some(id));
    }
    Ok(findings)
}

/// Whether the `substitute` of the original `id` has the same picture data and all its parts.
fn is_replaced_without_loss(
    view: &View,
    id: &FileHash,
    substitute: Option<FileHash>,
) -> Result<bool> {
    let files = view.photos(&Vec::from_iter(substitute.into_iter().chain([*id])))?;
    let pictures = Vec::from_iter(files.iter().filter_map(|file| file.metadata.picture()));
    Ok(matches!(pictures[..], [later, own] if later.has_all_of(own)))
}
