//! Versions of videos that every browser plays, in `ROOT/thumbs/videos-2/<hex>.mp4`: H.264 and AAC, 1080p at most.
//!
//! They are made of originals that browsers do not play, such as HEVC, AVI or WMV, and can be deleted at any time. A
//! video can be watched while it is converted: first it is written as a fragmented MP4, which players read from the
//! start. The finished file has an index, so that players can jump.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_metadata::{EmbeddedVideo, FileHash};
use kinfolio_pixels::ffmpeg::encoder::Encoder;
use kinfolio_pixels::ffmpeg::video::{Quality, Video, url};
use kinfolio_pixels::ffmpeg::{self, FfmpegError};
use tempfile::{NamedTempFile, TempPath};
use tokio::io::{AsyncWriteExt, sink};

/// How long `ffmpeg` may make no progress on a video that somebody watches, and on others.
const STALL_TIMEOUT: Duration = Duration::from_secs(20);
const BACKGROUND_STALL_TIMEOUT: Duration = Duration::from_secs(300);

/// The converted videos of a library; clones share them.
#[derive(Debug, Clone)]
pub struct ConvertedVideos {
    /// For unfinished files, which the store of previews deletes when it is opened.
    drafts: PathBuf,
    dir: PathBuf,
}

/// A video that is being converted. Readers can open it until it is dropped.
#[derive(Debug, Clone)]
pub struct Draft(Arc<TempPath>);

impl Draft {
    /// Opens it for reading.
    pub fn open(&self) -> io::Result<File> {
        File::open(&*self.0)
    }

    /// How much of the video it has so far. It blocks.
    pub fn duration(&self) -> Option<std::time::Duration> {
        kinfolio_pixels::playback::duration(&self.0)
    }

    fn write(&self) -> io::Result<tokio::fs::File> {
        let file = File::options().write(true).open(&*self.0)?;
        Ok(tokio::fs::File::from_std(file))
    }
}

impl ConvertedVideos {
    /// Opens or creates the folder in the library at `root`.
    pub fn open(root: &Path) -> io::Result<Self> {
        let drafts = root.join("thumbs");
        let dir = drafts.join("videos-2");
        fs::create_dir_all(&dir)?;
        Ok(Self { drafts, dir })
    }

    /// The path of a converted video, whether or not it exists.
    pub fn path(&self, id: &FileHash) -> PathBuf {
        self.dir.join(format!("{id}.mp4"))
    }

    /// Opens a finished video, and notes that it was used.
    pub fn get(&self, id: &FileHash) -> io::Result<Option<File>> {
        match File::open(self.path(id)) {
            Ok(file) => {
                files::touch(&self.path(id));
                Ok(Some(file))
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Deletes a converted video, if there is one.
    pub fn remove(&self, id: &FileHash) -> io::Result<()> {
        ignore_missing(files::remove_file(self.path(id)))
    }

    /// Size of all converted videos in bytes.
    pub fn size(&self) -> io::Result<u64> {
        Ok(self.list()?.iter().map(|(_, size, _)| size).sum())
    }

    /// Deletes the videos that were not used for the longest time, until the others have `max` bytes at most. `new` is
    /// kept in any case.
    pub fn limit(&self, max: u64, new: &FileHash) -> io::Result<()> {
        let mut videos = self.list()?;
        videos.sort_by_key(|(used, ..)| *used);
        let mut size: u64 = videos.iter().map(|(_, size, _)| size).sum();
        let new = self.path(new);
        for (_, bytes, path) in videos {
            if size <= max {
                break;
            }
            if path != new {
                ignore_missing(files::remove_file(&path))?;
                size -= bytes;
            }
        }
        Ok(())
    }

    /// All videos: when they were last used, their sizes and paths.
    fn list(&self) -> io::Result<Vec<(SystemTime, u64, PathBuf)>> {
        let mut videos = Vec::new();
        for entry in fs::read_dir(&self.dir)? {
            let entry = entry?;
            // Another task may have deleted it.
            if let Ok(about) = entry.metadata() {
                videos.push((about.modified()?, about.len(), entry.path()));
            }
        }
        Ok(videos)
    }

    /// An empty file to convert a video into.
    pub fn draft(&self) -> io::Result<Draft> {
        Ok(Draft(Arc::new(self.part()?.into_temp_path())))
    }

    fn part(&self) -> io::Result<NamedTempFile> {
        // Somebody may have deleted all previews.
        fs::create_dir_all(&self.dir)?;
        files::temporary(&self.drafts, "", ".part")
    }

    /// Stores the converted video that another device sends, of `size` bytes. Tells `written` how many bytes of the
    /// draft can be read.
    pub async fn keep(
        &self,
        id: &FileHash,
        (size, pieces): (u64, impl Stream<Item = io::Result<Bytes>> + Send),
        draft: &Draft,
        written: impl Fn(u64) + Send,
    ) -> Result<(), FfmpegError> {
        let store = FfmpegError::Store;
        let mut file = draft.write().map_err(store)?;
        let mut bytes = 0;
        let mut pieces = pin!(pieces);
        while let Some(piece) = pieces.next().await {
            let piece = piece.map_err(store)?;
            file.write_all(&piece).await.map_err(store)?;
            file.flush().await.map_err(store)?;
            bytes += piece.len() as u64;
            written(bytes);
        }
        if bytes != size {
            let text = "the other device stopped sending it";
            return Err(store(io::Error::other(text)));
        }
        let path = self.path(id);
        // Readers may still need the draft. Some disks have no second names for a file.
        let kept = fs::hard_link(&*draft.0, &path);
        let kept = kept.or_else(|_| fs::copy(&*draft.0, &path).map(drop));
        kept.map_err(store)
    }

    /// Converts `original`, or the video within it, into `draft`, then stores it under `id`. Tells `written` how many
    /// bytes of the draft can be read. `gently`: leaves the processor to other programs.
    pub async fn convert(
        &self,
        id: &FileHash,
        (original, within): (&Path, Option<EmbeddedVideo>),
        draft: &Draft,
        gently: bool,
        written: impl Fn(u64) + Send,
    ) -> Result<(), FfmpegError> {
        let program = ffmpeg::find()?;
        let timeout = if gently {
            BACKGROUND_STALL_TIMEOUT
        } else {
            STALL_TIMEOUT
        };
        let store = FfmpegError::Store;
        let mut file = draft.write().map_err(store)?;
        let mut video = Video::open(original, within, timeout).await?;
        let mut conversion = video.encoding(
            Encoder::find().await,
            Quality::Playing,
            &self.drafts,
            gently,
        )?;
        conversion.args(["-c:a", "aac", "-b:a", "160k", "-ac", "2"]);
        // A fragment begins every two seconds.
        conversion.args(["-force_key_frames", "expr:gte(t,n_forced*2)"]);
        let fragments = "frag_keyframe+empty_moov+default_base_moof";
        conversion.args(["-movflags", fragments, "-f", "mp4", "pipe:1"]);
        let bytes = ffmpeg::run(conversion, timeout, &mut file, written).await?;
        if bytes == 0 {
            return Err(FfmpegError::Damaged);
        }
        let done = self.part().map_err(store)?.into_temp_path();
        let mut indexed = ffmpeg::command(&program, gently);
        indexed.arg("-y").arg("-i").arg(url(&draft.0));
        indexed.args(["-c", "copy", "-movflags", "+faststart", "-f", "mp4"]);
        indexed.arg(url(&done));
        ffmpeg::run(indexed, BACKGROUND_STALL_TIMEOUT, &mut sink(), |_| ()).await?;
        files::keep(done, self.path(id)).map_err(store)
    }
}

#[cfg(test)]
mod tests;
