//! Parses one of iCloud's CSV files into columns and rows.
//!
//! People open these files in a spreadsheet program and save them again. That can change the delimiter, the order of
//! the columns and the words for yes and no, and can put a title above the header. So [`Table::of`] searches for the
//! header and the delimiter, and columns are found by their names.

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

/// The delimiters that are tried. The slash is for lists with a single column: no file name contains one, so a name
/// such as `b, c.jpg` stays in one cell. It comes first, so that it wins a tie.
const DELIMITERS: [u8; 4] = *b"/,;\t";

/// The words for yes and no. Apple writes the first. The others are for a list that was translated or saved again.
const YES: [&str; 10] = [
    "yes", "true", "1", "ja", "wahr", "oui", "sí", "sì", "sim", "tak",
];
const NO: [&str; 11] = [
    "no", "false", "0", "nein", "falsch", "non", "não", "nie", "nee", "nej", "",
];

/// The meaning of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Name,
    Favorite,
    Hidden,
    Deleted,
    Created,
    /// A column that Apple writes and Kinfolio does not read.
    Unused,
    /// A column with an empty header.
    Nameless,
    /// A column with any other header.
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

/// Reads a cell as yes or no. An empty cell is no, and an unknown word gives `None`.
pub(super) fn answer(cell: &str) -> Option<bool> {
    let word = cell.trim().to_lowercase();
    if YES.contains(&&*word) {
        return Some(true);
    }
    NO.contains(&&*word).then_some(false)
}

/// A CSV file whose header and delimiter have been detected.
pub(super) struct Table<'a> {
    /// Empty if no header was found.
    columns: Vec<Column>,
    delimiter: u8,
    /// The text below the header, or else all of it.
    body: &'a str,
}

impl<'a> Table<'a> {
    /// Detects the header and the delimiter. The header is the line with the most known columns, among the first
    /// [`HEAD_LINES`] lines that have a column of file names.
    pub(super) fn of(text: &'a str) -> Self {
        let mut best = Self {
            columns: Vec::new(),
            delimiter: DELIMITERS[0],
            body: text,
        };
        for (line, body) in head(text) {
            for delimiter in DELIMITERS {
                let columns = Vec::from_iter(cells(line, delimiter).iter().map(Column::named));
                if columns.contains(&Column::Name)
                    && count_known(&columns) > count_known(&best.columns)
                {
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

    /// The index of a column, if the table has it.
    pub(super) fn position(&self, column: Column) -> Option<usize> {
        self.columns
            .iter()
            .position(|candidate| *candidate == column)
    }

    pub(super) fn width(&self) -> usize {
        self.columns.len()
    }

    /// Whether a header was found. Every header has a column of file names.
    pub(super) fn has_name_column(&self) -> bool {
        !self.columns.is_empty()
    }

    /// Whether the table says more about the photos than their names.
    pub(super) fn has_detail_columns(&self) -> bool {
        [
            Column::Favorite,
            Column::Hidden,
            Column::Deleted,
            Column::Created,
        ]
        .iter()
        .any(|column| self.columns.contains(column))
    }

    /// Whether the header shows reliably which photos are hidden. That needs exactly one column "hidden", or else only
    /// known columns: an unknown column may be "hidden" in another language.
    pub(super) fn has_clear_columns(&self) -> bool {
        let count = |column| {
            self.columns
                .iter()
                .filter(|candidate| **candidate == column)
                .count()
        };
        let unclear_columns = count(Column::Unknown) + count(Column::Nameless);
        match count(Column::Hidden) {
            0 => self.has_detail_columns() && unclear_columns == 0,
            hidden => hidden == 1,
        }
    }

    /// Returns `None` for an ordinary row. For a row that is another header, returns whether it has the same columns.
    pub(super) fn compare_header(&self, row: &StringRecord) -> Option<bool> {
        // A name with a dot is a file name. That rules out nearly all rows without parsing their cells as headers.
        let name = row.get(self.position(Column::Name)?).unwrap_or_default();
        let columns = || row.iter().map(Column::named);
        let is_header = !name.contains('.') && columns().any(|candidate| candidate == Column::Name);
        is_header.then(|| columns().eq(self.columns.iter().copied()))
    }

    /// Whether a quote is never closed. The rows after it then disappear into one cell.
    pub(super) fn has_open_quote(&self) -> bool {
        self.body.matches('"').count() % 2 == 1
    }

    /// Whether one of the first lines has both the name of one of these files and a word for yes or no. That reveals a
    /// details list with an unknown header. The digits 0 and 1 do not count as such words.
    pub(super) fn has_yes_or_no_about(&self, names: &Names<'_>) -> bool {
        let is_yes_or_no =
            |cell: &str| cell.chars().any(char::is_alphabetic) && answer(cell).is_some();
        head(self.body).any(|(line, _)| {
            DELIMITERS.into_iter().any(|delimiter| {
                let cells = cells(line, delimiter);
                cells.iter().any(is_yes_or_no)
                    && cells.iter().any(|cell| names.may_mean(&folded(cell)))
            })
        })
    }

    /// Calls `visit` for each row that is not empty. Stops with an error if `visit` or the parser exceeds a memory
    /// limit.
    pub(super) fn for_each_row(
        &self,
        mut visit: impl FnMut(&StringRecord) -> Result<(), Excess>,
    ) -> Result<(), Excess> {
        // Quotes can make the whole text one row, so the limit has to cover all fields at once.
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

/// The number of columns that are not [`Column::Unknown`].
fn count_known(columns: &[Column]) -> usize {
    columns
        .iter()
        .filter(|candidate| **candidate != Column::Unknown)
        .count()
}

/// The lines that can be the header, each with the text that follows it.
fn head(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = text;
    let next = move || {
        let text = Some(rest.trim_start_matches(['\r', '\n'])).filter(|text| !text.is_empty())?;
        let (line, following) = text.split_once(['\r', '\n']).unwrap_or((text, ""));
        rest = following;
        Some((line, following))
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
