//! Computes the state from the records of a log in order. Pure: the log in memory, the log on disk
//! and the verifier all use it.

use std::sync::Arc;

use crate::apply::{ChainState, Inspection, Refusal};
use crate::block::Block;
use crate::id::{BlockHash, Height};
use crate::store::fault::Damage;
use crate::store::{Ballot, Record, Recovered};

/// The state of a log between two of its records.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replay {
    /// What is known so far.
    pub(crate) known: Recovered,
    /// Blocks accepted above the tip. There is more than one if several ballots competed.
    candidates: Vec<Candidate>,
    /// Whether signatures and Merkle roots are checked, too.
    thorough: bool,
}

/// Offset and length of a frame in its file.
pub(crate) type FrameRange = (u32, u32);

#[derive(Clone, Debug)]
struct Candidate {
    /// `None` for a block on which this device has not voted.
    ballot: Option<Ballot>,
    block: Arc<Block>,
    place: FrameRange,
    /// Known results about the block, for a thorough replay.
    inspection: Option<Arc<Inspection>>,
}

/// A block that was decided, and the position of its record.
pub(crate) struct Decision {
    pub(crate) block: Arc<Block>,
    pub(crate) place: FrameRange,
}

impl Replay {
    /// Continues from a snapshot of the chain.
    pub(crate) fn resume(known: Recovered) -> Self {
        Self {
            known,
            ..Self::default()
        }
    }

    /// A replay that checks everything.
    pub(crate) fn thorough() -> Self {
        Self {
            thorough: true,
            ..Self::default()
        }
    }

    /// Applies one record and returns the blocks that it decides.
    ///
    /// Unless the replay is thorough, only the position of a block in the chain is checked. This
    /// device checked the rest before it wrote the record, and the checksum of the record is valid.
    ///
    /// A block whose parent is an accepted block decides that parent, because no device accepts a
    /// block above an undecided height (votes imply history). So the record of a decision need not
    /// be synced.
    pub(crate) fn follow(
        &mut self,
        record: &Record,
        place: FrameRange,
    ) -> Result<Vec<Decision>, Damage> {
        self.follow_inspected(record, place, None)
    }

    /// Like [`Replay::follow`], with known results about the record's block.
    pub(crate) fn follow_inspected(
        &mut self,
        record: &Record,
        place: FrameRange,
        inspection: Option<Inspection>,
    ) -> Result<Vec<Decision>, Damage> {
        let inspection = inspection.map(Arc::new);
        let candidate = |ballot, block: &Arc<Block>| Candidate {
            ballot,
            block: Arc::clone(block),
            place,
            inspection,
        };
        self.known.sealed = matches!(record, Record::Seal { .. });
        match record {
            Record::Incarnation(incarnation) => self.known.incarnation = Some(*incarnation),
            Record::Promise { height, ballot } => {
                if *height == self.next_height() {
                    self.known.promised = self.known.promised.max(Some(*ballot));
                }
            }
            Record::Accepted { ballot, block } => {
                return self.propose(candidate(Some(*ballot), block));
            }
            Record::Decided { height, hash } => {
                if *height >= self.next_height() {
                    return self.decide(*height, *hash).map(|decided| vec![decided]);
                }
            }
            Record::Learned(block) => {
                let mut decided = self.propose(candidate(None, block))?;
                decided.push(self.decide(block.height(), block.hash())?);
                return Ok(decided);
            }
            Record::MissingVotes(missing_votes) => self.known.missing_votes = missing_votes.clone(),
            Record::Pending(_) | Record::Carried(_) | Record::Seal { .. } => {}
        }
        Ok(Vec::new())
    }

    /// Whether there are no votes about an open height, so that a snapshot is complete.
    pub(crate) fn is_between_heights(&self) -> bool {
        self.known.promised.is_none() && self.candidates.is_empty()
    }

    /// Adds a block that may be decided at the next height. A block above the next height decides
    /// the one below it.
    fn propose(&mut self, candidate: Candidate) -> Result<Vec<Decision>, Damage> {
        let Candidate { ballot, block, .. } = &candidate;
        let mut decided = Vec::new();
        if block.height() == self.next_height() + 1 {
            decided.push(self.decide(self.next_height(), block.header().prev)?);
        }
        let height = block.height();
        let expected = self.next_height();
        if height != expected {
            let refusal = Refusal::Height {
                expected,
                got: height,
            };
            return Err(Damage::Refused { height, refusal });
        }
        self.known.promised = self.known.promised.max(*ballot);
        let before = self.known.accepted.as_ref().map(|(before, _)| *before);
        if let Some(ballot) = ballot.filter(|ballot| before <= Some(*ballot)) {
            self.known.accepted = Some((ballot, Arc::clone(block)));
        }
        self.candidates.push(candidate);
        Ok(decided)
    }

    fn decide(&mut self, height: Height, hash: BlockHash) -> Result<Decision, Damage> {
        let those = self
            .candidates
            .iter()
            .filter(|one| one.block.hash() == hash);
        let Some(chosen) = those.max_by_key(|one| one.ballot).cloned() else {
            return Err(Damage::Undecidable { height });
        };
        let refused = |refusal| Damage::Refused { height, refusal };
        match &mut self.known.state {
            Some(state) if self.thorough => {
                let applied = match &chosen.inspection {
                    Some(inspection) => state.apply_inspected(&chosen.block, inspection),
                    None => state.apply(&chosen.block),
                };
                applied.map_err(refused)?;
            }
            Some(state) => {
                state.follow(&chosen.block).map_err(refused)?;
            }
            None => self.known.state = Some(ChainState::found(&chosen.block).map_err(refused)?),
        }
        self.candidates.clear();
        self.known.promised = None;
        self.known.accepted = None;
        Ok(Decision {
            block: chosen.block,
            place: chosen.place,
        })
    }

    fn next_height(&self) -> Height {
        self.known
            .state
            .as_ref()
            .map_or(0, |state| state.height() + 1)
    }
}
