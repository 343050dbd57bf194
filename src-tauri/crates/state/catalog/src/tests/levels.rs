//! Tests of the rules by which an edit is replayed: those that it names, or else the feature level of its time.

use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::payload::{EditContext, LibraryEdit, PhotoChange};
use kinfolio_edits::rules::RulesVersion;

use super::chain::{Chain, TODAY, tagged};
use super::{change, id};
use crate::Catalog;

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

fn replayed(chain: &Chain) -> Catalog {
    let catalog = Catalog::in_memory().unwrap();
    catalog.apply(chain.blocks()).unwrap();
    catalog
}

#[test]
fn a_rule_of_level_two_held_from_the_block_after_the_last_device_was_updated() {
    let rename_lost = [vec![], vec![]];
    let rename_kept = [vec!["holiday".to_owned()], vec![]];
    for (format, announced, expected) in [
        (2, &[][..], &rename_lost),
        (2, &[1], &rename_lost),
        (2, &[1, 2], &rename_kept),
        (TODAY, &[], &rename_kept),
    ] {
        let mut chain = Chain::founded_in(format, &[1, 2]);
        for &device in announced {
            let base = chain.blocks().len() as u64 - 1;
            chain.block(device, base, &[LibraryEdit::Supports(2)]);
        }
        rename_against_removal(&mut chain);
        let catalog = replayed(&chain);
        let got = [tags(&catalog, 1), tags(&catalog, 2)];
        assert_eq!(got, *expected, "{announced:?}");
    }
}

#[test]
fn a_label_that_is_removed_later_is_removed_whatever_it_was_called() {
    let mut chain = Chain::founded();
    rename_against_removal(&mut chain);
    let seen = chain.blocks().len() as u64 - 1;
    chain.block(2, seen, &[moved("holiday", None)]);
    let catalog = replayed(&chain);
    assert_eq!(tags(&catalog, 1), Vec::<String>::new());
    assert_eq!(catalog.labels(LabelKind::Tags).unwrap(), []);
}

#[test]
fn no_edit_is_skipped_for_its_level_once_an_edit_has_named_its_rules() {
    let mut chain = Chain::founded_in(1, &[1, 2]);
    chain.block(1, 0, &[tagged(1, "2019-07-14", &[])]);
    let mut titles = Vec::new();
    for (device, rules, title) in [
        (1, RulesVersion::UNNAMED, "skipped"),
        (1, RulesVersion::TODAY, "of the updated PC"),
        (2, RulesVersion::UNNAMED, "pending at the laptop's update"),
    ] {
        chain.rules = rules;
        let titled = PhotoChange {
            title: Some(title.to_owned()),
            ..PhotoChange::default()
        };
        let base = chain.blocks().len() as u64 - 1;
        chain.block(device, base, &[change(&[id(1)], titled)]);
        titles.push(replayed(&chain).photo(&id(1)).unwrap().unwrap().title);
    }
    assert_eq!(
        titles,
        ["", "of the updated PC", "pending at the laptop's update"]
    );
}

#[test]
fn a_member_of_an_older_household_is_older_until_its_first_edit_by_todays_rules() {
    let older = |chain: &Chain| {
        let versions = replayed(chain)
            .snapshot()
            .unwrap()
            .member_versions()
            .unwrap();
        [1, 2].map(|n| versions.is_older(chain.device(n)))
    };
    let mut chain = Chain::founded_in(5, &[1, 2]);
    chain.block(1, 0, &[LibraryEdit::Supports(5)]);
    assert_eq!(older(&chain), [true, true]);
    chain.rules = RulesVersion::TODAY;
    chain.block(1, 1, &[LibraryEdit::Nothing]);
    assert_eq!(older(&chain), [false, true]);
    chain.block(2, 2, &[LibraryEdit::Nothing]);
    assert_eq!(older(&chain), [false, false]);

    // In a new household nobody has to write anything for that.
    let mut chain = Chain::founded_by(&[1, 2]);
    assert_eq!(older(&chain), [false, false]);
    chain.block(1, 0, &[LibraryEdit::Nothing]);
    assert_eq!(older(&chain), [false, false]);
}

#[test]
fn edits_of_a_later_version_are_counted_and_not_applied() {
    let removal = moved("x", None);
    let later = EditContext {
        rules: RulesVersion(TODAY + 1),
        ..EditContext::default()
    };
    for payload in [
        FROM_LATER.to_vec(),
        [&removal.encode()[..], b"\xfa\x07\x02hi"].concat(),
        removal.encode_on(later).to_vec(),
    ] {
        let mut chain = Chain::founded();
        chain.block(1, 0, &[tagged(1, "2019-07-14", &["x"])]);
        chain.raw_block(1, 1, vec![payload]);
        let catalog = replayed(&chain);
        assert_eq!(tags(&catalog, 1), ["x"]);
        assert_eq!(catalog.snapshot().unwrap().newer_edits().unwrap(), 1);
    }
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
