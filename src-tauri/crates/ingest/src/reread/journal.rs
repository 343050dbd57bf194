//! The results that are not in the ledger yet: `reread`, with one edit after the other. If the file is damaged, the
//! photos in its rest are only read again.

use std::collections::HashSet;
use std::fs::{self, File, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{ActionId, LibraryEdit, PhotoId};
use kinfolio_common::files::ignore_missing;
use kinfolio_common::random;
use kinfolio_core::error::LibraryError;

/// Length of the action's id at the start, and of the number of bytes before each edit.
const ACTION_BYTES: usize = 8;
const LENGTH_BYTES: usize = 4;

pub(super) struct Journal {
    path: PathBuf,
    /// The action that all edits will belong to.
    action: ActionId,
    photos: HashSet<PhotoId>,
    file: Option<File>,
}

impl Journal {
    /// Opens the journal of an earlier process, if there is one.
    pub(super) fn open(path: &Path) -> Result<Self, LibraryError> {
        let mut journal = Self {
            path: path.to_path_buf(),
            action: ActionId(random()),
            photos: HashSet::new(),
            file: None,
        };
        let bytes = journal.bytes()?;
        let Some((action, rest)) = bytes.split_first_chunk::<ACTION_BYTES>() else {
            return Ok(journal);
        };
        journal.action = ActionId(*action);
        let (edits, whole) = edits(rest);
        for edit in edits {
            if let LibraryEdit::Reread { photos, .. } = edit {
                journal.photos.extend(photos);
            }
        }
        let failed = |source| LibraryError::io("open", path, source);
        let file = OpenOptions::new().append(true).open(path).map_err(failed)?;
        file.set_len((ACTION_BYTES + whole) as u64)
            .map_err(failed)?;
        journal.file = Some(file);
        Ok(journal)
    }

    pub(super) fn action(&self) -> ActionId {
        self.action
    }

    pub(super) fn contains(&self, id: &PhotoId) -> bool {
        self.photos.contains(id)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.photos.is_empty()
    }

    /// Adds the result for a photo.
    pub(super) fn add(&mut self, id: PhotoId, edit: &LibraryEdit) -> Result<(), LibraryError> {
        let failed = |source| LibraryError::io("write", &self.path, source);
        let payload = edit.encode();
        let mut bytes = Vec::with_capacity(payload.len() + ACTION_BYTES + LENGTH_BYTES);
        let file = match &mut self.file {
            Some(file) => file,
            none => {
                bytes.extend(self.action.0);
                none.insert(File::create(&self.path).map_err(failed)?)
            }
        };
        bytes.extend((payload.len() as u32).to_be_bytes());
        bytes.extend(&payload);
        file.write_all(&bytes).map_err(failed)?;
        self.photos.insert(id);
        Ok(())
    }

    /// All results.
    pub(super) fn read(&self) -> Result<Vec<LibraryEdit>, LibraryError> {
        let bytes = self.bytes()?;
        Ok(edits(bytes.get(ACTION_BYTES..).unwrap_or_default()).0)
    }

    /// Deletes the journal. The next results belong to another action.
    pub(super) fn clear(&mut self) -> Result<(), LibraryError> {
        let removed = ignore_missing(fs::remove_file(&self.path));
        removed.map_err(|source| LibraryError::io("remove", &self.path, source))?;
        (self.file, self.action) = (None, ActionId(random()));
        self.photos.clear();
        Ok(())
    }

    fn bytes(&self) -> Result<Vec<u8>, LibraryError> {
        match fs::read(&self.path) {
            Ok(bytes) => Ok(bytes),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(Vec::new()),
            Err(source) => Err(LibraryError::io("read", &self.path, source)),
        }
    }
}

/// The edits up to the first damaged one, and their length in bytes.
fn edits(bytes: &[u8]) -> (Vec<LibraryEdit>, usize) {
    let (mut edits, mut rest) = (Vec::new(), bytes);
    while let Some((length, after)) = rest.split_first_chunk::<LENGTH_BYTES>() {
        let length = u32::from_be_bytes(*length) as usize;
        let Some((payload, after)) = after.split_at_checked(length) else {
            break;
        };
        let Ok(edit) = LibraryEdit::decode(payload) else {
            break;
        };
        edits.push(edit);
        rest = after;
    }
    (edits, bytes.len() - rest.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn edit(n: u8) -> LibraryEdit {
        LibraryEdit::Reread {
            revision: 1,
            photos: vec![PhotoId([n; 32])],
            metadata: (n > 1).then(Box::default),
        }
    }

    #[test]
    fn it_goes_on_after_a_crash_at_any_byte() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("reread");
        let mut journal = Journal::open(&path).unwrap();
        assert!(journal.is_empty());
        for n in 1..4 {
            journal.add(PhotoId([n; 32]), &edit(n)).unwrap();
        }
        let (action, bytes) = (journal.action(), fs::read(&path).unwrap());
        for length in 0..=bytes.len() {
            fs::write(&path, &bytes[..length]).unwrap();
            let mut journal = Journal::open(&path).unwrap();
            let known = journal.read().unwrap();
            assert_eq!(
                known,
                (1..4).map(edit).take(known.len()).collect::<Vec<_>>()
            );
            assert_eq!(journal.action() == action, length >= ACTION_BYTES);
            journal.add(PhotoId([9; 32]), &edit(9)).unwrap();
            let again = Journal::open(&path).unwrap();
            assert_eq!(again.read().unwrap().len(), known.len() + 1, "{length}");
            assert!(again.contains(&PhotoId([9; 32])));
        }
        journal.clear().unwrap();
        assert!(Journal::open(&path).unwrap().is_empty());
    }
}
