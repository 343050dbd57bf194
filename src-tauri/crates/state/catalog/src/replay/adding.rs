//! Applies the record of an added file, which may be new, known, purged, or a version of another one.

use kinfolio_chain::Height;
use kinfolio_edits::merge::PENDING;
use kinfolio_edits::payload::{PhotoAdded, PhotoChange};

use super::{EditOrigin, Replay, import_again};
use crate::CatalogError;
use crate::pending_rights::Rights;
use crate::row::{HistoryKind, PhotoRow};
use crate::working::Working;

impl Replay<'_> {
    pub(super) fn add_file(
        &mut self,
        place: &EditOrigin,
        photo: &PhotoAdded,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let has_versions = place.author.rules.has_versions;
        let change = match &photo.change {
            Some(change) if has_versions && self.is_version(place, photo, change)? => Some(change),
            _ => None,
        };
        let purged = self.working(&photo.id)?.map(|one| one.now.purged);
        let Some(change) = change else {
            self.add(place, photo, purged.is_some(), raw)?;
            return match &photo.metadata.contents {
                Some(contents) => self.take_contents(place, &photo.id, contents, raw),
                None => Ok(()),
            };
        };
        match purged {
            None => {
                let row = self.new_row(place, photo, raw)?;
                row.version.picture = photo.metadata.picture().cloned();
                self.add_version(place, change, raw)
            }
            Some(None) => {
                if let Some(contents) = &photo.metadata.contents {
                    self.take_contents(place, &photo.id, contents, raw)?;
                }
                self.file_changed(place, change, raw)
            }
            // A file does not bring back what was deleted for good.
            Some(Some(_)) if self.is_purged(&change.earlier)? => Ok(()),
            Some(Some(height)) => {
                self.restore_file(place, photo, height, raw)?;
                self.file_changed(place, change, raw)
            }
        }
    }

    /// Adds a photo. If the same file was added before, takes over the details of this import.
    fn add(
        &mut self,
        place: &EditOrigin,
        photo: &PhotoAdded,
        is_known: bool,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let stamp = place.author.stamp;
        let mut brought = brought_by(photo);
        let names = self.with_current_names(place, &mut brought)?;
        if !is_known {
            let row = self.new_row(place, photo, raw)?;
            row.annotations.apply(&place.author, &brought, &names);
            self.remember(place, &photo.id, HistoryKind::Added)?;
            return self.step(place, Some(photo.id));
        }
        let purged = self.row_mut(&photo.id)?.purged;
        if let Some(purged) = purged {
            self.restore_file(place, photo, purged, raw)?;
        }
        let id = self.state.current(&photo.id)?;
        let what = match self.row_mut(&id)? {
            row if purged.is_some() => {
                row.removal.is_delivered_again = false;
                row.annotations.restore_purged(&place.author);
                row.annotations
                    .import_again(&place.author, &brought, &names);
                row.changed = stamp.height;
                HistoryKind::Added
            }
            row => {
                if place.rights == Rights::Adopted {
                    row.annotations.restore_if_seen_in_trash(&place.author);
                }
                let before = import_again(&place.author, row, &brought, &names);
                row.changed = stamp.height;
                row.add_folder(&photo.folder);
                HistoryKind::AddedAgain(before)
            }
        };
        self.remember(place, &id, what)?;
        self.step(place, Some(photo.id))
    }

    /// Puts the row of a new file into the working set.
    fn new_row(
        &mut self,
        place: &EditOrigin,
        photo: &PhotoAdded,
        raw: &[u8],
    ) -> Result<&mut PhotoRow, CatalogError> {
        self.state.put_payload(place.at(), raw)?;
        let now = PhotoRow::new(photo, place.at(), place.author.stamp, place.block_time_ms);
        let working = Box::new(Working { before: None, now });
        Ok(&mut self.working.entry(photo.id).or_insert(working).now)
    }

    /// The household has the original again that was purged at this height.
    fn restore_file(
        &mut self,
        place: &EditOrigin,
        photo: &PhotoAdded,
        purged: Height,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        self.state.take_purged(purged, &photo.id)?;
        self.state.put_payload(place.at(), raw)?;
        let row = self.row_mut(&photo.id)?;
        row.added = place.author.stamp;
        row.facts = place.at();
        row.revision = photo.metadata.revision;
        row.take_facts(&photo.metadata, None);
        row.added_ms = place.block_time_ms;
        row.import = photo.import;
        row.purged = None;
        row.removal.purge = None;
        // A pending purge has no height yet, and has deleted nothing.
        if purged < PENDING {
            row.generation = purged;
        }
        row.changed = place.author.stamp.height;
        self.show_restored(place, &photo.id)
    }
}

/// The details that a file brings to its photo.
pub(super) fn brought_by(photo: &PhotoAdded) -> PhotoChange {
    let fields = photo.fields.iter();
    PhotoChange {
        add_tags: photo.tags.clone(),
        add_albums: photo.albums.clone(),
        add_people: photo.people.clone(),
        caption: Some(photo.caption.clone()).filter(|caption| !caption.is_empty()),
        rating: (photo.rating > 0).then_some(photo.rating),
        favorite: photo.favorite.then_some(true),
        hidden: photo.hidden.then_some(true),
        archived: photo.archived.then_some(true),
        fields: fields
            .map(|(name, value)| (name.clone(), Some(value.clone())))
            .collect(),
        ..PhotoChange::default()
    }
}
