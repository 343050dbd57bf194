//! The socket as a Unix socket: its path and permissions, and how to bind and connect to it.

use std::fs::{self, File, Permissions};
use std::io;
use std::os::fd::AsRawFd;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use tokio::net::{UnixListener, UnixStream};

/// Longest path that fits a socket address, without the final NUL byte.
const ADDRESS_BYTES_MAX: usize = if cfg!(target_os = "macos") { 103 } else { 107 };

/// The node's end of a connection.
pub type Accepted = UnixStream;
/// The command's end of a connection.
pub type Connected = UnixStream;

/// Waits for commands.
#[derive(Debug)]
pub struct Listener(UnixListener);

impl Listener {
    /// The next connection.
    ///
    /// # Errors
    /// The system's error.
    pub async fn accept(&mut self) -> io::Result<Accepted> {
        Ok(self.0.accept().await?.0)
    }
}

/// A socket address for `name` inside `folder` that always fits the limit. If the plain path is too long, it goes
/// through a file descriptor of the folder, or on macOS through a link.
struct Address {
    path: PathBuf,
    /// What the path leads through.
    _way: Box<dyn Send + Sync>,
}

impl Address {
    fn new(folder: &Path, name: &str) -> io::Result<Self> {
        let path = folder.join(name);
        if path.as_os_str().len() <= ADDRESS_BYTES_MAX {
            return Ok(Self {
                path,
                _way: Box::new(()),
            });
        }
        if cfg!(target_os = "macos") {
            let folder = folder.canonicalize()?;
            let link =
                tempfile::Builder::new().make(|link| std::os::unix::fs::symlink(&folder, link))?;
            return Ok(Self {
                path: link.path().join(name),
                _way: Box::new(link),
            });
        }
        let folder = File::open(folder)?;
        let path = PathBuf::from(format!("/proc/self/fd/{}/{name}", folder.as_raw_fd()));
        Ok(Self {
            path,
            _way: Box::new(folder),
        })
    }
}

/// Binds `socket` and replaces what a dead process left. Only this user can open it. The caller owns the library, so
/// no running process listens there.
///
/// # Errors
/// The folder is not writable, or the system refuses the socket.
pub fn bind(socket: &Path) -> io::Result<Listener> {
    let (folder, name) = split(socket)?;
    // Bind inside a private folder first, so that no other user can ever connect, then move the socket to its final
    // path.
    let private = folder.join(format!(".{name}.{}", std::process::id()));
    remove(&private)?;
    fs::create_dir(&private)?;
    fs::set_permissions(&private, Permissions::from_mode(0o700))?;
    let bound = (|| {
        let address = Address::new(&private, "s")?;
        let listener = UnixListener::bind(&address.path)?;
        fs::set_permissions(private.join("s"), Permissions::from_mode(0o600))?;
        fs::rename(private.join("s"), socket)?;
        Ok(Listener(listener))
    })();
    remove(&private)?;
    bound
}

/// Connects to the node that listens at `socket`; `None` if there is none.
///
/// # Errors
/// A node may be running, but cannot be reached, for example because of missing permissions.
pub async fn connect(socket: &Path) -> io::Result<Option<Connected>> {
    let (folder, name) = split(socket)?;
    let connected = match Address::new(folder, name) {
        Ok(address) => UnixStream::connect(&address.path).await,
        Err(error) => Err(error),
    };
    match connected {
        Ok(stream) => Ok(Some(stream)),
        Err(error)
            if matches!(
                error.kind(),
                io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused
            ) =>
        {
            Ok(None)
        }
        Err(error) => Err(error),
    }
}

fn split(socket: &Path) -> io::Result<(&Path, &str)> {
    let folder = socket.parent();
    let name = socket.file_name().and_then(|name| name.to_str());
    folder
        .zip(name)
        .ok_or_else(|| io::Error::new(io::ErrorKind::InvalidInput, "a socket needs a folder"))
}

fn remove(folder: &Path) -> io::Result<()> {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_socket_is_private_replaces_a_stale_one_and_supports_long_paths() {
        let dir = tempfile::tempdir().unwrap();
        let deep = dir.path().join("d".repeat(100)).join("e".repeat(100));
        fs::create_dir_all(&deep).unwrap();
        for folder in [dir.path(), deep.as_path()] {
            let path = folder.join("api.sock");
            assert!(connect(&path).await.unwrap().is_none());
            drop(bind(&path).unwrap());
            assert!(
                connect(&path).await.unwrap().is_none(),
                "nothing listens any more"
            );
            let listener = bind(&path).unwrap();
            let mode = fs::metadata(&path).unwrap().permissions().mode();
            assert_eq!(mode & 0o777, 0o600);
            assert!(connect(&path).await.unwrap().is_some());
            drop(listener);
            assert_eq!(
                fs::read_dir(folder)
                    .unwrap()
                    .filter(|entry| {
                        entry
                            .as_ref()
                            .unwrap()
                            .file_name()
                            .to_string_lossy()
                            .starts_with('.')
                    })
                    .count(),
                0
            );
        }
    }
}
