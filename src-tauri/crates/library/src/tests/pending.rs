//! What two devices show that never meet, and whose bundles are carried by hand.

use std::path::PathBuf;

use kinfolio_catalog::{FileHash, PhotoChange, PhotoFile, SettingsChange};
use kinfolio_core::lifecycle::founding::{self, Founding};
use kinfolio_core::projection::updating;
use kinfolio_core::reading::query;
use kinfolio_core::reading::selection::Selection;
use kinfolio_ingest::upload;
use kinfolio_node::{Founder, Intake};

use crate::{Library, edit, household, purge};

/// A device in a household of two whose other device is always offline.
pub(crate) struct Alone {
    _folder: tempfile::TempDir,
    pub(crate) root: PathBuf,
}

impl Alone {
    pub(crate) fn found() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let roots = ["here", "there"].map(|name| folder.path().join(name));
        for root in &roots {
            let founding = Founding {
                household: "Test".to_owned(),
                device: "PC".to_owned(),
            };
            founding::found(root, &founding).unwrap();
            for made in ["ledger", "identity"] {
                std::fs::remove_dir_all(root.join(made)).unwrap();
            }
        }
        let founder = Founder {
            household: "Test".to_owned(),
            device: "PC".to_owned(),
        };
        founder.found_together(&roots[0], &[&roots[1]]).unwrap();
        let [root, _] = roots;
        Self {
            _folder: folder,
            root,
        }
    }
}

pub(crate) async fn add(library: &Library, name: &'static str) -> FileHash {
    let bytes = futures_util::stream::iter([Ok(name.as_bytes().into())]);
    upload::store(
        library.ingest(),
        upload::Upload::new(crate::Origin::Person, name),
        bytes,
    )
    .await
    .unwrap()
    .id
}

#[tokio::test(flavor = "multi_thread")]
async fn pending_edits_are_shown_again_after_a_restart() {
    let alone = Alone::found();
    let library = Library::open(&alone.root).await.unwrap();
    let (one, two) = tokio::join!(add(&library, "one"), add(&library, "two"));
    let all = library
        .core()
        .read_at(|view| Ok(view.count()?))
        .await
        .unwrap();
    assert_eq!((all.value, all.height), (2, 0));
    library.close().await;
    drop(library);
    let library = Library::open(&alone.root).await.unwrap();
    for id in [one, two] {
        let photo = library.core().find_photo(id);
        let photo = photo.await.unwrap().unwrap();
        assert!(photo.pending && photo.block.is_none());
    }
    // Searches also show it as soon as they work.
    let found = query::all(library.searcher(), "is:pending", false)
        .await
        .unwrap();
    assert_eq!(found.len(), 2);
    library.close().await;
}

async fn both(alone: &Alone) -> [Library; 2] {
    let there = alone.root.with_file_name("there");
    [
        Library::open(&alone.root).await.unwrap(),
        Library::open(&there).await.unwrap(),
    ]
}

/// Gives `to` all bundles of `from`, the last one first, until it takes no more.
async fn carry(from: &Library, to: &Library, intake: Intake) {
    let plans = from.core().node().bundles(|_| true).await.unwrap();
    for plan in plans.iter().rev().cycle().take(plans.len() * plans.len()) {
        to.core()
            .node()
            .carry(plan.read().unwrap(), intake)
            .await
            .unwrap()
            .unwrap();
        updating::update(to.core()).await.unwrap();
    }
}

async fn change(library: &Library, id: FileHash, set: impl FnOnce(&mut PhotoChange)) {
    let mut change = PhotoChange::default();
    set(&mut change);
    edit::apply(library, Selection::Ids(vec![id]), change, edit::Share::Yes)
        .await
        .unwrap();
}

fn photo(library: &Library, id: FileHash) -> PhotoFile {
    library
        .core()
        .projection()
        .view()
        .photo(&id)
        .unwrap()
        .unwrap()
}

async fn wait_until_decided(library: &Library) {
    library
        .core()
        .node()
        .watch_pending()
        .wait_for(|batches| *batches == 0)
        .await
        .unwrap();
    updating::update(library.core()).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn an_edit_builds_on_the_pending_edits_that_its_author_saw() {
    let alone = Alone::found();
    let [one, two] = both(&alone).await;
    let id = add(&one, "one").await;
    change(&one, id, |change| {
        (change.add_tags, change.rating) = (vec!["sea".into()], Some(1));
    })
    .await;
    carry(&one, &two, Intake::InOrder).await;
    change(&two, id, |change| {
        (change.remove_tags, change.rating) = (vec!["sea".into()], Some(2));
    })
    .await;
    change(&two, id, |change| change.trash = Some(true)).await;
    carry(&two, &one, Intake::InOrder).await;
    assert_eq!(photo(&one, id), photo(&two, id));
    one.core().node().recover().await.unwrap();
    wait_until_decided(&one).await;
    for library in [one, two] {
        let shown = photo(&library, id);
        assert!(
            shown.trashed && shown.tags.is_empty() && shown.conflicts.is_empty(),
            "{shown:?}"
        );
        assert_eq!(
            (
                shown.rating,
                library
                    .core()
                    .projection()
                    .view()
                    .history(&id)
                    .unwrap()
                    .len()
            ),
            (2, 4)
        );
        library.close().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn both_devices_show_the_same_conflict_winner_before_and_after_commit() {
    let alone = Alone::found();
    let [one, two] = both(&alone).await;
    let id = add(&one, "one").await;
    carry(&one, &two, Intake::InOrder).await;
    change(&one, id, |change| change.rating = Some(1)).await;
    change(&two, id, |change| change.rating = Some(2)).await;
    carry(&one, &two, Intake::InOrder).await;
    carry(&two, &one, Intake::InOrder).await;
    let shown = photo(&one, id);
    assert_eq!((&shown, shown.conflicts.len()), (&photo(&two, id), 1));
    for library in [one, two] {
        library.core().node().recover().await.unwrap();
        wait_until_decided(&library).await;
        assert_eq!(photo(&library, id).rating, shown.rating);
        library.close().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn adoption_keeps_the_work_of_a_device_without_its_settings_removals_and_purges() {
    let alone = Alone::found();
    let [one, two] = both(&alone).await;
    let purged = add(&two, "purged").await;
    let again = add(&two, "again").await;
    let ids = vec![purged, again];
    for &id in &ids {
        change(&two, id, |change| change.trash = Some(true)).await;
    }
    purge::purge(&two, Selection::Ids(ids.clone()), ids)
        .await
        .unwrap();
    add(&two, "again").await;
    let settings = SettingsChange {
        backup_encrypted: Some(true),
        ..SettingsChange::default()
    };
    household::change_settings(&two, settings).await.unwrap();
    household::remove(&two, one.core().device()).await.unwrap();
    carry(&two, &one, Intake::InOrder).await;
    assert!(photo(&one, purged).purged && !crate::household::settings(one.core()).backup_encrypted);

    one.core().node().recover().await.unwrap();
    wait_until_decided(&one).await;
    household::remove(&one, two.core().device()).await.unwrap();
    assert!(one.core().belongs() && !crate::household::settings(one.core()).backup_encrypted);
    assert!(
        photo(&one, purged).trashed && !photo(&one, purged).purged && !photo(&one, again).trashed
    );
    assert_eq!(photo(&one, again).added_by, two.core().device());

    let late = add(&two, "late").await;
    carry(&two, &one, Intake::InOrder).await;
    assert!(!one.core().projection().view().contains(&late).unwrap());
    for _ in 0..2 {
        carry(&two, &one, Intake::Everything).await;
        wait_until_decided(&one).await;
    }
    let edits = [purged, late].map(|id| one.core().projection().view().history(&id).unwrap().len());
    assert_eq!(edits, [2, 1]);
    tokio::join!(one.close(), two.close());
}
