//! Applies the rules for exports to a folder that is dropped on a browser. The browser sends the paths of all files and
//! the text files among them. It gets the details of each file, and sends them with it as a further sidecar.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use kinfolio_messages::Message;

use super::upload_plan::levels;
use crate::exports::{Exports, Files, Told, has_name_of_details};
use crate::messages;
use crate::other_libraries;

/// Gets the text file at this position in the list of paths.
pub type ReadText<'a> = dyn Fn(usize) -> Result<Vec<u8>, String> + 'a;

/// What an export says about a dropped file.
#[derive(Clone, Debug, PartialEq)]
pub struct DroppedDetails {
    /// Its position in the list of paths.
    pub file: usize,
    /// The text to send as a sidecar. `None` if the file is left out.
    pub sidecar: Option<String>,
    /// What the receipt says about it.
    pub advice: Option<Message>,
}

struct Dropped<'a> {
    positions: HashMap<&'a Path, usize>,
    /// The files, and the folders above them.
    existing: HashSet<&'a Path>,
    with_details: HashSet<&'a Path>,
    /// The libraries of Apple Photos. Their databases are too large to be sent first.
    libraries: HashSet<&'a Path>,
    read: &'a ReadText<'a>,
}

impl<'a> Dropped<'a> {
    fn new(paths: &'a [String], read: &'a ReadText<'a>) -> Self {
        let paths = || paths.iter().map(Path::new);
        let lists = paths().filter(|path| has_name_of_details(path));
        Self {
            positions: paths().zip(0..).collect(),
            existing: paths().flat_map(levels).collect(),
            with_details: lists.filter_map(Path::parent).collect(),
            libraries: paths()
                .filter_map(other_libraries::apple_library_of)
                .collect(),
            read,
        }
    }

    fn is_in_library(&self, path: &Path) -> bool {
        !self.libraries.is_empty() && levels(path).any(|folder| self.libraries.contains(folder))
    }
}

impl Files for Dropped<'_> {
    fn has(&self, path: &Path) -> bool {
        self.existing.contains(path)
    }

    fn has_details(&self, folder: &Path) -> bool {
        self.with_details.contains(folder)
    }

    fn read(&self, path: &Path) -> Result<Vec<u8>, String> {
        (self.read)(self.positions[path])
    }
}

/// The positions of the text files that [`details`] reads. `None` if it would say nothing.
#[must_use]
pub fn lists(paths: &[String]) -> Option<Vec<usize>> {
    let read = |_| Ok(Vec::new());
    let dropped = Dropped::new(paths, &read);
    let is_list = |at: &usize| Exports::may_describe(&dropped, Path::new(&paths[*at]));
    let lists = Vec::from_iter((0..paths.len()).filter(is_list));
    (!lists.is_empty() || !dropped.libraries.is_empty()).then_some(lists)
}

/// What the exports among these paths say, for each file that they know.
#[must_use]
pub fn details(paths: &[String], read: &ReadText<'_>) -> Vec<DroppedDetails> {
    let details = |(file, Told { entry, advice }): (usize, Told)| {
        if entry.is_deleted {
            return DroppedDetails {
                file,
                sidecar: None,
                advice: Some(messages::DELETED_THERE.into()),
            };
        }
        DroppedDetails {
            file,
            sidecar: Some(entry.as_sidecar()),
            advice,
        }
    };
    told(paths, read).into_iter().map(details).collect()
}

pub(crate) fn told(paths: &[String], read: &ReadText<'_>) -> Vec<(usize, Told)> {
    let dropped = Dropped::new(paths, read);
    let exports = Exports::read(&dropped, paths.iter().map(Into::into));
    let about = |(file, path): (usize, &String)| {
        let mut told = exports.about(&dropped, Path::new(path));
        if dropped.is_in_library(Path::new(path)) {
            told.get_or_insert_default()
                .doubt(messages::LIBRARY_IN_BROWSER);
        }
        Some((file, told?))
    };
    paths.iter().enumerate().filter_map(about).collect()
}
