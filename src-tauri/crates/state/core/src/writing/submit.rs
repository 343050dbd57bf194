//! Submits edits to the ledger, and waits until the library shows them.

use bytes::Bytes;
use kinfolio_catalog::{
    ActionId, EditContext, EditId, FileHash, LibraryEdit, PhotoChange, SettingsChange,
};
use kinfolio_environment::{now_ms, random};
use kinfolio_node::Receipt;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::projection::updating;
use crate::writing::{feature_level, large_changes};

/// Most photos listed in one payload: 32 bytes each, within the ledger's limit of 1 MiB.
pub const PHOTOS_PER_PAYLOAD: usize = 20_000;

/// Whether an edit is in the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitState {
    /// In a block.
    Committed,
    /// Saved on this device. It enters the ledger when a quorum can be reached.
    Pending,
}

/// The result of an edit.
#[derive(Clone, Copy, Debug)]
pub struct Done {
    /// Whether it is in the ledger.
    pub settled: CommitState,
    /// The height that shows it. If it is pending, this device's height.
    pub height: u64,
    /// Number of changed photos.
    pub photos: u64,
}

impl Done {
    /// The result if there was nothing to change.
    pub fn nothing(core: &Core) -> Self {
        Self {
            settled: CommitState::Committed,
            height: core.projection().height(),
            photos: 0,
        }
    }
}

/// Edits that the ledger has accepted.
#[derive(Clone, Copy, Debug)]
pub struct Sent {
    /// Whether they are in the ledger.
    pub settled: CommitState,
    /// The height that shows them. If they are pending, this device's height.
    pub height: u64,
    /// The first of them.
    pub first: EditId,
}

impl Sent {
    /// The result of edits that changed this number of photos.
    pub fn done(self, photos: u64) -> Done {
        Done {
            settled: self.settled,
            height: self.height,
            photos,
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

/// The same, encoded.
pub fn payloads(
    files: &[FileHash],
    change: &PhotoChange,
    context: EditContext,
) -> impl Iterator<Item = Bytes> {
    changes(files, change).map(move |edit| edit.encode_on(context))
}

/// Submits the edits that change this number of photos, if there are any.
pub async fn write(core: &Core, payloads: Vec<Bytes>, photos: u64) -> Result<Done> {
    if payloads.is_empty() {
        return Ok(Done::nothing(core));
    }
    let _changing = large_changes::begin(core, photos);
    Ok(send(core, payloads).await?.done(photos))
}

/// Submits `payloads` to the ledger together and waits until the library shows them.
pub async fn send(core: &Core, payloads: Vec<Bytes>) -> Result<Sent> {
    feature_level::announce_if_needed_first(core).await?;
    let receipt: Receipt = core
        .node()
        .submit(payloads)
        .await
        .map_err(|error| core.submit_error(error))?;
    let first = receipt.first;
    if let Some(height) = receipt.height {
        match core.projection().wait_until_shown(height).await {
            // It is in the ledger, and will be shown after the next start.
            Ok(()) | Err(LibraryError::Closing) => {}
            Err(error) => return Err(error.of_change(true)),
        }
        if let Err(error) = feature_level::announce(core).await {
            tracing::warn!(%error, "cannot record which feature level this device supports");
        }
        let settled = CommitState::Committed;
        return Ok(Sent {
            settled,
            height,
            first,
        });
    }
    match updating::update(core).await {
        // It is on disk, and will be shown after the next start.
        Ok(()) | Err(LibraryError::Closing) => {}
        Err(error) => return Err(error.of_change(true)),
    }
    Ok(Sent {
        settled: CommitState::Pending,
        height: core.projection().height(),
        first,
    })
}

/// The context of a new action at the current time. Its edits are undone together.
pub fn undoable_context() -> EditContext {
    EditContext {
        action: Some(ActionId(random())),
        ..edit_context()
    }
}

/// The context of a change by the user that cannot be undone.
pub fn edit_context() -> EditContext {
    EditContext {
        written_ms: Some(now_ms()),
        ..EditContext::default()
    }
}

/// Records a change of the household's settings. The caller has checked what depends on other parts of the library.
///
/// # Errors
/// A value is not valid, or the ledger cannot write.
pub async fn record_settings(core: &Core, change: SettingsChange) -> Result<CommitState> {
    let edit = LibraryEdit::Settings(change.checked()?);
    Ok(send(core, vec![edit.encode_on(edit_context())])
        .await?
        .settled)
}
