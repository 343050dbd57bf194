//! The methods of [`Node`] about tasks. A task is work that only one device of the household should do.
//!
//! A device claims a task with an edit, and the first claim in the chain wins, so all devices agree on the winner. A
//! claim is a lease: it expires unless it is renewed, so a PC that is switched off does not block the task for ever.

use kinfolio_chain::edit::Task;
use kinfolio_chain::{Height, TaskClaim, TaskName, TaskOutcome, TaskState, Term};

use super::Node;
use crate::error::SubmitError;
use crate::event_loop::Request;
use crate::mempool::Receipt;

/// The answer to a request about a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskAnswer {
    /// The request is in the chain, with this outcome.
    Judged(TaskOutcome),
    /// There was no quorum in time, so the outcome is unknown. A claimed task must not be started.
    Undecided,
}

impl TaskAnswer {
    /// The outcome in a receipt.
    pub(crate) fn of(receipt: &Receipt) -> Self {
        receipt.judgement.map_or(Self::Undecided, Self::Judged)
    }

    /// The token of a claim that was won. Without a token the task does not belong to the caller.
    pub fn token(self) -> Option<Height> {
        match self {
            Self::Judged(TaskOutcome::Won { token }) => Some(token),
            Self::Judged(_) | Self::Undecided => None,
        }
    }
}

impl Node {
    /// Claims a task for this device. The first claim in the order of the chain wins. It expires after its term unless
    /// it is renewed. Then another device can win the task, with a higher token.
    ///
    /// Only [`TaskOutcome::Won`] means that the task may be started. [`TaskOutcome::Held`] by this same device means an
    /// earlier claim: one of an earlier incarnation, or one that got no answer. If you know that nothing on this device
    /// is working on the task, continue it by renewing the claim with the returned token.
    ///
    /// Without a quorum within reach nothing is written, and the answer is [`TaskAnswer::Undecided`]. If the quorum is
    /// lost at that moment, this is the answer after a second, and the claim may still enter the chain later and win
    /// while nobody waits for it. This only blocks the task until the claim expires.
    ///
    /// A device that was away for longer than the term, asleep for example, does not know that. So the effects of a
    /// task must be idempotent, or be checked against its token where they are applied.
    ///
    /// # Errors
    /// As [`Node::submit`]. The task must not be started then either.
    pub async fn claim(&self, task: TaskName, term: Term) -> Result<TaskAnswer, SubmitError> {
        let task = Task::Claim { task, term };
        self.ask_to_write(|reply| Request::Task { task, reply })
            .await
    }

    /// Renews this device's claim for a new term from now on. This works even after the old term, as long as no other
    /// device has won the task.
    ///
    /// Any answer other than [`TaskOutcome::Renewed`] and [`TaskAnswer::Undecided`] means that the task is lost, and
    /// the work must be stopped. Without a quorum the renewal stays pending, and until it is decided the claim is valid
    /// for its old term.
    ///
    /// # Errors
    /// As [`Node::submit`].
    pub async fn renew(
        &self,
        task: TaskName,
        token: Height,
        term: Term,
    ) -> Result<TaskAnswer, SubmitError> {
        let task = Task::Renew { task, token, term };
        self.ask_to_write(|reply| Request::Task { task, reply })
            .await
    }

    /// Marks a task as done. [`TaskOutcome::Finished`] means that the claim was still valid: no other device has done
    /// the task, and none can claim it again for a long time. Without a quorum the request stays pending, and counts
    /// later if no other device has won the task by then.
    ///
    /// # Errors
    /// As [`Node::submit`].
    pub async fn finish(&self, task: TaskName, token: Height) -> Result<TaskAnswer, SubmitError> {
        let task = Task::Done { task, token };
        self.ask_to_write(|reply| Request::Task { task, reply })
            .await
    }

    /// The state of a task at this device's tip.
    ///
    /// # Errors
    /// If the node is closed or its ledger fails.
    pub async fn task(&self, task: TaskName) -> Result<TaskState, SubmitError> {
        self.ask(|reply| Request::TaskStatus { task, reply }).await
    }

    /// The claimed tasks at this device's tip, by name. An expired claim is removed only when its place is needed, so
    /// the list may contain some.
    ///
    /// # Errors
    /// If the node is closed or its ledger fails.
    pub async fn tasks(&self) -> Result<Vec<(TaskName, TaskClaim)>, SubmitError> {
        self.ask(|reply| Request::ListTasks { reply }).await
    }
}
