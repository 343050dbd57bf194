//! Recognises Christmas, New Year's Eve and Easter, for the album names that `events` and `trips` propose.

use jiff::civil::Date;
use kinfolio_search::calendar::easter;

/// The English name of the holiday on `date` with its year, such as "Easter 2019". Christmas lasts from 24 to 26
/// December, and Easter from Good Friday to Easter Monday.
pub(crate) fn holiday(date: Date) -> Option<String> {
    let name = match (date.month(), date.day()) {
        (12, 24..=26) => "Christmas",
        (12, 31) => "New Year's Eve",
        _ if easter(date.year())
            .is_some_and(|(friday, monday)| (friday..=monday).contains(&date)) =>
        {
            "Easter"
        }
        _ => return None,
    };
    Some(format!("{name} {}", date.year()))
}
