//! Adds one file from a stream: stores it, reads its metadata, and records it in the ledger.

pub mod resumable;

use std::time::SystemTime;

use bytes::Bytes;
use futures_util::Stream;
use jiff::tz::TimeZone;
use kinfolio_catalog::{Change, ImportId, PhotoId};
use kinfolio_common::random;
use kinfolio_messages::Message;
use kinfolio_photos::Described;
use kinfolio_photos::pipeline::upload_plan::{self, PlannedUpload};

use crate::arrival::{self, ImportSource};
use crate::browse::is_stored;
use crate::edit::{CommitState, edit_context, send};
use crate::error::LibraryError;
use crate::household::settings;
use crate::import::unite::{MetadataMerger, change_of};
use crate::library::Library;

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

/// Which of the files with these paths are uploaded, and with which sidecars.
///
/// # Errors
/// The library is closing.
pub async fn plan(
    library: &Library,
    paths: Vec<String>,
) -> Result<Vec<PlannedUpload>, LibraryError> {
    library
        .blocking(move || Ok(upload_plan::plan(&paths)))
        .await
}

/// Stores the bytes of a stream. Returns once the bytes are durable and the record is committed or
/// durably pending. If the stream fails, nothing is kept.
///
/// # Errors
/// The stream failed or was too long, the disk is full, or the ledger cannot write.
pub async fn store<S>(library: &Library, upload: Upload, bytes: S) -> Result<Uploaded, LibraryError>
where
    S: Stream<Item = std::io::Result<Bytes>> + Send,
{
    let Upload {
        name,
        modified,
        zone,
        beside,
        import,
        guest,
    } = upload;
    check_name(&name)?;
    let max = library.settings().limits.upload_bytes_max;
    let max = guest.as_ref().map_or(max, |guest| guest.bytes_max.min(max));
    let bytes = bounded(bytes, max);
    let stored = match library.originals().put_stream(bytes).await {
        Ok(stored) => stored,
        Err(kinfolio_photos::OriginalError::Upload { reason }) if reason == TOO_LARGE => {
            return Err(LibraryError::UploadTooLarge { max });
        }
        Err(error) => return Err(library.original_error(error)),
    };
    let id = stored.id;
    while !library.claims().take(id) {
        library.claims().wait(id).await;
    }
    let claim = Claim { library, id };
    if let Some(known) = known(library, id, stored.repaired).await? {
        drop(claim);
        if guest.is_some() {
            return Ok(known);
        }
        let here = library.clone();
        let told = move || {
            let told = arrival::pipeline(&here, zone).met_stored(stored, &name, modified, &beside);
            Ok(change_of(
                &here,
                told.map_err(|error| here.import_error(error))?,
            ))
        };
        let change = library.blocking(told).await?;
        return unite(library, known, change, import).await;
    }
    if !is_stored(library, id) {
        // The file was here when the upload arrived, and was then deleted by a purge.
        let detail = "the original was being deleted at the same time: upload it again".to_owned();
        return Err(LibraryError::UploadBroken { detail });
    }
    let import = import.unwrap_or_else(|| ImportId(random()));
    let here = library.clone();
    let describe = move || {
        let prepared = arrival::pipeline(&here, zone)
            .prepare_stored(stored, &name, modified, &beside)
            .map_err(|error| here.import_error(error))?;
        let (described, albums, context) = match guest {
            Some(guest) => (Described::default(), vec![guest.album], edit_context()),
            None => (prepared.described, Vec::new(), arrival::context(import)),
        };
        let origin = ImportSource {
            import,
            name: prepared.name,
            folder: prepared.folder,
            tags: &[],
            albums: &albums,
            fields: &settings(&here).fields,
            level: arrival::level(&here)?,
        };
        let warnings = prepared.metadata.warnings.clone();
        let added = arrival::added(stored.id, stored.size, prepared.metadata, described, origin);
        Ok((added.encode_on(context), warnings))
    };
    let (payload, warnings) = library.blocking(describe).await?;
    let sent = send(library, vec![payload]).await?;
    drop(claim);
    Ok(Uploaded {
        id,
        new: true,
        trashed: false,
        returned: false,
        repaired: false,
        completed: false,
        differing: Vec::new(),
        warnings,
        settled: sent.settled,
        height: sent.height,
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
    library: &Library,
    known: Uploaded,
    change: Change,
    import: Option<ImportId>,
) -> Result<Uploaded, LibraryError> {
    let import = import.unwrap_or_else(|| ImportId(random()));
    let mut news = MetadataMerger::default();
    news.note(known.id, String::new(), change, &[]);
    let united = library.read(move |view| news.edits(view, arrival::context(import)));
    let united = united.await?.value;
    let mut uploaded = Uploaded {
        completed: united.completed > 0,
        differing: united.differing.into_iter().flat_map(|one| one.1).collect(),
        ..known
    };
    if !united.edits.is_empty() {
        let sent = send(library, united.edits).await?;
        (uploaded.settled, uploaded.height) = (sent.settled, sent.height);
    }
    Ok(uploaded)
}

/// The result for bytes that already exist. `None` if they are new.
async fn known(
    library: &Library,
    id: PhotoId,
    repaired: bool,
) -> Result<Option<Uploaded>, LibraryError> {
    let known =
        library.read(move |view| Ok((view.contains_unpurged(&id)?, view.is_pending_photo(&id)?)));
    let known = known.await?;
    let (true, is_pending) = known.value else {
        return Ok(None);
    };
    let met = arrival::added_again(library, id, repaired).await?;
    Ok(Some(Uploaded {
        id,
        new: false,
        trashed: met.trashed,
        returned: met.returned,
        repaired,
        completed: false,
        differing: Vec::new(),
        warnings: Vec::new(),
        settled: match is_pending {
            true => CommitState::Pending,
            false => CommitState::Committed,
        },
        height: known.height,
    }))
}

/// The claim on an original while it is recorded. Released when dropped, however the upload ends.
struct Claim<'a> {
    library: &'a Library,
    id: PhotoId,
}

impl Drop for Claim<'_> {
    fn drop(&mut self) {
        self.library.claims().release([self.id]);
    }
}

/// The error at the end of a stream that is too large.
const TOO_LARGE: &str = "larger than the limit";

/// Limits `bytes`: the stream fails if there are more than `max`.
fn bounded<S>(bytes: S, max: u64) -> impl Stream<Item = std::io::Result<Bytes>> + Send
where
    S: Stream<Item = std::io::Result<Bytes>> + Send,
{
    use futures_util::StreamExt;

    let mut left = max;
    bytes.map(move |piece| {
        let piece = piece?;
        left = left
            .checked_sub(piece.len() as u64)
            .ok_or_else(|| std::io::Error::other(TOO_LARGE))?;
        Ok(piece)
    })
}
