//! Updates the index from the catalogue: changes in blocks and pending edits. The cost depends on the number of
//! changes, not on the size of the library. A photo gets a new document only if more than its marks have changed.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use kinfolio_catalog::{BlockRef, Cursor, FileHash, Height, Naming, OwnPlace, View};
use tantivy::TantivyError;
use tantivy::query::TermSetQuery;

use super::writer::Writer;
use super::{Commit, Index, IndexError};
use crate::compile::{token, within};
use crate::documents::Documents;
use crate::filter::Filter;
use crate::geo::Circle;
use crate::marks::Bit;
use crate::marks::store::{Change, MarkStore};
use crate::query::Sort;
use crate::schema::short_id;
use crate::vocabulary::for_each_term;
use crate::words::WordCache;
use crate::{page, place_terms};

/// Number of photos read from the catalogue at a time.
pub(super) const FOLLOW_PHOTOS: usize = 2_000;
/// Number of photos in a commit, so that a long rebuild can resume after a crash.
/// Smaller commits are slower, and save hardly any memory.
pub(super) const COMMIT_PHOTOS: usize = 100_000;

/// Why photos are compared with the catalogue.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reason {
    /// They are the next ones for an index that was empty, so all others follow too.
    Filling,
    Changed,
    /// They have changed since an update that may have ended early. Other files may then reflect a state of theirs
    /// that the index has never stored, so these files are compared too.
    Resumed,
    /// An own place has changed, which their rows do not show.
    Misplaced,
}

/// What has to be done after the marks of some photos were stored.
#[derive(Default)]
struct Work {
    /// The photos whose documents have to go.
    deleted: Vec<FileHash>,
    /// The photos that need a document, each with the files that belong to it.
    added: Vec<(FileHash, Vec<FileHash>)>,
    /// The photos whose change may have an effect on other files.
    influential: Vec<FileHash>,
}

impl Index {
    /// All photos that match.
    pub(super) fn all(&self, filter: &Filter) -> Result<Vec<FileHash>, TantivyError> {
        let documents = self.documents();
        let mut found = Vec::new();
        let mut after = None;
        loop {
            let page = page::find(
                &documents,
                filter,
                Sort::Newest,
                after,
                page::PAGE_LIMIT_MAX,
            )?;
            found.extend(page.ids);
            let Some(next) = page.next else {
                return Ok(found);
            };
            after = page::cursor(&next, Sort::Newest).ok();
        }
    }

    /// The photos whose documents lack one of these places that they lie in, or have another one.
    fn misplaced(&self, places: &[OwnPlace]) -> Result<Vec<FileHash>, TantivyError> {
        let fields = &self.inner.fields;
        let mut gone = BTreeSet::new();
        let mut wrong = Vec::new();
        for segment in &self.documents().segments {
            for_each_term(segment, fields.area, place_terms::OWN, |term| {
                gone.extend([term.to_owned()]);
            })?;
        }
        for place in places {
            let term = place_terms::of_own(place);
            let circle = Circle {
                lat: place.centre.lat,
                lon: place.centre.lon,
                radius_m: place.radius_m.into(),
            };
            wrong.push(Filter::all([
                Filter::Not(Box::new(token(fields.area, &term))),
                within(fields, circle),
            ]));
            gone.remove(&term);
        }
        wrong.extend(gone.iter().map(|term| token(fields.area, term)));
        if wrong.is_empty() {
            Ok(Vec::new())
        } else {
            self.all(&Filter::Any(wrong))
        }
    }

    /// Indexes all changes since the last call; returns the new height. Later searches include them. If the index is
    /// ahead of its catalogue, it belongs to another history and is rebuilt. The first call also rebuilds an index that
    /// has more or fewer photos than the catalogue.
    ///
    /// # Errors
    /// If the index or the catalogue cannot be read, or the disk is full. Searches then find what they did before, or
    /// some of the changes.
    pub fn follow(&self, view: &View) -> Result<Option<Height>, IndexError> {
        self.follow_until(view, &|| false)
    }

    /// The same, but it ends early once `should_stop` says so, and keeps what it has done.
    ///
    /// # Errors
    /// Those of [`Index::follow`].
    pub fn follow_until(
        &self,
        view: &View,
        should_stop: &dyn Fn() -> bool,
    ) -> Result<Option<Height>, IndexError> {
        let followed = self.write(|writer| {
            self.take_over(writer, view, should_stop)?;
            if self.cursor() == view.cursor() && self.is_stale(writer, view)? {
                self.clear(writer)?;
                self.inner.is_counted.store(true, Ordering::Relaxed);
                self.take_over(writer, view, should_stop)?;
            }
            Ok(())
        });
        *self.inner.progress.lock() = None;
        followed.map(|()| self.height())
    }

    /// How many photos are done, and how many there are to do, if the index is far behind the view.
    ///
    /// # Errors
    /// If the catalogue cannot be read.
    pub fn progress(&self, view: &View) -> Result<Option<(u64, u64)>, IndexError> {
        let running = *self.inner.progress.lock();
        let (done, all) = match running {
            Some(running) => running,
            None => (0, view.count_changes(self.cursor())?),
        };
        Ok((all > FOLLOW_PHOTOS as u64).then_some((done, all)))
    }

    /// Deletes all documents, so that the index is rebuilt. Needed if the catalogue has switched to another history.
    ///
    /// # Errors
    /// If the disk fails; the index is then unchanged.
    pub fn begin_again(&self) -> Result<(), IndexError> {
        self.write(|writer| self.clear(writer))
    }

    /// Runs an update on top of the last commit.
    fn write(
        &self,
        update: impl FnOnce(&mut Writer) -> Result<(), IndexError>,
    ) -> Result<(), IndexError> {
        let writer = &mut *self.inner.writer.lock();
        let has_failed = std::mem::replace(&mut writer.has_failed, true);
        if matches!(self.inner.dir.join("meta.json").try_exists(), Ok(false)) {
            self.create_again(writer)?;
        } else if has_failed {
            self.return_to_last_commit(writer)?;
        }
        if let Err(error) = update(writer) {
            // This frees the disk space of unfinished files. Its own error would hide the first one.
            let _ = writer.roll_back_documents();
            return Err(error);
        }
        writer.has_failed = false;
        Ok(())
    }

    /// Somebody may delete the folder while the index is open. Searches keep the files that they have open until the
    /// new ones are complete.
    fn create_again(&self, writer: &mut Writer) -> Result<(), IndexError> {
        tracing::warn!("the search index was deleted, and is being rebuilt");
        let dir = &self.inner.dir;
        std::fs::create_dir_all(dir).map_err(|source| IndexError::Io {
            path: dir.clone(),
            source,
        })?;
        // Unlike a deletion by query, this does not read the old segments. The rollback renews the writer's stamps.
        writer.documents.delete_all_documents()?;
        writer.marks.clear();
        writer.commit(dir, Cursor::default(), None)?;
        writer.roll_back_documents()?;
        *self.inner.cursor.lock() = Cursor::default();
        Ok(())
    }

    /// A commit may be on disk although it has failed, so everything is read from there.
    fn return_to_last_commit(&self, writer: &mut Writer) -> Result<(), IndexError> {
        writer.roll_back_documents()?;
        writer.marked.clear();
        let commit = Commit::last(writer.documents.index())?;
        match MarkStore::read(&self.inner.dir, commit.marks) {
            Ok(marks) => writer.marks = marks,
            Err(why) => {
                tracing::warn!(%why, "the search index is being rebuilt");
                return self.clear(writer);
            }
        }
        self.inner.reader.reload()?;
        let numbering = Arc::clone(&self.documents().numbering);
        let documents = Documents::read(self.inner.reader.searcher(), &writer.marks, numbering)?;
        self.publish(documents, commit.cursor);
        Ok(())
    }

    /// The folder may be from another copy of the library, and the ledger may lack the block of [`Index::origin`]
    /// that would show it. It is checked only once, while searches still wait for the index.
    fn is_stale(&self, writer: &Writer, view: &View) -> Result<bool, IndexError> {
        if self.inner.is_counted.load(Ordering::Relaxed) {
            return Ok(false);
        }
        let documents = self.documents().searcher.num_docs();
        let photos = view.count()? + view.count_trashed()?;
        let is_stale = documents != photos || writer.marks.len() as u64 != photos;
        if is_stale {
            tracing::warn!(documents, photos, "the search index is being rebuilt");
        }
        self.inner.is_counted.store(!is_stale, Ordering::Relaxed);
        Ok(is_stale)
    }

    fn clear(&self, writer: &mut Writer) -> Result<(), IndexError> {
        writer.delete_all()?;
        self.commit(writer, Cursor::default(), None)
    }

    fn take_over(
        &self,
        writer: &mut Writer,
        view: &View,
        should_stop: &dyn Fn() -> bool,
    ) -> Result<(), IndexError> {
        let was_complete = std::mem::take(&mut writer.is_complete);
        let mut cursor = self.cursor();
        let origin = view.tip()?;
        let mut uncommitted = 0;
        if cursor.height > view.height() {
            writer.delete_all()?;
            (cursor, uncommitted) = (Cursor::default(), 1);
        }
        let was_empty = cursor.height.is_none();
        if !view.continues(cursor)? {
            // Their pending edits may be gone without a trace.
            let pending = self.all(&Filter::Bit(Bit::Pending))?;
            uncommitted += self.update(writer, view, pending, Reason::Changed)?;
        }
        let places = view.own_places()?;
        let known = self.inner.own_places.lock().take();
        if !was_empty && known.as_ref() != Some(&places) {
            let misplaced = self.misplaced(&places)?;
            uncommitted += self.update(writer, view, misplaced, Reason::Misplaced)?;
        }
        let reason = match (was_empty, was_complete) {
            (true, _) => Reason::Filling,
            (false, true) => Reason::Changed,
            (false, false) => Reason::Resumed,
        };
        *self.inner.progress.lock() = Some((0, view.count_changes(cursor)?));
        while cursor != view.cursor() {
            let (ids, upto) = view.changes(cursor, FOLLOW_PHOTOS)?;
            uncommitted += self.update(writer, view, ids, reason)?;
            cursor = upto;
            if uncommitted >= COMMIT_PHOTOS {
                self.commit(writer, cursor, origin)?;
                uncommitted = 0;
            }
            if should_stop() {
                break;
            }
        }
        if uncommitted > 0 {
            self.commit(writer, cursor, origin)?;
        }
        *self.inner.cursor.lock() = cursor;
        *self.inner.own_places.lock() = Some(places);
        writer.is_complete = cursor == view.cursor();
        Ok(())
    }

    /// Brings photos up to date, and the files that their changes affect. Returns the number of `ids`.
    fn update(
        &self,
        writer: &mut Writer,
        view: &View,
        ids: Vec<FileHash>,
        reason: Reason,
    ) -> Result<usize, IndexError> {
        let count = ids.len();
        let mut influential = self.update_only(writer, view, ids, reason)?;
        while reason != Reason::Filling && !influential.is_empty() {
            let alike = Vec::from_iter(view.alike_files(&influential)?);
            influential = self.update_only(writer, view, alike, Reason::Changed)?;
        }
        Ok(count)
    }

    /// Returns the photos whose change may have an effect on other files. One block can change any number of photos.
    fn update_only(
        &self,
        writer: &mut Writer,
        view: &View,
        ids: Vec<FileHash>,
        reason: Reason,
    ) -> Result<Vec<FileHash>, IndexError> {
        let mut work = Work::default();
        for some in view.in_import_order(ids)?.chunks(FOLLOW_PHOTOS) {
            let before = work.added.len();
            put_marks(writer, view, some, reason, &mut work)?;
            self.note_done(some.len() - (work.added.len() - before));
        }
        // Each query searches every segment, so there are few and large ones.
        for some in work.deleted.chunks(COMMIT_PHOTOS) {
            let terms = some.iter().map(|id| self.inner.fields.id_term(id));
            writer
                .documents
                .delete_query(Box::new(TermSetQuery::new(terms)))?;
        }
        for some in work.added.chunks(FOLLOW_PHOTOS) {
            self.add_documents(writer, view, some)?;
            self.note_done(some.len());
        }
        Ok(work.influential)
    }

    fn add_documents(
        &self,
        writer: &Writer,
        view: &View,
        photos: &[(FileHash, Vec<FileHash>)],
    ) -> Result<(), IndexError> {
        let records = view.photos(&Vec::from_iter(photos.iter().map(|(id, _)| *id)))?;
        let mut cache = WordCache::default();
        for (photo, (_, parts)) in records.iter().zip(photos) {
            let parts = match parts.as_slice() {
                [] => Vec::new(),
                parts => view.photos(parts)?,
            };
            let fields = &self.inner.fields;
            let document =
                fields.document_in_whole_photo(photo, &parts, Naming::Current, &mut cache);
            writer.documents.add_document(document)?;
        }
        Ok(())
    }

    fn note_done(&self, photos: usize) {
        if let Some((done, all)) = &mut *self.inner.progress.lock() {
            *done = (*done + photos as u64).min(*all);
        }
    }

    fn commit(
        &self,
        writer: &mut Writer,
        cursor: Cursor,
        origin: Option<BlockRef>,
    ) -> Result<(), IndexError> {
        writer.commit(&self.inner.dir, cursor, origin)?;
        self.inner.reader.reload()?;
        let searcher = self.inner.reader.searcher();
        let marked = std::mem::take(&mut writer.marked);
        let documents =
            self.documents()
                .next(searcher, &writer.marks, &self.inner.fields, &marked)?;
        self.publish(documents, cursor);
        Ok(())
    }

    /// In this order, a search that reads the cursor first gets at least the changes up to it.
    fn publish(&self, documents: Documents, cursor: Cursor) {
        *self.inner.documents.lock() = Arc::new(documents);
        *self.inner.cursor.lock() = cursor;
    }
}

/// Stores the marks of photos, and notes what else they need.
fn put_marks(
    writer: &mut Writer,
    view: &View,
    ids: &[FileHash],
    reason: Reason,
    work: &mut Work,
) -> Result<(), IndexError> {
    Ok(view.outlines(ids, |id, outline| {
        let (change, parts) = match outline {
            Some(outline) => (
                writer
                    .marks
                    .put(&short_id(&id), &outline.marks, outline.rest),
                outline.parts,
            ),
            None => (writer.marks.remove(&short_id(&id)), Vec::new()),
        };
        let is_misplaced =
            reason == Reason::Misplaced && writer.marks.get(&short_id(&id)).is_some();
        match change {
            Change::Removed => work.deleted.push(id),
            Change::Added => work.added.push((id, parts)),
            _ if change == Change::Replaced || is_misplaced => {
                work.deleted.push(id);
                work.added.push((id, parts));
            }
            Change::Nothing => {}
            _ => writer.marked.push(id),
        }
        if reason == Reason::Resumed || !matches!(change, Change::Nothing | Change::OwnMarks) {
            work.influential.push(id);
        }
    })?)
}
