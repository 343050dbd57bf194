//! What a commit of the index says about itself.

use kinfolio_catalog::{BlockRef, Cursor};
use tantivy::TantivyError;

use crate::marks::store::Saved;
use crate::schema::FORMAT;

/// Prefix of the payload in every commit.
const PAYLOAD: &str = "kinfolio-search";
/// Separates the origin from the cursor.
const FROM: &str = " from ";

/// The default is that of an empty index.
#[derive(Clone, Copy, Default)]
pub(super) struct Commit {
    /// How far the catalogue is indexed.
    pub(super) cursor: Cursor,
    /// The catalogue's last block at that time. It is above the cursor in the middle of a long update.
    pub(super) origin: Option<BlockRef>,
    pub(super) marks: Saved,
}

impl Commit {
    /// The last commit on disk.
    pub(super) fn last(index: &tantivy::Index) -> Result<Commit, TantivyError> {
        let meta = index.load_metas()?;
        match &meta.payload {
            None if meta.segments.is_empty() => Ok(Commit::default()),
            payload => payload.as_deref().and_then(Commit::parse).ok_or_else(|| {
                TantivyError::InvalidArgument("its last commit has another version".to_owned())
            }),
        }
    }

    /// The marks, the height plus one, the position of the last pending batch if there is one, and the origin.
    pub(super) fn payload(self) -> String {
        let next = self.cursor.height.map_or(0, |height| height + 1);
        let pending = self.cursor.pending;
        let pending = pending.map_or_else(String::new, |(position, mark)| {
            format!(" {position} {mark}")
        });
        let origin = self.origin.map_or_else(
            String::new,
            |BlockRef {
                 height,
                 hash_prefix,
             }| { format!("{FROM}{height} {hash_prefix}") },
        );
        let Saved {
            file,
            length,
            checksum,
        } = self.marks;
        format!("{PAYLOAD} {FORMAT} {file} {length} {checksum} {next}{pending}{origin}")
    }

    /// `None` for the payload of another version.
    pub(super) fn parse(payload: &str) -> Option<Commit> {
        let text = payload.strip_prefix(&format!("{PAYLOAD} {FORMAT} "))?;
        let (cursor, origin) = text.split_once(FROM).unwrap_or((text, ""));
        let first_numbers = numbers(cursor)?;
        let (&[file, length, checksum], cursor) = first_numbers.split_first_chunk()?;
        let checksum = checksum.try_into().ok()?;
        let marks = Saved {
            file,
            length,
            checksum,
        };
        let (next, pending) = match *cursor {
            [next] => (next, None),
            [next, position, mark] => (next, Some((position, mark))),
            _ => return None,
        };
        let origin = match numbers(origin)?[..] {
            [] => None,
            [height, hash_prefix] => Some(BlockRef {
                height,
                hash_prefix,
            }),
            _ => return None,
        };
        let height = next.checked_sub(1);
        let cursor = Cursor { height, pending };
        Some(Commit {
            cursor,
            origin,
            marks,
        })
    }
}

fn numbers(text: &str) -> Option<Vec<u64>> {
    let words = text.split_whitespace();
    words.map(|word| word.parse().ok()).collect()
}
