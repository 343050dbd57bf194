//! The catalogue as this device shows it: the chain up to a height, plus the edits that are not in a block yet.
//!
//! The chain's state is equal on all devices. The pending edits are in a layer on top of it until their block
//! arrives. Methods fail only if the file cannot be read.

mod adoption;
mod changes;
mod month;
mod outline;
mod pending;
mod people;
mod place_consent;
mod undoing;
mod waiting;
mod whole_photos;
mod withheld_files;

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::WallTime;
use kinfolio_edits::album::Album;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::merge::PENDING;
use kinfolio_edits::payload::{ActionName, DecodedEdit, LibraryEdit};
use kinfolio_edits::photo::{Action, ActionKind};
use kinfolio_edits::settings::{NamedToken, TokenHash};
use kinfolio_metadata::Adjustments;

use crate::pending::{BatchRow, last_batch};
use crate::storage::ReadableTable;
use crate::unlisted::Apart;
use crate::{Catalog, CatalogError, LinkId, Snapshot, tables};
pub use adoption::Divided;
pub use changes::Cursor;
pub use outline::{Marks, Outline};
pub use place_consent::{Naming, PlaceConsent};
pub use waiting::WaitingRecord;

/// Counts the changes of the view, by blocks and by pending edits; 0 is before the first.
pub type Revision = u64;

/// One revision of the view. It has all reads of a [`Snapshot`], with the pending edits included.
#[derive(Clone, derive_more::Deref)]
pub struct View {
    #[deref]
    pub(super) shown: Snapshot,
    decided: Snapshot,
    last_batch: Option<BatchRow>,
    revision: Revision,
    /// What its months leave out.
    left_out: &'static [Apart],
}

impl View {
    pub(super) fn of(decided: Snapshot) -> Result<View, CatalogError> {
        let last_batch = last_batch(&decided.transaction.transaction)?;
        let mut shown = decided.clone();
        shown.transaction.has_pending = last_batch.is_some();
        Ok(View {
            shown,
            decided,
            last_batch,
            revision: 1,
            left_out: &[Apart::Hidden, Apart::Archived],
        })
    }

    /// The same view, in which hidden photos are unknown: records, labels, counts and searches leave them out.
    /// [`View::snapshot`] and the reads about copies and actions still have them.
    #[must_use]
    pub fn without_hidden(mut self) -> View {
        self.shown.shows_hidden = false;
        self
    }

    /// The same view with all photos.
    #[must_use]
    pub fn with_hidden(mut self) -> View {
        self.shown.shows_hidden = true;
        self
    }

    /// The same view, whose months also have the archived photos.
    #[must_use]
    pub fn with_archived(&self) -> View {
        View {
            left_out: &[Apart::Hidden],
            ..self.clone()
        }
    }

    /// The same view, whose months have only photos and videos with a date.
    #[must_use]
    pub fn only_dated(&self) -> View {
        View {
            left_out: &[
                Apart::Hidden,
                Apart::Archived,
                Apart::OtherFile,
                Apart::Undated,
            ],
            ..self.clone()
        }
    }

    /// The next revision: the current state of the catalogue.
    pub fn next(&self, catalog: &Catalog) -> Result<View, CatalogError> {
        Ok(View {
            revision: self.revision + 1,
            ..catalog.view()?
        })
    }

    /// The number of this revision.
    pub fn revision(&self) -> Revision {
        self.revision
    }

    /// The state of the chain alone.
    pub fn snapshot(&self) -> &Snapshot {
        &self.decided
    }

    /// Whether pending edits touch this photo.
    pub fn is_pending(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.last_batch.is_some()
            && self
                .row_as_shown(id)?
                .is_some_and(|row| row.changed >= PENDING))
    }

    /// Whether the photo was added by a pending edit.
    pub fn is_pending_photo(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.last_batch.is_some()
            && self.row(id)?.is_some_and(|row| row.added.block().is_none()))
    }

    /// The photos in the order in which they are changed or read fastest.
    pub fn in_import_order(&self, photos: Vec<FileHash>) -> Result<Vec<FileHash>, CatalogError> {
        self.rows()?.in_import_order(photos)
    }

    /// The named tokens, each with whether it is pending. One whose revocation is pending is left out, and so are those
    /// of a stolen device.
    pub fn tokens(&self) -> Result<BTreeMap<TokenHash, (NamedToken, bool)>, CatalogError> {
        let decided = self.decided.settings()?.tokens;
        let mut tokens = self.settings()?.tokens;
        for (_, report) in self.standings()?.reports().filter(|(_, one)| one.is_stolen) {
            for (_, hash) in self.tokens_made_on(report.device)? {
                tokens.remove(&hash);
            }
        }
        let with_state = |(hash, token)| (hash, (token, !decided.contains_key(&hash)));
        Ok(tokens.into_iter().map(with_state).collect())
    }

    /// The albums that have settings, by name. The links of a stolen device or a removed token are left out.
    pub fn albums(&self) -> Result<BTreeMap<String, Album>, CatalogError> {
        let standings = self.standings()?;
        let mut log = self.album_log()?;
        log.forget_links_of(|device| standings.theft_of(device).is_some());
        let mut albums = log.albums(&self.renames()?);
        let orphaned = self.orphaned_links()?;
        for album in albums.values_mut() {
            album
                .links
                .retain(|hash, _| !orphaned.contains(&LinkId::of(hash)));
        }
        if self.count_other_versions()? > 0 {
            for album in albums.values_mut() {
                for id in album.cover.iter_mut().chain(&mut album.sequence) {
                    *id = self.current(id)?;
                }
                let mut met = BTreeSet::new();
                album.sequence.retain(|id| met.insert(*id));
            }
        }
        Ok(albums)
    }

    /// The labels of all photos, also of hidden and trashed ones, and those that were renamed or removed.
    pub fn names_ever_used(&self, list: LabelKind) -> Result<BTreeSet<String>, CatalogError> {
        let renames = self
            .renames()?
            .into_iter()
            .filter(|(_, rename)| rename.list == list);
        let mut names: BTreeSet<_> = renames.map(|(_, rename)| rename.from).collect();
        let table = self.transaction.open_table(tables::LABELLED)?;
        let mut last = String::new();
        loop {
            // The rows of each label are skipped.
            let rest = (list.number(), last.as_str(), u64::MAX, &[0; 32])
                ..(list.number() + 1, "", 0, &[0; 32]);
            let next = table
                .range(rest)?
                .next()
                .transpose()?
                .map(|(key, _)| key.value().1.into_owned());
            let Some(name) = next else {
                return Ok(names);
            };
            names.insert(name.clone());
            last = name;
        }
    }

    /// How a photo is shown. This is faster than reading its record.
    pub fn adjustments(&self, id: &FileHash) -> Result<Adjustments, CatalogError> {
        Ok(self
            .row_as_shown(id)?
            .map(|row| row.annotations.adjustments())
            .unwrap_or_default())
    }

    /// When a photo was taken. This is faster than reading its record.
    pub fn taken_at(&self, id: &FileHash) -> Result<WallTime, CatalogError> {
        let row = self.row_as_shown(id)?;
        Ok(row.map(|row| row.taken_at()).unwrap_or_default())
    }

    /// The same, if more is known than the time of its file.
    pub fn date_of(&self, id: &FileHash) -> Result<Option<WallTime>, CatalogError> {
        let row = self.row_as_shown(id)?;
        Ok(row.and_then(|row| row.has_date().then(|| row.taken_at())))
    }

    fn action(&self, name: ActionName) -> Result<Action, CatalogError> {
        let steps = self.steps(name)?;
        let mut action = Action {
            name,
            kind: ActionKind::Added,
            photos: 0,
            written_ms: None,
        };
        let mut added_last = None;
        for &((height, index), added) in &steps {
            if let Some(id) = added {
                action.photos += 1;
                added_last = Some(id);
                continue;
            }
            let words = self
                .payload((height, index))?
                .ok_or(CatalogError::Row("edits"))?;
            let Ok(DecodedEdit { edit, context, .. }) = LibraryEdit::decode_with(&words) else {
                return Err(CatalogError::Row("edits"));
            };
            action.written_ms = context.written_ms;
            action.kind = match edit {
                LibraryEdit::Change { photos, change } | LibraryEdit::Found { photos, change } => {
                    action.photos += photos.len() as u64;
                    ActionKind::Changed(Box::new(change))
                }
                LibraryEdit::Reread { photos, .. } => {
                    action.photos += photos.len() as u64;
                    ActionKind::Reread
                }
                LibraryEdit::LabelMade { list, label } => ActionKind::LabelMade { list, label },
                LibraryEdit::Place(change) => ActionKind::Place(change),
                LibraryEdit::LabelMoved(moved) => {
                    action.photos += self.relabelled((height, index))?.len() as u64;
                    ActionKind::LabelMoved(moved)
                }
                _ => return Err(CatalogError::Row("edits")),
            };
        }
        if let (Some(id), Some(&(at, _))) = (added_last, steps.last()) {
            let row = self.history_at(&id, at)?;
            action.written_ms = row.and_then(|row| row.written_ms);
        }
        Ok(action)
    }
}
