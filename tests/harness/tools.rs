//! Other people's programs that `scripts/install test-system` puts into the cache, and how a test runs them.

use std::collections::VecDeque;
use std::env;
use std::net::{Ipv4Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, PoisonError};

use tokio::net::TcpSocket;

use crate::library::eventually;

/// The sockets that reserve ports, newest first.
static RESERVED: Mutex<VecDeque<TcpSocket>> = Mutex::new(VecDeque::new());

/// A test that runs for hours gives up its oldest ports, or it would run out of files.
const RESERVED_MAX: usize = 256;

/// A file of the project.
#[must_use]
pub fn project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name(path)
}

/// A file among the installed tools.
///
/// # Panics
/// It is not installed.
#[must_use]
pub fn tool(path: &str) -> PathBuf {
    installed(&format!("tools/{path}"))
}

/// A file in the cache.
///
/// # Panics
/// It is not installed.
#[must_use]
pub fn installed(path: &str) -> PathBuf {
    let tool = in_cache(path);
    assert!(
        tool.exists(),
        "{} is missing: run scripts/install test-system",
        tool.display()
    );
    tool
}

/// A folder with photos of real cameras from Debian's packages. Without that folder, the test is noted as skipped.
#[must_use]
pub fn real_photos() -> Option<PathBuf> {
    let folder = in_cache("tools/real-photos");
    if !folder.is_dir() {
        return crate::skip::none("the photos from Debian are missing: run scripts/install test");
    }
    Some(folder)
}

/// Where a file is in the cache, if it is installed.
pub(crate) fn in_cache(path: &str) -> PathBuf {
    let home = || env::home_dir().unwrap_or_default().join(".cache");
    let usual = || {
        env::var_os("XDG_CACHE_HOME")
            .map_or_else(home, PathBuf::from)
            .join("kinfolio")
    };
    let cache = env::var_os("KINFOLIO_CACHE").map_or_else(usual, PathBuf::from);
    cache.join(path)
}

/// An address on loopback with a port from [`free_port`].
#[must_use]
pub fn free_address() -> String {
    format!("127.0.0.1:{}", free_port())
}

/// A port on loopback that belongs to this test until it ends, even while nothing listens there.
///
/// A socket stays bound to it, so Linux gives it to no other program. That socket does not listen, so a server that
/// asks for this very port gets it.
///
/// # Panics
/// There is none.
#[must_use]
pub fn free_port() -> u16 {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.set_reuseaddr(true).expect("a new socket");
    socket
        .bind((Ipv4Addr::LOCALHOST, 0).into())
        .expect("a free port");
    let port = socket.local_addr().expect("an address").port();
    let mut reserved = RESERVED.lock().unwrap_or_else(PoisonError::into_inner);
    reserved.push_front(socket);
    reserved.truncate(RESERVED_MAX);
    port
}

/// A server that ends when this is dropped.
pub struct Server(Child);

impl Server {
    /// Starts it, and waits until it listens at `address`.
    ///
    /// # Panics
    /// It does not start.
    pub fn start(command: &mut Command, address: &str) -> Self {
        let mut server = Self(
            command
                .stdin(Stdio::null())
                .spawn()
                .expect("the server starts"),
        );
        eventually("the server listens", || {
            assert!(
                server.0.try_wait().expect("a child").is_none(),
                "{command:?} has ended"
            );
            TcpStream::connect(address).ok()
        });
        server
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Does `work` while another thread starts one program after the other. Each has a copy of this process's open files
/// for a moment.
///
/// # Panics
/// The programs cannot be started.
#[cfg(unix)]
pub fn while_programs_start(work: impl FnOnce()) {
    // The channel closes when the work ends, also with a panic.
    let (working, ended) = std::sync::mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            while ended.try_recv() == Err(std::sync::mpsc::TryRecvError::Empty) {
                Command::new("true").status().expect("`true` runs");
            }
        });
        let _working = working;
        work();
    });
}

/// The library that gives a program another time of day.
pub const FAKETIME: &str = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1";
