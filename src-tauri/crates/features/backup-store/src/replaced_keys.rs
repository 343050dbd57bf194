//! Leaves notices in the backup after the household has replaced its recovery key, for example after a theft.
//!
//! A PC that was off still has only the old key, and a thief could read whatever it encrypted with that key. So
//! [`BackupStore::reach`] fails if there is a notice about this device's newest key, and the notice also brings the
//! device the new key. Each notice is created once, and nothing that was stored before is changed.
//!
//! `replaced-keys/<key id>` says that the secret with this id is no longer the newest. Its name is hidden in an
//! encrypted backup, but its content has no header and no chunks. It is the ledger's record of the replacement
//! (`chain/recovery/replacement.rs`): the public halves of the old key, the new key and the author's key (32 bytes
//! each), and a list. Each item has a device's id (16 bytes) and a blob with the new recovery key, encrypted for that
//! device. A restore does not need the content.

use bytes::Bytes;
use object_store::path::Path;

use crate::encryption::{ContentKey, Keys, mac};
use crate::error::BackupStoreError;
use crate::store::BackupStore;

fn notice_about(key: &ContentKey) -> Path {
    Path::from(format!("replaced-keys/{}", hex::encode(key.id)))
}

impl BackupStore {
    /// A copy of the household's keys. An unencrypted backup can have them too.
    fn keys(&self) -> Option<Keys> {
        Some(self.household_keys.as_ref()?.keys.read().clone())
    }

    /// The notice that this device's newest key was replaced, if there is one. Anybody who can write to the backup may
    /// have left it, so the caller must verify it.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn key_notice(&self) -> Result<Option<Bytes>, BackupStoreError> {
        let Some(path) = self.keys().map(|keys| notice_about(&keys.newest)) else {
            return Ok(None);
        };
        match self.read_raw(&path, &self.stored_name(&path)).await {
            Err(BackupStoreError::Missing { .. }) => Ok(None),
            read => read.map(Some),
        }
    }

    /// Creates a notice for each replaced key that has none yet.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn leave_key_notices(&self) -> Result<(), BackupStoreError> {
        let Some(Keys {
            replaced,
            notice: Some(notice),
            ..
        }) = self.keys()
        else {
            return Ok(());
        };
        for key in replaced {
            let path = notice_about(&key);
            if !self.has(&path).await? {
                self.create_raw(&path, &self.stored_name(&path), notice.clone())
                    .await?;
            }
        }
        Ok(())
    }

    /// One proof for each key after the first, the oldest first. A proof is an HMAC of `text` that only the holders of
    /// that key can compute.
    pub fn key_proofs(&self, text: &str) -> Vec<String> {
        let proof = |key: ContentKey| hex::encode(mac(&key.proofs, text));
        self.keys()
            .iter()
            .flat_map(Keys::all)
            .skip(1)
            .map(proof)
            .collect()
    }
}
