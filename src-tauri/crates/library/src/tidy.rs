//! Accepts and dismisses proposals. However many they are, that is one action with one undo.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use kinfolio_catalog::{Answer, FileHash, LabelKind, LibraryEdit, PhotoChange, View};
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::writing::submit::{Done, PHOTOS_PER_PAYLOAD};

pub use kinfolio_tidy::{
    Card, CorrectedTrip, Days, Folder, Proposal, Reason, Step, TripPhoto, version,
};

use crate::action::Action;
use crate::{Library, alike, labels};

/// What people answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The proposals are carried out. Clutter goes to the archive.
    Accept,
    /// The same, but clutter goes to the trash.
    Trash,
    /// The photos stay as they are, and no device proposes this again.
    Dismiss,
}

/// An answer to proposals of one card.
#[derive(Clone, Debug)]
pub struct Decision {
    /// The card.
    pub card: Card,
    /// The ids of the proposals, or the [`version`] of the card. `None` for whatever it has now.
    pub seen: Option<HashSet<u64>>,
    /// Photos for which they are dismissed in any case.
    pub except: HashSet<FileHash>,
    /// Further photos of a trip's days for its album.
    pub also: HashSet<FileHash>,
    /// The answer.
    pub verdict: Verdict,
    /// The name for the album of a single proposal, in place of its title.
    pub name: Option<String>,
    /// How the person has corrected a trip.
    pub correction: Correction,
}

/// What a person changes about a proposed trip.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Correction {
    /// Whether the chosen proposals are one trip.
    pub joins: bool,
    /// Its first and last day.
    pub days: Days,
}

/// Why proposals were not answered.
#[derive(Debug, thiserror::Error)]
pub enum TidyError {
    /// They would not do what people have seen.
    #[error(
        "nothing was changed, because the proposals are no longer the same: look at them again"
    )]
    Changed,
    /// A name fits only one album.
    #[error(
        "nothing was changed, because a name needs exactly one proposal for an album: choose it by its id"
    )]
    NameNotForOneAlbum,
    /// Only a trip has days.
    #[error(
        "nothing was changed, because only trips can be joined or get other days: choose one by its id, or join several"
    )]
    NotOneTrip,
    /// A correction leaves nothing.
    #[error("nothing was changed, because the trip has no photo on these days: choose other days")]
    NoPhotoOnDays,
}

impl FeatureError for TidyError {
    fn code(&self) -> Code {
        match self {
            Self::Changed => Code::Conflict("proposals_changed"),
            Self::NameNotForOneAlbum | Self::NotOneTrip | Self::NoPhotoOnDays => {
                Code::BadInput("bad_change")
            }
        }
    }
}

/// The edits of a decision, before they are written.
#[derive(Debug, Default)]
pub struct Plan {
    /// The edits.
    edits: Vec<LibraryEdit>,
    /// The names of the copies that stay, because the better photo's original is lost or damaged.
    pub stayed: Vec<String>,
    photos: HashSet<FileHash>,
}

/// The proposals of one card, or of all. The card for stacks follows the copies. It is among all only
/// `with_stacks`, because it reads previews.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn proposals(
    library: &Library,
    card: Option<Card>,
    with_stacks: bool,
) -> Result<Arc<Vec<Proposal>>> {
    if card == Some(Card::Stacks) {
        return Ok(Arc::new(library.tidy().stack_proposals().await?));
    }
    let mut all = library.tidy().proposals().await?;
    if with_stacks && card.is_none() {
        let at = all.partition_point(|one| matches!(one.card, Card::Copies | Card::Twins));
        Arc::make_mut(&mut all).splice(at..at, library.tidy().stack_proposals().await?);
    }
    Ok(all)
}

/// Works out what a decision changes.
///
/// # Errors
/// [`TidyError::Changed`], or the catalogue cannot be read.
pub async fn plan(library: &Library, mut decision: Decision) -> Result<Plan> {
    if let Some(name) = &mut decision.name {
        let list = LabelKind::Albums;
        *name = labels::known(library.core(), list, list.label(name)?).await?;
    }
    let all = proposals(library, Some(decision.card), false).await?;
    let mut chosen = chosen(&all, decision.card, decision.seen.as_ref())?;
    // A name for the only proposal of a card is an answer of its own.
    let is_named = decision.name.is_some() && chosen.len() == 1;
    if decision.verdict != Verdict::Dismiss
        && means_whole_card(&chosen, decision.seen.as_ref())
        && !is_named
    {
        chosen.retain(|one| !one.needs_own_answer());
    }
    let mut cut_off = Vec::new();
    let mut further = Vec::new();
    if decision.correction != Correction::default() || !decision.also.is_empty() {
        let trip = corrected(library, chosen.clone(), decision.correction).await?;
        further = further_photos(&trip, &decision)?;
        let kept: HashSet<_> = trip.proposal.ids().collect();
        cut_off.extend(
            chosen
                .iter()
                .flat_map(Proposal::ids)
                .filter(|id| !kept.contains(id)),
        );
        chosen = vec![trip.proposal];
    }
    let is_one_album = matches!(&chosen[..], [one] if matches!(one.steps[0].1, Step::Album(_)));
    if decision.name.is_some() && !is_one_album {
        return Err(TidyError::NameNotForOneAlbum.into());
    }
    let here = library.clone();
    let planned = library.tidy().read(move |view| {
        let mut plan = Plan::default();
        for proposal in &chosen {
            plan.add(&here, view, proposal, &decision)?;
        }
        // Otherwise the days that the person has cut off would be proposed for the new album next.
        for id in cut_off {
            plan.push(view.files_of_photo(&id)?, answered(&chosen[0], false));
        }
        // These photos remember no answer, because they may still be proposed for another trip or event.
        for id in further {
            let change = PhotoChange {
                add_albums: vec![decision.album(&chosen[0]).to_owned()],
                ..PhotoChange::default()
            };
            plan.photos.insert(id);
            plan.push(view.files_of_photo(&id)?, change);
        }
        Ok(plan)
    });
    planned.await
}

impl Decision {
    /// The album into which the photos of a proposal go.
    fn album<'a>(&'a self, proposal: &'a Proposal) -> &'a str {
        self.name.as_ref().unwrap_or(&proposal.title)
    }
}

/// The photos that a decision adds to a trip's album although they are not proposed.
///
/// # Errors
/// [`TidyError::Changed`] if one of them is not among the photos of the trip's days.
fn further_photos(trip: &CorrectedTrip, decision: &Decision) -> Result<Vec<FileHash>> {
    let mut wanted = trip.photos.clone();
    wanted.retain(|photo| decision.also.contains(&photo.id));
    if wanted.len() < decision.also.len() {
        return Err(TidyError::Changed.into());
    }
    wanted.retain(|photo| !photo.is_proposed && decision.verdict != Verdict::Dismiss);
    Ok(wanted.iter().map(|photo| photo.id).collect())
}

/// The proposals of a card that have these ids. The card's version, or `None`, stands for all of them.
///
/// # Errors
/// [`TidyError::Changed`] if one of them is gone.
pub fn chosen(all: &[Proposal], card: Card, seen: Option<&HashSet<u64>>) -> Result<Vec<Proposal>> {
    let mut chosen: Vec<_> = all.iter().filter(|one| one.card == card).collect();
    if let Some(seen) = seen.filter(|seen| !seen.contains(&version(chosen.iter().copied()))) {
        chosen.retain(|one| seen.contains(&one.id));
        if chosen.len() < seen.len() {
            return Err(TidyError::Changed.into());
        }
    }
    Ok(chosen.into_iter().cloned().collect())
}

/// Whether an answer is for a whole card, and does not name its proposals.
fn means_whole_card(chosen: &[Proposal], seen: Option<&HashSet<u64>>) -> bool {
    seen.is_none_or(|seen| seen.contains(&version(chosen)))
}

/// The one trip that some proposals are after a correction.
///
/// # Errors
/// They are not one trip, no photo is left, or the catalogue cannot be read.
pub async fn corrected(
    library: &Library,
    parts: Vec<Proposal>,
    correction: Correction,
) -> Result<CorrectedTrip> {
    let is_one = parts.len() == 1 || parts.len() > 1 && correction.joins;
    if !is_one || parts[0].card != Card::Trips {
        return Err(TidyError::NotOneTrip.into());
    }
    let trip = library.tidy().corrected(parts, correction.days).await?;
    Ok(trip.ok_or(TidyError::NoPhotoOnDays)?)
}

/// The change that makes photos remember the answer to a proposal.
fn answered(proposal: &Proposal, accepted: bool) -> PhotoChange {
    PhotoChange {
        answer: Some(Answer {
            topic: proposal.topic,
            accepted,
        }),
        ..PhotoChange::default()
    }
}

/// Writes a plan.
///
/// # Errors
/// The ledger cannot write.
pub async fn carry_out(library: &Library, plan: &Plan) -> Result<Done> {
    let action = Action::new(library, &plan.edits);
    action.write(library, plan.photos.len() as u64).await
}

impl Plan {
    fn add(
        &mut self,
        library: &Library,
        view: &View,
        proposal: &Proposal,
        decision: &Decision,
    ) -> Result<()> {
        let answered = |accepted| answered(proposal, accepted);
        let mut copies = BTreeMap::<FileHash, Vec<FileHash>>::new();
        let album = decision.album(proposal);
        // The photos that get the same area then share an edit.
        let mut steps = proposal.steps.clone();
        steps.sort_by_key(|(_, step)| match step {
            Step::Album(area) => area.map(|area| (area.value.lat.to_bits(), area.source as u8)),
            _ => None,
        });
        for (id, step) in steps {
            let mut change = answered(true);
            match step {
                _ if decision.verdict == Verdict::Dismiss => change = answered(false),
                _ if decision.except.contains(&id) => {
                    self.push(view.files_of_photo(&id)?, answered(false));
                    continue;
                }
                Step::Ask => continue,
                Step::MergeInto(kept) => {
                    copies.entry(kept).or_default().push(id);
                    continue;
                }
                Step::JoinTo(earlier, edit) => {
                    change.version = Some(crate::versions::joining(view, earlier, edit)?);
                    self.photos.insert(id);
                    let photos = vec![id];
                    self.edits.push(LibraryEdit::Change { photos, change });
                    continue;
                }
                Step::PutAway if decision.verdict == Verdict::Trash => change.trash = Some(true),
                Step::PutAway => change.archived = Some(true),
                Step::Date(guess) => change.guessed_time = Some(guess),
                Step::Place(guess) => change.guessed_position = Some(guess),
                Step::Move(position) => change.position = Some(Some(position)),
                Step::Album(area) => {
                    (change.add_albums, change.guessed_position) = (vec![album.to_owned()], area);
                }
                Step::RemoveCaption => change.caption = Some(String::new()),
            }
            self.photos.insert(id);
            self.push(view.files_of_photo(&id)?, change);
        }
        for (kept, copies) in copies {
            let merged = alike::merge(
                view,
                &CopyHolders::of(library.core()),
                &library.core().stores().originals,
                kept,
                copies,
                true,
            )?;
            self.stayed.extend(merged.stayed);
            if !merged.replaced.is_empty() {
                self.photos.extend(&merged.replaced);
                self.edits.extend(merged.gains);
                // An answer in an edit of its own would count as work, and keep a copy that another device has trashed.
                self.push(
                    merged.replaced,
                    PhotoChange {
                        trash: Some(true),
                        // Another shot is no copy, so an import of its file must not be taken for the kept one.
                        replaced_by: (proposal.card == Card::Copies).then_some(kept),
                        ..answered(true)
                    },
                );
            }
        }
        Ok(())
    }

    /// Files that follow each other with the same change share an edit.
    fn push(&mut self, files: Vec<FileHash>, new: PhotoChange) {
        match self.edits.last_mut() {
            Some(LibraryEdit::Change { photos, change })
                if *change == new && photos.len() < PHOTOS_PER_PAYLOAD =>
            {
                photos.extend(files);
            }
            _ => self.edits.push(LibraryEdit::Change {
                photos: files,
                change: new,
            }),
        }
    }
}
