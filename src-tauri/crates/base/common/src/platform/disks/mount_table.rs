//! Disks on Linux, as its mount table lists them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use super::block_devices::BlockDevices;
use super::{Disk, Hardware, share_id};

/// File systems whose source names a server and a folder on it.
const SHARES: [&str; 5] = ["cifs", "fuse.sshfs", "nfs", "nfs4", "smb3"];

/// Other file systems that keep their files on another machine or in memory.
const WITHOUT_DISK: [&str; 10] = [
    "ceph",
    "davfs",
    "fuse.ceph-fuse",
    "fuse.curlftpfs",
    "fuse.glusterfs",
    "fuse.gvfsd-fuse",
    "fuse.rclone",
    "fuse.s3fs",
    "ramfs",
    "tmpfs",
];

/// Other file systems that keep files, but whose source is no device.
const WITHOUT_DEVICE: [&str; 4] = ["9p", "fuse.mergerfs", "virtiofs", "zfs"];

/// File systems whose `f_fsid` is made from their UUID. Others, such as exFAT and XFS, report the number of the device
/// there, which the next disk in the same port gets too.
const WITH_STABLE_FSID: [&str; 6] = ["btrfs", "ext2", "ext3", "ext4", "tmpfs", "zfs"];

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

/// A line of the mount table.
#[derive(Clone, PartialEq)]
struct Mount {
    source: String,
    point: PathBuf,
    file_system: String,
    /// The folder of the file system that is mounted. It is `/`, except for a subvolume or a bind mount.
    top: String,
    /// The number of its device, as `major:minor`.
    number: String,
    /// The options of the file system.
    options: String,
}

pub(super) fn connected() -> Vec<Disk> {
    let mounts = read().into_iter().filter(Mount::is_for_people);
    mounts.map(|mount| mount.disk()).collect()
}

/// The disk of a canonical path.
pub(super) fn around(real: &Path) -> io::Result<Disk> {
    Ok(match mount_of(&read(), real) {
        Some(mount) => mount.disk(),
        // There is no table in a chroot without /proc.
        None => Disk {
            root: super::mount_point(real)?,
            ..Disk::default()
        },
    })
}

pub(super) fn mounted_at(point: &Path) -> Option<Disk> {
    let mount = read().into_iter().rfind(|mount| mount.point == point);
    mount.map(|mount| mount.disk())
}

pub(super) fn mount_points() -> Vec<PathBuf> {
    read().into_iter().map(|mount| mount.point).collect()
}

pub(super) fn are_on_one_device(a: &Path, b: &Path) -> bool {
    let table = read();
    let [a, b] = [a, b].map(|path| mount_of(&table, path).and_then(Mount::device));
    a.is_some() && a == b
}

/// What the file system of a canonical path lies on.
pub(super) fn hardware(real: &Path) -> Hardware {
    let devices = BlockDevices {
        root: Path::new("/"),
    };
    hardware_in(read(), real, &devices)
}

/// Each step down removes a mount from `table`, so that one which covers its own source cannot cause a loop.
fn hardware_in(mut table: Vec<Mount>, real: &Path, devices: &BlockDevices<'_>) -> Hardware {
    let Some(mount) = mount_of(&table, real).cloned() else {
        return Hardware::Unknown;
    };
    table.retain(|other| *other != mount);
    if mount.is_share() || WITHOUT_DISK.contains(&mount.file_system.as_str()) {
        return Hardware::NoDisk;
    }
    if let Some(folder) = mount.folder_below() {
        return hardware_in(table, &folder, devices);
    }
    let disks = devices.disks_of(&mount.file_system, &mount.number, &mount.source);
    if disks.is_empty() {
        return Hardware::Unknown;
    }
    let images = disks.iter().filter_map(|disk| disk.image.as_deref());
    let hosts = images.flat_map(|image| match hardware_in(table.clone(), image, devices) {
        Hardware::Disks { own, hosts } => &own | &hosts,
        Hardware::NoDisk | Hardware::Unknown => BTreeSet::new(),
    });
    Hardware::Disks {
        hosts: hosts.collect(),
        own: disks.iter().map(|disk| disk.name.clone()).collect(),
    }
}

impl Mount {
    /// The folder in which a file system such as eCryptfs or an overlay keeps its files. A container cannot see it.
    fn folder_below(&self) -> Option<PathBuf> {
        let mut options = self.options.split(',');
        let upper = options.find_map(|option| option.strip_prefix("upperdir="));
        let folder = Path::new(upper.unwrap_or(&self.source));
        (folder.is_absolute() && folder.is_dir()).then(|| folder.canonicalize().ok())?
    }

    fn device(&self) -> Option<&str> {
        let name = self.source.strip_prefix("/dev/");
        name.filter(|name| *name != "fuse")
    }

    fn is_share(&self) -> bool {
        SHARES.contains(&self.file_system.as_str())
    }

    /// Whether people keep files there.
    fn is_for_people(&self) -> bool {
        let point = &self.point;
        let keeps_files = self.device().is_some()
            || self.is_share()
            || WITHOUT_DEVICE.contains(&self.file_system.as_str());
        let is_of_system = point.starts_with("/run") && !point.starts_with("/run/media")
            || SYSTEM_FOLDERS.iter().any(|one| point.starts_with(one));
        keeps_files && !is_of_system
    }

    fn disk(&self) -> Disk {
        let id = if self.is_share() {
            Some(share_id(&self.source))
        } else {
            self.uuid().or_else(|| self.fsid())
        };
        let top = self.top.trim_end_matches('/');
        let is_program = self.file_system == "fuse" || self.file_system.starts_with("fuse.");
        Disk {
            root: self.point.clone(),
            id: id.map(|id| format!("{id}{top}")),
            may_hang: self.is_share() || is_program,
        }
    }

    /// The UUID or serial number under which udev lists the device.
    fn uuid(&self) -> Option<String> {
        self.device()?;
        let device = Path::new(&self.source).canonicalize().ok()?;
        let mut links = fs::read_dir("/dev/disk/by-uuid").ok()?.flatten();
        let link = links.find(|link| link.path().canonicalize().is_ok_and(|to| to == device))?;
        Some(format!("volume:{}", link.file_name().to_string_lossy()))
    }

    /// What the file system says itself. A container has no udev.
    fn fsid(&self) -> Option<String> {
        if !WITH_STABLE_FSID.contains(&self.file_system.as_str()) {
            return None;
        }
        let fsid = rustix::fs::statvfs(&self.point).ok()?.f_fsid;
        (fsid != 0).then(|| format!("fsid:{fsid:016x}"))
    }
}

/// The mount that a canonical path is in. Of two mounts at one folder, the later one covers the earlier one.
fn mount_of<'a>(table: &'a [Mount], real: &Path) -> Option<&'a Mount> {
    let above = table.iter().filter(|mount| real.starts_with(&mount.point));
    above.max_by_key(|mount| mount.point.as_os_str().len())
}

fn read() -> Vec<Mount> {
    let table = fs::read("/proc/self/mountinfo").unwrap_or_default();
    parse(&String::from_utf8_lossy(&table))
}

/// Reads the format of proc_pid_mountinfo(5).
fn parse(table: &str) -> Vec<Mount> {
    let unescaped = |field: &str| {
        let field = field.replace("\\040", " ").replace("\\011", "\t");
        field.replace("\\012", "\n").replace("\\134", "\\")
    };
    let mount = |line: &str| {
        let (place, origin) = line.split_once(" - ")?;
        let mut place = place.split(' ').skip(2);
        let mut origin = origin.split(' ');
        Some(Mount {
            number: place.next()?.to_owned(),
            top: unescaped(place.next()?),
            point: unescaped(place.next()?).into(),
            file_system: origin.next()?.to_owned(),
            source: unescaped(origin.next()?),
            options: unescaped(origin.next().unwrap_or_default()),
        })
    };
    table.lines().filter_map(mount).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &str = r"20 1 0:20 / /proc rw shared:1 - proc proc rw
21 1 0:30 /root / rw - btrfs /dev/sda2 rw,subvol=/root
22 21 0:30 /home /home rw - btrfs /dev/sda2 rw,subvol=/home
23 21 8:1 / /boot/efi rw - vfat /dev/sda1 rw
24 21 7:3 / /snap/firefox/1 ro - squashfs /dev/loop3 ro
25 21 0:25 / /run rw - tmpfs tmpfs rw
26 25 0:30 /netns /run/netns rw - btrfs /dev/sda2 rw
27 25 0:50 / /run/user/1000/doc rw - fuse /dev/fuse rw
28 25 8:17 / /run/media/anna/My\040Disk rw - fuseblk /dev/sdb1 rw
29 21 0:60 / /mnt/nas rw - cifs //nas/photos rw";

    #[test]
    fn disks_are_listed_without_the_mounts_of_the_system() {
        let mounts = parse(TABLE).into_iter().filter(Mount::is_for_people);
        let expected = ["/", "/home", "/run/media/anna/My Disk", "/mnt/nas"];
        assert_eq!(
            Vec::from_iter(mounts.map(|mount| mount.point)),
            expected.map(PathBuf::from)
        );
    }

    #[test]
    fn subvolumes_are_on_one_device() {
        let table = parse(TABLE);
        let paths = [
            "/srv",
            "/home/anna",
            "/run/media/anna/My Disk/a",
            "/mnt/nas",
        ];
        let devices = paths.map(|path| mount_of(&table, path.as_ref()).unwrap().device());
        assert_eq!(devices, [Some("sda2"), Some("sda2"), Some("sdb1"), None]);
    }

    #[test]
    fn without_sysfs_the_disk_is_unknown_unless_there_is_none() {
        let empty = tempfile::tempdir().unwrap();
        let devices = BlockDevices { root: empty.path() };
        let found = ["/home/anna", "/mnt/nas/2019", "/run/a"]
            .map(|path| hardware_in(parse(TABLE), path.as_ref(), &devices));
        assert_eq!(
            found,
            [Hardware::Unknown, Hardware::NoDisk, Hardware::NoDisk]
        );
    }

    #[test]
    fn a_share_is_known_by_its_server_and_may_hang() {
        let table = parse(TABLE);
        let disk = mount_of(&table, "/mnt/nas/2019".as_ref()).unwrap().disk();
        assert_eq!(disk.id.as_deref(), Some("share:nas/photos"));
        assert!(disk.may_hang);
    }
}
