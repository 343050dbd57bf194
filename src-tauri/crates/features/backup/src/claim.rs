//! Lets one device do a task in the backup for the whole household, so that two PCs do not both upload the same video.
//! The device claims the task through the ledger, renews the claim while it works, and marks the task as done.
//!
//! A claim only saves work, and nothing relies on it for safety: every task in the backup may be done twice. So a
//! device that loses its claim does not stop, and the next device with the claim finds the work done.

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

/// The time between two renewals of a claim.
pub(crate) const RENEW_EVERY: Duration = Duration::from_secs(40);

const _: () = assert!(
    RENEW_EVERY.as_secs() < TERM.as_secs(),
    "a claim must be renewed before it lapses"
);

/// Which device has a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClaimStatus {
    /// This device. The token is needed to renew the claim and to finish the task.
    Ours(Height),
    /// Another device, for now.
    Theirs,
    /// The task is already done and cannot be claimed again.
    Done,
    /// No device has a valid claim, or the ledger has not decided this device's claim.
    Undecided,
}

/// Which device has a task now. Unlike [`claim`], this adds no block, so it is used when failed work is repeated.
pub(crate) async fn claim_status(backup: &Backup, task: &TaskName) -> Result<ClaimStatus> {
    let state = backup.node().task(task.clone()).await;
    Ok(match state.map_err(|error| backup.submit_error(error))? {
        TaskState::Held(holding) if holding.holder == backup.device() => {
            ClaimStatus::Ours(holding.token)
        }
        TaskState::Held(holding) if !holding.is_lapsed(now_ms()) => ClaimStatus::Theirs,
        TaskState::Done => ClaimStatus::Done,
        TaskState::Held(_) | TaskState::Free => ClaimStatus::Undecided,
    })
}

/// Claims a task, unless it is done or another device has it. In those cases nothing is written.
pub(crate) async fn claim(backup: &Backup, task: &TaskName) -> Result<ClaimStatus> {
    let failed = |error| backup.submit_error(error);
    let me = backup.device();
    if let status @ (ClaimStatus::Theirs | ClaimStatus::Done) = claim_status(backup, task).await? {
        return Ok(status);
    }
    let answer = backup.node().claim(task.clone(), term()?).await;
    Ok(match answer.map_err(failed)? {
        TaskAnswer::Judged(TaskOutcome::Won { token }) => ClaimStatus::Ours(token),
        // This device has the claim from an earlier incarnation or a failed round. No other work on it uses the claim.
        TaskAnswer::Judged(TaskOutcome::Held { by, token }) if by == me => {
            renew(backup, task, token).await?;
            ClaimStatus::Ours(token)
        }
        TaskAnswer::Judged(TaskOutcome::Held { .. }) => ClaimStatus::Theirs,
        TaskAnswer::Judged(TaskOutcome::Done) => ClaimStatus::Done,
        TaskAnswer::Judged(_) | TaskAnswer::Undecided => ClaimStatus::Undecided,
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

/// Runs `work`. If there is a `token`, its claim is renewed every [`RENEW_EVERY`] until the work ends.
pub(crate) async fn with_renewals<T>(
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

/// Whether this device can claim a task now: it is a member that may vote, and a majority is in reach.
pub(crate) fn may_claim(backup: &Backup) -> bool {
    let status = backup.node().status();
    backup.belongs() && status.quorum && status.standing == VotingStatus::Good
}
