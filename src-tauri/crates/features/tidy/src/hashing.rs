//! The `HashMap` and `HashSet` of this crate, which use a faster hash function than the standard ones. Each card looks
//! up every photo several times, so the standard hash would take about a sixth of the total time.
//!
//! The order of iteration is random, and must not affect a proposal. Where the order matters, use
//! [`grouped`](crate::shot::grouped).

use foldhash::fast::RandomState;

pub(crate) type HashMap<K, V> = std::collections::HashMap<K, V, RandomState>;
pub(crate) type HashSet<T> = std::collections::HashSet<T, RandomState>;
