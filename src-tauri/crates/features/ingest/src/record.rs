//! Builds the record that adds a new file to the ledger ([`PhotoAdded`]) from what the pipeline has read.
//!
//! Admission calls this module. A file can contain anything, so invalid labels and positions are left out here.

use std::collections::BTreeMap;

use kinfolio_catalog::{
    Contents, FieldType, FileHash, ImportId, Kind, LabelKind, Metadata, PhotoAdded, PhotoChange,
    Position, Taken, TakenSource, WallTime, version,
};
use kinfolio_formats::{Described, folder_name};
use kinfolio_search::folded;

/// What is recorded about an original in addition to the file's own metadata.
pub(crate) struct ImportSource<'a> {
    /// The import that adds it.
    pub(crate) import: ImportId,
    /// [`PhotoAdded::uploader`]
    pub(crate) uploader: Option<kinfolio_catalog::SenderId>,
    /// [`PhotoAdded::sender`]
    pub(crate) sender: Option<kinfolio_catalog::SenderId>,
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
}

/// The record that adds an original to the library.
pub(crate) fn added(
    id: FileHash,
    size: u64,
    metadata: Metadata,
    described: Described,
    import_source: ImportSource<'_>,
) -> PhotoAdded {
    let taken = taken(&metadata, &import_source);
    let contents = metadata.contents.clone();
    PhotoAdded {
        id,
        import: import_source.import,
        uploader: import_source.uploader,
        sender: import_source.sender,
        name: import_source.name,
        folder: import_source.folder,
        size,
        metadata: Metadata {
            taken,
            contents: contents.map(|contents| Contents {
                values: version::checked(contents.values),
                ..contents
            }),
            title: described.title.unwrap_or_default(),
            typed_place: described.typed_place.unwrap_or_default(),
            // Ignore positions that do not exist on Earth.
            position: metadata
                .position
                .and_then(|place| Position::new(place.lat, place.lon)),
            ..metadata
        },
        tags: merge_labels(LabelKind::Tags, import_source.tags, &described.tags),
        albums: merge_labels(LabelKind::Albums, import_source.albums, &described.albums),
        people: merge_labels(LabelKind::People, &[], &described.people),
        caption: described.caption.unwrap_or_default(),
        rating: described.rating.unwrap_or(0),
        favorite: described.favorite,
        hidden: described.hidden,
        archived: described.archived,
        fields: own_fields(import_source.fields, &described.fields),
        sidecar: described.sidecar.map(Vec::from).unwrap_or_default(),
        change: None,
    }
}

/// The capture time to record. A date in the folder's name is preferred to the file's modification time.
fn taken(metadata: &Metadata, import_source: &ImportSource<'_>) -> Taken {
    let Taken { at, source } = metadata.taken;
    if let Some(named) = folder_date(metadata, &import_source.folder) {
        // A file time that agrees with the month is more exact.
        let agrees = named.precision == kinfolio_catalog::Precision::Month
            && named.possible_ms().contains(&at.wall_ms);
        return Taken {
            at: if agrees { at } else { named },
            source: TakenSource::FolderName,
        };
    }
    Taken {
        at: at.clamped(),
        source,
    }
}

/// The date in the name of `folder`, for a photo or video that has no date but its modification time.
fn folder_date(metadata: &Metadata, folder: &str) -> Option<WallTime> {
    let is_undated = metadata.taken.source == TakenSource::FileTime && metadata.kind != Kind::File;
    is_undated.then(|| folder_name::date(folder, kinfolio_environment::now_ms()))?
}

/// The labels that the user has `asked` for, followed by those that the file has `brought`, without duplicates. Invalid
/// labels from the file are left out.
pub(crate) fn merge_labels(list: LabelKind, asked: &[String], brought: &[String]) -> Vec<String> {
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
            let change = PhotoChange {
                fields: BTreeMap::from([(name.clone(), Some(text.clone()))]),
                ..PhotoChange::default()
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
    let is_known = |name: &String| defined.keys().any(|field| folded(field) == folded(name));
    let unknown = brought.into_iter().filter(|name| !is_known(name));
    unknown.cloned().collect()
}
