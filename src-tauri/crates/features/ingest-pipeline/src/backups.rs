//! Recognises Kinfolio's own backups among the files to import. `backup-store/layout.rs` describes their files.
//!
//! The files of an encrypted backup are of no use as photos, so no import takes them. The originals in a backup that is
//! not encrypted are ordinary files, and are imported.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

/// The folder with the encrypted files, and the file that marks an encrypted backup.
const SEALED: &str = "sealed";
const LOCK: &str = "encrypted";

/// The file that marks a backup which is not encrypted.
const MARKER: &str = "kinfolio-backup";

const RESCUE_SCRIPT: &str = "rescue-originals.py";

/// What every encrypted file begins with.
const SEALED_START: &[u8; 8] = b"kinfolio";

/// The entries of an encrypted backup. Its folder may have a family's own files too, if it is the top of a disk.
const ENCRYPTED_ENTRIES: [&str; 6] = [
    SEALED,
    LOCK,
    RESCUE_SCRIPT,
    "README.txt",
    "kinfolio-lock",
    "unconditional",
];

/// The folders of any backup.
const FOLDERS: [&str; 13] = [
    SEALED,
    "originals",
    "sums",
    "previews",
    "ledger",
    "epochs",
    "forks",
    "spare",
    "pending",
    "checkpoints",
    "catalogues",
    "voter",
    "replaced-keys",
];

/// A backup in a folder.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Backup {
    /// Its topmost folder. For encrypted files that were copied out of their backup, it is the folder that has them.
    pub path: PathBuf,
    /// Whether only its recovery key opens it.
    pub is_encrypted: bool,
}

impl Backup {
    /// The backup whose topmost folder this is.
    pub(crate) fn at(folder: &Path) -> Option<Self> {
        let has = |name: &str| folder.join(name).is_file();
        let is_encrypted = if folder.join(SEALED).is_dir() && (has(LOCK) || has(RESCUE_SCRIPT)) {
            true
        } else if has(MARKER) || folder.join("originals").is_dir() && has(RESCUE_SCRIPT) {
            false
        } else {
            return None;
        };
        let path = folder.to_owned();
        Some(Self { path, is_encrypted })
    }

    /// The backup that a file or folder is, or is a part of.
    pub(crate) fn around(path: &Path) -> Option<Self> {
        let of_entry = |entry: &Path| {
            let name = entry.file_name()?;
            let is_part = [&FOLDERS[..], &ENCRYPTED_ENTRIES, &[MARKER]]
                .iter()
                .any(|names| is_one_of(name, names));
            Self::at(entry.parent().filter(|_| is_part)?)
        };
        Self::at(path).or_else(|| path.ancestors().find_map(of_entry))
    }

    /// The backups directly in a folder, where the app puts them on a disk.
    pub(crate) fn in_folder(folder: &Path) -> impl Iterator<Item = Self> {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries
            .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
            .filter_map(|entry| Self::at(&entry.path()))
    }
}

/// Whether a file or folder belongs to an encrypted backup, with all that is in it. Only paths with the names of a
/// backup's files cost a look at the disk.
pub(crate) fn is_encrypted_part(path: &Path) -> bool {
    let is_entry = path
        .file_name()
        .is_some_and(|name| is_one_of(name, &ENCRYPTED_ENTRIES));
    let above = || path.parent().and_then(Backup::at);
    is_entry && above().is_some_and(|backup| backup.is_encrypted) || is_sealed(path, path)
}

/// Whether the file at `content`, which people know as `name`, is an encrypted file of a backup. It may have been
/// copied out of its folders.
pub fn is_sealed(content: &Path, name: &Path) -> bool {
    let begins_so = || {
        let mut start = [0; SEALED_START.len()];
        // Opening a pipe would wait for ever, and opening a file that is only online would download it.
        content.is_file()
            && !kinfolio_common::platform::is_online_only(content)
            && File::open(content).is_ok_and(|mut file| file.read_exact(&mut start).is_ok())
            && start == *SEALED_START
    };
    match hashed_below(name) {
        None => false,
        Some(Some(top)) if top == SEALED => true,
        // A saved recovery key begins in the same way, and a library may have it as an original.
        Some(Some(top)) if top == "originals" || top == "blobs" => false,
        Some(_) => begins_so(),
    }
}

/// Whether a path belongs to an encrypted backup, if only names are known. `exists` tells whether there is something at
/// another path.
pub(crate) fn has_encrypted_name(path: &Path, exists: impl Fn(&Path) -> bool) -> bool {
    let is_entry = path
        .file_name()
        .is_some_and(|name| is_one_of(name, &ENCRYPTED_ENTRIES));
    let is_beside = |name: &str| exists(&path.with_file_name(name));
    is_entry && is_beside(SEALED) && is_beside(LOCK)
        || hashed_below(path)
            .flatten()
            .is_some_and(|top| top == SEALED)
}

/// `None` unless a file has a hash as its name. Otherwise the name `top`, if the path ends with `top/aa/bb/aabb…`.
fn hashed_below(path: &Path) -> Option<Option<&OsStr>> {
    let mut names = path.iter().rev();
    // An unfinished write has `#` and a number after its name.
    let hash = names.next()?.to_str()?.split('#').next()?;
    let is_digit = |byte: u8| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    if hash.len() != 64 || !hash.bytes().all(is_digit) {
        return None;
    }
    let is_sorted = [&hash[2..4], &hash[..2]]
        .into_iter()
        .all(|digits| names.next().is_some_and(|name| name == digits));
    Some(names.next().filter(|_| is_sorted))
}

fn is_one_of(name: &OsStr, known: &[&str]) -> bool {
    known.iter().any(|one| name == *one)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HASH: &str = "4db00aaa03f157067bf69dd63194be207ae52ce7204da193abb0336f03c24710";

    #[test]
    fn only_the_files_of_an_encrypted_backup_are_taken_for_them() {
        for (path, content, is_of_backup) in [
            (format!("sealed/4d/b0/{HASH}"), "damaged", true),
            (format!("sealed/4d/b0/{HASH}#1"), "kinf", true),
            (format!("Desktop/{HASH}"), "kinfolio…", true),
            (format!("Cache/{HASH}"), "a picture", false),
            (format!("sealed/{HASH}"), "a picture", false),
            (format!("originals/4d/b0/{HASH}"), "kinfolio-key1", false),
            ("sealed/letter.jpg".to_owned(), "kinfolio…", false),
            ("README.txt".to_owned(), "kinfolio…", false),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let file = folder.path().join(&path);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(&file, content).unwrap();
            assert_eq!(is_encrypted_part(&file), is_of_backup, "{path}");
        }
    }
}
