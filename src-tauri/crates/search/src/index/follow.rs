//! Updates the index from the catalogue: changes in blocks and pending edits. The cost depends on the number of
//! changes, not on the size of the library.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

use kinfolio_catalog::{Height, PhotoId, Revision, View};
use parking_lot::MutexGuard;
use tantivy::query::TermSetQuery;
use tantivy::{IndexReader, IndexWriter, TantivyError, Term};

use super::{Index, IndexError, PAYLOAD, next_of};
use crate::filter::Filter;
use crate::page::{self, SegmentRows};
use crate::query::{Flag, Sort};
use crate::schema::{FORMAT, Fields};
use crate::words::WordCache;

/// Number of photos read from the catalogue at a time.
const FOLLOW_PHOTOS: usize = 2_000;
/// Number of photos in a commit, so that a long rebuild can resume after a crash.
const COMMIT_PHOTOS: usize = 100_000;

/// The index writer, with the state of its last update.
pub(super) struct Writer {
    index: IndexWriter,
    /// Photos whose documents include pending edits.
    pending: BTreeSet<PhotoId>,
    /// The last revision of the view that was indexed; 0 in a new process.
    revision: Revision,
}

impl Writer {
    pub(super) fn new(index: IndexWriter, pending: BTreeSet<PhotoId>) -> Writer {
        Writer {
            index,
            pending,
            revision: 0,
        }
    }
}

/// Photos whose documents are marked as including pending edits.
pub(super) fn marked(
    fields: &Fields,
    reader: &IndexReader,
    briefs: &SegmentRows,
) -> Result<BTreeSet<PhotoId>, TantivyError> {
    let term = Term::from_field_text(fields.flag, Flag::Pending.token());
    let filter = Filter::Term(term);
    let searcher = reader.searcher();
    let mut found = BTreeSet::new();
    let mut after = None;
    loop {
        let limit = page::PAGE_LIMIT_MAX;
        let page = page::find(&searcher, briefs, &filter, Sort::Newest, after, limit)?;
        found.extend(page.ids);
        let Some(next) = page.next else {
            return Ok(found);
        };
        after = page::cursor(&next, Sort::Newest).ok();
    }
}

impl Index {
    /// Indexes all changes since the last call; returns the new height. Later searches include them. If the index is
    /// ahead of its catalogue, it belongs to another history and is rebuilt.
    ///
    /// # Errors
    /// If the index or the catalogue cannot be read, or the disk is full; the index is then unchanged.
    pub fn follow(&self, view: &View) -> Result<Option<Height>, IndexError> {
        let mut writer = self.writer();
        let followed = self.take_over(&mut writer, view);
        *self.inner.progress.lock() = None;
        if followed.is_err() {
            // Ignore errors of the rollback, and report the original one.
            let _ = writer.index.rollback();
            let _ = writer.index.garbage_collect_files().wait();
        }
        followed
    }

    /// How many photos are done, and how many there are to do, if the index is far behind the view.
    ///
    /// # Errors
    /// If the catalogue cannot be read.
    pub fn progress(&self, view: &View) -> Result<Option<(u64, u64)>, IndexError> {
        let running = *self.inner.progress.lock();
        let (done, all) = match running {
            Some(running) => running,
            None => (0, view.snapshot().count_changed_since(self.height())?),
        };
        Ok((all > FOLLOW_PHOTOS as u64).then_some((done, all)))
    }

    /// Deletes all documents, so that the index is rebuilt. Needed if the catalogue has switched to another history.
    ///
    /// # Errors
    /// If the disk fails; the index is then unchanged.
    pub fn begin_again(&self) -> Result<(), IndexError> {
        let mut writer = self.writer();
        writer.index.delete_all_documents()?;
        writer.pending.clear();
        writer.revision = 0;
        self.commit(&mut writer.index, None)
    }

    fn writer(&self) -> MutexGuard<'_, Writer> {
        // After a panic there can be uncommitted documents. The next rollback, or indexing the same photos again,
        // corrects this.
        self.inner.writer.lock()
    }

    fn take_over(&self, writer: &mut Writer, view: &View) -> Result<Option<Height>, IndexError> {
        let snapshot = view.snapshot();
        let target = snapshot.height();
        let mut height = self.height();
        let mut uncommitted = 0;
        if height > target {
            writer.index.delete_all_documents()?;
            height = None;
            uncommitted = 1;
        }
        // A snapshot contains every photo once, so an initially empty index has nothing to replace.
        let replace = height.is_some();
        let (mut done, all) = (0, snapshot.count_changed_since(height)?);
        while height < target {
            let (ids, upto) = snapshot.changed_since(height, FOLLOW_PHOTOS)?;
            let ids = view.in_import_order(ids)?;
            let changed: BTreeSet<_> = ids.iter().collect();
            // One block can change any number of photos.
            for some in ids.chunks(FOLLOW_PHOTOS) {
                self.put(&writer.index, view, some, replace)?;
                if replace {
                    let alike = view.alike_files(some)?.into_iter();
                    let alike: Vec<_> = alike.filter(|id| !changed.contains(id)).collect();
                    self.put(&writer.index, view, &alike, true)?;
                }
                done += some.len() as u64;
                *self.inner.progress.lock() = Some((done, all));
            }
            uncommitted += ids.len();
            height = upto;
            if uncommitted >= COMMIT_PHOTOS {
                self.commit(&mut writer.index, height)?;
                uncommitted = 0;
            }
        }
        let ended = writer.pending.iter().filter(|id| !view.is_pending(id));
        let mut touched: Vec<_> = ended.copied().collect();
        touched.extend(view.pending_since(writer.revision));
        touched.extend(view.alike_files(&touched)?);
        for ids in touched.chunks(FOLLOW_PHOTOS) {
            self.put(&writer.index, view, ids, true)?;
        }
        uncommitted += touched.len();
        if uncommitted > 0 {
            self.commit(&mut writer.index, height)?;
        }
        writer.pending = view.pending_since(0).collect();
        writer.revision = view.revision();
        self.inner.next.store(next_of(height), Ordering::Release);
        Ok(height)
    }

    /// Writes the documents of photos. With `replace`, deletes earlier ones first.
    fn put(
        &self,
        index: &IndexWriter,
        view: &View,
        ids: &[PhotoId],
        replace: bool,
    ) -> Result<(), IndexError> {
        let fields = &self.inner.fields;
        if replace && !ids.is_empty() {
            // Each deletion takes 1.5 KB until the next commit, so they are combined.
            let terms = ids.iter().map(|id| fields.id_term(id));
            index.delete_query(Box::new(TermSetQuery::new(terms)))?;
        }
        let photos = view.photos(ids)?;
        let mut cache = WordCache::default();
        for photo in photos.into_iter().filter(|photo| !photo.purged) {
            let parts: Vec<_> = view.parts(&photo.id)?.iter().map(|part| part.id).collect();
            let parts = match parts.as_slice() {
                [] => Vec::new(),
                parts => view.photos(parts)?,
            };
            let is_part = view.is_part(&photo.id)?;
            index.add_document(fields.document_in_item(&photo, is_part, &parts, &mut cache))?;
        }
        Ok(())
    }

    fn commit(&self, index: &mut IndexWriter, height: Option<Height>) -> Result<(), IndexError> {
        let mut commit = index.prepare_commit()?;
        commit.set_payload(&format!("{PAYLOAD} {FORMAT} {}", next_of(height)));
        commit.commit()?;
        self.inner.reader.reload()?;
        self.inner.briefs.follow(&self.inner.reader.searcher())?;
        self.inner.next.store(next_of(height), Ordering::Release);
        Ok(())
    }
}
