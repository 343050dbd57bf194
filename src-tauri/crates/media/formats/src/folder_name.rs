//! What the name of a folder says about its photos: a year, month or day, and whether a person has named an occasion.
//! The words are English and German.

use std::collections::HashSet;
use std::sync::LazyLock;

use kinfolio_metadata::WallTime;

/// A name with one of these is about a device or about handling files. Its date is when that was done, or a model.
const STORAGE: &str = "backup backups bak sicherung datensicherung export exports exported import imports imported \
    upload uploads download downloads dump sync takeout recovered unsorted unsortiert sort sortieren phone phones \
    handy iphone ipad android laptop notebook macbook pc computer desktop disk festplatte hdd usb sd sdcard \
    speicherkarte camera kamera canon nikon sony fujifilm panasonic lumix samsung pentax kodak gopro huawei \
    eos dropbox onedrive icloud whatsapp telegram screenshots bildschirmfotos windows lightroom photoslibrary \
    picasaoriginals thumbnails scanned gescannt dpi px iso airdrop bluetooth nearby quickshare snapchat instagram \
    facebook messenger viber threema wechat imessage mms";

/// These say nothing by themselves.
const FILLERS: &str = "dcim new neu neuer neue folder ordner untitled unbenannt old alt alte all alle my meine our \
    unsere eigene the and und from von vom aus for photo photos foto fotos picture pictures pic pics bild bilder \
    image images img video videos movies filme media medien file files dateien documents dokumente data daten misc \
    stuff other others sonstiges diverses verschiedenes temp tmp test copy copies kopie kopien original originals \
    originale masters edited edits bearbeitet raw jpg jpeg png heic small klein large resized scan scans day tag \
    part teil roll card archive archiv inbox sent private users user home google albums alben family familie email \
    mail avchd bdmv stream clip drive box boxes shoebox tray envelope batch set volume vol kasten karton kiste \
    schachtel schuhkarton magazin umschlag stapel film rolle album slides dia dias negatives negative prints abzüge \
    dvd disc signal received empfangen gesendet shared share quick saved attachments anhänge various best beste \
    selection auswahl highlights favorites favourites favoriten";

/// A year beside one of these may be when the prints were scanned.
const SCANS: [&str; 5] = ["scan", "scans", "scanning", "digitised", "digitalisiert"];
/// Hardly any family had a scanner before.
const FIRST_SCANNING_YEAR: i16 = 2000;

/// With one of these, `2004-05` is two years and not May.
const TERMS: &str = "school schoolyear year years season winter term semester grade class kindergarten preschool \
    nursery college schule schuljahr jahr jahre saison klasse kita kindergartenjahr studium";

const MONTHS: [&str; 12] = [
    "jan january januar",
    "feb february februar",
    "mar march märz maerz",
    "apr april",
    "may mai",
    "jun june juni",
    "jul july juli",
    "aug august",
    "sep sept september",
    "oct okt october oktober",
    "nov november",
    "dec dez december dezember",
];

/// A year with its month and day, as far as they are named.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Named {
    year: i16,
    month: Option<u8>,
    day: Option<u8>,
}

/// The year, month or day that a path with `/` names, such as `Christmas 1998`, `2004-08 Italy` or `1987/07/14`. The
/// innermost folder with a year counts. No photo is from after `latest_ms`, in Unix milliseconds.
pub fn date(path: &str, latest_ms: i64) -> Option<WallTime> {
    let mut found: Option<Named> = None;
    for name in path.to_lowercase().split('/') {
        let words = words(name);
        if is_storage(&words) {
            continue;
        }
        let mut dates = dates_in(&words);
        if words.iter().any(|word| SCANS.contains(word)) {
            dates.retain(|date| date.year < FIRST_SCANNING_YEAR);
        }
        found = match dates.into_iter().map(Some).reduce(Named::common) {
            Some(own) => own,
            None => found.map(|above| above.continued(name, &words)),
        };
    }
    found?.period().filter(|date| date.wall_ms <= latest_ms)
}

impl Named {
    /// What two dates in one name share, as in `2004-08-21 to 2004-08-29`.
    fn common(one: Option<Self>, other: Option<Self>) -> Option<Self> {
        let (one, other) = one.zip(other)?;
        let month = one.month.filter(|_| one.month == other.month);
        let day = one.day.filter(|_| month.is_some() && one.day == other.day);
        (one.year == other.year).then_some(Self { month, day, ..one })
    }

    /// A folder in that of a year can name the month, and one in that of a month the day.
    fn continued(self, name: &str, words: &[&str]) -> Self {
        match (self.month, self.day, words) {
            (None, _, [month, day, ..]) if numbered(month).is_some() && is_short_day(day) => Self {
                month: numbered(month),
                day: day_number(day),
                ..self
            },
            (None, ..) => Self {
                month: month_alone(name, words),
                ..self
            },
            (Some(_), None, [day]) if is_short_day(day) => Self {
                day: day_number(day),
                ..self
            },
            _ => self,
        }
    }

    /// A day that the calendar does not have leaves its month.
    fn period(self) -> Option<WallTime> {
        let Some(month) = self.month else {
            return self.year.to_string().parse().ok();
        };
        let month = format!("{}-{month:02}", self.year);
        let day = self
            .day
            .and_then(|day| format!("{month}-{day:02}").parse().ok());
        day.or_else(|| month.parse().ok())
    }
}

/// Whether the name of one folder says what its photos show, unlike `DCIM`, `100APPLE`, `New folder (2)` or `2019-07`.
pub fn is_meaningful(name: &str) -> bool {
    static SET: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        FILLERS
            .split(' ')
            .chain(MONTHS.iter().flat_map(|names| names.split(' ')))
            .collect()
    });
    let lower = name.to_lowercase();
    let words = words(&lower);
    // Cameras number their folders as in the DCF standard: three digits and five other characters.
    let is_of_camera = name.len() == 8
        && name.bytes().take(3).all(|byte| byte.is_ascii_digit())
        && !name.contains(|c: char| c == ' ' || c.is_lowercase());
    let says_something = |word: &&str| {
        let letters = word.trim_matches(|c: char| c.is_ascii_digit());
        let is_code = letters.contains(|c: char| c.is_ascii_digit())
            || word.len() > letters.len() && letters.bytes().all(|byte| byte.is_ascii_hexdigit());
        letters.len() >= 3 && !is_code && !SET.contains(letters)
    };
    !is_of_camera
        && !name.starts_with('.')
        && !is_storage(&words)
        && words.iter().any(says_something)
}

fn words(name: &str) -> Vec<&str> {
    name.split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect()
}

fn is_storage(words: &[&str]) -> bool {
    static SET: LazyLock<HashSet<&str>> = LazyLock::new(|| STORAGE.split(' ').collect());
    words
        .iter()
        .any(|word| SET.contains(word.trim_matches(|c: char| c.is_ascii_digit())))
}

fn dates_in(words: &[&str]) -> Vec<Named> {
    let names_term = words
        .iter()
        .any(|word| TERMS.split(' ').any(|term| term == *word));
    let mut dates = Vec::new();
    for at in 0..words.len() {
        let Some(date) = date_at(words, at) else {
            continue;
        };
        dates.push(date);
        // `2012-13` and `School year 2004-05` name two years.
        let next_year = format!("{:02}", (date.year + 1) % 100);
        let is_term = date.day.is_none() && (names_term || numbered(&next_year).is_none());
        if is_term && words.get(at + 1) == Some(&next_year.as_str()) {
            let year = date.year + 1;
            dates.push(Named { year, ..date });
        }
    }
    dates
}

/// The year in the word at this index, with the month and the day in it or beside it.
fn date_at(words: &[&str], at: usize) -> Option<Named> {
    let beside = |by| {
        at.checked_add_signed(by)
            .and_then(|at| words.get(at))
            .copied()
            .unwrap_or_default()
    };
    // `Urlaub2004` has a year, but the camera `D2000` has none.
    let digits = words[at].trim_start_matches(char::is_alphabetic);
    let is_model = (1..4).contains(&(words[at].len() - digits.len()));
    let is_number = [
        "x", "no", "nr", "room", "route", "top", "img", "dsc", "flight", "before", "vor", "bis",
        "until", "since", "seit", "ab", "born", "geb", "geboren",
    ]
    .contains(&beside(-1))
        || beside(1) == "x";
    if is_model || is_number || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let year = digits
        .get(..4)?
        .parse()
        .ok()
        .filter(|year| (1880..2100).contains(year))?;
    let (month, day) = match digits.len() {
        4 => around_year([-3, -2, -1].map(beside), [1, 2, 3].map(beside)),
        6 => (Some(numbered(&digits[4..])?), None),
        8 => {
            let date = digits.parse::<jiff::civil::Date>().ok()?;
            (numbered(&digits[4..6]), Some(date.day().unsigned_abs()))
        }
        _ => return None,
    };
    Some(Named { year, month, day })
}

/// The month and the day in the three words before a year and the three after it.
fn around_year(before: [&str; 3], after: [&str; 3]) -> (Option<u8>, Option<u8>) {
    // `21.-29. August 2004` and `2004-08-21-29` are more than a day.
    let single = |day: &str, beyond: &str| day_number(day).filter(|_| day_number(beyond).is_none());
    if let Some(month) = numbered(after[0]) {
        let day = single(after[1], after[2]).filter(|_| is_short_day(after[1]));
        return (Some(month), day);
    }
    if let Some(month) = named(before[2]) {
        return (Some(month), single(before[1], before[0]));
    }
    if let Some(month) = named(after[0]) {
        return (Some(month), None);
    }
    let [first, second] = [before[1], before[2]].map(day_number);
    match (named(before[1]), first, second) {
        (Some(month), _, Some(day)) => (Some(month), Some(day)),
        // In `07-08-2004`, either number can be the month.
        (_, Some(13..), Some(month @ ..=12)) => (Some(month), single(before[1], before[0])),
        (_, Some(month @ ..=12), Some(day @ 13..)) => (Some(month), Some(day)),
        _ if before[1].is_empty() => (numbered(before[2]), None),
        _ => (None, None),
    }
}

/// `07`, `July`, `07 July` or `07 - Italy` in the folder of a year. `07 Italy` may be the seventh film.
fn month_alone(name: &str, words: &[&str]) -> Option<u8> {
    match words {
        [only] => numbered(only).or_else(|| named(only)),
        [number, second, ..] => numbered(number).filter(|month| {
            let is_set_off = name
                .strip_prefix(number)
                .is_some_and(|rest| rest.trim_start().starts_with(['-', '–', '_']));
            named(second).map_or(is_set_off, |named| named == *month)
        }),
        [] => None,
    }
}

fn day_number(word: &str) -> Option<u8> {
    let digits = ["st", "nd", "rd", "th"]
        .iter()
        .find_map(|ending| word.strip_suffix(ending))
        .unwrap_or(word);
    let day = digits.parse().ok()?;
    (digits.len() <= 2 && (1..=31).contains(&day)).then_some(day)
}

/// Among other numbers a day has two digits, unlike the 3 in `2004-08 3 days in Rome`.
fn is_short_day(word: &str) -> bool {
    word.len() == 2 && day_number(word).is_some()
}

fn numbered(word: &str) -> Option<u8> {
    word.parse()
        .ok()
        .filter(|month| word.len() == 2 && (1..=12).contains(month))
}

fn named(word: &str) -> Option<u8> {
    (1..)
        .zip(MONTHS)
        .find_map(|(month, names)| names.split(' ').any(|name| name == word).then_some(month))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known(path: &str) -> Option<String> {
        date(path, 1_700_000_000_000).map(WallTime::known_part)
    }

    #[test]
    fn a_folder_names_a_year_a_month_or_a_day() {
        for (expected, paths) in [
            (
                "2004-08-21",
                "2004_08_21|20040821 Rome|21.08.2004|08-21-2004|2004/08/21|2004/08-21 Rome|21 August 2004|\
                August 21st, 2004|Dias/2004-08-21 Hochzeit",
            ),
            (
                "2004-08",
                "2004-08 Italy|August 2004|2004/08 August|200408-Aug - Banff|2004/200408|2004/08 - Italy|08-2004|\
                2004-08-21 - 2004-08-29|2004-08-21-29|21.-29. August 2004|2004-08 3 days in Rome|School 2004-08",
            ),
            ("2004-05", "2004-05|2004-05 Italy|Italy 2004-05"),
            ("2004-02", "2004-02-31"),
            (
                "1998",
                "Christmas 1998|Urlaub1998|Backup 2019/1998/DCIM|2010/Wedding 1998|1998/07 Italy|07-08-1998|\
                Scans 1998|Scans 2021/1998|1998/Scans 2021",
            ),
        ] {
            for path in paths.split('|') {
                assert_eq!(known(path).as_deref(), Some(expected), "{path}");
            }
        }
    }

    #[test]
    fn other_numbers_are_no_dates() {
        let paths = "Route 66|Canon 2000D|1080p|1920x1080|1920 x 1080|Nikon 2000|D2000|Backup 2019|1990-1995|1980s|\
            Blade Runner 2049|100APPLE|19991399|07|２００４|199813|School year 2004-05|Winter 2011-12|2012-13|\
            Scans 2021|Fotos ab 2010|Emma (geb. 2015)";
        for path in paths.split('|') {
            assert_eq!(known(path), None, "{path}");
        }
    }

    #[test]
    fn only_names_that_people_gave_to_an_occasion_are_meaningful() {
        for name in
            "Anna's 5th birthday|2004-08 Italy|Route 66|New York|Urlaub2004|婚礼|Wedding photos|Signal Hill"
                .split('|')
        {
            assert!(is_meaningful(name), "{name}");
        }
        let others = "DCIM|100APPLE|101_PANA|New folder (2)|Backup|2019-07|July|Canon 2000D|1080p|Anna's phone|\
            Photos from 2019|Day 1|Eigene Bilder|3fa85f64-5717-4562-b3fc|AirDrop|Bluetooth|box 3|Kasten B|Album 1974|";
        for name in others.split('|') {
            assert!(!is_meaningful(name), "{name}");
        }
    }
}
