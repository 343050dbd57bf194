//! Notes about uploads on the wire.

use super::proto::upload_note::Note;
use super::{DecodeError, array, photo_id, proto};
use crate::ids::FileHash;
use crate::upload_note::{InboxFile, SenderId, UploadNote};

pub(super) fn to_wire(notes: &[UploadNote]) -> proto::UploadNotes {
    let wire = |sender: Option<&SenderId>, photo: Option<FileHash>, note| proto::UploadNote {
        sender: sender.map(|sender| sender.0.to_vec()).unwrap_or_default(),
        photo: photo.map(|photo| photo.0.to_vec()).unwrap_or_default(),
        note: Some(note),
    };
    let notes = notes.iter().map(|note| match note {
        UploadNote::Sha1(photo, sha1) => wire(None, Some(*photo), Note::Sha1(sha1.to_vec())),
        UploadNote::Received(sender, photo, at_ms) => {
            wire(Some(sender), Some(*photo), Note::ReceivedMs(*at_ms))
        }
        UploadNote::Inbox(sender, path, file) => {
            let path = path.clone();
            let modified_ms = file.map_or(0, |file| file.modified_ms);
            wire(
                Some(sender),
                file.map(|file| file.photo),
                Note::Inbox(proto::InboxFile { path, modified_ms }),
            )
        }
        UploadNote::Album(sender, name) => wire(Some(sender), None, Note::Album(name.clone())),
        &UploadNote::Synced(sender, session, height) => wire(
            Some(&sender),
            None,
            Note::Synced(proto::SyncPosition { session, height }),
        ),
    });
    proto::UploadNotes {
        notes: notes.collect(),
    }
}

pub(super) fn from_wire(notes: proto::UploadNotes) -> Result<Vec<UploadNote>, DecodeError> {
    let note = |proto::UploadNote {
                    sender,
                    photo,
                    note,
                }| {
        let sender = array(&sender).map(SenderId).ok_or(DecodeError::UploadNote);
        Ok(match note.ok_or(DecodeError::Newer)? {
            Note::Sha1(sha1) => UploadNote::Sha1(
                photo_id(&photo)?,
                array(&sha1).ok_or(DecodeError::UploadNote)?,
            ),
            Note::ReceivedMs(at_ms) => UploadNote::Received(sender?, photo_id(&photo)?, at_ms),
            Note::Inbox(file) if photo.is_empty() => UploadNote::Inbox(sender?, file.path, None),
            Note::Inbox(proto::InboxFile { path, modified_ms }) => UploadNote::Inbox(
                sender?,
                path,
                Some(InboxFile {
                    photo: photo_id(&photo)?,
                    modified_ms,
                }),
            ),
            Note::Album(name) => UploadNote::Album(sender?, name),
            Note::Synced(synced) => UploadNote::Synced(sender?, synced.session, synced.height),
        })
    };
    notes.notes.into_iter().map(note).collect()
}
