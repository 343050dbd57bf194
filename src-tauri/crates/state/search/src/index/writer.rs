//! The changes of documents and marks since the last commit, and the state in which tantivy's writer must be before it
//! is used.

use std::path::Path;

use kinfolio_catalog::{BlockRef, Cursor, FileHash};
use tantivy::query::AllQuery;
use tantivy::{IndexWriter, TantivyError};

use super::Commit;
use super::merging::Merging;
use crate::marks::store::MarkStore;

pub(super) struct Writer {
    pub(super) documents: IndexWriter,
    pub(super) marks: MarkStore,
    /// The photos whose marks have changed since the last commit, while their documents have not.
    pub(super) marked: Vec<FileHash>,
    /// Whether an update has ended with an error or a panic. Then only the disk knows what is committed.
    pub(super) has_failed: bool,
    /// Whether the last update is known to have taken all changes of its view.
    pub(super) is_complete: bool,
}

impl Writer {
    pub(super) fn new(documents: IndexWriter, marks: MarkStore) -> Result<Writer, TantivyError> {
        prepare(&documents)?;
        Ok(Writer {
            documents,
            marks,
            marked: Vec::new(),
            has_failed: false,
            is_complete: false,
        })
    }

    /// Drops the documents since the last commit. This replaces tantivy's writer with a new one.
    pub(super) fn roll_back_documents(&mut self) -> Result<(), TantivyError> {
        self.documents.rollback()?;
        prepare(&self.documents)
    }

    /// Deletes all photos. `delete_all_documents` would set the stamps back, so that later operations get those of
    /// earlier commits and deletions.
    pub(super) fn delete_all(&mut self) -> Result<(), TantivyError> {
        self.documents.delete_query(Box::new(AllQuery))?;
        self.marks.clear();
        Ok(())
    }

    pub(super) fn commit(
        &mut self,
        dir: &Path,
        cursor: Cursor,
        origin: Option<BlockRef>,
    ) -> Result<(), TantivyError> {
        // tantivy syncs the folder before it writes the commit, which covers a new file of marks.
        let marks = self.marks.save(dir)?;
        let mut commit = self.documents.prepare_commit()?;
        commit.set_payload(
            &Commit {
                cursor,
                origin,
                marks,
            }
            .payload(),
        );
        commit.commit()?;
        self.marks.delete_other_files(dir);
        Ok(())
    }
}

/// Makes a new writer ready.
fn prepare(writer: &IndexWriter) -> Result<(), TantivyError> {
    skip_stamp_of_last_commit(writer)?;
    writer.set_merge_policy(Box::new(Merging::default()));
    // Delete incomplete files of a killed process or a full disk, because new files can get the same names.
    writer.garbage_collect_files().wait()?;
    Ok(())
}

/// In tantivy 0.27, the first operation of a new writer gets the stamp of the last commit. If it is a deletion, a merge
/// takes it for a part of that commit, and can drop it without applying it. An empty batch uses that stamp up.
fn skip_stamp_of_last_commit(writer: &IndexWriter) -> Result<(), TantivyError> {
    writer.run([])?;
    Ok(())
}
