//! The addresses and the condition that devices send to each other.

use std::collections::BTreeSet;

use kinfolio_chain::DeviceId;

use crate::address::Address;

/// Maximum number of addresses that are stored and sent per device.
pub const ADDRESSES_MAX: usize = 16;

/// The addresses of a device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    /// The device.
    pub device: DeviceId,
    /// Its addresses, most promising first; at most [`ADDRESSES_MAX`].
    pub addresses: Vec<Address>,
}

/// The condition of a device.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition {
    /// Its edits that are in no block yet.
    pub pending: u64,
    /// Free bytes on the disk of its library, if known.
    pub free_bytes: Option<u64>,
    /// Voters that it has not heard from for so long that they may stop counting; at most the
    /// maximum number of members.
    pub misses: BTreeSet<DeviceId>,
    /// Whether that disk is full, so that something there cannot continue.
    pub disk_full: bool,
    /// Its clock at the time of sending, in milliseconds since 1970.
    pub clock_ms: i64,
    /// Whether a person has paused copying there.
    pub paused: bool,
    /// Bytes of originals that it still has to download.
    pub bytes_left: u64,
}
