//! Streams the bytes of one original from whichever source can send them: another device, the backup, or the backup
//! from which this device was restored. `original.rs` stores the stream, and the bytes are used only after it has
//! checked their hash.
//!
//! The most promising source is asked first. If it has not answered after [`HEAD_START`], the next source is asked too,
//! and the first to answer wins. So a PC that has just gone to sleep delays a photo by seconds only. If a source breaks
//! off, the download continues from another source at the same offset.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::{self, BoxStream, FuturesUnordered};
use futures_util::{FutureExt, Stream, StreamExt};
use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::peers::{FileKind, PIECE_TIME_MAX, out_of_reach, within_reach};
use kinfolio_node::Node;
use kinfolio_node::{DeviceId, FetchError, Priority};
use parking_lot::Mutex;
use tokio_util::sync::CancellationToken;

use crate::Replication;

/// How long a source may take to answer before the next one is asked as well.
const HEAD_START: Duration = Duration::from_secs(2);

/// How long to wait for a backup's answer once all sources were asked. A sleeping disk wakes up faster than this.
const ANSWER_TIME_MAX: Duration = Duration::from_secs(5);

/// If the network turns out to be fast and at least this many bytes remain, the request is sent again to get a larger
/// flow-control window.
const ASK_AGAIN_BYTES_MIN: u64 = 1 << 20;

/// A source that may hold an original.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Device(DeviceId),
    Backup,
    /// The backup that this device was restored from, if the household uses another one.
    Origin,
}

/// The sources to ask for the original of `photo`, the most promising first.
pub(crate) fn sources(replication: &Replication, photo: &PhotoFile) -> Vec<Source> {
    let devices = within_reach(replication, Some(photo.added_by)).into_iter();
    let origin = replication.copies().known_backup.origin_address();
    let origin_is_other_backup =
        origin.is_some() && origin != replication.copies().known_backup.address().as_deref();
    devices
        .map(Source::Device)
        .chain([Source::Backup])
        .chain(origin_is_other_backup.then_some(Source::Origin))
        .collect()
}

type Pieces = BoxStream<'static, io::Result<Bytes>>;

/// The answer of a source: the pieces, or `None` if it does not hold the original.
type Answer = Result<Option<Pieces>>;

/// An original that is being downloaded.
pub(crate) struct Incoming {
    replication: Replication,
    id: FileHash,
    size: u64,
    added_by: DeviceId,
    /// The position of the next byte in the original.
    offset: u64,
    /// The sources that can still be asked.
    sources: VecDeque<Source>,
    senders: Senders,
    /// The current stream, its source, and the offset at which it began.
    open: Option<(Pieces, Source, u64)>,
    /// The priority with which the current source was asked.
    priority: Priority,
    /// Whether the network was not known to be fast when the current source was asked. The connection then has a small
    /// window.
    has_begun_slowly: bool,
    /// Is cancelled when somebody begins to wait for the original. The download then continues as urgent.
    background: CancellationToken,
    /// The text of the last failure, which the stream reports if no source is left.
    failure: Option<String>,
}

/// The sources that have sent bytes. If the hash turns out to be wrong, one of them has a damaged copy.
#[derive(Clone, Debug, Default)]
pub(crate) struct Senders(Arc<Mutex<Vec<Source>>>);

impl Senders {
    pub(crate) fn all(&self) -> Vec<Source> {
        self.0.lock().clone()
    }

    fn add(&self, source: Source) {
        let mut senders = self.0.lock();
        if !senders.contains(&source) {
            senders.push(source);
        }
    }
}

impl Incoming {
    /// Prepares a download from `offset` on. No source is asked before [`Incoming::connect`].
    pub(crate) fn new(
        replication: &Replication,
        photo: &PhotoFile,
        sources: Vec<Source>,
        offset: u64,
        background: CancellationToken,
    ) -> Self {
        assert!(
            offset <= photo.size,
            "a download starts within the original"
        );
        Self {
            replication: replication.clone(),
            id: photo.id,
            size: photo.size,
            added_by: photo.added_by,
            offset,
            priority: Priority::Background,
            has_begun_slowly: false,
            background,
            sources: sources.into(),
            senders: Senders::default(),
            open: None,
            failure: None,
        }
    }

    /// The sources of the bytes. The list is updated during the download.
    pub(crate) fn senders(&self) -> Senders {
        self.senders.clone()
    }

    /// Opens the original at the first remaining source that answers. If none has it, the error is that of a backup
    /// that has failed, or else `OriginalMissing`.
    pub(crate) async fn connect(&mut self) -> Result<()> {
        if self.background.is_cancelled() {
            self.priority = Priority::Urgent;
        }
        self.has_begun_slowly = !self.replication.node().traffic().is_download_fast();
        let mut requests = FuturesUnordered::new();
        let mut awaited_sources = Vec::new();
        let mut backup_error = None;
        loop {
            if requests.is_empty() && self.sources.is_empty() {
                return Err(backup_error.unwrap_or_else(|| self.missing_error()));
            }
            let timeout = match (requests.is_empty(), self.sources.is_empty()) {
                // No request is running, so the next source is asked at once.
                (true, _) => Duration::ZERO,
                (false, false) => HEAD_START,
                // Connecting to a device takes several round trips, which can each take seconds.
                (false, true)
                    if awaited_sources
                        .iter()
                        .any(|source| matches!(source, Source::Device(_))) =>
                {
                    PIECE_TIME_MAX
                }
                (false, true) => ANSWER_TIME_MAX,
            };
            let answered = tokio::time::timeout(timeout, requests.next()).await;
            let Some((source, answer)) = answered.ok().flatten() else {
                let Some(next) = self.sources.pop_front() else {
                    self.failure = Some("no source answered in time".to_owned());
                    return Err(backup_error.unwrap_or_else(|| self.missing_error()));
                };
                awaited_sources.push(next);
                requests.push(self.ask(next));
                continue;
            };
            awaited_sources.retain(|other| *other != source);
            match answer {
                Ok(Some(pieces)) => {
                    // The node already counts and limits the traffic from a device. That from a backup is added here.
                    let pieces = match source {
                        Source::Device(_) => pieces,
                        _ => self
                            .replication
                            .node()
                            .traffic()
                            .download(pieces, self.priority),
                    };
                    self.open = Some((pieces, source, self.offset));
                    self.senders.add(source);
                    // Sources that were only slower may be asked again if this one breaks off.
                    self.sources.extend(awaited_sources);
                    return Ok(());
                }
                Ok(None) => {}
                Err(error) => {
                    tracing::warn!(id = %self.id, ?source, %error, "an original cannot be downloaded");
                    self.failure = Some(error.to_string());
                    // A backup's error, such as expired credentials, tells the user more than "the original is
                    // missing".
                    if let Source::Backup | Source::Origin = source {
                        backup_error = Some(error);
                    }
                }
            }
        }
    }

    /// Asks a source for the bytes that are still missing.
    fn ask(&self, source: Source) -> BoxFuture<'static, (Source, Answer)> {
        let replication = self.replication.clone();
        let id = self.id;
        let size = self.size;
        let offset = self.offset;
        let priority = self.priority;
        let asking = async move {
            let answer = match source {
                Source::Device(device) => {
                    ask_device(replication.node(), device, id, size, offset, priority).await
                }
                Source::Backup => replication.backup.fetch(id, size, offset).await,
                Source::Origin => replication.backup.fetch_from_origin(id, size, offset).await,
            };
            (source, answer)
        };
        asking.boxed()
    }

    /// The error for an original that no source has sent. It names the devices and disks that may still hold it.
    fn missing_error(&self) -> LibraryError {
        let members = self.replication.node().status().members;
        let added_by = members
            .into_iter()
            .find(|member| member.id == self.added_by);
        let known_backup = &*self.replication.copies().known_backup;
        let origin = || known_backup.origin_address().map(str::to_owned);
        LibraryError::OriginalMissing {
            id: self.id,
            added_by: added_by.map(|member| member.name),
            away: out_of_reach(&self.replication),
            backup: known_backup.address().or_else(origin),
            disk: self.absent_backup_disk().map(String::into_boxed_str),
        }
    }

    /// The name of a backup disk that holds the original, but is neither connected nor among the sources.
    fn absent_backup_disk(&self) -> Option<String> {
        let stored = self
            .replication
            .projection()
            .catalog
            .snapshot()
            .ok()?
            .stored(&self.id);
        let connected_name = self.replication.copies().known_backup.connected_name();
        let asked_name = connected_name.or_else(|| {
            self.replication
                .copies()
                .known_backup
                .origin_name()
                .map(str::to_owned)
        });
        let mut names = stored.ok()?.into_iter().map(|(name, _)| name);
        names.find(|name| name.starts_with("file:") && Some(name) != asked_name.as_ref())
    }

    /// Streams all bytes. Continues from the next source if one breaks off.
    pub(crate) fn pieces(self) -> impl Stream<Item = io::Result<Bytes>> + Send {
        stream::try_unfold(self, |mut incoming| async move {
            let piece = incoming.next().await?;
            Ok(piece.map(|piece| (piece, incoming)))
        })
    }

    /// The next piece, or `None` after the last byte.
    async fn next(&mut self) -> io::Result<Option<Bytes>> {
        loop {
            let Some((open, source, began_at)) = &mut self.open else {
                if self.connect().await.is_err() {
                    let failure = self.failure.take();
                    let failure = failure.unwrap_or_else(|| "the download broke off".to_owned());
                    return Err(io::Error::other(failure));
                }
                continue;
            };
            let traffic = self.replication.node().traffic();
            let is_background = self.priority == Priority::Background;
            // The network has turned out to be fast, so ask the same device again with a larger window.
            if is_background
                && self.has_begun_slowly
                && matches!(source, Source::Device(_))
                && self.size - self.offset >= ASK_AGAIN_BYTES_MIN
                && self.offset > *began_at
                && traffic.is_download_fast()
            {
                self.sources.push_front(*source);
                self.open = None;
                continue;
            }
            let next = tokio::select! {
                biased;
                // Somebody waits for the original now, so ask the same source again with urgent priority.
                () = self.background.cancelled(), if is_background && self.offset < self.size => {
                    self.sources.push_front(*source);
                    self.open = None;
                    continue;
                }
                () = traffic.paused(), if is_background => return Err(io::Error::other(FetchError::Paused)),
                next = tokio::time::timeout(PIECE_TIME_MAX, open.next()) => next,
            };
            match next {
                Ok(Some(Ok(piece))) => {
                    self.offset += piece.len() as u64;
                    if self.offset > self.size {
                        return Err(io::Error::other(
                            "received more bytes than the original has",
                        ));
                    }
                    if is_background {
                        traffic.change(|state| {
                            state.bytes_left = state.bytes_left.saturating_sub(piece.len() as u64);
                        });
                    }
                    return Ok(Some(piece));
                }
                Ok(None) if self.offset == self.size => return Ok(None),
                Ok(None) => self.failure = Some("the download broke off".to_owned()),
                Ok(Some(Err(error))) => self.failure = Some(error.to_string()),
                Err(_) => self.failure = Some("the source stopped sending".to_owned()),
            }
            // A weak network breaks connections, so a device is asked again as long as each attempt brings more bytes.
            if matches!(source, Source::Device(_)) && self.offset > *began_at {
                self.sources.push_back(*source);
            }
            self.open = None;
        }
    }
}

/// Requests an original from a device. A copy of another length is an error.
async fn ask_device(
    node: &Node,
    device: DeviceId,
    id: FileHash,
    size: u64,
    offset: u64,
    priority: Priority,
) -> Answer {
    let wanted = FileKind::Original.file(id.0);
    let reason = match node.fetch_with(device, wanted, offset, priority).await {
        Ok(opened) if opened.size == size => return Ok(Some(opened.pieces)),
        Ok(opened) => format!("the copy there has {} bytes instead of {size}", opened.size),
        Err(FetchError::NotThere | FetchError::Paused) => return Ok(None),
        Err(error) => error.to_string(),
    };
    Err(LibraryError::NotFetched { id, reason })
}
