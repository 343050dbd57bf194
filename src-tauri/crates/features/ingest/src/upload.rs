//! Adds one file from a stream of bytes: stores it, reads its metadata, and passes it to admission.
//!
//! Browsers, phones, WebDAV, guests and imports from a server all end here. [`store`] does all steps. A protocol in
//! which the description can follow the bytes calls [`Received::from_sender`] and then [`record`].
//!
//! A client may delete its own file once it has the answer. So these functions return only when the bytes are durable,
//! and the record is decided or durably pending.

pub mod dropped;
pub mod resumable;
pub mod space;

use std::path::Path;
use std::time::SystemTime;

use bytes::Bytes;
use futures_util::{Stream, StreamExt, TryStreamExt};
use jiff::tz::TimeZone;
use kinfolio_catalog::{FileHash, ImportId, InboxFile, LibraryEdit, Sha1, UploadNote};
use kinfolio_common::limits::{SIDECAR_BYTES_MAX, UPLOAD_NAME_BYTES_MAX, UPLOAD_PATH_BYTES_MAX};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::projection::Projection;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_environment::{now_ms, random};
use kinfolio_formats::details::LibraryEntry;
use kinfolio_ingest_pipeline::pipeline::dropped::lists;
use kinfolio_ingest_pipeline::pipeline::upload_plan::{self, PlannedUpload};
use kinfolio_ingest_pipeline::{Candidate, Pipeline, backups};
use kinfolio_messages::Message;
use kinfolio_stores::original_store::Staged;
use ring::digest;

use crate::Ingest;
use crate::admission::{Admission, Verdict};
use crate::error::IngestError;
use crate::origin::Origin;

/// 1995-01-01, before the first camera phone. An earlier modification time from a phone or app is ignored.
pub const FIRST_PHONE_PHOTO_MS: i64 = 788_918_400_000;

/// The description of an uploaded file.
#[derive(Clone, Debug)]
pub struct Upload {
    /// The file's name, including its original folders. It is never used as a path.
    pub name: String,
    /// When it was last modified.
    pub modified: Option<SystemTime>,
    /// The time zone of the device that sends it.
    pub zone: Option<TimeZone>,
    /// The contents of the file's sidecars.
    pub beside: Vec<Bytes>,
    /// The import that it belongs to. The whole import is undone together.
    pub import: Option<ImportId>,
    /// Who sends it.
    pub origin: Origin,
    /// Its path in the sender's inbox.
    pub inbox_path: Option<String>,
    /// What another program's library, such as Immich, knows about the file.
    pub entry: Option<LibraryEntry>,
}

impl Upload {
    /// A description with only the sender and a name.
    #[must_use]
    pub fn new(origin: Origin, name: &str) -> Self {
        Self {
            name: name.to_owned(),
            modified: None,
            zone: None,
            beside: Vec::new(),
            import: None,
            origin,
            inbox_path: None,
            entry: None,
        }
    }
}

/// The result of an upload.
#[derive(Clone, Debug)]
pub struct Uploaded {
    /// SHA-256 of the bytes.
    pub id: FileHash,
    /// Whether the bytes were new to the library.
    pub new: bool,
    /// Whether the file's photo is in the trash or purged. The upload has not brought it back.
    pub trashed: bool,
    /// Whether no device held the original any more. It is restored now.
    pub returned: bool,
    /// Whether this device's copy was damaged. It is repaired now.
    pub repaired: bool,
    /// Whether the sidecars filled in missing or estimated metadata of the photo.
    pub completed: bool,
    /// Metadata in the sidecars that differs from the photo's current values. The current values
    /// stay.
    pub differing: Vec<Message>,
    /// What could not be read of a new file.
    pub warnings: Vec<Message>,
    /// Whether the record is decided or still pending.
    pub settled: CommitState,
    /// The height of the ledger at which the photo is shown.
    pub height: u64,
}

/// What to do with the files of a dropped folder. The numbers are positions in the list of their paths.
#[derive(Debug)]
pub struct UploadPlan {
    /// The files to upload, with their sidecars.
    pub uploads: Vec<PlannedUpload>,
    /// The text files that describe photos, if the files are from an export. See [`dropped::DroppedLists`].
    pub lists: Option<Vec<usize>>,
    /// The files that are left out because they belong to an encrypted backup.
    pub of_backups: Vec<usize>,
}

/// Tells a browser which of the dropped files with these paths to upload, and with which sidecars.
///
/// # Errors
/// There are too many paths, or the library is closing.
pub async fn plan(ingest: &Ingest, paths: Vec<String>) -> Result<UploadPlan> {
    dropped::check_count(&paths)?;
    let plan = move || {
        Ok(UploadPlan {
            uploads: upload_plan::plan(&paths),
            lists: lists(&paths),
            of_backups: upload_plan::of_backups(&paths),
        })
    };
    ingest.tasks().blocking(plan).await
}

/// Refuses a file whose `announced` length is above this device's limit. A protocol calls this before it reads the
/// body, so that nobody sends 64 GiB only to hear that there are too many.
///
/// # Errors
/// The file is too large.
pub fn check_length(ingest: &Ingest, announced: u64) -> Result<()> {
    let max = ingest.settings().limits.upload_bytes_max;
    if announced > max {
        return Err(IngestError::UploadTooLarge { max }.into());
    }
    Ok(())
}

/// As [`check_length`] for a form. It does not announce the length of each file, so the limit applies to all together.
///
/// # Errors
/// The form is too large.
pub fn check_form_length(ingest: &Ingest, announced: u64) -> Result<()> {
    let max = ingest.settings().limits.upload_bytes_max;
    if announced > form_bytes_max(ingest) {
        return Err(IngestError::FormTooLarge { max }.into());
    }
    Ok(())
}

/// The longest form: the largest file, with room for sidecars and other fields.
pub fn form_bytes_max(ingest: &Ingest) -> u64 {
    let max = ingest.settings().limits.upload_bytes_max;
    max.saturating_add(2 * SIDECAR_BYTES_MAX as u64)
}

/// Stores the bytes of a stream. Returns once the bytes are durable and the record is committed or
/// durably pending. If the stream fails, nothing is kept.
///
/// # Errors
/// The stream failed or was too long, the disk is full, or the ledger cannot write.
pub async fn store<S>(ingest: &Ingest, upload: Upload, bytes: S) -> Result<Uploaded>
where
    S: Stream<Item = std::io::Result<Bytes>> + Send,
{
    check_name(&upload.name)?;
    let max = match &upload.origin {
        Origin::Guest(guest) => guest.bytes_max,
        _ => u64::MAX,
    };
    let _permit = ingest.power().begin(Work::Transfer);
    let received = Received::with(ingest, bytes, max, upload.origin.sender().is_some()).await?;
    record(ingest, upload, received).await
}

/// The bytes of an upload in a temporary file. Its description may still follow. Dropping this value deletes the file.
#[derive(Debug)]
pub struct Received {
    file: Staged,
    sha1: Option<Sha1>,
}

impl Received {
    /// Writes the bytes of a sender's stream to a temporary file.
    ///
    /// # Errors
    /// The stream failed or was too long, or the disk is full.
    pub async fn from_sender<S>(ingest: &Ingest, bytes: S) -> Result<Self>
    where
        S: Stream<Item = std::io::Result<Bytes>> + Send,
    {
        Self::with(ingest, bytes, u64::MAX, true).await
    }

    /// Writes at most `max` bytes, or fewer if this device's limit is lower, to a temporary file.
    async fn with<S>(ingest: &Ingest, bytes: S, max: u64, wants_sha1: bool) -> Result<Self>
    where
        S: Stream<Item = std::io::Result<Bytes>> + Send,
    {
        let max = max.min(ingest.settings().limits.upload_bytes_max);
        let mut sha1 = wants_sha1.then(|| digest::Context::new(&digest::SHA1_FOR_LEGACY_USE_ONLY));
        let bytes = bounded(bytes, max)
            .inspect_ok(|piece| sha1.iter_mut().for_each(|sha1| sha1.update(piece)));
        match ingest.stores().originals.stage_stream(bytes).await {
            Ok(file) => Ok(Self {
                file,
                sha1: sha1.and_then(|sha1| sha1.finish().as_ref().try_into().ok()),
            }),
            Err(kinfolio_stores::OriginalError::Upload { reason }) if reason == TOO_LARGE => {
                Err(IngestError::UploadTooLarge { max }.into())
            }
            Err(error) => Err(ingest.original_error(error)),
        }
    }

    /// The SHA-1 of the bytes, if they come from a phone or an app.
    pub fn sha1(&self) -> Option<Sha1> {
        self.sha1
    }
}

/// Stores the `received` bytes as an original and admits the file. This is the second half of [`store`].
///
/// # Errors
/// The name is too long, the disk is full, or the ledger cannot write.
pub async fn record(ingest: &Ingest, upload: Upload, received: Received) -> Result<Uploaded> {
    check_name(&upload.name)?;
    let id = received.file.id;
    let notes = notes(ingest.projection(), &upload, id, received.sha1)?;
    let notes = (!notes.is_empty()).then(|| LibraryEdit::Uploads(notes).encode());
    let import = upload.import.unwrap_or_else(|| ImportId(random()));
    let mut admission = Admission::new(ingest, import, &upload.origin);
    admission.policy.inbox_path.clone_from(&upload.inbox_path);
    let origin = upload.origin.clone();
    let mut uploaded = Uploaded {
        id,
        new: false,
        trashed: false,
        returned: false,
        repaired: false,
        completed: false,
        differing: Vec::new(),
        warnings: Vec::new(),
        settled: CommitState::Committed,
        height: 0,
    };
    if admission.refuses(&id) {
        // The photo was purged. The bytes are dropped, but the upload succeeds, so that the client does not send it
        // again.
        uploaded.trashed = true;
    } else {
        let here = ingest.clone();
        let pipeline = admission.pipeline(upload.zone.clone());
        let file = ingest
            .tasks()
            .blocking(move || store_and_read(&here, pipeline, upload, received.file))
            .await?;
        uploaded.repaired = matches!(&file, Candidate::Known(known) if known.repaired);
        match admission.admit(file).await? {
            Verdict::New(warnings) => (uploaded.new, uploaded.warnings) = (true, warnings),
            Verdict::Duplicate(photo) => {
                (uploaded.trashed, uploaded.returned) = (photo.trashed, photo.returned);
                if photo.is_pending {
                    uploaded.settled = CommitState::Pending;
                }
            }
            Verdict::Vanished => {
                let detail =
                    "the original was being deleted at the same time: upload it again".to_owned();
                return Err(LibraryError::UploadBroken { detail });
            }
        }
    }
    admission.finish(notes).await?;
    let written = std::mem::take(&mut admission.written);
    let messages = written.differing.into_iter().flat_map(|file| file.messages);
    if uploaded.new {
        uploaded.warnings.extend(messages);
        // Admission may have trashed or purged the new file, because people have removed its picture.
        let view = ingest.projection().view();
        let is_removed = view
            .photo(&id)?
            .is_some_and(|photo| photo.trashed || photo.purged);
        uploaded.trashed = is_removed && origin.may_know(&view, &id)?;
    } else {
        uploaded.completed = written.completed > 0;
        uploaded.differing = messages.collect();
    }
    (uploaded.settled, uploaded.height) = written
        .last
        .map_or((uploaded.settled, ingest.projection().height()), |sent| {
            (sent.settled, sent.height)
        });
    Ok(uploaded)
}

/// Makes the bytes durable as an original, and has the pipeline read the file. It blocks.
fn store_and_read(
    ingest: &Ingest,
    pipeline: Pipeline,
    upload: Upload,
    mut file: Staged,
) -> Result<Candidate> {
    let content = file
        .write_copy(&ingest.stores().originals)
        .map_err(|error| ingest.original_error(error))?;
    if backups::is_sealed(content, Path::new(&upload.name)) {
        return Err(IngestError::OfBackup.into());
    }
    let stored = ingest
        .stores()
        .originals
        .publish(vec![file])
        .map_err(|error| ingest.original_error(error))?[0];
    // Sync programs send 1970 or 1980 when they do not know the time.
    let modified = upload
        .modified
        .filter(|time| upload.origin.sender().is_none() || unix_ms(*time) >= FIRST_PHONE_PHOTO_MS);
    pipeline
        .with_entry(upload.entry)
        .read_upload(stored, &upload.name, modified, &upload.beside)
        .map_err(|error| ingest.import_error(error))
}

fn check_name(name: &str) -> Result<()> {
    let last = name.rsplit(['/', '\\']).next().unwrap_or_default();
    if last.len() > UPLOAD_NAME_BYTES_MAX || name.len() > UPLOAD_PATH_BYTES_MAX {
        let reason = "the limit is 1000 bytes, or 8192 including its folders";
        let given = name.chars().take(50).collect();
        return Err(LibraryError::BadName {
            what: "an upload",
            given,
            reason,
        });
    }
    Ok(())
}

/// The error at the end of a stream that is too large.
const TOO_LARGE: &str = "larger than the limit";

/// Limits `bytes`: the stream fails if there are more than `max`.
fn bounded<S>(bytes: S, max: u64) -> impl Stream<Item = std::io::Result<Bytes>> + Send
where
    S: Stream<Item = std::io::Result<Bytes>> + Send,
{
    let mut left = max;
    bytes.map(move |piece| {
        let piece = piece?;
        left = left
            .checked_sub(piece.len() as u64)
            .ok_or_else(|| std::io::Error::other(TOO_LARGE))?;
        Ok(piece)
    })
}
/// What the ledger records about an upload from a phone or an app: its SHA-1, who has sent it, and its path in the
/// inbox. Other devices need that to answer the same phone.
pub(crate) fn notes(
    projection: &Projection,
    upload: &Upload,
    photo: FileHash,
    sha1: Option<Sha1>,
) -> Result<Vec<UploadNote>> {
    let Some(sender) = upload.origin.sender() else {
        return Ok(Vec::new());
    };
    let view = projection.view();
    let mut notes = Vec::new();
    if view.sha1(&photo)?.is_none() {
        notes.extend(sha1.map(|sha1| UploadNote::Sha1(photo, sha1)));
    }
    if !view.is_from(sender, &photo)? {
        notes.push(UploadNote::Received(sender, photo, now_ms()));
    }
    if let Some(path) = &upload.inbox_path {
        let modified_ms = upload.modified.map_or_else(now_ms, unix_ms);
        notes.push(UploadNote::Inbox(
            sender,
            path.clone(),
            Some(InboxFile { photo, modified_ms }),
        ));
    }
    Ok(notes)
}

/// A time in Unix milliseconds; 0 if it is out of range.
pub fn unix_ms(time: SystemTime) -> i64 {
    jiff::Timestamp::try_from(time).map_or(0, jiff::Timestamp::as_millisecond)
}
