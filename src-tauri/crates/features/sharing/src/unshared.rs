//! The changes that are not shared yet. They are recorded nowhere: they are what differs between an album and the lists
//! of its links. So it does not matter how a change came about, or on which device.
//!
//! The id of a change is a hash of what it would publish. An answer therefore applies only to what the person has seen.
//! If Lightroom writes another caption meanwhile, that is a new change.

mod remembered;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use kinfolio_catalog::narrowing::may_be_shown;
use kinfolio_catalog::publication::ListEntry;
use kinfolio_catalog::{
    FileHash, LinkId, PhotoChange, PhotoFile, Publication, PublishedPhoto, View, WaitingId,
};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::writing::publishing::{self, Audience, audiences};
use kinfolio_core::writing::submit::CommitState;
use sha2::{Digest, Sha256};

use crate::Sharing;
use crate::lists::{self, Compared, PHOTOS_PER_STEP};
use crate::shown::has_same_picture;
use remembered::Comparisons;
pub(crate) use remembered::Remembered;

/// A change that the visitors of an album do not get.
#[derive(Clone, Debug)]
pub struct Change {
    /// Its id.
    pub id: WaitingId,
    /// The album's current name.
    pub album: String,
    /// Why they do not get it.
    pub why: Why,
    /// What it is about.
    pub what: What,
    /// The links that lack it.
    audiences: Vec<Audience>,
}

/// Why visitors get less than the album has. A later one says more than an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Why {
    /// They get the value or version that was published.
    Differs,
    /// This device cannot reach the published version, so they may not get the photo.
    VersionAway,
    /// The photo has joined the album.
    New,
    /// The photo was taken off the link.
    Withdrawn,
    /// The album was renamed, or merged into another one.
    Renamed,
}

/// What a change is about.
#[derive(Clone, Debug)]
pub enum What {
    /// The album has another name than this published one.
    Title(String),
    /// A photo.
    Photo(Box<PhotoDifference>),
}

/// How a photo differs from what is published of it.
#[derive(Clone, Debug)]
pub struct PhotoDifference {
    /// The name of its file.
    pub name: String,
    /// The photo as it would be published.
    pub now: PublishedPhoto,
    /// What each link that lacks the change has instead. `None` if it does not have the photo.
    published: Vec<Option<PublishedPhoto>>,
    has_other_file: bool,
}

impl PhotoDifference {
    /// Whether visitors get another version of the file, or only a copy instead of the original.
    pub fn is_other_version(&self) -> bool {
        self.published.iter().all(Option::is_some) && self.has_other_file
    }
}

impl Change {
    /// The values that visitors would get by it.
    pub fn values(&self) -> Option<PhotoChange> {
        let What::Photo(photo) = &self.what else {
            return None;
        };
        let now = &photo.now;
        let mut values = PhotoChange::default();
        for (audience, published) in self.audiences.iter().zip(&photo.published) {
            let Some(published) = published else {
                values.add_albums = vec![self.album.clone()];
                values.caption = values
                    .caption
                    .or(Some(now.caption.clone()).filter(|text| !text.is_empty()));
                continue;
            };
            if published.caption != now.caption {
                values.caption = Some(now.caption.clone());
            }
            if published.taken_at != now.taken_at {
                values.taken_at = Some(now.taken_at);
            }
            if published.adjustments != now.adjustments {
                values.adjustments = Some(now.adjustments);
            }
            if audience.gets_originals && published.position != now.position {
                values.position = Some(now.position);
            }
        }
        Some(values)
    }
}

fn id_of(parts: &[&str]) -> WaitingId {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    let hash = hash.finalize();
    WaitingId(std::array::from_fn(|at| hash[at]))
}

/// What is recorded when these values are left out. It lacks the album, so that they stay left out after a rename.
fn id_of_values(photo: &PublishedPhoto) -> WaitingId {
    let position = photo
        .position
        .map(|at| format!("{} {}", at.lat, at.lon))
        .unwrap_or_default();
    let (file, adjustments, taken_at) = (
        photo.file.to_string(),
        photo.adjustments.to_string(),
        photo.taken_at.to_string(),
    );
    id_of(&[&file, &adjustments, &photo.caption, &taken_at, &position])
}

/// The changes of one album, or of all. They are by album, and the oldest photo comes first.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn list(sharing: &Sharing, only: Option<&str>) -> Result<Vec<Arc<Change>>> {
    let mut remembered = sharing.state.remembered.lock().await;
    let before = std::mem::take(&mut *remembered);
    *remembered = sharing.read(move |view| before.follow(view)).await?;
    let view = sharing.view();
    let (mut all, lists) = (audiences(&view)?, view.link_lists()?);
    drop(view);
    remembered
        .albums
        .retain(|album, _| all.iter().any(|audience| audience.album == *album));
    all.retain(|audience| only.is_none_or(|album| audience.album == album));
    let mut changes = Vec::new();
    for audiences in all.chunk_by(|one, next| one.album == next.album) {
        let album = &audiences[0].album;
        let id = id_of(&[album]);
        let lacks_name = |audience: &&Audience| {
            lists
                .get(&audience.link)
                .is_some_and(|link| link.list.title != *album && link.list.left_out != Some(id))
        };
        let renamed = Vec::from_iter(audiences.iter().filter(lacks_name).cloned());
        if let Some(first) = renamed.first() {
            let what = What::Title(lists[&first.link].list.title.clone());
            changes.push(Arc::new(Change {
                id,
                album: album.clone(),
                why: Why::Renamed,
                what,
                audiences: renamed,
            }));
        }
        let known = remembered.albums.remove(album).unwrap_or_default();
        let (known, of_photos) = of_photos(sharing, audiences.to_vec(), known).await?;
        remembered.albums.insert(album.clone(), known);
        changes.extend(of_photos);
    }
    let count = changes.len() as u64;
    if only.is_none() && sharing.state.unshared.swap(count, Ordering::Relaxed) != count {
        (sharing.state.listener)(());
    }
    Ok(changes)
}

/// How many changes are not shared yet. In a process that stays open, the status never waits for this, so the number
/// can be a moment behind.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn count(sharing: &Sharing) -> Result<u64> {
    if !sharing.state.is_node {
        list(sharing, None).await?;
    }
    Ok(sharing.state.unshared.load(Ordering::Relaxed))
}

/// The changes of the photos of the one album that these `audiences` have.
async fn of_photos(
    sharing: &Sharing,
    audiences: Vec<Audience>,
    mut known: Comparisons,
) -> Result<(Comparisons, Vec<Arc<Change>>)> {
    let album = audiences[0].album.clone();
    let links = Vec::from_iter(audiences.iter().map(|audience| audience.link));
    let Compared {
        settings,
        mut members,
        lists,
    } = lists::compare(sharing, &album, links.clone()).await?;
    let doubtful = lists::doubtful(&sharing.searcher, &album, &settings, &members).await?;
    members.retain(|id| !doubtful.contains(id));
    let core = sharing.clone();
    let read = move |view: &View| {
        known.follow(links, lists);
        let unknown = members
            .iter()
            .copied()
            .filter(|id| !known.photos.contains_key(id));
        let mut fleeting = Vec::new();
        for chunk in view
            .in_import_order(unknown.collect())?
            .chunks(PHOTOS_PER_STEP)
        {
            for photo in view.photos(chunk)?.into_iter().filter(may_be_shown) {
                let (id, is_pending) = (photo.id, photo.pending);
                let change = of_photo(&core, view, photo, audiences.iter().zip(known.lists()))?;
                // A pending edit can be dropped, and a version can come into reach, without a change of the photo.
                let is_version = |change: &Change| matches!(&change.what, What::Photo(photo) if photo.has_other_file);
                if is_pending || change.as_ref().is_some_and(is_version) {
                    fleeting.push(id);
                }
                known.photos.insert(id, change.map(Arc::new));
            }
        }
        let changes = Vec::from_iter(
            members
                .iter()
                .rev()
                .filter_map(|id| known.photos.get(id)?.clone()),
        );
        for id in &fleeting {
            known.photos.remove(id);
        }
        Ok((known, changes))
    };
    sharing.read(read).await
}

fn of_photo<'a>(
    core: &Core,
    view: &View,
    photo: PhotoFile,
    links: impl Iterator<Item = (&'a Audience, &'a BTreeMap<FileHash, ListEntry>)>,
) -> Result<Option<Change>> {
    let (mut audiences, mut published) = (Vec::new(), Vec::new());
    let mut why = Why::Differs;
    let mut has_other_file = false;
    let mut now = PublishedPhoto {
        position: photo.position,
        ..PublishedPhoto::of(&photo)
    };
    for (audience, list) in links {
        let entry = list.get(&photo.id);
        let listed = entry.and_then(|entry| entry.photo.as_ref());
        let left = match listed {
            Some(listed) => listed.narrowed(&photo, view.reframing(&listed.file, &photo.id)?),
            None => None,
        };
        let left_out = entry.and_then(|entry| entry.left_out);
        let lacks_file = match &left {
            Some(left) if left.file != now.file => true,
            Some(left) => {
                audience.gets_originals
                    && !left.has_original
                    && view.may_send_original(&now, &photo)?
            }
            None => false,
        };
        let is_settled = match &left {
            Some(left) => {
                let position = now.position.filter(|_| audience.gets_originals);
                let values = |one: &PublishedPhoto| (one.adjustments, one.taken_at);
                !lacks_file
                    && (values(left), &left.caption, left.position)
                        == (values(&now), &now.caption, position)
                    || left_out.is_some_and(|id| id == id_of_values(&now))
            }
            // A person who leaves out a photo means the photo, whatever becomes of its caption.
            None => left_out.is_some() && listed.is_none(),
        };
        if is_settled {
            continue;
        }
        why = why.max(match (&left, entry) {
            (Some(left), _) if is_away(core, view, &left.file, &photo)? => Why::VersionAway,
            (Some(_), _) => Why::Differs,
            (None, Some(_)) => Why::Withdrawn,
            (None, None) => Why::New,
        });
        has_other_file |= lacks_file;
        audiences.push(audience.clone());
        published.push(left);
    }
    let Some(album) = audiences.first().map(|audience| audience.album.clone()) else {
        return Ok(None);
    };
    now.is_added = publishing::is_in_album(view, &photo, &album)?;
    now.has_original = view.may_send_original(&now, &photo)?;
    let id = id_of(&[&album, &id_of_values(&now).to_string()]);
    let what = What::Photo(Box::new(PhotoDifference {
        name: photo.name,
        now,
        published,
        has_other_file,
    }));
    Ok(Some(Change {
        id,
        album,
        why,
        what,
        audiences,
    }))
}

/// Whether the picture of a published version is neither here, nor in a backup, nor on a device that is on.
fn is_away(core: &Core, view: &View, version: &FileHash, now: &PhotoFile) -> Result<bool> {
    if *version == now.id
        || core.stores().originals.holds(version)
        || view
            .photo(version)?
            .is_some_and(|version| has_same_picture(&version, now))
    {
        return Ok(false);
    }
    let copies = view.copies_in_household(version)?;
    let members = core.node().status().members;
    let mut others = members
        .iter()
        .filter(|member| member.reachable && member.id != core.device());
    let has_it = |device| {
        copies.devices.iter().any(|(one, _)| *one == device) || copies.in_place.contains(&device)
    };
    Ok(copies.backups.is_empty() && !others.any(|member| has_it(member.id)))
}

/// Shares the changes with these ids, or leaves them out. Returns how many of them still were not shared.
///
/// # Errors
/// The ledger cannot write.
pub async fn answer(
    sharing: &Sharing,
    ids: &BTreeSet<WaitingId>,
    shares: bool,
) -> Result<(u64, CommitState)> {
    let mut changes = list(sharing, None).await?;
    let unshared = changes.len();
    changes.retain(|change| ids.contains(&change.id));
    let mut edits = BTreeMap::<LinkId, Publication>::new();
    for change in &changes {
        for audience in &change.audiences {
            let edit = edits
                .entry(audience.link)
                .or_insert_with(|| Publication::of(audience.link));
            match (&change.what, shares) {
                (What::Title(_), true) => edit.title = Some(change.album.clone()),
                (What::Title(_), false) => edit.left_out.push((None, change.id)),
                (What::Photo(photo), true) => edit.photos.push(PublishedPhoto {
                    position: photo.now.position.filter(|_| audience.gets_originals),
                    has_original: photo.now.has_original && audience.gets_originals,
                    ..photo.now.clone()
                }),
                (What::Photo(photo), false) => {
                    edit.left_out
                        .push((Some(photo.now.file), id_of_values(&photo.now)));
                }
            }
        }
    }
    let state = publishing::write(sharing, edits.into_values().collect()).await?;
    sharing
        .state
        .unshared
        .store((unshared - changes.len()) as u64, Ordering::Relaxed);
    (sharing.state.listener)(());
    Ok((changes.len() as u64, state))
}
