//! Finds the rows of photos. Like most tables, theirs keeps the photos of one import together, so work in that order
//! touches each page once, instead of once for each photo.

use std::cell::Cell;

use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;

use crate::row::{self, PhotoRow};
use crate::storage::{ReadTable, ReadableTable, StoredValue, Table, Writer};
use crate::tables::Id;
use crate::{CatalogError, Snapshot, tables};

/// The pages of so many photos fit into the cache.
const UNSORTED_MAX: usize = if cfg!(test) { 1 } else { 2_000 };

type Encoded = &'static [u8];

/// [`tables::FIRST_HEIGHTS`] and [`tables::PHOTOS`].
pub(super) struct PhotoRows<H, R> {
    heights: H,
    rows: R,
    /// The first height of the row that was found last.
    last_height: Cell<Option<Height>>,
}

pub(super) type WritableRows<'t> =
    PhotoRows<Table<'t, Id, Height>, Table<'t, (Height, Id), Encoded>>;
type ReadOnlyRows = PhotoRows<ReadTable<Id, Height>, ReadTable<(Height, Id), Encoded>>;

impl<H: ReadableTable<Id, Height>, R: ReadableTable<(Height, Id), Encoded>> PhotoRows<H, R> {
    pub(super) fn first_height(&self, id: &FileHash) -> Result<Option<Height>, CatalogError> {
        match self.beside_last(id)? {
            Some(_) => Ok(self.last_height.get()),
            None => self.look_up_height(id),
        }
    }

    pub(super) fn get(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        let mut row = self.beside_last(id)?;
        if row.is_none() && self.look_up_height(id)?.is_some() {
            row = self.beside_last(id)?;
        }
        row.map(|row| row::decode(row.value(), "photos"))
            .transpose()
    }

    /// The row of a photo, if the same block has added it and the photo before. That is usual for work in import order.
    /// The page of the row is then in the cache, while the table of heights would need a random page for each photo.
    fn beside_last(&self, id: &FileHash) -> Result<Option<StoredValue<'_, Encoded>>, CatalogError> {
        match self.last_height.get() {
            Some(height) => Ok(self.rows.get((height, &id.0))?),
            None => Ok(None),
        }
    }

    fn look_up_height(&self, id: &FileHash) -> Result<Option<Height>, CatalogError> {
        let height = self.heights.get(&id.0)?.map(|height| height.value());
        self.last_height.set(height);
        Ok(height)
    }

    /// The same, with all that belongs to its photo even if another version is the current one.
    pub(super) fn get_as_shown(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        let Some(mut row) = self.get(id)? else {
            return Ok(None);
        };
        if let Some(current) = row.version.current {
            let mut current = self.get(&current)?.ok_or(CatalogError::Row("versions"))?;
            row.take_photo(&mut current);
            row.changed = row.changed.max(current.changed);
        }
        Ok(Some(row))
    }

    /// Sorts photos by the block that first added them, unless they are few enough for the cache.
    pub(super) fn in_import_order(
        &self,
        photos: impl IntoIterator<Item = FileHash>,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let mut photos: Vec<_> = photos.into_iter().collect();
        if photos.len() <= UNSORTED_MAX {
            return Ok(photos);
        }
        photos.sort_unstable();
        let with_height = |id| Ok((self.look_up_height(&id)?, id));
        let sorted: Result<Vec<_>, CatalogError> = photos.into_iter().map(with_height).collect();
        let mut sorted = sorted?;
        sorted.sort_unstable();
        Ok(sorted.into_iter().map(|(_, id)| id).collect())
    }
}

impl<'t> WritableRows<'t> {
    pub(super) fn open(transaction: Writer<'t>) -> Result<Self, CatalogError> {
        Ok(Self {
            heights: transaction.open_table(tables::FIRST_HEIGHTS)?,
            rows: transaction.open_table(tables::PHOTOS)?,
            last_height: Cell::default(),
        })
    }

    /// Makes the row of a new photo findable.
    pub(super) fn add(&mut self, id: &FileHash, photo: &PhotoRow) -> Result<(), CatalogError> {
        self.heights.insert(&id.0, photo.first_height)?;
        Ok(())
    }

    pub(super) fn put(&mut self, id: &FileHash, photo: &PhotoRow) -> Result<(), CatalogError> {
        let row = row::encode(photo, "photos")?;
        self.rows.insert((photo.first_height, &id.0), &*row)?;
        Ok(())
    }
}

impl ReadOnlyRows {
    /// Only the rows that pending edits have written.
    pub(super) fn into_pending(self) -> Option<Self> {
        Some(Self {
            heights: self.heights,
            rows: self.rows.into_pending()?,
            last_height: self.last_height,
        })
    }
}

impl Snapshot {
    pub(super) fn rows(&self) -> Result<ReadOnlyRows, CatalogError> {
        Ok(PhotoRows {
            heights: self.transaction.open_table(tables::FIRST_HEIGHTS)?,
            rows: self.transaction.open_table(tables::PHOTOS)?,
            last_height: Cell::default(),
        })
    }

    /// A photo's row.
    pub(super) fn row(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        self.rows()?.get(id)
    }

    /// [`PhotoRows::get_as_shown`]
    pub(super) fn row_as_shown(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        self.rows()?.get_as_shown(id)
    }
}
