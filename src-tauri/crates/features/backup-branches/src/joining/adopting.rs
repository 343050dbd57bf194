//! Decides about each batch of another branch: it is adopted, waits for a person, or is refused.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::{Divided, FileHash, SettingsChange, Source, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::gate::{Gate, Passed};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{
    Batch, DeviceId, EditId, EditRange, EpochId, Height, Holding, MEMBERS_MAX, Node, Note, Payload,
    Signed, Signers, Summary,
};

use super::held;
use crate::messages::UNKNOWN_DEVICE;

/// The author of the edits with which a restore answers a gap. They are about that restore alone, so no other branch
/// adopts them.
pub const RESTORE: DeviceId = DeviceId([0; 16]);

/// Copies are stored when they have this many bytes.
const BYTES_AT_ONCE: usize = 4 << 20;

/// What was found on other branches.
#[derive(Default)]
pub struct Findings {
    /// The devices of all branches.
    pub signers: Signers,
    /// The work that waits for a person, by the device that is asked about.
    pub waiting: BTreeMap<DeviceId, Waiting>,
    /// The photos that are added there, and are not adopted yet.
    pub waiting_photos: BTreeSet<FileHash>,
    /// The photos that the restored history has purged behind a gap.
    pub purged: BTreeSet<FileHash>,
    /// The tokens, links and settings that it has changed there, in order.
    pub settings: Vec<SettingsChange>,
}

/// Why changes wait for a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WaitReason {
    /// A person has removed their device.
    Removed,
    /// The newest recovery key has not confirmed their branch.
    OldKey,
    /// They could unhide a photo, or make a link show more.
    ShowsMore,
}

/// Work that waits for a person.
pub struct Waiting {
    /// The name of the device.
    pub name: String,
    /// Why it waits.
    pub reason: WaitReason,
    /// For each branch and bundle, its last edits that wait. People dismiss these.
    last: BTreeMap<String, EditRange>,
}

/// What is known about the earlier batches of a branch.
#[derive(Clone, Default)]
pub(super) struct Past {
    /// For each device: the height and the last edit of each of its batches that is here.
    edits: BTreeMap<DeviceId, Vec<(Height, EditId)>>,
    /// Why all further work waits, and because of which device.
    wait: Option<(DeviceId, WaitReason)>,
}

/// Where a batch was found.
pub(super) struct BatchPosition {
    /// The name of its branch or bundle.
    pub(super) source: String,
    /// The last block that its branch shares with the own chain.
    pub(super) shared: Height,
    pub(super) height: Height,
    pub(super) epoch: EpochId,
    /// Whether it is part of the history that is being restored.
    pub(super) is_restored: bool,
    /// Whether its author's key may be in a lost block, and the backup's key vouches for it instead.
    pub(super) trusts_strangers: bool,
}

/// How much of a batch the ledger has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Known {
    No,
    /// A copy by version 0.4, without the part that waits for a person.
    Divided,
    Yes,
}

/// Adopts batches into one ledger.
pub struct Adopter<'a> {
    pub(super) node: &'a Node,
    gate: Gate,
    /// The epochs that the newest recovery key has confirmed. `None` if the key was never replaced.
    pub(super) confirmed: Option<BTreeSet<String>>,
    /// The device whose work a person has just accepted.
    pub accepted: Option<DeviceId>,
    copies: Vec<Batch>,
    /// How many batches were new.
    pub adopted: usize,
}

impl Past {
    fn note(&mut self, height: Height, range: EditRange) {
        let batches = self.edits.entry(range.author.device).or_default();
        batches.push((height, range.last()));
    }

    /// What a branch that leaves this one before the block `from` builds on.
    pub(super) fn below(&self, from: Height) -> Self {
        let mut edits = self.edits.clone();
        for batches in edits.values_mut() {
            batches.retain(|&(height, _)| height < from);
        }
        Self { edits, wait: None }
    }

    /// The last edit of each device that the author of a batch had seen. In the own chain these may be in any later
    /// block, so the copy has to name them.
    fn seen_by(&self, batch: &Summary) -> Vec<EditId> {
        let decided = self.edits.values().filter_map(|batches| {
            let count = batches.partition_point(|&(height, _)| height <= batch.base);
            Some(batches[..count].last()?.1)
        });
        // With its own first edit the list is never empty, so the newest merge rules apply at any feature level.
        let all = decided.chain(batch.seen.iter().copied());
        let last = BTreeMap::from_iter(
            all.chain([batch.range.first()])
                .map(|one| (one.device, one)),
        );
        last.into_values().take(MEMBERS_MAX - 1).collect()
    }
}

/// Whether this ledger has these edits, or their copies.
pub async fn has(node: &Node, ranges: Vec<EditRange>) -> Result<Vec<bool>> {
    let holdings = node.holding(ranges).await.map_err(LibraryError::Submit)?;
    let has = |holding| matches!(holding, Holding::Decided | Holding::Pending);
    Ok(holdings.into_iter().map(has).collect())
}

impl<'a> Adopter<'a> {
    /// Adopts into the ledger of the library with this gate.
    pub fn new(node: &'a Node, gate: Gate) -> Self {
        Self {
            node,
            gate,
            confirmed: None,
            accepted: None,
            copies: Vec::new(),
            adopted: 0,
        }
    }

    /// How much of each batch the ledger has. A second copy counts as here if its first one is.
    pub(super) async fn knows(&self, batches: &[&Batch]) -> Result<Vec<Known>> {
        let ranges = batches.iter().flat_map(|batch| {
            let range = Summary::of(batch).range;
            let [mark, other_mark] = held::marks(range.first()).map(EditRange::of);
            [
                range,
                EditRange::of(held::counterpart(range.first())),
                mark,
                other_mark,
            ]
        });
        let has = has(self.node, ranges.collect()).await?;
        let known = has.chunks(4).zip(batches).map(|(has, batch)| {
            // A copy may lack the same part.
            let is_original = Summary::of(batch).range.author == batch.author;
            match has {
                [false, false, ..] => Known::No,
                [_, false, true, _] | [_, false, _, true] if is_original => Known::Divided,
                _ => Known::Yes,
            }
        });
        Ok(known.collect())
    }

    /// Decides about a batch. Returns false if no device of the household signed it.
    pub(super) async fn take(
        &mut self,
        findings: &mut Findings,
        past: &mut Past,
        place: &BatchPosition,
        (batch, known): (&Batch, Known),
    ) -> Result<bool> {
        let summary = Summary::of(batch);
        let signer = batch.author.device;
        let epoch = match block_in_place(|| findings.signers.check(batch, Some(place.epoch))) {
            Signed::For(epoch) => epoch,
            Signed::ByStranger if place.trusts_strangers || past.wait.is_some() => place.epoch,
            Signed::ByStranger | Signed::Wrongly => return Ok(false),
        };
        let is_confirmed = |all: &BTreeSet<String>| {
            all.contains(&place.epoch.to_string()) || all.contains(&epoch.to_string())
        };
        let doubt = if place.is_restored || known != Known::No {
            None
        } else if findings.signers.is_removed(signer) {
            Some(WaitReason::Removed)
        } else {
            let is_old = self
                .confirmed
                .as_ref()
                .is_some_and(|all| !is_confirmed(all));
            is_old.then_some(WaitReason::OldKey)
        };
        let wait = past.wait.or(doubt.map(|reason| (signer, reason)));
        let wait = wait.filter(|&(device, _)| Some(device) != self.accepted);
        if wait.is_none() {
            findings.signers.learn_members(batch);
        }
        if held::is_mark(&summary) {
            if known == Known::No && wait.is_none() {
                self.copies
                    .push(empty_copy(summary.range.first(), summary.seen));
            }
            return Ok(true);
        }
        let source = Source {
            first: summary.range.first(),
            base: summary.base.min(place.shared),
            seen: past.seen_by(&summary),
            is_copy: true,
        };
        if known == Known::Divided {
            let parts = block_in_place(|| divide(self.gate.view(), self.node, batch))?;
            let payloads = parts.into_iter().map(|part| part.now).collect();
            self.copies.push(second_copy(
                held::twin(source.first),
                &source,
                summary.range,
                self.gate.hold_all(payloads),
            ));
        }
        if known != Known::No {
            past.note(place.height, summary.range);
            return Ok(true);
        }
        if summary.range.author.device == RESTORE {
            return Ok(true);
        }
        let parts = block_in_place(|| divide(self.gate.view(), self.node, batch))?;
        // A bundle counts as taken only with all its batches.
        let is_work = parts.iter().any(|part| part.is_work) || place.height == Height::MAX;
        if let Some((device, reason)) = wait {
            if is_work || summary.changes_members {
                past.wait = wait;
            }
            if is_work {
                findings.note_waiting((device, reason), place, summary.range, &parts);
            }
            return Ok(true);
        }
        if place.is_restored {
            findings.note_left_out(&parts);
        }
        if is_work {
            let payloads = parts.into_iter().map(|part| part.now).collect();
            self.copy(source, summary.range, place, payloads).await?;
            past.note(place.height, summary.range);
        }
        Ok(true)
    }

    async fn copy(
        &mut self,
        source: Source,
        range: EditRange,
        place: &BatchPosition,
        payloads: Vec<Bytes>,
    ) -> Result<()> {
        // The history that is being restored has passed the gates of its own devices.
        let Passed { now, more, .. } = if place.is_restored {
            Passed {
                now: payloads,
                ..Passed::default()
            }
        } else {
            self.gate.adopt(&source, payloads).await?
        };
        let second = (!more.is_empty())
            .then(|| second_copy(held::second(source.first), &source, range, more));
        let first = Batch::unsigned_copy(source.first, source.base, source.seen, now);
        self.copies.extend([first].into_iter().chain(second));
        Ok(())
    }

    /// Stores the copies so far, if they are many.
    pub(super) async fn store_some(&mut self) -> Result<()> {
        if self.copies.iter().map(Batch::encoded_len).sum::<usize>() >= BYTES_AT_ONCE {
            self.store().await
        } else {
            Ok(())
        }
    }

    /// Stores the copies so far.
    pub(super) async fn store(&mut self) -> Result<()> {
        let mut copies = std::mem::take(&mut self.copies);
        let mut known = BTreeSet::new();
        copies.retain(|copy| known.insert(Summary::of(copy).range));
        if !copies.is_empty() {
            let adopted = self.node.adopt(copies).await;
            self.adopted += adopted.map_err(LibraryError::Submit)?;
        }
        Ok(())
    }
}

/// The copy with further edits, which comes after the first copy of the edits in `range`.
fn second_copy(id: EditId, first: &Source, range: EditRange, payloads: Vec<Bytes>) -> Batch {
    let others = first
        .seen
        .iter()
        .filter(|edit| edit.device != range.author.device);
    let seen = others.copied().chain([range.last()]).collect();
    Batch::unsigned_copy(id, first.base, seen, payloads)
}

/// Divides each edit of a batch.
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
    /// What is saved when a person does not want to be asked about this work again. Further work is asked about.
    pub fn dismissal(&self) -> impl Iterator<Item = String> {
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
    /// The name of a device, for people.
    pub fn name(&self, device: DeviceId) -> String {
        let name = self.signers.name(device);
        name.unwrap_or(UNKNOWN_DEVICE.0).to_owned()
    }

    fn note_waiting(
        &mut self,
        (device, reason): (DeviceId, WaitReason),
        place: &BatchPosition,
        range: EditRange,
        parts: &[Divided],
    ) {
        let new = Waiting {
            name: self.name(device),
            reason,
            last: BTreeMap::new(),
        };
        let waiting = self.waiting.entry(device).or_insert(new);
        waiting.last.insert(place.source.clone(), range);
        let added = parts.iter().filter_map(|part| part.added);
        self.waiting_photos.extend(added);
    }

    fn note_left_out(&mut self, parts: &[Divided]) {
        for part in parts {
            if let Some(id) = &part.added {
                self.purged.remove(id);
            }
            self.purged.extend(&part.purged);
            self.settings.extend(part.settings.clone());
        }
    }
}
