//! Finds the photo whose file has become an imported one.
//!
//! A file is a new version if it has the photo's picture and has taken the place of its file. That is so if
//! - this device has imported the photo from the same path,
//! - it knows no path of the photo, name and folder are the same, and the file was changed since the photo came, or
//! - the photo's file has been moved or renamed: it is gone from its place, or from the folder that is imported.
//!
//! An equal picture from anywhere else is another photo. Everything here blocks.
//!
//! A file also takes the place of a file in place whose disk is not connected, if it has the same name and folder.
//! Uploads have no path, so they never become versions. Neither does a file in place that is overwritten before its
//! picture hash is recorded, unless this device has a copy of the earlier file.
//!
//! Some files that are no versions still take over the state of a photo:
//!
//! - An equal picture from elsewhere is hidden if that photo is. In a watched folder it also follows that photo into
//!   the trash, and is left out if that was purged.
//! - In a watched or followed folder, a file with the name and capture time of a hidden photo is hidden.
//! - Below feature level 4, a changed file is a new photo that is hidden, archived or trashed if the earlier one is. A
//!   device with an older release and without a vote shows each version as a photo.
//!
//! A picture that another program has compressed again is a new photo, even if the earlier one was trashed or purged. A
//! picture of one colour must also have the same capture time to be a version, unless it has stayed at its path and is
//! not in a `DCIM` folder.

use std::collections::HashSet;
use std::time::UNIX_EPOCH;

use kinfolio_catalog::{Contents, FileHash, HistoryEvent, Metadata, PhotoFile, View};
use kinfolio_common::platform;
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{PathKey, Presence, is_on_card};
use kinfolio_ingest_pipeline::SourceFile;

use crate::sources::values_mark;
use crate::{Ingest, contents};

/// Pictures whose perceptual hashes differ in no more bits are the same scene.
const ALIKE_BITS_MAX: u32 = 10;

/// A file that an import has read.
pub(crate) struct Arrived<'a> {
    pub(crate) id: FileHash,
    pub(crate) source: &'a SourceFile,
    pub(crate) key: PathKey,
    pub(crate) folder: &'a str,
    pub(crate) metadata: &'a Metadata,
    /// Whether a worker has found it, and not a person.
    pub(crate) is_automatic: bool,
}

/// The file that was in the place of an imported one.
pub(crate) struct Earlier {
    pub(crate) photo: PhotoFile,
    /// `None` if they are not recorded, and its original is not here.
    pub(crate) contents: Option<Contents>,
    pub(crate) relation: Relation,
}

/// What an imported file is to the earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relation {
    /// It is another photo, as on a card that was used again.
    Other,
    /// It is the same scene with other picture data, for example after a retouch.
    Alike,
    /// It looks exactly the same, but the earlier picture data is unknown.
    Likely,
    /// It has the same picture.
    Version,
}

impl Earlier {
    pub(crate) fn of(
        ingest: &Ingest,
        view: &View,
        photo: PhotoFile,
        now: &Metadata,
    ) -> Result<Self> {
        let contents = contents::of(ingest, view, &photo)?;
        Ok(Self {
            relation: relation(&photo.metadata, contents.as_ref(), now),
            photo,
            contents,
        })
    }

    fn has_picture_of(&self, now: &Metadata) -> bool {
        let own = self.contents.as_ref().and_then(|all| all.picture.as_ref());
        own.zip(now.picture())
            .is_some_and(|(own, now)| own.hash == now.hash)
    }
}

fn relation(was: &Metadata, contents: Option<&Contents>, now: &Metadata) -> Relation {
    let times = contents.zip(now.contents.as_ref());
    let has_same_time = times.map_or(was.taken.at == now.taken.at, |(was, now)| {
        was.values.has_time_of(&now.values)
    });
    let picture = contents.and_then(|contents| contents.picture.as_ref());
    let looks = |one: &Metadata| (one.width, one.height, one.thumbhash.clone(), one.likeness);
    let distance = was.likeness.zip(now.likeness);
    let is_alike = distance.is_some_and(|(was, now)| (was ^ now).count_ones() <= ALIKE_BITS_MAX);
    let has_time = now
        .contents
        .as_ref()
        .is_some_and(|all| all.values.taken.is_some());
    match picture.zip(now.picture()) {
        _ if is_blank(was) && !has_same_time => Relation::Other,
        Some((was, now)) if was.hash == now.hash => Relation::Version,
        None if !was.thumbhash.is_empty() && looks(was) == looks(now) => Relation::Likely,
        _ if is_alike || has_time && has_same_time => Relation::Alike,
        _ => Relation::Other,
    }
}

/// Whether a picture has one colour. Different photos can be equally black.
fn is_blank(metadata: &Metadata) -> bool {
    metadata.likeness.is_none() && !metadata.thumbhash.is_empty()
}

/// Whether a file with the picture of a photo is certain to be the same shot. A blank one needs its recorded time too.
pub(crate) fn is_copy(photo: &PhotoFile, file: &Metadata) -> bool {
    let time = recorded_ms(file);
    !is_blank(&photo.metadata) || time.is_some() && time == recorded_ms(&photo.metadata)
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

/// The originals that were imported from a path, the likelier one first.
pub(crate) fn at_path(ingest: &Ingest, key: &PathKey) -> Result<Vec<FileHash>> {
    let imported = ingest.state.sources.at(ingest.layout(), key)?;
    let imported = imported.map(|source| source.id);
    let in_place = ingest.stores().in_place.read_at(key);
    let mut ids = Vec::from_iter(imported.into_iter().chain(in_place));
    ids.dedup();
    Ok(ids)
}

/// The other files with the picture of this one.
pub(crate) fn with_picture_of(view: &View, id: FileHash, file: &Metadata) -> Result<Vec<FileHash>> {
    let Some(picture) = file.picture() else {
        return Ok(Vec::new());
    };
    let mut ids = view.with_picture(picture.hash)?;
    ids.retain(|other| *other != id);
    Ok(ids)
}

/// The photo of which a new file is a version, or else the one that was at its path.
pub(crate) fn earlier(ingest: &Ingest, view: &View, file: &Arrived<'_>) -> Result<Option<Earlier>> {
    let mut replaced = None;
    for photo in view.photos(&at_path(ingest, &file.key)?)? {
        if photo.id != file.id {
            let mut earlier = Earlier::of(ingest, view, photo, file.metadata)?;
            // Here even a blank picture may get another date. Only cameras use a name again.
            if earlier.has_picture_of(file.metadata) && !is_on_card(&file.source.path) {
                earlier.relation = Relation::Version;
            }
            if earlier.relation == Relation::Version {
                return Ok(Some(earlier));
            }
            replaced.get_or_insert(earlier);
        }
    }
    let changed_ns = file.source.modified.and_then(|time| {
        let since = time.duration_since(UNIX_EPOCH).ok()?;
        Some(since.as_nanos())
    });
    let mut same_picture = view.photos(&with_picture_of(view, file.id, file.metadata)?)?;
    same_picture.retain(|photo| {
        is_latest(photo) && (photo.name == file.source.name || is_copy(photo, file.metadata))
    });
    // The file of a copy in the trash may be gone too.
    same_picture.sort_by_key(|photo| (photo.purged, photo.trashed, photo.name != file.source.name));
    for photo in &same_picture {
        if is_at_home(ingest, photo, file.source, file.folder, changed_ns)?
            || is_gone(ingest, &photo.id)?
            || has_left(ingest, photo, file)?
            || has_changed_disk(ingest, photo, file)?
        {
            let earlier = Earlier::of(ingest, view, photo.clone(), file.metadata)?;
            if earlier.relation == Relation::Version {
                return Ok(Some(earlier));
            }
        }
    }
    // What nobody wants does not come back by itself, wherever its file is now.
    let unwanted = same_picture.into_iter().next().filter(|photo| {
        file.is_automatic && photo.trashed && !photo.purged && is_copy(photo, file.metadata)
    });
    let unwanted = unwanted.map(|photo| Earlier {
        photo,
        contents: None,
        relation: Relation::Likely,
    });
    Ok(unwanted.or(replaced))
}

/// Whether no later version has taken the place of this one.
pub(crate) fn is_latest(photo: &PhotoFile) -> bool {
    photo.versions.last().is_none_or(|id| *id == photo.id)
}

/// Whether a file seems to be where a photo has come from, although this device has no note of that. It may have come
/// through another device, or with an earlier version of Kinfolio. An older copy must not take its values back.
pub(crate) fn is_at_home(
    ingest: &Ingest,
    photo: &PhotoFile,
    file: &SourceFile,
    folder: &str,
    changed_ns: Option<u128>,
) -> Result<bool> {
    // A watched folder records only the last part of a path.
    let is_inside = |one: &str, other: &str| {
        one.strip_suffix(other)
            .is_some_and(|above| above.is_empty() || above.ends_with('/'))
    };
    let is_same = |known: &String| is_inside(known, folder) || is_inside(folder, known);
    let changed_ms = changed_ns.and_then(|ns| i64::try_from(ns / 1_000_000).ok());
    let is_newer = photo.added_ms.is_some() && changed_ms > photo.added_ms;
    if photo.name != file.name || !is_newer || !photo.folders().any(is_same) {
        return Ok(false);
    }
    for id in photo.versions.iter().chain([&photo.id]) {
        if ingest.stores().in_place.contains(id) || ingest.state.sources.has(ingest.layout(), id)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether the file in place of an original is missing.
pub(crate) fn is_gone(ingest: &Ingest, id: &FileHash) -> Result<bool> {
    let presence = ingest.stores().in_place.find(*id)?;
    Ok(matches!(presence, Some(Presence::Gone | Presence::Missing)))
}

/// Whether a file in place seems to have changed while its disk got another drive letter.
fn has_changed_disk(ingest: &Ingest, photo: &PhotoFile, file: &Arrived<'_>) -> Result<bool> {
    let is_same_place = photo.name == file.source.name && photo.folder == file.folder;
    Ok(is_same_place && ingest.stores().in_place.find(photo.id)? == Some(Presence::Away))
}

/// Whether the file that a photo was copied from is gone, and was near enough to have become the imported one.
fn has_left(ingest: &Ingest, photo: &PhotoFile, file: &Arrived<'_>) -> Result<bool> {
    let Some(old) = ingest.state.sources.path_of(ingest.layout(), &photo.id)? else {
        return Ok(false);
    };
    if ingest.stores().in_place.contains(&photo.id) || old.try_exists().unwrap_or(true) {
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
    // The folder of a watched file does not say how far up the watched one is.
    let is_on_same_disk = || {
        let folder = old.ancestors().find(|folder| folder.exists());
        folder.is_some_and(|folder| platform::is_same_file_system(folder, new).unwrap_or(false))
    };
    Ok(is_in_import || file.is_automatic && is_on_same_disk())
}

/// Whether the ledger has ever had the values with this mark for a photo. If not, they are from the sidecar of a
/// second copy, and those in the ledger were never in that sidecar.
pub(crate) fn has_had_values(view: &View, earlier: &Earlier, mark: u64) -> Result<bool> {
    let mut all = Vec::from_iter(earlier.contents.iter().map(|all| all.values.clone()));
    for entry in view.history(&earlier.photo.id)? {
        if let HistoryEvent::FileChanged(change) = entry.what {
            all.extend([change.before, change.after]);
        }
    }
    Ok(all.iter().any(|values| values_mark(values) == mark))
}
