//! [`BackupStore`], and the basic requests on which the other modules build: creating, reading, replacing and deleting
//! small objects.
//!
//! A method that takes only a `path` takes the object's real name, and encrypts or decrypts as needed. A method that
//! ends in `_raw` passes the bytes on unchanged. It takes the `stored_name` for the request, and the real name only for
//! its errors.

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
use crate::encryption::{BackupKeys, SealError};
use crate::error::BackupStoreError;
use crate::guard::Guard;
use crate::opening;

/// An open backup. Clones share its connections. `Display` gives the name under which the household's ledger records
/// its copies.
#[derive(Clone, derive_more::Display)]
#[display("{}", ledger_name.as_ref().unwrap_or(name))]
pub struct BackupStore {
    pub(crate) store: Arc<dyn ObjectStore>,
    /// The backup's name in errors, with the address that it has on this device.
    pub(crate) name: Arc<str>,
    /// The backup's name in the ledger, if that was set apart from `name`.
    pub(crate) ledger_name: Option<Arc<str>>,
    /// The local folder, if the backup is one.
    pub(crate) folder: Option<PathBuf>,
    /// The cloud, if the backup is in one.
    pub(crate) cloud: Option<Arc<Cloud>>,
    /// What the local folder must contain to still be this backup (`marker.rs`).
    pub(crate) guard: Option<Arc<Guard>>,
    /// See [`BackupStore::opening`].
    opening: u64,
    /// The keys that encrypt this backup. `None` if it is not encrypted.
    pub(crate) encryption: Option<Arc<BackupKeys>>,
    /// The household's keys, whether or not they encrypt this backup.
    pub(crate) household_keys: Option<Arc<BackupKeys>>,
    /// What is known about the store's features.
    pub(crate) capabilities: Arc<Capabilities>,
}

/// What a store supports. Each field is filled when it is first needed.
#[derive(Debug, Default)]
pub(crate) struct Capabilities {
    /// Whether the store has conditional writes (`probe.rs`).
    pub(crate) conditional: OnceCell<bool>,
    /// Whether the backup had the marker of `unconditional.rs` when this device first looked.
    pub(crate) has_marker: OnceCell<bool>,
    /// Is set once this device has created that marker or found it there.
    pub(crate) marker_written: OnceCell<()>,
    /// Whether the backup is a folder on a disk without hard links (`folder.rs`).
    pub(crate) has_no_hard_links: AtomicBool,
    /// The real name of a probe's object that could not be deleted yet.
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
    /// Opens the backup at `address` with the settings in `variables` (names and values, as in `std::env::vars`):
    /// `AZURE_*`, `AWS_*` and `KINFOLIO_CLOUD_METADATA`. Sends no request: see [`BackupStore::reach`].
    ///
    /// # Errors
    /// [`BackupStoreError::BadSetup`], [`BackupStoreError::NoCredentials`]; [`BackupStoreError::NoSuchBucket`] for a
    /// folder that is missing.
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
            encryption: None,
            household_keys: None,
            capabilities: Arc::default(),
        })
    }

    /// A backup in memory, which ends with the process.
    #[must_use]
    pub fn in_memory() -> Self {
        Self::from_store(Arc::new(InMemory::new()), "memory")
    }

    /// A backup on a store without an address.
    pub(crate) fn from_store(store: Arc<dyn ObjectStore>, name: &str) -> Self {
        Self {
            store,
            name: name.into(),
            ledger_name: None,
            folder: None,
            cloud: None,
            guard: None,
            opening: OPENED.fetch_add(1, Ordering::Relaxed),
            encryption: None,
            household_keys: None,
            capabilities: Arc::default(),
        }
    }

    /// The same backup, encrypted on this device with keys derived from the secret 32-byte `key`. The store only
    /// receives data that it cannot read. Call this before anything is stored, see [`BackupStore::reach`].
    pub fn encrypted(self, key: &[u8; 32]) -> Self {
        self.with_keys(Arc::new(BackupKeys::new(key)), true)
    }

    /// The same backup with the household's keys, which encrypt it if `is_encrypted` is set. An unencrypted backup
    /// needs the keys only for the notices and proofs about replaced keys.
    pub fn with_keys(mut self, keys: Arc<BackupKeys>, is_encrypted: bool) -> Self {
        self.encryption = is_encrypted.then(|| Arc::clone(&keys));
        self.household_keys = Some(keys);
        // Other keys mean other stored names, so what was found out before may no longer hold.
        self.capabilities = Arc::default();
        self
    }

    /// The number of requests that were sent to the cloud since the backup was opened, including retries. It is 0 for a
    /// folder.
    pub fn requests(&self) -> u64 {
        let cloud = self.cloud.as_ref();
        cloud.map_or(0, |cloud| cloud.observed.requests.load(Ordering::Relaxed))
    }

    /// Whether the last listing has shown the object with this stored name in an archive class.
    pub(crate) fn is_listed_as_archived(&self, stored_name: &Path) -> bool {
        let cloud = self.cloud.as_ref();
        cloud.is_some_and(|cloud| {
            cloud
                .observed
                .archived
                .lock()
                .contains(stored_name.as_ref())
        })
    }

    /// Whether this device encrypts what it stores in the backup.
    pub fn is_encrypted(&self) -> bool {
        self.encryption.is_some()
    }

    /// A number that is different each time this process opens a backup. When it changes, callers drop what they have
    /// cached about the backup, because another disk may be connected.
    pub fn opening(&self) -> u64 {
        self.opening
    }

    /// Whether the backup is a folder and not a cloud. Other programs may change a folder, and its disk may fail.
    pub fn is_folder(&self) -> bool {
        self.folder.is_some()
    }

    /// The local folder, if the backup is one.
    pub fn folder(&self) -> Option<&std::path::Path> {
        self.folder.as_deref()
    }

    /// The name under which an object is stored. Without encryption this is its real name.
    pub(crate) fn stored_name(&self, real_name: &Path) -> Path {
        match &self.encryption {
            Some(keys) => keys.name(real_name),
            None => real_name.clone(),
        }
    }

    /// Encrypts a small object, if the backup is encrypted.
    pub(crate) fn encrypt(
        &self,
        real_name: &Path,
        bytes: Bytes,
    ) -> Result<Bytes, BackupStoreError> {
        match &self.encryption {
            Some(keys) => keys
                .seal(real_name, &bytes)
                .map_err(|error| self.encryption_error(real_name, error)),
            None => Ok(bytes),
        }
    }

    /// Decrypts a small object, if the backup is encrypted.
    pub(crate) fn decrypt(
        &self,
        real_name: &Path,
        bytes: Bytes,
    ) -> Result<Bytes, BackupStoreError> {
        match &self.encryption {
            Some(keys) => keys
                .open(real_name, &bytes)
                .map_err(|error| self.encryption_error(real_name, error)),
            None => Ok(bytes),
        }
    }

    /// Converts an error of encrypting or decrypting the object with this real name.
    pub(crate) fn encryption_error(&self, real_name: &Path, error: SealError) -> BackupStoreError {
        let backup = self.name.to_string();
        match error {
            SealError::WrongKey => BackupStoreError::WrongKey { backup },
            SealError::Altered => {
                self.damaged(real_name, "its content does not belong to this name")
            }
            SealError::CannotEncrypt => BackupStoreError::Failed {
                backup,
                detail: format!("{real_name} cannot be encrypted"),
            },
        }
    }

    /// Whether the object exists.
    pub(crate) async fn has(&self, path: &Path) -> Result<bool, BackupStoreError> {
        match self.store.head(&self.stored_name(path)).await {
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
    /// The stream yields an error if a request to the backup fails.
    pub fn list(&self) -> BoxStream<'static, Result<(String, u64), BackupStoreError>> {
        let backup = self.clone();
        let listed = self.store.list(None);
        let listed = listed.map_ok(|found| (found.location.to_string(), found.size));
        listed
            .map_err(move |error| backup.error_listing(&error))
            .boxed()
    }

    /// Creates a small object. Returns false if it already exists; then it is not changed. Without conditional writes,
    /// two devices that do this at the same time may both succeed.
    pub(crate) async fn create(&self, path: &Path, bytes: Bytes) -> Result<bool, BackupStoreError> {
        let bytes = self.encrypt(path, bytes)?;
        self.create_raw(path, &self.stored_name(path), bytes).await
    }

    /// Like `create`, for bytes that are stored as they are.
    pub(crate) async fn create_raw(
        &self,
        real_name: &Path,
        stored_name: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        if let Some(folder) = &self.folder {
            return self
                .create_in_folder(folder, real_name, stored_name, bytes)
                .await;
        }
        if !self.is_conditional().await? {
            return self.put_if_missing(real_name, stored_name, bytes).await;
        }
        let created = self.put_conditionally(stored_name, bytes).await;
        created.map_err(|error| self.error_writing(real_name, &error))
    }

    /// Asks the store to write an object only if it does not exist. Returns whether it did.
    pub(crate) async fn put_conditionally(
        &self,
        stored_name: &Path,
        bytes: Bytes,
    ) -> object_store::Result<bool> {
        let payload = PutPayload::from_bytes(bytes);
        let put = self
            .store
            .put_opts(stored_name, payload, PutMode::Create.into());
        match put.await {
            Ok(_) => Ok(true),
            Err(object_store::Error::AlreadyExists { .. }) => Ok(false),
            // Azure returns this if two devices create the object at the same time.
            Err(object_store::Error::Precondition { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Looks for an object, and writes it if it is missing. Returns whether it was missing. This takes two requests, so
    /// it is not atomic.
    pub(crate) async fn put_if_missing(
        &self,
        real_name: &Path,
        stored_name: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        match self.store.head(stored_name).await {
            Ok(_) => return Ok(false),
            Err(object_store::Error::NotFound { .. }) => {}
            Err(error) => return Err(self.error(real_name, &error)),
        }
        let put = self
            .store
            .put(stored_name, PutPayload::from_bytes(bytes))
            .await;
        put.map(|_| true)
            .map_err(|error| self.error_writing(real_name, &error))
    }

    /// Deletes an object. Does nothing if it does not exist.
    pub(crate) async fn delete(&self, path: &Path) -> Result<(), BackupStoreError> {
        self.delete_raw(path, &self.stored_name(path)).await
    }

    pub(crate) async fn delete_raw(
        &self,
        path: &Path,
        stored_name: &Path,
    ) -> Result<(), BackupStoreError> {
        match self.store.delete(stored_name).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(self.error(path, &error).for_deletion()),
        }
    }

    /// Writes a small object, and replaces an existing one.
    pub(crate) async fn replace(&self, path: &Path, bytes: Bytes) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        let bytes = self.encrypt(path, bytes)?;
        let put = self
            .store
            .put(&self.stored_name(path), PutPayload::from_bytes(bytes))
            .await;
        put.map(drop)
            .map_err(|error| self.error_writing(path, &error))
    }

    /// Reads a whole small object.
    pub(crate) async fn read(&self, path: &Path) -> Result<Bytes, BackupStoreError> {
        let stored = self.read_raw(path, &self.stored_name(path)).await?;
        self.decrypt(path, stored)
    }

    pub(crate) async fn read_raw(
        &self,
        real_name: &Path,
        stored_name: &Path,
    ) -> Result<Bytes, BackupStoreError> {
        let found = self.store.get(stored_name).await;
        let found = found.map_err(|error| self.error(real_name, &error))?;
        found
            .bytes()
            .await
            .map_err(|error| self.error(real_name, &error))
    }

    /// Converts the error of a request for an object that may not exist.
    pub(crate) fn error(&self, path: &Path, error: &object_store::Error) -> BackupStoreError {
        match BackupStoreError::from_store_error(&self.name, path.as_ref(), error) {
            // The object may be missing only because another folder is mounted here.
            missing @ BackupStoreError::Missing { .. } => {
                self.ensure_mounted().err().unwrap_or(missing)
            }
            error => error,
        }
    }

    /// Converts the error of a write or a listing. These need no existing object, so "not found" means that the backup
    /// itself is missing.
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

    /// Converts the error of a listing that concerns no single object.
    pub(crate) fn error_listing(&self, error: &object_store::Error) -> BackupStoreError {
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
