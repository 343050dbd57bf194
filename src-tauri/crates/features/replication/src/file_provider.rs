//! Serves files to other devices: any original or preview that this device holds, and the catalogue
//! for a new device.

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::{self, BoxStream};
use futures_util::{FutureExt, StreamExt};
use kinfolio_catalog::FileHash;
use kinfolio_core::household::peers::FileKind;
use kinfolio_core::lifecycle::opening::Served;
use kinfolio_core::tasks::power::Work;
use kinfolio_environment::threads;
use kinfolio_node::{Checkpoint, FileRef, FileRefused, Files, Inspected, OpenedFile};
use kinfolio_stores::preview_store::{PreviewError, PreviewSize};
use kinfolio_stores::{OriginalError, original_check};
use tokio::io::AsyncSeekExt;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::io::ReaderStream;

/// Checkpoints served at the same time. Each reads the whole catalogue.
const CHECKPOINTS_AT_ONCE: usize = 2;

/// Bytes of a video that are read at once.
const PIECE_BYTES: usize = 256 << 10;

/// Checkpoint pieces that may wait to be sent.
const PIECES_WAITING: usize = 8;

/// Serves files to the household's other devices.
#[derive(Clone, derive_more::Debug)]
#[debug("FileProvider")]
pub struct FileProvider {
    served: Served,
    checkpoints: Arc<Semaphore>,
    /// Only one original at a time is hashed for other devices.
    hashing: Arc<Semaphore>,
    others: Arc<dyn Fn(FileRef, u64) -> Opening + Send + Sync>,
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
            let why = "this version does not know that kind of file".to_owned();
            return std::future::ready(Err(FileRefused::Unreadable(why))).boxed();
        };
        match kind {
            FileKind::Original => provider.original(id, offset).boxed(),
            FileKind::Preview256 => provider.preview(id, PreviewSize::Small, offset).boxed(),
            FileKind::Preview1080 => provider.preview(id, PreviewSize::Large, offset).boxed(),
            FileKind::Video | FileKind::EarlierVideo => provider.video(id, offset).boxed(),

            FileKind::BundleList | FileKind::Bundle => {
                provider.served.bundles.serve(file, offset).boxed()
            }
            FileKind::Findings | FileKind::Secrets | FileKind::Model => (self.others)(file, offset),
        }
    }

    /// Runs at low load: after each original it pauses for as long as the check took.
    fn inspect(&self, ids: Vec<[u8; 32]>) -> BoxStream<'static, Inspected> {
        let provider = self.clone();
        let looks = stream::iter(ids).then(move |id| provider.clone().look_at(id));
        looks.boxed()
    }

    fn checkpoint(&self) -> Checkpoint {
        let (pieces, sent) = mpsc::channel(PIECES_WAITING);
        let provider = self.clone();
        threads::spawn_streaming(move || provider.send_checkpoint(&pieces));
        ReceiverStream::new(sent).boxed()
    }
}

impl FileProvider {
    /// `others` opens the kinds of files that belong to other features, from an offset.
    pub fn new(
        served: Served,
        others: impl Fn(FileRef, u64) -> Opening + Send + Sync + 'static,
    ) -> Self {
        Self {
            served,
            checkpoints: Arc::new(Semaphore::new(CHECKPOINTS_AT_ONCE)),
            hashing: Arc::new(Semaphore::new(1)),
            others: Arc::new(others),
        }
    }

    /// Sends the current catalogue until it is complete or the receiver stops.
    fn send_checkpoint(&self, to: &mpsc::Sender<io::Result<Bytes>>) {
        // The receiver may be gone.
        let refuse = |why: String| drop(threads::wait(to.send(Err(io::Error::other(why)))));
        let Ok(_place) = self.checkpoints.try_acquire() else {
            return refuse(
                "the device is already sending its catalogue to others: try again later".to_owned(),
            );
        };
        let Some(catalog) = self.served.catalog.get() else {
            return refuse("the device's catalogue is not open yet: try again later".to_owned());
        };
        let mut take = |piece| threads::wait(to.send(Ok(piece))).is_ok();
        let given = catalog.snapshot().and_then(|now| now.checkpoint(&mut take));
        if let Err(error) = given {
            refuse(error.to_string());
        }
    }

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

    /// Hashes a stored original of any length.
    async fn look_at(self, id: [u8; 32]) -> Inspected {
        // The semaphore is never closed.
        let _place = self.hashing.acquire().await;
        let began = Instant::now();
        let originals = self.served.originals.stored();
        let look = tokio::task::spawn_blocking(move || {
            let id = FileHash(id);
            let size = originals.len(&id).ok().flatten();
            size.is_some_and(|size| original_check::inspect(&originals, id, size).is_none())
        });
        let whole = look.await.unwrap_or(false);
        if !whole {
            self.served.suspect_copies.here(FileHash(id));
        }
        tokio::time::sleep(began.elapsed()).await;
        Inspected { id, whole }
    }

    /// Sends a converted video, if it is here. Other devices convert their own videos.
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

    /// Generates a missing preview from the original, if that is here.
    async fn preview(
        self,
        id: FileHash,
        size: PreviewSize,
        offset: u64,
    ) -> Result<OpenedFile, FileRefused> {
        let made = tokio::task::spawn_blocking(move || {
            let orientation = || {
                let photo = self
                    .served
                    .catalog
                    .get()
                    .and_then(|one| one.view().ok()?.photo(&id).ok()?);
                photo.map_or(1, |photo| photo.metadata.orientation)
            };
            self.served
                .previews
                .ensure(&id, size, &self.served.originals, orientation)
        });
        let made = made.await;
        let jpeg = made.map_err(|error| FileRefused::Unreadable(error.to_string()))?;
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
