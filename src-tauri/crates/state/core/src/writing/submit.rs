//! Submits this device's edits to the ledger. Each call gives the edits to the node, and waits until the catalogue
//! shows them, so that the caller's next read sees its own change.

use bytes::Bytes;
use futures_util::future::BoxFuture;
use kinfolio_catalog::{
    ActionId, EditContext, EditId, FileHash, LibraryEdit, PhotoChange, SettingsChange,
};
use kinfolio_node::Receipt;

use crate::Core;
use crate::error::{LibraryError, Result};
pub use crate::payload::{PHOTOS_PER_PAYLOAD, edit_context, undoable_context};
use crate::projection::updating;
use crate::writing::large_changes;

/// Whether an edit is decided or pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitState {
    /// In a block.
    Committed,
    /// Saved on this device. It enters the ledger when a quorum can be reached.
    Pending,
}

/// The result of an action on photos.
#[derive(Clone, Copy, Debug)]
pub struct Done {
    /// Whether its edits are decided or pending.
    pub settled: CommitState,
    /// The height that shows the edits. If they are pending, this device's height.
    pub height: u64,
    /// Number of changed photos.
    pub photos: u64,
    /// The id by which it can be undone. `None` if it cannot, or if nothing was written.
    pub action: Option<ActionId>,
}

impl Done {
    /// The result if there was nothing to change.
    pub fn nothing(core: &Core) -> Self {
        Self {
            settled: CommitState::Committed,
            height: core.projection().height(),
            photos: 0,
            action: None,
        }
    }
}

/// Edits that the ledger has accepted.
#[derive(Clone, Copy, Debug)]
pub struct Sent {
    /// Whether the edits are decided or pending.
    pub settled: CommitState,
    /// The height that shows them. If they are pending, this device's height.
    pub height: u64,
    /// The id of the first edit.
    pub first: EditId,
}

impl Sent {
    /// The result of edits that changed this number of photos.
    pub fn done(self, photos: u64) -> Done {
        Done {
            settled: self.settled,
            height: self.height,
            photos,
            action: None,
        }
    }
}

/// The edits that apply a change to these files.
pub fn changes(files: &[FileHash], change: &PhotoChange) -> impl Iterator<Item = LibraryEdit> {
    files
        .chunks(PHOTOS_PER_PAYLOAD)
        .map(|photos| LibraryEdit::Change {
            photos: photos.to_vec(),
            change: change.clone(),
        })
}

/// As [`changes`], with each edit encoded in this `context`.
pub fn payloads(
    files: &[FileHash],
    change: &PhotoChange,
    context: EditContext,
) -> impl Iterator<Item = Bytes> {
    changes(files, change).map(move |edit| edit.encode_on(context))
}

/// Submits the edits of an action that changes this number of `photos`, and tracks its progress if it is large. Nothing
/// is written if `payloads` is empty.
pub async fn write(core: &Core, payloads: Vec<Bytes>, photos: u64) -> Result<Done> {
    if payloads.is_empty() {
        return Ok(Done::nothing(core));
    }
    let _changing = large_changes::begin(core, photos);
    Ok(send(core, payloads).await?.done(photos))
}

/// Submits edits in one call to the node, and waits until the library shows them, decided or pending.
///
/// # Errors
/// The ledger or the catalogue fails. If only the catalogue has failed, the error says that the change was saved.
pub fn send(core: &Core, payloads: Vec<Bytes>) -> BoxFuture<'_, Result<Sent>> {
    Box::pin(async move {
        // An edit claims that its author has seen the whole chain, so a new device must show all of it first.
        if let Some(goal) = core.projection().catching_up.goal() {
            let tip = core.node().tip().height;
            if tip < goal {
                return Err(LibraryError::CatchingUp);
            }
            let shown = core.projection().wait_until_shown(tip).await;
            shown.map_err(|error| error.of_change(false))?;
        }
        let receipt: Receipt = core
            .node()
            .submit(payloads)
            .await
            .map_err(|error| core.submit_error(error))?;
        let first = receipt.first;
        if let Some(height) = receipt.height {
            match core.projection().wait_until_shown(height).await {
                // The edits are in the ledger, so they will be shown after the next start.
                Ok(()) | Err(LibraryError::Closing) => {}
                Err(error) => return Err(error.of_change(true)),
            }
            let settled = CommitState::Committed;
            return Ok(Sent {
                settled,
                height,
                first,
            });
        }
        match updating::update(core).await {
            // The edits are on disk, so they will be shown after the next start.
            Ok(()) | Err(LibraryError::Closing) => {}
            Err(error) => return Err(error.of_change(true)),
        }
        Ok(Sent {
            settled: CommitState::Pending,
            height: core.projection().height(),
            first,
        })
    })
}

/// Records a change of the household's settings. The caller has checked what depends on other parts of the library.
///
/// # Errors
/// A value is not valid, or the ledger cannot write.
pub async fn record_settings(core: &Core, change: SettingsChange) -> Result<CommitState> {
    let edit = LibraryEdit::Settings(change.checked()?);
    let payloads = vec![edit.encode_on(edit_context())];
    Ok(send(core, payloads).await?.settled)
}
