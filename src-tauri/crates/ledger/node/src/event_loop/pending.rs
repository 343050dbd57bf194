//! The event loop's side of the requests in `node/pending.rs`, which list pending edits, and take them from bundles and
//! other branches. `engine/pending.rs` does the work.

use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::{Batch, Bundle, BundleError, EditId, EditRange};
use tokio::sync::oneshot;

use super::EventLoop;
use super::request::Waiter;
use crate::engine::{Clock, Engine, Holding, Intake, Waiting};
use crate::error::{NodeError, SubmitError};
use crate::mempool::Positions;

type Reply<T> = oneshot::Sender<Result<T, SubmitError>>;

/// The number of batches that were new here, or why they are refused.
type Taken = Result<usize, BundleError>;

/// A request about pending edits. Each variant calls the engine's method of the same name.
pub(crate) enum PendingRequest {
    Waiting(Positions, Reply<Waiting>),
    Holding(Vec<EditRange>, Reply<Vec<Holding>>),
    Carry(Box<Bundle>, Intake, Reply<Taken>),
    Adopt(Vec<Batch>, Reply<Taken>),
    SetShownEdits(Vec<EditId>),
}

impl PendingRequest {
    /// Answers with an error.
    pub(super) fn fail(self, error: SubmitError) {
        match self {
            Self::Waiting(_, reply) => drop(reply.send(Err(error))),
            Self::Holding(_, reply) => drop(reply.send(Err(error))),
            Self::Carry(_, _, reply) | Self::Adopt(_, reply) => drop(reply.send(Err(error))),
            Self::SetShownEdits(_) => {}
        }
    }
}

impl EventLoop {
    /// Handles a request at once. None of these requests waits for a quorum.
    pub(super) fn on_pending(&mut self, request: PendingRequest) {
        let Some(engine) = &mut self.engine else {
            return request.fail(SubmitError::Closed);
        };
        // The caller may be gone.
        match request {
            PendingRequest::Waiting(from, reply) => {
                // The caller goes on to read the blocks up to the height in the answer, so the published tip must reach
                // that height.
                self.published.publish(engine);
                drop(reply.send(Ok(engine.waiting(&from))));
            }
            PendingRequest::Holding(ranges, reply) => {
                self.published.publish(engine);
                drop(
                    reply.send(Ok(ranges
                        .into_iter()
                        .map(|range| engine.holding(range))
                        .collect())),
                );
            }
            PendingRequest::SetShownEdits(last) => {
                // The copy is for the next engine, if this one fails.
                self.shown_edits.clone_from(&last);
                engine.set_shown_edits(last);
            }
            PendingRequest::Carry(bundle, intake, reply) => {
                self.take_batches(reply, |engine, clock| engine.carry(clock, *bundle, intake));
            }
            PendingRequest::Adopt(copies, reply) => {
                self.take_batches(reply, |engine, clock| engine.adopt(clock, copies).map(Ok));
            }
        }
    }

    /// Runs `take`, which stores batches in the engine, and answers with its result.
    fn take_batches(
        &mut self,
        reply: Reply<Taken>,
        take: impl FnOnce(&mut Engine<DiskStore>, Clock) -> Result<Taken, NodeError>,
    ) {
        // If the engine fails, the waiter gets the error.
        let ticket = self.ticket(Waiter::Carry(reply));
        let mut taken = Ok(0);
        self.attempt(|engine, clock| {
            taken = take(engine, clock)?;
            Ok(())
        });
        if let Some(engine) = &self.engine {
            self.published.publish(engine);
        }
        if let Some(Waiter::Carry(reply)) = self.waiters.remove(&ticket) {
            drop(reply.send(Ok(taken)));
        }
        self.restart_if_behind();
    }

    /// Starts a new incarnation if this one is older than edits of this device that it has taken from a bundle. This
    /// cannot wait for a quiet moment: the next edit may already build on those edits.
    fn restart_if_behind(&mut self) {
        if self.engine.as_ref().is_some_and(Engine::is_behind_itself) {
            // The waiting callers get their answers before the engine is dropped.
            self.end_turn();
            self.attempt(|_, _| Err(NodeError::BehindItself));
            self.run_due_repair();
        }
    }
}
