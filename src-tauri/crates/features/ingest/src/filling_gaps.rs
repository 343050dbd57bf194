//! Merges what files say about photos that already exist, for example a Takeout that is imported
//! after the phone.
//!
//! The result is the same as if these files had come first, except that changes by the user are
//! kept. Each photo is written at most once for everything that one file says. Photos with the same
//! new data are written together, and photos without new data are not written. This module does not
//! know where the files come from.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::{
    EditContext, FeatureLevel, FileHash, LabelKind, LibraryEdit, PhotoChange, PhotoFile, Position,
    View,
};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::settings;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_formats::Described;
use kinfolio_formats::xmp::packed;
use kinfolio_messages::Message;

use crate::record::{own_fields, united};
use crate::{Ingest, messages};

/// Photos that may wait until their metadata is written.
const WAITING_MAX: usize = 1_000;

/// Bytes of edits that are sent together: well within a block. Sidecars can be large.
const BYTES_MAX: usize = 2 << 20;

/// Splits edits into groups that the ledger takes at once.
pub(crate) fn together(edits: Vec<Bytes>) -> Vec<Vec<Bytes>> {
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
        add_tags: united(LabelKind::Tags, &[], &described.tags),
        add_albums: united(LabelKind::Albums, &[], &described.albums),
        add_people: united(LabelKind::People, &[], &described.people),
        caption: described.caption.filter(|caption| !caption.is_empty()),
        title: described.title,
        rating: described.rating.filter(|rating| *rating > 0),
        favorite: described.favorite.then_some(true),
        hidden: described.hidden.then_some(true),
        archived: described.archived.then_some(true),
        taken_at: described.taken.map(|taken| taken.at.clamped()),
        position: position.map(Some),
        adjustments: described.adjustments,
        fields: fields.map(|(name, value)| (name, Some(value))).collect(),
        // Kinfolio's own sidecars say nothing that the ledger does not know.
        sidecar: described
            .sidecar
            .filter(|packed| !packed::is_own(packed))
            .map(Vec::from),
        ..PhotoChange::default()
    }
}

/// Photos with metadata from files that is not written yet.
#[derive(Debug, Default)]
pub(crate) struct MetadataMerger {
    waiting: BTreeMap<FileHash, Vec<Told>>,
}

/// The metadata from one file.
#[derive(Debug)]
struct Told {
    path: String,
    change: PhotoChange,
    /// Albums that the user asked for.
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
    pub(crate) differing: Vec<(String, Vec<Message>)>,
}

/// The new part of a file's metadata.
#[derive(Default)]
struct News {
    /// Values for fields that are still empty, and new labels.
    fills: PhotoChange,
    /// `fills`, plus the values that differ from the current ones.
    all: PhotoChange,
    /// The differences, for the user.
    differing: Vec<Message>,
}

impl MetadataMerger {
    /// Adds what the file at `path` says about its photo, and the albums that the user chose for
    /// it.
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
            Some(last) => match joined(&mut last.change, change) {
                None => return,
                Some(other) => other,
            },
            None => change,
        };
        all.push(Told {
            path,
            change,
            asked: asked.to_vec(),
        });
    }

    /// Whether enough photos wait to write them.
    pub(crate) fn is_due(&self) -> bool {
        self.waiting.len() >= WAITING_MAX
    }

    /// Whether no photo waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Takes one file's metadata for each photo. If several files contradict each other, the others
    /// follow after that is written.
    pub(crate) fn take(&mut self) -> MetadataMerger {
        let mut first = BTreeMap::new();
        for (id, told) in &mut self.waiting {
            first.insert(*id, vec![told.remove(0)]);
        }
        self.waiting.retain(|_, told| !told.is_empty());
        MetadataMerger { waiting: first }
    }

    /// The edits that merge the metadata into the photos.
    pub(crate) fn edits(self, view: &View, context: EditContext) -> Result<MergedEdits> {
        let mut united = MergedEdits::default();
        // Older devices cannot store differing values, so those are only reported.
        let level = view.snapshot().levels()?.level();
        let keeps_all = level >= FeatureLevel::FOUND_VALUES;
        let edit = |photos, change| {
            if keeps_all {
                LibraryEdit::Found { photos, change }
            } else {
                LibraryEdit::Change { photos, change }
            }
        };
        // Keyed by their bytes without the photos.
        let mut alike: BTreeMap<Bytes, (PhotoChange, Vec<FileHash>)> = BTreeMap::new();
        for (id, told) in self.waiting {
            let Some(photo) = view.photo(&id)?.filter(|photo| !photo.purged) else {
                continue;
            };
            for Told {
                path,
                mut change,
                asked,
            } in told
            {
                change.title.take_if(|_| level < FeatureLevel::TITLES);
                for (photos, change) in take_decisions(view, &photo, &mut change)? {
                    if change != PhotoChange::default() && level >= change.level() {
                        united
                            .edits
                            .push(LibraryEdit::Change { photos, change }.encode_on(context));
                    }
                }
                let mut news = news(view, &photo, change)?;
                let asked = asked.iter().filter(|_| !photo.trashed);
                let asked = asked.filter(|album| !photo.albums.contains(album));
                for album in asked {
                    for change in [&mut news.fills, &mut news.all] {
                        if !change.add_albums.contains(album) {
                            change.add_albums.push(album.clone());
                        }
                    }
                }
                united.completed += u64::from(news.fills != PhotoChange::default());
                if !news.differing.is_empty() {
                    united.differing.push((path, news.differing));
                }
                let change = if keeps_all { news.all } else { news.fills };
                if change != PhotoChange::default() {
                    let key = edit(Vec::new(), change.clone()).encode();
                    let all = alike.entry(key).or_insert((change, Vec::new()));
                    all.1.push(id);
                }
            }
        }
        let edits = alike.into_values();
        let edits = edits.map(|(change, photos)| edit(photos, change).encode_on(context));
        united.edits.extend(edits);
        Ok(united)
    }
}

/// Adds another file's metadata. Returns it if the two contradict each other.
fn joined(to: &mut PhotoChange, other: PhotoChange) -> Option<PhotoChange> {
    fn fits<T: PartialEq>(one: Option<&T>, other: Option<&T>) -> bool {
        one.is_none() || other.is_none() || one == other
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
    to.hidden = to.hidden.or(other.hidden);
    to.archived = to.archived.or(other.archived);
    to.taken_at = to.taken_at.or(other.taken_at);
    to.position = to.position.or(other.position);
    to.sidecar = to.sidecar.take().or(other.sidecar);
    to.fields.extend(other.fields);
    None
}

/// Takes out how a photo is shown, with the files that each change is for. What somebody has decided before is dropped.
/// Each becomes an edit of its own, because older devices skip those that hide or archive.
fn take_decisions(
    view: &View,
    photo: &PhotoFile,
    told: &mut PhotoChange,
) -> Result<Vec<(Vec<FileHash>, PhotoChange)>> {
    if !told.sets_visibility() && told.adjustments.is_none() && told.separate.is_none() {
        return Ok(Vec::new());
    }
    let past = Past::of(view, &photo.id)?;
    let visibility = PhotoChange {
        hidden: told
            .hidden
            .take()
            .filter(|_| !past.said(|by| by.hidden.is_some())),
        archived: told
            .archived
            .take()
            .filter(|_| !past.said(|by| by.archived.is_some())),
        ..PhotoChange::default()
    };
    let picture = PhotoChange {
        adjustments: told
            .adjustments
            .take()
            .filter(|_| photo.is_picture() && !past.said(|by| by.adjustments.is_some())),
        separate: told.separate.take(),
        ..PhotoChange::default()
    };
    Ok(vec![
        (vec![photo.id], picture),
        (view.files_of_photo(&photo.id)?, visibility),
    ])
}

/// The new part of a file's metadata. Values that the photo had at any time before are not new: the
/// user has changed them since, or still sees them.
fn news(view: &View, photo: &PhotoFile, told: PhotoChange) -> Result<News> {
    let mut told = without(told, photo);
    let mut news = News::default();
    // Usually the same sidecar as before, which is cheap to find out.
    if let Some(sidecar) = &told.sidecar
        && view
            .added(&photo.id)?
            .is_some_and(|by| by.sidecar == *sidecar)
    {
        told.sidecar = None;
    }
    if told == PhotoChange::default() {
        return Ok(news);
    }
    let past = Past::of(view, &photo.id)?;
    news.fills.add_tags = past.new_labels(LabelKind::Tags, &told.add_tags, &photo.tags);
    news.fills.add_albums = past.new_labels(LabelKind::Albums, &told.add_albums, &photo.albums);
    news.fills.add_people = past.new_labels(LabelKind::People, &told.add_people, &photo.people);
    news.all = news.fills.clone();
    let is_known = |one: &Vec<u8>| past.knew(|by| by.sidecar.as_ref() == Some(one));
    news.all.sidecar = told.sidecar.filter(|one| !is_known(one));
    let News {
        fills,
        all,
        differing,
    } = &mut news;
    if let Some(caption) = told
        .caption
        .filter(|one| !past.said(|by| by.caption.as_ref() == Some(one)))
    {
        if past.said(|by| by.caption.is_some()) {
            differing.push(messages::CAPTION_DIFFERS.with("told", &caption));
        } else {
            fills.caption = Some(caption.clone());
        }
        all.caption = Some(caption);
    }
    if let Some(title) = told
        .title
        .filter(|one| !past.said(|by| by.title.as_ref() == Some(one)))
    {
        if !photo.title.is_empty() || past.said(|by| by.title.is_some()) {
            differing.push(messages::TITLE_DIFFERS.with("told", &title));
        } else {
            (fills.title, all.title) = (Some(title.clone()), Some(title));
        }
    }
    if let Some(rating) = told
        .rating
        .filter(|one| !past.said(|by| by.rating == Some(*one)))
    {
        if past.said(|by| by.rating.is_some()) {
            differing.push(messages::RATING_DIFFERS.with("told", rating));
        } else {
            fills.rating = Some(rating);
        }
        all.rating = Some(rating);
    }
    if told.favorite.is_some() && !past.said(|by| by.favorite == Some(true)) {
        if past.said(|by| by.favorite.is_some()) {
            differing.push(messages::FAVORITE_DIFFERS.into());
        } else {
            fills.favorite = Some(true);
        }
        all.favorite = Some(true);
    }
    let taken = told.taken_at;
    let is_same = |by: &PhotoChange, wall_ms| by.taken_at.is_some_and(|at| at.wall_ms == wall_ms);
    if let Some(at) = taken.filter(|one| !past.knew(|by| is_same(by, one.wall_ms))) {
        if past.said(|by| by.taken_at.is_some()) {
            differing.push(messages::DATE_DIFFERS.with("told", at));
        } else {
            fills.taken_at = Some(at);
        }
        all.taken_at = Some(at);
    }
    let is_same = |by: &PhotoChange, at| by.position.flatten().is_some_and(|one| one.is_near(at));
    if let Some(at) = told
        .position
        .flatten()
        .filter(|one| !past.knew(|by| is_same(by, *one)))
    {
        if past.said(|by| by.position.is_some()) {
            let place = format!("{:.5}, {:.5}", at.lat, at.lon);
            differing.push(messages::PLACE_DIFFERS.with("told", place));
        } else {
            fills.position = Some(Some(at));
        }
        all.position = Some(Some(at));
    }
    for (name, value) in told.fields {
        if past.said(|by| by.fields.get(&name) == Some(&value)) {
            continue;
        }
        if past.said(|by| by.fields.contains_key(&name)) {
            let text = value.as_deref().unwrap_or_default();
            let said = messages::FIELD_DIFFERS.with("field", &name);
            differing.push(said.with("told", text));
        } else {
            drop(fills.fields.insert(name.clone(), value.clone()));
        }
        all.fields.insert(name, value);
    }
    Ok(news)
}

/// The file's metadata without the values that the photo already shows.
fn without(mut told: PhotoChange, photo: &PhotoFile) -> PhotoChange {
    told.add_tags.retain(|label| !photo.tags.contains(label));
    told.add_albums
        .retain(|label| !photo.albums.contains(label));
    told.add_people
        .retain(|label| !photo.people.contains(label));
    told.caption = told.caption.filter(|one| *one != photo.caption);
    told.title = told
        .title
        .filter(|one| *one != photo.title && *one != photo.caption);
    told.rating = told.rating.filter(|one| *one != photo.rating);
    told.favorite = told.favorite.filter(|one| *one != photo.favorite);
    let shown = photo.taken_at.wall_ms;
    told.taken_at = told.taken_at.filter(|one| one.wall_ms != shown);
    let shows = |at: &Option<Position>| match (at, photo.position) {
        (Some(at), Some(shown)) => at.is_near(shown),
        _ => false,
    };
    told.position = told.position.filter(|at| !shows(at));
    let shows = |name: &str, value: &str| {
        photo
            .fields
            .iter()
            .any(|one| one.0 == name && one.1 == value)
    };
    told.fields
        .retain(|name, value| !value.as_deref().is_some_and(|value| shows(name, value)));
    told
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_are_split_into_groups_that_fit() {
        let edits = |sizes: &[usize]| {
            let edits = sizes.iter().map(|size| Bytes::from(vec![0; *size]));
            together(edits.collect())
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
