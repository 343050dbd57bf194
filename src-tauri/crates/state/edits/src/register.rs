//! A value with several writers. The [later one](crate::writer) counts, and each other value is kept until an author
//! who has seen it writes again.

use serde::{Deserialize, Serialize};

use crate::author::{Author, Seen, Stamp};
use crate::conflict::{Conflict, Field, FieldValue, Written};
use crate::writer::Writer;

/// Maximum number of replaced values in a register; the photo's history keeps all of them.
const REPLACED_MAX: usize = 16;

/// A value and its writer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Entry<T> {
    /// What was written.
    pub value: T,
    /// Who wrote it.
    pub by: Writer,
}

impl<T> Entry<T> {
    /// A value that loses against any with a time.
    pub(crate) fn untimed(value: T, stamp: Stamp) -> Self {
        let by = Writer {
            stamp,
            seen: Seen::new(0, &[]),
            written_ms: None,
        };
        Self { value, by }
    }
}

/// The value of a field as users set it, or nothing if nobody did.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Register<T> {
    last: Option<Entry<T>>,
    /// Other values that the writer of `last` had not seen, in chain order. Some may equal it.
    replaced: Vec<Entry<T>>,
    /// Values that an undo did not bring back, because another edit had replaced them too. Its undo will.
    covered: Vec<Entry<T>>,
}

impl<T> Default for Register<T> {
    fn default() -> Register<T> {
        Register {
            last: None,
            replaced: Vec::new(),
            covered: Vec::new(),
        }
    }
}

impl<T: Clone + PartialEq + Into<FieldValue>> Register<T> {
    /// Writes a value; returns the previous one if it is different and the author had not seen it. Two devices that
    /// write the same value do not conflict.
    pub fn write(&mut self, author: &Author, value: T) -> Option<Written> {
        if author.written_ms.is_none() {
            return self.overwrite(author, value);
        }
        let is_unseen = |entry: &Entry<T>| !author.has_seen(&entry.by.stamp);
        let before = self.last.take().filter(is_unseen);
        let other = before
            .as_ref()
            .filter(|entry| entry.value != value)
            .map(Written::from);
        self.replaced.retain(is_unseen);
        self.replaced.extend(before);
        self.replaced.push(Entry {
            value,
            by: Writer::of(author),
        });
        self.choose_latest(None);
        other
    }

    /// Moves the latest value from `replaced` to `last`. If none has a time, that of `preferred` counts.
    fn choose_latest(&mut self, preferred: Option<Stamp>) {
        self.replaced
            .sort_by_key(|entry| (entry.by.stamp.height, entry.by.stamp.index));
        let writers = self.replaced.iter().map(|entry| &entry.by).enumerate();
        let latest = writers.max_by_key(|(_, by)| (by.rank(), Some(by.stamp) == preferred));
        self.last = latest.map(|(at, _)| at).map(|at| self.replaced.remove(at));
        self.replaced
            .drain(..self.replaced.len().saturating_sub(REPLACED_MAX));
    }

    /// Like [`Register::write`], but the ledger's order counts.
    pub(crate) fn overwrite(&mut self, author: &Author, value: T) -> Option<Written> {
        let contradicts =
            |entry: &Entry<T>| !author.has_seen(&entry.by.stamp) && entry.value != value;
        let replaced = self.last.take().filter(contradicts);
        let written = replaced.as_ref().map(Written::from);
        self.replaced.retain(contradicts);
        if let Some(replaced) = replaced {
            self.set_aside(replaced);
        }
        self.covered.clear();
        // They have lost, and must not count again by their times.
        for entry in &mut self.replaced {
            entry.by.written_ms = None;
        }
        self.last = Some(Entry::untimed(value, author.stamp));
        written
    }

    /// Applies a value from a file. It becomes current if there is no value yet; otherwise, it is kept beside a
    /// different one.
    pub(crate) fn offer(&mut self, author: &Author, value: T) {
        let offered = Entry::untimed(value, author.stamp);
        let Some(last) = &self.last else {
            self.last = Some(offered);
            return;
        };
        let is_same = |entry: &Entry<T>| entry.value == offered.value;
        if !is_same(last) && !self.replaced.iter().any(is_same) {
            self.set_aside(offered);
        }
    }

    /// Replaces or removes the value as a file has, unless one of the edits `by_people` has written it.
    pub(crate) fn follow_file(&mut self, author: &Author, value: Option<T>, by_people: &[Stamp]) {
        if !self.writer().is_some_and(|by| by_people.contains(&by)) {
            *self = Self::default();
            self.last = value.map(|value| Entry::untimed(value, author.stamp));
        }
    }

    /// Takes the value of another photo if this one has none that a person has set. If both have, it is kept beside.
    pub(crate) fn absorb(&mut self, other: Self) {
        let is_timed = |entry: &Entry<T>| entry.by.written_ms.is_some();
        match (&self.last, other.last) {
            (Some(own), Some(entry)) if is_timed(own) || !is_timed(&entry) => {
                if is_timed(&entry) && entry.value != own.value {
                    self.set_aside(entry);
                }
            }
            (_, Some(entry)) => self.last = Some(entry),
            (_, None) => {}
        }
    }

    /// Changes all values that it keeps.
    pub(crate) fn convert(&mut self, convert: impl Fn(T) -> T) {
        let entries = self.last.iter_mut().chain(&mut self.replaced);
        for entry in entries.chain(&mut self.covered) {
            entry.value = convert(entry.value.clone());
        }
    }

    /// The edit that wrote the current value.
    pub(crate) fn writer(&self) -> Option<Stamp> {
        self.last.as_ref().map(|entry| entry.by.stamp)
    }

    /// Keeps a refused value beside the current one, which is the value written here or `otherwise`.
    pub(crate) fn refuse(&mut self, refused: Entry<T>, otherwise: Entry<T>) {
        self.last.get_or_insert(otherwise);
        self.set_aside(refused);
    }

    fn set_aside(&mut self, entry: Entry<T>) {
        self.replaced.push(entry);
        if self.replaced.len() > REPLACED_MAX {
            self.replaced.remove(0);
        }
    }

    /// Undoes the edit `stamp`, which had found `before`; returns whether its value was still here. With `forgets`,
    /// that includes a value that is only kept beside the current one.
    pub(crate) fn take_back(&mut self, stamp: &Stamp, before: Self, forgets: bool) -> bool {
        let mut writers = self
            .last
            .iter()
            .chain(&self.replaced)
            .map(|entry| &entry.by);
        let Some(undone) = writers.find(|by| by.stamp == *stamp).cloned() else {
            return false;
        };
        if undone.written_ms.is_some() {
            self.replaced.extend(self.last.take());
            self.replaced.retain(|entry| entry.by.stamp != *stamp);
            let preferred = before.last.as_ref().map(|entry| entry.by.stamp);
            // What it had replaced returns, unless another person's value has replaced that too.
            let earlier = before
                .replaced
                .into_iter()
                .chain(before.last)
                .filter(|entry| undone.has_seen(&entry.by));
            let earlier: Vec<_> = self.covered.drain(..).chain(earlier).collect();
            let is_covered = |entry: &Entry<T>| {
                let mut others = self.replaced.iter().chain(&earlier);
                others.any(|other| {
                    other.by.written_ms.is_some()
                        && other.by != entry.by
                        && other.by.has_seen(&entry.by)
                })
            };
            let (covered, returning): (Vec<_>, Vec<_>) =
                earlier.iter().cloned().partition(is_covered);
            self.covered = covered;
            self.covered
                .drain(..self.covered.len().saturating_sub(REPLACED_MAX));
            self.replaced.extend(returning);
            self.choose_latest(preferred);
        } else if self.is_last_by(stamp) {
            *self = before;
        } else if forgets {
            self.replaced.retain(|entry| entry.by.stamp != *stamp);
        } else {
            return false;
        }
        true
    }

    /// The current value and its writer.
    pub fn last(&self) -> Option<&Entry<T>> {
        self.last.as_ref()
    }

    /// Whether this edit wrote the current value.
    pub(crate) fn is_last_by(&self, stamp: &Stamp) -> bool {
        self.last
            .as_ref()
            .is_some_and(|entry| entry.by.stamp == *stamp)
    }

    /// The value that an edit wrote, if it counts or is kept beside the one that does.
    pub(crate) fn value_by(&self, stamp: &Stamp) -> Option<&T> {
        self.last
            .iter()
            .chain(&self.replaced)
            .find(|entry| entry.by.stamp == *stamp)
            .map(|entry| &entry.value)
    }

    /// Whether no value was ever written.
    pub(crate) fn is_untouched(&self) -> bool {
        self.last.is_none()
    }

    pub(crate) fn has_conflict(&self) -> bool {
        self.differing().next().is_some()
    }

    fn differing(&self) -> impl Iterator<Item = &Entry<T>> {
        self.replaced
            .iter()
            .filter(|entry| Some(&entry.value) != self.value())
    }

    /// The value that counts, if one was ever written.
    pub fn value(&self) -> Option<&T> {
        self.last.as_ref().map(|entry| &entry.value)
    }

    /// The kept value and those that it replaced unseen, if they differ.
    pub fn conflict(&self, field: Field) -> Option<Conflict> {
        let kept = self.last.as_ref().filter(|_| self.has_conflict())?;
        Some(Conflict {
            field,
            kept: kept.into(),
            replaced: self.differing().map(Written::from).collect(),
        })
    }
}

impl<T: Into<FieldValue> + Clone> From<&Entry<T>> for Written {
    fn from(entry: &Entry<T>) -> Written {
        Written {
            value: entry.value.clone().into(),
            edit: entry.by.stamp.edit(),
            height: entry.by.stamp.block(),
        }
    }
}
