//! Tracks how much of the log is durable. The engine appends records at once, but its runner syncs them later, while
//! more records are appended.
//!
//! When a sync begins, `Durable::begin` notes what the log contains, and returns a `Mark`. When the runner reports that
//! mark, exactly the noted records are durable. Only then may the replica send the votes among them (invariant D), and
//! a hello name their tip. For example, a hello that named an unsynced tip would make this device look like a restored
//! disk after a power cut.

use std::collections::VecDeque;

use kinfolio_chain::{BlockHash, Height};
use kinfolio_consensus::Lsn;

/// Names the end of the log at the moment when a sync began. Later syncs have higher marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mark(u64);

/// What the log contained when a sync began.
#[derive(Debug)]
struct SyncPoint {
    mark: Mark,
    lsn: Lsn,
    incarnation_written: bool,
    tip: (Height, BlockHash),
}

/// What was appended to the log, and how much of that is durable.
#[derive(Debug)]
pub(super) struct Durable {
    /// The log sequence number of the replica's last appended record.
    lsn: Lsn,
    /// Whether this incarnation was appended to the log.
    incarnation_written: bool,
    /// Whether the record of this incarnation is durable.
    incarnation_durable: bool,
    /// Whether records that must become durable were appended since the last mark.
    needs_sync: bool,
    next_mark: u64,
    /// The syncs that have begun and were not reported yet, oldest first.
    in_flight: VecDeque<SyncPoint>,
    /// The highest tip that is known to be durable.
    tip: (Height, BlockHash),
}

impl Durable {
    /// Starts with a log that is durable up to this tip.
    pub(super) fn new(tip: (Height, BlockHash)) -> Self {
        Self {
            lsn: 0,
            incarnation_written: false,
            incarnation_durable: false,
            needs_sync: false,
            next_mark: 0,
            in_flight: VecDeque::new(),
            tip,
        }
    }

    /// Notes that the record of this incarnation was appended.
    pub(super) fn incarnation_written(&mut self) {
        self.incarnation_written = true;
        self.needs_sync = true;
    }

    /// Notes that the replica's record with the number `lsn` was appended.
    pub(super) fn appended(&mut self, lsn: Lsn) {
        self.lsn = lsn;
        self.needs_sync = true;
    }

    /// Asks for a sync although the replica does not wait for one, for example after a block on which this device has
    /// not voted.
    pub(super) fn request_sync(&mut self) {
        self.needs_sync = true;
    }

    pub(super) fn wants_sync(&self) -> bool {
        self.needs_sync
    }

    /// Notes that a sync begins while the chain has this tip. Returns the mark to pass to `synced`.
    pub(super) fn begin(&mut self, tip: (Height, BlockHash)) -> Mark {
        self.needs_sync = false;
        self.next_mark += 1;
        let mark = Mark(self.next_mark);
        self.in_flight.push_back(SyncPoint {
            mark,
            lsn: self.lsn,
            incarnation_written: self.incarnation_written,
            tip,
        });
        mark
    }

    /// Notes that the log is durable up to `mark`. Returns the number of the replica's last durable record, or `None`
    /// if the mark was reported before.
    pub(super) fn synced(&mut self, mark: Mark) -> Option<Lsn> {
        let mut lsn = None;
        while let Some(end) = self.in_flight.pop_front_if(|end| end.mark <= mark) {
            lsn = Some(end.lsn);
            self.incarnation_durable |= end.incarnation_written;
            // `synced_at` may have raised the tip in the meantime.
            if end.tip.0 > self.tip.0 {
                self.tip = end.tip;
            }
        }
        lsn
    }

    /// Notes that the engine has synced the log itself, without a mark, while the chain had this tip.
    pub(super) fn synced_at(&mut self, tip: (Height, BlockHash)) {
        self.incarnation_durable = self.incarnation_written;
        self.tip = tip;
    }

    /// Whether this incarnation is durable.
    pub(super) fn incarnation_durable(&self) -> bool {
        self.incarnation_durable
    }

    /// The durable tip.
    pub(super) fn tip(&self) -> (Height, BlockHash) {
        self.tip
    }
}
