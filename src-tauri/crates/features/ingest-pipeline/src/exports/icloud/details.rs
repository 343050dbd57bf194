//! Reads the rows of iCloud's `Photo Details.csv`: the name of each photo, its date, and whether it is a favourite,
//! hidden or deleted. `matching.rs` then assigns the rows to files.
//!
//! The reader also records every sign that rows are damaged or missing, because a lost row may be the one that hides a
//! photo. To save memory, it keeps only the rows whose name may match a file of the import.

use std::collections::BTreeMap;
use std::path::Path;

use csv::StringRecord;
use kinfolio_common::budget::Budget;
use kinfolio_common::limits::EXPORT_FILE_DETAILS_BYTES_MAX;
use kinfolio_formats::takeout::names::folded;
use kinfolio_messages::Message;

use super::Unmatched;
use super::dates::dates;
use super::names::Names;
use super::table::{Column, Table, answer};
use crate::exports::unreadable;
use crate::messages;
use kinfolio_formats::endings::has_media_name;

/// The memory that a row takes beside its texts, while it is read and matched.
const ROW_BYTES: usize = 256;

/// One photo in a list.
#[derive(Clone, Debug)]
pub(super) struct Row<'a> {
    /// The list that has this row.
    pub(super) list: &'a Path,
    /// The photo's file name, as the list spells it.
    pub(super) name: String,
    pub(super) is_favorite: bool,
    /// `None` if the row does not say so clearly.
    pub(super) is_hidden: Option<bool>,
    pub(super) is_deleted: bool,
    /// The capture time in Unix milliseconds. It lacks the seconds, so it counts only if the file has no time.
    pub(super) dated_ms: Option<i64>,
}

impl Row<'_> {
    /// Whether the row calls the photo hidden, or leaves that open.
    pub(super) fn may_be_hidden(&self) -> bool {
        self.is_hidden != Some(false)
    }
}

/// Rows by their names in lower case, in the order of their lists.
pub(super) type Rows<'a> = BTreeMap<String, Vec<Row<'a>>>;

/// The content of one details list, or of all details lists in a folder.
#[derive(Default)]
pub(super) struct Details<'a> {
    pub(super) rows: Rows<'a>,
    /// For each list, the names that no file of the import has.
    pub(super) absent: BTreeMap<&'a Path, Unmatched>,
    /// Whether a row in `absent` may be about a hidden photo.
    pub(super) has_absent_hidden: bool,
    /// Whether rows may be missing, as in a list that is cut off.
    pub(super) is_incomplete: bool,
    /// Whether a list was not understood.
    pub(super) is_in_doubt: bool,
}

impl<'a> Details<'a> {
    /// Reads the rows of `table`, which is the content of `list`. Also returns the receipt's note about unclear values.
    ///
    /// # Errors
    /// Why the list cannot tell which photos are hidden.
    pub(super) fn read(
        list: &'a Path,
        table: &Table<'_>,
        names: &Names<'_>,
        import_budget: &Budget,
    ) -> Result<(Self, Option<Message>), Message> {
        if !table.has_clear_columns() {
            return Err(messages::LIST_COLUMNS.into());
        }
        let mut reader = RowReader::new(list, table)?;
        let list_budget = Budget::of_bytes(EXPORT_FILE_DETAILS_BYTES_MAX);
        let mut details = Self::default();
        let mut relevant_rows = Vec::new();
        let within_limits = table.for_each_row(|record| {
            let Some(row) = reader.row(record) else {
                return Ok(());
            };
            let key = folded(&row.name);
            if !names.may_mean(&key) {
                details.absent.entry(list).or_default().add(&row.name);
                details.has_absent_hidden |= row.may_be_hidden();
                return Ok(());
            }
            let created = reader.cell(record, Column::Created).unwrap_or_default();
            let bytes = (ROW_BYTES + 2 * key.len() + created.len()) as u64;
            list_budget.take_entry(bytes)?;
            import_budget.take_entry(bytes)?;
            relevant_rows.push((key, row, created.to_owned()));
            Ok(())
        });
        within_limits.map_err(|_| Message::from(messages::EXPORT_TOO_LARGE))?;
        if reader.has_other_header {
            return Err(messages::LIST_COLUMNS.into());
        }
        let is_empty = relevant_rows.is_empty() && details.absent.is_empty();
        details.is_incomplete = is_empty || reader.has_malformed_row || table.has_open_quote();

        // The dates are parsed together, because only the whole list shows their format.
        let dates = dates(&Vec::from_iter(
            relevant_rows.iter().map(|(.., text)| text.as_str()),
        ));
        for (index, (key, mut row, _)) in relevant_rows.into_iter().enumerate() {
            row.dated_ms = dates.as_ref().ok().and_then(|dates| dates[index]);
            details.rows.entry(key).or_default().push(row);
        }
        let unknown_word = reader
            .unknown_word
            .map(|word| format!("{word} is neither yes nor no"));
        Ok((details, unknown_word.or(dates.err()).map(unreadable)))
    }

    /// Whether any row may be about a hidden photo.
    pub(super) fn has_hidden(&self) -> bool {
        self.has_absent_hidden || self.rows.values().flatten().any(Row::may_be_hidden)
    }

    /// Appends the next list of the same folder.
    pub(super) fn extend(&mut self, next: Self) {
        for (name, rows) in next.rows {
            self.rows.entry(name).or_default().extend(rows);
        }
        self.absent.extend(next.absent);
        self.has_absent_hidden |= next.has_absent_hidden;
        self.is_incomplete |= next.is_incomplete;
    }
}

/// Reads the rows of one list, and notes what is odd about them.
struct RowReader<'a, 't> {
    list: &'a Path,
    table: &'t Table<'t>,
    /// Whether the list spells out "no" anywhere. If it does, an empty cell is unclear. Otherwise an empty cell means
    /// no.
    spells_out_no: bool,
    /// The first cell that is neither yes nor no.
    unknown_word: Option<String>,
    /// Whether a row has a line break or the wrong number of cells, so that other rows may be lost.
    has_malformed_row: bool,
    /// Whether a second header with different columns was found. The rows below it would be read wrongly.
    has_other_header: bool,
}

impl<'a, 't> RowReader<'a, 't> {
    /// Scans all rows once, to find out whether the list spells out "no".
    fn new(list: &'a Path, table: &'t Table<'t>) -> Result<Self, Message> {
        let mut reader = Self {
            list,
            table,
            spells_out_no: false,
            unknown_word: None,
            has_malformed_row: false,
            has_other_header: false,
        };
        let within_limits = table.for_each_row(|record| {
            let is_no = |column| {
                let word = reader.cell(record, column).filter(|word| !word.is_empty());
                word.and_then(answer) == Some(false)
            };
            reader.spells_out_no = reader.spells_out_no
                || [Column::Favorite, Column::Hidden, Column::Deleted]
                    .into_iter()
                    .any(is_no);
            Ok(())
        });
        within_limits.map_err(|_| Message::from(messages::EXPORT_TOO_LARGE))?;
        Ok(reader)
    }

    fn cell<'r>(&self, record: &'r StringRecord, column: Column) -> Option<&'r str> {
        record.get(self.table.position(column)?).map(str::trim)
    }

    /// The yes or no in a cell. Returns `None` if the cell is missing or unclear.
    fn answer(&mut self, record: &StringRecord, column: Column) -> Option<bool> {
        let word = self
            .cell(record, column)
            .filter(|word| !word.is_empty() || !self.spells_out_no)?;
        let answer = answer(word);
        if answer.is_none() {
            self.unknown_word
                .get_or_insert_with(|| word.chars().take(40).collect());
        }
        answer
    }

    /// Reads one row. Returns `None` for a repeated header, as in lists that were joined.
    fn row(&mut self, record: &StringRecord) -> Option<Row<'a>> {
        if let Some(is_same) = self.table.compare_header(record) {
            self.has_other_header |= !is_same;
            return None;
        }
        // A quote that is not closed swallows the rows behind it.
        let has_line_break = record.iter().any(|cell| cell.contains(['\r', '\n']));
        self.has_malformed_row |= has_line_break || record.len() != self.table.width();
        let name = self.cell(record, Column::Name).unwrap_or_default();
        // A comma in a name without quotes moves the other cells to the right.
        let has_media = |cell: &&str| has_media_name(Path::new(cell.trim()));
        let is_shifted = record.len() > self.table.width()
            && (!has_media(&name) || record.iter().filter(has_media).count() > 1);
        let is_hidden = match self.table.position(Column::Hidden) {
            Some(_) if is_shifted => None,
            Some(_) => self.answer(record, Column::Hidden),
            // Without this column the list hides nothing. `Table::has_clear_columns` has checked that no unknown column
            // can take its place.
            None => Some(false),
        };
        Some(Row {
            list: self.list,
            name: name.to_owned(),
            is_favorite: !is_shifted && self.answer(record, Column::Favorite) == Some(true),
            is_hidden,
            is_deleted: !is_shifted && self.answer(record, Column::Deleted) == Some(true),
            dated_ms: None,
        })
    }
}
