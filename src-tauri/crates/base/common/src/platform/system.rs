//! The operating systems, the meaning of their error numbers, and their folders.

use std::io;
use std::path::{Path, PathBuf};

use super::windows_rules;

/// An operating system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    /// Linux and similar ones.
    Linux,
    /// macOS.
    MacOs,
    /// Windows.
    Windows,
}

impl System {
    /// The one that this program is built for.
    pub const CURRENT: Self = if cfg!(windows) {
        Self::Windows
    } else if cfg!(target_os = "macos") {
        Self::MacOs
    } else {
        Self::Linux
    };

    /// All of them.
    pub const ALL: [Self; 3] = [Self::Linux, Self::MacOs, Self::Windows];

    /// The one whose rules for files apply. Only in tests is it not the current one.
    pub fn of_files() -> Self {
        if windows_rules::are_on() {
            Self::Windows
        } else {
            Self::CURRENT
        }
    }

    /// Whether the error of a hard link means that the disk has none, as with exFAT.
    pub fn lacks_hard_links(self, error: &io::Error) -> bool {
        let numbers: &[i32] = match self {
            // EPERM
            Self::Linux => &[1],
            // EPERM, ENOTSUP
            Self::MacOs => &[1, 45],
            // ERROR_INVALID_FUNCTION, ERROR_NOT_SUPPORTED
            Self::Windows => &[1, 50],
        };
        error.kind() == io::ErrorKind::Unsupported || is_one_of(error, numbers)
    }

    /// Whether another program has the file open, and does not share it.
    pub fn is_in_use(self, error: &io::Error) -> bool {
        // ERROR_SHARING_VIOLATION, ERROR_LOCK_VIOLATION
        self == Self::Windows
            && (is_one_of(error, &[32, 33]) || error.kind() == io::ErrorKind::ResourceBusy)
    }

    /// Whether an open file may be why a name could not be changed.
    pub(crate) fn may_be_held(self, error: &io::Error) -> bool {
        // ERROR_ACCESS_DENIED, ERROR_DIR_NOT_EMPTY
        self.is_in_use(error) || self == Self::Windows && is_one_of(error, &[5, 145])
    }

    /// Whether OneDrive, iCloud Drive or a similar program manages this folder, and may remove its files from the disk.
    pub fn is_cloud_folder(self, path: &str) -> bool {
        let path = format!("{}/", path.to_lowercase().replace('\\', "/"));
        let signs: &[&str] = match self {
            Self::Linux => &[],
            Self::MacOs => &["/library/mobile documents/", "/library/cloudstorage/"],
            Self::Windows => &["/onedrive/", "/onedrive - ", "/iclouddrive/", "/dropbox/"],
        };
        signs.iter().any(|sign| path.contains(sign))
    }

    /// Where a package has put ffmpeg and the models, if the program is in `folder`.
    fn bundled_folders(self, folder: &Path) -> Vec<PathBuf> {
        let apart = match self {
            Self::Linux => Some("../lib/kinfolio"),
            Self::MacOs => Some("../Resources"),
            Self::Windows => None,
        };
        apart
            .map(|path| folder.join(path))
            .into_iter()
            .chain([folder.to_owned()])
            .collect()
    }
}

/// The folders with what was installed together with this program.
pub fn bundled_folders() -> Vec<PathBuf> {
    // macOS names the link through which a program was started.
    let program = std::env::current_exe().and_then(|path| {
        if path.is_symlink() {
            path.canonicalize()
        } else {
            Ok(path)
        }
    });
    let folder = program.as_deref().ok().and_then(Path::parent);
    folder
        .map(|folder| System::CURRENT.bundled_folders(folder))
        .unwrap_or_default()
}

fn is_one_of(error: &io::Error, numbers: &[i32]) -> bool {
    error
        .raw_os_error()
        .is_some_and(|number| numbers.contains(&number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_system_has_its_own_error_for_a_disk_without_hard_links() {
        for (system, number) in System::ALL.into_iter().zip([1, 45, 50]) {
            assert!(system.lacks_hard_links(&io::Error::from_raw_os_error(number)));
            assert!(!system.lacks_hard_links(&io::Error::from_raw_os_error(2)));
        }
    }

    #[test]
    fn the_folders_of_cloud_programs_are_recognised() {
        for (path, expected) in [
            (r"C:\Users\Zoë\OneDrive", [false, false, true]),
            (
                r"\\?\C:\Users\Zoë\OneDrive - Work\Photos",
                [false, false, true],
            ),
            (r"D:\OneDrive export\Photos", [false; 3]),
            (
                "/Users/zoe/Library/CloudStorage/OneDrive-Personal/a",
                [false, true, false],
            ),
            (
                "/Users/zoe/Library/Application Support/kinfolio",
                [false; 3],
            ),
        ] {
            assert_eq!(
                System::ALL.map(|system| system.is_cloud_folder(path)),
                expected,
                "{path}"
            );
        }
    }

    #[test]
    fn bundled_files_are_looked_for_where_each_package_has_them() {
        let expected = [
            &["bin/../lib/kinfolio", "bin"][..],
            &["bin/../Resources", "bin"],
            &["bin"],
        ];
        assert_eq!(
            System::ALL.map(|system| system.bundled_folders("bin".as_ref())),
            expected.map(|paths| Vec::from_iter(paths.iter().map(PathBuf::from)))
        );
    }
}
