//! Converts what a later version read from the files of existing photos.

use std::collections::BTreeMap;

use super::{
    DecodeError, added_from_wire, added_to_wire, change, ids_from_wire, ids_to_wire, proto,
};
use crate::ids::{FileHash, ImportId};
use crate::payload::{LibraryEdit, PhotoAdded, PhotoChange};
use kinfolio_metadata::Metadata;

pub(super) fn to_wire(
    revision: u32,
    photos: &[FileHash],
    metadata: Option<&Metadata>,
    details: Option<&PhotoChange>,
) -> proto::PhotosReread {
    let read = metadata.map(|metadata| {
        let whole = added_to_wire(&PhotoAdded {
            id: FileHash([0; 32]),
            import: ImportId([0; 8]),
            uploader: None,
            sender: None,
            name: String::new(),
            folder: String::new(),
            size: 0,
            metadata: metadata.clone(),
            tags: Vec::new(),
            albums: Vec::new(),
            people: Vec::new(),
            caption: String::new(),
            rating: 0,
            favorite: false,
            hidden: false,
            archived: false,
            fields: BTreeMap::new(),
            sidecar: Vec::new(),
            change: None,
        });
        proto::PhotoAdded {
            id: Vec::new(),
            import: Vec::new(),
            // Devices that do not know them would skip the whole edit.
            contents: None,
            ..whole
        }
    });
    proto::PhotosReread {
        revision,
        photos: ids_to_wire(photos),
        read,
        details: details.map(change::to_wire),
    }
}

pub(super) fn from_wire(reread: proto::PhotosReread) -> Result<LibraryEdit, DecodeError> {
    let metadata = reread.read.map(|read| {
        let whole = proto::PhotoAdded {
            id: vec![0; 32],
            // Unknown here. It limits where an embedded video can be.
            size: u64::MAX,
            ..read
        };
        Ok::<_, DecodeError>(Box::new(added_from_wire(whole)?.metadata))
    });
    Ok(LibraryEdit::Reread {
        revision: reread.revision,
        photos: ids_from_wire(&reread.photos)?,
        metadata: metadata.transpose()?,
        details: reread
            .details
            .map(change::from_wire)
            .transpose()?
            .map(Box::new),
    })
}
