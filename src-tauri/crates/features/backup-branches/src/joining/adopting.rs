//! Decides about each batch of another branch that `reading.rs` finds. A batch has one of four results:
//!
//! - It is refused if no device of the household signed it.
//! - It is skipped if the ledger has it already, or if it contains only a device's reports about itself.
//! - It waits for a person if its device was removed, or if the newest recovery key has not confirmed its branch. The
//!   device may be a stolen laptop, so all later work on that branch waits too.
//! - Otherwise it is adopted: this device signs a *copy* without the tokens, links, settings and purges. The guard
//!   holds back the unhiding of a photo.
//!
//! A copy keeps the ids of the original edits. The ledger therefore takes it once, however many devices adopt it.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::{Divided, FileHash, SettingsChange, Source, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::outsiders::{Adopted, Guard};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{
    Batch, DeviceId, EditId, EditRange, EpochId, Height, Holding, MEMBERS_MAX, Node, Note, Payload,
    Signed, Signers, Summary,
};

use super::waiting_parts;
use crate::messages::UNKNOWN_DEVICE;

/// The author of the edits that a restore adds because of a *gap*, which is a part of the ledger that is lost in the
/// backup (`backup/restore/gap.rs`). These edits concern that restore alone, so no other branch adopts them.
pub const RESTORE_AUTHOR: DeviceId = DeviceId([0; 16]);

/// Collected copies are written to the ledger once they have this many bytes.
const BYTES_AT_ONCE: usize = 4 << 20;

/// What was found on other branches.
#[derive(Default)]
pub struct Findings {
    /// The devices of all branches, with their keys and names.
    pub signers: Signers,
    /// The work that waits for a person, by the device about which the person is asked.
    pub waiting: BTreeMap<DeviceId, Waiting>,
    /// The photos that the waiting work adds.
    pub waiting_photos: BTreeSet<FileHash>,
    /// During a restore: the photos that the restored history has purged behind a gap. Copies leave purges out.
    pub purged: BTreeSet<FileHash>,
    /// During a restore: the tokens, links and settings that the restored history has changed behind a gap, in order.
    pub settings: Vec<SettingsChange>,
}

/// Why changes wait for a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WaitReason {
    /// A person has removed their device.
    Removed,
    /// The newest recovery key has not confirmed their branch.
    OldKey,
    /// They could unhide a photo.
    ShowsMore,
}

/// Work that waits for a person.
pub struct Waiting {
    /// The name of the device.
    pub name: String,
    /// Why the work waits.
    pub reason: WaitReason,
    /// The last waiting edits of each branch and bundle, by [`BatchPosition::source`].
    last: BTreeMap<String, EditRange>,
}

/// What the earlier batches of a branch mean for its later batches.
#[derive(Clone, Default)]
pub(super) struct BranchHistory {
    /// For each device: the height and the last edit of each of its batches that this ledger has, in order.
    edits: BTreeMap<DeviceId, Vec<(Height, EditId)>>,
    /// Set once a batch waits for a person: the device that is asked about, and why. All later work waits too.
    wait: Option<(DeviceId, WaitReason)>,
}

/// Where a batch was found.
pub(super) struct BatchPosition {
    /// The name of the branch, or the edit range of the bundle in hexadecimal.
    pub(super) source: String,
    /// The last block that the branch shares with this device's chain.
    pub(super) shared: Height,
    /// The height of the block with the batch, or `Height::MAX` for a pending batch in a bundle.
    pub(super) height: Height,
    /// The epoch for which the batches of the branch are signed.
    pub(super) epoch: EpochId,
    /// Whether the batch belongs to the history that is being restored, and is adopted only because of a gap.
    pub(super) is_restored: bool,
    /// Whether an unknown author is accepted, because the block with the author's key may be lost.
    pub(super) trusts_strangers: bool,
}

/// How much of a batch this ledger has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Coverage {
    /// Neither the batch nor a copy.
    Nothing,
    /// A copy by version 0.4, without the part that waits for a person.
    Divided,
    /// The batch or a complete copy.
    Complete,
}

/// Adopts batches into one ledger.
pub struct Adopter<'a> {
    pub(super) node: &'a Node,
    guard: Guard,
    /// The epochs that the newest recovery key has confirmed. `None` if the key was never replaced.
    pub(super) confirmed: Option<BTreeSet<String>>,
    /// The device whose work a person has just accepted.
    pub accepted: Option<DeviceId>,
    /// The copies that are not written to the ledger yet.
    copies: Vec<Batch>,
    /// How many of the written copies were new to the ledger.
    pub adopted: usize,
}

impl BranchHistory {
    /// Remembers that this ledger has the edits `range`, which the branch has at `height`.
    fn add(&mut self, height: Height, range: EditRange) {
        let batches = self.edits.entry(range.author.device).or_default();
        batches.push((height, range.last()));
    }

    /// The history of a child branch whose first block is `from`. The child does not inherit a wait.
    pub(super) fn below(&self, from: Height) -> Self {
        let mut edits = self.edits.clone();
        for batches in edits.values_mut() {
            batches.retain(|&(height, _)| height < from);
        }
        Self { edits, wait: None }
    }

    /// The last edit of each device that the author of `batch` had seen. This device's chain may have these edits in
    /// any later block, so a height cannot stand for them, and the copy has to name them.
    fn seen_by(&self, batch: &Summary) -> Vec<EditId> {
        let decided = self.edits.values().filter_map(|batches| {
            let count = batches.partition_point(|&(height, _)| height <= batch.base);
            Some(batches[..count].last()?.1)
        });
        // With the batch's own first edit the list is never empty, so the newest merge rules apply at any feature
        // level.
        let all = decided.chain(batch.seen.iter().copied());
        let last = BTreeMap::from_iter(
            all.chain([batch.range.first()])
                .map(|edit| (edit.device, edit)),
        );
        last.into_values().take(MEMBERS_MAX - 1).collect()
    }
}

/// For each range: whether this ledger has all its edits or their copies, pending or decided.
pub async fn ledger_has(node: &Node, ranges: Vec<EditRange>) -> Result<Vec<bool>> {
    let count = ranges.len();
    let holdings = node.holding(ranges).await.map_err(LibraryError::Submit)?;
    assert_eq!(
        holdings.len(),
        count,
        "callers match the answers to the ranges by position"
    );
    let is_present = |holding| matches!(holding, Holding::Decided | Holding::Pending);
    Ok(holdings.into_iter().map(is_present).collect())
}

impl<'a> Adopter<'a> {
    /// An adopter that writes to the ledger of `node`, and asks `guard` about each copy.
    pub fn new(node: &'a Node, guard: Guard) -> Self {
        Self {
            node,
            guard,
            confirmed: None,
            accepted: None,
            copies: Vec::new(),
            adopted: 0,
        }
    }

    /// How much of each batch the ledger has. A second copy (`waiting_parts`) counts as present if its first copy is.
    pub(super) async fn coverage(&self, batches: &[&Batch]) -> Result<Vec<Coverage>> {
        let ranges = batches.iter().flat_map(|batch| {
            let range = Summary::of(batch).range;
            let [mark, other_mark] = waiting_parts::division_ids(range.first()).map(EditRange::of);
            [
                range,
                EditRange::of(waiting_parts::counterpart(range.first())),
                mark,
                other_mark,
            ]
        });
        let is_present = ledger_has(self.node, ranges.collect()).await?;
        // Each chunk has the four answers for one batch, in the order above.
        let coverage = is_present
            .chunks(4)
            .zip(batches)
            .map(|(is_present, batch)| {
                // Only the original batch is sure to have the part that version 0.4 left out. A copy may lack it too.
                let is_original = Summary::of(batch).range.author == batch.author;
                match is_present {
                    [false, false, ..] => Coverage::Nothing,
                    [_, false, true, _] | [_, false, _, true] if is_original => Coverage::Divided,
                    _ => Coverage::Complete,
                }
            });
        Ok(coverage.collect())
    }

    /// Decides about one batch, by the rules in the module's header. Returns false if the batch is refused because of
    /// its signature. The copies are only collected: [`Self::write_copies`] writes them.
    pub(super) fn decide(
        &mut self,
        findings: &mut Findings,
        history: &mut BranchHistory,
        position: &BatchPosition,
        (batch, coverage): (&Batch, Coverage),
    ) -> Result<bool> {
        let summary = Summary::of(batch);
        let signer = batch.author.device;
        let epoch = match block_in_place(|| findings.signers.check(batch, Some(position.epoch))) {
            Signed::For(epoch) => epoch,
            // While work waits, the members that it adds are not learned. Their batches are no forgeries, and wait too.
            Signed::ByStranger if position.trusts_strangers || history.wait.is_some() => {
                position.epoch
            }
            Signed::ByStranger | Signed::Wrongly => return Ok(false),
        };
        let is_confirmed = |epochs: &BTreeSet<String>| {
            epochs.contains(&position.epoch.to_string()) || epochs.contains(&epoch.to_string())
        };
        let new_reason = if position.is_restored || coverage != Coverage::Nothing {
            None
        } else if findings.signers.is_removed(signer) {
            Some(WaitReason::Removed)
        } else {
            let is_unconfirmed = self
                .confirmed
                .as_ref()
                .is_some_and(|epochs| !is_confirmed(epochs));
            is_unconfirmed.then_some(WaitReason::OldKey)
        };
        let wait = history.wait.or(new_reason.map(|reason| (signer, reason)));
        let wait = wait.filter(|&(device, _)| Some(device) != self.accepted);
        // A device that may be stolen must not make further devices trusted.
        if wait.is_none() {
            findings.signers.learn_members(batch);
        }
        // A mark of version 0.4 has no edits to judge. It is copied as it is.
        if waiting_parts::is_division_record(&summary) {
            if coverage == Coverage::Nothing && wait.is_none() {
                self.copies
                    .push(empty_copy(summary.range.first(), summary.seen));
            }
            return Ok(true);
        }
        let source = Source {
            first: summary.range.first(),
            base: summary.base.min(position.shared),
            seen: history.seen_by(&summary),
            is_copy: true,
        };
        // The part that version 0.4 left out is added as a held change, so that a person can still accept it.
        if coverage == Coverage::Divided {
            let parts = block_in_place(|| divide(self.guard.view(), self.node, batch))?;
            let payloads = Vec::from_iter(parts.into_iter().map(|part| part.now));
            self.copies.push(second_copy(
                waiting_parts::mirror(source.first),
                &source,
                summary.range,
                self.guard.hold_all(&payloads),
            ));
        }
        if coverage != Coverage::Nothing {
            history.add(position.height, summary.range);
            return Ok(true);
        }
        if summary.range.author.device == RESTORE_AUTHOR {
            return Ok(true);
        }
        let parts = block_in_place(|| divide(self.guard.view(), self.node, batch))?;
        // A bundle counts as taken only with all its batches.
        let is_in_bundle = position.height == Height::MAX;
        let is_work = parts.iter().any(|part| part.is_work) || is_in_bundle;
        // A device's reports about itself are not worth a question, and hold up nothing.
        if let Some((device, reason)) = wait {
            if is_work || summary.changes_members {
                history.wait = wait;
            }
            if is_work {
                findings.note_waiting((device, reason), position, summary.range, &parts);
            }
            return Ok(true);
        }
        if position.is_restored {
            findings.note_left_out(&parts);
        }
        if is_work {
            let payloads = parts.into_iter().map(|part| part.now).collect();
            self.copy(source, summary.range, position, payloads)?;
            history.add(position.height, summary.range);
        }
        Ok(true)
    }

    /// Passes the edits of one batch through the guard, and collects the copy. If the guard holds something back, a
    /// second copy with the held change follows.
    fn copy(
        &mut self,
        source: Source,
        range: EditRange,
        position: &BatchPosition,
        payloads: Vec<Bytes>,
    ) -> Result<()> {
        // The history that is being restored is the family's own.
        let Adopted { now, more } = if position.is_restored {
            Adopted {
                now: payloads,
                more: Vec::new(),
            }
        } else {
            block_in_place(|| self.guard.adopt(source.first.device, payloads))?
        };
        let second = (!more.is_empty()).then(|| {
            second_copy(
                waiting_parts::second_copy_id(source.first),
                &source,
                range,
                more,
            )
        });
        let first = Batch::unsigned_copy(source.first, source.base, source.seen, now);
        self.copies.extend([first].into_iter().chain(second));
        Ok(())
    }

    /// Writes the collected copies if they have reached [`BYTES_AT_ONCE`].
    pub(super) async fn write_copies_if_many(&mut self) -> Result<()> {
        if self.copies.iter().map(Batch::encoded_len).sum::<usize>() >= BYTES_AT_ONCE {
            self.write_copies().await
        } else {
            Ok(())
        }
    }

    /// Writes the collected copies to the ledger as pending edits.
    pub(super) async fn write_copies(&mut self) -> Result<()> {
        let mut copies = std::mem::take(&mut self.copies);
        let mut ranges = BTreeSet::new();
        copies.retain(|copy| ranges.insert(Summary::of(copy).range));
        if !copies.is_empty() {
            let adopted = self.node.adopt(copies).await;
            self.adopted += adopted.map_err(LibraryError::Submit)?;
        }
        Ok(())
    }
}

/// A copy with the id `id` and further edits. It is ordered after the first copy of the edits in `range`.
fn second_copy(id: EditId, first: &Source, range: EditRange, payloads: Vec<Bytes>) -> Batch {
    let others = first
        .seen
        .iter()
        .filter(|edit| edit.device != range.author.device);
    let seen = others.copied().chain([range.last()]).collect();
    Batch::unsigned_copy(id, first.base, seen, payloads)
}

/// Divides each edit of a batch into the part that is adopted and the parts that are left out. Notes and member changes
/// become empty edits, so that the copy has as many edits as the batch.
fn divide(view: &View, node: &Node, batch: &Batch) -> Result<Vec<Divided>> {
    let range = Summary::of(batch).range;
    let is_own = range.author.device == node.status().device.id;
    let payloads = batch.payloads.iter().take(range.count() as usize);
    let parts = payloads.map(|payload| match payload {
        Payload::Opaque(bytes) if Note::of(payload).is_none() => view.divide(bytes, is_own),
        _ => Ok(Divided::default()),
    });
    Ok(parts.collect::<Result<_, _>>()?)
}

/// A copy without effect, which only puts this id into the ledger.
pub fn empty_copy(id: EditId, seen: Vec<EditId>) -> Batch {
    Batch::unsigned_copy(id, 0, seen, vec![Bytes::new()])
}

impl Waiting {
    /// The keys that are saved when a person does not want to be asked about this work again. They name the last
    /// waiting edits, so further work has new keys and is asked about.
    pub fn dismissal_keys(&self) -> impl Iterator<Item = String> {
        self.last.iter().map(|(source, range)| {
            // A bundle is named after its edits.
            if source.len() == 2 * EditRange::BYTES {
                source.clone()
            } else {
                hex::encode(range.to_bytes())
            }
        })
    }
}

impl Findings {
    /// The name of a device, or a text that says that the device is unknown.
    pub fn name(&self, device: DeviceId) -> String {
        let name = self.signers.name(device);
        name.unwrap_or(UNKNOWN_DEVICE.sentence).to_owned()
    }

    /// Adds the edits `range` to the work of `device` that waits for a person.
    fn note_waiting(
        &mut self,
        (device, reason): (DeviceId, WaitReason),
        position: &BatchPosition,
        range: EditRange,
        parts: &[Divided],
    ) {
        let new = Waiting {
            name: self.name(device),
            reason,
            last: BTreeMap::new(),
        };
        let waiting = self.waiting.entry(device).or_insert(new);
        waiting.last.insert(position.source.clone(), range);
        let added = parts.iter().filter_map(|part| part.added);
        self.waiting_photos.extend(added);
    }

    /// Remembers the purges and settings that a copy leaves out, so that the restore can apply them later.
    fn note_left_out(&mut self, parts: &[Divided]) {
        for part in parts {
            // A photo that was imported again after its purge must not be purged again.
            if let Some(id) = &part.added {
                self.purged.remove(id);
            }
            self.purged.extend(&part.purged);
            self.settings.extend(part.settings.clone());
        }
    }
}
