//! The thread that runs the engine. It owns the engine, the network and the log, so none of them needs a lock.
//!
//! The loop sleeps until a request of a `Node`, a message, a finished sync or a timer wakes it. It then runs one
//! *turn*: it gives the engine all events that have arrived, sends the resulting messages, starts a sync, publishes the
//! new state and answers the callers. In this way, many edits share one signature and one sync. All connections are on
//! this thread, and only syncs run on another one, because they block.
//!
//! If the engine fails, for example on a full disk, the loop drops it as if the process had crashed. `recovery` opens
//! the ledger again as a new incarnation.

mod alarm;
mod epoch;
mod external_blocks;
mod pending;
mod recovery;
mod request;
mod syncing;
mod tasks;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{EndObserver, StoreError};
use kinfolio_chain::{DeviceId, EditId, Height, Incarnation, Role};
use kinfolio_consensus::Micros;
use kinfolio_environment::now_ms;
use kinfolio_environment::threads::Dedicated;
use kinfolio_transport::{Entry, EntryReceipt, LinkEvent};
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;

use crate::disk::Disk;
use crate::engine::{Action, Clock, Counts, Engine, Event, Heard, Mark, VotingStatus};
use crate::error::{NodeError, SubmitError};
use crate::identity;
use crate::mempool::{EditState, Ticket};
use crate::network::{IncomingEntries, Network, NetworkEvent};
use crate::node::TaskAnswer;
use crate::published::Published;
use crate::voting::{BackupChannel, BackupEvent};
use alarm::Alarm;
pub(crate) use pending::PendingRequest;
use recovery::Repair;
use request::Waiter;
pub(crate) use request::{Request, TaskReply};

/// Maximum number of events in one turn, which share a batch and a sync.
const EVENTS_PER_TURN: usize = 4096;

/// How often the durable height of the ledger is saved beside the device's key.
const SAVE_HEIGHT_EVERY: Duration = Duration::from_secs(10);

/// How often the times at which the peers were last heard from are saved. If a crash loses the newest values, a silent
/// voter only stops counting later.
const SAVE_HEARD_EVERY: Duration = Duration::from_mins(5);

/// The engine with everything that it needs to run, and the state that outlives a failed engine.
pub(crate) struct EventLoop {
    /// The library's folder.
    root: PathBuf,
    /// `None` after a failure, until the next request opens the ledger again.
    engine: Option<Engine<DiskStore>>,
    requests: mpsc::Receiver<Request>,
    backup_channel: BackupChannel,
    network: Network,
    disk: Disk,
    alarm: Alarm,
    published: Arc<Published>,
    /// The moment from which `Clock::now` counts.
    began: Instant,
    /// The callers whose requests are in the engine.
    waiters: BTreeMap<Ticket, Waiter>,
    next_ticket: Ticket,
    /// The counters when the engine was last dropped.
    counts: Counts,
    /// The last saved height of the ledger, and when it was saved.
    saved_height: (Height, Instant),
    /// After how long a silent voter stops counting. `None`: never.
    prune_after: Option<Micros>,
    /// The last pending edit of each device that users see here.
    shown_edits: Vec<EditId>,
    /// What was last saved about when the others were heard from, and when it was saved.
    saved_heard: (BTreeMap<DeviceId, Heard>, Instant),
    /// What to do about the error that ended the engine. `None` if the engine runs, or no repair is due.
    repair: Option<Repair>,
    /// A file of the ledger that was replaced from outside while it was open. If this is set, the ledger is never
    /// opened again.
    replaced: Option<PathBuf>,
    /// Whether the removal of this device was saved.
    removal_saved: bool,
    /// The mark of the sync in progress, and the incarnation that started it.
    syncing: Option<(Mark, Incarnation)>,
    /// The file outside the library that lists the members.
    members_file: Option<PathBuf>,
    /// Saves outside the library how far the ledger is durable.
    durable_mark: Option<Arc<dyn EndObserver>>,
    /// Whether the ledger was rebuilt from the majority's blocks, and the edits of its own dropped blocks must still be
    /// submitted again.
    outvoted: bool,
    /// Whether the connections were closed because there is no engine.
    has_disconnected: bool,
}

/// What the loop wakes up for.
enum Wakeup {
    /// `None` if all handles of the node were dropped.
    Request(Option<Request>),
    Link(LinkEvent),
    Backup(BackupEvent),
    IncomingEntries(IncomingEntries),
    /// The addresses of the peers may have changed.
    Addresses,
    Synced(Result<(), StoreError>),
    Time,
}

impl EventLoop {
    pub(crate) fn new(
        root: PathBuf,
        mut engine: Engine<DiskStore>,
        (requests, backup_channel): (mpsc::Receiver<Request>, BackupChannel),
        network: Network,
        published: Arc<Published>,
        began: Instant,
    ) -> Self {
        // A ticket is also the id of a read, which is sent over the network. No id may repeat one of an earlier
        // incarnation, or a late answer to that read would be counted. So tickets start at a random number. The highest
        // bit is left to the engine's own reads.
        let next_ticket = engine.me().incarnation.nonce >> 1;
        let heard = engine.last_heard().clone();
        let durable_mark = engine.store().watcher();
        let outvoted = identity::was_outvoted(&root);
        Self {
            members_file: None,
            durable_mark,
            outvoted,
            has_disconnected: false,
            root,
            engine: Some(engine),
            requests,
            backup_channel,
            network,
            disk: Disk::default(),
            alarm: Alarm::default(),
            published,
            began,
            waiters: BTreeMap::new(),
            next_ticket,
            counts: Counts::default(),
            saved_height: (0, began),
            prune_after: None,
            shown_edits: Vec::new(),
            saved_heard: (heard, began),
            repair: None,
            replaced: None,
            removal_saved: false,
            syncing: None,
        }
    }

    /// Runs the loop on `thread` until the node is closed or all its handles are dropped. The port and the files are
    /// free before `Node::close` returns.
    pub(crate) fn start(mut self, thread: Dedicated) -> std::io::Result<()> {
        let work = async move {
            let done = self.serve().await;
            (done, self.seal())
        };
        thread.run(work, |ended| match ended {
            // The caller of `close` may not wait for the result.
            (Some(done), sealed) => drop(done.send(sealed)),
            (None, Err(error)) => tracing::warn!(%error, "the ledger could not be sealed"),
            (None, Ok(())) => {}
        })
    }

    /// Runs turns until the loop ends. Returns the channel of the caller that closed the node, if there is one.
    async fn serve(&mut self) -> Option<oneshot::Sender<Result<(), NodeError>>> {
        // Finishes what a crash left undecided.
        self.end_turn();
        loop {
            let wakeup = self.wakeup().await;
            let (ended, done) = self.turn(wakeup);
            if ended {
                self.finish_syncs().await;
                return done;
            }
        }
    }

    /// Waits for the first thing that needs a turn.
    async fn wakeup(&mut self) -> Wakeup {
        let wake_at = self.engine.as_ref().and_then(Engine::wake_at);
        let wake_at = wake_at.map(|at| self.began + Duration::from_micros(at));
        // A repair that is due must not wait for the next event.
        let wake_at = wake_at.or(self.repair.is_some().then(Instant::now));
        // Only streams of entries ever wait for room in the mempool. Each request has a caller who holds its edits in
        // memory anyway.
        let takes_entries = self.engine.as_ref().is_none_or(|engine| !engine.is_full());
        tokio::select! {
            biased;
            synced = self.disk.synced(), if self.syncing.is_some() => Wakeup::Synced(synced),
            event = self.network.next(takes_entries) => match event {
                NetworkEvent::Link(event) => Wakeup::Link(event),
                NetworkEvent::IncomingEntries(entries) => Wakeup::IncomingEntries(entries),
                NetworkEvent::Addresses => Wakeup::Addresses,
            },
            event = self.backup_channel.next() => Wakeup::Backup(event),
            request = self.requests.recv() => Wakeup::Request(request),
            () = self.alarm.wait(wake_at) => Wakeup::Time,
        }
    }

    /// Runs one turn, with the event that woke the loop and up to `EVENTS_PER_TURN` that are queued behind it. Returns
    /// whether the loop ends, and the channel of the caller that closed the node.
    fn turn(&mut self, wakeup: Wakeup) -> (bool, Option<oneshot::Sender<Result<(), NodeError>>>) {
        let mut ended = (false, None);
        match wakeup {
            Wakeup::Request(None) => ended.0 = true,
            Wakeup::Request(Some(request)) => ended = self.on_request(request),
            Wakeup::Link(event) => self.on_link_event(event),
            Wakeup::Backup(event) => {
                let event = self.backup_channel.translate(event);
                self.take(event);
            }
            Wakeup::IncomingEntries(entries) => self.on_entries(entries),
            Wakeup::Addresses => self.published.publish_contacts(&self.network),
            Wakeup::Synced(outcome) => self.synced(outcome),
            Wakeup::Time => self.attempt(|engine, clock| engine.take(clock, Event::Tick)),
        }
        for _ in 0..EVENTS_PER_TURN {
            if ended.0 {
                break;
            }
            if let Some(event) = self.network.try_event() {
                self.on_link_event(event);
                continue;
            }
            if !self.engine.as_ref().is_some_and(Engine::is_full)
                && let Some(entries) = self.network.try_next_entry()
            {
                self.on_entries(entries);
                continue;
            }
            match self.requests.try_recv() {
                Ok(request) => ended = self.on_request(request),
                Err(_) => break,
            }
        }
        self.end_turn();
        ended
    }

    /// Handles one request. Returns the same as `turn`.
    fn on_request(
        &mut self,
        request: Request,
    ) -> (bool, Option<oneshot::Sender<Result<(), NodeError>>>) {
        // These requests work without an engine, so they come before `ensure_open`.
        let request = match request {
            Request::Close { done } => return (true, Some(done)),
            Request::Listen { listener, done } => {
                let listening = self.network.listen(&self.root, listener);
                self.published.publish_contacts(&self.network);
                // The caller may be gone.
                drop(done.send(listening));
                return (false, None);
            }
            Request::Ban(device) => {
                self.network.ban(device);
                self.take(Event::Down(device));
                return (false, None);
            }
            Request::DiskSpace {
                free_bytes,
                disk_full,
            } => {
                self.on_free_space(free_bytes, disk_full);
                return (false, None);
            }
            Request::PruneAfter(limit) => {
                self.prune_after = limit;
                if let Some(engine) = &mut self.engine {
                    engine.prune_after(limit);
                }
                return (false, None);
            }
            request => request,
        };
        if let Err(error) = self.ensure_open() {
            let error = Arc::new(error);
            let error = match request {
                Request::Submit { .. } | Request::Change { .. } => SubmitError::NotTaken(error),
                _ => SubmitError::Ledger(error),
            };
            request.fail(error);
            return (false, None);
        }
        if let Some(error) = self.write_refusal() {
            match request {
                Request::Submit { reply, .. } | Request::Change { reply, .. } => {
                    Waiter::Edits(reply).fail(&error);
                    return (false, None);
                }
                Request::Task { reply, .. } => {
                    Waiter::Task(reply).fail(&error);
                    return (false, None);
                }
                _ => {}
            }
        }
        match request {
            Request::Submit { payloads, reply } => {
                let ticket = self.ticket(Waiter::Edits(reply));
                self.take(Event::Submit { ticket, payloads });
            }
            Request::Change { change, reply } => {
                let ticket = self.ticket(Waiter::Edits(reply));
                self.take(Event::Change { ticket, change });
            }
            Request::Task { task, reply } => self.update_task(task, reply),
            Request::TaskStatus { task, reply } => self.answer_task_status(&task, reply),
            Request::ListTasks { reply } => self.list_tasks(reply),
            Request::Pending(request) => self.on_pending(request),
            Request::Read { reply } => {
                let ticket = self.ticket(Waiter::Read(reply));
                self.take(Event::Read { ticket });
            }
            Request::Recover {
                right,
                nonce,
                reply,
            } => self.on_recover(right, nonce, reply),
            Request::Follow { device, reply } => self.follow(device, reply),
            Request::Learn { blocks, reply } => self.learn(blocks, reply),
            Request::RepairBlock(error) => self.on_damaged_block(error),
            // These were handled at the top.
            Request::DiskSpace { .. }
            | Request::PruneAfter(_)
            | Request::Listen { .. }
            | Request::Ban(_)
            | Request::Close { .. } => {}
        }
        (false, None)
    }

    /// Submits the entries that a program has sent over the network, each as an edit with its own answer.
    fn on_entries(&mut self, (entries, replies): IncomingEntries) {
        let refused = self.ensure_open().err();
        let refused = refused.map(|error| SubmitError::NotTaken(Arc::new(error)));
        let refused = refused.or_else(|| self.write_refusal());
        for Entry { id, payload } in entries {
            let waiter = Waiter::Entry(id, replies.clone());
            if let Some(error) = &refused {
                waiter.fail(error);
                continue;
            }
            let ticket = self.ticket(waiter);
            let payloads = vec![payload];
            self.take(Event::Submit { ticket, payloads });
        }
    }

    /// Passes an event of a connection to the network, and to the engine if it concerns the ledger.
    fn on_link_event(&mut self, event: LinkEvent) {
        let event = self.network.translate(event);
        // The addresses or the condition of a peer may have changed. Or the peer went offline, so that its clock no
        // longer counts.
        if matches!(event, None | Some(Event::Misses { .. } | Event::Down(_))) {
            self.published.publish_contacts(&self.network);
        }
        if let Some(event) = event {
            self.take(event);
        }
    }

    /// Gives an event to the engine. Without an engine, the event is dropped.
    fn take(&mut self, event: Event) {
        self.attempt(|engine, clock| engine.take(clock, event));
    }

    /// Carries out the results of the turn. Messages go first, so that they travel while the disk syncs. Callers are
    /// answered only after the tip is published, so that they can read the block that their receipt names.
    fn end_turn(&mut self) {
        self.run_due_repair();
        let mut actions = Vec::new();
        self.attempt(|engine, clock| {
            actions = engine.finish(clock)?;
            Ok(())
        });
        let mut answers = Vec::new();
        for action in actions {
            match action {
                Action::Send { to, message } => self.network.send(to, &message),
                Action::AskBucket(question) => self.backup_channel.ask(*question),
                Action::Refused { from, code, detail } => {
                    tracing::warn!(device = %from, ?code, detail, "a message of a device was refused");
                }
                answer => answers.push(answer),
            }
        }
        self.begin_sync();
        if let Some(engine) = &self.engine {
            self.published.publish(engine);
            self.network.set_pending_edits(engine.pending());
            self.network.set_missing_voters(engine.missing_voters());
            self.update_members();
        }
        self.save_height_if_due(SAVE_HEIGHT_EVERY);
        self.save_heard_if_due(SAVE_HEARD_EVERY);
        for answer in answers {
            self.answer(answer);
        }
        self.check_voting_status();
        self.resubmit_outvoted();
        if self.engine.is_none() && self.repair.is_none() && !self.has_disconnected {
            // The peers must not count on a device that does not answer.
            self.has_disconnected = true;
            self.network.close_links();
        }
    }

    /// If the members have changed, allows connections from exactly the new members. Unless this device is healing or
    /// has lost its vote, it also saves their list and whether it is still a candidate.
    fn update_members(&mut self) {
        let Some(engine) = &self.engine else {
            return;
        };
        let members = engine.trusted_devices();
        let removed = engine.state().removed();
        if !self.network.admit(members, removed) || *engine.standing() != VotingStatus::Good {
            return;
        }
        let mut saved = identity::save_members(&self.root, members);
        if let Some(file) = &self.members_file {
            saved = saved.and(identity::write_members(file, members));
        }
        let me = members.member(engine.me().device);
        if me.is_some_and(|me| me.role == Role::Voter) {
            saved = saved.and(identity::clear_candidate(&self.root));
        } else if engine.wants_vote() {
            saved = saved.and(identity::mark_candidate(&self.root));
        }
        if let Err(error) = saved {
            // Without the list, a ledger that is damaged later may not find the devices that could repair it.
            tracing::warn!(%error, "could not save the members of the household");
        }
        self.published.publish_contacts(&self.network);
    }

    /// Sends the answer in `action` to the caller that waits for it.
    fn answer(&mut self, action: Action) {
        // The caller may be gone.
        match action {
            Action::Acknowledge(ticket, receipt) => match self.waiters.remove(&ticket) {
                Some(Waiter::Edits(reply)) => drop(reply.send(Ok(receipt))),
                Some(Waiter::Entry(id, replies)) => {
                    // A pending entry is in no block, so its receipt names the tip.
                    let tip = self.published.tip();
                    let receipt = EntryReceipt {
                        height: receipt.height.unwrap_or(tip.height),
                        hash: receipt.hash.unwrap_or(tip.hash),
                        pending: receipt.state == EditState::Pending,
                    };
                    replies.answer(id, Ok(receipt));
                }
                Some(Waiter::Task(reply)) => drop(reply.send(Ok(TaskAnswer::of(&receipt)))),
                Some(Waiter::Read(_) | Waiter::Recovery(_) | Waiter::Carry(_)) | None => {}
            },
            Action::EpochStart { ticket, begun } => self.on_epoch_start(ticket, begun),
            Action::Readable { ticket, height } => {
                if let Some(Waiter::Read(reply)) = self.waiters.remove(&ticket) {
                    drop(reply.send(Ok(height)));
                }
            }
            Action::Send { .. } | Action::Refused { .. } | Action::AskBucket(_) => {}
        }
    }

    /// Registers a waiting caller, and returns the ticket with which the engine will answer it.
    fn ticket(&mut self, waiter: Waiter) -> Ticket {
        self.next_ticket += 1;
        let earlier = self.waiters.insert(self.next_ticket, waiter);
        assert!(earlier.is_none(), "each ticket is used only once");
        self.next_ticket
    }

    /// Runs `work` on the engine, if there is one. If `work` fails, the engine is dropped as if the process had crashed
    /// there, and every waiting caller gets the error.
    fn attempt(
        &mut self,
        work: impl FnOnce(&mut Engine<DiskStore>, Clock) -> Result<(), NodeError>,
    ) {
        let clock = self.clock();
        let Some(engine) = &mut self.engine else {
            return;
        };
        if let Err(error) = work(engine, clock) {
            tracing::error!(%error, "the ledger stopped");
            self.counts = engine.counts();
            self.engine = None;
            self.repair = Repair::of(&error);
            if let NodeError::Store(StoreError::Replaced { path }) = &error {
                self.replaced = Some(path.clone());
            }
            let error = SubmitError::Ledger(Arc::new(error));
            for waiter in std::mem::take(&mut self.waiters).into_values() {
                waiter.fail(&error);
            }
            self.published.stopped();
        }
    }

    fn clock(&self) -> Clock {
        let now = Micros::try_from(self.began.elapsed().as_micros()).unwrap_or(Micros::MAX);
        Clock {
            now,
            wall_ms: now_ms(),
        }
    }

    /// Seals the log, and saves the values that are otherwise saved only from time to time.
    fn seal(&mut self) -> Result<(), NodeError> {
        self.engine.as_mut().map_or(Ok(()), Engine::seal)?;
        self.save_height_if_due(Duration::ZERO);
        self.save_heard_if_due(Duration::ZERO);
        Ok(())
    }
}
