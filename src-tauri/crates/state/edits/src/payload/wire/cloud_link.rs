//! Converts the steps of links whose files are in a cloud.

use super::proto::cloud_link_changed::Step as WireStep;
use super::proto::library_edit::Edit;
use super::{DecodeError, LibraryEdit, array, ids_from_wire, ids_to_wire, proto};
use crate::cloud_link::{CloudLinkId, Contents, Step};

pub(super) fn to_wire(id: CloudLinkId, step: &Step) -> Edit {
    let step = match step {
        Step::Begun(contents) => WireStep::LinkBegun(proto::CloudLinkBegun {
            title: contents.title.clone(),
            bucket: contents.bucket.clone(),
            host: contents.host.clone(),
            created_ms: contents.created_ms,
            expires_ms: contents.expires_ms,
            photos: ids_to_wire(&contents.photos),
        }),
        Step::Finished => WireStep::LinkFinished(true),
        Step::Revoked => WireStep::LinkRevoked(true),
        Step::FilesRemoved(positions) => WireStep::LinkFilesRemoved(proto::CloudFilesRemoved {
            positions: positions.clone(),
        }),
        Step::Removed => WireStep::LinkRemoved(true),
    };
    Edit::CloudLinkChanged(proto::CloudLinkChanged {
        id: id.to_vec(),
        step: Some(step),
    })
}

pub(super) fn from_wire(change: proto::CloudLinkChanged) -> Result<LibraryEdit, DecodeError> {
    let id = array(&change.id).ok_or(DecodeError::CloudLinkId)?;
    let step = match change.step.ok_or(DecodeError::Newer)? {
        WireStep::LinkBegun(begun) => Step::Begun(Box::new(Contents {
            photos: ids_from_wire(&begun.photos)?,
            title: begun.title,
            bucket: begun.bucket,
            host: begun.host,
            created_ms: begun.created_ms,
            expires_ms: begun.expires_ms,
        })),
        WireStep::LinkFinished(_) => Step::Finished,
        WireStep::LinkRevoked(_) => Step::Revoked,
        WireStep::LinkFilesRemoved(removed) => Step::FilesRemoved(removed.positions),
        WireStep::LinkRemoved(_) => Step::Removed,
    };
    Ok(LibraryEdit::CloudLink(id, step))
}
