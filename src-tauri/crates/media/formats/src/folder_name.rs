//! What the name of a folder says about its photos: a year or month, and whether a person has named an occasion. The
//! words are English and German.

use std::collections::HashSet;
use std::sync::LazyLock;

use kinfolio_metadata::{Precision, WallTime, YearMonth};

/// A name with one of these is about a device or about handling files. Its date is when that was done, or a model.
const STORAGE: &str = "backup backups bak sicherung datensicherung export exports exported import imports imported \
    upload uploads download downloads dump sync takeout recovered unsorted unsortiert sort sortieren phone phones \
    handy iphone ipad android laptop notebook macbook pc computer desktop disk festplatte hdd usb sd sdcard \
    speicherkarte camera kamera canon nikon sony fujifilm panasonic lumix samsung pentax kodak gopro huawei \
    eos dropbox onedrive icloud whatsapp telegram screenshots bildschirmfotos windows lightroom photoslibrary \
    picasaoriginals thumbnails scanned gescannt dpi px iso";

/// These say nothing by themselves.
const FILLERS: &str = "dcim new neu neuer neue folder ordner untitled unbenannt old alt alte all alle my meine our \
    unsere eigene the and und from von vom aus for photo photos foto fotos picture pictures pic pics bild bilder \
    image images img video videos movies filme media medien file files dateien documents dokumente data daten misc \
    stuff other others sonstiges diverses verschiedenes temp tmp test copy copies kopie kopien original originals \
    originale masters edited edits bearbeitet raw jpg jpeg png heic small klein large resized scan scans day tag \
    part teil roll card archive archiv inbox sent private users user home google albums alben family familie email \
    mail avchd bdmv stream clip drive";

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

/// The year or month that a path with `/` names, such as `2004-08 Italy`, `Christmas 1998` or `1987/07`. The innermost
/// folder with a year counts. No photo is from after `latest_ms`, in Unix milliseconds.
pub fn date(path: &str, latest_ms: i64) -> Option<WallTime> {
    let mut found: Option<(i16, Option<u8>)> = None;
    for name in path.to_lowercase().split('/') {
        let words = words(name);
        if is_storage(&words) {
            continue;
        }
        let mut dates: Vec<_> = (0..words.len())
            .filter_map(|at| date_at(&words, at))
            .collect();
        dates.dedup();
        found = match (&dates[..], found) {
            ([], Some((year, None))) => Some((year, month_alone(&words))),
            ([], _) => found,
            ([only], _) => Some(*only),
            ([first, rest @ ..], _) => rest
                .iter()
                .all(|other| other.0 == first.0)
                .then_some((first.0, None)),
        };
    }
    let (year, month) = found?;
    let start = YearMonth {
        year,
        month: month.unwrap_or(1),
    }
    .wall_ms_range()
    .start;
    let precision = month.map_or(Precision::Year, |_| Precision::Month);
    (start <= latest_ms).then(|| WallTime::period(start, precision))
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

/// The year in the word at this index, with the month beside it.
fn date_at(words: &[&str], at: usize) -> Option<(i16, Option<u8>)> {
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
        "until",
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
    // In `07-08-2004`, either number can be the month.
    let before = || {
        numbered(beside(-1))
            .filter(|_| beside(-2).parse::<u8>().is_ok_and(|day| day > 12) || at == 1)
    };
    match digits.len() {
        4 => Some((
            year,
            numbered(beside(1))
                .or_else(|| named(beside(-1)))
                .or_else(|| named(beside(1)))
                .or_else(before),
        )),
        8 => digits
            .parse::<jiff::civil::Date>()
            .ok()
            .map(|_| (year, numbered(&digits[4..6]))),
        _ => None,
    }
}

/// `07`, `July` or `07 July` in the folder of a year. `07 Italy` may be the seventh film.
fn month_alone(words: &[&str]) -> Option<u8> {
    match words {
        [only] => numbered(only).or_else(|| named(only)),
        [number, name] => numbered(number).filter(|month| named(name) == Some(*month)),
        _ => None,
    }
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
    fn a_folder_names_a_year_or_a_month() {
        for (expected, paths) in [
            (
                "2004-08",
                "2004-08 Italy|2004_08_21|20040821 Rome|August 2004|21.08.2004|2004/08/03|2004/08 August",
            ),
            (
                "1998",
                "Christmas 1998|Urlaub1998|Backup 2019/1998/DCIM|2010/Wedding 1998|1998/07 Italy|07-08-1998",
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
            Blade Runner 2049|100APPLE|19991399|07|２００４|";
        for path in paths.split('|') {
            assert_eq!(known(path), None, "{path}");
        }
    }

    #[test]
    fn only_names_that_people_gave_to_an_occasion_are_meaningful() {
        for name in
            "Anna's 5th birthday|2004-08 Italy|Route 66|New York|Urlaub2004|婚礼|Wedding photos"
                .split('|')
        {
            assert!(is_meaningful(name), "{name}");
        }
        let others = "DCIM|100APPLE|101_PANA|New folder (2)|Backup|2019-07|July|Canon 2000D|1080p|Anna's phone|\
            Photos from 2019|Day 1|Eigene Bilder|3fa85f64-5717-4562-b3fc|";
        for name in others.split('|') {
            assert!(!is_meaningful(name), "{name}");
        }
    }
}
