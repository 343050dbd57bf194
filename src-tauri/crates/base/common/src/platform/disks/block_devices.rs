//! Follows a block device of Linux down to its physical disks, through partitions, LVM, LUKS, RAID and the members of
//! Btrfs and ZFS. It reads only sysfs and udev's database, which need no privileges.

use std::fs;
use std::path::{Path, PathBuf};

/// The block devices of a system.
pub(super) struct BlockDevices<'a> {
    /// The folder that contains `sys`, `dev` and `run`. It is `/`, except in tests.
    pub(super) root: &'a Path,
}

/// A whole disk.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct WholeDisk {
    /// The same for all parts of one piece of hardware, such as the namespaces of an NVMe drive.
    pub(super) name: String,
    /// The file of a loop device.
    pub(super) image: Option<PathBuf>,
}

impl BlockDevices<'_> {
    /// The disks of a mounted file system. `number` is its device as `major:minor`. The list is empty if any part of
    /// the file system cannot be followed.
    pub(super) fn disks_of(&self, file_system: &str, number: &str, source: &str) -> Vec<WholeDisk> {
        let devices = match file_system {
            "zfs" => self.members_of_pool(source.split('/').next().unwrap_or(source)),
            "btrfs" => self
                .named(source)
                .map(|device| self.members_of_btrfs(device))
                .unwrap_or_default(),
            _ => Vec::from_iter(self.numbered(number).or_else(|| self.named(source))),
        };
        let disks: Option<Vec<_>> = devices.iter().map(|device| whole_disks(device)).collect();
        disks.into_iter().flatten().flatten().collect()
    }

    /// The folder in sysfs of the device with this number.
    fn numbered(&self, number: &str) -> Option<PathBuf> {
        self.root
            .join("sys/dev/block")
            .join(number)
            .canonicalize()
            .ok()
    }

    /// The folder in sysfs of a device such as `/dev/sda2` or `/dev/mapper/home`.
    fn named(&self, source: &str) -> Option<PathBuf> {
        let name = source.strip_prefix("/dev/")?;
        let all = self.root.join("sys/class/block");
        // A container has the host's mount table and sysfs, but not its `/dev`.
        if let Some(mapped) = name.strip_prefix("mapper/") {
            let has_name =
                |device: &PathBuf| line(&device.join("dm/name")).as_deref() == Some(mapped);
            return entries(&all).into_iter().find(has_name);
        }
        let node = self.root.join("dev").join(name);
        let node = node.canonicalize().unwrap_or(node);
        all.join(node.file_name()?).canonicalize().ok()
    }

    /// All devices of the Btrfs that `device` belongs to. The mount table names only one of them.
    fn members_of_btrfs(&self, device: PathBuf) -> Vec<PathBuf> {
        let file_systems = entries(&self.root.join("sys/fs/btrfs")).into_iter();
        let mut members = file_systems.map(|one| entries(&one.join("devices")));
        members
            .find(|members| members.contains(&device))
            .unwrap_or_else(|| vec![device])
    }

    /// The devices that udev has found to belong to a pool of ZFS.
    fn members_of_pool(&self, pool: &str) -> Vec<PathBuf> {
        let label = format!("E:ID_FS_LABEL={pool}");
        let member = |record: PathBuf| {
            let number = record.file_name()?.to_str()?.strip_prefix('b')?;
            let facts = fs::read_to_string(&record).ok()?;
            let has = |fact: &str| facts.lines().any(|line| line == fact);
            (has("E:ID_FS_TYPE=zfs_member") && has(&label)).then(|| self.numbered(number))?
        };
        entries(&self.root.join("run/udev/data"))
            .into_iter()
            .filter_map(member)
            .collect()
    }
}

/// The disks below the device with this folder in sysfs.
fn whole_disks(device: &Path) -> Option<Vec<WholeDisk>> {
    if device.join("partition").exists() {
        return whole_disks(device.parent()?);
    }
    let below = entries(&device.join("slaves"));
    if !below.is_empty() {
        let disks: Option<Vec<_>> = below.iter().map(|device| whole_disks(device)).collect();
        return Some(disks?.into_iter().flatten().collect());
    }
    // A mapped device or a volume of ZFS always lies on others, so it must not pass for a disk of its own.
    if device.join("dm").exists() || device.file_name()?.to_str()?.starts_with("zd") {
        return None;
    }
    let hardware = device.join("device").canonicalize();
    Some(vec![WholeDisk {
        name: hardware.as_deref().unwrap_or(device).display().to_string(),
        image: line(&device.join("loop/backing_file")).map(Into::into),
    }])
}

/// The canonical paths of a folder's entries, most of which are links in sysfs.
fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .filter_map(|entry| entry.path().canonicalize().ok())
        .collect()
}

fn line(file: &Path) -> Option<String> {
    Some(fs::read_to_string(file).ok()?.trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    /// Imitates the sysfs of a PC with LVM on LUKS on `sda2`, Btrfs on LUKS and on `sdb1`, and ZFS on `sdc1`.
    fn lay_out(root: &Path) {
        let write = |file: &str, text: &str| {
            fs::create_dir_all(root.join(file).parent().unwrap()).unwrap();
            fs::write(root.join(file), text).unwrap();
        };
        let link = |folder: &str, name: &str, device: &str| {
            fs::create_dir_all(root.join(folder)).unwrap();
            symlink(
                root.join("sys/devices").join(device),
                root.join(folder).join(name),
            )
            .unwrap();
        };
        for (device, number) in [
            ("sda/sda1", "8:1"),
            ("sda/sda2", "8:2"),
            ("sdb/sdb1", "8:17"),
            ("sdc/sdc1", "8:33"),
        ] {
            write(&format!("sys/devices/{device}/partition"), "1\n");
            link("sys/dev/block", number, device);
            link("sys/class/block", &device[4..], device);
        }
        for (device, number, name, below) in [
            ("dm-0", "253:0", "crypt", "sda/sda2"),
            ("dm-1", "253:1", "vg-home", "dm-0"),
        ] {
            write(
                &format!("sys/devices/{device}/dm/name"),
                &format!("{name}\n"),
            );
            link(&format!("sys/devices/{device}/slaves"), "below", below);
            link("sys/dev/block", number, device);
            link("sys/class/block", device, device);
        }
        link("sys/fs/btrfs/1234/devices", "dm-0", "dm-0");
        link("sys/fs/btrfs/1234/devices", "sdb1", "sdb/sdb1");
        write(
            "run/udev/data/b8:33",
            "E:ID_FS_LABEL=tank\nE:ID_FS_TYPE=zfs_member\n",
        );
    }

    #[test]
    fn file_systems_are_followed_to_their_disks() {
        let root = tempfile::tempdir().unwrap();
        lay_out(root.path());
        let devices = BlockDevices { root: root.path() };
        let check = |file_system, number, source, expected: &[&str]| {
            let disks = devices.disks_of(file_system, number, source);
            let mut names =
                Vec::from_iter(disks.iter().filter_map(|disk| disk.name.rsplit('/').next()));
            names.sort_unstable();
            assert_eq!(names, expected, "{source}");
        };
        check("vfat", "8:1", "/dev/sda1", &["sda"]);
        check("ext4", "8:17", "/dev/root", &["sdb"]);
        check("ext4", "253:1", "/dev/mapper/vg-home", &["sda"]);
        check("btrfs", "0:30", "/dev/mapper/crypt", &["sda", "sdb"]);
        check("btrfs", "0:31", "/dev/sda1", &["sda"]);
        check("zfs", "0:32", "tank/photos", &["sdc"]);
        check("zfs", "0:33", "other", &[]);
        check("ext4", "8:49", "/dev/sdd1", &[]);
    }
}
