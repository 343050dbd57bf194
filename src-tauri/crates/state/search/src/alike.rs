//! Finds images that look alike: groups whose perceptual hashes differ in a few bits.
//!
//! If two 64-bit numbers differ in at most six bits, at least one of seven bands of bits is equal. So only images
//! with an equal band are compared. This is immediate for tens of thousands of images and takes seconds for a
//! million. This module works only with hashes.

use std::collections::BTreeMap;

use kinfolio_catalog::FileHash;
use tantivy::collector::{Collector, SegmentCollector};
use tantivy::columnar::Column;
use tantivy::{DocId, Score, SegmentOrdinal, SegmentReader};

use crate::schema::{IdColumns, LIKENESS};

/// Maximum number of different bits between two images that look alike.
pub const DISTANCE_MAX: u32 = 6;

/// The start of each band of bits, and the end of the last one. There is one more band than bits that may differ.
const BANDS: [u32; 8] = [0, 9, 18, 27, 36, 45, 54, 64];

/// Maximum number of images with an equal band that are all compared with each other. If there are more, each image
/// is compared only with this many following ones, because the band is not specific.
const COMPARED_MAX: usize = 4_000;

/// Groups of at least two photos that look alike, largest first, and the same photos as a set.
#[derive(Debug, Default)]
pub struct Alike {
    /// The groups, each ordered by id.
    pub groups: Vec<Vec<FileHash>>,
}

impl Alike {
    pub(crate) fn of(mut pictures: Vec<(u64, FileHash)>) -> Alike {
        pictures.sort_unstable_by_key(|(_, id)| *id);
        let likenesses: Vec<_> = pictures.iter().map(|(likeness, _)| *likeness).collect();
        let mut groups: Vec<Vec<FileHash>> = groups(&likenesses)
            .into_iter()
            .map(|group| group.into_iter().map(|at| pictures[at].1).collect())
            .collect();
        groups.sort_by_key(|group| (std::cmp::Reverse(group.len()), group.first().copied()));
        Alike { groups }
    }

    /// All photos in the groups.
    pub fn photos(&self) -> impl Iterator<Item = &FileHash> {
        self.groups.iter().flatten()
    }
}

/// Groups of at least two indexes whose hashes differ little from another one in the group.
fn groups(likenesses: &[u64]) -> Vec<Vec<usize>> {
    let mut above: Vec<usize> = (0..likenesses.len()).collect();
    for band in BANDS.windows(2) {
        let from = band[0];
        let to = band[1];
        let bits = |at: usize| likenesses[at] << (64 - to) >> (64 - to + from);
        let mut order: Vec<usize> = (0..likenesses.len()).collect();
        order.sort_unstable_by_key(|&at| (bits(at), at));
        for same in order.chunk_by(|&a, &b| bits(a) == bits(b)) {
            for (place, &one) in same.iter().enumerate() {
                for &other in same.iter().skip(place + 1).take(COMPARED_MAX) {
                    let differ = (likenesses[one] ^ likenesses[other]).count_ones();
                    if differ <= DISTANCE_MAX {
                        join(&mut above, one, other);
                    }
                }
            }
        }
    }
    let mut groups: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for at in 0..above.len() {
        let top = top(&mut above, at);
        groups.entry(top).or_default().push(at);
    }
    groups.retain(|_, group| group.len() > 1);
    groups.into_values().collect()
}

/// The index that represents a group.
fn top(above: &mut [usize], mut at: usize) -> usize {
    while above[at] != at {
        above[at] = above[above[at]];
        at = above[at];
    }
    at
}

fn join(above: &mut [usize], one: usize, other: usize) {
    let one = top(above, one);
    let other = top(above, other);
    above[one.max(other)] = one.min(other);
}

/// Collects the perceptual hashes of all matches.
pub(crate) struct LikenessCollector;

impl Collector for LikenessCollector {
    type Fruit = Vec<(u64, FileHash)>;
    type Child = SegmentLikenesses;

    fn for_segment(
        &self,
        _: SegmentOrdinal,
        segment: &SegmentReader,
    ) -> tantivy::Result<SegmentLikenesses> {
        let columns = segment.fast_fields();
        Ok(SegmentLikenesses {
            likeness: columns.column_opt(LIKENESS)?,
            ids: IdColumns::of(segment)?,
            found: Vec::new(),
        })
    }

    fn requires_scoring(&self) -> bool {
        false
    }

    fn merge_fruits(
        &self,
        segments: Vec<Vec<(u64, FileHash)>>,
    ) -> tantivy::Result<Vec<(u64, FileHash)>> {
        Ok(segments.concat())
    }
}

/// The hashes of one segment.
pub(crate) struct SegmentLikenesses {
    likeness: Option<Column<u64>>,
    ids: IdColumns,
    found: Vec<(u64, FileHash)>,
}

impl SegmentCollector for SegmentLikenesses {
    type Fruit = Vec<(u64, FileHash)>;

    fn collect(&mut self, document: DocId, _: Score) {
        let likeness = self.likeness.as_ref();
        let Some(likeness) = likeness.and_then(|column| column.first(document)) else {
            return;
        };
        self.found.push((likeness, self.ids.id(document)));
    }

    fn harvest(self) -> Vec<(u64, FileHash)> {
        self.found
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn check(likenesses: &[u64], expect: &[&[usize]]) {
        let expect: Vec<_> = expect.iter().map(|group| group.to_vec()).collect();
        assert_eq!(groups(likenesses), expect, "{likenesses:?}");
    }

    #[test]
    fn hashes_are_similar_only_if_few_bits_differ() {
        check(&[], &[]);
        check(&[7], &[]);
        check(&[0, 0b11_1111, u64::MAX], &[&[0, 1]]);
        check(&[0, 0b111_1111], &[]);
        // One different bit in each of six bands.
        let scattered = [0, 9, 18, 27, 36, 63].map(|bit| 1_u64 << bit);
        check(&[0, scattered.iter().sum()], &[&[0, 1]]);
        // The second hash connects the first and the third.
        check(&[0, 0b11_1111, 0b1111_1111_1111], &[&[0, 1, 2]]);
    }

    proptest! {
        #[test]
        fn groups_match_a_pairwise_comparison(
            seeds in prop::collection::vec((0..6_u64, prop::collection::vec(0..64_u32, 0..6)), 0..40),
        ) {
            let likenesses: Vec<u64> = seeds
                .iter()
                .map(|(seed, flips)| {
                    let base = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
                    flips.iter().fold(base, |bits, flip| bits ^ 1 << flip)
                })
                .collect();
            let mut of: Vec<usize> = (0..likenesses.len()).collect();
            for a in 0..of.len() {
                for b in a + 1..of.len() {
                    if (likenesses[a] ^ likenesses[b]).count_ones() <= DISTANCE_MAX {
                        let from = of[b].max(of[a]);
                        let to = of[b].min(of[a]);
                        of.iter_mut().filter(|one| **one == from).for_each(|one| *one = to);
                    }
                }
            }
            let mut expect: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
            for (at, group) in of.iter().enumerate() {
                expect.entry(*group).or_default().push(at);
            }
            let expect: Vec<_> = expect.into_values().filter(|group| group.len() > 1).collect();
            prop_assert_eq!(groups(&likenesses), expect);
        }
    }
}
