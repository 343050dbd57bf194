//! Adds one file from a stream: stores it, reads its metadata, and records it in the ledger.

pub mod resumable;

use std::time::SystemTime;

use bytes::Bytes;
use futures_util::{Stream, StreamExt, TryStreamExt};
use jiff::tz::TimeZone;
use kinfolio_catalog::{
    Change, EditContext, ImportId, InboxFile, LibraryEdit, PhotoId, SenderId, Sha1, UploadNote,
};
use kinfolio_common::{now_ms, random};
use kinfolio_core::error::LibraryError;
use kinfolio_core::features;
use kinfolio_core::photo::is_stored;
use kinfolio_core::settings::settings;
use kinfolio_core::submit::{CommitState, send};
use kinfolio_messages::Message;
use kinfolio_photos::Described;
use kinfolio_photos::original_store::Staged;
use kinfolio_photos::other_libraries::LibraryEntry;
use kinfolio_photos::pipeline::upload_plan::{self, PlannedUpload};
use ring::digest;

use crate::Ingest;
use crate::arrival::{self, ImportSource};
use crate::error::IngestError;
use crate::merge::{MetadataMerger, change_of};

/// 1995-01-01, before the first camera phone.
const FIRST_PHONE_PHOTO_MS: i64 = 788_918_400_000;

/// Longest name of an uploaded file in bytes, without and with its folders.
const NAME_BYTES_MAX: usize = 1000;
const PATH_BYTES_MAX: usize = 8192;

/// The description of an uploaded file.
#[derive(Clone, Debug, Default)]
pub struct Upload {
    /// Its name, including its original folders. Never used as a path.
    pub name: String,
    /// When it was last modified.
    pub modified: Option<SystemTime>,
    /// The time zone of the device that sends it.
    pub zone: Option<TimeZone>,
    /// The sidecars that belong to it.
    pub beside: Vec<Bytes>,
    /// The import that it belongs to. The whole import is undone together.
    pub import: Option<ImportId>,
    /// Set if it comes from a visitor of a shared album.
    pub guest: Option<Guest>,
    /// Set if it comes from a phone or an app. It is no action of this device then, and does not bring back a photo
    /// that was deleted for good.
    pub sender: Option<SenderId>,
    /// Its path in the sender's inbox.
    pub inbox_path: Option<String>,
    /// What the program that it comes from knows about it.
    pub entry: Option<LibraryEntry>,
}

/// The limits for a visitor's file. The tags, albums and people in it are ignored, and it is no action of this device:
/// people who undo mean what they did themselves.
#[derive(Clone, Debug)]
pub struct Guest {
    /// The album that a new photo is added to.
    pub album: String,
    /// The largest size in bytes.
    pub bytes_max: u64,
}

impl Upload {
    /// A description with only a name.
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            ..Self::default()
        }
    }
}

/// The result of an upload.
#[derive(Clone, Debug)]
pub struct Uploaded {
    /// SHA-256 of the bytes.
    pub id: PhotoId,
    /// Whether the bytes were new to the library.
    pub new: bool,
    /// Whether its photo is in the trash. It stays there.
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
    /// Whether the record is in the ledger.
    pub settled: CommitState,
    /// The height that shows it.
    pub height: u64,
}

impl Uploaded {
    fn known(id: PhotoId, height: u64) -> Self {
        Self {
            id,
            new: false,
            trashed: false,
            returned: false,
            repaired: false,
            completed: false,
            differing: Vec::new(),
            warnings: Vec::new(),
            settled: CommitState::Committed,
            height,
        }
    }

    /// The result after a further edit, if there is one.
    async fn with(mut self, ingest: &Ingest, edit: Option<Bytes>) -> Result<Self, LibraryError> {
        if let Some(edit) = edit {
            let sent = send(ingest, vec![edit]).await?;
            (self.settled, self.height) = (sent.settled, sent.height);
        }
        Ok(self)
    }
}

/// Which of the files with these paths are uploaded, and with which sidecars.
///
/// # Errors
/// The library is closing.
pub async fn plan(ingest: &Ingest, paths: Vec<String>) -> Result<Vec<PlannedUpload>, LibraryError> {
    ingest.blocking(move || Ok(upload_plan::plan(&paths))).await
}

/// Stores the bytes of a stream. Returns once the bytes are durable and the record is committed or
/// durably pending. If the stream fails, nothing is kept.
///
/// # Errors
/// The stream failed or was too long, the disk is full, or the ledger cannot write.
pub async fn store<S>(ingest: &Ingest, upload: Upload, bytes: S) -> Result<Uploaded, LibraryError>
where
    S: Stream<Item = std::io::Result<Bytes>> + Send,
{
    check_name(&upload.name)?;
    let max = upload
        .guest
        .as_ref()
        .map_or(u64::MAX, |guest| guest.bytes_max);
    let received = Received::with(ingest, bytes, max, upload.sender.is_some()).await?;
    record(ingest, upload, received).await
}

/// The bytes of an upload whose description may still follow. Dropping it deletes them.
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
    pub async fn from_sender<S>(ingest: &Ingest, bytes: S) -> Result<Self, LibraryError>
    where
        S: Stream<Item = std::io::Result<Bytes>> + Send,
    {
        Self::with(ingest, bytes, u64::MAX, true).await
    }

    async fn with<S>(
        ingest: &Ingest,
        bytes: S,
        max: u64,
        wants_sha1: bool,
    ) -> Result<Self, LibraryError>
    where
        S: Stream<Item = std::io::Result<Bytes>> + Send,
    {
        let max = max.min(ingest.settings().limits.upload_bytes_max);
        let mut sha1 = wants_sha1.then(|| digest::Context::new(&digest::SHA1_FOR_LEGACY_USE_ONLY));
        let bytes = bounded(bytes, max)
            .inspect_ok(|piece| sha1.iter_mut().for_each(|sha1| sha1.update(piece)));
        match ingest.originals().stage_stream(bytes).await {
            Ok(file) => Ok(Self {
                file,
                sha1: sha1.and_then(|sha1| sha1.finish().as_ref().try_into().ok()),
            }),
            Err(kinfolio_photos::OriginalError::Upload { reason }) if reason == TOO_LARGE => {
                Err(IngestError::UploadTooLarge { max }.into())
            }
            Err(error) => Err(ingest.original_error(error)),
        }
    }

    /// Their SHA-1, if they come from a sender.
    pub fn sha1(&self) -> Option<Sha1> {
        self.sha1
    }
}

/// The second half of [`store`].
///
/// # Errors
/// The name is too long, the disk is full, or the ledger cannot write.
pub async fn record(
    ingest: &Ingest,
    upload: Upload,
    received: Received,
) -> Result<Uploaded, LibraryError> {
    check_name(&upload.name)?;
    let notes = notes(ingest, &upload, received.file.id, received.sha1)?;
    let notes = (!notes.is_empty()).then(|| LibraryEdit::Uploads(notes).encode());
    let Upload {
        name,
        modified,
        zone,
        beside,
        import,
        guest,
        sender,
        entry,
        ..
    } = upload;
    // Sync programs send 1970 or 1980 when they do not know the time.
    let modified =
        modified.filter(|time| sender.is_none() || unix_ms(*time) >= FIRST_PHONE_PHOTO_MS);
    let import = import.unwrap_or_else(|| ImportId(random()));
    let context = arrival::context_of(import, guest.is_some() || sender.is_some());
    if sender.is_some() && arrival::is_purged(ingest, &received.file.id) {
        let gone = Uploaded {
            trashed: true,
            ..Uploaded::known(received.file.id, ingest.height())
        };
        return gone.with(ingest, notes).await;
    }
    let here = ingest.clone();
    let publish = move || {
        here.originals()
            .publish(vec![received.file])
            .map_err(|error| here.original_error(error))
    };
    let stored = ingest.blocking(publish).await?[0];
    let id = stored.id;
    while !ingest.claims().take(id) {
        ingest.claims().wait(id).await;
    }
    let claim = Claim { ingest, id };
    if let Some(known) = known(ingest, id, stored.repaired).await? {
        drop(claim);
        if guest.is_some() {
            return Ok(known);
        }
        let here = ingest.clone();
        let told = move || {
            let told = arrival::pipeline(&here, zone)
                .with_entry(entry)
                .met_stored(stored, &name, modified, &beside);
            Ok(change_of(
                &here,
                told.map_err(|error| here.import_error(error))?,
            ))
        };
        let change = ingest.blocking(told).await?;
        return unite(ingest, known, change, context)
            .await?
            .with(ingest, notes)
            .await;
    }
    if !is_stored(ingest, id) {
        // The file was here when the upload arrived, and was then deleted by a purge.
        let detail = "the original was being deleted at the same time: upload it again".to_owned();
        return Err(LibraryError::UploadBroken { detail });
    }
    let here = ingest.clone();
    let describe = move || {
        let prepared = arrival::pipeline(&here, zone)
            .with_entry(entry)
            .prepare_stored(stored, &name, modified, &beside)
            .map_err(|error| here.import_error(error))?;
        let (described, albums) = match guest {
            Some(guest) => (Described::default(), vec![guest.album]),
            None => (prepared.described, Vec::new()),
        };
        let origin = ImportSource {
            import,
            name: prepared.name,
            folder: prepared.folder,
            tags: &[],
            albums: &albums,
            fields: &settings(&here).fields,
            level: features::level(&here)?,
        };
        let warnings = prepared.metadata.warnings.clone();
        let added = arrival::added(stored.id, stored.size, prepared.metadata, described, origin);
        Ok((added.encode_on(context), warnings))
    };
    let (payload, warnings) = ingest.blocking(describe).await?;
    let sent = send(ingest, [payload].into_iter().chain(notes).collect()).await?;
    drop(claim);
    Ok(Uploaded {
        new: true,
        warnings,
        settled: sent.settled,
        ..Uploaded::known(id, sent.height)
    })
}

fn check_name(name: &str) -> Result<(), LibraryError> {
    let last = name.rsplit(['/', '\\']).next().unwrap_or_default();
    if last.len() > NAME_BYTES_MAX || name.len() > PATH_BYTES_MAX {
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

/// Merges the metadata of sidecars into an existing photo.
async fn unite(
    ingest: &Ingest,
    known: Uploaded,
    change: Change,
    context: EditContext,
) -> Result<Uploaded, LibraryError> {
    let mut news = MetadataMerger::default();
    news.note(known.id, String::new(), change, &[]);
    let united = ingest.read(move |view| news.edits(view, context));
    let united = united.await?.value;
    let mut uploaded = Uploaded {
        completed: united.completed > 0,
        differing: united.differing.into_iter().flat_map(|one| one.1).collect(),
        ..known
    };
    if !united.edits.is_empty() {
        let sent = send(ingest, united.edits).await?;
        (uploaded.settled, uploaded.height) = (sent.settled, sent.height);
    }
    Ok(uploaded)
}

/// The result for bytes that already exist. `None` if they are new.
async fn known(
    ingest: &Ingest,
    id: PhotoId,
    repaired: bool,
) -> Result<Option<Uploaded>, LibraryError> {
    let known =
        ingest.read(move |view| Ok((view.contains_unpurged(&id)?, view.is_pending_photo(&id)?)));
    let known = known.await?;
    let (true, is_pending) = known.value else {
        return Ok(None);
    };
    let met = arrival::added_again(ingest, id, repaired).await?;
    let settled = if is_pending {
        CommitState::Pending
    } else {
        CommitState::Committed
    };
    Ok(Some(Uploaded {
        trashed: met.trashed,
        returned: met.returned,
        repaired,
        settled,
        ..Uploaded::known(id, known.height)
    }))
}

/// The claim on an original while it is recorded. Released when dropped, however the upload ends.
struct Claim<'a> {
    ingest: &'a Ingest,
    id: PhotoId,
}

impl Drop for Claim<'_> {
    fn drop(&mut self) {
        self.ingest.claims().release([self.id]);
    }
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
/// What is recorded about an upload if it has a sender.
pub(crate) fn notes(
    ingest: &Ingest,
    upload: &Upload,
    photo: PhotoId,
    sha1: Option<Sha1>,
) -> Result<Vec<UploadNote>, LibraryError> {
    let Some(sender) = upload.sender else {
        return Ok(Vec::new());
    };
    let (view, mut notes) = (ingest.shown().view(), Vec::new());
    if view.sha1(&photo)?.is_none() {
        notes.extend(sha1.map(|sha1| UploadNote::Sha1(photo, sha1)));
    }
    if !view.is_from(sender, &photo)? {
        notes.push(UploadNote::Received(sender, photo, now_ms()));
    }
    if let Some(path) = &upload.inbox_path {
        let modified_ms = unix_ms(upload.modified.unwrap_or_else(SystemTime::now));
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
