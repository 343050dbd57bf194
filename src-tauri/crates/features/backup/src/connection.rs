//! This device's connection to the household's backup, and its status. The backup is opened when it
//! is first needed, and opening is retried until it succeeds: a disk may be mounted after the
//! library is opened, and the household may choose another backup at any time.

mod finding;
mod state;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_backup_branches::{Part, as_store_error, store_error};
use kinfolio_backup_store::{Address, BackupStore, BackupStoreError, Contents, Seal};
use kinfolio_catalog::{FileHash, Settings};
use kinfolio_core::backup_name::address_of;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::lifecycle::opening::CoreParts;
use kinfolio_core::services::{KnownBackup, RestoreMode};
use kinfolio_environment::now_ms;
use kinfolio_environment::threads::block_in_place;
use kinfolio_messages::Trouble;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::watch;

use crate::archived::Archived;
use crate::credentials::connect;
use crate::error::BackupError;
use crate::keys::{Keys, fingerprint};
use crate::knowledge::Knowledge;
use crate::local::{FoundFolder, LocalFile, folder_of};
use crate::marker::KnownHousehold;
use crate::origin::RestoreSource;
use crate::work::Work;

pub(crate) use finding::is_absent;
pub use state::{Disk, LateChanges, Status};

/// The environment variable with the backup's address. It overrides the household's setting.
const URL: &str = "KINFOLIO_BUCKET_URL";

/// The environment variable that, set to 1, turns on encryption for a new backup.
const ENCRYPTED: &str = "KINFOLIO_BUCKET_ENCRYPTED";

/// The configured backup, if there is one.
pub struct BackupConnection {
    /// The address from this device's environment. It may contain secrets that must not be shown.
    environment: Option<String>,
    /// The library's folder.
    root: PathBuf,
    agreed: watch::Receiver<Settings>,
    state: Mutex<State>,

    local: LocalFile,
    /// Changes when some work succeeds again after a failure.
    recovered: watch::Sender<u64>,
    /// Changes when another disk is in place, or when something on the current one must be checked.
    disk_changes: watch::Sender<u64>,
    /// What is needed to recognise the household's disks.
    household: KnownHousehold,
    /// The backup that this device was restored from.
    pub(crate) origin: RestoreSource,
    pub(crate) knowledge: Knowledge,
    pub(crate) keys: Keys,
    pub(crate) archived: Archived,
}

#[derive(Default)]
struct State {
    /// The address that the other fields belong to.
    url: Option<String>,
    /// Whether the household wants it encrypted.
    encrypted: bool,
    opened: Option<Arc<BackupStore>>,
    /// Whether some work has failed because the backup may have a newer key.
    lacks_key: bool,
    /// The fingerprint of the keys with which it was last handed out.
    keys: String,
    /// The folder at the address, if it was missing and another one was opened instead.
    awaited: Option<PathBuf>,
    /// The household's name for the backup that was opened last.
    name: Option<String>,
    /// The address in that name, also from before this process began.
    known_at: Option<String>,
    status: Status,
    /// The current problem of each kind of work.
    troubles: BTreeMap<Work, Trouble>,
}

impl BackupConnection {
    /// Uses the address from this process's environment, or else the household's setting.
    ///
    /// # Errors
    /// It cannot be read which backup this device was restored from.
    pub fn new(layout: &Layout, parts: &CoreParts) -> Result<Self> {
        let root = layout.root();
        let url = kinfolio_environment::variable(URL).map(|url| url.to_string_lossy().into_owned());
        Ok(Self {
            environment: url.filter(|url| !url.trim().is_empty()),
            root: root.to_path_buf(),
            agreed: parts.agreed.subscribe(),
            state: Mutex::default(),
            local: LocalFile::read(root),
            recovered: watch::Sender::new(0),
            disk_changes: watch::Sender::new(0),
            household: KnownHousehold {
                layout: layout.clone(),
                catalog: parts.catalog.clone(),
                node: parts.node.clone(),
            },
            origin: RestoreSource::of(root)?,
            knowledge: Knowledge::read(root),
            keys: Keys::new(root, parts.node.clone()),
            archived: Archived::read(root),
        })
    }

    /// Whether it is a folder that has not been assigned to a backup yet.
    pub(crate) fn is_unmarked(&self) -> bool {
        let opened = self.lock().opened.clone();
        opened.is_some_and(|store| !store.is_marked())
    }

    /// As [`KnownBackup::connected_name`], but it does not wait for a busy disk. This is only for showing it.
    pub(crate) fn shown_as_connected(&self) -> Option<String> {
        let opened = self.lock().opened.clone();
        let busy = opened.filter(|store| store.is_marked() && store.is_busy());
        busy.map(|store| store.to_string())
            .or_else(|| self.connected_name())
    }

    /// Opens the backup. `None` if none is set. The first time, this checks whether the backup is
    /// encrypted. A folder is checked again whenever its disk may have changed.
    pub(crate) async fn open(&self) -> Option<Result<Arc<BackupStore>>> {
        let awaited = self.lock().awaited.clone();
        if awaited.is_some_and(|folder| block_in_place(|| folder.is_dir())) {
            self.reconnect();
        }
        let (url, opened) = {
            let state = self.lock();
            (state.url.clone()?, state.opened.clone())
        };
        if let Some(store) = opened {
            if store.is_in_place() {
                return Some(self.update_keys(&store).await.map(|()| store));
            }
            // A disk that was pulled out may have lost its last writes, so it is opened and checked again.
            self.lock().opened.take_if(|now| Arc::ptr_eq(now, &store));
        }
        let opened = self.reopen(&url).await;
        Some(opened.map_err(|error| self.note_refusal(error)))
    }

    /// Makes sure that an open backup has the newest key that this device can know of.
    pub(crate) async fn update_keys(&self, store: &BackupStore) -> Result<()> {
        self.seal(store.is_encrypted())?;
        let keys = fingerprint(store);
        if self.lock().keys != keys {
            store.leave_key_notices().await.map_err(store_error)?;
            self.lock().keys = keys;
        }
        let lacks_key = std::mem::take(&mut self.lock().lacks_key);
        if lacks_key && self.keys.learn_from(store).await? {
            self.reconnect();
        }
        Ok(())
    }

    /// A backup that is not encrypted goes on if this device has lost its recovery key.
    fn seal(&self, is_encrypted: bool) -> Result<Option<Arc<Seal>>> {
        match self.keys.seal() {
            Err(_) if !is_encrypted => Ok(None),
            seal => seal.map(Some),
        }
    }

    async fn reopen(&self, url: &str) -> Result<Arc<BackupStore>> {
        let awaited = folder_of(url)
            .filter(|folder| folder.is_absolute() && !block_in_place(|| folder.is_dir()));
        let (store, wrong) = self.find(url).await?;
        let store = Arc::new(store);
        // The disk is asked before the state is locked, because requests need that too.
        let found = block_in_place(|| FoundFolder::new(url, &store, &self.root));
        let before = self.lock().opened.clone();
        let outdated = before.filter(|one| !one.is_in_place());
        let mut state = self.lock();
        // The household may have chosen another backup in the meantime.
        if state.url.as_deref() != Some(url) {
            return Ok(store);
        }
        if let Some(faster) = &state.opened
            && outdated.is_none_or(|one| !Arc::ptr_eq(&one, faster))
        {
            return Ok(Arc::clone(faster));
        }
        let name = Some(store.to_string());
        if state.name != name {
            let status = &mut state.status;
            (status.blocks, status.waiting, status.lost) = (None, None, 0);
            status.backed_up = None;
            state.name = name;
        }
        state.known_at = Some(address_of(&store.to_string()).to_owned());
        state.status.backup = Some(address_of(&store.local_name()).to_owned());
        self.remember_folder(found, &store);
        (state.status.refused, state.status.is_other_disk) = (None, false);
        state.status.is_disconnected = false;
        state.status.encrypted = store.is_encrypted();
        // The backup is used as it is. The environment variable applies only to new backups.
        if let Some(wrong) = wrong.filter(|_| self.environment.is_none()) {
            state
                .troubles
                .insert(Work::Setting, Trouble::from(&store_error(wrong)));
        }
        state.opened = Some(Arc::clone(&store));
        state.keys = fingerprint(&store);
        state.awaited = awaited;
        drop(state);
        finding::remove_placeholder(&store);
        self.notify_disk_change();
        Ok(store)
    }

    /// The backup at its address, without a check whether it is the household's.
    pub(crate) async fn open_unchecked(&self) -> Result<BackupStore> {
        let url = self.address().ok_or(BackupError::NoBackup)?;
        Ok(self.unlocked(&url).await?.0)
    }

    /// The backup with its key, if it needs one, and what is wrong with its encryption.
    async fn unlocked(&self, url: &str) -> Result<(BackupStore, Option<BackupStoreError>)> {
        let store = connect(&self.root, url)?;
        let should_encrypt = self.should_encrypt();
        let contents = store.contents().await.map_err(store_error)?;
        let wrong = store.unfit(contents, should_encrypt);
        let is_encrypted = match (contents, should_encrypt) {
            // Nothing is stored unencrypted if it should be encrypted.
            (Contents::Plain, true) => {
                return Err(store_error(BackupStoreError::NotEncrypted {
                    backup: store.to_string(),
                }));
            }
            (Contents::Plain | Contents::Nothing, false) => false,
            (Contents::Encrypted, _) | (Contents::Nothing, true) => true,
        };
        let store = match self.seal(is_encrypted)? {
            Some(seal) => store.with_keys(seal, is_encrypted),
            None => store,
        };
        self.keys.learn_from(&store).await?;
        Ok((store, wrong))
    }

    /// Opens the backup again when it is next needed, and ends the pauses after errors.
    pub(crate) fn reconnect(&self) {
        let mut state = self.lock();
        (state.opened, state.awaited) = (None, None);
        drop(state);
        self.end_pauses();
    }

    /// Lets all workers begin their next round.
    pub(crate) fn end_pauses(&self) {
        self.recovered.send_modify(|times| *times += 1);
    }

    /// Takes the next disk for another one, even if it has the name of the last.
    pub(crate) fn forget_disk(&self) {
        self.lock().name = None;
    }

    pub(crate) fn local(&self) -> &LocalFile {
        &self.local
    }

    pub(crate) fn status(&self) -> Option<Status> {
        let state = self.lock();
        state.url.is_some().then(|| Status {
            trouble: state.troubles.values().next().cloned(),
            ..state.status.clone()
        })
    }

    /// Updates the status.
    pub(crate) fn note(&self, change: impl FnOnce(&mut Status)) {
        change(&mut self.lock().status);
    }

    /// Notes how a round of this work has ended.
    pub(crate) fn report(&self, work: Work, error: Option<&LibraryError>) {
        if let Some(BackupStoreError::KeyReplaced { .. } | BackupStoreError::WrongKey { .. }) =
            error.and_then(as_store_error)
        {
            self.lock().lacks_key = true;
        }
        match error {
            Some(error) => self.report_problem(work, error),
            None => self.clear_problem(work),
        }
    }

    /// Notes a problem, and logs it once.
    pub(crate) fn report_problem(&self, work: Work, trouble: impl Into<Trouble>) {
        let trouble = trouble.into();
        let mut now = self.lock();
        let is_told = now.troubles.values().any(|told| told.text == trouble.text);
        now.troubles.insert(work, trouble.clone());
        if !is_told {
            tracing::warn!("{trouble}");
        }
    }

    /// Whether this kind of work has a problem.
    pub(crate) fn has_trouble(&self, work: Work) -> bool {
        self.lock().troubles.contains_key(&work)
    }

    /// Notes that this kind of work has no problem any more.
    pub(crate) fn clear_problem(&self, work: Work) {
        let mut now = self.lock();
        if now.troubles.remove(&work).is_none() {
            return;
        }
        if now.troubles.is_empty() {
            tracing::info!(bucket = now.status.backup, "the bucket works again");
        }
        drop(now);
        // Other work may succeed again, too.
        self.end_pauses();
    }

    /// Notes that the open backup holds this segment. If the segment is missing later, it is
    /// another or an older backup.
    pub(crate) fn expect_segment(&self, part: &Part, number: u64) {
        if let Some(store) = &self.lock().opened {
            store.expect_segment(part.folder().as_deref(), number);
        }
    }

    /// Wakes the tasks that wait for that.
    pub(crate) fn notify_disk_change(&self) {
        self.disk_changes.send_modify(|times| *times += 1);
    }

    /// Whether a new backup should be encrypted.
    fn should_encrypt(&self) -> bool {
        kinfolio_environment::variable(ENCRYPTED).is_some_and(|value| value == "1")
            || self.agreed.borrow().backup_encrypted
    }

    /// The state of the backup that is set now.
    fn lock(&self) -> MutexGuard<'_, State> {
        let mut state = self.state.lock();
        let url = match &self.environment {
            Some(url) => Some(url.clone()),
            None => self.agreed.borrow().backup.clone(),
        };
        let url = url.filter(|_| !self.origin.is_read_only());
        let encrypted = self.agreed.borrow().backup_encrypted;
        if (state.url.as_ref(), state.encrypted) != (url.as_ref(), encrypted) {
            let address = url.as_deref().map(str::parse::<Address>).transpose();
            let address = address.map_err(store_error);
            let trouble = address.as_ref().err().map(Trouble::from);
            let found = self
                .local
                .get()
                .folder
                .filter(|found| Some(&found.setting) == url.as_ref());
            *state = State {
                url,
                encrypted,
                opened: None,
                lacks_key: false,
                keys: String::new(),
                awaited: None,
                name: None,
                known_at: found
                    .as_ref()
                    .map(|found| found.address_in_ledger().to_owned()),
                status: Status {
                    backup: found
                        .map(|found| found.address)
                        .or(address.ok().flatten().map(|address| address.to_string())),
                    encrypted: self.should_encrypt(),
                    ..Status::default()
                },
                troubles: trouble
                    .map(|told| (Work::Originals, told))
                    .into_iter()
                    .collect(),
            };
        }
        state
    }
}

impl KnownBackup for BackupConnection {
    fn name(&self) -> Option<String> {
        let name = self.lock().name.clone();
        name.or_else(|| self.address_in_ledger())
    }

    fn address_in_ledger(&self) -> Option<String> {
        let state = self.lock();
        state
            .known_at
            .clone()
            .or_else(|| state.status.backup.clone())
    }

    fn address(&self) -> Option<String> {
        self.lock().status.backup.clone()
    }

    fn folder(&self) -> Option<std::path::PathBuf> {
        let address: kinfolio_backup_store::Address = self.address()?.parse().ok()?;
        address.folder().map(Into::into)
    }

    fn disk_id(&self) -> Option<String> {
        let address = self.address()?;
        self.local
            .get()
            .folder
            .filter(|found| found.address == address)?
            .disk
    }

    fn connected_name(&self) -> Option<String> {
        let opened = self.lock().opened.clone();
        let opened = opened.filter(|store| store.is_marked() && store.is_in_place());
        opened.map(|store| store.to_string())
    }

    fn disk_changes(&self) -> watch::Receiver<u64> {
        self.disk_changes.subscribe()
    }

    fn is_on_own_disk(&self, address: &str) -> Option<bool> {
        self.local
            .get()
            .folder
            .filter(|found| found.address == address || found.address_in_ledger() == address)
            .map(|found| found.is_on_own_disk)
    }

    fn seen(&self) -> BTreeMap<String, i64> {
        let mut seen = self.local.get().seen;
        // A folder is closed within seconds when its disk goes.
        let opened = self.lock().opened.clone();
        let connected = opened.filter(|store| store.is_folder() && store.is_marked());
        seen.extend(connected.map(|store| (store.to_string(), now_ms())));
        seen
    }

    fn leaves_out_history(&self, name: &str) -> bool {
        self.knowledge.leaves_out_history(name)
    }

    fn is_archived(&self, name: &str, id: &FileHash) -> bool {
        self.archived.has(name, id)
    }

    fn archive_revision(&self) -> u64 {
        self.archived.revision()
    }

    fn origin_address(&self) -> Option<&str> {
        self.origin.address()
    }

    fn restore_mode(&self) -> Option<RestoreMode> {
        self.origin.mode()
    }

    fn origin_name(&self) -> Option<&str> {
        self.origin.name()
    }

    fn restored_from(&self) -> Option<(String, bool)> {
        self.local.get().restored_from
    }

    fn recoveries(&self) -> watch::Receiver<u64> {
        self.recovered.subscribe()
    }
}
