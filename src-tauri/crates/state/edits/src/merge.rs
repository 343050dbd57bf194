//! Merges the edits of one photo. The functions are pure and give the same result on every device.
//!
//! Edits arrive in chain order, each with what its author had seen. Labels are observed-remove sets; all
//! other values are last-writer-wins registers, which also keep replaced values that the later writer had not seen.
//! This module does not depend on blocks, tables, files or clocks.

mod labels;
mod previous_values;
mod reread;
mod trash;
mod versions;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::conflict::{Conflict, Field, Written};
use crate::guess::{Answer, Guess};
use crate::label::{LabelKind, LabelRename};
use crate::payload::PhotoChange;
use crate::people::MarkLog;
use kinfolio_metadata::{Adjustments, Position, WallTime};

pub use crate::author::{Author, PENDING, Seen, Stamp};
pub use crate::register::Register;
pub use crate::writer::Writer;
pub use labels::{LabelSet, Names, Renames};
pub use previous_values::PreviousValues;
use trash::RecentWork;

/// The effect of an edit on one photo.
#[derive(Clone, Debug, Default)]
pub struct Effect {
    /// Other values that its author had not seen.
    pub unseen: Vec<(Field, Written)>,
    /// The previous values.
    pub before: PreviousValues,
}

/// Where a photo is left out. By default it is shown everywhere.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visibility {
    /// Only those who may see hidden photos know of it.
    pub hidden: bool,
    /// It is left out of the timeline.
    pub archived: bool,
}

/// What people recorded about a photo, with the metadata needed to merge later edits.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Annotations {
    tags: LabelSet,
    albums: LabelSet,
    people: LabelSet,
    caption: Register<String>,
    title: Register<String>,
    rating: Register<u8>,
    favorite: Register<bool>,
    taken_at: Register<WallTime>,
    position: Register<Option<Position>>,
    trash: Register<bool>,
    separate: Register<bool>,
    hidden: Register<bool>,
    archived: Register<bool>,
    adjustments: Register<Adjustments>,
    fields: BTreeMap<String, Register<Option<String>>>,
    /// A guess at when it was taken.
    pub guessed_time: Register<Guess<WallTime>>,
    /// A guess at where it was taken.
    pub guessed_position: Register<Guess<Position>>,
    /// Whether proposals were accepted, by topic.
    answers: BTreeMap<u64, Register<bool>>,
    /// What people have decided about its faces.
    pub faces: MarkLog,
    worked: RecentWork,
    /// The last undo that put the photo back into the trash, after the edit whose value it brought back.
    trashed_again: Option<(Stamp, Stamp)>,
}

impl Annotations {
    /// The labels of a list.
    pub fn labels(&self, list: LabelKind) -> &LabelSet {
        match list {
            LabelKind::Tags => &self.tags,
            LabelKind::Albums => &self.albums,
            LabelKind::People => &self.people,
        }
    }

    fn labels_mut(&mut self, list: LabelKind) -> &mut LabelSet {
        match list {
            LabelKind::Tags => &mut self.tags,
            LabelKind::Albums => &mut self.albums,
            LabelKind::People => &mut self.people,
        }
    }

    /// Renames, merges or removes labels. Returns the data needed to undo this; `None` if no label is affected.
    pub fn relabel(&mut self, author: &Author, moved: &LabelRename) -> Option<PreviousValues> {
        let written = self.labels_mut(moved.list).relabel(author, moved);
        (!written.is_empty()).then(|| PreviousValues::of_labels(moved.list, written))
    }

    fn apply_labels(&mut self, author: &Author, change: &PhotoChange, names: &Names) {
        for list in LabelKind::ALL {
            let labels = self.labels_mut(list);
            for label in change.removes(list) {
                labels.remove(author, label, names.of_removed(list, label));
            }
            for label in change.adds(list) {
                labels.add(author, label, names.of_added(list, label));
            }
        }
    }

    /// Applies details from a file whose photo is already in the library. Labels are added and empty values filled.
    /// Different values are kept beside the existing ones.
    pub fn offer(
        &mut self,
        author: &Author,
        change: &PhotoChange,
        names: &Names,
    ) -> PreviousValues {
        let before = PreviousValues::of(self, change);
        self.apply_labels(author, change, names);
        if let Some(caption) = &change.caption {
            self.caption.offer(author, caption.clone());
        }
        if let Some(title) = &change.title {
            self.title.offer(author, title.clone());
        }
        if let Some(rating) = change.rating {
            self.rating.offer(author, rating);
        }
        if let Some(favorite) = change.favorite {
            self.favorite.offer(author, favorite);
        }
        if let Some(hidden) = change.hidden {
            self.hidden.offer(author, hidden);
        }
        if let Some(archived) = change.archived {
            self.archived.offer(author, archived);
        }
        if let Some(taken_at) = change.taken_at {
            self.taken_at.offer(author, taken_at);
        }
        if let Some(position) = change.position {
            self.position.offer(author, position);
        }
        for (name, value) in &change.fields {
            let register = self.fields.entry(name.clone()).or_default();
            register.offer(author, value.clone());
        }
        before
    }

    /// Applies an edit. Returns the replaced values that its author had not seen, and the data needed to undo it.
    pub fn apply(&mut self, author: &Author, change: &PhotoChange, names: &Names) -> Effect {
        let before = PreviousValues::of(self, change);
        self.apply_labels(author, change, names);
        let mut unseen = Vec::new();
        let mut note = |field, written: Option<Written>| {
            unseen.extend(written.map(|written| (field, written)));
        };
        if let Some(caption) = &change.caption {
            note(Field::Caption, self.caption.write(author, caption.clone()));
        }
        if let Some(title) = &change.title {
            note(Field::Title, self.title.write(author, title.clone()));
        }
        if let Some(rating) = change.rating {
            note(Field::Rating, self.rating.write(author, rating));
        }
        if let Some(favorite) = change.favorite {
            note(Field::Favorite, self.favorite.write(author, favorite));
        }
        if let Some(taken_at) = change.taken_at {
            note(Field::TakenAt, self.taken_at.write(author, taken_at));
        }
        if let Some(position) = change.position {
            note(Field::Position, self.position.write(author, position));
        }
        if let Some(trash) = change.trash {
            note(Field::Trash, self.trash.overwrite(author, trash));
        }
        if let Some(adjustments) = change.adjustments {
            note(
                Field::Adjustments,
                self.adjustments.write(author, adjustments),
            );
        }
        self.faces.write(author, &change.faces);
        // Nothing is lost if somebody else decided these otherwise, so that is no conflict.
        if let Some(guess) = change.guessed_time {
            self.guessed_time.write(author, guess);
        }
        // Another device may have found the exact position meanwhile.
        let is_exact = self
            .guessed_position
            .value()
            .is_some_and(|guess| !guess.is_area());
        if let Some(guess) = change
            .guessed_position
            .filter(|guess| !(is_exact && guess.is_area()))
        {
            self.guessed_position.write(author, guess);
        }
        if let Some(Answer { topic, accepted }) = change.answer {
            self.answers
                .entry(topic)
                .or_default()
                .write(author, accepted);
        }
        for (register, value) in [
            (&mut self.separate, change.separate),
            (&mut self.hidden, change.hidden),
            (&mut self.archived, change.archived),
        ] {
            if let Some(value) = value {
                register.write(author, value);
            }
        }
        for (name, value) in &change.fields {
            let register = self.fields.entry(name.clone()).or_default();
            let replaced = register.write(author, value.clone());
            note(Field::Own(name.clone()), replaced);
        }
        Effect { unseen, before }
    }

    /// Drops labels, stars, flags and faces, and who has worked on the photo.
    pub fn drop_marks(&mut self) {
        for list in LabelKind::ALL {
            *self.labels_mut(list) = LabelSet::default();
        }
        self.rating = Register::default();
        for flag in [
            &mut self.favorite,
            &mut self.trash,
            &mut self.hidden,
            &mut self.archived,
        ] {
            *flag = Register::default();
        }
        self.faces = MarkLog::default();
        self.worked = RecentWork::default();
        self.trashed_again = None;
    }

    /// The caption, which may be empty.
    pub fn caption(&self) -> &str {
        self.caption.value().map_or("", String::as_str)
    }

    /// The title, if a user set or removed one.
    pub fn title(&self) -> Option<&String> {
        self.title.value()
    }

    /// The number of stars.
    pub fn rating(&self) -> u8 {
        self.rating.value().copied().unwrap_or(0)
    }

    /// Whether it is a favourite.
    pub fn favorite(&self) -> bool {
        self.favorite.value().copied().unwrap_or(false)
    }

    /// Whether a person said that the file does not belong to another one.
    pub fn is_separate(&self) -> bool {
        self.separate.value().copied().unwrap_or(false)
    }

    /// What was set for this file. The other files of its photo may hide it too.
    pub fn visibility(&self) -> Visibility {
        Visibility {
            hidden: self.hidden.value() == Some(&true),
            archived: self.archived.value() == Some(&true),
        }
    }

    /// How the photo is edited.
    pub fn adjustments(&self) -> Adjustments {
        self.adjustments.value().copied().unwrap_or_default()
    }

    /// The capture time, if a user set one.
    pub fn taken_at(&self) -> Option<WallTime> {
        self.taken_at.value().copied()
    }

    /// The position, if a user set or removed one.
    pub fn position(&self) -> Option<Option<Position>> {
        self.position.value().copied()
    }

    /// The answers to proposals, by topic.
    pub fn answers(&self) -> impl Iterator<Item = Answer> {
        self.answers.iter().filter_map(|(&topic, register)| {
            register.value().map(|&accepted| Answer { topic, accepted })
        })
    }

    /// The custom fields with a value, by name.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().filter_map(|(name, register)| {
            let value = register.value()?.as_deref()?;
            Some((name.as_str(), value))
        })
    }

    /// All fields with conflicting values, in the order of [`Field`].
    pub fn conflicts(&self) -> Vec<Conflict> {
        let conflicts = [
            self.caption.conflict(Field::Caption),
            self.title.conflict(Field::Title),
            self.rating.conflict(Field::Rating),
            self.favorite.conflict(Field::Favorite),
            self.taken_at.conflict(Field::TakenAt),
            self.position.conflict(Field::Position),
            self.trash.conflict(Field::Trash),
            self.adjustments.conflict(Field::Adjustments),
        ];
        let own = self.fields.iter();
        let own = own.filter_map(|(name, one)| one.conflict(Field::Own(name.clone())));
        conflicts.into_iter().flatten().chain(own).collect()
    }
}

#[cfg(test)]
mod tests;
