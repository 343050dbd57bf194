//! Stores bundles of pending edits. They carry changes between PCs that are never on at the same time.
//!
//! A bundle is named `pending/<label><random>`, in hexadecimal. The label says which edits are inside, so one listing
//! shows a device which bundles it needs. No name is used twice, so writers need no conditional writes and no locks.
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
/// The number of random bytes after the label. They keep apart two bundles with the same label.
const RANDOM_BYTES: usize = 4;

/// A bundle in the backup.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BundleFile {
    /// The label that was passed to [`BackupStore::put_bundle`].
    pub label: Vec<u8>,
    /// The stored length in bytes, which includes the overhead of encryption.
    size: u64,
    stored_name: Path,
}

/// Each of these methods returns an error if a request to the backup fails.
impl BackupStore {
    /// Lists all bundles. Files whose names cannot be decoded or decrypted are left out.
    pub async fn bundles(&self) -> Result<Vec<BundleFile>, BackupStoreError> {
        let folder = Path::from(FOLDER);
        let listed: Result<Vec<_>, _> = self
            .store
            .list(Some(&self.stored_name(&folder)))
            .try_collect()
            .await;
        // An empty mount point also lists as empty, which must not pass for a backup without bundles.
        self.ensure_mounted()?;
        let listed = listed.map_err(|error| self.error_writing(&folder, &error))?;
        let files = listed.into_iter().filter_map(|found| {
            let name = hex::decode(found.location.filename()?).ok()?;
            let name = self.decrypt(&folder, name.into()).ok()?;
            let (label, _) = name.split_last_chunk::<RANDOM_BYTES>()?;
            Some(BundleFile {
                label: label.to_vec(),
                size: found.size,
                stored_name: found.location,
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
        self.ensure_mounted()?;
        let folder = Path::from(FOLDER);
        let name = self.encrypt(
            &folder,
            [&label[..], &random::<RANDOM_BYTES>()].concat().into(),
        )?;
        let stored_name = Path::from(format!(
            "{}/{}",
            self.stored_name(&folder),
            hex::encode(name)
        ));
        let stored = self.encrypt(&folder, bytes)?;
        let put = self.store.put(&stored_name, stored.clone().into()).await;
        put.map_err(|error| self.error_writing(&folder, &error))?;
        if self.read_raw(&folder, &stored_name).await? != stored {
            return Err(self.damaged(&folder, "it differs from what was just written"));
        }
        // If the disk was swapped meanwhile, the read above proves nothing about this backup.
        self.ensure_mounted()?;
        Ok(BundleFile {
            label,
            size: stored.len() as u64,
            stored_name,
        })
    }

    /// Reads a bundle. Fails with [`BackupStoreError::Damaged`] if it is too long for `bytes_max` or cannot be
    /// decrypted.
    pub async fn bundle(
        &self,
        file: &BundleFile,
        bytes_max: u64,
    ) -> Result<Bytes, BackupStoreError> {
        let folder = Path::from(FOLDER);
        if file.size > encryption::sealed_length(bytes_max) {
            return Err(self.damaged(&file.stored_name, "it is too long"));
        }
        let decrypted = self.decrypt(&folder, self.read_raw(&folder, &file.stored_name).await?);
        decrypted.map_err(|_| self.damaged(&file.stored_name, "it cannot be decrypted"))
    }

    /// Deletes a bundle. Does nothing if it does not exist.
    pub async fn delete_bundle(&self, file: &BundleFile) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        self.delete_raw(&Path::from(FOLDER), &file.stored_name)
            .await
    }
}
