//! Streams copies of photos as one ZIP file, for downloads in a browser and through links. Photos do not shrink, so
//! they are stored without compression.
//!
//! A response cannot report an error once it has begun. So the last file in the ZIP lists what is missing, and why.
//! Without that list, somebody could take an incomplete download for all photos. The reasons are in English.
//!
//! If a token or link is revoked during the download, the remaining files are listed instead of sent. A file above 16
//! MiB can then end early, as it can when its PC is switched off, and is listed as incomplete. Photos that are hidden
//! during the download are left out without being listed.

use std::io::{self, Write};
use std::mem;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::stores::ByteStream;
use parking_lot::Mutex;
use rawzip::ZipArchiveWriter;
use rawzip::time::UtcDateTime;
use tokio::sync::mpsc;

use crate::error::ExportError;
use crate::exported_file::{self, ExportedFile};
use crate::names::Names;
use crate::purpose::Purpose;
use crate::template::Template;
use crate::{Exporter, hidden, selecting};

/// The name of the list of missing files. The `!` makes it sort before the photos.
const MISSING_LIST_NAME: &str = "! Missing files.txt";

/// This much of a file is read before any of it is sent, so that a file up to this size is either complete or left out.
const READ_AHEAD_BYTES: usize = 16 << 20;

/// The range to which the times of files are clamped, in Unix seconds: from 1980, when ZIP's dates begin, to 2100.
const TIME_RANGE: (i64, i64) = (315_576_000, 4_102_444_800);

/// Somebody's right to a download, which can end while it runs.
pub trait DownloadPermit: Send + Sync + 'static {
    /// Whether the token or link is still valid.
    fn is_valid(&self) -> bool;

    /// The record from which a file is copied now, with the purpose of that copy. `None` leaves the file out, and it is
    /// not even named in the list of missing files.
    fn source(
        &self,
        exporter: &Exporter,
        id: FileHash,
        purpose: Purpose,
    ) -> impl Future<Output = Result<Option<(PhotoFile, Purpose)>>> + Send {
        async move {
            Ok(exporter
                .available_record(id, purpose)
                .await?
                .map(|photo| (photo, purpose)))
        }
    }
}

/// Streams the ZIP. A task produces it only as fast as the stream is read, and stops when the stream is dropped.
pub fn zip(
    exporter: &Exporter,
    photos: Selection,
    purpose: Purpose,
    permit: impl DownloadPermit,
) -> ByteStream {
    let (sender, receiver) = mpsc::channel(4);
    let closing = exporter.tasks().closing();
    let buffer = Buffer::default();
    let zip = Zip {
        exporter: exporter.clone(),
        purpose,
        permit,
        archive: ZipArchiveWriter::new(buffer.clone()),
        output: Output {
            buffer,
            sender: sender.clone(),
        },
        missing_list: String::new(),
    };
    let task = exporter.tasks().spawn(async move {
        tokio::select! {
            ended = zip.write_all_photos(photos) => ended,
            () = sender.closed() => Ok(()),
            () = closing.cancelled() => Err(io::ErrorKind::ConnectionAborted.into()),
        }
    });
    // An error at the end tells the browser that the file is not complete.
    let pieces = stream::try_unfold((receiver, task), |(mut receiver, task)| async {
        match receiver.recv().await {
            Some(piece) => Ok(Some((piece, (receiver, task)))),
            None => task.await?.map(|()| None),
        }
    });
    pieces.boxed()
}

/// The state of the task that writes one ZIP.
struct Zip<P> {
    exporter: Exporter,
    purpose: Purpose,
    permit: P,
    archive: ZipArchiveWriter<Buffer>,
    output: Output,
    /// The text of the list of missing files so far.
    missing_list: String,
}

impl<P: DownloadPermit> Zip<P> {
    /// Writes all photos, then the list of missing files if there are any, and then the ZIP's directory.
    async fn write_all_photos(mut self, photos: Selection) -> io::Result<()> {
        self.exporter = hidden::exporter_for(&self.exporter, &photos, self.purpose.keeps().details)
            .map_err(io::Error::other)?;
        let mut names = Names::default();
        let template = Template::default();
        names.take(Path::new(MISSING_LIST_NAME));
        for files in selecting::photos(&self.exporter, photos, self.purpose)
            .await
            .map_err(io::Error::other)?
        {
            let mut copies = Vec::new();
            for id in files {
                copies.extend(self.make_copy(id).await.map_err(io::Error::other)?);
            }
            let paths = names.assign(
                &copies,
                |copy, number| template.path(&copy.photo, "", number),
                |_, _| Some(()),
            );
            for (copy, (path, ())) in copies.into_iter().zip(paths) {
                self.add(copy, &path.to_string_lossy()).await?;
            }
        }
        if !self.missing_list.is_empty() {
            let pieces = stream::iter([Ok(mem::take(&mut self.missing_list).into())]);
            self.write_entry(
                MISSING_LIST_NAME,
                kinfolio_environment::now(),
                pieces.boxed(),
            )
            .await?;
        }
        self.archive.finish().map_err(io::Error::other)?;
        self.output.send().await
    }

    /// Makes the copy of one file. Returns `None` if the file is unknown or excluded, or if the copy has failed. Only
    /// the last case is listed.
    async fn make_copy(&mut self, id: FileHash) -> Result<Option<ExportedFile>> {
        let Some((photo, purpose)) = self.permit.source(&self.exporter, id, self.purpose).await?
        else {
            return Ok(None);
        };
        let name = exported_file::name(&photo, self.purpose);
        let made = if self.permit.is_valid() {
            exported_file::make(&self.exporter, photo, purpose).await
        } else {
            Err(ExportError::AccessEnded.into())
        };
        Ok(made
            .inspect_err(|error| self.list_problem(&name, "missing", error))
            .ok())
    }

    /// Adds a copy to the ZIP, or lists it as missing if its start cannot be read.
    async fn add(&mut self, mut copy: ExportedFile, name: &str) -> io::Result<()> {
        match read_ahead(&self.exporter, &copy).await {
            Ok(pieces) => {
                self.write_entry(name, copy.file_time(&self.exporter), pieces)
                    .await?;
            }
            Err(error) => self.list_problem(name, "missing", &error),
        }
        if let Some(warning) = copy.warning.take() {
            self.list_problem(name, "smaller", &warning.into());
        }
        Ok(())
    }

    /// Writes one entry of the ZIP. If `pieces` fails or the permit ends midway, the entry ends early and is listed as
    /// incomplete.
    async fn write_entry(
        &mut self,
        name: &str,
        time: jiff::Timestamp,
        mut pieces: Pieces,
    ) -> io::Result<()> {
        let time = UtcDateTime::from_unix(time.as_second().clamp(TIME_RANGE.0, TIME_RANGE.1));
        let file = self
            .archive
            .new_file(name)
            .last_modified(time)
            .unix_permissions(0o100_644);
        let (entry, config) = file.start().map_err(io::Error::other)?;
        let mut writer = config.wrap(entry);
        let mut sent = 0;
        let failure = loop {
            match pieces.try_next().await {
                Ok(Some(_)) if sent > READ_AHEAD_BYTES && !self.permit.is_valid() => {
                    break Some(ExportError::AccessEnded.into());
                }
                Ok(Some(piece)) => {
                    sent = sent.saturating_add(piece.len());
                    writer.write_all(&piece)?;
                }
                ended => break ended.err(),
            }
            self.output.send().await?;
        };
        writer
            .finish()
            .and_then(|(entry, sums)| entry.finish(sums))
            .map_err(io::Error::other)?;
        if let Some(error) = failure {
            self.list_problem(name, "incomplete", &error);
        }
        Ok(())
    }

    /// Adds a line to the list of missing files.
    fn list_problem(&mut self, name: &str, state: &str, error: &LibraryError) {
        // Other reasons can name photos, devices and folders of the household, which visitors must not see.
        let is_neutral = matches!(
            error.of_feature(),
            Some(ExportError::AccessEnded | ExportError::FirstFrame | ExportError::Smaller { .. })
        );
        let reason = if self.purpose.keeps().name || is_neutral {
            error.to_string()
        } else {
            "it is not available right now: try again later, or tell the person who shared it"
                .to_owned()
        };
        self.missing_list
            .push_str(&format!("{name} is {state}, because {reason}\r\n"));
    }
}

type Pieces = stream::BoxStream<'static, Result<Bytes>>;

/// The bytes of a copy, of which the first [`READ_AHEAD_BYTES`] have already been read without an error.
async fn read_ahead(exporter: &Exporter, copy: &ExportedFile) -> Result<Pieces> {
    let mut pieces = copy.pieces(exporter).await?.fuse();
    let mut ahead = Vec::new();
    let mut size = 0;
    while size < READ_AHEAD_BYTES
        && let Some(piece) = pieces.try_next().await?
    {
        size += piece.len();
        ahead.push(Ok(piece));
    }
    Ok(stream::iter(ahead).chain(pieces).boxed())
}

/// Connects the ZIP writer, which writes synchronously into `buffer`, with the asynchronous stream.
struct Output {
    buffer: Buffer,
    sender: mpsc::Sender<Bytes>,
}

impl Output {
    /// Sends what the ZIP writer has written so far. Waits if the stream's reader is behind.
    async fn send(&self) -> io::Result<()> {
        let piece = mem::take(&mut *self.buffer.0.lock());
        self.sender
            .send(piece.into())
            .await
            .map_err(io::Error::other)
    }
}

/// The bytes that are written and not sent yet. Clones share them.
#[derive(Clone, Default)]
struct Buffer(Arc<Mutex<Vec<u8>>>);

impl Write for Buffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
