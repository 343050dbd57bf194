//! Decodes the tiles of previews with ffmpeg, which takes about half the time of `heifer` and gives the same samples.
//! Starting it takes as long as half a photo, so one process decodes many photos.
//!
//! ffmpeg is never trusted. It passes over damage that `heifer` reports, and where a tile's data ends early it leaves
//! what its buffer had before, which can be a part of another photo. So a tile is taken only if its data has ended
//! where it should:
//!
//! - It is decoded as if it had one more row of blocks, and that row must stay empty.
//! - Its last visible block must differ from that of every earlier tile of the process.
//!
//! For any other tile, and after any failure, the caller uses `heifer`.

use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{Read, Write};
use std::path::PathBuf;
use std::process::{Child, ChildStdin, ChildStdout, Stdio};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread;
use std::time::Duration;

use heifer::heifer_hevc_dec::recon::Frame;
use parking_lot::Mutex;

use super::ivf;
use super::tile_format::TileFormat;

/// The time that ffmpeg gets for one tile, which needs a few milliseconds.
const TILE_TIME_MAX: Duration = Duration::from_secs(5);
/// A process ends after this long without a tile.
const IDLE_TIME_MAX: Duration = Duration::from_secs(5);
/// Most processes that wait for a photo. Each can decode only photos of its own format.
const IDLE_PROCESSES_MAX: usize = 8;
/// A process is replaced when so many of its blocks are remembered.
const BLOCKS_MAX: usize = 100_000;
/// Most photos that are left to `heifer` before ffmpeg is tried again.
const SKIPPED_PHOTOS_MAX: u32 = 1_000;

/// The processes that wait for a photo; shared by all workers.
#[derive(Debug)]
pub(crate) struct FastDecoder {
    program: PathBuf,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    idle: Vec<Process>,
    /// The number of photos in a row on which ffmpeg has failed.
    failures: u32,
    /// The number of photos for which it is not tried.
    skipped_photos: u32,
}

impl FastDecoder {
    pub(crate) fn new(program: PathBuf) -> Self {
        Self {
            program,
            state: Mutex::default(),
        }
    }

    /// Begins a photo. `None` if ffmpeg has failed too often.
    pub(super) fn begin(&self, format: TileFormat) -> Option<PhotoDecoder<'_>> {
        let mut state = self.state.lock();
        if let Some(left) = state.skipped_photos.checked_sub(1) {
            state.skipped_photos = left;
            return None;
        }
        state.idle.retain(Process::is_running);
        let idle = state.idle.iter().rposition(|one| one.format == format);
        let idle = idle.map(|at| state.idle.remove(at));
        drop(state);
        let process = idle.or_else(|| Process::start(self, format));
        Some(PhotoDecoder {
            decoder: self,
            process,
        })
    }
}

/// Decodes the tiles of one photo.
pub(super) struct PhotoDecoder<'a> {
    decoder: &'a FastDecoder,
    /// `None` once it has failed.
    process: Option<Process>,
}

impl PhotoDecoder<'_> {
    /// The tile whose first pixel is `at` in the picture, without loop filters.
    pub(super) fn tile(&mut self, stream: &[u8], at: (u32, u32)) -> Option<Frame> {
        let process = self.process.as_mut()?;
        let packet = process.format.packet(stream)?;
        let samples = process.decode(packet);
        let Some(samples) = samples.filter(|samples| process.format.has_empty_row(samples)) else {
            self.process = None;
            return None;
        };
        let format = &process.format;
        let own = format.last_visible_block(at);
        let mut is_complete = false;
        for block in format.last_visible_blocks() {
            let mut hash = DefaultHasher::new();
            let content = format.block(&samples, block);
            (block, &content).hash(&mut hash);
            let is_new = process.blocks.insert(hash.finish());
            is_complete |= block == own && is_new && content.iter().any(|&sample| sample != 0);
        }
        is_complete.then(|| format.frame(&samples))
    }
}

impl Drop for PhotoDecoder<'_> {
    fn drop(&mut self) {
        let mut state = self.decoder.state.lock();
        let Some(process) = self.process.take() else {
            // One failure may be due to the photo. After more, the pauses grow quickly.
            let pause = 4_u32.saturating_pow(state.failures) - 1;
            state.skipped_photos = pause.min(SKIPPED_PHOTOS_MAX);
            state.failures += 1;
            return;
        };
        state.failures = 0;
        if process.blocks.len() < BLOCKS_MAX {
            state.idle.push(process);
        }
        if state.idle.len() > IDLE_PROCESSES_MAX {
            state.idle.remove(0);
        }
    }
}

/// A running ffmpeg, which answers each tile with one frame. It ends when this is dropped.
#[derive(Debug)]
struct Process {
    format: TileFormat,
    child: Arc<Mutex<Child>>,
    packets: Sender<Vec<u8>>,
    frames: Receiver<Vec<u8>>,
    /// Hashes of the blocks that it has written where the visible part of a tile can end.
    blocks: HashSet<u64>,
}

impl Process {
    #[expect(
        clippy::disallowed_methods,
        reason = "this thread only serves the pipes"
    )]
    fn start(decoder: &FastDecoder, format: TileFormat) -> Option<Process> {
        // On Linux it has the low priority of this thread.
        let mut command = kinfolio_common::platform::command(&decoder.program, false);
        command.args([
            "-nostdin",
            "-loglevel",
            "quiet",
            "-protocol_whitelist",
            "pipe",
        ]);
        // It must end at the first error, and must neither read ahead nor hold a frame back.
        command.args([
            "-xerror",
            "-err_detect",
            "explode",
            "-skip_loop_filter",
            "all",
        ]);
        command.args(["-probesize", "32", "-analyzeduration", "0", "-threads", "1"]);
        command.args(["-f", "ivf", "-c:v", "hevc", "-i", "pipe:0"]);
        command.args([
            "-filter_threads",
            "1",
            "-threads",
            "1",
            "-fps_mode",
            "passthrough",
        ]);
        command.args(["-flush_packets", "1", "-f", "rawvideo", "pipe:1"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.stderr(Stdio::null()).spawn().ok()?;
        let pipes = child.stdin.take().zip(child.stdout.take())?;
        let child = Arc::new(Mutex::new(child));
        let (packets, asked) = channel();
        let (answers, frames) = channel();
        let (own_child, own_format) = (Arc::clone(&child), format.clone());
        thread::spawn(move || {
            serve(pipes, &own_format, &asked, &answers);
            end(&own_child);
        });
        Some(Process {
            format,
            child,
            packets,
            frames,
            blocks: HashSet::new(),
        })
    }

    fn is_running(&self) -> bool {
        matches!(self.child.lock().try_wait(), Ok(None))
    }

    fn decode(&self, packet: Vec<u8>) -> Option<Vec<u8>> {
        self.packets.send(packet).ok()?;
        kinfolio_environment::TimeLimit::new(TILE_TIME_MAX)
            .receive(&self.frames)
            .ok()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        end(&self.child);
    }
}

/// Passes packets to ffmpeg and returns its frames, until it fails or is no longer needed.
fn serve(
    (mut input, mut output): (ChildStdin, ChildStdout),
    format: &TileFormat,
    packets: &Receiver<Vec<u8>>,
    frames: &Sender<Vec<u8>>,
) -> Option<()> {
    input
        .write_all(&ivf::header(*b"HEVC", format.decoded_size(), 0))
        .ok()?;
    for number in 0.. {
        let packet = packets.recv_timeout(IDLE_TIME_MAX).ok()?;
        input.write_all(&ivf::packet(number, &packet)).ok()?;
        let mut frame = vec![0; format.frame_bytes()];
        output.read_exact(&mut frame).ok()?;
        frames.send(frame).ok()?;
    }
    None
}

fn end(child: &Mutex<Child>) {
    let mut child = child.lock();
    // It may have ended already.
    let _ = child.kill();
    let _ = child.wait();
}

#[cfg(test)]
mod tests;
