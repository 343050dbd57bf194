//! Finds the photo whose file a newly imported file has replaced. Admission then decides what the new file inherits.
//!
//! A changed file has a new hash, so without this search every new star would make a second photo. But a wrong match is
//! harmful too: a card uses `IMG_1.JPG` again for another shot, which must not replace the earlier photo.
//!
//! A file has replaced a photo's file in these cases:
//!
//! - This device has imported the photo from the same path, or the same phone has sent it under the same name.
//! - This device knows no path of the photo, the name and folder are the same, and the file was changed after the photo
//!   was added.
//! - The photo's file was moved or renamed: it is gone from its path, or from the folder that is imported.
//! - The photo's file is in place on a disk that is not connected, and the name and folder are the same.
//!
//! In all cases `ingest/replacement.rs` says what the new file is. Only in the first case can a file with an edited
//! picture be a version. In the other cases the file must have the same picture data. An equal picture from anywhere
//! else is another photo.
//!
//! Some files that are no versions still inherit the state of a photo:
//!
//! - An equal picture from elsewhere is hidden if that photo is. In a watched folder it also follows that photo into
//!   the trash, and is left out if that photo was purged.
//! - In a watched folder, which includes a folder in place whose new photos are added automatically, a file with the
//!   name and capture time of a hidden photo is hidden.
//!
//! A picture of one colour must also have the same capture time to be a version, unless it has stayed at its path and
//! is not in a `DCIM` folder.
//!
//! The functions of this module read from the disk, and block the calling thread.

use std::collections::HashSet;
use std::path::Path;
use std::time::UNIX_EPOCH;

use crate::replacement::{Content, Relation, relation};
use kinfolio_catalog::{Contents, FileHash, Framing, HistoryEvent, Metadata, PhotoFile, View};
use kinfolio_common::platform;
use kinfolio_core::error::Result;
use kinfolio_core::reading::file_names;
use kinfolio_folders::{PathKey, Presence, Trace, is_on_card};
use kinfolio_ingest_pipeline::{Prepared, SourceFile};
use kinfolio_stores::Alignment;

use crate::origin::Origin;
use crate::sidecars::values_fingerprint;
use crate::{Ingest, contents};

/// The most photos with which a file from a phone is compared.
const SENT_BEFORE_MAX: usize = 8;

/// A new file that an import has read from a path on this device.
pub(crate) struct ArrivedFile<'a> {
    pub(crate) file: NewFile<'a>,
    pub(crate) source: &'a SourceFile,
    /// The key of the file's path.
    pub(crate) key: PathKey,
    pub(crate) folder: &'a str,
    /// Whether background work has found the file, and not a person.
    pub(crate) is_automatic: bool,
}

/// The file that a new file has replaced, and how the two are related.
pub(crate) struct EarlierFile {
    pub(crate) photo: PhotoFile,
    /// The earlier file's contents. `None` if they are not recorded and its original is not here.
    pub(crate) contents: Option<Contents>,
    pub(crate) relation: Relation,
    /// Whether the new file may become a version of `photo`. Otherwise it only inherits the photo's state.
    pub(crate) may_join: bool,
}

/// The part of a new file that is compared with an earlier file.
#[derive(Clone, Copy)]
pub(crate) struct NewFile<'a> {
    pub(crate) id: FileHash,
    pub(crate) content: Content<'a>,
}

impl<'a> NewFile<'a> {
    pub(crate) fn of(file: &'a Prepared) -> Self {
        Self {
            id: file.id,
            content: Content::new(file.size, &file.metadata),
        }
    }
}

impl EarlierFile {
    /// Compares the new file `now` with `photo`, by their previews too if that is needed. `path` is where both files
    /// were, if that is known.
    pub(crate) fn of(
        ingest: &Ingest,
        view: &View,
        photo: PhotoFile,
        now: NewFile<'_>,
        path: Option<&Path>,
    ) -> Result<Self> {
        let earlier = photo.id;
        let align = || ingest.stores().previews.align(&earlier, &now.id);
        Self::compare(ingest, view, photo, (now, path), align)
    }

    /// Like [`EarlierFile::of`], but without the slow comparison of the previews. That is enough to recognise damage
    /// and equal picture data.
    pub(crate) fn without_previews(
        ingest: &Ingest,
        view: &View,
        photo: PhotoFile,
        now: NewFile<'_>,
        path: Option<&Path>,
    ) -> Result<Self> {
        Self::compare(ingest, view, photo, (now, path), || None)
    }

    /// Asks `ingest/replacement.rs` for the relation, and corrects it in a case that depends on the path.
    fn compare(
        ingest: &Ingest,
        view: &View,
        photo: PhotoFile,
        (now, path): (NewFile<'_>, Option<&Path>),
        align: impl FnOnce() -> Option<Alignment>,
    ) -> Result<Self> {
        let contents = contents::of(ingest, view, &photo)?;
        let was = Content {
            contents: contents.as_ref(),
            ..Content::new(photo.size, &photo.metadata)
        };
        let trace = path.map_or(Trace::Written, |path| {
            ingest.stores().folders.trace(&photo.id, path)
        });
        let relation = match relation(was, now.content, trace, align) {
            // A blank picture with another date counts as another shot. But at the same path it is the same file with a
            // corrected date, because only a camera uses a name again.
            Relation::Other
                if was.has_picture_data_of(now.content) == Some(true)
                    && path.is_some_and(|path| !is_on_card(path)) =>
            {
                Relation::Version
            }
            relation => relation,
        };
        Ok(Self {
            photo,
            contents,
            relation,
            may_join: true,
        })
    }

    /// Whether the earlier file's format lets Kinfolio tell picture data from metadata. In other formats, a file that
    /// only has new tags counts as edited too.
    pub(crate) fn has_picture_data(&self) -> bool {
        self.contents
            .as_ref()
            .is_some_and(|all| all.picture.is_some())
    }

    /// Whether the new file is certain to be the same shot.
    pub(crate) fn is_same_shot(&self) -> bool {
        matches!(self.relation, Relation::Version | Relation::Edited(_))
    }
}

/// Whether a `file` with the picture of `photo` is certain to be the same shot. Different shots can be equally black,
/// so a blank picture needs the same capture time too.
pub(crate) fn is_copy(photo: &PhotoFile, file: &Metadata) -> bool {
    let time = recorded_ms(file);
    !photo.metadata.is_blank() || time.is_some() && time == recorded_ms(&photo.metadata)
}

/// The capture time in a file, as the camera's clock showed it.
pub(crate) fn recorded_ms(file: &Metadata) -> Option<i64> {
    Some(file.contents.as_ref()?.values.taken?.wall_ms)
}

/// The name and the recorded time of each hidden photo.
pub(crate) fn hidden_shots(view: &View) -> Result<HashSet<(String, i64)>> {
    let mut shots = HashSet::new();
    for id in view.hidden()? {
        if let Some(photo) = view.photo(&id)?.filter(|photo| photo.hidden) {
            shots.extend(recorded_ms(&photo.metadata).map(|ms| (photo.name, ms)));
        }
    }
    Ok(shots)
}

/// The originals that were at a path: first the one that was imported from it last, then the one in place there.
pub(crate) fn at_path(ingest: &Ingest, key: &PathKey) -> Result<Vec<FileHash>> {
    let imported = ingest.stores().folders.imported_at(key)?;
    let imported = imported.map(|last| last.id);
    let in_place = ingest.stores().folders.read_at(key);
    let mut ids = Vec::from_iter(imported.into_iter().chain(in_place));
    ids.dedup();
    Ok(ids)
}

/// The files other than `id` that have the picture data of `file`.
pub(crate) fn with_picture_of(view: &View, id: FileHash, file: &Metadata) -> Result<Vec<FileHash>> {
    let Some(picture) = file.picture() else {
        return Ok(Vec::new());
    };
    let mut ids = view.with_picture(picture.hash)?;
    ids.retain(|other| *other != id);
    Ok(ids)
}

/// Finds the photo of which a new file is a version. Failing that, this returns a trashed photo with its picture if
/// background work has found the file, or else the photo that was at its path.
pub(crate) fn find_replaced(
    ingest: &Ingest,
    view: &View,
    file: &ArrivedFile<'_>,
) -> Result<Option<EarlierFile>> {
    let (new, metadata) = (file.file, file.file.content.metadata);
    // The photos that were at the same path come first.
    let mut replaced = None;
    for photo in view.photos(&at_path(ingest, &file.key)?)? {
        if photo.id != new.id {
            let mut earlier = EarlierFile::of(ingest, view, photo, new, Some(&file.source.path))?;
            earlier.may_join = !is_cropped_copy(ingest, &earlier, &file.source.path)?;
            if earlier.relation == Relation::Version {
                return Ok(Some(earlier));
            }
            replaced.get_or_insert(earlier);
        }
    }
    if replaced.as_ref().is_some_and(EarlierFile::is_same_shot) {
        return Ok(replaced);
    }
    // Otherwise the file may be a photo with the same picture data that has come from another path.
    let changed_ns = file.source.modified.and_then(|time| {
        let since = time.duration_since(UNIX_EPOCH).ok()?;
        Some(since.as_nanos())
    });
    let mut same_picture = view.photos(&with_picture_of(view, new.id, metadata)?)?;
    same_picture.retain(|photo| {
        is_latest(photo) && (photo.name == file.source.name || is_copy(photo, metadata))
    });
    // The files of several copies may be gone. A photo outside the trash is preferred, and then one with the same name.
    same_picture.sort_by_key(|photo| (photo.purged, photo.trashed, photo.name != file.source.name));
    for photo in &same_picture {
        if is_at_original_path(ingest, photo, file.source, file.folder, changed_ns)?
            || is_gone(ingest, &photo.id)?
            || has_moved_nearby(ingest, photo, file)?
            || has_changed_disk(ingest, photo, file)?
        {
            let earlier = EarlierFile::without_previews(ingest, view, photo.clone(), new, None)?;
            if earlier.relation == Relation::Version {
                return Ok(Some(earlier));
            }
        }
    }
    // A trashed picture does not come back by itself, wherever its file is now.
    let unwanted = same_picture.into_iter().next().filter(|photo| {
        file.is_automatic && photo.trashed && !photo.purged && is_copy(photo, metadata)
    });
    let unwanted = unwanted.map(|photo| EarlierFile {
        photo,
        contents: None,
        relation: Relation::Version,
        may_join: false,
    });
    Ok(unwanted.or(replaced))
}

/// Whether the earlier file was cropped while it is still there under another name. For example, somebody copies a
/// group photo twice and crops each copy to one person. Those are three photos.
fn is_cropped_copy(ingest: &Ingest, earlier: &EarlierFile, path: &Path) -> Result<bool> {
    let Relation::Edited(edit) = earlier.relation else {
        return Ok(false);
    };
    if edit.framing.is_some_and(Framing::is_whole) {
        return Ok(false);
    }
    let photo = &earlier.photo;
    let mut others = ingest.stores().folders.imported_from(photo.id)?;
    others.extend(
        ingest
            .stores()
            .folders
            .files_of(&photo.id)
            .into_iter()
            .map(|file| file.path),
    );
    let is_unchanged = |other: &Path| other.metadata().is_ok_and(|file| file.len() == photo.size);
    Ok(others
        .iter()
        .any(|other| other.file_name() != path.file_name() && is_unchanged(other)))
}

/// The photo that the same phone has sent before under the name of a new file, if that is or may be the same shot.
/// `inbox_path` is where the phone has put the new file.
pub(crate) fn sent_before(
    ingest: &Ingest,
    view: &View,
    origin: &Origin,
    file: &Prepared,
    inbox_path: Option<&str>,
) -> Result<Option<EarlierFile>> {
    let Some(sender) = origin.sender() else {
        return Ok(None);
    };
    let in_inbox = inbox_path
        .map(|path| view.inbox_file(sender, path))
        .transpose()?;
    let mut candidates = view.photos(in_inbox.flatten().map(|entry| entry.photo).as_slice())?;
    // Without an earlier file at that path, the candidates have the same name, and the same picture or capture time.
    if candidates.is_empty() {
        candidates = view.photos(&with_picture_of(view, file.id, &file.metadata)?)?;
        candidates.retain(|photo| photo.name == file.name && is_latest(photo));
        if let Some(taken) = file
            .metadata
            .contents
            .as_ref()
            .and_then(|all| all.values.taken)
        {
            let mut named = file_names::named_on(ingest, view, &file.name, taken)?;
            named.retain(|photo| photo.metadata.taken.at.wall_ms.abs_diff(taken.wall_ms) < 1000);
            candidates.extend(named);
        }
    }
    let mut unclear = None;
    for photo in candidates.into_iter().take(SENT_BEFORE_MAX) {
        if photo.id == file.id || !view.is_from(sender, &photo.id)? {
            continue;
        }
        let mut earlier = EarlierFile::of(ingest, view, photo, NewFile::of(file), None)?;
        // Anybody who can see a photo can send its file again, so having sent it is not enough.
        let uploader = origin.uploader();
        earlier.may_join = uploader.is_none() || view.uploader(&earlier.photo.id)? == uploader;
        if earlier.is_same_shot() {
            return Ok(Some(earlier));
        }
        unclear = unclear.or(Some(earlier).filter(|earlier| earlier.relation == Relation::Unclear));
    }
    Ok(unclear)
}

/// Whether no later version has replaced this file.
pub(crate) fn is_latest(photo: &PhotoFile) -> bool {
    photo.versions.last().is_none_or(|id| *id == photo.id)
}

/// Whether `file` seems to be at the path that `photo` has come from, although this device knows no path of the photo.
/// The photo may have come through another device, or with an earlier release.
///
/// `changed_ns` is when the file or its sidecar was last written. That must be after the photo was added, because an
/// older copy must not take the photo's values back.
pub(crate) fn is_at_original_path(
    ingest: &Ingest,
    photo: &PhotoFile,
    file: &SourceFile,
    folder: &str,
    changed_ns: Option<u128>,
) -> Result<bool> {
    // A watched folder records only the last part of a path, so either folder may be the end of the other.
    let is_inside = |longer: &str, other: &str| {
        longer
            .strip_suffix(other)
            .is_some_and(|above| above.is_empty() || above.ends_with('/'))
    };
    let is_same = |known: &String| is_inside(known, folder) || is_inside(folder, known);
    let changed_ms = changed_ns.and_then(|ns| i64::try_from(ns / 1_000_000).ok());
    let is_newer = photo.added_ms.is_some() && changed_ms > photo.added_ms;
    if photo.name != file.name || !is_newer || !photo.folders().any(is_same) {
        return Ok(false);
    }
    let folders = &ingest.stores().folders;
    for id in photo.versions.iter().chain([&photo.id]) {
        if folders.contains(id) || !folders.imported_from(*id)?.is_empty() {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether an original was in place, and a search finds no file of it any more.
pub(crate) fn is_gone(ingest: &Ingest, id: &FileHash) -> Result<bool> {
    let presence = ingest.stores().folders.find(*id)?;
    Ok(matches!(presence, Some(Presence::Gone | Presence::Missing)))
}

/// Whether a file in place seems to have changed while its disk got another drive letter.
fn has_changed_disk(ingest: &Ingest, photo: &PhotoFile, file: &ArrivedFile<'_>) -> Result<bool> {
    let is_same_place = photo.name == file.source.name && photo.folder == file.folder;
    Ok(is_same_place && ingest.stores().folders.find(photo.id)? == Some(Presence::Away))
}

/// Whether the file that a photo was copied from is gone, and was near enough to have become the new file.
fn has_moved_nearby(ingest: &Ingest, photo: &PhotoFile, file: &ArrivedFile<'_>) -> Result<bool> {
    let old = ingest.stores().folders.imported_from(photo.id)?.pop();
    let Some(old) = old.filter(|path| path.is_absolute()) else {
        return Ok(false);
    };
    if ingest.stores().folders.contains(&photo.id) || old.try_exists().unwrap_or(true) {
        return Ok(false);
    }
    let new = &file.source.path;
    let depth = file
        .folder
        .split('/')
        .filter(|name| !name.is_empty())
        .count();
    let is_in_import = new
        .ancestors()
        .nth(depth + 1)
        .is_some_and(|top| old.starts_with(top));
    // A watched file's folder does not say which directory above it is watched, so the same disk has to be enough.
    let is_on_same_disk = || {
        let folder = old.ancestors().find(|folder| folder.exists());
        folder.is_some_and(|folder| platform::is_same_file_system(folder, new).unwrap_or(false))
    };
    Ok(is_in_import || file.is_automatic && is_on_same_disk())
}

/// Whether the ledger has ever had values with this `fingerprint` for a photo. The caller passes the values that a
/// sidecar had when it was last read.
///
/// For example, a photo is in two folders with a sidecar in each, and the ledger has its tags from the first sidecar.
/// The result is false for the second sidecar. When that sidecar changes, the caller keeps the tags that it lacks,
/// because nobody has removed them from it.
pub(crate) fn has_had_values(view: &View, earlier: &EarlierFile, fingerprint: u64) -> Result<bool> {
    let mut all = Vec::from_iter(earlier.contents.iter().map(|all| all.values.clone()));
    for entry in view.history(&earlier.photo.id)? {
        if let HistoryEvent::FileChanged(change) = entry.what {
            all.extend([change.before, change.after]);
        }
    }
    Ok(all
        .iter()
        .any(|values| values_fingerprint(values) == fingerprint))
}
