//! Tests that the index keeps no old entries, and that one which has them is rebuilt.

use std::fs;
use std::path::PathBuf;

use kinfolio_catalog::{PhotoAdded, PhotoChange};

use super::copy_dir;
use super::library::{Library, photo};
use crate::index::Index;

const PHOTOS: u64 = 10;

fn numbered(number: u64) -> PhotoAdded {
    photo(
        &format!("{number}.jpg"),
        &format!("{}-01-01", 2000 + number),
    )
}

/// Ten photos, of which the last commit has changed one. So the first of two segments has a deletion from that commit.
fn edited_library() -> Library {
    let mut library = Library::of((0..PHOTOS).map(numbered));
    let caption = PhotoChange {
        caption: Some("Changed".to_owned()),
        ..PhotoChange::default()
    };
    library.change(&[numbered(0).id], caption);
    library
}

fn copy_of_index(library: &Library) -> PathBuf {
    let copy = library.dir.path().join("copy");
    copy_dir(&library.dir.path().join("index"), &copy);
    copy
}

fn documents(index: &Index) -> u64 {
    index.inner.reader.reload().unwrap();
    index.inner.reader.searcher().num_docs()
}

/// Deletes a photo, and merges the segments before that is committed, as the merging thread may at any time.
fn delete_during_merge(index: &Index) {
    let writer = &mut index.inner.writer.lock().documents;
    let mut segments = writer.index().searchable_segment_metas().unwrap();
    // The merged segment continues with the deletions that its first source has not seen.
    segments.sort_by_key(tantivy::SegmentMeta::has_deletes);
    let ids: Vec<_> = segments.iter().map(tantivy::SegmentMeta::id).collect();
    assert_eq!(ids.len(), 2);
    writer.delete_term(index.inner.fields.id_term(&numbered(5).id));
    writer.merge(&ids).wait().unwrap();
    writer.commit().unwrap();
}

#[test]
fn the_first_deletion_after_opening_survives_a_merge() {
    let library = edited_library();
    let index = Index::open(&copy_of_index(&library)).unwrap();
    delete_during_merge(&index);
    assert_eq!(documents(&index), PHOTOS - 1);
}

#[test]
fn the_first_deletion_after_a_rollback_survives_a_merge() {
    let library = edited_library();
    library
        .index
        .inner
        .writer
        .lock()
        .roll_back_documents()
        .unwrap();
    delete_during_merge(&library.index);
    assert_eq!(documents(&library.index), PHOTOS - 1);
}

#[test]
fn stamps_keep_growing_when_the_index_begins_again() {
    let library = edited_library();
    let stamp = || {
        let writer = library.index.inner.writer.lock();
        writer.documents.index().load_metas().unwrap().opstamp
    };
    let before = stamp();
    library.index.begin_again().unwrap();
    assert!(stamp() > before);
    assert_eq!(documents(&library.index), 0);
    let view = library.catalog.view().unwrap();
    library.index.follow(&view).unwrap();
    assert_eq!(documents(&library.index), PHOTOS);
}

#[test]
fn an_index_with_another_number_of_photos_is_rebuilt() {
    let library = edited_library();
    let other = Library::of((0..PHOTOS + 3).map(numbered));
    let index = Index::open(&copy_of_index(&other)).unwrap();
    index.follow(&library.catalog.view().unwrap()).unwrap();
    assert_eq!(documents(&index), PHOTOS);
}

#[test]
fn an_index_with_a_changed_byte_is_rebuilt() {
    let library = edited_library();
    let copy = copy_of_index(&library);
    for entry in fs::read_dir(&copy).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "idx") {
            let mut bytes = fs::read(&path).unwrap();
            bytes[10] ^= 1;
            fs::write(path, bytes).unwrap();
        }
    }
    assert_eq!(Index::open(&copy).unwrap().height(), None);
}
