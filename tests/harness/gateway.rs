//! A small HTTP server on loopback that stands before an emulator, or in its place. It answers some
//! requests itself, as a cloud with a fault would, and can be as slow as a poor line.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

use crate::emulator::Emulator;

/// A server that runs until it is dropped.
pub struct Gateway {
    /// Its address, as `127.0.0.1:1234`.
    pub address: String,
    shared: Arc<Shared>,
}

/// A request without its body.
#[derive(Clone, Debug)]
pub struct Request {
    /// Its method.
    pub method: String,
    /// Its path and query.
    pub target: String,
    /// Its headers, with names in lower case.
    pub headers: Vec<(String, String)>,
}

/// Changes a request, or returns the whole answer to it.
type Rule = dyn Fn(&mut Request) -> Option<String> + Send + Sync;

struct Shared {
    rule: Box<Rule>,
    upstream: Option<String>,
    /// The bytes a second that all uploads share. Locked by the one that is sending.
    line: Mutex<Option<u32>>,
    seen: Mutex<Vec<Request>>,
    ended: AtomicBool,
}

impl Gateway {
    /// Starts it. Requests that `rule` does not answer go to `emulator`.
    ///
    /// # Panics
    /// No port is free.
    pub fn start(
        emulator: Option<&Emulator>,
        rule: impl Fn(&mut Request) -> Option<String> + Send + Sync + 'static,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = listener.local_addr().expect("its address").to_string();
        let shared = Arc::new(Shared {
            rule: Box::new(rule),
            upstream: emulator.map(|emulator| emulator.address.clone()),
            line: Mutex::default(),
            seen: Mutex::default(),
            ended: AtomicBool::new(false),
        });
        let here = Arc::clone(&shared);
        thread::spawn(move || {
            let clients = listener.incoming().flatten();
            for client in clients.take_while(|_| !here.ended.load(Ordering::Relaxed)) {
                let here = Arc::clone(&here);
                thread::spawn(move || here.serve(client));
            }
        });
        Self { address, shared }
    }

    /// Lets all uploads together send no more than this.
    pub fn limit_uploads(&self, bytes_a_second: u32) {
        let line = self.shared.line.lock();
        *line.unwrap_or_else(PoisonError::into_inner) = Some(bytes_a_second);
    }

    /// The emulator's variables, leading here.
    #[must_use]
    pub fn variables(&self, emulator: &Emulator) -> Vec<(String, String)> {
        let here = |value: String| value.replace(&emulator.address, &self.address);
        let variables = emulator.variables().into_iter();
        variables.map(|(name, value)| (name, here(value))).collect()
    }

    /// The requests so far.
    #[must_use]
    pub fn requests(&self) -> Vec<Request> {
        let seen = self.shared.seen.lock();
        seen.unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Drop for Gateway {
    fn drop(&mut self) {
        self.shared.ended.store(true, Ordering::Relaxed);
        // Wakes the thread that listens.
        let _ = TcpStream::connect(&self.address);
    }
}

impl Request {
    /// The value of a header.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        let found = self.headers.iter().find(|(one, _)| one == name);
        found.map(|(_, value)| value.as_str())
    }

    /// Whether it is a write with a condition.
    #[must_use]
    pub fn is_conditional_write(&self) -> bool {
        let condition = self.header("if-none-match").or(self.header("if-match"));
        self.method == "PUT" && condition.is_some()
    }

    /// Whether it deletes something, in one of the ways of S3 and Azure.
    #[must_use]
    pub fn is_deletion(&self) -> bool {
        self.method == "DELETE" || self.target.ends_with("?delete")
    }

    /// An answer to it. Each of `headers` ends with `\r\n`.
    #[must_use]
    pub fn answer(&self, status: u16, headers: &str, body: &str) -> String {
        let length = body.len();
        let body = if self.method == "HEAD" { "" } else { body };
        format!(
            "HTTP/1.1 {status} X\r\n{headers}content-length: {length}\r\nconnection: close\r\n\r\n{body}"
        )
    }

    /// An error as both clouds write it.
    #[must_use]
    pub fn error(&self, status: u16, code: &str, message: &str) -> String {
        let body = format!("<Error><Code>{code}</Code><Message>{message}</Message></Error>");
        self.answer(status, "", &body)
    }
}

/// Answers as Backblaze B2 does to a write with a condition.
pub fn refuse_conditions(request: &mut Request) -> Option<String> {
    let message = "A header you provided implies functionality that is not implemented";
    let refused = request.is_conditional_write();
    refused.then(|| request.error(501, "NotImplemented", message))
}

/// Accepts the condition of a write, and ignores it.
pub fn ignore_conditions(request: &mut Request) -> Option<String> {
    request.headers.retain(|(name, _)| !name.starts_with("if-"));
    None
}

impl Shared {
    fn serve(&self, mut client: TcpStream) -> io::Result<()> {
        let mut from = BufReader::new(client.try_clone()?);
        let mut request = read_head(&mut from)?;
        let length = request.header("content-length");
        let mut body = vec![0; length.and_then(|length| length.parse().ok()).unwrap_or(0)];
        for piece in body.chunks_mut(4096) {
            from.read_exact(piece)?;
            let line = self.line.lock().unwrap_or_else(PoisonError::into_inner);
            if let Some(rate) = *line {
                thread::sleep(Duration::from_secs(piece.len() as u64) / rate);
            }
            drop(line);
            // Lets the other uploads have their turn.
            thread::sleep(Duration::from_micros(50));
        }
        let seen = self.seen.lock();
        seen.unwrap_or_else(PoisonError::into_inner)
            .push(request.clone());
        let answer = (self.rule)(&mut request);
        let (None, Some(upstream)) = (&answer, &self.upstream) else {
            let answer = answer.unwrap_or_else(|| request.answer(404, "", ""));
            return client.write_all(answer.as_bytes());
        };
        let mut upstream = TcpStream::connect(upstream)?;
        write!(
            upstream,
            "{} {} HTTP/1.1\r\n",
            request.method, request.target
        )?;
        for (name, value) in &request.headers {
            write!(upstream, "{name}: {value}\r\n")?;
        }
        upstream.write_all(b"connection: close\r\n\r\n")?;
        upstream.write_all(&body)?;
        io::copy(&mut upstream, &mut client).map(drop)
    }
}

fn read_head(from: &mut impl BufRead) -> io::Result<Request> {
    let mut lines = from.lines();
    let first = lines.next().ok_or(io::ErrorKind::UnexpectedEof)??;
    let mut words = first.split(' ').map(str::to_owned);
    let headers = lines.map_while(|line| {
        let line = line.ok()?;
        let (name, value) = line.split_once(':')?;
        Some((name.to_ascii_lowercase(), value.trim().to_owned()))
    });
    Ok(Request {
        method: words.next().unwrap_or_default(),
        target: words.next().unwrap_or_default(),
        headers: headers.collect(),
    })
}
