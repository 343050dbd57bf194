//! Converts the range of protocol versions in hellos and requests to join.

use crate::message::Protocol;

/// The first released version sends no range.
pub(super) fn protocol(oldest: u32, newest: u32) -> Protocol {
    Protocol {
        oldest,
        newest: newest.max(oldest),
    }
}
