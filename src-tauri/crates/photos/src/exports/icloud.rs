//! Apple's copy of iCloud Photos. Each part has `Photos/Photo Details.csv` about the photos beside it, and one part
//! has a list of names for each album. A spreadsheet program may have saved these again.

pub(super) mod marks;

use std::path::Path;

use csv::{Reader, ReaderBuilder, StringRecord};
use jiff::civil::DateTime;

use super::{Descriptions, Format, has_extension, name};
use crate::arriving::has_media_name;
use crate::described::sidecar_finder::folded;
use crate::other_libraries::LibraryEntry;

pub(super) const FORMAT: Format = Format {
    may_describe,
    read,
    keys,
};

const DETAILS: [&str; 2] = ["Photo Details.csv", "Photo Details-1.csv"];
/// The names of the folder with the albums, in lower case.
const ALBUMS: [&str; 6] = ["albums", "alben", "álbumes", "álbuns", "album", "albumy"];

/// Apple writes the first. The others are for a list that was translated, or saved again.
const YES: [&str; 10] = [
    "yes", "true", "1", "ja", "wahr", "oui", "sí", "sì", "sim", "tak",
];
const NO: [&str; 11] = [
    "no", "false", "0", "nein", "falsch", "non", "não", "nie", "nee", "nej", "",
];

/// How Apple writes dates, and then the ways of spreadsheet programs. A list has only one of them, so the others in it
/// tell whether `3/9/2019` is in March.
const DATES: [&str; 10] = [
    "%A %B %d,%Y %I:%M %p GMT",
    "%A %B %d, %Y %I:%M %p GMT",
    "%Y-%m-%d %H:%M",
    "%Y-%m-%d %H:%M:%S",
    "%d.%m.%Y %H:%M",
    "%d.%m.%Y %H:%M:%S",
    "%m/%d/%Y %I:%M %p",
    "%m/%d/%Y %I:%M:%S %p",
    "%m/%d/%Y %H:%M",
    "%d/%m/%Y %H:%M",
];

/// Whether a file is in a folder of one of the export's parts.
fn is_in_part(path: &Path) -> bool {
    let has_details = |folder: &Path| DETAILS.iter().any(|file| folder.join(file).exists());
    path.parent().is_some_and(has_details)
        || path.ancestors().nth(2).is_some_and(|part| {
            name(part).contains("icloud")
                || path.parent().is_some_and(|folder| {
                    matches!(&*name(folder), "photos" | "albums" | "memories")
                        && has_details(&part.join("Photos"))
                })
        })
}

fn may_describe(path: &Path) -> bool {
    has_extension(path, "csv") && is_in_part(path)
}

/// Details count only for the photo beside them, and albums for all parts.
fn keys(path: &Path) -> Vec<String> {
    match is_in_part(path) {
        true => vec![beside(path, &name(path)), name(path)],
        false => Vec::new(),
    }
}

fn beside(path: &Path, name: &str) -> String {
    path.with_file_name(name).to_string_lossy().into_owned()
}

fn has_name_of_details(path: &Path) -> bool {
    name(path).starts_with("photo details")
}

fn table(text: &str) -> Reader<&[u8]> {
    // Excel reads the delimiter from such a line.
    let text = text
        .strip_prefix("sep=")
        .and_then(|rest| rest.get(1..))
        .unwrap_or(text)
        .trim_start();
    let first_line = text.split(['\r', '\n']).next().unwrap_or_default();
    let delimiter = first_line.bytes().find(|byte| b",;\t".contains(byte));
    // A list with one column does not show its delimiter, and no name has a slash.
    ReaderBuilder::new()
        .delimiter(delimiter.unwrap_or(b'/'))
        .flexible(true)
        .from_reader(text.as_bytes())
}

fn read(path: &Path, text: &str) -> Option<Descriptions> {
    let mut reader = table(text);
    let header: Vec<_> = reader
        .headers()
        .ok()?
        .iter()
        .map(|one| one.trim().to_lowercase())
        .collect();
    let rows: Vec<_> = reader.records().flatten().collect();
    match header.first()?.as_str() {
        "imgname" => Some(details(path, &header, &rows)),
        "images" | "imagename" => {
            let is_album = ALBUMS.contains(&&*name(path.parent()?));
            let albums = vec![path.file_stem()?.to_string_lossy().into_owned()];
            let entry = LibraryEntry {
                albums,
                ..LibraryEntry::default()
            };
            // The other lists are memories, which Photos has made itself.
            let names = rows
                .iter()
                .filter(|_| is_album)
                .filter_map(|row| row.get(0));
            let entries = names.map(|name| (folded(name), entry.clone()));
            Some(Descriptions::of(entries))
        }

        _ if has_name_of_details(path)
            || rows
                .first()
                .and_then(|row| row.get(0))
                .is_some_and(|first| has_media_name(Path::new(first))) =>
        {
            Some(Descriptions::failed(
                "its columns do not have the English names, such as imgName, so its details are not used",
            ))
        }
        _ => None,
    }
}

/// All but the [`marks`].
fn details(path: &Path, header: &[String], rows: &[StringRecord]) -> Descriptions {
    let column = |name: &str| -> Vec<&str> {
        let at = header.iter().position(|one| one == name);
        rows.iter()
            .map(|row| at.and_then(|at| row.get(at)).unwrap_or_default().trim())
            .collect()
    };
    let [names, favorite, hidden, deleted, created] = [
        "imgname",
        "favorite",
        "hidden",
        "deleted",
        "originalcreationdate",
    ]
    .map(column);
    let dates = dates(&created);
    let entry = |at: usize| LibraryEntry {
        favorite: YES.contains(&&*favorite[at].to_lowercase()),
        // It lacks the seconds, so the camera's own time is better.
        dated_ms: dates.as_ref().ok().and_then(|dates| dates[at]),
        ..LibraryEntry::default()
    };
    let entries = names.iter().enumerate();
    let mut found =
        Descriptions::of(entries.map(|(at, name)| (beside(path, &folded(name)), entry(at))));
    let unknown = favorite
        .iter()
        .chain(&hidden)
        .chain(&deleted)
        .map(|word| word.to_lowercase())
        .find(|word| !YES.contains(&&**word) && !NO.contains(&&**word));
    let fault = unknown.map(|word| {
        format!("{word:.40} is neither yes nor no; in the column about hiding it counts as yes")
    });
    found.fault = fault.or(dates.clone().err());
    found
}

/// The times in Unix milliseconds, in the format that fits the most of them.
fn dates(texts: &[&str]) -> Result<Vec<Option<i64>>, String> {
    let parse = |format: &str, text: &str| {
        let text = text.replace(['\u{a0}', '\u{202f}'], " ");
        let time = DateTime::strptime(format, &text)
            .ok()
            .filter(|time| time.year() > 999)
            .or_else(|| {
                DateTime::strptime(format.replace("%Y ", "%y "), &text)
                    .ok()
                    .filter(|time| time.year() > 999)
            })?;
        Some(
            jiff::tz::Offset::UTC
                .to_timestamp(time)
                .ok()?
                .as_millisecond(),
        )
    };
    let readings = DATES.map(|format| Vec::from_iter(texts.iter().map(|text| parse(format, text))));
    let count = |reading: &Vec<Option<i64>>| reading.iter().flatten().count();
    let most = readings.iter().map(count).max().unwrap_or(0);
    let mut best = readings
        .into_iter()
        .filter(|reading| count(reading) == most);
    let first = best.next().unwrap_or_default();
    match texts.iter().find(|text| !text.is_empty()) {
        Some(text) if most == 0 || best.any(|other| other != first) => {
            Err(format!("dates such as {text:.40} are not clear"))
        }
        _ => Ok(first),
    }
}

#[cfg(test)]
mod tests {
    use super::dates;

    #[test]
    fn dates_are_read_in_the_format_of_their_list() {
        let morning = Some(1_552_122_000_000);
        for texts in [
            ["Saturday March 9,2019 9:00 AM GMT", ""],
            ["09.03.2019 09:00", ""],
            ["3/9/19 9:00 AM", ""],
            ["3/9/2019 9:00", "3/13/2019 9:00"],
            ["09/03/2019 09:00", "13/03/2019 09:00"],
        ] {
            assert_eq!(dates(&texts).map(|all| all[0]), Ok(morning), "{texts:?}");
        }
        for unclear in ["3/9/2019 9:00", "soon"] {
            assert_eq!(
                dates(&[unclear]),
                Err(format!("dates such as {unclear} are not clear"))
            );
        }
    }
}
