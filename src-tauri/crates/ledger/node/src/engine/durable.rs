//! Tracks how much of the log is durable, and which records the replica waits for.

use std::collections::VecDeque;

use kinfolio_chain::{BlockHash, Height};
use kinfolio_consensus::Lsn;

/// A position in the log. Marks are ordered as they were synced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mark(u64);

#[derive(Debug)]
struct End {
    mark: Mark,
    lsn: Lsn,
    incarnation_written: bool,
    tip: (Height, BlockHash),
}

#[derive(Debug)]
pub(super) struct Durable {
    /// The replica's last record.
    lsn: Lsn,
    /// Whether this incarnation is in the log, and whether that is durable.
    incarnation_written: bool,
    incarnation_durable: bool,
    /// Whether records that must become durable were appended since the last mark.
    wanted: bool,
    next_mark: u64,
    under_way: VecDeque<End>,
    tip: (Height, BlockHash),
}

impl Durable {
    /// Starts with a log that is durable up to this tip.
    pub(super) fn new(tip: (Height, BlockHash)) -> Self {
        Self {
            lsn: 0,
            incarnation_written: false,
            incarnation_durable: false,
            wanted: false,
            next_mark: 0,
            under_way: VecDeque::new(),
            tip,
        }
    }

    /// This incarnation was appended.
    pub(super) fn incarnation_written(&mut self) {
        self.incarnation_written = true;
        self.wanted = true;
    }

    /// A record of the replica was appended.
    pub(super) fn appended(&mut self, lsn: Lsn) {
        self.lsn = lsn;
        self.wanted = true;
    }

    /// A block was appended on which this device has not voted.
    pub(super) fn learned(&mut self) {
        self.wanted = true;
    }

    pub(super) fn wants_sync(&self) -> bool {
        self.wanted
    }

    /// Marks the end of the log, where the chain has this tip.
    pub(super) fn begin(&mut self, tip: (Height, BlockHash)) -> Mark {
        self.wanted = false;
        self.next_mark += 1;
        let mark = Mark(self.next_mark);
        self.under_way.push_back(End {
            mark,
            lsn: self.lsn,
            incarnation_written: self.incarnation_written,
            tip,
        });
        mark
    }

    /// The log is durable up to `mark`. Returns the last durable record of the replica, if that is
    /// new.
    pub(super) fn synced(&mut self, mark: Mark) -> Option<Lsn> {
        let mut lsn = None;
        while let Some(end) = self.under_way.pop_front_if(|end| end.mark <= mark) {
            lsn = Some(end.lsn);
            self.incarnation_durable |= end.incarnation_written;
            if end.tip.0 > self.tip.0 {
                self.tip = end.tip;
            }
        }
        lsn
    }

    /// The log was synced outside the usual order, while the chain had this tip.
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
