//! Tests of household settings, placement of originals, and purges.

use kinfolio_chain::DeviceId;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::LibraryEdit;
use kinfolio_edits::photo::HistoryEvent;
use kinfolio_edits::settings::{Placement, Settings, SettingsChange, Span};

use super::chain::{Chain, photo, tagged, undo};
use super::{add_tag, change, id, open, trash};
use crate::{Catalog, Leftovers};

const DATE: &str = "2019-07-12T10:00:00-00:00";

const BACKUP: &str = "s3://new";

fn device(n: u8) -> DeviceId {
    DeviceId([n; 16])
}

fn holds(catalog: &Catalog, n: u8) -> Vec<u8> {
    let devices = [device(1), device(2), device(3)];
    counted_as_told(catalog, &devices);
    let holders = catalog.snapshot().unwrap().holders(&id(n), &devices);
    holders.unwrap().iter().map(|(one, _)| one.0[0]).collect()
}

/// Counting all photos together must match asking about each one.
fn counted_as_told(catalog: &Catalog, devices: &[DeviceId]) {
    let snapshot = catalog.snapshot().unwrap();
    let mut visited = Vec::new();
    snapshot
        .visit_copies(devices, |original, copies| {
            visited.push((original.id, copies));
        })
        .unwrap();
    let known = (0..=u8::MAX)
        .map(id)
        .filter(|id| snapshot.contains_unpurged(id).unwrap());
    let asked: Vec<_> = known
        .map(|id| (id, snapshot.recorded_copies(&id, devices).unwrap()))
        .collect();
    assert_eq!(visited, asked);
}

fn kept(held: &[FileHash], dropped: &[FileHash]) -> LibraryEdit {
    LibraryEdit::Kept {
        held: held.to_vec(),
        dropped: dropped.to_vec(),
        verified_ms: 40,
    }
}

fn purge(photos: &[FileHash]) -> LibraryEdit {
    LibraryEdit::Purged {
        photos: photos.to_vec(),
    }
}

fn settings(backup: Option<Option<&str>>, encrypted: Option<bool>) -> SettingsChange {
    SettingsChange {
        backup: backup.map(|backup| backup.map(str::to_owned)),
        backup_encrypted: encrypted,
        ..SettingsChange::default()
    }
}

#[test]
fn the_later_change_to_a_setting_wins_and_other_settings_are_kept() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded_by(&[1, 2]);
    catalog.apply(chain.blocks()).unwrap();
    let now = || catalog.snapshot().unwrap().settings().unwrap();
    assert_eq!(now(), Settings::default());
    let placed = SettingsChange {
        scrub_every: "7d".parse::<Span>().ok(),
        prune_after: Some(None),
        placements: [(device(2), Placement::Recent { days: 7 })].into(),
        ..settings(Some(Some("s3://a")), Some(true))
    };
    // Neither device had seen the other's copy.
    chain.block(1, 0, &[LibraryEdit::Settings(placed)]);
    let other = settings(Some(Some("s3://b")), None);
    chain.block(2, 0, &[LibraryEdit::Settings(other)]);
    catalog.apply(&chain.blocks()[1..]).unwrap();
    let agreed = now();
    assert_eq!(agreed.backup.as_deref(), Some("s3://b"));
    assert!(agreed.backup_encrypted);
    assert_eq!(agreed.scrub_every.to_string(), "7d");
    assert_eq!(agreed.prune_after, None);
    assert_eq!(agreed.placement(device(2)), Placement::Recent { days: 7 });
    assert_eq!(agreed.placement(device(1)), Placement::All);
    chain.block(1, 2, &[LibraryEdit::Settings(settings(Some(None), None))]);
    catalog.apply(&chain.blocks()[3..]).unwrap();
    assert_eq!(now().backup, None);
}

#[test]
fn invalid_settings_are_not_applied() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    let bad = [
        settings(Some(Some("s3://key:secret@a")), None),
        settings(None, None),
        SettingsChange {
            placements: [(device(1), Placement::Recent { days: 0 })].into(),
            ..SettingsChange::default()
        },
        SettingsChange {
            scrub_every: "5s".parse().ok(),
            ..SettingsChange::default()
        },
        SettingsChange {
            prune_after: Some("5s".parse().ok()),
            ..SettingsChange::default()
        },
    ];
    for change in bad {
        chain.block(1, 0, &[LibraryEdit::Settings(change)]);
    }
    catalog.apply(chain.blocks()).unwrap();
    let snapshot = catalog.snapshot().unwrap();
    assert_eq!(snapshot.settings().unwrap(), Settings::default());
    assert_eq!(snapshot.unknown_edits().unwrap(), 5);
}

#[test]
fn the_last_device_keeps_an_original_that_all_drop_concurrently() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded_by(&[1, 2, 3]);
    chain.block(1, 0, &[photo(1, DATE), photo(2, DATE)]);
    chain.block(1, 1, &[kept(&[], &[id(1)])]);
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(holds(&catalog, 1), [1], "the last one stays");
    let base = 2;
    chain.block(2, base, &[kept(&[id(1)], &[])]);
    chain.block(3, base, &[kept(&[id(1)], &[])]);
    catalog.apply(&chain.blocks()[3..]).unwrap();
    assert_eq!(holds(&catalog, 1), [1, 2, 3]);
    // All three have seen all three copies.
    let base = 4;
    for device in [2, 1, 3] {
        chain.block(device, base, &[kept(&[], &[id(1)])]);
    }
    catalog.apply(&chain.blocks()[5..]).unwrap();
    assert_eq!(holds(&catalog, 1), [3]);
    let copy_locations = |n: u8| {
        let snapshot = catalog.snapshot().unwrap();
        let found = snapshot.copy_locations(&[id(1)], device(n)).unwrap();
        (found[0].1.held, found[0].1.held_elsewhere)
    };
    assert_eq!(
        (copy_locations(1), copy_locations(3)),
        ((false, true), (true, false))
    );
    assert_eq!(
        catalog.snapshot().unwrap().absent(device(1)).unwrap(),
        [id(1)]
    );
    // The original was downloaded again.
    chain.block(1, 7, &[kept(&[id(1)], &[])]);
    catalog.apply(&chain.blocks()[8..]).unwrap();
    assert_eq!(holds(&catalog, 1), [1, 3]);
    assert!(
        catalog
            .snapshot()
            .unwrap()
            .absent(device(1))
            .unwrap()
            .is_empty()
    );
}

#[test]
fn a_verification_on_another_branch_covers_only_the_shared_blocks() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded_by(&[1, 2]);
    // The author's chain had six blocks, of which only the first is shared.
    let verified = LibraryEdit::Verified {
        from: 1,
        height: 6,
        verified_ms: 9,
        missing: Vec::new(),
        more: false,
    };
    chain.block(1, 0, &[photo(1, DATE)]);
    chain.block(1, 1, &[photo(2, DATE)]);
    chain.block(2, 1, &[verified]);
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(
        (holds(&catalog, 1), holds(&catalog, 2)),
        (vec![1, 2], vec![1])
    );
}

#[test]
fn only_the_configured_bucket_counts_as_a_copy() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    let stored = |backup: &str| LibraryEdit::Stored {
        backup: backup.to_owned(),
        originals: vec![id(1)],
        generation: 0,
        verified_ms: 5,
    };
    let drops = [stored("s3://old"), kept(&[], &[id(1)])];
    chain.block(1, 0, &[photo(1, DATE)]);
    chain.block(1, 1, &drops);
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(holds(&catalog, 1), [1]);
    let agreed = LibraryEdit::Settings(settings(Some(Some("s3://new")), None));
    chain.block(1, 2, &[agreed, kept(&[], &[id(1)])]);
    catalog.apply(&chain.blocks()[3..]).unwrap();
    assert_eq!(holds(&catalog, 1), [1]);
    chain.block(1, 3, &[stored("s3://new"), kept(&[], &[id(1)])]);
    catalog.apply(&chain.blocks()[4..]).unwrap();
    assert_eq!(holds(&catalog, 1), [0_u8; 0]);
}

#[test]
fn a_lost_copy_stops_counting_even_if_it_is_the_last_and_is_uploaded_again() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded_by(&[1, 2]);
    let lost = |backup: Option<&str>| LibraryEdit::Lost {
        originals: vec![id(1), id(9)],
        backup: backup.map(str::to_owned),
    };
    let stored = LibraryEdit::Stored {
        backup: BACKUP.to_owned(),
        originals: vec![id(1), id(2)],
        generation: 0,
        verified_ms: 5,
    };
    let agreed = LibraryEdit::Settings(settings(Some(Some(BACKUP)), None));
    chain.block(1, 0, &[photo(1, DATE), photo(2, DATE), agreed]);
    chain.block(2, 1, &[kept(&[id(1), id(2)], &[]), stored.clone()]);
    chain.block(2, 2, &[lost(None)]);
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(
        (holds(&catalog, 1), holds(&catalog, 2)),
        (vec![1], vec![1, 2])
    );
    // A copy missing in one backup may still be in another.
    chain.block(2, 3, &[lost(Some("s3://other"))]);
    catalog.apply(&chain.blocks()[4..]).unwrap();
    let backup = || {
        let snapshot = catalog.snapshot().unwrap();
        let missing = snapshot.not_stored(BACKUP, &[id(1), id(2)]).unwrap();
        let changed = snapshot.changed_since(Some(4), 9).unwrap().0;
        let times = snapshot.times_lost(BACKUP, &id(1)).unwrap();
        (missing, changed, times)
    };
    assert_eq!(backup(), (vec![], vec![], 0));
    // Two devices report the loss at the same time.
    chain.block(1, 4, &[lost(Some(BACKUP))]);
    chain.block(2, 4, &[lost(Some(BACKUP))]);
    catalog.apply(&chain.blocks()[5..]).unwrap();
    assert_eq!(backup(), (vec![(id(1), 0)], vec![id(1)], 1));
    // The backup's copy no longer counts. The report that the last known copy is lost still takes effect.
    chain.block(1, 6, &[kept(&[], &[id(1)])]);
    catalog.apply(&chain.blocks()[7..]).unwrap();
    assert_eq!(holds(&catalog, 1), [1]);
    chain.block(1, 7, &[lost(None)]);
    catalog.apply(&chain.blocks()[8..]).unwrap();
    assert_eq!(holds(&catalog, 1), [0_u8; 0]);
    chain.block(2, 8, &[kept(&[id(1)], &[]), stored, lost(Some(BACKUP))]);
    catalog.apply(&chain.blocks()[9..]).unwrap();
    assert_eq!((holds(&catalog, 1), backup().2), (vec![2], 2));
    counted_as_told(&catalog, &[device(1), device(2)]);
}

#[test]
fn a_purged_photo_is_absent_until_it_is_imported_again() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded_by(&[1, 2]);
    let verified = LibraryEdit::Verified {
        from: 0,
        height: 1,
        verified_ms: 9,
        missing: Vec::new(),
        more: false,
    };
    chain.block(
        1,
        0,
        &[tagged(1, DATE, &["a"]), photo(2, DATE), photo(3, DATE)],
    );
    chain.block(2, 1, &[verified]);
    chain.block(1, 2, &[change(&[id(1), id(2)], trash(true))]);
    // The second device does not know of the purge and restores a photo from the trash; the third photo was never in
    // the trash.
    chain.block(2, 2, &[change(&[id(2)], trash(false))]);
    chain.block(1, 3, &[purge(&[id(1), id(2), id(3), id(9)])]);
    catalog.apply(chain.blocks()).unwrap();
    let snapshot = catalog.snapshot().unwrap();
    let purged = |n| snapshot.photo(&id(n)).unwrap().unwrap().purged;
    assert_eq!((purged(1), purged(2), purged(3)), (true, false, false));
    assert_eq!(snapshot.purged_since(None).unwrap(), [id(1)]);
    assert_eq!(snapshot.purged_since(Some(5)).unwrap(), []);
    assert_eq!(
        (snapshot.count().unwrap(), snapshot.count_trashed().unwrap()),
        (2, 0)
    );
    assert!(!snapshot.contains_unpurged(&id(1)).unwrap() && snapshot.contains(&id(1)).unwrap());
    assert_eq!(holds(&catalog, 1), [0_u8; 0]);
    assert_eq!(holds(&catalog, 2), [1, 2]);
    let history = snapshot.history(&id(1)).unwrap();
    assert_eq!(history.last().unwrap().what, HistoryEvent::Purged);

    // Restoring it from the trash does not bring it back.
    chain.block(2, 5, &[change(&[id(1)], trash(false))]);
    chain.block(2, 5, &[kept(&[id(1)], &[])]);
    catalog.apply(&chain.blocks()[6..]).unwrap();
    assert!(catalog.photo(&id(1)).unwrap().unwrap().purged);
    assert_eq!(holds(&catalog, 1), [0_u8; 0]);

    // Importing the file again does. Copies reported before the purge no longer count.
    chain.acts(
        2,
        7,
        &[(7, photo(1, DATE)), (7, change(&[id(1)], add_tag("b")))],
    );
    catalog.apply(&chain.blocks()[8..]).unwrap();
    let record = catalog.photo(&id(1)).unwrap().unwrap();
    assert!(!record.purged && !record.trashed);
    assert_eq!((record.added_by, record.block), (device(2), Some(8)));
    assert_eq!(record.tags, ["a", "b"]);
    assert_eq!(holds(&catalog, 1), [2]);
    let snapshot = catalog.snapshot().unwrap();
    assert_eq!(snapshot.purged_since(None).unwrap(), []);
    assert_eq!(snapshot.count().unwrap(), 3);

    // Undoing that import leaves the photo, because somebody has taken it out of the trash.
    chain.block(2, 8, &[undo(2, 7)]);
    catalog.apply(&chain.blocks()[9..]).unwrap();
    assert!(!catalog.photo(&id(1)).unwrap().unwrap().trashed);
}

/// Each generation of a photo has its own copy in the backup. Late reports apply only to the generation that they
/// name.
#[test]
fn the_bucket_copy_of_a_purged_photo_is_a_leftover_until_it_is_deleted() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    let stored = |generation| LibraryEdit::Stored {
        backup: "s3://b".to_owned(),
        originals: vec![id(1)],
        generation,
        verified_ms: 5,
    };
    let deleted = |generation, seen| LibraryEdit::Deleted {
        backup: "s3://b".to_owned(),
        originals: vec![id(1)],
        generation,
        seen,
    };
    let purged = |n| [change(&[id(n)], trash(true)), purge(&[id(n)])];
    // Checks whether the backup holds the current generation, and what remains to be deleted there.
    let check = |is_stored: bool, generation: u64, left: Option<(u64, u64)>| {
        let snapshot = catalog.snapshot().unwrap();
        let found = snapshot.stored(&id(1)).unwrap();
        assert_eq!(found.len(), usize::from(is_stored), "{found:?}");
        assert_eq!(snapshot.generation(&id(1)).unwrap(), generation);
        let expect = left.map(|(since, generation)| Leftovers {
            since,
            originals: vec![(id(1), generation)],
        });
        assert_eq!(snapshot.leftovers("s3://b", 0).unwrap(), expect);
        assert_eq!(snapshot.leftovers("s3://c", 0).unwrap(), None);
    };
    let mut applied = 0;
    let mut apply = |chain: &Chain| {
        catalog.apply(&chain.blocks()[applied..]).unwrap();
        applied = chain.blocks().len();
    };
    chain.block(1, 0, &[photo(1, DATE), photo(2, DATE)]);
    chain.block(1, 1, &[stored(0)]);
    apply(&chain);
    check(true, 0, None);
    chain.block(1, 2, &purged(1));
    apply(&chain);
    check(false, 0, Some((3, 0)));
    // The file is imported again while the old copy is being deleted, which must still be completed.
    chain.block(1, 3, &[photo(1, DATE)]);
    apply(&chain);
    check(false, 3, Some((3, 0)));
    let missing = catalog.snapshot().unwrap().not_stored("s3://b", &[id(1)]);
    assert_eq!(missing.unwrap(), [(id(1), 3)]);
    // An old upload ends late; it is not a copy of the current generation.
    chain.block(1, 4, &[stored(0)]);
    apply(&chain);
    check(false, 3, Some((5, 0)));
    chain.block(1, 5, &[stored(3)]);
    apply(&chain);
    check(true, 3, Some((5, 0)));
    // A deletion that started before that upload ended may have missed it.
    chain.block(1, 6, &[deleted(0, 4)]);
    apply(&chain);
    check(true, 3, Some((5, 0)));
    chain.block(1, 7, &[deleted(0, 7)]);
    apply(&chain);
    check(true, 3, None);
    // An older version may delete the current generation. It no longer counts then, and is stored again.
    chain.block(1, 8, &[deleted(3, 8)]);
    apply(&chain);
    check(false, 3, None);
    chain.block(1, 9, &[&[stored(3)], &purged(1)[..]].concat());
    apply(&chain);
    check(false, 3, Some((10, 3)));

    // The household's backup may be receiving the file right now.
    let agreed = LibraryEdit::Settings(settings(Some(Some("s3://d")), None));
    chain.block(1, 10, &[agreed]);
    chain.block(1, 11, &purged(2));
    apply(&chain);
    let left = catalog.snapshot().unwrap().leftovers("s3://d", 0).unwrap();
    let left = left.map(|left| (left.since, left.originals));
    assert_eq!(left, Some((12, vec![(id(2), 0)])));
}
