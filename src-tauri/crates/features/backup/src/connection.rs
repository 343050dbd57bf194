//! This device's connection to the household's backup: which backup is set, the open [`BackupStore`], and the status
//! that people see. The workers call [`BackupConnection::open`] in each round, and report their problems here.
//!
//! Trouble with the backup stops nothing else. The library opens without the backup, and each `open` tries again: a USB
//! disk may be plugged in hours later, and the household may choose another backup at any time. Errors only become
//! problems in the status, one for each kind of [`Work`].

mod absence;
mod finding;
mod problems;
mod state;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_backup_branches::{as_store_error, store_error};
use kinfolio_backup_store::{Address, BackupKeys, BackupStore, BackupStoreError, Contents};
use kinfolio_catalog::{FileHash, FolderId, Settings};
use kinfolio_core::backup_name::address_of;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::known_backup::{KnownBackup, RestoreMode};
use kinfolio_core::lifecycle::opening::CoreParts;
use kinfolio_environment::now_ms;
use kinfolio_environment::threads::block_in_place;
use kinfolio_messages::Trouble;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::watch;

use crate::archived::Archived;
use crate::credentials::connect;
use crate::doubts::Doubts;
use crate::error::BackupError;
use crate::keys::{Keys, key_fingerprint};
use crate::knowledge::Knowledge;
use crate::local::{FoundFolder, LocalFile, folder_of};
use crate::marker::KnownHousehold;
use crate::origin::RestoreSource;
use crate::setup::expect_outside_library;
use crate::work::Work;

use absence::Absence;
pub(crate) use finding::is_absent;
pub use state::{Disk, LateChanges, Status};

/// The environment variable with the backup's address. It overrides the household's setting.
const URL_VARIABLE: &str = "KINFOLIO_BUCKET_URL";

/// The environment variable that demands encryption with 1. With 0, a new backup at [`URL_VARIABLE`] is not encrypted.
const ENCRYPTED_VARIABLE: &str = "KINFOLIO_BUCKET_ENCRYPTED";

/// The backup that is set for this device, if there is one. It exists before the core starts, because the core asks it
/// about the backup through [`KnownBackup`].
pub struct BackupConnection {
    /// The address from this device's environment. It may contain secrets that must not be shown.
    url_override: Option<String>,
    /// The library's folder.
    root: PathBuf,
    /// The household's settings.
    settings: watch::Receiver<Settings>,
    /// Use [`Self::lock_state`], which notices changed settings.
    state: Mutex<State>,

    local: LocalFile,
    /// Wakes the workers that pause after an error.
    recovered: watch::Sender<u64>,
    /// Counts the times that the backup was opened, or that something in it had to be checked.
    disk_changes: watch::Sender<u64>,
    /// What is needed to recognise the household's disks.
    household: KnownHousehold,
    /// The backup that this device was restored from.
    pub(crate) origin: RestoreSource,
    pub(crate) knowledge: Knowledge,
    pub(crate) keys: Keys,
    pub(crate) archived: Archived,
    pub(crate) doubts: Doubts,
}

/// Everything that belongs to one choice of a backup. It is reset when the address or the encryption is changed.
#[derive(Default)]
struct State {
    /// The address that the other fields belong to.
    url: Option<String>,
    /// Whether the household's settings ask for encryption.
    encrypted: bool,
    opened: Option<Arc<BackupStore>>,
    /// Whether some work has failed with a key error, so that the backup is searched for a newer key.
    lacks_key: bool,
    /// The fingerprint of the keys that the open store had when it was last returned.
    keys_fingerprint: String,
    /// The folder at the address, if it was missing and another folder was opened instead. The backup is opened again
    /// as soon as this folder exists.
    awaited_folder: Option<PathBuf>,
    /// The name in the ledger of the backup that was opened last.
    name: Option<String>,
    /// The address in that name. Before the first opening, it comes from `backup.json`.
    ledger_address: Option<String>,
    status: Status,
    /// The current problem of each kind of work.
    troubles: BTreeMap<Work, Trouble>,
    /// The kinds of work whose last round has not found the backup's disk.
    absences: BTreeMap<Work, Absence>,
}

impl BackupConnection {
    /// Uses the address from this process's environment, or else the household's setting.
    ///
    /// # Errors
    /// It cannot be read which backup this device was restored from.
    pub fn new(layout: &Layout, parts: &CoreParts) -> Result<Self> {
        let root = layout.root();
        let url = kinfolio_environment::variable(URL_VARIABLE)
            .map(|url| url.to_string_lossy().into_owned());
        Ok(Self {
            url_override: url.filter(|url| !url.trim().is_empty()),
            root: root.to_path_buf(),
            settings: parts.agreed.subscribe(),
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
            doubts: Doubts::read(root),
        })
    }

    /// Whether the open backup is a folder that has no marker yet.
    pub(crate) fn is_unmarked(&self) -> bool {
        let opened = self.lock_state().opened.clone();
        opened.is_some_and(|store| !store.is_marked())
    }

    /// As [`KnownBackup::connected_name`], but a disk that is busy with an original counts as connected without a
    /// check, which could take seconds. Use this only for the status.
    pub(crate) fn connected_name_for_display(&self) -> Option<String> {
        let opened = self.lock_state().opened.clone();
        let busy = opened.filter(|store| store.is_marked() && store.is_busy());
        busy.map(|store| store.to_string())
            .or_else(|| self.connected_name())
    }

    /// The open backup, which is opened first if necessary. `None` if no backup is set.
    ///
    /// For a folder, each call checks that the same disk is still there.
    pub(crate) async fn open(&self) -> Option<Result<Arc<BackupStore>>> {
        let awaited_folder = self.lock_state().awaited_folder.clone();
        if awaited_folder.is_some_and(|folder| block_in_place(|| folder.is_dir())) {
            self.reconnect();
        }
        let (url, opened) = {
            let state = self.lock_state();
            (state.url.clone()?, state.opened.clone())
        };
        if let Some(store) = opened {
            if store.is_in_place() {
                return Some(self.update_keys(&store).await.map(|()| store));
            }
            // A disk that was pulled out may have lost its last writes, so it is opened and checked again.
            self.lock_state()
                .opened
                .take_if(|current| Arc::ptr_eq(current, &store));
        }
        let opened = self.reopen(&url).await;
        Some(opened.map_err(|error| self.record_refusal(error)))
    }

    /// Gives an open store the newest key that this device can know of. After a replacement of the recovery key, this
    /// also leaves the notice from which other devices learn the new key.
    pub(crate) async fn update_keys(&self, store: &BackupStore) -> Result<()> {
        self.seal(store.is_encrypted())?;
        let keys = key_fingerprint(store);
        if self.lock_state().keys_fingerprint != keys {
            store.leave_key_notices().await.map_err(store_error)?;
            self.lock_state().keys_fingerprint = keys;
        }
        let lacks_key = std::mem::take(&mut self.lock_state().lacks_key);
        if lacks_key && self.keys.learn_from(store).await? {
            self.reconnect();
        }
        Ok(())
    }

    /// The household's keys. `None` if they cannot be read but the backup is not encrypted, so that such a backup keeps
    /// working on a device that has lost its recovery key.
    fn seal(&self, is_encrypted: bool) -> Result<Option<Arc<BackupKeys>>> {
        match self.keys.seal() {
            Err(_) if !is_encrypted => Ok(None),
            seal => seal.map(Some),
        }
    }

    /// Finds and opens the backup at `url`, and makes it the open backup. Several workers may do this at once.
    async fn reopen(&self, url: &str) -> Result<Arc<BackupStore>> {
        let awaited_folder = folder_of(url)
            .filter(|folder| folder.is_absolute() && !block_in_place(|| folder.is_dir()));
        let (store, mismatch) = self.find(url).await?;
        let store = Arc::new(store);
        // The disk is asked before the state is locked, because a slow disk would block every request for the status.
        let found = block_in_place(|| FoundFolder::new(url, &store, &self.root));
        let before = self.lock_state().opened.clone();
        let outdated = before.filter(|previous| !previous.is_in_place());
        let mut state = self.lock_state();
        // The household may have chosen another backup in the meantime.
        if state.url.as_deref() != Some(url) {
            return Ok(store);
        }
        // Another worker has opened the backup in the meantime, so all share that opening.
        if let Some(faster) = &state.opened
            && outdated.is_none_or(|previous| !Arc::ptr_eq(&previous, faster))
        {
            return Ok(Arc::clone(faster));
        }
        let name = Some(store.to_string());
        // The counts were about another disk.
        if state.name != name {
            let status = &mut state.status;
            (status.blocks, status.waiting, status.lost) = (None, None, 0);
            status.flushed_at = None;
            state.name = name;
        }
        state.ledger_address = Some(address_of(&store.to_string()).to_owned());
        state.status.backup = Some(address_of(&store.local_name()).to_owned());
        self.remember_folder(found, &store);
        (state.status.refused, state.status.is_other_disk) = (None, false);
        state.status.is_disconnected = false;
        state.status.encrypted = store.is_encrypted();
        // The backup is encrypted although the settings say otherwise. It is used as it is, and people are told, unless
        // the environment has chosen it.
        if let Some(mismatch) = mismatch.filter(|_| self.url_override.is_none()) {
            state
                .troubles
                .insert(Work::Setting, Trouble::from(&store_error(mismatch)));
        }
        state.opened = Some(Arc::clone(&store));
        state.keys_fingerprint = key_fingerprint(&store);
        state.awaited_folder = awaited_folder;
        let is_back = state.end_absence();
        drop(state);
        self.notify_disk_change();
        if is_back {
            self.end_pauses();
        }
        finding::remove_placeholder(&store);
        Ok(store)
    }

    /// Opens the backup at its address without a check of its marker, so that a new backup can be started there.
    pub(crate) async fn open_unchecked(&self) -> Result<BackupStore> {
        let url = self.address().ok_or(BackupError::NoBackup)?;
        Ok(self.open_with_keys(&url).await?.0)
    }

    /// Connects to `url` and gives the store its keys. Also returns the mismatch if the backup is encrypted although it
    /// should not be.
    async fn open_with_keys(&self, url: &str) -> Result<(BackupStore, Option<BackupStoreError>)> {
        let store = connect(&self.root, url)?;
        let should_encrypt = self.should_encrypt();
        let contents = store.contents().await.map_err(store_error)?;
        let mismatch = store.encryption_mismatch(contents, should_encrypt);
        let is_encrypted = match (contents, should_encrypt) {
            // Nothing is stored unencrypted if it should be encrypted.
            (Contents::Plain, true) => {
                return Err(store_error(BackupStoreError::NotEncrypted {
                    backup: store.to_string(),
                }));
            }
            (Contents::Plain, false) => false,
            (Contents::Encrypted, _) => true,
            (Contents::Nothing, _) => {
                expect_outside_library(&self.root, url)?;
                self.encrypts_new_backup()
            }
        };
        let store = match self.seal(is_encrypted)? {
            Some(seal) => store.with_keys(seal, is_encrypted),
            None => store,
        };
        self.keys.learn_from(&store).await?;
        Ok((store, mismatch))
    }

    /// Opens the backup again when it is next needed, and ends the pauses after errors.
    pub(crate) fn reconnect(&self) {
        let mut state = self.lock_state();
        (state.opened, state.awaited_folder) = (None, None);
        drop(state);
        self.end_pauses();
    }

    /// Wakes the workers that pause, so that they begin their next round.
    pub(crate) fn end_pauses(&self) {
        self.recovered.send_modify(|times| *times += 1);
    }

    /// Makes the next opening reset the counts in the [`Status`], even if the disk has the same name as the last.
    ///
    /// `--replace-disk` needs this: a disk that replaces the first disk inherits its name, but is empty. Without the
    /// reset, the status would show the blocks of the old disk for the new disk.
    pub(crate) fn forget_disk_name(&self) {
        self.lock_state().name = None;
    }

    /// What only this device knows about the backup.
    pub(crate) fn local(&self) -> &LocalFile {
        &self.local
    }

    /// The status as the workers have left it, with the most important problem. `None` if no backup is set. `status.rs`
    /// adds the counts.
    pub(crate) fn status(&self) -> Option<Status> {
        let state = self.lock_state();
        state.url.is_some().then(|| Status {
            trouble: state.troubles.values().next().cloned(),
            ..state.status.clone()
        })
    }

    /// Updates the status.
    pub(crate) fn update_status(&self, change: impl FnOnce(&mut Status)) {
        change(&mut self.lock_state().status);
    }

    /// Updates the status with what was found in `store`. Nothing changes if that is no longer the open backup.
    ///
    /// A worker keeps its store for a whole round, in which the household may choose another backup. What the old disk
    /// holds says nothing about the new one.
    pub(crate) fn update_status_of(&self, store: &BackupStore, change: impl FnOnce(&mut Status)) {
        let mut state = self.lock_state();
        let opening = state.opened.as_ref().map(|opened| opened.opening());
        if opening == Some(store.opening()) {
            change(&mut state.status);
        }
    }

    /// Saves whether the backup with this name lacks a part of the ledger, and has the copies counted again.
    pub(crate) fn set_gap(&self, name: &str, has_gap: bool) {
        if self.doubts.set_gap(name, has_gap) {
            self.notify_disk_change();
        }
    }

    /// Shows the error with which a round of `work` has ended, or clears the problem of `work` if there was none.
    pub(crate) fn report_round(&self, work: Work, error: Option<&LibraryError>) {
        if let Some(BackupStoreError::KeyReplaced { .. } | BackupStoreError::WrongKey { .. }) =
            error.and_then(as_store_error)
        {
            self.lock_state().lacks_key = true;
        }
        // A cloud that answers without its bucket is like an erased disk. A folder's disk may just be away.
        if let Some(BackupStoreError::NoSuchBucket { backup }) = error.and_then(as_store_error)
            && !backup.starts_with("file:")
        {
            self.set_gap(backup, true);
        }
        let mut state = self.lock_state();
        let is_problem = state.note_round(work, error);
        match error {
            Some(error) if is_problem => state.set_problem(work, error.into()),
            Some(_) => {}
            None => {
                drop(state);
                self.clear_problem(work);
            }
        }
    }

    /// Sets the problem of `work`.
    pub(crate) fn report_problem(&self, work: Work, trouble: impl Into<Trouble>) {
        self.lock_state().set_problem(work, trouble.into());
    }

    /// Whether this kind of work has a problem.
    pub(crate) fn has_trouble(&self, work: Work) -> bool {
        self.lock_state().troubles.contains_key(&work)
    }

    /// Clears the problem of `work`, if it has one.
    pub(crate) fn clear_problem(&self, work: Work) {
        let had_problem = self.lock_state().remove_problem(work);
        // Other work may succeed again, too.
        if had_problem {
            self.end_pauses();
        }
    }

    /// Wakes the workers that wait for `Trigger::BackupDisk`. `Checking` then compares all originals with the records.
    pub(crate) fn notify_disk_change(&self) {
        self.disk_changes.send_modify(|times| *times += 1);
    }

    /// Whether a backup that is still empty gets encrypted. The household's settings say that for the household's
    /// backup. Nobody has decided it for another backup that the environment names, so that one is, unless the
    /// environment says no.
    fn encrypts_new_backup(&self) -> bool {
        let normal = |url: &String| Some(url.parse::<Address>().ok()?.to_string());
        let own = self.url_override.as_ref().and_then(normal);
        let is_own = own.is_some() && own != self.settings.borrow().backup;
        let is_declined =
            kinfolio_environment::variable(ENCRYPTED_VARIABLE).is_some_and(|value| value == "0");
        self.should_encrypt() || is_own && !is_declined
    }

    /// Whether the backup has to be encrypted, so that one with unencrypted data is refused.
    fn should_encrypt(&self) -> bool {
        kinfolio_environment::variable(ENCRYPTED_VARIABLE).is_some_and(|value| value == "1")
            || self.settings.borrow().backup_encrypted
    }

    /// Locks the state. If the backup's address or encryption has changed since the last call, the state is reset
    /// first.
    fn lock_state(&self) -> MutexGuard<'_, State> {
        let mut state = self.state.lock();
        let url = match &self.url_override {
            Some(url) => Some(url.clone()),
            None => self.settings.borrow().backup.clone(),
        };
        // A library that was restored read-only has no backup, so that it never writes there.
        let url = url.filter(|_| !self.origin.is_read_only());
        let encrypted = self.settings.borrow().backup_encrypted;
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
                keys_fingerprint: String::new(),
                awaited_folder: None,
                name: None,
                ledger_address: found
                    .as_ref()
                    .map(|found| found.address_in_ledger().to_owned()),
                status: Status {
                    backup: found
                        .map(|found| found.address)
                        .or(address.ok().flatten().map(|address| address.to_string())),
                    encrypted: self.encrypts_new_backup(),
                    ..Status::default()
                },
                troubles: trouble
                    .map(|trouble| (Work::Originals, trouble))
                    .into_iter()
                    .collect(),
                absences: BTreeMap::new(),
            };
        }
        state
    }
}

impl KnownBackup for BackupConnection {
    fn name(&self) -> Option<String> {
        let name = self.lock_state().name.clone();
        name.or_else(|| self.address_in_ledger())
    }

    fn address_in_ledger(&self) -> Option<String> {
        let state = self.lock_state();
        state
            .ledger_address
            .clone()
            .or_else(|| state.status.backup.clone())
    }

    fn address(&self) -> Option<String> {
        self.lock_state().status.backup.clone()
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

    fn is_beside(&self, folder: FolderId) -> bool {
        self.local.get().beside.contains(&folder)
    }

    fn note_beside(&self, folder: FolderId, is_beside: bool) {
        let saved = self.local.update(|local| {
            local.beside.remove(&folder);
            local.beside.extend(is_beside.then_some(folder));
        });
        if let Err(error) = saved {
            tracing::warn!(%error, "cannot save which folders are on the backup's disk");
        }
    }

    fn connected_name(&self) -> Option<String> {
        let opened = self.lock_state().opened.clone();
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
        let opened = self.lock_state().opened.clone();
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

    fn is_in_doubt(&self, name: &str) -> bool {
        self.doubts.has(name)
    }

    fn archive_revision(&self) -> u64 {
        self.archived.revision() + self.doubts.revision()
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
