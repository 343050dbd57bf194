//! Files on Windows. A new file gets the access rights of its folder, and the folders of a user's profile are closed
//! to other accounts. A library in another place keeps the rights that it has there.

use std::fs::{self, File, FileType, OpenOptions};
use std::io;
use std::os::windows::fs::{FileExt, MetadataExt};
use std::os::windows::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use winapi_util::{AsHandleRef, Handle};
use windows_sys::Win32::System::Threading::{
    GetCurrentThread, SetThreadPriority, THREAD_PRIORITY_BELOW_NORMAL,
};

use super::{FileId, SpecialFile};

/// Options for writing a file.
pub fn private_file() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true);
    options
}

/// Creates a folder and those above it.
///
/// # Errors
/// The system's error.
pub fn create_private_folder(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)
}

/// Checks that `folder` exists. Its access rights stay as they are.
///
/// # Errors
/// The system's error.
pub fn restrict_access(folder: &Path) -> io::Result<()> {
    fs::metadata(folder).map(drop)
}

/// Checks that `path` exists. It has the access rights of its folder already.
///
/// # Errors
/// The system's error.
pub fn inherit_access(path: &Path, _folder: &Path) -> io::Result<()> {
    fs::metadata(path).map(drop)
}

/// Removes the right to write a file.
///
/// # Errors
/// The system's error.
pub fn make_read_only(file: &File) -> io::Result<()> {
    let mut permissions = file.metadata()?.permissions();
    permissions.set_readonly(true);
    file.set_permissions(permissions)
}

/// Does nothing, because Windows takes no advice about a file that is open already.
pub fn drop_cached(_: &File) {}

/// The result of [`changed_ns`] for the start of 1970.
pub const CHANGED_NS_AT_1970: i128 = 11_644_473_600 * 1_000_000_000;

/// When a file was created, in nanoseconds since 1601. The standard library cannot read the time of its last change.
pub fn changed_ns(found: &fs::Metadata) -> i128 {
    i128::from(found.creation_time()) * 100
}

/// NTFS cannot share blocks between files.
///
/// # Errors
/// Always.
pub fn clone_file(_from: &File, _to: &Path) -> io::Result<File> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Makes new, renamed and deleted names in a folder durable.
///
/// # Errors
/// The system's error.
pub fn sync_folder(folder: &Path) -> io::Result<()> {
    use std::os::windows::fs::OpenOptionsExt;
    /// Without this flag a folder cannot be opened.
    const FILE_FLAG_BACKUP_SEMANTICS: u32 = 0x0200_0000;
    let mut options = OpenOptions::new();
    options.write(true).custom_flags(FILE_FLAG_BACKUP_SEMANTICS);
    match options.open(folder).and_then(|folder| folder.sync_all()) {
        // Shares and some file systems cannot sync a folder, and users may not open `C:\` for writing:
        // ERROR_INVALID_FUNCTION, ERROR_ACCESS_DENIED, ERROR_NOT_SUPPORTED, ERROR_INVALID_PARAMETER.
        Err(error) if matches!(error.raw_os_error(), Some(1 | 5 | 50 | 87)) => Ok(()),
        result => result,
    }
}

/// Fills `bytes` from `offset` on. Several threads may do this at once.
///
/// # Errors
/// The system's error, or the file ends before.
pub fn read_exact_at(file: &File, bytes: &mut [u8], offset: u64) -> io::Result<()> {
    let mut done = 0;
    while done < bytes.len() {
        match file.seek_read(&mut bytes[done..], offset + done as u64)? {
            0 => return Err(io::ErrorKind::UnexpectedEof.into()),
            read => done += read,
        }
    }
    Ok(())
}

/// Writes `bytes` at `offset`.
///
/// # Errors
/// The system's error.
pub fn write_all_at(file: &File, bytes: &[u8], offset: u64) -> io::Result<()> {
    let mut done = 0;
    while done < bytes.len() {
        match file.seek_write(&bytes[done..], offset + done as u64)? {
            0 => return Err(io::ErrorKind::WriteZero.into()),
            written => done += written,
        }
    }
    Ok(())
}

/// The id of an open file.
///
/// # Errors
/// The system's error.
pub fn file_id(file: &File) -> io::Result<FileId> {
    id_of(file)
}

/// The id of the file or folder at `path`.
///
/// # Errors
/// The system's error.
pub fn file_id_at(path: &Path) -> io::Result<FileId> {
    id_of(Handle::from_path_any(path)?)
}

fn id_of(handle: impl AsHandleRef) -> io::Result<FileId> {
    let found = winapi_util::file::information(handle)?;
    Ok(FileId {
        device: found.volume_serial_number(),
        inode: found.file_index(),
    })
}

/// Folders contain no pipes, sockets or devices here.
pub fn special_file(_: FileType) -> Option<SpecialFile> {
    None
}

/// The path with these bytes. `None` if they are not UTF-8.
pub fn path_from_bytes(bytes: Vec<u8>) -> Option<PathBuf> {
    String::from_utf8(bytes).ok().map(PathBuf::from)
}

#[expect(unsafe_code, reason = "the standard library does not wrap these calls")]
pub(super) fn lower_thread_priority() {
    // SAFETY: The handle of the current thread is always valid, and need not be closed.
    unsafe { SetThreadPriority(GetCurrentThread(), THREAD_PRIORITY_BELOW_NORMAL) };
}

/// A command for a helper program, without a console window. `gently`: it leaves the processor to other programs.
pub fn command(program: &Path, gently: bool) -> Command {
    const CREATE_NO_WINDOW: u32 = 0x0800_0000;
    const IDLE_PRIORITY_CLASS: u32 = 0x40;
    let mut command = Command::new(program);
    command.creation_flags(CREATE_NO_WINDOW | if gently { IDLE_PRIORITY_CLASS } else { 0 });
    command
}

/// Whether reading the file would download it, from OneDrive or iCloud for example. Such a file keeps its length and
/// its times.
pub fn has_online_only_mark(found: &fs::Metadata) -> bool {
    const OFFLINE: u32 = 0x1000;
    const RECALL_ON_DATA_ACCESS: u32 = 0x40_0000;
    found.file_attributes() & (OFFLINE | RECALL_ON_DATA_ACCESS) != 0
}

/// The name of this machine, if it is known.
pub fn host_name() -> Option<String> {
    std::env::var("COMPUTERNAME").ok()
}
