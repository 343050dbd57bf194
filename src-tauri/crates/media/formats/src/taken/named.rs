//! Parses dates in file names of cameras, phones and messengers.

mod half_days;

use unicode_normalization::UnicodeNormalization;

use super::Evidence;
use super::parse::{clock_ms, day, milliseconds};
use kinfolio_metadata::{Precision, WallTime};

/// 1980 to 2100: other bare numbers are not dates.
const PLAUSIBLE_MS: std::ops::Range<i64> = 315_532_800_000..4_102_444_800_000;

/// The start of 2007. Names with milliseconds came with the apps of phones, so a lower number is something else.
const FIRST_APP_MS: i64 = 1_167_609_600_000;

/// A number with this many digits identifies something. Shorter ones count copies.
const ID_DIGITS_MIN: usize = 5;

/// The words for year, month and day in Chinese, Japanese and Korean, and those for hour and minute.
const YEAR: [char; 2] = ['年', '년'];
const MONTH: [char; 2] = ['月', '월'];
const HOUR: [char; 5] = ['時', '时', '點', '点', '시'];
const MINUTE: [char; 2] = ['分', '분'];

/// Finds a date in a file name, with the time of day if that follows.
pub(super) fn from_name(name: &str) -> Option<Evidence> {
    let name = &plain(name);
    let groups = digit_groups(name);
    let found = (0..groups.len()).find_map(|at| {
        // Its year must not begin another date, even if its day is not clear.
        if let Some(found) = year_last(&groups[at..]).or_else(|| nextcloud(name, &groups).map(Some))
        {
            return Some(found);
        }
        let number = || {
            let found = compact(&groups[at..]).or_else(|| unix_ms(&groups, at))?;
            (!is_id(name, &groups, at)).then_some(found)
        };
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

/// The name with the digits and spaces of ASCII, and without the marks for the direction of writing. A Mac stores
/// Korean syllables as their letters, which are joined here.
fn plain(name: &str) -> String {
    let letters = name.nfkc().filter_map(|letter| match letter {
        '\u{200e}' | '\u{200f}' | '\u{61c}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            None
        }
        '٠'..='٩' | '۰'..='۹' => char::from_digit(u32::from(letter) % 16, 10),
        _ => Some(letter),
    });
    letters.collect()
}

struct Digits<'a> {
    text: &'a str,
    /// All of the name before it.
    before: &'a str,
    /// The text between this group and the next.
    after: &'a str,
}

fn digit_groups(name: &str) -> Vec<Digits<'_>> {
    let mut groups = Vec::new();
    let mut rest = name;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let before = &name[..name.len() - rest.len() + start];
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
            before,
            after: &tail[..gap],
        });
        rest = tail;
    }
    groups
}

/// Milliseconds since 1970, as in `FB_IMG_1563726600000.jpg`. Nearly any 13 digits would make a time, so they count
/// only as the one long number of a name.
fn unix_ms(groups: &[Digits<'_>], at: usize) -> Option<Evidence> {
    let group = &groups[at];
    let ms = group
        .text
        .parse()
        .ok()
        .filter(|ms| group.text.len() == 13 && *ms >= FIRST_APP_MS)?;
    (long_numbers(groups) == 1).then_some(Evidence::Instant(ms))
}

fn long_numbers(groups: &[Digits<'_>]) -> usize {
    groups
        .iter()
        .filter(|group| group.text.len() >= ID_DIGITS_MIN)
        .count()
}

/// Whether a number that could be a date is a part of a hash or a UUID, or is one by which Facebook knows a photo:
/// `38211_1542877310265_602114_n.jpg`, `received_1542877310265.jpeg`.
fn is_id(name: &str, groups: &[Digits<'_>], at: usize) -> bool {
    const HASH_DIGITS_MIN: usize = 16;
    let Digits { before, text, .. } = groups[at];
    let behind = &name[before.len() + text.len()..];
    let is_hex = |letter: char| letter.is_ascii_hexdigit();
    let run = &name[before.trim_end_matches(is_hex).len()
        ..name.len() - behind.trim_start_matches(is_hex).len()];
    let letters = run.matches(char::is_alphabetic).count();
    // The last letters of `image1563726600000.jpg` are hexadecimal digits too, but a hash has digits among its letters.
    let is_hash = run.len() >= HASH_DIGITS_MIN && run.len() > text.len() + letters;
    let is_uuid = behind
        .split(['-', '.'])
        .take(5)
        .map(str::len)
        .eq([0, 4, 4, 4, 12]);
    let stem = name.split('.').next().unwrap_or_default();
    let has_size_letter = ["_n", "_o", "_a", "_s"]
        .iter()
        .any(|size| stem.ends_with(size));
    is_hash
        || is_uuid
        || has_size_letter && long_numbers(groups) >= 3
        || before.ends_with("received_")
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
        14 | 17 => Some(moment(day, Some(clock(&text[8..])?), text.get(14..17))),
        _ => None,
    }
}

/// `2019-07-21 18.30.00`, `2019-07-21-183000`, `2019-07-21 at 6.30.00 PM`, `2019-7-4`, `2019年7月21日`.
fn separated(groups: &[Digits<'_>]) -> Option<Evidence> {
    let [year, month, date, rest @ ..] = groups else {
        return None;
    };
    let has_words = year.after.trim().starts_with(YEAR) && month.after.trim().starts_with(MONTH);
    let has_shape = match [year, month, date].map(|group| group.text.len()) {
        [4, 2, 2] if is_mark(year) && is_mark(month) => true,
        // Two different marks are no date without its zeros: `2019_1-2.jpg` is a copy of the first scan of 2019. In
        // Korea a space follows each point.
        [4, 1 | 2, 1 | 2] => {
            has_words || year.after == month.after && (is_mark(year) || year.after == ". ")
        }
        _ => false,
    };
    if !has_shape {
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
        // Telegram writes `@` before the day.
        _ if first.after == "." || first.before.ends_with('@') => day_first.or(month_first),
        (Some(one), Some(other)) => (one == other).then_some(one),
        (one, other) => one.or(other),
    };
    // `1_2_2019-07-21` is a date after two other numbers.
    let is_followed = first.after != year.after
        && separated(&groups[2..]).is_some()
        && rest[0].after == year.after
        && rest[..2].iter().all(|group| group.text.len() == 2)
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
    // Between date and time, programs write a word in their language: ` at `, ` um `, ` a las `, `日 下午`.
    let is_joined = |letters_max| (1..=letters_max).contains(&date.after.chars().count());
    let time = match rest {
        [time, ..] if is_joined(6) && time.text.len() == 6 => clock(time.text),
        [hour, minute, rest @ ..] if is_joined(12) => {
            separated_clock(date.after, hour, minute, rest.first())
        }
        _ => None,
    };
    moment(day, time, None)
}

/// `18.30.00`, `6.30 PM`, `下午6時30分`. `before` is the text between the date and the hour.
fn separated_clock(
    before: &str,
    hour: &Digits<'_>,
    minute: &Digits<'_>,
    second: Option<&Digits<'_>>,
) -> Option<i64> {
    let has_words = hour.after.starts_with(HOUR) && minute.after.starts_with(MINUTE);
    let fits = |group: &Digits<'_>| group.text.len() == 2 || has_words && group.text.len() == 1;
    if hour.text.len() > 2 || !(has_words || is_mark(hour)) || !fits(minute) {
        return None;
    }
    let second = second.filter(|second| {
        fits(second) && (is_mark(minute) || has_words && minute.after.trim().chars().count() == 1)
    });
    let written = hour.text.parse().ok()?;
    let named = half_days::hour(before, written, second.unwrap_or(minute).after);
    // Two numbers alone may as well count photos.
    if second.is_none() && named.is_none() && !has_words {
        return None;
    }
    let hour = named.unwrap_or(written).to_string();
    clock_ms((&hour, minute.text, second.map_or("0", |second| second.text)))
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
        for name in [
            "1563726600000.jpg",
            "mmexport1563726600000.jpg",
            "image1563726600000_2.jpg",
        ] {
            check(name, "2019-07-21T16:30:00 UTC");
        }
        for name in [
            "2019-7-4.jpg",
            "Picnic 2019.7.4 (2).jpg",
            "2019_07_4.jpg",
            "2019. 7. 4..jpg",
            "2019年7月4日.jpg",
            "２０１９年０７月０４日 1-12.jpg",
            "2019년 7월 4일.jpg",
            "04.07.2019_1_2.jpg",
        ] {
            check(name, "2019-07-04");
        }
        for (time, expect) in [
            (" 오후 3.14.05", "15:14:05"),
            (" \u{110b}\u{1169}\u{1112}\u{116e} 3.14.05", "15:14:05"),
            (" 오전 12.14.05", "00:14:05"),
            (" 下午3.14.05", "15:14:05"),
            (" 上午11.14.05", "11:14:05"),
            (" 中午12.14.05", "12:14:05"),
            (" 晚上9.14.05", "21:14:05"),
            (" 午後0.14.05", "12:14:05"),
            (" a la(s) 3.14.05 p.\u{a0}m.", "15:14:05"),
            (" في ٣.١٤.٠٥\u{200f} م", "15:14:05"),
            (" at 3.14 PM", "15:14:00"),
            (" 下午3時14分5秒", "15:14:05"),
            (" 15시 14분", "15:14:00"),
            (" 12.14.05 Amsterdam", "12:14:05"),
            (" 12.14.05 am Strand", "12:14:05"),
        ] {
            check(
                &format!("2025-08-15{time}.png"),
                &format!("2025-08-15T{expect}-00:00"),
            );
        }
        check("2019年7月21日下午6.30.00.jpg", "2019-07-21T18:30:00-00:00");
        for none in [
            "38211_1542877310265_1300000017_31400021_602114_n.jpg",
            "60912_1702264518830_5120771_n.jpg",
            "24570_1187340092216_20100412_7710342_n.jpg",
            "received_1542877310265.jpeg",
            "0885909950805.jpg",
            "9c1f1542877310265be04a77d1e3c580.jpg",
            "20190721-4a1b-4c2d-8e3f-a1b2c3d4e5f6.jpg",
            "20190721996142.jpg",
            "2019_1-2.jpg",
            "2019年13月1日.jpg",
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
