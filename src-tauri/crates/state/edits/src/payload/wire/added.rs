//! Converts the record of an added photo. Lenient, so that an invalid value never costs an original.

use kinfolio_messages::Message as LocalizedMessage;
use kinfolio_metadata::{Drawing, Exposure, Kind, Metadata, Position, Taken};

use super::taken::{source_from_wire, source_to_wire, time_from_wire, time_to_wire};
use super::{DecodeError, array, photo_id, position_to_wire, proto, version, video};
use crate::field;
use crate::ids::{FileHash, ImportId};
use crate::label::LabelKind;
use crate::payload::{CAPTION_CHARS_MAX, LibraryEdit, PhotoAdded, RATING_MAX};

pub(super) fn added_to_wire(added: &PhotoAdded) -> proto::PhotoAdded {
    let metadata = &added.metadata;
    proto::PhotoAdded {
        id: added.id.0.to_vec(),
        import: added.import.0.to_vec(),
        sender: added.sender.map(|id| id.0.to_vec()).unwrap_or_default(),
        uploader: added.uploader.map(|id| id.0.to_vec()).unwrap_or_default(),
        name: added.name.clone(),
        folder: added.folder.clone(),
        size: added.size,
        mime: metadata.mime.clone(),
        kind: kind_to_wire(metadata.kind).into(),
        width: metadata.width,
        height: metadata.height,
        taken: Some(time_to_wire(metadata.taken.at)),
        taken_source: source_to_wire(metadata.taken.source).into(),
        camera_make: metadata.camera_make.clone(),
        camera_model: metadata.camera_model.clone(),
        lens: metadata.lens.clone(),
        exposure: Some(proto::Exposure {
            iso: metadata.exposure.iso,
            f_number: metadata.exposure.f_number,
            exposure_time_s: metadata.exposure.exposure_time_s,
            focal_length_mm: metadata.exposure.focal_length_mm,
            flash: metadata.exposure.flash,
        }),
        position: metadata.position.map(position_to_wire),
        altitude_m: metadata.altitude_m,
        orientation: metadata.orientation.into(),
        exif: metadata
            .exif
            .iter()
            .map(|(name, value)| proto::ExifField {
                name: name.clone(),
                value: value.clone(),
            })
            .collect(),
        thumbhash: metadata.thumbhash.clone(),
        tags: added.tags.clone(),
        albums: added.albums.clone(),
        people: added.people.clone(),
        caption: added.caption.clone(),
        rating: added.rating.into(),
        favorite: added.favorite,
        hidden: added.hidden,
        archived: added.archived,
        likeness: metadata.likeness,
        undrawn: metadata.is_undrawn,
        duration_ms: metadata.duration_ms,
        title: metadata.title.clone(),
        typed_place: metadata.typed_place.clone(),
        grouping: super::grouping::to_wire(&metadata.grouping),
        content_id: metadata.content_id.clone(),
        motion: metadata.motion.map(video::to_wire),
        fields: added.fields.iter().map(field_to_wire).collect(),
        sidecar: added.sidecar.clone(),
        warnings: metadata.warnings.iter().map(message_to_wire).collect(),
        revision: metadata.revision,
        contents: metadata.contents.as_ref().map(version::contents_to_wire),
        change: added.change.as_deref().map(version::change_to_wire),
    }
}

pub(super) fn added_from_wire(added: proto::PhotoAdded) -> Result<PhotoAdded, DecodeError> {
    let exposure = added.exposure.unwrap_or_default();
    let metadata = Metadata {
        kind: kind_from_wire(added.kind()),
        taken: Taken {
            at: time_from_wire(added.taken.unwrap_or_default()),
            source: source_from_wire(added.taken_source()),
        },
        mime: added.mime,
        width: added.width,
        height: added.height,
        camera_make: added.camera_make,
        camera_model: added.camera_model,
        lens: added.lens,
        exposure: Exposure {
            iso: exposure.iso,
            f_number: exposure.f_number.filter(|value| value.is_finite()),
            exposure_time_s: exposure.exposure_time_s.filter(|value| value.is_finite()),
            focal_length_mm: exposure.focal_length_mm.filter(|value| value.is_finite()),
            flash: exposure.flash,
        },
        position: added
            .position
            .and_then(|position| Position::new(position.lat, position.lon)),
        altitude_m: added.altitude_m.filter(|value| value.is_finite()),
        orientation: u8::try_from(added.orientation).unwrap_or(0),
        exif: added
            .exif
            .into_iter()
            .map(|field| (field.name, field.value))
            .collect(),
        thumbhash: added.thumbhash,
        likeness: added.likeness,
        is_undrawn: added.undrawn,
        duration_ms: added.duration_ms,
        title: added.title.chars().take(CAPTION_CHARS_MAX).collect(),
        typed_place: added.typed_place,
        grouping: added
            .grouping
            .map(super::grouping::from_wire)
            .unwrap_or_default(),
        content_id: added.content_id,
        motion: video::from_wire(added.motion, added.size),
        warnings: added.warnings.into_iter().map(message_from_wire).collect(),
        revision: added.revision,
        contents: added.contents.map(version::contents_from_wire),
    };
    let id = photo_id(&added.id)?;
    let change = added
        .change
        .and_then(|change| version::change_from_wire(change).ok())
        .filter(|change| change.file == id && change.earlier != id);
    Ok(PhotoAdded {
        id,
        import: ImportId(added.import.as_slice().try_into().unwrap_or_default()),
        sender: array(&added.sender).map(crate::SenderId),
        uploader: array(&added.uploader).map(crate::SenderId),
        name: added.name,
        folder: added.folder,
        size: added.size,
        metadata,
        tags: fit(LabelKind::Tags, &added.tags),
        albums: fit(LabelKind::Albums, &added.albums),
        people: fit(LabelKind::People, &added.people),
        caption: added.caption.chars().take(CAPTION_CHARS_MAX).collect(),
        rating: u8::try_from(added.rating).unwrap_or(0).min(RATING_MAX),
        favorite: added.favorite,
        hidden: added.hidden,
        archived: added.archived,
        fields: added
            .fields
            .into_iter()
            .filter_map(field_that_fits)
            .collect(),
        sidecar: added.sidecar,
        change: change.map(Box::new),
    })
}

pub(super) fn drawn_to_wire(id: &FileHash, drawing: &Drawing) -> proto::PhotoDrawn {
    proto::PhotoDrawn {
        id: id.0.to_vec(),
        width: drawing.width,
        height: drawing.height,
        thumbhash: drawing.thumbhash.clone(),
        likeness: drawing.likeness,
        warning: drawing.warning.as_ref().map(message_to_wire),
    }
}

pub(super) fn drawn_from_wire(drawn: proto::PhotoDrawn) -> Result<LibraryEdit, DecodeError> {
    let drawing = Drawing {
        width: drawn.width,
        height: drawn.height,
        thumbhash: drawn.thumbhash,
        likeness: drawn.likeness,
        warning: drawn.warning.map(message_from_wire),
    };
    Ok(LibraryEdit::Drawn(photo_id(&drawn.id)?, drawing))
}

fn message_to_wire(message: &LocalizedMessage) -> proto::Said {
    let value = |(name, value): (&str, &str)| proto::SaidValue {
        name: name.to_owned(),
        value: value.to_owned(),
    };
    proto::Said {
        sentence: message.sentence().to_owned(),
        values: message.values().map(value).collect(),
    }
}

fn message_from_wire(message: proto::Said) -> LocalizedMessage {
    let values = message.values.into_iter();
    LocalizedMessage::quoted(
        message.sentence,
        values.map(|value| (value.name, value.value)),
    )
}

fn field_to_wire((name, value): (&String, &String)) -> proto::FieldValue {
    proto::FieldValue {
        name: name.clone(),
        value: Some(value.clone()),
    }
}

fn field_that_fits(field: proto::FieldValue) -> Option<(String, String)> {
    let value = field::value(&field.value?).ok()?;
    Some((field::name(&field.name).ok()?, value))
}

/// Keeps only valid labels.
fn fit(list: LabelKind, texts: &[String]) -> Vec<String> {
    let texts = texts.iter();
    texts.filter_map(|text| list.label(text).ok()).collect()
}

fn kind_to_wire(kind: Kind) -> proto::Kind {
    match kind {
        Kind::Photo => proto::Kind::Photo,
        Kind::Raw => proto::Kind::Raw,
        Kind::Video => proto::Kind::Video,
        Kind::File => proto::Kind::File,
    }
}

fn kind_from_wire(kind: proto::Kind) -> Kind {
    match kind {
        proto::Kind::Photo => Kind::Photo,
        proto::Kind::Raw => Kind::Raw,
        proto::Kind::Video => Kind::Video,
        proto::Kind::File => Kind::File,
    }
}
