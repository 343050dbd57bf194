//! Disks on Windows: volumes with their serial numbers, and shares.

use std::ffi::OsString;
use std::fs::{File, OpenOptions};
use std::io;
use std::os::windows::ffi::{OsStrExt, OsStringExt};
use std::os::windows::fs::OpenOptionsExt;
use std::os::windows::io::AsRawHandle;
use std::path::{Component, Path, PathBuf, Prefix};
use std::ptr::{null, null_mut};

use windows_sys::Win32::NetworkManagement::WNet::WNetGetConnectionW;
use windows_sys::Win32::Storage::FileSystem::{
    GetDriveTypeW, GetVolumeInformationW, GetVolumeNameForVolumeMountPointW, GetVolumePathNameW,
    IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS,
};
use windows_sys::Win32::System::IO::DeviceIoControl;
use windows_sys::Win32::System::Ioctl::IOCTL_STORAGE_GET_DEVICE_NUMBER;

use super::{Disk, Hardware, share_id};

/// What `GetDriveTypeW` returns for a letter that is not in use, and for a share.
const DRIVE_NO_ROOT_DIR: u32 = 1;
const DRIVE_REMOTE: u32 = 4;

/// The room for a path that the system writes, in UTF-16 units.
const PATH_UNITS: u32 = 32_768;

/// Each letter is asked, because Wine's list of the used ones lacks drives that were connected after its start.
pub(super) fn connected() -> Vec<Disk> {
    ('A'..='Z').filter_map(drive).collect()
}

/// The disk at a drive letter. `None` for a free letter, and for a card reader without a card.
fn drive(letter: char) -> Option<Disk> {
    let root = PathBuf::from(format!("{letter}:\\"));
    let kind = drive_type(&root);
    if kind == DRIVE_NO_ROOT_DIR {
        return None;
    }
    if kind == DRIVE_REMOTE {
        return Some(Disk {
            id: share_of(letter).as_deref().map(share_id),
            root,
            may_hang: true,
        });
    }
    let disk = volume(root);
    (disk.id.is_some() || disk.root.is_dir()).then_some(disk)
}

/// The disk of a canonical path. That of a share names the server, also if the share has a drive letter.
pub(super) fn around(real: &Path) -> io::Result<Disk> {
    if let Some(Component::Prefix(prefix)) = real.components().next()
        && let Prefix::VerbatimUNC(server, name) | Prefix::UNC(server, name) = prefix.kind()
    {
        let source = format!("{}/{}", server.display(), name.display());
        return Ok(Disk {
            root: real.ancestors().last().unwrap_or(real).to_owned(),
            id: Some(share_id(&source)),
            may_hang: true,
        });
    }
    // A volume can also be mounted in a folder. Its root has to be spelled as the path is.
    let top = volume_path(real)?.canonicalize()?;
    let root = real.ancestors().find(|one| *one == top);
    let root = root.or(real.ancestors().last()).unwrap_or(real);
    Ok(volume(root.to_owned()))
}

pub(super) fn mounted_at(point: &Path) -> Option<Disk> {
    around(point).ok().filter(|disk| disk.root == point)
}

/// A folder in which a volume is mounted is a link, and searches follow none.
pub(super) fn mount_points() -> Vec<PathBuf> {
    Vec::new()
}

/// The ids of the files say all that is known here.
pub(super) fn are_on_one_device(_: &Path, _: &Path) -> bool {
    false
}

/// What the volume of a canonical path lies on, by the numbers that Disk Management shows.
pub(super) fn hardware(real: &Path) -> Hardware {
    if around(real).is_ok_and(|disk| disk.may_hang) {
        return Hardware::NoDisk;
    }
    let Some(volume) = open_volume(real) else {
        return Hardware::Unknown;
    };
    // `VOLUME_DISK_EXTENTS` is a count and padding, and then six words for each extent. The first is its disk.
    let extents = control(&volume, IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS).unwrap_or_default();
    let mut numbers = Vec::from_iter(extents.iter().skip(2).step_by(6).copied());
    numbers.truncate(extents.first().map_or(0, |count| *count as usize));
    if numbers.is_empty() {
        // Not every driver lists extents. `STORAGE_DEVICE_NUMBER` is a type, the disk and the partition.
        let device = control(&volume, IOCTL_STORAGE_GET_DEVICE_NUMBER);
        numbers.extend(device.map(|words| words[1]));
    }
    Hardware::of(numbers.iter().map(u32::to_string))
}

/// Opens the volume of a path only to ask about it, which needs no administrator.
#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn open_volume(real: &Path) -> Option<File> {
    let top = wide(&volume_path(real).ok()?);
    let mut name = vec![0; PATH_UNITS as usize];
    // SAFETY: `top` ends with a zero, and `name` has the length that the call is told.
    if unsafe { GetVolumeNameForVolumeMountPointW(top.as_ptr(), name.as_mut_ptr(), PATH_UNITS) }
        == 0
    {
        return None;
    }
    let name = text(&name).into_string().ok()?;
    // With its last backslash, the name would mean the volume's topmost folder.
    let device = name.trim_end_matches('\\');
    OpenOptions::new().access_mode(0).open(device).ok()
}

/// Sends a request without input to a volume, and returns the answer in words of four bytes.
#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn control(volume: &File, code: u32) -> Option<Vec<u32>> {
    const WORDS: u32 = 1024;
    let mut answer = vec![0_u32; WORDS as usize];
    let mut written = 0;
    // SAFETY: The handle is open, and `answer` has the length in bytes that the call is told.
    let has_answered = unsafe {
        let buffer = answer.as_mut_ptr().cast();
        DeviceIoControl(
            volume.as_raw_handle(),
            code,
            null(),
            0,
            buffer,
            WORDS * 4,
            &raw mut written,
            null_mut(),
        )
    } != 0;
    has_answered.then_some(answer)
}

#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn volume(root: PathBuf) -> Disk {
    // The call needs a backslash at the end.
    let name = wide(&root.join(""));
    let mut serial = 0;
    // SAFETY: `name` ends with a zero. The call writes only into `serial`, because all other pointers are null.
    let is_known = unsafe {
        let none = null_mut();
        GetVolumeInformationW(
            name.as_ptr(),
            null_mut(),
            0,
            &raw mut serial,
            none,
            none,
            null_mut(),
            0,
        )
    } != 0;
    // The number is written as Windows shows it, and as Linux does for FAT and exFAT.
    let id = format!("volume:{:04X}-{:04X}", serial >> 16, serial & 0xffff);
    Disk {
        root,
        id: (is_known && serial != 0).then_some(id),
        may_hang: false,
    }
}

#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn volume_path(path: &Path) -> io::Result<PathBuf> {
    let name = wide(path);
    let mut found = vec![0; PATH_UNITS as usize];
    // SAFETY: `name` ends with a zero, and `found` has the length that the call is told.
    if unsafe { GetVolumePathNameW(name.as_ptr(), found.as_mut_ptr(), PATH_UNITS) } == 0 {
        return Err(io::Error::last_os_error());
    }
    Ok(text(&found).into())
}

#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn drive_type(root: &Path) -> u32 {
    let name = wide(root);
    // SAFETY: `name` ends with a zero.
    unsafe { GetDriveTypeW(name.as_ptr()) }
}

/// The share that a drive letter stands for. The system knows that without asking the server.
#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn share_of(letter: char) -> Option<String> {
    let name = wide(format!("{letter}:").as_ref());
    let mut found = vec![0; PATH_UNITS as usize];
    let mut length = PATH_UNITS;
    // SAFETY: `name` ends with a zero, and `found` has the length that the call is told.
    let error = unsafe { WNetGetConnectionW(name.as_ptr(), found.as_mut_ptr(), &raw mut length) };
    text(&found).into_string().ok().filter(|_| error == 0)
}

fn wide(path: &Path) -> Vec<u16> {
    path.as_os_str().encode_wide().chain([0]).collect()
}

fn text(units: &[u16]) -> OsString {
    let end = units.iter().position(|unit| *unit == 0);
    OsString::from_wide(&units[..end.unwrap_or(units.len())])
}
