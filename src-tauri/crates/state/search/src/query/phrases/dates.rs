//! Dates in words: `june 2011`, `letztes Wochenende`, `25.12.2020`, `before 2015`.

use jiff::ToSpan;
use jiff::civil::{Date, Weekday};

use super::periods::Period;
use super::{Meaning, Rest};

/// The year of the oldest photograph. Smaller numbers are no years.
const FIRST_YEAR: i16 = 1826;

const MONTHS: [(&str, i8); 12] = [
    ("january, januar, janner", 1),
    ("february, februar", 2),
    ("march, marz", 3),
    ("april", 4),
    ("may, mai", 5),
    ("june, juni", 6),
    ("july, juli", 7),
    ("august", 8),
    ("september", 9),
    ("october, oktober", 10),
    ("november", 11),
    ("december, dezember", 12),
];

/// These count only beside a number, because they are also names and beginnings of words.
const SHORT_MONTHS: [(&str, i8); 11] = [
    ("jan, jan.", 1),
    ("feb, feb.", 2),
    ("mar, mar., mrz, mrz.", 3),
    ("apr, apr.", 4),
    ("jun, jun.", 6),
    ("jul, jul.", 7),
    ("aug, aug.", 8),
    ("sep, sep., sept, sept.", 9),
    ("oct, oct., okt, okt.", 10),
    ("nov, nov.", 11),
    ("dec, dec., dez, dez.", 12),
];

const AUTUMN: Period = Period::Yearly((9, 1), (11, 30));

/// The seasons are those of the northern hemisphere.
const YEARLY: [(&str, Period); 14] = [
    (
        "spring, fruhling, fruhjahr",
        Period::Yearly((3, 1), (5, 31)),
    ),
    ("summer, sommer", Period::Yearly((6, 1), (8, 31))),
    ("autumn, herbst", AUTUMN),
    ("winter", Period::Yearly((12, 1), (2, 29))),
    (
        "christmas, xmas, weihnachten",
        Period::Yearly((12, 24), (12, 26)),
    ),
    (
        "christmas eve, heiligabend",
        Period::Yearly((12, 24), (12, 24)),
    ),
    ("christmas day", Period::Yearly((12, 25), (12, 25))),
    ("boxing day", Period::Yearly((12, 26), (12, 26))),
    ("new years eve, silvester", Period::Yearly((12, 31), (1, 1))),
    (
        "new year, new years, new years day, neujahr",
        Period::Yearly((1, 1), (1, 1)),
    ),
    ("halloween", Period::Yearly((10, 31), (10, 31))),
    (
        "valentines day, valentinstag",
        Period::Yearly((2, 14), (2, 14)),
    ),
    ("nikolaus, nikolaustag", Period::Yearly((12, 6), (12, 6))),
    ("easter, ostern", Period::Easter),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    Day,
    Weekend,
    Week,
    Month,
    Year,
}

const UNITS: [(&str, Unit); 5] = [
    ("day, days, tag, tage, tagen", Unit::Day),
    ("weekend, weekends, wochenende, wochenenden", Unit::Weekend),
    ("week, weeks, woche, wochen", Unit::Week),
    ("month, months, monat, monate, monaten", Unit::Month),
    ("year, years, jahr, jahre, jahren", Unit::Year),
];

const WEEKDAYS: [(&str, Weekday); 7] = [
    ("monday, montag", Weekday::Monday),
    ("tuesday, dienstag", Weekday::Tuesday),
    ("wednesday, mittwoch", Weekday::Wednesday),
    ("thursday, donnerstag", Weekday::Thursday),
    ("friday, freitag", Weekday::Friday),
    ("saturday, samstag, sonnabend", Weekday::Saturday),
    ("sunday, sonntag", Weekday::Sunday),
];

const COMPARISONS: [(&str, &str); 4] = [
    ("before, vor", "<"),
    ("until, till, bis", "<="),
    ("after, nach", ">"),
    ("since, seit, ab", ">="),
];

const PREPOSITIONS: &str =
    "in, on, at, from, of, during, the, im, am, an, zu, von, vom, aus, dem, den, der";
const LAST: &str = "last, past, previous, letzte, letzten, letzter, letztes, vorige, vorigen, voriger, voriges, \
    vergangene, vergangenen, vergangener, vergangenes";
const THIS: &str = "this, diese, diesem, diesen, dieser, dieses";

/// Reads a period, a range of two, or the time before or after one.
pub(super) fn read(rest: &mut Rest<'_>, today: Date) -> Option<Meaning> {
    let range = |rest: &mut Rest<'_>| {
        let joint = if rest.take("between, zwischen") {
            "and, und"
        } else {
            "to, until, till, through, bis, bis zum"
        };
        let first = period(rest, today)?;
        let both =
            rest.attempt(|rest| first.until(rest.take(joint).then(|| period(rest, today))??));
        both.unwrap_or(first).meaning("")
    };
    let compared = |rest: &mut Rest<'_>| {
        let compare = rest.choose(&COMPARISONS)?;
        match period(rest, today)? {
            // "Since June" means the last one.
            yearly @ (Period::Yearly(..) | Period::Easter) if compare == ">=" => yearly
                .latest(today.year(), |first, _| first <= today)?
                .meaning(compare),
            period => period.meaning(compare),
        }
    };
    rest.attempt(range).or_else(|| rest.attempt(compared))
}

fn period(rest: &mut Rest<'_>, today: Date) -> Option<Period> {
    while rest.take(PREPOSITIONS) {}
    rest.attempt(|rest| relative(rest, today))
        .or_else(|| rest.attempt(|rest| ago(rest, today)))
        .or_else(|| rest.attempt(|rest| named(rest, today)))
        .or_else(|| rest.word(|word| in_digits(word, today)))
}

/// `yesterday`, `last weekend`, `this summer`, `last 7 days`.
fn relative(rest: &mut Rest<'_>, today: Date) -> Option<Period> {
    if let Some(days) = rest.choose(&[
        ("today, heute", 0),
        ("yesterday, gestern", 1),
        ("vorgestern", 2),
    ]) {
        return earlier(today, days, Unit::Day);
    }
    let is_last = rest.choose(&[(LAST, true), (THIS, false)])?;
    // "Last day" is more likely that of a holiday or of school.
    if let Some(unit) = rest.attempt(|rest| rest.choose(&UNITS).filter(|unit| *unit != Unit::Day)) {
        return earlier(today, is_last.into(), unit);
    }
    if let Some(yearly) = every_year(rest).or_else(|| rest.take("fall").then_some(AUTUMN)) {
        return if is_last {
            yearly.latest(today.year(), |_, last| last < today)
        } else {
            let running =
                yearly.latest(today.year(), |first, last| (first..=last).contains(&today));
            running.or(Some(yearly.in_year(today.year())))
        };
    }
    if !is_last {
        return None;
    }
    if let Some(weekday) = rest.choose(&WEEKDAYS) {
        let day = today.nth_weekday(-1, weekday).ok()?;
        return Some(Period::Once(day, day));
    }
    let count = rest.count()?;
    let unit = rest.choose(&UNITS)?;
    Some(Period::Once(back(today, count, unit)?, today))
}

/// `3 years ago`, `vor zwei Wochen`.
fn ago(rest: &mut Rest<'_>, today: Date) -> Option<Period> {
    let is_german = rest.take("vor");
    let count = rest.count()?;
    let unit = rest.choose(&UNITS)?;
    (is_german || rest.take("ago")).then(|| earlier(today, count, unit))?
}

fn back(today: Date, count: u8, unit: Unit) -> Option<Date> {
    let count = i16::from(count);
    let span = match unit {
        Unit::Day => count.days(),
        Unit::Weekend | Unit::Week => count.weeks(),
        Unit::Month => count.months(),
        Unit::Year => count.years(),
    };
    today.checked_sub(span).ok()
}

/// The whole day, weekend, week, month or year that is `count` before the current one. Weeks begin on Monday.
fn earlier(today: Date, count: u8, unit: Unit) -> Option<Period> {
    let day = back(today, count, unit)?;
    let of_week = |n: i8| day.saturating_add((n - day.weekday().to_monday_zero_offset()).days());
    Some(match unit {
        Unit::Day => Period::Once(day, day),
        Unit::Weekend => Period::Once(of_week(5), of_week(6)),
        Unit::Week => Period::Once(of_week(0), of_week(6)),
        Unit::Month => Period::Once(day.first_of_month(), day.last_of_month()),
        Unit::Year => Period::Once(day.first_of_year(), day.last_of_year()),
    })
}

fn every_year(rest: &mut Rest<'_>) -> Option<Period> {
    rest.choose(&YEARLY).or_else(|| {
        rest.choose(&MONTHS)
            .map(|month| Period::months(month, month))
    })
}

/// A day, month, season or holiday, with or without its year.
fn named(rest: &mut Rest<'_>, today: Date) -> Option<Period> {
    let month = |rest: &mut Rest<'_>| rest.choose(&MONTHS).or_else(|| rest.choose(&SHORT_MONTHS));
    let day_first = |rest: &mut Rest<'_>| {
        let day = rest.word(day_of_month)?;
        rest.take("of");
        Some(Period::day(month(rest)?, day))
    };
    let month_first =
        |rest: &mut Rest<'_>| Some(Period::day(month(rest)?, rest.word(day_of_month)?));
    let its_year = |rest: &mut Rest<'_>| {
        rest.take("of");
        let relative = rest.choose(&[
            ("last year, letztes jahr, letzten jahres", today.year() - 1),
            ("this year, dieses jahr, dieses jahres", today.year()),
        ]);
        relative.or_else(|| rest.word(|word| year(word, today)))
    };
    let yearly = rest
        .attempt(day_first)
        .or_else(|| rest.attempt(month_first))
        .or_else(|| every_year(rest));
    if let Some(yearly) = yearly {
        return Some(
            rest.attempt(its_year)
                .map_or(yearly, |year| yearly.in_year(year)),
        );
    }
    let short = rest
        .choose(&SHORT_MONTHS)
        .map(|month| Period::months(month, month));
    Some(
        short
            .or_else(|| rest.take("fall").then_some(AUTUMN))?
            .in_year(its_year(rest)?),
    )
}

fn day_of_month(word: &str) -> Option<i8> {
    let endings = ["st", "nd", "rd", "th", "."];
    let digits = endings.iter().find_map(|ending| word.strip_suffix(ending));
    small(digits.unwrap_or(word), 31)
}

/// A number of one or two digits, from 1 to `max`.
fn small(digits: &str, max: i8) -> Option<i8> {
    let is_plain = digits.len() <= 2 && digits.bytes().all(|byte| byte.is_ascii_digit());
    digits
        .parse()
        .ok()
        .filter(|n| is_plain && (1..=max).contains(n))
}

fn year(digits: &str, today: Date) -> Option<i16> {
    let is_year = |year: &i16| digits.len() == 4 && (FIRST_YEAR..=today.year()).contains(year);
    digits.parse().ok().filter(is_year)
}

/// `2019`, `2019-08`, `8/2019`, `2019-08-15`, `15.8.2019`, `24.12.`, `2015-2018`, `80s`.
fn in_digits(word: &str, today: Date) -> Option<Period> {
    if let Some(digits) = ["s", "er", "ern"]
        .iter()
        .find_map(|ending| word.strip_suffix(ending))
    {
        let first = match digits.len() {
            2 => {
                year(&format!("20{digits}"), today).or_else(|| year(&format!("19{digits}"), today))
            }
            _ => year(digits, today),
        };
        return first
            .filter(|year| year % 10 == 0)
            .and_then(|first| Period::years(first, first + 9));
    }
    let year = |digits| year(digits, today);
    let month = |month, of| {
        Some(
            small(month, 12)
                .map(|n| Period::months(n, n))?
                .in_year(year(of)?),
        )
    };
    let day = |day, month| Some(Period::day(small(month, 12)?, small(day, 31)?));
    match word.split(['-', '–', '.', '/']).collect::<Vec<_>>()[..] {
        [one] => Period::years(year(one)?, year(one)?),
        [a, b] => month(b, a).or_else(|| month(a, b)).or_else(|| {
            let first = year(a)?;
            let last = year(b)?;
            Period::years(first, last).filter(|_| first <= last)
        }),
        [a, b, ""] if word.ends_with('.') => day(a, b),
        [a, b, c] if a.len() == 4 => Some(day(c, b)?.in_year(year(a)?)),
        // The month comes first only where the day cannot.
        [a, b, c] => Some(day(a, b).or_else(|| day(b, a))?.in_year(year(c)?)),
        _ => None,
    }
}
