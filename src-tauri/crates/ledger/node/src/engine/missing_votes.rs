//! Keeps a device from voting while some of its own earlier votes are missing from its log, because the log was damaged
//! or an old disk image was put back. Such a device is *healing*: it follows the chain and writes edits, but does not
//! vote until the lost votes can no longer matter.
//!
//! Without this rule, two blocks could be decided at one height (invariant A). For example, PCs 1 and 2 of three decide
//! a block, and then the disk of PC 2 goes back in time. PC 2 and PC 3 would be a majority that knows nothing of that
//! block.
//!
//! There are two cases in which the device votes again:
//!
//! - It has passed the lost votes. A device votes at a height only after a majority has accepted the block below. So
//!   any group of more than half of the *other* voters includes one that accepted that block. If the highest height at
//!   which such a group has accepted anything is `a`, no lost vote is above `a + 1`. The device votes normally from
//!   `a + 2` on.
//! - Its vote can do no harm. With an even number of voters, any two majorities share two devices, so one device
//!   without its votes is harmless if all others have theirs. This lets a household of two continue. Likewise, a device
//!   without a vote is asked only about a block that would give it one, and the existing voters alone prevent two
//!   decisions. In both cases the device still counts as healing until it has passed the lost votes.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::store::salvage::OrphanedBlocks;
use kinfolio_chain::store::{MissingVotes, Record, Store};
use kinfolio_chain::{ChainState, Configuration, DeviceId, Height, Incarnation, Owner};
use kinfolio_consensus::Begin;
use kinfolio_transport::{Hello, Ledger, Sighting};

use super::carry_out::ballot_in;
use super::{Engine, VotingStatus};
use crate::error::NodeError;

/// For each peer that has all its votes, the highest height at which it has accepted a block, as reported to this
/// incarnation.
pub(super) type Witnesses = BTreeMap<DeviceId, Height>;

impl<S: Store> Engine<S> {
    /// Whether the log holds every vote that this device ever gave.
    pub(super) fn has_all_votes(&self) -> bool {
        self.missing_votes == MissingVotes::Nothing && self.voting_status == VotingStatus::Good
    }

    /// If this device is healing, makes it accept messages from the `known` members of its last run too. Its ledger may
    /// be from before they joined.
    pub(crate) fn trust(&mut self, known: &Configuration) {
        if self.is_healing() {
            let all = known.members().chain(self.trusted_devices().members());
            self.trusted = Configuration::new(all.cloned());
        }
    }

    /// Updates the trusted devices after a change of the members. They are no longer needed once the chain lists this
    /// device and the device is not healing.
    pub(super) fn update_trusted(&mut self) {
        if self.trusted.is_empty() {
            return;
        }
        let members = self.state.configuration();
        if !self.is_healing() && members.member(self.me.device).is_some() {
            self.trusted = Configuration::default();
            return;
        }
        let all = self.trusted.members().chain(members.members());
        self.trusted = Configuration::new(all.cloned());
    }

    /// The devices that this device communicates with: the members, and additional ones while it is new or healing.
    pub fn trusted_devices(&self) -> &Configuration {
        if self.trusted.is_empty() {
            self.state.configuration()
        } else {
            &self.trusted
        }
    }

    /// Starts healing, unless `missing_votes` is `Nothing`.
    pub(super) fn load_missing_votes(&mut self, missing_votes: MissingVotes) {
        if missing_votes != MissingVotes::Nothing {
            self.missing_votes = missing_votes;
            self.voting_status = VotingStatus::Healing;
            self.replica.suspend_voting();
        }
    }

    /// Compares this log with what the peer `from` has seen of this device. If the peer has seen more, the disk went
    /// back in time, or a copy of this device is running.
    pub(super) fn check_own_past(
        &mut self,
        from: DeviceId,
        seen: Sighting,
    ) -> Result<(), NodeError> {
        let own_incarnation = self.me.incarnation;
        if seen.incarnation.counter >= own_incarnation.counter
            && seen.incarnation != own_incarnation
        {
            if seen.lives {
                // The other incarnation is connected right now, so two processes use this device's id.
                self.be_superseded(from);
                return Ok(());
            }
            return self.continue_after(seen.incarnation, from);
        }
        let (height, _) = self.durable.tip();
        if seen.height > height && self.has_all_votes() {
            tracing::error!(device = %from, seen = seen.height, height, "this log is shorter than before: its \
            votes no longer count");
            self.forget_votes()?;
        }
        Ok(())
    }

    /// Whether `author` is another incarnation of this device that is not older than the present one. A log that has
    /// lost nothing never meets such an author.
    pub(super) fn is_later_self(&self, author: Owner) -> bool {
        author != self.me
            && author.device == self.me.device
            && author.incarnation.counter >= self.me.incarnation.counter
    }

    /// Ends this incarnation with [`NodeError::WentBack`]. It first records `known`, the incarnation that device `by`
    /// has seen, so that the next incarnation gets a higher number and starts healing.
    pub(super) fn continue_after(
        &mut self,
        known: Incarnation,
        by: DeviceId,
    ) -> Result<(), NodeError> {
        self.store.append(&Record::Incarnation(known))?;
        self.store
            .append(&Record::MissingVotes(MissingVotes::Unknown))?;
        self.store.sync()?;
        Err(NodeError::WentBack { by })
    }

    /// Makes this device behave as if all its votes were lost. The log does not record that unless something else is
    /// written.
    pub fn suspend_votes(&mut self) {
        self.load_missing_votes(MissingVotes::Unknown);
    }

    /// Records durably that any vote may be missing from the log, and starts healing.
    ///
    /// If there are no other devices to ask, the user must confirm with [`Event::Recover`](super::Event::Recover) that
    /// this device continues. Its folder may be a copy, or may lack blocks that the household has decided since.
    ///
    /// # Errors
    /// If the log cannot be written.
    pub fn forget_votes(&mut self) -> Result<(), NodeError> {
        // A repair may know which votes are missing. A copy that was made during the repair knows that only for the
        // time before the copy, so it forgets as well.
        let knows_missing_votes = self.is_healing() && self.missing_votes != MissingVotes::Unknown;
        if !self.has_all_votes() && !knows_missing_votes {
            return Ok(());
        }
        self.start_incarnation()?;
        let forgotten = MissingVotes::Unknown;
        self.store
            .append(&Record::MissingVotes(forgotten.clone()))?;
        self.store.sync()?;
        self.load_missing_votes(forgotten);
        self.queue_hellos();
        Ok(())
    }

    /// Stops voting for the rest of this incarnation, because the peer `by` knows another process with this device's
    /// id.
    pub(super) fn be_superseded(&mut self, by: DeviceId) {
        if !matches!(self.voting_status, VotingStatus::Superseded { .. }) {
            self.voting_status = VotingStatus::Superseded { by };
            self.replica.suspend_voting();
            self.queue_hellos();
        }
    }

    /// Notes up to which height a peer has accepted blocks. A peer that has lost votes itself is no witness.
    pub(super) fn note_witness(&mut self, from: DeviceId, hello: &Hello) -> Result<(), NodeError> {
        if hello.has_all_votes {
            self.witnesses.insert(from, hello.accepted)
        } else {
            self.witnesses.remove(&from)
        };
        self.consider_voting()
    }

    /// While this device is healing, applies the two rules in the module's header: it ends the healing, or allows or
    /// forbids voting at the open height.
    pub(super) fn consider_voting(&mut self) -> Result<(), NodeError> {
        if self.missing_votes == MissingVotes::Nothing
            || self.voting_status != VotingStatus::Healing
        {
            return Ok(());
        }
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        let (reported_heights, other_voters) = self.witness_reports(&voters);
        let open_height = self.state.height() + 1;
        // This rule is only for unknown votes. If their heights are known (`MissingVotes::Below`), `begin_next` ends
        // the healing.
        if let Some(accepted) = reported_heights.iter().max()
            && self.missing_votes == MissingVotes::Unknown
            && reported_heights.len() * 2 > other_voters
            && open_height >= accepted + 2
        {
            return self.resume_voting();
        }
        let all_others_have_votes =
            !reported_heights.is_empty() && reported_heights.len() == other_voters;
        let is_voter = voters.contains(&self.me.device);
        let could_vote = self.replica.may_vote();
        if !is_voter || (voters.len().is_multiple_of(2) && all_others_have_votes) {
            self.replica.resume_voting();
        } else {
            self.replica.suspend_voting();
        }
        if could_vote != self.replica.may_vote() {
            // A hello says whether its sender votes.
            self.queue_hellos();
        }
        Ok(())
    }

    /// Whether more than half of the other voters have reported the height up to which they accepted blocks.
    pub(super) fn has_heard_enough(&self) -> bool {
        let voters = self.state.configuration().voters().collect();
        let (heard, others) = self.witness_reports(&voters);
        heard.len() * 2 > others
    }

    /// The heights reported by the other voters that have all their votes, and the number of other voters.
    fn witness_reports(&self, voters: &BTreeSet<DeviceId>) -> (Vec<Height>, usize) {
        let others = voters.iter().filter(|&&voter| voter != self.me.device);
        let heard = others.clone().filter_map(|voter| self.witnesses.get(voter));
        (heard.copied().collect(), others.count())
    }

    /// The input that opens the next height. If the log knows that all missing votes are below this height, the healing
    /// ends here, and the votes at this height that survived the damage are restored.
    pub(super) fn begin_next(&mut self) -> Result<Begin<Ledger>, NodeError> {
        self.consider_voting()?;
        let mut begin = self.next_height();
        let MissingVotes::Below {
            height,
            promised,
            accepted,
        } = &self.missing_votes
        else {
            return Ok(begin);
        };
        if *height > begin.height || self.voting_status != VotingStatus::Healing {
            return Ok(begin);
        }
        let (height, promised, accepted) = (*height, *promised, accepted.clone());
        if height == begin.height {
            let is_unfit = accepted
                .as_ref()
                .is_some_and(|(_, block)| self.state.check(block).is_err());
            if is_unfit {
                // The accepted block does not follow this chain, so the surviving votes belong to another history.
                self.missing_votes = MissingVotes::Unknown;
                let unknown = Record::MissingVotes(MissingVotes::Unknown);
                self.store.append(&unknown)?;
                return Ok(begin);
            }
            if let Some(ballot) = promised {
                self.store.append(&Record::Promise { height, ballot })?;
                begin.promised = Some(ballot_in(ballot));
            }
            if let Some((ballot, block)) = accepted {
                self.accepted_here.insert(block.hash());
                begin.accepted = Some((ballot_in(ballot), block.clone()));
                self.store.append(&Record::Accepted { ballot, block })?;
            }
        }
        self.resume_voting()?;
        Ok(begin)
    }

    /// Ends the healing: records durably that the log holds every vote that can matter, and tells the peers.
    pub(super) fn resume_voting(&mut self) -> Result<(), NodeError> {
        tracing::info!(height = self.state.height(), "this device votes again");
        self.start_incarnation()?;
        self.store
            .append(&Record::MissingVotes(MissingVotes::Nothing))?;
        // The next hello says that this device has all its votes, and names the durable tip. If that tip were lower
        // than one reported earlier, the peers would conclude that this device went back in time.
        self.store.sync()?;
        let tip = (self.state.height(), self.state.tip());
        self.durable.synced_at(tip);
        self.missing_votes = MissingVotes::Nothing;
        self.voting_status = VotingStatus::Good;
        self.replica.remember();
        self.trusted = Configuration::default();
        self.orphaned_blocks = OrphanedBlocks::default();
        self.queue_hellos();
        Ok(())
    }

    /// Sends a new hello to every connected peer, because what they know about this device has changed.
    pub(super) fn queue_hellos(&mut self) {
        self.outgoing.without_hello.extend(self.peers.all_up());
        self.send_hellos();
    }
}

/// The first value of `Engine::trusted`: the `known` members together with those at the tip, if `device` is healing or
/// its log does not reach the block by which it joined. Otherwise it is empty.
///
/// Fails if `device` is not healing, was never removed, and is in neither list.
pub(super) fn trusted_members(
    state: &ChainState,
    device: DeviceId,
    healing: bool,
    known: &Configuration,
) -> Result<Configuration, NodeError> {
    if state.is_removed(device) {
        return Ok(Configuration::default());
    }
    let is_member = state.configuration().member(device).is_some();
    if healing || (!is_member && known.member(device).is_some()) {
        let all = known.members().chain(state.configuration().members());
        return Ok(Configuration::new(all.cloned()));
    }
    if is_member {
        Ok(Configuration::default())
    } else {
        Err(NodeError::Stranger {
            household: state.household().to_owned(),
        })
    }
}
