//! Pairs of photos of which the later one seems to have been saved over the earlier one.
//!
//! They arise where an import could not tell, or while a device with an older version was in the household.

use kinfolio_catalog::{FileHash, Frame, PictureEdit, View};
use kinfolio_core::Core;
use kinfolio_core::replacement::{Content, Relation, relation};
use kinfolio_core::stores::in_place::Trace;
use kinfolio_stores::Agreement;

use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::Shot;

/// More photos with one name and folder are no twins. Some phones call every upload `image.jpg`.
const SAME_NAME_MAX: usize = 8;

/// Says what has happened to the picture of the first photo, if the second may be a version of it.
pub(crate) type Judge<'a> = &'a mut dyn FnMut(FileHash, FileHash) -> Option<PictureEdit>;

/// `copies` are the proposals that take care of some photos already.
pub(crate) fn propose(shots: &[Shot], copies: &[Proposal], judge: Judge<'_>) -> Vec<Proposal> {
    let mut by_place = HashMap::<_, Vec<&Shot>>::default();
    for shot in shots
        .iter()
        .filter(|shot| shot.is_media() && !shot.is_from_guest)
    {
        by_place
            .entry((shot.folder(), &shot.name))
            .or_default()
            .push(shot);
    }
    let mut groups = Vec::from_iter(
        by_place
            .into_values()
            .filter(|all| (2..=SAME_NAME_MAX).contains(&all.len())),
    );
    groups.sort_by_key(|all| all[0].order());
    let copies = crate::hashing::HashSet::<_>::from_iter(copies.iter().flat_map(Proposal::ids));
    let is_open = |shot: &Shot| {
        shot.answer(Card::Twins.topic("")) != Some(false) && !copies.contains(&shot.id)
    };
    let mut proposals = Vec::new();
    for mut all in groups {
        all.sort_by_key(|shot| (shot.block.unwrap_or(u64::MAX), shot.id));
        for (earlier, later) in all.iter().zip(&all[1..]) {
            if is_open(earlier)
                && is_open(later)
                && let Some(edit) = judge(earlier.id, later.id)
            {
                let step = Step::JoinTo(earlier.id, edit);
                proposals.push(Proposal::new(
                    Card::Twins,
                    Reason::SavedOver,
                    format!("{}/{}", later.folder(), later.name).trim_start_matches('/'),
                    [(*later, step)],
                ));
            }
        }
    }
    proposals
}

/// The verdict about two photos, and whether it is final. It is not while a preview is missing on this device.
pub(crate) fn judge(
    core: &Core,
    view: &View,
    earlier: FileHash,
    later: FileHash,
) -> (Option<PictureEdit>, bool) {
    let photos = view.photos(&[earlier, later]).unwrap_or_default();
    let [was, now] = &photos[..] else {
        return (None, false);
    };
    // Files that one import has found were side by side.
    if was.import == now.import {
        return (None, true);
    }
    let mut aligned = None;
    let align = || *aligned.insert(core.stores().previews.align(&earlier, &later));
    let contents = [was, now].map(|photo| Content::new(photo.size, &photo.metadata));
    let edit = match relation(contents[0], contents[1], Trace::Written, align) {
        Relation::Damage | Relation::Other => None,
        Relation::Version => {
            Some(Frame::of(was.metadata.picture()).edit_to(Frame::of(now.metadata.picture())))
        }
        Relation::Edited(edit) => Some(edit),
        Relation::Unclear => {
            let found = aligned
                .flatten()
                .filter(|found| found.agreement != Agreement::Different);
            Some(PictureEdit {
                framing: found.map(|found| found.framing),
                has_same_tones: false,
            })
        }
    };
    (edit, aligned != Some(None))
}
