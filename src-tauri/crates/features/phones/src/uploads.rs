//! What a sender may ask: whether a hash is known, and about its own uploads. All devices give the same answers.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_access::{Credential, Grant, Scope};
use kinfolio_catalog::{
    EditContext, FileHash, InboxFile, LabelKind, LibraryEdit, PhotoChange, PhotoFile, Role,
    SenderId, Sha1, TakenSource, UploadNote, View,
};
use kinfolio_core::Core;
use kinfolio_core::copies::safety::{CopyHolders, Safety};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings;
use kinfolio_core::reading::{change_feed, labels, photo};
use kinfolio_core::writing::submit::{edit_context, payloads, send};
use kinfolio_ingest::Origin;
use kinfolio_ingest::upload::FIRST_PHONE_PHOTO_MS;

use crate::{Phones, Sender, sender_id};

impl From<Sender> for Origin {
    fn from(sender: Sender) -> Self {
        Self::Sender(sender.id, sender.scope)
    }
}

/// The origin of a file that is sent with this access to Kinfolio's own routes. `core` has what the sender may see.
pub fn origin_of(core: &Core, grant: Grant) -> Origin {
    let id = match grant.credential {
        Credential::Token(hash) => sender_id(&hash),
        _ => SenderId([0; 8]),
    };
    match grant.scope {
        scope if scope.is_phone() => Origin::Sender(id, scope),
        scope if scope.allows(Scope::Edit) && core.shows_hidden() => Origin::Person,
        scope if scope.allows(Scope::Edit) => Origin::PersonWithoutKey,
        _ => Origin::Program(id),
    }
}

/// A photo with the SHA-1 of its original.
pub type Hashed = (PhotoFile, Sha1);

/// Lost photos are left out. A phone must send them again, and must not take them for backed up.
fn hashed(view: &View, places: &CopyHolders, ids: &[FileHash]) -> Result<Vec<Hashed>> {
    let mut found = Vec::new();
    for id in ids {
        if !view.is_hidden(id)? && !places.lacks_copy(view, id)? {
            found.extend(view.photo(id)?.zip(view.sha1(id)?));
        }
    }
    Ok(found)
}

/// The uploads of a sender, without hidden photos.
fn sent_by(view: &View, sender: SenderId) -> Result<Vec<FileHash>> {
    let mut sent = Vec::new();
    for id in view.uploads(sender)? {
        sent.extend((!view.is_hidden(&id)?).then_some(id));
    }
    Ok(sent)
}

/// For each id, whether the household has a copy of that photo or has deleted it.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn are_known(phones: &Phones, ids: Vec<FileHash>) -> Result<Vec<bool>> {
    let places = CopyHolders::of(phones);
    phones
        .read(move |view| {
            ids.iter()
                .map(|id| Ok(view.contains(id)? && !places.lacks_copy(view, id)?))
                .collect()
        })
        .await
}

/// What has become of a file that a phone has sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SentState {
    /// The household has its photo in two places.
    Safe,
    /// The household has its photo, which is not safe yet.
    Waiting,
    /// Its photo is in the trash. It is about to go, so it is not safe.
    Trashed,
    /// Its photo was purged, so sending it again adds nothing.
    Purged,
    /// The household does not have it, or its photo is hidden.
    Unknown,
}

/// For each id, what has become of that file, and whether it is one of the sender's uploads that [`safety`] counts.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn states(
    phones: &Phones,
    sender: SenderId,
    ids: Vec<FileHash>,
) -> Result<Vec<(SentState, bool)>> {
    let places = CopyHolders::of(phones);
    let read = move |view: &View| {
        let state_of = |id| {
            let state = match view.photo(id)? {
                None => return Ok((SentState::Unknown, false)),
                Some(photo) if photo.purged => return Ok((SentState::Purged, false)),
                Some(photo) if photo.trashed => return Ok((SentState::Trashed, false)),
                Some(_) if places.copies(view, id)?.safety == Safety::Safe => SentState::Safe,
                Some(_) => SentState::Waiting,
            };
            Ok((state, view.is_from(sender, id)?))
        };
        ids.iter().map(state_of).collect()
    };
    phones.read(read).await
}

/// How safe the uploads of a sender are. Those that the family has deleted are left out. Hidden ones count, because
/// the sender may otherwise delete its own copy of a photo that is not safe.
#[derive(Debug, Default)]
pub struct SentSafety {
    /// How many are safe.
    pub safe: u64,
    /// How many are not safe yet.
    pub waiting: u64,
    /// The names of the first of those that are not hidden.
    pub waiting_names: Vec<String>,
}

/// How safe the uploads of a sender are.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn safety(phones: &Phones, sender: SenderId) -> Result<SentSafety> {
    const NAMED_MAX: usize = 50;
    let places = CopyHolders::of(phones);
    let read = move |view: &View| {
        let mut sent = SentSafety::default();
        for id in view.uploads(sender)? {
            let Some(photo) = view.photo(&id)?.filter(|photo| !photo.trashed) else {
                continue;
            };
            if places.copies(view, &id)?.safety == Safety::Safe {
                sent.safe += 1;
            } else {
                sent.waiting += 1;
                let is_named = !photo.hidden && sent.waiting_names.len() < NAMED_MAX;
                sent.waiting_names.extend(is_named.then_some(photo.name));
            }
        }
        Ok(sent)
    };
    phones.showing_hidden(true).read(read).await
}

/// For each beginning of a SHA-1, the photos that have it, including deleted ones.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn with_sha1(phones: &Phones, beginnings: Vec<Vec<u8>>) -> Result<Vec<Vec<Hashed>>> {
    let places = CopyHolders::of(phones);
    let read = move |view: &View| {
        beginnings
            .iter()
            .map(|bytes| hashed(view, &places, &view.with_sha1(bytes)?))
            .collect()
    };
    phones.read(read).await
}

/// The SHA-1 of an original, once it is recorded.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn sha1(core: &Core, id: FileHash) -> Result<Option<Sha1>> {
    core.read(move |view| Ok(view.sha1(&id)?)).await
}

/// Whether a sender has uploaded a photo.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn is_from(core: &Core, sender: SenderId, id: FileHash) -> Result<bool> {
    core.read(move |view| Ok(view.is_from(sender, &id)?)).await
}

/// Up to `limit` of a sender's uploads by id, after skipping `from`, and the number of all of them.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(
    phones: &Phones,
    sender: SenderId,
    from: usize,
    limit: usize,
) -> Result<(Vec<Hashed>, usize)> {
    let places = CopyHolders::of(phones);
    let read = move |view: &View| {
        let all = sent_by(view, sender)?;
        let page: Vec<_> = all.iter().copied().skip(from).take(limit).collect();
        Ok((hashed(view, &places, &page)?, all.len()))
    };
    phones.read(read).await
}

/// A page of the changes to a sender's uploads.
#[derive(Debug)]
pub struct Changes {
    /// The last page also has the uploads that are pending. They come again once they are in the chain.
    pub photos: Vec<Hashed>,
    /// Those of the photos that are the video of a Live Photo.
    pub live_videos: BTreeSet<FileHash>,
    /// For each Live Photo, the SHA-1 of its video.
    pub video_of: BTreeMap<FileHash, Sha1>,
    /// The height up to which the list is complete.
    pub height: u64,
    /// Whether there are blocks after that height.
    pub more: bool,
}

/// The uploads of a sender that have changed after a height.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn changes(phones: &Phones, sender: SenderId, since: u64) -> Result<Changes> {
    const PAGE: usize = 1000;
    let page = change_feed::since(phones, since, PAGE).await?;
    let places = CopyHolders::of(phones);
    let read = move |view: &View| {
        let mut own = if page.more {
            Vec::new()
        } else {
            view.pending_uploads(sender)?
        };
        for id in page.ids {
            if view.is_from(sender, &id)? {
                own.push(id);
            }
        }
        let mut live_videos = BTreeSet::new();
        let mut video_of = BTreeMap::new();
        for id in &own {
            let shown = view.files_of_photo(id)?.first().copied().unwrap_or(*id);
            for part in view.parts(&shown)? {
                if part.role == Role::Video && view.is_from(sender, &part.id)? {
                    live_videos.insert(part.id);
                    video_of.extend(view.sha1(&part.id)?.map(|sha1| (shown, sha1)));
                }
            }
        }
        // A photo and its video both come again when one has followed the other.
        for photo in video_of.keys() {
            if !own.contains(photo) && view.is_from(sender, photo)? {
                own.push(*photo);
            }
        }
        own.retain(|id| !live_videos.contains(id));
        own.extend(&live_videos);
        Ok(Changes {
            live_videos,
            video_of,
            photos: hashed(view, &places, &own)?,
            height: page.height,
            more: page.more,
        })
    };
    phones.showing_hidden(true).read(read).await
}

/// The height up to which a session of a sender's app has confirmed changes.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn synced(core: &Core, sender: SenderId, session: u64) -> Result<u64> {
    Ok(core
        .read(move |view| Ok(view.synced(sender, session)?))
        .await?
        .unwrap_or(0))
}

/// Records that height for all devices, if it is another one.
///
/// # Errors
/// The ledger cannot write.
pub async fn set_synced(
    phones: &Phones,
    sender: SenderId,
    session: u64,
    height: u64,
) -> Result<()> {
    if synced(phones, sender, session).await? != height {
        send(
            phones,
            vec![LibraryEdit::Uploads(vec![UploadNote::Synced(sender, session, height)]).encode()],
        )
        .await?;
    }
    Ok(())
}

/// Changes those of the photos that a sender may change, and returns them. Like its uploads, that is no action of this
/// device.
///
/// # Errors
/// A value is out of range, or the ledger cannot write.
pub async fn describe(
    phones: &Phones,
    sender: Sender,
    ids: Vec<FileHash>,
    change: PhotoChange,
) -> Result<BTreeSet<FileHash>> {
    let change = change.checked()?;
    let origin = Origin::from(sender);
    let allowed = phones.read(move |view| {
        let mut allowed = Vec::new();
        for id in ids {
            allowed.extend(origin.may_change(view, &id)?.then_some(id));
        }
        Ok(allowed)
    });
    let ids = allowed.await?;
    if !ids.is_empty() {
        let phone = sender.scope.is_phone().then_some(sender.id);
        let context = EditContext {
            phone,
            ..edit_context()
        };
        send(phones, payloads(&ids, &change, context).collect()).await?;
    }
    Ok(ids.into_iter().collect())
}

/// The albums that a sender's app has asked for, each with the number of its own uploads in it.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn albums(core: &Core, sender: SenderId) -> Result<Vec<(String, u64)>> {
    let read = move |view: &View| {
        let mut albums = Vec::new();
        for from in view.albums_of(sender)? {
            let list = LabelKind::Albums;
            let mut count = 0;
            let album = kinfolio_catalog::LabelRename {
                list,
                from,
                to: None,
            };
            for id in view.labelled(&album)? {
                count += u64::from(view.is_from(sender, &id)? && !view.is_hidden(&id)?);
            }
            albums.push((album.from, count));
        }
        Ok(albums)
    };
    core.read(read).await
}

/// As [`make_label`] for an album, which [`albums`] then lists.
///
/// # Errors
/// Also if a sender that sees no other albums has to wait for the update of a device.
pub async fn make_album(phones: &Phones, sender: Sender, name: &str) -> Result<String> {
    let own = phones
        .read(move |view| Ok(view.albums_of(sender.id)?))
        .await?;
    let name = make_label(phones, LabelKind::Albums, name).await?;
    if !own.contains(&name) {
        let note = UploadNote::Album(sender.id, name.clone());
        send(phones, vec![LibraryEdit::Uploads(vec![note]).encode()]).await?;
    }
    Ok(name)
}

/// Gives a photo the time of its file, if all it has is a later one of that kind, such as the time of its arrival.
pub(crate) async fn date_by_file(phones: &Phones, sender: Sender, file: InboxFile) -> Result<()> {
    let photo = photo::photo(phones, file.photo).await?.value.what;
    let time = jiff::Timestamp::from_millisecond(file.modified_ms).unwrap_or_default();
    let offset = settings::zone(phones, None).to_offset(time).seconds();
    let mut at = photo.taken_at;
    at.wall_ms = file.modified_ms + i64::from(offset) * 1000;
    at.offset_minutes = at.offset_minutes.and(i16::try_from(offset / 60).ok());
    if !photo.taken_by_hand
        && photo.metadata.taken.source == TakenSource::FileTime
        && (FIRST_PHONE_PHOTO_MS..photo.taken_at.wall_ms).contains(&at.wall_ms)
    {
        let change = PhotoChange {
            taken_at: Some(at),
            ..PhotoChange::default()
        };
        describe(phones, sender, vec![photo.id], change).await?;
    }
    Ok(())
}

/// Whether the date of a photo comes only from the name or the time of its file.
pub fn has_estimated_date(photo: &PhotoFile) -> bool {
    !photo.taken_by_hand
        && matches!(
            photo.metadata.taken.source,
            TakenSource::FileTime | TakenSource::FileName | TakenSource::FolderName
        )
}

/// Creates a label for a sender, unless it exists. Returns its name as the household writes it.
///
/// # Errors
/// The name is not valid, or the ledger cannot write.
pub async fn make_label(phones: &Phones, list: LabelKind, name: &str) -> Result<String> {
    let label = labels::known(phones, list, list.label(name)?).await?;
    if !labels::list(phones, list, false)
        .await?
        .value
        .iter()
        .any(|known| known.name == label)
    {
        send(
            phones,
            vec![
                LibraryEdit::LabelMade {
                    list,
                    label: label.clone(),
                }
                .encode_on(edit_context()),
            ],
        )
        .await?;
    }
    Ok(label)
}
