//! The ledger of this device during one incarnation, as a state machine: events go in, and actions come out. The engine
//! holds the log, the state of the chain, the replica that runs the consensus, and the edits that wait for a block.
//! Each submodule adds the methods for one topic to [`Engine`].
//!
//! The engine uses no threads, channels, sockets or clocks. Its *runner* has those: `event_loop` in the product, or the
//! simulator, which runs the same code on simulated disks and networks. The runner works in *turns*:
//!
//! 1. It passes each event that has arrived to [`Engine::take`].
//! 2. It calls [`Engine::finish`], and carries out the returned actions.
//! 3. If [`Engine::wants_sync`], it syncs the log, and reports that in a later turn with [`Event::Synced`].
//! 4. It waits for the next event, or until [`Engine::wake_at`].
//!
//! A vote is durable before it is sent (invariant D). The engine appends the vote to the log at once, but the replica
//! holds its message back until the sync is reported. Otherwise a PC could accept a block, lose that record in a power
//! cut, and then help to decide a different block at the same height.

mod backup_vote;
mod build_block;
mod candidacy;
mod carry_out;
mod catch_up;
mod durable;
mod epoch;
mod event;
mod invariants;
mod missing_votes;
mod outgoing;
mod peers;
mod pending;
mod receive;
mod removal;
mod select;
mod silence;

use std::collections::BTreeSet;

use ed25519_dalek::SigningKey;
use kinfolio_chain::config::device_id;
use kinfolio_chain::store::salvage::OrphanedBlocks;
use kinfolio_chain::store::{MissingVotes, Recovered, Store};
use kinfolio_chain::{BlockHash, ChainState, Configuration, DeviceId, Height, Owner, Payload};
use kinfolio_consensus::{Begin, Input, Message, Micros, Replica};
use kinfolio_transport::Ledger;

use crate::error::NodeError;
use crate::mempool::Mempool;
use backup_vote::BackupVote;
pub use backup_vote::Question;
use build_block::OwnEdits;
use carry_out::proposer;
pub(crate) use carry_out::{ballot_in, ballot_out};
use catch_up::CatchUp;
use durable::Durable;
pub use durable::Mark;
pub use epoch::EpochReason;
pub use event::{Action, Clock, Counts, Event, VotingStatus};
use missing_votes::{Witnesses, trusted_members};
use outgoing::Outgoing;
use peers::Peers;
pub use pending::{Holding, Intake, Waiting};
pub use silence::Heard;

/// How long edits wait for a quorum before they are stored as pending.
const QUORUM_WAIT: Micros = 1_000_000;

/// How often edits that still wait are sent again, in case a message was lost.
const REPEAT_EVERY: Micros = 1_000_000;

/// How often the height of this chain is sent to the peers while the chain grows.
const SEND_TIP_EVERY: Micros = 250_000;

/// Maximum payload bytes in one batch.
pub(crate) const BATCH_BYTES_MAX: usize = 4 << 20;

/// Maximum number of submitted edits in one batch. That leaves room for its note, and for that of an adopted copy.
pub(crate) const SUBMITTED_EDITS_MAX: usize = kinfolio_chain::batch::BATCH_EDITS_MAX - 2;

/// The ledger from opening to closing or failure.
#[derive(Debug)]
pub struct Engine<S> {
    key: SigningKey,
    /// This device and its incarnation.
    me: Owner,
    /// The log on disk, with the pending log.
    store: S,
    /// The consensus on the open height.
    replica: Replica<Ledger>,
    /// The chain at its tip.
    state: ChainState,
    /// The signed batches that are in no block yet.
    mempool: Mempool,
    peers: Peers,
    catch_up: CatchUp,
    backup: BackupVote,
    durable: Durable,
    voting_status: VotingStatus,
    /// Which of this device's own votes are missing from the log.
    missing_votes: MissingVotes,
    /// What the other voters have reported, from which this device learns when its missing votes no longer matter.
    witnesses: Witnesses,
    silence: silence::SilenceTracker,
    /// The devices that this device talks to while its chain is too short to list them, or to list this device. That is
    /// so while the device is new or being repaired. At all other times this is empty, and the members at the tip
    /// count.
    trusted: Configuration,
    /// Whether this device asks for a vote as soon as it has caught up.
    candidate: bool,
    /// Blocks that follow the first corruption in a damaged log.
    orphaned_blocks: OrphanedBlocks,
    counts: Counts,
    branches: epoch::Branches,
    /// The devices that have reported that the household has removed this device.
    removed_by: BTreeSet<DeviceId>,
    /// Whether this incarnation is recorded in the log. That must happen before its first vote.
    incarnation_written: bool,
    /// The blocks that this device has accepted at the open height. They are in the log already, so only the hash is
    /// appended if one of them is decided.
    accepted_here: BTreeSet<BlockHash>,
    /// An Accept for a block whose parent has not arrived yet, with its sender.
    early_accept: Option<(DeviceId, Message<Ledger>)>,
    /// When the replica wants its next `Input::Tick`.
    replica_wake_at: Option<Micros>,
    own: OwnEdits,
    outgoing: Outgoing,
    /// The actions of the current turn, which `finish` returns.
    actions: Vec<Action>,
}

impl<S: Store> Engine<S> {
    /// Continues from the log in `store`, from which `recovered` was read. `nonce` must be random and new for each
    /// incarnation. `trusted` has the last known members, in case the log is too short to list them.
    ///
    /// # Errors
    /// If the log has no chain, the key belongs to no member, or the log cannot be written.
    pub fn open(
        clock: Clock,
        key: SigningKey,
        nonce: u64,
        store: S,
        recovered: Recovered,
        trusted: &Configuration,
    ) -> Result<Self, NodeError> {
        let me = next_owner(&key, nonce, &store, &recovered);
        let replica = Replica::new(proposer(me), nonce);
        Self::open_as(clock, key, me, replica, store, recovered, trusted)
    }

    /// Like [`Engine::open`], with a deliberate fault.
    ///
    /// # Errors
    /// As [`Engine::open`].
    #[cfg(feature = "mutants")]
    pub fn open_with_mutant(
        clock: Clock,
        key: SigningKey,
        nonce: u64,
        store: S,
        recovered: Recovered,
        trusted: &Configuration,
        mutant: Option<kinfolio_consensus::Mutant>,
    ) -> Result<Self, NodeError> {
        let me = next_owner(&key, nonce, &store, &recovered);
        let replica = Replica::with_mutant(proposer(me), nonce, mutant);
        Self::open_as(clock, key, me, replica, store, recovered, trusted)
    }

    /// Builds the engine around a replica that was created for the incarnation `me`.
    fn open_as(
        clock: Clock,
        key: SigningKey,
        me: Owner,
        replica: Replica<Ledger>,
        store: S,
        recovered: Recovered,
        trusted: &Configuration,
    ) -> Result<Self, NodeError> {
        let Some(state) = recovered.state.clone() else {
            return Err(NodeError::NoChain);
        };
        let healing = recovered.missing_votes != MissingVotes::Nothing;
        let trusted = trusted_members(&state, me.device, healing, trusted)?;
        let tip = (state.height(), state.tip());
        let mut engine = Self {
            key,
            me,
            store,
            replica,
            peers: Peers::of(&state),
            state,
            mempool: Mempool::new(me.device),
            catch_up: CatchUp::default(),
            backup: BackupVote::default(),
            durable: Durable::new(tip),
            voting_status: VotingStatus::Good,
            missing_votes: MissingVotes::Nothing,
            witnesses: Witnesses::new(),
            silence: silence::SilenceTracker::default(),
            trusted,
            candidate: false,
            orphaned_blocks: OrphanedBlocks::default(),
            counts: Counts::default(),
            branches: epoch::Branches::default(),
            removed_by: BTreeSet::new(),
            incarnation_written: false,
            accepted_here: BTreeSet::new(),
            early_accept: None,
            replica_wake_at: None,
            own: OwnEdits::default(),
            outgoing: Outgoing::from_tip(tip.0),
            actions: Vec::new(),
        };
        engine.resume(clock, recovered)?;
        if engine.state.is_removed(me.device) {
            engine.be_removed();
        }
        Ok(engine)
    }

    /// Handles one event. The actions for all events of a turn are returned by [`Engine::finish`].
    ///
    /// # Errors
    /// If the log fails, or an invariant of the protocol is violated. The engine must then be dropped, as if the
    /// process had crashed here.
    pub fn take(&mut self, clock: Clock, event: Event) -> Result<(), NodeError> {
        match event {
            Event::Submit { ticket, payloads } => {
                let payloads = payloads.into_iter().map(Payload::Opaque);
                self.queue_edits(clock, ticket, payloads.collect());
                Ok(())
            }
            Event::Task { ticket, task } => {
                self.queue_edits(clock, ticket, vec![Payload::Task(task)]);
                Ok(())
            }
            Event::Change { ticket, change } => {
                self.change(clock, ticket, change);
                Ok(())
            }
            Event::Up(device) => {
                self.removed_by.remove(&device);
                self.peers.up(device);
                self.outgoing.remind_soon(clock.now);
                self.outgoing.without_hello.insert(device);
                // A hello names this incarnation, so it is sent only once the incarnation is durable.
                self.start_incarnation()?;
                self.send_hellos();
                Ok(())
            }
            Event::StillUp(device) => {
                // The peer's hello went to the earlier incarnation, so the peer is asked for another one.
                self.outgoing.needs_hello_again.insert(device);
                self.take(clock, Event::Up(device))
            }
            Event::Down(device) => {
                self.outgoing.without_hello.remove(&device);
                self.outgoing.needs_hello_again.remove(&device);
                self.peers.down(device);
                self.branches.elsewhere.remove(&device);
                self.silence.forget_report(device);
                self.drive(clock, Input::Away(device))?;
                // The quorum may be lost now, which can be a reason to follow another branch.
                self.consider_other_branches();
                Ok(())
            }
            Event::Received { from, message } => self.receive(clock, from, message),
            Event::Misses { device, voters } => {
                self.silence.note_report(device, voters);
                Ok(())
            }
            Event::BucketUp(backup) => self.on_backup_up(clock, backup),
            Event::BucketSaid(backup, message) => self.on_backup_message(clock, backup, message),
            Event::BucketDown(backup, trouble) => self.on_backup_down(clock, backup, trouble),
            Event::Unreadable { from, detail } => {
                self.on_unreadable(clock, from, detail);
                Ok(())
            }
            Event::Rejected => {
                self.counts.rejected += 1;
                Ok(())
            }
            Event::ToldRemoved(by) => {
                self.on_removal(by);
                Ok(())
            }
            Event::Synced(mark) => match self.durable.synced(mark) {
                Some(lsn) => {
                    // Hellos may have waited for this incarnation to become durable.
                    self.send_hellos();
                    self.drive(clock, Input::Synced(lsn))
                }
                None => Ok(()),
            },
            Event::Recover {
                ticket,
                nonce,
                right,
            } => self.recover(clock, ticket, nonce, right),
            Event::Read { ticket } => self.drive(clock, Input::Read(ticket)),
            Event::Tick => self.drive(clock, Input::Tick),
        }
    }

    /// Ends a turn: signs the edits of the turn together, does the work whose timer is due, and returns the actions of
    /// the whole turn.
    ///
    /// # Errors
    /// As [`Engine::take`].
    pub fn finish(&mut self, clock: Clock) -> Result<Vec<Action>, NodeError> {
        self.check_silence(clock);
        self.grow_chain_for_pending(clock);
        self.own.held_until = self
            .delay_signing_until()
            .filter(|until| *until > clock.now);
        if self.own.held_until.is_none() {
            self.sign_queued(clock);
        }
        self.drive(clock, Input::WantToBid(self.has_edits_to_propose()))?;
        self.track_quorum_loss(clock);
        self.repeat(clock)?;
        self.poll_backup(clock)?;
        self.start_epoch_if_due(clock)?;
        let oldest = self.mempool.oldest_own();
        self.own.overdue = oldest.is_some_and(|since| since + QUORUM_WAIT <= clock.now);
        self.gossip(clock.now)?;
        self.fetch(clock.now);
        Ok(std::mem::take(&mut self.actions))
    }

    /// When the next turn with [`Event::Tick`] is due, unless another event comes first.
    pub fn wake_at(&self) -> Option<Micros> {
        let unanswered = self.mempool.oldest_unanswered();
        let repeat_at = self.has_to_repeat().then_some(self.outgoing.repeat_at);
        let send_tip_at = self.has_unsent_tip().then_some(self.outgoing.send_tip_at);
        let wakes = [
            send_tip_at,
            self.survey_ends_at(),
            self.replica_wake_at,
            self.backup_wake_at(),
            self.silence_wake_at(),
            self.own.held_until,
            unanswered.map(|since| since + QUORUM_WAIT),
            repeat_at,
            self.catch_up.wake_at(),
            self.outgoing.remind_at(),
        ];
        wakes.into_iter().flatten().min()
    }

    /// Whether appended data must be synced.
    pub fn wants_sync(&self) -> bool {
        self.durable.wants_sync()
    }

    /// Returns a mark for everything appended so far. Report it with [`Event::Synced`] once it is durable.
    pub fn begin_sync(&mut self) -> Mark {
        self.durable.begin((self.state.height(), self.state.tip()))
    }

    /// The log, for the runner to sync.
    pub fn store(&mut self) -> &mut S {
        &mut self.store
    }

    /// The chain at its tip.
    pub fn state(&self) -> &ChainState {
        &self.state
    }

    /// This device and its incarnation.
    pub fn me(&self) -> Owner {
        self.me
    }

    /// Whether this device may vote.
    pub fn standing(&self) -> &VotingStatus {
        &self.voting_status
    }

    /// Whether the log lacks votes that this device gave.
    pub fn is_healing(&self) -> bool {
        self.voting_status == VotingStatus::Healing
    }

    /// Counters since the process started.
    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// Continues the counters of an earlier incarnation in the same process.
    pub fn count_on(&mut self, counts: Counts) {
        self.counts = counts;
    }

    /// The height of the tip that is durable.
    pub(crate) fn durable_height(&self) -> Height {
        self.durable.tip().0
    }

    /// Whether a majority of the voters is within reach and decides blocks. A dropped connection shows first as edits
    /// that are not decided.
    pub fn has_quorum(&self) -> bool {
        self.replica.has_quorum() && !self.own.overdue
    }

    /// Whether the household can decide the next block. Unlike [`Engine::has_quorum`], this is false if an accepted
    /// block changes the voters, and no majority of the new voters is within reach.
    pub fn can_proceed(&self) -> bool {
        self.replica.can_decide() && !self.own.overdue
    }

    /// Number of this device's edits that are not in its chain yet.
    pub fn pending(&self) -> u64 {
        self.mempool.own_edits()
    }

    /// Whether so many edits of this device are only in memory that programs which stream entries should pause. That
    /// ends within a second, when the edits are decided or stored as pending.
    pub fn is_full(&self) -> bool {
        self.mempool.is_full(self.me.device)
    }

    /// Whether this device asks for a vote as soon as it has caught up.
    pub fn wants_vote(&self) -> bool {
        self.candidate
    }

    /// What this device knows about the other members.
    pub(crate) fn peers(&self) -> &Peers {
        &self.peers
    }

    /// Seals the log for a clean exit. If this incarnation has written nothing, the log stays unchanged.
    ///
    /// # Errors
    /// If the seal cannot be written. No acknowledged edit is lost by that.
    pub fn seal(&mut self) -> Result<(), NodeError> {
        if self.incarnation_written {
            self.store.seal()?;
        }
        Ok(())
    }

    /// Returns the log without sealing it, as after a crash of the process.
    pub fn into_store(self) -> S {
        self.store
    }

    /// Restores the pending edits and the votes that earlier incarnations left in the logs, and opens the next height.
    fn resume(&mut self, clock: Clock, recovered: Recovered) -> Result<(), NodeError> {
        // This comes first, because pending edits can make this incarnation write, and its first record notes the
        // missing votes.
        self.load_missing_votes(recovered.missing_votes);
        self.resume_pending(clock)?;
        let promised = recovered.promised.map(ballot_in);
        let accepted = recovered
            .accepted
            .map(|(ballot, block)| (ballot_in(ballot), block));
        let accepted_hashes = accepted.iter().map(|(_, block)| block.hash());
        self.accepted_here = accepted_hashes.collect();
        if let Some((_, block)) = &accepted {
            self.note_joining_backup(block);
        }
        let next = self.begin_next()?;
        let begin = Begin {
            promised: promised.or(next.promised),
            accepted: accepted.or(next.accepted.clone()),
            ..next
        };
        self.drive(clock, Input::Begin(begin))
    }
}

/// This device in a new incarnation, whose counter is higher than all of its counters in the log and the pending log.
fn next_owner(key: &SigningKey, nonce: u64, store: &impl Store, recovered: &Recovered) -> Owner {
    let device = device_id(&key.verifying_key());
    let mut incarnation = recovered.next_incarnation(device, nonce);
    let authors = store
        .pending()
        .into_iter()
        .map(|batch| batch.summary.range.author);
    for author in authors.filter(|author| author.device == device) {
        incarnation.counter = incarnation
            .counter
            .max(author.incarnation.counter.saturating_add(1));
    }
    Owner {
        device,
        incarnation,
    }
}
