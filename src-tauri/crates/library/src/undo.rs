//! Undo: reverts an action of this device on every device of the household.
//!
//! The ledger stores it as one small edit that refers to the action, however many photos that had
//! changed. The catalogue decides the result, in the ledger's order. This module does not know the
//! catalogue's rules.

mod redo;

use std::collections::HashSet;

use kinfolio_catalog::{
    Action, ActionId, ActionKind, ActionName, DeviceId, EditContext, EditId, FileHash, LibraryEdit,
    PhotoChange, View,
};
use kinfolio_core::Core;
use kinfolio_core::copies::copy_counts::CopyCounts;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::writing::large_changes;
use kinfolio_core::writing::submit::{self, CommitState, edit_context, send};

use crate::Library;
use crate::error::EditError;
pub(crate) use redo::RedoStack;

pub use redo::redo;

/// Largest number of names listed of photos without an original.
const NAMED_MAX: usize = 5;

/// The result of an undo.
#[derive(Clone, Debug)]
pub struct Undone {
    /// The action that was undone.
    pub action: Action,
    /// Whether it tells what was recorded about a photo that is purged by now.
    pub has_purged: bool,
    /// Number of photos that were reverted, at least in part.
    pub undone: u64,
    /// How many of those are files that belong to another one, such as the video of a Live Photo.
    pub parts: u64,
    /// How many of those are photos that the action kept in place of others, which it moved to the trash.
    pub kept: u64,
    /// Number of photos that stay as they are, because they were changed again later.
    pub skipped: u64,
    /// Whether the undo is in the ledger.
    pub settled: CommitState,
    /// The height that shows it. If it is pending, this device's height.
    pub height: u64,
    /// After an undo, the id by which it can be redone. After a redo, the id by which that can be undone.
    pub next: Option<ActionId>,
}

/// Undoes an action of this device: a change of any number of photos, or an import, whose photos go to the trash. The
/// catalogue shows the result when this returns.
///
/// Several people can use one device at once, each in a browser, so a caller names the action that it means. Without
/// a name, this is the last action that is not undone yet and changed something. The next such call undoes the action
/// before that.
///
/// If an import is still running, this undoes what it has added so far. Photos that it adds later
/// can be undone again.
///
/// # Errors
/// [`EditError::NothingToUndo`], [`EditError::ActionUnknown`], [`EditError::UsedSince`], or the ledger cannot write.
pub async fn undo(library: &Library, wanted: Option<ActionId>) -> Result<Undone> {
    // Two undos at the same time would refer to the same action.
    let _alone = library.core().writing().exclusive().await;
    let mut redo = library.inner.redo.lock().await;
    let device = library.core().device();
    let found = library.core().read(move |view| {
        let (action, edits) = find(view, device, wanted)?;
        let idle = match wanted {
            Some(_) => view.idle_after(action.name)?,
            None => view.to_undo(device)?.0,
        };
        Ok((idle, edits, action))
    });
    let (idle, edits, action) = found.await?;
    let _changing = large_changes::begin(library.core(), action.photos);
    let context = EditContext {
        phone: library.phone,
        ..edit_context()
    };
    let undoing = |name| LibraryEdit::Undo(name).encode_on(context);
    // The actions that changed nothing count too: a second move to the trash keeps the photo there.
    let mut payloads = Vec::from_iter(idle.into_iter().chain([action.name]).map(undoing));
    let mut undo = payloads.split_off(payloads.len() - 1);
    let name = action.name;
    let stay = library.core().read(move |view| awaiting_purge(view, name));
    let trash = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    undo.extend(submit::payloads(&stay.await?, &trash, context));
    if !payloads.is_empty() {
        send(library.core(), payloads).await?;
    }
    let sent = send(library.core(), undo).await?;
    library.follow_smart_albums().await;
    let came = library.core().read(move |view| {
        Ok((
            view.undone_by(&sent.first)?,
            view.to_undo(device)?.1,
            undone_parts(view, &edits, &sent.first)?,
            undone_kept(view, &edits, &sent.first)?,
            has_purged(view, &edits)?,
            edits,
        ))
    });
    let (came, before, parts, kept, has_purged, edits) = came.await?;
    let came = came.unwrap_or_default();
    // Files are read again only once.
    let edits = if action.kind == ActionKind::Reread {
        Vec::new()
    } else {
        edits
    };
    redo.push(action.clone(), edits, sent.first, before);
    Ok(Undone {
        next: Some(action.name.action),
        action,
        has_purged,
        undone: came.undone,
        parts,
        kept,
        skipped: came.skipped,
        settled: sent.settled,
        height: sent.height,
    })
}

/// The action that an undo is about, with the edits that would repeat it.
fn find(
    view: &View,
    device: DeviceId,
    wanted: Option<ActionId>,
) -> Result<(Action, Vec<LibraryEdit>)> {
    let action = match wanted {
        Some(action) => view
            .undoable_action(ActionName { device, action })?
            .ok_or(EditError::ActionUnknown)?,
        None => view.last_action(device)?.ok_or(EditError::NothingToUndo)?,
    };
    let edits = view.repetition(action.name)?;
    expect_shown(view, &edits)?;
    expect_label_shown(view, &action)?;
    if wanted.is_some() && view.is_built_on(action.name)? {
        return Err(EditError::UsedSince.into());
    }
    Ok((action, edits))
}

/// The photos that an action has trashed, and whose purge is still pending. They stay in the trash, because a pending
/// purge is lost with its PC. After a restore they would otherwise be back in their albums, and on their links.
fn awaiting_purge(view: &View, action: ActionName) -> Result<Vec<FileHash>> {
    let mut awaiting = Vec::new();
    for id in view.trashed_by(action)? {
        let decided = view.snapshot();
        let is_decided = decided.contains(&id)? && !decided.contains_unpurged(&id)?;
        if !view.contains_unpurged(&id)? && !is_decided {
            awaiting.push(id);
        }
    }
    Ok(awaiting)
}

/// See [`Undone::parts`].
fn undone_parts(view: &View, edits: &[LibraryEdit], undo: &EditId) -> Result<u64> {
    let mut parts = HashSet::new();
    for id in files_of(edits) {
        if view.is_part(id)? && view.is_as_undone_by(id, undo)? {
            parts.insert(id);
        }
    }
    Ok(parts.len() as u64)
}

/// See [`Undone::kept`].
fn undone_kept(view: &View, edits: &[LibraryEdit], undo: &EditId) -> Result<u64> {
    let with_trash = |trash| {
        edits.iter().filter(move |edit| {
            matches!(edit, LibraryEdit::Change { change, .. } if change.trash == Some(trash))
        })
    };
    if with_trash(true).next().is_none() {
        return Ok(0);
    }
    let mut kept = HashSet::new();
    for id in with_trash(false).flat_map(LibraryEdit::changed_files) {
        if !view.is_part(id)? && view.is_as_undone_by(id, undo)? {
            kept.insert(id);
        }
    }
    Ok(kept.len() as u64)
}

fn files_of(edits: &[LibraryEdit]) -> impl Iterator<Item = &FileHash> {
    edits.iter().flat_map(|edit| match edit {
        LibraryEdit::Change { photos, .. } | LibraryEdit::Found { photos, .. } => photos.as_slice(),
        _ => &[],
    })
}

fn has_purged(view: &View, edits: &[LibraryEdit]) -> Result<bool> {
    crate::withheld::has_purged(view, files_of(edits).copied())
}

/// Refuses an action whose edits changed photos that the view leaves out. Undoing it could show them again, and its
/// description says what was recorded about them.
fn expect_shown(view: &View, edits: &[LibraryEdit]) -> Result<()> {
    if crate::withheld::is_among(view, files_of(edits).copied())? {
        Err(EditError::OfHiddenPhotos.into())
    } else {
        Ok(())
    }
}

/// Refuses the renaming or removal of a label that only such photos had.
fn expect_label_shown(view: &View, action: &Action) -> Result<()> {
    if view.withholds_all(view.relabelled_by(action.name)?)? {
        return Err(EditError::OfHiddenPhotos.into());
    }
    Ok(())
}

/// A preview of an undo.
#[derive(Clone, Debug)]
pub struct Consequences {
    /// The action that would be undone.
    pub action: Action,
    /// Whether it tells what was recorded about a photo that is purged by now.
    pub has_purged: bool,
    /// Photos that would return from the trash but could not be opened. Their originals were
    /// purged, or are not known to be on any device or in the backup.
    pub gone: u64,
    /// The names of the first [`NAMED_MAX`] such photos.
    pub gone_names: Vec<String>,
}

/// Reports what [`undo`] would do now, without changing anything. Takes as long as the action took.
///
/// # Errors
/// As [`undo`], or a catalogue that cannot be read.
pub async fn consequences(library: &Library, wanted: Option<ActionId>) -> Result<Consequences> {
    let device = library.core().device();
    let places = CopyHolders::of(library.core());
    // Usually the count shows that no original is lost. Then only purged ones must be searched for.
    let lost = library
        .core()
        .copies()
        .counts
        .borrow()
        .as_ref()
        .map(CopyCounts::lost);
    let look = move |view: &View| {
        let (action, edits) = find(view, device, wanted)?;
        let mut foreseen = Consequences {
            has_purged: has_purged(view, &edits)?,
            gone: 0,
            gone_names: Vec::new(),
            action,
        };
        for id in view.trashed_by(foreseen.action.name)? {
            let purged = !view.contains_unpurged(&id)?;

            if !purged && (lost == Some(0) || !places.is_lost(view, &id)?) {
                continue;
            }
            let Some(photo) = view.photo(&id)?.filter(|photo| photo.trashed) else {
                continue;
            };
            foreseen.gone += 1;
            foreseen.has_purged |= purged;
            if foreseen.gone_names.len() < NAMED_MAX {
                foreseen.gone_names.push(photo.name);
            }
        }
        Ok(foreseen)
    };
    library.core().read(look).await
}

/// Whether an action of this device only wrote values that its photos had already.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn changed_nothing(core: &Core, action: ActionId) -> Result<bool> {
    let device = core.device();
    core.read(move |view| Ok(view.changed_nothing(ActionName { device, action })?))
        .await
}
