//! The traits through which features use each other. One feature implements each trait, and the crate `library` hands
//! the implementation to the features that need it. So no feature depends on another feature's crate.
//!
//! For example, `replication` reads originals from the backup through [`BackupCopies`], which the feature `backup`
//! implements.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::Range;
use std::path::PathBuf;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream::BoxStream;
use kinfolio_catalog::{FileHash, PhotoFile, View, YearMonth};
use kinfolio_search::{Query, Recognised};
use kinfolio_stores::PreviewSize;
use tokio::sync::watch;

use crate::error::Result;

/// The bytes of a file, piece by piece.
pub type ByteStream = BoxStream<'static, io::Result<Bytes>>;

/// What this device knows about the backup without sending a request to it. The default methods describe a library
/// without a backup.
pub trait KnownBackup: Send + Sync {
    /// The backup's name in the ledger: its address, and if disks are rotated there, also the id of the disk that was
    /// seen last.
    fn name(&self) -> Option<String> {
        None
    }

    /// The address in that name, whichever disk is connected.
    fn address_in_ledger(&self) -> Option<String> {
        None
    }

    /// The backup's address on this device. A disk can have another drive letter than its name says.
    fn address(&self) -> Option<String> {
        None
    }

    /// The backup's folder, unless it is in a cloud.
    fn folder(&self) -> Option<PathBuf> {
        None
    }

    /// The id of the disk on which that folder was last found, if the system tells one.
    fn disk_id(&self) -> Option<String> {
        None
    }

    /// Whether this folder in place may have been on the backup's physical disk when both were last connected.
    fn is_beside(&self, _folder: kinfolio_catalog::FolderId) -> bool {
        false
    }

    /// Saves the answer for [`KnownBackup::is_beside`]. It blocks.
    fn note_beside(&self, _folder: kinfolio_catalog::FolderId, _is_beside: bool) {}

    /// The name of the backup that is connected now.
    fn connected_name(&self) -> Option<String> {
        None
    }

    /// Whether the folder at this address may be on the originals' physical disk. `None` if it was never seen here.
    fn is_on_own_disk(&self, _address: &str) -> Option<bool> {
        None
    }

    /// When this device has last seen the backup or each of its disks, by name, in Unix milliseconds.
    fn seen(&self) -> BTreeMap<String, i64> {
        BTreeMap::new()
    }

    /// Whether a restore from the backup with this name would leave out this device's history. Its copies then do not
    /// count.
    fn leaves_out_history(&self, _name: &str) -> bool {
        false
    }

    /// Whether the provider of the backup with this name has archived this original, so that a restore cannot read it.
    fn is_archived(&self, _name: &str, _id: &FileHash) -> bool {
        false
    }

    /// Whether this device has seen the backup with this name erased, or without a part of the ledger. Its copies are
    /// not known to be lost then, but they make no photo safe.
    fn is_in_doubt(&self, _name: &str) -> bool {
        false
    }

    /// Changes whenever an answer of [`KnownBackup::is_archived`] or [`KnownBackup::is_in_doubt`] does.
    fn archive_revision(&self) -> u64 {
        0
    }

    /// The address of the backup that this device was restored from.
    fn origin_address(&self) -> Option<&str> {
        None
    }

    /// What this device was restored for. `None` if it was not restored.
    fn restore_mode(&self) -> Option<RestoreMode> {
        None
    }

    /// The household's name for the backup that this device was restored from.
    fn origin_name(&self) -> Option<&str> {
        None
    }

    /// The address of the backup that this device was restored from and whether it is encrypted, as long as the
    /// household's settings lack these.
    fn restored_from(&self) -> Option<(String, bool)> {
        None
    }

    /// Changes when another disk is connected, or when something on the current disk must be checked.
    fn disk_changes(&self) -> watch::Receiver<u64> {
        watch::channel(0).1
    }

    /// Changes when some work with the backup succeeds again after a failure.
    fn recoveries(&self) -> watch::Receiver<u64> {
        watch::channel(0).1
    }
}

/// What a device is restored for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreMode {
    /// The device only shows the backup. It never writes there, and refuses changes.
    LookOnly,
    /// The device continues the household, and downloads all originals.
    CopyAll,
    /// The device continues the household, but first asks where the folders in place are now, and downloads none of
    /// their originals meanwhile.
    AskForFolders,
}

impl RestoreMode {
    /// The mode for the options of a restore. Nobody is asked anything on a device that only looks.
    pub fn of(is_read_only: bool, asks_for_folders: bool) -> Self {
        match (is_read_only, asks_for_folders) {
            (true, _) => Self::LookOnly,
            (false, true) => Self::AskForFolders,
            (false, false) => Self::CopyAll,
        }
    }
}

/// The [`KnownBackup`] of a library that is opened without the backup feature.
pub(crate) struct NoBackup;

impl KnownBackup for NoBackup {}

/// What is at the backup's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Presence {
    /// The backup with this name in the ledger.
    Connected(String),
    /// A disk or a cloud without the backup. It may have been erased.
    Lacking,
    /// Nothing that answers, or no backup is set.
    Away,
}

/// The copies in the backup.
#[async_trait]
pub trait BackupCopies: Send + Sync {
    /// The verified bytes of an original from `offset` on. `None` if the backup lacks it, or if none is set.
    async fn fetch(&self, id: FileHash, size: u64, offset: u64) -> Result<Option<ByteStream>>;

    /// As [`BackupCopies::fetch`], but from the backup that this device was restored from. The household may use
    /// another backup by now.
    async fn fetch_from_origin(
        &self,
        id: FileHash,
        size: u64,
        offset: u64,
    ) -> Result<Option<ByteStream>>;

    /// Gets the previews of a pending photo. Returns whether they are here now.
    async fn fetch_previews(&self, id: FileHash) -> Result<bool>;

    /// Looks at the backup's address now.
    async fn look(&self) -> Presence;

    /// The name of the backup, if it has a good copy right now. That copy was last verified at `verified_ms`.
    async fn holds_now(&self, id: FileHash, size: u64, verified_ms: i64) -> Result<Option<String>>;

    /// Whether the backup answers and has no good copy.
    async fn lacks(&self, id: FileHash, size: u64) -> Result<bool>;

    /// Notes the originals that are missing in the backup, as long as the ledger does not record that.
    fn found_missing(&self, lost: &BTreeSet<FileHash>);

    /// Notes that originals have arrived on this device without a new photo. The backup may need them.
    fn note_arrived(&self, count: u64);

    /// Requests a check of the backup for further missing originals, after one was found missing.
    fn request_check(&self);

    /// Requests a scrub of each disk of the backup, for when that disk is next connected.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    fn request_scrub(&self) -> Result<()>;
}

/// The files of photos, from this device or from wherever they are.
#[async_trait]
pub trait PhotoFiles: Send + Sync {
    /// Streams an original, or the part in `range`.
    async fn original(&self, photo: &PhotoFile, range: Option<Range<u64>>) -> Result<ByteStream>;

    /// Makes sure that an intact original is on this device.
    async fn fetch_original(&self, photo: &PhotoFile) -> Result<()>;

    /// Downloads an original again if it turns out to be damaged. Returns whether that helped.
    async fn repair_if_damaged(&self, id: FileHash) -> Result<bool>;

    /// A preview as an upright JPEG. If nobody has one, the original is downloaded for it.
    async fn preview(&self, id: FileHash, size: PreviewSize) -> Result<Bytes>;

    /// As [`PhotoFiles::preview`], but never downloads an original.
    async fn available_preview(&self, id: FileHash, size: PreviewSize) -> Result<Bytes>;
}

/// The stacks of the timeline.
pub trait Stacks: Send + Sync {
    /// The shots of a month that lie in a stack below its top. It blocks.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    fn covered_shots(&self, view: &View, month: YearMonth) -> Result<Vec<FileHash>>;
}

/// What was recognised in photos, for searches.
#[async_trait]
pub trait Findings: Send + Sync {
    /// The query with the photos that findings add to it. `text` is the query as it was typed.
    async fn add_to(&self, query: Query, text: &str) -> Result<Query>;

    /// Those of these photos that still lack this kind of finding. It is empty unless the household makes such
    /// findings. With `only_awaited`, it is also empty if this device has no way to get them. It blocks.
    ///
    /// # Errors
    /// The findings or the catalogue cannot be read.
    fn unanalysed(
        &self,
        view: &View,
        kind: Recognised,
        photos: &[FileHash],
        only_awaited: bool,
    ) -> Result<Vec<FileHash>>;

    /// Whether a normalised word is the name of something that photos show.
    fn is_thing(&self, word: &str) -> bool;

    /// The pictures that look like a document or a screenshot. It blocks.
    ///
    /// # Errors
    /// The findings cannot be read.
    fn looks(&self) -> Result<BTreeMap<FileHash, Look>>;

    /// For each of these photos: whether it has a face, and whether it looks like a document or a screenshot. It
    /// blocks.
    ///
    /// # Errors
    /// The findings cannot be read.
    fn subjects(&self, photos: &[FileHash]) -> Result<Vec<(bool, Option<Look>)>>;
}

/// The kinds of picture that people do not regard as photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// A printed page or a receipt.
    Document,
    /// A screenshot.
    Screenshot,
}
