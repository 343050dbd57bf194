//! The durable end of a log, for observers that record it elsewhere. A log that ends before its
//! recorded end is an earlier copy.

use std::fmt::Debug;

/// An end of a log. A later one is greater. So is any end of a log that was rebuilt from it,
/// because a rebuilt log continues with much higher incarnation numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    /// The number of the last incarnation in the log.
    pub life: u64,
    /// The last segment.
    pub segment: u32,
    /// The length of that segment in bytes.
    pub bytes: u64,
}

/// Length of a seal in bytes. A seal may be removed again if a later sync fails. All other records
/// are longer.
const SEAL_BYTES: u64 = 25;

impl LogEnd {
    /// Whether a log that ends at `end` lacks records of a log that ended here.
    pub fn is_beyond(self, end: Self) -> bool {
        let bytes = end.bytes + SEAL_BYTES;
        self > Self { bytes, ..end }
    }
}

/// Records the end of a log.
pub trait EndObserver: Debug + Send + Sync {
    /// The log is durable up to this end. No code relies on that before this method has returned.
    fn reached(&self, end: LogEnd);

    /// The greatest recorded end.
    fn last(&self) -> LogEnd;
}
