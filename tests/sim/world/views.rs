//! The pending edits that devices have shown, and what follows from that for the chain.
//!
//! What an author had seen is recorded here when the edit is submitted, and not read from its note.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::{
    Batch, Block, BlockHash, EditId, EditRange, EpochId, EpochStart, Owner, Payload, Summary,
};
use kinfolio_node::engine::Engine;
use kinfolio_node::{Holding, Intake, Positions};

use super::World;
use crate::checker::{Places, Violation, must};
use crate::device::{Fate, Request};
use crate::plan::Time;

/// Everything that was shown as pending. Edits are named by their requests.
#[derive(Debug, Default)]
pub(super) struct Views {
    /// The requests in each batch, by its last edit and its size. Empty edits may take the ids of lost ones.
    batches: BTreeMap<(EditId, usize), Vec<Request>>,
    /// The last edit of each request's batch, and the branch for which it was first signed.
    signed: BTreeMap<Request, (EditId, Option<EpochId>)>,
    /// What the author of each request showed when it was submitted.
    seen: BTreeMap<Request, Rc<[Request]>>,
    /// What all devices showed in the same order above a tip, and when.
    agreed: Vec<(BlockHash, Time, Vec<Request>)>,
    /// What was stored in a bundle that was not spoiled afterwards.
    backed_up: BTreeSet<Request>,
    /// What later edits did not wait for, because a device was gone or a disk had lost it.
    skipped: BTreeSet<Request>,
    /// What another device than its author has brought from an abandoned branch.
    brought: BTreeSet<Request>,
    /// Whether a device has passed over a bundle because it was removing its author.
    has_late: bool,
    /// Incarnations of a library that was put back, before it found its own later edits. No bundle of those waits for
    /// their edits.
    pub(super) unaware: BTreeSet<Owner>,
}

/// The pending edits that one device shows.
#[derive(Debug, Default)]
pub struct View {
    tip: Option<BlockHash>,
    requests: Rc<[Request]>,
    /// All that it has shown since its disk was last damaged or put back.
    held: BTreeSet<Request>,
    is_damaged: bool,
}

impl View {
    /// Its ledger was rebuilt from what could be read.
    pub fn damaged(&mut self) {
        (self.tip, self.is_damaged) = (None, true);
    }
}

impl Views {
    pub(super) fn submitted(&mut self, request: Request, view: &View) {
        self.seen.insert(request, Rc::clone(&view.requests));
    }

    fn requests(&self, range: EditRange) -> Vec<Request> {
        self.batches
            .range((range.first(), 0)..=(range.last(), usize::MAX))
            .flat_map(|(_, requests)| requests)
            .copied()
            .collect()
    }

    pub(super) fn backed_up(&mut self, range: EditRange) {
        self.backed_up.extend(self.requests(range));
    }

    pub(super) fn lost_in_backup(&mut self, range: EditRange) {
        for request in self.requests(range) {
            self.backed_up.remove(&request);
        }
    }

    /// A device is offered a bundle. It need not wait for a removed device, nor for anything if the author is gone
    /// or has lost it too.
    pub(super) fn note_skipped(
        &mut self,
        engine: &Engine<DiskStore>,
        range: EditRange,
        intake: Intake,
    ) {
        let holding = engine.holding(range);
        self.has_late |= holding == Holding::Late;
        if holding != Holding::Missing && intake == Intake::InOrder {
            return;
        }
        let offered = self.requests(range);
        for earlier in offered.iter().flat_map(|request| &*self.seen[request]) {
            let is_skipped = match engine.holding(EditRange::of(self.signed[earlier].0)) {
                Holding::Late => true,
                Holding::Missing => {
                    intake == Intake::Everything
                        || self.unaware.contains(&self.signed[earlier].0.author())
                        || range.author.device == engine.me().device && engine.has_quorum()
                }
                Holding::Decided | Holding::Pending => false,
            };
            if is_skipped && !offered.contains(earlier) {
                self.skipped.insert(*earlier);
            }
        }
    }
}

impl World {
    /// A device shows its pending edits, and tells its engine so.
    pub(super) fn show(&mut self, index: usize) -> Result<(), Violation> {
        let device = &mut self.devices[index];
        let (Some(engine), Some(_)) = (&mut device.engine, self.plan.schedule) else {
            return Ok(());
        };
        let mut requests = Vec::new();
        let mut last = BTreeMap::new();
        for batch in engine.waiting(&Positions::new()).batches {
            let edit = batch.summary.range.last();
            last.insert(edit.device, edit);
            let key = (edit, batch.summary.bytes);
            if !self.views.batches.contains_key(&key) {
                let inside =
                    requests_in(&batch.read().map_err(|error| Violation(error.to_string()))?);
                let branch = engine
                    .state()
                    .branch_numbered(batch.summary.branch)
                    .map(|branch| branch.epoch);
                for &request in &inside {
                    self.views.signed.entry(request).or_insert((edit, branch));
                }
                self.views.batches.insert(key, inside);
            }
            if !batch.is_carried && edit.device != device.id {
                self.views.brought.extend(&self.views.batches[&key]);
            }
            // An original whose copy is decided has its place already.
            if engine.state().adopted_from(edit).is_none() {
                requests.extend(&self.views.batches[&key]);
            }
        }
        engine.set_shown_edits(last.into_values().collect());
        let view = &mut device.view;
        let tip = engine.state().tip();
        if view.tip == Some(tip) && *view.requests == requests {
            return Ok(());
        }
        if std::mem::take(&mut view.is_damaged) {
            let is_lost = |one: &Request| {
                matches!(
                    engine.holding(EditRange::of(self.views.signed[one].0)),
                    Holding::Missing | Holding::Late
                )
            };
            self.views.skipped.extend(view.held.extract_if(.., is_lost));
        }
        view.held.extend(&requests);
        (view.tip, view.requests) = (Some(tip), requests.into());
        let device = &self.devices[index];
        self.tell(|| {
            format!(
                "{} shows {:?} above {}",
                device.name, device.view.requests, device.height_seen
            )
        });
        self.compare_views(index, tip)
    }

    /// Devices at one tip show the edits that they both have in the same order.
    fn compare_views(&mut self, index: usize, tip: BlockHash) -> Result<(), Violation> {
        let device = &self.devices[index];
        if !self.is_order_fixed() {
            return Ok(());
        }
        let mut agreed = device.view.requests.to_vec();
        for other in self.devices.iter().filter(|one| one.fate != Fate::Lost) {
            if other.view.tip != Some(tip) {
                agreed.clear();
                continue;
            }
            let here = &device.view.requests;
            let there = &other.view.requests;
            must(common(here, there) == common(there, here), || {
                format!(
                    "{} shows the order {here:?}, and {} shows {there:?}",
                    device.name, other.name
                )
            })?;
            agreed = common(&agreed, there);
        }
        self.views.agreed.push((tip, self.now, agreed));
        Ok(())
    }

    /// Edits that do not know each other may change places when a predecessor of one turns up afterwards, or when
    /// they are signed again for another branch.
    fn is_order_fixed(&self) -> bool {
        self.views.skipped.is_empty()
            && !self.views.has_late
            && !self
                .devices
                .iter()
                .any(|one| one.restored || one.branches.was_ever_cut)
    }

    /// Compares the final chain with what was shown.
    pub(super) fn check_views(
        &mut self,
        branches: &[EpochStart],
        chain: &[Block],
        edits: &Places,
    ) -> Result<(), Violation> {
        // There is no chain if the only one has a damaged block that nobody has needed yet.
        if self.plan.schedule.is_none() || chain.is_empty() {
            return Ok(());
        }
        let mut places = BTreeMap::new();
        for batch in chain.iter().flat_map(Block::batches) {
            self.tally
                .add("batches adopted", Summary::of(batch).is_copy.into());
            for request in requests_in(batch) {
                let next = places.len();
                if *places.entry(request).or_insert(next) != next {
                    self.tally.one("originals after their copies");
                }
            }
        }
        self.check_kept(branches, &places, edits)?;
        for (request, place) in &places {
            for earlier in self.views.seen[request]
                .iter()
                .filter(|one| !self.views.skipped.contains(one))
            {
                must(places.get(earlier) < Some(place), || {
                    format!(
                        "edit {request} is decided before edit {earlier}, which its author had seen"
                    )
                })?;
            }
        }
        for (tip, at, shown) in &self.views.agreed {
            // A block that was proposed earlier may have been decided without anybody knowing.
            let mut headers = chain.iter().map(Block::header);
            if self.is_order_fixed()
                && headers.any(|next| next.prev == *tip && next.timestamp_ms > (at / 1000) as i64)
            {
                let decided: Vec<_> = shown
                    .iter()
                    .filter_map(|request| places.get(request))
                    .collect();
                must(decided.is_sorted(), || {
                    format!(
                        "all devices showed the order {shown:?}, and the chain has them at {decided:?}"
                    )
                })?;
                self.tally.add(
                    "shown orders compared with the chain",
                    (decided.len() > 1).into(),
                );
            }
        }
        Ok(())
    }

    /// The chain has what the remaining members have held, and what the backup has kept.
    fn check_kept(
        &mut self,
        branches: &[EpochStart],
        places: &BTreeMap<Request, usize>,
        edits: &Places,
    ) -> Result<(), Violation> {
        let texts = self
            .checker
            .branches()
            .flat_map(|branches| self.checker.texts_on(branches).into_keys());
        let decided: BTreeSet<_> = texts.filter_map(request_of).collect();
        let is_member = |device| self.household.members.member(device).is_some();
        for (request, (edit, branch)) in self
            .views
            .signed
            .iter()
            .filter(|(one, _)| !places.contains_key(one))
        {
            let was_in_block = decided.contains(request) || self.views.brought.contains(request);
            let author = &self.devices[self.requests[*request].device];
            let mut members = self
                .devices
                .iter()
                .filter(|one| one.fate == Fate::Here && is_member(one.id));
            let holder = members.find(|one| one.view.held.contains(request));
            if holder.is_none() && !self.views.backed_up.contains(request) {
                continue;
            }
            let is_abandoned =
                was_in_block || branches.iter().all(|one| Some(one.epoch) != *branch);
            let reason =
                if author.injured && edits.edits.get(edit).is_some_and(|(_, is_empty)| *is_empty) {
                    "given up by an author whose disk lost them"
                } else if is_abandoned && holder.is_none() {
                    "only in an abandoned branch of the backup"
                } else if was_in_block && !is_member(author.id) {
                    "in an abandoned block, by a removed author"
                } else if was_in_block
                    && holder.is_some_and(|one| one.injured && one.branches.was_ever_cut)
                {
                    "in an abandoned block on a damaged disk"
                } else {
                    let place = holder.map_or("the backup", |one| &one.name);
                    return Err(Violation(format!(
                        "edit {request} was pending at {place} and is lost"
                    )));
                };
            self.tally.one(format!("edits left out: {reason}"));
        }
        Ok(())
    }
}

/// Those of `these` that are also in `those`.
fn common(these: &[Request], those: &[Request]) -> Vec<Request> {
    these
        .iter()
        .copied()
        .filter(|one| those.contains(one))
        .collect()
}

fn requests_in(batch: &Batch) -> Vec<Request> {
    let requests = batch.payloads.iter().filter_map(|payload| match payload {
        Payload::Opaque(text) => request_of(text),
        _ => None,
    });
    requests.collect()
}

/// The request whose first text this is.
fn request_of(text: &[u8]) -> Option<Request> {
    let (request, _) = str::from_utf8(text)
        .ok()?
        .strip_prefix("text ")?
        .split_once(".0 ")?;
    request.parse().ok()
}
