//! Converts the contents of files, and what happens to files outside Kinfolio. Invalid values are left out.

use kinfolio_metadata::{
    Contents, FileValues, Framing, Picture, PictureEdit, PictureHash, Position,
};

use super::proto::version_step::Step;
use super::taken::{time_from_wire, time_to_wire};
use super::{DecodeError, array, ids_from_wire, ids_to_wire, photo_id, position_to_wire, proto};
use crate::payload::version::{self, FileChange, FileMove, VersionStep};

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
        edit: change.edit.map(edit_to_wire),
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
        edit: change.edit.as_ref().map(edit_from_wire),
    })
}

fn edit_to_wire(edit: PictureEdit) -> proto::PictureEdit {
    let edges = edit
        .framing
        .map(|framing| [framing.across, framing.down].concat());
    proto::PictureEdit {
        edges: edges.unwrap_or_default(),
        swapped: edit.framing.is_some_and(|framing| framing.is_swapped),
        same_tones: edit.has_same_tones,
    }
}

fn edit_from_wire(edit: &proto::PictureEdit) -> PictureEdit {
    let edges = <[i32; 4]>::try_from(&edit.edges[..]).ok();
    PictureEdit {
        framing: edges.map(|[left, right, top, bottom]| Framing {
            is_swapped: edit.swapped,
            across: [left, right],
            down: [top, bottom],
        }),
        has_same_tones: edit.same_tones,
    }
}

pub(super) fn step_to_wire(step: VersionStep) -> proto::VersionStep {
    let (other, step) = match step {
        VersionStep::Show { instead_of } => (instead_of, Step::Show(proto::Empty {})),
        VersionStep::Separate { from, was_shown } => (from, Step::Separate(was_shown)),
        VersionStep::Join { earlier, edit } => (earlier, Step::Join(edit_to_wire(edit))),
    };
    proto::VersionStep {
        other: other.0.to_vec(),
        step: Some(step),
    }
}

pub(super) fn step_from_wire(step: proto::VersionStep) -> Result<VersionStep, DecodeError> {
    let other = photo_id(&step.other)?;
    Ok(match step.step.ok_or(DecodeError::Newer)? {
        Step::Show(_) => VersionStep::Show { instead_of: other },
        Step::Separate(was_shown) => VersionStep::Separate {
            from: other,
            was_shown,
        },
        Step::Join(edit) => VersionStep::Join {
            earlier: other,
            edit: edit_from_wire(&edit),
        },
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
