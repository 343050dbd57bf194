//! What differs between operating systems: access rights, the identity of files, reads and writes at a position,
//! paths as bytes, disks, signals and the library's socket. Each system has a file with the same functions.
//! Decisions that need no call to the system are methods of [`System`], so that every system can test all of them.

mod disks;
mod memory;
mod names;
mod priority;
#[cfg(feature = "tokio")]
mod signals;
#[cfg(feature = "tokio")]
pub mod socket;
mod system;
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;
pub(crate) mod windows_rules;

pub use disks::{
    Disk, DiskRelation, compare_disks, connected_disks, disk_of, is_mounted, is_same_file_system,
    mount_point, mount_points,
};
#[cfg(feature = "tokio")]
pub use signals::StopSignals;
#[cfg(unix)]
use unix as native;
#[cfg(windows)]
use windows as native;

pub use memory::{limit_freed_memory, release_freed_memory};
pub use names::is_reserved_name;
pub use native::{
    CHANGED_NS_AT_1970, changed_ns, clone_file, command, create_private_folder, drop_cached,
    file_id, file_id_at, has_online_only_mark, host_name, inherit_access, make_read_only,
    path_from_bytes, private_file, read_exact_at, restrict_access, special_file, sync_folder,
    write_all_at,
};
pub use priority::{lower_thread_priority, spawn_at_usual_priority};
pub use system::{System, bundled_folders};

/// Whether [`changed_ns`] changes with each write. On Windows a program can write without leaving a trace.
pub fn records_each_write() -> bool {
    !cfg!(windows) && !windows_rules::are_on()
}

/// Whether reading a file would download it, from OneDrive or iCloud for example.
pub fn is_online_only(path: &std::path::Path) -> bool {
    path.metadata()
        .is_ok_and(|found| has_online_only_mark(&found))
}

/// Identifies a file or folder, whatever its name is. A copy has another id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileId {
    /// The file system. It may change when the disk is mounted again.
    pub device: u64,
    /// The number of the file in its file system.
    pub inode: u64,
}

/// An entry of a folder that is no file, folder or link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpecialFile {
    /// A named pipe.
    Pipe,
    /// A socket.
    Socket,
    /// A block or character device.
    Device,
}
