//! The progress of the scrub, and when its next pass is due. A pass over a large library takes hours, so the progress
//! is saved in the device store and the pass continues after a restart. The names of the fields of [`Pass`] are its
//! format there.

use std::collections::BTreeSet;

use kinfolio_catalog::{FileHash, Height, Span};
use kinfolio_core::error::Result;
use kinfolio_environment::now_ms;
use serde::{Deserialize, Serialize};

use crate::Replication;

/// The name of the [`Pass`] in the device store.
const STORED_AS: &str = "scrub";

/// The state of the running or the latest pass, which is one full check of everything on this device.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Pass {
    /// When the latest pass finished, in Unix milliseconds. `None` before the first.
    finished_ms: Option<i64>,
    /// When the wait for the next pass began. Before the first pass: the time of the first start.
    since_ms: i64,
    /// Whether a pass is running. The other fields describe it, or else the latest one.
    running: bool,
    /// The last block that the pass covers: the catalogue's height when the pass began.
    pub(super) height: Height,
    /// The last block that the pass has checked so far.
    pub(super) looked_at: Height,
    /// Number of hashed originals.
    pub(super) checked: u64,
    /// Number of repaired originals and previews.
    pub(super) repaired: u64,
    /// The originals that are damaged or missing and could not be replaced.
    missing: BTreeSet<FileHash>,
}

/// The status of the current or latest pass.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// Whether a pass is running.
    pub running: bool,
    /// When the latest pass finished, in Unix milliseconds. `None` before the first.
    pub finished_ms: Option<i64>,
    /// Number of originals hashed in the pass.
    pub checked: u64,
    /// Number of repaired originals and previews.
    pub repaired: u64,
    /// Number of originals that are damaged or missing here and for which no other copy is available.
    pub missing: u64,
}

impl Pass {
    /// Reads the saved progress. Without any, the wait for the first pass begins now, because a new library has just
    /// hashed everything that it holds.
    pub(super) fn read(replication: &Replication) -> Self {
        let saved = replication.layout().store().json::<Self>(STORED_AS).read();
        saved.ok().flatten().unwrap_or_else(|| Self {
            since_ms: now_ms(),
            ..Self::default()
        })
    }

    /// Saves and publishes the progress.
    pub(super) fn save(&self, replication: &Replication) -> Result<()> {
        let value = replication.layout().store().json::<Self>(STORED_AS);
        let saved = value.write(self);
        replication.state.scrub.send_replace(self.status());
        Ok(saved?)
    }

    /// Whether a pass is running, or the latest one finished long enough ago.
    pub(super) fn is_due(&self, now_ms: i64, every: Span) -> bool {
        let every_ms = i64::try_from(every.duration().as_millis()).unwrap_or(i64::MAX);
        // A start in the future makes the pass due. Otherwise a clock that was set back by a year would delay it by a
        // year.
        let since = now_ms.saturating_sub(self.since_ms);
        self.running || !(0..every_ms).contains(&since)
    }

    /// Begins a pass over the blocks up to `height`, unless one is running.
    pub(super) fn begin(&mut self, height: Height) {
        if !self.running {
            *self = Self {
                finished_ms: self.finished_ms,
                since_ms: self.since_ms,
                running: true,
                height,
                ..Self::default()
            };
        }
    }

    pub(super) fn add_missing(&mut self, id: FileHash) {
        self.missing.insert(id);
    }

    pub(super) fn missing(&self) -> Vec<FileHash> {
        self.missing.iter().copied().collect()
    }

    /// Ends the running pass, and begins the wait for the next.
    pub(super) fn end(&mut self, now_ms: i64) {
        assert!(self.running, "a pass ends only after it has begun");
        self.running = false;
        self.finished_ms = Some(now_ms);
        self.since_ms = now_ms;
    }

    fn status(&self) -> Status {
        Status {
            running: self.running,
            finished_ms: self.finished_ms,
            checked: self.checked,
            repaired: self.repaired,
            missing: self.missing.len() as u64,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pass_is_due_after_the_configured_interval_despite_clock_changes() {
        let day_ms = 24 * 3600 * 1000;
        let check = |since_ms: i64, every: &str, due: bool| {
            let pass = Pass {
                since_ms: 1000 * day_ms,
                ..Pass::default()
            };
            let now_ms = pass.since_ms + since_ms;
            let every = every.parse().unwrap();
            assert_eq!(pass.is_due(now_ms, every), due, "{since_ms} {every}");
        };
        check(0, "30d", false);
        check(29 * day_ms, "30d", false);
        check(30 * day_ms, "30d", true);
        check(day_ms, "1d", true);
        check(day_ms - 1, "24h", false);
        check(-365 * day_ms, "30d", true);
    }
}
