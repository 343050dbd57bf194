//! What differs between operating systems: access rights, the identity of files, reads and writes at a position,
//! paths as bytes, disks, signals and the library's socket. Each system has a file with the same functions.

mod disks;
#[cfg(feature = "tokio")]
mod signals;
#[cfg(feature = "tokio")]
pub mod socket;
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

pub use disks::{is_same_file_system, mounted_disks};
#[cfg(feature = "tokio")]
pub use signals::StopSignals;
#[cfg(unix)]
use unix as system;
#[cfg(windows)]
use windows as system;

pub use system::{
    create_private_folder, file_id, file_id_at, host_name, inherit_access, make_read_only,
    path_from_bytes, private_file, read_exact_at, restrict_access, special_file, sync_folder,
    write_all_at,
};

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
