//! The open connections of one listener: their maximum number, and which one is closed to make room for a new one.
//! This module does not depend on HTTP.

use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use kinfolio_common::limits::CONNECTIONS_MAX;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::Instant;
use tokio_util::io::{InspectReader, InspectWriter};
use tokio_util::sync::CancellationToken;

/// A connection without traffic for this long can be closed even during a request. Event streams send something every
/// 15 seconds.
const STALLED_AFTER: Duration = Duration::from_secs(60);

/// How often to check again whether a connection can be closed.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// One open connection.
pub(super) struct Connection {
    /// Closes the connection, even during a request.
    pub(super) closed: CancellationToken,
    opened: Instant,
    /// Time of the last traffic, in milliseconds since the connection was opened.
    moved_ms: AtomicU64,
    /// Number of requests in progress.
    requests: AtomicUsize,
}

/// Marks a request as in progress until it is dropped.
pub(super) struct Answering(Arc<Connection>);

impl Connection {
    fn new(closed: CancellationToken) -> Self {
        Self {
            closed,
            opened: Instant::now(),
            moved_ms: AtomicU64::new(0),
            requests: AtomicUsize::new(0),
        }
    }

    /// Wraps a stream to record the time of its traffic.
    pub(super) fn watch<S: AsyncRead + AsyncWrite>(
        self: &Arc<Self>,
        stream: S,
    ) -> impl AsyncRead + AsyncWrite + use<S> {
        let reads = Arc::clone(self);
        let writes = Arc::clone(self);
        let stream = InspectWriter::new(stream, move |_: &[u8]| writes.moved());
        InspectReader::new(stream, move |_: &[u8]| reads.moved())
    }

    pub(super) fn answering(self: &Arc<Self>) -> Answering {
        self.requests.fetch_add(1, Ordering::Relaxed);
        Answering(Arc::clone(self))
    }

    fn moved(&self) {
        let now = u64::try_from(self.opened.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.moved_ms.store(now, Ordering::Relaxed);
    }

    /// Time since the last traffic.
    fn silence(&self) -> Duration {
        let moved = Duration::from_millis(self.moved_ms.load(Ordering::Relaxed));
        self.opened.elapsed().saturating_sub(moved)
    }

    fn is_idle(&self) -> bool {
        self.requests.load(Ordering::Relaxed) == 0
    }
}

impl Drop for Answering {
    fn drop(&mut self) {
        self.0.requests.fetch_sub(1, Ordering::Relaxed);
    }
}

/// All open connections.
#[derive(Default)]
pub(super) struct Connections {
    open: Vec<Weak<Connection>>,
    /// Closes all connections.
    pub(super) closed: CancellationToken,
}

impl Connections {
    /// Registers a new connection, once there is room for it.
    pub(super) async fn admit(&mut self) -> Arc<Connection> {
        while !self.has_room() {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let new = Arc::new(Connection::new(self.closed.child_token()));
        self.open.push(Arc::downgrade(&new));
        new
    }

    /// Whether there is room for another connection. If not, closes the one that has been idle longest, or else the
    /// one whose client has stopped reading or sending.
    fn has_room(&mut self) -> bool {
        self.open.retain(|one| one.strong_count() > 0);
        if self.open.len() < CONNECTIONS_MAX {
            return true;
        }
        let open = self.open.iter().enumerate();
        let open = open.filter_map(|(at, one)| Some((at, one.upgrade()?)));
        let may_go = open.filter(|(_, one)| one.is_idle() || one.silence() >= STALLED_AFTER);
        let first = may_go.max_by_key(|(_, one)| (one.is_idle(), one.silence()));
        if let Some((at, one)) = &first {
            one.closed.cancel();
            self.open.swap_remove(*at);
        }
        first.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn the_longest_idle_connection_is_evicted_and_busy_ones_are_kept() {
        let mut all = Connections::default();
        let mut open = Vec::new();
        for _ in 0..CONNECTIONS_MAX {
            open.push(all.admit().await);
        }
        let answered = open[0].answering();
        tokio::time::advance(Duration::from_millis(5)).await;
        open[1].moved();
        open.push(all.admit().await);
        let closed = |open: &[Arc<Connection>]| -> Vec<usize> {
            let closed = |one: &Arc<Connection>| one.closed.is_cancelled();
            (0..open.len()).filter(|&at| closed(&open[at])).collect()
        };
        let first = closed(&open);
        assert_eq!(first.len(), 1);
        assert!(first[0] > 1, "{first:?}");

        // If all are busy, a new connection waits until one ends.
        let busy: Vec<_> = open.iter().map(Connection::answering).collect();
        let waited = tokio::time::timeout(POLL_INTERVAL * 2, all.admit()).await;
        assert!(waited.is_err());
        assert_eq!(closed(&open), first);
        drop((answered, busy));
        drop(open);
        all.admit().await;
    }
}
