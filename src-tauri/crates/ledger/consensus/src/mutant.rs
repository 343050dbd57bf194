//! Deliberate faults of the protocol, one at a time. Each is a mistake of an earlier draft or of
//! another implementation. Compiled only for tests that show that the checker or the simulator
//! finds it.

/// A deliberate fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mutant {
    /// A promise is sent before it is durable.
    PromiseNotSynced,
    /// An acceptance is sent before it is durable.
    AcceptanceNotSynced,
    /// A device counts its own acceptance before it is durable.
    OwnVoteEarly,
    /// An owner sends round 0 again after a restart, whatever it has promised since.
    RoundZeroAgain,
    /// Any device may send round 0, and its messages are accepted.
    RoundZeroOfStranger,
    /// After a restart a device continues the ballot of its earlier incarnation.
    BallotResumed,
    /// A proposer ignores the accepted blocks that a quorum reports.
    NoAdoption,
    /// Of several accepted blocks, the one with the lowest ballot is adopted.
    LowestAdopted,
    /// A promise omits what was accepted.
    VoteHidden,
    /// A majority is one voter too small.
    QuorumTooSmall,
    /// A ballot below the promise is accepted.
    PromiseBroken,
    /// A change of voters is decided by the new voters alone.
    NewVotersAlone,
    /// A device votes above the open height.
    VoteWithoutHistory,
    /// A device continues to vote after it learned that its disk went back in time.
    RestoredDiskVotes,
    /// A read is answered from this device's tip without asking others.
    ReadsUnasked,
}

impl Mutant {
    /// All faults.
    pub const ALL: [Self; 15] = [
        Self::PromiseNotSynced,
        Self::AcceptanceNotSynced,
        Self::OwnVoteEarly,
        Self::RoundZeroAgain,
        Self::RoundZeroOfStranger,
        Self::BallotResumed,
        Self::NoAdoption,
        Self::LowestAdopted,
        Self::VoteHidden,
        Self::QuorumTooSmall,
        Self::PromiseBroken,
        Self::NewVotersAlone,
        Self::VoteWithoutHistory,
        Self::RestoredDiskVotes,
        Self::ReadsUnasked,
    ];
}
