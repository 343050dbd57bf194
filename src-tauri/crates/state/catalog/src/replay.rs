//! Applies edits to photos in sequence.
//!
//! Changed photos are kept in a working set, which goes to the state when it is full and at the end. Only [`blocks`]
//! knows of blocks, and nothing here depends on counts.

mod adding;
mod blocks;
mod expiry;
mod labels;
pub(crate) mod levels;
mod originals;
mod publishing;
mod removal;
mod reread;
mod undo;
mod version_steps;
mod versions;

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::{Author, Names, PreviousValues};
use kinfolio_edits::payload::{DecodeError, DecodedEdit, EditContext, LibraryEdit, PhotoChange};
use kinfolio_edits::upload_note::UploadNote;

use crate::pending_rights::Rights;
use crate::published::Lists;
use crate::row::{HistoryKind, HistoryRow, PhotoRow, UnseenRow};
use crate::state::{EditPosition, Verified};
use crate::waiting_rows::WaitingRow;
use crate::working::{WORKING_MAX, Working};
use crate::writing::Tables;
use crate::{CatalogError, LinkId, tables};
pub(super) use blocks::BlockReplay;
pub use blocks::Source;
use levels::Levels;

/// A state, with the photos that are being changed.
pub(super) struct Replay<'t> {
    pub(super) state: Tables<'t>,
    levels: Levels,
    lists: Lists,
    /// While an undo is applied and there are lists: the captions that it has replaced.
    undone_captions: Option<BTreeMap<FileHash, String>>,
    /// See [`tables::NEXT_EXPIRY_KEY`].
    next_expiry_ms: Option<i64>,
    working: BTreeMap<FileHash, Box<Working>>,
    /// Number of history rows since the working set was last stored.
    remembered: usize,
    /// The changed photos that have left the working set, possibly more than once.
    stored: Vec<FileHash>,
    /// The other files of the photos on which the current edit has worked.
    kept_siblings: BTreeSet<FileHash>,
    /// Number of edits that this version could not read or apply.
    pub(super) unknown: u64,
    /// Number of edits with content that only a newer version can read.
    pub(super) newer: u64,
    /// Whether an edit could affect photos that it does not name.
    pub(super) was_wide: bool,
}

/// An edit's position, author and context.
pub(super) struct EditOrigin {
    pub(super) author: Author,
    pub(super) rights: Rights,
    /// Milliseconds since 1970; `None` while it is pending.
    pub(super) block_time_ms: Option<i64>,
    pub(super) context: EditContext,
}

impl EditOrigin {
    fn at(&self) -> EditPosition {
        self.author.stamp.position()
    }
}

impl<'t> Replay<'t> {
    pub(super) fn on(state: Tables<'t>) -> Result<Self, CatalogError> {
        Ok(Replay {
            levels: state.row(tables::LEVELS_KEY)?,
            lists: state.row(tables::LISTS_KEY)?,
            next_expiry_ms: state.row(tables::NEXT_EXPIRY_KEY)?,
            undone_captions: None,
            state,
            working: BTreeMap::new(),
            remembered: 0,
            stored: Vec::new(),
            kept_siblings: BTreeSet::new(),
            unknown: 0,
            newer: 0,
            was_wide: false,
        })
    }

    /// Applies an edit of the library; skips records of other programs.
    pub(super) fn edit(&mut self, place: EditOrigin, payload: &[u8]) -> Result<(), CatalogError> {
        let DecodedEdit {
            edit,
            context,
            says_more,
        } = match LibraryEdit::decode_with(payload) {
            Ok(read) => read,
            Err(DecodeError::Foreign) => return Ok(()),
            Err(error) => {
                self.unknown += 1;
                self.newer += u64::from(error == DecodeError::Newer);
                return Ok(());
            }
        };
        self.newer += u64::from(says_more);
        let mut place = EditOrigin { context, ..place };
        let device = place.author.stamp.edit().device;
        self.state.member_versions.note_edit(device, context.rules);
        let Some(edit) = place.rights.allow(edit) else {
            return Ok(());
        };
        let Some(rules) = self.levels.rules_of(&place, &edit) else {
            return Ok(());
        };
        place.author.rules = rules;
        // The values in all other edits come from files.
        let is_by_person = matches!(
            edit,
            LibraryEdit::Change { .. } | LibraryEdit::Settings(_) | LibraryEdit::Place(_)
        );
        if is_by_person && rules.later_change_counts {
            place.author.written_ms = context.written_ms;
        }
        let place = &place;
        self.was_wide |= super::pending::reach(&edit).is_none();
        self.follow_time(place)?;
        let watch = self.watch(&edit)?;
        self.apply(place, edit, payload)?;
        self.keep_siblings(place)?;
        watch.map_or(Ok(()), |watch| self.take_away(place, &watch))
    }

    fn apply(
        &mut self,
        place: &EditOrigin,
        edit: LibraryEdit,
        payload: &[u8],
    ) -> Result<(), CatalogError> {
        match edit {
            LibraryEdit::PhotoAdded(photo) => self.add_file(place, &photo, payload),
            LibraryEdit::FileChanged(change) => self.file_changed(place, &change, payload),
            LibraryEdit::ContentsRead(id, contents) => {
                self.take_contents(place, &id, &contents, payload)
            }
            LibraryEdit::FilesMoved(moved) => self.files_moved(place, &moved),
            LibraryEdit::Change { photos, change } => self.change(place, &photos, &change, payload),
            LibraryEdit::Found { photos, change } => self.found(place, &photos, &change, payload),
            LibraryEdit::Reread {
                revision,
                photos,
                metadata,
                details,
            } => {
                let read = metadata
                    .as_deref()
                    .map(|metadata| (metadata, details.as_deref()));
                self.reread(place, revision, &photos, read, payload)
            }
            LibraryEdit::Drawn(id, drawing) => self.drawn(place, &id, drawing, payload),
            LibraryEdit::LabelMade { list, label } => self.make(place, list, &label, payload),
            LibraryEdit::LabelMoved(moved) => self.relabel(place, moved, payload),
            LibraryEdit::Undo(name) => {
                // The history needs nothing else from it.
                if place.context.phone.is_some() {
                    self.state.put_payload(place.at(), payload)?;
                }
                self.state.discard_waiting_of(name)?;
                self.undo(place, name)
            }
            LibraryEdit::Verified {
                from,
                height,
                verified_ms,
                missing,
                more,
            } => {
                let found = Verified {
                    from,
                    // If the author checked blocks of an abandoned branch, the result does not apply to blocks of
                    // this one.
                    height: height.min(place.author.seen.height),
                    verified_ms,
                    missing,
                    more,
                };
                let device = place.author.stamp.edit().device;
                self.state.put_verified(device, &found)
            }
            LibraryEdit::Stored {
                backup,
                originals,
                generation,
                verified_ms,
            } => self.stored(place, &backup, &originals, generation, verified_ms),
            LibraryEdit::Deleted {
                backup,
                originals,
                generation,
                seen,
            } => self.deleted(place, &backup, &originals, generation, seen),
            LibraryEdit::Kept {
                held,
                dropped,
                verified_ms,
            } => self.kept(place, &held, &dropped, verified_ms),
            LibraryEdit::Lost { originals, backup } => {
                self.lost(place, &originals, backup.as_deref())
            }
            LibraryEdit::InPlace { originals } => self.in_place(place, &originals),
            LibraryEdit::Purged { photos } => self.purge(place, &photos),
            LibraryEdit::Uploads(notes) => notes
                .iter()
                .try_for_each(|note| self.note_upload(place, note)),
            LibraryEdit::Delivered { photos } => self.delivered(place, &photos),
            LibraryEdit::FoundIn { photos, folder } => self.found_in(place, &photos, &folder),
            LibraryEdit::Settings(change) => {
                self.keep_arranged(place, &change)?;
                self.follow_links(place, &change)?;
                self.state.put_settings(&place.author, change)?;
                self.find_next_expiry()
            }
            LibraryEdit::Place(change) => {
                self.state
                    .change_places(|log| log.write(&place.author, change))?;
                self.state.put_payload(place.at(), payload)?;
                self.step(place, None)
            }
            LibraryEdit::FolderInPlace { record, taken_from } => {
                let device = place.author.stamp.edit().device;
                self.state.put_folder_in_place(device, *record, taken_from)
            }
            LibraryEdit::BackupFound(folder) => self
                .state
                .put_backup_folder(place.author.stamp.edit().device, folder),
            LibraryEdit::Waiting(change) => {
                let row = WaitingRow {
                    by: place.author.stamp,
                    action: place.context.action.map(|action| action.0),
                };
                self.state.put_payload(place.at(), payload)?;
                self.state.put_waiting_change(change.id, &row)
            }
            LibraryEdit::Answered(ids) => {
                ids.iter().try_for_each(|id| self.state.take_waiting(*id))
            }
            LibraryEdit::Reported(report) => self
                .state
                .put_report(place.author.stamp.edit().device, report),
            LibraryEdit::AccessPaused(more) => self.state.change_paused(|all| all.pause(more)),
            LibraryEdit::AccessResumed(some) => self.state.change_paused(|all| all.resume(&some)),
            LibraryEdit::CloudLink(id, step) => {
                let device = place.author.stamp.edit().device;
                self.follow_cloud_link(place, LinkId(id), &step)?;
                self.state.put_cloud_link(device, id, step)
            }
            LibraryEdit::Publication(edit) => self.publish(place, *edit),
            LibraryEdit::Nothing | LibraryEdit::Supports(_) => Ok(()),
        }
    }

    /// The state and the changed photos, each once and sorted.
    pub(super) fn finish(mut self) -> Result<(Tables<'t>, Vec<FileHash>), CatalogError> {
        self.store()?;
        self.state.put_row(tables::LEVELS_KEY, &self.levels)?;
        self.state
            .put_row(tables::AREAS_SINCE_KEY, &self.levels.areas_since)?;
        self.stored.sort_unstable();
        self.stored.dedup();
        Ok((self.state, self.stored))
    }

    fn in_import_order(&self, photos: BTreeSet<FileHash>) -> Result<Vec<FileHash>, CatalogError> {
        self.state.photos.in_import_order(photos)
    }

    /// Moves the working set to the state.
    fn store(&mut self) -> Result<(), CatalogError> {
        let mut changed = std::mem::take(&mut self.working);
        changed.retain(|_, photo| photo.before.as_ref() != Some(&photo.now));
        if let Some(captions) = &mut self.undone_captions {
            for (id, photo) in &changed {
                let before = photo.before.as_ref().map(|row| row.annotations.caption());
                let replaced = before.filter(|before| *before != photo.now.annotations.caption());
                captions.extend(replaced.map(|caption| (*id, caption.to_owned())));
            }
        }
        self.remembered = 0;
        self.stored.extend(changed.keys());
        self.state.put_photos(&changed)
    }

    fn change(
        &mut self,
        place: &EditOrigin,
        photos: &[FileHash],
        change: &PhotoChange,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        if let (Some(step), [file]) = (change.version, photos) {
            self.take_step(place, file, step)?;
        }
        let photos = if change.trash == Some(true) {
            &self.removable(place, photos)?
        } else {
            photos
        };
        // Somebody who has not seen a file being separated still takes it for a part of its photo.
        if change.trash == Some(true) || change.separate == Some(true) {
            self.prepare_removal(place, photos.iter().copied())?;
        }
        let is_tidying = self.prepare_tidying(place, photos, change)?;
        self.merge(place, photos, change, raw, |author, row, change, names| {
            let added = (!is_tidying).then(|| row.arrival().by);
            let effect = row.annotations.change(author, change, names, added);
            if is_tidying {
                row.lineage.tidied_by = Some(author.stamp);
            }
            let unseen = effect.unseen.into_iter().map(UnseenRow::new).collect();
            let before = effect.before;
            HistoryKind::Changed { unseen, before }
        })
    }

    fn found(
        &mut self,
        place: &EditOrigin,
        photos: &[FileHash],
        change: &PhotoChange,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        self.merge(place, photos, change, raw, |author, row, change, names| {
            HistoryKind::Found(import_again(author, row, change, names))
        })
    }

    /// Nobody has looked at the photos for this, so it is no work on them and has no entry in their histories.
    fn found_in(
        &mut self,
        place: &EditOrigin,
        photos: &[FileHash],
        folder: &str,
    ) -> Result<(), CatalogError> {
        for id in photos {
            let Some(photo) = self.photo(id)? else {
                // The edit that adds the photo may still turn up.
                self.was_wide = true;
                continue;
            };
            if photo.now.add_folder(folder) {
                photo.now.changed = place.author.stamp.height;
            }
        }
        Ok(())
    }

    fn merge(
        &mut self,
        place: &EditOrigin,
        photos: &[FileHash],
        change: &PhotoChange,
        raw: &[u8],
        into: impl Fn(&Author, &mut PhotoRow, &PhotoChange, &Names) -> HistoryKind,
    ) -> Result<(), CatalogError> {
        self.state.put_payload(place.at(), raw)?;
        let mut orphaned = false;
        let mut change = change.clone();
        let names = self.with_current_names(place, &mut change)?;
        let current = self.current_versions(photos)?;
        for id in &self.in_import_order(current.keys().copied().collect())? {
            let Some(working) = self.working(id)? else {
                orphaned = true;
                continue;
            };
            let reframed = current[id].map(|by| change.reframed(by));
            let change = reframed.as_ref().unwrap_or(&change);
            let what = into(&place.author, &mut working.now, change, &names);
            working.now.changed = place.author.stamp.height;
            self.remember(place, id, what)?;
        }
        self.unknown += u64::from(orphaned);
        // The edit that adds the photo may still turn up.
        self.was_wide |= orphaned;
        self.step(place, None)
    }

    fn note_upload(&mut self, place: &EditOrigin, note: &UploadNote) -> Result<(), CatalogError> {
        // The sender's app follows the changes of photos, and has to get this one even if it was known.
        if let UploadNote::Received(_, photo, _) = note
            && let Some(working) = self.working(photo)?
        {
            working.now.changed = place.author.stamp.height;
        }
        super::upload_notes::rows(note)
            .into_iter()
            .try_for_each(|row| self.state.put_upload_note(row))
    }

    fn step(&mut self, place: &EditOrigin, added: Option<FileHash>) -> Result<(), CatalogError> {
        let Some(action) = place.context.action else {
            return Ok(());
        };
        let name = place.author.action(action);
        self.state.put_step(name, (place.at(), added))
    }

    fn remember(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
        what: HistoryKind,
    ) -> Result<(), CatalogError> {
        self.judge(place, id, &what)?;
        let row = HistoryRow {
            by: place.author.stamp,
            block_time_ms: place.block_time_ms,
            written_ms: place.context.written_ms,
            what,
        };
        self.remembered += 1;
        self.state.put_history(id, place.at(), &row)
    }

    /// The photo in the working set, read from the state on first use.
    fn working(&mut self, id: &FileHash) -> Result<Option<&mut Working>, CatalogError> {
        if self.working.len().max(self.remembered) >= WORKING_MAX {
            self.store()?;
        }
        if !self.working.contains_key(id)
            && let Some(now) = self.state.photo(id)?
        {
            let before = Some(now.clone());
            self.working.insert(*id, Box::new(Working { before, now }));
        }
        Ok(self.working.get_mut(id).map(Box::as_mut))
    }

    /// The same for the current version of a file.
    fn photo(&mut self, id: &FileHash) -> Result<Option<&mut Working>, CatalogError> {
        let current = self.state.current(id)?;
        self.working(&current)
    }

    /// The row of a file that is known to have one.
    fn row_mut(&mut self, id: &FileHash) -> Result<&mut PhotoRow, CatalogError> {
        let working = self.working(id)?.ok_or(CatalogError::Row("photos"))?;
        Ok(&mut working.now)
    }
}

/// Applies what a repeated import has brought. That keeps the photo, unless Tidy up has found it to be a copy.
fn import_again(
    author: &Author,
    row: &mut PhotoRow,
    change: &PhotoChange,
    names: &Names,
) -> PreviousValues {
    if row.is_tidied_away() {
        row.annotations.offer(author, change, names)
    } else {
        row.annotations.import_again(author, change, names)
    }
}
