//! Splits edits into a part that is applied now and a part that is held. `Gate::hold` uses this when edits would expose
//! something and nobody can be asked.
//!
//! As little as possible is held. For example, a changed file brings four stars and a new caption to a photo in a
//! shared album. The stars are applied, because visitors do not see them, and only the caption waits. So the gate goes
//! through the [`Step`]s, each of which holds more than the one before, and stops once the rest exposes nothing.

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

/// How much of the edits is held. The next step follows only if the rest still exposes something.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// Holds the values that visitors get, such as captions, and the changes that let them see a photo, such as adding
    /// it to a shared album. Stars and tags are still applied.
    Visible,
    /// Holds nearly every change of an exposed photo, because the search of a smart album can match any value.
    Whole,
    /// Holds the edits that name no photo, such as an undo or the merging of two albums.
    Unnamed,
    /// Hides the photo, and holds the edit that shows it again. This is the last resort for edits that cannot wait: a
    /// new photo needs its record, and a photo that stayed in the trash could be purged.
    Hiding,
}

impl Step {
    pub(super) const ALL: [Self; 4] = [Self::Visible, Self::Whole, Self::Unnamed, Self::Hiding];
}

/// The edits of one call of the gate, split into what is applied and what is held so far.
pub(super) struct EditSplitter {
    /// The payloads to apply: first one for each given edit, and then further edits. A payload is empty if the whole
    /// edit is held.
    applied: Vec<Bytes>,
    /// The number of given edits.
    given: usize,
    held: Vec<(LibraryEdit, EditContext, Reason)>,
    /// What the given edits exposed before anything was held.
    exposed: Vec<Exposure>,
}

/// Why an edit is held.
#[derive(Default)]
struct Reason {
    /// The albums whose links would send more.
    albums: BTreeSet<String>,
    /// Whether the edit would show a hidden photo again.
    unhides: bool,
}

/// The exposures, looked up by each file whose edits can have caused them.
struct ExposuresByFile<'a>(BTreeMap<FileHash, Vec<&'a Exposure>>);

/// An edit that was split into the edits to apply now and the edit to hold.
struct SplitEdit {
    now: Vec<LibraryEdit>,
    held: LibraryEdit,
}

impl EditSplitter {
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

    /// Holds what `step` takes out of the edits that cause `exposures`. Returns whether the applied edits have changed,
    /// so that they need another trial.
    pub(super) fn take(
        &mut self,
        step: Step,
        exposures: &[Exposure],
        (before, after): (&View, &View),
    ) -> Result<bool> {
        let exposed = ExposuresByFile::new(exposures);
        let count = self.held.len();
        if step == Step::Hiding {
            self.hide(exposures, &exposed, after)?;
            return Ok(true);
        }
        for at in 0..self.applied.len() {
            let Ok(read) = LibraryEdit::decode_with(&self.applied[at]) else {
                continue;
            };
            let Some(SplitEdit { now, held }) = divide(read.edit, step, &exposed, before)? else {
                continue;
            };
            // One edit can become several. The first keeps its position, so that the other given edits keep theirs.
            let mut now = now.iter().map(|edit| edit.encode_on(read.context));
            self.applied[at] = now.next().unwrap_or_default();
            self.applied.extend(now);
            let reason = exposed.reason(held.changed_files());
            self.held.push((held, read.context, reason));
        }
        Ok(self.held.len() > count)
    }

    /// Carries out [`Step::Hiding`] for all files of the exposed photos.
    fn hide(
        &mut self,
        exposures: &[Exposure],
        exposed: &ExposuresByFile<'_>,
        after: &View,
    ) -> Result<()> {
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

    /// Returns the edits to write, including a record of each held change. `is_adopted` says whether the edits come
    /// from an outsider.
    pub(super) fn finish(mut self, here: DeviceId, is_adopted: bool) -> Passed {
        debug_assert!(
            self.applied.len() >= self.given,
            "each given edit keeps its position"
        );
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

/// Holds edits of another branch as a whole. Returns a record for each edit, or an empty payload if the edit cannot be
/// decoded.
pub(super) fn hold_all(here: DeviceId, payloads: Vec<Bytes>) -> Vec<Bytes> {
    // A held change with `unhides` is never applied automatically.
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

/// The edits that bring the records of held changes up to date after other edits have taken back parts of them. Each
/// held change that differs between `before` and `after` is marked as answered, and its rest is held again under a new
/// id.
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

/// Encodes the edit that records a held change in the ledger.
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

impl<'a> ExposuresByFile<'a> {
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

    /// Why an edit of these files is held. An edit that names no file may have caused any of the exposures.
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

/// Splits one edit as `step` demands. `None` if the step holds nothing of this edit.
fn divide(
    edit: LibraryEdit,
    step: Step,
    exposed: &ExposuresByFile<'_>,
    view: &View,
) -> Result<Option<SplitEdit>> {
    if step == Step::Unnamed {
        return Ok(divide_unnamed(edit));
    }
    // An edit can name many files. Only its effect on the exposed files is held.
    let files = edit.changed_files().iter();
    let (exposed_files, other_files): (Vec<_>, Vec<_>) = files.partition(|id| exposed.has(id));
    if exposed_files.is_empty() {
        return Ok(None);
    }
    let albums = exposed.reason(&exposed_files).albums;
    let parts = match edit.clone() {
        LibraryEdit::PhotoAdded(photo) => return divide_added(*photo, step, &albums, view),
        LibraryEdit::FileChanged(mut change) => {
            let held = divide_file_change(&mut change, step);
            let now = vec![LibraryEdit::FileChanged(change)];
            return Ok(held.map(|held| SplitEdit { now, held }));
        }
        LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => {
            let (now, held) = divide_change(change, step, &albums);
            let with = |change| with_files(&edit, exposed_files.clone(), Some(change));
            with(held).map(|held| (with(now), held))
        }
        LibraryEdit::FilesMoved(_) | LibraryEdit::FoundIn { .. } => {
            with_files(&edit, exposed_files, None).map(|held| (None, held))
        }
        _ => None,
    };
    Ok(parts.map(|(now, held)| SplitEdit {
        now: with_files(&edit, other_files, None)
            .into_iter()
            .chain(now)
            .collect(),
        held,
    }))
}

/// A copy of `edit` for the files `photos`, with the change `other` if that is given. `None` if the copy would do
/// nothing, or if this kind of edit cannot be split.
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

/// Splits a change into the part that is applied and the part that is held. Hiding a photo, trashing it and removing it
/// from albums are never held. Neither is taking it out of the trash, where it could be purged meanwhile.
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

/// Removes the `shared` albums from `own`, and returns them.
fn take_shared(own: &mut Vec<String>, shared: &BTreeSet<String>) -> Vec<String> {
    own.extract_if(.., |album| shared.contains(album)).collect()
}

/// Splits the edit that adds a file. The file always gets its record at once. Only its shared albums can be held, or,
/// for a new version, what that version changes.
fn divide_added(
    mut photo: PhotoAdded,
    step: Step,
    albums: &BTreeSet<String>,
    view: &View,
) -> Result<Option<SplitEdit>> {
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
    Ok(held.map(|held| SplitEdit { now, held }))
}

/// Rewrites `change` to the part that is applied now, and returns the edit that is held.
///
/// A `FileChange` applies the difference between its `before` and `after`, and `after` must remain what the file
/// contains now. So a value is held by making `before` equal to `after` for it. The held edit gets the true `before` of
/// that value.
fn divide_file_change(change: &mut FileChange, step: Step) -> Option<LibraryEdit> {
    let mut held = FileChange {
        sidecar: Vec::new(),
        ..change.clone()
    };
    if step == Step::Whole {
        let was_withheld = std::mem::replace(&mut change.is_withheld, true);
        return (!was_withheld).then(|| LibraryEdit::FileChanged(Box::new(held)));
    }
    // A new picture is held only by `Step::Whole`.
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

/// Carries out [`Step::Unnamed`] for one edit.
fn divide_unnamed(edit: LibraryEdit) -> Option<SplitEdit> {
    match edit {
        LibraryEdit::Undo(_) | LibraryEdit::LabelMoved(_) => Some(SplitEdit {
            now: Vec::new(),
            held: edit,
        }),
        // Only the new searches of albums are held. The same edit may revoke a link, and that must not wait.
        LibraryEdit::Settings(mut change) => {
            let is_search =
                |setting: &mut (_, _)| matches!(setting.1, AlbumSetting::Search(Some(_)));
            let held = SettingsChange {
                albums: change.albums.extract_if(.., is_search).collect(),
                ..SettingsChange::default()
            };
            let now =
                (change != SettingsChange::default()).then_some(LibraryEdit::Settings(change));
            (!held.albums.is_empty()).then(|| SplitEdit {
                now: Vec::from_iter(now),
                held: LibraryEdit::Settings(held),
            })
        }
        _ => None,
    }
}
