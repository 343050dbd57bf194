//! A sender's inbox: a folder that sync programs write to. Photos and videos are imported at once. The ledger keeps
//! their paths, so that they stay listed on every device and are not sent again. Folders and all other files stay on
//! this device's disk. Deleting a path never deletes a photo.
//!
//! Paths have `/` between their parts, and none at either end.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use kinfolio_catalog::{FileHash, InboxFile, LibraryEdit, UploadNote, View};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_common::limits::{FREE_BYTES_MIN, INBOX_PATH_BYTES_MAX};
use kinfolio_common::platform::System;
use kinfolio_core::Core;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::{Code, LibraryError};
use kinfolio_core::writing::submit::send;
use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest::file_list::FileList;
use kinfolio_ingest::unfinished;
use kinfolio_ingest::upload::{self, Upload};
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use tokio_util::io::ReaderStream;

use crate::{Phones, Sender, uploads};

pub use tempfile::TempPath as Draft;

/// Notes in one edit.
const NOTES_MAX: usize = 500;

/// What is at a path.
#[derive(Clone, Debug)]
pub struct Entry {
    /// In bytes.
    pub size: u64,
    /// When it was last changed.
    pub modified: SystemTime,
    /// Where its bytes are.
    pub content: Content,
}

/// Where the bytes of an [`Entry`] are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// It has none.
    Folder,
    /// In the library.
    Photo(FileHash),
    /// In a file on this device.
    File(PathBuf),
}

impl Entry {
    /// A folder without a time of its own.
    pub const FOLDER: Self = Self {
        size: 0,
        modified: SystemTime::UNIX_EPOCH,
        content: Content::Folder,
    };

    fn on_disk(path: PathBuf) -> io::Result<Self> {
        let found = fs::metadata(&path)?;
        let content = if found.is_dir() {
            Content::Folder
        } else {
            Content::File(path)
        };
        Ok(Self {
            size: found.len(),
            modified: found.modified()?,
            content,
        })
    }

    fn in_ledger(view: &View, file: InboxFile) -> io::Result<Self> {
        Ok(Self {
            size: view
                .photo(&file.photo)
                .map_err(io::Error::other)?
                .map_or(0, |photo| photo.size),
            modified: jiff::Timestamp::from_millisecond(file.modified_ms)
                .unwrap_or_default()
                .into(),
            content: Content::Photo(file.photo),
        })
    }
}

/// The inbox of one sender. Its errors are those of a file system.
#[derive(Clone)]
pub struct Inbox {
    phones: Phones,
    sender: Sender,
}

impl Inbox {
    /// The inbox of this sender.
    pub fn of(phones: &Phones, sender: Sender) -> Self {
        Self {
            phones: phones.clone(),
            sender,
        }
    }

    /// What is at a path.
    pub async fn entry(&self, path: &str) -> io::Result<Entry> {
        self.at(path, |inbox, path, view| {
            if let Some(file) = view
                .inbox_file(inbox.sender.id, path)
                .map_err(io::Error::other)?
                && !view.is_hidden(&file.photo).map_err(io::Error::other)?
                && !CopyHolders::of(&inbox.phones)
                    .lacks_copy(view, &file.photo)
                    .map_err(io::Error::other)?
            {
                return Entry::in_ledger(view, file);
            }
            match Entry::on_disk(inbox.local(path)?) {
                Err(_) if path.is_empty() || !inbox.below(view, path, 1)?.is_empty() => {
                    Ok(Entry::FOLDER)
                }
                found => found,
            }
        })
        .await
    }

    /// The entries of a folder by name.
    pub async fn list(&self, path: &str) -> io::Result<BTreeMap<String, Entry>> {
        self.at(path, |inbox, path, view| {
            let local = fs::read_dir(inbox.local(path)?)
                .into_iter()
                .flatten()
                .flatten();
            let named = |entry: fs::DirEntry| {
                Some((
                    System::of_files().given_name(entry.file_name().to_str()?),
                    Entry::on_disk(entry.path()).ok()?,
                ))
            };
            let mut all: BTreeMap<_, _> = local.filter_map(named).collect();
            let places = CopyHolders::of(&inbox.phones);
            for (rest, file) in inbox.below(view, path, usize::MAX)? {
                match rest.split_once('/') {
                    _ if view.is_hidden(&file.photo).map_err(io::Error::other)? => {}
                    Some((folder, _)) => {
                        all.entry(folder.to_owned()).or_insert(Entry::FOLDER);
                    }
                    // The phone sends a file again that it does not find.
                    None if places
                        .lacks_copy(view, &file.photo)
                        .map_err(io::Error::other)? => {}
                    None => drop(all.insert(rest, Entry::in_ledger(view, file)?)),
                }
            }
            Ok(all)
        })
        .await
    }

    /// Creates a folder in an existing one.
    pub async fn create_folder(&self, path: &str) -> io::Result<()> {
        if self.entry(path).await.is_ok() {
            return Err(ErrorKind::AlreadyExists.into());
        }
        tokio::fs::create_dir(self.prepared(path).await?).await
    }

    /// An empty file to write to, for [`Inbox::put`].
    pub async fn draft(&self, path: &str) -> io::Result<(fs::File, Draft)> {
        self.prepared(path).await?;
        let scratch = self.phones.layout().scratch();
        tokio::fs::create_dir_all(&scratch).await?;
        Ok(files::temporary(&scratch, "", ".part")?.into_parts())
    }

    /// Puts a complete file at a path. It is durable when this returns.
    pub async fn put(&self, path: &str, draft: Draft, modified: SystemTime) -> io::Result<()> {
        if self.import(path, &draft, modified).await? {
            return Ok(());
        }
        let to = self.prepared(path).await?;
        self.at(path, move |_, _, _| {
            if fs4::available_space(&draft)? < FREE_BYTES_MIN {
                return Err(ErrorKind::StorageFull.into());
            }
            let file = fs::File::options().write(true).open(&draft)?;
            file.set_modified(modified).and_then(|()| file.sync_all())?;
            files::keep(draft, to)
        })
        .await?;
        self.forget(path).await
    }

    /// Sets the time of a file that is there already, as if it had come with it.
    pub async fn set_modified(&self, path: &str, modified: SystemTime) -> io::Result<()> {
        match self.entry(path).await?.content {
            Content::Folder => Ok(()),
            Content::File(file) => {
                self.at(path, move |_, _, _| {
                    fs::File::options()
                        .write(true)
                        .open(file)?
                        .set_modified(modified)
                })
                .await
            }
            Content::Photo(photo) => {
                let modified_ms = upload::unix_ms(modified);
                let file = InboxFile { photo, modified_ms };
                self.note(vec![(path.to_owned(), Some(file))]).await?;
                let dated = uploads::date_by_file(&self.phones, self.sender, file).await;
                dated.map_err(file_error)
            }
        }
    }

    /// Removes a file or an empty folder.
    pub async fn remove(&self, path: &str) -> io::Result<()> {
        match self.entry(path).await {
            Ok(Entry {
                content: Content::Folder,
                ..
            }) => ignore_missing(tokio::fs::remove_dir(self.local(path)?).await),
            Ok(Entry {
                content: Content::File(file),
                ..
            }) => files::nonblocking::remove_file(file).await,
            // A folder that only the ledger knew is gone with its last photo.
            Ok(_) | Err(_) => self.forget(path).await,
        }
    }

    /// Copies a file.
    pub async fn copy(&self, from: &str, to: &str) -> io::Result<()> {
        let entry = self.entry(from).await?;
        let (_, draft) = self.draft(to).await?;
        match entry.content {
            Content::Folder => Err(ErrorKind::IsADirectory.into()),
            Content::File(file) => {
                tokio::fs::copy(file, &draft).await?;
                self.put(to, draft, entry.modified).await
            }
            Content::Photo(photo) => {
                let file = InboxFile {
                    photo,
                    modified_ms: upload::unix_ms(entry.modified),
                };
                self.note(vec![(to.to_owned(), Some(file))]).await?;
                ignore_missing(files::nonblocking::remove_file(self.local(to)?).await)
            }
        }
    }

    /// Moves a file or a folder. A photo that loses its temporary name is imported.
    pub async fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        let entry = self.entry(from).await?;
        let local = self.prepared(to).await?;
        match entry.content {
            _ if from == to => Ok(()),
            Content::Photo(_) => {
                self.copy(from, to).await?;
                self.forget(from).await
            }
            Content::File(file) if self.import(to, &file, entry.modified).await? => {
                files::nonblocking::remove_file(file).await
            }
            Content::File(file) => {
                files::nonblocking::rename(file, local).await?;
                self.forget(to).await
            }
            Content::Folder => {
                ignore_missing(files::nonblocking::rename(self.local(from)?, local).await)?;
                let files = self
                    .at(from, |inbox, from, view| {
                        inbox.below(view, from, usize::MAX)
                    })
                    .await?;
                let moved = |(rest, file)| {
                    [
                        (format!("{to}/{rest}"), Some(file)),
                        (format!("{from}/{rest}"), None),
                    ]
                };
                self.note(files.into_iter().flat_map(moved).collect()).await
            }
        }
    }

    /// Imports a file if it is a photo with a final name. Returns whether it was.
    async fn import(&self, path: &str, file: &Path, modified: SystemTime) -> io::Result<bool> {
        let source = file.to_owned();
        let look = self.at(path, move |_, path, _| {
            let name = Path::new(path);
            // A damaged photo, or one in an unknown format, may be all that its owner has.
            let is_meant_as_photo = has_media_name(name) && fs::metadata(&source)?.len() > 0;
            Ok(!arriving::is_temporary(name)
                && (is_meant_as_photo
                    || arriving::inspect_content(&source, name)? != Arrival::Other))
        });
        if !look.await? {
            return Ok(false);
        }
        let about = Upload {
            modified: Some(modified),
            inbox_path: Some(path.to_owned()),
            ..Upload::new(self.sender.into(), path)
        };
        let bytes = ReaderStream::with_capacity(tokio::fs::File::open(file).await?, 512 << 10);
        let earlier = self.entry(path).await.map(|entry| entry.content);
        let new = upload::store(&self.phones.ingest, about, bytes)
            .await
            .map_err(file_error)?;
        if let Ok(Content::Photo(earlier)) = earlier {
            unfinished::trash_if_continued(
                &self.phones.ingest,
                self.sender.into(),
                earlier,
                new.id,
            )
            .await
            .map_err(file_error)?;
        }
        ignore_missing(files::nonblocking::remove_file(self.local(path)?).await).map(|()| true)
    }

    async fn forget(&self, path: &str) -> io::Result<()> {
        let known = self.at(path, |inbox, path, view| {
            view.inbox_file(inbox.sender.id, path)
                .map_err(io::Error::other)
        });
        self.note(
            known
                .await?
                .map(|_| (path.to_owned(), None))
                .into_iter()
                .collect(),
        )
        .await
    }

    async fn note(&self, files: Vec<(String, Option<InboxFile>)>) -> io::Result<()> {
        for files in files.chunks(NOTES_MAX) {
            let notes = files
                .iter()
                .map(|(path, file)| UploadNote::Inbox(self.sender.id, path.clone(), *file));
            send(
                &self.phones,
                vec![LibraryEdit::Uploads(notes.collect()).encode()],
            )
            .await
            .map_err(file_error)?;
        }
        Ok(())
    }

    /// The place of a path on this device's disk, in a folder that exists there.
    async fn prepared(&self, path: &str) -> io::Result<PathBuf> {
        let folder = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        if self.entry(folder).await?.content != Content::Folder {
            return Err(ErrorKind::NotFound.into());
        }
        tokio::fs::create_dir_all(self.local(folder)?).await?;
        self.local(path)
    }

    fn local(&self, path: &str) -> io::Result<PathBuf> {
        let is_plain = |part: &str| {
            !matches!(part, "" | "." | "..")
                && !part.contains(|c: char| c == '\\' || c.is_control())
        };
        let stored = path
            .split('/')
            .map(|name| System::of_files().stored_name(name));
        // A client that begins with a drive has sent a path of its own.
        let is_valid = path.len() <= INBOX_PATH_BYTES_MAX
            && path.split('/').all(is_plain)
            && path.get(1..2) != Some(":");
        if path.is_empty() || is_valid {
            Ok(self
                .phones
                .layout()
                .inboxes()
                .join(self.sender.id.to_string())
                .join(PathBuf::from_iter(stored)))
        } else {
            Err(ErrorKind::InvalidFilename.into())
        }
    }

    fn below(
        &self,
        view: &View,
        folder: &str,
        limit: usize,
    ) -> io::Result<Vec<(String, InboxFile)>> {
        let prefix = if folder.is_empty() {
            String::new()
        } else {
            format!("{folder}/")
        };
        view.inbox(self.sender.id, &prefix, limit)
            .map_err(io::Error::other)
    }

    /// Does blocking work on a path.
    async fn at<T: Send + 'static>(
        &self,
        path: &str,
        work: impl FnOnce(&Self, &str, &View) -> io::Result<T> + Send + 'static,
    ) -> io::Result<T> {
        let inbox = self.clone();
        let path = path.to_owned();
        let done = self
            .phones
            .tasks()
            .blocking(move || Ok(work(&inbox, &path, &inbox.phones.projection().view())));
        done.await.map_err(file_error)?
    }
}

/// The files in all inboxes of this device that are not in the library, and so not in the backup either.
///
/// # Errors
/// The library is closing.
pub async fn left_out(core: &Core) -> Result<FileList, LibraryError> {
    let files = walkdir::WalkDir::new(core.layout().inboxes())
        .into_iter()
        .flatten()
        .filter(|entry| entry.file_type().is_file());
    core.tasks()
        .blocking(move || {
            Ok(files
                .map(|file| {
                    (
                        escaped_path(file.path()),
                        arriving::why_left_out(file.path()),
                    )
                })
                .collect())
        })
        .await
}

/// The same error as a file system would report it.
pub fn file_error(error: LibraryError) -> io::Error {
    let kind = match error.code() {
        Code::DiskFull => ErrorKind::StorageFull,
        Code::TooLarge(_) => ErrorKind::FileTooLarge,
        Code::NotFound(_) => ErrorKind::NotFound,
        _ => ErrorKind::Other,
    };
    io::Error::new(kind, error)
}
