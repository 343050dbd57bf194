//! Files that are read or written by WebDAV.

use std::io::{self, SeekFrom};
use std::time::SystemTime;

use bytes::{Buf, Bytes};
use dav_server::fs::{DavFile, DavMetaData, FsError, FsFuture, FsResult};
use futures_util::future::ready;
use futures_util::stream::BoxStream;
use futures_util::{FutureExt, StreamExt};
use kinfolio_library::phones::inbox::{Content, Draft, Entry, Inbox, file_error};
use kinfolio_library::{Library, browse};
use parking_lot::Mutex;
use tokio::io::{AsyncSeekExt, AsyncWriteExt};
use tokio_util::io::ReaderStream;

use super::entry::{Named, fs_error};

type Pieces = BoxStream<'static, io::Result<Bytes>>;

fn refused<T: Send + 'static>() -> FsFuture<'static, T> {
    ready(Err(FsError::NotImplemented)).boxed()
}

fn about(entry: Entry) -> FsFuture<'static, Box<dyn DavMetaData>> {
    ready(Ok(
        Box::new(Named(String::new(), entry)) as Box<dyn DavMetaData>
    ))
    .boxed()
}

/// A file that is opened with its first read, because an original may have to come from another device.
#[derive(derive_more::Debug)]
#[debug("{entry:?}")]
pub(super) struct Reading {
    library: Library,
    entry: Entry,
    at: u64,
    /// The trait needs `Sync`.
    pieces: Mutex<Option<Pieces>>,
    rest: Bytes,
}

impl Reading {
    pub(super) fn of(library: &Library, entry: Entry) -> Self {
        Self {
            library: library.clone(),
            entry,
            at: 0,
            pieces: Mutex::default(),
            rest: Bytes::new(),
        }
    }

    async fn open(&self) -> io::Result<Pieces> {
        match &self.entry.content {
            Content::Folder => Err(io::ErrorKind::IsADirectory.into()),
            Content::Photo(id) => {
                let photo = browse::photo(self.library.core(), *id)
                    .await
                    .map_err(file_error)?
                    .value
                    .what;
                browse::original(&self.library, &photo, Some(self.at..photo.size))
                    .await
                    .map_err(file_error)
            }
            Content::File(path) => {
                let mut file = tokio::fs::File::open(path).await?;
                file.seek(SeekFrom::Start(self.at)).await?;
                Ok(ReaderStream::with_capacity(file, 256 << 10).boxed())
            }
        }
    }

    async fn read(&mut self, count: usize) -> io::Result<Bytes> {
        if self.rest.is_empty() && self.at < self.entry.size {
            let mut pieces = match self.pieces.get_mut().take() {
                Some(pieces) => pieces,
                None => self.open().await?,
            };
            self.rest = pieces.next().await.ok_or(io::ErrorKind::UnexpectedEof)??;
            *self.pieces.get_mut() = Some(pieces);
        }
        let piece = self.rest.split_to(count.min(self.rest.len()));
        self.at += piece.len() as u64;
        Ok(piece)
    }
}

impl DavFile for Reading {
    fn metadata(&mut self) -> FsFuture<'_, Box<dyn DavMetaData>> {
        about(self.entry.clone())
    }

    fn read_bytes(&mut self, count: usize) -> FsFuture<'_, Bytes> {
        self.read(count).map(|read| read.map_err(fs_error)).boxed()
    }

    fn seek(&mut self, to: SeekFrom) -> FsFuture<'_, u64> {
        let SeekFrom::Start(at) = to else {
            return refused();
        };
        (self.at, self.pieces, self.rest) = (at, Mutex::default(), Bytes::new());
        ready(Ok(at)).boxed()
    }

    fn write_buf(&mut self, _: Box<dyn Buf + Send>) -> FsFuture<'_, ()> {
        refused()
    }

    fn write_bytes(&mut self, _: Bytes) -> FsFuture<'_, ()> {
        refused()
    }

    fn flush(&mut self) -> FsFuture<'_, ()> {
        refused()
    }
}

/// A file that appears in the inbox only when all of it has arrived.
#[derive(derive_more::Debug)]
#[debug("{path}")]
pub(super) struct Writing {
    inbox: Inbox,
    path: String,
    modified: SystemTime,
    /// `None` once it is in the inbox.
    draft: Option<(tokio::fs::File, Draft)>,
    written: u64,
    announced: Option<u64>,
    max: u64,
}

impl Writing {
    pub(super) async fn begin(
        inbox: Inbox,
        path: String,
        modified: SystemTime,
        announced: Option<u64>,
        max: u64,
    ) -> FsResult<Self> {
        let (file, draft) = inbox.draft(&path).await.map_err(fs_error)?;
        Ok(Self {
            inbox,
            path,
            modified,
            draft: Some((file.into(), draft)),
            written: 0,
            announced,
            max,
        })
    }

    async fn write(&mut self, bytes: Bytes) -> FsResult<()> {
        self.written += bytes.len() as u64;
        match &mut self.draft {
            _ if self.written > self.max => Err(FsError::TooLarge),
            Some((file, _)) => file.write_all(&bytes).await.map_err(fs_error),
            None => Err(FsError::NotImplemented),
        }
    }

    async fn finish(&mut self) -> FsResult<()> {
        let is_whole = self.announced.is_none_or(|size| size == self.written);
        // `dav-server` reports another length than the announced one.
        let Some((mut file, draft)) = self.draft.take().filter(|_| is_whole) else {
            return Ok(());
        };
        file.flush().await.map_err(fs_error)?;
        drop(file);
        self.inbox
            .put(&self.path, draft, self.modified)
            .await
            .map_err(fs_error)
    }
}

impl DavFile for Writing {
    fn metadata(&mut self) -> FsFuture<'_, Box<dyn DavMetaData>> {
        async move { about(self.inbox.entry(&self.path).await.map_err(fs_error)?).await }.boxed()
    }

    fn write_buf(&mut self, mut bytes: Box<dyn Buf + Send>) -> FsFuture<'_, ()> {
        self.write_bytes(bytes.copy_to_bytes(bytes.remaining()))
    }

    fn write_bytes(&mut self, bytes: Bytes) -> FsFuture<'_, ()> {
        self.write(bytes).boxed()
    }

    fn flush(&mut self) -> FsFuture<'_, ()> {
        self.finish().boxed()
    }

    fn read_bytes(&mut self, _: usize) -> FsFuture<'_, Bytes> {
        refused()
    }

    fn seek(&mut self, _: SeekFrom) -> FsFuture<'_, u64> {
        refused()
    }
}
