//! The library's own socket, through which commands reach a running node.

use std::io;
use std::path::Path;

use kinfolio_common::platform::socket as system;

use super::Stream;
use super::memory::{self, Address};
use crate::simulation;

/// The node's end of a connection.
pub type Accepted = Stream<system::Accepted>;
/// The command's end of a connection.
pub type Connected = Stream<system::Connected>;

/// Waits for commands.
#[derive(Debug)]
pub struct Listener(Socket);

#[derive(Debug)]
enum Socket {
    System(system::Listener),
    Memory(memory::Listener),
}

impl Listener {
    /// The next connection.
    ///
    /// # Errors
    /// The system's error.
    pub async fn accept(&mut self) -> io::Result<Accepted> {
        Ok(match &mut self.0 {
            Socket::System(listener) => Stream::System(listener.accept().await?),
            Socket::Memory(listener) => Stream::Memory(listener.accept().await),
        })
    }
}

/// Listens at `path`, in a library that the caller owns. Only this user can connect.
///
/// # Errors
/// The folder is not writable, or the system refuses the socket.
pub fn bind(path: &Path) -> io::Result<Listener> {
    Ok(Listener(match simulation::current() {
        Some(process) => Socket::Memory(process.network.listen(Address::socket(path))),
        None => Socket::System(system::bind(path)?),
    }))
}

/// Connects to the node that listens at `path`; `None` if there is none.
///
/// # Errors
/// A node may be running, but cannot be reached, for example because of missing permissions.
pub async fn connect(path: &Path) -> io::Result<Option<Connected>> {
    let Some(process) = simulation::current() else {
        return Ok(system::connect(path).await?.map(Stream::System));
    };
    let connected = process.network.connect(&Address::socket(path));
    Ok(connected.ok().map(Stream::Memory))
}
