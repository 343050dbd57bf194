//! Converts between domain types and `kinfolio.v1` messages. No other module sees both.
//!
//! Added photos are parsed leniently, so that an invalid value never costs an original. Changes are parsed strictly,
//! because a partly applied change is worse than none.

mod added;
mod album;
mod change;
mod cloud_link;
mod folder_in_place;
mod grouping;
mod guess;
mod paused_access;
mod place;
mod publication;
mod reread;
mod settings;
mod taken;
mod upload_notes;
mod version;
mod video;
mod waiting;

use added::{added_from_wire, added_to_wire};
use bytes::{BufMut, Bytes, BytesMut};
use kinfolio_chain::DeviceId;
use prost::Message;
use taken::{time_from_wire, time_to_wire};

use super::{ActionName, ChangeError, DecodedEdit, EditContext, LibraryEdit};
use crate::ids::{ActionId, FileHash};
use crate::rules::RulesVersion;
use crate::settings::SettingsError;

#[allow(clippy::all)]
mod proto {
    include!(concat!(env!("OUT_DIR"), "/kinfolio.v1.rs"));
}

/// Prefix of every payload of the library, which distinguishes it from other records in the chain.
pub(super) const MARK: [u8; 4] = *b"KFL\x01";

/// Why a payload is not an edit that this version can read.
#[derive(Debug, Clone, PartialEq, thiserror::Error)]
pub enum DecodeError {
    /// It is a record of another program; not an error.
    #[error("the payload does not belong to the photo library")]
    Foreign,
    /// A newer version wrote it, and this version does not know all of its fields.
    #[error("the edit needs a newer version of Kinfolio: update this device")]
    Newer,
    /// The bytes are not a valid message.
    #[error("cannot decode the edit: {0}")]
    Malformed(#[from] prost::DecodeError),
    /// An id has the wrong length.
    #[error("the edit has a photo id of {0} bytes; 32 are expected")]
    FileHash(usize),
    /// An undo does not specify an action.
    #[error(
        "the undo does not specify an action: 16 bytes for the device and 8 for its action are expected"
    )]
    ActionName,
    /// The id of a folder in place has another length.
    #[error("the id of a folder is not 8 bytes long")]
    FolderId,
    /// The id of a held change has another length.
    #[error("the id of a held change is not 8 bytes long")]
    WaitingId,
    /// The id of a link has another length.
    #[error("the id of a link is not 8 bytes long")]
    CloudLinkId,
    /// A device's id has the wrong length.
    #[error("the edit has a device id of {0} bytes; 16 are expected")]
    DeviceId(usize),
    /// A note about an upload has a value of the wrong length.
    #[error("the edit has an invalid note about an upload")]
    UploadNote,
    /// A household setting is out of range.
    #[error("the edit has an invalid setting: {0}")]
    Settings(#[from] SettingsError),
    /// A value of a change is out of range.
    #[error("the edit has an invalid value: {0}")]
    Change(#[from] ChangeError),
}

pub(super) fn encode(edit: &LibraryEdit, context: EditContext) -> Bytes {
    let edit = match edit {
        LibraryEdit::PhotoAdded(added) => {
            proto::library_edit::Edit::PhotoAdded(added_to_wire(added))
        }
        LibraryEdit::Change { photos, change } => {
            proto::library_edit::Edit::PhotosChanged(proto::PhotosChanged {
                photos: ids_to_wire(photos),
                change: Some(change::to_wire(change)),
            })
        }
        LibraryEdit::Found { photos, change } => {
            proto::library_edit::Edit::PhotosFound(proto::PhotosChanged {
                photos: ids_to_wire(photos),
                change: Some(change::to_wire(change)),
            })
        }
        LibraryEdit::Reread {
            revision,
            photos,
            metadata,
            details,
        } => proto::library_edit::Edit::PhotosReread(reread::to_wire(
            *revision,
            photos,
            metadata.as_deref(),
            details.as_deref(),
        )),
        LibraryEdit::LabelMade { list, label } => {
            proto::library_edit::Edit::LabelMade(change::made_to_wire(*list, label))
        }
        LibraryEdit::LabelMoved(moved) => {
            proto::library_edit::Edit::LabelMoved(change::moved_to_wire(moved))
        }
        LibraryEdit::Stored {
            backup,
            originals,
            generation,
            verified_ms,
        } => proto::library_edit::Edit::OriginalsStored(proto::OriginalsStored {
            backup: backup.clone(),
            originals: ids_to_wire(originals),
            verified_ms: *verified_ms,
            life: *generation,
        }),
        LibraryEdit::Deleted {
            backup,
            originals,
            generation,
            seen,
        } => proto::library_edit::Edit::OriginalsDeleted(proto::OriginalsDeleted {
            backup: backup.clone(),
            originals: ids_to_wire(originals),
            life: *generation,
            seen: *seen,
        }),
        LibraryEdit::Verified {
            from,
            height,
            verified_ms,
            missing,
            more,
        } => proto::library_edit::Edit::OriginalsVerified(proto::OriginalsVerified {
            height: *height,
            from: *from,
            verified_ms: *verified_ms,
            missing: ids_to_wire(missing),
            more: *more,
        }),
        LibraryEdit::Kept {
            held,
            dropped,
            verified_ms,
        } => proto::library_edit::Edit::OriginalsKept(proto::OriginalsKept {
            held: ids_to_wire(held),
            dropped: ids_to_wire(dropped),
            verified_ms: *verified_ms,
        }),
        LibraryEdit::Lost { originals, backup } => {
            proto::library_edit::Edit::OriginalsLost(proto::OriginalsLost {
                originals: ids_to_wire(originals),
                backup: backup.clone(),
            })
        }
        LibraryEdit::InPlace { originals } => {
            proto::library_edit::Edit::OriginalsInPlace(proto::OriginalsInPlace {
                originals: ids_to_wire(originals),
            })
        }
        LibraryEdit::Purged { photos } => {
            proto::library_edit::Edit::PhotosPurged(proto::PhotosPurged {
                photos: ids_to_wire(photos),
            })
        }
        LibraryEdit::Delivered { photos } => {
            proto::library_edit::Edit::PhotosDelivered(proto::PhotosDelivered {
                photos: ids_to_wire(photos),
            })
        }
        LibraryEdit::FoundIn { photos, folder } => {
            proto::library_edit::Edit::FoundInFolder(proto::FoundInFolder {
                photos: ids_to_wire(photos),
                folder: folder.clone(),
            })
        }
        LibraryEdit::Drawn(id, drawing) => {
            proto::library_edit::Edit::PhotoDrawn(added::drawn_to_wire(id, drawing))
        }
        LibraryEdit::FileChanged(change) => {
            proto::library_edit::Edit::FileChanged(version::change_to_wire(change))
        }
        LibraryEdit::ContentsRead(id, contents) => {
            proto::library_edit::Edit::ContentsRead(proto::ContentsRead {
                id: id.0.to_vec(),
                contents: Some(version::contents_to_wire(contents)),
            })
        }
        LibraryEdit::FilesMoved(moved) => {
            proto::library_edit::Edit::FilesMoved(version::move_to_wire(moved))
        }
        LibraryEdit::Place(change) => place::to_wire(change),
        LibraryEdit::Settings(change) => {
            proto::library_edit::Edit::SettingsChanged(settings::to_wire(change))
        }
        LibraryEdit::Uploads(notes) => {
            proto::library_edit::Edit::UploadNotes(upload_notes::to_wire(notes))
        }
        LibraryEdit::Undo(name) => proto::library_edit::Edit::ActionUndone(proto::ActionUndone {
            device: name.device.0.to_vec(),
            action: name.action.0.to_vec(),
        }),
        LibraryEdit::FolderInPlace { record, taken_from } => {
            folder_in_place::to_wire(record, *taken_from)
        }
        LibraryEdit::BackupFound(folder) => {
            proto::library_edit::Edit::BackupFound(proto::BackupFound {
                address: folder.address.clone(),
                on_own_disk: folder.is_on_own_disk,
            })
        }
        LibraryEdit::Waiting(change) => waiting::to_wire(change),
        LibraryEdit::Answered(ids) => waiting::answered_to_wire(ids),
        LibraryEdit::Reported(report) => waiting::report_to_wire(report),
        LibraryEdit::AccessPaused(paused) => paused_access::paused_to_wire(paused),
        LibraryEdit::AccessResumed(hashes) => paused_access::resumed_to_wire(hashes),
        LibraryEdit::CloudLink(id, step) => cloud_link::to_wire(*id, step),
        LibraryEdit::Publication(edit) => publication::to_wire(edit),
        LibraryEdit::Nothing => proto::library_edit::Edit::Nothing(proto::Nothing {}),
        LibraryEdit::Supports(level) => {
            proto::library_edit::Edit::FeaturesSupported(proto::FeaturesSupported { level: *level })
        }
    };
    let message = proto::LibraryEdit {
        edit: Some(edit),
        action: context
            .action
            .map(|action| action.0.to_vec())
            .unwrap_or_default(),
        written_ms: context.written_ms,
        rules: context.rules.0,
        phone: context
            .phone
            .map(|phone| phone.0.to_vec())
            .unwrap_or_default(),
    };
    let mut bytes = BytesMut::with_capacity(MARK.len() + message.encoded_len());
    bytes.put_slice(&MARK);
    bytes.put_slice(&message.encode_to_vec());
    bytes.freeze()
}

pub(super) fn decode(payload: &[u8]) -> Result<DecodedEdit, DecodeError> {
    let bytes = payload.strip_prefix(&MARK).ok_or(DecodeError::Foreign)?;
    let message = proto::LibraryEdit::decode(bytes)?;
    // Decoding drops unknown fields, so the message becomes shorter if there are any.
    let says_more = message.encoded_len() < bytes.len();
    let is_photo = matches!(message.edit, Some(proto::library_edit::Edit::PhotoAdded(_)));
    let rules = RulesVersion(message.rules);
    if says_more && !is_photo || rules > RulesVersion::TODAY {
        return Err(DecodeError::Newer);
    }
    let edit = match message.edit.ok_or(DecodeError::Newer)? {
        proto::library_edit::Edit::PhotoAdded(added) => {
            LibraryEdit::PhotoAdded(Box::new(added_from_wire(added)?))
        }
        proto::library_edit::Edit::PhotosChanged(changed) => LibraryEdit::Change {
            photos: ids_from_wire(&changed.photos)?,
            change: change::from_wire(changed.change.unwrap_or_default())?,
        },
        proto::library_edit::Edit::PhotosFound(found) => LibraryEdit::Found {
            photos: ids_from_wire(&found.photos)?,
            change: change::from_wire(found.change.unwrap_or_default())?,
        },
        proto::library_edit::Edit::UploadNotes(notes) => {
            LibraryEdit::Uploads(upload_notes::from_wire(notes)?)
        }
        proto::library_edit::Edit::PhotosReread(read) => reread::from_wire(read)?,
        proto::library_edit::Edit::ActionUndone(undone) => LibraryEdit::Undo(ActionName {
            device: DeviceId(array(&undone.device).ok_or(DecodeError::ActionName)?),
            action: ActionId(array(&undone.action).ok_or(DecodeError::ActionName)?),
        }),
        proto::library_edit::Edit::Nothing(_) => LibraryEdit::Nothing,
        proto::library_edit::Edit::FeaturesSupported(supported) => {
            LibraryEdit::Supports(supported.level)
        }
        proto::library_edit::Edit::BackupFound(found) => {
            LibraryEdit::BackupFound(super::BackupFolder {
                address: found.address,
                is_on_own_disk: found.on_own_disk,
            })
        }
        proto::library_edit::Edit::FolderInPlace(folder) => folder_in_place::from_wire(folder)?,
        proto::library_edit::Edit::ChangeHeld(change) => waiting::from_wire(change)?,
        proto::library_edit::Edit::HeldChangesAnswered(all) => waiting::answered_from_wire(&all)?,
        proto::library_edit::Edit::DeviceReported(report) => waiting::report_from_wire(&report)?,
        proto::library_edit::Edit::AccessPaused(all) => paused_access::paused_from_wire(&all)?,
        proto::library_edit::Edit::AccessResumed(all) => paused_access::resumed_from_wire(&all)?,
        proto::library_edit::Edit::CloudLinkChanged(change) => cloud_link::from_wire(change)?,
        proto::library_edit::Edit::LinkPublished(edit) => publication::from_wire(edit)?,
        proto::library_edit::Edit::PlaceChanged(change) => place::from_wire(change)?,
        proto::library_edit::Edit::LabelMade(made) => change::made_from_wire(&made)?,
        proto::library_edit::Edit::LabelMoved(moved) => change::moved_from_wire(&moved)?,
        proto::library_edit::Edit::OriginalsVerified(verified) => LibraryEdit::Verified {
            from: verified.from,
            height: verified.height,
            verified_ms: verified.verified_ms,
            missing: ids_from_wire(&verified.missing)?,
            more: verified.more,
        },
        proto::library_edit::Edit::OriginalsKept(kept) => LibraryEdit::Kept {
            held: ids_from_wire(&kept.held)?,
            dropped: ids_from_wire(&kept.dropped)?,
            verified_ms: kept.verified_ms,
        },
        proto::library_edit::Edit::OriginalsLost(lost) => LibraryEdit::Lost {
            originals: ids_from_wire(&lost.originals)?,
            backup: lost.backup,
        },
        proto::library_edit::Edit::OriginalsInPlace(left) => LibraryEdit::InPlace {
            originals: ids_from_wire(&left.originals)?,
        },
        proto::library_edit::Edit::PhotosPurged(purged) => LibraryEdit::Purged {
            photos: ids_from_wire(&purged.photos)?,
        },
        proto::library_edit::Edit::PhotosDelivered(delivered) => LibraryEdit::Delivered {
            photos: ids_from_wire(&delivered.photos)?,
        },
        proto::library_edit::Edit::PhotoDrawn(drawn) => added::drawn_from_wire(drawn)?,
        proto::library_edit::Edit::FileChanged(change) => {
            LibraryEdit::FileChanged(Box::new(version::change_from_wire(change)?))
        }
        proto::library_edit::Edit::ContentsRead(read) => {
            let contents = version::contents_from_wire(read.contents.unwrap_or_default());
            LibraryEdit::ContentsRead(photo_id(&read.id)?, Box::new(contents))
        }
        proto::library_edit::Edit::FilesMoved(moved) => {
            LibraryEdit::FilesMoved(version::move_from_wire(moved)?)
        }
        proto::library_edit::Edit::FoundInFolder(found) => LibraryEdit::FoundIn {
            photos: ids_from_wire(&found.photos)?,
            folder: found.folder,
        },
        proto::library_edit::Edit::SettingsChanged(change) => {
            LibraryEdit::Settings(settings::from_wire(change)?)
        }
        proto::library_edit::Edit::OriginalsDeleted(deleted) => LibraryEdit::Deleted {
            originals: ids_from_wire(&deleted.originals)?,
            backup: deleted.backup,
            generation: deleted.life,
            seen: deleted.seen,
        },
        proto::library_edit::Edit::OriginalsStored(stored) => LibraryEdit::Stored {
            originals: ids_from_wire(&stored.originals)?,
            generation: stored.life,
            backup: stored.backup,
            verified_ms: stored.verified_ms,
        },
    };
    // Without a valid action, the edit still takes effect but cannot be undone.
    let context = EditContext {
        action: array(&message.action).map(ActionId),
        written_ms: message.written_ms,
        phone: array(&message.phone).map(crate::SenderId),
        rules,
    };
    Ok(DecodedEdit {
        edit,
        context,
        says_more,
    })
}

fn array<const N: usize>(bytes: &[u8]) -> Option<[u8; N]> {
    bytes.try_into().ok()
}

fn photo_id(bytes: &[u8]) -> Result<FileHash, DecodeError> {
    let id = bytes
        .try_into()
        .map_err(|_| DecodeError::FileHash(bytes.len()))?;
    Ok(FileHash(id))
}

fn ids_to_wire(ids: &[FileHash]) -> Vec<Vec<u8>> {
    ids.iter().map(|id| id.0.to_vec()).collect()
}

fn ids_from_wire(ids: &[Vec<u8>]) -> Result<Vec<FileHash>, DecodeError> {
    ids.iter().map(|id| photo_id(id)).collect()
}

fn position_to_wire(position: kinfolio_metadata::Position) -> proto::Position {
    proto::Position {
        lat: position.lat,
        lon: position.lon,
    }
}

fn device_id(bytes: &[u8]) -> Result<DeviceId, DecodeError> {
    let id = array(bytes).ok_or(DecodeError::DeviceId(bytes.len()))?;
    Ok(DeviceId(id))
}
