//! The rows of `Photo Details.csv`. Only those that may be about a file of the import are kept.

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
    pub(super) list: &'a Path,
    /// As the list writes it.
    pub(super) name: String,
    pub(super) is_favorite: bool,
    /// `None` if the row does not say so clearly.
    pub(super) is_hidden: Option<bool>,
    pub(super) is_deleted: bool,
    /// It lacks the seconds, so the camera's own time is better.
    pub(super) dated_ms: Option<i64>,
}

impl Row<'_> {
    pub(super) fn may_be_hidden(&self) -> bool {
        self.is_hidden != Some(false)
    }
}

/// Rows by their names in lower case, in the order of their lists.
pub(super) type Rows<'a> = BTreeMap<String, Vec<Row<'a>>>;

/// One list, or all lists of a folder.
#[derive(Default)]
pub(super) struct Details<'a> {
    pub(super) rows: Rows<'a>,
    /// For each list, the names that no file of the import has.
    pub(super) absent: BTreeMap<&'a Path, Unmatched>,
    /// Whether one of those may be hidden.
    pub(super) has_absent_hidden: bool,
    /// Whether rows may be missing, as in a list that is cut off.
    pub(super) is_incomplete: bool,
    /// Whether a list was not understood.
    pub(super) is_in_doubt: bool,
}

impl<'a> Details<'a> {
    /// Also returns what the receipt says about values that are not clear.
    ///
    /// # Errors
    /// Why the list cannot tell which photos are hidden.
    pub(super) fn read(
        list: &'a Path,
        table: &Table<'_>,
        names: &Names<'_>,
        of_import: &Budget,
    ) -> Result<(Self, Option<Message>), Message> {
        if !table.has_clear_columns() {
            return Err(messages::LIST_COLUMNS.into());
        }
        let mut reader = RowReader::new(list, table)?;
        let of_list = Budget::of_bytes(EXPORT_FILE_DETAILS_BYTES_MAX);
        let mut details = Self::default();
        let mut kept = Vec::new();
        let read = table.for_each_row(|record| {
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
            of_list.take_entry(bytes)?;
            of_import.take_entry(bytes)?;
            kept.push((key, row, created.to_owned()));
            Ok(())
        });
        read.map_err(|_| Message::from(messages::EXPORT_TOO_LARGE))?;
        if reader.has_other_header {
            return Err(messages::LIST_COLUMNS.into());
        }
        let is_empty = kept.is_empty() && details.absent.is_empty();
        details.is_incomplete = is_empty || reader.has_odd_row || table.has_open_quote();

        let dates = dates(&Vec::from_iter(kept.iter().map(|(.., text)| text.as_str())));
        for (at, (key, mut row, _)) in kept.into_iter().enumerate() {
            row.dated_ms = dates.as_ref().ok().and_then(|dates| dates[at]);
            details.rows.entry(key).or_default().push(row);
        }
        let unknown_word = reader
            .unknown_word
            .map(|word| format!("{word} is neither yes nor no"));
        Ok((details, unknown_word.or(dates.err()).map(unreadable)))
    }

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
    /// Whether the list has a word for no. Otherwise an empty cell means that.
    writes_no: bool,
    unknown_word: Option<String>,
    has_odd_row: bool,
    has_other_header: bool,
}

impl<'a, 't> RowReader<'a, 't> {
    fn new(list: &'a Path, table: &'t Table<'t>) -> Result<Self, Message> {
        let mut reader = Self {
            list,
            table,
            writes_no: false,
            unknown_word: None,
            has_odd_row: false,
            has_other_header: false,
        };
        let read = table.for_each_row(|record| {
            let is_no = |column| {
                let word = reader.cell(record, column).filter(|word| !word.is_empty());
                word.and_then(answer) == Some(false)
            };
            reader.writes_no = reader.writes_no
                || [Column::Favorite, Column::Hidden, Column::Deleted]
                    .into_iter()
                    .any(is_no);
            Ok(())
        });
        read.map_err(|_| Message::from(messages::EXPORT_TOO_LARGE))?;
        Ok(reader)
    }

    fn cell<'r>(&self, record: &'r StringRecord, column: Column) -> Option<&'r str> {
        record.get(self.table.position(column)?).map(str::trim)
    }

    fn answer(&mut self, record: &StringRecord, column: Column) -> Option<bool> {
        let word = self
            .cell(record, column)
            .filter(|word| !word.is_empty() || !self.writes_no)?;
        let answer = answer(word);
        if answer.is_none() {
            self.unknown_word
                .get_or_insert_with(|| word.chars().take(40).collect());
        }
        answer
    }

    /// `None` for a further header, as in lists that were joined.
    fn row(&mut self, record: &StringRecord) -> Option<Row<'a>> {
        if let Some(is_same) = self.table.compare_header(record) {
            self.has_other_header |= !is_same;
            return None;
        }
        // A quote that is not closed swallows the rows behind it.
        let has_lines = record.iter().any(|cell| cell.contains(['\r', '\n']));
        self.has_odd_row |= has_lines || record.len() != self.table.width();
        let name = self.cell(record, Column::Name).unwrap_or_default();
        // A comma in a name without quotes moves the other cells to the right.
        let has_media = |cell: &&str| has_media_name(Path::new(cell.trim()));
        let is_shifted = record.len() > self.table.width()
            && (!has_media(&name) || record.iter().filter(has_media).count() > 1);
        let is_hidden = match self.table.position(Column::Hidden) {
            Some(_) if is_shifted => None,
            Some(_) => self.answer(record, Column::Hidden),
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
