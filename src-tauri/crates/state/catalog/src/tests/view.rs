//! Tests of pending edits on top of the chain: they are shown as they will be once they are in it.

use kinfolio_chain::{Batch, DeviceId, EditId, Incarnation, Note, Owner, Payload, Summary};
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::payload::LibraryEdit;
use kinfolio_edits::photo::PhotoFile;
use proptest::{prop_assert_eq, proptest};

use super::chain::{Chain, context, photo, undo};
use super::random::{acts, chain, chain_of, steps};
use super::{add_tag, change, id, open};
use crate::View;
use crate::{Catalog, Cursor};

/// A batch of a device in its next incarnation, which has seen `base` and these pending edits.
fn batch(
    device: u8,
    first_seq: u64,
    base: u64,
    seen: Vec<EditId>,
    acts: &[(u8, LibraryEdit)],
) -> Batch {
    let payloads = acts
        .iter()
        .map(|(action, edit)| Payload::Opaque(edit.encode_on(context(*action))));
    let note = (!seen.is_empty()).then(|| Note { seen, adopts: None }.to_payload());
    Batch {
        author: Owner {
            device: DeviceId([device; 16]),
            incarnation: Incarnation {
                counter: 2,
                nonce: 0,
            },
        },
        branch: 0,
        first_seq,
        base,
        payloads: payloads.chain(note).collect(),
        signature: ed25519_dalek::Signature::from_bytes(&[0; 64]),
    }
}

/// One batch of device 1 for each edit.
fn pending(base: u64, acts: &[(u8, LibraryEdit)]) -> Vec<Batch> {
    (0..)
        .zip(acts.chunks(1))
        .map(|(seq, act)| batch(1, seq, base, Vec::new(), act))
        .collect()
}

/// Shows further pending batches on device 1.
fn show(catalog: &Catalog, batches: &[Batch]) -> View {
    let mut update = catalog.update().unwrap();
    update.pending(DeviceId([1; 16]), batches).unwrap();
    update.commit().unwrap();
    catalog.view().unwrap()
}

/// Shows these pending batches in place of all others.
fn show_only(catalog: &Catalog, batches: &[Batch]) -> View {
    catalog.apply(&[]).unwrap();
    show(catalog, batches)
}

/// The content of a view for the five photos, except what depends on a block.
fn annotations(view: &View) -> impl PartialEq + std::fmt::Debug + use<> {
    let ids: Vec<_> = (1..6).map(id).collect();
    let photos = view.photos(&ids).unwrap();
    let blockless = |photo: &PhotoFile| {
        let mut photo = photo.clone();
        (photo.block, photo.added_ms, photo.changed) = (None, None, None);
        (photo.pending, photo.arrived_ms) = (false, None);
        for conflict in &mut photo.conflicts {
            conflict.kept.height = None;
            for replaced in &mut conflict.replaced {
                replaced.height = None;
            }
        }
        photo
    };
    let months = view.months().unwrap();
    let rows: Vec<_> = months
        .iter()
        .map(|row| {
            let mut rows = view.month(row.month, 0, usize::MAX).unwrap();
            let parts = (0..=rows.len()).step_by(2);
            let parts = parts.flat_map(|from| view.month(row.month, from, 2).unwrap());
            assert_eq!(parts.collect::<Vec<_>>(), rows, "a month in parts");
            rows.iter_mut().for_each(|row| row.pending = false);
            rows
        })
        .collect();
    let whole_photos = view.whole_photo_months().unwrap().into_iter().map(|row| {
        let mut rows = view.whole_photo_month(row.month, 0, usize::MAX).unwrap();
        let parts =
            (0..=rows.len()).flat_map(|from| view.whole_photo_month(row.month, from, 1).unwrap());
        assert_eq!(
            parts.collect::<Vec<_>>(),
            rows,
            "the items of a month in parts"
        );
        rows.iter_mut().for_each(|row| row.pending = false);
        (row, rows)
    });
    let whole_photos: Vec<_> = whole_photos.collect();
    let whole_photo_labels = LabelKind::ALL.map(|list| view.whole_photo_labels(list).unwrap());
    let histories: Vec<usize> = ids
        .iter()
        .map(|id| view.history(id).unwrap().len())
        .collect();
    let last = view.last_action(DeviceId([1; 16])).unwrap();
    let last = last.map(|action| (action.name, action.photos));
    let photos: Vec<_> = photos.iter().map(blockless).collect();
    let labels = LabelKind::ALL.map(|list| view.labels(list).unwrap());
    let counts = (view.count().unwrap(), labels, last);
    (
        photos,
        (months, rows),
        (whole_photos, whole_photo_labels),
        histories,
        counts,
    )
}

/// A catalogue with this history.
fn updated_household(steps: &[super::random::Step]) -> (tempfile::TempDir, Catalog, Chain) {
    let mut chain = chain_of(Chain::founded(), steps);
    chain.block(1, 0, &[LibraryEdit::Nothing]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    (dir, catalog, chain)
}

proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(48))]

    #[test]
    fn pending_edits_show_as_they_will_once_committed(steps in steps(), mut more in acts()) {
        let mut chain = chain(&steps);
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        catalog.apply(chain.blocks()).unwrap();
        let before = catalog.state_hash().unwrap();
        let base = catalog.height().unwrap();
        // Use another action, because otherwise it would be undone together with the edits in the chain.
        more.iter_mut().for_each(|(action, _)| *action += 3);
        more.push((9, undo(1, 3)));
        let edits = pending(base, &more);

        let whole = show(&catalog, &edits);
        let mut grown = show_only(&catalog, &[]);
        for edit in &edits {
            // Readers keep the revision that they hold.
            let held = grown.clone();
            let saw = annotations(&held);
            grown = show(&catalog, std::slice::from_ref(edit));
            let (changed, cursor) = grown.changes(held.cursor(), usize::MAX).unwrap();
            prop_assert_eq!(cursor, grown.cursor());
            for id in (1..6).map(id).filter(|id| !changed.contains(id)) {
                // A change of an own place does not list the photos there.
                let [now, before] = [&grown, &held].map(|view| view.photo(&id).unwrap().map(|photo| crate::PhotoFile { own_places: Vec::new(), ..photo }));
                prop_assert_eq!(now, before);
            }
            prop_assert_eq!(annotations(&held), saw);
        }
        prop_assert_eq!(annotations(&whole), annotations(&grown));
        prop_assert_eq!(catalog.state_hash().unwrap(), before, "the decided rows are as they were");

        chain.decide(edits);
        catalog.apply(&chain.blocks()[steps.len() + 1..]).unwrap();
        let committed = whole.next(&catalog).unwrap();
        prop_assert_eq!(annotations(&committed), annotations(&whole));
    }

    #[test]
    fn committing_pending_edits_does_not_change_the_view_of_two_devices(
        steps in steps(),
        turns in proptest::collection::vec((1..3u8, proptest::bool::ANY, acts()), 1..8),
        per_block in 1..5usize,
    ) {
        let (_dir, catalog, mut chain) = updated_household(&steps);
        let base = catalog.height().unwrap();
        let mut batches = Vec::<Batch>::new();
        let mut seen = [None; 3];
        for (device, reads_backup, acts) in turns {
            let last_of = |device| {
                let ids = batches.iter().map(|batch| Summary::of(batch).range.last());
                ids.rev().find(|id| id.device == DeviceId([device; 16]))
            };
            if reads_backup {
                seen[usize::from(device)] = last_of(3 - device);
            }
            let seq = last_of(device).map_or(0, |last| last.seq + 1);
            batches.push(batch(device, seq, base, Vec::from_iter(seen[usize::from(device)]), &acts));
        }
        let shown = annotations(&show(&catalog, &batches));
        for (done, block) in batches.chunks(per_block).enumerate() {
            chain.decide(block.to_vec());
            catalog.apply(&chain.blocks()[chain.blocks().len() - 1..]).unwrap();
            let rest = batches.get((done + 1) * per_block..).unwrap_or_default();
            prop_assert_eq!(&annotations(&show(&catalog, rest)), &shown);
        }
    }

    #[test]
    fn an_appendable_batch_has_the_same_effect_when_applied_first(steps in steps(), own in acts(), other in acts()) {
        let (_dir, catalog, _) = updated_household(&steps);
        let base = catalog.height().unwrap();
        for (own, other) in own.chunks(1).flat_map(|own| other.chunks(1).map(move |other| (own, other))) {
            let both = [batch(2, 0, base, Vec::new(), other), batch(1, 0, base, Vec::new(), own)];
            if show_only(&catalog, &both[1..]).can_append(&both[..1]).unwrap() {
                let appended = annotations(&show(&catalog, &both[..1]));
                prop_assert_eq!(appended, annotations(&show_only(&catalog, &both)));
            }
        }
    }
}

#[test]
fn pending_changes_are_marked_as_pending() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let chain = chain(&[(
        1,
        0,
        vec![(1, photo(1, "2019-07-14")), (1, photo(2, "2019-07-14"))],
    )]);
    catalog.apply(chain.blocks()).unwrap();
    let acts = [
        (2, change(&[id(1)], add_tag("x"))),
        (3, photo(3, "2019-07-14")),
    ];
    let view = show(&catalog, &pending(1, &acts));
    let (changed, _) = view.pending_changes(Cursor::default(), 10).unwrap();
    assert_eq!(changed, [id(1), id(3)]);
    let pending_of = |n| view.photo(&id(n)).unwrap().unwrap().pending;
    assert_eq!(
        (pending_of(1), pending_of(2), pending_of(3)),
        (true, false, true)
    );
    let photo = view.photo(&id(3)).unwrap().unwrap();
    assert_eq!((photo.block, photo.added_ms), (None, None));
    let rows = view
        .month("2019-07".parse().unwrap(), 0, usize::MAX)
        .unwrap();
    let rows: Vec<_> = rows.iter().map(|row| (row.id, row.pending)).collect();
    assert_eq!(rows, [(id(3), true), (id(2), false), (id(1), true)]);
    let history = view.history(&id(1)).unwrap();
    assert_eq!(
        history.iter().map(|entry| entry.height).collect::<Vec<_>>(),
        [Some(1), None]
    );
    assert_eq!(view.photo(&FileHash([9; 32])).unwrap(), None);
}

#[test]
fn pending_edits_are_still_there_when_the_catalogue_is_opened_again() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let chain = chain(&[(1, 0, vec![(1, photo(1, "2019-07-14"))])]);
    catalog.apply(chain.blocks()).unwrap();
    let many: Vec<_> = (0..1_000u32)
        .map(|n| {
            let mut added = photo(2, "2019-07-14");
            if let LibraryEdit::PhotoAdded(photo) = &mut added {
                photo.id.0[..4].copy_from_slice(&n.to_be_bytes());
            }
            (2, added)
        })
        .collect();
    let cursor = show(&catalog, &pending(1, &many)).cursor();
    catalog.sync().unwrap();
    drop(catalog);
    let catalog = open(&dir);
    let view = catalog.view().unwrap();
    assert_eq!((view.cursor(), view.pending_batches()), (cursor, 1_000));
    assert_eq!(
        (view.count().unwrap(), view.snapshot().count().unwrap()),
        (1_001, 1)
    );
    assert_eq!(
        view.month("2019-07".parse().unwrap(), 0, usize::MAX)
            .unwrap()
            .len(),
        1_001
    );
}
