//! Divides an edit of another branch of the history into what its copy does, and what is left out.

use bytes::Bytes;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::{DecodeError, EditContext, LibraryEdit};
use kinfolio_edits::settings::SettingsChange;

use super::View;
use crate::CatalogError;
use crate::pending_rights::split;

/// What becomes of one edit. An empty payload has no effect.
#[derive(Debug, Default)]
pub struct Divided {
    /// What is adopted.
    pub now: Bytes,
    /// Whether it is more than a device's report about itself.
    pub is_work: bool,
    /// The photo that it adds.
    pub added: Option<FileHash>,
    /// The photos that it hides.
    pub hidden: Vec<FileHash>,
    /// The photos that it purges. That is left out.
    pub purged: Vec<FileHash>,
    /// Its tokens, links and settings, which are left out too.
    pub settings: Option<SettingsChange>,
}

impl View {
    /// Divides an edit. `is_own` says that an earlier state of this device wrote it.
    pub fn divide(&self, payload: &Bytes, is_own: bool) -> Result<Divided, CatalogError> {
        let unchanged = |is_work| Divided {
            now: payload.clone(),
            is_work,
            ..Divided::default()
        };
        let (mut edit, context) = match LibraryEdit::decode_with(payload) {
            Ok(read) => (read.edit, read.context),
            Err(DecodeError::Foreign) => return Ok(unchanged(!payload.is_empty())),
            Err(_) => return Ok(unchanged(true)),
        };
        let mut divided = unchanged(true);
        match &mut edit {
            LibraryEdit::Nothing
            | LibraryEdit::Supports(_)
            | LibraryEdit::BackupFound(_)
            | LibraryEdit::AccessResumed(_) => return Ok(Divided::default()),
            // This device may no longer have what it had then.
            LibraryEdit::Verified { .. }
            | LibraryEdit::Kept { .. }
            | LibraryEdit::InPlace { .. }
            | LibraryEdit::FolderInPlace { .. }
            | LibraryEdit::Lost { backup: None, .. } => {
                return Ok(if is_own {
                    Divided::default()
                } else {
                    unchanged(false)
                });
            }
            LibraryEdit::Purged { photos } => {
                let purged = std::mem::take(photos);
                return Ok(Divided {
                    purged,
                    ..Divided::default()
                });
            }
            LibraryEdit::Settings(change) => {
                let (harmless, rest) = split(std::mem::take(change));
                divided.settings = Some(rest).filter(|rest| *rest != SettingsChange::default());
                *change = harmless;
                divided.now = encoded(&edit, context);
                divided.is_work = !divided.now.is_empty();
            }
            // A copy that this branch takes for a leftover would be deleted, though the other branch needs it.
            LibraryEdit::Stored {
                originals,
                generation,
                ..
            } => {
                for id in std::mem::take(originals) {
                    let is_purged = self.contains(&id)? && !self.contains_unpurged(&id)?;
                    if !is_purged && self.generation(&id)? == *generation {
                        originals.push(id);
                    }
                }
                divided.now = encoded(&edit, context);
                divided.is_work = !divided.now.is_empty();
            }
            LibraryEdit::Change { photos, change } if change.hidden == Some(true) => {
                divided.hidden = std::mem::take(photos);
            }
            LibraryEdit::PhotoAdded(photo) => divided.added = Some(photo.id),
            _ => {}
        }
        Ok(divided)
    }
}

/// An empty payload for an edit that does nothing.
fn encoded(edit: &LibraryEdit, context: EditContext) -> Bytes {
    let is_empty = match edit {
        LibraryEdit::Settings(change) => *change == SettingsChange::default(),
        LibraryEdit::Stored { originals, .. } => originals.is_empty(),
        _ => false,
    };
    if is_empty {
        Bytes::new()
    } else {
        edit.encode_on(context)
    }
}
