//! The card *twins*: pairs of photos of which the later one seems to have been saved over the earlier one.
//!
//! For example, somebody crops `Italy/IMG_0012.jpg` in another program, and the folder is imported again. Normally the
//! import makes the new file a version of the photo. If the import could not tell, or a device with an older Kinfolio
//! was in the household, the library has two photos with the same folder and name. This card proposes to join them.

use kinfolio_catalog::{FileHash, Frame, PictureEdit, View};
use kinfolio_core::Core;
use kinfolio_folders::Trace;
use kinfolio_ingest::replacement::{Content, Relation, is_worth_asking, relation};
use kinfolio_stores::Agreement;

use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::Shot;

/// If more photos share a folder and a name, they are not twins. Some phones call every upload `image.jpg`.
const SAME_NAME_MAX: usize = 8;

/// Takes an earlier and a later photo. Returns how the picture was edited if the later photo may be a version of the
/// earlier one, and otherwise `None`.
pub(crate) type Judge<'a> = &'a mut dyn FnMut(FileHash, FileHash) -> Option<PictureEdit>;

/// Makes one proposal for each pair of twins. Photos that the proposals `copies` would trash are left out.
pub(crate) fn propose(shots: &[Shot], copies: &[Proposal], judge: Judge<'_>) -> Vec<Proposal> {
    let mut by_path = HashMap::<_, Vec<&Shot>>::default();
    for shot in shots
        .iter()
        .filter(|shot| shot.is_media() && !shot.is_from_guest)
    {
        by_path
            .entry((shot.folder(), &shot.name))
            .or_default()
            .push(shot);
    }
    let mut groups = Vec::from_iter(
        by_path
            .into_values()
            .filter(|namesakes| (2..=SAME_NAME_MAX).contains(&namesakes.len())),
    );
    groups.sort_by_key(|namesakes| namesakes[0].sort_key());
    let copies = crate::hashing::HashSet::<_>::from_iter(copies.iter().flat_map(Proposal::ids));
    let is_candidate = |shot: &Shot| {
        shot.answer(Card::Twins.topic("")) != Some(false) && !copies.contains(&shot.id)
    };
    let mut proposals = Vec::new();
    for mut namesakes in groups {
        // Versions share their capture time, so the order in the ledger says which is later. Pending photos come last.
        namesakes.sort_by_key(|shot| (shot.block.unwrap_or(u64::MAX), shot.id));
        for (earlier, later) in namesakes.iter().zip(&namesakes[1..]) {
            if is_candidate(earlier)
                && is_candidate(later)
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

/// Decides whether `later` may be a version of `earlier`. Returns the edit as [`Judge`] does, and whether that verdict
/// is final, so that it can be cached. It is not final if a record cannot be read or the previews could not be aligned,
/// as when one of them has not reached this device yet.
pub(crate) fn judge(
    core: &Core,
    view: &View,
    earlier: FileHash,
    later: FileHash,
) -> (Option<PictureEdit>, bool) {
    let photos = view.photos(&[earlier, later]).unwrap_or_default();
    let [earlier_file, later_file] = &photos[..] else {
        return (None, false);
    };
    // Two files from one import existed at the same time, so neither has replaced the other.
    if earlier_file.import == later_file.import {
        return (None, true);
    }
    // `relation` aligns the previews only if it needs to. `aligned` is `Some(None)` if it tried and failed.
    let mut aligned = None;
    let align = || *aligned.insert(core.stores().previews.align(&earlier, &later));
    let contents =
        [earlier_file, later_file].map(|photo| Content::new(photo.size, &photo.metadata));
    let edit = match relation(contents[0], contents[1], Trace::Written, align) {
        Relation::Damage | Relation::Other => None,
        Relation::Version => Some(
            Frame::of(earlier_file.metadata.picture())
                .edit_to(Frame::of(later_file.metadata.picture())),
        ),
        Relation::Edited(edit) => Some(edit),
        Relation::Unclear if !is_worth_asking(contents[0], contents[1], aligned.flatten()) => None,
        // An import does not join such a pair by itself, but here a person decides.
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
