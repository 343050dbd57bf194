//! A device that lost some of its own votes. It follows the chain and writes edits, but does not
//! vote until the lost votes can no longer matter (invariant A).
//!
//! A device votes at a height only after the block below is decided, so a majority of voters had
//! accepted that block. More than half of the *other* voters know of it. Once this device has heard
//! from that many of them, it knows that its lost votes are at most one above the highest height at
//! which any of them has accepted a block. From the next height on it votes normally.
//!
//! If the number of voters is even, any two majorities share two devices. Then a single device
//! without its votes does no harm: it may vote as soon as all others have said that they have all
//! their votes. So a household of two can continue. The same holds for a device that has no vote at
//! a height and is asked only because the block there would give it one: the existing voters alone
//! prevent two different decisions. In both cases the device counts as one that lost votes until it
//! is past that height.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::store::salvage::OrphanedBlocks;
use kinfolio_chain::store::{MissingVotes, Record, Store};
use kinfolio_chain::{ChainState, Configuration, DeviceId, Height, Incarnation, Owner};
use kinfolio_consensus::Begin;
use kinfolio_transport::{Hello, Ledger, Sighting};

use super::carry_out::ballot_in;
use super::{Engine, VotingStatus};
use crate::error::NodeError;

/// The height up to which each device that has all its votes has accepted blocks, as reported to
/// this incarnation.
pub(super) type Witnesses = BTreeMap<DeviceId, Height>;

impl<S: Store> Engine<S> {
    /// Whether the log holds every vote that this device ever gave.
    pub(super) fn has_all_votes(&self) -> bool {
        self.missing_votes == MissingVotes::Nothing && self.standing == VotingStatus::Good
    }

    /// During a repair this device also accepts messages from the members of its last run: its
    /// ledger may be from before they joined.
    pub(crate) fn trust(&mut self, known: &Configuration) {
        if self.is_healing() {
            let all = known.members().chain(self.trusted_devices().members());
            self.trusted = Configuration::new(all.cloned());
        }
    }

    /// Updates the trusted devices after a change of the members.
    pub(super) fn keep_trusting(&mut self) {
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

    /// The devices that this one communicates with: the members and the additionally trusted
    /// devices.
    pub fn trusted_devices(&self) -> &Configuration {
        if self.trusted.is_empty() {
            self.state.configuration()
        } else {
            &self.trusted
        }
    }

    /// Starts with the missing votes that the log reports.
    pub(super) fn load_missing_votes(&mut self, missing_votes: MissingVotes) {
        if missing_votes != MissingVotes::Nothing {
            self.missing_votes = missing_votes;
            self.standing = VotingStatus::Healing;
            self.replica.suspend_voting();
        }
    }

    /// Checks what another device has seen of this one. If that is more than this log knows, the
    /// disk went back in time.
    pub(super) fn check_own_past(
        &mut self,
        from: DeviceId,
        seen: Sighting,
    ) -> Result<(), NodeError> {
        let life = self.me.incarnation;
        if seen.incarnation.counter >= life.counter && seen.incarnation != life {
            if seen.lives {
                // Another device uses this id.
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

    /// Whether this is another incarnation of this device that is not older than the present one.
    pub(super) fn is_later_self(&self, author: Owner) -> bool {
        author != self.me
            && author.device == self.me.device
            && author.incarnation.counter >= self.me.incarnation.counter
    }

    /// Ends this incarnation, so that the next one comes after the one that device `by` knows.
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

    /// Gives no vote in this incarnation, as if all votes were lost. The log does not record that
    /// unless something is written.
    pub fn suspend_votes(&mut self) {
        self.load_missing_votes(MissingVotes::Unknown);
    }

    /// Any vote may be missing from the log. From here on no earlier vote counts until the others
    /// have reported their heights. If there are no others, the user must confirm
    /// (`Engine::recover`): this may be a copy, or may lack blocks that the household has decided
    /// since.
    ///
    /// # Errors
    /// If the log cannot be written.
    pub fn forget_votes(&mut self) -> Result<(), NodeError> {
        // A copy that was made during a repair knows its votes only up to then.
        let is_repaired = self.is_healing() && self.missing_votes != MissingVotes::Unknown;
        if !self.has_all_votes() && !is_repaired {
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

    /// This device must stop using its id.
    pub(super) fn be_superseded(&mut self, by: DeviceId) {
        if !matches!(self.standing, VotingStatus::Superseded { .. }) {
            self.standing = VotingStatus::Superseded { by };
            self.replica.suspend_voting();
            self.queue_hellos();
        }
    }

    /// Notes up to which height another device has accepted blocks.
    pub(super) fn note_witness(&mut self, from: DeviceId, hello: &Hello) -> Result<(), NodeError> {
        if hello.has_all_votes {
            self.witnesses.insert(from, hello.accepted)
        } else {
            self.witnesses.remove(&from)
        };
        self.consider_voting()
    }

    /// Resumes voting if that is safe.
    pub(super) fn consider_voting(&mut self) -> Result<(), NodeError> {
        if self.missing_votes == MissingVotes::Nothing || self.standing != VotingStatus::Healing {
            return Ok(());
        }
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        let (heard, others) = self.heard(&voters);
        let open = self.state.height() + 1;
        // If the missing votes are known, so is the height from which on they no longer matter.
        if let Some(accepted) = heard.iter().max()
            && self.missing_votes == MissingVotes::Unknown
            && heard.len() * 2 > others
            && open >= accepted + 2
        {
            return self.resume_voting();
        }
        let all_remember = !heard.is_empty() && heard.len() == others;
        let votes_here = voters.contains(&self.me.device);
        let voted = self.replica.may_vote();
        if !votes_here || (voters.len().is_multiple_of(2) && all_remember) {
            self.replica.resume_voting();
        } else {
            self.replica.suspend_voting();
        }
        if voted != self.replica.may_vote() {
            self.queue_hellos();
        }
        Ok(())
    }

    /// Whether enough of the other voters have reported the height up to which they accepted
    /// blocks.
    pub(super) fn has_heard_enough(&self) -> bool {
        let voters = self.state.configuration().voters().collect();
        let (heard, others) = self.heard(&voters);
        heard.len() * 2 > others
    }

    /// The heights reported by the other voters that have all their votes, and the number of other
    /// voters.
    fn heard(&self, voters: &BTreeSet<DeviceId>) -> (Vec<Height>, usize) {
        let others = voters.iter().filter(|&&one| one != self.me.device);
        let heard = others.clone().filter_map(|one| self.witnesses.get(one));
        (heard.copied().collect(), others.count())
    }

    /// The input that opens the next height. A vote at that height that survived the damage to the
    /// log is restored.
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
        if *height > begin.height || self.standing != VotingStatus::Healing {
            return Ok(begin);
        }
        let (height, promised, accepted) = (*height, *promised, accepted.clone());
        if height == begin.height {
            let unfit = accepted
                .as_ref()
                .is_some_and(|(_, block)| self.state.check(block).is_err());
            if unfit {
                // This is not the chain in which it voted.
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

    /// From here on the log holds every vote that can matter.
    pub(super) fn resume_voting(&mut self) -> Result<(), NodeError> {
        tracing::info!(height = self.state.height(), "this device votes again");
        self.start_incarnation()?;
        self.store
            .append(&Record::MissingVotes(MissingVotes::Nothing))?;
        // The others are told of this, and of a durable tip. Otherwise they would conclude that
        // this device went back in time.
        self.store.sync()?;
        let tip = (self.state.height(), self.state.tip());
        self.durable.synced_at(tip);
        self.missing_votes = MissingVotes::Nothing;
        self.standing = VotingStatus::Good;
        self.replica.remember();
        self.trusted = Configuration::default();
        self.orphaned_blocks = OrphanedBlocks::default();
        self.queue_hellos();
        Ok(())
    }

    /// Sends new hellos, because what the others know about this device has changed.
    pub(super) fn queue_hellos(&mut self) {
        self.outgoing.without_hello.extend(self.peers.all_up());
        self.send_hellos();
    }
}

/// The devices that this one communicates with besides the members at the tip of its log. There are
/// none, unless the log does not yet reach the block by which this device joined, or has a gap.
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
