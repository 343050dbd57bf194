//! A memory budget for decoded pixels, shared by all workers, so that memory use is limited whatever the size of the
//! photos.

use std::sync::Arc;

use parking_lot::{Condvar, Mutex};

/// A limit of bytes in use at the same time. Requests block until enough are free.
#[derive(Debug)]
pub(crate) struct Budget {
    memory: Arc<Memory>,
    kept_px: u32,
}

#[derive(Debug)]
struct Memory {
    total: u64,
    free: Mutex<u64>,
    freed: Condvar,
}

/// Memory reserved by [`Budget::take`]; released on drop.
#[derive(Debug)]
pub(crate) struct Grant<'a> {
    memory: &'a Memory,
    bytes: u64,
}

impl Budget {
    /// Decoders may reduce a picture as long as its longest edge keeps `kept_px` pixels.
    pub(crate) fn new(bytes: u64, kept_px: u32) -> Self {
        let memory = Memory {
            total: bytes,
            free: Mutex::new(bytes),
            freed: Condvar::new(),
        };
        Self {
            memory: Arc::new(memory),
            kept_px,
        }
    }

    /// The same memory for larger pictures.
    pub(crate) fn keeping(&self, kept_px: u32) -> Self {
        Self {
            memory: Arc::clone(&self.memory),
            kept_px,
        }
    }

    /// How many pixels the longest edge of a picture must keep.
    pub(crate) fn kept_px(&self) -> u32 {
        self.kept_px
    }

    /// Reserves memory, and blocks until `bytes` are free. A request above the total is reduced to the total, so it
    /// runs alone. A thread must not hold two reservations.
    pub(crate) fn take(&self, bytes: u64) -> Grant<'_> {
        let memory = &*self.memory;
        let bytes = bytes.min(memory.total);
        let mut free = memory.free.lock();
        while *free < bytes {
            memory.freed.wait(&mut free);
        }
        *free -= bytes;
        Grant { memory, bytes }
    }
}

impl Drop for Grant<'_> {
    fn drop(&mut self) {
        *self.memory.free.lock() += self.bytes;
        self.memory.freed.notify_all();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grants_never_exceed_the_total() {
        let budget = Budget::new(100, 1);
        let peak = Mutex::new((0u64, 0u64));
        std::thread::scope(|scope| {
            for demand in [60, 60, 30, 500, 10] {
                let budget = &budget;
                let peak = &peak;
                scope.spawn(move || {
                    let grant = budget.take(demand);
                    {
                        let mut peak = peak.lock();
                        peak.0 += grant.bytes;
                        peak.1 = peak.1.max(peak.0);
                    }
                    std::thread::yield_now();
                    peak.lock().0 -= grant.bytes;
                });
            }
        });
        assert!(peak.lock().1 <= 100);
        assert_eq!(*budget.memory.free.lock(), 100);
    }
}
