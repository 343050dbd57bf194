//! A value with several writers. The later one in chain order wins; a replaced value that its writer had not seen is
//! kept until an author who has seen it writes again.

use serde::{Deserialize, Serialize};

use super::{Author, Stamp};
use crate::photo::{Conflict, Field, FieldValue, Written};

/// Maximum number of replaced values in a register; the photo's history keeps all of them.
const REPLACED_MAX: usize = 16;

/// A value and its writer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Entry<T> {
    pub(crate) value: T,
    pub(crate) by: Stamp,
}

/// The value of a field as users set it, or nothing if nobody did.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Register<T> {
    last: Option<Entry<T>>,
    /// Other values that the writer of `last` had not seen, oldest first.
    replaced: Vec<Entry<T>>,
}

impl<T> Default for Register<T> {
    fn default() -> Register<T> {
        Register {
            last: None,
            replaced: Vec::new(),
        }
    }
}

impl<T: Clone + PartialEq + Into<FieldValue>> Register<T> {
    /// Writes a value; returns the replaced one if it is different and the author had not seen it. Two devices that
    /// write the same value do not conflict.
    pub(crate) fn write(&mut self, author: &Author, value: T) -> Option<Written> {
        let contradicts = |entry: &Entry<T>| !author.has_seen(&entry.by) && entry.value != value;
        let replaced = self.last.take().filter(contradicts);
        let written = replaced.as_ref().map(Written::from);
        self.replaced.retain(contradicts);
        if let Some(replaced) = replaced {
            self.set_aside(replaced);
        }
        self.last = Some(Entry {
            value,
            by: author.stamp,
        });
        written
    }

    /// Applies a value from a file. It becomes current if there is no value yet; otherwise, it is kept beside a
    /// different one.
    pub(crate) fn offer(&mut self, author: &Author, value: T) {
        let offered = Entry {
            value,
            by: author.stamp,
        };
        let Some(last) = &self.last else {
            self.last = Some(offered);
            return;
        };
        let is_same = |entry: &Entry<T>| entry.value == offered.value;
        if !is_same(last) && !self.replaced.iter().any(is_same) {
            self.set_aside(offered);
        }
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

    /// Removes a value of this edit that is kept beside the current one; returns whether there was one.
    pub(crate) fn forget(&mut self, stamp: &Stamp) -> bool {
        let before = self.replaced.len();
        self.replaced.retain(|entry| entry.by != *stamp);
        self.replaced.len() < before
    }

    /// The current value and its writer.
    pub(crate) fn last(&self) -> Option<&Entry<T>> {
        self.last.as_ref()
    }

    /// Whether this edit wrote the current value.
    pub(crate) fn is_last_by(&self, stamp: &Stamp) -> bool {
        self.last.as_ref().is_some_and(|entry| entry.by == *stamp)
    }

    /// Whether no value was ever written.
    pub(crate) fn is_untouched(&self) -> bool {
        self.last.is_none()
    }

    pub(crate) fn has_conflict(&self) -> bool {
        !self.replaced.is_empty()
    }

    pub(crate) fn value(&self) -> Option<&T> {
        self.last.as_ref().map(|entry| &entry.value)
    }

    pub(crate) fn conflict(&self, field: Field) -> Option<Conflict> {
        let kept = self.last.as_ref().filter(|_| self.has_conflict())?;
        Some(Conflict {
            field,
            kept: kept.into(),
            replaced: self.replaced.iter().map(Written::from).collect(),
        })
    }
}
