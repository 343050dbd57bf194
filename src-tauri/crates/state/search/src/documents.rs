//! The documents of one commit, with their marks and their order in time. A search reads one of these from start to
//! end, whatever is committed meanwhile.

use std::ops::Deref;
use std::sync::Arc;

use kinfolio_catalog::FileHash;
use tantivy::{Result, Searcher, SegmentReader};

use crate::marks::numbering::Numbering;
use crate::marks::sets::MarkSets;
use crate::marks::store::MarkStore;
use crate::schema::Fields;
use crate::time_order::TimeOrder;
use crate::whereabouts::Whereabouts;

/// With more changed photos, reading the marks of all segments again is faster than looking for these photos.
const LOOKED_UP_MAX: usize = if cfg!(test) { 4 } else { 5_000 };

pub(crate) struct Documents {
    pub(crate) searcher: Searcher,
    /// In the order of the searcher's.
    pub(crate) segments: Vec<Segment>,
    pub(crate) numbering: Arc<Numbering>,
}

pub(crate) struct Segment {
    reader: SegmentReader,
    pub(crate) order: Arc<TimeOrder>,
    pub(crate) marks: Arc<MarkSets>,
    pub(crate) whereabouts: Arc<Whereabouts>,
}

impl Deref for Segment {
    type Target = SegmentReader;

    fn deref(&self) -> &SegmentReader {
        &self.reader
    }
}

impl Documents {
    pub(crate) fn read(
        searcher: Searcher,
        store: &MarkStore,
        numbering: Arc<Numbering>,
    ) -> Result<Documents> {
        let read = |reader: &SegmentReader| {
            Ok(Segment {
                order: Arc::new(TimeOrder::read(reader)?),
                marks: Arc::new(MarkSets::read(reader, store, &numbering)?),
                whereabouts: Arc::default(),
                reader: reader.clone(),
            })
        };
        let threads = searcher.index().search_executor();
        Ok(Documents {
            segments: threads.map(read, searcher.segment_readers().iter())?,
            searcher,
            numbering,
        })
    }

    /// The documents of the next commit, in which the `marked` photos have other marks, but the same documents.
    pub(crate) fn next(
        &self,
        searcher: Searcher,
        store: &MarkStore,
        fields: &Fields,
        marked: &[FileHash],
    ) -> Result<Documents> {
        let read = |reader: &SegmentReader| {
            let is_same = |known: &&Segment| known.segment_id() == reader.segment_id();
            let known = self.segments.iter().find(is_same);
            Ok(Segment {
                order: match known {
                    Some(known) => Arc::clone(&known.order),
                    None => Arc::new(TimeOrder::read(reader)?),
                },
                marks: match known {
                    Some(known) if !may_have(reader, fields, marked)? => Arc::clone(&known.marks),
                    _ => Arc::new(MarkSets::read(reader, store, &self.numbering)?),
                },
                whereabouts: known
                    .map_or_else(Arc::default, |known| Arc::clone(&known.whereabouts)),
                reader: reader.clone(),
            })
        };
        // On the threads of searches, this would make them wait.
        let segments = searcher.segment_readers().iter().map(read);
        Ok(Documents {
            segments: segments.collect::<Result<_>>()?,
            searcher,
            numbering: Arc::clone(&self.numbering),
        })
    }

    /// Changes with each commit.
    pub(crate) fn generation(&self) -> u64 {
        self.searcher.generation().generation_id()
    }
}

/// Whether a segment may have one of these photos.
fn may_have(segment: &SegmentReader, fields: &Fields, photos: &[FileHash]) -> Result<bool> {
    if photos.len() > LOOKED_UP_MAX {
        return Ok(true);
    }
    for term in photos.iter().map(|id| fields.id_term(id)) {
        let ids = segment.inverted_index(term.field())?;
        if ids.get_term_info(&term)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}
