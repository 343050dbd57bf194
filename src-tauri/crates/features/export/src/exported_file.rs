//! Makes the copy of a photo that leaves the library. Folders, ZIP files and HTTP responses only carry what [`make`]
//! returns, so this is the one place that applies what a [`Purpose`] keeps.
//!
//! An original contains everything in its file, often including the position of the family's home. If the purpose does
//! not allow the original, a picture is drawn again as a JPEG, and a video is rewritten into a new container. Other
//! files cannot be cleaned, so most of them are refused.
//!
//! A rewritten video loses its GPS tracks, subtitles, chapters and XMP.
//!
//! Details are embedded in files of up to 256 MB, whose pixels stay the same. EXIF and IPTC are corrected too, and a
//! changed position removes the names of places. `removed.rs` deals with the files that cannot be corrected.

use std::fs;
use std::path::Path;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_catalog::{Kind, PhotoFile, TakenSource};
use kinfolio_common::limits::FREE_BYTES_MIN;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::household::settings;
use kinfolio_core::stores::ByteStream;
use kinfolio_environment::PerProcess;
use kinfolio_formats::embedded::embed;
use kinfolio_formats::endings::{MOVIES, PICTURES};
use kinfolio_pixels::clean_video::{self, Container};
use kinfolio_pixels::ffmpeg::FfmpegError;
use kinfolio_replication::reading;
use tempfile::TempPath;
use tokio::sync::Semaphore;
use tokio_util::io::ReaderStream;

use crate::details::{Details, taken};
use crate::error::ExportError;
use crate::purpose::{AsIs, Keeps, Purpose};
use crate::{Exporter, drawing, for_others};

/// Bytes that are read from a file at once.
const PIECE_BYTES: usize = 256 << 10;

/// The endings of the files other than photos and videos that are sent even if the place or people are to be left out:
/// documents, and Apple's notes about an edit.
const HARMLESS_ENDINGS: [&str; 3] = ["pdf", "txt", "aae"];

/// Limits how many videos are rewritten at once. Each needs its own size on the library's disk, and perhaps a core.
static VIDEO_SLOTS: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(2));

/// A photo in the form in which it leaves.
pub struct ExportedFile {
    /// The photo's record, changed to have the name, size and media type of the copy.
    pub photo: PhotoFile,
    /// The bytes of the copy.
    pub content: Content,
    /// What the copy lacks compared with the original, such as the further frames of an animation.
    pub(crate) warning: Option<ExportError>,
}

/// The bytes of a copy.
pub enum Content {
    /// The unchanged original, which has not been read yet.
    Original,
    /// A JPEG that was drawn from the original.
    Drawn(Box<Drawn>),
    /// A video in a new container. The file is deleted when this is dropped.
    Video(TempPath),
}

pub use drawing::Drawn;

/// Makes the copy of a photo for a purpose.
///
/// # Errors
/// The purpose does not allow the photo, its original is not available, or it cannot be drawn or converted.
pub fn make(
    exporter: &Exporter,
    mut photo: PhotoFile,
    purpose: Purpose,
) -> BoxFuture<'_, Result<ExportedFile>> {
    Box::pin(async move {
        let keeps = purpose.keeps();
        let id = photo.id;
        // The error is that for an unknown photo, so that a visitor cannot tell that a hidden photo exists.
        if photo.hidden && !keeps.hidden {
            return Err(LibraryError::PhotoUnknown { id });
        }
        if photo.purged {
            return Err(LibraryError::Purged { id });
        }
        kinfolio_core::reading::photo::expect_content(&exporter.view(), &photo)?;
        photo.name = name(&photo, purpose);
        if !leaves_as_is(&photo, keeps)? {
            return cleaned(exporter, photo, purpose).await;
        }
        Ok(ExportedFile {
            photo,
            content: Content::Original,
            warning: None,
        })
    })
}

/// Makes the copy of a file that a request has named by its id. Other people get the file that the app shows, if the
/// named one could show more.
///
/// # Errors
/// As for [`make`].
pub async fn make_named(
    exporter: &Exporter,
    mut photo: PhotoFile,
    purpose: Purpose,
) -> Result<ExportedFile> {
    if matches!(purpose, Purpose::Send(_)) {
        let id = photo.id;
        let sent = exporter.read(move |view| for_others::sent_file(view, id));
        let sent = sent.await?;
        if sent != id {
            photo = exporter.record(sent, purpose).await?;
        }
    }
    make(exporter, photo, purpose).await
}

/// Draws a picture again, or rewrites a video. The copy has nothing from the metadata of the file but what the purpose
/// keeps of the photo's current details.
pub(crate) async fn cleaned(
    exporter: &Exporter,
    mut photo: PhotoFile,
    purpose: Purpose,
) -> Result<ExportedFile> {
    let keeps = purpose.keeps();
    let mut warning = None;
    let content = if photo.is_picture() {
        let drawn = drawing::jpeg(exporter, &photo, purpose).await?;
        warning = drawn.warning(&photo, keeps);
        describe_copy(
            &mut photo,
            &["jpg", "jpeg"],
            "image/jpeg",
            drawn.bytes.len() as u64,
        );
        Content::Drawn(Box::new(drawn))
    } else {
        Content::Video(clean_video_copy(exporter, &mut photo, purpose).await?)
    };
    Ok(ExportedFile {
        photo,
        content,
        warning,
    })
}

/// Whether the original itself leaves the library. Returns false if a cleaned copy has to be made, and an error if
/// neither is allowed.
fn leaves_as_is(photo: &PhotoFile, keeps: Keeps) -> Result<bool> {
    Ok(match (keeps.as_is, photo.metadata.kind) {
        (AsIs::All, _) => true,
        (AsIs::Unedited, _) => !photo.is_picture() || photo.adjustments.is_none(),
        (AsIs::Never, Kind::File)
            if keeps.place && keeps.people || has_ending(&photo.name, &HARMLESS_ENDINGS) =>
        {
            true
        }
        (AsIs::Never, Kind::File) => return Err(ExportError::UnknownContent.into()),
        (AsIs::Never, Kind::Photo | Kind::Raw | Kind::Video) => false,
    })
}

/// Rewrites a video into a temporary file without its metadata, and updates `photo` to describe that file. The copy
/// keeps the date, and the position if the purpose allows it.
async fn clean_video_copy(
    exporter: &Exporter,
    photo: &mut PhotoFile,
    purpose: Purpose,
) -> Result<TempPath> {
    let _slot = VIDEO_SLOTS.acquire().await;
    reading::fetch_original(&exporter.replication, photo).await?;
    let scratch = exporter.layout().scratch();
    let size = photo.size;
    let file = exporter
        .tasks()
        .blocking(move || scratch_file(&scratch, size))
        .await?;
    let container = Container {
        // Chrome passes no QuickTime file on to another app, so an iPhone's video is sent as MP4.
        is_quicktime: has_ending(&photo.name, &["mov"]) && !matches!(purpose, Purpose::Send(_)),
        taken: taken(photo),
        position: photo.position.filter(|_| purpose.keeps().place),
    };
    let written = clean_video::write(
        &exporter.stores().originals.path(&photo.id),
        &file,
        container,
    )
    .await;
    written.map_err(|error| match error {
        FfmpegError::Missing => ExportError::NoFfmpeg,
        FfmpegError::Failed { reason } => ExportError::VideoNotCopied(reason),
        FfmpegError::Damaged => {
            ExportError::VideoNotCopied("it is incomplete or damaged".to_owned())
        }
        FfmpegError::Stalled { .. } => {
            ExportError::VideoNotCopied("ffmpeg made no progress".to_owned())
        }
        FfmpegError::Store(error) => ExportError::VideoNotCopied(error.to_string()),
    })?;
    let size = tokio::fs::metadata(&file).await.doing("read", &file)?.len();
    if container.is_quicktime {
        describe_copy(photo, &["mov"], "video/quicktime", size);
    } else {
        describe_copy(photo, &["mp4", "m4v"], "video/mp4", size);
    }
    Ok(file)
}

/// Creates a temporary file, if the disk has room for `size` bytes and its reserve. Visitors can ask for many copies at
/// once, and must not fill the disk with them.
fn scratch_file(folder: &Path, size: u64) -> Result<TempPath> {
    fs::create_dir_all(folder).doing("create", folder)?;
    if fs4::available_space(folder).doing("measure", folder)? < size.saturating_add(FREE_BYTES_MIN)
    {
        return Err(LibraryError::DiskFull {
            path: folder.to_owned(),
        });
    }
    Ok(tempfile::NamedTempFile::new_in(folder)
        .doing("write to", folder)?
        .into_temp_path())
}

/// The file name of a photo for a purpose. Visitors must not see the family's file names, so they get a neutral name
/// from the day and the start of the id: `2019-07-14-3fa85f64.jpg`.
pub fn name(photo: &PhotoFile, purpose: Purpose) -> String {
    if purpose.keeps().name {
        return photo.name.clone();
    }
    let day = taken(photo).map(|at| format!("{:.10}-", at.known_part()));
    // Only a known ending is kept, because any other text after a dot is still a piece of the private name.
    let ending = PICTURES
        .iter()
        .chain(&MOVIES)
        .copied()
        .find(|ending| has_ending(&photo.name, &[ending]));
    let ending = ending.or_else(|| photo.metadata.mime.rsplit(['/', '-']).next());
    let id = photo.id.to_string();
    format!(
        "{}{id:.8}.{}",
        day.unwrap_or_default(),
        ending.unwrap_or_default()
    )
}

fn has_ending(name: &str, endings: &[&str]) -> bool {
    name.rsplit_once('.').is_some_and(|(_, actual)| {
        endings
            .iter()
            .any(|ending| actual.eq_ignore_ascii_case(ending))
    })
}

/// Updates a record to describe its copy. The name gets the first of the `endings`, unless it has one of them.
fn describe_copy(photo: &mut PhotoFile, endings: &[&str], mime: &str, size: u64) {
    if !has_ending(&photo.name, endings) {
        let stem = photo
            .name
            .rsplit_once('.')
            .map(|(stem, _)| stem)
            .filter(|stem| !stem.is_empty());
        photo.name = format!("{}.{}", stem.unwrap_or(&photo.name), endings[0]);
    }
    (photo.metadata.mime, photo.size) = (mime.to_owned(), size);
}

impl ExportedFile {
    /// The bytes of the copy as a stream. An original is downloaded if this device does not have it.
    ///
    /// # Errors
    /// The file cannot be read.
    pub async fn pieces(
        &self,
        exporter: &Exporter,
    ) -> Result<stream::BoxStream<'static, Result<Bytes>>> {
        let pieces: ByteStream = match &self.content {
            Content::Original => {
                reading::original(&exporter.replication, &self.photo, None).await?
            }
            Content::Drawn(drawn) => stream::iter([Ok(drawn.bytes.clone())]).boxed(),
            Content::Video(path) => {
                let file = tokio::fs::File::open(path).await.doing("read", path)?;
                ReaderStream::with_capacity(file, PIECE_BYTES).boxed()
            }
        };
        let id = self.photo.id;
        Ok(pieces
            .map_err(move |error| LibraryError::NotFetched {
                id,
                reason: error.to_string(),
            })
            .boxed())
    }

    /// The bytes of the original with `details` in its XMP, EXIF and IPTC. Returns `None` if the file is too large for
    /// that, or if its format cannot hold them.
    pub(crate) async fn with_embedded_details(
        &self,
        exporter: &Exporter,
        details: Details,
    ) -> Result<Option<Bytes>> {
        let PhotoFile {
            id,
            size,
            ref metadata,
            ..
        } = self.photo;
        if size > embed::FILE_BYTES_MAX || !embed::FORMATS.contains(&metadata.mime.as_str()) {
            return Ok(None);
        }
        let file = self
            .pieces(exporter)
            .await?
            .try_collect::<Vec<_>>()
            .await?
            .concat();
        exporter
            .tasks()
            .blocking(move || {
                let sidecar = details.sidecar.as_deref();
                Ok(embed::with_corrected_exif(&file, &id, sidecar, &details.now).map(Bytes::from))
            })
            .await
    }

    /// Whether only the file's modification time can carry the photo's date. An export then has to set that time.
    pub(crate) fn is_dated_by_file(&self) -> bool {
        taken(&self.photo).is_none()
            && (self.photo.metadata.taken.source == TakenSource::FileTime
                || matches!(self.content, Content::Video(_)))
    }

    /// The photo's date as a modification time for its file. A date without an offset is in the household's time zone.
    pub(crate) fn file_time(&self, exporter: &Exporter) -> jiff::Timestamp {
        let at = self.photo.taken_at;
        let moment = jiff::Timestamp::from_millisecond(at.unix_ms()).unwrap_or_default();
        if at.offset_minutes.is_some() || self.is_dated_by_file() {
            return moment;
        }
        let clock = jiff::tz::Offset::UTC.to_datetime(moment);
        settings::zone(exporter, None)
            .to_timestamp(clock)
            .unwrap_or(moment)
    }
}
