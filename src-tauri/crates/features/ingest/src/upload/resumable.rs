//! Uploads that continue after an interruption, as the tus protocol needs them.
//!
//! Each upload has two files in `uploads/`: `ID.part` with the bytes so far, and the record `ID.json`, which says how
//! many of them are synced to disk. A client is told only that number, so it never skips bytes that a crash has lost. A
//! crash can leave more bytes than that, and they are cut off.
//!
//! A complete upload is stored like any other. Its record stays for a day, so that a client that missed the last answer
//! does not send the file again.

use std::collections::HashMap;
use std::io::{self, SeekFrom};
use std::path::PathBuf;
use std::sync::{Arc, Weak};
use std::time::{Duration, SystemTime};

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use jiff::tz::TimeZone;
use kinfolio_catalog::settings::Scope;
use kinfolio_catalog::{ImportId, SenderId};
use kinfolio_common::files;
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::tasks::Tasks;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use kinfolio_environment::random;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::fs::{self, File, OpenOptions};
use tokio::io::{AsyncSeekExt, AsyncWriteExt};
use tokio::sync::{OwnedMutexGuard, watch};
use tokio_util::io::ReaderStream;

use super::{Upload, check_name, space, store};
use crate::error::IngestError;
use crate::{Ingest, Origin};

/// How long an upload is kept after its last change.
pub const RETENTION: Duration = Duration::from_secs(24 * 60 * 60);

/// A crash loses at most this many bytes of an upload.
const SYNC_BYTES: u64 = 32 << 20;

const PIECE_BYTES: usize = 512 << 10;

kinfolio_common::hex_id!(
    /// Identifies an upload. It is random, so only its client knows it.
    UploadId, 16, "an upload id"
);

/// Why an upload cannot continue.
#[derive(Debug, thiserror::Error)]
pub enum ResumeError {
    /// It never existed, was cancelled or has expired.
    #[error("there is no upload with the id {0}, or it has expired: start it again")]
    Unknown(UploadId),
    /// The client wants to continue at another offset than the stored one.
    #[error("this upload has {stored} bytes, not {given}: continue it at {stored}")]
    OtherOffset {
        /// What is stored.
        stored: u64,
        /// What the client said.
        given: u64,
    },
    /// The client sent more than it had announced.
    #[error(
        "this upload was announced with {0} bytes, and more were sent: start it again with the right length"
    )]
    TooLong(u64),
    /// The library failed.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

impl ResumeError {
    /// The kind of error with its stable name.
    pub fn code(&self) -> Code {
        match self {
            Self::Unknown(_) => Code::NotFound("upload_unknown"),
            Self::OtherOffset { .. } => Code::Conflict("other_offset"),
            Self::TooLong(_) => Code::TooLarge("upload_too_large"),
            Self::Library(error) => error.code(),
        }
    }
}

/// The state of an upload, as its record has it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Progress {
    /// The size of the whole file in bytes.
    pub length: u64,
    /// How many bytes are synced to disk. The client continues there.
    pub offset: u64,
    /// The id of the photo in hex, once it is in the library.
    pub photo: Option<String>,
    /// The metadata that the client has sent with the upload, unchanged.
    pub note: Option<String>,
    name: String,
    modified: Option<SystemTime>,
    zone: Option<String>,
    import: Option<ImportId>,
    sender: Option<SenderId>,
    /// The sender's scope.
    scope: Option<Scope>,
    uploader: Option<SenderId>,
    /// Whether the origin is [`Origin::PersonWithoutKey`].
    lacks_key: bool,
}

/// The locks of the uploads that requests are working on.
#[derive(Default)]
pub(crate) struct Active(Mutex<HashMap<UploadId, Weak<UploadLock>>>);

/// Lets one request at a time work on an upload, and tells that request when a newer one has arrived.
#[derive(Default)]
struct UploadLock {
    lock: Arc<tokio::sync::Mutex<()>>,
    /// The number of requests that have asked for the lock.
    requests: watch::Sender<u64>,
}

/// One request's exclusive use of an upload.
struct UploadGuard {
    ingest: Ingest,
    id: UploadId,
    upload_lock: Arc<UploadLock>,
    /// This request's number. Once [`UploadLock::requests`] differs from it, a newer request is waiting.
    number: u64,
    _locked: OwnedMutexGuard<()>,
}

/// Begins an upload of `length` bytes. Sidecars are not supported.
///
/// # Errors
/// The name is too long, the file is empty or too large, or the disk is full.
pub async fn create(
    ingest: &Ingest,
    about: Upload,
    length: u64,
    note: Option<String>,
) -> Result<UploadId> {
    check_name(&about.name)?;
    let max = ingest.settings().limits.upload_bytes_max;
    if length > max {
        return Err(IngestError::UploadTooLarge { max }.into());
    }
    if length == 0 {
        let empty = kinfolio_stores::OriginalError::Empty { path: about.name };
        return Err(ingest.original_error(empty));
    }
    // The room is only checked and not reserved, because an abandoned upload would keep others out for a day.
    drop(space::reserve(ingest, length).await?);
    let guard = UploadGuard::take(ingest, UploadId(random())).await;
    let folder = fs::create_dir_all(ingest.layout().uploads()).await;
    folder.map_err(|error| guard.failed(error))?;
    let progress = Progress {
        length,
        offset: 0,
        photo: None,
        note,
        name: about.name,
        modified: about.modified,
        zone: about
            .zone
            .and_then(|zone| zone.iana_name().map(str::to_owned)),
        import: about.import,
        sender: about.origin.sender(),
        scope: match about.origin {
            Origin::Sender(_, scope) => Some(scope),
            _ => None,
        },
        uploader: about.origin.uploader(),
        lacks_key: about.origin == Origin::PersonWithoutKey,
    };
    guard.save(&progress).await?;
    Ok(guard.id)
}

/// Returns how far an upload is. A request that still sends bytes is stopped first. If all bytes are there but the file
/// is not in the library yet, it is stored now.
///
/// # Errors
/// It is unknown, or it is complete and cannot be stored.
pub async fn progress(ingest: &Ingest, id: UploadId) -> Result<Progress, ResumeError> {
    let here = ingest.clone();
    uninterrupted(ingest.tasks(), async move {
        let guard = UploadGuard::take(&here, id).await;
        guard.finish(guard.load().await?).await
    })
    .await
}

/// Adds bytes at `offset`. What has arrived is kept if the stream fails. With the last byte, the file is stored.
///
/// # Errors
/// The upload is unknown or at another offset, the stream failed or is too long, or the disk is full.
pub async fn append<S>(
    ingest: &Ingest,
    id: UploadId,
    offset: u64,
    bytes: S,
) -> Result<Progress, ResumeError>
where
    S: Stream<Item = io::Result<Bytes>> + Send + Unpin + 'static,
{
    let here = ingest.clone();
    uninterrupted(ingest.tasks(), async move {
        let guard = UploadGuard::take(&here, id).await;
        let mut progress = guard.load().await?;
        if progress.offset != offset {
            let stored = progress.offset;
            let given = offset;
            return Err(ResumeError::OtherOffset { stored, given });
        }
        if progress.offset < progress.length {
            let _reserved = space::reserve(&here, progress.length - offset).await?;
            let _permit = here.power().begin(Work::Transfer);
            guard.receive(&mut progress, bytes).await?;
        }
        guard.finish(progress).await
    })
    .await
}

/// Deletes an upload. A photo that it has added stays.
///
/// # Errors
/// It is unknown, or cannot be deleted.
pub async fn cancel(ingest: &Ingest, id: UploadId) -> Result<(), ResumeError> {
    let guard = UploadGuard::take(ingest, id).await;
    guard.load().await?;
    Ok(guard.delete().await?)
}

/// Runs `work` in a task of its own, so that it finishes even if the client disconnects.
async fn uninterrupted<F>(tasks: &Tasks, work: F) -> Result<Progress, ResumeError>
where
    F: Future<Output = Result<Progress, ResumeError>> + Send + 'static,
{
    let done = tasks.spawn(work).await;
    done.map_err(|_| LibraryError::Closing)?
}

impl UploadGuard {
    /// Asks the request that is receiving bytes to stop, and waits for the lock. A client that sends a new request has
    /// given up its earlier one, whose connection may still look open.
    async fn take(ingest: &Ingest, id: UploadId) -> Self {
        let upload_lock = {
            let mut active = ingest.state.uploads.0.lock();
            active.retain(|_, upload_lock| upload_lock.strong_count() > 0);
            let upload_lock = active.get(&id).and_then(Weak::upgrade).unwrap_or_default();
            active.insert(id, Arc::downgrade(&upload_lock));
            upload_lock
        };
        let mut number = 0;
        upload_lock.requests.send_modify(|requests| {
            *requests += 1;
            number = *requests;
        });
        Self {
            ingest: ingest.clone(),
            id,
            _locked: Arc::clone(&upload_lock.lock).lock_owned().await,
            upload_lock,
            number,
        }
    }

    fn path(&self, extension: &str) -> PathBuf {
        self.ingest
            .layout()
            .uploads()
            .join(format!("{}.{extension}", self.id))
    }

    fn failed(&self, error: io::Error) -> LibraryError {
        if files::is_disk_full(&error) {
            self.ingest.disk_full()
        } else {
            LibraryError::io("store an upload in", &self.ingest.layout().uploads(), error)
        }
    }

    async fn load(&self) -> Result<Progress, ResumeError> {
        let file = StateFile::json(self.path("json"));
        self.ingest
            .tasks()
            .blocking(move || file.read_if_intact())
            .await?
            .ok_or(ResumeError::Unknown(self.id))
    }

    async fn save(&self, progress: &Progress) -> Result<()> {
        let file = StateFile::json(self.path("json"));
        let progress = progress.clone();
        self.ingest
            .tasks()
            .blocking(move || file.write(&progress))
            .await
    }

    async fn delete(&self) -> Result<()> {
        for extension in ["part", "json"] {
            let deleted =
                files::ignore_missing(files::nonblocking::remove_file(self.path(extension)).await);
            deleted.map_err(|error| self.failed(error))?;
        }
        Ok(())
    }

    /// Deletes an upload whose file has lost bytes that were acknowledged, so that the client starts again.
    async fn check_length(&self, file: &File, progress: &Progress) -> Result<(), ResumeError> {
        let metadata = file.metadata().await.map_err(|error| self.failed(error))?;
        if metadata.len() < progress.offset {
            self.delete().await?;
            return Err(ResumeError::Unknown(self.id));
        }
        Ok(())
    }

    /// Appends `bytes` to the file, and advances `progress` as they are synced. If the stream breaks or a newer request
    /// arrives, the bytes so far are still synced before the error is returned.
    async fn receive(
        &self,
        progress: &mut Progress,
        mut bytes: impl Stream<Item = io::Result<Bytes>> + Unpin,
    ) -> Result<(), ResumeError> {
        let failed = |error| self.failed(error);
        let mut options = OpenOptions::new();
        let file = options.create(true).truncate(false).write(true);
        let mut file = file.open(self.path("part")).await.map_err(failed)?;
        self.check_length(&file, progress).await?;
        // This cuts off bytes that were written but not acknowledged before a crash.
        file.set_len(progress.offset).await.map_err(failed)?;
        let mut written = file.seek(SeekFrom::End(0)).await.map_err(failed)?;
        let mut requests = self.upload_lock.requests.subscribe();
        let closing = self.ingest.tasks().closing();
        let broken = |detail: String| Err(LibraryError::UploadBroken { detail });
        let ended = loop {
            let piece = tokio::select! {
                piece = bytes.next() => piece,
                _ = requests.wait_for(|count| *count != self.number) => break broken("another request continues it".to_owned()),
                () = closing.cancelled() => break Err(LibraryError::Closing),
            };
            let piece = match piece {
                Some(Ok(piece)) => piece,
                Some(Err(error)) => break broken(error.to_string()),
                None => break Ok(()),
            };
            written += piece.len() as u64;
            if written > progress.length {
                return Err(ResumeError::TooLong(progress.length));
            }
            file.write_all(&piece).await.map_err(failed)?;
            if written - progress.offset >= SYNC_BYTES {
                self.sync(&mut file, progress, written).await?;
            }
        };
        self.sync(&mut file, progress, written).await?;
        Ok(ended?)
    }

    /// Syncs the file, and only then saves the new offset.
    async fn sync(&self, file: &mut File, progress: &mut Progress, written: u64) -> Result<()> {
        file.flush().await.map_err(|error| self.failed(error))?;
        file.sync_data().await.map_err(|error| self.failed(error))?;
        progress.offset = written;
        self.save(progress).await
    }

    /// Stores the upload in the library if it is complete. Doing that twice, as after a crash, adds the photo once.
    async fn finish(&self, mut progress: Progress) -> Result<Progress, ResumeError> {
        if progress.offset < progress.length || progress.photo.is_some() {
            return Ok(progress);
        }
        let file = match File::open(self.path("part")).await {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Err(ResumeError::Unknown(self.id));
            }
            file => file.map_err(|error| self.failed(error))?,
        };
        self.check_length(&file, &progress).await?;
        let origin = match progress.sender {
            Some(id) => Origin::Sender(id, progress.scope.unwrap_or(Scope::Phone)),
            None if progress.lacks_key => Origin::PersonWithoutKey,
            None => progress.uploader.map_or(Origin::Person, Origin::Program),
        };
        let about = Upload {
            modified: progress.modified,
            zone: progress
                .zone
                .as_deref()
                .and_then(|name| TimeZone::get(name).ok()),
            import: progress.import,
            ..Upload::new(origin, &progress.name)
        };
        let bytes = ReaderStream::with_capacity(file, PIECE_BYTES);
        progress.photo = Some(store(&self.ingest, about, bytes).await?.id.to_string());
        self.save(&progress).await?;
        let deleted = files::nonblocking::remove_file(self.path("part")).await;
        deleted.map_err(|error| self.failed(error))?;
        Ok(progress)
    }
}

/// The worker that deletes uploads that have not changed for a day.
pub(crate) struct Expiring;

impl Worker<Ingest> for Expiring {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Ingest> = Errors::Log("expired uploads are not deleted yet");

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        let folder = ingest.layout().uploads();
        let expired = ingest.tasks().blocking(move || {
            let mut changed: HashMap<UploadId, SystemTime> = HashMap::new();
            for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
                let id = entry
                    .path()
                    .file_stem()
                    .and_then(|stem| stem.to_str()?.parse().ok());
                if let (Some(id), Ok(time)) =
                    (id, entry.metadata().and_then(|file| file.modified()))
                {
                    let latest = changed.entry(id).or_insert(time);
                    *latest = time.max(*latest);
                }
            }
            let now = SystemTime::from(kinfolio_environment::now());
            changed.retain(|_, time| now.duration_since(*time).is_ok_and(|age| age > RETENTION));
            Ok(changed)
        });
        for id in expired.await?.into_keys() {
            UploadGuard::take(ingest, id).await.delete().await?;
        }
        Ok(Next::After(RETENTION / 24))
    }
}
