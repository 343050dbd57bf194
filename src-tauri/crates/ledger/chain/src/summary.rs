//! What is known about a batch without its payloads. Pending batches are ordered by this alone.

use crate::batch::Batch;
use crate::config::MEMBERS_MAX;
use crate::edit::{EditId, Payload, decode_owner, encode_owner};
use crate::id::{Height, Owner};
use crate::wire::{Reader, WireError, Writer};

/// The summary of a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// Its edits. For an adopted copy, these are the edits of the original.
    pub range: EditRange,
    /// The number of the branch for which it was signed.
    pub branch: u32,
    /// The height that its author had seen.
    pub base: Height,
    /// The pending edits that its author had seen; see [`Note::seen`](crate::Note::seen).
    pub seen: Vec<EditId>,
    /// The length of its canonical form.
    pub bytes: usize,
    /// Whether it is an adopted copy.
    pub is_copy: bool,
    /// Whether it changes the household's members.
    pub changes_members: bool,
}

/// Consecutive edits of one author.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EditRange {
    /// The author and its incarnation.
    pub author: Owner,
    /// The number of the first edit.
    pub start: u64,
    /// The number after the last edit.
    pub end: u64,
}

impl Summary {
    /// Summarises a batch.
    pub fn of(batch: &Batch) -> Self {
        let note = batch.note().unwrap_or_default();
        let first = note.adopts.unwrap_or(batch.id_at(0));
        let count = batch.payloads.len() - usize::from(note.adopts.is_some());
        let mut payloads = batch.payloads.iter();
        Self {
            range: EditRange {
                author: first.author(),
                start: first.seq,
                end: first.seq.saturating_add(count as u64),
            },
            branch: batch.branch,
            base: batch.base,
            seen: note.seen,
            bytes: batch.encoded_len(),
            is_copy: note.adopts.is_some(),
            changes_members: payloads.any(|payload| matches!(payload, Payload::Membership(_))),
        }
    }

    /// Number of its edits, without the note.
    pub fn edits(&self) -> u64 {
        // A copy can name edits that its original did not name.
        let has_note = !self.seen.is_empty() && self.range.count() > 1;
        self.range.count() - u64::from(has_note)
    }

    /// Whether its author had seen this pending edit.
    pub fn has_seen(&self, edit: &EditId) -> bool {
        edit.is_at_or_before(&self.range.first())
            || self.seen.iter().any(|last| edit.is_at_or_before(last))
    }

    /// Whether it is ordered after this pending edit. Unlike [`Summary::has_seen`], this also orders two incarnations
    /// with the same counter, of which a note can name only one.
    pub fn comes_after(&self, edit: &EditId) -> bool {
        self.seen
            .iter()
            .chain([&self.range.first()])
            .any(|last| edit.device == last.device && edit <= last)
    }

    pub(crate) fn encode(&self, to: &mut Writer) {
        to.raw(&self.range.to_bytes());
        to.u32(self.branch);
        to.u64(self.base);
        EditId::encode_list(&self.seen, to);
        to.len(self.bytes);
        to.u8(self.is_copy.into());
        to.u8(self.changes_members.into());
    }

    pub(crate) fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let what = "the summary of a batch";
        Ok(Self {
            range: EditRange::decode(from)?,
            branch: from.u32(what)?,
            base: from.u64(what)?,
            seen: EditId::decode_list(from, MEMBERS_MAX)?,
            bytes: from.u32(what)? as usize,
            is_copy: from.u8(what)? != 0,
            changes_members: from.u8(what)? != 0,
        })
    }
}

impl EditRange {
    /// The length of [`EditRange::to_bytes`].
    pub const BYTES: usize = 48;

    /// The range of a single edit.
    pub fn of(edit: EditId) -> Self {
        Self {
            author: edit.author(),
            start: edit.seq,
            end: edit.seq.saturating_add(1),
        }
    }

    /// The first edit.
    pub fn first(&self) -> EditId {
        EditId::new(self.author, self.start)
    }

    /// The last edit.
    pub fn last(&self) -> EditId {
        EditId::new(self.author, self.end.saturating_sub(1))
    }

    /// Number of edits.
    pub fn count(&self) -> u64 {
        self.end.saturating_sub(self.start)
    }

    /// The canonical form. Its first 32 bytes are the author.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut to = Writer::new();
        encode_owner(&self.author, &mut to);
        to.u64(self.start);
        to.u64(self.end);
        to.finish()
    }

    /// The range at the start of `bytes`, unless it is empty.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        Self::decode(&mut Reader::new(bytes.to_vec().into()))
            .ok()
            .filter(|range| range.count() > 0)
    }

    fn decode(from: &mut Reader) -> Result<Self, WireError> {
        Ok(Self {
            author: decode_owner(from)?,
            start: from.u64("a range's start")?,
            end: from.u64("a range's end")?,
        })
    }
}
