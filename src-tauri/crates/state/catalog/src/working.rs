//! The working set: the photos that a replay has changed in memory, and that are not in the tables yet.

use crate::row::PhotoRow;

/// Most photos, and most history rows, that are kept before they go to the state. So few stay in the processor's
/// cache. Tests use a tiny limit, to show that the result does not depend on it.
pub(super) const WORKING_MAX: usize = if cfg!(test) { 3 } else { 200 };

/// A photo in the working set. It is boxed there, because a map moves its values.
pub(super) struct Working {
    pub(super) before: Option<PhotoRow>,
    pub(super) now: PhotoRow,
}
