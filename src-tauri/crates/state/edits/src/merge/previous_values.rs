//! The values that an edit replaced on one photo, so that it can be undone.
//!
//! Each field and label is restored only if the edit is still the last one that wrote it. The previous value returns
//! with the conflicts that the edit had resolved, as if the edit had never been made. Values with a later writer stay
//! unchanged. This module does not know which edits form an action, or who may undo it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::labels::LabelState;
use super::{Annotations, Stamp};
use crate::conflict::FieldValue;
use crate::guess::Guess;
use crate::label::LabelKind;
use crate::payload::PhotoChange;
use crate::register::Register;
use kinfolio_metadata::{Adjustments, Position, WallTime};

/// The previous values of the fields and labels that an edit wrote.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PreviousValues {
    labels: Vec<(LabelKind, String, LabelState)>,
    caption: Option<Register<String>>,
    title: Option<Register<String>>,
    rating: Option<Register<u8>>,
    favorite: Option<Register<bool>>,
    taken_at: Option<Register<WallTime>>,
    position: Option<Register<Option<Position>>>,
    pub(super) trash: Option<Register<bool>>,
    separate: Option<Register<bool>>,
    hidden: Option<Register<bool>>,
    archived: Option<Register<bool>>,
    adjustments: Option<Register<Adjustments>>,
    fields: Vec<(String, Register<Option<String>>)>,
    guessed_time: Option<Register<Guess<WallTime>>>,
    guessed_position: Option<Register<Guess<Position>>>,
    answer: Option<(u64, Register<bool>)>,
}

impl PreviousValues {
    /// The values that `change` is about to replace.
    pub(super) fn of(annotations: &Annotations, change: &PhotoChange) -> PreviousValues {
        let mut labels = Vec::new();
        for list in LabelKind::ALL {
            let written = change.adds(list).iter().chain(change.removes(list));
            for label in written.collect::<BTreeSet<_>>() {
                labels.push((list, label.clone(), annotations.labels(list).state(label)));
            }
        }
        let own = |name: &String| annotations.fields.get(name).cloned().unwrap_or_default();
        let fields = change.fields.keys();
        PreviousValues {
            labels,
            fields: fields.map(|name| (name.clone(), own(name))).collect(),
            caption: change.caption.as_ref().map(|_| annotations.caption.clone()),
            title: change.title.as_ref().map(|_| annotations.title.clone()),
            rating: change.rating.map(|_| annotations.rating.clone()),
            favorite: change.favorite.map(|_| annotations.favorite.clone()),
            taken_at: change.taken_at.map(|_| annotations.taken_at.clone()),
            position: change.position.map(|_| annotations.position.clone()),
            guessed_time: change
                .guessed_time
                .map(|_| annotations.guessed_time.clone()),
            guessed_position: change
                .guessed_position
                .map(|_| annotations.guessed_position.clone()),
            answer: change.answer.map(|answer| {
                let before = annotations.answers.get(&answer.topic);
                (answer.topic, before.cloned().unwrap_or_default())
            }),
            trash: change.trash.map(|_| annotations.trash.clone()),
            separate: change.separate.map(|_| annotations.separate.clone()),
            hidden: change.hidden.map(|_| annotations.hidden.clone()),
            archived: change.archived.map(|_| annotations.archived.clone()),
            adjustments: change.adjustments.map(|_| annotations.adjustments.clone()),
        }
    }

    /// Whether `change`, which replaced these values, wrote the same ones and resolved no conflict.
    pub fn are_those_of(&self, change: &PhotoChange) -> bool {
        /// `usual` is the value without any edit, if that is known.
        fn same<T: Clone + PartialEq + Into<FieldValue>>(
            before: Option<&Register<T>>,
            new: Option<&T>,
            usual: Option<&T>,
        ) -> bool {
            before.is_none_or(|before| {
                new.is_some() && before.value().or(usual) == new && !before.has_conflict()
            })
        }
        let is_same_label = |(list, label, state): &(LabelKind, String, LabelState)| {
            if state.is_present() {
                change.adds(*list).contains(label)
            } else {
                change.removes(*list).contains(label) && !change.adds(*list).contains(label)
            }
        };
        let mut fields = self.fields.iter();
        let flags = [
            (&self.favorite, change.favorite),
            (&self.trash, change.trash),
            (&self.separate, change.separate),
            (&self.hidden, change.hidden),
            (&self.archived, change.archived),
        ];
        change.faces.is_empty()
            && change.answer.is_none()
            && change.version.is_none()
            && same(
                self.guessed_time.as_ref(),
                change.guessed_time.as_ref(),
                None,
            )
            && same(
                self.guessed_position.as_ref(),
                change.guessed_position.as_ref(),
                None,
            )
            && self.labels.iter().all(is_same_label)
            && fields.all(|(name, before)| same(Some(before), change.fields.get(name), Some(&None)))
            && same(
                self.caption.as_ref(),
                change.caption.as_ref(),
                Some(&String::new()),
            )
            && same(self.title.as_ref(), change.title.as_ref(), None)
            && same(self.rating.as_ref(), change.rating.as_ref(), Some(&0))
            && flags
                .iter()
                .all(|(before, new)| same(before.as_ref(), new.as_ref(), Some(&false)))
            && same(self.taken_at.as_ref(), change.taken_at.as_ref(), None)
            && same(self.position.as_ref(), change.position.as_ref(), None)
            && same(
                self.adjustments.as_ref(),
                change.adjustments.as_ref(),
                Some(&Adjustments::default()),
            )
    }

    /// Whether restoring these values moves the photo to the trash.
    pub fn was_trashed(&self) -> bool {
        self.trashed_by().is_some()
    }

    /// The edit that had moved the photo to the trash, if restoring these values puts it back there.
    pub fn trashed_by(&self) -> Option<Stamp> {
        let last = self.trash.as_ref()?.last()?;
        last.value.then_some(last.by.stamp)
    }

    /// The previous states of labels of one list.
    pub(super) fn of_labels(list: LabelKind, before: Vec<(String, LabelState)>) -> PreviousValues {
        let before = before.into_iter();
        PreviousValues {
            labels: before.map(|(label, state)| (list, label, state)).collect(),
            ..PreviousValues::default()
        }
    }
}

impl Annotations {
    /// Undoes the edit `stamp`, which had replaced `before`; returns whether any of its values were still current.
    /// With `forgets`, also removes values that are only kept beside others.
    pub(super) fn take_back(
        &mut self,
        stamp: &Stamp,
        before: PreviousValues,
        forgets: bool,
    ) -> bool {
        let mut any = self.faces.take_back(stamp);
        for (list, label, state) in before.labels {
            any |= self.labels_mut(list).restore(stamp, label, state);
        }
        for (name, register) in before.fields {
            if let Some(now) = self.fields.get_mut(&name) {
                let unwritten = register.is_untouched();
                any |= put_back(now, stamp, Some(register), forgets);
                if unwritten && now.is_untouched() {
                    self.fields.remove(&name);
                }
            }
        }
        if let Some((topic, register)) = before.answer
            && let Some(now) = self.answers.get_mut(&topic)
        {
            any |= now.take_back(stamp, register, forgets);
        }
        any |= put_back(&mut self.guessed_time, stamp, before.guessed_time, forgets);
        any |= put_back(
            &mut self.guessed_position,
            stamp,
            before.guessed_position,
            forgets,
        );
        any |= put_back(&mut self.caption, stamp, before.caption, forgets);
        any |= put_back(&mut self.title, stamp, before.title, forgets);
        any |= put_back(&mut self.rating, stamp, before.rating, forgets);
        any |= put_back(&mut self.favorite, stamp, before.favorite, forgets);
        any |= put_back(&mut self.taken_at, stamp, before.taken_at, forgets);
        any |= put_back(&mut self.position, stamp, before.position, forgets);
        any |= put_back(&mut self.trash, stamp, before.trash, forgets);
        any |= put_back(&mut self.separate, stamp, before.separate, forgets);
        any |= put_back(&mut self.hidden, stamp, before.hidden, forgets);
        any |= put_back(&mut self.archived, stamp, before.archived, forgets);
        any |= put_back(&mut self.adjustments, stamp, before.adjustments, forgets);
        any
    }
}

fn put_back<T>(
    now: &mut Register<T>,
    stamp: &Stamp,
    before: Option<Register<T>>,
    forgets: bool,
) -> bool
where
    T: Clone + PartialEq + Into<FieldValue>,
{
    before.is_some_and(|before| now.take_back(stamp, before, forgets))
}
