//! Answers the requests of the household's other devices for files: originals, previews, converted videos and bundles.
//! The ledger's node calls [`FileProvider`] through the trait `Files`.
//!
//! Originals are sent without hashing them first, because the receiver verifies them. An original that cannot be opened
//! is reported as suspect, so that `recheck.rs` repairs it or corrects the ledger.

use std::io;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use futures_util::stream::{self, BoxStream};
use futures_util::{FutureExt, StreamExt};
use kinfolio_catalog::FileHash;
use kinfolio_core::household::peers::FileKind;
use kinfolio_core::lifecycle::opening::Served;
use kinfolio_core::tasks::power::Work;
use kinfolio_node::{FileRef, FileRefused, Files, Inspected, OpenedFile};
use kinfolio_stores::preview_store::{PreviewError, PreviewSize};
use kinfolio_stores::{OriginalError, original_check};
use tokio::io::AsyncSeekExt;
use tokio::sync::Semaphore;
use tokio::time::Instant;
use tokio_util::io::ReaderStream;

/// Bytes of a video that are read at once.
const PIECE_BYTES: usize = 256 << 10;

/// Serves files to the household's other devices.
#[derive(Clone, derive_more::Debug)]
#[debug("FileProvider")]
pub struct FileProvider {
    /// The stores from which files are served.
    served: Served,
    /// Only one original at a time is hashed for other devices.
    hashing: Arc<Semaphore>,
    /// Opens the kinds of files that belong to other features.
    open_other: Arc<dyn Fn(FileRef, u64) -> Opening + Send + Sync>,
}

type Opening = BoxFuture<'static, Result<OpenedFile, FileRefused>>;

impl Files for FileProvider {
    fn open(
        &self,
        file: FileRef,
        offset: u64,
    ) -> BoxFuture<'static, Result<OpenedFile, FileRefused>> {
        let provider = self.clone();
        let id = FileHash(file.id);
        let Some(kind) = FileKind::of(file) else {
            let reason = "there is no such kind of file".to_owned();
            return std::future::ready(Err(FileRefused::Unreadable(reason))).boxed();
        };
        match kind {
            FileKind::Original => provider.original(id, offset).boxed(),
            FileKind::Preview256 => provider.preview(id, PreviewSize::Small, offset).boxed(),
            FileKind::Preview1080 => provider.preview(id, PreviewSize::Large, offset).boxed(),
            FileKind::Video => provider.video(id, offset).boxed(),

            FileKind::Blocks | FileKind::BundleList | FileKind::Bundle => {
                provider.served.bundles.serve(file, offset).boxed()
            }
            FileKind::Findings | FileKind::Secrets | FileKind::Model => {
                (self.open_other)(file, offset)
            }
        }
    }

    /// Hashes these originals for a device that wants to know whether this device's copies are good (`confirm.rs`).
    /// After each original it pauses for as long as the hashing took, to keep the load low.
    fn inspect(&self, ids: Vec<[u8; 32]>) -> BoxStream<'static, Inspected> {
        let provider = self.clone();
        let results = stream::iter(ids).then(move |id| provider.clone().inspect_original(id));
        results.boxed()
    }
}

impl FileProvider {
    /// Creates the provider. `open_other` opens the kinds of files that belong to other features, such as findings and
    /// secrets, from an offset.
    pub fn new(
        served: Served,
        open_other: impl Fn(FileRef, u64) -> Opening + Send + Sync + 'static,
    ) -> Self {
        Self {
            served,
            hashing: Arc::new(Semaphore::new(1)),
            open_other: Arc::new(open_other),
        }
    }

    /// Streams an original from `offset` on.
    async fn original(self, id: FileHash, offset: u64) -> Result<OpenedFile, FileRefused> {
        let opened = self
            .served
            .originals
            .open_range(&id, Some(offset..u64::MAX))
            .await;
        match opened {
            Ok(opened) => {
                let permit = self.served.power.begin(Work::Transfer);
                // The permit lasts until the other device has read the file or given up.
                let pieces = opened.stream.map(move |piece| {
                    let _permit = &permit;
                    piece.map_err(io::Error::other)
                });
                Ok(OpenedFile {
                    size: opened.size,
                    pieces: pieces.boxed(),
                })
            }
            // A device that has the whole file and asks for the rest gets no bytes and no error.
            Err(OriginalError::Range { size, .. }) => Ok(OpenedFile {
                size,
                pieces: stream::empty().boxed(),
            }),
            Err(OriginalError::NotFound { .. }) => {
                self.served.suspect_copies.here(id);
                Err(FileRefused::NotHere)
            }
            Err(error) => {
                self.served.suspect_copies.here(id);
                Err(FileRefused::Unreadable(error.to_string()))
            }
        }
    }

    /// Whether the library's own copy of an original has the right hash. A file in place does not count, because it is
    /// no copy.
    async fn inspect_original(self, id: [u8; 32]) -> Inspected {
        // The semaphore is never closed.
        let _slot = self.hashing.acquire().await;
        let began = Instant::now();
        let originals = self.served.originals.stored();
        let task = tokio::task::spawn_blocking(move || {
            let id = FileHash(id);
            let size = originals.len(&id).ok().flatten();
            size.is_some_and(|size| original_check::inspect(&originals, id, size).is_none())
        });
        let whole = task.await.unwrap_or(false);
        if !whole {
            self.served.suspect_copies.here(FileHash(id));
        }
        tokio::time::sleep(began.elapsed()).await;
        Inspected { id, whole }
    }

    /// Streams a converted video from `offset` on, if this device already has it. No video is converted for another
    /// device.
    async fn video(self, id: FileHash, offset: u64) -> Result<OpenedFile, FileRefused> {
        let unreadable = |error: io::Error| FileRefused::Unreadable(error.to_string());
        let open = move || self.served.converted_videos.get(&id);
        let opened = tokio::task::spawn_blocking(open).await;
        let opened = opened.map_err(|error| unreadable(io::Error::other(error)))?;
        let file = opened.map_err(unreadable)?.ok_or(FileRefused::NotHere)?;
        let size = file.metadata().map_err(unreadable)?.len();
        let mut file = tokio::fs::File::from_std(file);
        let start = file.seek(io::SeekFrom::Start(offset)).await;
        start.map_err(unreadable)?;
        Ok(OpenedFile {
            size,
            pieces: ReaderStream::with_capacity(file, PIECE_BYTES).boxed(),
        })
    }

    /// Sends a preview from `offset` on. A missing preview is drawn from the original, if that is here.
    async fn preview(
        self,
        id: FileHash,
        size: PreviewSize,
        offset: u64,
    ) -> Result<OpenedFile, FileRefused> {
        let ensured = tokio::task::spawn_blocking(move || {
            let orientation = || {
                let photo = self
                    .served
                    .catalog
                    .get()
                    .and_then(|catalog| catalog.view().ok()?.photo(&id).ok()?);
                photo.map_or(1, |photo| photo.metadata.orientation)
            };
            self.served
                .previews
                .ensure(&id, size, &self.served.originals, orientation)
        });
        let ensured = ensured.await;
        let jpeg = ensured.map_err(|error| FileRefused::Unreadable(error.to_string()))?;
        let jpeg = jpeg.map_err(|error| match error {
            PreviewError::NoPreview { .. }
            | PreviewError::Original(
                OriginalError::NotFound { .. } | OriginalError::Damaged { .. },
            ) => FileRefused::NotHere,
            other => FileRefused::Unreadable(other.to_string()),
        })?;
        let from = usize::try_from(offset)
            .unwrap_or(usize::MAX)
            .min(jpeg.len());
        Ok(OpenedFile {
            size: jpeg.len() as u64,
            pieces: stream::iter([Ok(jpeg.slice(from..))]).boxed(),
        })
    }
}
