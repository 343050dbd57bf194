//! Makes the files of one photo, such as a JPEG and its RAW file, share their labels.
//!
//! If a parent has tagged a RAW file and imports its JPEG later, the JPEG is shown for both, and the tags would seem to
//! be lost. So at its end an admission asks [`missing_labels`] what each file of the new photos lacks.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{FileHash, Grouping, PhotoChange, PhotoFile, TakenSource, Variant, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::labels::shared_albums;
use kinfolio_core::reading::photo::GUEST_FOLDER;

/// For each photo that has one of the new `files`: the changes that give each of its files the labels, texts and stars
/// of the others.
///
/// A new file is separated from its photo instead if showing it would replace people's work on an earlier file.
pub(crate) fn missing_labels(
    view: &View,
    files: &[FileHash],
) -> Result<Vec<(FileHash, PhotoChange)>> {
    let mut met = HashSet::new();
    let mut changes = Vec::new();
    let new: HashSet<_> = files.iter().collect();
    for file in files {
        if met.contains(file) {
            continue;
        }
        let whole_photo = view.files_of_photo(file)?;
        if whole_photo.len() < 2 {
            continue;
        }
        met.extend(whole_photo.iter().copied());
        let mut photos = view.photos(&whole_photo)?;
        // Each hidden file gets a flag of its own, so that it stays hidden if it is later separated from its photo.
        let hidden = PhotoChange {
            hidden: Some(true),
            ..PhotoChange::default()
        };
        changes.extend(
            photos
                .iter()
                .filter(|photo| photo.hidden)
                .map(|photo| (photo.id, hidden.clone())),
        );
        // Release 0.2 recorded no uploader, so its guests' files can be part of a household's photo. They must not take
        // that photo into the guests' shared album.
        photos.retain(|photo| photo.folder != GUEST_FOLDER);
        if let [shown, others @ ..] = &photos[..]
            && shown.metadata.grouping != Grouping::default()
        {
            if new.contains(&shown.id) && would_replace_work(view, shown, others)? {
                changes.push((
                    shown.id,
                    PhotoChange {
                        separate: Some(true),
                        ..PhotoChange::default()
                    },
                ));
                continue;
            }
            changes.push((shown.id, date_and_place(shown, others)));
        }
        let all = |labels: fn(&PhotoFile) -> &Vec<String>| -> BTreeSet<String> {
            photos.iter().flat_map(labels).cloned().collect()
        };
        let tags = all(|photo| &photo.tags);
        let albums = all(|photo| &photo.albums);
        let people = all(|photo| &photo.people);
        // Visitors of a link see captions but not the back of a print, so the caption of such an extra is not shared.
        let caption = photos
            .iter()
            .filter(|photo| photo.metadata.grouping.variant != Variant::Extra)
            .map(|photo| &photo.caption)
            .find(|caption| !caption.is_empty());
        let title = photos
            .iter()
            .map(|photo| &photo.title)
            .find(|title| !title.is_empty());
        let rating = photos
            .iter()
            .map(|photo| photo.rating)
            .find(|rating| *rating > 0);
        let is_favorite = photos.iter().any(|photo| photo.favorite);
        for photo in photos.iter().filter(|photo| !photo.trashed) {
            let missing = |all: &BTreeSet<String>, own: &[String]| {
                let missing = all.iter().filter(|label| !own.contains(label));
                missing.cloned().collect()
            };
            let change = PhotoChange {
                add_tags: missing(&tags, &photo.tags),
                add_albums: missing(&albums, &photo.albums),
                add_people: missing(&people, &photo.people),
                caption: caption.filter(|_| photo.caption.is_empty()).cloned(),
                title: title.filter(|_| photo.title.is_empty()).cloned(),
                rating: rating.filter(|_| photo.rating == 0),
                favorite: (is_favorite && !photo.favorite).then_some(true),
                ..PhotoChange::default()
            };
            if change != PhotoChange::default() {
                changes.push((photo.id, change));
            }
        }
    }
    Ok(changes)
}

/// Whether the new file `shown` would be shown instead of an earlier file that people have corrected, or share by a
/// link.
fn would_replace_work(view: &View, shown: &PhotoFile, others: &[PhotoFile]) -> Result<bool> {
    for earlier in others.iter().filter(|other| other.import != shown.import) {
        let shared = shared_albums(view)?;
        if !earlier.adjustments.is_none()
            || earlier.taken_by_hand && earlier.taken_at.wall_ms != shown.taken_at.wall_ms
            || earlier.position_by_hand && earlier.position != shown.position
            || earlier
                .fields
                .iter()
                .any(|field| !shown.fields.contains(field))
            || earlier
                .albums
                .iter()
                .any(|album| shared.contains_key(album))
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The change that gives `shown` the date and position of the photo's other files, if it was saved without them.
fn date_and_place(shown: &PhotoFile, others: &[PhotoFile]) -> PhotoChange {
    use TakenSource::{ExifModified, FileName, FileTime, FolderName};
    let is_dated = |photo: &&PhotoFile| {
        photo.taken_by_hand
            || !matches!(
                photo.metadata.taken.source,
                FileTime | FolderName | ExifModified | FileName
            )
    };
    let lacks_position = shown.position.is_none() && !shown.position_by_hand;
    PhotoChange {
        taken_at: others
            .iter()
            .find(is_dated)
            .filter(|_| !is_dated(&shown))
            .map(|original| original.taken_at),
        position: others
            .iter()
            .find_map(|original| original.position)
            .filter(|_| lacks_position)
            .map(Some),
        ..PhotoChange::default()
    }
}
