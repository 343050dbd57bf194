//! Converts the records that pause tokens and links after a restore, and resume them.

use super::proto::library_edit::Edit;
use super::{DecodeError, LibraryEdit, array, proto};
use crate::paused_access::{PausedAccess, SecretHashes};
use crate::settings::SettingsError;

fn hashes_to_wire(hashes: &SecretHashes) -> Vec<Vec<u8>> {
    hashes.iter().map(|hash| hash.to_vec()).collect()
}

fn hashes_from_wire(hashes: &[Vec<u8>]) -> Result<SecretHashes, DecodeError> {
    let hashes: Option<SecretHashes> = hashes.iter().map(|hash| array(hash)).collect();
    Ok(hashes.ok_or(SettingsError::Token)?)
}

pub(super) fn paused_to_wire(paused: &PausedAccess) -> Edit {
    Edit::AccessPaused(proto::AccessPaused {
        hashes: hashes_to_wire(&paused.hashes),
        locks_hidden: paused.locks_hidden,
    })
}

pub(super) fn paused_from_wire(paused: &proto::AccessPaused) -> Result<LibraryEdit, DecodeError> {
    Ok(LibraryEdit::AccessPaused(PausedAccess {
        hashes: hashes_from_wire(&paused.hashes)?,
        locks_hidden: paused.locks_hidden,
    }))
}

pub(super) fn resumed_to_wire(hashes: &SecretHashes) -> Edit {
    let hashes = hashes_to_wire(hashes);
    Edit::AccessResumed(proto::AccessResumed { hashes })
}

pub(super) fn resumed_from_wire(
    resumed: &proto::AccessResumed,
) -> Result<LibraryEdit, DecodeError> {
    hashes_from_wire(&resumed.hashes).map(LibraryEdit::AccessResumed)
}
