//! Which files belong together, with pending edits.

use std::collections::{BTreeMap, BTreeSet};

use super::{Layer, PendingState};
use crate::catalog::CatalogError;
use crate::catalog::items::{ReadItems, WriteItems};
use crate::catalog::listing::Counts;
use crate::catalog::row::PhotoRow;
use crate::catalog::snapshot::Snapshot;
use crate::photo_id::PhotoId;

/// What pending edits change about items.
#[derive(Clone, Default)]
pub(in crate::catalog) struct PendingItems {
    clues: BTreeSet<(u64, PhotoId)>,
    pub(in crate::catalog) heads: BTreeMap<PhotoId, Option<PhotoId>>,
    parts: BTreeSet<(PhotoId, PhotoId)>,
    /// Differences of the counts of files that are not shown on their own.
    pub(in crate::catalog) counts: Counts,
}

/// The layer on top of its snapshot, for reading.
pub(in crate::catalog) struct Layered<'a> {
    pub(in crate::catalog) below: &'a Snapshot,
    pub(in crate::catalog) layer: &'a Layer,
}

impl ReadItems for Layered<'_> {
    fn file(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
        match self.layer.photos.get(id) {
            Some(layered) => Ok(Some(layered.now.clone())),
            None => self.below.row(id),
        }
    }

    /// Includes files that no longer have the key. Their rows tell.
    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<PhotoId>, CatalogError> {
        let mut found = self.below.found(key, limit)?;
        let lowest = (key, PhotoId([0; 32]));
        let highest = (key, PhotoId([255; 32]));
        let here = self.layer.items.clues.range(lowest..=highest);
        found.extend(here.take(limit).map(|(_, id)| *id));
        while found.len() > limit {
            found.pop_last();
        }
        Ok(found)
    }

    fn head(&self, id: &PhotoId) -> Result<Option<PhotoId>, CatalogError> {
        match self.layer.items.heads.get(id) {
            Some(head) => Ok(*head),
            None => self.below.head(id),
        }
    }

    fn parts(&self, id: &PhotoId) -> Result<Vec<PhotoId>, CatalogError> {
        let items = &self.layer.items;
        let mut parts = self.below.parts(id)?;
        parts.retain(|part| !items.heads.contains_key(part));
        let here = items
            .parts
            .range((*id, PhotoId([0; 32]))..=(*id, PhotoId([255; 32])));
        parts.extend(here.map(|(_, part)| *part));
        Ok(parts)
    }
}

impl PendingState<'_> {
    fn layered(&self) -> Layered<'_> {
        Layered {
            below: self.below,
            layer: self.layer,
        }
    }
}

impl ReadItems for PendingState<'_> {
    fn file(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
        self.layered().file(id)
    }

    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<PhotoId>, CatalogError> {
        self.layered().found(key, limit)
    }

    fn head(&self, id: &PhotoId) -> Result<Option<PhotoId>, CatalogError> {
        self.layered().head(id)
    }

    fn parts(&self, id: &PhotoId) -> Result<Vec<PhotoId>, CatalogError> {
        self.layered().parts(id)
    }
}

impl WriteItems for PendingState<'_> {
    fn put_key(&mut self, key: u64, id: &PhotoId, is_there: bool) -> Result<(), CatalogError> {
        let clues = &mut self.layer.items.clues;
        match is_there {
            true => clues.insert((key, *id)),
            false => clues.remove(&(key, *id)),
        };
        Ok(())
    }

    fn put_head(
        &mut self,
        id: &PhotoId,
        before: Option<PhotoId>,
        now: Option<PhotoId>,
    ) -> Result<(), CatalogError> {
        let items = &mut self.layer.items;
        if let Some(head) = before {
            items.parts.remove(&(head, *id));
        }
        if let Some(head) = now.filter(|head| head != id) {
            items.parts.insert((head, *id));
        }
        items.heads.insert(*id, now);
        Ok(())
    }
}
