//! Hash tables with a fast hash. Each card looks every photo up several times, and the standard hash took a sixth of
//! all the time.

use foldhash::fast::RandomState;

pub(crate) type HashMap<K, V> = std::collections::HashMap<K, V, RandomState>;
pub(crate) type HashSet<T> = std::collections::HashSet<T, RandomState>;
