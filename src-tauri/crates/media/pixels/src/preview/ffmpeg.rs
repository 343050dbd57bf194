//! Runs the `ffmpeg` program as a separate process, and reads the frames that it writes while it writes them. The time
//! that it may take is limited, also if it leaves behind processes of its own that keep its output open.

use std::ffi::OsString;
use std::io::{BufRead, BufReader, Read, Write, copy, sink};
use std::path::Path;
use std::process::{Child, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::thread;

use kinfolio_common::limits::{FFMPEG_FORMATS, FFMPEG_TIME_MAX};
use kinfolio_common::platform::spawn_at_usual_priority;
use kinfolio_environment::TimeLimit;
use kinfolio_formats::messages;

use super::Reason;
use super::canvas::{Canvas, SCALE_MAX};
use crate::colours::Coded;
use crate::ffmpeg::colours::colours_in;

/// Maximum length of a frame's header, and of a row in pixels.
const HEADER_MAX: u64 = 64;
const WIDTH_MAX: u32 = 1 << 17;
/// What ffmpeg says about its input is at the beginning of its log.
const LOG_MAX: u64 = 64 << 10;
/// Camcorders record pixels that are not square.
const SQUARE_PIXELS: &str = "scale='max(1,iw*clip(sar,0.25,4))':ih";
/// Red, green and blue.
pub(super) const CHANNELS: usize = 3;

pub(super) enum Input<'a> {
    /// One frame of a file, at this time.
    File { path: &'a Path, at_ms: u64 },
    /// All pictures of an AV1 stream in an IVF container.
    Ivf(Vec<u8>),
    /// All pictures of an HEVC stream, after these filters. None may have more than `pixels_max`.
    Hevc {
        stream: Vec<u8>,
        filters: String,
        pixels_max: u64,
    },
}

/// What ffmpeg writes, in this order for each frame.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Part {
    /// Dimensions, and the highest value of a sample.
    Frame { size: (u32, u32), max: u16 },
    /// [`SCALE_MAX`] rows of RGB, or fewer at the end.
    Rows(Vec<u16>),
}

/// A running ffmpeg; it ends when this is dropped.
pub(super) struct Ffmpeg {
    child: Child,
    parts: Receiver<Part>,
    log: Receiver<String>,
    time_left: TimeLimit,
}

impl Ffmpeg {
    #[expect(
        clippy::disallowed_methods,
        reason = "these threads only serve the pipes"
    )]
    pub(super) fn start(program: &Path, input: Input<'_>) -> Result<Self, Reason> {
        let mut command = kinfolio_common::platform::command(program, false);
        command.args(["-nostdin", "-hide_banner", "-nostats", "-loglevel", "info"]);
        command.args(["-threads", "1", "-protocol_whitelist", "file,pipe"]);
        let formats = if matches!(input, Input::Hevc { .. }) {
            "hevc"
        } else {
            FFMPEG_FORMATS
        };
        command.args(["-format_whitelist", formats]);
        let stream = match input {
            Input::File { path, at_ms } => {
                let mut url = OsString::from("file:");
                url.push(path);
                // In a transport stream, even a seek to 0 can pass the only key frame.
                if at_ms > 0 {
                    command.args(["-ss", &format!("{at_ms}ms")]);
                }
                command.arg("-i").arg(url);
                command.args(["-frames:v", "1", "-an", "-sn", "-dn", "-vf", SQUARE_PIXELS]);
                None
            }
            Input::Hevc {
                stream,
                filters,
                pixels_max,
            } => {
                // It would otherwise paint over damage.
                command.args([
                    "-xerror",
                    "-err_detect",
                    "explode",
                    "-max_pixels",
                    &pixels_max.to_string(),
                ]);
                command.args(["-f", "hevc", "-i", "pipe:0", "-vf", &filters]);
                Some(stream)
            }
            Input::Ivf(stream) => {
                command.args(["-f", "ivf", "-i", "pipe:0"]);
                Some(stream)
            }
        };
        // Without a pixel format, the frame keeps its 8 or 16 bits.
        command.args(["-f", "image2pipe", "-c:v", "ppm", "pipe:1"]);
        command.stdin(if stream.is_some() {
            Stdio::piped()
        } else {
            Stdio::null()
        });
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let failed = |error| messages::FFMPEG_FAILED.with("error", error);
        let mut child = spawn_at_usual_priority(command).map_err(failed)?;
        if let (Some(mut stdin), Some(stream)) = (child.stdin.take(), stream) {
            // An error means that ffmpeg has ended, which its output shows.
            thread::spawn(move || stdin.write_all(&stream));
        }
        let (sender, parts) = sync_channel(2);
        if let Some(output) = child.stdout.take() {
            thread::spawn(move || read_frames(&mut BufReader::new(output), &sender));
        }
        let (sender, log) = sync_channel(1);
        if let Some(mut errors) = child.stderr.take() {
            thread::spawn(move || {
                let mut text = Vec::new();
                // The rest is read as well, so that ffmpeg does not wait for it.
                let _ = errors.by_ref().take(LOG_MAX).read_to_end(&mut text);
                let _ = copy(&mut errors, &mut sink());
                sender.send(String::from_utf8_lossy(&text).into_owned())
            });
        }
        Ok(Self {
            child,
            parts,
            log,
            time_left: TimeLimit::new(FFMPEG_TIME_MAX),
        })
    }

    /// The next part; `None` after the last one.
    pub(super) fn next_part(&mut self) -> Result<Option<Part>, Reason> {
        receive(&self.parts, &mut self.time_left)
    }

    /// Puts the rows of a frame of this size on a canvas. Returns whether they were complete.
    pub(super) fn draw(
        &mut self,
        canvas: &mut Canvas<'_>,
        at: (u32, u32),
        size: (u32, u32),
    ) -> Result<bool, Reason> {
        for top in (0..size.1).step_by(SCALE_MAX as usize) {
            let Some(Part::Rows(rows)) = self.next_part()? else {
                return Ok(false);
            };
            canvas.put((at.0, at.1 + top), &rows, size.0, CHANNELS);
        }
        Ok(true)
    }

    /// Why nothing was written. Many installations lack the decoder for some formats.
    pub(super) fn fault(mut self) -> Reason {
        let log = receive(&self.log, &mut self.time_left).ok().flatten();
        let log = log.unwrap_or_default();
        match log.lines().find(|line| lacks_decoder(line)) {
            Some(line) => {
                messages::PICTURE_DAMAGED.with("error", format!("ffmpeg: {}", line.trim()))
            }
            None => messages::FFMPEG_DAMAGED.into(),
        }
    }

    /// The colours of the input, if ffmpeg has said them and they are not those of sRGB.
    pub(super) fn colours(mut self) -> Option<Coded> {
        let log = receive(&self.log, &mut self.time_left).ok().flatten()?;
        log.lines().find_map(colours_in)
    }
}

impl Drop for Ffmpeg {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Waits for a value. Only the time spent here counts, because a caller can wait long for memory.
fn receive<T>(receiver: &Receiver<T>, time_left: &mut TimeLimit) -> Result<Option<T>, Reason> {
    match time_left.receive(receiver) {
        Ok(value) => Ok(Some(value)),
        Err(RecvTimeoutError::Disconnected) => Ok(None),
        Err(RecvTimeoutError::Timeout) => {
            Err(messages::FFMPEG_SLOW.with("seconds", FFMPEG_TIME_MAX.as_secs()))
        }
    }
}

/// Reads portable pixmaps until the output ends, is cut off, or is no longer wanted.
fn read_frames(output: &mut impl BufRead, parts: &SyncSender<Part>) -> Option<()> {
    loop {
        let (size, max) = read_header(output)?;
        parts.send(Part::Frame { size, max }).ok()?;
        let sample_bytes = if max > 255 { 2 } else { 1 };
        let row_bytes = size.0 as usize * CHANNELS * sample_bytes;
        let mut rows_left = size.1;
        while rows_left > 0 {
            let rows = rows_left.min(SCALE_MAX);
            let mut bytes = vec![0; row_bytes * rows as usize];
            output.read_exact(&mut bytes).ok()?;
            let samples = if sample_bytes == 1 {
                bytes.into_iter().map(u16::from).collect()
            } else {
                let pairs = bytes.chunks_exact(2);
                pairs
                    .map(|pair| u16::from_be_bytes([pair[0], pair[1]]))
                    .collect()
            };
            parts.send(Part::Rows(samples)).ok()?;
            rows_left -= rows;
        }
    }
}

/// Reads `P6`, width and height, and the highest value, each on a line.
fn read_header(output: &mut impl BufRead) -> Option<((u32, u32), u16)> {
    let mut output = output.take(HEADER_MAX);
    let mut line = || {
        let mut line = String::new();
        output.read_line(&mut line).ok()?;
        Some(line.trim_end().to_owned())
    };
    if line()? != "P6" {
        return None;
    }
    let size = line()?;
    let (width, height) = size.split_once(' ')?;
    let width = width.parse().ok()?;
    let height = height.parse().ok()?;
    let max = line()?.parse().ok()?;
    (1..=WIDTH_MAX)
        .contains(&width)
        .then_some(((width, height), max))
        .filter(|_| height > 0 && max > 0)
}

/// Whether a line is one such as `Decoder (codec av1) not found for input stream #0:0`, or `no decoder found for: av1`.
fn lacks_decoder(line: &str) -> bool {
    let line = line.to_ascii_lowercase();
    line.contains("no decoder found")
        || (line.contains("decoder (codec") && line.contains("not found"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_complete_frames_are_read() {
        fn check(bytes: &[u8], expect: &[Part]) {
            let (sender, receiver) = sync_channel(16);
            assert_eq!(read_frames(&mut &bytes[..], &sender), None);
            drop(sender);
            assert_eq!(receiver.iter().collect::<Vec<_>>(), expect);
        }
        let frame = |size, max| Part::Frame { size, max };
        let one = [
            frame((2, 1), 255),
            Part::Rows(b"abcdef".map(u16::from).into()),
        ];
        check(b"P6\n2 1\n255\nabcdef", &one);
        check(
            b"P6\n2 1\n255\nabcdefP6\n1 1\n65535\n\0\x01\x01\0\0\x02",
            &[
                frame((2, 1), 255),
                Part::Rows(b"abcdef".map(u16::from).into()),
                frame((1, 1), 65_535),
                Part::Rows(vec![1, 256, 2]),
            ],
        );
        check(b"P6\n2 1\n255\nabc", &[frame((2, 1), 255)]);
        check(b"P6\n4000000000 1\n255\nabc", &[]);
        check(b"P6\n0 1\n255\n", &[]);
        check(b"P6\n1 1\n99999\n", &[]);
        check(b"P5\n1 1\n255\n", &[]);
        check(&[b'P'; 1000], &[]);
        check(b"", &[]);
    }

    #[cfg(unix)]
    mod programs {
        use std::os::unix::fs::PermissionsExt;
        use std::time::Duration;

        use tokio::time::Instant;

        use super::*;

        /// Runs a shell script in place of ffmpeg.
        fn run(script: &str, time: Duration) -> Result<Vec<Part>, Reason> {
            let dir = tempfile::tempdir().unwrap();
            let program = dir.path().join("ffmpeg");
            std::fs::write(&program, format!("#!/bin/sh\n{script}\n")).unwrap();
            std::fs::set_permissions(&program, PermissionsExt::from_mode(0o755)).unwrap();
            let input = Input::File {
                path: Path::new("a.mp4"),
                at_ms: 0,
            };
            let mut ffmpeg = Ffmpeg::start(&program, input)?;
            ffmpeg.time_left = TimeLimit::new(time);
            let mut parts = Vec::new();
            while let Some(part) = ffmpeg.next_part()? {
                parts.push(part);
            }
            Ok(parts)
        }

        #[test]
        fn system_a_program_that_hangs_or_fails_ends_in_time() {
            let long = Duration::from_secs(60);
            assert_eq!(run("exit 1", long), Ok(Vec::new()));
            assert_eq!(
                run("yes | head -c 200000 >&2; exit 0", long),
                Ok(Vec::new())
            );
            let started = Instant::now();
            // Its child keeps the output open after the script itself was ended.
            let slow = run(
                "printf 'P6\\n1 1\\n255\\n'; sleep 60; true",
                Duration::from_millis(300),
            );
            assert!(slow.unwrap_err().to_string().contains("longer than"));
            assert!(started.elapsed() < long);
            let none = Ffmpeg::start(Path::new("/none/ffmpeg"), Input::Ivf(Vec::new()));
            assert!(
                none.err()
                    .unwrap()
                    .to_string()
                    .contains("could not be started")
            );
        }
    }
}
