//! Tidy up and its proposals, photos that look alike, stacks and highlights.

mod highlights;
mod look_alikes;
pub(crate) mod proposals;
