//! Durations in their text form: `30d`, `12h`, `5m`, `10s`. Other units are understood, too.

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use serde::{Deserialize, Serialize};

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// The maximum: ten years.
const SECONDS_MAX: u64 = 3653 * DAY;

/// A duration in whole seconds, from one second to ten years.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Span(u64);

impl Span {
    /// A span of days.
    pub(crate) const fn days(days: u64) -> Span {
        Span(days * DAY)
    }

    /// A span of hours.
    pub(crate) const fn hours(hours: u64) -> Span {
        Span(hours * HOUR)
    }

    /// A span of seconds; `None` if it is out of range.
    pub fn from_seconds(seconds: u64) -> Option<Span> {
        (1..=SECONDS_MAX)
            .contains(&seconds)
            .then_some(Span(seconds))
    }

    /// Its length in seconds.
    pub fn as_seconds(self) -> u64 {
        self.0
    }

    /// Its length for timers.
    pub fn duration(self) -> Duration {
        Duration::from_secs(self.0)
    }

    #[cfg(test)]
    pub(crate) const fn seconds(seconds: u64) -> Span {
        Span(seconds)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let units = [(DAY, 'd'), (HOUR, 'h'), (MINUTE, 'm'), (1, 's')];
        let whole = units
            .into_iter()
            .find(|(unit, _)| self.0.is_multiple_of(*unit));
        let (unit, name) = whole.unwrap_or((1, 's'));
        write!(f, "{}{name}", self.0 / unit)
    }
}

/// A text that is not a duration.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0:?} is not a duration: write 30d, 12h, 5m or 10s, and at most ten years")]
pub struct ParseSpanError(String);

impl FromStr for Span {
    type Err = ParseSpanError;

    fn from_str(text: &str) -> Result<Span, ParseSpanError> {
        let duration = humantime::parse_duration(text).ok();
        duration
            .and_then(|duration| Span::from_seconds(duration.as_secs()))
            .ok_or_else(|| ParseSpanError(text.chars().take(80).collect()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn human_readable_spans_are_parsed() {
        let check = |text: &str, expect: Option<&str>| {
            let got = text.parse::<Span>().ok().map(|span| span.to_string());
            assert_eq!(got.as_deref(), expect, "{text:?}");
        };
        check("30d", Some("30d"));
        check("48h", Some("2d"));
        check("90m", Some("90m"));
        check("5s", Some("5s"));
        check("1w", Some("7d"));
        check("1.5 hours", Some("90m"));
        check("3653d", Some("3653d"));
        for none in [
            "",
            "d",
            "30",
            "0d",
            "3654d",
            "-1d",
            "+1d",
            "99999999999999999999d",
            "3ü",
        ] {
            check(none, None);
        }
    }
}
