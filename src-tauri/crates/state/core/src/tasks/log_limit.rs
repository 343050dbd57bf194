//! Limits the log lines about an operation that fails repeatedly, so that a worker that retries every second does not
//! flood the log. The first failure is logged at once, and the time between further lines doubles up to an hour.

use std::time::Duration;

use tokio::time::Instant;

/// The time after the first line in which no further line is logged.
const QUIET_MIN: Duration = Duration::from_secs(10);
/// The limit up to which that time doubles.
const QUIET_MAX: Duration = Duration::from_secs(3600);

/// When the last line was logged, and how long to stay quiet after it. `None` while the operation works.
#[derive(Debug, Default)]
pub(crate) struct LogLimit(Option<(Instant, Duration)>);

impl LogLimit {
    /// Whether to log a message now. If so, it counts as logged.
    pub fn is_due(&mut self, now: Instant) -> bool {
        let quiet = match self.0 {
            Some((at, quiet)) if now.duration_since(at) < quiet => return false,
            Some((_, quiet)) => (quiet * 2).min(QUIET_MAX),
            None => QUIET_MIN,
        };
        self.0 = Some((now, quiet));
        true
    }

    /// Notes that the operation works again.
    pub fn reset(&mut self) {
        self.0 = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_errors_are_logged_with_backoff_and_new_errors_immediately() {
        let start = Instant::now();
        let mut limit = LogLimit::default();
        let seconds = (0..86_400).map(|second| start + Duration::from_secs(second));
        let logged = seconds.filter(|now| limit.is_due(*now)).count();
        assert!((20..40).contains(&logged), "{logged}");
        let after = start + Duration::from_secs(86_400);
        limit.reset();
        assert!(limit.is_due(after) && !limit.is_due(after));
    }
}
