//! The files of one photo, such as a JPEG and its RAW file, share their labels.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{FileHash, Grouping, PhotoChange, PhotoFile, TakenSource, Variant, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::labels::shared_albums;
use kinfolio_core::reading::photo::GUEST_FOLDER;

/// The labels, texts and stars that some files lack and others of the same photo have, as changes. Only for photos
/// with one of `files`.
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
        // So that a file stays hidden when it leaves its photo.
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
        // 088a1b0 recorded no uploader. Its guests' files must not take the household's into a shared album.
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
        // Visitors see captions, and not the back of a print.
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

/// Whether a new file would be shown in the place of an earlier one that people have corrected, or share by a link.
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

/// The date and the position of the original, for a copy that was saved without them.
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
