//! Assigns the rows of iCloud's details lists to the files of the export.
//!
//! A row has only a file name, and names repeat: two rows `a.jpg` belong to the files `a.jpg` and `a-1.jpg`. The rows
//! of one name go to its files in the order of their numbers. Apple does not document that order, so it decides only
//! about dates and favourites, where a mistake is harmless. Two stricter rules cover the rest:
//!
//! - A photo is shown only if every row that may be about it says so. If one `a.jpg` is hidden and the second is not,
//!   both files are hidden until a person decides. A wrong guess would show the hidden photo.
//! - A photo is left out only if every such row calls it deleted. A wrong guess would lose a photo that the family has
//!   kept.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;

use kinfolio_formats::endings::MOVIES;
use kinfolio_formats::messages::HIDDEN_IN_DOUBT;

use super::details::{Details, Row, Rows};
use super::names::{Names, stem};
use super::{ByPath, PHOTOS, Unmatched, folder};
use crate::export_parts::icloud_part;
use crate::messages;
use crate::paths::{folded_name, has_extension};
use kinfolio_formats::endings::has_media_name;

/// Writes into `infos` what the `lists` of each folder say about the `photos`, and notes the rows and files that stay
/// unmatched. Returns the names that have several rows in one folder.
pub(super) fn match_all<'a>(
    mut lists: BTreeMap<&'a Path, Details<'a>>,
    photos: &[&'a Path],
    infos: &mut ByPath,
) -> HashSet<String> {
    let folders_with_list = BTreeSet::from_iter(lists.keys().copied());
    let mut by_folder =
        BTreeMap::from_iter(folders_with_list.iter().map(|folder| (*folder, Vec::new())));
    for photo in photos {
        by_folder.entry(folder(photo)).or_default().push(*photo);
    }
    let mut absent = BTreeMap::<&Path, Unmatched>::new();
    let mut repeated = HashSet::new();
    let mut unmatched_rows = Rows::new();
    let mut unmatched_files = Vec::new();
    // Whether a photo without a row may be a hidden one, in any part.
    let mut may_lack_hidden_rows = false;
    // First pass: match the rows and files within each folder, and collect those that are left over.
    for (folder, files) in by_folder {
        let details = lists.remove(folder).unwrap_or_default();
        may_lack_hidden_rows |=
            details.is_in_doubt || details.is_incomplete || details.has_absent_hidden;
        let repeated_rows = details.rows.iter().filter(|(_, rows)| rows.len() > 1);
        repeated.extend(repeated_rows.map(|(name, _)| name.clone()));
        absent.extend(details.absent);
        let (rows, unlisted) = assign(&details.rows, &files, infos);
        if details.is_in_doubt {
            for file in &files {
                let info = infos.entry(file.to_path_buf()).or_default();
                info.hide_in_doubt(HIDDEN_IN_DOUBT);
            }
        }
        unmatched_files.extend(without_companions(unlisted, &files, infos));
        for (name, rows) in rows {
            unmatched_rows.entry(name).or_default().extend(rows);
        }
    }
    keep_possibly_undeleted(&unmatched_rows, photos, infos);

    // Second pass: match the leftovers across folders, because a row may be in another export part than its photo. Such
    // a match is too uncertain to leave a photo out as deleted.
    for row in unmatched_rows.values_mut().flatten() {
        row.is_deleted = false;
    }
    let (rows, unlisted) = assign(&unmatched_rows, &unmatched_files, infos);
    for row in rows.values().flatten() {
        // The row's file may be here under another name, because unpacking can change characters.
        may_lack_hidden_rows |= row.may_be_hidden();
        absent.entry(row.list).or_default().add(&row.name);
    }
    // These photos have no row. If a row is lost or unmatched anywhere, it may be the one that hides them.
    let parts = folders_with_list.iter().filter_map(|one| icloud_part(one));
    let parts_with_list = BTreeSet::from_iter(parts).len();
    for file in unlisted.into_iter().filter(|file| has_media_name(file)) {
        let has_list = folders_with_list.contains(folder(file));
        if may_lack_hidden_rows && (has_list || PHOTOS.contains(&&*folded_name(folder(file)))) {
            let info = infos.entry(file.to_owned()).or_default();
            info.hide_in_doubt(messages::HIDDEN_UNCLEAR);
        } else if has_list {
            let info = infos.entry(file.to_owned()).or_default();
            info.advice.get_or_insert(messages::NOT_LISTED.into());
            // Its row may also be in the list of a part that has not arrived.
            info.entry.is_listed =
                icloud_part(folder(file)).is_none_or(|(_, count)| count <= parts_with_list);
        }
    }
    for (list, names) in absent {
        let advice = &mut infos.entry(list.to_owned()).or_default().advice;
        *advice = advice
            .take()
            .or(names.message(messages::LIST_WITHOUT_FILES));
    }
    repeated
}

/// Matches `rows` to `files` by name, and writes the results into `infos`. Returns the rows without a file, and the
/// files without a row.
fn assign<'a>(
    rows: &Rows<'a>,
    files: &[&'a Path],
    infos: &mut ByPath,
) -> (Rows<'a>, Vec<&'a Path>) {
    let names = Names::of(files.iter().copied());
    let mut matched = HashSet::new();
    let mut possibly_hidden = Vec::new();
    let mut unmatched = Rows::new();
    for (listed_name, rows_of_name) in rows {
        // `a-1.jpg` is taken for a second `a.jpg` only if no row has the name `a-1.jpg` itself.
        let has_own_row = |file: &&Path| rows.contains_key(&folded_name(file));
        let (with_own_row, numbered): (Vec<_>, Vec<_>) =
            names.numbered(listed_name).partition(has_own_row);
        let exact = names.exact(listed_name);
        let mut candidates = [exact, &numbered].concat();
        let may_be_hidden = rows_of_name.iter().any(Row::may_be_hidden);
        let says_hidden = |row: &Row<'_>| row.is_hidden == Some(true);
        // The files are certainly hidden if all rows say so, apart from the deleted ones.
        let is_hidden = rows_of_name.iter().any(says_hidden)
            && rows_of_name
                .iter()
                .all(|row| says_hidden(row) || row.is_deleted);
        let is_deleted = rows_of_name.iter().all(|row| row.is_deleted);
        let is_any_deleted = rows_of_name.iter().any(|row| row.is_deleted);
        for (file, row) in candidates.iter().zip(rows_of_name) {
            matched.insert(*file);
            let info = infos.entry(file.to_path_buf()).or_default();
            info.entry.favorite = row.is_favorite;
            info.entry.dated_ms = row.dated_ms;
            info.entry.hidden |= is_hidden;
            info.entry.is_listed = true;
            // The rows are certainly about this file only if it alone has their exact name, or if one file has that
            // name and there are as many files as rows. `Scan 2.jpg` alone may be unrelated to a deleted `Scan.jpg`.
            let is_certain_match =
                exact == [*file] || exact.len() == 1 && candidates.len() == rows_of_name.len();
            info.entry.is_deleted = is_deleted && is_certain_match;
            if is_any_deleted && !info.entry.is_deleted {
                info.advice = Some(messages::MAY_BE_DELETED.into());
            }
        }
        // There are more rows than files. The remaining rows go to the second pass.
        if let Some(rest) = rows_of_name
            .get(candidates.len()..)
            .filter(|rest| !rest.is_empty())
        {
            let mut rest = rest.to_vec();
            // The order of the rows is a guess, so the doubt also applies to the files that the second pass finds.
            if may_be_hidden && !is_hidden {
                rest.iter_mut().for_each(|row| row.is_hidden = None);
            }
            unmatched.insert(listed_name.clone(), rest);
            // The file `a-1.jpg` may be that of a remaining row `a.jpg`, although there is also a row `a-1.jpg`.
            candidates.extend(with_own_row);
        }
        if may_be_hidden {
            possibly_hidden.extend(candidates);
        }
    }
    // This comes last, so that the files which are certainly hidden are known. They get no note about a doubt.
    for file in possibly_hidden {
        let info = infos.entry(file.to_path_buf()).or_default();
        info.hide_in_doubt(messages::HIDDEN_UNCLEAR);
    }
    let unlisted = files.iter().copied().filter(|file| !matched.contains(file));
    (unmatched, unlisted.collect())
}

/// Takes back the decision to leave out a file as deleted, if an unmatched row that is not deleted may be about it.
fn keep_possibly_undeleted(unmatched: &Rows<'_>, photos: &[&Path], infos: &mut ByPath) {
    let is_deleted = |file: &&Path| infos.get(*file).is_some_and(|info| info.entry.is_deleted);
    let deleted = Names::of(photos.iter().copied().filter(is_deleted));
    for (name, rows) in unmatched
        .iter()
        .filter(|(_, rows)| rows.iter().any(|row| !row.is_deleted))
    {
        for file in deleted
            .exact(name)
            .iter()
            .copied()
            .chain(deleted.numbered(name))
        {
            let info = infos.entry(file.to_owned()).or_default();
            info.entry.is_deleted = false;
            info.advice = Some(messages::MAY_BE_DELETED.into());
            if rows.iter().any(Row::may_be_hidden) {
                info.hide_in_doubt(messages::HIDDEN_UNCLEAR);
            }
        }
    }
}

/// Removes from `unlisted` the files that need no row, because they belong to a listed photo with the same stem.
///
/// The video `a.mov` of the Live Photo `a.heic` may have no row. If the listed photo is hidden, every unlisted file
/// with its stem is hidden too. Otherwise only videos count as its companions.
fn without_companions<'a>(
    mut unlisted: Vec<&'a Path>,
    files: &[&'a Path],
    infos: &mut ByPath,
) -> Vec<&'a Path> {
    let without_row: HashSet<_> = unlisted.iter().copied().collect();
    let mut is_hidden = BTreeMap::<String, bool>::new();
    for file in files.iter().filter(|file| !without_row.contains(*file)) {
        let is_file_hidden = infos.get(*file).is_some_and(|info| info.entry.hidden);
        *is_hidden
            .entry(stem(&folded_name(file)).to_owned())
            .or_default() |= is_file_hidden;
    }
    unlisted.retain(|file| match is_hidden.get(stem(&folded_name(file))) {
        Some(true) => {
            infos.entry(file.to_path_buf()).or_default().entry.hidden = true;
            false
        }
        Some(false) if MOVIES.iter().any(|ending| has_extension(file, ending)) => {
            infos.entry(file.to_path_buf()).or_default().entry.is_listed = true;
            false
        }
        Some(false) | None => true,
    });
    unlisted
}
