//! The position of a photo in the search order, and its text form.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use kinfolio_catalog::FileHash;

use crate::query::Sort;

/// A photo's position in the order: smaller keys come first, for every kind of sorting. The key depends only on the
/// photo and the query, so a page always starts where the previous one ended, even if photos were added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    /// The inverted score; 0 unless sorted by relevance.
    pub(crate) rank: u32,
    /// The capture time, inverted if the latest comes first.
    pub(crate) time: u64,
    /// The halves of its [`kinfolio_catalog::name_order`], inverted in the same way.
    pub(crate) name: [u64; 2],
    /// The four parts of the id, inverted in the same way.
    pub(crate) id: [u64; 4],
}

impl Key {
    pub(crate) fn rank(sort: Sort, score: f32) -> u32 {
        // Scores are never negative, and the bit patterns of non-negative floats have the same order as the numbers.
        if sort == Sort::Relevance {
            !score.to_bits()
        } else {
            0
        }
    }

    pub(crate) fn time(sort: Sort, wall_ms: i64) -> u64 {
        let ascending = wall_ms.cast_unsigned() ^ (1 << 63);
        turned(sort, ascending)
    }

    pub(crate) fn id_part(sort: Sort, part: u64) -> u64 {
        turned(sort, part)
    }

    pub(crate) fn id(&self, sort: Sort) -> FileHash {
        let mut id = [0; 32];
        for (bytes, &part) in id.chunks_exact_mut(8).zip(&self.id) {
            bytes.copy_from_slice(&turned(sort, part).to_be_bytes());
        }
        FileHash(id)
    }
}

fn turned(sort: Sort, ascending: u64) -> u64 {
    if sort == Sort::Oldest {
        ascending
    } else {
        !ascending
    }
}

/// The position of the last photo on a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cursor {
    pub(crate) sort: Sort,
    pub(crate) key: Key,
}

/// Why a cursor is not valid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CursorError {
    /// It does not come from a search.
    #[error("the cursor is not valid; start the search again without it")]
    Malformed,
    /// It comes from a search with another order.
    #[error("the cursor is from a search in another order; start again without it")]
    OtherSort,
}

/// Size of sort, rank, time, id and name.
const BYTES: usize = 1 + 4 + 8 + 32 + 16;

impl Cursor {
    pub(crate) fn encode(&self) -> String {
        let mut bytes = Vec::with_capacity(BYTES);
        bytes.push(letter(self.sort));
        bytes.extend(self.key.rank.to_be_bytes());
        bytes.extend(self.key.time.to_be_bytes());
        let parts = self.key.id.iter().chain(&self.key.name);
        bytes.extend(parts.flat_map(|part| part.to_be_bytes()));
        URL_SAFE_NO_PAD.encode(bytes)
    }

    pub(crate) fn decode(text: &str, sort: Sort) -> Result<Cursor, CursorError> {
        let bytes = URL_SAFE_NO_PAD
            .decode(text)
            .map_err(|_| CursorError::Malformed)?;
        let bytes: [u8; BYTES] = bytes.try_into().map_err(|_| CursorError::Malformed)?;
        let [given, rest @ ..] = &bytes;
        if *given != letter(sort) {
            let known = [Sort::Newest, Sort::Oldest, Sort::Relevance].map(letter);
            return Err(if known.contains(given) {
                CursorError::OtherSort
            } else {
                CursorError::Malformed
            });
        }
        let number = |bytes: &[u8]| bytes.iter().fold(0, |n, &byte| n << 8 | u64::from(byte));
        let part = |n: usize| number(&rest[12 + 8 * n..20 + 8 * n]);
        let key = Key {
            rank: u32::try_from(number(&rest[..4])).map_err(|_| CursorError::Malformed)?,
            time: number(&rest[4..12]),
            name: [part(4), part(5)],
            id: [part(0), part(1), part(2), part(3)],
        };
        Ok(Cursor { sort, key })
    }
}

fn letter(sort: Sort) -> u8 {
    match sort {
        Sort::Newest => b'n',
        Sort::Oldest => b'o',
        Sort::Relevance => b'r',
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(sort: Sort, score: f32, wall_ms: i64, id: u64) -> Key {
        Key {
            rank: Key::rank(sort, score),
            time: Key::time(sort, wall_ms),
            name: [5, 6].map(|part| Key::id_part(sort, part)),
            id: [id, 2, 3, 4].map(|part| Key::id_part(sort, part)),
        }
    }

    #[test]
    fn keys_follow_the_sort_order() {
        use Sort::{Newest, Oldest, Relevance};
        assert!(key(Newest, 1.0, 2, 1) < key(Newest, 9.0, 1, 1));
        assert!(key(Newest, 0.0, 1, 2) < key(Newest, 0.0, 1, 1));
        assert!(key(Newest, 0.0, 1, 0) < key(Newest, 0.0, -1, 0));
        assert!(key(Oldest, 1.0, i64::MIN, 2) < key(Oldest, 9.0, 0, 1));
        assert!(key(Oldest, 0.0, 1, 1) < key(Oldest, 0.0, 1, 2));
        assert!(key(Relevance, 4.0, 1, 1) < key(Relevance, 2.0, 9, 1));
        assert!(key(Relevance, 4.0, 9, 1) < key(Relevance, 4.0, 1, 1));
    }

    #[test]
    fn cursors_round_trip() {
        for sort in [Sort::Newest, Sort::Oldest, Sort::Relevance] {
            let key = key(sort, 6.0, -5, 77);
            let cursor = Cursor { sort, key };
            assert_eq!(Cursor::decode(&cursor.encode(), sort), Ok(cursor));
            let id = [77, 2, 3, 4].map(u64::to_be_bytes).concat();
            assert_eq!(key.id(sort).0.as_slice(), id);
        }
    }

    #[test]
    fn invalid_cursors_are_rejected() {
        let newest = Cursor {
            sort: Sort::Newest,
            key: key(Sort::Newest, 0.0, 1, 1),
        };
        let newest = newest.encode();
        assert_eq!(
            Cursor::decode(&newest, Sort::Oldest),
            Err(CursorError::OtherSort)
        );
        for text in [
            "",
            "abc",
            "%%%",
            &newest[1..],
            &format!("A{}", &newest[1..]),
            &newest.replace(|_| true, "_"),
        ] {
            assert_eq!(
                Cursor::decode(text, Sort::Newest),
                Err(CursorError::Malformed),
                "{text}"
            );
        }
    }
}
