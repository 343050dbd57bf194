//! What the analysis has to know about stacks: it leaves the shots that nobody sees for last. The feature `tidy`
//! implements [`Stacks`], and builds on this crate.

use kinfolio_catalog::{FileHash, View, YearMonth};
use kinfolio_core::error::Result;

/// The stacks of the timeline.
pub trait Stacks: Send + Sync {
    /// The shots of a month that lie in a stack below its top. It blocks.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    fn covered_shots(&self, view: &View, month: YearMonth) -> Result<Vec<FileHash>>;
}
