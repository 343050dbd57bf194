//! The camera's local time, and the months of the timeline.
//!
//! A photo belongs to the day that its camera showed, independent of the viewer's location. This module therefore
//! never converts time zones and never reads the clock.

use std::fmt;
use std::str::FromStr;

use jiff::civil::{Date, DateTime, Time};
use jiff::fmt::temporal::{Pieces, PiecesOffset};
use serde::{Deserialize, Serialize};

const DAY_MS: i64 = 86_400_000;
/// 0000-01-01T00:00:00.000, the earliest time with a four-digit year.
const WALL_MS_MIN: i64 = -62_167_219_200_000;
/// 9999-12-31T23:59:59.999.
const WALL_MS_MAX: i64 = 253_402_300_799_999;
/// The largest offset in RFC 3339, 23:59.
const OFFSET_MINUTES_MAX: i16 = 23 * 60 + 59;

/// How exactly a time is known.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub enum Precision {
    /// The date and the time of day.
    #[default]
    Time,
    /// Only the day.
    Day,
    /// Only the month.
    Month,
    /// Only the year.
    Year,
}

/// The capture time as the camera's clock showed it.
///
/// The text form is RFC 3339, with the offset `-00:00` if it is unknown. Parsing also accepts a date and time without
/// an offset, and a day, month or year alone.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct WallTime {
    /// Milliseconds of the local time since 1970-01-01T00:00, counted as if it were UTC. If only the day, month or year
    /// is known, this is its start.
    pub wall_ms: i64,
    /// Offset of the local time from UTC in minutes, if known.
    pub offset_minutes: Option<i16>,
    /// Whether the time of day, the day and the month are known.
    pub precision: Precision,
}

impl WallTime {
    /// The day, month or year that contains a local time.
    pub fn period(wall_ms: i64, precision: Precision) -> WallTime {
        let within = WallTime {
            wall_ms,
            ..WallTime::default()
        };
        let date = within.civil().date();
        let start = match precision {
            Precision::Time => return within,
            Precision::Day => date,
            Precision::Month => date.first_of_month(),
            Precision::Year => date.first_of_year(),
        };
        WallTime {
            wall_ms: start_ms(start),
            offset_minutes: None,
            precision,
        }
    }

    /// The local times that are possible: a single millisecond, or a whole day, month or year.
    pub fn possible_ms(self) -> std::ops::Range<i64> {
        let date = self.civil().date();
        let next = match self.precision {
            Precision::Time => return self.wall_ms..self.wall_ms.saturating_add(1),
            Precision::Day => date.tomorrow(),
            Precision::Month => date.last_of_month().tomorrow(),
            Precision::Year => date.last_of_year().tomorrow(),
        };
        self.wall_ms..next.map_or(WALL_MS_MAX + 1, start_ms)
    }

    /// Limits the time to the years 0000 to 9999, and removes an invalid offset.
    pub fn clamped(self) -> WallTime {
        WallTime {
            wall_ms: self.wall_ms.clamp(WALL_MS_MIN, WALL_MS_MAX),
            offset_minutes: self
                .offset_minutes
                .filter(|offset| (-OFFSET_MINUTES_MAX..=OFFSET_MINUTES_MAX).contains(offset)),
            precision: self.precision,
        }
    }

    /// Only the part that is known: `1965`, `1965-08`, `1965-08-12`, or the whole time.
    pub fn known_part(self) -> String {
        let length = match self.precision {
            Precision::Time => usize::MAX,
            Precision::Day => 10,
            Precision::Month => 7,
            Precision::Year => 4,
        };
        let text = self.to_string();
        text.get(..length).unwrap_or(&text).to_owned()
    }

    /// The moment in Unix milliseconds. A time without an offset counts as UTC, and a period as noon of its first day,
    /// which is the same day in nearly all time zones.
    pub fn unix_ms(self) -> i64 {
        match self.precision {
            Precision::Time => self.wall_ms - i64::from(self.offset_minutes.unwrap_or(0)) * 60_000,
            Precision::Day | Precision::Month | Precision::Year => self.wall_ms + 12 * 3_600_000,
        }
    }

    /// The month in local time.
    pub fn month(self) -> YearMonth {
        let date = self.civil().date();
        YearMonth {
            year: date.year(),
            month: date.month().unsigned_abs(),
        }
    }

    fn civil(self) -> DateTime {
        let wall_ms = self.clamped().wall_ms;
        let epoch = DateTime::constant(1970, 1, 1, 0, 0, 0, 0);
        let span = jiff::SignedDuration::from_millis(wall_ms);
        epoch.checked_add(span).unwrap_or(epoch)
    }
}

impl fmt::Display for WallTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = self.civil();
        let year = time.year();
        let month = time.month();
        let day = time.day();
        let hour = time.hour();
        let minute = time.minute();
        let second = time.second();
        write!(
            f,
            "{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}"
        )?;
        if time.millisecond() != 0 {
            write!(f, ".{:03}", time.millisecond())?;
        }
        match self.clamped().offset_minutes {
            None => f.write_str("-00:00"),
            Some(offset) => {
                let sign = if offset < 0 { '-' } else { '+' };
                let minutes = offset.abs();
                write!(f, "{sign}{:02}:{:02}", minutes / 60, minutes % 60)
            }
        }
    }
}

/// A text that is not a date with time.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "`{0}` is not a time: write it as 2019-07-14T18:30:00+02:00 (you can leave out the offset), or only the day, month \
     or year: 2019-07-14, 2019-07 or 2019"
)]
pub struct ParseTimeError(pub String);

impl FromStr for WallTime {
    type Err = ParseTimeError;

    fn from_str(text: &str) -> Result<WallTime, ParseTimeError> {
        let fail = || ParseTimeError(text.chars().take(80).collect());
        let precision = match text.len() {
            4 => Precision::Year,
            7 => Precision::Month,
            _ => Precision::Time,
        };
        if precision != Precision::Time {
            let month = if precision == Precision::Year {
                format!("{text}-01")
            } else {
                text.to_owned()
            };
            let month: YearMonth = month.parse().map_err(|_| fail())?;
            return Ok(WallTime::period(first_ms(month), precision));
        }
        let pieces = Pieces::parse(text).map_err(|_| fail())?;
        if pieces.time_zone_annotation().is_some() {
            return Err(fail());
        }
        let offset_minutes = match pieces.offset() {
            None => None,
            Some(PiecesOffset::Numeric(n)) if n.is_negative() && n.offset().seconds() == 0 => None,
            Some(offset) => {
                let seconds = offset.to_numeric_offset().seconds();
                let minutes = i16::try_from(seconds / 60).map_err(|_| fail())?;
                if seconds % 60 != 0 || minutes.abs() > OFFSET_MINUTES_MAX {
                    return Err(fail());
                }
                Some(minutes)
            }
        };
        let civil = pieces
            .date()
            .to_datetime(pieces.time().unwrap_or(Time::midnight()));
        let precision = match pieces.time() {
            Some(_) => Precision::Time,
            None => Precision::Day,
        };
        let epoch = DateTime::constant(1970, 1, 1, 0, 0, 0, 0);
        let wall_ms = civil.duration_since(epoch).as_millis();
        match i64::try_from(wall_ms) {
            Ok(wall_ms) if (WALL_MS_MIN..=WALL_MS_MAX).contains(&wall_ms) => Ok(WallTime {
                wall_ms,
                offset_minutes,
                precision,
            }),
            _ => Err(fail()),
        }
    }
}

/// A calendar month in local time; its text form is `2019-07`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, derive_more::Display)]
#[display("{year:04}-{month:02}")]
pub struct YearMonth {
    /// 0 to 9999.
    pub year: i16,
    /// 1 to 12.
    pub month: u8,
}

impl YearMonth {
    /// The range from the first millisecond of the month to the first of the next one.
    pub fn wall_ms_range(self) -> std::ops::Range<i64> {
        let next = self.following();
        first_ms(self)..next.map_or(WALL_MS_MAX + 1, first_ms)
    }

    /// Months since January of year 0.
    pub fn index(self) -> i32 {
        i32::from(self.year) * 12 + i32::from(self.month) - 1
    }

    /// The month with this index.
    pub fn from_index(index: i32) -> YearMonth {
        YearMonth {
            year: i16::try_from(index.div_euclid(12)).unwrap_or(i16::MAX),
            month: u8::try_from(index.rem_euclid(12) + 1).unwrap_or(1),
        }
    }

    fn following(self) -> Option<YearMonth> {
        match (self.year, self.month) {
            (9999, 12) => None,
            (year, 12) => Some(YearMonth {
                year: year + 1,
                month: 1,
            }),
            (year, month) => Some(YearMonth {
                year,
                month: month + 1,
            }),
        }
    }
}

fn first_ms(month: YearMonth) -> i64 {
    start_ms(Date::new(month.year, month.month as i8, 1).unwrap_or(Date::ZERO))
}

fn start_ms(day: Date) -> i64 {
    let days = day.duration_since(Date::constant(1970, 1, 1)).as_hours() / 24;
    days * DAY_MS
}

/// A text that is not a month.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{0}` is not a month: write it as 2019-07")]
pub struct ParseMonthError(pub String);

impl FromStr for YearMonth {
    type Err = ParseMonthError;

    fn from_str(text: &str) -> Result<YearMonth, ParseMonthError> {
        let fail = || ParseMonthError(text.chars().take(80).collect());
        let (year, month) = text.split_once('-').ok_or_else(fail)?;
        let digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        if year.len() != 4 || month.len() != 2 || !digits(year) || !digits(month) {
            return Err(fail());
        }
        let year = year.parse().map_err(|_| fail())?;
        let month = month.parse().map_err(|_| fail())?;
        if !(1..=12).contains(&month) {
            return Err(fail());
        }
        Ok(YearMonth { year, month })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, wall_ms: i64, offset_minutes: Option<i16>, printed: &str) {
        let time: WallTime = text.parse().unwrap();
        let precision = match text.len() {
            10 => Precision::Day,
            _ => Precision::Time,
        };
        let expect = WallTime {
            wall_ms,
            offset_minutes,
            precision,
        };
        assert_eq!(time, expect, "{text}");
        assert_eq!(time.to_string(), printed, "{text}");
    }

    #[test]
    fn times_are_rfc_3339_of_the_wall_clock() {
        check(
            "1970-01-01T00:00:00Z",
            0,
            Some(0),
            "1970-01-01T00:00:00+00:00",
        );
        check("1970-01-02", DAY_MS, None, "1970-01-02T00:00:00-00:00");
        check(
            "1970-01-01T00:00:01-00:00",
            1000,
            None,
            "1970-01-01T00:00:01-00:00",
        );
        check(
            "1969-12-31T23:59:59.250",
            -750,
            None,
            "1969-12-31T23:59:59.250-00:00",
        );
        check(
            "2019-07-14T18:30:00+02:00",
            1_563_129_000_000,
            Some(120),
            "2019-07-14T18:30:00+02:00",
        );
        check(
            "0000-01-01T00:00:00-09:30",
            WALL_MS_MIN,
            Some(-570),
            "0000-01-01T00:00:00-09:30",
        );
        check(
            "9999-12-31T23:59:59.999",
            WALL_MS_MAX,
            None,
            "9999-12-31T23:59:59.999-00:00",
        );
    }

    #[test]
    fn a_day_month_or_year_is_a_period() {
        for (text, start, days) in [
            ("1965", "1965-01-01T00:00:00-00:00", 365),
            ("1964-02", "1964-02-01T00:00:00-00:00", 29),
            ("1965-08-12", "1965-08-12T00:00:00-00:00", 1),
            ("9999", "9999-01-01T00:00:00-00:00", 365),
        ] {
            let time: WallTime = text.parse().unwrap();
            assert_eq!(time.to_string(), start);
            assert_eq!(time.known_part(), text);
            let possible = time.possible_ms();
            assert_eq!(possible.end - possible.start, days * DAY_MS, "{text}");
            assert_eq!(WallTime::period(possible.end - 1, time.precision), time);
        }
        let time: WallTime = "2019-07-14T18:30:00+02:00".parse().unwrap();
        assert_eq!(time.known_part(), "2019-07-14T18:30:00+02:00");
        assert_eq!(time.possible_ms().count(), 1);
    }

    #[test]
    fn invalid_times_are_rejected() {
        for text in [
            "",
            "yesterday",
            "2019-13-01",
            "2019-02-30",
            "2019-07-14T25:00",
            "-000001-01-01",
        ] {
            assert!(text.parse::<WallTime>().is_err(), "{text}");
        }
    }

    #[test]
    fn any_number_has_a_month_and_a_printed_form() {
        for wall_ms in [i64::MIN, i64::MAX, 0, WALL_MS_MIN - 1, WALL_MS_MAX + 1] {
            let time = WallTime {
                wall_ms,
                offset_minutes: Some(i16::MIN),
                precision: Precision::Time,
            };
            let printed = time.to_string();
            assert!(printed.starts_with(&time.month().to_string()), "{printed}");
            assert_eq!(printed.parse::<WallTime>().unwrap(), time.clamped());
        }
    }

    #[test]
    fn a_month_holds_exactly_its_own_milliseconds() {
        for text in [
            "0000-01", "1969-12", "1970-01", "2020-02", "2019-12", "9999-12",
        ] {
            let month: YearMonth = text.parse().unwrap();
            assert_eq!(month.to_string(), text);
            let range = month.wall_ms_range();
            let at = |wall_ms| WallTime {
                wall_ms,
                ..WallTime::default()
            };
            assert_eq!(at(range.start).month(), month);
            assert_eq!(at(range.end - 1).month(), month);
            if text != "0000-01" {
                assert!(at(range.start - 1).month() < month, "{text}");
            }
            if text != "9999-12" {
                assert!(at(range.end).month() > month, "{text}");
            }
        }
        for text in [
            "2019",
            "2019-7",
            "2019-00",
            "2019-13",
            "19-07",
            "2019-07-01",
            "+019-07",
        ] {
            assert!(text.parse::<YearMonth>().is_err(), "{text}");
        }
    }
}
