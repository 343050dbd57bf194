//! Tasks in the backup that one device does for the whole household. It claims a task through the
//! ledger, and renews the claim while it works.
//!
//! If a claim is lost, the device does not stop: every task in the backup may be done twice, and
//! the next device with the claim finds it done.

use std::pin::pin;
use std::time::Duration;

use kinfolio_core::error::Result;
use kinfolio_environment::now_ms;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{Height, TaskAnswer, TaskName, TaskOutcome, TaskState, Term};
use tokio::time::sleep;

use crate::Backup;
use crate::error::BackupError;

/// How long a claim is valid without being renewed.
pub(crate) const TERM: Duration = Duration::from_secs(120);

/// Time between renewals.
pub(crate) const RENEW_EVERY: Duration = Duration::from_secs(40);

/// Which device has a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// This device, with this token.
    Ours(Height),
    /// Another device, for now.
    Theirs,
    /// The task is already done and cannot be claimed again.
    Done,
    /// Not decided.
    Undecided,
}

/// Which device has a task now. This writes nothing, so work that has failed is repeated with it instead of a claim.
pub(crate) async fn whose_turn(backup: &Backup, task: &TaskName) -> Result<Turn> {
    let state = backup.node().task(task.clone()).await;
    Ok(match state.map_err(|error| backup.submit_error(error))? {
        TaskState::Held(holding) if holding.holder == backup.device() => Turn::Ours(holding.token),
        TaskState::Held(holding) if !holding.is_lapsed(now_ms()) => Turn::Theirs,
        TaskState::Done => Turn::Done,
        TaskState::Held(_) | TaskState::Free => Turn::Undecided,
    })
}

/// Claims a task, unless another device has it. Devices that wait write nothing.
pub(crate) async fn claim(backup: &Backup, task: &TaskName) -> Result<Turn> {
    let failed = |error| backup.submit_error(error);
    let me = backup.device();
    if let turn @ (Turn::Theirs | Turn::Done) = whose_turn(backup, task).await? {
        return Ok(turn);
    }
    let answer = backup.node().claim(task.clone(), term()?).await;
    Ok(match answer.map_err(failed)? {
        TaskAnswer::Judged(TaskOutcome::Won { token }) => Turn::Ours(token),
        // The claim is from an earlier incarnation or a failed round. No other task on this device
        // uses it.
        TaskAnswer::Judged(TaskOutcome::Held { by, token }) if by == me => {
            renew(backup, task, token).await?;
            Turn::Ours(token)
        }
        TaskAnswer::Judged(TaskOutcome::Held { .. }) => Turn::Theirs,
        TaskAnswer::Judged(TaskOutcome::Done) => Turn::Done,
        TaskAnswer::Judged(_) | TaskAnswer::Undecided => Turn::Undecided,
    })
}

/// Renews a claim.
pub(crate) async fn renew(backup: &Backup, task: &TaskName, token: Height) -> Result<()> {
    let renewed = backup.node().renew(task.clone(), token, term()?).await;
    renewed
        .map(drop)
        .map_err(|error| backup.submit_error(error))
}

/// Marks a task as done.
pub(crate) async fn finish(backup: &Backup, task: TaskName, token: Height) -> Result<()> {
    let finished = backup.node().finish(task, token).await;
    finished
        .map(drop)
        .map_err(|error| backup.submit_error(error))
}

/// Does the work, and renews the claim in the meantime, if there is one.
pub(crate) async fn while_held<T>(
    backup: &Backup,
    task: &TaskName,
    token: Option<Height>,
    work: impl Future<Output = Result<T>>,
) -> Result<T> {
    let mut work = pin!(work);
    loop {
        tokio::select! {
            done = &mut work => return done,
            () = sleep(RENEW_EVERY) => if let Some(token) = token {
                renew(backup, task, token).await?;
            },
        }
    }
}

fn term() -> Result<Term> {
    Ok(Term::try_from(TERM).map_err(BackupError::Task)?)
}

/// Whether this device can claim a task now.
pub(crate) fn may_claim(backup: &Backup) -> bool {
    let status = backup.node().status();
    backup.belongs() && status.quorum && status.standing == VotingStatus::Good
}
