//! Lists photos that look alike, and keeps the best of them.
//!
//! The photo that is kept gets the albums, tags and people of the others and the highest rating.
//! The others go to the trash. The decision to keep a photo is also recorded. So if two people keep
//! different photos of a group without knowing of each other, both photos stay. All of this is one
//! action and can be undone in one step. The index decides which photos look alike.

use std::cmp::Reverse;

use kinfolio_catalog::{Change, ChangeError, LabelKind, LibraryEdit, Photo, PhotoId};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::items;
use kinfolio_core::submit::{Done, send, undoable_context};

use crate::Library;

/// Most groups on one page.
pub const GROUPS_MAX: usize = 500;

/// Photos that look alike.
#[derive(Clone, Debug)]
pub struct Group {
    /// At least two photos, the best first.
    pub photos: Vec<Photo>,
}

/// A page of groups.
#[derive(Clone, Debug)]
pub struct Groups {
    /// Number of all groups.
    pub total: usize,
    /// The groups on this page, largest first.
    pub groups: Vec<Group>,
}

/// Groups of photos that look alike: at most `limit`, after skipping the first `skip`. With `of_items`, files that
/// belong together count as one, so that a RAW file and its JPEG are no group.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn groups(
    library: &Library,
    skip: usize,
    limit: usize,
    of_items: bool,
) -> Result<Groups> {
    library.wait_for_initial_index().await?;
    let here = library.clone();
    library
        .blocking(move || {
            let view = here.shown().view();
            let alike = here.index().alike(&view, of_items)?;
            let some = alike.groups.iter().skip(skip).take(limit.min(GROUPS_MAX));
            let mut groups = Vec::new();
            for ids in some {
                let mut photos = view.photos(ids)?;
                // The index may not include the latest changes yet.
                photos.retain(|photo| !photo.trashed && !photo.purged);
                photos.sort_by_key(|photo| Reverse(worth(photo)));
                if photos.len() > 1 {
                    groups.push(Group { photos });
                }
            }
            let total = alike.groups.len();
            Ok(Groups { total, groups })
        })
        .await
}

/// The order of photos that look alike, the best highest: by pixels, then bytes, then rating and
/// favourites, then the earlier date.
fn worth(photo: &Photo) -> impl Ord + use<> {
    let pixels = u64::from(photo.metadata.width) * u64::from(photo.metadata.height);
    let liked = (photo.rating, photo.favorite);
    let first = (Reverse(photo.taken_at.wall_ms), photo.id);
    (pixels, photo.size, liked, first)
}

/// Keeps one of several photos. It gets the others' labels and rating, and they go to the trash. With `of_items`, this
/// applies to all files that belong to them.
///
/// # Errors
/// A photo is unknown or purged, no other photo is given, or the ledger cannot write.
pub async fn keep(
    library: &Library,
    kept: PhotoId,
    others: Vec<PhotoId>,
    of_items: bool,
) -> Result<Done> {
    let mut others = others;
    others.sort_unstable();
    others.dedup();
    others.retain(|id| *id != kept);
    if others.is_empty() {
        return Err(LibraryError::BadChange(ChangeError::Nothing));
    }
    let asked = others.clone();
    let read = library.read(move |view| {
        let photo = |id: PhotoId| match view.photo(&id)? {
            None => Err(LibraryError::PhotoUnknown { id }),
            Some(photo) if photo.purged => Err(LibraryError::Purged { id }),
            Some(photo) => Ok(photo),
        };
        let others = asked
            .into_iter()
            .map(photo)
            .collect::<Result<Vec<_>, _>>()?;
        Ok((photo(kept)?, others))
    });
    let (photo, merged) = read.await?;
    let mut kept = vec![kept];
    if of_items {
        kept = items::of(library, kept).await?.files;
        others = items::of(library, others).await?.files;
        others.retain(|id| !kept.contains(id));
    }
    let context = undoable_context();
    let trash = Change {
        trash: Some(true),
        ..Change::default()
    };
    let edits = [(kept, gains(&photo, &merged)), (others, trash)];
    let edits = edits.into_iter();
    let payloads =
        edits.map(|(photos, change)| LibraryEdit::Change { photos, change }.encode_on(context));
    let sent = send(library, payloads.collect()).await?;
    Ok(Done {
        settled: sent.settled,
        height: sent.height,
        photos: 1 + merged.len() as u64,
    })
}

/// The change that marks a photo as kept and adds what only the others have.
fn gains(photo: &Photo, others: &[Photo]) -> Change {
    let lacking = |list: LabelKind| {
        let mut labels = Vec::new();
        for other in others {
            for label in of(other, list) {
                if !of(photo, list).contains(label) && !labels.contains(label) {
                    labels.push(label.clone());
                }
            }
        }
        labels
    };
    let rating = others.iter().map(|other| other.rating).max().unwrap_or(0);
    let favorite = others.iter().any(|other| other.favorite);
    let mut captions = others.iter().map(|other| &other.caption);
    let caption = captions.find(|caption| !caption.is_empty());
    let own = others.iter().flat_map(|other| &other.fields);
    let own = own.filter(|(name, _)| photo.fields.iter().all(|(known, _)| known != name));
    Change {
        add_tags: lacking(LabelKind::Tags),
        add_albums: lacking(LabelKind::Albums),
        add_people: lacking(LabelKind::People),
        rating: (rating > photo.rating).then_some(rating),
        favorite: (favorite && !photo.favorite).then_some(true),
        caption: caption.filter(|_| photo.caption.is_empty()).cloned(),
        position: photo
            .position
            .is_none()
            .then(|| others.iter().find_map(|other| other.position))
            .flatten()
            .map(Some),
        fields: own
            .map(|(name, value)| (name.clone(), Some(value.clone())))
            .collect(),
        trash: Some(false),
        ..Change::default()
    }
}

fn of(photo: &Photo, list: LabelKind) -> &[String] {
    match list {
        LabelKind::Tags => &photo.tags,
        LabelKind::Albums => &photo.albums,
        LabelKind::People => &photo.people,
    }
}
