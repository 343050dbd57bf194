//! Ends a connection on which nothing arrives. Any byte shows that the peer is alive, because on a slow network the
//! answer to a ping can wait behind much data.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Sleep, sleep};

/// Enough for the pause before a ping, and for its answer through a full queue in each direction.
const SILENCE_MAX: Duration = Duration::from_secs(10);

/// A peer cannot answer before our data has arrived, so each byte that is sent allows more time: that of 256 kbit/s.
const TIME_PER_BYTE: Duration = Duration::from_micros(32);

/// The most time that this adds. Only what fits into the socket's buffer is ahead of a ping.
const SENDING_MAX: Duration = Duration::from_secs(50);

/// When a connection counts as dead.
struct Deadline {
    read_at: Instant,
    /// When the slowest network will have delivered what was written.
    sent_by: Instant,
    /// The longest that this was in the future since the last read.
    sending: Duration,
}

impl Deadline {
    fn new(now: Instant) -> Self {
        Self {
            read_at: now,
            sent_by: now,
            sending: Duration::ZERO,
        }
    }

    fn read(&mut self, now: Instant) {
        (self.read_at, self.sending) = (now, self.sent_by.saturating_duration_since(now));
    }

    fn wrote(&mut self, now: Instant, bytes: usize) {
        let more = TIME_PER_BYTE * u32::try_from(bytes).unwrap_or(u32::MAX);
        let left = (self.sent_by.saturating_duration_since(now) + more).min(SENDING_MAX);
        (self.sent_by, self.sending) = (now + left, self.sending.max(left));
    }

    fn at(&self) -> Instant {
        self.read_at + SILENCE_MAX + self.sending
    }
}

/// A stream that fails when the peer has been silent for too long. One task must do both reading and writing.
pub(crate) struct SilenceTimeout<S> {
    stream: S,
    deadline: Deadline,
    timer: Pin<Box<Sleep>>,
}

impl<S> SilenceTimeout<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self {
            stream,
            deadline: Deadline::new(Instant::now()),
            timer: Box::pin(sleep(SILENCE_MAX)),
        }
    }

    fn or_timeout<T>(
        &mut self,
        cx: &mut Context<'_>,
        polled: Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        if polled.is_ready() {
            return polled;
        }
        self.timer.as_mut().reset(self.deadline.at());
        ready!(self.timer.as_mut().poll(cx));
        Poll::Ready(Err(io::Error::new(
            io::ErrorKind::TimedOut,
            "the other device has stopped answering",
        )))
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for SilenceTimeout<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let polled = Pin::new(&mut self.stream).poll_read(cx, buffer);
        if polled.is_ready() {
            self.deadline.read(Instant::now());
        }
        self.or_timeout(cx, polled)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for SilenceTimeout<S> {
    fn poll_write(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(cx, &[io::IoSlice::new(bytes)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let polled = Pin::new(&mut self.stream).poll_write_vectored(cx, slices);
        if let Poll::Ready(Ok(bytes)) = polled {
            self.deadline.wrote(Instant::now(), bytes);
        }
        self.or_timeout(cx, polled)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let polled = Pin::new(&mut self.stream).poll_flush(cx);
        self.or_timeout(cx, polled)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let polled = Pin::new(&mut self.stream).poll_shutdown(cx);
        self.or_timeout(cx, polled)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The second in which the connection ends, if `each_second` happens for ten minutes.
    fn end(each_second: impl Fn(&mut Deadline, Instant, u64)) -> Option<u64> {
        let start = Instant::now();
        let mut deadline = Deadline::new(start);
        (0..600).find(|&second| {
            let now = start + Duration::from_secs(second);
            let is_over = now >= deadline.at();
            each_second(&mut deadline, now, second);
            is_over
        })
    }

    #[test]
    fn a_connection_that_moves_bytes_stays_open() {
        assert_eq!(end(|deadline, now, _| deadline.read(now)), None);
        let sending_with_late_answers = |deadline: &mut Deadline, now, second: u64| {
            deadline.wrote(now, 125_000);
            if second.is_multiple_of(30) {
                deadline.read(now);
            }
        };
        assert_eq!(end(sending_with_late_answers), None);
    }

    #[test]
    fn a_stalled_connection_ends_however_much_is_written() {
        for (bytes, second) in [(0, 10), (100, 11), (1 << 30, 60)] {
            assert_eq!(
                end(|deadline, now, _| deadline.wrote(now, bytes)),
                Some(second)
            );
        }
    }
}
