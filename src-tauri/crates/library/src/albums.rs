//! Albums as people arrange them: their photos in order, and their settings. [`labels`](crate::labels) creates, renames
//! and removes albums.
//!
//! An open album shows its cover, its period and a small map, and can be played as a slideshow. *Add photos* offers the
//! photos that are not in it yet, optionally only those from the same days.

mod overview;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use kinfolio_catalog::{
    FileHash, LabelCount, LabelKind, LabelRename, PhotoFile, Revision, SettingsChange, View,
    instant,
};
use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::gate::sent;
use kinfolio_core::reading::query::{self, Found, QueryError};
use kinfolio_core::reading::{labels, photo};
use kinfolio_core::writing::submit::CommitState;
use parking_lot::Mutex;
use tokio::time::Instant;

use crate::Library;
use crate::household::change_settings;
use crate::messages::SMART_ALBUM_ABOUT_HOME;

pub use kinfolio_catalog::album::{Album, AlbumOrder, AlbumSetting};
pub use overview::{Overview, overview};

/// The photos of this many albums are kept in memory.
const CACHED_MAX: usize = 8;

/// A search such as "last weekend" has other results later, without any change of the library.
const CACHED_FOR: Duration = Duration::from_secs(60);

type Albums = Arc<BTreeMap<String, Album>>;

/// The albums of one revision of the catalogue, because each request of a visitor needs them.
#[derive(Default)]
pub(crate) struct Cache(Mutex<Cached>);

#[derive(Default)]
struct Cached {
    revision: Option<Revision>,
    settings: Albums,
    photos: HashMap<String, (Instant, Members)>,
}

/// The photos of an album in its order. Hidden photos are never among them.
#[derive(Clone)]
pub(crate) struct Members {
    pub(crate) all: Arc<[FileHash]>,
    /// Those that its links show.
    pub(crate) shared: Arc<[FileHash]>,
    /// How many its links hold back until somebody agrees to new names of places.
    pub(crate) waiting: usize,
}

/// An album in the household's list.
#[derive(Clone, Debug)]
pub struct Listed {
    /// Its name.
    pub name: String,
    /// Number of photos that were added to it, without the trash.
    pub count: u64,
    /// Its settings.
    pub album: Album,
    /// Its chosen cover, unless that photo has left it.
    pub cover: Option<PhotoFile>,
}

/// The settings of all albums that have any.
pub(crate) fn settings(library: &Library) -> Result<Albums> {
    let view = library.core().projection().view();
    let mut cached = library.inner.albums.0.lock();
    if cached.revision != Some(view.revision()) {
        *cached = Cached {
            revision: Some(view.revision()),
            settings: Arc::new(view.albums()?),
            photos: HashMap::new(),
        };
    }
    Ok(Arc::clone(&cached.settings))
}

/// All albums by name. With `of_whole_photos`, files that belong together count as one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(library: &Library, of_whole_photos: bool) -> Result<Vec<Listed>> {
    let counts = counts(library, of_whole_photos).await?;
    let settings = settings(library)?;
    let read = move |view: &View| {
        let listed = counts.into_iter().map(|label| {
            let album = settings.get(&label.name).cloned().unwrap_or_default();
            let cover = album.cover.map(|id| view.photo(&id)).transpose()?.flatten();
            let belongs = |photo: &PhotoFile| {
                !photo.trashed && (album.search.is_some() || photo.albums.contains(&label.name))
            };
            Ok(Listed {
                cover: cover.filter(belongs),
                name: label.name,
                count: label.count,
                album,
            })
        });
        listed.collect::<Result<_>>()
    };
    library.core().read(read).await
}

/// The albums by name. One with a link is there even if none of its photos is shown, so that the link can be revoked.
async fn counts(library: &Library, of_whole_photos: bool) -> Result<Vec<LabelCount>> {
    let mut counts = labels::list(library.core(), LabelKind::Albums, of_whole_photos)
        .await?
        .value;
    for (name, album) in settings(library)?.iter() {
        if !album.links.is_empty()
            && let Err(at) = counts.binary_search_by(|one| one.name.cmp(name))
        {
            let name = name.clone();
            let count = 0;
            counts.insert(at, LabelCount { name, count });
        }
    }
    Ok(counts)
}

/// The query for the photos of an album.
pub fn query(name: &str, album: &Album) -> String {
    let added = query::term("album", name);
    match &album.search {
        Some(search) => format!("({added} OR ({search})) -is:trashed"),
        None => added,
    }
}

/// An album's name in the household's spelling.
pub(crate) async fn known(library: &Library, name: &str) -> Result<String> {
    let list = LabelKind::Albums;
    let label = labels::known(library.core(), list, list.label(name)?).await?;
    if counts(library, false)
        .await?
        .iter()
        .any(|one| one.name == label)
    {
        Ok(label)
    } else {
        Err(LibraryError::LabelUnknown { list, label })
    }
}

/// Checks new settings of an album. Returns its name in the household's spelling.
pub(crate) async fn checked(
    library: &Library,
    name: &str,
    settings: &[AlbumSetting],
) -> Result<String> {
    let name = known(library, name).await?;
    for setting in settings {
        match setting {
            AlbumSetting::Cover(Some(id)) => drop(photo::photo(library.core(), *id).await?),
            AlbumSetting::Search(search @ Some(alone)) => {
                // A link must not begin to show photos from home because fewer of them tell where that is.
                if query::parse(library.core(), alone)?.may_ask_for_homes(alone) {
                    let said = SMART_ALBUM_ABOUT_HOME.into();
                    return Err(LibraryError::BadQuery(QueryError { at: 0, said }));
                }
                let album = Album {
                    search: search.clone(),
                    ..Album::default()
                };
                query::parse(library.core(), &query(&name, &album))?;
            }
            _ => {}
        }
    }
    Ok(name)
}

/// A new search may make links show more, so it goes through `edit::album`.
pub(crate) async fn write(
    library: &Library,
    name: &str,
    settings: Vec<AlbumSetting>,
) -> Result<CommitState> {
    let albums = settings
        .into_iter()
        .map(|setting| (name.to_owned(), setting))
        .collect();
    let change = SettingsChange {
        albums,
        ..SettingsChange::default()
    };
    change_settings(library, change).await
}

/// Moves photos before another one, or to the end, and makes the album's order manual. The moved photos keep their
/// order among each other.
///
/// # Errors
/// The album is unknown, or the ledger cannot write.
pub async fn reorder(
    library: &Library,
    name: &str,
    moved: HashSet<FileHash>,
    before: Option<FileHash>,
) -> Result<CommitState> {
    let name = known(library, name).await?;
    let now = members(library, &name).await?.all;
    let at = now
        .iter()
        .position(|id| Some(*id) == before)
        .unwrap_or(now.len());
    let staying = |ids: &[FileHash]| {
        ids.iter()
            .copied()
            .filter(|id| !moved.contains(id))
            .collect::<Vec<_>>()
    };
    let photos: Vec<_> = now
        .iter()
        .copied()
        .filter(|id| moved.contains(id))
        .collect();
    let sequence = [staying(&now[..at]), photos.clone(), staying(&now[at..])].concat();
    let was_manual = settings(library)?
        .get(&name)
        .is_some_and(|album| album.order == AlbumOrder::Manual);
    let changed = vec![
        AlbumSetting::Order(AlbumOrder::Manual),
        AlbumSetting::Moved { photos, was_manual },
        AlbumSetting::Sequence(sequence),
    ];
    write(library, &name, changed).await
}

/// Up to `limit` photos of an album in its order, after skipping `from`. Files that belong together are one photo.
///
/// # Errors
/// The album is unknown, or the index fails.
pub async fn page(library: &Library, name: &str, from: usize, limit: usize) -> Result<Found> {
    let all = members(library, &known(library, name).await?).await?.all;
    page_of(library.core(), all, from, limit).await
}

pub(crate) async fn page_of(
    core: &Core,
    all: Arc<[FileHash]>,
    from: usize,
    limit: usize,
) -> Result<Found> {
    let read = move |view: &View| {
        let end = from.saturating_add(limit).min(all.len());
        let photos = view.photos(&all[from.min(end)..end])?;
        Ok(Found {
            height: view.height().unwrap_or(0),
            total: all.len() as u64,
            parts: photos
                .iter()
                .map(|photo| view.parts(&photo.id))
                .collect::<Result<_, _>>()?,
            photos,
            next: (end < all.len()).then(|| end.to_string()),
            ..Found::default()
        })
    };
    core.read(read).await
}

/// The photos that the links of the album with exactly this name show.
pub(crate) async fn shared(library: &Library, name: &str) -> Result<Arc<[FileHash]>> {
    Ok(members(library, name).await?.shared)
}

/// The photos of the album with exactly this name.
pub(crate) async fn members(library: &Library, name: &str) -> Result<Members> {
    let library = &library.without_hidden();
    let album = settings(library)?.get(name).cloned().unwrap_or_default();
    let revision = {
        let cached = library.inner.albums.0.lock();
        match cached.photos.get(name) {
            Some((read, photos)) if read.elapsed() < CACHED_FOR => return Ok(photos.clone()),
            _ => cached.revision,
        }
    };
    let found = query::all(library.searcher(), &query(name, &album), true).await?;
    // This comes before the search below. Otherwise a photo that is analysed between the two would pass both.
    let unanalysed = match album.search.clone() {
        Some(search) => {
            let (searcher, name, found) =
                (library.searcher().clone(), name.to_owned(), found.clone());
            let read =
                move |view: &View| sent::unanalysed(&searcher, view, (&name, &search), &found);
            library.core().read(read).await?
        }
        None => HashSet::new(),
    };
    let matching = match &album.search {
        Some(search) => query::all(library.searcher(), search, true).await?,
        None => Vec::new(),
    };
    let waiting = match &album.search {
        Some(search) => {
            let (view, name) = (library.core().view(), name.to_owned());
            Box::pin(sent::waiting(
                library.searcher(),
                &view,
                (&name, search),
                &found,
            ))
            .await?
        }
        None => HashSet::new(),
    };
    let label = LabelRename {
        list: LabelKind::Albums,
        from: name.to_owned(),
        to: None,
    };
    let read = move |view: &View| {
        // If this album has no photos, the search finds an album whose name differs only in case.
        let mut members = view.labelled(&label)?;
        members.extend(matching);
        let mut photos = Vec::with_capacity(found.len());
        for id in found {
            if members.contains(&id)
                || view
                    .files_of_photo(&id)?
                    .iter()
                    .any(|file| members.contains(file))
            {
                photos.push(id);
            }
        }
        in_order(view, &album, photos)
    };
    let all: Arc<[FileHash]> = library.core().read(read).await?.into();
    let shared = if waiting.is_empty() && unanalysed.is_empty() {
        all.clone()
    } else {
        all.iter()
            .copied()
            .filter(|id| !waiting.contains(id) && !unanalysed.contains(id))
            .collect()
    };
    let waiting = all.iter().filter(|id| waiting.contains(id)).count();
    let photos = Members {
        all,
        shared,
        waiting,
    };
    let mut cached = library.inner.albums.0.lock();
    if cached.revision == revision {
        if cached.photos.len() >= CACHED_MAX {
            cached.photos.clear();
        }
        cached
            .photos
            .insert(name.to_owned(), (Instant::now(), photos.clone()));
    }
    Ok(photos)
}

/// Sorts photos that are given newest first by their local times.
fn in_order(view: &View, album: &Album, photos: Vec<FileHash>) -> Result<Vec<FileHash>> {
    let timed = photos.into_iter().map(|id| Ok((id, view.taken_at(&id)?)));
    let mut timed = timed.collect::<Result<Vec<_>>>()?;
    instant::sort_newest_first(&mut timed, |(_, taken_at)| *taken_at);
    let mut photos = Vec::from_iter(timed.into_iter().map(|(id, _)| id));
    if album.order != AlbumOrder::Newest {
        photos.reverse();
    }
    match album.order {
        AlbumOrder::Oldest | AlbumOrder::Newest => {}
        AlbumOrder::Name => {
            let names = photos
                .iter()
                .map(|id| Ok((*id, view.photo(id)?.map(|photo| natural(&photo.name)))));
            let names = names.collect::<Result<HashMap<_, _>>>()?;
            photos.sort_by_key(|id| &names[id]);
        }
        AlbumOrder::Manual => {
            let places: HashMap<_, _> = album.sequence.iter().zip(0_usize..).collect();
            photos.sort_by_key(|id| places.get(id).copied().unwrap_or(usize::MAX));
        }
    }
    Ok(photos)
}

/// A key that sorts `Scan 2` before `scan 10`.
fn natural(name: &str) -> String {
    let letters: Vec<char> = name.to_lowercase().chars().collect();
    let runs = letters.chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());
    let padded = |run: &[char]| {
        if run[0].is_ascii_digit() {
            format!("{:0>20}", String::from_iter(run))
        } else {
            String::from_iter(run)
        }
    };
    runs.map(padded).collect()
}
