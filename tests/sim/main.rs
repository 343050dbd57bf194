//! Whole households on simulated disks and networks, in virtual time: the shipped engine and log,
//! and every fault that a seed can think of. Four kinds: mixed faults of devices and networks;
//! households that lose most of their voters, go on without them, and come together again;
//! households whose bucket votes, with the shipped acceptor over a store that loses answers; and
//! households whose devices take turns, with a backup that carries their pending edits.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod backup;
mod checker;
mod coincident;
mod device;
mod disk;
mod history;
mod household;
mod mutants;
mod naive;
mod plan;
mod prng;
mod seeds;
mod store;
mod tally;
mod transcript;
mod world;
