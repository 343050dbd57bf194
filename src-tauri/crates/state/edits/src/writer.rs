//! Decides which of two values is the later one.
//!
//! A value replaces those that its writer had seen, whatever the clocks said. Among the rest, the latest recorded time
//! counts, and then the edit's id. A value without a time replaces all that came before it in the ledger.

use serde::{Deserialize, Serialize};

use crate::author::{Author, Seen, Stamp};

/// Who wrote a value, when, and knowing what.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Writer {
    /// The edit.
    pub stamp: Stamp,
    /// What its author had seen.
    pub seen: Seen,
    /// As [`Author::written_ms`].
    pub(crate) written_ms: Option<i64>,
}

impl Writer {
    /// What is stored of an author.
    pub fn of(author: &Author) -> Self {
        Self {
            stamp: author.stamp,
            seen: author.seen.clone(),
            written_ms: author.written_ms,
        }
    }

    /// The same for a value for which the ledger's order counts.
    pub(crate) fn untimed(self) -> Self {
        Self {
            written_ms: None,
            ..self
        }
    }

    pub(crate) fn has_seen(&self, other: &Self) -> bool {
        self.stamp.has_seen(&self.seen, &other.stamp)
    }

    /// Of values that do not replace each other, the one with the highest rank counts.
    pub(crate) fn rank(&self) -> Option<impl Ord + use<>> {
        let Stamp {
            device,
            counter,
            nonce,
            seq,
            ..
        } = self.stamp;
        Some((self.written_ms?, device, counter, nonce, seq))
    }

    fn replaces(&self, earlier: &Self) -> bool {
        self.written_ms.is_none() || self.has_seen(earlier)
    }

    /// Whether this value counts rather than one that is earlier in the ledger.
    pub(crate) fn beats(&self, earlier: &Self) -> bool {
        self.replaces(earlier) || self.rank() >= earlier.rank()
    }
}

/// Removes what a new value replaces from a list in which the last value of each field counts, and returns where the
/// new one belongs. `rival` gives the writer of an entry for the same field.
pub(crate) fn supersede<T>(
    list: &mut Vec<T>,
    new: &Writer,
    rival: impl Fn(&T) -> Option<&Writer>,
) -> usize {
    list.retain(|entry| !rival(entry).is_some_and(|by| new.replaces(by)));
    let is_later = |entry: &T| rival(entry).is_some_and(|by| !new.beats(by));
    list.iter().position(is_later).unwrap_or(list.len())
}
