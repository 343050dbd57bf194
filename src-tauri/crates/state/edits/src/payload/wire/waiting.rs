//! Converts the records that hold work back: waiting changes, their answers, and reports about devices.

use super::proto::library_edit::Edit;
use super::{DecodeError, LibraryEdit, array, device_id, proto};
use crate::standing::Report;
use crate::waiting::{WaitingChange, WaitingId};

fn waiting_id(bytes: &[u8]) -> Result<WaitingId, DecodeError> {
    array(bytes).map(WaitingId).ok_or(DecodeError::WaitingId)
}

pub(super) fn to_wire(change: &WaitingChange) -> Edit {
    Edit::ChangeHeld(proto::ChangeHeld {
        id: change.id.0.to_vec(),
        holder: change.holder.0.to_vec(),
        albums: change.albums.clone(),
        unhides: change.unhides,
        adopted: change.is_adopted,
        edit: change.edit.to_vec(),
    })
}

pub(super) fn from_wire(change: proto::ChangeHeld) -> Result<LibraryEdit, DecodeError> {
    Ok(LibraryEdit::Waiting(Box::new(WaitingChange {
        id: waiting_id(&change.id)?,
        holder: device_id(&change.holder)?,
        albums: change.albums,
        unhides: change.unhides,
        is_adopted: change.adopted,
        edit: change.edit.into(),
    })))
}

pub(super) fn answered_to_wire(ids: &[WaitingId]) -> Edit {
    let ids = ids.iter().map(|id| id.0.to_vec()).collect();
    Edit::HeldChangesAnswered(proto::HeldChangesAnswered { ids })
}

pub(super) fn answered_from_wire(
    answered: &proto::HeldChangesAnswered,
) -> Result<LibraryEdit, DecodeError> {
    let ids = answered.ids.iter().map(|id| waiting_id(id));
    ids.collect::<Result<_, _>>().map(LibraryEdit::Answered)
}

pub(super) fn report_to_wire(report: &Report) -> Edit {
    Edit::DeviceReported(proto::DeviceReported {
        device: report.device.0.to_vec(),
        stolen: report.is_stolen,
        height: report.height,
        key: report.key.map(Vec::from).unwrap_or_default(),
    })
}

pub(super) fn report_from_wire(report: &proto::DeviceReported) -> Result<LibraryEdit, DecodeError> {
    Ok(LibraryEdit::Reported(Report {
        device: device_id(&report.device)?,
        is_stolen: report.stolen,
        height: report.height,
        key: array(&report.key),
    }))
}
