//! Reads of the catalogue, all at one height.

mod history;
mod household;
mod previews;
pub(super) mod records;
mod removal;
mod unlisted;
mod versions;

use std::collections::BTreeSet;
use std::ops::Bound;

use kinfolio_chain::{BlockHash, DeviceId, EditId, Height};
use kinfolio_edits::ids::{ActionId, FileHash, ImportId};
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::payload::{ActionName, LibraryEdit, PhotoAdded};
use kinfolio_edits::photo::{HistoryEntry, LabelCount, MonthCount, PhotoFile, TimelineRow, Undone};
use kinfolio_metadata::YearMonth;
use redb::ReadTransaction;

use crate::row;
use crate::state::{EditPosition, Step};
use crate::storage::{ReadableTable, Reader};
use crate::unlisted::{ALL_DAYS, Apart, visibility};
use crate::{Catalog, CatalogError, hash, tables};
use records::whole_record;

/// The catalogue at one height. All methods fail only if the file cannot be read.
#[derive(Clone)]
pub struct Snapshot {
    pub(super) transaction: Reader,
    /// The height plus one.
    pub(super) next: Height,
    pub(super) shows_hidden: bool,
}

/// A block, with enough of its hash to tell it from the block of another history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockRef {
    /// Its height.
    pub height: Height,
    /// The beginning of its hash.
    pub hash_prefix: u64,
}

impl BlockRef {
    /// Whether it is the block with this hash.
    pub fn is(self, block: BlockHash) -> bool {
        self.hash_prefix == tables::mark(block)
    }
}

impl Snapshot {
    pub(super) fn new(transaction: ReadTransaction) -> Result<Snapshot, CatalogError> {
        let (_, next) = tables::format_and_next(&transaction)?;
        let transaction = Reader {
            transaction: transaction.into(),
            has_pending: false,
        };
        Ok(Snapshot {
            transaction,
            next,
            shows_hidden: true,
        })
    }

    /// The height of the last block applied; `None` before the founding block.
    pub fn height(&self) -> Option<Height> {
        self.next.checked_sub(1)
    }

    /// The last block applied.
    pub fn tip(&self) -> Result<Option<BlockRef>, CatalogError> {
        let meta = self.transaction.open_table(tables::META)?;
        let hash_prefix = meta.get(tables::META_TIP)?.map(|tip| tip.value());
        let both = self.height().zip(hash_prefix);
        Ok(both.map(|(height, hash_prefix)| BlockRef {
            height,
            hash_prefix,
        }))
    }

    /// A photo, also if it is in the trash.
    pub fn photo(&self, id: &FileHash) -> Result<Option<PhotoFile>, CatalogError> {
        Ok(self.photos(std::slice::from_ref(id))?.pop())
    }

    /// The photos with these ids, in the same order, without unknown ids.
    pub fn photos(&self, ids: &[FileHash]) -> Result<Vec<PhotoFile>, CatalogError> {
        let rows = self.rows()?;
        let edits = self.transaction.open_table(tables::EDITS)?;
        let mut photos = Vec::with_capacity(ids.len());
        let places = self.own_places()?;
        let unlisted = self.transaction.open_table(tables::UNLISTED)?;
        for id in ids {
            let visibility = visibility(&unlisted, id)?;
            let is_shown = self.shows_hidden || !visibility.hidden;
            let Some(row) = rows.get_as_shown(id)?.filter(|_| is_shown) else {
                continue;
            };
            photos.push(whole_record(&edits, &row, visibility, &places)?);
        }
        Ok(photos)
    }

    /// The payload of the edit at this position.
    pub(super) fn payload(&self, at: EditPosition) -> Result<Option<Vec<u8>>, CatalogError> {
        let edits = self.transaction.open_table(tables::EDITS)?;
        Ok(edits.get(at)?.map(|raw| raw.value().to_vec()))
    }

    /// The edits of an action in chain order, if it was not undone.
    pub(super) fn steps(&self, name: ActionName) -> Result<Vec<Step>, CatalogError> {
        let steps = self.transaction.open_table(tables::STEPS)?;
        let device = &name.device.0;
        let action = &name.action.0;
        let all = (device, action, 0, 0)..=(device, action, u64::MAX, u32::MAX);
        let mut found = Vec::new();
        for row in steps.range(all)? {
            let (key, added) = row?;
            let (_, _, height, index) = key.value();
            found.push(((height, index), tables::added(added.value())?));
        }
        Ok(found)
    }

    /// A device's last action that was not undone and is not in `but`, with the position of its last edit.
    pub(super) fn last_action(
        &self,
        device: DeviceId,
        but: &BTreeSet<ActionName>,
    ) -> Result<Option<ActionName>, CatalogError> {
        let actions = self.transaction.open_table(tables::ACTIONS)?;
        let all = (&device.0, 0, 0)..=(&device.0, u64::MAX, u32::MAX);
        for row in actions.range(all)?.rev() {
            let action = ActionId(*row?.1.value());
            let name = ActionName { device, action };
            if !but.contains(&name) {
                return Ok(Some(name));
            }
        }
        Ok(None)
    }

    /// A device's actions that were not undone and have an edit after this position, the last one first.
    pub(super) fn actions_after(
        &self,
        device: DeviceId,
        (height, index): EditPosition,
    ) -> Result<Vec<ActionName>, CatalogError> {
        let actions = self.transaction.open_table(tables::ACTIONS)?;
        let later = (&device.0, height, index + 1)..=(&device.0, u64::MAX, u32::MAX);
        let mut names = Vec::new();
        for row in actions.range(later)?.rev() {
            let action = ActionId(*row?.1.value());
            names.push(ActionName { device, action });
        }
        Ok(names)
    }

    /// The result of an undo; `None` if it is unknown.
    pub fn undone_by(&self, undo: &EditId) -> Result<Option<Undone>, CatalogError> {
        let undone = self.transaction.open_table(tables::UNDONE)?;
        let row = undone.get(tables::edit_key(undo))?;
        row.map(|row| row::decode(row.value(), "undone"))
            .transpose()
    }

    /// Whether the photo is known, also if it is in the trash.
    pub fn contains(&self, id: &FileHash) -> Result<bool, CatalogError> {
        let rows = self.transaction.open_table(tables::FIRST_HEIGHTS)?;
        Ok(rows.get(&id.0)?.is_some() && !self.withholds(id)?)
    }

    /// Whether the photo is known and not purged, also if it is in the trash.
    pub fn contains_unpurged(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.row(id)?.is_some_and(|row| row.purged.is_none()) && !self.withholds(id)?)
    }

    /// The import that first added the photo; `None` if it is unknown.
    pub fn added_by_import(&self, id: &FileHash) -> Result<Option<ImportId>, CatalogError> {
        Ok(self.row(id)?.map(|row| row.import))
    }

    /// Number of photos, without the trash.
    pub fn count(&self) -> Result<u64, CatalogError> {
        let all = self.transaction.open_table(tables::BY_TIME)?.len()?;
        let withheld = self.unlisted_days(ALL_DAYS, |apart, _| {
            apart == Apart::Hidden && !self.shows_hidden
        })?;
        Ok(all.saturating_sub(withheld.values().sum()))
    }

    /// Number of photos in the trash, including hidden ones.
    pub fn count_trashed(&self) -> Result<u64, CatalogError> {
        let all = self.transaction.open_table(tables::PHOTOS)?.len()?;
        let purged = self.transaction.open_table(tables::PURGED)?.len()?;
        let kept = self.transaction.open_table(tables::BY_TIME)?.len()?;
        Ok(all.saturating_sub(kept + purged + self.count_other_versions()?))
    }

    /// Number of edits that this version could not read or apply.
    pub fn unknown_edits(&self) -> Result<u64, CatalogError> {
        let meta = self.transaction.open_table(tables::META)?;
        Ok(meta
            .get(tables::META_UNKNOWN)?
            .map_or(0, |guard| guard.value()))
    }

    /// Number of edits with content that only a newer version can read. They stay in the ledger, and are applied once
    /// this device is updated.
    pub fn newer_edits(&self) -> Result<u64, CatalogError> {
        let meta = self.transaction.open_table(tables::META)?;
        Ok(meta
            .get(tables::META_NEWER)?
            .map_or(0, |guard| guard.value()))
    }

    /// The record written when a photo was added, without the change that has led to it; `None` if it is unknown.
    pub fn added(&self, id: &FileHash) -> Result<Option<PhotoAdded>, CatalogError> {
        let Some(row) = self.row(id)? else {
            return Ok(None);
        };
        let words = self.payload(row.facts)?.ok_or(CatalogError::Row("edits"))?;
        match LibraryEdit::decode(&words) {
            Ok(LibraryEdit::PhotoAdded(photo)) => Ok(Some(PhotoAdded {
                change: None,
                ..*photo
            })),
            _ => Err(CatalogError::Row("edits")),
        }
    }

    /// Up to `limit` photos whose files this version has to read again, ordered by id, after the photo `after`.
    pub fn outdated(
        &self,
        after: Option<FileHash>,
        limit: usize,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let outdated = self.transaction.open_table(tables::OUTDATED)?;
        let from = match &after {
            Some(id) => Bound::Excluded(&id.0),
            None => Bound::Unbounded,
        };
        let rows = outdated.range((from, Bound::Unbounded))?;
        let ids = rows.take(limit).map(|row| Ok(FileHash(*row?.0.value())));
        ids.collect()
    }

    /// Whether this version has to read the photo's file again.
    pub fn is_outdated(&self, id: &FileHash) -> Result<bool, CatalogError> {
        let outdated = self.transaction.open_table(tables::OUTDATED)?;
        Ok(outdated.get(&id.0)?.is_some())
    }

    /// Photos whose last change is above a height (`None`: all photos), each once and ordered by height. Also returns
    /// the height up to which the list is complete: it ends at the first full height with `limit` photos or more.
    /// Call it again from there until the snapshot's own height is reached.
    pub fn changed_since(
        &self,
        height: Option<Height>,
        limit: usize,
    ) -> Result<(Vec<FileHash>, Option<Height>), CatalogError> {
        let changed = self.transaction.open_table(tables::CHANGED)?;
        let from = height.map_or(0, |height| height.saturating_add(1));
        let mut ids = Vec::new();
        let mut last = None;
        for row in changed.range((from, &[0; 32])..)? {
            let (key, _) = row?;
            let (height, id) = key.value();
            if ids.len() >= limit && last != Some(height) {
                return Ok((ids, last));
            }
            ids.push(FileHash(*id));
            last = Some(height);
        }
        Ok((ids, self.height()))
    }

    /// Number of photos whose last change is above a height (`None`: all photos).
    pub fn count_changed_since(&self, height: Option<Height>) -> Result<u64, CatalogError> {
        let changed = self.transaction.open_table(tables::CHANGED)?;
        let Some(height) = height else {
            return Ok(changed.len()?);
        };
        let mut rows = changed.range((height.saturating_add(1), &[0; 32])..)?;
        rows.try_fold(0, |count, row| Ok(row.map(|_| count + 1)?))
    }

    /// The devices named in the chain, by id, with their names.
    pub fn devices(&self) -> Result<Vec<(DeviceId, String)>, CatalogError> {
        let devices = self.transaction.open_table(tables::DEVICES)?;
        let mut named = Vec::new();
        for row in devices.iter()? {
            let (id, name) = row?;
            named.push((DeviceId(*id.value()), name.value().to_owned()));
        }
        Ok(named)
    }

    /// SHA-256 of the whole state, which is equal on all devices that applied the same blocks. Reads every row.
    pub fn state_hash(&self) -> Result<[u8; 32], CatalogError> {
        hash::state_hash(&self.transaction.transaction)
    }
}

/// The same reads, each on a new snapshot.
impl Catalog {
    /// [`Snapshot::photo`]
    pub fn photo(&self, id: &FileHash) -> Result<Option<PhotoFile>, CatalogError> {
        self.snapshot()?.photo(id)
    }

    /// [`Snapshot::photos`]
    pub fn photos(&self, ids: &[FileHash]) -> Result<Vec<PhotoFile>, CatalogError> {
        self.snapshot()?.photos(ids)
    }

    /// [`Snapshot::contains`]
    pub fn contains(&self, id: &FileHash) -> Result<bool, CatalogError> {
        self.snapshot()?.contains(id)
    }

    /// [`Snapshot::added_by_import`]
    pub fn added_by_import(&self, id: &FileHash) -> Result<Option<ImportId>, CatalogError> {
        self.snapshot()?.added_by_import(id)
    }

    /// [`Snapshot::count`]
    pub fn count(&self) -> Result<u64, CatalogError> {
        self.snapshot()?.count()
    }

    /// [`View::months`](super::View::months)
    pub fn months(&self) -> Result<Vec<MonthCount>, CatalogError> {
        self.view()?.months()
    }

    /// [`View::month`](super::View::month)
    pub fn month(&self, month: YearMonth) -> Result<Vec<TimelineRow>, CatalogError> {
        self.view()?.month(month, 0, usize::MAX)
    }

    /// [`Snapshot::labels`]
    pub fn labels(&self, list: LabelKind) -> Result<Vec<LabelCount>, CatalogError> {
        self.snapshot()?.labels(list)
    }

    /// [`Snapshot::history`]
    pub fn history(&self, id: &FileHash) -> Result<Vec<HistoryEntry>, CatalogError> {
        self.snapshot()?.history(id)
    }

    /// [`Snapshot::changed_since`]
    pub fn changed_since(
        &self,
        height: Option<Height>,
        limit: usize,
    ) -> Result<(Vec<FileHash>, Option<Height>), CatalogError> {
        self.snapshot()?.changed_since(height, limit)
    }

    /// [`Snapshot::state_hash`]
    pub fn state_hash(&self) -> Result<[u8; 32], CatalogError> {
        self.snapshot()?.state_hash()
    }
}
