//! The catalogue's file, which keeps working when its disk is full.
//!
//! After one failed write, redb refuses even reads until it is opened again, and readers keep it open. So redb does not
//! hear of a full disk. That write and all later ones wait in memory, and reach the file in their order once there is
//! room. Until then the file is as a crash would have left it. Writers ask [`Disk::expect_room`] often, so little
//! waits.

use std::collections::VecDeque;
use std::fs::File;
use std::io;
use std::ops::Bound;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use kinfolio_common::files::is_disk_full;
use redb::backends::FileBackend;
use redb::{BackendError, DatabaseError, StorageBackend};

/// Clones share the file.
#[derive(Clone, Debug)]
pub(crate) struct Disk(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    file: Box<dyn StorageBackend>,
    state: RwLock<State>,
}

#[derive(Debug, Default)]
struct State {
    /// Until this is set, a full disk is an error like any other.
    may_wait: bool,
    waiting: VecDeque<Operation>,
}

#[derive(Debug)]
enum Operation {
    Write(u64, Vec<u8>),
    SetLength(u64),
    Sync,
}

impl Disk {
    pub(crate) fn of(file: File) -> Result<Disk, DatabaseError> {
        Ok(Disk::on(FileBackend::new(file)?))
    }

    pub(crate) fn on(file: impl StorageBackend) -> Disk {
        Disk(Arc::new(Shared {
            file: Box::new(file),
            state: RwLock::default(),
        }))
    }

    /// From now on, writes wait while the disk is full.
    pub(crate) fn let_writes_wait(&self) {
        self.state_mut().may_wait = true;
    }

    /// Takes all that waits to the file. Fails while the disk is full.
    pub(crate) fn expect_room(&self) -> io::Result<()> {
        let file = &self.0.file;
        let waiting = &mut self.state_mut().waiting;
        while let Some(operation) = waiting.front() {
            match operation {
                Operation::Write(offset, bytes) => file.write(*offset, bytes)?,
                Operation::SetLength(length) => file.set_len(*length)?,
                Operation::Sync => file.sync_data()?,
            }
            waiting.pop_front();
        }
        Ok(())
    }

    fn now_or_later(
        &self,
        now: impl FnOnce() -> io::Result<()>,
        later: impl FnOnce() -> Operation,
    ) -> io::Result<()> {
        let state = self.state();
        if state.waiting.is_empty() {
            match now() {
                Err(error) if state.may_wait && is_disk_full(&error) => {}
                done => return done,
            }
        }
        drop(state);
        self.state_mut().waiting.push_back(later());
        Ok(())
    }

    fn state(&self) -> RwLockReadGuard<'_, State> {
        self.0.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn state_mut(&self) -> RwLockWriteGuard<'_, State> {
        self.0.state.write().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Passes calls about locks on to the file.
macro_rules! locks_of_file {
    ($($name:ident -> $result:ty),*) => {$(
        fn $name(&self, start: Bound<u64>, end: Bound<u64>) -> Result<$result, BackendError> {
            self.0.file.$name(start, end)
        }
    )*};
}

impl StorageBackend for Disk {
    fn len(&self) -> io::Result<u64> {
        let state = self.state();
        let set = state
            .waiting
            .iter()
            .rev()
            .find_map(|operation| match operation {
                Operation::SetLength(length) => Some(*length),
                _ => None,
            });
        set.map_or_else(|| self.0.file.len(), Ok)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> io::Result<()> {
        let state = self.state();
        if state.waiting.is_empty() {
            return self.0.file.read(offset, out);
        }
        let end = offset + out.len() as u64;
        let within = |position: u64| (position.clamp(offset, end) - offset) as usize;
        let (stored, beyond) = out.split_at_mut(within(self.0.file.len()?));
        beyond.fill(0);
        if !stored.is_empty() {
            self.0.file.read(offset, stored)?;
        }
        for operation in &state.waiting {
            match operation {
                Operation::Write(start, bytes) => {
                    let overlap = &mut out[within(*start)..within(start + bytes.len() as u64)];
                    if !overlap.is_empty() {
                        let skipped = offset.saturating_sub(*start) as usize;
                        overlap.copy_from_slice(&bytes[skipped..][..overlap.len()]);
                    }
                }
                Operation::SetLength(length) => out[within(*length)..].fill(0),
                Operation::Sync => {}
            }
        }
        Ok(())
    }

    fn set_len(&self, length: u64) -> io::Result<()> {
        self.now_or_later(
            || self.0.file.set_len(length),
            || Operation::SetLength(length),
        )
    }

    fn sync_data(&self) -> io::Result<()> {
        // A sync that has failed cannot be repeated, because the system drops what it could not write.
        let mut state = self.state_mut();
        if state.waiting.is_empty() {
            drop(state);
            return self.0.file.sync_data();
        }
        state.waiting.push_back(Operation::Sync);
        Ok(())
    }

    fn write(&self, offset: u64, bytes: &[u8]) -> io::Result<()> {
        self.now_or_later(
            || self.0.file.write(offset, bytes),
            || Operation::Write(offset, bytes.to_vec()),
        )
    }

    fn close(&self) -> io::Result<()> {
        // What still waits is lost, as in a crash. The ledger has all of it.
        let _ = self.expect_room();
        self.0.file.close()
    }

    locks_of_file!(
        try_lock_range -> bool,
        try_lock_shared_range -> bool,
        lock_range -> (),
        lock_shared_range -> (),
        unlock_range -> (),
        query_lock_range -> bool
    );
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};

    use redb::backends::InMemoryBackend;

    use super::*;

    /// A file that refuses writes while `is_full` is set.
    #[derive(Clone, Debug, Default)]
    struct Filling(Arc<(InMemoryBackend, AtomicBool)>);

    impl Filling {
        fn room(&self) -> io::Result<&InMemoryBackend> {
            if self.0.1.load(Ordering::Relaxed) {
                return Err(io::ErrorKind::StorageFull.into());
            }
            Ok(&self.0.0)
        }
    }

    impl StorageBackend for Filling {
        fn len(&self) -> io::Result<u64> {
            self.0.0.len()
        }

        fn read(&self, offset: u64, out: &mut [u8]) -> io::Result<()> {
            self.0.0.read(offset, out)
        }

        fn set_len(&self, length: u64) -> io::Result<()> {
            self.room()?.set_len(length)
        }

        fn sync_data(&self) -> io::Result<()> {
            Ok(())
        }

        fn write(&self, offset: u64, bytes: &[u8]) -> io::Result<()> {
            self.room()?.write(offset, bytes)
        }
    }

    fn content(file: &impl StorageBackend, from: u64) -> io::Result<Vec<u8>> {
        let mut bytes = vec![9; (file.len()? - from) as usize];
        file.read(from, &mut bytes).map(|()| bytes)
    }

    #[test]
    fn writes_to_a_full_disk_can_be_read_and_reach_the_file_in_order() {
        let file = Filling::default();
        let disk = Disk::on(file.clone());
        disk.set_len(4).unwrap();
        disk.write(0, b"abcd").unwrap();
        file.0.1.store(true, Ordering::Relaxed);
        assert!(disk.write(0, b"x").is_err());

        disk.let_writes_wait();
        disk.set_len(8).unwrap();
        disk.write(2, b"EFGH").unwrap();
        disk.sync_data().unwrap();
        assert!(is_disk_full(&disk.expect_room().unwrap_err()));
        file.0.1.store(false, Ordering::Relaxed);
        // There is room for this one, but it must not overtake the others.
        disk.write(3, b"i").unwrap();
        assert_eq!(content(&file, 0).unwrap(), b"abcd");
        assert_eq!(content(&disk, 0).unwrap(), b"abEiGH\0\0");
        assert_eq!(content(&disk, 5).unwrap(), b"H\0\0");

        disk.expect_room().unwrap();
        assert_eq!(content(&file, 0).unwrap(), b"abEiGH\0\0");
    }
}
