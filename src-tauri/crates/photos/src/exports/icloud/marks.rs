//! Which photos iCloud's lists call hidden or deleted. No limit may show such a photo, so this is read apart from all
//! other details: row by row, and only the names with a mark are kept. Where even that is too much, all files beside
//! the list count as hidden.

use std::collections::{HashMap, HashSet};
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::{
    EXPORT_FILE_DETAILS_BYTES_MAX, EXPORT_PARSING_BYTES_MAX, SIDECAR_BYTES_MAX,
};

use super::{NO, YES, has_name_of_details, may_describe, table};
use crate::described::sidecar_finder::{folded, read_bounded};
use crate::exports::{decoded, name};

/// The memory that a name takes beside its letters.
const NAME_BYTES: usize = 128;
/// The same for a field of the row that is being read.
const FIELD_BYTES: usize = 16;
/// The name of the first column is within this many bytes, in any encoding.
const HEAD_BYTES: u64 = 64;

/// The columns that Apple writes, in lower case.
const COLUMNS: [&str; 8] = [
    "imgname",
    "filechecksum",
    "favorite",
    "hidden",
    "deleted",
    "originalcreationdate",
    "viewcount",
    "importdate",
];

/// What all lists of an import say.
#[derive(Default)]
pub(in crate::exports) struct Marks {
    /// A list counts only for the files beside it.
    by_folder: HashMap<PathBuf, HashMap<String, Rows>>,
    /// The folders with a list that could not be read.
    in_doubt: HashSet<PathBuf>,
    /// The lists that have the names of hidden photos.
    hidden_lists: HashSet<PathBuf>,
}

/// What the lists say about one file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::exports) enum Mark {
    Hidden,
    Deleted,
    /// A list beside it could not be read.
    InDoubt,
}

/// How many rows have one name. Two photos can have the same name, and only one of them a mark.
#[derive(Clone, Copy, Default)]
struct Rows {
    all: usize,
    deleted: usize,
    is_any_hidden: bool,
}

struct Row {
    name: String,
    is_hidden: bool,
    is_deleted: bool,
}

impl Marks {
    /// Reads those of the files that are lists of details.
    pub(in crate::exports) fn read(files: &[PathBuf]) -> Marks {
        let mut marks = Marks::default();
        let mut lists = Vec::from_iter(files.iter().filter(|path| is_list_of_details(path)));
        let mut bytes_left = EXPORT_FILE_DETAILS_BYTES_MAX;
        lists.retain(|list| {
            let left = marks.note_names(list, bytes_left);
            match left {
                Some(left) => bytes_left = left,
                None => marks.doubt(list),
            }
            left.is_some()
        });
        // Only now are all names with a mark known, so only now can their other rows be counted.
        for list in lists {
            if marks.count_rows(list).is_none() {
                marks.doubt(list);
            }
        }
        marks
    }

    /// Notes the names that have a mark in a list. Returns the memory that is left, or `None` if it is not enough.
    fn note_names(&mut self, list: &Path, mut bytes_left: usize) -> Option<usize> {
        let mut marked = HashMap::new();
        for_each_row(list, |row| {
            if (row.is_hidden || row.is_deleted) && !marked.contains_key(&row.name) {
                bytes_left = bytes_left.checked_sub(NAME_BYTES + row.name.len())?;
                marked.insert(row.name, Rows::default());
            }
            Some(())
        })?;
        let folder = self.by_folder.entry(folder(list).to_owned());
        folder.or_default().extend(marked);
        Some(bytes_left)
    }

    fn count_rows(&mut self, list: &Path) -> Option<()> {
        let names = self.by_folder.get_mut(folder(list))?;
        let mut has_hidden = false;
        if !names.is_empty() {
            for_each_row(list, |row| {
                if let Some(rows) = names.get_mut(&row.name) {
                    rows.all += 1;
                    rows.deleted += usize::from(row.is_deleted);
                    rows.is_any_hidden |= row.is_hidden;
                    has_hidden |= row.is_hidden;
                }
                Some(())
            })?;
        }
        self.hidden_lists
            .extend(has_hidden.then(|| list.to_owned()));
        Some(())
    }

    fn doubt(&mut self, list: &Path) {
        self.in_doubt.insert(folder(list).to_owned());
    }

    /// The mark of a photo, or of a list.
    pub(in crate::exports) fn of(&self, path: &Path) -> Option<Mark> {
        if self.in_doubt.contains(folder(path)) {
            return Some(Mark::InDoubt);
        }
        if self.hidden_lists.contains(path) {
            return Some(Mark::Hidden);
        }
        let (names, name) = (self.by_folder.get(folder(path))?, name(path));
        // Files with the same name get numbers, and the list does not say which of them is the hidden one.
        if let Some((plain, number)) = without_number(&name)
            && let Some(rows) = names.get(&plain)
            && rows.is_any_hidden
            && (1..rows.all).contains(&number)
        {
            return Some(Mark::Hidden);
        }
        let rows = names.get(&name)?;
        if rows.deleted > 0 && rows.deleted == rows.all {
            return Some(Mark::Deleted);
        }
        rows.is_any_hidden.then_some(Mark::Hidden)
    }
}

fn folder(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}

/// `a.jpg` and 2 for `a-2.jpg`.
fn without_number(name: &str) -> Option<(String, usize)> {
    let (stem, extension) = name.rsplit_once('.')?;
    let (stem, number) = stem.rsplit_once('-')?;
    Some((format!("{stem}.{extension}"), number.parse().ok()?))
}

/// Decides by the name or the beginning, so that this is also known of a file that is too large to be read.
fn is_list_of_details(path: &Path) -> bool {
    let has_column = || {
        let mut head = Vec::new();
        let read = File::open(path).and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
        // In UTF-16, every other byte is zero.
        head.retain(|byte| *byte != 0);
        let head = String::from_utf8_lossy(&head).to_lowercase();
        read.is_ok() && head.contains("imgname")
    };
    may_describe(path) && path.is_file() && (has_name_of_details(path) || has_column())
}

/// `None` if the list is too large, cannot be read or understood, or if `visit` gives up.
fn for_each_row(list: &Path, mut visit: impl FnMut(Row) -> Option<()>) -> Option<()> {
    let text = decoded(&read_bounded(list, SIDECAR_BYTES_MAX as u64).ok()?);
    // Quotes can make the whole text one row.
    if text.matches([',', ';', '\t', '/']).count() > EXPORT_PARSING_BYTES_MAX / FIELD_BYTES {
        return None;
    }
    let mut table = table(&text);
    let header = table.headers().ok()?;
    let column = |name: &str| {
        let mut names = header.iter();
        names.position(|one| one.trim().eq_ignore_ascii_case(name))
    };
    let [name, hidden, deleted] = ["imgname", "hidden", "deleted"].map(column);
    // An unknown column may be the one about hiding, in another language.
    let is_known = |one: &str| COLUMNS.contains(&&*one.trim().to_lowercase());
    if name.is_none() || hidden.is_none() && !header.iter().all(is_known) {
        return None;
    }
    let mut record = csv::StringRecord::new();
    while table.read_record(&mut record).ok()? {
        let text = |at: Option<usize>| at.and_then(|at| record.get(at)).unwrap_or_default().trim();
        visit(Row {
            name: folded(text(name)),
            is_hidden: !NO.contains(&&*text(hidden).to_lowercase()),
            is_deleted: YES.contains(&&*text(deleted).to_lowercase()),
        })?;
    }
    Some(())
}
