//! The photos that a link shows: those of its published list that are still in its album, in the album's order.
//!
//! Replay takes a photo off a list when it leaves an album. It cannot run a smart album's search, so the code that
//! reads the list records that. Otherwise a photo that has lost its fifth star would return with that star.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use kinfolio_catalog::album::Album;
use kinfolio_catalog::narrowing::may_be_shown;
use kinfolio_catalog::publication::{ListEntry, PublishedList};
use kinfolio_catalog::{FileHash, LinkId, Publication, PublishedPhoto, Revision, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::albums;
use kinfolio_core::reading::query::{self, Searcher};
use kinfolio_core::writing::publishing::{self, Audience};
use parking_lot::Mutex;
use tokio::time::Instant;

use crate::Sharing;

/// The most records that are in memory at a time.
pub(crate) const PHOTOS_PER_STEP: usize = 2_000;

/// The lists of this many links are kept in memory.
const CACHED_MAX: usize = 8;

/// A search such as "last weekend" has other results later, without any change of the library.
const CACHED_FOR: Duration = Duration::from_secs(60);

/// What a link shows.
#[derive(Debug, Default)]
pub struct List {
    /// The current versions of its photos, in their order.
    pub order: Vec<FileHash>,
    /// What is published of each.
    pub photos: HashMap<FileHash, PublishedPhoto>,
}

/// The lists of one revision of the catalogue, because each request of a visitor needs one.
#[derive(Default)]
pub(crate) struct Cache(Mutex<HashMap<LinkId, Cached>>);

/// A list, with the revision from which it was read, and when.
type Cached = (Revision, Instant, Arc<List>);

/// An album beside the lists of some of its links.
pub(crate) struct Compared {
    pub(crate) settings: Album,
    /// The album's photos, the newest first.
    pub(crate) members: Vec<FileHash>,
    /// The entries of each link.
    pub(crate) lists: Vec<BTreeMap<FileHash, ListEntry>>,
}

/// What a link to this album shows now.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn of(sharing: &Sharing, link: LinkId, album: &str) -> Result<Arc<List>> {
    let revision = sharing.view().revision();
    let cache = &sharing.state.lists.0;
    if let Some((cached, read, list)) = cache.lock().get(&link)
        && *cached == revision
        && read.elapsed() < CACHED_FOR
    {
        return Ok(list.clone());
    }
    let Compared {
        settings,
        mut members,
        lists,
    } = compare(sharing, album, vec![link]).await?;
    let published = lists
        .into_iter()
        .flatten()
        .filter_map(|(id, entry)| Some((id, entry.photo?)));
    let mut published = HashMap::<_, _>::from_iter(published);
    let photos = HashMap::from_iter(members.iter().filter_map(|id| published.remove_entry(id)));
    members.retain(|id| photos.contains_key(id));
    let order = sharing
        .read(move |view| albums::in_order(view, &settings, members))
        .await?;
    let list = Arc::new(List { order, photos });
    let mut cache = cache.lock();
    if cache.len() >= CACHED_MAX {
        cache.clear();
    }
    cache.insert(link, (revision, Instant::now(), list.clone()));
    Ok(list)
}

/// Reads an album and these lists, and withdraws the photos that its search no longer finds, or for which a cropped
/// file is shown now.
pub(crate) async fn compare(
    sharing: &Sharing,
    album: &str,
    links: Vec<LinkId>,
) -> Result<Compared> {
    let (name, ids) = (album.to_owned(), links.clone());
    let read = move |view: &View| {
        let known = view.link_lists()?;
        let mut lists = Vec::new();
        for link in &ids {
            // The album may have got another name since the caller looked.
            let is_its = known
                .get(link)
                .is_some_and(|link| link.album.as_ref() == Some(&name));
            lists.push(if is_its {
                view.list_entries(*link)?
            } else {
                BTreeMap::new()
            });
        }
        Ok((
            view.revision(),
            lists,
            view.albums()?.remove(&name).unwrap_or_default(),
        ))
    };
    let (revision, lists, settings) = sharing.read(read).await?;
    let published = lists
        .iter()
        .flatten()
        .filter(|(_, entry)| entry.photo.is_some());
    let published = Vec::from_iter(published.map(|(id, _)| *id));
    // The new version of a dog's photo is missing from `thing:dog` only until it is analysed, so it has not left.
    // Neither has any photo on a restored PC that has no findings yet.
    let mut staying = unanalysed(&sharing.searcher, &settings, published, false).await?;
    let members = match albums::newest_first(&sharing.searcher, album, &settings).await {
        // A search stops being valid when its field is removed.
        Err(LibraryError::BadQuery(_)) => {
            albums::newest_first(&sharing.searcher, album, &Album::default()).await?
        }
        members => members?,
    };
    staying.extend(&members);
    let mut withdrawals = Vec::new();
    let view = sharing.view();
    // If the library has changed between the lists and the search, a photo may only seem to have left.
    if view.revision() == revision && sharing.may_record() {
        for (link, list) in links.into_iter().zip(&lists) {
            let mut withdrawn = Vec::new();
            for (id, entry) in list.iter().filter(|(id, _)| !staying.contains(id)) {
                if let Some(photo) = &entry.photo
                    && view.contains(id)?
                    && (!photo.is_added || view.still_published(photo)?.is_none())
                {
                    withdrawn.push(*id);
                }
            }
            withdrawals.push(Publication {
                withdrawn,
                ..Publication::of(link)
            });
        }
    }
    drop(view);
    // Visitors do not get these photos either way, and the next reader tries again.
    let _ = publishing::write(sharing, withdrawals).await;
    Ok(Compared {
        settings,
        members,
        lists,
    })
}

/// Those of `photos` for which recognition has not yet looked for what an album's search asks for, or for what it
/// `excludes`.
async fn unanalysed(
    searcher: &Searcher,
    album: &Album,
    photos: Vec<FileHash>,
    excludes: bool,
) -> Result<HashSet<FileHash>> {
    let search = album
        .search
        .as_ref()
        .and_then(|search| query::parse(searcher, search).ok());
    let kinds = match search {
        Some(search) if excludes => search.excludes_by(),
        Some(search) => search.asks_for(),
        None => return Ok(HashSet::new()),
    };
    let findings = searcher.clone();
    let read = move |view: &View| {
        let mut unanalysed = HashSet::new();
        for kind in kinds {
            unanalysed.extend(findings.unanalysed(view, kind, &photos, excludes)?);
        }
        Ok(unanalysed)
    };
    searcher.read(read).await
}

/// Those of a smart album's `photos` that may be in it only because recognition has not looked at them. For example, a
/// new photo of Anna matches `-person:anna` until its faces are analysed. Such photos are not offered for sharing.
pub(crate) async fn doubtful(
    searcher: &Searcher,
    name: &str,
    album: &Album,
    photos: &[FileHash],
) -> Result<HashSet<FileHash>> {
    let unanalysed = Vec::from_iter(unanalysed(searcher, album, photos.to_vec(), true).await?);
    let name = name.to_owned();
    let read = move |view: &View| {
        let mut doubtful = HashSet::new();
        for chunk in unanalysed.chunks(PHOTOS_PER_STEP) {
            let only_found = view
                .photos(chunk)?
                .into_iter()
                .filter(|photo| !photo.albums.contains(&name));
            doubtful.extend(only_found.map(|photo| photo.id));
        }
        Ok(doubtful)
    };
    searcher.read(read).await
}

/// The photos of an album that a new link publishes, in their order.
///
/// # Errors
/// Its search is not valid, or the catalogue or the index cannot be read.
pub async fn to_publish(searcher: &Searcher, name: &str) -> Result<Vec<FileHash>> {
    let album = searcher.view().albums()?.remove(name).unwrap_or_default();
    let mut photos = albums::members(searcher, name, album.clone()).await?;
    let doubtful = doubtful(searcher, name, &album, &photos).await?;
    if album.search.is_some() {
        // A photo that was analysed since the first search would otherwise pass both that and the check for doubts.
        let still = HashSet::<_>::from_iter(albums::members(searcher, name, album).await?);
        photos.retain(|id| still.contains(id) && !doubtful.contains(id));
    }
    Ok(photos)
}

/// The publication of these photos as they are now.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn publication(
    searcher: &Searcher,
    audience: Audience,
    ids: Vec<FileHash>,
) -> Result<Publication> {
    let read = move |view: &View| {
        let mut photos = Vec::new();
        for chunk in ids.chunks(PHOTOS_PER_STEP) {
            for photo in view
                .photos(chunk)?
                .iter()
                .filter(|photo| may_be_shown(photo))
            {
                photos.push(audience.get(view, photo)?);
            }
        }
        Ok(Publication {
            photos,
            ..Publication::of(audience.link)
        })
    };
    searcher.read(read).await
}

/// Records what has left the smart albums of all links, also of those in a cloud.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn follow_searches(sharing: &Sharing) -> Result<()> {
    follow_searches_of(sharing, |_| true).await
}

/// The same for some links.
pub(crate) async fn follow_searches_of(
    sharing: &Sharing,
    is_meant: fn(&PublishedList) -> bool,
) -> Result<()> {
    let view = sharing.view();
    let (albums, mut lists) = (view.albums()?, view.link_lists()?);
    drop(view);
    lists.retain(|_, link| is_meant(&link.list));
    for (name, _) in albums.iter().filter(|(_, album)| album.search.is_some()) {
        let links = lists
            .iter()
            .filter(|(_, link)| link.album.as_ref() == Some(name));
        let links = Vec::from_iter(links.map(|(id, _)| *id));
        if !links.is_empty() {
            compare(sharing, name, links).await?;
        }
    }
    Ok(())
}
