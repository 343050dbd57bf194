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
    FileHash, LabelCount, LabelKind, LinkId, PhotoFile, Revision, SettingsChange, View,
};
use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::query::{self, Found, QueryError};
use kinfolio_core::reading::{albums, labels, photo};
use kinfolio_core::writing::submit::CommitState;
use kinfolio_environment::now_ms;
use parking_lot::Mutex;
use tokio::time::Instant;

use crate::household::change_settings;
use crate::messages::SMART_ALBUM_ABOUT_HOME;
use crate::{Library, withheld};

pub use kinfolio_catalog::album::{Album, AlbumOrder, AlbumSetting};
pub use kinfolio_core::reading::albums::query;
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
pub(crate) type Members = Arc<[FileHash]>;

/// An album in the household's list.
#[derive(Clone, Debug)]
pub struct Listed {
    /// Its name.
    pub name: String,
    /// Number of photos that were added to it, without the trash.
    pub count: u64,
    /// Whether it has a link that works, through a PC or in a cloud.
    pub is_shared: bool,
    /// Its settings.
    pub album: Album,
    /// Its chosen cover, unless that photo has left it.
    pub cover: Option<PhotoFile>,
    /// The name that another device gave it at the same time as it got this one.
    pub replaced_name: Option<String>,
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
        let in_cloud = shared_in_cloud(view)?;
        let mut replaced = view.replaced_names(LabelKind::Albums)?;
        let listed = counts.into_iter().map(|label| {
            let album = settings.get(&label.name).cloned().unwrap_or_default();
            let cover = album.cover.map(|id| view.photo(&id)).transpose()?.flatten();
            let belongs = |photo: &PhotoFile| {
                !photo.trashed && (album.search.is_some() || photo.albums.contains(&label.name))
            };
            // The other name may have been that of an album of hidden photos, which was merged into this one.
            let mut replaced_name = replaced.remove(&label.name);
            if replaced_name.is_some() {
                let photos = view.with_label(LabelKind::Albums, &label.name)?;
                let has_hidden = withheld::is_among(view, photos.into_iter())?;
                replaced_name = replaced_name.filter(|_| !has_hidden);
            }
            Ok(Listed {
                is_shared: in_cloud.contains(&label.name)
                    || album.links.values().any(|link| !link.is_expired(now_ms())),
                cover: cover.filter(belongs),
                replaced_name,
                name: label.name,
                count: label.count,
                album,
            })
        });
        listed.collect::<Result<_>>()
    };
    library.core().read(read).await
}

/// The albums that have a link in a cloud that works.
fn shared_in_cloud(view: &View) -> Result<Vec<String>> {
    let (mut lists, orphaned) = (view.link_lists()?, view.orphaned_links()?);
    let links = view.cloud_links()?.into_iter();
    let open = links.filter(|link| {
        !link.progress.is_revoked
            && link.contents.expires_ms > now_ms()
            && !orphaned.contains(&LinkId(link.id))
    });
    Ok(open
        .filter_map(|link| lists.remove(&LinkId(link.id))?.album)
        .collect())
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
                // Photos from home must not join an album for other people because fewer of them tell where that is.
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

/// Records settings that are known to be valid.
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
    let now = members(library, &name).await?;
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
    let all = members(library, &known(library, name).await?).await?;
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
    let photos: Members = albums::members(library.searcher(), name, album)
        .await?
        .into();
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
