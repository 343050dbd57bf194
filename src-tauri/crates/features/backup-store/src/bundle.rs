//! Bundles of pending edits: `pending/<label><random>` in hexadecimal. The label says what is inside, so a listing
//! tells a device which ones it needs. No name is used twice, so writers need no conditional writes and no locks.
//!
//! In an encrypted backup the folder has a hidden name, and the names in it are encrypted.
//!
//! A bundle has consecutive batches of one author, in the terms of `segment.rs`: `KFBUNDLE`, version 1 (4), the
//! device's public key (32), a list of at most one edit that it follows (author and number, 40), a list of batches, and
//! a CRC-32C of all that (4). It is deleted once its edits are in the ledger.
//!
//! The label has the author, the number of the first edit (8) and the number after the last one (8). In an encrypted
//! backup, the label with its random bytes and the content are each encrypted like an object with the real name
//! `pending`.

use bytes::Bytes;
use futures_util::TryStreamExt;
use kinfolio_environment::random;
use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::encryption;
use crate::error::BackupStoreError;
use crate::store::BackupStore;

const FOLDER: &str = "pending";
const RANDOM_BYTES: usize = 4;

/// A bundle in the backup.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BundleFile {
    /// What its writer has called it.
    pub label: Vec<u8>,
    /// Its stored length in bytes.
    size: u64,
    at: Path,
}

/// Methods fail with the problem of the backup.
impl BackupStore {
    /// All bundles. Other files in their folder are left out.
    pub async fn bundles(&self) -> Result<Vec<BundleFile>, BackupStoreError> {
        let folder = Path::from(FOLDER);
        let listed: Result<Vec<_>, _> =
            self.store.list(Some(&self.at(&folder))).try_collect().await;
        self.is_mounted()?;
        let listed = listed.map_err(|error| self.error_writing(&folder, &error))?;
        let files = listed.into_iter().filter_map(|found| {
            let name = hex::decode(found.location.filename()?).ok()?;
            let name = self.unseal(&folder, name.into()).ok()?;
            let (label, _) = name.split_last_chunk::<RANDOM_BYTES>()?;
            Some(BundleFile {
                label: label.to_vec(),
                size: found.size,
                at: found.location,
            })
        });
        Ok(files.collect())
    }

    /// Stores a bundle with a label of at most 64 bytes, and reads it back.
    pub async fn put_bundle(
        &self,
        label: Vec<u8>,
        bytes: Bytes,
    ) -> Result<BundleFile, BackupStoreError> {
        self.is_mounted()?;
        let folder = Path::from(FOLDER);
        let name = self.seal(
            &folder,
            [&label[..], &random::<RANDOM_BYTES>()].concat().into(),
        )?;
        let at = Path::from(format!("{}/{}", self.at(&folder), hex::encode(name)));
        let stored = self.seal(&folder, bytes)?;
        let put = self.store.put(&at, stored.clone().into()).await;
        put.map_err(|error| self.error_writing(&folder, &error))?;
        if self.read_raw(&folder, &at).await? != stored {
            return Err(self.damaged(&folder, "it differs from what was just written"));
        }
        // Otherwise it was read from another disk.
        self.is_mounted()?;
        Ok(BundleFile {
            label,
            size: stored.len() as u64,
            at,
        })
    }

    /// Reads a bundle. It is [`BackupStoreError::Damaged`] if it has more than `bytes_max` or cannot be decrypted.
    pub async fn bundle(
        &self,
        file: &BundleFile,
        bytes_max: u64,
    ) -> Result<Bytes, BackupStoreError> {
        let folder = Path::from(FOLDER);
        if file.size > encryption::sealed_length(bytes_max) {
            return Err(self.damaged(&file.at, "it is too long"));
        }
        let opened = self.unseal(&folder, self.read_raw(&folder, &file.at).await?);
        opened.map_err(|_| self.damaged(&file.at, "it cannot be decrypted"))
    }

    /// Deletes a bundle. Does nothing if it does not exist.
    pub async fn delete_bundle(&self, file: &BundleFile) -> Result<(), BackupStoreError> {
        self.is_mounted()?;
        self.delete_raw(&Path::from(FOLDER), &file.at).await
    }
}
