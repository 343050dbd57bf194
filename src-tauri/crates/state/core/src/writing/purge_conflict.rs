//! Decides whether the copies of a purged original may be deleted, and adds the photo again if the purge must not
//! stand. The features `replication` and `backup` both ask [`fate`] before they delete a copy.
//!
//! Deleting is final, and a purge can be a mistake. For example, one parent purges a photo while the other, on a laptop
//! that is offline, puts it into an album. Work that the purging person had not seen wins, so the photo is restored. So
//! is a photo that a stolen device has purged. While such work may still be on its way, the copies are kept.

use kinfolio_catalog::{
    FileHash, HistoryEntry, HistoryEvent, Levels, LibraryEdit, PhotoAdded, PhotoChange, Standings,
    View,
};
use kinfolio_node::{MemberStatus, Role};

use crate::Core;
use crate::error::Result;
use crate::household::standing::{self, has_thief_purged};
use crate::writing::submit::{edit_context, payloads, send};

/// What becomes of the copies of a purged original.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The copies may be deleted.
    Delete,
    /// Somebody worked on the photo without knowing of the purge, or a stolen device purged it. The photo is added
    /// again.
    Restore,
    /// Conflicting work is still pending, or may be on a device that has not confirmed the purge and has no copy of its
    /// own. Ask again later.
    Wait,
}

/// The other devices of the household.
pub fn others(core: &Core) -> Vec<MemberStatus> {
    let mut members = core.node().status().members;
    members.retain(|member| member.id != core.device() && member.role != Role::Bucket);
    members
}

/// The other devices that cannot be reached, and so cannot be asked for their edits now.
pub fn away(core: &Core) -> Vec<MemberStatus> {
    others(core)
        .into_iter()
        .filter(|member| !member.reachable)
        .collect()
}

/// Whether a member may run a version with older rules for purges.
pub fn is_older(levels: &Levels, member: &MemberStatus) -> bool {
    member.first_release || levels.announced_by(member.id) < Some(FeatureLevel::WHOLE_PHOTOS)
}

/// Decides what becomes of the copies of a purged original, on devices and in backups alike. `view` must contain the
/// edits of those `others` that are in reach: see `pending::has_heard_all`.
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
    // A device without a copy could not bring the original back, so wait until it has written something after the
    // purge. An older version does not confirm purges, so it is enough that it is in reach.
    let is_awaited = |member: &MemberStatus| {
        unheard.contains(&member.id) && !(member.reachable && is_older(&levels, member))
    };
    let taken_out = taken_out_of_trash(view, id)?;
    let is_taken_out_decided = taken_out.as_ref().is_some_and(|edit| edit.height.is_some());
    let has_conflict = view.is_purge_contested(id)? || taken_out.is_some();
    let has_decided_conflict = view.snapshot().is_purge_contested(id)? || is_taken_out_decided;
    Ok(match (has_conflict, has_decided_conflict) {
        (true, true) => Fate::Restore,
        // If the photo were added again before the conflicting edit is decided, the conflict would not be visible.
        (true, false) => Fate::Wait,
        (false, _) if others.iter().any(is_awaited) => Fate::Wait,
        (false, _) => Fate::Delete,
    })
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
    // A photo that a thief has purged returns to the trash. The household itself may have trashed it, so it must not
    // reappear in albums with links.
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
    // If two devices add the photo at the same time, each device's addition outweighs the other's move to the trash. So
    // check the result, and trash the photo again if necessary.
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

/// The record with which a purged photo is added again. It has no tags, albums or other details, so the details that
/// people have set stay as they are.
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
