//! Assigns tasks to devices. Of all claims to one task, the first in the order of the chain wins.
//! All devices have the same chain, so all of them know the winner, and no lock service is needed.
//!
//! The time of an edit is that of its block. This is the proposer's clock, which may be wrong in
//! both directions. A claim has expired once the clock differs from the time of the claim by its
//! term, *in either direction*. If only later times counted, a device whose clock is a year ahead
//! would keep its claims for a year. So a wrong clock can end a claim early, and then work is done
//! twice. That does no harm, because the effects of a task are idempotent. The height of the claim,
//! its token, serves as a fencing token: it grows with every later claim to the same task, and
//! requests of a former holder with its old token are void.
//!
//! An edit that changes nothing is void, not invalid. It stays in the chain, so nobody can block
//! the chain by being late.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use sha2::{Digest, Sha256};

use crate::block::Block;
use crate::edit::{EditId, Payload, Task, TaskName, Term};
use crate::id::{DeviceId, Height};
use crate::wire::{Reader, WireError, Writer};

/// Maximum number of tasks that one device can hold. Expired claims do not count.
pub const CLAIMS_MAX: usize = 4096;

/// How many of the last completed tasks are remembered and cannot be claimed again.
pub const DONE_MAX: usize = 1 << 16;

/// The outcomes of the task edits of one block.
pub type TaskOutcomes = BTreeMap<EditId, TaskOutcome>;

/// The outcome of a task edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskOutcome {
    /// The claim won: its author does the task.
    Won {
        /// The height of its block. It identifies the author's later edits and effects.
        token: Height,
    },
    /// The claim is valid for a new term.
    Renewed,
    /// The task is done, and cannot be claimed again.
    Finished,
    /// Void: another claim is valid, by another device or by the author itself.
    Held {
        /// The holder.
        by: DeviceId,
        /// The height of its block.
        token: Height,
    },
    /// Void: the task was done before.
    Done,
    /// Void: the author does not hold the task.
    Unclaimed,
    /// Void: the author already holds [`CLAIMS_MAX`] tasks.
    Full,
}

/// A claim that won.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaskClaim {
    /// The device that does the task.
    pub holder: DeviceId,
    /// The height of the block with its claim.
    pub token: Height,
    /// The time of the block with the claim or its last renewal.
    pub since_ms: i64,
    /// How long after that no other device can claim it.
    pub term: Term,
}

impl TaskClaim {
    /// Whether another device could claim the task in a block with this time.
    pub fn is_lapsed(&self, time_ms: i64) -> bool {
        self.since_ms.abs_diff(time_ms) >= self.term.ms()
    }
}

/// The state of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskState {
    /// No device holds it, or it was done long ago.
    Free,
    /// A device holds it, or its claim has expired and no other device has claimed the task since.
    Held(TaskClaim),
    /// It is done.
    Done,
}

/// The tasks that are held, and those that were done recently. The size is limited to
/// [`CLAIMS_MAX`] per member and [`DONE_MAX`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tasks {
    /// An expired claim stays until its place is needed.
    open: BTreeMap<TaskName, TaskClaim>,
    /// The same by holder.
    held: BTreeMap<DeviceId, BTreeSet<TaskName>>,
    done: Done,
}

/// The position of a block in the chain, and its time.
#[derive(Clone, Copy)]
struct BlockTime {
    height: Height,
    time_ms: i64,
}

impl Tasks {
    /// The state of the task at the tip.
    pub fn state(&self, task: &TaskName) -> TaskState {
        match self.open.get(task) {
            Some(holding) => TaskState::Held(*holding),
            None if self.done.holds(task) => TaskState::Done,
            None => TaskState::Free,
        }
    }

    /// The claimed tasks by name, including expired claims.
    pub fn held(&self) -> impl Iterator<Item = (&TaskName, &TaskClaim)> {
        self.open.iter()
    }

    /// Applies the task edits of a block in order.
    pub(super) fn adopt(&mut self, block: &Block) -> TaskOutcomes {
        let now = BlockTime {
            height: block.height(),
            time_ms: block.header().timestamp_ms,
        };
        // Nothing expires within a block, so the claims of each device need only one check.
        let mut tidied = BTreeSet::new();
        let mut judgements = TaskOutcomes::new();
        for batch in block.batches() {
            for (index, payload) in batch.payloads.iter().enumerate() {
                let Payload::Task(edit) = payload else {
                    continue;
                };
                let by = batch.author.device;
                if matches!(edit, Task::Claim { .. }) && self.is_full(by) && tidied.insert(by) {
                    self.tidy(by, now.time_ms);
                }
                judgements.insert(batch.id_at(index), self.judge(by, edit, now));
            }
        }
        judgements
    }

    /// Drops the claims of a device that is no longer a member.
    pub(super) fn forget(&mut self, device: DeviceId) {
        for task in self.held.remove(&device).unwrap_or_default() {
            self.open.remove(&task);
        }
    }

    fn judge(&mut self, by: DeviceId, edit: &Task, now: BlockTime) -> TaskOutcome {
        match edit {
            Task::Claim { task, term } => self.claim(by, task, *term, now),
            Task::Renew { task, token, term } => match self.holding(by, task, *token) {
                // Even if it has expired: no other device has claimed the task.
                Ok(holding) => {
                    holding.since_ms = now.time_ms;
                    holding.term = *term;
                    TaskOutcome::Renewed
                }
                Err(judgement) => judgement,
            },
            Task::Done { task, token } => match self.holding(by, task, *token) {
                Ok(_) => {
                    self.release(task);
                    self.done.push(task);
                    TaskOutcome::Finished
                }
                Err(judgement) => judgement,
            },
        }
    }

    fn claim(&mut self, by: DeviceId, task: &TaskName, term: Term, now: BlockTime) -> TaskOutcome {
        if self.done.holds(task) {
            return TaskOutcome::Done;
        }
        match self.open.get(task) {
            Some(holding) if !holding.is_lapsed(now.time_ms) => {
                let (by, token) = (holding.holder, holding.token);
                return TaskOutcome::Held { by, token };
            }
            Some(_) => self.release(task),
            None => {}
        }
        if self.is_full(by) {
            return TaskOutcome::Full;
        }
        let holding = TaskClaim {
            holder: by,
            token: now.height,
            since_ms: now.time_ms,
            term,
        };
        self.hold(task.clone(), holding);
        TaskOutcome::Won { token: now.height }
    }

    /// The claim of `by` with this token, or why there is none. The token alone is not enough: two
    /// devices may have claimed the same task in one block.
    fn holding(
        &mut self,
        by: DeviceId,
        task: &TaskName,
        token: Height,
    ) -> Result<&mut TaskClaim, TaskOutcome> {
        match self.open.get_mut(task) {
            Some(holding) if holding.holder == by && holding.token == token => Ok(holding),
            Some(holding) => {
                let (by, token) = (holding.holder, holding.token);
                Err(TaskOutcome::Held { by, token })
            }
            None if self.done.holds(task) => Err(TaskOutcome::Done),
            None => Err(TaskOutcome::Unclaimed),
        }
    }

    fn hold(&mut self, task: TaskName, holding: TaskClaim) {
        let others = self.held.entry(holding.holder).or_default();
        others.insert(task.clone());
        self.open.insert(task, holding);
    }

    fn release(&mut self, task: &TaskName) {
        let Some(holding) = self.open.remove(task) else {
            return;
        };
        if let Some(others) = self.held.get_mut(&holding.holder) {
            others.remove(task);
            if others.is_empty() {
                self.held.remove(&holding.holder);
            }
        }
    }

    fn is_full(&self, device: DeviceId) -> bool {
        let held = self.held.get(&device);
        held.is_some_and(|tasks| tasks.len() >= CLAIMS_MAX)
    }

    /// Removes the expired claims of a device.
    fn tidy(&mut self, device: DeviceId, time_ms: i64) {
        let is_lapsed = |task: &&TaskName| {
            let holding = self.open.get(*task);
            holding.is_some_and(|holding| holding.is_lapsed(time_ms))
        };
        let held = self.held.get(&device).into_iter().flatten();
        let lapsed: Vec<_> = held.filter(is_lapsed).cloned().collect();
        for task in &lapsed {
            self.release(task);
        }
    }

    /// Writes the canonical form.
    pub(super) fn encode(&self, to: &mut Writer) {
        to.len(self.open.len());
        for (task, holding) in &self.open {
            task.encode(to);
            to.raw(&holding.holder.0);
            to.u64(holding.token);
            to.i64(holding.since_ms);
            holding.term.encode(to);
        }
        to.len(self.done.order.len());
        for digest in &self.done.order {
            to.raw(digest);
        }
    }

    /// Reads the canonical form.
    pub(super) fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let mut tasks = Self::default();
        for _ in 0..from.len("the list of claims", u32::MAX as usize, 41)? {
            let task = TaskName::decode(from)?;
            let holding = TaskClaim {
                holder: DeviceId(from.raw("a claim's holder")?),
                token: from.u64("a claim's token")?,
                since_ms: from.i64("a claim's time")?,
                term: Term::decode(from)?,
            };
            tasks.hold(task, holding);
        }
        for _ in 0..from.len("the list of tasks that are done", DONE_MAX, 32)? {
            tasks.done.push_digest(from.raw("a task that is done")?);
        }
        Ok(tasks)
    }
}

/// The last completed tasks, by the SHA-256 of their names, so that each one takes the same space.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Done {
    /// Oldest first.
    order: VecDeque<[u8; 32]>,
    known: BTreeSet<[u8; 32]>,
}

impl Done {
    fn holds(&self, task: &TaskName) -> bool {
        self.known.contains(&digest(task))
    }

    /// Adds a task that is not in the list. If the list is full, the oldest one is removed.
    fn push(&mut self, task: &TaskName) {
        self.push_digest(digest(task));
    }

    fn push_digest(&mut self, digest: [u8; 32]) {
        if self.order.len() >= DONE_MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.known.remove(&oldest);
        }
        self.order.push_back(digest);
        self.known.insert(digest);
    }
}

fn digest(task: &TaskName) -> [u8; 32] {
    let hash = Sha256::new()
        .chain_update("kinfolio task v1\0")
        .chain_update(task.as_bytes());
    hash.finalize().into()
}
