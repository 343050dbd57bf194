//! The methods of [`Node`] that read the household's recovery key on this device, and replace it.
//!
//! The ledger has only the key's public half. A *replacement* is a record with the new key, which only the devices that
//! it was written for can open. It normally arrives in a block, but may also be found in the backup first.
//!
//! A new key contains the secrets of the keys before it, and the saved key only ever gains secrets. If one were
//! dropped, the photos that the backup has encrypted with it could no longer be restored.

use std::path::PathBuf;
use std::sync::Arc;

use bytes::Bytes;
use ed25519_dalek::VerifyingKey;
use kinfolio_chain::wire::Reader;
use kinfolio_chain::{Change, KeyReplacement, RecoveryKey};
use parking_lot::Mutex;

use super::Node;
use crate::error::NodeError;
use crate::{IDENTITY_FOLDER, identity};

/// The last replacement that was found outside the ledger.
const FOUND_FILE: &str = "recovery.found";

/// Locked while the key's file is brought up to date.
static SAVING: Mutex<()> = Mutex::new(());

impl Node {
    /// The public half of the recovery key, as the ledger has it.
    pub fn public_recovery_key(&self) -> VerifyingKey {
        self.published.recovery.read().0
    }

    /// The last replacement of the recovery key in the ledger.
    pub fn key_replacement(&self) -> Option<Arc<KeyReplacement>> {
        self.published.recovery.read().1.clone()
    }

    /// The recovery key. If the ledger has brought a new one, that is saved first.
    ///
    /// # Errors
    /// If its file cannot be read or written.
    pub fn recovery_key(&self) -> Result<RecoveryKey, NodeError> {
        match self.key_in_ledger() {
            Some(key) => self.add_recovery_key(key),
            None => identity::recovery_key(&self.root),
        }
    }

    /// The key in the ledger's last replacement. `None` if the key was not replaced since this device joined.
    fn key_in_ledger(&self) -> Option<RecoveryKey> {
        self.key_replacement()?
            .open(&identity::load(&self.root).ok()?)
    }

    /// Adds the new secrets of `key` to the saved key, and returns the result. No secret is ever dropped, not even one
    /// of an abandoned branch: a backup may need it.
    fn add_recovery_key(&self, key: RecoveryKey) -> Result<RecoveryKey, NodeError> {
        let _saving = SAVING.lock();
        let key = match identity::recovery_key(&self.root) {
            Ok(saved) => match saved.with(&key) {
                Some(both) if both != saved => both,
                _ => return Ok(saved),
            },
            // The file is lost or damaged.
            Err(_) => key,
        };
        identity::save_recovery_key(&self.root, &key)?;
        Ok(key)
    }

    /// Whether this device has a secret that the key in its ledger lacks: after a restore from an older disk, or from
    /// another branch.
    pub fn has_unrecorded_key(&self) -> bool {
        self.recovery_key().is_ok_and(|own| {
            let is_shorter = |key: RecoveryKey| key.as_bytes().len() < own.as_bytes().len();
            own.public_key() != self.public_recovery_key()
                || self.key_in_ledger().is_some_and(is_shorter)
        })
    }

    /// The key that this device offers as the next one, and the change that makes it the household's. `None` if the key
    /// cannot be replaced again.
    ///
    /// # Errors
    /// As [`Node::recovery_key`].
    pub fn next_recovery_key(&self) -> Result<Option<(RecoveryKey, Change)>, NodeError> {
        let prepared = KeyReplacement::prepare(
            &identity::load(&self.root)?,
            self.public_recovery_key(),
            &self.recovery_key()?,
            &self.published.configuration(),
        );
        Ok(prepared.map(|(key, record)| (key, Change::RecoveryKey(Arc::new(record)))))
    }

    /// Saves the key in a replacement that was found outside the ledger, if a member wrote it for this device. Returns
    /// whether it was new.
    ///
    /// # Errors
    /// As [`Node::recovery_key`].
    pub fn take_key_replacement(&self, bytes: Bytes) -> Result<bool, NodeError> {
        let device = identity::load(&self.root)?;
        let before = self.recovery_key()?;
        let record = self
            .written_by_member(bytes)
            .filter(|record| before.earlier(&record.new).is_none());
        let Some((key, record)) = record.and_then(|record| Some((record.open(&device)?, record)))
        else {
            return Ok(false);
        };
        identity::write_durably(&self.found_file(), record.to_bytes())?;
        Ok(self.add_recovery_key(key)? != before)
    }

    /// The name of a member that does not get the key in the replacement from [`Node::take_key_replacement`], although
    /// the ledger here still lists it. A further replacement by this device would give it that key. `None` once the
    /// ledger has the replacement.
    pub fn member_without_key(&self) -> Option<String> {
        let record = self.written_by_member(std::fs::read(self.found_file()).ok()?.into())?;
        let members = self.published.configuration();
        let is_recorded = self
            .key_in_ledger()
            .is_some_and(|key| key.earlier(&record.new).is_some());
        record
            .leaves_out(&members)
            .filter(|_| !is_recorded)
            .map(|member| member.name.clone())
    }

    /// Decodes a replacement. `None` if it is invalid, or its author is no member.
    fn written_by_member(&self, bytes: Bytes) -> Option<KeyReplacement> {
        let record = KeyReplacement::decode(&mut Reader::new(bytes)).ok()?;
        self.published.configuration().member(record.author())?;
        Some(record)
    }

    fn found_file(&self) -> PathBuf {
        self.root.join(IDENTITY_FOLDER).join(FOUND_FILE)
    }
}
