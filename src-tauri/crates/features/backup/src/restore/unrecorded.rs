//! Finds the files in a backup to which no record leads: originals whose block is lost, and branches whose entry is
//! lost. `salvage.rs` brings them back.
//!
//! An encrypted backup hides the names of its files. So this module lists all files, leaves out those that the records
//! explain, and has the store identify each of the rest.

use std::path::Path;

use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_backup_branches::joining::OtherBranches;
use kinfolio_backup_branches::{Entry, EntryKind, store_error};
use kinfolio_backup_store::{BackupStore, LedgerFile, OriginalId, StrayContent};
use kinfolio_catalog::{Cursor, FileHash, ImportId, LibraryEdit, PhotoAdded, View};
use kinfolio_core::error::{Result, original_error, preview_error};
use kinfolio_core::household::settings::zone_of;
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{BlockHash, Excerpt, Height};
use kinfolio_stores::{OriginalError, OriginalStore, PreviewStore, read_unrecorded};

use crate::original_check::original_id;

/// Objects that are read in parallel.
const AT_ONCE: usize = 8;

/// An original's generation is the height of a purge, and must be guessed to identify an encrypted file. Heights up to
/// this far above the last remaining block are tried.
const LOST_BLOCKS_MAX: Height = 20_000;

/// The folder that photos without a record are shown in.
const FOLDER: &str = "Found in the backup";

/// The files to which no record leads.
#[derive(Default)]
pub(super) struct Unrecorded {
    /// Originals with their lengths, sorted.
    pub(super) originals: Vec<(OriginalId, u64)>,
    /// New entries for the epochs whose first segment was found.
    pub(super) branches: Vec<Entry>,
    /// The hash of the last block of each segment that was found.
    pub(super) segments: Vec<BlockHash>,
}

/// Lists the backup, and reads the objects that neither `view` nor the known branches explain.
pub(super) async fn find(
    store: &BackupStore,
    view: &View,
    others: &OtherBranches,
) -> Result<Unrecorded> {
    let mut expected = store.expected();
    block_in_place(|| {
        for id in view.changes(Cursor::default(), usize::MAX)?.0 {
            if view.contains_unpurged(&id)? {
                expected.original(original_id(id, view.generation(&id)?));
            }
        }
        Ok::<_, kinfolio_catalog::CatalogError>(())
    })?;
    for id in &others.findings.waiting_photos {
        expected.original(original_id(*id, 0));
    }
    others.entries.files().for_each(|file| expected.file(file));
    let mut generations = LOST_BLOCKS_MAX;
    for (branch, segments, end) in others.ends() {
        let folder = branch.map(|branch| branch.to_string());
        (0..segments)
            .for_each(|number| expected.file(LedgerFile::Segment(folder.as_deref(), number)));
        generations = generations.max(end.saturating_add(LOST_BLOCKS_MAX).min(1 << 24));
    }
    let strays = stream::iter(expected.strays().await.map_err(store_error)?);
    let contents = strays.map(|stray| async move { store.identify(&stray, generations).await });
    let mut contents = Box::pin(contents.buffer_unordered(AT_ONCE));
    let mut found = Unrecorded::default();
    while let Some(content) = contents.try_next().await.map_err(store_error)? {
        match content {
            StrayContent::Original(id, size) => found.originals.push((id, size)),
            StrayContent::Ledger(bytes) => {
                if let Ok(excerpt) = Excerpt::decode(bytes) {
                    found.branches.extend(entry_for(&excerpt));
                    found
                        .segments
                        .extend(excerpt.blocks().last().map(|last| last.hash()));
                }
            }
            StrayContent::Other => {}
        }
    }
    found.originals.sort();
    Ok(found)
}

/// An entry for the epoch that a segment begins. `None` if its first block starts no epoch. The block does not name the
/// parent branch, so the entry gives the first branch.
fn entry_for(excerpt: &Excerpt) -> Option<Entry> {
    let block = excerpt.blocks().first()?;
    let epoch = block.epoch()?;
    Some(Entry {
        household: excerpt.household().to_string(),
        epoch: epoch.id(block.header().prev).to_string(),
        kind: EntryKind::EpochStart {
            parent: None,
            fork: block.height().checked_sub(1)?,
            by: epoch.device().to_string(),
            restored: false,
        },
        ..Entry::placeholder()
    })
}

/// Downloads an original into the library in `root`. Returns false if it is damaged.
pub(super) async fn download(
    root: &Path,
    store: &BackupStore,
    (id, size): (OriginalId, u64),
) -> Result<bool> {
    let originals = OriginalStore::open(root).map_err(|error| original_error(root, error))?;
    let bytes = match store.original(id, size).await {
        Err(error) if !error.affects_whole_backup() => return Ok(false),
        bytes => bytes.map_err(store_error)?,
    };
    // The original store sees only a text, so the backup's own error is kept here.
    let mut failure = None;
    let bytes = bytes.map_err(|error| {
        let text = error.to_string();
        failure = Some(error);
        text
    });
    let stored: Result<_, OriginalError> = originals.put_stream(bytes).await;
    match (stored, failure) {
        (Ok(_), _) => Ok(true),
        (Err(_), Some(error)) if !error.affects_whole_backup() => Ok(false),
        (Err(_), Some(error)) => Err(store_error(error)),
        (Err(error), None) => Err(original_error(root, error)),
    }
}

/// The edit that adds a downloaded original as a hidden photo, with what the file says about itself. It blocks.
pub(super) fn record(
    root: &Path,
    view: &View,
    import: ImportId,
    (id, size): (FileHash, u64),
) -> Result<LibraryEdit> {
    let originals = OriginalStore::open(root).map_err(|error| original_error(root, error))?;
    let previews = PreviewStore::open(root).map_err(|error| preview_error(root, error))?;
    let read = read_unrecorded(&originals, &previews, id, &zone_of(&view.settings()?));
    let (metadata, described) = read.map_err(|error| preview_error(root, error))?;
    let ending = match metadata.mime.rsplit(['/', '-']).next().unwrap_or_default() {
        "jpeg" => "jpg",
        "quicktime" => "mov",
        "msvideo" => "avi",
        "matroska" => "mkv",
        "mp2t" => "mts",
        "plain" => "txt",
        "stream" => "bin",
        other => other,
    };
    let labels = |list, texts: &[String]| kinfolio_catalog::labels(list, texts).unwrap_or_default();
    Ok(LibraryEdit::PhotoAdded(Box::new(PhotoAdded {
        id,
        import,
        uploader: None,
        sender: None,
        name: format!("{:.12}.{ending}", id.to_string()),
        folder: FOLDER.to_owned(),
        size,
        tags: labels(kinfolio_catalog::LabelKind::Tags, &described.tags),
        albums: Vec::new(),
        people: labels(kinfolio_catalog::LabelKind::People, &described.people),
        caption: described.caption.unwrap_or_default(),
        rating: described.rating.unwrap_or(0),
        favorite: described.favorite,
        hidden: true,
        archived: false,
        fields: [].into(),
        sidecar: Vec::new(),
        change: None,
        metadata,
    })))
}
