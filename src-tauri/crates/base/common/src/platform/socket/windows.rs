//! The socket as a named pipe. Its name is random and stands in a file at the socket's path, so that no other account
//! can take it first. Windows lets other accounts only read a pipe, so they cannot send a request.

use std::io;
use std::path::Path;
use std::time::Duration;

use tokio::net::windows::named_pipe::{
    ClientOptions, NamedPipeClient, NamedPipeServer, ServerOptions,
};

const PREFIX: &str = r"\\.\pipe\kinfolio-";
/// Every instance of the pipe has a client at the moment.
const ERROR_PIPE_BUSY: i32 = 231;
const BUSY_PAUSE: Duration = Duration::from_millis(20);
const BUSY_TRIES: u32 = 250;

/// The node's end of a connection.
pub type Accepted = NamedPipeServer;
/// The command's end of a connection.
pub type Connected = NamedPipeClient;

/// Waits for commands.
#[derive(Debug)]
pub struct Listener {
    name: String,
    next: NamedPipeServer,
}

impl Listener {
    /// The next connection.
    ///
    /// # Errors
    /// The system's error.
    pub async fn accept(&mut self) -> io::Result<Accepted> {
        let connected = self.next.connect().await;
        let next = ServerOptions::new().create(&self.name)?;
        let pipe = std::mem::replace(&mut self.next, next);
        connected.map(|()| pipe)
    }
}

/// Creates a pipe and writes its name to `socket`. The caller owns the library, so no running process listens there.
///
/// # Errors
/// The folder is not writable, or the system refuses the pipe.
pub fn bind(socket: &Path) -> io::Result<Listener> {
    let mut id = [0; 16];
    getrandom::fill(&mut id).map_err(|error| io::Error::other(error.to_string()))?;
    let id = hex::encode(id);
    let name = format!("{PREFIX}{id}");
    let next = ServerOptions::new()
        .first_pipe_instance(true)
        .create(&name)?;
    std::fs::write(socket, id)?;
    Ok(Listener { name, next })
}

/// Connects to the node that listens at `socket`; `None` if there is none.
///
/// # Errors
/// A node may be running, but cannot be reached, for example because of missing permissions.
pub async fn connect(socket: &Path) -> io::Result<Option<Connected>> {
    for _ in 0..BUSY_TRIES {
        let id = std::fs::read_to_string(socket);
        match id.and_then(|id| ClientOptions::new().open(format!("{PREFIX}{id}"))) {
            Ok(pipe) => return Ok(Some(pipe)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) if error.raw_os_error() == Some(ERROR_PIPE_BUSY) => {
                tokio::time::sleep(BUSY_PAUSE).await;
            }
            Err(error) => return Err(error),
        }
    }
    Err(io::ErrorKind::TimedOut.into())
}
