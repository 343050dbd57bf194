//! Distinguishes a normal restart from the start of a library folder that was copied, or put back from an earlier time.
//! Such a folder lacks votes that the device has given, and must not vote as if nothing had happened
//! (`engine/missing_votes.rs`). `opening` runs this check at each start.
//!
//! Each start writes a random token into the library, and the same token into a file outside it, together with the
//! inode of the library's identity folder. A folder from an earlier time has an earlier token, a copy has a different
//! inode, and a folder on another machine has no file outside. If a whole disk is rolled back, both files go back
//! together, and this check notices nothing. Then only the other devices can detect it.
//!
//! A copy that was made while the device ran has the token of that same run. So a third file records the durable end of
//! the ledger (`durable_mark`). A fourth file lists the household's members: a folder from before the others joined
//! would otherwise reject them, although only they know what it lacks.

mod durable_mark;

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_chain::DeviceId;
use kinfolio_common::files;
use kinfolio_common::platform;

use crate::IDENTITY_FOLDER;
use crate::error::{NodeError, io};
use crate::identity;
pub(crate) use durable_mark::DurableMark;

/// The file with the token, in the library's identity folder.
const FILE: &str = "life";

/// The result of comparing the two files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FolderState {
    /// The folder is the one that ran last, or has never run.
    Known,
    /// The folder was put back from an earlier time, copied or moved.
    Other,
}

/// The two files of one device.
#[derive(Debug)]
pub(crate) struct FolderMarks {
    root: PathBuf,
    /// The path of the file outside the library.
    outside: PathBuf,
    /// The token in the library. `None` if the file is missing.
    inside: Option<String>,
}

/// The contents of the file outside.
#[derive(Debug, PartialEq, Eq)]
struct ExternalMark {
    /// The token of the last start.
    token: String,
    /// The previous token. It is valid too while the token in the library is being changed.
    previous: Option<String>,
    inode: u64,
}

impl FolderMarks {
    /// Reads the marks of the library in `root`, inside it and in `folder`, and compares them.
    pub(crate) fn check(
        root: &Path,
        folder: &Path,
        device: DeviceId,
    ) -> Result<(Self, FolderState), NodeError> {
        let folder_marks = Self {
            root: root.to_path_buf(),
            outside: folder.join(device.to_string()),
            inside: read(&root.join(IDENTITY_FOLDER).join(FILE))?,
        };
        let outside = read(&folder_marks.outside)?;
        let inode = folder_marks.inode()?;
        let folder_state = match (
            &folder_marks.inside,
            outside.as_deref().map(ExternalMark::parse),
        ) {
            (None, None) => FolderState::Known,
            (Some(inside), Some(Some(outside))) if outside.matches(inside, inode) => {
                FolderState::Known
            }
            _ => FolderState::Other,
        };
        Ok((folder_marks, folder_state))
    }

    /// Marks this folder, and no other, as the one that runs now.
    pub(crate) fn mark(self) -> Result<(), NodeError> {
        let inode = self.inode()?;
        let token = hex::encode(kinfolio_environment::random::<16>());
        let outside_text = |previous: &Option<String>| {
            let previous = previous.as_deref().unwrap_or("-");
            format!("{token} {previous} {inode}\n")
        };
        if let Some(folder) = self.outside.parent() {
            fs::create_dir_all(folder).map_err(io("could not create", folder))?;
        }
        // A crash between these writes must not look like a rollback. So the file outside accepts both tokens until the
        // library has the new one.
        identity::write_durably(&self.outside, outside_text(&self.inside))?;
        identity::write_durably(&self.root.join(IDENTITY_FOLDER).join(FILE), &token)?;
        identity::write_durably(&self.outside, outside_text(&None))
    }

    fn inode(&self) -> Result<u64, NodeError> {
        let folder = self.root.join(IDENTITY_FOLDER);
        let found = platform::file_id_at(&folder).map_err(io("could not check", &folder))?;
        Ok(found.inode)
    }
}

impl ExternalMark {
    fn parse(text: &str) -> Option<Self> {
        let mut words = text.split_whitespace();
        let token = words.next()?;
        let previous = words.next()?;
        let inode = words.next()?;
        Some(Self {
            token: token.to_owned(),
            previous: (previous != "-").then(|| previous.to_owned()),
            inode: inode.parse().ok()?,
        })
    }

    /// Whether this mark belongs to a library with the token `inside` and this inode.
    fn matches(&self, inside: &str, inode: u64) -> bool {
        let is_last = self.token == inside || self.previous.as_deref() == Some(inside);
        is_last && self.inode == inode
    }
}

/// Checks that the marks can be written into `folder`, which is created if it is missing.
///
/// # Errors
/// [`NodeError::NoRecord`].
pub fn expect_writable_record(folder: &Path) -> Result<(), NodeError> {
    // Several devices may use this folder at once.
    let probe = folder.join(format!(
        "{}.probe",
        hex::encode(kinfolio_environment::random::<8>())
    ));
    let written = fs::create_dir_all(folder).and_then(|()| fs::write(&probe, "probe"));
    let removed = files::remove_file(&probe);
    // A full disk is no error here. The folder is usually on the library's disk, where opening the library releases
    // space that was set aside.
    if written.as_ref().is_err_and(files::is_disk_full) {
        return Ok(());
    }
    written.and(removed).map_err(|source| NodeError::NoRecord {
        folder: folder.to_path_buf(),
        source: Box::new(io("could not write into", folder)(source)),
    })
}

/// Notes in `folder` that the closed library of `device` was copied completely, and that only the copy at `to` will run
/// from now on. So the copy keeps its vote, unless the library at `from` had lost it.
///
/// # Errors
/// A mark cannot be read or written.
pub fn note_move(folder: &Path, device: DeviceId, from: &Path, to: &Path) -> Result<(), NodeError> {
    let (marks, folder_state) = FolderMarks::check(from, folder, device)?;
    let root = to.to_path_buf();
    match folder_state {
        FolderState::Known => FolderMarks { root, ..marks }.mark(),
        FolderState::Other => Ok(()),
    }
}

/// The file that lists the members of a device's household.
pub(crate) fn members_file(folder: &Path, device: DeviceId) -> PathBuf {
    folder.join(format!("{device}.members"))
}

/// The trimmed text of a file. `None` if it does not exist.
fn read(path: &Path) -> Result<Option<String>, NodeError> {
    match fs::read_to_string(path) {
        Ok(text) => Ok(Some(text.trim().to_owned())),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(io("could not read", path)(error)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn device() -> DeviceId {
        DeviceId([7; 16])
    }

    fn copy(from: &Path, to: &Path) {
        fs::create_dir(to).unwrap();
        for entry in fs::read_dir(from).unwrap() {
            let entry = entry.unwrap();
            fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }

    #[test]
    fn a_restart_is_distinguished_from_a_rolled_back_copied_or_moved_folder() {
        let dir = tempfile::tempdir().unwrap();
        let root = dir.path().join("library");
        let state = dir.path().join("state");
        let keys = root.join(IDENTITY_FOLDER);
        fs::create_dir_all(&keys).unwrap();
        let start = |root: &Path, state: &Path| {
            let (folder_marks, folder_state) = FolderMarks::check(root, state, device()).unwrap();
            folder_marks.mark().unwrap();
            folder_state
        };
        assert_eq!(start(&root, &state), FolderState::Known, "never ran");
        assert_eq!(start(&root, &state), FolderState::Known, "ran before");

        let backup = dir.path().join("backup");
        copy(&keys, &backup);
        // Same place and same inode: only the number differs.
        assert_eq!(start(&root, &state), FolderState::Known);
        fs::copy(backup.join(FILE), keys.join(FILE)).unwrap();
        assert_eq!(start(&root, &state), FolderState::Other, "put back");
        assert_eq!(start(&root, &state), FolderState::Known, "said once");

        let twin = dir.path().join("twin");
        fs::create_dir(&twin).unwrap();
        copy(&keys, &twin.join(IDENTITY_FOLDER));
        assert_eq!(start(&twin, &state), FolderState::Other, "a copy");
        assert_eq!(
            start(&root, &state),
            FolderState::Other,
            "the copy ran since"
        );
        let elsewhere = dir.path().join("elsewhere");
        assert_eq!(start(&root, &elsewhere), FolderState::Other, "moved");
        fs::remove_file(keys.join(FILE)).unwrap();
        assert_eq!(
            start(&root, &state),
            FolderState::Other,
            "from before it ran"
        );
    }

    #[test]
    fn an_interrupted_start_is_not_mistaken_for_a_rollback() {
        let dir = tempfile::tempdir().unwrap();
        let root = dir.path().join("library");
        let state = dir.path().join("state");
        let keys = root.join(IDENTITY_FOLDER);
        fs::create_dir_all(&keys).unwrap();
        let check = || FolderMarks::check(&root, &state, device()).unwrap();
        check().0.mark().unwrap();
        let previous = fs::read_to_string(keys.join(FILE)).unwrap();
        check().0.mark().unwrap();
        // The state between the write of the first file and the second.
        let outside = state.join(device().to_string());
        let text = fs::read_to_string(&outside).unwrap();
        fs::write(&outside, text.replace(" - ", &format!(" {previous} "))).unwrap();
        assert_eq!(check().1, FolderState::Known);
        fs::write(keys.join(FILE), &previous).unwrap();
        assert_eq!(check().1, FolderState::Known);
    }
}
