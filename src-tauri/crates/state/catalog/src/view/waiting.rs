//! The changes that wait, and what is left of each.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_edits::merge::Stamp;

use super::View;
use crate::{
    CatalogError, DeviceId, FileChange, FileHash, HistoryEvent, LibraryEdit, PhotoChange,
    WaitingChange, tables, waiting_rows,
};

/// A change that waits.
#[derive(Clone, Debug)]
pub struct WaitingRecord {
    /// Its record.
    pub change: WaitingChange,
    /// The device that has made the change.
    pub author: DeviceId,
    /// When that was, in Unix milliseconds, if it is known.
    pub written_ms: Option<i64>,
    /// The edits that apply it now. They leave out what was set again since, so there may be none.
    pub edits: Vec<LibraryEdit>,
}

/// Methods fail only if the file cannot be read.
impl View {
    /// The number of changes that wait, including those of which nothing is left.
    pub fn count_waiting(&self) -> Result<u64, CatalogError> {
        let table = self.transaction.open_table(tables::SETTINGS)?;
        waiting_rows::count(&table)
    }

    /// Those of the changes that wait for which `is_wanted` holds, the oldest first.
    pub fn waiting(
        &self,
        is_wanted: impl Fn(&WaitingChange) -> bool,
    ) -> Result<Vec<WaitingRecord>, CatalogError> {
        let mut all = Vec::new();
        for (_, row) in waiting_rows::rows(&self.transaction.open_table(tables::SETTINGS)?)? {
            let payload = self.payload(row.by.position())?.unwrap_or_default();
            let read =
                LibraryEdit::decode_with(&payload).map_err(|_| CatalogError::Row("edits"))?;
            let LibraryEdit::Waiting(change) = read.edit else {
                return Err(CatalogError::Row("edits"));
            };
            if is_wanted(&change) {
                all.push(WaitingRecord {
                    edits: self.rest_of(&change.edit, row.by)?,
                    change: *change,
                    author: row.by.edit().device,
                    written_ms: read.context.written_ms,
                });
            }
        }
        Ok(all)
    }

    /// What is left of a payload that was held by this edit. For example, nothing is left of showing a photo again if
    /// somebody has hidden it afterwards.
    fn rest_of(&self, payload: &[u8], held: Stamp) -> Result<Vec<LibraryEdit>, CatalogError> {
        Ok(match LibraryEdit::decode(payload) {
            Ok(LibraryEdit::Change { photos, change }) => {
                let rest = self.rest_of_change(&photos, &change, held)?;
                Vec::from_iter(rest.map(|(photos, change)| LibraryEdit::Change { photos, change }))
            }
            Ok(LibraryEdit::Found { photos, change }) => {
                let rest = self.rest_of_change(&photos, &change, held)?;
                Vec::from_iter(rest.map(|(photos, change)| LibraryEdit::Found { photos, change }))
            }
            Ok(LibraryEdit::FileChanged(change)) => {
                Vec::from_iter(self.rest_of_file_change(&change, held)?)
            }
            // No other kinds are ever held. A thief's record must not have the family write its tokens or purges.
            Ok(LibraryEdit::Settings(change)) => {
                let (harmless, _) = crate::pending_rights::split(change);
                vec![LibraryEdit::Settings(harmless)]
            }
            Ok(
                edit @ (LibraryEdit::PhotoAdded(_)
                | LibraryEdit::FilesMoved(_)
                | LibraryEdit::FoundIn { .. }
                | LibraryEdit::LabelMoved(_)
                | LibraryEdit::Place(_)
                | LibraryEdit::Undo(_)),
            ) => vec![edit],
            _ => Vec::new(),
        })
    }

    /// The photos by what is left of a change for them.
    fn rest_of_change(
        &self,
        photos: &[FileHash],
        change: &PhotoChange,
        held: Stamp,
    ) -> Result<impl Iterator<Item = (Vec<FileHash>, PhotoChange)> + use<>, CatalogError> {
        let mut by_rest = BTreeMap::<Bytes, (Vec<FileHash>, PhotoChange)>::new();
        for id in photos {
            let mut rest = change.clone();
            for entry in self.history_after(id, held.position())? {
                if let HistoryEvent::Changed { change, .. } = entry.what {
                    rest.leave_to(&change);
                }
            }
            let is_purged = self.row(id)?.is_some_and(|row| row.purged.is_some());
            if rest != PhotoChange::default() && !is_purged {
                let (photos, change) = (Vec::new(), rest.clone());
                let key = LibraryEdit::Change { photos, change }.encode();
                by_rest.entry(key).or_insert((Vec::new(), rest)).0.push(*id);
            }
        }
        Ok(by_rest.into_values())
    }

    fn rest_of_file_change(
        &self,
        held: &FileChange,
        by: Stamp,
    ) -> Result<Option<LibraryEdit>, CatalogError> {
        let file = self.versions(&held.file)?.pop().unwrap_or(held.file);
        let photo = self.photo(&file)?.filter(|photo| !photo.purged);
        let Some(latest) = photo.and_then(|photo| photo.metadata.contents) else {
            return Ok(None);
        };
        let current = self.current(&file)?;
        let rest = FileChange {
            earlier: current,
            file,
            before: held.before_rest(&latest.values),
            after: latest.values,
            sidecar: Vec::new(),
            is_withheld: false,
            edit: held.edit.filter(|_| file != current),
        };
        // A turned or edited version is not shown while its change is held.
        let is_waiting = match rest.edit {
            Some(_) => !self.has_later_choice(&held.file, by)?,
            None => held.earlier != held.file && held.earlier == current,
        };
        let rest = FileChange {
            edit: rest.edit.filter(|_| is_waiting),
            ..rest
        };
        let is_left = rest.difference() != PhotoChange::default() || is_waiting;
        Ok(is_left.then(|| LibraryEdit::FileChanged(Box::new(rest))))
    }

    /// Whether a person has chosen a version of a photo after an edit, or a program has edited its picture again.
    fn has_later_choice(&self, file: &FileHash, edit: Stamp) -> Result<bool, CatalogError> {
        let mut later = self.history_after(file, edit.position())?.into_iter();
        Ok(later.any(|entry| match entry.what {
            HistoryEvent::Changed { change, .. } => change.version.is_some(),
            HistoryEvent::FileChanged(change) => change.edit.is_some(),
            _ => false,
        }))
    }
}
