//! Disks on macOS: volumes with their UUIDs, and shares.

use std::ffi::{CString, OsString, c_char};
use std::io;
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::path::{Path, PathBuf};

use super::{Disk, share_id};

/// The volume with people's files. Its folders, such as `/Users`, appear directly below `/`.
const DATA_VOLUME: &str = "/System/Volumes/Data";

pub(super) fn connected() -> Vec<Disk> {
    let mounts = mounts().into_iter();
    let for_people = mounts.filter(|mount| point(mount).starts_with("/Volumes"));
    for_people.map(|mount| disk(&mount)).collect()
}

/// The disk of a canonical path.
pub(super) fn around(real: &Path) -> io::Result<Disk> {
    let mounts = mounts();
    let above = mounts.iter().filter(|mount| real.starts_with(point(mount)));
    let mount = above.max_by_key(|mount| point(mount).as_os_str().len());
    let mut found = disk(mount.ok_or(io::ErrorKind::NotFound)?);
    // The system's own volume is a snapshot, whose UUID changes with each update of macOS.
    if found.root == Path::new("/") {
        found.id = uuid(DATA_VOLUME.as_ref()).or(found.id);
    }
    Ok(found)
}

pub(super) fn mounted_at(at: &Path) -> Option<Disk> {
    let mount = mounts().into_iter().find(|mount| point(mount) == at);
    mount.map(|mount| disk(&mount))
}

pub(super) fn mount_points() -> Vec<PathBuf> {
    mounts().iter().map(point).collect()
}

/// The ids of the files say all that is known here.
pub(super) fn are_on_one_device(_: &Path, _: &Path) -> bool {
    false
}

fn disk(mount: &libc::statfs) -> Disk {
    let root = point(mount);
    let is_share = mount.f_flags & libc::MNT_LOCAL.cast_unsigned() == 0;
    let id = if is_share {
        Some(share_id(&text(&mount.f_mntfromname).to_string_lossy()))
    } else {
        uuid(&root)
    };
    Disk {
        root,
        id,
        may_hang: is_share,
    }
}

/// All mounts as the kernel remembers them, so no server is asked.
#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn mounts() -> Vec<libc::statfs> {
    // SAFETY: Without a buffer, the call only counts.
    let count = unsafe { libc::getfsstat(std::ptr::null_mut(), 0, libc::MNT_NOWAIT) };
    let mut mounts = Vec::<libc::statfs>::with_capacity(usize::try_from(count).unwrap_or(0));
    let bytes = i32::try_from(mounts.capacity() * size_of::<libc::statfs>()).unwrap_or(0);
    // SAFETY: The buffer has room for `bytes`, and the call returns how many entries it has written.
    unsafe {
        let written = libc::getfsstat(mounts.as_mut_ptr(), bytes, libc::MNT_NOWAIT);
        mounts.set_len(usize::try_from(written).unwrap_or(0).min(mounts.capacity()));
    }
    mounts
}

#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
fn uuid(root: &Path) -> Option<String> {
    let path = CString::new(root.as_os_str().as_bytes()).ok()?;
    let mut wanted = libc::attrlist {
        bitmapcount: libc::ATTR_BIT_MAP_COUNT,
        reserved: 0,
        commonattr: 0,
        volattr: libc::ATTR_VOL_INFO | libc::ATTR_VOL_UUID,
        dirattr: 0,
        fileattr: 0,
        forkattr: 0,
    };
    // The answer is its length in four bytes, and then the UUID.
    let mut answer = [0_u8; 20];
    // SAFETY: `path` ends with a zero, and `answer` has the length that the call is told.
    let result = unsafe {
        let (wanted, buffer) = ((&raw mut wanted).cast(), answer.as_mut_ptr().cast());
        libc::getattrlist(path.as_ptr(), wanted, buffer, answer.len(), 0)
    };
    let uuid = &answer[4..];
    let is_known = result == 0 && uuid.iter().any(|byte| *byte != 0);
    is_known.then(|| format!("volume:{}", hex::encode(uuid)))
}

fn point(mount: &libc::statfs) -> PathBuf {
    text(&mount.f_mntonname).into()
}

fn text(field: &[c_char]) -> OsString {
    let bytes = field.iter().map(|letter| letter.cast_unsigned());
    OsString::from_vec(bytes.take_while(|byte| *byte != 0).collect())
}
