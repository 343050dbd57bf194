//! Creates the `EditContext` that is encoded with an edit: when the edit was written, and to which undoable action it
//! belongs. Also limits how many photos one edit may list.

use kinfolio_catalog::{ActionId, EditContext};
use kinfolio_environment::{now_ms, random};

/// Most photos listed in one payload: 32 bytes each, within the ledger's limit of 1 MiB.
pub const PHOTOS_PER_PAYLOAD: usize = 20_000;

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
