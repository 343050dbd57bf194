//! What one sender sees by WebDAV, as the file system that `dav-server` asks.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::time::SystemTime;

use axum::http::StatusCode;
use dav_server::davpath::DavPath;
use dav_server::fs::{
    DavDirEntry, DavFile, DavFileSystem, DavMetaData, DavProp, FsError, FsFuture, FsResult,
    FsStream, OpenOptions, ReadDirMeta,
};
use futures_util::future::{BoxFuture, ready};
use futures_util::{FutureExt, StreamExt, stream};
use kinfolio_library::access::Scope;
use kinfolio_library::folder_view::{Listing, TOPS};
use kinfolio_library::phones::inbox::{Content, Entry, Inbox, file_error};
use kinfolio_library::phones::{self, Sender};
use parking_lot::Mutex;

use super::Shared;
use super::entry::{Named, fs_error};
use super::file::{Reading, Writing};

const INBOX: &str = "Inbox";

/// The properties that a sender has set, by their path in its inbox.
pub(super) type Properties = Mutex<BTreeMap<String, Vec<DavProp>>>;

/// Limits for them: paths, properties of a path, and bytes of a property.
const PROPERTIES_MAX: (usize, usize, usize) = (2000, 32, 2000);

#[derive(Clone)]
pub(super) struct Tree {
    pub(super) shared: Arc<Shared>,
    pub(super) sender: Sender,
    /// The time that the request gives for its file.
    pub(super) modified: Option<SystemTime>,
    pub(super) properties: Arc<Properties>,
}

fn parts(path: &DavPath) -> FsResult<Vec<&str>> {
    let text = str::from_utf8(path.as_bytes()).map_err(|_| FsError::Forbidden)?;
    Ok(text.split('/').filter(|part| !part.is_empty()).collect())
}

impl Tree {
    fn inbox(&self) -> Inbox {
        Inbox::of(self.shared.library.phones(), self.sender)
    }

    /// Sets the time of a file in the inbox. Other paths stay as they are.
    pub(super) async fn set_time(&self, path: &DavPath, time: SystemTime) -> io::Result<()> {
        match self.writable(path) {
            Ok(path) => self.inbox().set_modified(&path, time).await,
            Err(_) => Ok(()),
        }
    }

    /// The path in the inbox, for a change. Nothing else can be changed.
    fn writable(&self, path: &DavPath) -> FsResult<String> {
        match parts(path)?.split_first() {
            Some((&INBOX, rest)) if !rest.is_empty() && self.sender.may(Scope::Phone) => {
                Ok(rest.join("/"))
            }
            _ => Err(FsError::Forbidden),
        }
    }

    async fn list(&self, parts: &[&str]) -> FsResult<Listing> {
        let uploads = self.sender.may(Scope::Phone);
        let reads = self.sender.may(Scope::Read);
        match parts {
            [] => {
                let names = TOPS
                    .into_iter()
                    .filter(|_| reads)
                    .chain(uploads.then_some(INBOX));
                Ok(Arc::new(
                    names.map(|name| (name.to_owned(), Entry::FOLDER)).collect(),
                ))
            }
            [INBOX, rest @ ..] if uploads => self
                .inbox()
                .list(&rest.join("/"))
                .await
                .map(Arc::new)
                .map_err(fs_error),
            _ if reads => self
                .shared
                .folders
                .list(&self.shared.library, parts)
                .await
                .map_err(file_error)
                .map_err(fs_error),
            _ => Err(FsError::NotFound),
        }
    }

    pub(super) async fn entry(&self, path: &DavPath) -> FsResult<Entry> {
        match &parts(path)?[..] {
            [] => Ok(Entry::FOLDER),
            [INBOX, rest @ ..] if self.sender.may(Scope::Phone) => {
                self.inbox().entry(&rest.join("/")).await.map_err(fs_error)
            }
            [folder @ .., name] => self
                .list(folder)
                .await?
                .get(*name)
                .cloned()
                .ok_or(FsError::NotFound),
        }
    }

    async fn open_file(&self, path: &DavPath, options: OpenOptions) -> FsResult<Box<dyn DavFile>> {
        let entry = self.entry(path).await;
        if !options.write {
            return Ok(Box::new(Reading::of(&self.shared.library, entry?)));
        }
        let path = self.writable(path)?;
        match &entry {
            Ok(entry) if entry.content == Content::Folder => return Err(FsError::Forbidden),
            Ok(_) if options.create_new => return Err(FsError::Exists),
            Err(error) if !options.create => return Err(*error),
            _ => {}
        }
        let max = self
            .shared
            .library
            .core()
            .settings()
            .limits
            .upload_bytes_max;
        let modified = self
            .modified
            .unwrap_or_else(|| kinfolio_environment::now().into());
        let mut file = Writing::begin(self.inbox(), path, modified, options.size, max).await?;
        match (options.truncate, options.size, entry) {
            (true, ..) => Ok(Box::new(file)),
            // A lock on a new name creates an empty file.
            (false, None, Err(_)) => file.flush().await.map(|()| Box::new(file) as _),
            // A part of a file may look like a photo, and would be imported.
            (false, ..) => Err(FsError::NotImplemented),
        }
    }

    fn remove<'a>(&'a self, path: &'a DavPath) -> FsFuture<'a, ()> {
        async move {
            let path = self.writable(path)?;
            self.properties.lock().remove(&path);
            self.inbox().remove(&path).await.map_err(fs_error)
        }
        .boxed()
    }

    fn properties_of(&self, path: &DavPath) -> Vec<DavProp> {
        self.writable(path)
            .ok()
            .and_then(|path| self.properties.lock().get(&path).cloned())
            .unwrap_or_default()
    }
}

fn is_same(one: &DavProp, other: &DavProp) -> bool {
    (&one.name, &one.namespace) == (&other.name, &other.namespace)
}

impl DavFileSystem for Tree {
    fn open<'a>(
        &'a self,
        path: &'a DavPath,
        options: OpenOptions,
    ) -> FsFuture<'a, Box<dyn DavFile>> {
        self.open_file(path, options).boxed()
    }

    fn read_dir<'a>(
        &'a self,
        path: &'a DavPath,
        _: ReadDirMeta,
    ) -> FsFuture<'a, FsStream<Box<dyn DavDirEntry>>> {
        async move {
            let entries = Arc::unwrap_or_clone(self.list(&parts(path)?).await?);
            Ok(stream::iter(entries)
                .map(|(name, entry)| Ok(Box::new(Named(name, entry)) as Box<dyn DavDirEntry>))
                .boxed())
        }
        .boxed()
    }

    fn metadata<'a>(&'a self, path: &'a DavPath) -> FsFuture<'a, Box<dyn DavMetaData>> {
        async move {
            Ok(Box::new(Named(String::new(), self.entry(path).await?)) as Box<dyn DavMetaData>)
        }
        .boxed()
    }

    fn create_dir<'a>(&'a self, path: &'a DavPath) -> FsFuture<'a, ()> {
        async move {
            // Clients make sure that their target exists, and stop if that is forbidden.
            if self.entry(path).await.is_ok() {
                return Err(FsError::Exists);
            }
            self.inbox()
                .create_folder(&self.writable(path)?)
                .await
                .map_err(fs_error)
        }
        .boxed()
    }

    fn remove_dir<'a>(&'a self, path: &'a DavPath) -> FsFuture<'a, ()> {
        self.remove(path)
    }

    fn remove_file<'a>(&'a self, path: &'a DavPath) -> FsFuture<'a, ()> {
        self.remove(path)
    }

    fn rename<'a>(&'a self, from: &'a DavPath, to: &'a DavPath) -> FsFuture<'a, ()> {
        async move {
            let from = self.writable(from)?;
            let to = self.writable(to)?;
            self.inbox().rename(&from, &to).await.map_err(fs_error)?;
            let mut properties = self.properties.lock();
            let moved = properties.remove(&from);
            properties.extend(moved.map(|moved| (to, moved)));
            Ok(())
        }
        .boxed()
    }

    fn copy<'a>(&'a self, from: &'a DavPath, to: &'a DavPath) -> FsFuture<'a, ()> {
        async move {
            self.inbox()
                .copy(&self.writable(from)?, &self.writable(to)?)
                .await
                .map_err(fs_error)
        }
        .boxed()
    }

    fn have_props<'a>(&'a self, path: &'a DavPath) -> BoxFuture<'a, bool> {
        ready(self.writable(path).is_ok()).boxed()
    }

    fn patch_props<'a>(
        &'a self,
        path: &'a DavPath,
        patch: Vec<(bool, DavProp)>,
    ) -> FsFuture<'a, Vec<(StatusCode, DavProp)>> {
        let patched = self.writable(path).map(|path| {
            let mut all = self.properties.lock();
            if all.len() >= PROPERTIES_MAX.0 && !all.contains_key(&path) {
                all.pop_first();
            }
            let own = all.entry(path).or_default();
            let apply = |(is_set, property): (bool, DavProp)| {
                own.retain(|other| !is_same(other, &property));
                let fits = own.len() < PROPERTIES_MAX.1
                    && property.xml.as_ref().map_or(0, Vec::len) <= PROPERTIES_MAX.2;
                own.extend((is_set && fits).then(|| property.clone()));
                let status = if fits || !is_set {
                    StatusCode::OK
                } else {
                    StatusCode::INSUFFICIENT_STORAGE
                };
                (
                    status,
                    DavProp {
                        xml: None,
                        ..property
                    },
                )
            };
            patch.into_iter().map(apply).collect()
        });
        ready(patched).boxed()
    }

    fn get_props<'a>(&'a self, path: &'a DavPath, with_values: bool) -> FsFuture<'a, Vec<DavProp>> {
        let shown = |property: DavProp| DavProp {
            xml: property.xml.filter(|_| with_values),
            ..property
        };
        ready(Ok(self
            .properties_of(path)
            .into_iter()
            .map(shown)
            .collect()))
        .boxed()
    }

    fn get_prop<'a>(&'a self, path: &'a DavPath, wanted: DavProp) -> FsFuture<'a, Vec<u8>> {
        let found = self
            .properties_of(path)
            .into_iter()
            .find(|property| is_same(property, &wanted));
        ready(
            found
                .and_then(|property| property.xml)
                .ok_or(FsError::NotFound),
        )
        .boxed()
    }

    fn get_quota(&self) -> FsFuture<'_, (u64, Option<u64>)> {
        let (free, size) = phones::disk_space(self.shared.library.core());
        ready(Ok((size.saturating_sub(free), Some(size)))).boxed()
    }
}
