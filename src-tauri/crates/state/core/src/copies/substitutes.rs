//! Which version of a photo is read when the one that was asked for cannot be had.

use kinfolio_catalog::{FileHash, PhotoFile, RecordedCopies, View};

use crate::Core;
use crate::error::Result;
use crate::stores::in_place::Presence;

/// The file itself, or the version that takes its place. It blocks.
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

/// The same, unless the other version has another picture. That can show what a crop has taken away.
pub fn with_same_picture(core: &Core, view: &View, id: FileHash) -> Result<FileHash> {
    let available = available_version(core, view, id)?;
    if available == id {
        return Ok(id);
    }
    let both = view.photos(&[id, available])?;
    let is_same = matches!(&both[..], [own, other] if own.metadata.has_picture_of(&other.metadata));
    Ok(if is_same { available } else { id })
}

/// The version that is exported for a photo, turned as the family last saw it. It blocks.
///
/// The family needs its photo more than one version of it. So another version also stands in for a file in place whose
/// disk or PC is away, because that may be dead.
pub fn for_family(core: &Core, view: &View, id: FileHash) -> Result<Option<PhotoFile>> {
    let mut chosen = available_version(core, view, id)?;
    let versions = view.versions(&id)?;
    if versions.len() > 1 && view.current(&id)? == id && !is_within_reach(core, view, &chosen)? {
        let mut others = view.photos(&versions)?;
        let own = view
            .photo(&id)?
            .map(|photo| photo.metadata)
            .unwrap_or_default();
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
        let missing = view.turns_as_shown(&chosen)? + 4 - photo.adjustments.turns;
        photo.adjustments = photo.adjustments.turned(missing);
    }
    Ok(Some(photo))
}

/// Whether a version has a copy, or a file in place that can be read now. It blocks.
pub fn is_within_reach(core: &Core, view: &View, id: &FileHash) -> Result<bool> {
    let copies = recorded(core, view, id)?;
    let members = core.node().status().members;
    let is_other_in_reach = |device: &_| {
        *device != core.device() && members.iter().any(|one| one.id == *device && one.reachable)
    };
    Ok(!copies.devices.is_empty()
        || !copies.backups.is_empty()
        || copies.in_place.iter().any(is_other_in_reach)
        || core.stores().originals.holds(id)
        || core.stores().in_place.find(*id)? == Some(Presence::Here))
}

/// Whether a device that keeps all originals can do without this one. A restore takes all that the backup has.
pub fn is_skipped(core: &Core, view: &View, id: &FileHash) -> Result<bool> {
    if view.count_other_versions()? == 0 {
        return Ok(false);
    }
    let copies = recorded(core, view, id)?;
    Ok(copies.is_needless() && (copies.backups.is_empty() || !core.node().is_restored()))
}

/// A restored device assumes that the other members are lost.
fn recorded(core: &Core, view: &View, id: &FileHash) -> Result<RecordedCopies> {
    Ok(if core.node().is_restored() {
        view.recorded_copies(id, &[])?
    } else {
        view.copies_in_household(id)?
    })
}
