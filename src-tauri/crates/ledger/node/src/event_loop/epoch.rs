//! Continuing without a quorum, and following another device.

use kinfolio_chain::{DeviceId, EpochId, Height};
use tokio::sync::oneshot;

use super::{EventLoop, Waiter};
use crate::engine::{EpochReason, Event};
use crate::error::{NodeError, SubmitError};
use crate::identity;
use crate::mempool::Ticket;
use crate::node::Recovered;

impl EventLoop {
    /// Starts an epoch if there is no quorum.
    pub(super) fn start_epoch_alone(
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
        let restored = matches!(right, EpochReason::Restored(..));
        let refused = if restored && state.configuration().member(me).is_some() {
            // Another caller asked for it first.
            let epoch = state.branch().epoch;
            let height = state.height();
            Some(Ok(Recovered { epoch, height }))
        } else if engine.can_proceed() {
            Some(Err(SubmitError::HasQuorum))
        } else if self
            .waiters
            .values()
            .any(|one| matches!(one, Waiter::Recovery(_)))
        {
            Some(Err(SubmitError::Recovering))
        } else {
            self.no_writes().map(Err)
        };
        if let Some(answer) = refused {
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

    /// An epoch has started here, or was not needed.
    pub(super) fn begun(&mut self, ticket: Ticket, begun: Option<(EpochId, Height)>) {
        let Some(Waiter::Recovery(reply)) = self.waiters.remove(&ticket) else {
            return;
        };
        let begun = begun.ok_or(SubmitError::HasQuorum).and_then(|begun| {
            // Before any write: a member must not be restored again.
            let durable_mark = identity::clear_restored(&self.root);
            durable_mark.map_err(|error: NodeError| SubmitError::Ledger(error.into()))?;
            let (epoch, height) = begun;
            Ok(Recovered { epoch, height })
        });
        drop(reply.send(begun));
    }

    /// Follows another device, as the user has chosen.
    pub(super) fn follow(
        &mut self,
        device: DeviceId,
        reply: oneshot::Sender<Result<(), SubmitError>>,
    ) {
        let Some(engine) = &mut self.engine else {
            return;
        };
        let other =
            engine.trusted_devices().member(device).is_some() && device != engine.me().device;
        let answer = match (other, self.network.meets()) {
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
