//! The pending log, bundles and adopted copies.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use super::Author;
use crate::store::files::SystemFiles;
use crate::store::pending::PendingLog;
use crate::{Batch, Bundle, BundleError, EditRange, Summary};

fn open(folder: &Path) -> PendingLog {
    PendingLog::open_in(Arc::new(SystemFiles), folder).unwrap()
}

fn contents(log: &PendingLog) -> Vec<(Batch, bool)> {
    log.batches()
        .iter()
        .map(|batch| (batch.read().unwrap(), batch.is_carried))
        .collect()
}

/// Fills a log far enough that it gets an index.
fn fill(folder: &Path, author: &mut Author) -> Vec<(Batch, bool)> {
    let mut log = open(folder);
    let batches: Vec<_> = (0..20)
        .map(|n| (author.batch(&["a", "b"]), n % 3 == 0))
        .collect();
    for (batch, is_carried) in &batches {
        log.add(std::slice::from_ref(batch), *is_carried).unwrap();
    }
    batches
}

#[test]
fn pending_edits_survive_a_crash_and_are_removed_once_committed() {
    let (folder, mut author) = (tempfile::tempdir().unwrap(), Author::new());
    let batches = fill(folder.path(), &mut author);
    let mut log = open(folder.path());
    for (done, (batch, _)) in batches.iter().enumerate() {
        assert_eq!(contents(&log), batches[done..]);
        let block = author.block(vec![batch.clone()]);
        author.state.apply(&block).unwrap();
        log.settle(&author.state).unwrap();
    }
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
}

#[test]
fn an_index_that_is_cut_damaged_or_from_another_log_is_ignored() {
    let [folder, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let mut author = Author::new();
    let batches = fill(folder.path(), &mut author);
    fill(other.path(), &mut author);
    let [index, foreign] =
        [&folder, &other].map(|folder| fs::read(folder.path().join("pending.index")).unwrap());
    let mut flipped = index.clone();
    flipped[70] ^= 1;
    for bad in [&[][..], &index[..index.len() / 2], &flipped, &foreign] {
        fs::write(folder.path().join("pending.index"), bad).unwrap();
        assert_eq!(contents(&open(folder.path())), batches);
    }
}

#[test]
fn damage_in_the_indexed_part_is_found_by_reading_and_by_a_check() {
    let folder = tempfile::tempdir().unwrap();
    fill(folder.path(), &mut Author::new());
    let path = folder.path().join("pending.log");
    let mut bytes = fs::read(&path).unwrap();
    bytes[100] ^= 1;
    fs::write(&path, bytes).unwrap();
    assert!(open(folder.path()).batches()[0].read().is_err());
    assert!(PendingLog::check(folder.path()).is_err());
}

#[test]
fn a_bundle_is_refused_if_it_is_changed_cut_or_misnamed() {
    let mut author = Author::new();
    let batch = author.batch(&["a", "b"]);
    let range = Summary::of(&batch).range;
    let bundle = Bundle {
        key: author.key.verifying_key(),
        follows: None,
        batches: vec![batch],
    };
    let bytes = bundle.encode();
    assert_eq!(Bundle::decode(&bytes, range), Ok(bundle));
    for at in 0..bytes.len() {
        let mut changed = bytes.to_vec();
        changed[at] ^= 1;
        assert_eq!(
            Bundle::decode(&changed.into(), range),
            Err(BundleError::Damaged)
        );
        assert_eq!(
            Bundle::decode(&bytes.slice(..at), range),
            Err(BundleError::Damaged)
        );
    }
    assert_eq!(
        Bundle::decode(
            &bytes,
            EditRange {
                end: range.end + 1,
                ..range
            }
        ),
        Err(BundleError::Damaged)
    );
}

#[test]
fn the_chain_knows_an_adopted_batch_and_still_takes_its_original() {
    let mut author = Author::new();
    let batch = author.batch(&["a", "b"]);
    let summary = Summary::of(&batch);
    let copy = batch.adopt(&author.key, author.state.branch(), 0);
    assert_eq!(Summary::of(&copy).range, summary.range);
    assert_eq!(copy.adopt(&author.key, author.state.branch(), 0), copy);
    let block = author.block(vec![copy]);
    author.state.apply(&block).unwrap();
    assert_eq!(
        author.state.adopted_from(summary.range.last()),
        Some(summary.range.start)
    );
    assert!(author.state.has_settled(&summary, true) && !author.state.has_settled(&summary, false));
    let block = author.block(vec![batch]);
    author.state.apply(&block).unwrap();
    assert!(author.state.has_settled(&summary, false));
}
