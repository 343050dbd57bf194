//! Turns new files into ledger records, and coordinates uploads and imports that add the same bytes
//! at the same time.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::tz::TimeZone;
use kinfolio_catalog::{
    ActionId, Change, CopyLocations, EditContext, FeatureLevel, FieldType, ImportId, LabelKind,
    LibraryEdit, Metadata, PhotoAdded, PhotoId, Position, Taken,
};
use kinfolio_core::error::LibraryError;
use kinfolio_core::settings::zone;
use kinfolio_core::submit::edit_context;
use kinfolio_photos::{Described, Pipeline, PipelineOptions};
use kinfolio_search::folded;

use crate::Ingest;
use crate::takeout_parts::TakeoutParts;

/// What is recorded about an original in addition to the file's own metadata.
pub(crate) struct ImportSource<'a> {
    /// The import that adds it.
    pub(crate) import: ImportId,
    /// The file's name, escaped.
    pub(crate) name: String,
    /// Its folder, relative to what was imported, escaped.
    pub(crate) folder: String,
    /// Tags to add to those from the file, in normal form.
    pub(crate) tags: &'a [String],
    /// Albums to add to those from the file, in normal form.
    pub(crate) albums: &'a [String],
    /// The household's custom fields.
    pub(crate) fields: &'a BTreeMap<String, FieldType>,
    /// The household's feature level.
    pub(crate) level: FeatureLevel,
}

/// All edits of an import are undone together.
pub(crate) fn context(import: ImportId) -> EditContext {
    EditContext {
        action: Some(ActionId(import.0)),
        ..edit_context()
    }
}

/// The same unless nobody at this device has asked for the import: people who undo mean what they did themselves.
pub(crate) fn context_of(import: ImportId, is_automatic: bool) -> EditContext {
    if is_automatic {
        edit_context()
    } else {
        context(import)
    }
}

/// Whether the household has deleted a photo for good. Only people can add it again.
pub(crate) fn is_purged(ingest: &Ingest, id: &PhotoId) -> bool {
    let view = ingest.shown().view();
    matches!(
        (view.contains(id), view.contains_unpurged(id)),
        (Ok(true), Ok(false))
    )
}

/// The edit that adds an original to the library.
pub(crate) fn added(
    id: PhotoId,
    size: u64,
    metadata: Metadata,
    described: Described,
    origin: ImportSource<'_>,
) -> LibraryEdit {
    LibraryEdit::PhotoAdded(Box::new(PhotoAdded {
        id,
        import: origin.import,
        name: origin.name,
        folder: origin.folder,
        size,
        metadata: Metadata {
            taken: Taken {
                at: metadata.taken.at.clamped(),
                ..metadata.taken
            },
            // Ignore positions that do not exist on Earth.
            position: metadata
                .position
                .and_then(|place| Position::new(place.lat, place.lon)),
            revision: match origin.level >= FeatureLevel::READ_AGAIN {
                true => metadata.revision,
                false => 0,
            },
            ..metadata
        },
        tags: united(LabelKind::Tags, origin.tags, &described.tags),
        albums: united(LabelKind::Albums, origin.albums, &described.albums),
        people: united(LabelKind::People, &[], &described.people),
        caption: described.caption.unwrap_or_default(),
        rating: described.rating.unwrap_or(0),
        favorite: described.favorite,
        fields: own_fields(origin.fields, &described.fields),
        sidecar: described.sidecar.map(Vec::from).unwrap_or_default(),
    }))
}

/// A photo that already existed when its bytes were added again.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExistingPhoto {
    /// Whether it is in the trash. It stays there.
    pub(crate) trashed: bool,
    /// Whether no device was known to hold its original any more. This device now holds it and
    /// records that in the ledger.
    pub(crate) returned: bool,
}

/// Handles a photo whose bytes were added again. `repaired`: this device's copy was damaged and is
/// good again.
pub(crate) async fn added_again(
    ingest: &Ingest,
    id: PhotoId,
    repaired: bool,
) -> Result<ExistingPhoto, LibraryError> {
    let here = ingest.device();
    let look = ingest.read(move |view| {
        let copy_locations = view.copy_locations(&[id], here)?;
        let lost = |(_, known): &(_, CopyLocations)| !known.held && !known.held_elsewhere;
        Ok(ExistingPhoto {
            trashed: view.photo(&id)?.is_some_and(|photo| photo.trashed),
            returned: copy_locations.iter().any(lost),
        })
    });
    let met = look.await?.value;
    if met.returned || repaired {
        ingest.suspect_copies().here(id);
    }
    Ok(met)
}

/// The labels that the user chose and those from the file, without duplicates. Invalid labels are
/// left out.
pub(crate) fn united(list: LabelKind, asked: &[String], brought: &[String]) -> Vec<String> {
    let mut labels = asked.to_vec();
    let brought = brought.iter().filter_map(|text| list.label(text).ok());
    for label in brought {
        if !labels.contains(&label) {
            labels.push(label);
        }
    }
    labels
}

/// The values of custom fields in a sidecar. Values of undefined fields are also kept, and appear
/// once the household defines the field. The same applies to values that do not fit the field's
/// current type.
pub(crate) fn own_fields(
    defined: &BTreeMap<String, FieldType>,
    brought: &[(String, String)],
) -> BTreeMap<String, String> {
    let values = brought.iter().filter_map(|(key, text)| {
        let known = defined.iter().find(|(name, _)| folded(name) == folded(key));
        let fits = known.and_then(|(name, of)| Some((name.clone(), of.value(name, text).ok()?)));
        fits.or_else(|| {
            let name = known.map_or(key, |(name, _)| name);
            let change = Change {
                fields: BTreeMap::from([(name.clone(), Some(text.clone()))]),
                ..Change::default()
            };
            let (name, value) = change.checked().ok()?.fields.pop_first()?;
            Some((name, value?))
        })
    });
    values.collect()
}

/// Those of the given fields that the household has not defined.
pub(crate) fn undefined<'f>(
    defined: &BTreeMap<String, FieldType>,
    brought: impl IntoIterator<Item = &'f String>,
) -> Vec<String> {
    let is_known = |name: &String| defined.keys().any(|one| folded(one) == folded(name));
    let unknown = brought.into_iter().filter(|name| !is_known(name));
    unknown.cloned().collect()
}

/// This library's pipeline. It asks the catalogue which originals are known.
pub(crate) fn pipeline(ingest: &Ingest, zone: Option<TimeZone>) -> Pipeline {
    let (here, ingest) = (ingest.clone(), ingest.clone());
    let known = move |id: &PhotoId| {
        // If the catalogue fails here, the error is reported when the record is written.
        here.shown().view().contains_unpurged(id).unwrap_or(false)
    };
    let mut options = PipelineOptions::default();
    let threads = ingest.settings().limits.import_threads;
    if threads > 0 {
        options.workers = threads;
    }
    options.zone = self::zone(&ingest, zone);
    options.scratch = ingest.layout().scratch();
    Pipeline::new(
        ingest.originals().clone(),
        ingest.previews().clone(),
        Arc::new(known),
        options,
    )
    .with_earlier_parts(Arc::new(TakeoutParts::new(ingest)))
}
