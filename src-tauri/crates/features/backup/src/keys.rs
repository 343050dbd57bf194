//! The keys with which this device encrypts and decrypts backups. They are derived from the recovery key, and follow
//! its replacements in the ledger.
//!
//! A PC that was off during a replacement could no longer read the backup, and so could not learn of the replacement
//! from the ledger there. Members therefore leave a *notice* in the backup, from which that PC gets the new key.
//!
//! A replacement has these limits:
//!
//! - A device that does not know of the replacement writes with the old key to a disk that has no notice either. A
//!   running device out of reach can store changes with the old key until it next reads the backup, about a minute
//!   later.
//! - The notice brings only the recovery key. The household's other new secrets reach a device when it meets another
//!   device.
//! - A device takes a key from the backup only if its own ledger lists the author as a member. Otherwise its backup
//!   stops until it meets another device.
//! - The names of files in the backup still come from the first key. With that key and access to the backup, somebody
//!   can test whether a file that they already have is there.
//! - If two devices replace the key on separate branches, the device that later follows the other keeps both keys and
//!   asks for another replacement. Until then, only the key that it shows opens what both have written.
//!
//! The old key decrypts only the earlier files of a backup that was written to since, and a restore refuses it. It
//! decrypts nothing in a backup that was started later. Nothing is encrypted with the new key before a person confirms
//! that key, or changes something on a PC that was restored with it.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupKeys, BackupStore};
use kinfolio_core::error::{Result, node_error};
use kinfolio_node::{KeyReplacement, Node, RecoveryKey};
use parking_lot::Mutex;

/// The keys of an open library.
pub(crate) struct Keys {
    root: PathBuf,
    node: Node,
    cached: Mutex<Option<CachedSeal>>,
}

/// The derived keys, which all open stores share.
struct CachedSeal {
    /// What the keys were derived for: the last replacement in the ledger, and whether this device is restored and has
    /// made no change yet. `None` if they must be derived again.
    derived_for: Option<(Option<Arc<KeyReplacement>>, bool)>,
    seal: Arc<BackupKeys>,
}

/// Derives the keys for backups from a recovery key.
pub(crate) fn seal_for(key: &RecoveryKey) -> Arc<BackupKeys> {
    let (first, later) = key.bucket_keys();
    let seal = BackupKeys::new(&first);
    seal.set_later_keys(&later, None);
    Arc::new(seal)
}

/// A text that changes whenever the store gets another key.
pub(crate) fn key_fingerprint(store: &BackupStore) -> String {
    store.key_proofs("").concat()
}

impl Keys {
    pub(crate) fn new(root: &Path, node: Node) -> Self {
        Self {
            root: root.to_owned(),
            node,
            cached: Mutex::default(),
        }
    }

    /// The current keys. The shared [`BackupKeys`] is updated in place, so stores that are open already get a new key
    /// too.
    pub(crate) fn seal(&self) -> Result<Arc<BackupKeys>> {
        let mut cached = self.cached.lock();
        let replacement = self.node.key_replacement();
        let is_restored = self.node.is_restored();
        let derived_for = Some((replacement.clone(), is_restored));
        if let Some(cached) = cached
            .as_ref()
            .filter(|cached| cached.derived_for == derived_for)
        {
            return Ok(Arc::clone(&cached.seal));
        }
        let key = self
            .node
            .recovery_key()
            .map_err(|error| node_error(&self.root, error))?;
        let (first, mut later) = key.bucket_keys();
        // The last key encrypts. A restored device may only be trying out a key that the household does not use yet, so
        // there the key that the ledger records goes last.
        if let Some(recorded) = key.earlier(&self.node.public_recovery_key())
            && is_restored
            && recorded != key
        {
            later.push(recorded.bucket_keys().1.pop().unwrap_or(first));
        }
        let notice = replacement.filter(|record| record.new == key.public_key());
        let seal = cached
            .take()
            .map_or_else(|| seal_for(&key), |cached| cached.seal);
        seal.set_later_keys(&later, notice.map(|record| record.to_bytes().into()));
        Ok(Arc::clone(
            &cached.insert(CachedSeal { derived_for, seal }).seal,
        ))
    }

    /// Takes the newer keys from the notices in `store`, one replacement after the other. Returns whether there were
    /// any.
    pub(crate) async fn learn_from(&self, store: &BackupStore) -> Result<bool> {
        let mut is_new = false;
        while let Some(notice) = store.key_notice().await.map_err(store_error)?
            && self.apply_notice(notice)?
        {
            is_new = true;
        }
        Ok(is_new)
    }

    /// Passes a notice to the node, which checks it, and derives the keys again. Returns whether it had a new key.
    fn apply_notice(&self, notice: Bytes) -> Result<bool> {
        let mut cached = self.cached.lock();
        let is_new = self.node.take_key_replacement(notice);
        if let Some(cached) = &mut *cached {
            cached.derived_for = None;
        }
        drop(cached);
        self.seal()?;
        is_new.map_err(|error| node_error(&self.root, error))
    }
}
