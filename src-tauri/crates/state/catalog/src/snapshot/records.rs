//! Builds the records of photos and of their history from rows and the payloads of edits.

use kinfolio_edits::label::LabelKind;
use kinfolio_edits::merge::{PENDING, Visibility};
use kinfolio_edits::own_place::OwnPlace;
use kinfolio_edits::payload::LibraryEdit;
use kinfolio_edits::photo::{HistoryEntry, HistoryEvent, PhotoFile};
use kinfolio_metadata::{Contents, Metadata};

use crate::CatalogError;
use crate::row::{self, HistoryKind, HistoryRow, PhotoRow};
use crate::storage::{ReadableTable, StoredValue};
use crate::versions::{change_in, values_in};

/// The record of a file, from its row and the payloads that the row names.
pub(crate) fn whole_record(
    edits: &impl ReadableTable<(u64, u32), &'static [u8]>,
    row: &PhotoRow,
    visibility: Visibility,
    places: &[OwnPlace],
) -> Result<PhotoFile, CatalogError> {
    let words = |at| edits.get(at)?.ok_or(CatalogError::Row("edits"));
    let reread = row.reread.map(words).transpose()?;
    let reread = reread.as_ref().map(StoredValue::value);
    let mut photo = record(words(row.facts)?.value(), reread, row, visibility, places)?;
    if let Some(at) = row.drawn {
        let Ok(LibraryEdit::Drawn(_, drawing)) = LibraryEdit::decode(words(at)?.value()) else {
            return Err(CatalogError::Row("edits"));
        };
        photo.metadata.complete(drawing);
    }
    if let Some(by) = row
        .version
        .values_by
        .filter(|by| by.position() != row.facts)
    {
        photo.metadata.contents = Some(Contents {
            picture: row.version.picture.clone(),
            values: values_in(words(by.position())?.value())?,
        });
    }
    Ok(photo)
}

/// Combines the payload that added a photo with later changes. `reread` is the payload of the edit that has read the
/// file again.
fn record(
    facts: &[u8],
    reread: Option<&[u8]>,
    row: &PhotoRow,
    visibility: Visibility,
    places: &[OwnPlace],
) -> Result<PhotoFile, CatalogError> {
    let decoded = LibraryEdit::decode_with(facts).map(|one| (one.edit, one.context.written_ms));
    let Ok((LibraryEdit::PhotoAdded(facts), written_ms)) = decoded else {
        return Err(CatalogError::Row("edits"));
    };
    // A later version of a file is no new photo. A clock can be ahead, but no photo comes after its block.
    let written_ms = written_ms.filter(|_| row.lineage.first.is_none());
    let arrived_ms = written_ms
        .into_iter()
        .chain(row.arrival().block_time_ms)
        .min();
    let mut facts = *facts;
    if let Some(words) = reread {
        let mut metadata = reread_metadata(words)?;
        if metadata.exif.is_empty() {
            metadata.exif = facts.metadata.exif;
        }
        metadata.contents = facts.metadata.contents;
        facts.metadata = metadata;
    }
    if let (Some(contents), Some(change)) = (&mut facts.metadata.contents, facts.change) {
        contents.values = change.after;
    }
    let lineage = &row.lineage;
    lineage.update(&mut facts.metadata);
    facts.name = lineage.name.clone().unwrap_or(facts.name);
    facts.folder = lineage.folder.clone().unwrap_or(facts.folder);
    let annotations = &row.annotations;
    let labels = |list| {
        annotations
            .labels(list)
            .names()
            .map(str::to_owned)
            .collect()
    };
    let fields = annotations.fields();
    let fields = fields.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let given = annotations.position().or(facts.metadata.position.map(Some));
    let guessed = annotations
        .guessed_position
        .value()
        .filter(|_| given.is_none());
    let is_typed = !facts.metadata.typed_place.is_empty();
    let trip_area = guessed
        .filter(|guess| guess.is_area() && !is_typed)
        .copied();
    let guessed = guessed.filter(|guess| !guess.is_area());
    let position = given.unwrap_or(guessed.map(|guess| guess.value));
    let other_folders = row.folders.iter().filter(|other| **other != facts.folder);
    Ok(PhotoFile {
        other_folders: other_folders.cloned().collect(),
        id: facts.id,
        import: row.arrival().import,
        versions: lineage.versions.clone(),
        current_version: row.version.current,
        name: facts.name,
        folder: facts.folder,
        size: facts.size,
        taken_at: row.taken_at(),
        taken_by_hand: annotations.taken_at().is_some(),
        position,
        taken_guess: row.guessed_time().map(|guess| guess.source),
        has_date: row.has_date(),
        position_by_hand: annotations.position().is_some(),
        position_guess: guessed.map(|guess| guess.source),
        trip_area,
        answers: annotations.answers().collect(),
        own_places: OwnPlace::around(places, position),
        title: annotations.title().unwrap_or(&facts.metadata.title).clone(),
        metadata: facts.metadata,
        tags: labels(LabelKind::Tags),
        albums: labels(LabelKind::Albums),
        people: labels(LabelKind::People),
        fields: fields.collect(),
        caption: annotations.caption().to_owned(),
        rating: annotations.rating(),
        favorite: annotations.favorite(),
        trashed: annotations.trashed(),
        is_kept: annotations.is_kept(),
        hidden: visibility.hidden,
        archived: visibility.archived,
        adjustments: annotations.adjustments(),
        purged: row.purged.is_some(),
        conflicts: annotations.conflicts(),
        added_by: row.added.edit().device,
        sender: facts.uploader.or(facts.sender),
        block: row.added.block(),
        added_ms: row.arrival().block_time_ms,
        arrived_ms,
        changed: (row.changed < PENDING).then_some(row.changed),
        pending: row.changed >= PENDING,
    })
}

/// Converts a history row; `words` is the payload of a change.
pub(super) fn entry(
    row: HistoryRow,
    words: impl FnOnce() -> Result<Option<Vec<u8>>, CatalogError>,
) -> Result<HistoryEntry, CatalogError> {
    let mut phone = None;
    let mut decode = |raw: &[u8]| {
        let decoded = LibraryEdit::decode_with(raw).ok()?;
        phone = decoded.context.phone;
        Some(decoded.edit)
    };
    let what = match row.what {
        HistoryKind::Added => HistoryEvent::Added,
        HistoryKind::AddedAgain(_) => HistoryEvent::AddedAgain,
        HistoryKind::Undone(edit) => {
            if let Some(raw) = words()? {
                decode(&raw);
            }
            HistoryEvent::Undone { edit: edit.edit() }
        }
        HistoryKind::Purged => HistoryEvent::Purged,
        HistoryKind::FileChanged => {
            let change = words()?.and_then(|raw| change_in(&raw));
            HistoryEvent::FileChanged(change.ok_or(CatalogError::Row("edits"))?)
        }
        HistoryKind::Relabelled(_) => {
            let raw = words()?.ok_or(CatalogError::Row("edits"))?;
            let Some(LibraryEdit::LabelMoved(moved)) = decode(&raw) else {
                return Err(CatalogError::Row("edits"));
            };
            HistoryEvent::Relabelled(moved)
        }
        HistoryKind::Found(_) => {
            let raw = words()?.ok_or(CatalogError::Row("edits"))?;
            let Ok(LibraryEdit::Found { change, .. }) = LibraryEdit::decode(&raw) else {
                return Err(CatalogError::Row("edits"));
            };
            HistoryEvent::Found(Box::new(change))
        }
        HistoryKind::Reread(..) => {
            let raw = words()?.ok_or(CatalogError::Row("edits"))?;
            let Ok(LibraryEdit::Reread {
                metadata: Some(metadata),
                details,
                ..
            }) = LibraryEdit::decode(&raw)
            else {
                return Err(CatalogError::Row("edits"));
            };
            HistoryEvent::Reread(metadata, details)
        }
        HistoryKind::Changed { unseen, before } => {
            let raw = words()?.ok_or(CatalogError::Row("edits"))?;
            let Some(LibraryEdit::Change { change, .. }) = decode(&raw) else {
                return Err(CatalogError::Row("edits"));
            };
            let unseen = unseen.into_iter().map(row::UnseenRow::written).collect();
            HistoryEvent::Changed {
                is_kept: change.trash == Some(false) && !before.was_trashed(),
                change: Box::new(change),
                unseen,
            }
        }
    };
    Ok(HistoryEntry {
        edit: row.by.edit(),
        height: row.by.block(),
        block_time_ms: row.block_time_ms,
        written_ms: row.written_ms,
        phone,
        what,
    })
}

/// What a later version read from a file, from the payload of its edit.
fn reread_metadata(words: &[u8]) -> Result<Metadata, CatalogError> {
    match LibraryEdit::decode(words) {
        Ok(LibraryEdit::Reread {
            metadata: Some(metadata),
            ..
        }) => Ok(*metadata),
        _ => Err(CatalogError::Row("edits")),
    }
}
