//! Builds the parts of [`LibraryError`]'s texts that depend on the error's fields, such as which disk to connect or
//! which command to run.

use kinfolio_node::{NodeError, SubmitError};

use super::LibraryError;
use crate::backup_name::disk_of;

/// The end of the sentence "the original of ID …": where the original is or is not, and what the user can do. The
/// parameters are the fields of [`LibraryError::OriginalMissing`].
pub fn copy_locations(
    added_by: Option<&str>,
    away: &[String],
    backup: Option<&str>,
    disk: Option<&str>,
) -> String {
    if let Some(disk) = disk {
        return match disk_of(disk) {
            Some(id) => format!(
                "is on the backup disk {id}: connect that disk, and the original is downloaded automatically"
            ),
            None => format!(
                "is on the first backup disk at {disk}: connect that disk, and the original is downloaded automatically"
            ),
        };
    }
    if away.is_empty() {
        return match backup {
            Some(backup) => format!(
                "is neither in the backup {backup} nor on a device of the household: if you have another copy of the file, import it"
            ),
            None => {
                "is not on any of the household's devices: run `kinfolio verify --deep` for details"
                    .to_owned()
            }
        };
    }
    let backup = backup.map(|backup| format!(", nor in the backup {backup}"));
    let backup = backup.unwrap_or_default();
    let names: Vec<_> = away.iter().map(|name| format!("“{name}”")).collect();
    let names = names.join(" or ");
    match added_by {
        Some(name) => {
            format!(
                "is not on a device that can be reached (“{name}” added it){backup}: start {names} and try again"
            )
        }
        None => {
            format!("is not on a device that can be reached{backup}: start {names} and try again")
        }
    }
}

impl LibraryError {
    /// Notes whether the requested change was recorded before the catalogue or the index failed, so that the text can
    /// say whether to repeat the change. Other errors stay as they are.
    pub(crate) fn of_change(mut self, was_recorded: bool) -> Self {
        if let Self::BehindFull { recorded, .. } | Self::Behind { recorded, .. } = &mut self {
            *recorded = Some(was_recorded);
        }
        self
    }
}

/// The start of an error's text, which says whether the requested change was saved. It is empty if no change was
/// requested.
pub(super) fn saved_prefix(recorded: Option<bool>) -> &'static str {
    match recorded {
        Some(true) => "the change was saved but is not shown yet: ",
        Some(false) => "nothing was changed: ",
        None => "",
    }
}

/// The end of the same text, which says whether to try again.
pub fn retry_advice(recorded: Option<bool>) -> &'static str {
    match recorded {
        Some(true) => "; do not repeat the change",
        Some(false) | None => "; try again",
    }
}

/// A sentence that names the command which helps after an error of the node. The ledger's crates know no commands.
pub(super) fn node_advice(error: &NodeError) -> &'static str {
    match error {
        NodeError::RecoveryKey { .. } => {
            ". Run `kinfolio recovery-key` on another device of the household, and write its output into this file"
        }
        NodeError::OtherRecoveryKey { .. } => {
            ". Run `kinfolio recovery-key` on one of its devices to see it"
        }
        NodeError::NotListening => ". Start it with `kinfolio serve` or in the app",
        NodeError::NoInvitation { .. } => ". Run `kinfolio devices` to list the open ones",
        _ => "",
    }
}

/// As [`node_advice`], for an edit or request that the node has refused.
pub(super) fn submit_advice(error: &SubmitError) -> &'static str {
    match error {
        SubmitError::HasQuorum => ". Remove lost devices with `kinfolio devices remove`",
        SubmitError::Alone => ". Start the app or `kinfolio serve`, and try again",
        SubmitError::NoMember { .. } => ". Run `kinfolio devices` to list the members",
        SubmitError::Ledger(error) | SubmitError::NotTaken(error) => node_advice(error),
        _ => "",
    }
}
