//! Finds the originals and segments to which no record leads.
//!
//! An encrypted object is authenticated with its real name, and that of an original contains its hash. So such an
//! object is decrypted without a check and hashed. If the name that follows from the hash is the object's, it is that
//! original, and is then read and checked like any other.

use std::collections::HashSet;

use bytes::{Bytes, BytesMut};
use futures_util::TryStreamExt;
use object_store::ObjectStoreExt;
use object_store::path::Path;
use ring::digest::{Context, SHA256};

use crate::encryption::{HEAD_BYTES, SEALED, Seal, TAG_BYTES};
use crate::error::BackupStoreError;
use crate::layout::{CHUNK_BYTES, LedgerFile, OriginalId, named};
use crate::store::BackupStore;

/// How segments and votes begin.
const LEDGER_MARK: &[u8] = b"kinfolio";

/// No segment is longer.
const SEGMENT_BYTES_MAX: u64 = 80 << 20;

/// No household has more checkpoints.
const CHECKPOINTS_MAX: u64 = 4096;

/// The objects of a backup that records lead to.
#[derive(Debug)]
pub struct Expected {
    backup: BackupStore,
    names: HashSet<Path>,
}

/// An object that is not expected.
#[derive(Debug)]
pub struct Stray {
    at: Path,
    size: u64,
}

/// What such an object is.
#[derive(Debug)]
pub enum StrayContent {
    /// An original with this length, unless it turns out to be damaged.
    Original(OriginalId, u64),
    /// Perhaps a segment of the ledger. The bytes are not authenticated.
    Ledger(Bytes),
    /// Something else, or it is damaged.
    Other,
}

impl Expected {
    /// Adds an original.
    pub fn original(&mut self, id: OriginalId) {
        for kind in ["originals", "previews"] {
            self.add(&named(kind, id));
        }
    }

    /// Adds a file of the ledger.
    pub fn file(&mut self, file: LedgerFile<'_>) {
        self.add(&file.path());
        self.add(&file.spare());
    }

    fn add(&mut self, real: &Path) {
        self.names.insert(self.backup.at(real));
    }

    /// The objects of a folder, such as the bundles, count as that folder.
    fn has(&self, at: &Path) -> bool {
        let folder = at.as_ref().rsplit_once('/').map(|(folder, _)| folder);
        let folder = folder.map(|folder| Path::from(folder.trim_end_matches(".own")));
        self.names.contains(at) || folder.is_some_and(|folder| self.names.contains(&folder))
    }

    /// Lists all other objects that may be originals or segments.
    ///
    /// # Errors
    /// The problem with the backup.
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
            let failed = |error| backup.error_all(&error);
            while let Some(found) = listed.try_next().await.map_err(failed)? {
                if !self.has(&found.location) {
                    let at = found.location;
                    let size = found.size;
                    strays.push(Stray { at, size });
                }
            }
        }
        Ok(strays)
    }
}

impl BackupStore {
    /// The objects that any backup may have.
    pub fn expected(&self) -> Expected {
        let mut expected = Expected {
            backup: self.clone(),
            names: HashSet::new(),
        };
        let manifests = (0..CHECKPOINTS_MAX).map(|number| format!("checkpoints/{number:020}"));
        let others = [crate::mark::MARK, crate::unconditional::MARKER, "pending"];
        for name in manifests.chain(others.map(String::from)) {
            expected.add(&Path::from(name));
        }
        expected
    }

    /// Finds out what an object is. An original may be of any generation below `generations`.
    ///
    /// # Errors
    /// A problem with the whole backup.
    pub async fn identify(
        &self,
        stray: &Stray,
        generations: u64,
    ) -> Result<StrayContent, BackupStoreError> {
        let found = match &self.seal {
            Some(seal) => self.identify_sealed(seal, stray, generations).await,
            None => self.identify_plain(stray).await,
        };
        match found {
            Err(error) if !error.is_about_all() => Ok(StrayContent::Other),
            Err(BackupStoreError::Failed { .. }) if self.is_folder() => Ok(StrayContent::Other),
            found => found,
        }
    }

    async fn identify_plain(&self, stray: &Stray) -> Result<StrayContent, BackupStoreError> {
        let name = stray.at.filename().unwrap_or_default();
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
        let bytes = self.read_raw(&stray.at, &stray.at).await?;
        Ok(StrayContent::Ledger(bytes))
    }

    async fn identify_sealed(
        &self,
        seal: &Seal,
        stray: &Stray,
        generations: u64,
    ) -> Result<StrayContent, BackupStoreError> {
        let failed = |error| self.error(&stray.at, &error);
        let found = self.store.get(&stray.at).await.map_err(failed)?;
        let mut pieces = found.into_stream();
        let mut buffer = BytesMut::new();
        let mut next = async |length: u64| {
            while (buffer.len() as u64) < length
                && let Some(piece) = pieces.try_next().await.map_err(failed)?
            {
                buffer.extend_from_slice(&piece);
            }
            Ok::<_, BackupStoreError>(buffer.split_to(buffer.len().min(length as usize)))
        };
        let Ok(cipher) = seal.resume(&stray.at, &next(HEAD_BYTES).await?) else {
            return Ok(StrayContent::Other);
        };
        let chunks = stray
            .size
            .saturating_sub(HEAD_BYTES)
            .div_ceil(CHUNK_BYTES + TAG_BYTES);
        let mut hash = Context::new(&SHA256);
        let mut size = 0;
        let mut ledger = None;
        for chunk in 0..chunks {
            let sealed = next(CHUNK_BYTES + TAG_BYTES).await?;
            let Ok(bytes) = cipher.open_unchecked(chunk, chunk + 1 == chunks, &sealed) else {
                return Ok(StrayContent::Other);
            };
            if chunk == 0 && bytes.starts_with(LEDGER_MARK) && stray.size <= SEGMENT_BYTES_MAX {
                ledger = Some(Vec::new());
            }
            if let Some(ledger) = &mut ledger {
                ledger.extend_from_slice(&bytes);
            }
            hash.update(&bytes);
            size += bytes.len() as u64;
        }
        let mut sha256 = [0; 32];
        sha256.copy_from_slice(hash.finish().as_ref());
        // There may be thousands of votes, and trying each generation takes time.
        let generations = if ledger.is_some() { 1 } else { generations };
        let mut ids = (0..generations).map(|one| OriginalId::new(sha256).with_generation(one));
        let id = ids.find(|&id| self.at(&named("originals", id)) == stray.at);
        Ok(match (id, ledger) {
            (Some(id), _) => StrayContent::Original(id, size),
            (None, Some(bytes)) => StrayContent::Ledger(bytes.into()),
            (None, None) => StrayContent::Other,
        })
    }
}

impl OriginalId {
    /// The hash of its bytes.
    pub fn sha256(&self) -> [u8; 32] {
        self.sha256
    }
}
