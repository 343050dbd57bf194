//! The keys with which this device opens backups. They follow the ledger. A device that has missed a
//! replacement of the recovery key finds the new key in the backup, and can then read the ledger there.
//!
//! A replacement has these limits:
//!
//! - A device that knows nothing of it writes with the old key to a disk that has not been told either. One that keeps
//!   running out of reach can store changes with the old key until it next reads the backup, about a minute later.
//! - The notice in the backup brings only the recovery key. The household's other new secrets reach a device when it
//!   meets another one.
//! - A device takes a key from the backup only if its own ledger lists the author as a member. Otherwise its backup
//!   stops until it meets another device.
//! - Names in the backup still come from the first key. With that key and access to the backup, somebody can test
//!   whether a file that they already have is there.
//! - If two devices replace the key in separate branches, the one that later follows the other keeps both keys and asks
//!   for another replacement. Until then, only the key that this device shows opens what both have written.
//!
//! The old key decrypts only the earlier files of a backup that was written to since, and a restore refuses it. It
//! decrypts nothing in a backup that was begun later. Nothing is encrypted with the new key before a person confirms
//! it, or changes something on a PC that was restored with it.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, Seal};
use kinfolio_core::error::{Result, node_error};
use kinfolio_node::{KeyReplacement, Node, RecoveryKey};
use parking_lot::Mutex;

/// The keys of an open library.
pub(crate) struct Keys {
    root: PathBuf,
    node: Node,
    known: Mutex<Option<Known>>,
}

struct Known {
    /// The last replacement in the ledger, and whether this device was only restored. `None` if outdated.
    of: Option<(Option<Arc<KeyReplacement>>, bool)>,
    seal: Arc<Seal>,
}

/// The keys for backups that follow from a recovery key.
pub(crate) fn seal_of(key: &RecoveryKey) -> Arc<Seal> {
    let (first, later) = key.bucket_keys();
    let seal = Seal::new(&first);
    seal.set_later_keys(&later, None);
    Arc::new(seal)
}

/// A text that changes whenever a backup gets another key.
pub(crate) fn fingerprint(store: &BackupStore) -> String {
    store.key_proofs("").concat()
}

impl Keys {
    pub(crate) fn new(root: &Path, node: Node) -> Self {
        Self {
            root: root.to_owned(),
            node,
            known: Mutex::default(),
        }
    }

    /// The current keys. All backups that were opened with them before are brought up to date, too.
    pub(crate) fn seal(&self) -> Result<Arc<Seal>> {
        let mut known = self.known.lock();
        let replacement = self.node.key_replacement();
        let is_restored = self.node.is_restored();
        let of = Some((replacement.clone(), is_restored));
        if let Some(known) = known.as_ref().filter(|known| known.of == of) {
            return Ok(Arc::clone(&known.seal));
        }
        let key = self
            .node
            .recovery_key()
            .map_err(|error| node_error(&self.root, error))?;
        let (first, mut later) = key.bucket_keys();
        // Somebody may only be trying out a key that the household does not use yet. So the key of the ledger
        // goes last, and encrypts.
        if let Some(recorded) = key.earlier(&self.node.public_recovery_key())
            && is_restored
            && recorded != key
        {
            later.push(recorded.bucket_keys().1.pop().unwrap_or(first));
        }
        let notice = replacement.filter(|record| record.new == key.public_key());
        let seal = known
            .take()
            .map_or_else(|| seal_of(&key), |known| known.seal);
        seal.set_later_keys(&later, notice.map(|record| record.to_bytes().into()));
        Ok(Arc::clone(&known.insert(Known { of, seal }).seal))
    }

    /// Takes the newer keys that members have left for this device in `store`. Returns whether there were any.
    pub(crate) async fn learn_from(&self, store: &BackupStore) -> Result<bool> {
        let mut is_new = false;
        while let Some(notice) = store.key_notice().await.map_err(store_error)?
            && self.take(notice)?
        {
            is_new = true;
        }
        Ok(is_new)
    }

    fn take(&self, notice: Bytes) -> Result<bool> {
        let mut known = self.known.lock();
        let is_new = self.node.take_key_replacement(notice);
        if let Some(known) = &mut *known {
            known.of = None;
        }
        drop(known);
        self.seal()?;
        is_new.map_err(|error| node_error(&self.root, error))
    }
}
