//! The `ObjectStore` for a backup in a folder. It wraps `LocalFileSystem` to set access rights, to sync on shares that
//! refuse the usual call, and to read in larger pieces.
//!
//! New files and folders get the group of the backup's folder and are closed to other accounts. So two PCs with
//! different user ids can share a backup on a NAS, and the other users of the NAS cannot read the photos. The folder
//! itself stays as it is, because it may hold other data. On Windows, all files have the folder's rights.
//!
//! Rights that cannot be set do not stop a backup: exFAT has none, and only a file's owner can change its rights. An
//! account that is not in the folder's group keeps its own group. A share that makes the folder and all new files
//! writable for everybody stays open.

use std::ops::Range;
use std::path::{Path as Folder, PathBuf};
use std::sync::{Arc, Once};
use std::{fs, io};

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use kinfolio_common::platform::{inherit_access, read_exact_at, sync_folder};
use object_store::local::LocalFileSystem;
use object_store::path::Path;
use object_store::{
    CopyOptions, GetOptions, GetResult, GetResultPayload, ListResult, MultipartUpload, ObjectMeta,
    ObjectStore, PutMultipartOptions, PutOptions, PutPayload, PutResult, Result, UploadPart,
};
use tokio::task::spawn_blocking;

/// Bytes that are read at once.
const PIECE_BYTES: u64 = 512 << 10;

/// The folders that versions before 0.3 left open to other accounts. The first write corrects their rights.
const LEGACY_FOLDERS: [&str; 7] = [
    "catalogues",
    "checkpoints",
    "epochs",
    "ledger",
    "originals",
    "sealed",
    "voter",
];

/// A backup's folder as an `ObjectStore`.
#[derive(Debug, derive_more::Display)]
#[display("{files}")]
pub(crate) struct FolderStore {
    files: LocalFileSystem,
    root: PathBuf,
    first_write: Arc<Once>,
    /// Whether `files` syncs what it writes. A share on macOS refuses the call that `files` uses, and then
    /// [`Destination::finish`] syncs instead.
    is_synced: bool,
}

impl FolderStore {
    pub(crate) fn open(folder: &Folder) -> Result<Self> {
        let is_synced = !cfg!(target_os = "macos")
            || fs::File::open(folder)
                .and_then(|folder| folder.sync_all())
                .is_ok();
        let files = LocalFileSystem::new_with_prefix(folder)?.with_fsync(is_synced);
        // `root` must be spelled like the paths that `files` returns, which have their symbolic links resolved.
        let mut root = files.path_to_filesystem(&Path::from("any"))?;
        root.pop();
        let first_write = Arc::new(Once::new());
        Ok(Self {
            files,
            root,
            first_write,
            is_synced,
        })
    }

    /// Creates the folders above an object, so that they have the right access rights before the object is in them.
    async fn prepare(&self, location: &Path) -> Result<Destination> {
        let destination = Destination {
            file: self.files.path_to_filesystem(location)?,
            root: self.root.clone(),
            is_synced: self.is_synced,
        };
        let first_write = Arc::clone(&self.first_write);
        let prepared = spawn_blocking(move || {
            first_write.call_once(|| {
                for name in LEGACY_FOLDERS {
                    let _ = inherit_access(&destination.root.join(name), &destination.root);
                }
            });
            destination.create_folders();
            destination
        });
        Ok(prepared.await?)
    }
}

/// A file that is being written.
#[derive(Clone, Debug)]
struct Destination {
    file: PathBuf,
    root: PathBuf,
    is_synced: bool,
}

impl Destination {
    /// The file, and then each folder above it. The root is not included.
    fn paths_below_root(&self) -> impl Iterator<Item = &Folder> {
        self.file
            .ancestors()
            .take_while(|path| path.starts_with(&self.root) && *path != self.root)
    }

    /// Creates the missing folders from the top down. Errors are ignored, because the write then tries to create the
    /// folders again and reports the error.
    fn create_folders(&self) {
        let folders: Vec<_> = self.paths_below_root().skip(1).collect();
        for folder in folders.into_iter().rev() {
            if fs::create_dir(folder).is_ok() {
                let _ = inherit_access(folder, &self.root);
                // A folder whose entry is not on disk could vanish in a power cut, together with the file in it.
                if folder
                    .parent()
                    .is_some_and(|parent_folder| sync_folder(parent_folder).is_err())
                {
                    let _ = fs::remove_dir(folder);
                }
            }
        }
    }

    /// Sets the rights of the written file and its folders. If the store does not sync, this syncs the file and the
    /// folder that holds it.
    async fn finish(self) -> Result<()> {
        let task = spawn_blocking(move || {
            for path in self.paths_below_root() {
                let _ = inherit_access(path, &self.root);
            }
            let mut unsynced = self
                .file
                .ancestors()
                .take(if self.is_synced { 0 } else { 2 });
            unsynced.try_for_each(|path| kinfolio_common::files::sync(&fs::File::open(path)?))
        });
        task.await?.map_err(store_error)
    }
}

/// Wraps an I/O error as an error of `object_store`.
pub(crate) fn store_error(error: io::Error) -> object_store::Error {
    object_store::Error::Generic {
        store: "folder",
        source: error.into(),
    }
}

/// Streams a range of a file. `object_store` would change threads twice for every 8 KiB.
fn pieces(file: fs::File, range: Range<u64>) -> BoxStream<'static, Result<Bytes>> {
    let next = async |(file, rest): (fs::File, Range<u64>)| {
        if rest.is_empty() {
            return Ok(None);
        }
        let read = move || {
            let end = rest.end.min(rest.start + PIECE_BYTES);
            let mut piece = vec![0; (end - rest.start) as usize];
            read_exact_at(&file, &mut piece, rest.start).map_err(store_error)?;
            Ok(Some((piece.into(), (file, end..rest.end))))
        };
        spawn_blocking(read).await?
    };
    stream::try_unfold((file, range), next).boxed()
}

#[async_trait]
impl ObjectStore for FolderStore {
    async fn put_opts(
        &self,
        location: &Path,
        payload: PutPayload,
        options: PutOptions,
    ) -> Result<PutResult> {
        let destination = self.prepare(location).await?;
        let put = self.files.put_opts(location, payload, options).await;
        let finished = destination.finish().await;
        put.and_then(|put| finished.map(|()| put))
    }

    async fn put_multipart_opts(
        &self,
        location: &Path,
        options: PutMultipartOptions,
    ) -> Result<Box<dyn MultipartUpload>> {
        let destination = self.prepare(location).await?;
        let parts = self.files.put_multipart_opts(location, options).await?;
        Ok(Box::new(Upload { parts, destination }))
    }

    async fn copy_opts(&self, from: &Path, location: &Path, options: CopyOptions) -> Result<()> {
        let destination = self.prepare(location).await?;
        self.files.copy_opts(from, location, options).await?;
        destination.finish().await
    }

    async fn get_opts(&self, location: &Path, options: GetOptions) -> Result<GetResult> {
        let mut found = self.files.get_opts(location, options).await?;
        if let GetResultPayload::File(file, _) = found.payload {
            found.payload = GetResultPayload::Stream(pieces(file, found.range.clone()));
        }
        Ok(found)
    }

    fn delete_stream(
        &self,
        locations: BoxStream<'static, Result<Path>>,
    ) -> BoxStream<'static, Result<Path>> {
        self.files.delete_stream(locations)
    }

    fn list(&self, prefix: Option<&Path>) -> BoxStream<'static, Result<ObjectMeta>> {
        self.files.list(prefix)
    }

    async fn list_with_delimiter(&self, prefix: Option<&Path>) -> Result<ListResult> {
        self.files.list_with_delimiter(prefix).await
    }
}

/// A multipart upload that sets the file's rights when it is complete.
#[derive(Debug)]
struct Upload {
    parts: Box<dyn MultipartUpload>,
    destination: Destination,
}

#[async_trait]
impl MultipartUpload for Upload {
    fn put_part(&mut self, data: PutPayload) -> UploadPart {
        self.parts.put_part(data)
    }

    async fn complete(&mut self) -> Result<PutResult> {
        let put = self.parts.complete().await;
        let finished = self.destination.clone().finish().await;
        put.and_then(|put| finished.map(|()| put))
    }

    async fn abort(&mut self) -> Result<()> {
        self.parts.abort().await
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};

    use object_store::ObjectStoreExt;

    use super::*;

    #[tokio::test]
    async fn what_is_written_belongs_to_the_group_and_other_data_stays_as_it_is() {
        let folder = tempfile::tempdir().unwrap();
        let at = |path: &str| folder.path().join(path);
        for (path, mode) in [("", 0o775), ("originals", 0o755), ("music", 0o755)] {
            fs::create_dir_all(at(path)).unwrap();
            fs::set_permissions(at(path), fs::Permissions::from_mode(mode)).unwrap();
        }
        // Without root, the group stays this account's own.
        let _ = chown(at(""), None, Some(4242));
        let store = FolderStore::open(folder.path()).unwrap();
        store.put(&"a/b/small".into(), "1".into()).await.unwrap();
        let mut upload = store.put_multipart(&"c/large".into()).await.unwrap();
        upload.put_part("2".into()).await.unwrap();
        upload.complete().await.unwrap();

        let rights = |path: &str| {
            at(path)
                .metadata()
                .map(|found| (found.mode() & 0o777, found.gid()))
                .unwrap()
        };
        let group = rights("").1;
        assert_eq!(
            ["a", "a/b", "c", "originals"].map(rights),
            [(0o770, group); 4]
        );
        assert_eq!(["a/b/small", "c/large"].map(rights), [(0o660, group); 2]);
        assert_eq!((rights("").0, rights("music").0), (0o775, 0o755));

        for path in ["", "c"] {
            fs::set_permissions(at(path), fs::Permissions::from_mode(0o777)).unwrap();
        }
        store.put(&"c/shared".into(), "3".into()).await.unwrap();
        assert_eq!(rights("c").0, 0o777, "everybody shares it");
    }
}
