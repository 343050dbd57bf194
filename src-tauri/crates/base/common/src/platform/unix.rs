//! Files on Linux and macOS.

use std::ffi::OsString;
use std::fs::{self, DirBuilder, File, FileType, Metadata, OpenOptions, Permissions};
use std::io;
use std::os::unix::ffi::OsStringExt;
use std::os::unix::fs::{
    DirBuilderExt, FileExt, FileTypeExt, MetadataExt, OpenOptionsExt, PermissionsExt, lchown,
};
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{FileId, SpecialFile};

/// The access rights of all accounts except the owner.
const OTHERS: u32 = 0o077;

/// Options for writing a file. If they create it, only its owner can open it.
pub fn private_file() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true).mode(0o600);
    options
}

/// Creates a folder and those above it, so that only the owner can open them.
///
/// # Errors
/// The system's error.
pub fn create_private_folder(folder: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(folder)
}

/// Removes the access of other accounts to `folder`. Then they cannot read anything in it, whatever the modes of the
/// files inside.
///
/// # Errors
/// It belongs to another account, or its file system has no access rights.
pub fn restrict_access(folder: &Path) -> io::Result<()> {
    let mode = || Ok::<_, io::Error>(fs::metadata(folder)?.permissions().mode() & 0o7777);
    let before = mode()?;
    if before & OTHERS == 0 {
        return Ok(());
    }
    fs::set_permissions(folder, Permissions::from_mode(before & !OTHERS))?;
    // Some file systems, such as those of memory cards, accept the change but do not apply it.
    match mode()? & OTHERS {
        0 => Ok(()),
        _ => Err(io::Error::new(
            io::ErrorKind::Unsupported,
            "its file system does not support access rights",
        )),
    }
}

/// Gives a file or folder the group of `folder` with its rights, and closes it to accounts outside its group. Does
/// nothing if everybody may write to both: that is how PCs without a common group share a folder.
///
/// # Errors
/// It belongs to another account, or its file system has no access rights.
pub fn inherit_access(path: &Path, folder: &Path) -> io::Result<()> {
    let own = fs::symlink_metadata(path)?;
    let above = fs::metadata(folder)?;
    if own.is_symlink() || own.mode() & above.mode() & 0o002 != 0 {
        return Ok(());
    }
    // Only its members can give a file to a group.
    let has_group = own.gid() == above.gid() || lchown(path, None, Some(above.gid())).is_ok();
    let inherited = match (has_group, own.is_dir()) {
        (true, true) => above.mode() & 0o2070,
        (true, false) => above.mode() & 0o060,
        (false, _) => 0,
    };
    let mode = (own.mode() & 0o7770) | inherited;
    if mode == own.mode() & 0o7777 {
        return Ok(());
    }
    fs::set_permissions(path, Permissions::from_mode(mode))
}

/// Removes the right to write a file.
///
/// # Errors
/// The system's error.
pub fn make_read_only(file: &File) -> io::Result<()> {
    file.set_permissions(Permissions::from_mode(0o444))
}

/// Tells the system that nobody will read a synced file soon, so that its memory serves for the next one.
pub fn drop_cached(file: &File) {
    // It is only advice.
    #[cfg(target_os = "linux")]
    let _ = rustix::fs::fadvise(file, 0, None, rustix::fs::Advice::DontNeed);
    #[cfg(not(target_os = "linux"))]
    let _ = file;
}

/// Makes new, renamed and deleted names in a folder durable.
///
/// # Errors
/// The system's error.
pub fn sync_folder(folder: &Path) -> io::Result<()> {
    crate::files::sync(&File::open(folder)?)
}

/// Fills `bytes` from `offset` on. Several threads may do this at once.
///
/// # Errors
/// The system's error, or the file ends before.
pub fn read_exact_at(file: &File, bytes: &mut [u8], offset: u64) -> io::Result<()> {
    file.read_exact_at(bytes, offset)
}

/// Writes `bytes` at `offset`.
///
/// # Errors
/// The system's error.
pub fn write_all_at(file: &File, bytes: &[u8], offset: u64) -> io::Result<()> {
    file.write_all_at(bytes, offset)
}

/// The id of an open file.
///
/// # Errors
/// The system's error.
pub fn file_id(file: &File) -> io::Result<FileId> {
    file.metadata().map(|found| id_of(&found))
}

/// The id of the file or folder at `path`.
///
/// # Errors
/// The system's error.
pub fn file_id_at(path: &Path) -> io::Result<FileId> {
    fs::metadata(path).map(|found| id_of(&found))
}

fn id_of(found: &Metadata) -> FileId {
    FileId {
        device: found.dev(),
        inode: found.ino(),
    }
}

/// The result of [`changed_ns`] for the start of 1970.
pub const CHANGED_NS_AT_1970: i128 = 0;

/// When a file or its attributes last changed, in Unix nanoseconds. Programs cannot set this time.
pub fn changed_ns(found: &Metadata) -> i128 {
    if let Some(created_ns) = super::windows_rules::created_ns(found) {
        return created_ns;
    }
    i128::from(found.ctime()) * 1_000_000_000 + i128::from(found.ctime_nsec())
}

/// Creates a private file at `to` that shares the blocks of `from` until one of them is written.
///
/// # Errors
/// They are on different file systems, or on one that cannot do this.
#[cfg(not(target_os = "macos"))]
pub fn clone_file(from: &File, to: &Path) -> io::Result<File> {
    let clone = private_file().read(true).create_new(true).open(to)?;
    rustix::fs::ioctl_ficlone(&clone, from).inspect_err(|_| drop(fs::remove_file(to)))?;
    Ok(clone)
}

/// Creates a private file at `to` that shares the blocks of `from` until one of them is written.
///
/// # Errors
/// They are on different file systems, or on one that cannot do this.
#[cfg(target_os = "macos")]
pub fn clone_file(from: &File, to: &Path) -> io::Result<File> {
    use rustix::fs::{CWD, CloneFlags, fclonefileat};
    // The clone of a locked file would be locked too, and could not be renamed.
    if std::os::macos::fs::MetadataExt::st_flags(&from.metadata()?) != 0 {
        return Err(io::ErrorKind::Unsupported.into());
    }
    fclonefileat(from, CWD, to, CloneFlags::NOOWNERCOPY)?;
    fs::set_permissions(to, Permissions::from_mode(0o600))?;
    private_file().read(true).open(to)
}

/// Which kind of special file this is, if it is a known one.
pub fn special_file(kind: FileType) -> Option<SpecialFile> {
    match kind {
        kind if kind.is_fifo() => Some(SpecialFile::Pipe),
        kind if kind.is_socket() => Some(SpecialFile::Socket),
        kind if kind.is_block_device() || kind.is_char_device() => Some(SpecialFile::Device),
        _ => None,
    }
}

/// The path with these bytes. `None` if the system has no such paths.
pub fn path_from_bytes(bytes: Vec<u8>) -> Option<PathBuf> {
    Some(OsString::from_vec(bytes).into())
}

/// The name of this machine, if it is known.
pub fn host_name() -> Option<String> {
    let name = if cfg!(target_os = "macos") {
        Command::new("/usr/sbin/scutil")
            .args(["--get", "ComputerName"])
            .output()
            .ok()?
            .stdout
    } else {
        fs::read("/etc/hostname").ok()?
    };
    Some(str::from_utf8(&name).ok()?.trim().to_owned())
}

/// On macOS this does nothing, because a lower class of service also slows down disk access.
pub(super) fn lower_thread_priority() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    #[expect(unsafe_code, reason = "the standard library does not wrap these calls")]
    // SAFETY: They take no pointers. On Linux, they apply only to the calling thread.
    unsafe {
        // Beside a usual thread, it gets a tenth of a core.
        const NICE: i32 = 10;
        if libc::getpriority(libc::PRIO_PROCESS, 0) < NICE {
            libc::setpriority(libc::PRIO_PROCESS, 0, NICE);
        }
    }
}

/// A command for a helper program. `gently`: it leaves the processor to other programs.
pub fn command(program: &Path, gently: bool) -> Command {
    if !gently {
        return Command::new(program);
    }
    let mut command = Command::new("nice");
    command.args(["-n", "19"]).arg(program);
    command
}

/// Whether reading the file would download it, from iCloud or OneDrive for example.
#[cfg(target_os = "macos")]
pub fn has_online_only_mark(found: &Metadata) -> bool {
    const SF_DATALESS: u32 = 0x4000_0000;
    std::os::macos::fs::MetadataExt::st_flags(found) & SF_DATALESS != 0
}

/// Whether reading the file would download it. Linux has no mark for that, so tests use the sticky bit.
#[cfg(not(target_os = "macos"))]
pub fn has_online_only_mark(found: &Metadata) -> bool {
    super::windows_rules::are_on() && found.is_file() && found.mode() & 0o1000 != 0
}
