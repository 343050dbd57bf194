//! The days that most families celebrate.

use jiff::civil::Date;
use kinfolio_search::calendar::easter;

/// The name of the holiday on a date, with its year.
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
