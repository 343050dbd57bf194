//! Keeps a share that does not answer from stopping Kinfolio.
//!
//! A request to a share whose server is off can block for minutes, or for ever, and cannot be cancelled. So such a
//! request runs on a thread of its own, which is left behind if the share hangs. No further request goes to that share
//! until it has answered again.

use std::collections::HashSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::Duration;

use kinfolio_common::platform::Disk;
use kinfolio_environment::threads;
use parking_lot::Mutex;

/// After this time without a result, the share is asked whether it still answers. Hashing a video takes far longer.
const WORK_TIME: Duration = Duration::from_secs(1);

/// How long that answer may take. A NAS whose disks spin up takes longer, and is away until they have.
const ANSWER_TIME: Duration = Duration::from_secs(2);

#[derive(Default)]
pub(super) struct Shares {
    /// The roots of the disks that owe an answer.
    hanging: Arc<Mutex<HashSet<PathBuf>>>,
}

impl Shares {
    /// Does work on a disk. `None` if the disk hangs.
    pub(super) fn ask<T: Send + 'static>(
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

    /// Asks for the free space, because the system answers most other questions from its cache.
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

/// `None` if the system has no thread left.
fn on_own_thread<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Option<Receiver<T>> {
    let (sender, result) = sync_channel(1);
    threads::detach("share", move || drop(sender.send(work()))).ok()?;
    Some(result)
}
