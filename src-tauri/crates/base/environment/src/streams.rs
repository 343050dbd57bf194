//! The standard streams.

use std::collections::VecDeque;
use std::io::{self, BufRead, IsTerminal, Read, Write};
use std::sync::Arc;

use parking_lot::Mutex;

use crate::simulation;

/// Standard output or standard error.
pub struct Output {
    to: Box<dyn Write + Send>,
    is_terminal: bool,
}

/// Standard input.
#[derive(Debug)]
pub struct Input(Source);

#[derive(Debug)]
enum Source {
    System(io::Stdin),
    Given(Arc<Mutex<VecDeque<u8>>>),
}

/// What a simulated process has written to one of its streams.
#[derive(Clone, Debug, Default)]
pub(crate) struct Captured(Arc<Mutex<Vec<u8>>>);

/// Standard output.
pub fn stdout() -> Output {
    match simulation::current() {
        Some(process) => Output::captured(&process.stdout),
        None => Output::system(io::stdout()),
    }
}

/// Standard error.
pub fn stderr() -> Output {
    match simulation::current() {
        Some(process) => Output::captured(&process.stderr),
        None => Output::system(io::stderr()),
    }
}

/// Standard input.
pub fn stdin() -> Input {
    Input(match simulation::current() {
        Some(process) => Source::Given(process.stdin.clone()),
        None => Source::System(io::stdin()),
    })
}

impl Output {
    fn system(stream: impl Write + IsTerminal + Send + 'static) -> Self {
        Self {
            is_terminal: stream.is_terminal(),
            to: Box::new(stream),
        }
    }

    fn captured(stream: &Captured) -> Self {
        Self {
            is_terminal: false,
            to: Box::new(stream.clone()),
        }
    }

    /// Whether a person reads it.
    pub fn is_terminal(&self) -> bool {
        self.is_terminal
    }
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.to.write(bytes)
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.to.write_all(bytes)
    }

    // The system's streams stay locked for the whole text, so that the lines of two threads do not mix.
    fn write_fmt(&mut self, text: std::fmt::Arguments<'_>) -> io::Result<()> {
        self.to.write_fmt(text)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.to.flush()
    }
}

impl Input {
    /// Whether a person types it.
    pub fn is_terminal(&self) -> bool {
        matches!(&self.0, Source::System(stdin) if stdin.is_terminal())
    }

    /// Appends the next line to `line`.
    ///
    /// # Errors
    /// The system's error.
    pub fn read_line(&self, line: &mut String) -> io::Result<usize> {
        match &self.0 {
            Source::System(stdin) => stdin.read_line(line),
            Source::Given(bytes) => bytes.lock().read_line(line),
        }
    }
}

impl Read for Input {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match &mut self.0 {
            Source::System(stdin) => stdin.read(buffer),
            Source::Given(bytes) => bytes.lock().read(buffer),
        }
    }
}

impl Captured {
    #[cfg(feature = "testing")]
    pub(crate) fn text(&self) -> String {
        String::from_utf8_lossy(&self.0.lock()).into_owned()
    }
}

impl Write for Captured {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
