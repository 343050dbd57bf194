//! The files that this device has written into a folder. The list is in that folder, so it is missing while the disk
//! is, and each of several disks has its own. A file is listed before it is written, and so survives a crash as ours.
//!
//! The files of the household's former devices are ours too, so that the folder continues after a restore. Their lists
//! are only read: such a device may still be in use.
//!
//! After damage to the list, the files that are where we would write them are ours. Otherwise a photo that is
//! hidden later would stay there.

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
use crate::details::beside;
use crate::messages;

/// The photo, the relative path, and the hash of the content. Without a hash, the file is no longer ours.
type Record = (FileHash, PathBuf, Option<FileHash>);

/// Whether a photo of the library would be written to this relative path.
pub(super) type Belongs<'a> = dyn Fn(FileHash, &Path) -> Result<bool> + 'a;

pub(super) struct OwnFiles {
    root: PathBuf,
    list: PathBuf,
    log: AppendLog,
    /// The size and time of the list after our last change.
    seen: Option<(u64, SystemTime)>,
    by_photo: HashMap<FileHash, BTreeMap<PathBuf, FileHash>>,
    owners: HashMap<PathBuf, FileHash>,
}

fn list_in(root: &Path, device: DeviceId) -> PathBuf {
    root.join(format!(".kinfolio-{device}.files"))
}

fn size_and_time(path: &Path) -> Option<(u64, SystemTime)> {
    let found = fs::metadata(path).ok()?;
    Some((found.len(), found.modified().ok()?))
}

/// The originals in the folder that are where this device would have written them, and those of their sidecars that are
/// as Kinfolio wrote them.
fn find_again(root: &Path, belongs: &Belongs<'_>) -> Result<Vec<Record>> {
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
        let sidecar = beside(file.path());
        let is_small =
            fs::metadata(&sidecar).is_ok_and(|file| file.len() <= SIDECAR_BYTES_MAX as u64);
        if is_small && fs::read_to_string(&sidecar).is_ok_and(|text| is_unchanged(&text)) {
            records.push((photo, beside(path), hash(&sidecar).ok()));
        }
    }
    Ok(records)
}

impl OwnFiles {
    /// Writes an empty list, unless the folder has one.
    pub(super) fn begin(root: &Path, device: DeviceId) -> Result<()> {
        match list_in(root, device) {
            list if list.exists() => Ok(()),
            list => AppendLog::open(list, |_| {}, || Ok(()))?.replace([""; 0]),
        }
    }

    /// The same for a folder that has had a list. Without one, it gets an empty file, which counts as damaged.
    pub(super) fn begin_again(root: &Path, device: DeviceId) -> Result<()> {
        let list = list_in(root, device);
        let opened = fs::File::options().create(true).append(true).open(&list);
        opened.map(drop).doing("write", &list)
    }

    /// `former` are the devices whose files this one takes over.
    pub(super) fn open(
        root: &Path,
        device: DeviceId,
        former: &[DeviceId],
        belongs: &Belongs<'_>,
    ) -> Result<Self> {
        let list = list_in(root, device);
        let mut records = Vec::<Record>::new();
        let mut take = |record: &[u8]| records.extend(serde_json::from_slice::<Record>(record));
        let earlier = former.iter().map(|device| list_in(root, *device));
        let earlier = earlier.filter_map(|list| Some((size_and_time(&list)?.1, list)));
        // A later list has the last word about a file.
        for (_, earlier) in BTreeSet::from_iter(earlier) {
            AppendLog::read(&earlier, &mut take)?;
            Self::begin(root, device)?;
        }
        let mut found = None;
        let on_loss = || {
            // Without any list, this may be another disk.
            found = list
                .exists()
                .then(|| find_again(root, belongs))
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
            seen: size_and_time(&list),
            list,
            log,
            by_photo: HashMap::new(),
            owners: HashMap::new(),
        };
        own.expect_disk()?;
        // Others can write to the folder, so its list must not lead out of it.
        records.retain(|(_, path, _)| {
            path.components()
                .all(|part| matches!(part, Component::Normal(_)))
        });
        records.into_iter().for_each(|record| own.apply(record));
        Ok(own)
    }

    /// Checks that the list is still the one that was opened.
    pub(super) fn expect_disk(&self) -> Result<()> {
        if self.seen.is_some() && size_and_time(&self.list) == self.seen {
            Ok(())
        } else {
            Err(ExportError::FolderMissing(self.root.clone()).into())
        }
    }

    pub(super) fn photos(&self) -> impl Iterator<Item = FileHash> {
        self.by_photo.keys().copied()
    }

    /// The files of a photo, with their hashes.
    pub(super) fn of(&self, photo: &FileHash) -> BTreeMap<PathBuf, FileHash> {
        self.by_photo.get(photo).cloned().unwrap_or_default()
    }

    /// Whether a photo's original can have this path. An earlier export of it can, and is never touched.
    pub(super) fn is_free_for(&self, photo: FileHash, size: u64, path: &Path) -> bool {
        let whole = self.root.join(path);
        match self.owners.get(path) {
            // A file that was cut or edited no longer stands for the original.
            Some(owner) => {
                *owner == photo && !fs::metadata(&whole).is_ok_and(|found| found.len() != size)
            }
            None if whole.symlink_metadata().is_ok() => {
                whole.is_file() && hash(&whole).ok() == Some(photo)
            }
            None => beside(&whole).symlink_metadata().is_err(),
        }
    }

    /// Whether the file at this path has this content, or had it until somebody changed it.
    pub(super) fn is_current(&self, photo: FileHash, path: &Path, content: FileHash) -> bool {
        let whole = self.root.join(path);
        self.of(&photo).get(path) == Some(&content)
            || whole.is_file() && hash(&whole).ok() == Some(content)
    }

    /// Lists a file that is about to be written, and makes its folder. Returns `false` if something is there already.
    pub(super) fn claim(
        &mut self,
        photo: FileHash,
        path: &Path,
        content: FileHash,
    ) -> Result<bool> {
        let whole = self.root.join(path);
        if whole.symlink_metadata().is_ok() {
            return Ok(false);
        }
        self.expect_disk()?;
        self.expect_no_link(&whole)?;
        if self.of(&photo).get(path) != Some(&content) {
            self.record((photo, path.to_owned(), Some(content)))?;
        }
        fs::create_dir_all(whole.parent().unwrap_or(&self.root)).doing("write", &whole)?;
        Ok(true)
    }

    /// Lists a file under its `new` path, if the disk takes that for the `old` one. Releasing the old path would then
    /// delete the only file.
    pub(super) fn follow_case(
        &mut self,
        photo: FileHash,
        old: &Path,
        new: &Path,
        content: FileHash,
    ) -> Result<()> {
        let whole = self.root.join(old);
        if !letter_case::are_one_file(&self.root, old, new).doing("read", &whole)? {
            return Ok(());
        }
        self.expect_disk()?;
        self.expect_no_link(&whole)?;
        letter_case::respell(&self.root, old, new);
        self.record((photo, new.to_owned(), Some(content)))?;
        self.record((photo, old.to_owned(), None))
    }

    /// Deletes a file with the folders that become empty, unless somebody has changed it.
    pub(super) fn release(
        &mut self,
        photo: FileHash,
        path: &Path,
        content: FileHash,
    ) -> Result<()> {
        self.expect_disk()?;
        let whole = self.root.join(path);
        self.expect_no_link(&whole)?;
        if whole.is_file() && !whole.is_symlink() && hash(&whole).doing("read", &whole)? == content
        {
            files::remove_file(&whole).doing("delete", &whole)?;
            // This ends at the first folder that has other files.
            let _ = self.folders_of(&whole).try_for_each(fs::remove_dir);
        }
        self.record((photo, path.to_owned(), None))
    }

    /// The folders between a file and the root, the innermost first.
    fn folders_of<'p>(&self, file: &'p Path) -> impl Iterator<Item = &'p Path> {
        file.ancestors()
            .skip(1)
            .take_while(|folder| *folder != self.root)
    }

    fn expect_no_link(&self, file: &Path) -> Result<()> {
        match self.folders_of(file).find(|folder| folder.is_symlink()) {
            Some(link) => Err(ExportError::LeftAlone(link.to_owned(), messages::IS_LINK).into()),
            None => Ok(()),
        }
    }

    fn record(&mut self, record: Record) -> Result<()> {
        let bytes = serde_json::to_vec(&record).map_err(std::io::Error::other);
        let appended = self.log.append([bytes.doing("write", &self.list)?]);
        self.seen = size_and_time(&self.list);
        appended.map(|()| self.apply(record))
    }

    fn apply(&mut self, (photo, path, content): Record) {
        // The lists of two devices can name different photos for one path.
        if let Some(before) = self.owners.get(&path) {
            self.by_photo.entry(*before).or_default().remove(&path);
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
