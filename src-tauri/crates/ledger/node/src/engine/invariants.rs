//! Rules that hold between two turns of an engine. The simulator checks them after each one.

use kinfolio_chain::Payload;
use kinfolio_chain::store::Store;

use super::{Engine, VotingStatus};

impl<S: Store> Engine<S> {
    /// Compares the parts of the engine with each other.
    ///
    /// # Errors
    /// The first rule that does not hold.
    pub fn check_invariants(&self) -> Result<(), &'static str> {
        let next_seq_in_chain = self.state.next_seq(self.me.device, self.me.incarnation);
        let open_height = self.state.height() + 1;
        let may_vote = matches!(
            self.voting_status,
            VotingStatus::Good | VotingStatus::Healing
        );
        let unsigned = self.own.unsigned.iter().flat_map(|(_, payloads)| payloads);
        let rules = [
            (
                self.durable.tip().0 < open_height,
                "the durable part of the chain is longer than the chain",
            ),
            (
                next_seq_in_chain <= self.own.next_seq,
                "the chain has an edit of this incarnation that it has not signed",
            ),
            (
                self.replica.accepted_height() <= open_height,
                "there is a vote above the open height",
            ),
            (
                may_vote || !self.replica.may_vote(),
                "a device that has lost its vote still votes",
            ),
            (
                self.own.unsigned_bytes == unsigned.map(Payload::encoded_len).sum::<usize>(),
                "the bytes of unsigned edits are counted wrong",
            ),
        ];
        let broken = rules.into_iter().find(|(holds, _)| !holds);
        broken.map_or(Ok(()), |(_, rule)| Err(rule))
    }
}
