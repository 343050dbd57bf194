//! Finds photos by their file names, such as `IMG_1.jpg` or `holiday/IMG_1.jpg` as a user types them in a terminal.
//!
//! The search index finds the candidates by the words of the name, and their records are then compared exactly.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, PhotoFile, View, WallTime};
use kinfolio_formats::names::escaped;
use kinfolio_search::{Query, Sort, folded};
use unicode_normalization::UnicodeNormalization;

use crate::Core;
use crate::error::Result;
use crate::reading::query::{self, SEARCH_LIMIT_MAX, Searcher};
use crate::reading::selection::too_many;

/// A name without an extension may be a common word. If more photos than this match it, it is not
/// treated as a file name.
const CANDIDATES_MAX: u64 = 20_000;

/// The result for one name.
#[derive(Clone, Debug, Default)]
pub struct FileNameMatches {
    /// The photos whose files have exactly this name, by id.
    pub photos: Vec<Named>,
    /// If there are none: a name that differs only in case or accents.
    pub similar: Option<String>,
}

/// A photo with the requested file name.
#[derive(Clone, Copy, Debug)]
pub struct Named {
    /// Its id.
    pub id: FileHash,
    /// Whether it is in the trash.
    pub trashed: bool,
    /// Whether it is hidden.
    pub hidden: bool,
}

/// Finds photos by their file names, one name after the other. If a name is a path, the photos'
/// folders must match it. With a `query`, the photos must also match that.
///
/// # Errors
/// Too many names, an invalid query, or an index error.
pub async fn find_by_name(
    searcher: &Searcher,
    names: Vec<String>,
    query: Option<&str>,
) -> Result<Vec<FileNameMatches>> {
    too_many(names.len() as u64)?;
    let only: Option<HashSet<_>> = match query {
        Some(query) => Some(
            query::all(searcher, query, false)
                .await?
                .into_iter()
                .collect(),
        ),
        None => None,
    };
    searcher.projection().wait_until_indexed().await?;
    let here = searcher.clone();
    let look = move || {
        let view = here.view();
        let look = |name: &String| {
            let mut matches = WantedPath::read(name).look_up(&here, &view)?;
            if let Some(only) = &only {
                matches.photos.retain(|photo| only.contains(&photo.id));
            }
            Ok(matches)
        };
        names.iter().map(look).collect()
    };
    searcher.tasks().blocking(look).await
}

/// The photos whose files have this name.
pub fn named(core: &Core, view: &View, name: &str) -> Result<Vec<PhotoFile>> {
    let found = WantedPath::read(name).look_up(core, view)?;
    let ids: Vec<_> = found.photos.iter().map(|photo| photo.id).collect();
    Ok(view.photos(&ids)?)
}

/// As [`named`], but only among the photos taken on `day`. That stays quick for a name that thousands of photos have,
/// such as `image.jpg`.
pub fn named_on(core: &Core, view: &View, name: &str, day: WallTime) -> Result<Vec<PhotoFile>> {
    let day = String::from_iter(day.to_string().chars().take(10));
    let Some(query) = phrase_with(name, &format!("taken:{day}")) else {
        return Ok(Vec::new());
    };
    let limit = SEARCH_LIMIT_MAX as usize;
    let page = core
        .projection()
        .index
        .search(view, &query, Sort::Newest, None, limit)?;
    let mut photos = view.photos(&page.ids)?;
    photos.retain(|photo| photo.name == name);
    Ok(photos)
}

/// A query for the photos with these words in this order, also those in the trash. `None` if there are no letters or
/// digits to search for.
pub fn phrase(words: &str) -> Option<Query> {
    phrase_with(words, "")
}

fn phrase_with(words: &str, condition: &str) -> Option<Query> {
    // The search splits words at these characters, too.
    let words = words.replace(['"', '“', '”', '„', '\\'], " ");
    Query::parse(&format!(
        "\"{words}\" (is:trashed OR -is:trashed) {condition}"
    ))
    .ok()
}

/// A file name and the folders before it, as far as they are given.
#[derive(Debug, PartialEq)]
struct WantedPath {
    name: String,
    folders: Vec<String>,
}

impl WantedPath {
    fn read(path: &str) -> Self {
        let mut parts: Vec<_> = path.split(std::path::is_separator).collect();
        let name = parts.pop().unwrap_or_default();
        // It is unknown where `..` leads, so only the folders after the last `..` count.
        let after = parts.iter().rposition(|part| *part == "..");
        let usable = parts.drain(after.map_or(0, |at| at + 1)..);
        let folders = usable.filter(|part| !part.is_empty() && *part != ".");
        Self {
            name: name.to_owned(),
            folders: folders
                .map(|part| normalized(&escaped(part.as_ref())))
                .collect(),
        }
    }

    fn look_up(&self, core: &Core, view: &View) -> Result<FileNameMatches> {
        let mut matches = FileNameMatches::default();
        let Some(query) = phrase(&self.name) else {
            return Ok(matches);
        };
        let names = [
            normalized(&self.name),
            normalized(&escaped(self.name.as_ref())),
        ];
        let mut cursor: Option<String> = None;
        loop {
            let index = &core.projection().index;
            let limit = SEARCH_LIMIT_MAX as usize;
            let page = index.search(view, &query, Sort::Newest, cursor.as_deref(), limit)?;
            if page.total > CANDIDATES_MAX && !self.name.contains('.') {
                return Ok(matches);
            }
            for photo in view.photos(&page.ids)? {
                if !self.fits(&photo) || !view.contains_unpurged(&photo.id)? {
                    continue;
                }
                if names.contains(&normalized(&photo.name)) {
                    matches.photos.push(Named {
                        id: photo.id,
                        trashed: photo.trashed,
                        hidden: photo.hidden,
                    });
                } else if folded(&photo.name) == folded(&self.name) {
                    matches.similar = Some(photo.name);
                }
            }
            cursor = page.next;
            if cursor.is_none() {
                break;
            }
        }
        matches.photos.sort_unstable_by_key(|photo| photo.id);
        if !matches.photos.is_empty() {
            matches.similar = None;
        }
        Ok(matches)
    }

    /// Whether the photo's folder may be the requested one. Only the part below the imported folder
    /// is known.
    fn fits(&self, photo: &PhotoFile) -> bool {
        let folders = photo.folder.split('/').filter(|part| !part.is_empty());
        let folders: Vec<_> = folders.map(normalized).collect();
        folders.ends_with(&self.folders) || self.folders.ends_with(&folders)
    }
}

/// Normalises a name, so that names that the local file system treats as the same are equal.
/// Systems encode `é` in two different ways.
fn normalized(name: &str) -> String {
    let name: String = name.nfc().collect();
    if cfg!(any(windows, target_os = "macos")) {
        name.to_lowercase()
    } else {
        name
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_split_into_a_file_name_and_folders() {
        let check = |path: &str, name: &str, folders: &[&str]| {
            let wanted = WantedPath::read(path);
            assert_eq!(
                (wanted.name.as_str(), wanted.folders),
                (name, owned(folders))
            );
        };
        check("Canon.jpg", "Canon.jpg", &[]);
        check("./Canon.jpg", "Canon.jpg", &[]);
        check("/mnt//a b/Canon.jpg", "Canon.jpg", &["mnt", "a b"]);
        check("x/../holiday/Canon.jpg", "Canon.jpg", &["holiday"]);
        check("../Canon.jpg", "Canon.jpg", &[]);
        check("holiday/", "", &["holiday"]);
        if cfg!(windows) {
            check("a\\b.jpg", "b.jpg", &["a"]);
        } else {
            check("a\\b.jpg", "a\\b.jpg", &[]);
        }
    }

    fn owned(parts: &[&str]) -> Vec<String> {
        parts.iter().map(|part| (*part).to_owned()).collect()
    }
}
