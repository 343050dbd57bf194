//! Files that belong together, such as a Live Photo and its video. Lists show them as one, and an action on one of them
//! can apply to all.

use std::collections::HashSet;

use kinfolio_catalog::{Part, Photo, PhotoId, View};

use crate::Core;
use crate::error::Result;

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
pub async fn item(core: &Core, id: PhotoId) -> Result<Item> {
    let read = move |view: &View| {
        let mut files = view.item(&id)?;
        files.retain(|file| *file != id);
        Ok(Item {
            others: view.photos(&files)?,
            parts: view.parts(&id)?,
        })
    };
    core.read(read).await
}

/// Whole items.
pub struct Items {
    /// All their files, each once.
    pub files: Vec<PhotoId>,
    /// The number of items.
    pub count: u64,
}

/// The items to which these photos belong.
pub async fn of(core: &Core, photos: Vec<PhotoId>) -> Result<Items> {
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
    core.read(read).await
}
