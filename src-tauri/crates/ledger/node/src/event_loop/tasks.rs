//! The event loop's side of the requests in `node/tasks.rs`. A task is work that only one device of the household
//! should do, and the chain records which device has claimed it.

use kinfolio_chain::edit::Task;
use kinfolio_chain::{TaskClaim, TaskName, TaskState};
use tokio::sync::oneshot;

use super::{EventLoop, TaskReply, Waiter};
use crate::engine::{Engine, Event};
use crate::error::SubmitError;
use crate::node::TaskAnswer;

impl EventLoop {
    /// Submits the claim, renewal or completion of a task.
    ///
    /// Without a quorum a claim is not written. It would only wait, and be won when the caller no longer expects it.
    pub(super) fn update_task(&mut self, task: Task, reply: TaskReply) {
        let is_claim = matches!(task, Task::Claim { .. });
        if is_claim && !self.engine.as_ref().is_some_and(Engine::has_quorum) {
            // The caller may be gone.
            drop(reply.send(Ok(TaskAnswer::Undecided)));
            return;
        }
        let ticket = self.ticket(Waiter::Task(reply));
        self.take(Event::Task { ticket, task });
    }

    /// Answers with the state of `task` at the tip.
    pub(super) fn answer_task_status(
        &self,
        task: &TaskName,
        reply: oneshot::Sender<Result<TaskState, SubmitError>>,
    ) {
        let state = self.engine.as_ref().map(Engine::state);
        let state = state.map(|state| state.tasks().state(task));
        drop(reply.send(state.ok_or(SubmitError::Closed)));
    }

    /// Answers with the claimed tasks at the tip.
    pub(super) fn list_tasks(
        &self,
        reply: oneshot::Sender<Result<Vec<(TaskName, TaskClaim)>, SubmitError>>,
    ) {
        let state = self.engine.as_ref().map(Engine::state);
        let held = state.map(|state| {
            let held = state.tasks().held();
            held.map(|(task, claim)| (task.clone(), *claim)).collect()
        });
        drop(reply.send(held.ok_or(SubmitError::Closed)));
    }
}
