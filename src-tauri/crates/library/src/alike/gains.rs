//! What the best of several photos takes over from the others.

use std::cmp::Reverse;

use kinfolio_catalog::payload::CAPTION_CHARS_MAX;
use kinfolio_catalog::{
    Adjustments, FaceMark, FileHash, LibraryEdit, PhotoChange, PhotoFile, Position, Reframing,
    TakenSource, View, WallTime,
};
use kinfolio_core::error::{LibraryError, Result};

/// Shots of one scene differ by less. A copy that is later by more has the date on which it was made.
const COPIED_AFTER_MS: i64 = 24 * 3_600_000;

/// The edits that mark the `files` of a photo as kept, and add what only the `others` have.
pub(crate) fn edits(
    view: &View,
    id: FileHash,
    files: Vec<FileHash>,
    others: &[PhotoFile],
) -> Result<Vec<LibraryEdit>> {
    let photo = view.photo(&id)?.ok_or(LibraryError::PhotoUnknown { id })?;
    let change = for_all_files(&photo, others);
    let mut edits = vec![LibraryEdit::Change {
        photos: files,
        change: change.clone(),
    }];
    let mut picture = PhotoChange {
        adjustments: adjustments(&photo, others),
        ..PhotoChange::default()
    };
    let own = view.people_in(&id)?.marks;
    for other in others {
        let marked: Vec<_> = own
            .iter()
            .map(|(mark, _)| mark)
            .chain(&picture.faces)
            .map(|mark| mark.area)
            .collect();
        let marks = view
            .people_in(&other.id)?
            .marks
            .into_iter()
            .map(|(mark, _)| FaceMark {
                area: rotation(&photo, other)
                    .and_then(|by| by.of_area(mark.area))
                    .unwrap_or(mark.area),
                ..mark
            });
        picture
            .faces
            .extend(marks.filter(|mark| mark.area.same_face(marked.iter().copied()).is_none()));
        let change = differing(&photo, &change, other);
        if change != PhotoChange::default() {
            edits.push(LibraryEdit::Found {
                photos: vec![id],
                change,
            });
        }
    }
    if picture != PhotoChange::default() && photo.is_picture() {
        edits.push(LibraryEdit::Change {
            photos: vec![id],
            change: picture,
        });
    }
    let folders = others
        .iter()
        .flat_map(PhotoFile::folders)
        .filter(|folder| photo.folders().all(|own| own != *folder));
    edits.extend(folders.map(|folder| LibraryEdit::FoundIn {
        photos: vec![id],
        folder: folder.clone(),
    }));
    Ok(edits)
}

fn for_all_files(photo: &PhotoFile, others: &[PhotoFile]) -> PhotoChange {
    let lacking = |of: fn(&PhotoFile) -> &Vec<String>| {
        let mut labels: Vec<_> = others
            .iter()
            .flat_map(of)
            .filter(|label| !of(photo).contains(label))
            .cloned()
            .collect();
        labels.sort_unstable();
        labels.dedup();
        labels
    };
    let joined = |of: fn(&PhotoFile) -> &String| {
        let mut text = of(photo).clone();
        for other in others.iter().map(of) {
            let both = format!("{text} / {other}");
            if other.contains(&text) {
                text.clone_from(other);
            } else if !text.contains(other) && both.chars().count() <= CAPTION_CHARS_MAX {
                text = both;
            }
        }
        (text != *of(photo)).then_some(text)
    };
    let all = || [photo].into_iter().chain(others);
    let position = all()
        .find_map(entered_position)
        .or_else(|| all().find_map(|one| one.position.filter(|_| one.position_guess.is_none())))
        .or(photo.position);
    let fields = others
        .iter()
        .flat_map(|other| &other.fields)
        .filter(|(name, _)| photo.fields.iter().all(|(known, _)| known != name));
    PhotoChange {
        add_tags: lacking(|one| &one.tags),
        add_albums: lacking(|one| &one.albums),
        add_people: lacking(|one| &one.people),
        rating: others
            .iter()
            .map(|other| other.rating)
            .max()
            .filter(|rating| *rating > photo.rating),
        favorite: (!photo.favorite && others.iter().any(|other| other.favorite)).then_some(true),
        caption: joined(|one| &one.caption),
        title: joined(|one| &one.title),
        taken_at: better_date(photo, others),
        position: (position != photo.position).then_some(position),
        fields: fields
            .map(|(name, value)| (name.clone(), Some(value.clone())))
            .collect(),
        trash: Some(false),
        ..PhotoChange::default()
    }
}

/// What people have entered for another photo and the kept one has no room for. It is shown there as a conflict.
fn differing(photo: &PhotoFile, gained: &PhotoChange, other: &PhotoFile) -> PhotoChange {
    let caption = gained.caption.as_ref().unwrap_or(&photo.caption);
    let fields = other
        .fields
        .iter()
        .filter(|field| !photo.fields.contains(field));
    let fields = fields.map(|(name, value)| (name.clone(), Some(value.clone())));
    PhotoChange {
        caption: (!caption.contains(&other.caption)).then(|| other.caption.clone()),
        taken_at: Some(other.taken_at)
            .filter(|at| other.taken_by_hand && *at != gained.taken_at.unwrap_or(photo.taken_at)),
        position: entered_position(other)
            .map(Some)
            .filter(|at| *at != gained.position.unwrap_or(photo.position)),
        fields: fields
            .filter(|(name, value)| gained.fields.get(name) != Some(value))
            .collect(),
        ..PhotoChange::default()
    }
}

fn entered_position(photo: &PhotoFile) -> Option<Position> {
    photo
        .position
        .filter(|at| photo.position_guess.is_none() && Some(*at) != photo.metadata.position)
}

fn better_date(photo: &PhotoFile, others: &[PhotoFile]) -> Option<WallTime> {
    let trust = |one: &PhotoFile| match one.metadata.taken.source {
        _ if one.taken_by_hand => 5,
        _ if one.taken_guess == Some(kinfolio_catalog::GuessSource::Clock) => 4,
        _ if one.taken_guess.is_some() => 1,
        TakenSource::FileTime | TakenSource::ExifModified => 0,
        TakenSource::FolderName => 1,
        TakenSource::FileName => 2,
        _ => 3,
    };
    let best = others
        .iter()
        .max_by_key(|one| (trust(one), Reverse(one.taken_at.wall_ms)))?;
    let is_earlier = best.taken_at.wall_ms + COPIED_AFTER_MS < photo.taken_at.wall_ms;
    (!photo.taken_by_hand && (trust(best), is_earlier) > (trust(photo), false))
        .then_some(best.taken_at)
}

/// How a photo is turned against a copy with the same picture data.
fn rotation(photo: &PhotoFile, copy: &PhotoFile) -> Option<Reframing> {
    Reframing::between_copies(copy.metadata.picture(), photo.metadata.picture())
}

/// Photos look alike as they are stored, so the edits of one fit the other.
fn adjustments(photo: &PhotoFile, others: &[PhotoFile]) -> Option<Adjustments> {
    let own = photo.adjustments;
    let edited = others
        .iter()
        .map(|other| {
            rotation(photo, other)
                .map_or(other.adjustments, |by| by.of_adjustments(other.adjustments))
        })
        .filter(|theirs| !theirs.is_none());
    let theirs = edited.max_by_key(|theirs| theirs.turns != 0)?;
    if own.is_none() {
        Some(theirs)
    } else {
        (own.turns == 0 && theirs.turns != 0 && own.crop == Adjustments::default().crop).then_some(
            Adjustments {
                turns: theirs.turns,
                ..own
            },
        )
    }
}
