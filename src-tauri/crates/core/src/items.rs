//! Files that belong together, such as a Live Photo and its video. Lists show them as one, and an action on one of them
//! can apply to all.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{Change, Part, Photo, PhotoId, View};

use crate::Core;
use crate::error::LibraryError;

/// The files that belong together with one.
#[derive(Clone, Debug, Default)]
pub struct Item {
    /// All others, first the one that lists show.
    pub others: Vec<Photo>,
    /// Those that belong to this one.
    pub parts: Vec<Part>,
}

/// The files that belong together with this one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn item(core: &Core, id: PhotoId) -> Result<Item, LibraryError> {
    let read = move |view: &View| {
        let mut files = view.item(&id)?;
        files.retain(|file| *file != id);
        Ok(Item {
            others: view.photos(&files)?,
            parts: view.parts(&id)?,
        })
    };
    Ok(core.read(read).await?.value)
}

/// Whole items.
pub struct Items {
    /// All their files, each once.
    pub files: Vec<PhotoId>,
    /// The number of items.
    pub count: u64,
}

/// The items to which these photos belong.
pub async fn of(core: &Core, photos: Vec<PhotoId>) -> Result<Items, LibraryError> {
    let read = move |view: &View| {
        let mut met = HashSet::with_capacity(photos.len());
        let mut files = Vec::with_capacity(photos.len());
        let mut count = 0;
        for photo in photos {
            if met.contains(&photo) {
                continue;
            }
            count += 1;
            let item = view.item(&photo)?;
            files.extend(item.into_iter().filter(|file| met.insert(*file)));
        }
        Ok(Items { files, count })
    };
    Ok(core.read(read).await?.value)
}

/// The labels, caption and stars that some files lack and others of the same item have, as changes. Only for items
/// with one of `files`.
pub fn missing_labels(
    view: &View,
    files: &[PhotoId],
) -> Result<Vec<(PhotoId, Change)>, LibraryError> {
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
        let photos = view.photos(&item)?;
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
