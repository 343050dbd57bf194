//! Days within a year, for searches that apply to every year.

use jiff::ToSpan;
use jiff::civil::Date;

/// A year in which every day exists.
pub(crate) const LEAP_YEAR: i16 = 2000;

/// A number that sorts the days of a year: 1224 for 24 December.
pub(crate) fn day_number(date: Date) -> u64 {
    date.month() as u64 * 100 + date.day() as u64
}

/// The day of a local time in milliseconds.
pub fn date_of(wall_ms: i64) -> Date {
    let days = wall_ms.div_euclid(86_400_000);
    jiff::civil::date(1970, 1, 1).saturating_add(days.days())
}

/// Good Friday and Easter Monday of the Western churches (Meeus, Astronomical Algorithms, chapter 8).
pub fn easter(year: i16) -> Option<(Date, Date)> {
    let y = i32::from(year);
    let a = y % 19;
    let b = y / 100;
    let c = y % 100;
    let h = (19 * a + b - b / 4 - (b - (b + 8) / 25 + 1) / 3 + 15) % 30;
    let l = (32 + 2 * (b % 4) + 2 * (c / 4) - h - c % 4) % 7;
    let n = h + l - 7 * ((a + 11 * h + 22 * l) / 451) + 114;
    let sunday = Date::new(year, (n / 31) as i8, (n % 31 + 1) as i8).ok()?;
    Some((sunday.checked_sub(2.days()).ok()?, sunday.tomorrow().ok()?))
}
