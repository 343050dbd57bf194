//! The disks that are connected, and which one a path is on.
//!
//! A drive letter or mount point does not identify a disk: Windows gives each disk the first free letter, so a camera's
//! card can be where the photo disk was a minute ago. [`Disk::id`] identifies it.

#[cfg(all(unix, not(target_os = "macos")))]
mod block_devices;
mod hardware;
#[cfg(target_os = "macos")]
mod macos;
#[cfg(all(unix, not(target_os = "macos")))]
mod mount_table;
#[cfg(windows)]
mod volumes;

use std::path::{Path, PathBuf};
use std::{fs, io};

#[cfg(target_os = "macos")]
use macos as native;
#[cfg(all(unix, not(target_os = "macos")))]
use mount_table as native;
#[cfg(windows)]
use volumes as native;

use super::{file_id_at, windows_rules};
use hardware::Hardware;

pub use hardware::DiskRelation;

/// A volume or a network share, at the place where it is connected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    /// Its drive letter or mount point.
    pub root: PathBuf,
    /// Its serial number or UUID, or the server and name of a share. `None` if the system does not tell. A clone of a
    /// disk has the same id, and formatting a disk changes it.
    pub id: Option<String>,
    /// Whether a server or another program answers for it, so that a request can block for minutes.
    pub may_hang: bool,
}

/// The internal, removable and network disks, sorted by their roots. If a folder is `named`, its entries are the disks.
///
/// This does not wait for a share whose server is off.
pub fn connected_disks(named: Option<&Path>) -> Vec<Disk> {
    let mut disks = match named {
        Some(folder) => entries(folder),
        None => native::connected(),
    };
    disks.sort_by(|a, b| a.root.cmp(&b.root));
    disks.dedup_by(|a, b| a.root == b.root);
    disks
}

/// The disk that a file or folder is on. Its root is a canonical path.
///
/// # Errors
/// The file does not exist or cannot be looked at.
pub fn disk_of(path: &Path) -> io::Result<Disk> {
    let real = path.canonicalize()?;
    match windows_rules::drive_of(&real) {
        Some(drive) => Ok(drive),
        None => native::around(&real),
    }
}

/// Whether two files or folders are on one file system. Two subvolumes of Btrfs are, two partitions of a disk are not.
///
/// # Errors
/// One of them does not exist or cannot be looked at.
pub fn is_same_file_system(a: &Path, b: &Path) -> io::Result<bool> {
    let (a, b) = (a.canonicalize()?, b.canonicalize()?);
    if windows_rules::drive_of(&a) != windows_rules::drive_of(&b) {
        return Ok(false);
    }
    Ok(file_id_at(&a)?.device == file_id_at(&b)?.device || native::are_on_one_device(&a, &b))
}

/// Whether one broken disk would destroy both of these files or folders. The answer is unknown if one of them does not
/// exist.
pub fn compare_disks(a: &Path, b: &Path) -> DiskRelation {
    let compare = || -> io::Result<DiskRelation> {
        if is_same_file_system(a, b)? {
            return Ok(DiskRelation::Same);
        }
        let [a, b] = [a.canonicalize()?, b.canonicalize()?];
        Ok(match (imitated_hardware(&a), imitated_hardware(&b)) {
            (None, None) => native::hardware(&a).relation(&native::hardware(&b)),
            (a, b) => {
                let real = || Hardware::of(["real".to_owned()]);
                a.unwrap_or_else(real).relation(&b.unwrap_or_else(real))
            }
        })
    };
    compare().unwrap_or(DiskRelation::Unknown)
}

/// The hardware of a canonical path on a drive that a test imitates.
fn imitated_hardware(real: &Path) -> Option<Hardware> {
    let drive = windows_rules::drive_of(real)?;
    Some(Hardware::of(windows_rules::physical_disk(&drive)))
}

/// The topmost folder of the file system that a file is on.
///
/// # Errors
/// The file does not exist or cannot be looked at.
pub fn mount_point(path: &Path) -> io::Result<PathBuf> {
    let real = path.canonicalize()?;
    // On an overlay, files can have another device than their folders.
    let mut folders = real.ancestors().skip(1);
    Ok(folders.find(|one| is_mounted(one)).unwrap_or(&real).into())
}

/// Whether a file system begins at this folder. A disk that is unplugged may leave an ordinary folder behind.
pub fn is_mounted(folder: &Path) -> bool {
    if windows_rules::drive_at(folder).is_some() {
        return true;
    }
    let device = |path: &Path| file_id_at(path).ok().map(|id| id.device);
    match folder.parent() {
        None => folder.is_dir(),
        Some(parent) => device(folder)
            .zip(device(parent))
            .is_some_and(|(own, above)| own != above),
    }
}

/// The folders in which other file systems are mounted. A search leaves them out, because even a look at such a folder
/// waits for its server.
pub fn mount_points() -> Vec<PathBuf> {
    native::mount_points()
}

/// The entries of a folder as disks. An entry at which nothing is mounted has no id.
fn entries(folder: &Path) -> Vec<Disk> {
    let real = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let entries = entries.filter(|entry| !entry.file_type().is_ok_and(|kind| kind.is_file()));
    let disk = |entry: fs::DirEntry| {
        let point = real.join(entry.file_name());
        let mounted = windows_rules::drive_at(&point).or_else(|| native::mounted_at(&point));
        Disk {
            root: entry.path(),
            ..mounted.unwrap_or_default()
        }
    };
    entries.map(disk).collect()
}

/// The id of a share, from `\\nas\Photos`, `//anna@nas/Photos` or `nas:/photos`. It is the same for all accounts.
fn share_id(source: &str) -> String {
    let source = source.replace('\\', "/");
    let source = source.trim_matches('/');
    let (server, name) = source.split_once('/').unwrap_or((source, ""));
    let server = server.rsplit('@').next().unwrap_or(server);
    format!("share:{}/{name}", server.trim_end_matches(':')).to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_has_one_id_on_all_systems() {
        for source in [r"\\NAS\Photos\", "//anna@nas/Photos", "nas:/photos"] {
            assert_eq!(share_id(source), "share:nas/photos", "{source}");
        }
    }

    #[test]
    fn an_ordinary_folder_is_no_mount_point() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a.jpg");
        fs::write(&file, "a").unwrap();
        assert!(is_mounted(&mount_point(&file).unwrap()));
        assert!(!is_mounted(folder.path()) && !is_mounted(&folder.path().join("none")));
    }

    #[test]
    fn a_file_is_below_the_root_of_its_disk() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a.jpg");
        fs::write(&file, "a").unwrap();
        let disk = disk_of(&file).unwrap();
        assert!(file.canonicalize().unwrap().starts_with(&disk.root));
        assert_eq!(disk_of(folder.path()).unwrap(), disk);
        assert!(disk_of(&folder.path().join("none")).is_err());
    }

    #[test]
    fn file_systems_are_compared() {
        let [a, b] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        assert!(is_same_file_system(a.path(), b.path()).unwrap());
        #[cfg(unix)]
        assert!(!is_same_file_system(a.path(), "/dev/null".as_ref()).unwrap());
        assert!(is_same_file_system(a.path(), &b.path().join("none")).is_err());
        assert_eq!(compare_disks(a.path(), b.path()), DiskRelation::Same);
        let missing = b.path().join("none");
        assert_eq!(compare_disks(a.path(), &missing), DiskRelation::Unknown);
    }
}
