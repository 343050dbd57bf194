//! Parses the dates of EXIF, XMP, IPTC, PNG and GPS. Parts that are blank or zero are unknown.

use jiff::civil::DateTime;
use jiff::fmt::rfc2822;
use jiff::tz::Offset;

use super::Evidence;
use kinfolio_metadata::{Precision, WallTime};

/// Parses an EXIF date `YYYY:MM:DD HH:MM:SS` with its sub-second digits and its offset `±HH:MM`.
pub fn from_exif(text: &str, subsec: Option<&str>, offset: Option<&str>) -> Option<WallTime> {
    let text = text.trim_end();
    let is_separated = [4, 7].iter().all(|at| {
        matches!(
            text.as_bytes().get(*at),
            None | Some(b':' | b'-' | b'/' | b'.')
        )
    });
    if !is_separated {
        return None;
    }
    let part = |range: std::ops::Range<usize>| text.get(range).unwrap_or_default();
    let date = (part(0..4), part(5..7), part(8..10));
    let clock = (part(11..13), part(14..16), part(17..19));
    let day = day(date)?;
    let time = clock_ms(clock).filter(|_| day.precision == Precision::Day);
    Some(match time {
        None => day,
        Some(ms) => WallTime {
            wall_ms: day.wall_ms + ms + subsec.map_or(0, milliseconds),
            offset_minutes: offset.and_then(parse_offset),
            precision: Precision::Time,
        },
    })
}

/// Parses a date of XMP or Apple's videos (ISO 8601): `2019-07-31T23:59:30.5+02:00` and its shorter forms, down to the
/// year. `Z` marks a moment without the local time.
pub fn from_iso(text: &str) -> Option<Evidence> {
    let text = text.trim();
    let Some((date, rest)) = text.split_once(['T', ' ', 't']) else {
        return from_exif(text, None, None).map(Evidence::Local);
    };
    let digits = |c: char| c.is_ascii_digit() || c == ':';
    let clock = &rest[..rest.find(|c| !digits(c)).unwrap_or(rest.len())];
    let behind = &rest[clock.len()..];
    let (subsec, offset) = match behind.strip_prefix(['.', ',']) {
        Some(fraction) => {
            let end = fraction.find(|c: char| !c.is_ascii_digit());
            let (subsec, offset) = fraction.split_at(end.unwrap_or(fraction.len()));
            (Some(subsec), offset)
        }
        None => (None, behind),
    };
    let seconds = if clock.len() == 5 { ":00" } else { "" };
    let offset = with_colon(offset.trim());
    let at = from_exif(&format!("{date} {clock}{seconds}"), subsec, Some(&offset))?;
    let is_moment = at.precision == Precision::Time && offset.eq_ignore_ascii_case("z");
    Some(if is_moment {
        Evidence::Instant(at.wall_ms)
    } else {
        Evidence::Local(at)
    })
}

/// Parses a date that programs write as text into PNG and AVI files: in the forms above, as in mails, or as C's
/// `ctime` does.
pub fn from_text(text: &str) -> Option<Evidence> {
    from_iso(text).or_else(|| from_ctime(text)).or_else(|| {
        let zoned = rfc2822::DateTimeParser::new()
            .parse_zoned(text.trim())
            .ok()?;
        let unix_ms = zoned.timestamp().as_millisecond();
        let minutes = i16::try_from(zoned.offset().seconds() / 60).ok()?;
        Some(match minutes {
            0 => Evidence::Instant(unix_ms),
            _ => Evidence::Local(WallTime {
                wall_ms: unix_ms + i64::from(minutes) * 60_000,
                offset_minutes: Some(minutes),
                precision: Precision::Time,
            }),
        })
    })
}

/// `Mon Jul 14 18:30:00 2008`, or GNOME's `Sun 21 Jul 2019 10:30:00 PM CEST`. Names of zones are ambiguous, so they are
/// ignored.
fn from_ctime(text: &str) -> Option<Evidence> {
    let text = text.trim_end_matches(['\0', '\n', '\r', ' ']);
    let gnome = || DateTime::strptime("%a %d %b %Y %I:%M:%S %p", text.rsplit_once(' ')?.0).ok();
    let civil = DateTime::strptime("%a %b %d %H:%M:%S %Y", text)
        .ok()
        .or_else(gnome)?;
    from_exif(&civil.strftime("%Y:%m:%d %H:%M:%S").to_string(), None, None).map(Evidence::Local)
}

/// Parses an IPTC date `YYYYMMDD` with its time `HHMMSS±HHMM`.
pub fn from_iptc(date: &str, time: Option<&str>) -> Option<Evidence> {
    let part =
        |text: &str, range: std::ops::Range<usize>| text.get(range).unwrap_or_default().to_owned();
    let digits: String = date.chars().filter(|c| !matches!(c, '-' | ':')).collect();
    let date = [
        part(&digits, 0..4),
        part(&digits, 4..6),
        part(&digits, 6..8),
    ]
    .join(":");
    let time: String = time.unwrap_or_default().trim().replace(':', "");
    let clock = [part(&time, 0..2), part(&time, 2..4), part(&time, 4..6)].join(":");
    let offset = with_colon(time.get(6..).unwrap_or_default());
    from_exif(&format!("{date} {clock}"), None, Some(&offset)).map(Evidence::Local)
}

/// Parses a GPS date `YYYY:MM:DD` with the time of day in seconds, both UTC.
pub fn from_gps(date: &str, seconds: f64) -> Option<Evidence> {
    if !(0.0..86_400.0).contains(&seconds) {
        return None;
    }
    let day = from_exif(date.trim(), None, None).filter(|day| day.precision == Precision::Day)?;
    Some(Evidence::Instant(
        day.wall_ms + (seconds * 1000.0).round() as i64,
    ))
}

/// A day, or the month or year if the rest is unknown.
pub(super) fn day((year, month, day): (&str, &str, &str)) -> Option<WallTime> {
    let year = number(year).filter(|year| (1800..=2200).contains(year))?;
    let known = |part: &str| match part.trim() {
        "" | "0" | "00" => Some(None),
        part => i8::try_from(number(part)?).ok().map(Some),
    };
    let month = known(month)?;
    let day = known(day)?;
    let precision = match (month, day) {
        (None, _) => Precision::Year,
        (_, None) => Precision::Month,
        _ => Precision::Day,
    };
    let day = day.filter(|_| month.is_some()).unwrap_or(1);
    let start = DateTime::new(year, month.unwrap_or(1), day, 0, 0, 0, 0).ok()?;
    Some(WallTime {
        wall_ms: Offset::UTC.to_timestamp(start).ok()?.as_millisecond(),
        offset_minutes: None,
        precision,
    })
}

/// The milliseconds since the start of the day. Some cameras write midnight as 24 o'clock.
pub(super) fn clock_ms((hour, minute, second): (&str, &str, &str)) -> Option<i64> {
    let part = |text, limit| Some(i64::from(number(text)?)).filter(|part| *part < limit);
    // 60 is a leap second.
    let hour = part(hour, 25)?;
    let minute = part(minute, 60)?;
    let second = part(second, 61)?;
    Some((hour % 24 * 3600 + minute * 60 + second.min(59)) * 1000)
}

/// Converts the digits after the decimal point of a second to milliseconds.
pub(super) fn milliseconds(subsec: &str) -> i64 {
    let mut digits = subsec.trim().bytes().take_while(u8::is_ascii_digit);
    (0..3).fold(0, |ms, _| {
        ms * 10 + digits.next().map_or(0, |digit| i64::from(digit - b'0'))
    })
}

fn parse_offset(text: &str) -> Option<i16> {
    let text = text.trim();
    if text.eq_ignore_ascii_case("z") {
        return Some(0);
    }
    let sign = match text.as_bytes().first()? {
        b'+' => 1,
        b'-' => -1,
        _ => return None,
    };
    let (hours, minutes) = text[1..].split_once(':')?;
    let hours = number(hours)?;
    let minutes = number(minutes)?;
    // Offsets in use range from -12:00 to +14:00.
    (hours <= 14 && minutes < 60).then_some(sign * (hours * 60 + minutes))
}

/// Apple and IPTC write `+0200` where EXIF writes `+02:00`.
fn with_colon(offset: &str) -> String {
    match (offset.get(..3), offset.get(3..)) {
        (Some(hours), Some(minutes)) if offset.len() == 5 => format!("{hours}:{minutes}"),
        (Some(hours), Some("")) => format!("{hours}:00"),
        _ => offset.to_owned(),
    }
}

fn number(digits: &str) -> Option<i16> {
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    digits.parse().ok().filter(|_| is_number)
}

#[cfg(test)]
mod tests {
    use super::super::tests::show;
    use super::*;

    #[test]
    fn exif_dates_keep_the_wall_clock() {
        fn check(date: &str, subsec: Option<&str>, offset: Option<&str>, expect: &str) {
            let said = from_exif(date, subsec, offset).map(Evidence::Local);
            assert_eq!(show(said), expect, "{date}");
        }
        let plain = "2019:07:21 18:30:00";
        check(plain, None, None, "2019-07-21T18:30:00-00:00");
        check(
            "2019:07:31 23:59:59",
            Some("99"),
            Some("+02:00"),
            "2019-07-31T23:59:59.990+02:00",
        );
        check(
            plain,
            Some("012345"),
            Some("-03:30"),
            "2019-07-21T18:30:00.012-03:30",
        );
        check(
            plain,
            Some("  "),
            Some("   :  "),
            "2019-07-21T18:30:00-00:00",
        );
        check(plain, None, Some("+99:00"), "2019-07-21T18:30:00-00:00");
        check(
            "2019-07-21T18:30:00",
            None,
            Some("Z"),
            "2019-07-21T18:30:00+00:00",
        );
        check(
            "2019:07:21 24:00:00",
            None,
            None,
            "2019-07-21T00:00:00-00:00",
        );
        check("2019:07:21 25:00:00", None, Some("+02:00"), "2019-07-21");
        check("2019:07:21", None, None, "2019-07-21");
        check("1965:08:  :  :  ", None, None, "1965-08");
        check("1965:08:00 00:00:00", None, None, "1965-08");
        check("1965:00:00 00:00:00", None, None, "1965");
        check("1965:  :     :  :  ", None, None, "1965");
        check("1965", None, None, "1965");
        for none in [
            "0000:00:00 00:00:00",
            "    :  :     :  :  ",
            "2019:02:30 12:00:00",
            "2019:13:01 12:00:00",
            "20190721",
            "",
            "äöüäöüäöüäöüäöü",
        ] {
            check(none, None, None, "none");
        }
    }

    #[test]
    fn dates_of_xmp_and_apple_are_read() {
        fn check(text: &str, expect: &str) {
            assert_eq!(show(from_iso(text)), expect, "{text}");
        }
        check("2019-07-31T23:59:30", "2019-07-31T23:59:30-00:00");
        check(
            "2019-07-31T23:59:30.25+02:00",
            "2019-07-31T23:59:30.250+02:00",
        );
        check("2019-07-31T23:59:30+0200", "2019-07-31T23:59:30+02:00");
        check("2019-07-31T23:59:30-03", "2019-07-31T23:59:30-03:00");
        check("2019-07-31T23:59:30+00:00", "2019-07-31T23:59:30+00:00");
        check("2019-07-31T23:59:30Z", "2019-07-31T23:59:30 UTC");
        check("2019-07-31T23:59", "2019-07-31T23:59:00-00:00");
        check("2019-07-31T23:59-09:30", "2019-07-31T23:59:00-09:30");
        check("2019:07:31 23:59:30", "2019-07-31T23:59:30-00:00");
        check("2019-07-31", "2019-07-31");
        check("2019-07-31Tnoon", "2019-07-31");
        check("2019-07", "2019-07");
        check("2019", "2019");
        for none in ["2019-02-30T10:00:00", "soon", "äääääääää", ""] {
            check(none, "none");
        }
    }

    #[test]
    fn text_and_iptc_dates_are_parsed() {
        let png = |text| show(from_text(text));
        assert_eq!(
            png("Wed, 12 Aug 1998 15:30:00 GMT"),
            "1998-08-12T15:30:00 UTC"
        );
        assert_eq!(
            png("12 Aug 1998 15:30:00 -0500"),
            "1998-08-12T15:30:00-05:00"
        );
        assert_eq!(png("1998:08:12 15:30:00"), "1998-08-12T15:30:00-00:00");
        assert_eq!(
            png("MON JUL 14 18:30:00 2008\n\0"),
            "2008-07-14T18:30:00-00:00"
        );
        assert_eq!(
            png("Sun 21 Jul 2019 10:30:00 PM CEST"),
            "2019-07-21T22:30:00-00:00"
        );
        assert_eq!(png("a summer's day"), "none");
        let iptc = |date, time| show(from_iptc(date, time));
        assert_eq!(iptc("19780812", None), "1978-08-12");
        assert_eq!(
            iptc("19780812", Some("153000+0100")),
            "1978-08-12T15:30:00+01:00"
        );
        assert_eq!(iptc("19780000", Some("")), "1978");
        assert_eq!(
            iptc("1978-08-12", Some("15:30:00")),
            "1978-08-12T15:30:00-00:00"
        );
        assert_eq!(iptc("", Some("153000")), "none");
    }

    #[test]
    fn gps_times_are_utc() {
        fn check(date: &str, seconds: f64, expect: &str) {
            assert_eq!(show(from_gps(date, seconds)), expect);
        }
        check("2008:10:23", 51_987.6, "2008-10-23T14:26:27.600 UTC");
        check("2008:10:23", 86_400.0, "none");
        check("2008:10:23", f64::NAN, "none");
        check("2008:10:00", 0.0, "none");
        check("0000:00:00", 0.0, "none");
    }
}
