//! Converts between domain types and `kinfolio.v1` messages. No other module sees both.
//!
//! Added photos are parsed leniently, so that an invalid value never costs an original. Changes are parsed strictly,
//! because a partly applied change is worse than none.

mod album;
mod change;
mod place;
mod reread;
mod settings;
mod taken;
mod upload_notes;
mod video;

use bytes::{BufMut, Bytes, BytesMut};
use kinfolio_chain::DeviceId;
use kinfolio_messages::Message as LocalizedMessage;
use kinfolio_metadata::{Exposure, Kind, Metadata, Position, Taken};
use prost::Message;
use taken::{source_from_wire, source_to_wire, time_from_wire, time_to_wire};

use super::{
    ActionName, CAPTION_CHARS_MAX, ChangeError, DecodedEdit, EditContext, LibraryEdit, PhotoAdded,
    RATING_MAX,
};
use crate::field;
use crate::label::LabelKind;
use crate::level::FeatureLevel;
use crate::photo_id::{ActionId, ImportId, PhotoId};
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
    PhotoId(usize),
    /// An undo does not specify an action.
    #[error(
        "the undo does not specify an action: 16 bytes for the device and 8 for its action are expected"
    )]
    ActionName,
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
        } => proto::library_edit::Edit::PhotosReread(reread::to_wire(
            *revision,
            photos,
            metadata.as_deref(),
        )),
        LibraryEdit::LabelMade { list, label } => {
            proto::library_edit::Edit::LabelMade(change::made_to_wire(*list, label))
        }
        LibraryEdit::LabelMoved(moved) => {
            proto::library_edit::Edit::LabelMoved(change::moved_to_wire(moved))
        }
        LibraryEdit::Stored {
            bucket,
            originals,
            generation,
            verified_ms,
        } => proto::library_edit::Edit::OriginalsStored(proto::OriginalsStored {
            bucket: bucket.clone(),
            originals: ids_to_wire(originals),
            verified_ms: *verified_ms,
            life: *generation,
        }),
        LibraryEdit::Deleted {
            bucket,
            originals,
            generation,
            seen,
        } => proto::library_edit::Edit::OriginalsDeleted(proto::OriginalsDeleted {
            bucket: bucket.clone(),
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
        LibraryEdit::Lost { originals, bucket } => {
            proto::library_edit::Edit::OriginalsLost(proto::OriginalsLost {
                originals: ids_to_wire(originals),
                bucket: bucket.clone(),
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
        LibraryEdit::BackupFound(folder) => {
            proto::library_edit::Edit::BackupFound(proto::BackupFound {
                address: folder.address.clone(),
                on_own_disk: folder.is_on_own_disk,
            })
        }
        LibraryEdit::Supports(level) => {
            proto::library_edit::Edit::FeaturesSupported(proto::FeaturesSupported {
                level: level.0,
            })
        }
    };
    let message = proto::LibraryEdit {
        edit: Some(edit),
        action: context
            .action
            .map(|action| action.0.to_vec())
            .unwrap_or_default(),
        written_ms: context.written_ms,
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
    if says_more && !is_photo {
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
        proto::library_edit::Edit::FeaturesSupported(supported) => {
            LibraryEdit::Supports(FeatureLevel(supported.level))
        }
        proto::library_edit::Edit::BackupFound(found) => {
            LibraryEdit::BackupFound(super::BackupFolder {
                address: found.address,
                is_on_own_disk: found.on_own_disk,
            })
        }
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
            bucket: lost.bucket,
        },
        proto::library_edit::Edit::PhotosPurged(purged) => LibraryEdit::Purged {
            photos: ids_from_wire(&purged.photos)?,
        },
        proto::library_edit::Edit::PhotosDelivered(delivered) => LibraryEdit::Delivered {
            photos: ids_from_wire(&delivered.photos)?,
        },
        proto::library_edit::Edit::SettingsChanged(change) => {
            LibraryEdit::Settings(settings::from_wire(change)?)
        }
        proto::library_edit::Edit::OriginalsDeleted(deleted) => LibraryEdit::Deleted {
            originals: ids_from_wire(&deleted.originals)?,
            bucket: deleted.bucket,
            generation: deleted.life,
            seen: deleted.seen,
        },
        proto::library_edit::Edit::OriginalsStored(stored) => LibraryEdit::Stored {
            originals: ids_from_wire(&stored.originals)?,
            generation: stored.life,
            bucket: stored.bucket,
            verified_ms: stored.verified_ms,
        },
    };
    // Without a valid action, the edit still takes effect but cannot be undone.
    let context = EditContext {
        action: array(&message.action).map(ActionId),
        written_ms: message.written_ms,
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

fn photo_id(bytes: &[u8]) -> Result<PhotoId, DecodeError> {
    let id = bytes
        .try_into()
        .map_err(|_| DecodeError::PhotoId(bytes.len()))?;
    Ok(PhotoId(id))
}

fn ids_to_wire(ids: &[PhotoId]) -> Vec<Vec<u8>> {
    ids.iter().map(|id| id.0.to_vec()).collect()
}

fn ids_from_wire(ids: &[Vec<u8>]) -> Result<Vec<PhotoId>, DecodeError> {
    ids.iter().map(|id| photo_id(id)).collect()
}

fn device_id(bytes: &[u8]) -> Result<DeviceId, DecodeError> {
    let id = array(bytes).ok_or(DecodeError::DeviceId(bytes.len()))?;
    Ok(DeviceId(id))
}

fn added_to_wire(added: &PhotoAdded) -> proto::PhotoAdded {
    let metadata = &added.metadata;
    proto::PhotoAdded {
        id: added.id.0.to_vec(),
        import: added.import.0.to_vec(),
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
        duration_ms: metadata.duration_ms,
        content_id: metadata.content_id.clone(),
        motion: metadata.motion.map(video::to_wire),
        fields: added.fields.iter().map(field_to_wire).collect(),
        sidecar: added.sidecar.clone(),
        warnings: metadata.warnings.iter().map(message_to_wire).collect(),
        revision: metadata.revision,
    }
}

fn added_from_wire(added: proto::PhotoAdded) -> Result<PhotoAdded, DecodeError> {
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
        duration_ms: added.duration_ms,
        content_id: added.content_id,
        motion: video::from_wire(added.motion, added.size),
        warnings: added.warnings.into_iter().map(message_from_wire).collect(),
        revision: added.revision,
    };
    Ok(PhotoAdded {
        id: photo_id(&added.id)?,
        import: ImportId(added.import.as_slice().try_into().unwrap_or_default()),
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
    })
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

fn position_to_wire(position: Position) -> proto::Position {
    proto::Position {
        lat: position.lat,
        lon: position.lon,
    }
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
