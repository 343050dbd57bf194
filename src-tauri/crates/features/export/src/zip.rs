//! Streams copies as one ZIP file. Photos do not shrink, so they are stored as they are.
//!
//! A response cannot report an error once it has begun. So the last file in the ZIP lists what is missing.
//!
//! The reasons in the list are in English. If a token or link is revoked meanwhile, the remaining files are listed
//! instead of sent. A file above 16 MiB can then end early, as it can when its PC is switched off, and is listed as
//! incomplete. Photos that are hidden meanwhile are left out without a trace.

use std::io::{self, Write};
use std::mem;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_catalog::FileHash;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::services::ByteStream;
use parking_lot::Mutex;
use rawzip::ZipArchiveWriter;
use rawzip::time::UtcDateTime;
use tokio::sync::mpsc;

use crate::copy::{self, PhotoCopy};
use crate::error::ExportError;
use crate::names::Names;
use crate::purpose::Purpose;
use crate::template::Template;
use crate::{Exporter, selecting};

/// The name of the list. It sorts before the photos.
const LIST: &str = "! Missing files.txt";

/// This much of a file is read before any of it is sent, so that a photo is either complete or left out.
const READ_AHEAD_BYTES: usize = 16 << 20;

/// The times that a ZIP can have, in Unix seconds: from 1980 to 2100.
const TIMES: (i64, i64) = (315_576_000, 4_102_444_800);

/// Somebody's right to a download, which can end while it runs.
pub trait Permit: Send + Sync + 'static {
    /// Whether it still holds.
    fn is_valid(&self) -> bool;

    /// Whether it still includes this photo. Nothing is said about one that it does not include.
    fn includes(&self, _id: FileHash) -> impl Future<Output = Result<bool>> + Send {
        async { Ok(true) }
    }
}

/// The ZIP. It is made as fast as it is read, and no longer once it is dropped.
pub fn zip(
    exporter: &Exporter,
    photos: Selection,
    purpose: Purpose,
    permit: impl Permit,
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
        list: String::new(),
    };
    let task = exporter.tasks().spawn(async move {
        tokio::select! {
            ended = zip.all(photos) => ended,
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

struct Zip<P> {
    exporter: Exporter,
    purpose: Purpose,
    permit: P,
    archive: ZipArchiveWriter<Buffer>,
    output: Output,
    list: String,
}

impl<P: Permit> Zip<P> {
    async fn all(mut self, photos: Selection) -> io::Result<()> {
        let mut names = Names::default();
        let template = Template::default();
        names.take(Path::new(LIST));
        for files in selecting::photos(&self.exporter, photos, self.purpose)
            .await
            .map_err(io::Error::other)?
        {
            let mut copies = Vec::new();
            for id in files {
                copies.extend(self.copy(id).await.map_err(io::Error::other)?);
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
        if !self.list.is_empty() {
            let list = stream::iter([Ok(mem::take(&mut self.list).into())]);
            self.entry(LIST, kinfolio_environment::now(), list.boxed())
                .await?;
        }
        self.archive.finish().map_err(io::Error::other)?;
        self.output.send().await
    }

    async fn copy(&mut self, id: FileHash) -> Result<Option<PhotoCopy>> {
        let photo = self.exporter.available(id, self.purpose).await?;
        let (Some(photo), true) = (photo, self.permit.includes(id).await?) else {
            return Ok(None);
        };
        let name = copy::name(&photo, self.purpose);
        let made = if self.permit.is_valid() {
            copy::make(&self.exporter, photo, self.purpose).await
        } else {
            Err(ExportError::AccessEnded.into())
        };
        Ok(made
            .inspect_err(|error| self.note(&name, "missing", error))
            .ok())
    }

    async fn add(&mut self, mut copy: PhotoCopy, name: &str) -> io::Result<()> {
        match read_ahead(&self.exporter, &copy).await {
            Ok(pieces) => {
                self.entry(name, copy.file_time(&self.exporter), pieces)
                    .await?;
            }
            Err(error) => self.note(name, "missing", &error),
        }
        if let Some(warning) = copy.warning.take() {
            self.note(name, "smaller", &warning.into());
        }
        Ok(())
    }

    async fn entry(
        &mut self,
        name: &str,
        time: jiff::Timestamp,
        mut pieces: Pieces,
    ) -> io::Result<()> {
        let time = UtcDateTime::from_unix(time.as_second().clamp(TIMES.0, TIMES.1));
        let file = self
            .archive
            .new_file(name)
            .last_modified(time)
            .unix_permissions(0o100_644);
        let (entry, config) = file.start().map_err(io::Error::other)?;
        let mut writer = config.wrap(entry);
        let mut sent = 0;
        let fault = loop {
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
        if let Some(error) = fault {
            self.note(name, "incomplete", &error);
        }
        Ok(())
    }

    fn note(&mut self, name: &str, state: &str, error: &LibraryError) {
        // The other reasons name photos, devices and folders of the household.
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
        self.list
            .push_str(&format!("{name} is {state}, because {reason}\r\n"));
    }
}

type Pieces = stream::BoxStream<'static, Result<Bytes>>;

async fn read_ahead(exporter: &Exporter, copy: &PhotoCopy) -> Result<Pieces> {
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

/// Passes on what the archive has written, and waits for the reader.
struct Output {
    buffer: Buffer,
    sender: mpsc::Sender<Bytes>,
}

impl Output {
    async fn send(&self) -> io::Result<()> {
        let piece = mem::take(&mut *self.buffer.0.lock());
        self.sender
            .send(piece.into())
            .await
            .map_err(io::Error::other)
    }
}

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
