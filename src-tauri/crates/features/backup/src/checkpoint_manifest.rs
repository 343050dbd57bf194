//! The manifest of a checkpoint in the backup. It says which household and block the checkpoint belongs
//! to, and identifies its content.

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
    /// The last block in it.
    pub(crate) tip: Tip,
    /// The approximate number of edits in the ledger at that block.
    pub(crate) edits: u64,
    /// The SHA-256 of its content.
    pub(crate) sha256: [u8; 32],
    /// The length of its content in bytes.
    pub(crate) size: u64,
}

/// The manifest in its stored form.
#[derive(Serialize, Deserialize)]
struct Written {
    format: u64,
    household: String,
    height: u64,
    block: String,
    edits: u64,
    sha256: String,
    bytes: u64,
}

impl CheckpointManifest {
    /// The identification of its content.
    pub(crate) fn content(&self) -> Content {
        Content {
            height: self.tip.height,
            sha256: self.sha256,
            size: self.size,
        }
    }

    /// Whether this version of Kinfolio can read its content.
    pub(crate) fn is_legible(&self) -> bool {
        self.format == CHECKPOINT_FORMAT
    }

    pub(crate) fn encode(&self) -> Bytes {
        let written = Written {
            format: self.format,
            household: self.household.to_string(),
            height: self.tip.height,
            block: self.tip.hash.to_string(),
            edits: self.edits,
            sha256: hex::encode(self.sha256),
            bytes: self.size,
        };
        serde_json::json!(written).to_string().into()
    }

    /// Parses a manifest. `None` if the bytes are not a valid manifest.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        let written: Written = serde_json::from_slice(bytes).ok()?;
        let mut sha256 = [0; 32];
        hex::decode_to_slice(&written.sha256, &mut sha256).ok()?;
        Some(Self {
            format: written.format,
            household: written.household.parse().ok()?,
            tip: Tip {
                height: written.height,
                hash: written.block.parse().ok()?,
            },
            edits: written.edits,
            sha256,
            size: written.bytes,
        })
    }
}

/// The number of the last manifest. The search starts at a manifest that is known to exist.
pub(crate) async fn last_manifest(store: &BackupStore, noted: Option<u64>) -> Result<Option<u64>> {
    Numbered::Cards.last(store, noted).await
}

/// The manifest with this number. `None` if it cannot be read.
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
