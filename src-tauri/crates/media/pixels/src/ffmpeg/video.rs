//! Finds the picture and the sound of a video, and builds the commands that copy or encode them and nothing else.

use std::ffi::OsString;
use std::path::Path;
use std::time::Duration;
use std::{fs, io, path};

use kinfolio_environment::TimeLimit;
use kinfolio_environment::threads::outside;
use kinfolio_metadata::EmbeddedVideo;
use tempfile::TempPath;
use tokio::io::AsyncReadExt;
use tokio::process::Command;

use super::colours::tone_table;
use super::encoder::Encoder;
use super::{FfmpegError, command, find, run};

/// How much of ffmpeg's description of a file is read.
const LOG_BYTES_MAX: u64 = 1 << 20;

/// ffmpeg names one of these sample formats only if it has a decoder for the track.
const SAMPLE_FORMATS: [&str; 6] = ["u8", "s16", "s32", "s64", "flt", "dbl"];

/// Removes the lines of interlaced pictures, and makes pixels square.
const SQUARE: &str = "yadif=deint=interlaced,scale=w=iw*sar:h=ih,setsar=1";
/// Fits the picture into 1920 × 1080 pixels, or upright into 1080 × 1920.
const FULL_HD: &str = "scale=w='if(gt(iw,ih),min(1920,iw),min(1080,iw))':h='if(gt(iw,ih),min(1080,ih),min(1920,ih))'\
    :force_original_aspect_ratio=decrease";
const EVEN: &str = "crop=w='max(2,trunc(iw/2)*2)':h='max(2,trunc(ih/2)*2)',format=yuv420p";
const BT709: &str = "scale=out_color_matrix=bt709:out_range=tv,format=yuv420p,\
    setparams=color_primaries=bt709:color_trc=bt709:colorspace=bt709";

/// A video with what ffmpeg says about it.
pub struct Video {
    url: OsString,
    log: String,
    /// The table for HDR, which must exist while ffmpeg runs.
    tones: Option<TempPath>,
}

/// What an encoded picture is for.
#[derive(Clone, Copy, PartialEq)]
pub enum Quality {
    /// A browser plays it.
    Playing,
    /// Somebody keeps it as a copy.
    Keeping,
}

impl Video {
    /// Describes a file, or the video within it. If it is damaged, the commands report that.
    pub async fn open(
        file: &Path,
        within: Option<EmbeddedVideo>,
        timeout: Duration,
    ) -> Result<Self, FfmpegError> {
        let mut source = OsString::new();
        if let Some(EmbeddedVideo { start, length }) = within {
            source.push(format!("subfile,,start,{start},end,{},,:", start + length));
        }
        source.push(url(file));
        let mut probe = command(&find()?, false);
        probe.args(["-loglevel", "info", "-i"]).arg(&source);
        let mut log = Vec::new();
        let reading = async {
            let mut child = probe.spawn()?;
            let output = child.stderr.take().ok_or(io::ErrorKind::BrokenPipe)?;
            output.take(LOG_BYTES_MAX).read_to_end(&mut log).await
        };
        TimeLimit::new(timeout)
            .wait(outside(reading))
            .await
            .ok_or(FfmpegError::Stalled {
                seconds: timeout.as_secs(),
            })?
            .map_err(|error| FfmpegError::Failed {
                reason: error.to_string(),
            })?;
        Ok(Self {
            url: source,
            log: String::from_utf8_lossy(&log).into_owned(),
            tones: None,
        })
    }

    fn tracks(&self, kind: &'static str) -> impl Iterator<Item = &str> {
        let is_track =
            move |line: &&str| line.trim_start().starts_with("Stream #0:") && line.contains(kind);
        self.log.lines().filter(is_track)
    }

    fn picture(&self) -> &str {
        self.tracks(": Video: ")
            .find(|line| !line.contains("(attached pic)"))
            .unwrap_or_default()
    }

    /// The first sound track that can be decoded, with its number. An iPhone's spatial audio cannot.
    fn sound(&self) -> Option<(usize, &str)> {
        let is_format = |word: &str| SAMPLE_FORMATS.contains(&word.trim_end_matches('p'));
        self.tracks(": Audio: ")
            .enumerate()
            .find(|(_, line)| line.split([' ', ',']).any(is_format))
    }

    /// Whether it has sound, but none that can be decoded.
    pub(crate) fn loses_sound(&self) -> bool {
        self.sound().is_none() && self.tracks(": Audio: ").next().is_some()
    }

    /// ffmpeg's name for the codec of the sound that is copied or encoded.
    pub(crate) fn sound_codec(&self) -> Option<&str> {
        let (_, about) = self.sound()?.1.split_once(": Audio: ")?;
        about.split([' ', ',']).next()
    }

    pub(crate) fn has_aac(&self) -> bool {
        self.sound()
            .is_some_and(|(_, line)| line.contains(": Audio: aac "))
    }

    /// A command that reads the picture and one sound track. Other tracks, chapters and metadata can tell the place.
    fn command(&self, gently: bool) -> Result<Command, FfmpegError> {
        let mut command = command(&find()?, gently);
        command
            .args(["-y", "-i"])
            .arg(&self.url)
            .args(["-map", "0:V:0"]);
        if let Some((number, _)) = self.sound() {
            command.args(["-map", &format!("0:a:{number}")]);
        }
        command.args([
            "-map_metadata",
            "-1",
            "-map_chapters",
            "-1",
            "-write_tmcd",
            "0",
        ]);
        Ok(command)
    }

    /// A command that copies the picture's slices and parameter sets. Camcorders write positions between them, as user
    /// data. `None` where this is not known to work: interlaced pictures need their other units, and most other
    /// containers lack the times that MP4 needs.
    pub(crate) fn copying(&self) -> Option<Command> {
        let picture = self.picture();
        let has_times = ["mov,", "matroska,", "mpegts,"]
            .iter()
            .any(|name| self.log.contains(&format!("Input #0, {name}")));
        let (units, tag) = match picture
            .split_once(": Video: ")?
            .1
            .split([' ', ','])
            .next()?
        {
            _ if !has_times || picture.contains(" first") => return None,
            "h264" => ("1-5|7-8", "avc1"),
            "hevc" => ("0-9|16-21|32-34", "hvc1"),
            _ => return None,
        };
        let mut command = self.command(false).ok()?;
        command.args([
            "-c:v",
            "copy",
            "-tag:v",
            tag,
            "-bsf:v",
            &format!("filter_units=pass_types={units}"),
        ]);
        Some(command)
    }

    /// Whether it may have footage that somebody has cut off. Phones trim a video by telling players to skip it.
    pub(crate) async fn is_trimmed(&self, timeout: Duration) -> bool {
        /// Cameras themselves have a few frames skipped.
        const SKIPPED_MAX: usize = 3;
        let (Ok(mut command), mut frames) = (self.command(false), Vec::new()) else {
            return true;
        };
        command.args(["-an", "-c", "copy", "-f", "framecrc", "pipe:1"]);
        let listed = run(command, timeout, &mut frames, |_| ()).await;
        let skipped = frames
            .windows(5)
            .filter(|flags| matches!(*flags, b"F=0x4" | b"F=0x5"));
        listed.is_err() || skipped.count() > SKIPPED_MAX
    }

    /// A command that encodes the picture, with the colours of its previews. It may need a file in `scratch`.
    pub fn encoding(
        &mut self,
        encoder: Encoder,
        quality: Quality,
        scratch: &Path,
        gently: bool,
    ) -> Result<Command, FfmpegError> {
        let mut command = self.command(gently)?;
        let mut filters = match quality {
            Quality::Playing => format!("{SQUARE},{FULL_HD}"),
            Quality::Keeping => SQUARE.to_owned(),
        };
        if let Some(table) = tone_table(self.picture()) {
            let file = tempfile::Builder::new()
                .suffix(".cube")
                .tempfile_in(scratch);
            let file = self
                .tones
                .insert(file.map_err(FfmpegError::Store)?.into_temp_path());
            fs::write(&file, table).map_err(FfmpegError::Store)?;
            // A whole path would need escaping.
            let name = file.file_name().unwrap_or_default().display();
            command.current_dir(scratch);
            filters.push_str(&format!(",format=gbrp10le,lut3d={name},{BT709}"));
        }
        command.args(["-vf", &format!("{filters},{EVEN},sidedata=delete")]);
        command.args(encoder.options(quality));
        if gently {
            command.args(["-threads", "1"]);
        }
        Ok(command)
    }
}

/// A path in a form that cannot be taken for an option or another protocol.
pub fn url(file: &Path) -> OsString {
    let mut url = OsString::from("file:");
    url.push(path::absolute(file).as_deref().unwrap_or(file));
    url
}
