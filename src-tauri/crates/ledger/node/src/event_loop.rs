//! The thread that runs the engine. It takes requests, messages and finished syncs, and puts out
//! answers, messages and syncs. All links are on this thread, so a message never changes threads.
//! Only the disk has its own thread, because it blocks.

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
use crate::voting::{BucketChannel, BucketEvent};
use alarm::Alarm;
pub(crate) use pending::PendingRequest;
use recovery::Repair;
use request::Waiter;
pub(crate) use request::{Request, TaskReply};

/// Maximum number of events in one turn, which share a batch and a sync.
const EVENTS_PER_TURN: usize = 4096;

/// How often the height of the ledger is saved.
const REACHED_NOTED_EVERY: Duration = Duration::from_secs(10);

/// How often it is saved when the others were last heard from. If a crash loses that, a silent
/// voter only stops counting later.
const HEARD_NOTED_EVERY: Duration = Duration::from_mins(5);

/// The loop's own state.
pub(crate) struct EventLoop {
    root: PathBuf,
    /// `None` after a failure, until the next request opens the ledger again.
    engine: Option<Engine<DiskStore>>,
    requests: mpsc::Receiver<Request>,
    bucket_channel: BucketChannel,
    network: Network,
    disk: Disk,
    alarm: Alarm,
    published: Arc<Published>,
    began: Instant,
    waiters: BTreeMap<Ticket, Waiter>,
    next_ticket: Ticket,
    /// The counters when the engine was last dropped.
    counts: Counts,
    /// The last saved height of the ledger, and when it was saved.
    reached: (Height, Instant),
    /// After how long a silent voter stops counting. `None`: never.
    prune_after: Option<Micros>,
    /// The last pending edit of each device that users see here.
    shown_edits: Vec<EditId>,
    /// What was last saved about when the others were heard from, and when it was saved.
    heard: (BTreeMap<DeviceId, Heard>, Instant),
    /// Why the engine was dropped, if it helps to open the ledger again or to rebuild it.
    repair: Option<Repair>,
    /// The ledger file that was replaced by another one.
    replaced: Option<PathBuf>,
    /// Whether the removal of this device was saved.
    removal_noted: bool,
    /// The mark of the sync in progress, and the incarnation that started it.
    syncing: Option<(Mark, Incarnation)>,
    /// The file outside the library that lists the members.
    members_file: Option<PathBuf>,
    /// Saves outside the library how far the ledger is durable.
    durable_mark: Option<Arc<dyn EndObserver>>,
    /// Whether edits of dropped blocks must be submitted again.
    outvoted: bool,
    /// Whether there is no ledger and the links were closed for that.
    silent: bool,
}

/// What the loop wakes up for.
enum Wakeup {
    Request(Option<Request>),
    Link(LinkEvent),
    Bucket(BucketEvent),
    IncomingEntries(IncomingEntries),
    Addresses,
    Synced(Result<(), StoreError>),
    Time,
}

impl EventLoop {
    pub(crate) fn new(
        root: PathBuf,
        mut engine: Engine<DiskStore>,
        (requests, bucket_channel): (mpsc::Receiver<Request>, BucketChannel),
        network: Network,
        published: Arc<Published>,
        began: Instant,
    ) -> Self {
        // Names of reads are sent over the network. None may repeat one of an earlier incarnation,
        // or a late answer to that one would be counted.
        let next_ticket = engine.me().incarnation.nonce >> 1;
        let heard = engine.last_heard().clone();
        let durable_mark = engine.store().watcher();
        let outvoted = identity::was_outvoted(&root);
        Self {
            members_file: None,
            durable_mark,
            outvoted,
            silent: false,
            root,
            engine: Some(engine),
            requests,
            bucket_channel,
            network,
            disk: Disk::default(),
            alarm: Alarm::default(),
            published,
            began,
            waiters: BTreeMap::new(),
            next_ticket,
            counts: Counts::default(),
            reached: (0, began),
            prune_after: None,
            shown_edits: Vec::new(),
            heard: (heard, began),
            repair: None,
            replaced: None,
            removal_noted: false,
            syncing: None,
        }
    }

    /// Runs until it is closed or all handles are dropped. The port and the files are free before `close` returns.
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

    async fn wakeup(&mut self) -> Wakeup {
        let wake_at = self.engine.as_ref().and_then(Engine::wake_at);
        let wake_at = wake_at.map(|at| self.began + Duration::from_micros(at));
        let wake_at = wake_at.or(self.repair.is_some().then(Instant::now));
        // Only streams of entries ever wait for room. Each request has a caller who holds its edits anyway.
        let open = self.engine.as_ref().is_none_or(|engine| !engine.is_full());
        tokio::select! {
            biased;
            synced = self.disk.synced(), if self.syncing.is_some() => Wakeup::Synced(synced),
            news = self.network.next(open) => match news {
                NetworkEvent::Link(event) => Wakeup::Link(event),
                NetworkEvent::IncomingEntries(brought) => Wakeup::IncomingEntries(brought),
                NetworkEvent::Addresses => Wakeup::Addresses,
            },
            word = self.bucket_channel.next() => Wakeup::Bucket(word),
            request = self.requests.recv() => Wakeup::Request(request),
            () = self.alarm.wait(wake_at) => Wakeup::Time,
        }
    }

    /// Handles the event that woke the loop and all events queued behind it in one turn.
    fn turn(&mut self, wakeup: Wakeup) -> (bool, Option<oneshot::Sender<Result<(), NodeError>>>) {
        let mut ended = (false, None);
        match wakeup {
            Wakeup::Request(None) => ended.0 = true,
            Wakeup::Request(Some(request)) => ended = self.ask(request),
            Wakeup::Link(event) => self.linked(event),
            Wakeup::Bucket(word) => {
                let event = self.bucket_channel.translate(word);
                self.take(event);
            }
            Wakeup::IncomingEntries(brought) => self.brought(brought),
            Wakeup::Addresses => self.published.show_contacts(&self.network),
            Wakeup::Synced(outcome) => self.synced(outcome),
            Wakeup::Time => self.attempt(|engine, clock| engine.take(clock, Event::Tick)),
        }
        for _ in 0..EVENTS_PER_TURN {
            if ended.0 {
                break;
            }
            if let Some(event) = self.network.try_event() {
                self.linked(event);
                continue;
            }
            if !self.engine.as_ref().is_some_and(Engine::is_full)
                && let Some(brought) = self.network.try_next_entry()
            {
                self.brought(brought);
                continue;
            }
            match self.requests.try_recv() {
                Ok(request) => ended = self.ask(request),
                Err(_) => break,
            }
        }
        self.end_turn();
        ended
    }

    fn ask(&mut self, request: Request) -> (bool, Option<oneshot::Sender<Result<(), NodeError>>>) {
        let request = match request {
            Request::Close { done } => return (true, Some(done)),
            Request::Listen { listener, done } => {
                let listening = self.network.listen(&self.root, listener);
                self.published.show_contacts(&self.network);
                // The caller may be gone.
                drop(done.send(listening));
                return (false, None);
            }
            Request::Ban(device) => {
                self.network.ban(device);
                self.take(Event::Down(device));
                return (false, None);
            }
            Request::Room {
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
        if let Some(error) = self.no_writes() {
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
            Request::Look { task, reply } => self.look(&task, reply),
            Request::List { reply } => self.list(reply),
            Request::Pending(request) => self.on_pending(request),
            Request::Read { reply } => {
                let ticket = self.ticket(Waiter::Read(reply));
                self.take(Event::Read { ticket });
            }
            Request::Recover {
                right,
                nonce,
                reply,
            } => self.start_epoch_alone(right, nonce, reply),
            Request::Follow { device, reply } => self.follow(device, reply),
            Request::Learn { blocks, reply } => self.learn(blocks, reply),
            Request::RepairBlock(error) => self.mend(error),
            Request::Room { .. }
            | Request::PruneAfter(_)
            | Request::Listen { .. }
            | Request::Ban(_)
            | Request::Close { .. } => {}
        }
        (false, None)
    }

    fn brought(&mut self, (entries, replies): IncomingEntries) {
        let refused = self.ensure_open().err();
        let refused = refused.map(|error| SubmitError::NotTaken(Arc::new(error)));
        let refused = refused.or_else(|| self.no_writes());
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

    fn linked(&mut self, event: LinkEvent) {
        let event = self.network.translate(event);
        // The addresses or the condition of a device changed, or it went offline, and its clock no
        // longer counts.
        if matches!(event, None | Some(Event::Misses { .. } | Event::Down(_))) {
            self.published.show_contacts(&self.network);
        }
        if let Some(event) = event {
            self.take(event);
        }
    }

    fn take(&mut self, event: Event) {
        self.attempt(|engine, clock| engine.take(clock, event));
    }

    /// Carries out the results of the turn. Messages go first, so that they travel while the disk
    /// syncs; then the sync. The tip is published before its watchers are notified.
    fn end_turn(&mut self) {
        self.recover();
        let mut actions = Vec::new();
        self.attempt(|engine, clock| {
            actions = engine.finish(clock)?;
            Ok(())
        });
        let mut answers = Vec::new();
        for action in actions {
            match action {
                Action::Send { to, message } => self.network.send(to, &message),
                Action::AskBucket(question) => self.bucket_channel.ask(*question),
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
            self.follow_members();
        }
        self.note_reached(REACHED_NOTED_EVERY);
        self.note_heard(HEARD_NOTED_EVERY);
        for answer in answers {
            self.answer(answer);
        }
        self.check_voting_status();
        self.resubmit_outvoted();
        if self.engine.is_none() && self.repair.is_none() && !self.silent {
            // The others must not count on a device that does not answer.
            self.silent = true;
            self.network.close_links();
        }
    }

    /// Allows connections from the current members, and saves the list.
    fn follow_members(&mut self) {
        let Some(engine) = &self.engine else {
            return;
        };
        let members = engine.trusted_devices();
        let removed = engine.state().removed();
        if !self.network.admit(members, removed) || *engine.standing() != VotingStatus::Good {
            return;
        }
        let mut durable_mark = identity::save_members(&self.root, members);
        if let Some(file) = &self.members_file {
            durable_mark = durable_mark.and(identity::write_members(file, members));
        }
        let me = members.member(engine.me().device);
        if me.is_some_and(|me| me.role == Role::Voter) {
            durable_mark = durable_mark.and(identity::clear_candidate(&self.root));
        } else if engine.wants_vote() {
            durable_mark = durable_mark.and(identity::mark_candidate(&self.root));
        }
        if let Err(error) = durable_mark {
            // Without the list, a ledger that is damaged later may not find the devices that could
            // repair it.
            tracing::warn!(%error, "could not save the members of the household");
        }
        self.published.show_contacts(&self.network);
    }

    fn answer(&mut self, action: Action) {
        // The caller may be gone.
        match action {
            Action::Acknowledge(ticket, receipt) => match self.waiters.remove(&ticket) {
                Some(Waiter::Edits(reply)) => drop(reply.send(Ok(receipt))),
                Some(Waiter::Entry(id, replies)) => {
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
            Action::EpochStart { ticket, begun } => self.begun(ticket, begun),
            Action::Readable { ticket, height } => {
                if let Some(Waiter::Read(reply)) = self.waiters.remove(&ticket) {
                    drop(reply.send(Ok(height)));
                }
            }
            Action::Send { .. } | Action::Refused { .. } | Action::AskBucket(_) => {}
        }
    }

    fn ticket(&mut self, waiter: Waiter) -> Ticket {
        self.next_ticket += 1;
        self.waiters.insert(self.next_ticket, waiter);
        self.next_ticket
    }

    /// Runs the engine. If it fails, it is dropped as if the process had crashed there, and
    /// everything not acknowledged is answered with the error.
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

    fn seal(&mut self) -> Result<(), NodeError> {
        self.engine.as_mut().map_or(Ok(()), Engine::seal)?;
        self.note_reached(Duration::ZERO);
        self.note_heard(Duration::ZERO);
        Ok(())
    }
}
