//! Works out the backup's votes. The backup runs no code, so the device that asks plays its part as a Paxos acceptor.
//!
//! The backup's vote at each height is in a *register*, an object that changes only by compare-and-swap. For each
//! question, the device reads the register, gives the message to the same [`Synod`] that every device runs, and swaps
//! in the new state. Only then does it have an answer.
//!
//! Any number of devices may do this at the same time. A swap succeeds only if the register still has the state on
//! which the answer is based, so all devices together act as one acceptor. With plain writes, two PCs that cannot reach
//! each other could both get the backup's vote for different blocks.
//!
//! After an error it is unknown whether the swap took place. Then the register is read again, and the same message is
//! processed again: if the swap did take place, the answer is the intended one, and nothing is written.

use kinfolio_chain::register::{Register, RegisterKey};
use kinfolio_chain::{DeviceId, Height, Incarnation, store};
use kinfolio_consensus::{Message, Output, Proposer, Record, Synod};
use kinfolio_transport::Ledger;

use super::{Registers, VoteError};
use crate::engine::{Question, ballot_in, ballot_out};

/// How often a question is retried after another device was faster, or after an error.
const ATTEMPTS: usize = 5;

/// The contents and the version of a register. `None` if it was never written.
type Known<V> = Option<(Register, V)>;

/// One device's access to the backup's votes.
pub struct Acceptor<R: Registers> {
    backup: DeviceId,
    registers: R,
    /// The last used register, so that it need not be read before each swap.
    known: Option<(RegisterKey, Known<R::Version>)>,
}

/// The result of processing a question.
struct Step {
    /// The synod's outputs. If there is something to write, the answer is not among them yet.
    answer: Vec<Output<Ledger>>,
    synod: Synod<Ledger>,
    /// The register that must be stored before the answer is sent, with the number by which the synod knows that write.
    write: Option<(u64, Register)>,
}

impl<R: Registers> Acceptor<R> {
    /// The votes of this backup in these registers.
    pub fn new(backup: DeviceId, registers: R) -> Self {
        Self {
            backup,
            registers,
            known: None,
        }
    }

    /// Checks that the store answers.
    ///
    /// # Errors
    /// If it does not.
    pub async fn is_there(&self) -> Result<(), VoteError<R::Error>> {
        self.registers
            .end()
            .await
            .map(drop)
            .map_err(VoteError::Store)
    }

    /// The answer to a question, once everything that the answer promises is in the store. `None` if there is nothing
    /// to answer, or if other devices won every swap. The engine then repeats the question.
    ///
    /// # Errors
    /// An error of the store, or of the data in it.
    pub async fn answer(
        &mut self,
        question: &Question,
    ) -> Result<Option<Message<Ledger>>, VoteError<R::Error>> {
        if let Message::Ask { read } = question.message {
            let height = self.highest_accepted(question.key).await?;
            return Ok(Some(Message::Seen { read, height }));
        }
        let key = question.key;
        let mut failure = None;
        if let Message::Accept { height, ballot, .. } = &question.message {
            // Votes imply history (invariant V): all earlier blocks must be in the store before the vote is.
            let stored = self.registers.keep(height - 1).await;
            stored.map_err(VoteError::Store)?;
            if ballot.round == 0 && !self.knows(key) {
                // Round 0 comes first, so the register is most likely empty, and reading it can be saved. If it has a
                // vote, the swap fails.
                self.known = Some((key, None));
            }
        }
        for _ in 0..ATTEMPTS {
            let known = match self.known.take().filter(|(known_key, _)| *known_key == key) {
                Some((_, known)) => known,
                None => match self.read(key).await {
                    Ok(known) => known,
                    Err(VoteError::Store(error)) => {
                        failure = Some(error);
                        continue;
                    }
                    Err(error) => return Err(error),
                },
            };
            let step = self.step(question, known.as_ref().map(|(register, _)| register))?;
            let Some((number, register)) = step.write else {
                self.known = Some((key, known));
                return Ok(first_message(step.answer));
            };
            let bytes = register.encode(key).into();
            let expected = known.map(|(_, version)| version);
            match self.registers.swap(&name(key), bytes, expected).await {
                Ok(Some(version)) => {
                    self.known = Some((key, Some((register, version))));
                    let mut synod = step.synod;
                    let mut answer = Vec::new();
                    synod.synced(number, &mut answer);
                    return Ok(first_message(answer));
                }
                // Another device has changed the register, so the next attempt reads it again.
                Ok(None) => {}
                Err(error) => failure = Some(error),
            }
        }
        match failure {
            Some(error) => Err(VoteError::Store(error)),
            None => Ok(None),
        }
    }

    /// Whether the register `key` is the cached one.
    fn knows(&self, key: RegisterKey) -> bool {
        self.known
            .as_ref()
            .is_some_and(|(known_key, _)| *known_key == key)
    }

    /// A height at or above every height at which the backup has accepted a block. All blocks below it are decided; the
    /// block at this height may only be accepted.
    ///
    /// The block below is stored before each vote, so no vote can be above the end of the stored blocks.
    async fn highest_accepted(&self, key: RegisterKey) -> Result<Height, VoteError<R::Error>> {
        let end = self.registers.end().await.map_err(VoteError::Store)?;
        let register = self.read(RegisterKey { height: end, ..key }).await?;
        let accepted = register.is_some_and(|(register, _)| register.accepted.is_some());
        Ok(if accepted { end } else { end.saturating_sub(1) })
    }

    async fn read(&self, key: RegisterKey) -> Result<Known<R::Version>, VoteError<R::Error>> {
        let name = name(key);
        let found = self.registers.read(&name).await;
        let Some((bytes, version)) = found.map_err(VoteError::Store)? else {
            return Ok(None);
        };
        match Register::decode(key, bytes) {
            Ok(register) => Ok(Some((register, version))),
            Err(reason) => Err(VoteError::Unreadable {
                name,
                height: key.height,
                reason,
            }),
        }
    }

    /// Processes a question in a new synod that starts from the register `before`. Nothing is stored yet.
    fn step(
        &self,
        question: &Question,
        before: Option<&Register>,
    ) -> Result<Step, VoteError<R::Error>> {
        let mut begin = question.begin.clone();
        begin.promised = before.map(|register| ballot_in(register.promised));
        let accepted = before.and_then(|register| register.accepted.clone());
        begin.accepted = accepted.map(|(ballot, block)| (ballot_in(ballot), block));
        let incarnation = Incarnation {
            counter: 0,
            nonce: 0,
        };
        let mut synod = Synod::new(Proposer {
            device: self.backup,
            incarnation,
        });
        synod.begin(begin);
        let mut answer = Vec::new();
        let from = match &question.message {
            Message::Prepare { ballot, .. } | Message::Accept { ballot, .. } => {
                ballot.proposer.device
            }
            _ => self.backup,
        };
        synod.receive(from, question.message.clone(), &mut answer);
        let mut write = None;
        for output in &answer {
            match output {
                Output::Persist(number, record) => {
                    write = Some((*number, register_after(before, record)));
                }
                Output::Alarm { height, .. } => {
                    return Err(VoteError::TwoBlocks { height: *height });
                }
                _ => {}
            }
        }
        Ok(Step {
            answer,
            synod,
            write,
        })
    }
}

/// The register that results from adding `record` to `before`.
fn register_after(before: Option<&Register>, record: &Record<Ledger>) -> Register {
    match record {
        Record::Promise { ballot, .. } => Register {
            promised: ballot_out(*ballot),
            accepted: before.and_then(|register| register.accepted.clone()),
        },
        Record::Accepted { ballot, block } => {
            let ballot: store::Ballot = ballot_out(*ballot);
            Register {
                promised: ballot,
                accepted: Some((ballot, block.clone())),
            }
        }
    }
}

/// The first message that the synod sends, which is its answer to the question.
fn first_message(answer: Vec<Output<Ledger>>) -> Option<Message<Ledger>> {
    answer.into_iter().find_map(|output| match output {
        Output::Send { message, .. } => Some(message),
        _ => None,
    })
}

/// The name of a register. Each branch has its own registers.
pub(crate) fn name(key: RegisterKey) -> String {
    format!("{}/{:020}", key.branch.epoch, key.height)
}

#[cfg(test)]
mod tests;
