//! A flag to cancel long-running work. The work stops at the next suitable point.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// A cancel flag, shared by an import's threads and its callers.
#[derive(Debug, Clone, Default)]
pub struct Cancel(Arc<Flag>);

#[derive(Debug, Default)]
struct Flag {
    raised: AtomicBool,
    parent: Option<Cancel>,
}

impl Cancel {
    /// A flag that is not set.
    pub fn new() -> Self {
        Self::default()
    }

    /// A child flag, which is also set when this one is. Setting the child does not affect this one.
    pub fn child(&self) -> Self {
        Self(Arc::new(Flag {
            raised: AtomicBool::new(false),
            parent: Some(self.clone()),
        }))
    }

    /// Sets the flag permanently.
    pub fn cancel(&self) {
        self.0.raised.store(true, Ordering::Relaxed);
    }

    /// Whether the flag is set.
    pub fn is_cancelled(&self) -> bool {
        self.0.raised.load(Ordering::Relaxed)
            || self.0.parent.as_ref().is_some_and(Self::is_cancelled)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cancellation_propagates_only_from_parent_to_child() {
        let parent = Cancel::new();
        let left = parent.child();
        let right = parent.child();
        left.cancel();
        assert!(left.is_cancelled() && !right.is_cancelled() && !parent.is_cancelled());
        parent.cancel();
        assert!(right.is_cancelled());
    }
}
