//! Runs the `ffmpeg` program for as long as it makes progress. Its output is passed on while it is written.

pub(crate) mod colours;
pub mod encoder;
pub mod video;

use std::collections::VecDeque;
use std::env;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use kinfolio_common::limits::FFMPEG_FORMATS;
use kinfolio_common::platform;
use kinfolio_environment::TimeLimit;
use kinfolio_environment::threads::outside;
use thiserror::Error;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::process::Command;

/// Bytes of output that are read at once.
const OUTPUT_BYTES: usize = 256 << 10;

/// Maximum length of a message that is kept, in bytes.
const MESSAGE_BYTES_MAX: usize = 300;

/// What ffmpeg says about a file that ends early or is not a video.
const DAMAGE: [&str; 5] = [
    "Format not on whitelist",
    "moov atom not found",
    "matches no streams",
    "Invalid data found",
    "End of file",
];

/// Why `ffmpeg` did not do its work.
#[derive(Debug, Error)]
pub enum FfmpegError {
    /// It is neither beside Kinfolio nor in `PATH`.
    #[error(
        "this type of video plays only after it is converted, and ffmpeg is missing for that: install ffmpeg on this device, then play the video again"
    )]
    Missing,
    /// It cannot be started, or does not know an option or a codec.
    #[error(
        "ffmpeg could not convert this video ({reason}): install a current version of ffmpeg, or save the original and open it with another program"
    )]
    Failed {
        /// What it said last.
        reason: String,
    },
    /// It finds no video in the file.
    #[error(
        "this video is incomplete or damaged, so it cannot be played: copy it from the camera or phone again, and import the new copy"
    )]
    Damaged,
    /// It made no progress for some time, and was ended.
    #[error(
        "ffmpeg made no progress for {seconds} s and was stopped: install a current version of ffmpeg, then play the video again"
    )]
    Stalled {
        /// The time without progress.
        seconds: u64,
    },
    /// Its output cannot be stored.
    #[error("the converted video could not be stored ({0}): try again")]
    Store(io::Error),
}

/// The program's path, if it is installed.
pub fn find() -> Result<PathBuf, FfmpegError> {
    let name = format!("ffmpeg{}", env::consts::EXE_SUFFIX);
    let folders = env::var_os("PATH").unwrap_or_default();
    let mut paths = platform::bundled_folders()
        .into_iter()
        .chain(env::split_paths(&folders))
        .map(|folder| folder.join(&name));
    paths
        .find(|path| path.is_file())
        .and_then(|path| std::path::absolute(path).ok())
        .ok_or(FfmpegError::Missing)
}

/// An `ffmpeg` command without its files and codecs. It reads only local videos.
pub fn command(ffmpeg: &Path, gently: bool) -> Command {
    let mut command = Command::from(platform::command(ffmpeg, gently));
    command
        .args(["-nostdin", "-hide_banner", "-loglevel", "error", "-nostats"])
        .args([
            "-progress",
            "pipe:2",
            "-protocol_whitelist",
            "file,pipe,subfile",
        ])
        .args(["-format_whitelist", FFMPEG_FORMATS])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .kill_on_drop(true);
    command
}

/// Runs `command` to its end, and writes its output to `into`. After each part, tells `written` how many bytes there
/// are. Ends the program if it makes no progress for `timeout`.
pub async fn run(
    command: Command,
    timeout: Duration,
    into: &mut (impl AsyncWrite + Unpin + Send),
    written: impl Fn(u64) + Send,
) -> Result<u64, FfmpegError> {
    outside(follow(command, timeout, into, written)).await
}

async fn follow(
    mut command: Command,
    timeout: Duration,
    into: &mut (impl AsyncWrite + Unpin + Send),
    written: impl Fn(u64) + Send,
) -> Result<u64, FfmpegError> {
    let failed = |error: io::Error| FfmpegError::Failed {
        reason: error.to_string(),
    };
    let mut child = command.spawn().map_err(failed)?;
    let (Some(mut output), Some(mut errors)) = (child.stdout.take(), child.stderr.take()) else {
        return Err(failed(io::Error::other("it has no output")));
    };
    let mut report = Report::default();
    let mut piece = vec![0; OUTPUT_BYTES];
    let mut text = vec![0; 4096];
    let mut limit = TimeLimit::new(timeout);
    let mut is_writing = true;
    let mut is_reporting = true;
    let mut bytes = 0;
    while is_writing || is_reporting {
        let next = async {
            tokio::select! {
                length = read(&mut output, &mut piece), if is_writing => (length, true),
                length = read(&mut errors, &mut text), if is_reporting => (length, false),
            }
        };
        let Some((length, is_output)) = limit.wait(next).await else {
            let seconds = timeout.as_secs();
            return Err(FfmpegError::Stalled { seconds });
        };
        let is_progress = match (length, is_output) {
            (0, true) => {
                is_writing = false;
                false
            }
            (0, false) => {
                is_reporting = false;
                false
            }
            (length, true) => {
                let part = &piece[..length];
                into.write_all(part).await.map_err(FfmpegError::Store)?;
                into.flush().await.map_err(FfmpegError::Store)?;
                bytes += length as u64;
                written(bytes);
                true
            }
            (length, false) => report.read(&text[..length]),
        };
        if is_progress {
            limit = TimeLimit::new(timeout);
        }
    }
    match limit.wait(child.wait()).await {
        Some(Ok(status)) if status.success() => Ok(bytes),
        Some(Ok(status)) => Err(report.error(status)),
        Some(Err(error)) => Err(failed(error)),
        None => Err(FfmpegError::Stalled {
            seconds: timeout.as_secs(),
        }),
    }
}

/// The number of bytes read; 0 at the end, or if the program closed the pipe in another way.
async fn read(from: &mut (impl AsyncRead + Unpin), into: &mut [u8]) -> usize {
    from.read(into).await.unwrap_or(0)
}

/// What the program reports: progress as `name=value`, and errors as text.
#[derive(Default)]
struct Report {
    line: Vec<u8>,
    /// How far it is in the video.
    time: Vec<u8>,
    /// The last errors.
    said: VecDeque<String>,
}

impl Report {
    /// Returns whether there is progress.
    fn read(&mut self, text: &[u8]) -> bool {
        let mut is_progress = false;
        for &byte in text {
            if byte != b'\n' && byte != b'\r' {
                if self.line.len() < MESSAGE_BYTES_MAX {
                    self.line.push(byte);
                }
                continue;
            }
            let line = std::mem::take(&mut self.line);
            if let Some(time) = line.strip_prefix(b"out_time=") {
                is_progress |= self.time != time;
                self.time = time.to_vec();
            } else if !is_figure(&line) && !line.is_empty() {
                self.said
                    .push_back(String::from_utf8_lossy(&line).into_owned());
                if self.said.len() > 2 {
                    self.said.pop_front();
                }
            }
        }
        is_progress
    }

    fn error(&self, status: ExitStatus) -> FfmpegError {
        let said = self.said.iter().map(|line| line.trim());
        let said = said.collect::<Vec<_>>().join(" ");
        if DAMAGE.iter().any(|sign| said.contains(sign)) {
            return FfmpegError::Damaged;
        }
        let reason = if said.is_empty() {
            status.to_string()
        } else {
            said
        };
        FfmpegError::Failed { reason }
    }
}

/// Whether a line has the form `name=value`, with a name such as `drop_frames` or `stream_0_0_q`.
fn is_figure(line: &[u8]) -> bool {
    let Some(end) = line.iter().position(|&byte| byte == b'=') else {
        return false;
    };
    let is_name = |byte: &u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || *byte == b'_';
    end > 0 && line[..end].iter().all(is_name)
}

#[cfg(test)]
mod tests;
