//! Converts the records of folders in place.

use kinfolio_chain::DeviceId;
use kinfolio_common::limits::CHANGE_LABELS_MAX;

use super::proto::library_edit::Edit;
use super::{DecodeError, LibraryEdit, array, proto};
use crate::folder_in_place::{FolderId, FolderRecord, FolderState, Following};
use crate::label::LabelKind;

/// Longer names and paths are cut. They are only shown, or tried as the first place to look.
const TEXT_CHARS_MAX: usize = 1_000;

pub(super) fn to_wire(record: &FolderRecord, taken_from: Option<DeviceId>) -> Edit {
    let following = record.following.clone();
    let state = match record.state {
        FolderState::Here => proto::FolderState::Here,
        FolderState::Away => proto::FolderState::Away,
        FolderState::Missing => proto::FolderState::Missing,
        FolderState::GivenUp => proto::FolderState::GivenUp,
    };
    Edit::FolderInPlace(proto::FolderInPlace {
        id: record.id.0.to_vec(),
        name: record.name.clone(),
        path: record.path.clone(),
        disk: record.disk.clone(),
        on_disk: record.on_disk.clone(),
        following: following.map(|Following { tags, albums }| proto::Following { tags, albums }),
        state: state.into(),
        overdue: record.is_overdue,
        seen_ms: record.seen_ms,
        files: record.files,
        has_successor: record.has_successor,
        directories: record.directories.iter().copied().collect(),
        taken_from: taken_from
            .map(|device| device.0.to_vec())
            .unwrap_or_default(),
    })
}

pub(super) fn from_wire(folder: proto::FolderInPlace) -> Result<LibraryEdit, DecodeError> {
    let state = match folder.state.try_into().map_err(|_| DecodeError::Newer)? {
        proto::FolderState::Here => FolderState::Here,
        proto::FolderState::Away => FolderState::Away,
        proto::FolderState::Missing => FolderState::Missing,
        proto::FolderState::GivenUp => FolderState::GivenUp,
    };
    let cut = |text: &str| String::from_iter(text.chars().take(TEXT_CHARS_MAX));
    let valid = |list: LabelKind, texts: &[String]| {
        let labels = texts.iter().filter_map(|text| list.label(text).ok());
        labels.take(CHANGE_LABELS_MAX).collect()
    };
    let record = FolderRecord {
        id: FolderId(array(&folder.id).ok_or(DecodeError::FolderId)?),
        name: cut(&folder.name),
        path: cut(&folder.path),
        disk: folder.disk.as_deref().map(cut),
        on_disk: cut(&folder.on_disk),
        following: folder.following.map(|following| Following {
            tags: valid(LabelKind::Tags, &following.tags),
            albums: valid(LabelKind::Albums, &following.albums),
        }),
        state,
        is_overdue: folder.overdue,
        seen_ms: folder.seen_ms,
        files: folder.files,
        has_successor: folder.has_successor,
        directories: folder
            .directories
            .into_iter()
            .take(FolderRecord::DIRECTORIES_MAX)
            .collect(),
    };
    Ok(LibraryEdit::FolderInPlace {
        record: Box::new(record),
        taken_from: array(&folder.taken_from).map(DeviceId),
    })
}
