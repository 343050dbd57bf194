//! Turns the backup's vote on and off. The backup joins and leaves like any other member.

use kinfolio_backup::prepare_to_vote;
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_node::{Change, InvitationId, MemberStatus, Role, Status};

use super::{change, remove};
use crate::Library;
use crate::error::HouseholdError;

/// Gives the household's backup a vote, or takes it away. With it, either of two devices can decide
/// together with the backup while the other one is offline.
///
/// # Errors
/// No backup is set, it cannot vote or fails; the reachable devices would have no majority without
/// it; or the ledger cannot write.
pub async fn set_backup_voter(library: &Library, votes: bool) -> Result<CommitState> {
    match (votes, library.core().node().bucket_voter()) {
        (true, Some(_)) | (false, None) => Ok(CommitState::Committed),
        (false, Some(backup)) => remove(library, backup).await,
        (true, None) => {
            let member = prepare_to_vote(library.backup()).await?;
            let wanted = |status: &Status| {
                let mut members = status.members.iter();
                let none = members.all(|one| one.role != Role::Bucket);
                Ok(none.then(|| Change::Join {
                    member: Box::new(member.clone()),
                    invitation: InvitationId(member.id.0),
                }))
            };
            change(library.core(), wanted).await
        }
    }
}

/// Refuses to remove the vote of a member if the remaining reachable members are not a majority.
/// Otherwise no change would be possible until the others are back.
pub(super) fn require_majority(status: &Status, leaving: &MemberStatus) -> Result<()> {
    let members = status.members.iter();
    let voters = members.filter(|one| one.role.votes() && one.id != leaving.id);
    let (here, away): (Vec<_>, Vec<_>) = voters.partition(|one| one.reachable);
    if here.len() > away.len() {
        return Ok(());
    }
    let names: Vec<_> = away.iter().map(|one| format!("“{}”", one.name)).collect();
    Err(HouseholdError::VotersAway {
        leaving: leaving.name.clone(),
        names: names.join(", "),
    }
    .into())
}
