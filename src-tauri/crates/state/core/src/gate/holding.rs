//! Takes out of some edits the parts that have to wait.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::album::AlbumSetting;
use kinfolio_catalog::{
    DeviceId, EditContext, FileChange, FileHash, FileMove, Held, HeldChange, HeldId, LibraryEdit,
    PhotoAdded, PhotoChange, SettingsChange, View,
};
use kinfolio_environment::random;

use super::Passed;
use super::exposure::{Exposure, Kind};
use crate::error::Result;
use crate::payload::{PHOTOS_PER_PAYLOAD, edit_context};

/// How much is taken out. The next step follows if the rest still exposes something.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// What visitors are sent, and what lets them see a photo. Stars and tags are still applied.
    Telling,
    /// All that changes an exposed photo, because a search can ask for any of it.
    Whole,
    /// The edits that name no photo, such as an undo or the merging of two albums.
    Unnamed,
    /// The photo is hidden, and showing it waits. That is for what must not wait: a new photo needs its record, and one
    /// that stayed in the trash could be purged.
    Hiding,
}

impl Step {
    pub(super) const ALL: [Self; 4] = [Self::Telling, Self::Whole, Self::Unnamed, Self::Hiding];
}

/// Edits, and what was taken out of them so far.
pub(super) struct Holding {
    /// Those that were given, and then further ones. One of which all waits is empty.
    applied: Vec<Bytes>,
    given: usize,
    held: Vec<(LibraryEdit, EditContext, Reason)>,
    exposed: Vec<Exposure>,
}

/// Why an edit waits.
#[derive(Default)]
struct Reason {
    albums: BTreeSet<String>,
    unhides: bool,
}

/// The exposures by the files whose edits can be their reason.
struct Exposed<'a>(BTreeMap<FileHash, Vec<&'a Exposure>>);

/// What becomes of an edit that is divided.
struct Parts {
    now: Vec<LibraryEdit>,
    held: LibraryEdit,
}

impl Holding {
    pub(super) fn new(payloads: Vec<Bytes>, exposed: Vec<Exposure>) -> Self {
        Self {
            given: payloads.len(),
            applied: payloads,
            held: Vec::new(),
            exposed,
        }
    }

    pub(super) fn applied(&self) -> Vec<Bytes> {
        self.applied.clone()
    }

    /// Takes out what a step does, for what is still exposed between two views. Returns whether that was anything.
    pub(super) fn take(
        &mut self,
        step: Step,
        exposures: &[Exposure],
        (before, after): (&View, &View),
    ) -> Result<bool> {
        let exposed = Exposed::new(exposures);
        let count = self.held.len();
        if step == Step::Hiding {
            self.hide(exposures, &exposed, after)?;
            return Ok(true);
        }
        for at in 0..self.applied.len() {
            let Ok(read) = LibraryEdit::decode_with(&self.applied[at]) else {
                continue;
            };
            let Some(Parts { now, held }) = divide(read.edit, step, &exposed, before)? else {
                continue;
            };
            let mut now = now.iter().map(|edit| edit.encode_on(read.context));
            self.applied[at] = now.next().unwrap_or_default();
            self.applied.extend(now);
            let reason = exposed.reason(held.changed_files());
            self.held.push((held, read.context, reason));
        }
        Ok(self.held.len() > count)
    }

    fn hide(&mut self, exposures: &[Exposure], exposed: &Exposed<'_>, after: &View) -> Result<()> {
        let mut files = BTreeSet::new();
        for exposure in exposures {
            files.extend(after.files_of_photo(&exposure.photo)?);
        }
        for photos in Vec::from_iter(files).chunks(PHOTOS_PER_PAYLOAD) {
            let set = |hidden| LibraryEdit::Change {
                photos: photos.to_vec(),
                change: PhotoChange {
                    hidden: Some(hidden),
                    ..PhotoChange::default()
                },
            };
            self.applied.push(set(true).encode_on(edit_context()));
            self.held
                .push((set(false), edit_context(), exposed.reason(photos)));
        }
        Ok(())
    }

    pub(super) fn finish(mut self, here: DeviceId, is_adopted: bool) -> Passed {
        let mut more = self.applied.split_off(self.given);
        more.retain(|payload| !payload.is_empty());
        let records = self.held.into_iter();
        more.extend(records.map(|held| record(held, here, is_adopted)));
        Passed {
            now: self.applied,
            more,
            held: self.exposed,
        }
    }
}

/// The records that let whole edits of another branch wait for a person.
pub(super) fn hold_all(here: DeviceId, payloads: Vec<Bytes>) -> Vec<Bytes> {
    let for_person = || Reason {
        unhides: true,
        ..Reason::default()
    };
    let hold = |payload: Bytes| match LibraryEdit::decode_with(&payload) {
        Ok(read) => record((read.edit, read.context, for_person()), here, true),
        Err(_) => Bytes::new(),
    };
    payloads.into_iter().map(hold).collect()
}

/// The edits that replace each held change of which less is left `after` some edits than `before`.
pub(super) fn renewed(before: Vec<Held>, after: Vec<Held>) -> Vec<Bytes> {
    let mut left = BTreeMap::from_iter(after.into_iter().map(|held| (held.change.id, held.edits)));
    let mut edits = Vec::new();
    for held in before {
        let rest = left.remove(&held.change.id).unwrap_or_default();
        if rest == held.edits {
            continue;
        }
        edits.push(LibraryEdit::Answered(vec![held.change.id]));
        edits.extend(rest.iter().map(|edit| {
            LibraryEdit::Held(Box::new(HeldChange {
                id: HeldId(random()),
                edit: edit.encode(),
                ..held.change.clone()
            }))
        }));
    }
    edits
        .iter()
        .map(|edit| edit.encode_on(edit_context()))
        .collect()
}

fn record(
    (edit, context, reason): (LibraryEdit, EditContext, Reason),
    holder: DeviceId,
    is_adopted: bool,
) -> Bytes {
    let change = HeldChange {
        id: HeldId(random()),
        holder,
        albums: Vec::from_iter(reason.albums),
        unhides: reason.unhides,
        is_adopted,
        edit: edit.encode(),
    };
    LibraryEdit::Held(Box::new(change)).encode_on(context)
}

impl<'a> Exposed<'a> {
    fn new(exposures: &'a [Exposure]) -> Self {
        let mut by_file = BTreeMap::<_, Vec<_>>::new();
        for exposure in exposures {
            for id in &exposure.files {
                by_file.entry(*id).or_default().push(exposure);
            }
        }
        Self(by_file)
    }

    fn has(&self, id: &FileHash) -> bool {
        self.0.contains_key(id)
    }

    /// Why an edit of these files waits. One that names none may be the reason for all that is exposed.
    fn reason(&self, files: &[FileHash]) -> Reason {
        let exposures = match files {
            [] => Vec::from_iter(self.0.values()),
            _ => Vec::from_iter(files.iter().filter_map(|id| self.0.get(id))),
        };
        let mut reason = Reason::default();
        for exposure in exposures.into_iter().flatten() {
            if exposure.kind == Kind::Unhides {
                reason.unhides = true;
            } else {
                reason.albums.insert(exposure.album.clone());
            }
        }
        reason
    }
}

/// `None` if the step takes nothing out of this edit.
fn divide(
    edit: LibraryEdit,
    step: Step,
    exposed: &Exposed<'_>,
    view: &View,
) -> Result<Option<Parts>> {
    if step == Step::Unnamed {
        return Ok(divide_unnamed(edit));
    }
    let files = edit.changed_files().iter();
    let (own, others): (Vec<_>, Vec<_>) = files.partition(|id| exposed.has(id));
    if own.is_empty() {
        return Ok(None);
    }
    let albums = exposed.reason(&own).albums;
    let parts = match edit.clone() {
        LibraryEdit::PhotoAdded(photo) => return divide_added(*photo, step, &albums, view),
        LibraryEdit::FileChanged(mut change) => {
            let held = divide_file_change(&mut change, step);
            let now = vec![LibraryEdit::FileChanged(change)];
            return Ok(held.map(|held| Parts { now, held }));
        }
        LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => {
            let (now, held) = divide_change(change, step, &albums);
            let with = |change| with_files(&edit, own.clone(), Some(change));
            with(held).map(|held| (with(now), held))
        }
        LibraryEdit::FilesMoved(_) | LibraryEdit::FoundIn { .. } => {
            with_files(&edit, own, None).map(|held| (None, held))
        }
        _ => None,
    };
    Ok(parts.map(|(now, held)| Parts {
        now: with_files(&edit, others, None)
            .into_iter()
            .chain(now)
            .collect(),
        held,
    }))
}

/// The same edit for other files, and perhaps with another change. `None` if it would do nothing.
fn with_files(
    edit: &LibraryEdit,
    photos: Vec<FileHash>,
    other: Option<PhotoChange>,
) -> Option<LibraryEdit> {
    if photos.is_empty() || other == Some(PhotoChange::default()) {
        return None;
    }
    let or_own = |own: &PhotoChange| other.unwrap_or_else(|| own.clone());
    Some(match edit {
        LibraryEdit::Change { change, .. } => LibraryEdit::Change {
            photos,
            change: or_own(change),
        },
        LibraryEdit::Found { change, .. } => LibraryEdit::Found {
            photos,
            change: or_own(change),
        },
        LibraryEdit::FoundIn { folder, .. } => LibraryEdit::FoundIn {
            photos,
            folder: folder.clone(),
        },
        LibraryEdit::FilesMoved(moved) => LibraryEdit::FilesMoved(FileMove {
            photos,
            ..moved.clone()
        }),
        _ => return None,
    })
}

/// The part of a change that is applied, and the one that waits. What takes a photo out of sight never waits.
fn divide_change(
    mut change: PhotoChange,
    step: Step,
    albums: &BTreeSet<String>,
) -> (PhotoChange, PhotoChange) {
    if step == Step::Whole {
        let now = PhotoChange {
            hidden: change.hidden.take_if(|hidden| *hidden),
            trash: change.trash.take(),
            remove_albums: std::mem::take(&mut change.remove_albums),
            ..PhotoChange::default()
        };
        return (now, change);
    }
    let held = PhotoChange {
        add_albums: take_shared(&mut change.add_albums, albums),
        hidden: change.hidden.take_if(|hidden| !*hidden),
        separate: change.separate.take(),
        version: change.version.take(),
        caption: change.caption.take_if(|text| !text.is_empty()),
        title: change.title.take_if(|text| !text.is_empty()),
        position: change.position.take_if(|position| position.is_some()),
        ..PhotoChange::default()
    };
    (change, held)
}

fn take_shared(own: &mut Vec<String>, shared: &BTreeSet<String>) -> Vec<String> {
    own.extract_if(.., |album| shared.contains(album)).collect()
}

/// A file always gets its record. Its shared albums can wait, and so can what a new version changes.
fn divide_added(
    mut photo: PhotoAdded,
    step: Step,
    albums: &BTreeSet<String>,
    view: &View,
) -> Result<Option<Parts>> {
    let held = if let Some(change) = &mut photo.change {
        let held = divide_file_change(change, step);
        if let Some(earlier) = view.photo(&change.earlier)? {
            change.keep_unchanged(&mut photo.metadata, &earlier.metadata);
        }
        held
    } else {
        let change = PhotoChange {
            add_albums: take_shared(&mut photo.albums, albums),
            ..PhotoChange::default()
        };
        let photos = vec![photo.id];
        (!change.add_albums.is_empty()).then_some(LibraryEdit::Change { photos, change })
    };
    let now = vec![LibraryEdit::PhotoAdded(Box::new(photo))];
    Ok(held.map(|held| Parts { now, held }))
}

/// Returns the edit that waits. The ledger keeps what the file says now, so a value waits by being no difference.
fn divide_file_change(change: &mut FileChange, step: Step) -> Option<LibraryEdit> {
    let mut held = FileChange {
        sidecar: Vec::new(),
        ..change.clone()
    };
    if step == Step::Whole {
        let was_withheld = std::mem::replace(&mut change.is_withheld, true);
        return (!was_withheld).then(|| LibraryEdit::FileChanged(Box::new(held)));
    }
    // Only the whole change can hold a picture.
    held.edit = None;
    let FileChange { before, after, .. } = change;
    held.before = after.clone();
    if !after.caption.is_empty() {
        std::mem::swap(&mut before.caption, &mut held.before.caption);
    }
    if !after.title.is_empty() {
        std::mem::swap(&mut before.title, &mut held.before.title);
    }
    if after.position.is_some() {
        std::mem::swap(&mut before.position, &mut held.before.position);
    }
    let new_names = held
        .before
        .people
        .extract_if(.., |name| !before.people.contains(name));
    let new_names = Vec::from_iter(new_names);
    before.people.extend(new_names);
    (held.difference() != PhotoChange::default()).then(|| LibraryEdit::FileChanged(Box::new(held)))
}

fn divide_unnamed(edit: LibraryEdit) -> Option<Parts> {
    match edit {
        LibraryEdit::Undo(_) | LibraryEdit::LabelMoved(_) => Some(Parts {
            now: Vec::new(),
            held: edit,
        }),
        // A revocation in the same edit must not wait.
        LibraryEdit::Settings(mut change) => {
            let is_search = |one: &mut (_, _)| matches!(one.1, AlbumSetting::Search(Some(_)));
            let held = SettingsChange {
                albums: change.albums.extract_if(.., is_search).collect(),
                ..SettingsChange::default()
            };
            let now =
                (change != SettingsChange::default()).then_some(LibraryEdit::Settings(change));
            (!held.albums.is_empty()).then(|| Parts {
                now: Vec::from_iter(now),
                held: LibraryEdit::Settings(held),
            })
        }
        _ => None,
    }
}
