//! Actions in parts, with parts of one photo each.

use bytes::Bytes;
use kinfolio_catalog::{FileHash, PhotoChange};
use kinfolio_core::event::Event;
use kinfolio_core::lifecycle::founding::{self, Founding};
use kinfolio_core::reading::selection::PHOTOS_MAX;
use kinfolio_core::writing::large_changes;
use kinfolio_core::writing::submit::{self, payloads, undoable_context};

use super::{PART_BYTES_MAX, split, write};
use crate::tests::pending::{Alone, add};
use crate::{Library, undo};

fn five_stars() -> PhotoChange {
    PhotoChange {
        rating: Some(5),
        ..PhotoChange::default()
    }
}

/// Adds three photos, and returns them with the parts of one action that rates them.
async fn prepare(library: &Library) -> (Vec<FileHash>, Vec<Vec<Bytes>>) {
    let mut photos = Vec::new();
    let mut parts = Vec::new();
    let context = undoable_context();
    for name in ["one", "two", "three"] {
        let id = add(library, name).await;
        photos.push(id);
        parts.push(payloads(&[id], &five_stars(), context).collect());
    }
    (photos, parts)
}

fn ratings(library: &Library, photos: &[FileHash]) -> Vec<u8> {
    let photos = library.core().projection().view().photos(photos).unwrap();
    photos.iter().map(|photo| photo.rating).collect()
}

async fn only_device(folder: &tempfile::TempDir) -> Library {
    let founding = Founding {
        household: "Test".to_owned(),
        device: "PC".to_owned(),
    };
    founding::found(folder.path(), &founding).unwrap();
    Library::open(folder.path()).await.unwrap()
}

#[test]
fn only_a_change_above_the_limit_has_parts() {
    let of = |photos| -> Vec<_> {
        let photos = vec![FileHash([7; 32]); photos];
        payloads(&photos, &five_stars(), undoable_context()).collect()
    };
    assert_eq!(split(of(PHOTOS_MAX)).len(), 1);
    let payloads = of(1_000_001);
    let parts = split(payloads.clone());
    assert_eq!(parts.len(), 50);
    assert_eq!(parts.concat(), payloads);
    let bytes = |part: &Vec<Bytes>| part.iter().map(Bytes::len).sum::<usize>();
    assert!(parts.iter().all(|part| bytes(part) <= PART_BYTES_MAX));
}

#[tokio::test(flavor = "multi_thread")]
async fn one_undo_reverts_all_parts() {
    let folder = tempfile::tempdir().unwrap();
    let library = only_device(&folder).await;
    let (photos, parts) = prepare(&library).await;
    let done = write(&library, parts, 3, 3).await.unwrap();
    assert_eq!(done.photos, 3);
    assert_eq!(ratings(&library, &photos), [5, 5, 5]);
    assert_eq!(undo::undo(&library, None).await.unwrap().undone, 3);
    assert_eq!(ratings(&library, &photos), [0, 0, 0]);
    library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_part_says_how_much_was_changed() {
    let folder = tempfile::tempdir().unwrap();
    let library = only_device(&folder).await;
    let (photos, mut parts) = prepare(&library).await;
    // The ledger refuses a payload of this size.
    parts[1] = vec![vec![0; 2 * PART_BYTES_MAX].into()];
    let error = write(&library, parts, 3, 3).await.unwrap_err();
    assert_eq!(error.code().name(), "partly_changed");
    assert!(error.to_string().contains("about 33 %"), "{error}");
    assert_eq!(ratings(&library, &photos), [5, 0, 0]);
    assert_eq!(undo::undo(&library, None).await.unwrap().undone, 1);
    assert_eq!(ratings(&library, &photos), [0, 0, 0]);
    library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn without_a_quorum_all_parts_are_pending() {
    let alone = Alone::found();
    let library = Library::open(&alone.root).await.unwrap();
    let (photos, parts) = prepare(&library).await;
    let done = write(&library, parts, 3, 3).await.unwrap();
    assert_eq!(done.settled, submit::CommitState::Pending);
    assert_eq!(ratings(&library, &photos), [5, 5, 5]);
    assert_eq!(undo::undo(&library, None).await.unwrap().undone, 3);
    assert_eq!(ratings(&library, &photos), [0, 0, 0]);
    library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_large_change_has_progress_while_it_runs() {
    let folder = tempfile::tempdir().unwrap();
    let library = only_device(&folder).await;
    let (_, parts) = prepare(&library).await;
    let mut events = library.events();
    let progress = || large_changes::progress(library.core()).map(|at| (at.done, at.of));
    let running = large_changes::begin(library.core(), 1_000_000);
    assert_eq!(progress(), Some((0, 1_000_000)));
    while !matches!(
        events.try_recv().unwrap(),
        crate::Event::Core(Event::Changing)
    ) {}
    write(&library, parts, 3, 3).await.unwrap();
    assert_eq!(progress(), Some((3, 1_000_000)));
    drop(running);
    assert_eq!(progress(), None);
    library.close().await;
}
