//! Finds the originals and segments in a backup that the ledger does not mention, so that a restore from a damaged
//! backup can still bring those photos back. `backup/restore/unrecorded.rs` names all objects that it knows in
//! [`ExpectedObjects`], lists the others, which are the *strays*, and identifies each stray.
//!
//! In an encrypted backup, a stray's name says nothing, and its tags cannot be verified without its real name. But an
//! original's real name contains its hash. So the stray is decrypted without verification and hashed. If the stored
//! name that follows from this hash is the stray's name, the stray is that original, and can then be read and verified
//! like any other.

use std::collections::HashSet;

use bytes::{Bytes, BytesMut};
use futures_util::TryStreamExt;
use object_store::ObjectStoreExt;
use object_store::path::Path;
use ring::digest::{Context, SHA256};

use crate::encryption::{BackupKeys, HEADER_BYTES, SEALED, TAG_BYTES};
use crate::error::BackupStoreError;
use crate::layout::{CHUNK_BYTES, LedgerFile, OriginalId, object_path};
use crate::old_catalogs::manifest_path;
use crate::store::BackupStore;

/// The first bytes of segments and votes.
const LEDGER_MAGIC: &[u8] = b"kinfolio";

/// An upper bound for the length of a segment. A longer object is not read into memory.
const SEGMENT_BYTES_MAX: u64 = 80 << 20;

/// An upper bound for the number of catalogues in an old backup. Manifests with lower numbers are expected.
const OLD_CATALOGS_MAX: u64 = 4096;

/// The objects of a backup that the caller can account for. [`BackupStore::expected`] creates this set.
#[derive(Debug)]
pub struct ExpectedObjects {
    backup: BackupStore,
    /// The stored names of objects and of whole folders.
    names: HashSet<Path>,
}

/// An object in the backup that is not among the [`ExpectedObjects`].
#[derive(Debug)]
pub struct Stray {
    stored_name: Path,
    size: u64,
}

/// What a [`Stray`] has turned out to be.
#[derive(Debug)]
pub enum StrayContent {
    /// An original with this length, unless it turns out to be damaged.
    Original(OriginalId, u64),
    /// Perhaps a segment of the ledger. The bytes are not authenticated.
    Ledger(Bytes),
    /// Neither of these, or an object that is damaged or cannot be read.
    Other,
}

impl ExpectedObjects {
    /// Expects an original and its previews.
    pub fn original(&mut self, id: OriginalId) {
        for kind in ["originals", "previews"] {
            self.add(&object_path(kind, id));
        }
    }

    /// Expects a file of the ledger and its spare.
    pub fn file(&mut self, file: LedgerFile<'_>) {
        self.add(&file.path());
        self.add(&file.spare());
    }

    fn add(&mut self, real_name: &Path) {
        self.names.insert(self.backup.stored_name(real_name));
    }

    /// Whether the object or its folder is expected. That covers the bundles in `pending`, and the objects in
    /// `<name>.own` if `<name>` is expected.
    fn has(&self, stored_name: &Path) -> bool {
        let folder = stored_name
            .as_ref()
            .rsplit_once('/')
            .map(|(folder, _)| folder);
        let folder = folder.map(|folder| Path::from(folder.trim_end_matches(".own")));
        self.names.contains(stored_name)
            || folder.is_some_and(|folder| self.names.contains(&folder))
    }

    /// Lists the objects that are not expected and may be originals or segments.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn strays(&self) -> Result<Vec<Stray>, BackupStoreError> {
        let backup = &self.backup;
        let folders: &[&str] = if backup.is_encrypted() {
            &[SEALED]
        } else {
            &["originals", "ledger"]
        };
        let mut strays = Vec::new();
        for folder in folders {
            let mut listed = backup.store.list(Some(&Path::from(*folder)));
            let failed = |error| backup.error_listing(&error);
            while let Some(found) = listed.try_next().await.map_err(failed)? {
                if !self.has(&found.location) {
                    let stored_name = found.location;
                    let size = found.size;
                    strays.push(Stray { stored_name, size });
                }
            }
        }
        Ok(strays)
    }
}

impl BackupStore {
    /// Starts a set of expected objects with those that any backup may have: markers, manifests and bundles.
    pub fn expected(&self) -> ExpectedObjects {
        let mut expected = ExpectedObjects {
            backup: self.clone(),
            names: HashSet::new(),
        };
        let manifests = (0..OLD_CATALOGS_MAX).map(manifest_path);
        let others = [
            crate::marker::MARKER,
            crate::unconditional::MARKER,
            "pending",
        ];
        for name in manifests.chain(others.map(Path::from)) {
            expected.add(&name);
        }
        expected
    }

    /// Finds out what a stray is, which may download all of it. In an encrypted backup, an original is recognised only
    /// if its generation is below `generations`.
    ///
    /// # Errors
    /// A problem with the whole backup.
    pub async fn identify(
        &self,
        stray: &Stray,
        generations: u64,
    ) -> Result<StrayContent, BackupStoreError> {
        let found = match &self.encryption {
            Some(keys) => self.identify_sealed(keys, stray, generations).await,
            None => self.identify_plain(stray).await,
        };
        match found {
            // One unreadable object must not stop the restore. In a folder, a bad sector shows as `Failed`.
            Err(error) if !error.affects_whole_backup() => Ok(StrayContent::Other),
            Err(BackupStoreError::Failed { .. }) if self.is_folder() => Ok(StrayContent::Other),
            found => found,
        }
    }

    /// In an unencrypted backup, the file name `<hash>` or `<hash>-<generation>` identifies an original.
    async fn identify_plain(&self, stray: &Stray) -> Result<StrayContent, BackupStoreError> {
        let name = stray.stored_name.filename().unwrap_or_default();
        let (hash, generation) = name.split_once('-').unwrap_or((name, "0"));
        let mut sha256 = [0; 32];
        if hex::decode_to_slice(hash, &mut sha256).is_ok()
            && let Ok(generation) = generation.parse()
        {
            let id = OriginalId::new(sha256).with_generation(generation);
            return Ok(StrayContent::Original(id, stray.size));
        }
        if stray.size > SEGMENT_BYTES_MAX {
            return Ok(StrayContent::Other);
        }
        let bytes = self
            .read_raw(&stray.stored_name, &stray.stored_name)
            .await?;
        Ok(StrayContent::Ledger(bytes))
    }

    /// Decrypts a stray without verifying it, and hashes it, as the module's header describes.
    async fn identify_sealed(
        &self,
        keys: &BackupKeys,
        stray: &Stray,
        generations: u64,
    ) -> Result<StrayContent, BackupStoreError> {
        let failed = |error| self.error(&stray.stored_name, &error);
        let found = self.store.get(&stray.stored_name).await.map_err(failed)?;
        let mut pieces = found.into_stream();
        let mut buffer = BytesMut::new();
        // Returns the next `length` bytes, or fewer at the end of the object.
        let mut read_bytes = async |length: u64| {
            while (buffer.len() as u64) < length
                && let Some(piece) = pieces.try_next().await.map_err(failed)?
            {
                buffer.extend_from_slice(&piece);
            }
            Ok::<_, BackupStoreError>(buffer.split_to(buffer.len().min(length as usize)))
        };
        let Ok(cipher) =
            keys.cipher_for_header(&stray.stored_name, &read_bytes(HEADER_BYTES).await?)
        else {
            return Ok(StrayContent::Other);
        };
        let chunks = stray
            .size
            .saturating_sub(HEADER_BYTES)
            .div_ceil(CHUNK_BYTES + TAG_BYTES);
        let mut hash = Context::new(&SHA256);
        let mut size = 0;
        let mut ledger_bytes = None;
        for chunk in 0..chunks {
            let sealed = read_bytes(CHUNK_BYTES + TAG_BYTES).await?;
            let Ok(bytes) = cipher.open_unchecked(chunk, chunk + 1 == chunks, &sealed) else {
                return Ok(StrayContent::Other);
            };
            if chunk == 0 && bytes.starts_with(LEDGER_MAGIC) && stray.size <= SEGMENT_BYTES_MAX {
                ledger_bytes = Some(Vec::new());
            }
            if let Some(ledger_bytes) = &mut ledger_bytes {
                ledger_bytes.extend_from_slice(&bytes);
            }
            hash.update(&bytes);
            size += bytes.len() as u64;
        }
        let mut sha256 = [0; 32];
        sha256.copy_from_slice(hash.finish().as_ref());
        // An object that begins like a file of the ledger is hardly an original. There may be thousands of votes, and
        // trying each generation for each vote would take long.
        let generations = if ledger_bytes.is_some() {
            1
        } else {
            generations
        };
        let mut ids =
            (0..generations).map(|generation| OriginalId::new(sha256).with_generation(generation));
        let id =
            ids.find(|&id| self.stored_name(&object_path("originals", id)) == stray.stored_name);
        Ok(match (id, ledger_bytes) {
            (Some(id), _) => StrayContent::Original(id, size),
            (None, Some(bytes)) => StrayContent::Ledger(bytes.into()),
            (None, None) => StrayContent::Other,
        })
    }
}

impl OriginalId {
    /// The SHA-256 of the original's bytes.
    pub fn sha256(&self) -> [u8; 32] {
        self.sha256
    }
}
