//! Applies what was read later from the files of existing photos: once for the picture of an undrawn one, and once for
//! each revision of the rules.

use std::collections::BTreeSet;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::{LibraryEdit, PhotoAdded, PhotoChange};
use kinfolio_metadata::{Drawing, Metadata};

use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::row::HistoryKind;
use crate::state::EditPosition;

impl Replay<'_> {
    pub(super) fn drawn(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
        drawing: Drawing,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        match self.working(id)? {
            Some(photo) if photo.now.is_undrawn() => {
                photo.now.take_drawing(drawing, place.at());
                photo.now.changed = place.author.stamp.height;
                self.state.put_payload(place.at(), raw)?;
            }
            Some(_) => {}
            // The edit that adds the photo may still turn up.
            None => self.was_wide = true,
        }
        Ok(())
    }

    pub(super) fn reread(
        &mut self,
        place: &EditOrigin,
        revision: u32,
        photos: &[FileHash],
        read: Option<(&Metadata, Option<&PhotoChange>)>,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let mut orphaned = false;
        let mut is_effective = false;
        let renames = match read {
            Some((_, Some(details))) if !details.add_tags.is_empty() => self.state.renames()?,
            _ => Vec::new(),
        };
        for id in photos.iter().collect::<BTreeSet<_>>() {
            let Some(working) = self.working(id)? else {
                orphaned = true;
                continue;
            };
            let now = &mut working.now;
            // Several devices may have read it at the same time. The first result counts.
            if now.purged.is_some() || now.revision >= revision {
                continue;
            }
            now.revision = revision;
            let Some((metadata, details)) = read else {
                continue;
            };
            let before = now.reread;
            now.take_facts(metadata, Some(place.at()));
            now.changed = place.author.stamp.height;
            let replaced = details.map(|details| {
                now.annotations
                    .take_reread(&place.author, details, now.added, &renames)
            });
            self.remember(
                place,
                id,
                HistoryKind::Reread(before, replaced.unwrap_or_default()),
            )?;
            is_effective = true;
        }
        self.unknown += u64::from(orphaned);
        if is_effective {
            self.state.put_payload(place.at(), raw)?;
            self.step(place, None)?;
        }
        Ok(())
    }

    /// Restores what was known of a photo before the edit at `at` had read it again. Returns false if another edit has
    /// done so since. The revision stays, so that no device reads the file again.
    pub(super) fn undo_reread(
        &mut self,
        at: EditPosition,
        id: &FileHash,
        before: Option<EditPosition>,
    ) -> Result<bool, CatalogError> {
        let Some(facts) = self.working(id)?.map(|one| (one.now.reread, one.now.facts)) else {
            return Err(CatalogError::Row("history"));
        };
        let (reread, added) = facts;
        if reread != Some(at) {
            return Ok(false);
        }
        let words = self.state.payload(before.unwrap_or(added))?;
        let words = words.ok_or(CatalogError::Row("edits"))?;
        let metadata = match LibraryEdit::decode(&words) {
            Ok(LibraryEdit::PhotoAdded(photo)) => {
                let PhotoAdded { metadata, .. } = *photo;
                metadata
            }
            Ok(LibraryEdit::Reread {
                metadata: Some(metadata),
                ..
            }) => *metadata,
            _ => return Err(CatalogError::Row("edits")),
        };
        if let Some(working) = self.working(id)? {
            working.now.take_facts(&metadata, before);
        }
        Ok(true)
    }
}
