//! Chooses another version of a photo to read when the requested version is not available.
//!
//! For example, a program writes a tag into a file in place, and so destroys the only bytes of the earlier version. The
//! id of that version must keep working, so a request for it gets the new file. The functions differ in how different
//! the substitute may be: [`with_same_picture`] never returns another picture, whereas [`for_family`] prefers any
//! version to none.

use kinfolio_catalog::{FileHash, PhotoFile, RecordedCopies, View};

use crate::Core;
use crate::error::Result;
use kinfolio_folders::Presence;

/// Returns `id` if that version exists anywhere or has no substitute, and otherwise its substitute. It blocks.
///
/// A version that a backup has is never replaced, because its id is the hash of its bytes. For example, devices that
/// keep originals on demand leave the first version of a tagged photo only in the backup, and read it from there.
pub fn available_version(core: &Core, view: &View, id: FileHash) -> Result<FileHash> {
    if view.count_other_versions()? == 0 || core.stores().originals.holds(&id) {
        return Ok(id);
    }
    let copies = recorded(core, view, &id)?;
    Ok(copies
        .substitute
        .filter(|_| !copies.is_anywhere())
        .unwrap_or(id))
}

/// As [`available_version`], but returns `id` if the substitute has another picture. Another picture could reveal what
/// a crop has removed.
pub fn with_same_picture(core: &Core, view: &View, id: FileHash) -> Result<FileHash> {
    let available = available_version(core, view, id)?;
    if available == id {
        return Ok(id);
    }
    let both = view.photos(&[id, available])?;
    let is_same = matches!(&both[..], [own, other] if own.metadata.has_picture_of(&other.metadata));
    Ok(if is_same { available } else { id })
}

/// The version to give to the family for a photo, rotated as they last saw the photo. It blocks.
///
/// The family needs its photo more than a particular version of it. So another version also stands in for a file in
/// place whose disk or PC is away, because that disk may be dead.
pub fn for_family(core: &Core, view: &View, id: FileHash) -> Result<Option<PhotoFile>> {
    let mut chosen = available_version(core, view, id)?;
    let versions = view.versions(&id)?;
    if versions.len() > 1 && view.current(&id)? == id && !is_within_reach(core, view, &chosen)? {
        let mut others = view.photos(&versions)?;
        let own = view
            .photo(&id)?
            .map(|photo| photo.metadata)
            .unwrap_or_default();
        // The loop runs backwards, so it tries the versions with the same picture first, and among those the latest.
        others.sort_by_key(|other| other.metadata.has_picture_of(&own));
        for other in others.iter().rev().filter(|other| !other.purged) {
            if is_within_reach(core, view, &other.id)? {
                chosen = other.id;
                break;
            }
        }
    }
    let Some(mut photo) = view.photo(&chosen)? else {
        return Ok(None);
    };
    if chosen != id && photo.is_picture() {
        let missing_turns = view.turns_as_shown(&chosen)? + 4 - photo.adjustments.turns;
        photo.adjustments = photo.adjustments.turned(missing_turns);
    }
    Ok(Some(photo))
}

/// Whether a version has a copy, or a file in place that can be read now. It blocks.
pub fn is_within_reach(core: &Core, view: &View, id: &FileHash) -> Result<bool> {
    let copies = recorded(core, view, id)?;
    let members = core.node().status().members;
    let is_other_in_reach = |device: &_| {
        *device != core.device()
            && members
                .iter()
                .any(|member| member.id == *device && member.reachable)
    };
    Ok(!copies.devices.is_empty()
        || !copies.backups.is_empty()
        || copies.in_place.iter().any(is_other_in_reach)
        || core.stores().originals.holds(id)
        || core.stores().folders.find(*id)? == Some(Presence::Here))
}

/// Whether a device that keeps all originals need not download this version, because another version takes its place. A
/// restored device still downloads every version that the backup has.
pub fn is_skipped(core: &Core, view: &View, id: &FileHash) -> Result<bool> {
    if view.count_other_versions()? == 0 {
        return Ok(false);
    }
    let copies = recorded(core, view, id)?;
    Ok(copies.is_needless() && (copies.backups.is_empty() || !core.node().is_restored()))
}

/// The recorded copies of an original. A restored device assumes that the other members are lost, and ignores their
/// copies.
fn recorded(core: &Core, view: &View, id: &FileHash) -> Result<RecordedCopies> {
    Ok(if core.node().is_restored() {
        view.recorded_copies(id, &[])?
    } else {
        view.copies_in_household(id)?
    })
}
