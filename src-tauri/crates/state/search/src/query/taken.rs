//! Periods in local time: `2019`, `2019-07`, `2019-07-14`, with ranges and comparisons.

use std::ops::Range;

use jiff::civil::Date;
use kinfolio_catalog::YearMonth;

use super::parser::{Value, shown, wrong};
use super::value::comparison;
use super::{Flag, Node, QueryError, messages};
use crate::calendar::{LEAP_YEAR, day_number};

const DAY_MS: i64 = 86_400_000;

/// taken = [ "<" | "<=" | ">" | ">=" ] period | period ".." period
///
/// A range includes both of its periods completely. A comparison is with the whole period, so `<=2019` ends with that
/// year and `>2019` starts after it. The result is in milliseconds of local time.
pub(super) fn range(value: &Value) -> Result<Range<i64>, QueryError> {
    let text = value.text.as_str();
    if let Some((from, to)) = text.split_once("..") {
        let first = period(value.at, from)?;
        let last = period(value.at + from.chars().count() + 2, to)?;
        if first.start >= last.end {
            return Err(wrong(value.at, messages::BACKWARDS.with("given", text)));
        }
        return Ok(first.start..last.end);
    }
    let (compare, rest) = comparison(text);
    let period = period(value.at + compare.len(), rest)?;
    Ok(match compare {
        "<" => i64::MIN..period.start,
        "<=" => i64::MIN..period.end,
        ">" => period.end..i64::MAX,
        ">=" => period.start..i64::MAX,
        _ => period,
    })
}

/// day = "easter" | yearly [ ".." yearly ], where yearly = mm | mm-dd
pub(super) fn days(value: &Value) -> Result<Node, QueryError> {
    let text = value.text.as_str();
    if text.eq_ignore_ascii_case("easter") {
        return Ok(Node::Flag(Flag::Easter));
    }
    let (from, to) = text.split_once("..").unwrap_or((text, text));
    let fail = || wrong(value.at, messages::NO_DAY.with("given", shown(text)));
    let ((first, _), (_, last)) = yearly(from).zip(yearly(to)).ok_or_else(fail)?;
    Ok(Node::Days(day_number(first), day_number(last)))
}

/// The first and the last day of a month or day.
fn yearly(text: &str) -> Option<(Date, Date)> {
    let date =
        |month: &str, day: &str| Date::new(LEAP_YEAR, month.parse().ok()?, day.parse().ok()?).ok();
    match text.split_once('-') {
        Some((month, day)) => date(month, day).map(|day| (day, day)),
        None => date(text, "1").map(|first| (first, first.last_of_month())),
    }
}

fn period(at: usize, text: &str) -> Result<Range<i64>, QueryError> {
    let fail = || wrong(at, messages::NO_DATE.with("given", shown(text)));
    let month = |text: &str| {
        text.parse::<YearMonth>()
            .map(YearMonth::wall_ms_range)
            .map_err(|_| fail())
    };
    match text.len() {
        4 => {
            let first = month(&format!("{text}-01"))?;
            let last = month(&format!("{text}-12"))?;
            Ok(first.start..last.end)
        }
        7 => month(text),
        10 if text.is_char_boundary(7) => {
            let (of, day) = text.split_at(7);
            let of = month(of)?;
            let day = day
                .strip_prefix('-')
                .filter(|day| day.bytes().all(|b| b.is_ascii_digit()));
            let day: i64 = day.and_then(|day| day.parse().ok()).ok_or_else(fail)?;
            let start = of.start + (day - 1) * DAY_MS;
            if day < 1 || start >= of.end {
                return Err(fail());
            }
            Ok(start..start + DAY_MS)
        }
        _ => Err(fail()),
    }
}
