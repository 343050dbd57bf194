//! Chooses the segments that are merged. A search looks its words up in each segment, so there should be few. Each is
//! searched by one thread, and merging takes time and memory, so they should not be very large.

use tantivy::SegmentMeta;
use tantivy::indexer::{LogMergePolicy, MergeCandidate, MergePolicy};

use super::follow::COMMIT_PHOTOS;

/// Segments with more photos are not merged further.
const MERGED_PHOTOS_MAX: usize = COMMIT_PHOTOS / 2;

/// tantivy's policy waits for eight segments of a similar size, which a whole commit may or may not have. This one also
/// merges the small segments as soon as they have as many photos as a whole commit.
#[derive(Debug)]
pub(super) struct Merging(LogMergePolicy);

impl Default for Merging {
    fn default() -> Merging {
        let mut by_size = LogMergePolicy::default();
        by_size.set_max_docs_before_merge(MERGED_PHOTOS_MAX);
        by_size.set_del_docs_ratio_before_merge(0.3);
        Merging(by_size)
    }
}

impl MergePolicy for Merging {
    fn compute_merge_candidates(&self, segments: &[SegmentMeta]) -> Vec<MergeCandidate> {
        let photos = |segment: &SegmentMeta| segment.num_docs() as usize;
        let small = segments
            .iter()
            .filter(|segment| photos(segment) <= MERGED_PHOTOS_MAX);
        if small.clone().map(photos).sum::<usize>() < COMMIT_PHOTOS {
            return self.0.compute_merge_candidates(segments);
        }
        vec![MergeCandidate(small.map(SegmentMeta::id).collect())]
    }
}

#[cfg(test)]
mod tests {
    use tantivy::index::SegmentId;
    use tantivy::schema::Schema;

    use super::*;

    /// The number of segments in each merge, for segments with these numbers of photos.
    fn merges(sizes: &[u32]) -> Vec<usize> {
        let index = tantivy::Index::create_in_ram(Schema::builder().build());
        let segment = |&size| index.new_segment_meta(SegmentId::generate_random(), size);
        let segments = Vec::from_iter(sizes.iter().map(segment));
        let merges = Merging::default().compute_merge_candidates(&segments);
        merges.iter().map(|merge| merge.0.len()).collect()
    }

    #[test]
    fn the_segments_of_a_whole_commit_are_merged_however_few_they_are() {
        assert_eq!(merges(&[100_000, 40_000, 40_000, 20_000]), [3]);
    }

    #[test]
    fn smaller_changes_wait_for_eight_segments() {
        assert_eq!(merges(&[100_000, 40_000, 40_000, 1]), [0; 0]);
        assert_eq!(merges(&[100_000, 1, 1, 1, 1, 1, 1, 1, 1]), [8]);
    }
}
