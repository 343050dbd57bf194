//! Reads decided blocks from the segments on any thread.

use std::path::PathBuf;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::RwLock;

use super::segment_name;
use crate::block::Block;
use crate::id::Height;
use crate::store::Record;
use crate::store::fault::{Damage, StoreError, io};
use crate::store::files::File;
use crate::store::record::{Frame, read_frame};

/// The position of a block's frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FramePosition {
    pub(super) segment: u32,
    pub(super) offset: u32,
    pub(super) length: u32,
}

/// Reads decided blocks from the segments, from any thread.
#[derive(Clone, Debug, Default)]
pub struct BlockReader {
    shared: Arc<RwLock<Shared>>,
}

#[derive(Debug, Default)]
struct Shared {
    files: Vec<Arc<dyn File>>,
    places: Vec<FramePosition>,
}

impl BlockReader {
    /// The decided block at `height`, if this device has it.
    ///
    /// # Errors
    /// If the block cannot be read or is damaged.
    pub fn block(&self, height: Height) -> Result<Option<Block>, StoreError> {
        let Some((file, place)) = self.find(height) else {
            return Ok(None);
        };
        let path = PathBuf::from(segment_name(place.segment));
        let mut bytes = vec![0; place.length as usize];
        file.read_at(&mut bytes, place.offset.into())
            .map_err(io("could not read a block from", &path))?;
        let damage = match read_frame(&Bytes::from(bytes)) {
            Frame::Whole(record, _) => match *record {
                Record::Accepted { block, .. } | Record::Learned(block)
                    if block.height() == height =>
                {
                    return Ok(Some(Arc::unwrap_or_clone(block)));
                }
                _ => Damage::Undecidable { height },
            },
            Frame::Bad(damage, _) => damage,
            Frame::LogEnd | Frame::Torn => Damage::Incomplete,
        };
        Err(StoreError::of_record(&path, place.offset.into(), damage))
    }

    fn find(&self, height: Height) -> Option<(Arc<dyn File>, FramePosition)> {
        let shared = self.shared.read();
        let place = *shared.places.get(usize::try_from(height).ok()?)?;
        let file = Arc::clone(shared.files.get(place.segment as usize)?);
        Some((file, place))
    }

    pub(super) fn places_of(&self, segment: u32) -> Vec<FramePosition> {
        let shared = self.shared.read();
        shared
            .places
            .iter()
            .copied()
            .filter(|place| place.segment == segment)
            .collect()
    }

    pub(super) fn add_file(&self, number: u32, file: Arc<dyn File>) {
        let mut shared = self.shared.write();
        assert_eq!(
            shared.files.len(),
            number as usize,
            "segments are added in order"
        );
        shared.files.push(file);
    }

    pub(super) fn publish(&self, height: Height, place: FramePosition) {
        let mut shared = self.shared.write();
        assert_eq!(
            shared.places.len() as u64,
            height,
            "heights are decided in order"
        );
        shared.places.push(place);
    }
}
