//! A queue of copies that may be missing or damaged although the ledger lists them.
//!
//! Code that fails to read an original reports it here and moves on. A worker of the feature `replication` takes the
//! reports, checks each copy, and repairs it or records its loss. Without that, a photo whose file has vanished would
//! count as safe until the next scrub.

use std::collections::BTreeSet;

use kinfolio_catalog::FileHash;
use tokio::sync::watch;

use crate::payload::PHOTOS_PER_PAYLOAD;

/// The most reports that are kept for this device, and for the backup. A dropped report is made again when the file is
/// next read, or by the next scrub.
pub const SUSPECTS_MAX: usize = PHOTOS_PER_PAYLOAD;

/// The copies to check.
#[derive(Debug, Default)]
pub struct SuspectCopies {
    reported: watch::Sender<Reported>,
    repairs: watch::Sender<u64>,
}

/// The reported originals, by the location of the suspect copy.
#[derive(Clone, Debug, Default)]
pub struct Reported {
    /// On this device.
    pub here: BTreeSet<FileHash>,
    /// In the backup.
    pub backup: BTreeSet<FileHash>,
}

impl SuspectCopies {
    /// Removes and returns the reports.
    pub fn take(&self) -> Reported {
        let mut taken = Reported::default();
        self.reported.send_if_modified(|all| {
            std::mem::swap(all, &mut taken);
            // Emptying the queue is no news, so nobody is woken.
            false
        });
        taken
    }

    /// Reports that this device's copy may be missing or damaged.
    pub fn here(&self, id: FileHash) {
        self.add(|reported| &mut reported.here, id);
    }

    /// Reports that the backup's copy may be missing or damaged.
    pub fn backup(&self, id: FileHash) {
        self.add(|reported| &mut reported.backup, id);
    }

    fn add(&self, select: impl Fn(&mut Reported) -> &mut BTreeSet<FileHash>, id: FileHash) {
        self.reported.send_if_modified(|reported| {
            let copies = select(reported);
            copies.len() < SUSPECTS_MAX && copies.insert(id)
        });
    }

    /// Notes that a reported copy on this device is whole again.
    pub fn note_repair(&self) {
        self.repairs.send_modify(|count| *count += 1);
    }

    /// The number of repairs so far, for workers that wait for the next repair.
    pub fn repairs(&self) -> watch::Receiver<u64> {
        self.repairs.subscribe()
    }

    /// Changes with each new report.
    pub fn watch(&self) -> watch::Receiver<Reported> {
        self.reported.subscribe()
    }
}
