//! The interface for programs that are not devices: they send entries and get a receipt for each.
//!
//! This module knows how entries are sent and who may send them. What happens to them is defined by
//! [`Entries`].

pub(crate) mod client;
pub(crate) mod service;

use std::fmt;
use std::sync::{Arc, PoisonError, RwLock};

use bytes::Bytes;
use kinfolio_chain::{BlockHash, Height};
use subtle::ConstantTimeEq;
use tokio::sync::mpsc;

/// Maximum payload of an entry in bytes.
pub const ENTRY_BYTES_MAX: usize = 64 << 10;

/// Maximum number of unanswered entries per stream. Above it, no more are read.
pub const ENTRIES_UNANSWERED_MAX: usize = 4096;

/// Maximum bytes of an entry or a receipt in a frame, without its payload.
const OVERHEAD_BYTES: usize = 64;

/// The receiver of entries, and the token that programs need.
#[derive(Clone, Debug)]
pub struct EntryOptions {
    /// The receiver.
    pub entries: Arc<dyn Entries>,
    /// The required token.
    pub token: Token,
}

/// A secret that programs must send. Clones share it.
#[derive(Clone, derive_more::Debug)]
#[debug("Token(…)")]
pub struct Token(Arc<RwLock<String>>);

impl Token {
    /// Creates a token from this text.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(Arc::new(RwLock::new(text.to_owned())))
    }

    /// Replaces the secret for streams that begin from now on.
    pub fn replace(&self, text: &str) {
        text.clone_into(&mut self.0.write().unwrap_or_else(PoisonError::into_inner));
    }

    /// Whether `given` is the token. Takes the same time for every wrong one of its length.
    pub(crate) fn accepts(&self, given: &str) -> bool {
        let secret = self.0.read().unwrap_or_else(PoisonError::into_inner);
        secret.as_bytes().ct_eq(given.as_bytes()).into()
    }
}

/// Writes entries into the ledger.
pub trait Entries: fmt::Debug + Send + Sync + 'static {
    /// Accepts entries in order, without waiting. Each one is answered exactly once through
    /// `replies`, at any time and in any order. At most [`ENTRIES_UNANSWERED_MAX`] entries of one
    /// stream are unanswered.
    fn append_many(&self, entries: Vec<Entry>, replies: &Replies);
}

/// An entry for the ledger.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// An id that the sender chose.
    pub id: u64,
    /// Opaque bytes, at most [`ENTRY_BYTES_MAX`].
    pub payload: Bytes,
}

/// The position of an entry in the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryReceipt {
    /// The height of its block.
    pub height: Height,
    /// The hash of its block.
    pub hash: BlockHash,
    /// Whether there is no quorum. The entry is then durable on one device and waits for a block,
    /// and height and hash are those of the tip.
    pub pending: bool,
}

/// An entry was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{detail}")]
pub struct EntryRefused {
    /// The reason.
    pub detail: String,
}

/// The answer to one entry: its id and the result.
pub type Answer = (u64, Result<EntryReceipt, EntryRefused>);

/// Sends answers to the sender of entries.
#[derive(Clone, Debug)]
pub struct Replies(mpsc::UnboundedSender<Answer>);

impl Replies {
    /// Answers one entry. If the sender is gone, the answer is dropped.
    pub fn answer(&self, id: u64, result: Result<EntryReceipt, EntryRefused>) {
        let _ = self.0.send((id, result));
    }
}
