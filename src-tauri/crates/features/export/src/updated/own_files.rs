//! The list of the files that this device has written into an updated folder. `tree.rs` claims and releases every file
//! through [`OwnFiles`].
//!
//! An update deletes only files that are listed and unchanged, so the family's other files in the folder are safe. A
//! file is listed *before* it is written. Otherwise a crash in between would leave an unlisted file, which would stay
//! in the folder even after its photo is hidden.
//!
//! The list is stored in the folder itself. So it is missing while the disk is unplugged, and each of several disks
//! that take turns has its own. If the list is damaged, it is rebuilt from the files that are where this device would
//! write them.
//!
//! The files of the household's former devices count as this device's too, so that the folder continues after a
//! restore. Their lists are only read, because such a device may still be in use.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::time::SystemTime;

use kinfolio_catalog::{DeviceId, FileHash};
use kinfolio_common::files;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::AppendLog;
use kinfolio_formats::xmp::checksum::is_unchanged;
use kinfolio_stores::file_check::hash;

use super::letter_case;
use crate::ExportError;
use crate::details::sidecar_path;
use crate::messages;

/// One entry of the list: the photo, the relative path, and the hash of the file's content. An entry without a hash
/// removes the path from the list.
type Record = (FileHash, PathBuf, Option<FileHash>);

/// Whether a photo of the library would be written to this relative path.
pub(super) type Belongs<'a> = dyn Fn(FileHash, &Path) -> Result<bool> + 'a;

/// The open list of one folder.
pub(super) struct OwnFiles {
    root: PathBuf,
    /// The path of the list's file.
    list: PathBuf,
    log: AppendLog,
    /// The size and time of the list after this process last changed it. Other values mean that this is another disk,
    /// or that somebody else has changed the list.
    list_state: Option<(u64, SystemTime)>,
    /// The listed files of each photo, with the hashes of their content.
    by_photo: HashMap<FileHash, BTreeMap<PathBuf, FileHash>>,
    /// The photo of each listed path.
    owners: HashMap<PathBuf, FileHash>,
}

fn list_path(root: &Path, device: DeviceId) -> PathBuf {
    root.join(format!(".kinfolio-{device}.files"))
}

fn size_and_time(path: &Path) -> Option<(u64, SystemTime)> {
    let found = fs::metadata(path).ok()?;
    Some((found.len(), found.modified().ok()?))
}

/// Rebuilds the records after damage to the list. It finds the originals that are where this device would have written
/// them, and those of their sidecars that are still as Kinfolio wrote them.
fn rebuild_records(root: &Path, belongs: &Belongs<'_>) -> Result<Vec<Record>> {
    let mut records = Vec::new();
    let files = walkdir::WalkDir::new(root).into_iter().flatten();
    for file in files.filter(|file| file.file_type().is_file()) {
        let (Ok(path), Ok(photo)) = (file.path().strip_prefix(root), hash(file.path())) else {
            continue;
        };
        if !belongs(photo, path)? {
            continue;
        }
        records.push((photo, path.to_owned(), Some(photo)));
        let sidecar = sidecar_path(file.path());
        let is_small =
            fs::metadata(&sidecar).is_ok_and(|file| file.len() <= SIDECAR_BYTES_MAX as u64);
        if is_small && fs::read_to_string(&sidecar).is_ok_and(|text| is_unchanged(&text)) {
            records.push((photo, sidecar_path(path), hash(&sidecar).ok()));
        }
    }
    Ok(records)
}

impl OwnFiles {
    /// Writes an empty list, unless the folder has one.
    pub(super) fn create_list(root: &Path, device: DeviceId) -> Result<()> {
        match list_path(root, device) {
            list if list.exists() => Ok(()),
            list => AppendLog::open(list, |_| {}, || Ok(()))?.replace([""; 0]),
        }
    }

    /// Like [`Self::create_list`], for a folder that has had a list before. If that list is gone, an empty file takes
    /// its place. Such a file counts as a damaged list, so [`Self::open`] rebuilds it.
    pub(super) fn recreate_list(root: &Path, device: DeviceId) -> Result<()> {
        let list = list_path(root, device);
        let opened = fs::File::options().create(true).append(true).open(&list);
        opened.map(drop).doing("write", &list)
    }

    /// Reads the list in `root`, together with the lists of the `former` devices, whose files this device takes over.
    /// Fails if there is no list, because the folder may then be on another disk.
    pub(super) fn open(
        root: &Path,
        device: DeviceId,
        former: &[DeviceId],
        belongs: &Belongs<'_>,
    ) -> Result<Self> {
        let list = list_path(root, device);
        let mut records = Vec::<Record>::new();
        let mut take = |record: &[u8]| records.extend(serde_json::from_slice::<Record>(record));
        let former_list = former.iter().map(|device| list_path(root, *device));
        let former_list = former_list.filter_map(|list| Some((size_and_time(&list)?.1, list)));
        // The lists are read from the oldest to the newest, so that the newest record of a file wins.
        for (_, former_list) in BTreeSet::from_iter(former_list) {
            AppendLog::read(&former_list, &mut take)?;
            Self::create_list(root, device)?;
        }
        let mut found = None;
        let on_loss = || {
            // Only a damaged list is rebuilt. Without any list, this may be another disk.
            found = list
                .exists()
                .then(|| rebuild_records(root, belongs))
                .transpose()?;
            Ok(())
        };
        let mut log = AppendLog::open(list.clone(), take, on_loss)?;
        if let Some(found) = found {
            tracing::warn!(folder = %root.display(), "its list of files was damaged, and is made again");
            let encoded = found
                .iter()
                .filter_map(|record| serde_json::to_vec(record).ok());
            log.append(encoded)?;
            records.extend(found);
        }
        let mut own = Self {
            root: root.to_owned(),
            list_state: size_and_time(&list),
            list,
            log,
            by_photo: HashMap::new(),
            owners: HashMap::new(),
        };
        own.expect_disk()?;
        // Other people can write to the folder. A path such as `../x` in the list must not make Kinfolio delete files
        // elsewhere.
        records.retain(|(_, path, _)| {
            path.components()
                .all(|component| matches!(component, Component::Normal(_)))
        });
        records.into_iter().for_each(|record| own.apply(record));
        Ok(own)
    }

    /// Checks that the list is still the one that was opened.
    pub(super) fn expect_disk(&self) -> Result<()> {
        if self.list_state.is_some() && size_and_time(&self.list) == self.list_state {
            Ok(())
        } else {
            Err(ExportError::FolderMissing(self.root.clone()).into())
        }
    }

    /// The photos that have or had files in the folder.
    pub(super) fn photos(&self) -> impl Iterator<Item = FileHash> {
        self.by_photo.keys().copied()
    }

    /// The listed files of a photo, with the hashes of their content.
    pub(super) fn of(&self, photo: &FileHash) -> BTreeMap<PathBuf, FileHash> {
        self.by_photo.get(photo).cloned().unwrap_or_default()
    }

    /// Whether the original of `photo`, which has `size` bytes, can use this path.
    pub(super) fn is_free_for(&self, photo: FileHash, size: u64, path: &Path) -> bool {
        let full_path = self.root.join(path);
        match self.owners.get(path) {
            // A listed file with another size was cut or edited, and no longer stands for the original.
            Some(owner) => {
                *owner == photo && !fs::metadata(&full_path).is_ok_and(|found| found.len() != size)
            }
            // An unlisted file with the same bytes, as from an earlier export, serves as the copy. It is never touched.
            None if full_path.symlink_metadata().is_ok() => {
                full_path.is_file() && hash(&full_path).ok() == Some(photo)
            }
            // The path is free, unless a foreign sidecar there would seem to describe this photo.
            None => sidecar_path(&full_path).symlink_metadata().is_err(),
        }
    }

    /// Whether the file at this path has this content, or had it until somebody changed it.
    pub(super) fn is_current(&self, photo: FileHash, path: &Path, content: FileHash) -> bool {
        let full_path = self.root.join(path);
        self.of(&photo).get(path) == Some(&content)
            || full_path.is_file() && hash(&full_path).ok() == Some(content)
    }

    /// Lists a file that is about to be written, and creates its folder. Returns `false`, and lists nothing, if
    /// something exists at the path already.
    pub(super) fn claim(
        &mut self,
        photo: FileHash,
        path: &Path,
        content: FileHash,
    ) -> Result<bool> {
        let full_path = self.root.join(path);
        if full_path.symlink_metadata().is_ok() {
            return Ok(false);
        }
        self.expect_disk()?;
        self.expect_no_link(&full_path)?;
        if self.of(&photo).get(path) != Some(&content) {
            self.record((photo, path.to_owned(), Some(content)))?;
        }
        fs::create_dir_all(full_path.parent().unwrap_or(&self.root)).doing("write", &full_path)?;
        Ok(true)
    }

    /// If the disk treats `old` and `new` as the same file, renames the file and lists it under `new`. Releasing `old`
    /// would otherwise delete the only file.
    pub(super) fn follow_case(
        &mut self,
        photo: FileHash,
        old: &Path,
        new: &Path,
        content: FileHash,
    ) -> Result<()> {
        let full_path = self.root.join(old);
        if !letter_case::are_one_file(&self.root, old, new).doing("read", &full_path)? {
            return Ok(());
        }
        self.expect_disk()?;
        self.expect_no_link(&full_path)?;
        letter_case::respell(&self.root, old, new);
        self.record((photo, new.to_owned(), Some(content)))?;
        self.record((photo, old.to_owned(), None))
    }

    /// Removes a file from the list. Also deletes the file and the folders that become empty, unless somebody has
    /// changed the file.
    pub(super) fn release(
        &mut self,
        photo: FileHash,
        path: &Path,
        content: FileHash,
    ) -> Result<()> {
        self.expect_disk()?;
        let full_path = self.root.join(path);
        self.expect_no_link(&full_path)?;
        if full_path.is_file()
            && !full_path.is_symlink()
            && hash(&full_path).doing("read", &full_path)? == content
        {
            files::remove_file(&full_path).doing("delete", &full_path)?;
            // This ends at the first folder that has other files.
            let _ = self.folders_of(&full_path).try_for_each(fs::remove_dir);
        }
        self.record((photo, path.to_owned(), None))
    }

    /// The folders between a file and the root, the innermost first.
    fn folders_of<'p>(&self, file: &'p Path) -> impl Iterator<Item = &'p Path> {
        file.ancestors()
            .skip(1)
            .take_while(|folder| *folder != self.root)
    }

    /// Fails if a folder between `file` and the root is a symbolic link, through which files outside the root could be
    /// written or deleted.
    fn expect_no_link(&self, file: &Path) -> Result<()> {
        match self.folders_of(file).find(|folder| folder.is_symlink()) {
            Some(link) => Err(ExportError::LeftAlone(link.to_owned(), messages::IS_LINK).into()),
            None => Ok(()),
        }
    }

    /// Appends a record to the list on the disk, and then applies it in memory.
    fn record(&mut self, record: Record) -> Result<()> {
        let bytes = serde_json::to_vec(&record).map_err(std::io::Error::other);
        let appended = self.log.append([bytes.doing("write", &self.list)?]);
        self.list_state = size_and_time(&self.list);
        appended.map(|()| self.apply(record))
    }

    fn apply(&mut self, (photo, path, content): Record) {
        // The lists of two devices can name different photos for one path.
        if let Some(previous_owner) = self.owners.get(&path) {
            self.by_photo
                .entry(*previous_owner)
                .or_default()
                .remove(&path);
        }
        if let Some(content) = content {
            self.owners.insert(path.clone(), photo);
            self.by_photo
                .entry(photo)
                .or_default()
                .insert(path, content);
        } else {
            self.owners.remove(&path);
        }
    }
}
