//! Recognises Kinfolio's own backups among the files to import. `backup-store/layout.rs` describes their files.
//!
//! No import takes the files of an encrypted backup. Somebody who imports a whole backup disk would otherwise get
//! thousands of unreadable files, and no photo. The originals in an unencrypted backup are ordinary files, and are
//! imported.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

/// The folder with the encrypted files.
const SEALED: &str = "sealed";
/// The file that marks an encrypted backup.
const ENCRYPTED_MARKER: &str = "encrypted";

/// The file that marks a backup which is not encrypted.
const UNENCRYPTED_MARKER: &str = "kinfolio-backup";

/// The script in a backup that extracts its originals without Kinfolio.
const RESCUE_SCRIPT: &str = "rescue-originals.py";

/// What every encrypted file begins with.
const SEALED_MAGIC: &[u8; 8] = b"kinfolio";

/// The files and folders at the top of an encrypted backup. They are listed by name, because a backup at the root of a
/// disk may share its folder with the family's own files.
const ENCRYPTED_ENTRIES: [&str; 6] = [
    SEALED,
    ENCRYPTED_MARKER,
    RESCUE_SCRIPT,
    "README.txt",
    "kinfolio-lock",
    "unconditional",
];

/// The folders that can be at the top of a backup, whether it is encrypted or not.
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

/// A backup that was found on a disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Backup {
    /// Its topmost folder. For encrypted files that were copied out of their backup, it is the folder that has them.
    pub path: PathBuf,
    /// Whether the backup is encrypted, so that only its recovery key opens it.
    pub is_encrypted: bool,
}

impl Backup {
    /// The backup whose topmost folder is `folder`, or `None` if `folder` is no backup.
    pub(crate) fn at(folder: &Path) -> Option<Self> {
        let has = |name: &str| folder.join(name).is_file();
        let is_encrypted = if folder.join(SEALED).is_dir()
            && (has(ENCRYPTED_MARKER) || has(RESCUE_SCRIPT))
        {
            true
        } else if has(UNENCRYPTED_MARKER) || folder.join("originals").is_dir() && has(RESCUE_SCRIPT)
        {
            false
        } else {
            return None;
        };
        let path = folder.to_owned();
        Some(Self { path, is_encrypted })
    }

    /// The backup that `path` is or belongs to. The family's own files beside a backup's entries do not belong to it.
    pub(crate) fn containing(path: &Path) -> Option<Self> {
        let backup_of_entry = |entry: &Path| {
            let name = entry.file_name()?;
            let is_backup_entry = [&FOLDERS[..], &ENCRYPTED_ENTRIES, &[UNENCRYPTED_MARKER]]
                .iter()
                .any(|names| is_one_of(name, names));
            Self::at(entry.parent().filter(|_| is_backup_entry)?)
        };
        Self::at(path).or_else(|| path.ancestors().find_map(backup_of_entry))
    }

    /// The backups that are direct subfolders of `folder`. That is where the app puts a backup on a disk.
    pub(crate) fn in_folder(folder: &Path) -> impl Iterator<Item = Self> {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries
            .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
            .filter_map(|entry| Self::at(&entry.path()))
    }
}

/// Whether a file, or a folder with all its content, belongs to an encrypted backup. Imports call this for every path,
/// so it accesses the disk only if the path is named like a file of a backup.
pub(crate) fn belongs_to_encrypted_backup(path: &Path) -> bool {
    let is_entry = path
        .file_name()
        .is_some_and(|name| is_one_of(name, &ENCRYPTED_ENTRIES));
    let parent_backup = || path.parent().and_then(Backup::at);
    is_entry && parent_backup().is_some_and(|backup| backup.is_encrypted) || is_sealed(path, path)
}

/// Whether the file at `content` is an encrypted file of a backup, even if it was copied out of its folders. `name` is
/// the path that people know, which differs from `content` for an upload.
pub fn is_sealed(content: &Path, name: &Path) -> bool {
    let starts_with_magic = || {
        let mut start = [0; SEALED_MAGIC.len()];
        // Opening a pipe would wait for ever, and opening a file that is only online would download it.
        content.is_file()
            && !kinfolio_common::platform::is_online_only(content)
            && File::open(content).is_ok_and(|mut file| file.read_exact(&mut start).is_ok())
            && start == *SEALED_MAGIC
    };
    match top_of_hash_layout(name) {
        None => false,
        Some(Some(top)) if top == SEALED => true,
        // A saved recovery key begins in the same way, and a library may have it as an original.
        Some(Some(top)) if top == "originals" || top == "blobs" => false,
        // Other programs name files by their hash too, for example in caches, so the content has to decide.
        Some(_) => starts_with_magic(),
    }
}

/// Whether a path belongs to an encrypted backup, judged by names alone, as for files that a browser has not uploaded
/// yet. `exists` tells whether there is a file or folder at another path.
pub(crate) fn has_encrypted_name(path: &Path, exists: impl Fn(&Path) -> bool) -> bool {
    let is_entry = path
        .file_name()
        .is_some_and(|name| is_one_of(name, &ENCRYPTED_ENTRIES));
    let is_beside = |name: &str| exists(&path.with_file_name(name));
    is_entry && is_beside(SEALED) && is_beside(ENCRYPTED_MARKER)
        || top_of_hash_layout(path)
            .flatten()
            .is_some_and(|top| top == SEALED)
}

/// Checks whether a path has the layout `top/aa/bb/aabb…`, in which files are stored by their hash. It returns:
///
/// - `None` if the file's name is no hash.
/// - `Some(None)` if the name is a hash, but the folders do not match.
/// - `Some(Some(top))` if the whole layout matches.
fn top_of_hash_layout(path: &Path) -> Option<Option<&OsStr>> {
    let mut names = path.iter().rev();
    // An unfinished write has `#` and a number after its name.
    let hash = names.next()?.to_str()?.split('#').next()?;
    let is_digit = |byte: u8| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    if hash.len() != 64 || !hash.bytes().all(is_digit) {
        return None;
    }
    let is_in_hash_folders = [&hash[2..4], &hash[..2]]
        .into_iter()
        .all(|digits| names.next().is_some_and(|name| name == digits));
    Some(names.next().filter(|_| is_in_hash_folders))
}

fn is_one_of(name: &OsStr, known: &[&str]) -> bool {
    known.iter().any(|candidate| name == *candidate)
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
            assert_eq!(belongs_to_encrypted_backup(&file), is_of_backup, "{path}");
        }
    }
}
