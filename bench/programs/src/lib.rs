//! What the benchmarks' programs in `bin/` share. `docs/internals/performance.md` lists them.

pub mod clients;
pub mod photo;
pub mod prng;
