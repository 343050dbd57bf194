//! Converts changes of photos and their labels. Strict, because a partly applied change is worse than none.

use super::proto::face_mark::Verdict as WireVerdict;
use super::{DecodeError, guess, position_to_wire, proto, time_from_wire, time_to_wire, version};
use crate::guess::Answer;
use crate::label::{LabelKind, LabelRename};
use crate::payload::{ChangeError, LibraryEdit, PhotoChange, RATING_MAX};
use kinfolio_metadata::{
    Adjustments, AdjustmentsError, AreaError, Colours, Crop, FaceMark, Position, Tone, Verdict,
};

pub(super) fn to_wire(change: &PhotoChange) -> proto::Change {
    let fields = change.fields.iter().map(|(name, value)| proto::FieldValue {
        name: name.clone(),
        value: value.clone(),
    });
    proto::Change {
        add_tags: change.add_tags.clone(),
        remove_tags: change.remove_tags.clone(),
        caption: change.caption.clone(),
        title: change.title.clone(),
        rating: change.rating.map(u32::from),
        favorite: change.favorite,
        hidden: change.hidden,
        archived: change.archived,
        taken_at: change.taken_at.map(time_to_wire),
        position: change.position.map(|position| match position {
            Some(position) => proto::change::Position::PositionSet(position_to_wire(position)),
            None => proto::change::Position::PositionClear(proto::Empty {}),
        }),
        trash: change.trash,
        add_albums: change.add_albums.clone(),
        remove_albums: change.remove_albums.clone(),
        add_people: change.add_people.clone(),
        remove_people: change.remove_people.clone(),
        fields: fields.collect(),
        sidecar: change.sidecar.clone(),
        replaced_by: change.replaced_by.map(|id| id.0.to_vec()),
        guessed_time: change.guessed_time.map(guess::time_to_wire),
        guessed_position: change.guessed_position.map(guess::place_to_wire),
        answer: change
            .answer
            .map(|Answer { topic, accepted }| proto::Answer { topic, accepted }),
        separate: change.separate,
        version: change.version.map(version::step_to_wire),
        adjustments: change.adjustments.map(adjustments_to_wire),
        faces: change.faces.iter().map(mark_to_wire).collect(),
    }
}

fn mark_to_wire(mark: &FaceMark) -> proto::FaceMark {
    let [left, top, right, bottom] = <[u16; 4]>::from(mark.area).map(u32::from);
    let verdict = Some(match mark.verdict.clone() {
        Verdict::Is(name) => WireVerdict::Is(name),
        Verdict::IsNot(name) => WireVerdict::IsNot(name),
        Verdict::Group(number) => WireVerdict::Group(number),
        Verdict::Hidden(is_hidden) => WireVerdict::Hidden(is_hidden),
        Verdict::Cover => WireVerdict::Cover(proto::Empty {}),
    });
    proto::FaceMark {
        left,
        top,
        right,
        bottom,
        verdict,
    }
}

fn mark_from_wire(mark: proto::FaceMark) -> Result<FaceMark, DecodeError> {
    let edges = [mark.left, mark.top, mark.right, mark.bottom]
        .map(|edge| edge.try_into().unwrap_or(u16::MAX));
    Ok(FaceMark {
        area: edges
            .try_into()
            .map_err(|error: AreaError| ChangeError::from(error))?,
        verdict: match mark.verdict.ok_or(DecodeError::Newer)? {
            WireVerdict::Is(name) => Verdict::Is(name),
            WireVerdict::IsNot(name) => Verdict::IsNot(name),
            WireVerdict::Group(number) => Verdict::Group(number),
            WireVerdict::Hidden(is_hidden) => Verdict::Hidden(is_hidden),
            WireVerdict::Cover(_) => Verdict::Cover,
        },
    })
}

pub(super) fn adjustments_to_wire(
    Adjustments {
        turns,
        tilt,
        crop,
        tone,
        colours,
    }: Adjustments,
) -> proto::Adjustments {
    let channels = colours.channels.iter().flatten().map(|tone| proto::Tone {
        black: tone.black.into(),
        white: tone.white.into(),
        gamma: tone.gamma.into(),
    });
    proto::Adjustments {
        turns: turns.into(),
        tilt: tilt.into(),
        left: crop.left.into(),
        top: crop.top.into(),
        right: crop.right.into(),
        bottom: crop.bottom.into(),
        brightness: colours.brightness.into(),
        contrast: colours.contrast.into(),
        warmth: colours.warmth.into(),
        channels: channels.collect(),
        black: tone.black.into(),
        white: tone.white.into(),
        gamma: tone.gamma.into(),
    }
}

pub(super) fn adjustments_from_wire(wire: &proto::Adjustments) -> Result<Adjustments, ChangeError> {
    let edge = |edge: u32| edge.try_into().map_err(|_| AdjustmentsError::Crop);
    let level = |level: u32| level.try_into().map_err(|_| AdjustmentsError::Tone);
    let amount = |amount: i32| amount.try_into().map_err(|_| AdjustmentsError::Amount);
    let tone = |tone: proto::Tone| {
        Ok::<_, AdjustmentsError>(Tone {
            black: level(tone.black)?,
            white: level(tone.white)?,
            gamma: tone.gamma.try_into().map_err(|_| AdjustmentsError::Tone)?,
        })
    };
    Ok(Adjustments {
        turns: wire.turns.try_into().map_err(|_| AdjustmentsError::Turns)?,
        tilt: wire.tilt.try_into().map_err(|_| AdjustmentsError::Tilt)?,
        crop: Crop {
            left: edge(wire.left)?,
            top: edge(wire.top)?,
            right: edge(wire.right)?,
            bottom: edge(wire.bottom)?,
        },
        tone: tone(proto::Tone {
            black: wire.black,
            white: wire.white,
            gamma: wire.gamma,
        })?,
        colours: Colours {
            brightness: amount(wire.brightness)?,
            contrast: amount(wire.contrast)?,
            warmth: amount(wire.warmth)?,
            channels: match wire.channels[..] {
                [] => None,
                [red, green, blue] => Some([tone(red)?, tone(green)?, tone(blue)?]),
                _ => return Err(AdjustmentsError::Tone.into()),
            },
        },
    })
}

pub(super) fn from_wire(change: proto::Change) -> Result<PhotoChange, DecodeError> {
    let rating = match change.rating {
        None => None,
        Some(rating) => match u8::try_from(rating) {
            Ok(rating) if rating <= RATING_MAX => Some(rating),
            _ => return Err(ChangeError::Rating(rating.into()).into()),
        },
    };
    let position = match change.position {
        None => None,
        Some(proto::change::Position::PositionClear(_)) => Some(None),
        Some(proto::change::Position::PositionSet(position)) => {
            let proto::Position { lat, lon } = position;
            let position = Position::new(lat, lon).ok_or(ChangeError::Position { lat, lon })?;
            Some(Some(position))
        }
    };
    let fields = change.fields.into_iter();
    let change = PhotoChange {
        add_tags: change.add_tags,
        remove_tags: change.remove_tags,
        caption: change.caption,
        title: change.title,
        rating,
        favorite: change.favorite,
        hidden: change.hidden,
        archived: change.archived,
        taken_at: change.taken_at.map(time_from_wire),
        position,
        trash: change.trash,
        add_albums: change.add_albums,
        remove_albums: change.remove_albums,
        add_people: change.add_people,
        remove_people: change.remove_people,
        fields: fields.map(|one| (one.name, one.value)).collect(),
        sidecar: change.sidecar,
        replaced_by: change
            .replaced_by
            .as_deref()
            .map(super::photo_id)
            .transpose()?,
        guessed_time: change.guessed_time.map(guess::time_from_wire).transpose()?,
        guessed_position: change
            .guessed_position
            .map(guess::place_from_wire)
            .transpose()?,
        answer: change
            .answer
            .map(|proto::Answer { topic, accepted }| Answer { topic, accepted }),
        separate: change.separate,
        version: change.version.map(version::step_from_wire).transpose()?,
        adjustments: change
            .adjustments
            .as_ref()
            .map(adjustments_from_wire)
            .transpose()?,
        faces: change
            .faces
            .into_iter()
            .map(mark_from_wire)
            .collect::<Result<_, _>>()?,
    };
    Ok(change.checked_as_stored()?)
}

pub(super) fn made_to_wire(list: LabelKind, label: &str) -> proto::LabelMade {
    proto::LabelMade {
        list: list_to_wire(list).into(),
        label: label.to_owned(),
    }
}

pub(super) fn made_from_wire(made: &proto::LabelMade) -> Result<LibraryEdit, DecodeError> {
    let list = list_from_wire(made.list)?;
    let label = list.label(&made.label).map_err(ChangeError::from)?;
    Ok(LibraryEdit::LabelMade { list, label })
}

pub(super) fn moved_to_wire(moved: &LabelRename) -> proto::LabelMoved {
    proto::LabelMoved {
        list: list_to_wire(moved.list).into(),
        from: moved.from.clone(),
        to: moved.to.clone(),
    }
}

pub(super) fn moved_from_wire(moved: &proto::LabelMoved) -> Result<LibraryEdit, DecodeError> {
    let list = list_from_wire(moved.list)?;
    let label = |text: &String| list.label(text).map_err(ChangeError::from);
    Ok(LibraryEdit::LabelMoved(LabelRename {
        list,
        from: label(&moved.from)?,
        to: moved.to.as_ref().map(label).transpose()?,
    }))
}

fn list_to_wire(list: LabelKind) -> proto::List {
    match list {
        LabelKind::Tags => proto::List::Tags,
        LabelKind::Albums => proto::List::Albums,
        LabelKind::People => proto::List::People,
    }
}

fn list_from_wire(list: i32) -> Result<LabelKind, DecodeError> {
    match proto::List::try_from(list) {
        Ok(proto::List::Tags) => Ok(LabelKind::Tags),
        Ok(proto::List::Albums) => Ok(LabelKind::Albums),
        Ok(proto::List::People) => Ok(LabelKind::People),
        Err(_) => Err(DecodeError::Newer),
    }
}
