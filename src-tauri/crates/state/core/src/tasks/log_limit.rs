//! Limits log messages about an operation that fails repeatedly. The first failure is logged at
//! once, the following ones less and less often.

use std::time::Duration;

use tokio::time::Instant;

/// Time without another message: the first and the longest.
const QUIET_MIN: Duration = Duration::from_secs(10);
const QUIET_MAX: Duration = Duration::from_secs(3600);

/// When the last message was logged, and how long no other one follows.
#[derive(Debug, Default)]
pub(crate) struct Repeated(Option<(Instant, Duration)>);

impl Repeated {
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
    pub fn is_over(&mut self) {
        self.0 = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_errors_are_logged_with_backoff_and_new_errors_immediately() {
        let start = Instant::now();
        let mut repeated = Repeated::default();
        let seconds = (0..86_400).map(|second| start + Duration::from_secs(second));
        let told = seconds.filter(|now| repeated.is_due(*now)).count();
        assert!((20..40).contains(&told), "{told}");
        let after = start + Duration::from_secs(86_400);
        repeated.is_over();
        assert!(repeated.is_due(after) && !repeated.is_due(after));
    }
}
