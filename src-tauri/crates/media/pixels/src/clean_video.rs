//! Copies of videos for other people: a new container with picture, sound, rotation and date, and nothing else.
//!
//! Progressive H.264 and HEVC in MP4, QuickTime, Matroska or MTS keep their frames, and Dolby Vision keeps only its
//! base layer. All other videos, and trimmed ones that still hold the cut footage, are encoded again. A
//! download begins only after that.

use std::path::Path;
use std::time::Duration;

use kinfolio_metadata::{Position, Precision, WallTime};
use tokio::io::sink;
use tokio::process::Command;

use crate::ffmpeg::encoder::Encoder;
use crate::ffmpeg::video::{Quality, Video, url};
use crate::ffmpeg::{self, FfmpegError};

/// ffmpeg reports no progress while it moves the index of a large file to its beginning.
const STALL_TIMEOUT: Duration = Duration::from_secs(300);
const OPEN_TIMEOUT: Duration = Duration::from_secs(20);

/// The container of a copy.
#[derive(Clone, Copy, Debug)]
pub struct Container {
    /// QuickTime, or else MP4.
    pub is_quicktime: bool,
    /// The date in it.
    pub taken: Option<WallTime>,
    /// The position in it.
    pub position: Option<Position>,
}

/// Writes a copy at full size. Its picture is encoded again only if it could keep hidden data otherwise.
///
/// # Errors
/// ffmpeg is missing, or cannot read the picture or the sound.
pub async fn write(original: &Path, to: &Path, container: Container) -> Result<(), FfmpegError> {
    let mut video = Video::open(original, None, OPEN_TIMEOUT).await?;
    if video.loses_sound() {
        let reason = "it has no decoder for the sound".to_owned();
        return Err(FfmpegError::Failed { reason });
    }
    if let Some(copying) = video.copying()
        && !video.is_trimmed(STALL_TIMEOUT).await
    {
        match finish(copying, video.has_aac(), to, container).await {
            Err(FfmpegError::Failed { .. } | FfmpegError::Damaged) => {}
            ended => return ended,
        }
    }
    let encoder = Encoder::find().await;
    let encoding = video.encoding(encoder, Quality::Keeping, to.parent().unwrap_or(to), false)?;
    // QuickTime cannot hold VP9. Players go by a file's content, so the name may stay.
    let is_quicktime = container.is_quicktime && encoder != Encoder::Vp9;
    let container = Container {
        is_quicktime,
        ..container
    };
    finish(encoding, false, to, container).await
}

async fn finish(
    mut command: Command,
    copies_sound: bool,
    to: &Path,
    container: Container,
) -> Result<(), FfmpegError> {
    if copies_sound {
        command.args(["-c:a", "copy"])
    } else {
        command.args(["-c:a", "aac", "-b:a", "256k"])
    };
    if let Some(taken) = container.taken {
        command.args(["-metadata", &format!("date={}", taken.known_part())]);
        // Most programs read only this one. It cannot say that only the year is known, and is misread before 1970.
        if taken.precision <= Precision::Day
            && taken.unix_ms() > 0
            && let Ok(moment) = jiff::Timestamp::from_millisecond(taken.unix_ms())
        {
            command.args(["-metadata", &format!("creation_time={moment}")]);
        }
    }
    if let Some(Position { lat, lon }) = container.position {
        command.args(["-metadata", &format!("location={lat:+09.5}{lon:+010.5}/")]);
    }
    let format = if container.is_quicktime { "mov" } else { "mp4" };
    // The same bytes each time let a second export find its copy, and a download continue.
    command
        .args(["-bitexact", "-movflags", "+faststart", "-f", format])
        .arg(url(to));
    ffmpeg::run(command, STALL_TIMEOUT, &mut sink(), |_| ())
        .await
        .map(drop)
}
