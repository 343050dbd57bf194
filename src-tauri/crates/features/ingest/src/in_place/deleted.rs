//! Follows up on the files in place that were deleted, overwritten or given up.
//!
//! The ledger learns that they are gone, and their originals are downloaded if the household has a copy. A temporary
//! copy becomes the library's own. An overwritten file is no loss if a later version has all its parts, or is an edit
//! of it. If the other program has only dropped a part, such as the video of a motion photo, the earlier version is
//! lost unless there is a copy.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{ListedFile, Mark};
use kinfolio_core::writing::submit::send;

use super::STEP;
use crate::{Ingest, deleted_files, temporary_copies};

/// What to do about some deleted files.
#[derive(Default)]
struct Findings {
    /// The ledger still says that their originals are in place.
    gone: Vec<FileHash>,
    /// Their originals have to be downloaded.
    wanted: Vec<FileHash>,
    /// They can leave the list: this device has a recorded copy now, or another file or version has taken their place.
    done: Vec<ListedFile>,
}

/// `awaited` are the originals whose overwritten files still have to be imported.
pub(super) async fn follow_up(ingest: &Ingest, awaited: HashSet<FileHash>) -> Result<()> {
    if !ingest.may_record() {
        return Ok(());
    }
    let here = ingest.clone();
    let Findings { gone, wanted, done } = ingest
        .read(move |view| judge(&here, view, &awaited))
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
    // A file leaves the list only after the ledger has it as gone. Otherwise the list would seem to be damaged.
    let in_place = ingest.stores().in_place.clone();
    ingest
        .tasks()
        .blocking(move || in_place.forget_deleted(&done))
        .await
}

fn judge(ingest: &Ingest, view: &View, awaited: &HashSet<FileHash>) -> Result<Findings> {
    let stores = ingest.stores();
    let mut findings = Findings::default();
    let files = stores.in_place.marked(Mark::Deleted);
    if files.is_empty() {
        return Ok(findings);
    }
    // If such a file comes back, the question about it has to go.
    let asked = HashSet::<_>::from_iter(deleted_files::unanswered(ingest, view)?);
    for file in files {
        let id = file.id;
        let copies = view.copy_locations(&[id], ingest.device())?.pop();
        let Some((_, copies)) = copies.filter(|(_, copies)| !copies.purged) else {
            continue;
        };
        let has_other_file = stores
            .in_place
            .files_of(&id)
            .iter()
            .any(|one| one.mark() != Mark::Deleted);
        if has_other_file || stores.originals.holds(&id) {
            let is_needed = awaited.contains(&id) || asked.contains(&id);
            findings
                .done
                .extend(((has_other_file || copies.held) && !is_needed).then_some(file));
            continue;
        }
        let recorded = view.copies_in_household(&id)?;
        if !is_replaced_without_loss(view, &id, recorded.substitute)?
            && temporary_copies::keep(ingest, &id)?
        {
            // The check records that this device has a copy.
            findings.wanted.push(id);
            continue;
        }
        findings.gone.extend(copies.in_place.then_some(id));
        if let Some(substitute) = recorded.substitute {
            if view.current(&id)? != id {
                findings.done.push(file);
                continue;
            }
            // The photo depends on an earlier version now.
            findings
                .wanted
                .extend((!stores.originals.can_read(&substitute)).then_some(substitute));
        }
        let has_copy = !recorded.devices.is_empty() || !recorded.backups.is_empty();
        findings.wanted.extend(has_copy.then_some(id));
    }
    Ok(findings)
}

/// Whether the version that takes the place of an original has all its picture data.
fn is_replaced_without_loss(
    view: &View,
    id: &FileHash,
    substitute: Option<FileHash>,
) -> Result<bool> {
    let files = view.photos(&Vec::from_iter(substitute.into_iter().chain([*id])))?;
    let pictures = Vec::from_iter(files.iter().filter_map(|file| file.metadata.picture()));
    Ok(matches!(pictures[..], [later, own] if later.has_all_of(own)))
}
