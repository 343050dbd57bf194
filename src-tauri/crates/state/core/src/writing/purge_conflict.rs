//! Keeps a photo that one device deleted for good while another one edited it, or after it was stolen.

use kinfolio_catalog::{
    FeatureLevel, FileHash, HistoryEntry, HistoryEvent, Levels, LibraryEdit, PhotoAdded,
    PhotoChange, Standings, View,
};
use kinfolio_node::{MemberStatus, Role};

use crate::Core;
use crate::error::Result;
use crate::household::standing::{self, has_thief_purged};
use crate::writing::submit::{edit_context, payloads, send};

/// What becomes of the copies of a purged original.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// They are deleted.
    Delete,
    /// Somebody worked on the photo without knowing of the purge, or a stolen device purged it. It is added again.
    Restore,
    /// Such work is not decided yet, or may be on a device that is off and has no copy of its own.
    Wait,
}

/// The other devices of the household.
pub fn others(core: &Core) -> Vec<MemberStatus> {
    let mut members = core.node().status().members;
    members.retain(|one| one.id != core.device() && one.role != Role::Bucket);
    members
}

/// Those that cannot be asked for their edits now.
pub fn away(core: &Core) -> Vec<MemberStatus> {
    others(core)
        .into_iter()
        .filter(|one| !one.reachable)
        .collect()
}

/// Whether a member is not known to judge purges as this device does.
pub fn is_older(levels: &Levels, member: &MemberStatus) -> bool {
    member.first_release || levels.announced_by(member.id) < Some(FeatureLevel::WHOLE_PHOTOS)
}

/// Decides about a purged original, for devices and backups alike. The view must have the edits of those `others`
/// that are in reach.
pub fn fate(
    view: &View,
    others: &[MemberStatus],
    standings: &Standings,
    id: &FileHash,
) -> Result<Fate> {
    if has_thief_purged(standings, view, id)? {
        return Ok(Fate::Restore);
    }
    let unheard = view.snapshot().unheard_since_purge(id)?;
    let levels = view.levels()?;
    // Older versions do not confirm a purge.
    let is_awaited = |one: &MemberStatus| {
        unheard.contains(&one.id) && !(one.reachable && is_older(&levels, one))
    };
    let taken_out = taken_out_of_trash(view, id)?;
    let is_decided = taken_out.as_ref().is_some_and(|edit| edit.height.is_some());
    Ok(
        match (
            view.is_purge_contested(id)? || taken_out.is_some(),
            view.snapshot().is_purge_contested(id)? || is_decided,
        ) {
            (true, true) => Fate::Restore,
            // If the photo were added again before that edit, the conflict between the two would not be visible.
            (true, false) => Fate::Wait,
            (false, _) if others.iter().any(is_awaited) => Fate::Wait,
            (false, _) => Fate::Delete,
        },
    )
}

/// The edit with which somebody took a purged photo out of the trash, without knowing of the purge.
pub fn taken_out_of_trash(view: &View, id: &FileHash) -> Result<Option<HistoryEntry>> {
    if view.contains_unpurged(id)? {
        return Ok(None);
    }
    let history = view.history(id)?.into_iter().rev();
    let mut later = history.take_while(|entry| entry.what != HistoryEvent::Purged);
    let last = later.find_map(|entry| match &entry.what {
        HistoryEvent::Changed { change, .. } => Some((change.trash?, entry)),
        _ => None,
    });
    Ok(last.and_then(|(is_trashed, entry)| (!is_trashed).then_some(entry)))
}

/// Adds a purged photo again whose original is still here or in the backup. Its metadata is still in the ledger.
pub async fn add_again(core: &Core, photo: PhotoAdded) -> Result<()> {
    let id = photo.id;
    let name = photo.name.clone();
    let photo = without_details(photo);
    let mut edits = vec![LibraryEdit::PhotoAdded(Box::new(photo)).encode()];
    // The device that adds a photo counts as holding it, unless it says otherwise.
    if !core.stores().originals.holds(&id) {
        edits.push(
            LibraryEdit::Lost {
                originals: vec![id],
                backup: None,
            }
            .encode(),
        );
    }
    // The household itself may have trashed what a thief has purged, so it must not reappear in albums with links.
    let standings = standing::read(core)?;
    let is_by_thief = core
        .read(move |view| has_thief_purged(&standings, view, &id))
        .await?;
    let change = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    let trash = || payloads(&[id], &change, edit_context()).collect::<Vec<_>>();
    if is_by_thief {
        edits.extend(trash());
    }
    send(core, edits).await?;
    // If two devices add it at the same time, each one's addition outweighs the other's move to the trash.
    if is_by_thief
        && core
            .projection()
            .view()
            .photo(&id)?
            .is_some_and(|photo| !photo.trashed)
    {
        send(core, trash()).await?;
    }
    tracing::warn!(%id, name, "a photo was purged while somebody edited it, or by a stolen device; it was restored from its original");
    Ok(())
}

/// The record with which a purged photo is added again. It leaves the photo's details as people have set them.
pub fn without_details(photo: PhotoAdded) -> PhotoAdded {
    PhotoAdded {
        tags: Vec::new(),
        albums: Vec::new(),
        people: Vec::new(),
        caption: String::new(),
        rating: 0,
        favorite: false,
        hidden: false,
        archived: false,
        fields: [].into(),
        ..photo
    }
}
