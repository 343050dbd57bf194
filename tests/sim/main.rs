//! Whole households on simulated disks and networks, in virtual time: the shipped engine and log,
//! and every fault that a seed can think of. Four kinds: mixed faults of devices and networks;
//! households that lose most of their voters, go on without them, and come together again;
//! households whose bucket votes, with the shipped acceptor over a store that loses answers; and
//! households whose devices take turns, with a backup that carries their pending edits.
//!
//! Power fails. Disks are full, slow, damaged or put back from earlier. Links break, or can be dialled from one side
//! only. Hellos and tips get lost on an idle chain. Majorities and backups are lost, and people remove devices or
//! continue without others. `make test` plays some hundred households. `make soak` plays three times as many, and then
//! as many as fit into its time.
//!
//! Where devices take turns, the bundles in the backup are late, damaged or lost. In the end all devices meet, or one
//! is destroyed, or all are destroyed and restored. The chain must then have each edit once, after what its author had
//! seen, and in the order that the devices showed. The order is not checked where a predecessor was lost, a library was
//! put back or the ledger forked.
//!
//! Some errors show in only one household of a million, which is what the long runs of `seeds::small` are for. They do
//! not cover long histories or households with many devices. The other kinds of seeds do.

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
