//! Reads the CSV file of one iCloud album. The album is named after the file, and its rows are only file names. A name
//! can mean a photo in any export part.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use kinfolio_common::budget::Budget;
use kinfolio_common::limits::EXPORT_FILE_DETAILS_BYTES_MAX;
use kinfolio_formats::takeout::names::folded;
use kinfolio_formats::text;

use super::names::Names;
use super::table::{Column, Table};
use super::{ByPath, Unmatched};
use crate::exports::{ExportInfo, Files, unreadable};
use crate::messages;
use kinfolio_formats::endings::has_media_name;

/// Adds the photos that `list` names to its album in `infos`, and adds an entry for the list itself. `repeated` has the
/// names under which a details list has several photos.
pub(super) fn read(
    files: &dyn Files,
    list: &Path,
    names: &Names<'_>,
    repeated: &HashSet<String>,
    import_budget: &Budget,
    infos: &mut ByPath,
) {
    let text = match files.read(list) {
        Ok(bytes) => text::decode(&bytes).into_owned(),
        Err(why) => {
            infos.insert(list.to_owned(), ExportInfo::of_notes(Some(unreadable(why))));
            return;
        }
    };
    let table = Table::of(&text);
    let column = table.position(Column::Name).unwrap_or(0);
    let mut absent = Unmatched::default();
    // How often each name is listed, with its spelling.
    let mut counts = HashMap::<String, (usize, String)>::new();
    let mut within_limits = table.for_each_row(|row| {
        let spelling = row.get(column).unwrap_or_default().trim();
        let name = folded(spelling);
        if names.may_mean(&name) {
            counts.entry(name).or_insert((0, spelling.to_owned())).0 += 1;
        } else if table.has_name_column() || has_media_name(Path::new(spelling)) {
            absent.add(spelling);
        }
        Ok(())
    });
    // Without a known header and without the name of any photo, the file is no album list.
    if !table.has_name_column() && counts.is_empty() && absent.count == 0 && within_limits.is_ok() {
        return;
    }

    let album = list.file_stem().unwrap_or_default().to_string_lossy();
    let bytes = (size_of::<ExportInfo>() + album.len()) as u64;
    let list_budget = Budget::of_bytes(EXPORT_FILE_DETAILS_BYTES_MAX);
    let mut counts = Vec::from_iter(counts);
    counts.sort_unstable();
    let mut ambiguous = Unmatched::default();
    let mut are_all_hidden = !counts.is_empty();
    for (name, (count, spelling)) in counts {
        let mut members = names.exact(&name).to_vec();
        // `a-1.jpg` can be the second `a.jpg` only if the details list has that name several times.
        if repeated.contains(&name) {
            members.extend(names.numbered(&name));
        }
        if members.is_empty() {
            absent.add(&spelling);
        } else if members.len() > count {
            // More files fit the name than the album has rows. All files with the exact name stay, and numbered files
            // fill the remaining rows.
            ambiguous.add(&spelling);
            members.truncate(count.max(names.exact(&name).len()));
        }
        for member in members {
            within_limits = within_limits.and_then(|()| list_budget.take_entry(bytes));
            within_limits = within_limits.and_then(|()| import_budget.take_entry(bytes));
            if within_limits.is_ok() {
                let entry = &mut infos.entry(member.to_owned()).or_default().entry;
                entry.albums.push(album.clone().into_owned());
                are_all_hidden &= entry.hidden;
            }
        }
    }
    let too_large = within_limits
        .err()
        .map(|_| messages::EXPORT_TOO_LARGE.into());
    let advice = too_large
        .or_else(|| absent.message(messages::LIST_WITHOUT_FILES))
        .or_else(|| ambiguous.message(messages::LIST_WITH_SEVERAL_FILES));
    let mut notes = ExportInfo::of_notes(advice);
    // The list is stored as a file under the album's name, so it would reveal an album that has only hidden photos.
    notes.entry.hidden = are_all_hidden;
    infos.insert(list.to_owned(), notes);
}
