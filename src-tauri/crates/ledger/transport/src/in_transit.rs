//! Keeps repeated messages from filling a slow link.
//!
//! The ledger repeats whatever gets no answer within seconds, and a block can take a minute to arrive. So the receiver
//! confirms large messages, and while one is late, further ones of its kind are dropped, as any message may be.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use tokio::time::Instant;

/// The size from which a message is confirmed.
pub(crate) const LARGE_BYTES: usize = 16 << 10;

/// A message that takes longer than this is late.
const LATE: Duration = Duration::from_millis(500);

/// After a late message has arrived, the same one is dropped for this many times as long as it took, because the answer
/// is slow too.
const ANSWER_FACTOR: u32 = 4;
const ANSWER_MAX: Duration = Duration::from_secs(60);

/// The large messages of one direction of a link.
#[derive(Debug, Default)]
pub(crate) struct InTransit {
    sent: u64,
    /// Each with its number, and the time when it was queued.
    unconfirmed: VecDeque<(u64, Instant, Bytes)>,
    /// Each with the time from which it may be repeated.
    arrived_late: Vec<(Instant, Bytes)>,
}

impl InTransit {
    /// Counts a message as sent, or returns false if it is to be dropped.
    pub(crate) fn admit(&mut self, now: Instant, message: &Bytes) -> bool {
        self.arrived_late.retain(|(until, _)| *until > now);
        if message.len() >= LARGE_BYTES {
            // The first byte is the tag of the message's kind.
            let is_in_the_way = |(_, since, other): &(u64, Instant, Bytes)| {
                other[0] == message[0] && (now > *since + LATE || other == message)
            };
            if self.unconfirmed.iter().any(is_in_the_way)
                || self.arrived_late.iter().any(|(_, other)| other == message)
            {
                return false;
            }
            self.unconfirmed
                .push_back((self.sent, now, message.clone()));
        }
        self.sent += 1;
        true
    }

    /// The peer has read this many messages.
    pub(crate) fn confirm(&mut self, now: Instant, received: u64) {
        let count = self
            .unconfirmed
            .partition_point(|(number, ..)| *number < received);
        for (_, since, message) in self.unconfirmed.drain(..count) {
            let took = now - since;
            if took > LATE {
                self.arrived_late
                    .push((now + (took * ANSWER_FACTOR).min(ANSWER_MAX), message));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn large(kind: u8, more: usize) -> Bytes {
        vec![kind; LARGE_BYTES + more].into()
    }

    #[test]
    fn a_late_message_is_not_repeated_until_an_answer_has_had_time() {
        let mut link = InTransit::default();
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        assert!(link.admit(at(0), &large(1, 0)));
        assert!(!link.admit(at(0), &large(1, 0)));
        assert!(!link.admit(at(1), &large(1, 1)));
        assert!(link.admit(at(1), &large(2, 0)), "another kind passes");
        assert!(link.admit(at(1), &vec![1].into()), "a small one passes");
        link.confirm(at(8), 3);
        assert!(!link.admit(at(39), &large(1, 0)));
        assert!(link.admit(at(40), &large(1, 0)));
    }

    #[test]
    fn nothing_is_dropped_on_a_fast_link() {
        let mut link = InTransit::default();
        let start = Instant::now();
        for round in 1..5 {
            let now = start + Duration::from_secs(round);
            assert!(link.admit(now, &large(1, 0)) && link.admit(now, &large(1, 1)));
            link.confirm(now, 2 * round);
        }
    }
}
