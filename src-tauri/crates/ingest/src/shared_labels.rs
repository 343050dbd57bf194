//! The files of one photo, such as a JPEG and its RAW file, share their labels.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{Change, Photo, PhotoId, View};
use kinfolio_core::error::Result;
use kinfolio_core::photo::GUEST_FOLDER;

/// The labels, caption and stars that some files lack and others of the same item have, as changes. Only for items
/// with one of `files`.
pub(crate) fn missing_labels(view: &View, files: &[PhotoId]) -> Result<Vec<(PhotoId, Change)>> {
    let (mut met, mut changes) = (HashSet::new(), Vec::new());
    for file in files {
        if met.contains(file) {
            continue;
        }
        let item = view.item(file)?;
        if item.len() < 2 {
            continue;
        }
        met.extend(item.iter().copied());
        let mut photos = view.photos(&item)?;
        // So that a file stays hidden when it leaves its item.
        let hidden = Change {
            hidden: Some(true),
            ..Change::default()
        };
        changes.extend(
            photos
                .iter()
                .filter(|photo| photo.hidden)
                .map(|photo| (photo.id, hidden.clone())),
        );
        // 088a1b0 recorded no uploader. Its guests' files must not take the household's into a shared album.
        photos.retain(|photo| photo.folder != GUEST_FOLDER);
        let all = |labels: fn(&Photo) -> &Vec<String>| -> BTreeSet<String> {
            photos.iter().flat_map(labels).cloned().collect()
        };
        let (tags, albums) = (all(|photo| &photo.tags), all(|photo| &photo.albums));
        let people = all(|photo| &photo.people);
        let caption = photos
            .iter()
            .map(|photo| &photo.caption)
            .find(|caption| !caption.is_empty());
        let rating = photos
            .iter()
            .map(|photo| photo.rating)
            .find(|rating| *rating > 0);
        let is_favorite = photos.iter().any(|photo| photo.favorite);
        for photo in photos.iter().filter(|photo| !photo.trashed) {
            let missing = |all: &BTreeSet<String>, own: &[String]| {
                let missing = all.iter().filter(|label| !own.contains(label));
                missing.cloned().collect()
            };
            let change = Change {
                add_tags: missing(&tags, &photo.tags),
                add_albums: missing(&albums, &photo.albums),
                add_people: missing(&people, &photo.people),
                caption: caption.filter(|_| photo.caption.is_empty()).cloned(),
                rating: rating.filter(|_| photo.rating == 0),
                favorite: (is_favorite && !photo.favorite).then_some(true),
                ..Change::default()
            };
            if change != Change::default() {
                changes.push((photo.id, change));
            }
        }
    }
    Ok(changes)
}
