//! Turns what was read from a new file into its record in the ledger.

use std::collections::BTreeMap;

use kinfolio_catalog::{
    Contents, FeatureLevel, FieldType, FileHash, ImportId, Kind, LabelKind, Metadata, PhotoAdded,
    PhotoChange, Position, Taken, TakenSource, WallTime, version,
};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::writing::feature_level;
use kinfolio_formats::{Described, folder_name};
use kinfolio_ingest_pipeline::Prepared;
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
    /// The household's feature level.
    pub(crate) level: FeatureLevel,
}

/// Announces this device's feature level if the record of a file depends on it. A new library has not done so yet.
pub(crate) async fn announce_level(core: &Core, file: &Prepared, is_first: bool) -> Result<()> {
    // Without a quorum this waits. A date is worth that, but everything else is read again later.
    let needed = match folder_date(&file.metadata, &file.folder) {
        Some(_) => FeatureLevel::FOLDERS,
        None if is_first && core.node().status().quorum => FeatureLevel::NEWEST,
        None => return Ok(()),
    };
    if feature_level::level(core)? < needed {
        // With older devices, the file is recorded as they would record it.
        let _ = feature_level::need(core, needed).await;
    }
    Ok(())
}

/// The record that adds an original to the library.
pub(crate) fn added(
    id: FileHash,
    size: u64,
    metadata: Metadata,
    described: Described,
    origin: ImportSource<'_>,
) -> PhotoAdded {
    let taken = taken(&metadata, &origin);
    let has_versions = origin.level >= FeatureLevel::VERSIONS;
    let contents = metadata.contents.clone().filter(|_| has_versions);
    PhotoAdded {
        id,
        import: origin.import,
        uploader: origin.uploader,
        sender: origin.sender,
        name: origin.name,
        folder: origin.folder,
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
            revision: if origin.level >= FeatureLevel::READ_AGAIN {
                metadata.revision
            } else {
                0
            },
            ..metadata
        },
        tags: united(LabelKind::Tags, origin.tags, &described.tags),
        albums: united(LabelKind::Albums, origin.albums, &described.albums),
        people: united(LabelKind::People, &[], &described.people),
        caption: described.caption.unwrap_or_default(),
        rating: described.rating.unwrap_or(0),
        favorite: described.favorite,
        hidden: described.hidden,
        archived: described.archived,
        fields: own_fields(origin.fields, &described.fields),
        sidecar: described.sidecar.map(Vec::from).unwrap_or_default(),
        change: None,
    }
}

/// The capture time. The name of the folder counts for more than the time of the file.
fn taken(metadata: &Metadata, origin: &ImportSource<'_>) -> Taken {
    let Taken { at, source } = metadata.taken;
    if origin.level >= FeatureLevel::FOLDERS
        && let Some(named) = folder_date(metadata, &origin.folder)
    {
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

/// The date in the name of its folder, for a photo or video that has only a file time.
fn folder_date(metadata: &Metadata, folder: &str) -> Option<WallTime> {
    let is_undated = metadata.taken.source == TakenSource::FileTime && metadata.kind != Kind::File;
    is_undated.then(|| folder_name::date(folder, kinfolio_environment::now_ms()))?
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
    let is_known = |name: &String| defined.keys().any(|one| folded(one) == folded(name));
    let unknown = brought.into_iter().filter(|name| !is_known(name));
    unknown.cloned().collect()
}
