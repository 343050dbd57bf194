//! Parses the dates in iCloud's lists, as Apple writes them and as spreadsheet programs rewrite them.
//!
//! A single date such as `3/9/2019` can be in March or in September. All dates of one list have the same format, so
//! they are parsed together: `3/13/2019` in another row settles it. If nothing does, no date is guessed.

use jiff::civil::DateTime;

/// The formats that are tried: Apple's first, and then those of spreadsheet programs.
const DATE_FORMATS: [&str; 10] = [
    "%A %B %d,%Y %I:%M %p GMT",
    "%A %B %d, %Y %I:%M %p GMT",
    "%Y-%m-%d %H:%M",
    "%Y-%m-%d %H:%M:%S",
    "%d.%m.%Y %H:%M",
    "%d.%m.%Y %H:%M:%S",
    "%m/%d/%Y %I:%M %p",
    "%m/%d/%Y %I:%M:%S %p",
    "%m/%d/%Y %H:%M",
    "%d/%m/%Y %H:%M",
];

/// Parses all dates of one list as UTC, in the format that fits the most of them. Returns Unix milliseconds for each
/// text, or `None` for a text that does not fit.
///
/// Fails if no format fits any date, or if the best formats disagree.
pub(super) fn dates(texts: &[&str]) -> Result<Vec<Option<i64>>, String> {
    let parse = |format: &str, text: &str| {
        let text = text.replace(['\u{a0}', '\u{202f}'], " ");
        // `%Y` reads the `19` of `3/9/19` as the year 19. Such a date is parsed again with a two-digit year.
        let time = DateTime::strptime(format, &text)
            .ok()
            .filter(|time| time.year() > 999)
            .or_else(|| {
                DateTime::strptime(format.replace("%Y ", "%y "), &text)
                    .ok()
                    .filter(|time| time.year() > 999)
            })?;
        Some(
            jiff::tz::Offset::UTC
                .to_timestamp(time)
                .ok()?
                .as_millisecond(),
        )
    };
    let readings =
        DATE_FORMATS.map(|format| Vec::from_iter(texts.iter().map(|text| parse(format, text))));
    let count = |reading: &Vec<Option<i64>>| reading.iter().flatten().count();
    let best_count = readings.iter().map(count).max().unwrap_or(0);
    let mut best = readings
        .into_iter()
        .filter(|reading| count(reading) == best_count);
    let first = best.next().unwrap_or_default();
    assert_eq!(first.len(), texts.len(), "each text has a result");
    match texts.iter().find(|text| !text.is_empty()) {
        Some(text) if best_count == 0 || best.any(|other| other != first) => {
            Err(format!("dates such as {text:.40} are not clear"))
        }
        _ => Ok(first),
    }
}

#[cfg(test)]
mod tests {
    use super::dates;

    #[test]
    fn dates_are_read_in_the_format_of_their_list() {
        let morning = Some(1_552_122_000_000);
        for texts in [
            ["Saturday March 9,2019 9:00 AM GMT", ""],
            ["09.03.2019 09:00", ""],
            ["3/9/19 9:00 AM", ""],
            ["3/9/2019 9:00", "3/13/2019 9:00"],
            ["09/03/2019 09:00", "13/03/2019 09:00"],
        ] {
            assert_eq!(dates(&texts).map(|all| all[0]), Ok(morning), "{texts:?}");
        }
        for unclear in ["3/9/2019 9:00", "soon"] {
            assert_eq!(
                dates(&[unclear]),
                Err(format!("dates such as {unclear} are not clear"))
            );
        }
    }
}
