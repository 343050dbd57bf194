//! The library as folders that can only be read: by year and month, by album, and by person.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_catalog::View;
use kinfolio_catalog::{LabelKind, PhotoFile, Revision};
use kinfolio_core::error::Result;
use kinfolio_core::reading::{labels, query};
use parking_lot::Mutex;

use crate::phones::inbox::{Content, Entry};
use crate::{Library, albums};

/// The folders at the top.
pub const TOPS: [&str; 3] = ["Albums", "People", "Years"];

/// Stands for a slash in the name of a folder.
const SLASH: &str = "\u{2215}";

/// The entries of a folder by name.
pub type Listing = Arc<BTreeMap<String, Entry>>;

/// Keeps the last folder, because programs ask for each of its files in turn.
#[derive(Default)]
pub struct FolderView(Mutex<Option<(Revision, Vec<String>, Listing)>>);

impl FolderView {
    /// The entries of the folder with these parts. A folder that does not exist has none.
    ///
    /// # Errors
    /// The index fails, or the folder has too many photos.
    pub async fn list(&self, library: &Library, parts: &[&str]) -> Result<Listing> {
        let revision = library.core().projection().view().revision();
        if let Some((.., listing)) = self
            .0
            .lock()
            .as_ref()
            .filter(|(at, of, _)| *at == revision && of == parts)
        {
            return Ok(Arc::clone(listing));
        }
        let listing = Arc::new(read(library, parts).await?);
        if listing
            .values()
            .any(|entry| entry.content != Content::Folder)
        {
            *self.0.lock() = Some((
                revision,
                parts.iter().map(|&part| part.to_owned()).collect(),
                Arc::clone(&listing),
            ));
        }
        Ok(listing)
    }
}

async fn read(library: &Library, parts: &[&str]) -> Result<BTreeMap<String, Entry>> {
    let months = async || -> Result<BTreeSet<String>> {
        Ok(library
            .core()
            .read(|view| Ok(view.with_archived().months()?))
            .await?
            .iter()
            .map(|one| one.month.to_string())
            .collect())
    };
    let label = |name: &str| name.replace(SLASH, "/");
    let ids = match *parts {
        ["Albums"] => {
            return Ok(folders(
                albums::list(library, false)
                    .await?
                    .into_iter()
                    .map(|album| album.name),
            ));
        }
        ["People"] => {
            let people = labels::list(library.core(), LabelKind::People, false).await?;
            return Ok(folders(people.value.into_iter().map(|person| person.name)));
        }
        ["Years"] => {
            return Ok(folders(
                months()
                    .await?
                    .iter()
                    .filter_map(|month| Some(month.rsplit_once('-')?.0.to_owned())),
            ));
        }
        ["Years", year] => {
            let of_year = months()
                .await?
                .into_iter()
                .filter(|month| month.rsplit_once('-').is_some_and(|(of, _)| of == year));
            return Ok(folders(of_year));
        }
        ["Albums", name] => {
            let all = albums::list(library, false).await?;
            let name = label(name);
            match all.iter().find(|album| album.name == name) {
                Some(album) => {
                    query::all(
                        library.searcher(),
                        &albums::query(&album.name, &album.album),
                        false,
                    )
                    .await?
                }
                None => Vec::new(),
            }
        }
        ["People", name] => {
            query::all(
                library.searcher(),
                &query::term("person", &label(name)),
                false,
            )
            .await?
        }
        ["Years", _, month] => match month.parse() {
            Ok(month) => {
                library
                    .core()
                    .read(move |view| {
                        Ok(view
                            .with_archived()
                            .month(month, 0, usize::MAX)?
                            .iter()
                            .map(|row| row.id)
                            .collect())
                    })
                    .await?
            }
            Err(_) => Vec::new(),
        },
        _ => Vec::new(),
    };
    let read = move |view: &View| {
        let mut open = Vec::new();
        for photo in view.photos(&ids)? {
            // A program that copies the folder would fail at each such file.
            if !view.withholds_content(&photo)? {
                open.push(photo);
            }
        }
        Ok(files(open))
    };
    library.core().read(read).await
}

fn folders(names: impl Iterator<Item = String>) -> BTreeMap<String, Entry> {
    let names = names.filter(|name| !matches!(name.as_str(), "." | ".."));
    names
        .map(|name| (name.replace('/', SLASH), Entry::FOLDER))
        .collect()
}

/// Of photos with the same name, the first that was added keeps it. The others get the beginning of their id.
fn files(mut photos: Vec<PhotoFile>) -> BTreeMap<String, Entry> {
    photos.sort_by_key(|photo| (photo.block.unwrap_or(u64::MAX), photo.id));
    let mut all = BTreeMap::new();
    let mut taken = BTreeSet::new();
    for photo in photos {
        let mut name = photo.name.replace('/', SLASH);
        if !taken.insert(name.to_lowercase()) || matches!(name.as_str(), "" | "." | "..") {
            let at = name.rfind('.').unwrap_or(name.len());
            name.insert_str(at, &format!(" ({})", &photo.id.to_string()[..8]));
        }
        let modified = jiff::Timestamp::from_millisecond(photo.taken_at.wall_ms.max(0))
            .unwrap_or_default()
            .into();
        all.insert(
            name,
            Entry {
                size: photo.size,
                modified,
                content: Content::Photo(photo.id),
            },
        );
    }
    all
}
