//! Threads that check blocks ahead of the verifier, which uses the results in order.

use std::num::NonZeroUsize;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;

use parking_lot::Mutex;

use crate::apply::{Inspection, KeyRing};
use crate::block::Block;

/// Number of blocks in progress per thread. It is enough to keep all threads busy while a block is
/// read.
const AHEAD: usize = 4;

/// Accepts blocks to check. On a machine with one processor no block is checked ahead.
pub(super) struct Inspectors {
    jobs: Option<SyncSender<Job>>,
    ahead: usize,
}

struct Job {
    block: Arc<Block>,
    ring: Arc<KeyRing>,
    found: SyncSender<Inspection>,
}

/// The present or future result of checking a block.
pub(super) struct Findings {
    block: Arc<Block>,
    ring: Arc<KeyRing>,
    coming: Option<Receiver<Inspection>>,
}

impl Inspectors {
    /// Runs `work` with `threads` threads, which end with it.
    pub(super) fn with<R>(threads: NonZeroUsize, work: impl FnOnce(&Self) -> R) -> R {
        let threads = threads.get();
        if threads == 1 {
            return work(&Self {
                jobs: None,
                ahead: 0,
            });
        }
        let ahead = threads * AHEAD;
        let (jobs, queue) = sync_channel(ahead);
        let queue = Mutex::new(queue);
        thread::scope(|scope| {
            let started = (0..threads).filter(|_| {
                let thread = thread::Builder::new().name("verify".to_owned());
                thread.spawn_scoped(scope, || inspect(&queue)).is_ok()
            });
            let jobs = (started.count() > 0).then_some(jobs);
            work(&Self { jobs, ahead })
        })
    }

    /// Maximum number of blocks in progress.
    pub(super) fn ahead(&self) -> usize {
        self.ahead
    }

    /// Adds a block to check.
    pub(super) fn take(&self, block: &Arc<Block>, ring: &Arc<KeyRing>) -> Findings {
        let (block, ring) = (Arc::clone(block), Arc::clone(ring));
        let coming = self.jobs.as_ref().and_then(|jobs| {
            let (found, coming) = sync_channel(1);
            let job = Job {
                block: Arc::clone(&block),
                ring: Arc::clone(&ring),
                found,
            };
            jobs.send(job).is_ok().then_some(coming)
        });
        Findings {
            block,
            ring,
            coming,
        }
    }
}

impl Findings {
    /// Waits for the result. Without threads the block is checked here.
    pub(super) fn wait(self) -> Inspection {
        let found = self.coming.and_then(|coming| coming.recv().ok());
        found.unwrap_or_else(|| Inspection::thorough(&self.block, &self.ring))
    }
}

fn inspect(queue: &Mutex<Receiver<Job>>) {
    loop {
        let job = queue.lock().recv();
        let Ok(Job { block, ring, found }) = job else {
            return;
        };
        // The verifier waits for every block that it added, unless it failed itself.
        let _ = found.send(Inspection::thorough(&block, &ring));
    }
}
