//! The disks that are mounted, and which one a path is on.

use std::path::{Path, PathBuf};
use std::{fs, io};

use super::file_id_at;

/// File systems that keep files, but whose source is no device.
const WITHOUT_DEVICE: [&str; 9] = [
    "9p",
    "cifs",
    "fuse.mergerfs",
    "fuse.sshfs",
    "nfs",
    "nfs4",
    "smb3",
    "virtiofs",
    "zfs",
];

/// What is mounted in these folders belongs to the system.
const SYSTEM_FOLDERS: [&str; 9] = [
    "/boot",
    "/efi",
    "/etc",
    "/snap",
    "/usr",
    "/var/cache",
    "/var/lib",
    "/var/log",
    "/var/snap",
];

/// The mount points of internal, removable and network disks, sorted. If a folder is `named`, the entries of that
/// folder instead.
///
/// On Linux this touches none of the disks. Looking into one can block for long, if it is on a NAS that is off.
pub fn mounted_disks(named: Option<&Path>) -> Vec<PathBuf> {
    let mut disks = match named {
        Some(folder) => entries(folder),
        None if cfg!(windows) => {
            let drives = ('A'..='Z').map(|letter| PathBuf::from(format!("{letter}:\\")));
            drives.filter(|drive| drive.is_dir()).collect()
        }
        None if cfg!(target_os = "macos") => entries("/Volumes".as_ref()),
        None => disks_in(&mount_table()),
    };
    disks.sort();
    disks.dedup();
    disks
}

/// Whether two files or folders are on one file system. Two subvolumes of Btrfs are, two partitions of a disk are not.
///
/// # Errors
/// One of them does not exist or cannot be looked at.
pub fn is_same_file_system(a: &Path, b: &Path) -> io::Result<bool> {
    if file_id_at(a)?.device == file_id_at(b)?.device {
        return Ok(true);
    }
    let table = mount_table();
    let device = device_in(&table, &a.canonicalize()?);
    Ok(device.is_some() && device == device_in(&table, &b.canonicalize()?))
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
    let device = |path: &Path| file_id_at(path).ok().map(|id| id.device);
    match folder.parent() {
        None => folder.is_dir(),
        Some(parent) => device(folder)
            .zip(device(parent))
            .is_some_and(|(own, above)| own != above),
    }
}

/// A line of the mount table.
struct Mount<'a> {
    device: Option<&'a str>,
    point: PathBuf,
    file_system: &'a str,
}

/// Linux's table in the format of fstab(5). Empty on other systems.
fn mount_table() -> String {
    String::from_utf8_lossy(&fs::read("/proc/self/mounts").unwrap_or_default()).into_owned()
}

fn mounts(table: &str) -> impl Iterator<Item = Mount<'_>> {
    table.lines().filter_map(|line| {
        let mut fields = line.split(' ');
        let source = fields.next()?;
        let point = fields.next()?;
        let point = point.replace("\\040", " ").replace("\\011", "\t");
        Some(Mount {
            device: source.strip_prefix("/dev/").filter(|name| *name != "fuse"),
            point: point.replace("\\012", "\n").replace("\\134", "\\").into(),
            file_system: fields.next()?,
        })
    })
}

fn disks_in(table: &str) -> Vec<PathBuf> {
    mounts(table)
        .filter(|mount| mount.device.is_some() || WITHOUT_DEVICE.contains(&mount.file_system))
        .map(|mount| mount.point)
        .filter(|point| !point.starts_with("/run") || point.starts_with("/run/media"))
        .filter(|point| {
            !SYSTEM_FOLDERS
                .iter()
                .any(|folder| point.starts_with(folder))
        })
        .collect()
}

fn device_in<'a>(table: &'a str, path: &Path) -> Option<&'a str> {
    let above = mounts(table).filter(|mount| path.starts_with(&mount.point));
    above
        .max_by_key(|mount| mount.point.as_os_str().len())?
        .device
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &str = r"proc /proc proc rw 0 0
/dev/sda2 / btrfs rw,subvol=/root 0 0
/dev/sda2 /home btrfs rw,subvol=/home 0 0
/dev/sda1 /boot/efi vfat rw 0 0
/dev/loop3 /snap/firefox/1 squashfs ro 0 0
tmpfs /run tmpfs rw 0 0
/dev/sda2 /run/netns btrfs rw 0 0
/dev/fuse /run/user/1000/doc fuse rw 0 0
/dev/sdb1 /run/media/anna/My\040Disk fuseblk rw 0 0
//nas/photos /mnt/nas cifs rw 0 0";

    #[test]
    fn disks_are_listed_without_the_mounts_of_the_system() {
        let expected = ["/", "/home", "/run/media/anna/My Disk", "/mnt/nas"];
        assert_eq!(disks_in(TABLE), expected.map(PathBuf::from));
    }

    #[test]
    fn subvolumes_are_on_one_device() {
        let paths = [
            "/srv",
            "/home/anna",
            "/run/media/anna/My Disk/a",
            "/mnt/nas",
        ];
        let devices = paths.map(|path| device_in(TABLE, path.as_ref()));
        assert_eq!(devices, [Some("sda2"), Some("sda2"), Some("sdb1"), None]);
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
    fn file_systems_are_compared() {
        let [a, b] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        assert!(is_same_file_system(a.path(), b.path()).unwrap());
        #[cfg(unix)]
        assert!(!is_same_file_system(a.path(), "/dev/null".as_ref()).unwrap());
        assert!(is_same_file_system(a.path(), &b.path().join("none")).is_err());
    }
}
