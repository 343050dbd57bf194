//! Converts changes of the household's own places.

use kinfolio_metadata::Position;

use super::proto::library_edit::Edit;
use super::{DecodeError, LibraryEdit, proto};
use crate::own_place::{OwnPlace, PlaceChange};

pub(super) fn to_wire(change: &PlaceChange) -> Edit {
    let PlaceChange { from, to } = change.clone();
    let to = to.map(
        |OwnPlace {
             name,
             centre: Position { lat, lon },
             radius_m,
         }| proto::OwnPlace {
            name,
            centre: Some(proto::Position { lat, lon }),
            radius_m,
        },
    );
    Edit::PlaceChanged(proto::PlaceChanged { from, to })
}

pub(super) fn from_wire(
    proto::PlaceChanged { from, to }: proto::PlaceChanged,
) -> Result<LibraryEdit, DecodeError> {
    let to = to.map(|place| {
        let proto::Position { lat, lon } = place.centre.unwrap_or_default();
        OwnPlace {
            name: place.name,
            centre: Position { lat, lon },
            radius_m: place.radius_m,
        }
    });
    Ok(LibraryEdit::Place(PlaceChange { from, to }.checked()?))
}
