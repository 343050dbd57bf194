//! Tracks the *condition* of this device and its peers: pending edits, free disk space, paused copying, missing voters
//! and the time. The status shows these values for each device.
//!
//! This module says when the next report is due, and `Network` sends it: on a new connection, and after a change, but
//! not with every edit.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinfolio_chain::DeviceId;
use kinfolio_environment::now_ms;
use kinfolio_transport::{Condition, TrafficState};
use tokio::time::Instant;

/// Minimum time between two reports about this device.
const REPORT_PAUSE_MIN: Duration = Duration::from_secs(1);

/// Maximum time between two reports, so that a clock that is changed while connections are up is noticed.
const REPORT_PAUSE_MAX: Duration = Duration::from_secs(60);

/// The known conditions of the devices.
#[derive(Debug, Default)]
pub(super) struct Conditions {
    own: Condition,
    /// The condition that was last sent to the others, and when.
    sent: Option<(Condition, Instant)>,
    others: BTreeMap<DeviceId, Condition>,
    /// How far each peer's clock was ahead of this device's at its last report, in milliseconds.
    ahead: BTreeMap<DeviceId, i64>,
}

impl Conditions {
    /// The current condition of this device.
    pub(super) fn own(&self) -> Condition {
        Condition {
            clock_ms: now_ms(),
            ..self.own.clone()
        }
    }

    /// Sets how many edits wait here.
    pub(super) fn set_pending_edits(&mut self, pending: u64) {
        self.own.pending = pending;
    }

    /// Sets the free bytes on the library's disk, and whether it is full.
    pub(super) fn set_disk_space(&mut self, free_bytes: u64, disk_full: bool) {
        self.own.free_bytes = Some(free_bytes);
        self.own.disk_full = disk_full;
    }

    /// Sets the voters that this device has not heard from for so long that they may stop counting.
    pub(super) fn set_missing_voters(&mut self, voters: BTreeSet<DeviceId>) {
        self.own.misses = voters;
    }

    /// Sets whether copying is paused, and how much is left.
    pub(super) fn set_traffic(&mut self, state: TrafficState) {
        (self.own.paused, self.own.bytes_left) = (state.paused, state.bytes_left);
    }

    /// When the next report is due. That is sooner if the condition has changed since the last one.
    pub(super) fn due(&self) -> Option<Instant> {
        match &self.sent {
            Some((sent, sent_at)) if *sent == self.own => Some(*sent_at + REPORT_PAUSE_MAX),
            Some((_, sent_at)) => Some(*sent_at + REPORT_PAUSE_MIN),
            None => Some(Instant::now()),
        }
    }

    /// Notes that the current condition was sent to all peers.
    pub(super) fn mark_sent(&mut self) {
        self.sent = Some((self.own.clone(), Instant::now()));
    }

    /// Stores the condition that a device reported.
    pub(super) fn note_report(&mut self, device: DeviceId, condition: Condition) {
        let ahead = condition.clock_ms.saturating_sub(now_ms());
        self.ahead.insert(device, ahead);
        self.others.insert(device, condition);
    }

    /// How far the clocks of `devices` are ahead of this device's, in milliseconds.
    pub(super) fn ahead(&self, devices: impl Iterator<Item = DeviceId>) -> BTreeMap<DeviceId, i64> {
        devices
            .filter_map(|device| Some((device, *self.ahead.get(&device)?)))
            .collect()
    }

    /// The condition of each other device that has ever reported it.
    pub(super) fn others(&self) -> &BTreeMap<DeviceId, Condition> {
        &self.others
    }
}
