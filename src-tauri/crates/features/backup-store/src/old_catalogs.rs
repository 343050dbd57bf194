//! Deletes the catalogues that versions up to 0.5 have stored in a backup. A restore ignores them.
//!
//! Each of them has two objects. Its *manifest*, `checkpoints/<number>`, is JSON, and the numbers have no gaps. Its
//! *content*, `catalogues/<height>-<sha256>`, may be gone already. An encrypted backup hides both names, so only the
//! manifest leads to the content.

use object_store::path::Path;
use serde::Deserialize;

use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// The fields of a manifest that name the content.
#[derive(Deserialize)]
struct Manifest {
    height: u64,
    sha256: String,
}

impl BackupStore {
    /// Deletes all old catalogues. That takes one request if there are none.
    ///
    /// # Errors
    /// A request to the backup fails. The next call deletes the rest.
    pub async fn delete_old_catalogs(&self) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        let mut count = 0;
        while self.has(&manifest_path(count)).await? {
            count += 1;
        }
        // The last one goes first, and each content before its manifest. So an interruption leaves no gap in the
        // numbers, and no content that nothing leads to.
        for manifest in (0..count).rev().map(manifest_path) {
            match self.read(&manifest).await {
                Ok(bytes) => {
                    if let Some(content) = content_path(&bytes) {
                        self.delete(&content).await?;
                    }
                }
                // Another device was faster, or the manifest is of no use.
                Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => {}
                Err(error) => return Err(error),
            }
            self.delete(&manifest).await?;
        }
        Ok(())
    }
}

pub(crate) fn manifest_path(number: u64) -> Path {
    Path::from(format!("checkpoints/{number:020}"))
}

/// The real name of the content that a manifest refers to. `None` if the manifest is damaged.
fn content_path(manifest: &[u8]) -> Option<Path> {
    let Manifest { height, sha256 } = serde_json::from_slice(manifest).ok()?;
    // Anybody can write a manifest into an unencrypted backup, and it must not name an original.
    let sha256 = hex::encode(hex::decode(sha256).ok()?);
    Some(Path::from(format!("catalogues/{height:020}-{sha256}")))
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use futures_util::TryStreamExt;

    use super::*;

    async fn store(backup: &BackupStore, name: &str, text: &str) {
        let bytes = Bytes::from(text.to_owned());
        assert!(backup.create(&Path::from(name), bytes).await.unwrap());
    }

    #[tokio::test]
    async fn old_catalogs_are_deleted_and_nothing_else() {
        let sha256 = "ab".repeat(32);
        let manifests = [
            // The content of this one is gone.
            format!(r#"{{"format":33005,"height":3,"sha256":"{sha256}"}}"#),
            "damaged".to_owned(),
            r#"{"height":7,"sha256":"/../../originals/kept"}"#.to_owned(),
            format!(r#"{{"format":33005,"height":9,"sha256":"{sha256}"}}"#),
        ];
        let encrypted = BackupStore::in_memory().encrypted(&[1; 32]);
        for backup in [BackupStore::in_memory(), encrypted] {
            store(&backup, "originals/kept", "a photo").await;
            let before: Vec<_> = backup.list().try_collect().await.unwrap();
            for (number, manifest) in manifests.iter().enumerate() {
                store(&backup, &format!("checkpoints/{number:020}"), manifest).await;
            }
            store(&backup, &format!("catalogues/{:020}-{sha256}", 9), "rows").await;

            for _ in 0..2 {
                backup.delete_old_catalogs().await.unwrap();
                let after: Vec<_> = backup.list().try_collect().await.unwrap();
                assert_eq!(after, before);
            }
        }
    }
}
