//! Runs the consensus replica and carries out its outputs: appends votes to the log, sends messages, builds blocks and
//! applies decided ones. Every input of the replica goes through `Engine::drive`.
//!
//! The replica has no disk and no network, and knows blocks only as values. This module connects it to the rest of the
//! engine, and converts between its types and those of the log.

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
                    Output::Send { to, message } if self.is_backup(to) => {
                        self.queue_for_backup(clock.now, message);
                    }
                    Output::Send { to, message } => self.send(to, PeerMessage::Synod(message)),
                    Output::Build { .. } => {
                        let block = Arc::new(self.build(clock)?);
                        inputs.push_back(Input::Propose(block));
                    }
                    Output::Decide { block, .. } => {
                        let left_behind = self.decided(clock, &block)?;
                        inputs.extend(left_behind.into_iter().map(Input::Away));
                        inputs.push_back(Input::WantToBid(self.has_edits_to_propose()));
                        inputs.push_back(Input::Begin(self.begin_next()?));
                    }
                    Output::Outbid { .. } => {
                        self.counts.duels += 1;
                        // The winner of the ballot can include this device's edits.
                        self.send_again();
                    }
                    Output::Behind { device, .. } => self.send_tip(device),
                    // The backup sends no blocks on request. What it has accepted is settled height by height.
                    Output::Missing { device, .. } if self.is_backup(device) => {}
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
        self.retry_early_accept(clock)
    }

    /// Appends a vote of the replica to the log. The replica learns later, by `lsn`, that the vote is durable.
    pub(super) fn persist(&mut self, lsn: Lsn, record: Record<Ledger>) -> Result<(), NodeError> {
        self.start_incarnation()?;
        let record = match record {
            Record::Promise { height, ballot } => store::Record::Promise {
                height,
                ballot: ballot_out(ballot),
            },
            Record::Accepted { ballot, block } => {
                self.accepted_here.insert(block.hash());
                self.note_joining_backup(&block);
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
                let missing_votes = store::Record::MissingVotes(MissingVotes::Unknown);
                self.store.append(&missing_votes)?;
            }
            self.incarnation_written = true;
            self.durable.incarnation_written();
        }
        Ok(())
    }

    /// Applies a decided block, which was built here or checked on arrival: appends it to the log, advances the chain,
    /// and answers the callers whose edits are in it.
    ///
    /// Returns the devices that no longer count as within reach, because the block starts an epoch.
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
            self.durable.request_sync();
        }
        // These three describe the chain before the block.
        let config_hash_before = self.state.config_hash();
        let me = self.state.configuration().member(self.me.device);
        let was_voter = me.is_some_and(|me| matches!(me.role, Role::Voter | Role::Silent));
        let void_change = self.change_to_write_again(block);
        let followed = self.state.follow(block);
        let task_outcomes = followed.map_err(|refusal| NodeError::Unfit { height, refusal })?;
        self.accepted_here.clear();
        self.forget_joining_backup();
        self.counts.blocks += 1;
        if block.batches().iter().any(|batch| batch.author == self.me) {
            self.own.wrote_at = height;
        }
        self.note_authors(block);
        let (stored_before, own_edits_before) = (self.mempool.stored(), self.mempool.own_edits());
        let receipts = self.mempool.settle(block, &self.state, &task_outcomes);
        let has_progressed =
            self.mempool.stored() != stored_before || self.mempool.own_edits() != own_edits_before;
        // Batches that did not fit into the last message may fit into the next one.
        if self.own.has_more && has_progressed {
            self.send_again();
        }
        if let Some((change, edit)) = void_change
            && receipts.iter().all(|(_, receipt)| receipt.first != edit)
        {
            // No caller waits for this change, so nobody else would notice that it is void and write it again.
            self.write_again(clock, change)?;
        }
        let receipts = receipts.into_iter();
        self.actions
            .extend(receipts.map(|(ticket, receipt)| Action::Acknowledge(ticket, receipt)));
        if stored_before > 0 && self.mempool.stored() == 0 {
            // The pending log is deleted now, and the blocks become this device's only copy of its edits.
            self.store.sync()?;
        }
        self.store.settle(&self.state)?;
        if self.state.config_hash() != config_hash_before {
            self.update_trusted();
            if self.state.is_removed(self.me.device) {
                self.be_removed();
            }
            self.forget_strangers(clock)?;
            // A device whose vote was needed for this decision may soon be gone, so the decision must become durable
            // here.
            self.durable.request_sync();
        }
        // Observers are not told of an epoch here. A device that changes to another branch says so in its hello, and a
        // tip of the new branch that arrived earlier would look like a conflicting block.
        if block.header().proposer == self.me && block.epoch().is_none() {
            self.notify_observers(block);
        }
        self.begin_branch(block, was_voter)
    }
}

/// Converts the chain's type for a device in one incarnation to the replica's type.
pub(super) fn proposer(owner: Owner) -> Proposer<Ledger> {
    Proposer {
        device: owner.device,
        incarnation: owner.incarnation,
    }
}

/// Converts a stored ballot to the replica's type.
pub(crate) fn ballot_in(ballot: store::Ballot) -> Ballot<Ledger> {
    Ballot {
        round: ballot.round,
        proposer: proposer(ballot.proposer),
    }
}

/// Converts a ballot of the replica to the stored type.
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
