//! Versions of videos that every browser plays. A video is converted when somebody opens it, plays meanwhile, and is
//! kept for the next time. Others are converted in the background.

mod background;
mod error;

use std::collections::HashMap;
use std::io;
use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use kinfolio_catalog::{EmbeddedVideo, FileHash, Kind, PhotoFile};
use kinfolio_common::files::is_disk_full;
use kinfolio_core::Core;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::reading::query::Searcher;
use kinfolio_core::stores::Stores;
use kinfolio_core::tasks::worker;
use kinfolio_environment::activity;
use kinfolio_node::OpenedFile;
use kinfolio_pixels::ffmpeg::FfmpegError;
use kinfolio_pixels::playback;
pub use kinfolio_pixels::playback::Sound;
use kinfolio_replication::reading::fetch_original;
use kinfolio_replication::{Replication, video};
use kinfolio_stores::converted_videos::Draft;
use parking_lot::Mutex;
use tokio::fs::File;
use tokio::io::AsyncReadExt;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use background::Converting;
use error::VideoError;

/// Space for converted videos on one device, in bytes.
const BYTES_MAX: u64 = 20_000_000_000;

/// Bytes that are read at once.
const PIECE_BYTES: usize = 256 << 10;

/// The handle of this feature in an open library. Clones share the state.
#[derive(Clone)]
pub struct Videos {
    searcher: Searcher,
    replication: Replication,
    conversions: Arc<Conversions>,
}

impl Videos {
    /// Creates the handle, and starts to convert videos in the background.
    pub fn start(searcher: Searcher, replication: Replication) -> Self {
        let videos = Self {
            searcher,
            replication,
            conversions: Arc::default(),
        };
        worker::start(&videos, Converting::default());
        videos
    }

    /// A handle that knows hidden videos, or does not.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            searcher: self.searcher.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }
}

impl Deref for Videos {
    type Target = Core;

    fn deref(&self) -> &Core {
        &self.searcher
    }
}

/// A video that every browser plays.
#[derive(Debug)]
pub enum Playable {
    /// It is finished.
    Ready {
        /// An MP4 file.
        file: std::fs::File,
        /// Its size in bytes.
        size: u64,
        /// How long it lasts, if it says so.
        duration: Option<Duration>,
    },
    /// It is being converted, and its beginning can be read.
    Converting(Conversion),
}

/// A conversion in progress.
#[derive(Clone, Debug)]
pub struct Conversion {
    draft: Draft,
    state: watch::Receiver<State>,
    /// Shared with everybody who reads it.
    readers: Arc<()>,
    stop: CancellationToken,
    gently: bool,
}

#[derive(Clone, Debug)]
enum State {
    /// This many bytes can be read.
    Written(u64),
    Done,
    Failed(Arc<FfmpegError>),
}

/// The conversions in progress on this device.
#[derive(Debug, Default)]
struct Conversions {
    running: Mutex<HashMap<FileHash, Conversion>>,
}

/// Returns a version of the video `id` that every browser plays. Starts to convert it if there is none yet, and waits
/// for its beginning.
///
/// # Errors
/// There is no such video, its original is on no device that is online, or it cannot be converted.
pub async fn playable(videos: &Videos, id: FileHash) -> Result<Playable> {
    let photo = find_video(videos, id).await?;
    if let Some(ready) = ready(videos, id).await? {
        return Ok(ready);
    }
    let offered = if videos.conversions.is_watched(id) {
        None
    } else {
        video::fetch(&videos.replication, &photo).await
    };
    if offered.is_none() {
        fetch_original(&videos.replication, &photo).await?;
    }
    let mut conversion = convert(videos, id, photo.metadata.motion, false, offered)?;
    let is_begun = |state: &State| !matches!(state, State::Written(0));
    let begun = conversion.state.wait_for(is_begun).await;
    let begun = begun.map(|state| state.clone());
    match begun {
        Ok(State::Failed(error)) => Err(failed(videos, &error)),
        Ok(State::Written(_)) => Ok(Playable::Converting(conversion)),
        Ok(State::Done) => ready(videos, id).await?.ok_or(LibraryError::Closing),
        Err(_) => Err(LibraryError::Closing),
    }
}

/// The sound of the original of the video `id`, if it has any that can be converted.
///
/// # Errors
/// There is no such video, its original is on no device that is online, or ffmpeg is missing.
pub async fn sound(videos: &Videos, id: FileHash) -> Result<Option<Sound>> {
    let photo = find_video(videos, id).await?;
    let originals = &videos.stores().originals;
    if !originals.can_read(&id) {
        // A video that is being watched arrives only as fast as it plays, so its end would come too late.
        if let Some(beginning) = originals.arriving(&id)
            && let Ok(Some(sound)) = playback::sound(&beginning).await
        {
            return Ok(Some(sound));
        }
        fetch_original(&videos.replication, &photo).await?;
    }
    let sound = playback::sound(&originals.path(&id)).await;
    sound.map_err(|error| failed(videos, &Arc::new(error)))
}

async fn find_video(core: &Core, id: FileHash) -> Result<PhotoFile> {
    let photo = core
        .find_photo(id)
        .await?
        .ok_or(LibraryError::PhotoUnknown { id })?;
    if photo.purged {
        return Err(LibraryError::Purged { id });
    }
    if photo.metadata.kind != Kind::Video && photo.metadata.motion.is_none() {
        let reason = "it is not a video".to_owned();
        return Err(LibraryError::NoPreview { id, reason });
    }
    Ok(photo)
}

async fn ready(videos: &Videos, id: FileHash) -> Result<Option<Playable>> {
    let here = videos.clone();
    let open = move || {
        let path = here.stores().converted_videos.path(&id);
        let failed = |source| LibraryError::io("open", &path, source);
        let Some(file) = here.stores().converted_videos.get(&id).map_err(failed)? else {
            return Ok(None);
        };
        let size = file.metadata().map_err(failed)?.len();
        Ok(Some(Playable::Ready {
            file,
            size,
            duration: playback::duration(&path),
        }))
    };
    videos.tasks().blocking(open).await
}

/// Starts to convert a video whose original is here, unless that is in progress, or to store the version `offered` by
/// another device. Conversions that nobody watches are stopped for one that somebody waits for, which is one that is
/// not done `gently`.
fn convert(
    videos: &Videos,
    id: FileHash,
    within: Option<EmbeddedVideo>,
    gently: bool,
    offered: Option<OpenedFile>,
) -> Result<Conversion> {
    let mut running = videos.conversions.running.lock();
    if let Some(conversion) = running.get(&id)
        && (gently || !conversion.gently)
        && !conversion.stop.is_cancelled()
    {
        return Ok(conversion.clone());
    }
    if !gently {
        let unwatched = |one: &&Conversion| Arc::strong_count(&one.readers) == 1;
        running
            .values()
            .filter(unwatched)
            .for_each(|one| one.stop.cancel());
    }
    let folder = videos.layout().root();
    let draft = videos
        .stores()
        .converted_videos
        .draft()
        .doing("write to", folder)?;
    let (state, watched) = watch::channel(State::Written(0));
    let conversion = Conversion {
        draft,
        state: watched,
        readers: Arc::default(),
        stop: videos.tasks().closing().child_token(),
        gently,
    };
    running.insert(id, conversion.clone());
    let here = videos.clone();
    let draft = conversion.draft.clone();
    let stop = conversion.stop.clone();
    videos
        .tasks()
        .spawn(activity::track("conversion", async move {
            let original = here.stores().originals.path(&id);
            let written = |bytes| drop(state.send_replace(State::Written(bytes)));
            let store = &here.stores().converted_videos;
            let converted = async {
                match offered {
                    Some(OpenedFile { size, pieces }) => {
                        store.keep(&id, (size, pieces), &draft, written).await
                    }
                    None => {
                        let converted =
                            store.convert(&id, (&original, within), &draft, gently, written);
                        converted.await
                    }
                }
            };
            let converted = stop.run_until_cancelled(converted).await;
            here.conversions.forget(id, &stop);
            match converted {
                None => tracing::debug!(%id, "the conversion of a video was stopped"),
                Some(Ok(())) => {
                    limit(here.stores(), id);
                    state.send_replace(State::Done);
                }
                Some(Err(error)) => {
                    tracing::warn!(%id, %error, "a video was not converted");
                    state.send_replace(State::Failed(Arc::new(error)));
                }
            }
        }));
    Ok(conversion)
}

/// Deletes the converted videos that are too many after `new`.
fn limit(stores: &Stores, new: FileHash) {
    if let Err(error) = stores.converted_videos.limit(BYTES_MAX, &new) {
        tracing::warn!(%error, "old converted videos were not deleted");
    }
}

fn failed(core: &Core, error: &Arc<FfmpegError>) -> LibraryError {
    match &**error {
        FfmpegError::Store(source) if is_disk_full(source) => core.disk_full(),
        _ => VideoError::NotConverted(Arc::clone(error)).into(),
    }
}

impl Conversions {
    /// Whether somebody is already waiting for the conversion of `id`.
    fn is_watched(&self, id: FileHash) -> bool {
        let running = self.running.lock();
        let conversion = running.get(&id);
        conversion.is_some_and(|one| !one.gently && !one.stop.is_cancelled())
    }

    /// Forgets the conversion of `id` that `stop` stops. Another one may have taken its place.
    fn forget(&self, id: FileHash, stop: &CancellationToken) {
        let mut running = self.running.lock();
        let is_this = |one: &Conversion| one.stop == *stop;
        if running.get(&id).is_some_and(is_this) {
            running.remove(&id);
        }
    }
}

/// Which share of the video `id` is converted so far, from 0 to 1. `None` if its length is unknown.
///
/// # Errors
/// There is no such video.
pub async fn progress(
    videos: &Videos,
    id: FileHash,
    conversion: &Conversion,
) -> Result<Option<f64>> {
    let whole_ms = find_video(videos, id).await?.metadata.duration_ms;
    let draft = conversion.draft.clone();
    let done = videos
        .tasks()
        .blocking(move || Ok(draft.duration()))
        .await?;
    let done_ms = done.unwrap_or_default().as_millis() as f64;
    Ok(whole_ms
        .filter(|ms| *ms > 0)
        .map(|ms| (done_ms / ms as f64).min(1.0)))
}

impl Conversion {
    /// Waits until it has finished, failed or been stopped.
    pub async fn ended(mut self) {
        let _ = self
            .state
            .wait_for(|state| !matches!(state, State::Written(_)))
            .await;
    }

    /// The video from its beginning, as a fragmented MP4, at the speed at which it is converted.
    ///
    /// # Errors
    /// The unfinished file cannot be opened.
    pub fn stream(self) -> io::Result<BoxStream<'static, io::Result<Bytes>>> {
        let file = File::from_std(self.draft.open()?);
        let pieces = stream::try_unfold((self, file), |(mut one, mut file)| async move {
            loop {
                // The end of the file is the end of the video only if it was finished before.
                let state = one.state.borrow_and_update().clone();
                let mut piece = BytesMut::with_capacity(PIECE_BYTES);
                if file.read_buf(&mut piece).await? > 0 {
                    return Ok(Some((piece.freeze(), (one, file))));
                }
                match state {
                    State::Done => return Ok(None),
                    State::Failed(error) => return Err(io::Error::other(error.to_string())),
                    State::Written(_) => {}
                }
                if one.state.changed().await.is_err() {
                    return Err(io::Error::other("the conversion was stopped"));
                }
            }
        });
        Ok(pieces.boxed())
    }
}
