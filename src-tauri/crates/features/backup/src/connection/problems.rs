//! Sets and removes the problem of one kind of work, and logs when the backup stops and starts working.

use kinfolio_messages::Trouble;

use super::State;
use crate::work::Work;

impl State {
    /// Sets the problem of `work`. It is logged unless some work has a problem with the same text already.
    pub(super) fn set_problem(&mut self, work: Work, trouble: Trouble) {
        if self
            .troubles
            .values()
            .all(|known| known.text != trouble.text)
        {
            tracing::warn!("{trouble}");
        }
        self.troubles.insert(work, trouble);
    }

    /// Returns whether `work` had a problem.
    pub(super) fn remove_problem(&mut self, work: Work) -> bool {
        let had_problem = self.troubles.remove(&work).is_some();
        if had_problem && self.troubles.is_empty() {
            tracing::info!(bucket = self.status.backup, "the bucket works again");
        }
        had_problem
    }
}
