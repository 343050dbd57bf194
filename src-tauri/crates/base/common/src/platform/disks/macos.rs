//! Disks on macOS: volumes with their UUIDs, and shares.

use std::ffi::{CStr, CString, OsString, c_char, c_void};
use std::io;
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::path::{Path, PathBuf};

use super::{Disk, Hardware, share_id};

/// The volume with people's files. Its folders, such as `/Users`, appear directly below `/`.
const DATA_VOLUME: &str = "/System/Volumes/Data";

/// `kIORegistryIterateRecursively | kIORegistryIterateParents`
const ALL_ANCESTORS: u32 = 1 | 2;

/// An `io_object_t`. Zero means none.
type Object = u32;

#[expect(unsafe_code, reason = "libc does not declare these calls")]
#[link(name = "IOKit", kind = "framework")]
unsafe extern "C" {
    fn IOBSDNameMatching(port: u32, options: u32, name: *const c_char) -> *mut c_void;
    fn IOServiceGetMatchingService(port: u32, matching: *mut c_void) -> Object;
    fn IORegistryEntryCreateIterator(
        entry: Object,
        plane: *const c_char,
        options: u32,
        iterator: *mut Object,
    ) -> i32;
    fn IOIteratorNext(iterator: Object) -> Object;
    fn IOObjectConformsTo(object: Object, class: *const c_char) -> u32;
    fn IORegistryEntryGetRegistryEntryID(entry: Object, id: *mut u64) -> i32;
    fn IOObjectRelease(object: Object) -> i32;
}

pub(super) fn connected() -> Vec<Disk> {
    let mounts = mounts().into_iter();
    let for_people = mounts.filter(|mount| point(mount).starts_with("/Volumes"));
    for_people.map(|mount| disk(&mount)).collect()
}

/// The disk of a canonical path.
pub(super) fn around(real: &Path) -> io::Result<Disk> {
    let mounts = mounts();
    let mut found = disk(mount_of(&mounts, real).ok_or(io::ErrorKind::NotFound)?);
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

/// What the volume of a canonical path lies on. The name of its device does not tell, because an APFS container looks
/// like a disk of its own: `disk3s5` can be on `disk0`.
pub(super) fn hardware(real: &Path) -> Hardware {
    let mounts = mounts();
    let Some(mount) = mount_of(&mounts, real) else {
        return Hardware::Unknown;
    };
    if is_share(mount) {
        return Hardware::NoDisk;
    }
    // The source is `/dev/disk3s5`, or has the form `exfat://disk4s1/Name`.
    let source = text(&mount.f_mntfromname);
    let source = source.to_string_lossy();
    let device = source.split('/').find(|part| part.starts_with("disk"));
    let device = device.and_then(|name| CString::new(name).ok());
    Hardware::of(device.map(|name| drivers_above(&name)).unwrap_or_default())
}

/// The ids of the disks' drivers among the ancestors of a device in the I/O Registry. Each physical disk has one.
#[expect(unsafe_code, reason = "the standard library does not wrap these calls")]
fn drivers_above(device: &CStr) -> Vec<String> {
    let mut drivers = Vec::new();
    // SAFETY: All names end with a zero, and port 0 is the default one. The search consumes its dictionary and accepts
    // a null one. Each object that a call returns is released once, after its last use.
    unsafe {
        let media = IOServiceGetMatchingService(0, IOBSDNameMatching(0, 0, device.as_ptr()));
        if media == 0 {
            return drivers;
        }
        let mut ancestors = 0;
        if IORegistryEntryCreateIterator(
            media,
            c"IOService".as_ptr(),
            ALL_ANCESTORS,
            &raw mut ancestors,
        ) == 0
        {
            while let ancestor @ 1.. = IOIteratorNext(ancestors) {
                let mut id = 0;
                if IOObjectConformsTo(ancestor, c"IOBlockStorageDriver".as_ptr()) != 0
                    && IORegistryEntryGetRegistryEntryID(ancestor, &raw mut id) == 0
                {
                    drivers.push(id.to_string());
                }
                IOObjectRelease(ancestor);
            }
            IOObjectRelease(ancestors);
        }
        IOObjectRelease(media);
    }
    drivers
}

fn mount_of<'a>(mounts: &'a [libc::statfs], real: &Path) -> Option<&'a libc::statfs> {
    let above = mounts.iter().filter(|mount| real.starts_with(point(mount)));
    above.max_by_key(|mount| point(mount).as_os_str().len())
}

fn is_share(mount: &libc::statfs) -> bool {
    mount.f_flags & libc::MNT_LOCAL.cast_unsigned() == 0
}

fn disk(mount: &libc::statfs) -> Disk {
    let root = point(mount);
    let is_share = is_share(mount);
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
