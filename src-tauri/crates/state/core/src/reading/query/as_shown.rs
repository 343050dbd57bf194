//! The beginning of a query that acts on the results of a search.

use jiff::fmt::temporal::DateTimeParser;
use jiff::tz::TimeZone;

/// Begins a query that means the photos which a search for the rest shows. It is not part of the grammar, so the search
/// of a smart album cannot contain it. The [zone](parse_zone) of that search may follow, as in
/// `match:shown zone:+02:00 today`.
pub const AS_SHOWN: &str = "match:shown ";

/// The query without [`AS_SHOWN`] and its zone, and whether it began with that.
pub(crate) fn split_as_shown(text: &str) -> (&str, bool) {
    match text.strip_prefix(AS_SHOWN) {
        Some(rest) => (split_zone(rest).map_or(rest, |(_, rest)| rest), true),
        None => (text, false),
    }
}

/// The zone that a query names after [`AS_SHOWN`].
pub(super) fn zone_of(text: &str) -> Option<TimeZone> {
    split_zone(text.strip_prefix(AS_SHOWN)?).map(|(zone, _)| zone)
}

fn split_zone(text: &str) -> Option<(TimeZone, &str)> {
    let (zone, rest) = text.strip_prefix("zone:")?.split_once(' ')?;
    Some((parse_zone(zone)?, rest))
}

/// Reads an offset from UTC such as `+02:00`, or a name such as `Europe/Berlin`.
pub fn parse_zone(text: &str) -> Option<TimeZone> {
    DateTimeParser::new().parse_time_zone(text).ok()
}
