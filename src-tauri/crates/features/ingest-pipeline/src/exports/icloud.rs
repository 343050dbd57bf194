//! Reads the export of iCloud Photos that Apple offers as a download.
//!
//! The download comes in several export parts. Each has a `Photos/Photo Details.csv` with one row for each photo in
//! that folder, and this *details list* may continue in `Photo Details-1.csv`. One export part also has a list of file
//! names for each album. A spreadsheet program may have saved any list again in another format.
//!
//! Only a details list says that a photo is hidden, and nothing in the photo's file does. So a photo is also hidden
//! whenever the lists leave that open, for example because a list is cut off. Otherwise a damaged list would show the
//! family's hidden photos to everybody. The receipt names such photos, and a person decides.
//!
//! `table` parses a CSV file, `details` reads its rows, `matching` assigns the rows to files, and `albums` adds the
//! albums.

mod albums;
mod dates;
mod details;
mod matching;
mod names;
mod table;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_common::budget::Budget;
use kinfolio_formats::text;
use kinfolio_messages::Message;

use super::{ExportInfo, Files, folded_name, has_extension, unreadable};
use crate::messages;
use details::Details;
use names::Names;
use table::Table;

/// The names of the folder with the albums, in lower case.
const ALBUMS: [&str; 6] = ["albums", "alben", "álbumes", "álbuns", "album", "albumy"];

/// The names of the folder with the photos, in lower case.
const PHOTOS: [&str; 3] = ["photos", "fotos", "foto"];

/// The results so far, for the photos and for the lists themselves.
type ByPath = HashMap<PathBuf, ExportInfo>;

/// Whether a file may be in a part of an iCloud export. That is so if its folder has a details list, if the folder
/// above has "icloud" in its name, or if it is in `Albums` or `Memories` beside a `Photos` with a details list.
pub(super) fn is_in_export_part(files: &dyn Files, path: &Path) -> bool {
    let Some(folder) = path.parent() else {
        return false;
    };
    let is_beside_photos = |export_part: &Path| {
        matches!(&*folded_name(folder), "albums" | "memories")
            && files.has_details_list(&export_part.join("Photos"))
    };
    files.has_details_list(folder)
        || folder.parent().is_some_and(|export_part| {
            folded_name(export_part).contains("icloud") || is_beside_photos(export_part)
        })
}

/// Whether a file may be one of the export's lists.
pub(super) fn may_describe(files: &dyn Files, path: &Path) -> bool {
    has_extension(path, "csv") && is_in_export_part(files, path)
}

/// Whether a file is named like iCloud's details list: `Photo Details.csv`, `Photo Details-1.csv` and so on.
pub(crate) fn has_details_list_name(path: &Path) -> bool {
    has_extension(path, "csv") && folded_name(path).starts_with("photo details")
}

/// Reads the CSV files among `paths`. Returns the details of the photos, and the receipt's notes about the lists.
pub(super) fn read(files: &dyn Files, paths: &BTreeSet<PathBuf>, budget: &Budget) -> ByPath {
    let paths = paths.iter().map(PathBuf::as_path);
    let (mut lists, photos): (Vec<_>, Vec<_>) = paths.partition(|path| has_extension(path, "csv"));
    if lists.is_empty() {
        return ByPath::new();
    }
    lists.sort_by_cached_key(|path| names::sort_key(path));
    let (album_lists, other_lists): (Vec<_>, Vec<_>) = lists
        .into_iter()
        .partition(|list| ALBUMS.contains(&&*folded_name(folder(list))));
    let names = Names::of(photos.iter().copied());
    let mut infos = ByPath::new();

    let mut by_folder = BTreeMap::<&Path, Details<'_>>::new();
    let number_of = |list: &&Path| has_details_list_name(list).then(|| names::sort_key(list).1);
    let numbers = BTreeSet::from_iter(other_lists.iter().filter_map(number_of));
    for list in other_lists {
        // The lists are numbered from 0, and the numbers may continue in the next export part. If the previous number
        // is missing, so are its rows.
        let previous = number_of(&list).and_then(|number| number.checked_sub(1));
        if previous.is_some_and(|previous| !numbers.contains(&previous)) {
            by_folder.entry(folder(list)).or_default().is_incomplete = true;
        }
        match read_details(files, list, &names, budget) {
            ListKind::Details(details, advice) => {
                let mut notes = ExportInfo::of_notes(advice);
                // The list is stored as a file, and would reveal the names of its hidden photos.
                notes.entry.hidden = details.has_hidden();
                infos.insert(list.to_owned(), notes);
                by_folder.entry(folder(list)).or_default().extend(details);
            }
            ListKind::NotUnderstood(why) => {
                let mut notes = ExportInfo::of_notes(Some(why));
                notes.entry.doubt();
                infos.insert(list.to_owned(), notes);
                by_folder.entry(folder(list)).or_default().is_in_doubt = true;
            }
            ListKind::Notes(advice) => {
                infos.insert(list.to_owned(), ExportInfo::of_notes(advice));
            }
            ListKind::Other => {}
        }
    }
    let repeated = matching::match_all(by_folder, &photos, &mut infos);
    // Albums come last, because they need to know which names repeat and which photos are hidden.
    for list in album_lists {
        albums::read(files, list, &names, &repeated, budget, &mut infos);
    }
    infos
}

/// What a CSV file outside the folder of albums has turned out to be.
enum ListKind<'a> {
    /// A details list, with the receipt's note about it.
    Details(Details<'a>, Option<Message>),
    /// A file that may be a details list, but cannot be read or understood. The photos in its folder are hidden.
    NotUnderstood(Message),
    /// Another list of the export, such as that of a memory which Photos has made. It is only stored.
    Notes(Option<Message>),
    /// A file that has nothing to do with the export.
    Other,
}

/// Finds out what kind of list a CSV file is, and reads its rows if it is a details list.
fn read_details<'a>(
    files: &dyn Files,
    list: &'a Path,
    names: &Names<'_>,
    budget: &Budget,
) -> ListKind<'a> {
    let is_named_as_details = has_details_list_name(list);
    let text = match files.read(list) {
        Ok(bytes) => text::decode(&bytes).into_owned(),
        // An unreadable file with this name, or in the folder of the photos, may be the list that hides some of them.
        Err(why) if is_named_as_details || PHOTOS.contains(&&*folded_name(folder(list))) => {
            return ListKind::NotUnderstood(unreadable(why));
        }
        Err(why) => return ListKind::Notes(Some(unreadable(why))),
    };
    let table = Table::of(&text);
    if !is_named_as_details && !table.has_detail_columns() {
        // The header is unknown, but rows such as `a.jpg;ja` look like a translated details list.
        if table.has_yes_or_no_about(names) {
            return ListKind::NotUnderstood(messages::LIST_COLUMNS.into());
        }
        return if table.has_name_column() {
            ListKind::Notes(None)
        } else {
            ListKind::Other
        };
    }
    match Details::read(list, &table, names, budget) {
        Ok((details, advice)) => ListKind::Details(details, advice),
        Err(why) => ListKind::NotUnderstood(why),
    }
}

fn folder(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}

/// Collects the names in a list that match no file, or several files, for a note in the receipt.
#[derive(Default)]
struct Unmatched {
    count: usize,
    /// The first distinct names, shortened.
    examples: Vec<String>,
}

impl Unmatched {
    /// The receipt shows at most this many names.
    const EXAMPLES_MAX: usize = 10;

    fn add(&mut self, name: &str) {
        self.count += 1;
        if self.examples.len() < Self::EXAMPLES_MAX
            && !self.examples.iter().any(|known| known == name)
        {
            self.examples.push(name.chars().take(100).collect());
        }
    }

    /// Fills `text` with the count and the names. Returns `None` if there are no names.
    fn message(&self, text: kinfolio_messages::MessageText) -> Option<Message> {
        let names = self.examples.join(", ");
        (self.count > 0).then(|| text.with("count", self.count).with("names", names))
    }
}

#[cfg(test)]
mod tests;
