//! The state in which tantivy's writer must be before it is used. A rollback replaces it with a new one.

use tantivy::indexer::LogMergePolicy;
use tantivy::query::AllQuery;
use tantivy::{IndexWriter, TantivyError};

/// Segments with more photos are not merged further. Each is searched by one thread, and merging takes time and memory.
const MERGED_PHOTOS_MAX: usize = 50_000;

/// Makes a new writer ready.
pub(super) fn prepare(writer: &IndexWriter) -> Result<(), TantivyError> {
    skip_stamp_of_last_commit(writer)?;
    let mut merging = LogMergePolicy::default();
    merging.set_max_docs_before_merge(MERGED_PHOTOS_MAX);
    merging.set_del_docs_ratio_before_merge(0.3);
    writer.set_merge_policy(Box::new(merging));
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

/// Drops everything since the last commit.
pub(super) fn roll_back(writer: &mut IndexWriter) -> Result<(), TantivyError> {
    writer.rollback()?;
    prepare(writer)
}

/// Deletes all documents. `delete_all_documents` would set the stamps back, so that later operations get those of
/// earlier commits and deletions.
pub(super) fn delete_all(writer: &IndexWriter) -> Result<(), TantivyError> {
    writer.delete_query(Box::new(AllQuery))?;
    Ok(())
}
