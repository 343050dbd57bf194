//! What the benchmarks' programs in `bin/` share.

pub mod clients;
pub mod photo;
pub mod prng;
