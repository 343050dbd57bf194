//! The pause, the upload limit and the speed of all file transfers of a device.
//!
//! A cloud gets each photo, or each part of a video, at full speed with pauses in between, so there the limit holds on
//! average. The time left for sending counts all that the devices in reach lack, even if they get some of it elsewhere.

use std::collections::VecDeque;
use std::io;
use std::num::NonZeroU64;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream};
use futures_util::{StreamExt, TryStreamExt};
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::files::Priority;

/// Files are sent in pieces of at most this size, so that each of them moves steadily on a slow network.
const PIECE_BYTES: usize = 16 << 10;

/// Small pieces cost more processor time than a fast network can spare. A slow device that is served at the same time
/// gets these too, so they must not be much larger.
const FAST_PIECE_BYTES: usize = 128 << 10;

/// From this many bytes a second on, the network counts as fast: 16 Mbit/s.
const FAST: u64 = 2_000_000;

/// How far an upload may get ahead of the limit. Timers are too coarse to wait for each piece.
const BURST: Duration = Duration::from_millis(50);

/// How long a piece in the background waits for urgent ones. Its reader must not give up meanwhile.
const YIELD_MAX: Duration = Duration::from_secs(5);

/// Within this time, an urgent download asks for its next piece.
const BETWEEN_PIECES: Duration = Duration::from_millis(50);

/// The speed is the average over this time.
const SPEED_WINDOW: Duration = Duration::from_secs(10);
const SECOND: Duration = Duration::from_secs(1);

/// Watchers hear of the progress in steps of this size.
const PROGRESS_BYTES: u64 = 256 << 10;

type Pieces = BoxStream<'static, io::Result<Bytes>>;

/// The settings and the progress of the transfers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TrafficState {
    /// Whether nothing is copied in the background.
    pub paused: bool,
    /// Bytes a second for all uploads together.
    pub upload_limit: Option<NonZeroU64>,
    /// Bytes that are still to be downloaded in the background.
    pub bytes_left: u64,
}

/// The transfers of a device; clones share them.
#[derive(Clone, Debug, Default)]
pub struct Traffic(Arc<Inner>);

#[derive(Debug, Default)]
struct Inner {
    state: watch::Sender<TrafficState>,
    /// Has a receiver for each urgent download that waits for the network.
    urgent: watch::Sender<()>,
    /// When the limit allows what was uploaded so far.
    allowed_at: Mutex<Option<Instant>>,
    sent: Mutex<Meter>,
    received: Mutex<Meter>,
}

impl Traffic {
    /// The current state.
    pub fn state(&self) -> TrafficState {
        *self.0.state.borrow()
    }

    /// Watches the state.
    pub fn watch(&self) -> watch::Receiver<TrafficState> {
        self.0.state.subscribe()
    }

    /// Changes the state. That also applies to transfers that have begun.
    pub fn change(&self, change: impl FnOnce(&mut TrafficState)) {
        let seen = |state: &TrafficState| (state.paused, state.bytes_left.div_ceil(PROGRESS_BYTES));
        self.0.state.send_if_modified(|state| {
            let before = seen(state);
            change(state);
            seen(state) != before
        });
    }

    /// Returns as soon as copying is paused.
    pub async fn paused(&self) {
        // The sender lives as long as `self`.
        let _ = self.watch().wait_for(|state| state.paused).await;
    }

    /// Bytes a second that were recently uploaded.
    pub fn upload_speed(&self) -> u64 {
        self.0.sent.lock().speed(Instant::now())
    }

    /// Bytes a second that were recently downloaded.
    pub fn download_speed(&self) -> u64 {
        self.0.received.lock().speed(Instant::now())
    }

    /// Whether downloads have recently been fast, so that more may be on its way without delaying edits.
    pub fn is_download_fast(&self) -> bool {
        self.download_speed() >= FAST
    }

    /// Counts an upload, and slows it down to the limit.
    pub fn upload(&self, pieces: Pieces) -> Pieces {
        let traffic = self.clone();
        let split = move |piece: Bytes| {
            let is_fast = traffic.state().upload_limit.is_none() && traffic.upload_speed() >= FAST;
            let length = if is_fast {
                FAST_PIECE_BYTES
            } else {
                PIECE_BYTES
            };
            let starts = (0..piece.len()).step_by(length);
            stream::iter(
                starts.map(move |at| io::Result::Ok(piece.slice(at..piece.len().min(at + length)))),
            )
        };
        let traffic = self.clone();
        let pace = move |piece: Bytes| {
            let wait = traffic.reserve(Instant::now(), piece.len() as u64);
            async move {
                if !wait.is_zero() {
                    tokio::time::sleep(wait).await;
                }
                Ok(piece)
            }
        };
        pieces.map_ok(split).try_flatten().and_then(pace).boxed()
    }

    /// How long these bytes have to wait before they are uploaded.
    fn reserve(&self, now: Instant, bytes: u64) -> Duration {
        self.0.sent.lock().add(now, bytes);
        let Some(limit) = self.state().upload_limit else {
            return Duration::ZERO;
        };
        let mut allowed_at = self.0.allowed_at.lock();
        let start = allowed_at.map_or(now, |at| at.max(now));
        *allowed_at = Some(start + Duration::from_nanos(bytes * 1_000_000_000 / limit));
        start.saturating_duration_since(now + BURST)
    }

    /// If a download is urgent, holds the background back until the result is dropped.
    pub(crate) fn begin_waiting(&self, priority: Priority) -> Option<watch::Receiver<()>> {
        (priority == Priority::Urgent).then(|| self.0.urgent.subscribe())
    }

    async fn nothing_is_urgent(&self) {
        while !self.0.urgent.is_closed() {
            self.0.urgent.closed().await;
            tokio::time::sleep(BETWEEN_PIECES).await;
        }
    }

    /// Counts a download. One in the background is not read while an urgent one waits, so that its sender stops.
    pub fn download(&self, pieces: Pieces, priority: Priority) -> Pieces {
        let next = move |(traffic, mut pieces): (Self, Pieces)| async move {
            let _waiting = traffic.begin_waiting(priority);
            if priority == Priority::Background {
                let _ = tokio::time::timeout(YIELD_MAX, traffic.nothing_is_urgent()).await;
            }
            let piece = pieces.next().await?;
            let bytes = piece.as_ref().map_or(0, Bytes::len);
            traffic.0.received.lock().add(Instant::now(), bytes as u64);
            Some((piece, (traffic, pieces)))
        };
        stream::unfold((self.clone(), pieces), next).fuse().boxed()
    }
}

/// The bytes of each recent second.
#[derive(Debug, Default)]
struct Meter(VecDeque<(Instant, u64)>);

impl Meter {
    fn add(&mut self, now: Instant, bytes: u64) {
        match self.0.back_mut() {
            Some((since, sum)) if now < *since + SECOND => *sum += bytes,
            _ => {
                self.forget(now);
                self.0.push_back((now, bytes));
            }
        }
    }

    fn forget(&mut self, now: Instant) {
        self.0.retain(|(since, _)| now <= *since + SPEED_WINDOW);
    }

    fn speed(&mut self, now: Instant) -> u64 {
        self.forget(now);
        let time = self
            .0
            .front()
            .map_or(SECOND, |(since, _)| SECOND.max(now - *since));
        self.0.iter().map(|(_, bytes)| bytes).sum::<u64>() * 1000 / time.as_millis() as u64
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    #[test]
    fn uploads_keep_to_the_limit_and_their_speed_is_measured() {
        let traffic = Traffic::default();
        let start = Instant::now();
        traffic.change(|state| state.upload_limit = NonZeroU64::new(100_000));
        let end = (0..=3000).fold(start, |now, _| now + traffic.reserve(now, 1000));
        assert_eq!(end - start + BURST, 30 * SECOND);
        assert_eq!(traffic.0.sent.lock().speed(end) / 1000, 100);
        assert_eq!(traffic.0.sent.lock().speed(end + 2 * SPEED_WINDOW), 0);
        traffic.change(|state| state.upload_limit = None);
        assert_eq!(traffic.reserve(end, 1000), Duration::ZERO);
    }

    #[tokio::test]
    async fn the_background_waits_only_while_an_urgent_download_waits() {
        let traffic = Traffic::default();
        let endless = stream::repeat_with(|| Ok(Bytes::new())).boxed();
        let mut background = traffic.download(endless, Priority::Background);
        let mut urgent = traffic.download(stream::pending().boxed(), Priority::Urgent);
        assert!(background.next().now_or_never().is_some());
        assert!(urgent.next().now_or_never().is_none());
        assert!(background.next().now_or_never().is_none());
        drop(urgent);
        assert!(traffic.nothing_is_urgent().now_or_never().is_some());
    }
}
