//! Updates the index from the catalogue: changes in blocks and pending edits. The cost depends on the number of
//! changes, not on the size of the library.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

use kinfolio_catalog::{Cursor, FileHash, Height, Naming, OwnPlace, PhotoFile, View};
use parking_lot::MutexGuard;
use tantivy::query::TermSetQuery;
use tantivy::{IndexWriter, TantivyError};

use super::writer::{delete_all, roll_back};
use super::{Commit, Index, IndexError};
use crate::compile::{token, within};
use crate::filter::Filter;
use crate::geo::Circle;
use crate::query::{Flag, Sort};
use crate::vocabulary::for_each_term;
use crate::words::WordCache;
use crate::{page, place_terms};

/// Number of photos read from the catalogue at a time.
const FOLLOW_PHOTOS: usize = 2_000;
/// Number of photos in a commit, so that a long rebuild can resume after a crash.
/// Smaller commits are slower, and save hardly any memory.
const COMMIT_PHOTOS: usize = 100_000;

impl Index {
    /// All photos whose documents match.
    pub(super) fn all(&self, filter: &Filter) -> Result<Vec<FileHash>, TantivyError> {
        let searcher = self.inner.reader.searcher();
        let mut found = Vec::new();
        let mut after = None;
        loop {
            let limit = page::PAGE_LIMIT_MAX;
            let page = page::find(
                &searcher,
                &self.inner.briefs,
                filter,
                Sort::Newest,
                after,
                limit,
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
        for segment in self.inner.reader.searcher().segment_readers() {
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
    /// If the index or the catalogue cannot be read, or the disk is full; the index is then unchanged.
    pub fn follow(&self, view: &View) -> Result<Option<Height>, IndexError> {
        let mut writer = self.writer();
        let followed = self
            .begin_again_if_deleted(&mut writer)
            .and_then(|()| self.take_over(&mut writer, view))
            .and_then(|()| self.rebuild_if_stale(&mut writer, view));
        *self.inner.progress.lock() = None;
        if followed.is_err() {
            // Ignore errors of the rollback, and report the original one.
            let _ = roll_back(&mut writer);
        }
        followed.map(|()| self.height())
    }

    /// Somebody may have deleted the folder while the index is open. Searches keep the files that they have open until
    /// the new ones are complete.
    fn begin_again_if_deleted(&self, writer: &mut IndexWriter) -> Result<(), IndexError> {
        let dir = &self.inner.dir;
        if !matches!(dir.join("meta.json").try_exists(), Ok(false)) {
            return Ok(());
        }
        tracing::warn!("the search index was deleted, and is being rebuilt");
        std::fs::create_dir_all(dir).map_err(|source| IndexError::Io {
            path: dir.clone(),
            source,
        })?;
        // Unlike a deletion by query, this does not read the old segments. The rollback renews the writer's stamps.
        writer.delete_all_documents()?;
        let mut commit = writer.prepare_commit()?;
        commit.set_payload(&Commit::default().payload());
        commit.commit()?;
        roll_back(writer)?;
        *self.inner.cursor.lock() = Cursor::default();
        Ok(())
    }

    /// The folder may be from another copy of the library, and the ledger may lack the block of [`Index::origin`]
    /// that would show it. It is checked only once, while searches still wait for the index.
    fn rebuild_if_stale(&self, writer: &mut IndexWriter, view: &View) -> Result<(), IndexError> {
        if self.inner.is_counted.load(Ordering::Relaxed) {
            return Ok(());
        }
        let documents = self.inner.reader.searcher().num_docs();
        let photos = view.count()? + view.count_trashed()?;
        if documents != photos {
            tracing::warn!(documents, photos, "the search index is being rebuilt");
            self.clear(writer)?;
            self.take_over(writer, view)?;
        }
        self.inner.is_counted.store(true, Ordering::Relaxed);
        Ok(())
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
        let mut writer = self.writer();
        self.clear(&mut writer).inspect_err(|_| {
            // Ignore errors of the rollback, and report the original one.
            let _ = roll_back(&mut writer);
        })
    }

    fn clear(&self, writer: &mut IndexWriter) -> Result<(), IndexError> {
        delete_all(writer)?;
        self.commit(writer, Commit::default())
    }

    fn writer(&self) -> MutexGuard<'_, IndexWriter> {
        // After a panic there can be uncommitted documents. The next rollback, or indexing the same photos again,
        // corrects this.
        self.inner.writer.lock()
    }

    fn take_over(&self, writer: &mut IndexWriter, view: &View) -> Result<(), IndexError> {
        let mut cursor = self.cursor();
        let origin = view.tip()?;
        let mut uncommitted = 0;
        if cursor.height > view.height() {
            delete_all(writer)?;
            (cursor, uncommitted) = (Cursor::default(), 1);
        }
        if !view.continues(cursor)? {
            uncommitted += self.put_dropped(writer, view, cursor.height)?;
        }
        let was_empty = cursor.height.is_none();
        let places = view.own_places()?;
        let known = self.inner.own_places.lock().take();
        if !was_empty && known.as_ref() != Some(&places) {
            let ids = view.in_import_order(self.misplaced(&places)?)?;
            self.delete(writer, &ids)?;
            self.add(writer, view, &ids)?;
            uncommitted += ids.len();
        }
        let mut done = 0;
        let all = view.count_changes(cursor)?;
        while cursor != view.cursor() {
            let (ids, upto) = view.changes(cursor, FOLLOW_PHOTOS)?;
            // The blocks bring every photo once, so an empty index has nothing to replace for them.
            let replace = !was_empty || upto.pending.is_some();
            let ids = view.in_import_order(ids)?;
            if replace {
                let alike = view.in_import_order(Vec::from_iter(view.alike_files(&ids)?))?;
                self.delete(writer, &[&ids[..], &alike].concat())?;
                self.add(writer, view, &alike)?;
            }
            // One block can change any number of photos.
            for some in ids.chunks(FOLLOW_PHOTOS) {
                self.add(writer, view, some)?;
                done += some.len() as u64;
                *self.inner.progress.lock() = Some((done, all));
            }
            uncommitted += ids.len();
            cursor = upto;
            if uncommitted >= COMMIT_PHOTOS {
                self.commit(writer, Commit { cursor, origin })?;
                uncommitted = 0;
            }
        }
        if uncommitted > 0 {
            self.commit(writer, Commit { cursor, origin })?;
        }
        *self.inner.cursor.lock() = cursor;
        *self.inner.own_places.lock() = Some(places);
        Ok(())
    }

    /// Writes the photos again whose pending edits are gone without a trace above `height`. Returns their number.
    fn put_dropped(
        &self,
        writer: &IndexWriter,
        view: &View,
        height: Option<Height>,
    ) -> Result<usize, IndexError> {
        let mut dropped = Vec::new();
        for id in self.all(&token(self.inner.fields.flag, Flag::Pending.token()))? {
            if !view.has_changed_since(&id, height)? {
                dropped.push(id);
            }
        }
        dropped.extend(view.alike_files(&dropped)?);
        self.delete(writer, &dropped)?;
        self.add(writer, view, &dropped)?;
        Ok(dropped.len())
    }

    /// Deletes the documents of photos. Each query searches every segment, so there are few and large ones.
    fn delete(&self, index: &IndexWriter, ids: &[FileHash]) -> Result<(), IndexError> {
        for some in ids.chunks(COMMIT_PHOTOS) {
            let terms = some.iter().map(|id| self.inner.fields.id_term(id));
            index.delete_query(Box::new(TermSetQuery::new(terms)))?;
        }
        Ok(())
    }

    /// Writes the documents of photos that have none.
    fn add(&self, index: &IndexWriter, view: &View, ids: &[FileHash]) -> Result<(), IndexError> {
        ids.chunks(FOLLOW_PHOTOS)
            .try_for_each(|some| self.add_records(index, view, view.photos(some)?))
    }

    fn add_records(
        &self,
        index: &IndexWriter,
        view: &View,
        photos: Vec<PhotoFile>,
    ) -> Result<(), IndexError> {
        let fields = &self.inner.fields;
        let mut cache = WordCache::default();
        for photo in photos.into_iter().filter(PhotoFile::is_current) {
            let parts: Vec<_> = view.parts(&photo.id)?.iter().map(|part| part.id).collect();
            let parts = match parts.as_slice() {
                [] => Vec::new(),
                parts => view.photos(parts)?,
            };
            let is_part = view.is_part(&photo.id)?;
            index.add_document(fields.document_in_whole_photo(
                &photo,
                is_part,
                &parts,
                Naming::Current,
                &mut cache,
            ))?;
        }
        Ok(())
    }

    fn commit(&self, index: &mut IndexWriter, said: Commit) -> Result<(), IndexError> {
        let mut commit = index.prepare_commit()?;
        commit.set_payload(&said.payload());
        commit.commit()?;
        self.inner.reader.reload()?;
        self.inner.briefs.follow(&self.inner.reader.searcher())?;
        *self.inner.cursor.lock() = said.cursor;
        Ok(())
    }
}
