//! A server on loopback with the publishers' files of the models. Like Hugging Face, it redirects each request, and
//! answers ranges.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read, Seek, SeekFrom, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;

use crate::library::eventually;
use crate::tools::{installed, project};

/// What goes wrong with the files that are larger than a megabyte.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The connection ends at this offset.
    CutAt(u64),
    /// Nothing follows this offset until the fault is changed.
    WaitAt(u64),
    /// The last byte is another one.
    Altered,
    /// Every answer begins at the start of the file.
    NoRanges,
}

#[derive(Default)]
struct Shared {
    fault: Option<Fault>,
    asked: Vec<(String, u64)>,
}

/// It runs until the test ends.
pub struct Hub {
    address: String,
    shared: Arc<Mutex<Shared>>,
}

impl Hub {
    /// Starts it.
    ///
    /// # Panics
    /// There is no free port.
    #[must_use]
    pub fn start(fault: Option<Fault>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let hub = Self {
            address: format!("http://{}", listener.local_addr().expect("an address")),
            shared: Arc::default(),
        };
        hub.set(fault);
        let shared = Arc::clone(&hub.shared);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let shared = Arc::clone(&shared);
                thread::spawn(move || answer(stream, &shared));
            }
        });
        hub
    }

    /// The variable that sends Kinfolio here.
    #[must_use]
    pub fn variable(&self) -> (String, String) {
        ("KINFOLIO_MODEL_MIRROR".to_owned(), self.address.clone())
    }

    /// Changes the fault.
    ///
    /// # Panics
    /// The server has panicked.
    pub fn set(&self, fault: Option<Fault>) {
        self.shared.lock().expect("the server").fault = fault;
    }

    /// The files that were asked for, by their paths in a folder of models, each with its offset.
    ///
    /// # Panics
    /// The server has panicked.
    #[must_use]
    pub fn asked(&self) -> Vec<(String, u64)> {
        self.shared.lock().expect("the server").asked.clone()
    }
}

/// The file that is published under a path, and its name in a folder of models.
fn published(path: &str) -> Option<(String, PathBuf)> {
    let table =
        fs::read_to_string(project("src-tauri/crates/media/vision/src/published.tsv")).ok()?;
    let name = table
        .lines()
        .find(|row| row.ends_with(path))?
        .split('\t')
        .next()?;
    Some((name.to_owned(), installed(&crate::vision::in_cache(name))))
}

fn answer(mut stream: TcpStream, shared: &Mutex<Shared>) -> io::Result<()> {
    let lines = BufReader::new(&stream).lines().map_while(Result::ok);
    let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    let path = head
        .first()
        .and_then(|line| line.split(' ').nth(1))
        .unwrap_or_default();
    let mut begin = |status: &str, length: u64, more: &str| {
        write!(
            stream,
            "HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: {length}\r\n{more}\r\n"
        )
    };
    let Some(path) = path.strip_prefix("/files") else {
        return begin("302 Found", 0, &format!("location: /files{path}\r\n"));
    };
    let Some((name, path)) = published(path) else {
        return begin("404 Not Found", 0, "");
    };
    let range = head.iter().find_map(|line| {
        line.strip_prefix("range: bytes=")?
            .strip_suffix('-')?
            .parse()
            .ok()
    });
    let mut file = File::open(path)?;
    let size = file.metadata()?.len();
    let fault = {
        let mut shared = shared.lock().map_err(|_| io::Error::other("poisoned"))?;
        shared.asked.push((name, range.unwrap_or(0)));
        shared.fault.filter(|_| size > 1_000_000)
    };
    let range = range.filter(|_| !matches!(fault, Some(Fault::NoRanges)));
    match range {
        Some(start) => begin(
            "206 Partial Content",
            size - start,
            &format!("content-range: bytes {start}-{}/{size}\r\n", size - 1),
        ),
        None => begin("200 OK", size, ""),
    }?;
    let mut start = file.seek(SeekFrom::Start(range.unwrap_or(0)))?;
    if let Some(Fault::WaitAt(end)) = fault {
        start += io::copy(&mut (&file).take(end.saturating_sub(start)), &mut stream)?;
        eventually("the fault is changed", || {
            (shared.lock().ok()?.fault != fault).then_some(())
        });
    }
    let (end, last): (_, &[u8]) = match fault {
        Some(Fault::CutAt(end)) => (end, b""),
        Some(Fault::Altered) => (size - 1, b"?"),
        _ => (size, b""),
    };
    io::copy(
        &mut file.take(end.saturating_sub(start)).chain(last),
        &mut stream,
    )
    .map(drop)
}
