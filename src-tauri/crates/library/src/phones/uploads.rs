//! What a sender may ask: whether a hash is known, and about its own uploads. All devices give the same answers.

use kinfolio_catalog::{
    Change, LabelKind, LibraryEdit, Photo, PhotoId, SenderId, Sha1, TakenSource, UploadNote, View,
};
use kinfolio_core::error::Result;
use kinfolio_core::safety::Places;
use kinfolio_core::submit::{edit_context, payloads, send};
use kinfolio_core::{changes, copy_counts, labels};

use crate::Library;

/// A photo with the SHA-1 of its original.
pub type Hashed = (Photo, Sha1);

/// Lost photos are left out. A phone must send them again, and must not take them for backed up.
fn hashed(view: &View, places: &Places, ids: &[PhotoId]) -> Result<Vec<Hashed>> {
    let mut found = Vec::new();
    for id in ids {
        if !places.is_lost(view, id)? {
            found.extend(view.photo(id)?.zip(view.sha1(id)?));
        }
    }
    Ok(found)
}

/// For each id, whether the household has a copy of that photo or has deleted it.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn are_known(library: &Library, ids: Vec<PhotoId>) -> Result<Vec<bool>> {
    let places = Places::of(library);
    library
        .read(move |view| {
            ids.iter()
                .map(|id| Ok(view.contains(id)? && !places.is_lost(view, id)?))
                .collect()
        })
        .await
}

/// For each beginning of a SHA-1, the photos that have it, including deleted ones.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn with_sha1(library: &Library, beginnings: Vec<Vec<u8>>) -> Result<Vec<Vec<Hashed>>> {
    let places = Places::of(library);
    let read = move |view: &View| {
        beginnings
            .iter()
            .map(|bytes| hashed(view, &places, &view.with_sha1(bytes)?))
            .collect()
    };
    library.read(read).await
}

/// The SHA-1 of an original, once it is recorded.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn sha1(library: &Library, id: PhotoId) -> Result<Option<Sha1>> {
    library.read(move |view| Ok(view.sha1(&id)?)).await
}

/// Whether a sender has uploaded a photo.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn is_from(library: &Library, sender: SenderId, id: PhotoId) -> Result<bool> {
    library
        .read(move |view| Ok(view.is_from(sender, &id)?))
        .await
}

/// Up to `limit` of a sender's uploads by id, after skipping `from`, and the number of all of them.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(
    library: &Library,
    sender: SenderId,
    from: usize,
    limit: usize,
) -> Result<(Vec<Hashed>, usize)> {
    let places = Places::of(library);
    let read = move |view: &View| {
        let all = view.uploads(sender)?;
        let page: Vec<_> = all.iter().copied().skip(from).take(limit).collect();
        Ok((hashed(view, &places, &page)?, all.len()))
    };
    library.read(read).await
}

/// A page of the changes to a sender's uploads.
#[derive(Debug)]
pub struct Changes {
    /// The last page also has the uploads that are pending. They come again once they are in the chain.
    pub photos: Vec<Hashed>,
    /// On the last page: the uploads of which no copy is left. A loss is no edit, so they come every time.
    pub lost: Vec<Sha1>,
    /// The height up to which the list is complete.
    pub height: u64,
    /// Whether there are blocks after that height.
    pub more: bool,
}

/// The uploads of a sender that have changed after a height.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn changes(library: &Library, sender: SenderId, since: u64) -> Result<Changes> {
    const PAGE: usize = 1000;
    copy_counts::refresh(library).await?;
    let has_losses = library
        .copy_counts()
        .borrow()
        .as_ref()
        .is_none_or(|counts| counts.lost() > 0);
    let page = changes::since(library, since, PAGE).await?;
    let places = Places::of(library);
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
        let mut lost = Vec::new();
        if has_losses && !page.more {
            for id in view.uploads(sender)? {
                if places.is_lost(view, &id)? {
                    lost.extend(view.sha1(&id)?);
                }
            }
        }
        Ok(Changes {
            lost,
            photos: hashed(view, &places, &own)?,
            height: page.height,
            more: page.more,
        })
    };
    library.read(read).await
}

/// The height up to which a session of a sender's app has confirmed changes.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn synced(library: &Library, sender: SenderId, session: u64) -> Result<u64> {
    Ok(library
        .read(move |view| Ok(view.synced(sender, session)?))
        .await?
        .unwrap_or(0))
}

/// Records that height for all devices, if it is another one.
///
/// # Errors
/// The ledger cannot write.
pub async fn set_synced(
    library: &Library,
    sender: SenderId,
    session: u64,
    height: u64,
) -> Result<()> {
    if synced(library, sender, session).await? != height {
        send(
            library,
            vec![LibraryEdit::Uploads(vec![UploadNote::Synced(sender, session, height)]).encode()],
        )
        .await?;
    }
    Ok(())
}

/// Changes photos for a sender. Like its uploads, that is no action of this device.
///
/// # Errors
/// A value is out of range, or the ledger cannot write.
pub async fn describe(library: &Library, ids: &[PhotoId], change: Change) -> Result<()> {
    let change = change.checked()?;
    if !ids.is_empty() {
        send(library, payloads(ids, &change, edit_context()).collect()).await?;
    }
    Ok(())
}

/// Whether the date of a photo comes only from the name or the time of its file.
pub fn has_estimated_date(photo: &Photo) -> bool {
    !photo.taken_by_hand
        && matches!(
            photo.metadata.taken.source,
            TakenSource::FileTime | TakenSource::FileName
        )
}

/// Creates a label for a sender, unless it exists. Returns its name as the household writes it.
///
/// # Errors
/// The name is not valid, or the ledger cannot write.
pub async fn make_label(library: &Library, list: LabelKind, name: &str) -> Result<String> {
    let label = labels::known(library, list, list.label(name)?).await?;
    if !labels::list(library, list, false)
        .await?
        .value
        .iter()
        .any(|known| known.name == label)
    {
        send(
            library,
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
