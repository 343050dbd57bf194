//! Matches all rows of a folder's lists to all of its files.
//!
//! The rows of one name go to its files in the order of their numbers. Apple does not document that order, so it
//! decides only about dates and favourites. A photo is shown only if every row that may be about it says so, and it is
//! left out only if every such row calls it deleted.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;

use kinfolio_formats::endings::MOVIES;
use kinfolio_formats::messages::HIDDEN_IN_DOUBT;

use super::details::{Details, Row, Rows};
use super::names::{Names, stem};
use super::{ByPath, PHOTOS, Unmatched, folder};
use crate::exports::{has_extension, name};
use crate::messages;
use kinfolio_formats::endings::has_media_name;

/// Notes what the lists say about the `photos`, and what stays unmatched. Returns the names that several photos of one
/// folder are listed under.
pub(super) fn match_all<'a>(
    mut lists: BTreeMap<&'a Path, Details<'a>>,
    photos: &[&'a Path],
    told: &mut ByPath,
) -> HashSet<String> {
    let with_list = BTreeSet::from_iter(lists.keys().copied());
    let mut by_folder = BTreeMap::from_iter(with_list.iter().map(|folder| (*folder, Vec::new())));
    for photo in photos {
        by_folder.entry(folder(photo)).or_default().push(*photo);
    }
    let mut absent = BTreeMap::<&Path, Unmatched>::new();
    let mut repeated = HashSet::new();
    let mut spare_rows = Rows::new();
    let mut spare_files = Vec::new();
    // Whether a photo without a row may be a hidden one, in any part.
    let mut lacks_rows = false;
    for (folder, files) in by_folder {
        let details = lists.remove(folder).unwrap_or_default();
        lacks_rows |= details.is_in_doubt || details.is_incomplete || details.has_absent_hidden;
        let several = details.rows.iter().filter(|(_, rows)| rows.len() > 1);
        repeated.extend(several.map(|(name, _)| name.clone()));
        absent.extend(details.absent);
        let (rows, unlisted) = assign(&details.rows, &files, told);
        if details.is_in_doubt {
            for file in &files {
                let told = told.entry(file.to_path_buf()).or_default();
                told.doubt(HIDDEN_IN_DOUBT);
            }
        }
        spare_files.extend(without_companions(unlisted, &files, told));
        for (name, rows) in rows {
            spare_rows.entry(name).or_default().extend(rows);
        }
    }
    keep_those_with_spare_rows(&spare_rows, photos, told);

    // A list may be in another part than its photo. That is too uncertain to leave a photo out.
    for row in spare_rows.values_mut().flatten() {
        row.is_deleted = false;
    }
    let (rows, unlisted) = assign(&spare_rows, &spare_files, told);
    for row in rows.values().flatten() {
        // Unpacking may have changed letters in the name of its file.
        lacks_rows |= row.may_be_hidden();
        absent.entry(row.list).or_default().add(&row.name);
    }
    for file in unlisted.into_iter().filter(|file| has_media_name(file)) {
        let has_list = with_list.contains(folder(file));
        if lacks_rows && (has_list || PHOTOS.contains(&&*name(folder(file)))) {
            let told = told.entry(file.to_owned()).or_default();
            told.doubt(messages::HIDDEN_UNCLEAR);
        } else if has_list {
            let told = told.entry(file.to_owned()).or_default();
            told.advice.get_or_insert(messages::NOT_LISTED.into());
        }
    }
    for (list, names) in absent {
        let advice = &mut told.entry(list.to_owned()).or_default().advice;
        *advice = advice
            .take()
            .or(names.message(messages::LIST_WITHOUT_FILES));
    }
    repeated
}

/// Returns the rows and the files that are left.
fn assign<'a>(rows: &Rows<'a>, files: &[&'a Path], told: &mut ByPath) -> (Rows<'a>, Vec<&'a Path>) {
    let names = Names::of(files.iter().copied());
    let mut matched = HashSet::new();
    let mut suspects = Vec::new();
    let mut spare = Rows::new();
    for (listed, same) in rows {
        let has_own_row = |file: &&Path| rows.contains_key(&name(file));
        let (with_rows, numbered): (Vec<_>, Vec<_>) = names.numbered(listed).partition(has_own_row);
        let exact = names.exact(listed);
        let mut candidates = [exact, &numbered].concat();
        let may_be_hidden = same.iter().any(Row::may_be_hidden);
        let says_hidden = |row: &Row<'_>| row.is_hidden == Some(true);
        let is_hidden = same.iter().any(says_hidden)
            && same.iter().all(|row| says_hidden(row) || row.is_deleted);
        let is_deleted = same.iter().all(|row| row.is_deleted);
        let is_any_deleted = same.iter().any(|row| row.is_deleted);
        for (file, row) in candidates.iter().zip(same) {
            matched.insert(*file);
            let told = told.entry(file.to_path_buf()).or_default();
            told.entry.favorite = row.is_favorite;
            told.entry.dated_ms = row.dated_ms;
            told.entry.hidden |= is_hidden;
            // A row may be about another file, unless this one has its very name or each has a row.
            let is_meant = exact == [*file] || exact.len() == 1 && candidates.len() == same.len();
            told.entry.is_deleted = is_deleted && is_meant;
            if is_any_deleted && !told.entry.is_deleted {
                told.advice = Some(messages::MAY_BE_DELETED.into());
            }
        }
        if let Some(rest) = same.get(candidates.len()..).filter(|rest| !rest.is_empty()) {
            let mut rest = rest.to_vec();
            if may_be_hidden && !is_hidden {
                rest.iter_mut().for_each(|row| row.is_hidden = None);
            }
            spare.insert(listed.clone(), rest);
            // A file with a row of its own may have got its number only because of these.
            candidates.extend(with_rows);
        }
        if may_be_hidden {
            suspects.extend(candidates);
        }
    }
    for file in suspects {
        let told = told.entry(file.to_path_buf()).or_default();
        told.doubt(messages::HIDDEN_UNCLEAR);
    }
    let unlisted = files.iter().copied().filter(|file| !matched.contains(file));
    (spare, unlisted.collect())
}

/// A file that counts as deleted may be that of a row which has found none.
fn keep_those_with_spare_rows(spare: &Rows<'_>, photos: &[&Path], told: &mut ByPath) {
    let is_deleted = |file: &&Path| told.get(*file).is_some_and(|told| told.entry.is_deleted);
    let deleted = Names::of(photos.iter().copied().filter(is_deleted));
    for (name, rows) in spare
        .iter()
        .filter(|(_, rows)| rows.iter().any(|row| !row.is_deleted))
    {
        for file in deleted
            .exact(name)
            .iter()
            .copied()
            .chain(deleted.numbered(name))
        {
            let told = told.entry(file.to_owned()).or_default();
            told.entry.is_deleted = false;
            told.advice = Some(messages::MAY_BE_DELETED.into());
            if rows.iter().any(Row::may_be_hidden) {
                told.doubt(messages::HIDDEN_UNCLEAR);
            }
        }
    }
}

/// The video of a Live Photo may have no row. Each file with the name of a hidden photo is hidden with it.
fn without_companions<'a>(
    mut unlisted: Vec<&'a Path>,
    files: &[&'a Path],
    told: &mut ByPath,
) -> Vec<&'a Path> {
    let without_row: HashSet<_> = unlisted.iter().copied().collect();
    let mut is_hidden = BTreeMap::<String, bool>::new();
    for file in files.iter().filter(|file| !without_row.contains(*file)) {
        let is_this = told.get(*file).is_some_and(|told| told.entry.hidden);
        *is_hidden.entry(stem(&name(file)).to_owned()).or_default() |= is_this;
    }
    unlisted.retain(|file| match is_hidden.get(stem(&name(file))) {
        Some(true) => {
            told.entry(file.to_path_buf()).or_default().entry.hidden = true;
            false
        }
        Some(false) => !MOVIES.iter().any(|ending| has_extension(file, ending)),
        None => true,
    });
    unlisted
}
