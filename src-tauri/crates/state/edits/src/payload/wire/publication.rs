//! Converts the edits of the lists that links show.

use kinfolio_metadata::Position;

use super::change::{adjustments_from_wire, adjustments_to_wire};
use super::proto::library_edit::Edit;
use super::taken::{time_from_wire, time_to_wire};
use super::{DecodeError, LibraryEdit, array, ids_from_wire, ids_to_wire, photo_id, proto};
use crate::publication::{LinkId, Publication, PublishedPhoto};
use crate::waiting::WaitingId;

pub(super) fn to_wire(edit: &Publication) -> Edit {
    let left_out = edit
        .left_out
        .iter()
        .map(|(file, change)| proto::ChangeLeftOut {
            file: file.map(|file| file.0.to_vec()),
            change: change.0.to_vec(),
        });
    Edit::LinkPublished(proto::LinkPublished {
        link: edit.link.0.to_vec(),
        title: edit.title.clone(),
        photos: edit.photos.iter().map(photo_to_wire).collect(),
        withdrawn: ids_to_wire(&edit.withdrawn),
        left_out: left_out.collect(),
        migrated: edit.is_migrated,
    })
}

fn photo_to_wire(photo: &PublishedPhoto) -> proto::PublishedPhoto {
    let adjustments = Some(photo.adjustments).filter(|all| !all.is_none());
    proto::PublishedPhoto {
        file: photo.file.0.to_vec(),
        adjustments: adjustments.map(adjustments_to_wire),
        caption: photo.caption.clone(),
        taken_at: Some(time_to_wire(photo.taken_at)),
        position: photo
            .position
            .map(|Position { lat, lon }| proto::Position { lat, lon }),
        added: photo.is_added,
        original: photo.has_original,
    }
}

pub(super) fn from_wire(edit: proto::LinkPublished) -> Result<LibraryEdit, DecodeError> {
    let left_out = edit.left_out.iter().map(|one| {
        let change = WaitingId(array(&one.change).ok_or(DecodeError::WaitingId)?);
        Ok((one.file.as_deref().map(photo_id).transpose()?, change))
    });
    Ok(LibraryEdit::Publication(Box::new(Publication {
        link: LinkId(array(&edit.link).ok_or(DecodeError::CloudLinkId)?),
        withdrawn: ids_from_wire(&edit.withdrawn)?,
        left_out: left_out.collect::<Result<_, DecodeError>>()?,
        photos: edit
            .photos
            .into_iter()
            .map(photo_from_wire)
            .collect::<Result<_, _>>()?,
        title: edit.title,
        is_migrated: edit.migrated,
    })))
}

fn photo_from_wire(photo: proto::PublishedPhoto) -> Result<PublishedPhoto, DecodeError> {
    let adjustments = photo
        .adjustments
        .as_ref()
        .map(adjustments_from_wire)
        .transpose()?;
    Ok(PublishedPhoto {
        file: photo_id(&photo.file)?,
        adjustments: adjustments
            .unwrap_or_default()
            .checked()
            .map_err(crate::ChangeError::from)?,
        caption: photo.caption,
        taken_at: time_from_wire(photo.taken_at.unwrap_or_default()),
        position: photo.position.and_then(|at| Position::new(at.lat, at.lon)),
        has_original: photo.original,
        is_added: photo.added,
    })
}
