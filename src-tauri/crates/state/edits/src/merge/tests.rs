//! Tests of the merge rules: small scenarios, and tags compared with a model that keeps every edit.

use kinfolio_chain::{DeviceId, EditId, Height, Incarnation};
use proptest::prelude::{Strategy, prop};
use proptest::{prop_assert_eq, proptest};

use super::*;
use crate::conflict::FieldValue;
use crate::rules::MergeRules;

/// Edit number `seq` of device `device`, in block `height`, whose author had seen `base`.
fn author(device: u8, seq: u64, height: Height, base: Height) -> Author {
    let edit = EditId {
        device: DeviceId([device; 16]),
        incarnation: Incarnation {
            counter: 1,
            nonce: device.into(),
        },
        seq,
    };
    Author {
        stamp: Stamp::new(edit, height),
        seen: super::Seen::new(base, &[]),
        rules: MergeRules::TODAY,
        written_ms: None,
    }
}

fn caption(text: &str) -> PhotoChange {
    PhotoChange {
        caption: Some(text.to_owned()),
        ..PhotoChange::default()
    }
}

fn tags(add: &[&str], remove: &[&str]) -> PhotoChange {
    let owned = |tags: &[&str]| tags.iter().map(|&tag| tag.to_owned()).collect();
    PhotoChange {
        add_tags: owned(add),
        remove_tags: owned(remove),
        ..PhotoChange::default()
    }
}

fn annotations(edits: &[(Author, PhotoChange)]) -> Annotations {
    let mut annotations = Annotations::default();
    for (author, change) in edits {
        annotations.apply(author, change, &Names::default());
    }
    annotations
}

/// Applies captions, and checks the current one and the unseen replaced ones.
fn check_captions(edits: &[(Author, &str)], stands: &str, replaced: &[&str]) {
    let edits: Vec<_> = edits
        .iter()
        .map(|(author, text)| (author.clone(), caption(text)))
        .collect();
    let annotations = annotations(&edits);
    assert_eq!(annotations.caption(), stands);
    let conflicts = annotations.conflicts();
    let values: Vec<_> = conflicts
        .iter()
        .flat_map(|conflict| &conflict.replaced)
        .collect();
    let expect: Vec<_> = replaced
        .iter()
        .map(|&text| FieldValue::Text(text.into()))
        .collect();
    let values: Vec<_> = values
        .into_iter()
        .map(|written| written.value.clone())
        .collect();
    assert_eq!(values, expect);
}

#[test]
fn the_later_caption_wins_and_conflicts_are_kept() {
    let a = 1;
    let b = 2;
    let c = 3;
    // In sequence, each author having seen the previous edit.
    check_captions(
        &[(author(a, 0, 1, 0), "one"), (author(b, 0, 2, 1), "two")],
        "two",
        &[],
    );
    // Neither had seen the other's edit.
    check_captions(
        &[(author(a, 0, 1, 0), "one"), (author(b, 0, 2, 0), "two")],
        "two",
        &["one"],
    );
    // Also within one block.
    check_captions(
        &[(author(a, 0, 1, 0), "one"), (author(b, 0, 1, 0), "two")],
        "two",
        &["one"],
    );
    // Both wrote the same value.
    check_captions(
        &[(author(a, 0, 1, 0), "one"), (author(b, 0, 2, 0), "one")],
        "one",
        &[],
    );
    // A device always knows its own earlier edits.
    check_captions(
        &[(author(a, 0, 1, 0), "one"), (author(a, 1, 1, 0), "two")],
        "two",
        &[],
    );
    // None of the three had seen the others' edits.
    let three = [
        (author(a, 0, 1, 0), "one"),
        (author(b, 0, 2, 0), "two"),
        (author(c, 0, 3, 0), "three"),
    ];
    check_captions(&three, "three", &["one", "two"]);
    // An author who has seen both values resolves the conflict.
    let settled = [
        (author(a, 0, 1, 0), "one"),
        (author(b, 0, 2, 0), "two"),
        (author(c, 0, 3, 2), "peace"),
    ];
    check_captions(&settled, "peace", &[]);
    // The winner writes again without having seen the other value: this does not resolve the conflict.
    let deaf = [
        (author(a, 0, 1, 0), "one"),
        (author(b, 0, 2, 0), "two"),
        (author(b, 1, 3, 0), "more"),
    ];
    check_captions(&deaf, "more", &["one"]);
}

#[test]
fn edits_of_a_cloned_device_conflict_with_those_of_the_original() {
    let original = author(1, 0, 1, 0);
    let mut clone = author(1, 1, 2, 0);
    clone.stamp.nonce += 1;
    check_captions(
        &[(original.clone(), "one"), (clone.clone(), "two")],
        "two",
        &["one"],
    );
    let mut reborn = clone;
    reborn.stamp.counter += 1;
    check_captions(&[(original, "one"), (reborn, "two")], "two", &[]);
}

#[test]
fn every_field_can_be_set_and_can_conflict() {
    let at = |wall_ms| WallTime {
        wall_ms,
        offset_minutes: Some(60),
        ..WallTime::default()
    };
    let first = PhotoChange {
        caption: Some("a".into()),
        rating: Some(3),
        favorite: Some(true),
        taken_at: Some(at(1)),
        position: Some(Some(Position { lat: 1.0, lon: 2.0 })),
        trash: Some(false),
        ..PhotoChange::default()
    };
    let second = PhotoChange {
        caption: Some("b".into()),
        rating: Some(4),
        favorite: Some(false),
        taken_at: Some(at(2)),
        position: Some(None),
        trash: Some(true),
        ..PhotoChange::default()
    };
    let annotations = annotations(&[(author(1, 0, 1, 0), first), (author(2, 0, 2, 0), second)]);
    assert_eq!(
        (
            annotations.rating(),
            annotations.favorite(),
            annotations.trashed()
        ),
        (4, false, true)
    );
    assert_eq!(
        (annotations.taken_at(), annotations.position()),
        (Some(at(2)), Some(None))
    );
    let fields: Vec<_> = annotations
        .conflicts()
        .iter()
        .map(|conflict| conflict.field.clone())
        .collect();
    let all = [
        Field::Caption,
        Field::Rating,
        Field::Favorite,
        Field::TakenAt,
        Field::Position,
        Field::Trash,
    ];
    assert_eq!(fields, all);
}

#[test]
fn a_removal_affects_only_the_additions_that_its_author_saw() {
    let check = |edits: &[(Author, PhotoChange)], expect: &[&str]| {
        assert_eq!(annotations(edits).tags.names().collect::<Vec<_>>(), expect);
    };
    let add = tags(&["x"], &[]);
    let remove = tags(&[], &["x"]);
    check(
        &[
            (author(1, 0, 1, 0), add.clone()),
            (author(2, 0, 2, 1), remove.clone()),
        ],
        &[],
    );
    check(
        &[
            (author(1, 0, 1, 0), add.clone()),
            (author(2, 0, 2, 0), remove.clone()),
        ],
        &["x"],
    );
    check(
        &[
            (author(1, 0, 1, 0), add.clone()),
            (author(1, 1, 1, 0), remove),
        ],
        &[],
    );
    check(
        &[(author(1, 0, 1, 0), tags(&["x", "y"], &["x"]))],
        &["x", "y"],
    );
    check(
        &[
            (author(1, 0, 1, 0), tags(&["x"], &[])),
            (author(1, 1, 2, 1), tags(&[], &["X"])),
        ],
        &["x"],
    );
}

/// A chain of tag edits by a few devices. What a device has seen never shrinks.
fn tag_chains() -> impl Strategy<Value = Vec<(Author, PhotoChange)>> {
    let tag_set = || prop::collection::vec(prop::sample::select(vec!["x", "y"]), 0..3);
    let step = (1..4u8, 0..3u64, 0..6u64, tag_set(), tag_set());
    prop::collection::vec(step, 0..40).prop_map(|steps| {
        let mut height = 1;
        let mut seen = [0; 4];
        let mut seq = [0; 4];
        let mut chain = Vec::new();
        for (device, grow, look, add, remove) in steps {
            let d = usize::from(device);
            height += grow.min(1);
            seen[d] = (seen[d] + look).min(height - 1);
            chain.push((author(device, seq[d], height, seen[d]), tags(&add, &remove)));
            seq[d] += 1;
        }
        chain
    })
}

/// Whether a tag is present, computed from all edits at once: it has an add that no later remove had seen.
fn standing(chain: &[(Author, PhotoChange)], tag: &str) -> bool {
    let knows = |later: &Author, earlier: &Author| {
        earlier.stamp.height <= later.seen.height
            || (earlier.stamp.device == later.stamp.device && earlier.stamp.seq < later.stamp.seq)
    };
    let names = |tags: &[String]| tags.iter().any(|name| name == tag);
    chain.iter().enumerate().any(|(place, (adder, change))| {
        names(&change.add_tags)
            && !chain[place + 1..]
                .iter()
                .any(|(remover, change)| names(&change.remove_tags) && knows(remover, adder))
    })
}

proptest! {
    #[test]
    fn tags_match_the_model(chain in tag_chains()) {
        let annotations = annotations(&chain);
        let names: Vec<_> = annotations.tags.names().collect();
        let expect: Vec<_> = ["x", "y"].into_iter().filter(|tag| standing(&chain, tag)).collect();
        prop_assert_eq!(names, expect);
    }

    #[test]
    fn a_state_round_trips_through_its_row(chain in tag_chains()) {
        let annotations = annotations(&chain);
        let row = postcard::to_stdvec(&annotations).unwrap();
        prop_assert_eq!(postcard::from_bytes::<Annotations>(&row).unwrap(), annotations);
    }
}
