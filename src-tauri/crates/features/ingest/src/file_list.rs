//! A list of files with a reason for each, such as the rejected files on the receipt of an import or a check.
//!
//! The list may have millions of entries, and the status of a job is cloned for each request. So only the first
//! [`FIRST_MAX`] entries are in memory, and the others go to a temporary file.

use std::io::{self, BufReader, BufWriter, Write};
use std::path::Path;
use std::sync::Arc;

use kinfolio_messages::Message;
use parking_lot::Mutex;
use tempfile::NamedTempFile;

/// This many entries are kept in memory, and the others in a temporary file.
pub const FIRST_MAX: usize = kinfolio_folders::scanner::NAMED_MAX;

/// An escaped path, and the reason.
pub type Entry = (String, Message);

/// The stored form of an entry: the path, the sentence and its values.
type Stored = (String, String, Vec<(String, String)>);

/// The list. Clones share the temporary file, so only the original may be added to. A clone keeps the length that it
/// had.
#[derive(Clone, Debug, Default)]
pub struct FileList {
    count: u64,
    first: Vec<Entry>,
    /// The temporary file with the entries after `first`. `None` if there are none, or if they could not be written.
    rest: Option<Arc<Mutex<BufWriter<NamedTempFile>>>>,
}

impl FileList {
    /// A list of which only the first entries are known.
    pub(crate) fn partial(count: u64, first: Vec<Entry>) -> Self {
        assert!(
            count >= first.len() as u64,
            "the count includes the listed entries"
        );
        Self {
            count,
            first,
            rest: None,
        }
    }

    /// The number of all entries.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The first [`FIRST_MAX`] entries at most.
    pub fn first(&self) -> &[Entry] {
        &self.first
    }

    /// A list with the same count, but only the first `length` entries.
    pub(crate) fn shortened(&self, length: usize) -> Self {
        Self::partial(
            self.count,
            self.first.iter().take(length).cloned().collect(),
        )
    }

    /// Adds an entry. The temporary file is created in `scratch`. An entry counts even if it cannot be written there.
    pub(crate) fn push(&mut self, scratch: &Path, (path, reason): Entry) {
        self.count += 1;
        if self.first.len() < FIRST_MAX {
            return self.first.push((path, reason));
        }
        if self.count == FIRST_MAX as u64 + 1 {
            let file =
                std::fs::create_dir_all(scratch).and_then(|()| NamedTempFile::new_in(scratch));
            self.rest = file.ok().map(|file| Arc::new(BufWriter::new(file).into()));
        }
        let stored = (path, reason.sentence(), reason.values().collect::<Vec<_>>());
        // After a failed write the file is incomplete, so it is dropped, and `all` reports an error.
        self.rest
            .take_if(|file| serde_json::to_writer(&mut *file.lock(), &stored).is_err());
    }

    /// All entries. This blocks.
    ///
    /// # Errors
    /// The temporary file could not be written, or cannot be read.
    pub fn all(&self) -> io::Result<impl Iterator<Item = io::Result<Entry>> + use<>> {
        let more = self.count as usize - self.first.len();
        let file = match &self.rest {
            Some(file) => {
                let mut file = file.lock();
                file.flush()?;
                Some(BufReader::new(file.get_ref().reopen()?))
            }
            None if more > 0 => return Err(io::ErrorKind::StorageFull.into()),
            None => None,
        };
        let rest = file
            .into_iter()
            .flat_map(|file| serde_json::Deserializer::from_reader(file).into_iter::<Stored>());
        let rest = rest.take(more).map(|stored| {
            let (path, sentence, values) = stored?;
            Ok((path, Message::quoted(sentence, values)))
        });
        Ok(self.first.clone().into_iter().map(Ok).chain(rest))
    }
}

/// Counts all entries, and keeps only the first ones.
impl FromIterator<Entry> for FileList {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut entries = entries.into_iter().fuse();
        let first: Vec<_> = entries.by_ref().take(FIRST_MAX).collect();
        Self::partial((first.len() + entries.count()) as u64, first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::messages::GONE;

    #[test]
    fn a_long_list_is_complete_or_says_that_it_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let file = NamedTempFile::new().unwrap();
        let entries: Vec<_> = (0..2500)
            .map(|n| (format!("a\n\"{n}"), GONE.with("path", n)))
            .collect();
        let mut stored = FileList::default();
        let mut unwritable = FileList::default();
        for entry in &entries {
            stored.push(folder.path(), entry.clone());
            unwritable.push(file.path(), entry.clone());
        }
        assert_eq!(stored.first().len(), FIRST_MAX);
        assert_eq!(stored.all().unwrap().flatten().collect::<Vec<_>>(), entries);
        assert!(unwritable.count() == 2500 && unwritable.all().is_err());
    }
}
