//! The event loop's side of `Node::recover` and `Node::follow`. It refuses requests that make no sense in the current
//! state, and passes the others to the engine (`engine/epoch.rs`).

use kinfolio_chain::{DeviceId, EpochId, Height};
use tokio::sync::oneshot;

use super::{EventLoop, Waiter};
use crate::engine::{EpochReason, Event};
use crate::error::{NodeError, SubmitError};
use crate::identity;
use crate::mempool::Ticket;
use crate::node::Recovered;

impl EventLoop {
    /// Asks the engine to start an epoch, unless the household can decide blocks, a recovery is running, or this device
    /// may not write.
    pub(super) fn on_recover(
        &mut self,
        right: EpochReason,
        nonce: [u8; 32],
        reply: oneshot::Sender<Result<Recovered, SubmitError>>,
    ) {
        let Some(engine) = &self.engine else {
            return;
        };
        let me = engine.me().device;
        let state = engine.state();
        let is_restored = matches!(right, EpochReason::Restored(..));
        let early_answer = if is_restored && state.configuration().member(me).is_some() {
            // A restored device becomes a member through its epoch, so an earlier request has started that epoch
            // already.
            let epoch = state.branch().epoch;
            let height = state.height();
            Some(Ok(Recovered { epoch, height }))
        } else if engine.can_proceed() {
            Some(Err(SubmitError::HasQuorum))
        } else if self
            .waiters
            .values()
            .any(|waiter| matches!(waiter, Waiter::Recovery(_)))
        {
            Some(Err(SubmitError::Recovering))
        } else {
            self.write_refusal().map(Err)
        };
        if let Some(answer) = early_answer {
            // The caller may be gone.
            return drop(reply.send(answer));
        }
        let ticket = self.ticket(Waiter::Recovery(reply));
        self.take(Event::Recover {
            ticket,
            nonce,
            right,
        });
    }

    /// Answers the caller of `Node::recover`. `started` has the new epoch and its height, or is `None` if no epoch was
    /// needed.
    pub(super) fn on_epoch_start(&mut self, ticket: Ticket, started: Option<(EpochId, Height)>) {
        let Some(Waiter::Recovery(reply)) = self.waiters.remove(&ticket) else {
            return;
        };
        let answer = started.ok_or(SubmitError::HasQuorum).and_then(|started| {
            // The marker goes before the caller can write. A device that is a member now must not count as restored at
            // its next start.
            let cleared = identity::clear_restored(&self.root);
            cleared.map_err(|error: NodeError| SubmitError::Ledger(error.into()))?;
            let (epoch, height) = started;
            Ok(Recovered { epoch, height })
        });
        drop(reply.send(answer));
    }

    /// Tells the engine to follow `device`, as the user has chosen. The answer does not wait for the change of branch.
    pub(super) fn follow(
        &mut self,
        device: DeviceId,
        reply: oneshot::Sender<Result<(), SubmitError>>,
    ) {
        let Some(engine) = &mut self.engine else {
            return;
        };
        let is_peer =
            engine.trusted_devices().member(device).is_some() && device != engine.me().device;
        let answer = match (is_peer, self.network.can_reach_peers()) {
            (true, true) => {
                engine.follow(device);
                Ok(())
            }
            (true, false) => Err(SubmitError::Alone),
            (false, _) => Err(SubmitError::NoMember { device }),
        };
        drop(reply.send(answer));
    }
}
