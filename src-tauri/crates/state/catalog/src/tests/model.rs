//! A second, brute-force implementation of the merge rules for tests. It keeps every write and computes the result
//! from all of them on each read. It shares only the payloads with the code under test.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::{Block, DeviceId, Edit, EditId, Payload};
use kinfolio_edits::ids::{ActionId, FileHash};
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::payload::{ActionName, DecodedEdit, LibraryEdit, PhotoChange};
use kinfolio_edits::photo::{Field, FieldValue, Undone};
use proptest::prop_assert_eq;
use proptest::test_runner::TestCaseError;

use crate::Catalog;
use crate::replay::levels::level_of_change;

/// A field, or one label.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Field(Field),
    Label(LabelKind, String),
}

/// What was written: a value, or whether a label is present.
#[derive(Clone, Debug, PartialEq)]
enum Wrote {
    Value(FieldValue),
    Label(bool),
}

#[derive(Clone, Debug)]
struct Write {
    edit: EditId,
    height: u64,
    base: u64,
    wrote: Wrote,
}

impl Write {
    fn saw(&self, earlier: &Write) -> bool {
        let own = self.edit.device == earlier.edit.device && earlier.edit.seq < self.edit.seq;
        own || earlier.height <= self.base
    }
}

/// An edit that can be undone, with the photos and keys that it wrote.
struct Act {
    edit: EditId,
    action: ActionId,
    added: Option<FileHash>,
    photos: BTreeSet<FileHash>,
    keys: Vec<Key>,
}

#[derive(Default)]
pub(super) struct Model {
    photos: BTreeSet<FileHash>,
    /// Every write that was not undone, in chain order.
    writes: BTreeMap<(FileHash, Key), Vec<Write>>,
    acts: Vec<Act>,
    undone: BTreeMap<EditId, Undone>,
}

impl Model {
    pub(super) fn block(&mut self, block: &Block) {
        for edit in block.edits() {
            if let Payload::Opaque(payload) = &edit.payload
                && let Ok(DecodedEdit {
                    edit: annotations,
                    context,
                    ..
                }) = LibraryEdit::decode_with(payload)
                && let Some(action) = context.action
            {
                self.edit(&edit, block.height(), annotations, action);
            }
        }
    }

    fn edit(&mut self, edit: &Edit, height: u64, annotations: LibraryEdit, action: ActionId) {
        let (photos, writes, added) = match annotations {
            LibraryEdit::Undo(name) => return self.undo(edit, height, name),
            LibraryEdit::Stored { .. }
            | LibraryEdit::Deleted { .. }
            | LibraryEdit::Verified { .. }
            | LibraryEdit::Kept { .. }
            | LibraryEdit::Lost { .. }
            | LibraryEdit::InPlace { .. }
            | LibraryEdit::Purged { .. }
            | LibraryEdit::LabelMade { .. }
            | LibraryEdit::LabelMoved(_)
            | LibraryEdit::Found { .. }
            | LibraryEdit::Reread { .. }
            | LibraryEdit::Settings(_)
            | LibraryEdit::Uploads(_)
            | LibraryEdit::Delivered { .. }
            | LibraryEdit::FoundIn { .. }
            | LibraryEdit::Drawn(..)
            | LibraryEdit::FileChanged(_)
            | LibraryEdit::ContentsRead(..)
            | LibraryEdit::FilesMoved(_)
            | LibraryEdit::BackupFound(_)
            | LibraryEdit::FolderInPlace { .. }
            | LibraryEdit::Waiting(_)
            | LibraryEdit::Answered(_)
            | LibraryEdit::Reported(_)
            | LibraryEdit::CloudLink(..)
            | LibraryEdit::Publication(_)
            | LibraryEdit::AccessPaused(_)
            | LibraryEdit::AccessResumed(_)
            | LibraryEdit::Nothing
            | LibraryEdit::Supports(_) => return,
            LibraryEdit::Place(_) => (Vec::new(), Vec::new(), None),
            LibraryEdit::PhotoAdded(photo) => {
                let added = self.photos.insert(photo.id).then_some(photo.id);
                let tags = photo.tags.iter();
                let tags =
                    tags.map(|tag| (Key::Label(LabelKind::Tags, tag.clone()), Wrote::Label(true)));
                (vec![photo.id], tags.collect(), added)
            }
            // The model's household is at the first level, where newer edits have no effect.
            LibraryEdit::Change { change, .. } if level_of_change(&change) > 1 => return,
            LibraryEdit::Change { photos, change } => (photos, written(&change), None),
        };
        let photos: BTreeSet<_> = photos.into_iter().collect();
        let photos: BTreeSet<_> = photos.intersection(&self.photos).copied().collect();
        for (key, wrote) in &writes {
            for id in &photos {
                let write = Write {
                    edit: edit.id,
                    height,
                    base: edit.base,
                    wrote: wrote.clone(),
                };
                let writes = self.writes.entry((*id, key.clone())).or_default();
                writes.push(write);
            }
        }
        self.acts.push(Act {
            edit: edit.id,
            action,
            added,
            photos,
            keys: writes.into_iter().map(|(key, _)| key).collect(),
        });
    }

    fn undo(&mut self, undo: &Edit, height: u64, name: ActionName) {
        let is_meant = |act: &Act| act.edit.device == name.device && act.action == name.action;
        let (meant, others) = std::mem::take(&mut self.acts)
            .into_iter()
            .partition(is_meant);
        self.acts = others;
        let mut met = BTreeSet::new();
        let mut undone = BTreeSet::new();
        for act in meant.iter().rev() {
            for id in &act.photos {
                met.insert(*id);
                if act.added == Some(*id) {
                    let trash = (*id, Key::Field(Field::Trash));
                    let writes = self.writes.entry(trash).or_default();
                    if writes.is_empty() {
                        undone.insert(*id);
                        writes.push(Write {
                            edit: undo.id,
                            height,
                            base: undo.base,
                            wrote: Wrote::Value(FieldValue::Flag(true)),
                        });
                    }
                    continue;
                }
                for key in &act.keys {
                    let Some(writes) = self.writes.get_mut(&(*id, key.clone())) else {
                        continue;
                    };
                    if writes.last().is_some_and(|last| last.edit == act.edit) {
                        writes.pop();
                        undone.insert(*id);
                    }
                }
            }
        }
        let came = Undone {
            undone: undone.len() as u64,
            skipped: (met.len() - undone.len()) as u64,
        };
        self.undone.insert(undo.id, came);
    }

    /// Compares the catalogue's photos with the result of all writes.
    pub(super) fn check(&self, catalog: &Catalog) -> Result<(), TestCaseError> {
        let view = catalog.view().unwrap();
        for id in &self.photos {
            let photo = view.photo(id).unwrap().unwrap();
            let value = |field| self.value(*id, field);
            let text = FieldValue::Text(photo.caption.clone());
            prop_assert_eq!(
                value(Field::Caption).unwrap_or(FieldValue::Text(String::new())),
                text
            );
            let rating = FieldValue::Rating(photo.rating);
            prop_assert_eq!(
                value(Field::Rating).unwrap_or(FieldValue::Rating(0)),
                rating
            );
            let flag = |field| value(field).unwrap_or(FieldValue::Flag(false));
            prop_assert_eq!(flag(Field::Favorite), FieldValue::Flag(photo.favorite));
            prop_assert_eq!(flag(Field::Trash), FieldValue::Flag(photo.trashed));
            let taken = value(Field::TakenAt);
            prop_assert_eq!(taken.is_some(), photo.taken_by_hand);
            if let Some(taken) = taken {
                prop_assert_eq!(taken, FieldValue::Time(photo.taken_at));
            }
            if let Some(position) = value(Field::Position) {
                prop_assert_eq!(position, FieldValue::Position(photo.position));
            }
            let own = photo.fields.first().map(|(_, value)| value.clone());
            let wrote = value(Field::Own("k".to_owned()));
            prop_assert_eq!(wrote.unwrap_or(FieldValue::Own(None)), FieldValue::Own(own));
            prop_assert_eq!(self.labels(*id, LabelKind::Tags), photo.tags);
            prop_assert_eq!(self.labels(*id, LabelKind::Albums), photo.albums);
            prop_assert_eq!(self.labels(*id, LabelKind::People), photo.people);
            let annotations: Vec<_> = photo
                .conflicts
                .iter()
                .map(|one| {
                    let replaced = one.replaced.iter().map(|entry| entry.edit).collect();
                    (one.field.clone(), one.kept.edit, replaced)
                })
                .collect();
            prop_assert_eq!(self.conflicts(*id), annotations);
        }
        for (edit, undone) in &self.undone {
            prop_assert_eq!(view.undone_by(edit).unwrap(), Some(*undone));
        }
        for device in 1..4 {
            let device = DeviceId([device; 16]);
            let mine = self.acts.iter().rev().find(|act| act.edit.device == device);
            // The model does not know which actions changed nothing. They are undone first.
            let (idle, last) = view.to_undo(device).unwrap();
            prop_assert_eq!(
                mine.map(|act| act.action),
                idle.into_iter().chain(last).next().map(|name| name.action)
            );
        }
        Ok(())
    }

    fn of(&self, id: FileHash, key: Key) -> &[Write] {
        self.writes.get(&(id, key)).map_or(&[], Vec::as_slice)
    }

    fn value(&self, id: FileHash, field: Field) -> Option<FieldValue> {
        let last = self.of(id, Key::Field(field)).last()?;
        match &last.wrote {
            Wrote::Value(value) => Some(value.clone()),
            Wrote::Label(_) => None,
        }
    }

    /// Values that no later writer had seen or also written.
    fn conflicts(&self, id: FileHash) -> Vec<(Field, EditId, Vec<EditId>)> {
        let fields = [
            Field::Caption,
            Field::Rating,
            Field::Favorite,
            Field::TakenAt,
            Field::Position,
            Field::Trash,
            Field::Own("k".to_owned()),
        ];
        let mut found = Vec::new();
        for field in fields {
            let writes = self.of(id, Key::Field(field.clone()));
            let Some((last, earlier)) = writes.split_last() else {
                continue;
            };
            let denied = |place: usize, write: &Write| {
                let later = &writes[place + 1..];
                later
                    .iter()
                    .all(|later| !later.saw(write) && later.wrote != write.wrote)
            };
            let replaced: Vec<_> = (0..)
                .zip(earlier)
                .filter(|(place, write)| denied(*place, write))
                .map(|(_, write)| write.edit)
                .collect();
            if !replaced.is_empty() {
                found.push((field, last.edit, replaced));
            }
        }
        found
    }

    /// Labels with an add that no later remove had seen.
    fn labels(&self, id: FileHash, list: LabelKind) -> Vec<String> {
        let mut names = Vec::new();
        for ((photo, key), writes) in &self.writes {
            let Key::Label(of, label) = key else { continue };
            let held = (0..).zip(writes).any(|(place, write): (usize, _)| {
                let mut later = writes[place + 1..].iter();
                write.wrote == Wrote::Label(true)
                    && !later.any(|later| later.wrote == Wrote::Label(false) && later.saw(write))
            });
            if *photo == id && *of == list && held {
                names.push(label.clone());
            }
        }
        names
    }
}

/// The writes of a change. If it both adds and removes a label, only the add counts.
fn written(change: &PhotoChange) -> Vec<(Key, Wrote)> {
    let lists = [
        (LabelKind::Tags, &change.remove_tags, &change.add_tags),
        (LabelKind::Albums, &change.remove_albums, &change.add_albums),
        (LabelKind::People, &change.remove_people, &change.add_people),
    ];
    let mut labels = BTreeMap::new();
    for (list, removes, adds) in lists {
        labels.extend(removes.iter().map(|label| ((list, label.clone()), false)));
        labels.extend(adds.iter().map(|label| ((list, label.clone()), true)));
    }
    let labels = labels.into_iter();
    let labels = labels.map(|((list, label), add)| (Key::Label(list, label), Wrote::Label(add)));
    let fields = [
        (Field::Caption, change.caption.clone().map(FieldValue::Text)),
        (Field::Rating, change.rating.map(FieldValue::Rating)),
        (Field::Favorite, change.favorite.map(FieldValue::Flag)),
        (Field::TakenAt, change.taken_at.map(FieldValue::Time)),
        (Field::Position, change.position.map(FieldValue::Position)),
        (Field::Trash, change.trash.map(FieldValue::Flag)),
    ];
    let own = change.fields.iter();
    let own = own.map(|(name, value)| {
        (
            Field::Own(name.clone()),
            Some(FieldValue::Own(value.clone())),
        )
    });
    let fields = fields.into_iter().chain(own);
    let fields =
        fields.filter_map(|(field, value)| Some((Key::Field(field), Wrote::Value(value?))));
    labels.chain(fields).collect()
}
