//! The manifest of a checkpoint in the backup: a small JSON file that says which household and block the checkpoint
//! belongs to, and that has the hash and length of its content. Manifests are numbered from 0. `checkpoints` writes
//! them, and `restore` reads them.

use bytes::Bytes;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Content};
use kinfolio_catalog::CHECKPOINT_FORMAT;
use kinfolio_core::error::Result;
use kinfolio_node::{HouseholdId, Tip};
use serde::{Deserialize, Serialize};

use crate::numbered::Numbered;

/// The manifest of a checkpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CheckpointManifest {
    /// The catalogue version that is needed to read its content.
    pub(crate) format: u64,
    /// The household.
    pub(crate) household: HouseholdId,
    /// The last block that the checkpoint includes.
    pub(crate) tip: Tip,
    /// The approximate number of edits in the ledger at that block.
    pub(crate) edits: u64,
    /// The SHA-256 of its content.
    pub(crate) sha256: [u8; 32],
    /// The length of its content in bytes.
    pub(crate) size: u64,
}

/// The manifest as it is stored. The names of the fields are part of the backup's format.
#[derive(Serialize, Deserialize)]
struct StoredManifest {
    format: u64,
    household: String,
    height: u64,
    block: String,
    edits: u64,
    sha256: String,
    bytes: u64,
}

impl CheckpointManifest {
    /// What `backup-store` needs to find and verify the content.
    pub(crate) fn content(&self) -> Content {
        Content {
            height: self.tip.height,
            sha256: self.sha256,
            size: self.size,
        }
    }

    /// Whether this version of Kinfolio can read its content.
    pub(crate) fn is_readable(&self) -> bool {
        self.format == CHECKPOINT_FORMAT
    }

    pub(crate) fn encode(&self) -> Bytes {
        let stored = StoredManifest {
            format: self.format,
            household: self.household.to_string(),
            height: self.tip.height,
            block: self.tip.hash.to_string(),
            edits: self.edits,
            sha256: hex::encode(self.sha256),
            bytes: self.size,
        };
        serde_json::json!(stored).to_string().into()
    }

    /// Parses a manifest. `None` if the bytes are not a valid manifest.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        let stored: StoredManifest = serde_json::from_slice(bytes).ok()?;
        let mut sha256 = [0; 32];
        hex::decode_to_slice(&stored.sha256, &mut sha256).ok()?;
        Some(Self {
            format: stored.format,
            household: stored.household.parse().ok()?,
            tip: Tip {
                height: stored.height,
                hash: stored.block.parse().ok()?,
            },
            edits: stored.edits,
            sha256,
            size: stored.bytes,
        })
    }
}

/// The number of the last manifest, or `None` if there is none. `hint` is a number that existed earlier, and shortens
/// the search.
pub(crate) async fn last_manifest(store: &BackupStore, hint: Option<u64>) -> Result<Option<u64>> {
    Numbered::Manifests.last(store, hint).await
}

/// The manifest with this number. `None` if it is missing or damaged.
pub(crate) async fn read_manifest(
    store: &BackupStore,
    number: u64,
) -> Result<Option<CheckpointManifest>> {
    match store.manifest(number).await {
        Ok(bytes) => Ok(CheckpointManifest::decode(&bytes)),
        Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => Ok(None),
        Err(error) => Err(store_error(error)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kinfolio_node::BlockHash;

    #[test]
    fn a_manifest_round_trips_and_malformed_ones_are_rejected() {
        let manifest = CheckpointManifest {
            format: CHECKPOINT_FORMAT,
            household: HouseholdId([1; 32]),
            tip: Tip {
                height: 7,
                hash: BlockHash([2; 32]),
            },
            edits: 9,
            sha256: [3; 32],
            size: u64::MAX,
        };
        let bytes = manifest.encode();
        assert_eq!(CheckpointManifest::decode(&bytes), Some(manifest));
        let text = String::from_utf8(bytes.to_vec()).unwrap();
        for (from, to) in [
            ("0303", "303"),
            ("height", "depth"),
            ("}", ""),
            ("02", "xx"),
        ] {
            let other = text.replacen(from, to, 1);
            assert_eq!(
                CheckpointManifest::decode(other.as_bytes()),
                None,
                "{other}"
            );
        }
    }
}
