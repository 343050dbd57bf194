//! Lists, applies and discards the edits that wait for a person, because they come from
//! [another branch](crate::outsiders) and would unhide a photo.

use bytes::Bytes;
use kinfolio_catalog::{FileHash, LibraryEdit, View, WaitingRecord};

use crate::Core;
use crate::error::Result;
use crate::writing::submit::{CommitState, edit_context, send};

/// Changes are answered in batches of about this many bytes.
const BATCH_BYTES: usize = 500_000;

/// The held changes that would still have an effect, the oldest first. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn list(view: &View) -> Result<Vec<WaitingRecord>> {
    let mut all = view.waiting(|_| true)?;
    all.retain(|held| !held.edits.is_empty());
    Ok(all)
}

/// The files that a held change names.
pub fn files_of(held: &WaitingRecord) -> impl Iterator<Item = &FileHash> {
    held.edits.iter().flat_map(LibraryEdit::changed_files)
}

/// Whether a held change concerns a hidden photo. A caller who cannot see hidden photos must neither see nor answer
/// such a change.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_about_hidden(view: &View, held: &WaitingRecord) -> Result<bool> {
    // An undo or a renamed label may be about any photo.
    let mut is_hidden = held.change.unhides
        || files_of(held).next().is_none() && view.clone().without_hidden().withholds_any()?;
    for id in files_of(held) {
        is_hidden |= view.is_hidden(id)?;
    }
    Ok(is_hidden)
}

/// Applies the held changes that `is_chosen` accepts, or discards them if `applies` is false. Returns their number, and
/// whether the answer is decided or pending.
///
/// # Errors
/// The ledger cannot write.
pub async fn answer(
    core: &Core,
    applies: bool,
    is_chosen: impl Fn(&View, &WaitingRecord) -> Result<bool> + Send + 'static,
) -> Result<(u64, CommitState)> {
    let core = &core.showing_hidden(true);
    let _alone = core.writing().exclusive().await;
    let choose = move |view: &View| {
        let mut chosen = Vec::new();
        for held in list(view)? {
            if is_chosen(view, &held)? {
                chosen.push(held);
            }
        }
        Ok(chosen)
    };
    let mut chosen = core.read(choose).await?;
    if !applies {
        chosen.iter_mut().for_each(|held| held.edits.clear());
    }
    let state = write(core, &chosen).await?;
    Ok((chosen.len() as u64, state))
}

fn payloads(held: &WaitingRecord) -> impl Iterator<Item = Bytes> {
    held.edits.iter().map(|edit| edit.encode_on(edit_context()))
}

/// Writes the edits of the held changes. Each change is in the same submission as the record that it is answered, so a
/// crash cannot apply it twice.
async fn write(core: &Core, all: &[WaitingRecord]) -> Result<CommitState> {
    let mut state = CommitState::Committed;
    let mut all = all.iter().peekable();
    while all.peek().is_some() {
        let (mut ids, mut edits, mut bytes) = (Vec::new(), Vec::new(), 0);
        while let Some(held) = all.next_if(|_| bytes < BATCH_BYTES) {
            ids.push(held.change.id);
            edits.extend(payloads(held));
            bytes += held.change.edit.len();
        }
        edits.push(LibraryEdit::Answered(ids).encode_on(edit_context()));
        state = send(core, edits).await?.settled;
    }
    Ok(state)
}
