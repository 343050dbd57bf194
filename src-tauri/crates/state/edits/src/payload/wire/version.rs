//! Converts the contents of files, and what happens to files outside Kinfolio. Invalid values are left out.

use kinfolio_metadata::{Contents, FileValues, Picture, PictureHash, Position};

use super::taken::{time_from_wire, time_to_wire};
use super::{DecodeError, array, ids_from_wire, ids_to_wire, photo_id, position_to_wire, proto};
use crate::payload::version::{self, FileChange, FileMove};

pub(super) fn contents_to_wire(contents: &Contents) -> proto::Contents {
    let picture = contents.picture.as_ref().map(|picture| proto::Picture {
        hash: picture.hash.0.to_vec(),
        extras: picture.extras.clone(),
        profile: picture.profile,
        orientation: picture.orientation.into(),
    });
    proto::Contents {
        picture,
        values: Some(values_to_wire(&contents.values)),
    }
}

pub(super) fn contents_from_wire(contents: proto::Contents) -> Contents {
    let picture = contents.picture.and_then(|picture| {
        Some(Picture {
            hash: PictureHash(array(&picture.hash)?),
            extras: picture.extras,
            profile: picture.profile,
            orientation: u8::try_from(picture.orientation).ok()?.clamp(1, 8),
        })
    });
    Contents {
        picture,
        values: values_from_wire(contents.values),
    }
}

pub(super) fn change_to_wire(change: &FileChange) -> proto::FileChanged {
    proto::FileChanged {
        earlier: change.earlier.0.to_vec(),
        file: change.file.0.to_vec(),
        before: Some(values_to_wire(&change.before)),
        after: Some(values_to_wire(&change.after)),
        sidecar: change.sidecar.clone(),
        withheld: change.is_withheld,
    }
}

pub(super) fn change_from_wire(change: proto::FileChanged) -> Result<FileChange, DecodeError> {
    Ok(FileChange {
        earlier: photo_id(&change.earlier)?,
        file: photo_id(&change.file)?,
        before: values_from_wire(change.before),
        after: values_from_wire(change.after),
        sidecar: change.sidecar,
        is_withheld: change.withheld,
    })
}

pub(super) fn move_to_wire(moved: &FileMove) -> proto::FilesMoved {
    proto::FilesMoved {
        photos: ids_to_wire(&moved.photos),
        from: moved.from.clone(),
        to: moved.to.clone(),
        name: moved.name.clone(),
    }
}

pub(super) fn move_from_wire(moved: proto::FilesMoved) -> Result<FileMove, DecodeError> {
    Ok(FileMove {
        photos: ids_from_wire(&moved.photos)?,
        from: moved.from,
        to: moved.to,
        name: moved.name.filter(|name| !name.is_empty()),
    })
}

fn values_to_wire(values: &FileValues) -> proto::FileValues {
    proto::FileValues {
        tags: values.tags.clone(),
        people: values.people.clone(),
        caption: values.caption.clone(),
        title: values.title.clone(),
        rating: values.rating.into(),
        favorite: values.favorite,
        taken: values.taken.map(time_to_wire),
        position: values.position.map(position_to_wire),
        has_sidecar: values.has_sidecar,
    }
}

fn values_from_wire(values: Option<proto::FileValues>) -> FileValues {
    let values = values.unwrap_or_default();
    version::checked(FileValues {
        tags: values.tags,
        people: values.people,
        caption: values.caption,
        title: values.title,
        rating: u8::try_from(values.rating).unwrap_or(0),
        favorite: values.favorite,
        taken: values.taken.map(time_from_wire),
        position: values
            .position
            .and_then(|position| Position::new(position.lat, position.lon)),
        has_sidecar: values.has_sidecar,
    })
}
