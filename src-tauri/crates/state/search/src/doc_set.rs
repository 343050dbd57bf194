//! A set of documents in one segment, with one bit for each document.

use tantivy::{BitSet, DocId, SegmentReader};

#[derive(Clone)]
pub(crate) struct DocSet {
    words: Vec<u64>,
}

impl DocSet {
    /// No documents of a segment.
    pub(crate) fn empty(segment: &SegmentReader) -> DocSet {
        let words = vec![0; (segment.max_doc() as usize).div_ceil(64)];
        DocSet { words }
    }

    /// All documents of a segment, including deleted ones.
    pub(crate) fn full(segment: &SegmentReader) -> DocSet {
        let size = segment.max_doc() as usize;
        let mut words = vec![u64::MAX; size / 64];
        words.extend((!size.is_multiple_of(64)).then(|| (1 << (size % 64)) - 1));
        DocSet { words }
    }

    /// The documents of a segment that are not deleted.
    pub(crate) fn alive(segment: &SegmentReader) -> DocSet {
        let Some(alive) = segment.alive_bitset() else {
            return DocSet::full(segment);
        };
        let mut bits = BitSet::with_max_value_and_full(segment.max_doc());
        bits.intersect_update(alive.bitset());
        let word = |number| u64::from_le_bytes(bits.tinyset(number).into_bytes());
        let words = (0..segment.max_doc().div_ceil(64)).map(word).collect();
        DocSet { words }
    }

    pub(crate) fn extend(&mut self, documents: &[DocId]) {
        for &document in documents {
            self.words[document as usize / 64] |= 1 << (document % 64);
        }
    }

    pub(crate) fn contains(&self, document: DocId) -> bool {
        self.words[document as usize / 64] >> (document % 64) & 1 == 1
    }

    pub(crate) fn len(&self) -> usize {
        self.words
            .iter()
            .map(|word| word.count_ones() as usize)
            .sum()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.words.iter().all(|&word| word == 0)
    }

    pub(crate) fn and(self, other: &DocSet) -> DocSet {
        self.combined(other, |one, other| one & other)
    }

    pub(crate) fn or(self, other: &DocSet) -> DocSet {
        self.combined(other, |one, other| one | other)
    }

    pub(crate) fn without(self, other: &DocSet) -> DocSet {
        self.combined(other, |one, other| one & !other)
    }

    fn combined(mut self, other: &DocSet, combine: impl Fn(u64, u64) -> u64) -> DocSet {
        for (word, &other) in self.words.iter_mut().zip(&other.words) {
            *word = combine(*word, other);
        }
        self
    }

    /// Visits the documents in ascending order.
    pub(crate) fn for_each(&self, mut visit: impl FnMut(DocId)) {
        for (first, &word) in (0..).step_by(64).zip(&self.words) {
            set_bits(word).for_each(|bit| visit(first + bit));
        }
    }

    pub(crate) fn retain(&mut self, keep: impl Fn(DocId) -> bool) {
        for (first, word) in (0..).step_by(64).zip(&mut self.words) {
            let kept = set_bits(*word).map(|bit| u64::from(keep(first + bit)) << bit);
            *word = kept.sum();
        }
    }
}

fn set_bits(mut word: u64) -> impl Iterator<Item = u32> {
    std::iter::from_fn(move || {
        let lowest = (word != 0).then(|| word.trailing_zeros());
        word &= word.wrapping_sub(1);
        lowest
    })
}
