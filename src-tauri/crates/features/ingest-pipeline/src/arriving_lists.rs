//! Tells a watched folder which photos a list is about. Lists are the files that can say that a photo is hidden:
//! iCloud's `Photo Details.csv`, Picasa's `.picasa.ini` and the JSON files of a Takeout.
//!
//! Files arrive in any order. So a photo waits while its list is being written, and is read again if the list comes
//! later.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::ignored_paths::is_picasa_ini;
use kinfolio_formats::takeout::names;

use crate::export_parts::{children, in_all_parts, is_in_icloud};
use crate::exports::has_details_list_name;
use crate::paths::{folded_name, has_extension};
use crate::picasa_hiding::PicasaHiding;

/// Whether a file is a list about the photos of a whole folder.
pub fn is_about_folder(path: &Path) -> bool {
    has_details_list_name(path) || path.file_name().is_some_and(is_picasa_ini)
}

/// Whether a file may be a list.
pub fn is_list(path: &Path) -> bool {
    is_about_folder(path) || has_extension(path, "json")
}

/// The folders whose photos have to wait. `files` are the files that are not imported yet, each with whether it has
/// arrived or changed just now.
pub fn unfinished_folders<'a>(files: impl Iterator<Item = (&'a Path, bool)>) -> HashSet<PathBuf> {
    let mut with_list = HashSet::<&Path>::new();
    let mut growing = HashSet::<&Path>::new();
    for (path, is_fresh) in files {
        if is_about_folder(path) {
            with_list.extend(path.parent());
        } else if is_fresh {
            growing.extend(path.parent());
        }
    }
    // An export of iCloud that is being unpacked may get its list last, and until then looks like any folder.
    let growing = growing.into_iter().filter(|folder| is_in_icloud(folder));
    let with_list = with_list.into_iter().flat_map(in_all_parts);
    with_list.chain(growing.map(Path::to_owned)).collect()
}

/// The photos and videos that these lists may hide or show.
pub fn photos_of(lists: &[PathBuf]) -> Vec<PathBuf> {
    let mut by_folder = BTreeMap::<&Path, Vec<&Path>>::new();
    for list in lists {
        let folder = list.parent().unwrap_or(list);
        by_folder.entry(folder).or_default().push(list);
    }
    let mut photos = Vec::new();
    for (folder, lists) in by_folder {
        let jsons: HashSet<_> = lists
            .iter()
            .filter_map(|list| Some(folded_name(list).strip_suffix(".json")?.to_owned()))
            .collect();
        let is_about_all = lists.iter().any(|list| has_details_list_name(list))
            || jsons.iter().any(|json| names::is_album(json));
        let picasa = PicasaHiding::on_disk(folder);
        let has_json = |photo: &Path| {
            let candidates = names::candidates(&folded_name(photo));
            candidates.iter().any(|name| jsons.contains(name))
        };
        let files = in_all_parts(folder).into_iter();
        let files = files.flat_map(|folder| children(&folder));
        photos.extend(files.filter(|file| {
            has_media_name(file) && (is_about_all || picasa.about(file).is_some() || has_json(file))
        }));
    }
    photos
}
