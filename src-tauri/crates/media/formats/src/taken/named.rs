//! Parses dates in file names of cameras, phones and messengers.

use super::Evidence;
use super::parse::{clock_ms, day, milliseconds};
use kinfolio_metadata::{Precision, WallTime};

/// 1980 to 2100: other bare numbers are not dates.
const PLAUSIBLE_MS: std::ops::Range<i64> = 315_532_800_000..4_102_444_800_000;

/// Finds a date in a file name, with the time of day if that follows.
pub(super) fn from_name(name: &str) -> Option<Evidence> {
    let groups = digit_groups(name);
    let found = (0..groups.len()).find_map(|at| {
        // Its year must not begin another date, even if its day is not clear.
        if let Some(found) = year_last(&groups[at..]).or_else(|| nextcloud(name, &groups).map(Some))
        {
            return Some(found);
        }
        let number = || compact(&groups[at..]).or_else(|| unix_ms(&groups[at]));
        let is_plausible = |found: &Evidence| match found {
            Evidence::Instant(ms) => PLAUSIBLE_MS.contains(ms),
            Evidence::Local(at) => PLAUSIBLE_MS.contains(&at.wall_ms),
        };
        separated(&groups[at..])
            .or_else(|| number().filter(is_plausible))
            .map(Some)
    })??;
    // Pixel phones use UTC in file names, and so does OneDrive for what it uploads from an iPhone.
    let is_utc = name.starts_with("PXL_")
        || groups
            .get(1)
            .is_some_and(|time| time.after.starts_with("_iOS"));
    Some(match found {
        Evidence::Local(at) if at.precision == Precision::Time && is_utc => {
            Evidence::Instant(at.wall_ms)
        }
        found => found,
    })
}

struct Digits<'a> {
    text: &'a str,
    /// Whether `@` comes before it, as in the names from Telegram.
    is_after_at: bool,
    /// The text between this group and the next.
    after: &'a str,
}

fn digit_groups(name: &str) -> Vec<Digits<'_>> {
    let mut groups = Vec::new();
    let mut rest = name;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let is_after_at = name[..name.len() - rest.len() + start].ends_with('@');
        rest = &rest[start..];
        let end = rest
            .find(|c: char| !c.is_ascii_digit())
            .unwrap_or(rest.len());
        let tail = &rest[end..];
        let gap = tail
            .find(|c: char| c.is_ascii_digit())
            .unwrap_or(tail.len());
        groups.push(Digits {
            text: &rest[..end],
            is_after_at,
            after: &tail[..gap],
        });
        rest = tail;
    }
    groups
}

/// Milliseconds since 1970, as in `FB_IMG_1563726600000.jpg`.
fn unix_ms(group: &Digits<'_>) -> Option<Evidence> {
    let ms = group.text.parse().ok().filter(|_| group.text.len() == 13)?;
    Some(Evidence::Instant(ms))
}

/// A day, with the time if there is one. `fraction` has the digits after the decimal point of the seconds.
fn moment(day: WallTime, clock: Option<i64>, fraction: Option<&str>) -> Evidence {
    Evidence::Local(match clock {
        None => day,
        Some(ms) => WallTime {
            wall_ms: day.wall_ms + ms + fraction.map_or(0, milliseconds),
            precision: Precision::Time,
            ..day
        },
    })
}

/// A whole day: names do not leave out the month or the day.
fn whole_day(year: &str, month: &str, date: &str) -> Option<WallTime> {
    day((year, month, date)).filter(|day| day.precision == Precision::Day)
}

fn clock(digits: &str) -> Option<i64> {
    clock_ms((digits.get(0..2)?, digits.get(2..4)?, digits.get(4..6)?))
}

/// `20190721_183000123`, `20190721183000`, `20190721-WA0001`.
fn compact(groups: &[Digits<'_>]) -> Option<Evidence> {
    let first = &groups[0];
    let text = first.text;
    let day = whole_day(text.get(0..4)?, text.get(4..6)?, text.get(6..8)?)?;
    match text.len() {
        8 => {
            let time = groups.get(1).filter(|next| {
                matches!(first.after, "_" | "-" | " " | "." | "T" | "at" | "_at_")
                    && matches!(next.text.len(), 6 | 9)
            });
            match time {
                Some(time) => Some(moment(day, clock(time.text), time.text.get(6..9))),
                None => Some(moment(day, None, None)),
            }
        }
        14 | 17 => Some(moment(day, clock(&text[8..]), text.get(14..17))),
        _ => None,
    }
}

/// `2019-07-21 18.30.00`, `2019-07-21-183000`, `2019-07-21 at 6.30.00 PM`, `2019-07-21`.
fn separated(groups: &[Digits<'_>]) -> Option<Evidence> {
    let [year, month, date, rest @ ..] = groups else {
        return None;
    };
    let lengths = [year, month, date].map(|group| group.text.len());
    if lengths != [4, 2, 2] || !is_mark(year) || !is_mark(month) {
        return None;
    }
    Some(with_time(
        whole_day(year.text, month.text, date.text)?,
        date,
        rest,
    ))
}

/// `04.07.1965`, `21-07-2019_18-30-05`, `07-21-2019`. The inner `None` is for a date in which either number can be the
/// month.
#[expect(
    clippy::option_option,
    reason = "an unclear date is not the same as none"
)]
fn year_last(groups: &[Digits<'_>]) -> Option<Option<Evidence>> {
    let [first, second, year, rest @ ..] = groups else {
        return None;
    };
    let has_shape = first.text.len() <= 2 && second.text.len() <= 2 && year.text.len() == 4;
    if !has_shape || first.after != second.after || !is_mark(first) {
        return None;
    }
    let day_first = whole_day(year.text, second.text, first.text);
    let month_first = whole_day(year.text, first.text, second.text);
    let day = match (day_first, month_first) {
        (None, None) => return None,
        _ if first.after == "." || first.is_after_at => day_first.or(month_first),
        (Some(one), Some(other)) => (one == other).then_some(one),
        (one, other) => one.or(other),
    };
    // `1_2_2019-07-21` is a date after two other numbers.
    let is_followed = first.after != year.after
        && separated(&groups[2..]).is_some()
        && rest[0].after == year.after
        && rest.get(2).is_none_or(|third| third.text.len() != 2);
    (!is_followed).then(|| day.map(|day| with_time(day, year, rest)))
}

/// The names from Nextcloud's app for iPhones: `24-03-09 18-08-11 0412.png`.
fn nextcloud(name: &str, groups: &[Digits<'_>]) -> Option<Evidence> {
    const SHAPE: &str = "00-00-00 00-00-00 0000";
    let shape = name
        .get(..SHAPE.len())?
        .replace(|one: char| one.is_ascii_digit(), "0");
    let [year, month, date, rest @ ..] = groups else {
        return None;
    };
    let day =
        whole_day(&format!("20{}", year.text), month.text, date.text).filter(|_| shape == SHAPE)?;
    Some(with_time(day, date, rest))
}

fn is_mark(group: &Digits<'_>) -> bool {
    matches!(group.after, "-" | "_" | "." | ":")
}

/// A day whose last number is `date`, with the time if that follows.
fn with_time(day: WallTime, date: &Digits<'_>, rest: &[Digits<'_>]) -> Evidence {
    // Between date and time, programs write a word in their language: ` at `, ` um `, ` à `.
    let is_joined = !date.after.is_empty() && date.after.chars().count() <= 6;
    let time = match rest {
        [time, ..] if is_joined && time.text.len() == 6 => clock(time.text),
        [hour, minute, second, ..]
            if is_joined
                && is_mark(hour)
                && is_mark(minute)
                && [hour, minute, second].map(|group| group.text.len() == 2)[1..] == [true; 2] =>
        {
            on_24_hours(hour.text, second.after)
                .and_then(|hour| clock_ms((&hour, minute.text, second.text)))
        }
        _ => None,
    };
    moment(day, time, None)
}

/// The hour on a 24-hour clock. `after` is the text behind the time, which may be ` PM`.
fn on_24_hours(hour: &str, after: &str) -> Option<String> {
    let hour: u8 = hour.parse().ok().filter(|_| hour.len() <= 2)?;
    let half = after.trim_start_matches([' ', '_', '\u{a0}', '\u{202f}']);
    let half = half.get(..2).unwrap_or_default().to_ascii_uppercase();
    let is_half_day = (1..=12).contains(&hour);
    Some(match half.as_str() {
        "AM" if is_half_day => hour % 12,
        "PM" if is_half_day => hour % 12 + 12,
        _ => hour,
    })
    .map(|hour| hour.to_string())
}

#[cfg(test)]
mod tests {
    use super::super::tests::show;
    use super::*;

    #[test]
    fn dates_are_parsed_from_file_names() {
        fn check(name: &str, expect: &str) {
            assert_eq!(show(from_name(name)), expect, "{name}");
        }
        let names = [
            "IMG_20190721_183000.jpg",
            "IMG_20190721_183000_1.jpg",
            "2019-07-21 18.30.00.jpg",
            "20190721183000.mp4",
            "Screenshot_2019-07-21-18-30-00.png",
            "Screenshot_20190721-183000.png",
            "Screenshot 2019-07-21 at 18.30.00.png",
            "Screenshot 2019-07-21 at 6.30.00\u{202f}PM.png",
            "Bildschirmfoto 2019-07-21 um 18.30.00.png",
            "signal-2019-07-21-183000.jpg",
            "WhatsApp Image 2019-07-21 at 18.30.00.jpeg",
            "WhatsApp Image 2019-07-21 at 6.30.00 PM.jpeg",
            "VID_20190721_183000.mp4",
            "photo_2019-07-21_18-30-00.jpg",
            "signal-2019-07-21-18-30-00-123.jpg",
        ];
        for name in names {
            check(name, "2019-07-21T18:30:00-00:00");
        }
        for name in [
            "photo_3@21-07-2019_18-30-00.jpg",
            "07-21-2019 18-30-00.jpg",
            "19-07-21 18-30-00 0412.png",
        ] {
            check(name, "2019-07-21T18:30:00-00:00");
        }
        check(
            "photo_4@02-08-2019_09-01-44.jpg",
            "2019-08-02T09:01:44-00:00",
        );
        check("20240101_012000000_iOS.jpg", "2024-01-01T01:20:00 UTC");
        check("1_2_2019-07-21.jpg", "2019-07-21");
        check("2019-07-21 12.05.00 AM.jpg", "2019-07-21T00:05:00-00:00");
        check("PXL_20210719_163000123.jpg", "2021-07-19T16:30:00.123 UTC");
        check("IMG-20190721-WA0001.jpg", "2019-07-21");
        check("2019-07-21.jpg", "2019-07-21");
        check("1965-08-12 Oma.jpg", "1965-08-12");
        check("Scan 04.07.1965.jpg", "1965-07-04");
        check("FB_IMG_1563726600000.jpg", "2019-07-21T16:30:00 UTC");
        for none in [
            "IMG_0001.JPG",
            "DSC12345678.jpg",
            "19650812.jpg",
            "04-07-1965.jpg",
            "02-08-2019_09-01-44.jpg",
            "19-07-21 18-30-00.jpg",
            "40.07.1965.jpg",
            "IMG_20191340_183000.jpg",
            "5551234-2019.jpg",
            "",
        ] {
            check(none, "none");
        }
    }
}
