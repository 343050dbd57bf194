//! The requests to end a program: from a service manager, or by Ctrl+C.

use std::future::poll_fn;
use std::io;
use std::task::{Context, Poll};

/// Whether a signal has arrived.
type Source = Box<dyn FnMut(&mut Context<'_>) -> bool + Send>;

/// Signals that ask the program to end. Once a program listens for them, they no longer end it by themselves.
pub struct StopSignals(Vec<Source>);

macro_rules! source {
    ($listening:expr) => {{
        let mut signal = $listening?;
        Box::new(move |context: &mut Context<'_>| signal.poll_recv(context).is_ready()) as Source
    }};
}

#[cfg(unix)]
impl StopSignals {
    /// Listens for SIGTERM and SIGINT on the current runtime.
    ///
    /// # Errors
    /// The system's error.
    pub fn listen() -> io::Result<Self> {
        use tokio::signal::unix::{SignalKind, signal};
        Ok(Self(vec![
            source!(signal(SignalKind::terminate())),
            source!(signal(SignalKind::interrupt())),
        ]))
    }

    /// Also listens for the end of the terminal.
    ///
    /// # Errors
    /// The system's error.
    pub fn with_hangup(mut self) -> io::Result<Self> {
        use tokio::signal::unix::{SignalKind, signal};
        self.0.push(source!(signal(SignalKind::hangup())));
        Ok(self)
    }
}

#[cfg(windows)]
impl StopSignals {
    /// Listens for Ctrl+C and for the shutdown of the system on the current runtime.
    ///
    /// # Errors
    /// The system's error.
    pub fn listen() -> io::Result<Self> {
        use tokio::signal::windows::{ctrl_c, ctrl_shutdown};
        Ok(Self(vec![source!(ctrl_c()), source!(ctrl_shutdown())]))
    }

    /// Also listens for the end of the terminal.
    ///
    /// # Errors
    /// The system's error.
    pub fn with_hangup(mut self) -> io::Result<Self> {
        self.0.push(source!(tokio::signal::windows::ctrl_close()));
        Ok(self)
    }
}

impl StopSignals {
    /// Waits for the next of these signals.
    pub async fn received(&mut self) {
        poll_fn(|context| {
            if self.0.iter_mut().any(|source| source(context)) {
                Poll::Ready(())
            } else {
                Poll::Pending
            }
        })
        .await;
    }
}
