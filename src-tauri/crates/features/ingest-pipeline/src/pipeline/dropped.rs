//! Reads an export of iCloud, Facebook, Instagram or Flickr that somebody drops on a browser. `ingest/upload.rs` calls
//! it before any photo is uploaded. It also reads which photos Picasa has hidden.
//!
//! A browser uploads files one by one, but one text file of an export describes many photos. So the browser first sends
//! all paths, and [`lists`] picks the text files among them. The browser sends those files, and [`details`] returns a
//! small sidecar for each photo. The browser then uploads each photo with that sidecar.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use kinfolio_formats::picasa;
use kinfolio_messages::Message;

use super::upload_plan::levels;
use crate::exports::{ExportInfo, Exports, Files, has_details_list_name};
use crate::messages;
use crate::other_libraries;
use crate::picasa_hiding::PicasaHiding;

/// Returns the content of the text file at this position in the list of paths.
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

/// The dropped files, in the form that the readers of exports need.
struct Dropped<'a> {
    /// The position of each file in the list of paths.
    positions: HashMap<&'a Path, usize>,
    /// The files, and the folders above them.
    existing: HashSet<&'a Path>,
    /// The folders that have a details list of iCloud.
    folders_with_details_list: HashSet<&'a Path>,
    /// The libraries of Apple Photos. Their databases are too large to be sent first, so nothing tells which of their
    /// photos are hidden, and all of them are.
    libraries: HashSet<&'a Path>,
    read: &'a ReadText<'a>,
}

impl<'a> Dropped<'a> {
    fn new(paths: &'a [String], read: &'a ReadText<'a>) -> Self {
        let paths = || paths.iter().map(Path::new);
        let lists = paths().filter(|path| has_details_list_name(path));
        Self {
            positions: paths().zip(0..).collect(),
            existing: paths().flat_map(levels).collect(),
            folders_with_details_list: lists.filter_map(Path::parent).collect(),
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
    fn exists(&self, path: &Path) -> bool {
        self.existing.contains(path)
    }

    fn has_details_list(&self, folder: &Path) -> bool {
        self.folders_with_details_list.contains(folder)
    }

    fn read(&self, path: &Path) -> Result<Vec<u8>, String> {
        (self.read)(self.positions[path])
    }
}

/// The positions of the text files that [`details`] needs. Returns `None` if there is no need to call [`details`]. A
/// library of Apple Photos needs the call although it has no text files.
#[must_use]
pub fn lists(paths: &[String]) -> Option<Vec<usize>> {
    let read = |_| Ok(Vec::new());
    let dropped = Dropped::new(paths, &read);
    let is_list = |at: &usize| {
        let path = Path::new(&paths[*at]);
        Exports::may_describe(&dropped, path)
            || picasa::FILES.iter().any(|name| path.ends_with(name))
    };
    let lists = Vec::from_iter((0..paths.len()).filter(is_list));
    (!lists.is_empty() || !dropped.libraries.is_empty()).then_some(lists)
}

/// The sidecar and the receipt's note for each file that an export among `paths` describes.
#[must_use]
pub fn details(paths: &[String], read: &ReadText<'_>) -> Vec<DroppedDetails> {
    let details = |(file, ExportInfo { entry, advice }): (usize, ExportInfo)| {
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
    export_infos(paths, read).into_iter().map(details).collect()
}

/// What the exports say about each file that they know, with the file's position in `paths`.
pub(crate) fn export_infos(paths: &[String], read: &ReadText<'_>) -> Vec<(usize, ExportInfo)> {
    let dropped = Dropped::new(paths, read);
    let exports = Exports::read(&dropped, paths.iter().map(Into::into));
    let read_if_dropped = |path: &Path| Some(read(*dropped.positions.get(path)?));
    let mut picasa_by_folder = HashMap::new();
    let about = |(file, path): (usize, &String)| {
        let mut info = exports.about(&dropped, Path::new(path));
        let folder = Path::new(path).parent().unwrap_or(Path::new(""));
        let picasa = picasa_by_folder
            .entry(folder.to_owned())
            .or_insert_with(|| PicasaHiding::of(folder, read_if_dropped));
        if let Some(hidden) = picasa.about(Path::new(path)) {
            let info = info.get_or_insert_default();
            info.entry.add(hidden.entry);
            info.advice = hidden.advice.or(info.advice.take());
        }
        if dropped.is_in_library(Path::new(path)) {
            info.get_or_insert_default()
                .hide_in_doubt(messages::LIBRARY_IN_BROWSER);
        }
        Some((file, info?))
    };
    paths.iter().enumerate().filter_map(about).collect()
}
