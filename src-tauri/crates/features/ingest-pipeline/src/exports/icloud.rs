//! Apple's copy of iCloud Photos. Each part has `Photos/Photo Details.csv` about the photos beside it, which may go on
//! in `Photo Details-1.csv`, and one part has a list of names for each album. A spreadsheet program may have saved
//! these again.
//!
//! Nothing but a list says that a photo is hidden. So a photo is hidden too wherever a list leaves that open.

mod albums;
mod dates;
mod details;
mod matching;
mod names;
mod table;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_common::budget::Budget;
use kinfolio_messages::Message;

use super::{Files, Told, decoded, has_extension, name, unreadable};
use crate::messages;
use details::Details;
use names::Names;
use table::Table;

/// The names of the folder with the albums, in lower case.
const ALBUMS: [&str; 6] = ["albums", "alben", "álbumes", "álbuns", "album", "albumy"];

/// The same for the folder with the photos.
const PHOTOS: [&str; 3] = ["photos", "fotos", "foto"];

type ByPath = HashMap<PathBuf, Told>;

/// Whether a file is in a folder of one of the export's parts.
pub(super) fn is_in_part(files: &dyn Files, path: &Path) -> bool {
    let Some(folder) = path.parent() else {
        return false;
    };
    let is_beside_photos = |part: &Path| {
        matches!(&*name(folder), "albums" | "memories") && files.has_details(&part.join("Photos"))
    };
    files.has_details(folder)
        || folder
            .parent()
            .is_some_and(|part| name(part).contains("icloud") || is_beside_photos(part))
}

pub(super) fn may_describe(files: &dyn Files, path: &Path) -> bool {
    has_extension(path, "csv") && is_in_part(files, path)
}

/// Whether a file is called like a list of details.
pub(crate) fn has_name_of_details(path: &Path) -> bool {
    has_extension(path, "csv") && name(path).starts_with("photo details")
}

/// What the lists among `paths` say about the other files, and what the receipt says about the lists.
pub(super) fn read(files: &dyn Files, paths: &BTreeSet<PathBuf>, budget: &Budget) -> ByPath {
    let paths = paths.iter().map(PathBuf::as_path);
    let (mut lists, photos): (Vec<_>, Vec<_>) = paths.partition(|path| has_extension(path, "csv"));
    if lists.is_empty() {
        return ByPath::new();
    }
    lists.sort_by_cached_key(|path| names::in_order(path));
    let (albums, others): (Vec<_>, Vec<_>) = lists
        .into_iter()
        .partition(|list| ALBUMS.contains(&&*name(folder(list))));
    let names = Names::of(photos.iter().copied());
    let mut told = ByPath::new();

    let mut by_folder = BTreeMap::<&Path, Details<'_>>::new();
    let number_of = |list: &&Path| has_name_of_details(list).then(|| names::in_order(list).1);
    let numbers = BTreeSet::from_iter(others.iter().filter_map(number_of));
    for list in others {
        // The numbers begin with 0, and may go on in the next part.
        let before = number_of(&list).and_then(|number| number.checked_sub(1));
        if before.is_some_and(|before| !numbers.contains(&before)) {
            by_folder.entry(folder(list)).or_default().is_incomplete = true;
        }
        match read_details(files, list, &names, budget) {
            Read::Details(details, advice) => {
                let mut notes = Told::of_notes(advice);
                // It has the names of these photos.
                notes.entry.hidden = details.has_hidden();
                told.insert(list.to_owned(), notes);
                by_folder.entry(folder(list)).or_default().extend(details);
            }
            Read::NotUnderstood(why) => {
                let mut notes = Told::of_notes(Some(why));
                notes.entry.doubt();
                told.insert(list.to_owned(), notes);
                by_folder.entry(folder(list)).or_default().is_in_doubt = true;
            }
            Read::Notes(advice) => drop(told.insert(list.to_owned(), Told::of_notes(advice))),
            Read::Other => {}
        }
    }
    let repeated = matching::match_all(by_folder, &photos, &mut told);
    for list in albums {
        albums::read(files, list, &names, &repeated, budget, &mut told);
    }
    told
}

/// What a CSV file outside the folder of albums has turned out to be.
enum Read<'a> {
    /// A list of details, with what the receipt says about it.
    Details(Details<'a>, Option<Message>),
    /// It may be one.
    NotUnderstood(Message),
    /// Another list of the export, such as one of the memories that Photos has made itself.
    Notes(Option<Message>),
    /// A file that has nothing to do with the export.
    Other,
}

fn read_details<'a>(
    files: &dyn Files,
    list: &'a Path,
    names: &Names<'_>,
    budget: &Budget,
) -> Read<'a> {
    let is_named = has_name_of_details(list);
    let text = match files.read(list) {
        Ok(bytes) => decoded(&bytes),
        Err(why) if is_named || PHOTOS.contains(&&*name(folder(list))) => {
            return Read::NotUnderstood(unreadable(why));
        }
        Err(why) => return Read::Notes(Some(unreadable(why))),
    };
    let table = Table::of(&text);
    if !is_named && !table.has_details() {
        if table.has_marks_of(names) {
            return Read::NotUnderstood(messages::LIST_COLUMNS.into());
        }
        return if table.has_names() {
            Read::Notes(None)
        } else {
            Read::Other
        };
    }
    match Details::read(list, &table, names, budget) {
        Ok((details, advice)) => Read::Details(details, advice),
        Err(why) => Read::NotUnderstood(why),
    }
}

fn folder(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}

/// Names that a list has, and that lead to no file or to several.
#[derive(Default)]
struct Unmatched {
    count: usize,
    first: Vec<String>,
}

impl Unmatched {
    /// The receipt has this many of the names.
    const NAMED_MAX: usize = 10;

    fn add(&mut self, name: &str) {
        self.count += 1;
        if self.first.len() < Self::NAMED_MAX && !self.first.iter().any(|known| known == name) {
            self.first.push(name.chars().take(100).collect());
        }
    }

    fn message(&self, text: kinfolio_messages::MessageText) -> Option<Message> {
        let names = self.first.join(", ");
        (self.count > 0).then(|| text.with("count", self.count).with("names", names))
    }
}

#[cfg(test)]
mod tests;
