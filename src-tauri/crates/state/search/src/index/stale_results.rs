//! Keeps results right while the index is behind the catalogue: for a moment after each change, and for as long as a
//! full disk blocks it. Photos whose documents are out of date are judged by their records.

use std::sync::Arc;

use kinfolio_catalog::{Cursor, FileHash, Naming, PhotoFile, View};

use super::{Index, IndexError};
use crate::compile::any_photo;
use crate::documents::Documents;
use crate::filter::Filter;
use crate::marks::Bit;
use crate::page;
use crate::query::{Query, Sort};

/// Most changed photos that a search compares with its whole query. That costs as much as indexing them. If there are
/// more, it only leaves out those that are trashed, hidden or purged.
const COMPARED_MAX: usize = 2_000;

impl Index {
    /// The documents, and a filter for the matches among them that still match in this view.
    pub(super) fn corrected(
        &self,
        view: &View,
        query: &Query,
    ) -> Result<(Arc<Documents>, Filter), IndexError> {
        // In this order, the documents have at least all changes up to the cursor.
        let cursor = self.cursor();
        let documents = self.documents();
        let filter = self.compiled(&documents, view, query)?;
        let changed = self.changed_after(view, cursor)?;
        let wrong = match changed.len() {
            0 => return Ok((documents, filter)),
            1..=COMPARED_MAX => self.former_matches(&documents, view, query, changed)?,
            _ => view.not_shown(changed, query.mentions_trash())?,
        };
        let others = Filter::Not(Box::new(any_photo(&self.inner.fields, &wrong)));
        Ok((documents, Filter::all([filter, others])))
    }

    /// The photos that have changed after the cursor. Some may come twice.
    fn changed_after(&self, view: &View, mut cursor: Cursor) -> Result<Vec<FileHash>, IndexError> {
        let mut changed = Vec::new();
        // The index is empty, or newer than the view.
        if cursor.height.is_none() || cursor.height > view.height() {
            return Ok(changed);
        }
        if !view.continues(cursor)? {
            // Their pending edits may have been dropped.
            changed = self.all(&Filter::Bit(Bit::Pending))?;
        }
        while cursor != view.cursor() {
            let (ids, upto) = view.changes(cursor, usize::MAX)?;
            changed.extend(ids);
            cursor = upto;
        }
        Ok(changed)
    }

    /// Those of the changed photos whose documents match, and whose records do not.
    fn former_matches(
        &self,
        documents: &Documents,
        view: &View,
        query: &Query,
        mut changed: Vec<FileHash>,
    ) -> Result<Vec<FileHash>, IndexError> {
        // A document also has the words of the files that belong to its photo.
        changed.extend(view.alike_files(&changed)?);
        let filter = Filter::all([
            any_photo(&self.inner.fields, &changed),
            self.compiled(documents, view, query)?,
        ]);
        let mut found = page::find(documents, &filter, Sort::Newest, None, changed.len())?.ids;
        let mut records = view.photos(&found)?;
        records.retain(PhotoFile::is_current);
        let queries = std::slice::from_ref(query);
        let mut matching = self
            .matching(view, queries, &records, Naming::Current)?
            .concat();
        matching.sort_unstable();
        found.retain(|id| matching.binary_search(id).is_err());
        Ok(found)
    }
}
