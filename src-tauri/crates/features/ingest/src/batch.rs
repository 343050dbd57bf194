//! Collects records, and decides when they are sent to the ledger together. Admission and `drawing.rs` use it.
//!
//! Sending each record on its own would slow down a large import, and waiting for a full batch would leave the timeline
//! empty at the start. This module has no clock: the caller passes the time.

use std::time::Duration;

use bytes::Bytes;
use kinfolio_catalog::FileHash;
use tokio::time::Instant;

/// Until this many edits are sent, a batch does not wait for further files, so that the first photos appear at once.
const EAGER: u64 = 16;

/// A batch is full with this many edits.
const RECORDS_MAX: usize = 64;

/// A batch is full with this many bytes, which is well within a block.
const BYTES_MAX: usize = 2 << 20;

/// The longest time that a record waits for others.
const WAIT_MAX: Duration = Duration::from_secs(1);

/// Records that wait to be sent together. This is a buffer of the import, and not the ledger's signed batch.
#[derive(Debug, Default)]
pub(crate) struct Batch {
    /// The photos whose records are in the batch.
    ids: Vec<FileHash>,
    /// The encoded records and attached edits, in the order in which they are sent.
    payloads: Vec<Bytes>,
    bytes: usize,
    /// When the first payload was added.
    started_at: Option<Instant>,
    /// The number of payloads in earlier batches.
    sent: u64,
}

impl Batch {
    /// Adds the record of the photo `id`.
    pub(crate) fn push(&mut self, id: FileHash, payload: Bytes, now: Instant) {
        self.ids.push(id);
        self.attach(payload, now);
    }

    /// Whether the batch must be sent now. `idle` says that no further record is ready to be added.
    pub(crate) fn is_due(&self, now: Instant, idle: bool) -> bool {
        !self.payloads.is_empty()
            && (self.payloads.len() >= RECORDS_MAX
                || self.bytes >= BYTES_MAX
                || (idle && self.sent < EAGER)
                || self.deadline().is_some_and(|deadline| now >= deadline))
    }

    /// The latest time to send the batch.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.started_at.map(|started_at| started_at + WAIT_MAX)
    }

    /// Empties the batch after it was sent, and returns the photos whose records it had.
    pub(crate) fn take(&mut self) -> Vec<FileHash> {
        let sent = self.sent + self.payloads.len() as u64;
        std::mem::replace(
            self,
            Self {
                sent,
                ..Self::default()
            },
        )
        .ids
    }

    /// Adds an edit that is sent with the records.
    pub(crate) fn attach(&mut self, payload: Bytes, now: Instant) {
        self.started_at.get_or_insert(now);
        self.bytes += payload.len();
        self.payloads.push(payload);
    }

    pub(crate) fn ids(&self) -> &[FileHash] {
        &self.ids
    }

    pub(crate) fn payloads(&self) -> &[Bytes] {
        &self.payloads
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn filled(sent: usize, records: usize, bytes_each: usize, started_at: Instant) -> Batch {
        let mut batch = Batch::default();
        let mut fill = |count: usize| {
            for i in 0..count {
                let payload = Bytes::from(vec![0; bytes_each]);
                batch.push(
                    FileHash([u8::try_from(i % 256).unwrap(); 32]),
                    payload,
                    started_at,
                );
            }
        };
        fill(sent);
        if sent > 0 {
            batch.take();
        }
        for i in 0..records {
            let payload = Bytes::from(vec![0; bytes_each]);
            batch.push(
                FileHash([u8::try_from(i % 256).unwrap(); 32]),
                payload,
                started_at,
            );
        }
        batch
    }

    #[test]
    fn the_first_records_are_sent_at_once_and_later_ones_in_batches() {
        let started_at = Instant::now();
        let check = |sent, records, bytes_each, after_ms, idle, due: bool| {
            let batch = filled(sent, records, bytes_each, started_at);
            let now = started_at + Duration::from_millis(after_ms);
            let case = (sent, records, bytes_each, after_ms, idle);
            assert_eq!(batch.is_due(now, idle), due, "{case:?}");
        };
        check(0, 0, 10, 5000, true, false);
        check(0, 1, 10, 0, true, true);
        check(0, 1, 10, 0, false, false);
        check(15, 1, 10, 0, true, true);
        check(16, 1, 10, 0, true, false);
        check(16, 63, 10, 999, true, false);
        check(16, 64, 10, 0, false, true);
        check(16, 1, 10, 1000, false, true);
        check(16, 3, 1 << 20, 0, false, true);
    }
}
