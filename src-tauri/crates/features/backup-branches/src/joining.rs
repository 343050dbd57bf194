//! Adopts the photos and edits of other branches into a ledger, each once. `docs/internals/ledger.md` has the rules. A
//! restore and a running device both read with [`Others`], and decide with an [`Adopter`].

mod adopting;
pub mod held;
mod lines;
pub mod news;
mod reading;

pub use adopting::{Adopter, Findings, RESTORE, WaitReason, Waiting, empty_copy, has};
pub use lines::Line;
pub use reading::{Gap, Others, Own, read_bundle};
