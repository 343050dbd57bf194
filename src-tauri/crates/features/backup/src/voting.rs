//! Lets a backup in a cloud vote, so that either of two PCs has a majority while the other PC is off.
//!
//! A cloud runs no code. Its vote is a set of *registers*: small files that each device reads and changes with
//! compare-and-swap. The protocol for that is in the crate `node`. This module gives the node access to the registers,
//! and to the ledger's segments beside them.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Version};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::activity;
use kinfolio_node::{DeviceId, Height, Member, Registers, VoteError};

use crate::error::BackupError;
use crate::work::Work;
use crate::{Backup, ledger};

/// The timeout for one request. A later answer would not help a device that waits for a vote.
const REQUEST_TIME_MAX: Duration = Duration::from_secs(10);

/// The pause before the node is connected to the registers again, after it has ended a connection.
const RECONNECT_PAUSE: Duration = Duration::from_secs(1);

/// The registers of the backup, as the node uses them.
struct Votes<'a> {
    backup: &'a Backup,
    store: Arc<BackupStore>,
    /// The backup's id as a member.
    voter: String,
}

impl Votes<'_> {
    /// The result of `request`, or an error after [`REQUEST_TIME_MAX`].
    async fn with_timeout<T>(&self, request: impl Future<Output = Result<T>> + Send) -> Result<T> {
        let answer = tokio::time::timeout(REQUEST_TIME_MAX, request).await;
        answer.unwrap_or_else(|_| {
            Err(store_error(BackupStoreError::Unreachable {
                backup: self.store.to_string(),
                detail: format!("not within {} s", REQUEST_TIME_MAX.as_secs()),
            }))
        })
    }
}

impl Registers for Votes<'_> {
    type Version = Version;
    type Error = LibraryError;

    async fn read(&self, name: &str) -> Result<Option<(Bytes, Version)>> {
        self.with_timeout(async {
            let read = self.store.register(&self.voter, name).await;
            read.map_err(store_error)
        })
        .await
    }

    async fn swap(
        &self,
        name: &str,
        bytes: Bytes,
        expected: Option<Version>,
    ) -> Result<Option<Version>> {
        self.with_timeout(async {
            let swapped = self.store.swap(&self.voter, name, bytes, expected).await;
            swapped.map_err(store_error)
        })
        .await
    }

    /// Stores the blocks up to `height`. This has no timeout, because there may be much to store at first.
    async fn keep(&self, height: Height) -> Result<()> {
        ledger::store_up_to(self.backup, &self.store, height).await
    }

    async fn end(&self) -> Result<Height> {
        self.with_timeout(ledger::stored_end(self.backup, &self.store))
            .await
    }
}

/// The worker that connects the node to the backup's registers while the backup is a voter.
pub(crate) struct Voting;

impl Worker<Backup> for Voting {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Vote, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let node = backup.node();
        let Some(voter) = node.bucket_voter() else {
            return Ok(Next::Change);
        };
        let mut changes = node.watch_household();
        tokio::select! {
            // This lasts as long as the backup votes.
            served = activity::idle(serve(backup, voter)) => {
                served.inspect_err(|error| node.bucket_is_away(voter, error.to_string()))?;
                Ok(Next::After(RECONNECT_PAUSE))
            }
            _ = changes.wait_for(|_| node.bucket_voter() != Some(voter)) => Ok(Next::Now),
        }
    }
}

/// Checks that this device's backup is the member `voter`, and answers the node's requests until the node stops.
async fn serve(backup: &Backup, voter: DeviceId) -> Result<()> {
    let store = backup.connection().open().await;
    let store = store.unwrap_or(Err(BackupError::NoBackup.into()))?;
    let voter_name = voter.to_string();
    let is_voter = store.is_voter(&voter_name).await;
    if !is_voter.map_err(store_error)? {
        let name = store.to_string();
        return Err(BackupError::OtherBackupVotes { backup: name }.into());
    }
    backup.connection().clear_problem(Work::Vote);
    let votes = Votes {
        backup,
        store: Arc::clone(&store),
        voter: voter_name,
    };
    let served = backup.node().vote_for(voter, votes).await;
    served.map_err(|error| match error {
        VoteError::Store(error) => error,
        other => BackupError::Vote {
            backup: store.to_string(),
            reason: other.to_string(),
        }
        .into(),
    })
}

/// Prepares the backup for voting. Its compare-and-swap must work, and it must hold the ledger up
/// to the local tip. Returns the backup as a new member with its own id.
///
/// # Errors
/// No backup is set, it cannot vote, or it fails.
pub async fn prepare(backup: &Backup) -> Result<Member> {
    let store = backup.connection().open().await;
    let store = store.unwrap_or(Err(BackupError::NoBackup.into()))?;
    store.reach().await.map_err(store_error)?;
    store.probe_swap().await.map_err(store_error)?;
    ledger::store_up_to(backup, &store, backup.node().tip().height).await?;
    let member = kinfolio_node::new_bucket(&store.to_string());
    let voter = member.id.to_string();
    let made = store.create_voter(&voter, member.key.to_bytes()).await;
    made.map_err(store_error)?;
    Ok(member)
}
