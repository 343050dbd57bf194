//! Adds to the lists that links show. Nothing else does, and each caller has a person's word for it.
//!
//! A photo is published after the edit that it belongs to is written. If the process ends in between, the album says
//! that the change is not shared yet.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::narrowing::may_be_shown;
use kinfolio_catalog::{
    FileHash, LibraryEdit, LinkId, PhotoChange, PhotoFile, Publication, PublishedPhoto, View,
};
use kinfolio_environment::now_ms;
use kinfolio_messages::Message;

use crate::error::{Code, FeatureError, Result};
use crate::writing::submit::{CommitState, edit_context, send};
use crate::{Core, messages};

/// Publications are written in edits of about this many bytes.
const EDIT_BYTES: usize = 400_000;

/// What a published photo takes at most, besides its caption.
const PHOTO_BYTES: usize = 160;

/// Whether a person wants the visitors of links to get a change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Share {
    /// The change is made at home only.
    #[default]
    No,
    /// The same, but a change that puts photos into a shared album is refused, so that the person can be asked.
    Ask,
    /// What the change sets is published.
    Yes,
}

/// A change was refused, because a person wants to be asked first.
#[derive(Debug, thiserror::Error)]
#[error(
    "nothing was changed, because {0}: repeat the request with `share=yes`, or without `share` to keep them at home"
)]
pub struct ShowsMore(Message);

impl FeatureError for ShowsMore {
    fn code(&self) -> Code {
        Code::Conflict("shown_through_link")
    }

    fn said(&self) -> Option<Message> {
        Some(self.0.clone())
    }
}

/// The visitors of a link through a PC.
#[derive(Clone, Debug)]
pub struct Audience {
    /// Their link.
    pub link: LinkId,
    /// The current name of its album.
    pub album: String,
    /// Whether they may download originals, and so learn positions.
    pub gets_originals: bool,
}

/// The links through a PC that have not ended, by album.
///
/// # Errors
/// The catalogue cannot be read.
pub fn audiences(view: &View) -> Result<Vec<Audience>> {
    let mut all = Vec::new();
    for (name, album) in view.albums()? {
        let open = album
            .links
            .iter()
            .filter(|(_, link)| !link.is_expired(now_ms()));
        all.extend(open.map(|(hash, link)| Audience {
            link: LinkId::of(hash),
            album: name.clone(),
            gets_originals: link.originals,
        }));
    }
    Ok(all)
}

impl Audience {
    /// What they get of a photo if it is published as it is now.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn get(&self, view: &View, photo: &PhotoFile) -> Result<PublishedPhoto> {
        let mut published = PublishedPhoto {
            position: photo.position.filter(|_| self.gets_originals),
            is_added: is_in_album(view, photo, &self.album)?,
            ..PublishedPhoto::of(photo)
        };
        published.has_original =
            self.gets_originals && view.may_send_original(&published, photo)?;
        Ok(published)
    }

    /// The photos with these files that may be shown and that they do not get yet.
    fn lacking(&self, view: &View, files: &[FileHash]) -> Result<Vec<PhotoFile>> {
        let mut lacking = BTreeSet::new();
        for file in files {
            if let Some(id) = view.files_of_photo(file)?.first()
                && view.published(self.link, id)?.is_none()
            {
                lacking.insert(*id);
            }
        }
        let mut photos = view.photos(&Vec::from_iter(lacking))?;
        photos.retain(may_be_shown);
        Ok(photos)
    }

    /// The photos with these files that are in their album and that they do not get yet, as they are now.
    fn additions(&self, view: &View, files: &[FileHash]) -> Result<Vec<PublishedPhoto>> {
        let mut added = Vec::new();
        for photo in self.lacking(view, files)? {
            added.extend(Some(self.get(view, &photo)?).filter(|photo| photo.is_added));
        }
        Ok(added)
    }
}

/// Whether somebody has put a photo, or another file of it, into an album.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_in_album(view: &View, photo: &PhotoFile, album: &String) -> Result<bool> {
    if photo.albums.contains(album) {
        return Ok(true);
    }
    let parts = view.photos(&view.files_of_photo(&photo.id)?[1..])?;
    Ok(parts.iter().any(|part| part.albums.contains(album)))
}

fn changes(edits: &[LibraryEdit]) -> impl Iterator<Item = (&Vec<FileHash>, &PhotoChange)> {
    edits.iter().filter_map(|edit| match edit {
        LibraryEdit::Change { photos, change } => Some((photos, change)),
        _ => None,
    })
}

/// Checks that these edits put no photo into a shared album. It blocks.
///
/// # Errors
/// [`ShowsMore`], or the catalogue cannot be read.
pub fn expect_nothing_to_ask(view: &View, edits: &[LibraryEdit]) -> Result<()> {
    let (mut albums, mut photos) = (BTreeSet::new(), BTreeSet::new());
    for audience in audiences(view)? {
        for (files, _) in
            changes(edits).filter(|(_, change)| change.add_albums.contains(&audience.album))
        {
            for photo in audience.lacking(view, files)? {
                albums.insert(audience.album.clone());
                photos.insert(photo.id);
            }
        }
    }
    let albums = Vec::from_iter(albums).join(", ");
    let warning = match photos.len() {
        0 => return Ok(()),
        1 => messages::LINK_SHOWS_ONE_MORE.with("albums", albums),
        count => messages::LINK_SHOWS_MORE
            .with("albums", albums)
            .with("count", count),
    };
    Err(ShowsMore(warning).into())
}

/// Publishes what these edits have set, and nothing else. For example, turning a photo does not publish the caption
/// that Lightroom has written into it. `before` is the view without the edits.
///
/// # Errors
/// The ledger cannot write.
pub async fn share_edits(core: &Core, before: View, edits: Vec<LibraryEdit>) -> Result<()> {
    let read = move |view: &View| {
        let mut all = Vec::new();
        for audience in audiences(view)? {
            let mut photos = BTreeMap::new();
            for (files, change) in changes(&edits) {
                // The person has been asked only about the albums that the photos are put into.
                if !change.add_albums.is_empty() && !change.add_albums.contains(&audience.album) {
                    continue;
                }
                let mut found = updates((&before, view), &audience, files, change)?;
                if change.add_albums.contains(&audience.album) {
                    found.extend(audience.additions(view, files)?);
                }
                photos.extend(found.into_iter().map(|photo| (photo.file, photo)));
            }
            all.push(Publication {
                photos: photos.into_values().collect(),
                ..Publication::of(audience.link)
            });
        }
        Ok(all)
    };
    write(core, core.read(read).await?).await.map(drop)
}

/// The published photos among `files`, with the values that `change` has set.
fn updates(
    (before, view): (&View, &View),
    audience: &Audience,
    files: &[FileHash],
    change: &PhotoChange,
) -> Result<Vec<PublishedPhoto>> {
    let sets_values =
        change.caption.is_some() || change.taken_at.is_some() || change.position.is_some();
    let mut updated = Vec::new();
    if !sets_values && change.adjustments.is_none() && change.version.is_none() {
        return Ok(updated);
    }
    for file in files {
        let Some(mut photo) = before.published(audience.link, file)? else {
            continue;
        };
        let Some(record) = view.photo(&view.current(file)?)? else {
            continue;
        };
        let now = audience.get(view, &record)?;
        if change.version.is_some() {
            (photo.file, photo.adjustments) = (now.file, now.adjustments);
            photo.has_original = now.has_original;
        } else if change.adjustments.is_some() && view.reframing(&photo.file, &now.file)?.is_none()
        {
            // Turning a photo does not publish a crop that was reset at home before.
            let earlier = before.adjustments(&now.file)?;
            let turns = (1..4).find(|turns| earlier.turned(*turns) == now.adjustments);
            photo.adjustments =
                turns.map_or(now.adjustments, |turns| photo.adjustments.turned(turns));
        }
        photo.caption = change
            .caption
            .as_ref()
            .map_or(photo.caption, |_| now.caption);
        photo.taken_at = change.taken_at.map_or(photo.taken_at, |_| now.taken_at);
        photo.position = change.position.map_or(photo.position, |_| now.position);
        updated.push(photo);
    }
    Ok(updated)
}

/// Publishes the photos with these files through the links of those `albums` that they are in. A photo that visitors
/// have already stays as they have it.
///
/// # Errors
/// The ledger cannot write.
pub async fn share_photos(core: &Core, albums: Vec<String>, files: Vec<FileHash>) -> Result<()> {
    let read = move |view: &View| {
        let mut all = Vec::new();
        for audience in audiences(view)?
            .iter()
            .filter(|one| albums.contains(&one.album))
        {
            all.push(Publication {
                photos: audience.additions(view, &files)?,
                ..Publication::of(audience.link)
            });
        }
        Ok(all)
    };
    write(core, core.read(read).await?).await.map(drop)
}

/// Writes publications of any size. Empty ones are left out.
///
/// # Errors
/// The ledger cannot write.
pub async fn write(core: &Core, all: Vec<Publication>) -> Result<CommitState> {
    let mut state = CommitState::Committed;
    let mut payloads = all
        .into_iter()
        .flat_map(|whole| payloads(&whole))
        .peekable();
    while payloads.peek().is_some() {
        let (mut batch, mut bytes) = (Vec::new(), 0);
        while let Some(payload) = payloads.next_if(|_| bytes < EDIT_BYTES) {
            bytes += payload.len();
            batch.push(payload);
        }
        state = send(core, batch).await?.settled;
    }
    Ok(state)
}

/// Splits a publication into edits. The title comes last, because it ends a migration.
fn payloads(whole: &Publication) -> Vec<Bytes> {
    let empty = || Publication {
        is_migrated: whole.is_migrated,
        ..Publication::of(whole.link)
    };
    let mut parts = Vec::<Publication>::new();
    let mut room = 0;
    for photo in whole.photos.iter().cloned() {
        let bytes = PHOTO_BYTES + photo.caption.len();
        match parts.last_mut() {
            Some(part) if bytes <= room => part.photos.push(photo),
            _ => {
                room = EDIT_BYTES;
                parts.push(Publication {
                    photos: vec![photo],
                    ..empty()
                });
            }
        }
        room = room.saturating_sub(bytes);
    }
    let per_edit = EDIT_BYTES / PHOTO_BYTES;
    parts.extend(whole.withdrawn.chunks(per_edit).map(|part| Publication {
        withdrawn: part.to_vec(),
        ..empty()
    }));
    parts.extend(whole.left_out.chunks(per_edit).map(|part| Publication {
        left_out: part.to_vec(),
        ..empty()
    }));
    parts.extend(whole.title.clone().map(|title| Publication {
        title: Some(title),
        ..empty()
    }));
    let encode = |part| LibraryEdit::Publication(Box::new(part)).encode_on(edit_context());
    parts.into_iter().map(encode).collect()
}
