//! Keeps a network share that does not answer from blocking Kinfolio.
//!
//! A request to a share whose server is off can block for minutes, or for ever, and cannot be cancelled. One NAS that
//! is switched off would then stop the checks of all folders in place. So work on a share goes through [`Shares::ask`],
//! which runs it on its own thread and abandons that thread if the share hangs. No further request goes to that share
//! until it has answered again.

use std::collections::HashSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::Duration;

use kinfolio_common::platform::Disk;
use kinfolio_environment::threads;
use parking_lot::Mutex;

/// After this time without a result, a second request tests whether the share still answers. The time alone proves
/// nothing, because hashing a video takes far longer.
const WORK_TIME: Duration = Duration::from_secs(1);

/// How long that test may take. A NAS whose disks spin up takes longer, and counts as away until they have.
const ANSWER_TIME: Duration = Duration::from_secs(2);

/// Remembers which network shares hang.
#[derive(Default)]
pub(crate) struct Shares {
    /// The roots of the disks whose last test has not returned yet.
    hanging: Arc<Mutex<HashSet<PathBuf>>>,
}

impl Shares {
    /// Runs `work`, which accesses `disk`, and waits for its result. Returns `None` if the disk hangs. Work on a local
    /// disk runs directly on this thread.
    pub(crate) fn ask<T: Send + 'static>(
        &self,
        disk: &Disk,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        if !disk.may_hang {
            return Some(work());
        }
        if self.hangs(disk) {
            return None;
        }
        let result = on_own_thread(work)?;
        loop {
            match result.recv_timeout(WORK_TIME) {
                Err(RecvTimeoutError::Timeout) if !self.hangs(disk) && self.answers(disk) => {}
                result => return result.ok(),
            }
        }
    }

    fn hangs(&self, disk: &Disk) -> bool {
        self.hanging.lock().contains(&disk.root)
    }

    /// Tests whether a share answers. If not, it counts as hanging until the test returns. The test asks for the free
    /// space, because the system answers most other questions from its cache.
    fn answers(&self, disk: &Disk) -> bool {
        let root = disk.root.clone();
        let Some(answer) = on_own_thread(move || drop(fs4::available_space(root))) else {
            return false;
        };
        if answer.recv_timeout(ANSWER_TIME).is_ok() {
            return true;
        }
        let (hanging, root) = (self.hanging.clone(), disk.root.clone());
        if self.hanging.lock().insert(root.clone()) {
            let wait = move || {
                let _ = answer.recv();
                hanging.lock().remove(&root);
            };
            if on_own_thread(wait).is_none() {
                self.hanging.lock().remove(&disk.root);
            }
        }
        false
    }
}

/// Runs `work` on a detached thread, and returns the receiver of its result. `None` if no thread can be started.
fn on_own_thread<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Option<Receiver<T>> {
    let (sender, result) = sync_channel(1);
    threads::detach("share", move || drop(sender.send(work()))).ok()?;
    Some(result)
}
