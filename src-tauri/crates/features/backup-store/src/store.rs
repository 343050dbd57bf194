//! An open backup: the basic requests that everything else uses, and their errors.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt};
use object_store::memory::InMemory;
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt, PutMode, PutPayload};
use parking_lot::Mutex;
use tokio::sync::OnceCell;

use crate::address::Address;
use crate::cloud::Cloud;
use crate::credentials::Variables;
use crate::encryption::{Seal, SealError};
use crate::error::BackupStoreError;
use crate::guard::Guard;
use crate::opening;

/// A backup. Clones share its connections. It is displayed by the name that the household's ledger has for it.
#[derive(Clone, derive_more::Display)]
#[display("{}", ledger_name.as_ref().unwrap_or(name))]
pub struct BackupStore {
    pub(crate) store: Arc<dyn ObjectStore>,
    /// Its name in errors.
    pub(crate) name: Arc<str>,
    /// Its name in the ledger, if that does not follow from its address.
    pub(crate) ledger_name: Option<Arc<str>>,
    /// The local folder, if the backup is one.
    pub(crate) folder: Option<PathBuf>,
    /// The cloud, if the backup is in one.
    pub(crate) cloud: Option<Arc<Cloud>>,
    /// What the local folder must contain.
    pub(crate) guard: Option<Arc<Guard>>,
    /// Identifies this opening of a backup within the process.
    opening: u64,
    /// Encrypts the contents, if the backup is encrypted.
    pub(crate) seal: Option<Arc<Seal>>,
    /// The household's keys, whether or not they encrypt this backup.
    pub(crate) household_seal: Option<Arc<Seal>>,
    /// What was found out about its store.
    pub(crate) abilities: Arc<Abilities>,
}

/// What is known of a store. Each part is found out when it is first needed.
#[derive(Debug, Default)]
pub(crate) struct Abilities {
    /// Whether it creates an object only if that does not exist.
    pub(crate) conditional: OnceCell<bool>,
    /// Whether the backup had the marker of `unconditional` when it was first asked.
    pub(crate) has_marker: OnceCell<bool>,
    /// Set once this device has made sure of that marker.
    pub(crate) marker_written: OnceCell<()>,
    /// Whether it is a folder on a disk without hard links.
    pub(crate) lacks_links: AtomicBool,
    /// The object of the probe, as long as it could not be deleted.
    pub(crate) leftover: Mutex<Option<Path>>,
}

/// Number of backups that this process has opened.
static OPENED: AtomicU64 = AtomicU64::new(0);

impl fmt::Debug for BackupStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A store's own debug output may contain its credentials.
        write!(f, "Bucket({})", self.name)
    }
}

impl BackupStore {
    /// Opens the backup at `address` with the settings in `variables` (names and values, as in
    /// `std::env::vars`): `AZURE_*`, `AWS_*` and `KINFOLIO_CLOUD_METADATA`. Sends no request: see
    /// [`BackupStore::reach`].
    ///
    /// # Errors
    /// [`BackupStoreError::BadSetup`], [`BackupStoreError::NoCredentials`]; [`BackupStoreError::NoSuchBucket`] for
    /// a folder that is missing.
    pub fn open(
        address: &Address,
        variables: impl IntoIterator<Item = (String, String)>,
    ) -> Result<Self, BackupStoreError> {
        let (store, cloud) = opening::open(address, &Variables::new(variables))?;
        Ok(Self {
            store,
            ledger_name: None,
            cloud,
            name: address.to_string().into(),
            folder: address.folder().map(PathBuf::from),
            guard: None,
            opening: OPENED.fetch_add(1, Ordering::Relaxed),
            seal: None,
            household_seal: None,
            abilities: Arc::default(),
        })
    }

    /// A backup in memory, which ends with the process.
    #[must_use]
    pub fn in_memory() -> Self {
        Self::on(Arc::new(InMemory::new()), "memory")
    }

    /// A backup on a store without an address.
    pub(crate) fn on(store: Arc<dyn ObjectStore>, name: &str) -> Self {
        Self {
            store,
            name: name.into(),
            ledger_name: None,
            folder: None,
            cloud: None,
            guard: None,
            opening: OPENED.fetch_add(1, Ordering::Relaxed),
            seal: None,
            household_seal: None,
            abilities: Arc::default(),
        }
    }

    /// The same backup, encrypted on this device with keys derived from the secret 32-byte `key`.
    /// The store only receives data that it cannot read. Call this before anything is stored, see
    /// [`BackupStore::reach`].
    pub fn encrypted(self, key: &[u8; 32]) -> Self {
        self.with_keys(Arc::new(Seal::new(key)), true)
    }

    /// The same backup with the household's keys. One that is not encrypted needs them only to tell
    /// who has the newest.
    pub fn with_keys(mut self, seal: Arc<Seal>, is_encrypted: bool) -> Self {
        self.seal = is_encrypted.then(|| Arc::clone(&seal));
        self.household_seal = Some(seal);
        self.abilities = Arc::default();
        self
    }

    /// The number of requests that this opening has sent to a cloud, with retries.
    pub fn requests(&self) -> u64 {
        let cloud = self.cloud.as_ref();
        cloud.map_or(0, |cloud| cloud.observed.requests.load(Ordering::Relaxed))
    }

    /// Whether the last listing has shown the object with this stored name in an archive class.
    pub(crate) fn is_listed_as_archived(&self, at: &Path) -> bool {
        let cloud = self.cloud.as_ref();
        cloud.is_some_and(|cloud| cloud.observed.archived.lock().contains(at.as_ref()))
    }

    /// Whether its contents are encrypted on this device.
    pub fn is_encrypted(&self) -> bool {
        self.seal.is_some()
    }

    /// Distinguishes this opening of the backup from all others in this process. What was known of
    /// the backup before may no longer be true.
    pub fn opening(&self) -> u64 {
        self.opening
    }

    /// Whether it is a folder on this device. Other programs may change it, and its disk may fail.
    pub fn is_folder(&self) -> bool {
        self.folder.is_some()
    }

    /// The local folder, if the backup is one.
    pub fn folder(&self) -> Option<&std::path::Path> {
        self.folder.as_deref()
    }

    /// An object's name in the backup.
    pub(crate) fn at(&self, real: &Path) -> Path {
        match &self.seal {
            Some(seal) => seal.name(real),
            None => real.clone(),
        }
    }

    /// Encrypts a small object, if the backup is encrypted.
    pub(crate) fn seal(&self, real: &Path, bytes: Bytes) -> Result<Bytes, BackupStoreError> {
        match &self.seal {
            Some(seal) => seal
                .seal(real, &bytes)
                .map_err(|error| self.sealed(real, error)),
            None => Ok(bytes),
        }
    }

    /// Decrypts a small object, if the backup is encrypted.
    pub(crate) fn unseal(&self, real: &Path, bytes: Bytes) -> Result<Bytes, BackupStoreError> {
        match &self.seal {
            Some(seal) => seal
                .open(real, &bytes)
                .map_err(|error| self.sealed(real, error)),
            None => Ok(bytes),
        }
    }

    pub(crate) fn sealed(&self, real: &Path, error: SealError) -> BackupStoreError {
        let backup = self.name.to_string();
        match error {
            SealError::WrongKey => BackupStoreError::WrongKey { backup },
            SealError::Altered => self.damaged(real, "its content does not belong to this name"),
            SealError::Unsealed => BackupStoreError::Failed {
                backup,
                detail: format!("{real} cannot be encrypted"),
            },
        }
    }

    /// Whether the object exists.
    pub(crate) async fn has(&self, path: &Path) -> Result<bool, BackupStoreError> {
        match self.store.head(&self.at(path)).await {
            Ok(_) => Ok(true),
            Err(error) => match self.error(path, &error) {
                BackupStoreError::Missing { .. } => Ok(false),
                error => Err(error),
            },
        }
    }

    /// All objects in the backup, in no particular order: names and lengths in bytes.
    ///
    /// # Errors
    /// Within the stream: the problem with the backup.
    pub fn list(&self) -> BoxStream<'static, Result<(String, u64), BackupStoreError>> {
        let backup = self.clone();
        let listed = self.store.list(None);
        let listed = listed.map_ok(|found| (found.location.to_string(), found.size));
        listed
            .map_err(move |error| backup.error_all(&error))
            .boxed()
    }

    /// Creates a small object. Returns false if it already exists; then it is not changed.
    /// Without conditional writes, two devices that do this at the same time may both succeed.
    pub(crate) async fn create(&self, path: &Path, bytes: Bytes) -> Result<bool, BackupStoreError> {
        let bytes = self.seal(path, bytes)?;
        self.create_raw(path, &self.at(path), bytes).await
    }

    pub(crate) async fn create_raw(
        &self,
        real: &Path,
        at: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        if let Some(folder) = &self.folder {
            return self.create_in_folder(folder, real, at, bytes).await;
        }
        if !self.is_conditional().await? {
            return self.put_if_missing(real, at, bytes).await;
        }
        let created = self.put_conditionally(at, bytes).await;
        created.map_err(|error| self.error_writing(real, &error))
    }

    /// Asks the store to write an object only if it does not exist. Returns whether it did.
    pub(crate) async fn put_conditionally(
        &self,
        at: &Path,
        bytes: Bytes,
    ) -> object_store::Result<bool> {
        let payload = PutPayload::from_bytes(bytes);
        let put = self.store.put_opts(at, payload, PutMode::Create.into());
        match put.await {
            Ok(_) => Ok(true),
            Err(object_store::Error::AlreadyExists { .. }) => Ok(false),
            // Azure returns this if two devices create the object at the same time.
            Err(object_store::Error::Precondition { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Looks for an object, and writes it if it is missing. Returns whether it was missing.
    pub(crate) async fn put_if_missing(
        &self,
        real: &Path,
        at: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        match self.store.head(at).await {
            Ok(_) => return Ok(false),
            Err(object_store::Error::NotFound { .. }) => {}
            Err(error) => return Err(self.error(real, &error)),
        }
        let put = self.store.put(at, PutPayload::from_bytes(bytes)).await;
        put.map(|_| true)
            .map_err(|error| self.error_writing(real, &error))
    }

    /// Deletes an object. Does nothing if it does not exist.
    pub(crate) async fn delete(&self, path: &Path) -> Result<(), BackupStoreError> {
        self.delete_raw(path, &self.at(path)).await
    }

    pub(crate) async fn delete_raw(&self, path: &Path, at: &Path) -> Result<(), BackupStoreError> {
        match self.store.delete(at).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(self.error(path, &error).of_deletion()),
        }
    }

    /// Writes a small object, and replaces an existing one.
    pub(crate) async fn replace(&self, path: &Path, bytes: Bytes) -> Result<(), BackupStoreError> {
        self.is_mounted()?;
        let bytes = self.seal(path, bytes)?;
        let put = self
            .store
            .put(&self.at(path), PutPayload::from_bytes(bytes))
            .await;
        put.map(drop)
            .map_err(|error| self.error_writing(path, &error))
    }

    /// Reads a whole small object.
    pub(crate) async fn read(&self, path: &Path) -> Result<Bytes, BackupStoreError> {
        let stored = self.read_raw(path, &self.at(path)).await?;
        self.unseal(path, stored)
    }

    pub(crate) async fn read_raw(&self, real: &Path, at: &Path) -> Result<Bytes, BackupStoreError> {
        let found = self.store.get(at).await;
        let found = found.map_err(|error| self.error(real, &error))?;
        found
            .bytes()
            .await
            .map_err(|error| self.error(real, &error))
    }

    pub(crate) fn error(&self, path: &Path, error: &object_store::Error) -> BackupStoreError {
        match BackupStoreError::of(&self.name, path.as_ref(), error) {
            // The object may be missing only because another folder is mounted here.
            missing @ BackupStoreError::Missing { .. } => {
                self.is_mounted().err().unwrap_or(missing)
            }
            error => error,
        }
    }

    /// If a write reports that something is missing, it is the backup itself.
    pub(crate) fn error_writing(
        &self,
        path: &Path,
        error: &object_store::Error,
    ) -> BackupStoreError {
        match self.error(path, error) {
            BackupStoreError::Missing { backup, .. } => BackupStoreError::NoSuchBucket { backup },
            other => other,
        }
    }

    pub(crate) fn error_all(&self, error: &object_store::Error) -> BackupStoreError {
        self.error_writing(&Path::default(), error)
    }

    pub(crate) fn damaged(&self, path: &Path, reason: impl Into<String>) -> BackupStoreError {
        BackupStoreError::Damaged {
            backup: self.name.to_string(),
            object: path.to_string(),
            reason: reason.into(),
        }
    }
}
