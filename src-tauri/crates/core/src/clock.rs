//! The clock by which background workers pause between their rounds.

use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

/// The system's clock, or one that a test drives.
#[derive(Clone, Debug, Default)]
pub struct Clock(Option<mpsc::UnboundedSender<Pause>>);

/// A pause on a manual clock. It is over when this is dropped.
#[derive(Debug)]
pub struct Pause {
    /// How long it would last.
    pub time: Duration,
    _end: oneshot::Sender<()>,
}

impl Clock {
    /// A clock that hands each pause to the receiver instead of waiting.
    pub fn manual() -> (Self, mpsc::UnboundedReceiver<Pause>) {
        let (sender, pauses) = mpsc::unbounded_channel();
        (Self(Some(sender)), pauses)
    }

    pub(crate) async fn sleep(&self, time: Duration) {
        match &self.0 {
            None => tokio::time::sleep(time).await,
            Some(_) if time.is_zero() => {}
            Some(pauses) => {
                let (end, ended) = oneshot::channel();
                drop(pauses.send(Pause { time, _end: end }));
                let _ = ended.await;
            }
        }
    }
}
