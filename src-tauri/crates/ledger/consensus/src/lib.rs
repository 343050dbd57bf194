//! Consensus without a leader: one synod (single-decree Paxos) per height of the chain. Its value
//! is the whole block.
//!
//! Pure: [`Replica::step`] takes the time and one [`Input`], and returns [`Output`]s. Nothing here
//! reads a clock, uses system randomness, does I/O, or depends on the order of a hash map. The
//! caller carries out the outputs and reports back. Before a block is passed in, the caller must
//! check its format, its signatures and whether it may follow the chain.
//!
//! There are three parts, and each knows less than the one that contains it. [`Synod`] keeps the
//! votes of one height; safety depends only on it. `Pace` decides when to bid; only speed depends
//! on it. `Reads` finds out what a read must wait for.
//!
//! `PROTOCOL.md` in this crate describes the messages, what must be durable before each one, and
//! the invariants (cited here by their letters) with their proofs.

mod ballot;
mod message;
#[cfg(feature = "mutants")]
mod mutant;
mod pace;
mod reads;
mod replica;
mod synod;

pub use ballot::{Ballot, Proposer, Types};
pub use message::{Begin, Input, Lsn, Message, Micros, Output, Record, Vote};
#[cfg(feature = "mutants")]
pub use mutant::Mutant;
pub use replica::Replica;
pub use synod::Synod;

#[cfg(test)]
mod tests;
