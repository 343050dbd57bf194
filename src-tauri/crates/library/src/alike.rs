//! Lists photos that look alike, and keeps the best of them.
//!
//! The photo that is kept gets the best of what is recorded about the others. These go to the trash, except for files
//! that it has no equivalent of. The decision to keep a photo is also recorded. So if two people keep
//! different photos of a group without knowing of each other, both photos stay. All of this is one
//! action and can be undone in one step.
//!
//! Photos look alike if the index finds their pictures nearly equal, or if they are one stack. Documents look alike
//! only if they are copies of each other.

pub mod duplicates;
mod gains;
mod grouping;

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use kinfolio_catalog::{
    ChangeError, FileHash, Kind, LibraryEdit, PhotoChange, PhotoFile, Role, Variant, View,
};
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::known;
use kinfolio_core::writing::submit::{Done, changes};
use kinfolio_formats::{frames, messages};
use kinfolio_stores::{OriginalStore, original_check};
use kinfolio_tidy::look_alikes;

use crate::Library;
use crate::action::Action;

/// Most groups on one page.
pub const GROUPS_MAX: usize = 500;

/// Photos that look alike.
#[derive(Clone, Debug)]
pub struct Group {
    /// At least two photos, the best first.
    pub photos: Vec<PhotoFile>,
    /// Those that are proposed to stay: the best, those that a person has chosen, and what may be a camera's own file.
    pub keep: Vec<FileHash>,
}

/// A page of groups.
#[derive(Clone, Debug)]
pub struct Groups {
    /// Number of all groups.
    pub total: usize,
    /// The groups on this page, largest first.
    pub groups: Vec<Group>,
}

/// Groups of photos that look alike: at most `limit`, after skipping the first `skip`. With `of_whole_photos`, files
/// that belong together count as one, so that a RAW file and its JPEG are no group. Archived photos take part only
/// `with_archived`.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn groups(
    library: &Library,
    skip: usize,
    limit: usize,
    of_whole_photos: bool,
    with_archived: bool,
) -> Result<Groups> {
    library.core().projection().wait_for_initial_index().await?;
    let stacks = library.tidy().stacked().await?;
    let here = library.clone();
    library
        .core()
        .tasks()
        .blocking(move || {
            let view = here.core().view();
            let places = CopyHolders::of(here.core());
            let covers = look_alikes::covers(&view)?;
            let alike = here
                .core()
                .projection()
                .index
                .alike(&view, of_whole_photos)?;
            let mut unchecked = grouping::united(alike.groups.iter().chain(&stacks)).into_iter();
            // Previews are looked at only up to this page, so `total` can count later groups that will turn out empty.
            let (mut groups, mut total) = (Vec::new(), 0);
            while groups.len() < limit.min(GROUPS_MAX)
                && let Some(ids) = unchecked.next()
            {
                let mut photos = view.photos(&ids)?;
                // The index may not include the latest changes yet.
                photos.retain(|photo| {
                    !photo.trashed && photo.is_current() && (with_archived || !photo.archived)
                });
                for photos in grouping::without_different_documents(&here, photos)? {
                    total += 1;
                    if total > skip && groups.len() < limit.min(GROUPS_MAX) {
                        let photos = ranked(&here, &view, &places, photos)?;
                        let keep = look_alikes::staying(&photos, &covers);
                        groups.push(Group { photos, keep });
                    }
                }
            }
            let total = total + unchecked.len();
            Ok(Groups { total, groups })
        })
        .await
}

/// The photos with the best first.
fn ranked(
    library: &Library,
    view: &View,
    places: &CopyHolders,
    mut photos: Vec<PhotoFile>,
) -> Result<Vec<PhotoFile>> {
    let failed = grouping::failed_shots(library, &photos);
    let derived = look_alikes::derived(library.core(), &photos);
    let mut ranks = HashMap::new();
    for photo in &photos {
        let worth = worth(photo, view.parts(&photo.id)?.len());
        let is_lost = places.is_lost(view, &photo.id)?;
        ranks.insert(
            photo.id,
            (
                is_lost,
                may_be_damaged(photo),
                failed.contains(&photo.id),
                derived.contains(&photo.id),
                Reverse(worth),
            ),
        );
    }
    photos.sort_by_key(|photo| &ranks[&photo.id]);
    Ok(photos)
}

/// The order of photos that look alike, the best highest: by pixels, then by the number of other files and
/// motion, then a camera's own format, then bytes, then rating and favourites, then the earlier date.
fn worth(photo: &PhotoFile, parts: usize) -> impl Ord + use<> {
    let pixels = u64::from(photo.metadata.width) * u64::from(photo.metadata.height);
    // A JPEG that was made from one of these is often larger, but never better.
    let is_heif = matches!(&*photo.metadata.mime, "image/heic" | "image/heif");
    let is_cameras_format = is_heif || photo.metadata.kind == Kind::Raw;
    let liked = (photo.rating, photo.favorite);
    let first = (Reverse(photo.taken_at.wall_ms), photo.id);
    (
        pixels,
        parts + usize::from(photo.metadata.motion.is_some()),
        is_cameras_format,
        photo.size,
        liked,
        first,
    )
}

/// Keeps one of several photos, and moves the others to the trash. With `of_whole_photos`, this applies to all files
/// that belong to them. Also returns the names of the files that stay because the kept photo has nothing like them.
///
/// # Errors
/// A photo is unknown or purged, no other photo is given, or the ledger cannot write.
pub async fn keep(
    library: &Library,
    kept: FileHash,
    mut others: Vec<FileHash>,
    of_whole_photos: bool,
) -> Result<(Done, Vec<String>)> {
    others.sort_unstable();
    others.dedup();
    others.retain(|id| *id != kept);
    if others.is_empty() {
        return Err(LibraryError::BadChange(ChangeError::Nothing));
    }
    let count = 1 + others.len() as u64;
    let places = CopyHolders::of(library.core());
    let originals = library.core().stores().originals.clone();
    let merged = library
        .core()
        .read(move |view| merge(view, &places, &originals, kept, others, of_whole_photos));
    let merged = merged.await?;
    let trash = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    let mut edits = merged.gains;
    edits.extend(changes(&merged.replaced, &trash));
    let action = Action::new(library, &edits);
    Ok((action.write(library, count).await?, merged.stayed))
}

/// What keeping one of several photos comes to.
pub(crate) struct Merged {
    /// The edits of the photo that is kept.
    pub(crate) gains: Vec<LibraryEdit>,
    /// The files that can go to the trash.
    pub(crate) replaced: Vec<FileHash>,
    /// The names of the others.
    pub(crate) stayed: Vec<String>,
}

/// Works that out, and changes nothing.
pub(crate) fn merge(
    view: &View,
    places: &CopyHolders,
    originals: &OriginalStore,
    kept: FileHash,
    others: Vec<FileHash>,
    of_whole_photos: bool,
) -> Result<Merged> {
    let files = |id: FileHash| {
        if of_whole_photos {
            view.files_of_photo(&id)
        } else {
            Ok(vec![id])
        }
    };
    known(view, [&[kept], &others[..]].concat())?;
    let kept = view.current(&kept)?;
    let own = files(kept)?;
    let mut theirs = BTreeSet::new();
    for id in others {
        theirs.extend(
            files(view.current(&id)?)?
                .into_iter()
                .filter(|file| !own.contains(file)),
        );
    }
    let mut remaining = Vec::new();
    for file in view.photos(&view.files_of_photo(&kept)?)? {
        // A file whose original is lost or damaged replaces nothing. Neither does one in place that is not seen now.
        let is_spoilt_here = || {
            originals.path(&file.id).exists()
                && original_check::inspect(originals, file.id, file.size).is_some()
        };
        if !theirs.contains(&file.id)
            && (originals.can_read(&file.id) || !places.lacks_copy(view, &file.id)?)
            && !may_be_damaged(&file)
            && !is_spoilt_here()
        {
            remaining.push(file);
        }
    }
    let theirs = view.photos(&Vec::from_iter(theirs))?;
    let gains = gains::edits(view, kept, own, &theirs)?;
    let mut replaced = Vec::new();
    let mut stayed = Vec::new();
    for file in theirs {
        if is_replaced(view, originals, &file, &remaining)? {
            replaced.push(file.id);
        } else {
            stayed.push(file.name);
        }
    }
    Ok(Merged {
        gains,
        replaced,
        stayed,
    })
}

/// Whether the file was already damaged when it was imported, or is not decoded yet.
fn may_be_damaged(photo: &PhotoFile) -> bool {
    photo.metadata.is_undrawn || photo.metadata.warnings.iter().any(messages::is_damage)
}

/// Whether the `kept` files have all that a file offers: its RAW data, its motion, its frames or pages, an edited
/// version or its original.
fn is_replaced(
    view: &View,
    originals: &OriginalStore,
    file: &PhotoFile,
    kept: &[PhotoFile],
) -> Result<bool> {
    let of_kind = |kind| kept.iter().filter(move |one| one.metadata.kind == kind);
    let has_motion = kept
        .iter()
        .any(|one| one.metadata.motion.is_some() || one.metadata.kind == Kind::Video);
    let is_as_long = |one: &PhotoFile| match one.metadata.duration_ms.zip(file.metadata.duration_ms)
    {
        Some((kept_ms, other_ms)) => kept_ms.saturating_add(1000) >= other_ms,
        None => one.size >= file.size,
    };
    let has_frames =
        |one: &PhotoFile| frames::may_have_several(&originals.path(&one.id), &one.metadata.mime);
    let is_edited = |one: &PhotoFile| one.role() == Role::Edited;
    let is_part = view.is_part(&file.id)?;
    let whole_photo = view.photos(&view.files_of_photo(&file.id)?)?;
    let has_variants = whole_photo.iter().any(|one| {
        !matches!(
            one.metadata.grouping.variant,
            Variant::Plain | Variant::Notes
        )
    });
    Ok(match file.role() {
        // Nobody has compared the back of a print, or the video from which a part was cut. Without the file that is
        // shown, they would take its place in albums and links.
        Role::Edited | Role::Photo | Role::Video if whole_photo.len() > 1 && has_variants => false,
        Role::Raw => of_kind(Kind::Raw).next().is_some(),
        Role::Video if is_part => has_motion,
        Role::Video => of_kind(Kind::Video).any(is_as_long),
        Role::Photo | Role::Edited if has_frames(file) => {
            let is_like =
                |one: &PhotoFile| one.metadata.mime == file.metadata.mime && one.size >= file.size;
            kept.iter().any(|one| is_like(one) && has_frames(one))
        }
        Role::Photo if is_part => of_kind(Kind::Photo).count() > 1,
        Role::Photo if kept.iter().filter(|one| one.is_picture()).all(is_edited) => false,
        Role::Edited if !kept.iter().any(is_edited) => false,
        Role::Photo | Role::Edited => {
            kept.iter().any(PhotoFile::is_picture) && (has_motion || file.metadata.motion.is_none())
        }
        // These stay if any file that they may be about does.
        Role::Companion | Role::Notes => {
            let mut main = whole_photo;
            main.retain(|one| one.role() < Role::Companion);
            return main.iter().try_fold(true, |all, one| {
                Ok(all && is_replaced(view, originals, one, kept)?)
            });
        }
        Role::File => true,
    })
}
