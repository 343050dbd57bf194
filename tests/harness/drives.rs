//! Disks that a story plugs into a PC under any letter, without the right to mount.
//!
//! A disk is a folder, and plugging it in renames that folder. A program that follows Windows' rules takes a folder with
//! a `.volume` file beside it for a drive, with the serial number in that file. So each disk is another file system to
//! it, and its files keep their times, as on a real disk.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};

use tempfile::TempDir;

use crate::library::Household;

/// An external disk, a USB stick or a camera's card. It is unplugged and gone when dropped.
pub struct Drive {
    drawer: TempDir,
    /// Empty if the system tells none.
    serial: String,
    letter: Option<PathBuf>,
}

impl Drive {
    /// An empty one with a serial number of its own.
    #[must_use]
    pub fn blank() -> Self {
        static COUNT: AtomicU32 = AtomicU32::new(1);
        Self::with_serial(&format!(
            "1A2B-{:04X}",
            COUNT.fetch_add(1, Ordering::Relaxed)
        ))
    }

    /// An empty one for which the system tells no serial number.
    #[must_use]
    pub fn without_serial() -> Self {
        Self::with_serial("")
    }

    /// An empty one with the serial number of this one, as cheap sticks of one batch have it.
    #[must_use]
    pub fn with_same_serial(&self) -> Self {
        Self::with_serial(&self.serial)
    }

    /// A clone, with the same serial number and the same files.
    #[must_use]
    pub fn cloned(&self) -> Self {
        let clone = self.with_same_serial();
        copy_with_times(&self.root().join("."), &clone.root());
        clone
    }

    fn with_serial(serial: &str) -> Self {
        let drawer = TempDir::new().expect("a temporary folder");
        fs::create_dir(drawer.path().join("disk")).expect("a new folder");
        Self {
            drawer,
            serial: serial.to_owned(),
            letter: None,
        }
    }

    /// Its topmost folder: at its letter, or where it lies while it is unplugged.
    #[must_use]
    pub fn root(&self) -> PathBuf {
        self.letter
            .clone()
            .unwrap_or_else(|| self.drawer.path().join("disk"))
    }

    /// Whether the system tells a serial number for it.
    #[must_use]
    pub fn has_serial(&self) -> bool {
        !self.serial.is_empty()
    }

    /// Whether it is plugged in.
    #[must_use]
    pub fn is_plugged(&self) -> bool {
        self.letter.is_some()
    }

    /// Plugs it into a PC that was made [with drives](Household::with_drives), and returns its root there.
    ///
    /// # Panics
    /// Another disk has the letter.
    pub fn plug(&mut self, pc: &Household, letter: char) -> PathBuf {
        self.unplug();
        let root = pc.drives().join(letter.to_string());
        assert!(!root.exists(), "another disk has the letter {letter}");
        fs::write(root.with_added_extension("volume"), &self.serial)
            .expect("a folder for the letters");
        fs::rename(self.root(), &root).expect("a disk on the file system of the PC");
        self.letter.insert(root).clone()
    }

    /// Pulls it out, if it is plugged in.
    pub fn unplug(&mut self) {
        if let Some(root) = self.letter.take() {
            // The PC's own folder may be gone already.
            let _ = fs::rename(&root, self.root());
            let _ = fs::remove_file(root.with_added_extension("volume"));
        }
    }
}

impl Drop for Drive {
    fn drop(&mut self) {
        self.unplug();
    }
}

/// Copies a folder as a file manager does: the files keep the time of their last change, but are new files.
///
/// # Panics
/// It cannot be copied.
pub fn copy_with_times(from: &Path, to: &Path) {
    fs::create_dir_all(to.parent().unwrap_or(to)).expect("a folder");
    let copied = Command::new("cp").arg("-a").args([from, to]).status();
    assert!(
        copied.is_ok_and(|status| status.success()),
        "cannot copy {}",
        from.display()
    );
}
