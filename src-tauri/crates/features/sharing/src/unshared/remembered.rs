//! Remembers how each photo of a shared album has compared with its links. Otherwise one star on one photo would make
//! the worker read the record of every shared photo again.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use kinfolio_catalog::publication::ListEntry;
use kinfolio_catalog::{Cursor, FileHash, LinkId, View};
use kinfolio_core::error::Result;

use super::Change;

/// The comparisons of all shared albums.
#[derive(Default)]
pub(crate) struct Remembered {
    /// No photo that is remembered has changed up to here.
    cursor: Cursor,
    pub(crate) albums: HashMap<String, Comparisons>,
}

/// The comparisons of one album.
#[derive(Default)]
pub(crate) struct Comparisons {
    links: Vec<LinkId>,
    lists: Vec<BTreeMap<FileHash, ListEntry>>,
    /// `None` if visitors have the photo as it is.
    pub(crate) photos: HashMap<FileHash, Option<Arc<Change>>>,
}

impl Remembered {
    /// Forgets the photos that have changed since the last call. It blocks.
    pub(crate) fn follow(mut self, view: &View) -> Result<Self> {
        let count: usize = self.albums.values().map(|album| album.photos.len()).sum();
        if count == 0 || view.count_changes(self.cursor)? > 4 * count as u64 {
            self.albums.clear();
            self.cursor = view.cursor();
        }
        while self.cursor != view.cursor() {
            let (changed, cursor) = view.changes(self.cursor, usize::MAX)?;
            for album in self.albums.values_mut() {
                for id in &changed {
                    album.photos.remove(id);
                }
            }
            self.cursor = cursor;
        }
        Ok(self)
    }
}

impl Comparisons {
    /// Forgets the photos about which these lists say something else than the last ones.
    pub(crate) fn follow(&mut self, links: Vec<LinkId>, lists: Vec<BTreeMap<FileHash, ListEntry>>) {
        if links != self.links {
            self.photos.clear();
        }
        for (before, now) in self
            .lists
            .iter()
            .zip(&lists)
            .filter(|(before, now)| before != now)
        {
            self.photos.retain(|id, _| before.get(id) == now.get(id));
        }
        (self.links, self.lists) = (links, lists);
    }

    /// The lists of the album's links.
    pub(crate) fn lists(&self) -> &[BTreeMap<FileHash, ListEntry>] {
        &self.lists
    }
}
