//! Tests with devices of several versions on one chain. They agree until all of them support the new rules, change
//! the rules at the same block, and reach the same state as a device that is updated later.

use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::level::FeatureLevel;
use kinfolio_edits::payload::LibraryEdit;
use proptest::prelude::{Just, ProptestConfig, Strategy, any, prop, prop_oneof};
use proptest::{prop_assert_eq, proptest};

use super::chain::{Chain, tagged};
use super::id;
use super::random::{Step, steps};
use crate::Catalog;

const OLD: FeatureLevel = FeatureLevel::FIRST;
const NEW: FeatureLevel = FeatureLevel::LABELS_FOLLOW_RENAMES;
const LATER: FeatureLevel = FeatureLevel(99);

/// An edit of a later version, in a field that no current version knows.
const FROM_LATER: &[u8] = b"KFL\x01\xfa\x07\x02hi";

fn moved(from: &str, to: Option<&str>) -> LibraryEdit {
    LibraryEdit::LabelMoved(LabelRename {
        list: LabelKind::Tags,
        from: from.to_owned(),
        to: to.map(str::to_owned),
    })
}

fn tags(catalog: &Catalog, n: u8) -> Vec<String> {
    catalog.photo(&id(n)).unwrap().unwrap().tags
}

/// Device 1 renames `summer` to `holiday`, while device 2 removes `holiday`, which it knows only on photo 2.
fn rename_against_removal(chain: &mut Chain) {
    let base = chain.blocks().len() as u64 - 1;
    let first = tagged(1, "2019-07-14", &["summer"]);
    let second = tagged(2, "2019-07-15", &["holiday"]);
    chain.block(1, base, &[first, second]);
    chain.block(1, base + 1, &[moved("summer", Some("holiday"))]);
    chain.block(2, base + 1, &[moved("holiday", None)]);
}

#[test]
fn a_changed_rule_holds_from_the_block_after_the_last_device_is_updated() {
    let rename_lost = [vec![], vec![]];
    let rename_kept = [vec!["holiday".to_owned()], vec![]];
    for (announced, expected) in [
        (&[][..], &rename_lost),
        (&[1], &rename_lost),
        (&[1, 2], &rename_kept),
    ] {
        let mut chain = Chain::founded_by(&[1, 2]);
        for &device in announced {
            let base = chain.blocks().len() as u64 - 1;
            chain.block(device, base, &[LibraryEdit::Supports(NEW)]);
        }
        rename_against_removal(&mut chain);
        let dir = tempfile::tempdir().unwrap();
        let catalog = Catalog::open(dir.path()).unwrap();
        catalog.apply(chain.blocks()).unwrap();
        let got = [tags(&catalog, 1), tags(&catalog, 2)];
        assert_eq!(got, *expected, "{announced:?}");
    }
}

#[test]
fn a_label_that_is_removed_later_is_removed_whatever_it_was_called() {
    let mut chain = Chain::founded_by(&[1]);
    chain.block(1, 0, &[LibraryEdit::Supports(NEW)]);
    rename_against_removal(&mut chain);
    let seen = chain.blocks().len() as u64 - 1;
    chain.block(2, seen, &[moved("holiday", None)]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = Catalog::open(dir.path()).unwrap();
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(tags(&catalog, 1), Vec::<String>::new());
    assert_eq!(catalog.labels(LabelKind::Tags).unwrap(), []);
}

#[test]
fn edits_from_a_newer_version_are_counted_and_applied_after_the_update() {
    let check = |payload: Vec<u8>, announced: FeatureLevel, expected: (u64, bool)| {
        let mut chain = Chain::founded();
        chain.block(1, 0, &[LibraryEdit::Supports(announced)]);
        chain.raw_block(1, 1, vec![payload]);
        let dir = tempfile::tempdir().unwrap();
        let catalog = Catalog::open(dir.path()).unwrap();
        catalog.apply(chain.blocks()).unwrap();
        let newer = catalog.snapshot().unwrap().newer_edits().unwrap();
        drop(catalog);
        // The same version continues; a later version, and then an earlier one, replay the chain.
        drop(Catalog::open(dir.path()).unwrap());
        let updated = Catalog::open_supporting(dir.path(), LATER);
        let starts_again = updated.is_err_and(|error| error.wants_rebuild());
        assert_eq!((newer, starts_again), expected);
    };
    let known = moved("a", None).encode().to_vec();
    check(known.clone(), NEW, (0, false));
    check(known, LATER, (0, true));
    check(FROM_LATER.to_vec(), NEW, (1, true));
    // An unknown field in a known edit.
    let with_field = [&moved("a", None).encode()[..], b"\xfa\x07\x02hi"].concat();
    check(with_field, NEW, (1, true));
}

#[test]
fn a_photo_from_a_later_version_is_shown_before_the_update() {
    let mut chain = Chain::founded();
    let photo = tagged(1, "2019-07-14", &["x"]).encode();
    chain.raw_block(1, 0, vec![[&photo[..], b"\xfa\x07\x02hi"].concat()]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = Catalog::open(dir.path()).unwrap();
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(tags(&catalog, 1), ["x"]);
    assert_eq!(catalog.snapshot().unwrap().newer_edits().unwrap(), 1);
}

/// Histories in which devices are updated at any time, and may include one that never is.
fn histories() -> impl Strategy<Value = Vec<Step>> {
    let announce = (1..4u8, prop_oneof![Just(NEW), Just(LATER)]);
    let updates = prop::collection::vec((any::<prop::sample::Index>(), announce), 0..6);
    (steps(), updates).prop_map(|(mut steps, updates)| {
        for (at, (device, level)) in updates {
            let at = at.index(steps.len() + 1);
            steps.insert(at, (device, 0, vec![(0, LibraryEdit::Supports(level))]));
        }
        steps
    })
}

fn chain(steps: &[Step]) -> Chain {
    super::random::chain_of(Chain::founded_by(&[1, 2, 3]), steps)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn old_and_new_devices_agree_until_the_level_rises_and_all_after_their_update(steps in histories()) {
        let chain = chain(&steps);
        let dirs = [tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap()];
        let old = Catalog::open_supporting(dirs[0].path(), OLD).unwrap();
        let new = Catalog::open(dirs[1].path()).unwrap();
        let photos = |catalog: &Catalog| {
            let (ids, _) = catalog.changed_since(None, usize::MAX).unwrap();
            catalog.photos(&ids).unwrap()
        };
        for block in chain.blocks() {
            let risen = new.snapshot().unwrap().levels().unwrap().level() > OLD;
            if risen {
                break;
            }
            old.apply(std::slice::from_ref(block)).unwrap();
            new.apply(std::slice::from_ref(block)).unwrap();
            prop_assert_eq!(photos(&old), photos(&new));
        }
        // Now the old device is updated. With or without a restart, it reaches the same state as the others.
        let rest = |catalog: &Catalog| {
            let next = catalog.height().map_or(0, |height| height + 1);
            catalog.apply(&chain.blocks()[usize::try_from(next).unwrap()..]).unwrap();
        };
        drop(old);
        let updated = Catalog::open(dirs[0].path()).or_else(|error| {
            assert!(error.wants_rebuild(), "{error}");
            Catalog::open(dirs[2].path())
        }).unwrap();
        rest(&updated);
        rest(&new);
        prop_assert_eq!(updated.state_hash().unwrap(), new.state_hash().unwrap());
    }
}
