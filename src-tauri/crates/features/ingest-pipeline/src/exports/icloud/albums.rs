//! The list of an album, which has only names. They count for all parts.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use kinfolio_common::budget::Budget;
use kinfolio_common::limits::EXPORT_FILE_DETAILS_BYTES_MAX;
use kinfolio_formats::takeout::names::folded;

use super::names::Names;
use super::table::{Column, Table};
use super::{ByPath, Unmatched};
use crate::exports::{Files, Told, decoded, unreadable};
use crate::messages;
use kinfolio_formats::endings::has_media_name;

/// Puts the photos of a list into its album. `repeated` are the names that several photos are listed under.
pub(super) fn read(
    files: &dyn Files,
    list: &Path,
    names: &Names<'_>,
    repeated: &HashSet<String>,
    of_import: &Budget,
    told: &mut ByPath,
) {
    let text = match files.read(list) {
        Ok(bytes) => decoded(&bytes),
        Err(why) => {
            told.insert(list.to_owned(), Told::of_notes(Some(unreadable(why))));
            return;
        }
    };
    let table = Table::of(&text);
    let column = table.position(Column::Name).unwrap_or(0);
    let mut absent = Unmatched::default();
    // How often each name is listed, with its spelling.
    let mut counts = HashMap::<String, (usize, String)>::new();
    let mut read = table.for_each_row(|row| {
        let written = row.get(column).unwrap_or_default().trim();
        let name = folded(written);
        if names.may_mean(&name) {
            counts.entry(name).or_insert((0, written.to_owned())).0 += 1;
        } else if table.has_names() || has_media_name(Path::new(written)) {
            absent.add(written);
        }
        Ok(())
    });
    if !table.has_names() && counts.is_empty() && absent.count == 0 && read.is_ok() {
        return;
    }

    let album = list.file_stem().unwrap_or_default().to_string_lossy();
    let bytes = (size_of::<Told>() + album.len()) as u64;
    let of_list = Budget::of_bytes(EXPORT_FILE_DETAILS_BYTES_MAX);
    let mut counts = Vec::from_iter(counts);
    counts.sort_unstable();
    let mut unclear = Unmatched::default();
    let mut are_all_hidden = !counts.is_empty();
    for (name, (count, written)) in counts {
        let mut members = names.exact(&name).to_vec();
        if repeated.contains(&name) {
            members.extend(names.numbered(&name));
        }
        if members.is_empty() {
            absent.add(&written);
        } else if members.len() > count {
            unclear.add(&written);
            members.truncate(count.max(names.exact(&name).len()));
        }
        for member in members {
            read = read.and_then(|()| of_list.take_entry(bytes));
            read = read.and_then(|()| of_import.take_entry(bytes));
            if read.is_ok() {
                let entry = &mut told.entry(member.to_owned()).or_default().entry;
                entry.albums.push(album.clone().into_owned());
                are_all_hidden &= entry.hidden;
            }
        }
    }
    let too_large = read.err().map(|_| messages::EXPORT_TOO_LARGE.into());
    let advice = too_large
        .or_else(|| absent.message(messages::LIST_WITHOUT_FILES))
        .or_else(|| unclear.message(messages::LIST_WITH_SEVERAL_FILES));
    let mut notes = Told::of_notes(advice);
    // Its name is that of the album.
    notes.entry.hidden = are_all_hidden;
    told.insert(list.to_owned(), notes);
}
