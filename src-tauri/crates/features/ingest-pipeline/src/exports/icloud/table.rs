//! One of iCloud's CSV files. A spreadsheet program may have changed its delimiter, the order of its columns and its
//! words for yes and no, and have put a title above it.

use csv::{Reader, ReaderBuilder, StringRecord};
use kinfolio_common::budget::{Budget, Excess};
use kinfolio_common::limits::EXPORT_PARSING_BYTES_MAX;
use kinfolio_formats::takeout::names::folded;

use super::names::Names;

/// The header is among this many lines.
const HEAD_LINES: usize = 20;
/// A longer line is no header.
const HEAD_LINE_BYTES: usize = 4096;
/// The memory that a field of the current row takes.
const FIELD_BYTES: u64 = 16;

/// A list with one column does not show its delimiter, and no name has a slash.
const DELIMITERS: [u8; 4] = *b"/,;\t";

/// Apple writes the first. The others are for a list that was translated, or saved again.
const YES: [&str; 10] = [
    "yes", "true", "1", "ja", "wahr", "oui", "sí", "sì", "sim", "tak",
];
const NO: [&str; 11] = [
    "no", "false", "0", "nein", "falsch", "non", "não", "nie", "nee", "nej", "",
];

/// What a column has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Name,
    Favorite,
    Hidden,
    Deleted,
    Created,
    /// One of Apple's that is not read.
    Unused,
    Nameless,
    Unknown,
}

impl Column {
    fn named(header: &str) -> Self {
        let letters = header.chars().filter(|letter| letter.is_alphanumeric());
        match &*letters.collect::<String>().to_lowercase() {
            "imgname" | "imagename" | "images" => Self::Name,
            "favorite" | "favourite" => Self::Favorite,
            "hidden" => Self::Hidden,
            "deleted" => Self::Deleted,
            "originalcreationdate" => Self::Created,
            "filechecksum" | "viewcount" | "importdate" => Self::Unused,
            "" => Self::Nameless,
            _ => Self::Unknown,
        }
    }
}

/// The answer in a cell. `None` for an unknown word.
pub(super) fn answer(cell: &str) -> Option<bool> {
    let word = cell.trim().to_lowercase();
    if YES.contains(&&*word) {
        return Some(true);
    }
    NO.contains(&&*word).then_some(false)
}

pub(super) struct Table<'a> {
    /// Empty if no header was found.
    columns: Vec<Column>,
    delimiter: u8,
    /// The text below the header, or else all of it.
    body: &'a str,
}

impl<'a> Table<'a> {
    /// Takes the line with the most known columns for the header, if one of them has the names.
    pub(super) fn of(text: &'a str) -> Self {
        let mut best = Self {
            columns: Vec::new(),
            delimiter: DELIMITERS[0],
            body: text,
        };
        for (line, body) in head(text) {
            for delimiter in DELIMITERS {
                let columns = Vec::from_iter(cells(line, delimiter).iter().map(Column::named));
                if columns.contains(&Column::Name) && known(&columns) > known(&best.columns) {
                    best = Self {
                        columns,
                        delimiter,
                        body,
                    };
                }
            }
        }
        best
    }

    pub(super) fn position(&self, column: Column) -> Option<usize> {
        self.columns.iter().position(|one| *one == column)
    }

    pub(super) fn width(&self) -> usize {
        self.columns.len()
    }

    /// Whether it has a column of names.
    pub(super) fn has_names(&self) -> bool {
        !self.columns.is_empty()
    }

    /// Whether it says more about the photos than their names.
    pub(super) fn has_details(&self) -> bool {
        [
            Column::Favorite,
            Column::Hidden,
            Column::Deleted,
            Column::Created,
        ]
        .iter()
        .any(|column| self.columns.contains(column))
    }

    /// Whether one column says what is hidden, or none can. An unknown one may be that in another language.
    pub(super) fn has_clear_columns(&self) -> bool {
        let count = |column| self.columns.iter().filter(|one| **one == column).count();
        let others = count(Column::Unknown) + count(Column::Nameless);
        match count(Column::Hidden) {
            0 => self.has_details() && others == 0,
            hidden => hidden == 1,
        }
    }

    /// If a row is a header too: whether it has the same columns.
    pub(super) fn compare_header(&self, row: &StringRecord) -> Option<bool> {
        // Nearly all rows have a name with an ending.
        let name = row.get(self.position(Column::Name)?).unwrap_or_default();
        let columns = || row.iter().map(Column::named);
        let is_header = !name.contains('.') && columns().any(|one| one == Column::Name);
        is_header.then(|| columns().eq(self.columns.iter().copied()))
    }

    pub(super) fn has_open_quote(&self) -> bool {
        self.body.matches('"').count() % 2 == 1
    }

    /// Whether a line at its top has the name of one of the files, and a yes or no.
    pub(super) fn has_marks_of(&self, names: &Names<'_>) -> bool {
        let is_mark = |cell: &str| cell.chars().any(char::is_alphabetic) && answer(cell).is_some();
        head(self.body).any(|(line, _)| {
            DELIMITERS.into_iter().any(|delimiter| {
                let cells = cells(line, delimiter);
                cells.iter().any(is_mark) && cells.iter().any(|cell| names.may_mean(&folded(cell)))
            })
        })
    }

    /// Visits each row that is not empty, until `visit` finds an excess.
    pub(super) fn for_each_row(
        &self,
        mut visit: impl FnMut(&StringRecord) -> Result<(), Excess>,
    ) -> Result<(), Excess> {
        // Quotes can make the whole text one row.
        let fields = self.body.matches(char::from(self.delimiter)).count() as u64;
        Budget::of_bytes(EXPORT_PARSING_BYTES_MAX).take_bytes(fields * FIELD_BYTES)?;
        let mut rows = reader(self.body, self.delimiter);
        let mut row = StringRecord::new();
        // A text in memory has no errors of reading or encoding, and rows may have any length.
        while rows.read_record(&mut row).unwrap_or(false) {
            if row.iter().any(|cell| !cell.trim().is_empty()) {
                visit(&row)?;
            }
        }
        Ok(())
    }
}

fn known(columns: &[Column]) -> usize {
    columns
        .iter()
        .filter(|one| **one != Column::Unknown)
        .count()
}

/// The first lines that are not empty, each with the text behind it.
fn head(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = text;
    let next = move || {
        let text = Some(rest.trim_start_matches(['\r', '\n'])).filter(|text| !text.is_empty())?;
        let (line, behind) = text.split_once(['\r', '\n']).unwrap_or((text, ""));
        rest = behind;
        Some((line, behind))
    };
    let lines = std::iter::from_fn(next).take(HEAD_LINES);
    lines.filter(|(line, _)| line.len() <= HEAD_LINE_BYTES)
}

fn cells(line: &str, delimiter: u8) -> StringRecord {
    let first = reader(line, delimiter).into_records().next();
    first.and_then(Result::ok).unwrap_or_default()
}

fn reader(text: &str, delimiter: u8) -> Reader<&[u8]> {
    ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes())
}
