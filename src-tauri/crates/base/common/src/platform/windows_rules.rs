//! Makes a local build on Linux follow Windows' rules for files, if `KINFOLIO_WINDOWS_RULES` is `on`. Wine does not
//! enforce all of them. `docs/internals/platforms.md` lists them.

use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::{env, fs, io};

use super::Disk;

/// A virus scanner is in the way of one in this many attempts.
const SCANNER_PERIOD: u32 = 4;

pub(crate) fn are_on() -> bool {
    static IS_SET: LazyLock<bool> =
        LazyLock::new(|| env::var_os("KINFOLIO_WINDOWS_RULES").is_some_and(|value| value == "on"));
    cfg!(all(feature = "testing", target_os = "linux")) && *IS_SET
}

/// The drive at a folder. A folder `E` is one while a file `E.volume` lies beside it, which holds its serial number or
/// nothing. So a test can plug a disk in by renaming a folder, without the right to mount.
pub(crate) fn drive_at(folder: &Path) -> Option<Disk> {
    if !are_on() {
        return None;
    }
    let serial = fs::read_to_string(folder.with_added_extension("volume")).ok()?;
    Some(Disk {
        root: folder.to_owned(),
        id: (!serial.is_empty()).then(|| format!("volume:{serial}")),
        may_hang: false,
    })
}

/// The physical disk of a drive. Each drive has its own, unless a file `E.disk` beside it names one, as for two
/// partitions. If that file is empty, the system cannot tell the disk.
pub(crate) fn physical_disk(drive: &Disk) -> Option<String> {
    let named = fs::read_to_string(drive.root.with_added_extension("disk"));
    Some(named.unwrap_or_else(|_| drive.root.display().to_string())).filter(|name| !name.is_empty())
}

/// The drive that a canonical path is on.
pub(crate) fn drive_of(real: &Path) -> Option<Disk> {
    real.ancestors().find_map(drive_at)
}

/// When a file was created. On Windows, that takes the place of the time of its last change. So a file keeps all its
/// times when OneDrive removes its content from the disk.
#[cfg(unix)]
pub(crate) fn created_ns(found: &fs::Metadata) -> Option<i128> {
    let created = are_on().then(|| found.created())?.ok()?;
    let since = created.duration_since(std::time::UNIX_EPOCH).ok()?;
    since.as_nanos().try_into().ok()
}

/// Fails if Windows might refuse to rename or delete this now.
pub(crate) fn check_change(path: &Path) -> io::Result<()> {
    thread_local!(static ATTEMPTS: Cell<u32> = const { Cell::new(0) });
    if !are_on() {
        return Ok(());
    }
    ATTEMPTS.set((ATTEMPTS.get() + 1) % SCANNER_PERIOD);
    let held = open_file_in(path).or_else(|| (ATTEMPTS.get() == 0).then(|| path.to_owned()));
    held.map_or(Ok(()), |file| {
        Err(io::Error::new(
            io::ErrorKind::ResourceBusy,
            format!("{} is in use", file.display()),
        ))
    })
}

/// A file in `folder` that this process has opened or mapped.
fn open_file_in(folder: &Path) -> Option<PathBuf> {
    let folder = folder.is_dir().then(|| folder.canonicalize())?.ok()?;
    let open = fs::read_dir("/proc/self/fd")
        .ok()?
        .filter_map(|entry| entry.ok()?.path().read_link().ok());
    let maps = fs::read_to_string("/proc/self/maps").unwrap_or_default();
    let mapped = maps
        .lines()
        .filter_map(|line| Some(PathBuf::from(&line[line.find('/')?..])));
    open.chain(mapped)
        .find(|file| file.starts_with(&folder) && file.is_file())
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use super::*;

    #[test]
    fn open_and_mapped_files_are_found() {
        let folder = tempfile::tempdir().unwrap();
        let file = fs::File::create(folder.path().join("log")).unwrap();
        assert!(open_file_in(folder.path()).unwrap().ends_with("log"));
        drop(file);
        assert_eq!(open_file_in(folder.path()), None);
        let program = env::current_exe().unwrap();
        assert_eq!(open_file_in(program.parent().unwrap()), Some(program));
    }
}
