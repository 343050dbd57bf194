//! Time limits whose end counts against a file, such as the time that ffmpeg may take for one preview.

use std::pin::pin;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;

use tokio::time::{Instant, timeout};

/// The most that one wait counts, and so the most that a sleep costs.
const STEP: Duration = Duration::from_secs(1);

/// A limit on the time spent waiting while the computer is awake.
///
/// Windows' monotonic clock goes on during sleep. With a plain timeout, closing the lid during an import would record
/// the video that was being read as one that takes too long. So this waits in short steps, and a step counts at most
/// as long as it was meant to be.
#[derive(Clone, Copy, Debug)]
pub struct TimeLimit {
    left: Duration,
}

impl TimeLimit {
    /// A limit that allows this much time for all its waits together.
    pub fn new(time: Duration) -> Self {
        Self { left: time }
    }

    /// Waits for `future`. Returns `None` if the time is used up first.
    pub async fn wait<T>(&mut self, future: impl Future<Output = T>) -> Option<T> {
        let mut future = pin!(future);
        loop {
            let (step, began) = (self.left.min(STEP), Instant::now());
            let output = timeout(step, &mut future).await.ok();
            self.left -= began.elapsed().min(step);
            if output.is_some() || self.left.is_zero() {
                return output;
            }
        }
    }

    /// Blocks until another thread sends a value.
    ///
    /// # Errors
    /// The time is used up, or the sender is gone.
    pub fn receive<T>(&mut self, receiver: &Receiver<T>) -> Result<T, RecvTimeoutError> {
        loop {
            let (step, began) = (self.left.min(STEP), std::time::Instant::now());
            let received = receiver.recv_timeout(step);
            self.left -= began.elapsed().min(step);
            if !matches!(received, Err(RecvTimeoutError::Timeout)) || self.left.is_zero() {
                return received;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use tokio::sync::oneshot;
    use tokio::time::{advance, sleep};

    use super::*;

    const MINUTE: Duration = Duration::from_mins(1);

    #[tokio::test(start_paused = true)]
    async fn all_waits_share_the_time() {
        let mut limit = TimeLimit::new(MINUTE);
        let began = Instant::now();
        assert_eq!(limit.wait(sleep(MINUTE / 2)).await, Some(()));
        assert_eq!(limit.wait(pending::<()>()).await, None);
        assert_eq!(began.elapsed().as_secs(), MINUTE.as_secs());
    }

    #[tokio::test(start_paused = true)]
    async fn a_night_of_sleep_does_not_use_up_the_time() {
        let (finish, finished) = oneshot::channel();
        let waiting = tokio::spawn(async { TimeLimit::new(MINUTE).wait(finished).await });
        sleep(MINUTE / 2).await;
        advance(Duration::from_hours(8)).await;
        sleep(MINUTE / 4).await;
        finish.send(()).unwrap();
        assert_eq!(waiting.await.unwrap(), Some(Ok(())));
    }
}
