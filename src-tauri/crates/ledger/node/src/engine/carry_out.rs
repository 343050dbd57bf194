//! Carries out the replica's outputs in order: first persist, then send once it is durable.

use std::collections::VecDeque;
use std::sync::Arc;

use kinfolio_chain::store::{self, MissingVotes, Store};
use kinfolio_chain::{Block, DeviceId, Owner, Role};
use kinfolio_consensus::{Ballot, Input, Lsn, Output, Proposer, Record};
use kinfolio_transport::{Ledger, PeerMessage};

use super::{Action, Clock, Engine};
use crate::error::NodeError;

impl<S: Store> Engine<S> {
    /// Gives the replica one input and carries out the outputs, until there are no more.
    pub(super) fn drive(&mut self, clock: Clock, input: Input<Ledger>) -> Result<(), NodeError> {
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            for output in self.replica.step(clock.now, input) {
                match output {
                    Output::Persist(lsn, record) => self.persist(lsn, record)?,
                    Output::Send { to, message } if self.is_bucket(to) => {
                        self.ask_bucket(clock.now, message);
                    }
                    Output::Send { to, message } => self.send(to, PeerMessage::Synod(message)),
                    Output::Build { .. } => {
                        let block = Arc::new(self.build(clock)?);
                        inputs.push_back(Input::Propose(block));
                    }
                    Output::Decide { block, .. } => {
                        let cut_at_fork = self.decided(clock, &block)?;
                        inputs.extend(cut_at_fork.into_iter().map(Input::Away));
                        inputs.push_back(Input::WantToBid(self.has_edits_to_propose()));
                        inputs.push_back(Input::Begin(self.begin_next()?));
                    }
                    Output::Outbid { .. } => {
                        self.counts.duels += 1;
                        self.send_again();
                    }
                    Output::Behind { device, .. } => self.send_tip(device),
                    // What the bucket has accepted is settled height by height.
                    Output::Missing { device, .. } if self.is_bucket(device) => {}
                    Output::Missing { device, height } => self.catch_up.want(device, height),
                    Output::Readable { read, height } => self.actions.push(Action::Readable {
                        ticket: read,
                        height,
                    }),
                    Output::WakeAt(at) => self.replica_wake_at = Some(at),
                    Output::Alarm {
                        height,
                        ballot,
                        blocks,
                    } => {
                        let device = ballot.proposer.device;
                        return Err(NodeError::TwoBlocks {
                            height,
                            device,
                            blocks,
                        });
                    }
                }
            }
        }
        self.consider_voting()?;
        if self.replica_wake_at.is_some_and(|at| at <= clock.now) {
            self.replica_wake_at = None;
        }
        self.catch_up_with_votes(clock)
    }

    pub(super) fn persist(&mut self, lsn: Lsn, record: Record<Ledger>) -> Result<(), NodeError> {
        self.start_incarnation()?;
        let record = match record {
            Record::Promise { height, ballot } => store::Record::Promise {
                height,
                ballot: ballot_out(ballot),
            },
            Record::Accepted { ballot, block } => {
                self.accepted_here.insert(block.hash());
                self.notice_bucket(&block);
                store::Record::Accepted {
                    ballot: ballot_out(ballot),
                    block,
                }
            }
        };
        self.store.append(&record)?;
        self.durable.appended(lsn);
        Ok(())
    }

    /// Writes this incarnation into the log once, before its first other record.
    pub(super) fn start_incarnation(&mut self) -> Result<(), NodeError> {
        if !self.incarnation_written {
            let incarnation = self.me.incarnation;
            self.store
                .append(&store::Record::Incarnation(incarnation))?;
            // If the log does not record the missing votes yet, it does from here on.
            if self.missing_votes == MissingVotes::Unknown {
                let forgotten = store::Record::MissingVotes(MissingVotes::Unknown);
                self.store.append(&forgotten)?;
            }
            self.incarnation_written = true;
            self.durable.incarnation_written();
        }
        Ok(())
    }

    /// Handles a decided block, which was built here or checked on arrival. Returns the devices
    /// that are no longer within reach because the block starts an epoch.
    pub(super) fn decided(
        &mut self,
        clock: Clock,
        block: &Arc<Block>,
    ) -> Result<Vec<DeviceId>, NodeError> {
        let (height, hash) = (block.height(), block.hash());
        if self.accepted_here.contains(&hash) {
            self.store
                .append(&store::Record::Decided { height, hash })?;
        } else {
            self.start_incarnation()?;
            self.store
                .append(&store::Record::Learned(Arc::clone(block)))?;
            self.durable.learned();
        }
        let members = self.state.config_hash();
        let me = self.state.configuration().member(self.me.device);
        let voted = me.is_some_and(|me| matches!(me.role, Role::Voter | Role::Silent));
        let overtaken = self.overtaken_in(block);
        let followed = self.state.follow(block);
        let judged = followed.map_err(|refusal| NodeError::Unfit { height, refusal })?;
        self.accepted_here.clear();
        self.forget_newcomer();
        self.counts.blocks += 1;
        if block.batches().iter().any(|batch| batch.author == self.me) {
            self.own.wrote_at = height;
        }
        self.note_authors(block);
        let before = (self.mempool.stored(), self.mempool.own_edits());
        let told = self.mempool.settle(block, &self.state, &judged);
        if self.own.has_more && before != (self.mempool.stored(), self.mempool.own_edits()) {
            self.send_again();
        }
        if let Some((change, edit)) = overtaken
            && told.iter().all(|(_, receipt)| receipt.first != edit)
        {
            // No user waits for the answer that this change is void, so nobody else would write it
            // again.
            self.write_again(clock, change)?;
        }
        let told = told.into_iter();
        self.actions
            .extend(told.map(|(ticket, receipt)| Action::Acknowledge(ticket, receipt)));
        if before.0 > 0 && self.mempool.stored() == 0 {
            // The pending log is deleted now, and the blocks become this device's only copy of its edits.
            self.store.sync()?;
        }
        self.store.settle(&self.state)?;
        if self.state.config_hash() != members {
            self.keep_trusting();
            if self.state.is_removed(self.me.device) {
                self.be_removed();
            }
            self.forget_strangers(clock)?;
            // A device whose vote was needed for this decision may soon be gone.
            self.durable.learned();
        }
        // A device that changes to another branch says so in its hello. A tip of the new branch
        // that arrives before would look like a fork.
        if block.header().proposer == self.me && block.epoch().is_none() {
            self.notify_observers(block);
        }
        self.begin_branch(block, voted)
    }
}

pub(super) fn proposer(owner: Owner) -> Proposer<Ledger> {
    Proposer {
        device: owner.device,
        incarnation: owner.incarnation,
    }
}

pub(crate) fn ballot_in(ballot: store::Ballot) -> Ballot<Ledger> {
    Ballot {
        round: ballot.round,
        proposer: proposer(ballot.proposer),
    }
}

pub(crate) fn ballot_out(ballot: Ballot<Ledger>) -> store::Ballot {
    let Proposer {
        device,
        incarnation,
    } = ballot.proposer;
    store::Ballot {
        round: ballot.round,
        proposer: Owner {
            device,
            incarnation,
        },
    }
}
