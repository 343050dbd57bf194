//! Disks that fill up, slow ones, and ones with exFAT. Where one cannot be mounted, the test counts as skipped.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::skip;

/// A temporary folder on another file system than the libraries.
///
/// # Panics
/// It cannot be made.
#[must_use]
pub fn other_disk() -> tempfile::TempDir {
    let is_in_memory = std::env::temp_dir().starts_with("/dev/shm");
    tempfile::tempdir_in(if is_in_memory { "/tmp" } else { "/dev/shm" })
        .expect("a temporary folder")
}

/// A file system of its own; unmounted when dropped.
pub struct Disk(PathBuf);

impl Disk {
    /// Mounts it at a folder that it makes.
    #[must_use]
    pub fn mount(at: &Path, size: &str) -> Option<Self> {
        std::fs::create_dir(at).expect("a new folder");
        run_or_skip(
            "mount",
            &["-t", "tmpfs", "-o", &format!("size={size}"), "kinfolio"],
            at,
        )?;
        Some(Self(at.to_path_buf()))
    }

    /// Connects a disk with the files of `content`, which is on [another disk](other_disk), at a folder that stays
    /// behind empty. The files are still there when it is connected again.
    #[must_use]
    pub fn plug(content: &Path, at: &Path) -> Option<Self> {
        std::fs::create_dir_all(at).expect("a folder");
        run_or_skip("mount", &["--bind", &content.to_string_lossy()], at)?;
        Some(Self(at.to_path_buf()))
    }

    /// Mounts a new XFS disk, which can clone files, at a folder that it makes.
    #[must_use]
    pub fn xfs(at: &Path) -> Option<Self> {
        let image = at.with_extension("img");
        std::fs::create_dir(at).expect("a new folder");
        run_or_skip("truncate", &["-s", "320M"], &image)?;
        run_or_skip("mkfs.xfs", &["-q", "-m", "reflink=1"], &image)?;
        run_or_skip("mount", &["-o", "loop", &image.to_string_lossy()], at)?;
        Some(Self(at.to_path_buf()))
    }

    /// Where it is.
    #[must_use]
    pub fn at(&self) -> &Path {
        &self.0
    }

    /// Gives it another size.
    ///
    /// # Panics
    /// The system refuses.
    pub fn grow(&self, size: &str) {
        run("mount", &["-o", &format!("remount,size={size}")], &self.0)
            .expect("a file system that grows");
    }

    /// Lets nothing be written to it any more.
    ///
    /// # Panics
    /// The system refuses.
    pub fn make_read_only(&self) {
        run("mount", &["-o", "remount,ro"], &self.0).expect("no file is open for writing");
    }

    /// Mounts a new exFAT disk at a folder that it makes. Only its owner can open it.
    #[must_use]
    pub fn exfat(at: &Path) -> Option<Self> {
        let image = at.with_extension("img");
        std::fs::create_dir(at).expect("a new folder");
        run_or_skip("truncate", &["-s", "64M"], &image)?;
        run_or_skip("mkfs.exfat", &[], &image)?;
        let image = image.to_string_lossy();
        let how = ["-t", "exfat-fuse", "-o", "loop,umask=077", &image];
        run_or_skip("mount", &how, at)?;
        Some(Self(at.to_path_buf()))
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Lazily, since a failing test may have left a process on it.
        let _ = run("umount", &["-l"], &self.0);
    }
}

/// A folder whose files are read slowly, as long as this is there.
pub struct Slow(PathBuf);

impl Slow {
    /// Lets no more than so many bytes of `folder` be read in a second.
    #[must_use]
    pub fn reading(folder: &Path, bytes: u32) -> Option<Self> {
        let rate = format!("--read-rate={bytes}");
        let over = folder.to_string_lossy();
        run_or_skip(
            "bindfs",
            &["--multithreaded", "-o", "nonempty", &rate, &over],
            folder,
        )?;
        Some(Self(folder.to_path_buf()))
    }
}

impl Drop for Slow {
    fn drop(&mut self) {
        let _ = run("umount", &["-l"], &self.0);
    }
}

fn run_or_skip(program: &str, args: &[&str], last: &Path) -> Option<()> {
    run(program, args, last)
        .map_err(|why| skip::because(&format!("{program} fails here: {why}")))
        .ok()
}

/// Makes the rights of files apply to this thread and all that it starts, even if it runs as root.
///
/// # Panics
/// The system refuses.
#[cfg(target_os = "linux")]
pub fn obey_file_rights() {
    use caps::{CapSet, Capability};

    for right in [
        Capability::CAP_DAC_OVERRIDE,
        Capability::CAP_DAC_READ_SEARCH,
    ] {
        for set in [CapSet::Effective, CapSet::Inheritable] {
            caps::drop(None, set, right).expect("a thread may give up capabilities");
        }
        // A program that root starts would get it back. For other users this fails, and is not needed.
        let _ = caps::drop(None, CapSet::Bounding, right);
    }
}

/// Makes a file look as if it were only in OneDrive, to a program that follows Windows' rules.
///
/// # Panics
/// The system refuses.
pub fn mark_online_only(file: &Path) {
    run("chmod", &["+t"], file).expect("a file of this test");
}

fn run(program: &str, args: &[&str], last: &Path) -> Result<(), String> {
    if !cfg!(target_os = "linux") {
        return Err("tests mount disks only on Linux".to_owned());
    }
    let output = Command::new(program).args(args).arg(last).output();
    match output {
        Ok(output) if output.status.success() => Ok(()),
        Ok(output) => Err(String::from_utf8_lossy(&output.stderr).into_owned()),
        Err(error) => Err(error.to_string()),
    }
}

/// Fills the file system that holds `path` until `left` bytes are free.
///
/// # Panics
/// It cannot be written at all.
pub fn fill(path: &Path, left: u64) {
    let mut file = std::fs::File::options()
        .create(true)
        .append(true)
        .open(path)
        .expect("a file");
    while file.write_all(&[0; 4096]).is_ok() {}
    let length = file.metadata().expect("a file").len();
    file.set_len(length.saturating_sub(left))
        .expect("a shorter file");
}
