//! Merges the details from files into photos that already exist, such as a Takeout that is imported after the phone.
//!
//! The result is the same as if these files had come first, except that a file only fills *gaps* (details that the
//! photo lacks) and never replaces what a person has entered. If a parent has corrected a caption or removed a tag,
//! importing the old sidecar again must not undo that. The receipt names a value that differs instead.
//!
//! Admission collects the details in a [`MetadataMerger`], which turns them into edits. Each photo is written at most
//! once for all that one file says. Photos with the same new details share an edit, and photos without new details are
//! not written. This module does not know where the files come from.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::{
    EditContext, FileHash, LabelKind, LibraryEdit, PhotoChange, PhotoFile, Position, View,
};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::settings;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_formats::Described;
use kinfolio_formats::details::ListState;
use kinfolio_formats::xmp::packed;
use kinfolio_messages::Message;

use crate::record::{merge_labels, own_fields};
use crate::remark::Remark;
use crate::{Ingest, awaited_lists, messages};

/// The details are written once this many photos wait.
const WAITING_MAX: usize = 1_000;

/// The most bytes of edits that are sent together, which is well within a block. Sidecars can make edits large.
const BYTES_MAX: usize = 2 << 20;

/// Splits edits into groups of at most [`BYTES_MAX`], and keeps their order. A larger edit is a group of its own.
pub(crate) fn split_into_groups(edits: Vec<Bytes>) -> Vec<Vec<Bytes>> {
    let mut groups: Vec<Vec<Bytes>> = Vec::new();
    let mut bytes = BYTES_MAX;
    for edit in edits {
        bytes += edit.len();
        match groups.last_mut() {
            Some(group) if bytes <= BYTES_MAX => group.push(edit),
            _ => {
                bytes = edit.len();
                groups.push(vec![edit]);
            }
        }
    }
    groups
}

/// Converts a file's metadata to a change of its photo.
pub(crate) fn change_of(ingest: &Ingest, described: Described) -> PhotoChange {
    let fields = own_fields(&settings(ingest).fields, &described.fields).into_iter();
    let position = described.position;
    let position = position.and_then(|at| Position::new(at.lat, at.lon));
    PhotoChange {
        add_tags: merge_labels(LabelKind::Tags, &[], &described.tags),
        add_albums: merge_labels(LabelKind::Albums, &[], &described.albums),
        add_people: merge_labels(LabelKind::People, &[], &described.people),
        caption: described.caption.filter(|caption| !caption.is_empty()),
        title: described.title,
        rating: described.rating.filter(|rating| *rating > 0),
        favorite: described.favorite.then_some(true),
        hidden: (described.hidden || described.list == ListState::Read).then_some(described.hidden),
        archived: described.archived.then_some(true),
        taken_at: described.taken.map(|taken| taken.at.clamped()),
        position: position.map(Some),
        adjustments: described.adjustments,
        fields: fields.map(|(name, value)| (name, Some(value))).collect(),
        // A sidecar that Kinfolio has exported says nothing that the ledger does not know.
        sidecar: described
            .sidecar
            .filter(|packed| !packed::is_own(packed))
            .map(Vec::from),
        ..PhotoChange::default()
    }
}

/// Collects the details from files until they are written.
#[derive(Debug, Default)]
pub(crate) struct MetadataMerger {
    /// The details for each photo. A photo has more than one entry only if its files contradict each other.
    waiting: BTreeMap<FileHash, Vec<FileDetails>>,
}

/// The details from one file, or from several files that agree.
#[derive(Debug)]
struct FileDetails {
    /// The escaped path of the file, for the receipt.
    path: String,
    change: PhotoChange,
    /// The albums that the person has named for the import. Unlike those in `change`, they apply even if somebody has
    /// removed the photo from them before.
    asked: Vec<String>,
}

/// The merged edits to write.
#[derive(Debug, Default)]
pub(crate) struct MergedEdits {
    /// The edits.
    pub(crate) edits: Vec<Bytes>,
    /// Photos where a file filled in a missing or estimated value.
    pub(crate) completed: u64,
    /// Files whose metadata differs from the photo's current values, with the differences.
    pub(crate) differing: Vec<Remark>,
}

/// The part of a file's details that is new to its photo.
#[derive(Default)]
struct NewDetails {
    /// Values for fields that are still empty, and new labels.
    fills: PhotoChange,
    /// `fills`, plus the values that differ from the current ones.
    all: PhotoChange,
    /// The differences, for the user.
    differing: Vec<Message>,
}

impl MetadataMerger {
    /// Collects what the file at `path` says about the photo `id`, and the albums that the person has named for it.
    pub(crate) fn note(
        &mut self,
        id: FileHash,
        path: String,
        change: PhotoChange,
        asked: &[String],
    ) {
        if change == PhotoChange::default() && asked.is_empty() {
            return;
        }
        let all = self.waiting.entry(id).or_default();
        let change = match all.last_mut() {
            Some(last) => match merge_unless_conflicting(&mut last.change, change) {
                None => return,
                Some(other) => other,
            },
            None => change,
        };
        all.push(FileDetails {
            path,
            change,
            asked: asked.to_vec(),
        });
    }

    /// Collects the captions that another source of the same file takes precedence over. They come after the caption
    /// that counts, so they are recorded as differing values and do not show.
    pub(crate) fn note_overruled(&mut self, id: FileHash, path: &str, captions: Vec<String>) {
        for caption in captions {
            let change = PhotoChange {
                caption: Some(caption),
                ..PhotoChange::default()
            };
            self.note(id, path.to_owned(), change, &[]);
        }
    }

    /// Whether enough photos wait to write them.
    pub(crate) fn is_due(&self) -> bool {
        self.waiting.len() >= WAITING_MAX
    }

    /// Whether no photo waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Takes the first entry of each photo. The contradicting entries stay, and are taken after the first ones are
    /// written.
    pub(crate) fn take(&mut self) -> MetadataMerger {
        let mut first = BTreeMap::new();
        for (id, incoming) in &mut self.waiting {
            first.insert(*id, vec![incoming.remove(0)]);
        }
        self.waiting.retain(|_, incoming| !incoming.is_empty());
        MetadataMerger { waiting: first }
    }

    /// Compares the collected details with the photos, and returns the edits for what is new.
    pub(crate) fn edits(self, view: &View, context: EditContext) -> Result<MergedEdits> {
        let mut merged = MergedEdits::default();
        let edit = |photos, change| LibraryEdit::Found { photos, change };
        // Photos with equal changes share one edit. The key is the encoded change without any photos.
        let mut alike: BTreeMap<Bytes, (PhotoChange, Vec<FileHash>)> = BTreeMap::new();
        for (id, incoming) in self.waiting {
            let Some(photo) = view.photo(&id)?.filter(|photo| !photo.purged) else {
                continue;
            };
            for FileDetails {
                path,
                mut change,
                asked,
            } in incoming
            {
                for (photos, change) in take_display_changes(view, &photo, &mut change)? {
                    if change != PhotoChange::default() {
                        merged
                            .edits
                            .push(LibraryEdit::Change { photos, change }.encode_on(context));
                    }
                }
                let mut new_details = new_details(view, &photo, change)?;
                let asked = asked.iter().filter(|_| !photo.trashed);
                let asked = asked.filter(|album| !photo.albums.contains(album));
                for album in asked {
                    for change in [&mut new_details.fills, &mut new_details.all] {
                        if !change.add_albums.contains(album) {
                            change.add_albums.push(album.clone());
                        }
                    }
                }
                merged.completed += u64::from(new_details.fills != PhotoChange::default());
                if !new_details.differing.is_empty() {
                    merged.differing.push(Remark {
                        photo: id,
                        path,
                        messages: new_details.differing,
                    });
                }
                let change = new_details.all;
                if change != PhotoChange::default() {
                    let key = edit(Vec::new(), change.clone()).encode();
                    let all = alike.entry(key).or_insert((change, Vec::new()));
                    all.1.push(id);
                }
            }
        }
        let edits = alike.into_values();
        let edits = edits.map(|(change, photos)| edit(photos, change).encode_on(context));
        merged.edits.extend(edits);
        Ok(merged)
    }
}

/// Merges `other` into `to`. If the two contradict each other, `to` stays as it is and `other` is returned.
fn merge_unless_conflicting(to: &mut PhotoChange, other: PhotoChange) -> Option<PhotoChange> {
    fn fits<T: PartialEq>(own: Option<&T>, other: Option<&T>) -> bool {
        own.is_none() || other.is_none() || own == other
    }
    let own = other.fields.iter();
    let fit = fits(to.caption.as_ref(), other.caption.as_ref())
        && fits(to.title.as_ref(), other.title.as_ref())
        && fits(to.rating.as_ref(), other.rating.as_ref())
        && fits(to.taken_at.as_ref(), other.taken_at.as_ref())
        && fits(to.position.as_ref(), other.position.as_ref())
        && own
            .clone()
            .all(|(name, value)| fits(to.fields.get(name), Some(value)));
    if !fit {
        return Some(other);
    }
    let lists = [
        (&mut to.add_tags, other.add_tags),
        (&mut to.add_albums, other.add_albums),
        (&mut to.add_people, other.add_people),
    ];
    for (labels, more) in lists {
        for label in more {
            if !labels.contains(&label) {
                labels.push(label);
            }
        }
    }
    to.caption = to.caption.take().or(other.caption);
    to.title = to.title.take().or(other.title);
    to.rating = to.rating.or(other.rating);
    to.favorite = to.favorite.or(other.favorite);
    to.adjustments = to.adjustments.or(other.adjustments);
    to.separate = to.separate.or(other.separate);
    // Of two files that disagree, the one that hides the photo counts.
    to.hidden = to.hidden.max(other.hidden);
    to.archived = to.archived.or(other.archived);
    to.taken_at = to.taken_at.or(other.taken_at);
    to.position = to.position.or(other.position);
    to.sidecar = to.sidecar.take().or(other.sidecar);
    to.fields.extend(other.fields);
    None
}

/// Takes the values out of `incoming` that say how a photo is shown, and returns them as changes with the files that
/// each is for. A value that somebody has set before is dropped.
///
/// The adjustments and the visibility become separate edits, because only the visibility is for all files of the photo.
fn take_display_changes(
    view: &View,
    photo: &PhotoFile,
    incoming: &mut PhotoChange,
) -> Result<Vec<(Vec<FileHash>, PhotoChange)>> {
    let mut changes = Vec::from_iter(awaited_lists::hiding_change(view, photo, incoming)?);
    incoming.hidden = None;
    if !incoming.sets_visibility() && incoming.adjustments.is_none() && incoming.separate.is_none()
    {
        return Ok(changes);
    }
    let past = Past::of(view, &photo.id)?;
    let visibility = PhotoChange {
        archived: incoming
            .archived
            .take()
            .filter(|_| !past.was_ever_set(|by| by.archived.is_some())),
        ..PhotoChange::default()
    };
    let picture = PhotoChange {
        adjustments: incoming
            .adjustments
            .take()
            .filter(|_| photo.is_picture() && !past.was_ever_set(|by| by.adjustments.is_some())),
        separate: incoming.separate.take(),
        ..PhotoChange::default()
    };
    changes.push((vec![photo.id], picture));
    changes.push((view.files_of_photo(&photo.id)?, visibility));
    Ok(changes)
}

/// Finds the part of a file's details that is new. A value that the photo has had at any time is not new: either the
/// photo still shows it, or a person has changed it since.
fn new_details(view: &View, photo: &PhotoFile, incoming: PhotoChange) -> Result<NewDetails> {
    let mut incoming = without_shown_values(incoming, photo);
    let mut new_details = NewDetails::default();
    // The sidecar is usually the one in the photo's record, and checking that is cheaper than reading the history.
    if let Some(sidecar) = &incoming.sidecar
        && view
            .added(&photo.id)?
            .is_some_and(|by| by.sidecar == *sidecar)
    {
        incoming.sidecar = None;
    }
    if incoming == PhotoChange::default() {
        return Ok(new_details);
    }
    let past = Past::of(view, &photo.id)?;
    new_details.fills.add_tags = past.new_labels(LabelKind::Tags, &incoming.add_tags, &photo.tags);
    new_details.fills.add_albums =
        past.new_labels(LabelKind::Albums, &incoming.add_albums, &photo.albums);
    new_details.fills.add_people =
        past.new_labels(LabelKind::People, &incoming.add_people, &photo.people);
    new_details.all = new_details.fills.clone();
    let is_known =
        |sidecar: &Vec<u8>| past.was_ever_known(|by| by.sidecar.as_ref() == Some(sidecar));
    new_details.all.sidecar = incoming.sidecar.filter(|sidecar| !is_known(sidecar));
    let NewDetails {
        fills,
        all,
        differing,
    } = &mut new_details;
    // Each value below follows the same rule. It is ignored if the photo has had it before, fills the gap if the photo
    // never had such a value, and is otherwise reported as differing.
    if let Some(caption) = incoming
        .caption
        .filter(|caption| !past.was_ever_set(|by| by.caption.as_ref() == Some(caption)))
    {
        if past.was_ever_set(|by| by.caption.is_some()) {
            differing.push(messages::CAPTION_DIFFERS.with("told", &caption));
        } else {
            fills.caption = Some(caption.clone());
        }
        all.caption = Some(caption);
    }
    if let Some(title) = incoming
        .title
        .filter(|title| !past.was_ever_set(|by| by.title.as_ref() == Some(title)))
    {
        if !photo.title.is_empty() || past.was_ever_set(|by| by.title.is_some()) {
            differing.push(messages::TITLE_DIFFERS.with("told", &title));
        } else {
            (fills.title, all.title) = (Some(title.clone()), Some(title));
        }
    }
    if let Some(rating) = incoming
        .rating
        .filter(|rating| !past.was_ever_set(|by| by.rating == Some(*rating)))
    {
        if past.was_ever_set(|by| by.rating.is_some()) {
            differing.push(messages::RATING_DIFFERS.with("told", rating));
        } else {
            fills.rating = Some(rating);
        }
        all.rating = Some(rating);
    }
    if incoming.favorite.is_some() && !past.was_ever_set(|by| by.favorite == Some(true)) {
        if past.was_ever_set(|by| by.favorite.is_some()) {
            differing.push(messages::FAVORITE_DIFFERS.into());
        } else {
            fills.favorite = Some(true);
        }
        all.favorite = Some(true);
    }
    let taken = incoming.taken_at;
    let is_same = |by: &PhotoChange, wall_ms| by.taken_at.is_some_and(|at| at.wall_ms == wall_ms);
    if let Some(at) = taken.filter(|at| !past.was_ever_known(|by| is_same(by, at.wall_ms))) {
        if past.was_ever_set(|by| by.taken_at.is_some()) {
            differing.push(messages::DATE_DIFFERS.with("told", at));
        } else {
            fills.taken_at = Some(at);
        }
        all.taken_at = Some(at);
    }
    let is_same =
        |by: &PhotoChange, at| by.position.flatten().is_some_and(|known| known.is_near(at));
    if let Some(at) = incoming
        .position
        .flatten()
        .filter(|at| !past.was_ever_known(|by| is_same(by, *at)))
    {
        if past.was_ever_set(|by| by.position.is_some()) {
            let place = format!("{:.5}, {:.5}", at.lat, at.lon);
            differing.push(messages::PLACE_DIFFERS.with("told", place));
        } else {
            fills.position = Some(Some(at));
        }
        all.position = Some(Some(at));
    }
    for (name, value) in incoming.fields {
        if past.was_ever_set(|by| by.fields.get(&name) == Some(&value)) {
            continue;
        }
        if past.was_ever_set(|by| by.fields.contains_key(&name)) {
            let text = value.as_deref().unwrap_or_default();
            let message = messages::FIELD_DIFFERS.with("field", &name);
            differing.push(message.with("told", text));
        } else {
            drop(fills.fields.insert(name.clone(), value.clone()));
        }
        all.fields.insert(name, value);
    }
    Ok(new_details)
}

/// Removes the values that the photo already shows from a file's details.
fn without_shown_values(mut incoming: PhotoChange, photo: &PhotoFile) -> PhotoChange {
    incoming
        .add_tags
        .retain(|label| !photo.tags.contains(label));
    incoming
        .add_albums
        .retain(|label| !photo.albums.contains(label));
    incoming
        .add_people
        .retain(|label| !photo.people.contains(label));
    incoming.caption = incoming.caption.filter(|caption| *caption != photo.caption);
    incoming.title = incoming
        .title
        .filter(|title| *title != photo.title && *title != photo.caption);
    incoming.rating = incoming.rating.filter(|rating| *rating != photo.rating);
    incoming.favorite = incoming
        .favorite
        .filter(|favorite| *favorite != photo.favorite);
    let shown = photo.taken_at.wall_ms;
    incoming.taken_at = incoming.taken_at.filter(|at| at.wall_ms != shown);
    let shows = |at: &Option<Position>| match (at, photo.position) {
        (Some(at), Some(shown)) => at.is_near(shown),
        _ => false,
    };
    incoming.position = incoming.position.filter(|at| !shows(at));
    let shows = |name: &str, value: &str| {
        photo
            .fields
            .iter()
            .any(|field| field.0 == name && field.1 == value)
    };
    incoming
        .fields
        .retain(|name, value| !value.as_deref().is_some_and(|value| shows(name, value)));
    incoming
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_are_split_into_groups_that_fit() {
        let edits = |sizes: &[usize]| {
            let edits = sizes.iter().map(|size| Bytes::from(vec![0; *size]));
            split_into_groups(edits.collect())
                .iter()
                .map(Vec::len)
                .collect::<Vec<_>>()
        };
        assert_eq!(edits(&[]), [0; 0]);
        assert_eq!(edits(&[10, 20, 30]), [3]);
        assert_eq!(edits(&[BYTES_MAX, 1, BYTES_MAX - 1, 1]), [1, 2, 1]);
        assert_eq!(edits(&[BYTES_MAX + 1, BYTES_MAX + 1]), [1, 1]);
    }
}
