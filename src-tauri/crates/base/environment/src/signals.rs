//! The requests to end a program.

use std::io;

use kinfolio_common::platform;
use tokio::sync::watch;

use crate::simulation;

/// Signals that ask the program to end. Once a program listens for them, they no longer end it by themselves.
pub struct StopSignals(Source);

enum Source {
    System(platform::StopSignals),
    Simulated(watch::Receiver<()>),
}

impl StopSignals {
    /// Listens for the request of a service manager, and for Ctrl+C.
    ///
    /// # Errors
    /// The system's error.
    pub fn listen() -> io::Result<Self> {
        Ok(Self(match simulation::current() {
            Some(process) => Source::Simulated(process.stop.subscribe()),
            None => Source::System(platform::StopSignals::listen()?),
        }))
    }

    /// Waits for the next of these signals.
    pub async fn received(&mut self) {
        match &mut self.0 {
            Source::System(signals) => signals.received().await,
            Source::Simulated(stop) => drop(stop.changed().await),
        }
    }
}

/// Waits for Ctrl+C.
///
/// # Errors
/// The system's error.
pub async fn interrupted() -> io::Result<()> {
    if crate::is_simulated() {
        StopSignals::listen()?.received().await;
        return Ok(());
    }
    tokio::signal::ctrl_c().await
}
