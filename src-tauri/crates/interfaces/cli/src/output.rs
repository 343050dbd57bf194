//! Prints results: one JSON document, or text for people. Results go to stdout, everything else to stderr.

use std::cell::RefCell;
use std::io::{self, Write};

use bytesize::ByteSize;
use indicatif::{HumanCount, ProgressBar, ProgressStyle};
use kinfolio_environment::{stderr, stdin, stdout};
use serde::Serialize;

use crate::failure::{Failure, Result};

/// What becomes of a pending change to photos.
pub(crate) const PASSED_ON: &str =
    "the backup and the devices in reach get it while the app or `kinfolio serve` runs";

/// How results are printed.
#[derive(Debug)]
pub(crate) struct Output {
    /// What was printed to a pipe or a file, until [`Output::flush`].
    held: RefCell<String>,
    json: bool,
}

impl Output {
    pub(crate) fn new(json: bool) -> Self {
        let held = RefCell::default();
        Self { held, json }
    }

    /// Whether results are printed as JSON.
    pub(crate) fn is_json(&self) -> bool {
        self.json
    }

    /// A progress bar that only people at a terminal see.
    pub(crate) fn bar(&self, template: &str) -> ProgressBar {
        match ProgressStyle::with_template(template) {
            Ok(style) if !self.json && stderr().is_terminal() => {
                ProgressBar::new(0).with_style(style)
            }
            _ => ProgressBar::hidden(),
        }
    }

    /// Whether to ask for confirmation: only at a terminal, and not after `--yes`.
    pub(crate) fn asks(&self, yes: bool) -> bool {
        !yes && !self.json && stdin().is_terminal() && stderr().is_terminal()
    }

    /// Gets the consent for which the app would ask: from `--yes`, or else from the person at the terminal.
    ///
    /// # Errors
    /// The person declines, or nobody can be asked.
    pub(crate) async fn confirm(&self, question: &str, yes: bool) -> Result<()> {
        if self.asks(yes) {
            self.agreed(question).await
        } else {
            yes.then_some(()).ok_or(Failure::NeedsYes)
        }
    }

    /// Asks for confirmation at the terminal.
    ///
    /// # Errors
    /// [`Failure::NotAgreed`] if the user declines.
    pub(crate) async fn agreed(&self, question: &str) -> Result<()> {
        let question = format!("{question} [y/N] ");
        let ask = move || {
            let mut answer = String::new();
            let mut out = stderr();
            out.write_all(question.as_bytes())?;
            out.flush()?;
            stdin().read_line(&mut answer).map(|_| answer)
        };
        let answer = tokio::task::spawn_blocking(ask).await;
        let answer = answer.map_err(io::Error::from).flatten();
        let answer = answer.unwrap_or_default().trim().to_lowercase();
        match answer.as_str() {
            "y" | "yes" | "j" | "ja" => Ok(()),
            _ => Err(Failure::NotAgreed),
        }
    }

    /// Prints `value` as JSON, or the text that `text` makes from it.
    pub(crate) fn print<T: Serialize>(
        &self,
        value: &T,
        text: impl FnOnce(&T) -> String,
    ) -> Result<()> {
        let printed = if self.json {
            let mut printed =
                serde_json::to_string_pretty(value).map_err(Failure::not_understood)?;
            printed.push('\n');
            printed
        } else {
            text(value)
        };
        self.write(&printed)
    }

    fn write(&self, printed: &str) -> Result<()> {
        self.held.borrow_mut().push_str(printed);
        if stdout().is_terminal() {
            self.flush()
        } else {
            Ok(())
        }
    }

    /// As [`Output::print`], for a value that may not fit into memory. The library must be closed.
    pub(crate) fn print_large<T: Serialize>(
        &self,
        value: &T,
        text: impl FnOnce(&T) -> String,
    ) -> Result<()> {
        if !self.json {
            return self.print(value, text);
        }
        let mut out = io::BufWriter::new(stdout());
        serde_json::to_writer_pretty(&mut out, value)
            .map_err(io::Error::from)
            .and_then(|()| writeln!(out))
            .and_then(|()| out.flush())
            .or_else(unless_reader_left)
    }

    /// Writes what was held back. The reader of a pipe may be slow or run `kinfolio`, so close the library first.
    pub(crate) fn flush(&self) -> Result<()> {
        let mut out = stdout();
        out.write_all(self.held.take().as_bytes())
            .and_then(|()| out.flush())
            .or_else(unless_reader_left)
    }
}

/// A reader that leaves early, such as `head`, is no failure. The command goes on to its own exit code, because a
/// script may delete a card if that is 0.
pub(crate) fn unless_reader_left(error: io::Error) -> Result<()> {
    match error.kind() {
        io::ErrorKind::BrokenPipe => Ok(()),
        _ => Err(Failure::Print(error)),
    }
}

/// Like `writeln!`, for a `String`, where it cannot fail.
macro_rules! push_line {
    ($text:ident, $($line:tt)*) => {
        $text.extend([&*format!($($line)*), "\n"])
    };
}
pub(crate) use push_line;

/// Prints a line to stderr.
pub(crate) fn print_error(line: &str) {
    // If stderr is closed, there is nowhere to report it.
    let _ = writeln!(stderr(), "{line}");
}

/// `1 photo`, `2 photos`, `1,204 photos`.
pub(crate) fn counted(count: u64, one: &str, many: &str) -> String {
    format!("{} {}", grouped(count), if count == 1 { one } else { many })
}

/// `1204` as `1,204`.
pub(crate) fn grouped(number: u64) -> String {
    HumanCount(number).to_string()
}

/// Bytes in a readable unit: `3.4 MB`.
pub(crate) fn bytes(count: u64) -> String {
    ByteSize(count).display().si().to_string()
}

/// Escapes a text from outside, so that it cannot control the terminal.
pub(crate) fn safe(text: &str) -> String {
    text.chars()
        .map(|c| if c.is_control() { '\u{fffd}' } else { c })
        .collect()
}

/// Writes each complete line as [`safe`] does.
pub(crate) struct SafeLines<W> {
    out: W,
    line: Vec<u8>,
}

impl<W> SafeLines<W> {
    pub(crate) fn new(out: W) -> Self {
        let line = Vec::new();
        Self { out, line }
    }
}

impl<W: Write> Write for SafeLines<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.line.extend_from_slice(piece);
            if piece.ends_with(b"\n") {
                let line = String::from_utf8_lossy(&self.line);
                writeln!(self.out, "{}", safe(line.trim_end_matches(['\r', '\n'])))?;
                self.line.clear();
            }
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_formatted_for_humans() {
        let check = |number, expect: &str| assert_eq!(grouped(number), expect);
        check(0, "0");
        check(999, "999");
        check(1_204, "1,204");
        check(1_000_000, "1,000,000");
        assert_eq!(counted(1, "photo", "photos"), "1 photo");
        assert_eq!(counted(0, "photo", "photos"), "0 photos");
        assert_eq!(bytes(999), "999 B");
        assert_eq!(bytes(3_400_000), "3.4 MB");
        assert_eq!(safe("a\u{1b}[2Jb\n"), "a\u{fffd}[2Jb\u{fffd}");
    }
}
