//! Periods of days, once or in every year, and how the query language writes them.

use jiff::ToSpan;
use jiff::civil::Date;

use super::Meaning;
use crate::calendar;

/// A month and a day.
pub(super) type Day = (i8, i8);

/// The days that words name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Period {
    /// The first and the last day.
    Once(Date, Date),
    /// The same in every year. If the last day comes before the first, it is in the next year.
    Yearly(Day, Day),
    /// Good Friday to Easter Monday of every year.
    Easter,
    NoSuchDay,
}

impl Period {
    pub(super) fn years(first: i16, last: i16) -> Option<Period> {
        Some(Period::Once(
            Date::new(first, 1, 1).ok()?,
            Date::new(last, 12, 31).ok()?,
        ))
    }

    pub(super) fn months(first: i8, last: i8) -> Period {
        let days = Date::new(calendar::LEAP_YEAR, last, 1).map(Date::days_in_month);
        days.map_or(Period::NoSuchDay, |days| {
            Period::Yearly((first, 1), (last, days))
        })
    }

    pub(super) fn day(month: i8, day: i8) -> Period {
        match Date::new(calendar::LEAP_YEAR, month, day) {
            Ok(_) => Period::Yearly((month, day), (month, day)),
            Err(_) => Period::NoSuchDay,
        }
    }

    /// The one that begins in this year.
    pub(super) fn in_year(self, year: i16) -> Period {
        let days = match self {
            Period::Once(..) | Period::NoSuchDay => return self,
            Period::Easter => calendar::easter(year),
            Period::Yearly(first, last) => {
                let last_month = Date::new(year + i16::from(last < first), last.0, 1).ok();
                // February ends with the 28th in most years.
                let last = last_month.map(|month| {
                    month.saturating_add((last.1.min(month.days_in_month()) - 1).days())
                });
                Date::new(year, first.0, first.1).ok().zip(last)
            }
        };
        days.map_or(Period::NoSuchDay, |(first, last)| Period::Once(first, last))
    }

    /// The latest one whose first and last day fit.
    pub(super) fn latest(self, year: i16, fits: impl Fn(Date, Date) -> bool) -> Option<Period> {
        // Leap years can be eight years apart.
        let mut all = (year - 8..=year).rev().map(|year| self.in_year(year));
        all.find(|period| matches!(period, Period::Once(first, last) if fits(*first, *last)))
    }

    /// From the beginning of this period to the end of another. `None` if that one ends earlier.
    pub(super) fn until(self, end: Period) -> Option<Period> {
        match (self, end) {
            (Period::NoSuchDay, _) | (_, Period::NoSuchDay) => Some(Period::NoSuchDay),
            (Period::Once(first, _), Period::Once(_, last)) => {
                (first <= last).then_some(Period::Once(first, last))
            }
            (Period::Yearly(first, _), Period::Yearly(_, last)) => {
                Some(Period::Yearly(first, last))
            }
            (_, Period::Once(_, last)) => self
                .latest(last.year(), |first, _| first <= last)?
                .until(end),
            (Period::Once(first, _), _) => {
                let mut ends = [first.year(), first.year() + 1].into_iter();
                ends.find_map(|year| self.until(end.in_year(year)))
            }
            _ => None,
        }
    }

    /// The term for the period itself, or for the time before or after it. `compare` is empty or as in `taken:`.
    pub(super) fn meaning(self, compare: &str) -> Option<Meaning> {
        let term = match self {
            Period::NoSuchDay => return Some(Meaning::NoSuchDay),
            Period::Once(first, last) => {
                let (from, to) = shortest(first, last);
                match compare {
                    "<" | ">=" => format!("taken:{compare}{from}"),
                    "<=" | ">" => format!("taken:{compare}{to}"),
                    _ => format!("taken:{}", range(&from, &to)),
                }
            }
            _ if !compare.is_empty() => return None,
            Period::Easter => "day:easter".to_owned(),
            Period::Yearly(first, last) => {
                let has_whole_months = self == Period::months(first.0, last.0);
                let [from, to] = [first, last].map(|(month, day)| {
                    if has_whole_months {
                        format!("{month:02}")
                    } else {
                        format!("{month:02}-{day:02}")
                    }
                });
                format!("day:{}", range(&from, &to))
            }
        };
        Some(Meaning::Term(term))
    }
}

/// Both days as years or months, if the period consists of whole ones.
fn shortest(first: Date, last: Date) -> (String, String) {
    let length = if first == first.first_of_year() && last == last.last_of_year() {
        "yyyy".len()
    } else if first == first.first_of_month() && last == last.last_of_month() {
        "yyyy-mm".len()
    } else {
        "yyyy-mm-dd".len()
    };
    let written = |date: Date| date.to_string()[..length].to_owned();
    (written(first), written(last))
}

fn range(from: &str, to: &str) -> String {
    if from == to {
        from.to_owned()
    } else {
        format!("{from}..{to}")
    }
}
