//! The index of a closed segment. With it, a device starts without reading and checking that segment's blocks again.
//!
//! It has the positions of the blocks, and all that a replay of the log knows at the segment's end. Nothing is lost
//! with it: an index that is missing, damaged or of another version is made again from the segment.

use std::path::Path;

use bytes::Bytes;

use crate::apply::ChainState;
use crate::id::{Height, Incarnation};
use crate::store::disk::{BlockReader, FramePosition};
use crate::store::fault::{StoreError, io};
use crate::store::files::{self, Files};
use crate::store::record::BODY_BYTES_MAX;
use crate::store::replay::Replay;
use crate::store::{MissingVotes, Recovered};
use crate::wire::{Reader, WireError, Writer};

/// The version of the encoding. A change needs no migration, because the index is made again.
const VERSION: u32 = 2;

/// An encoded position has an offset and a length of four bytes each.
const POSITION_BYTES: usize = 8;

/// What a replay has learned from the log, up to the end of one segment.
pub(super) struct Index {
    /// The segment's number.
    segment: u32,
    /// The height of the segment's first block.
    first_height: Height,
    /// Where each block lies in the segment, from that height on without a gap.
    positions: Vec<FramePosition>,
    /// The chain after the segment's last block. `None` as long as the log has no block.
    state: Option<ChainState>,
    /// This device's latest incarnation in the log.
    incarnation: Option<Incarnation>,
    /// Which of this device's own votes the log lacks. Its votes themselves are not needed, because a segment is closed
    /// only when all its heights are decided.
    missing_votes: MissingVotes,
}

impl Index {
    /// The index of the segment that `replay` has just finished.
    pub(super) fn of(replay: &Replay, segment: u32, blocks: &BlockReader) -> Self {
        let positions = blocks.places_of(segment);
        let state = replay.known.state.clone();
        let next_height = state.as_ref().map_or(0, |state| state.height() + 1);
        let first_height = next_height - positions.len() as u64;
        Self {
            segment,
            first_height,
            positions,
            state,
            incarnation: replay.known.incarnation,
            missing_votes: replay.known.missing_votes.clone(),
        }
    }

    /// Tells `blocks` where the segment's blocks are, and returns a replay that is ready for the next segment.
    pub(super) fn resume(self, blocks: &BlockReader) -> Replay {
        for (height, position) in (self.first_height..).zip(&self.positions) {
            blocks.publish(height, *position);
        }
        let known = Recovered {
            state: self.state,
            incarnation: self.incarnation,
            missing_votes: self.missing_votes,
            // A segment is sealed before it is closed.
            sealed: true,
            ..Recovered::default()
        };
        Replay::resume(known)
    }

    /// Writes the index beside its segment. An incomplete one is detected by its checksum.
    pub(super) fn write(&self, files: &dyn Files, path: &Path) -> Result<(), StoreError> {
        let mut bytes = self.encode();
        bytes.extend_from_slice(&crc32c::crc32c(&bytes).to_le_bytes());
        let written = files.create(path).and_then(|file| file.write_at(&bytes, 0));
        written.map_err(io("could not write", path))?;
        files::sync_folder_of(files, path)
    }

    /// Reads the index of a segment of `length` bytes whose first block is at `first_height`.
    /// `None` if it cannot be used.
    pub(super) fn read(
        files: &dyn Files,
        path: &Path,
        segment: u32,
        length: u64,
        first_height: Height,
    ) -> Option<Self> {
        let bytes = files::read(files, path).ok()?;
        let (body, checksum) = bytes.split_last_chunk::<4>()?;
        if crc32c::crc32c(body).to_le_bytes() != *checksum {
            return None;
        }
        let index = Self::decode(Bytes::copy_from_slice(body)).ok()?;
        // An intact index can belong to another segment, for example if somebody has put back old files of the ledger.
        let is_of_segment = index.segment == segment && index.first_height == first_height;
        (is_of_segment && index.ends_within(length)).then_some(index)
    }

    /// Whether all blocks lie in a segment of this many bytes.
    fn ends_within(&self, length: u64) -> bool {
        let mut positions = self.positions.iter();
        positions.all(|position| u64::from(position.offset) + u64::from(position.length) <= length)
    }

    /// The version, and then the fields. A byte before an optional field says whether it follows.
    fn encode(&self) -> Vec<u8> {
        let mut to = Writer::new();
        to.u32(VERSION);
        to.u32(self.segment);
        to.u64(self.first_height);
        to.len(self.positions.len());
        for position in &self.positions {
            to.u32(position.offset);
            to.u32(position.length);
        }
        to.u8(self.incarnation.is_some().into());
        if let Some(incarnation) = self.incarnation {
            to.u64(incarnation.counter);
            to.u64(incarnation.nonce);
        }
        let mut missing_votes = Writer::new();
        self.missing_votes.encode(&mut missing_votes);
        to.blob(&missing_votes.finish());
        to.u8(self.state.is_some().into());
        if let Some(state) = &self.state {
            state.encode(&mut to);
        }
        to.finish()
    }

    /// The texts name each field in the error if it cannot be read.
    fn decode(bytes: Bytes) -> Result<Self, WireError> {
        let mut from = Reader::new(bytes);
        let version = from.u32("an index's version")?;
        if version != VERSION {
            return Err(WireError::Unknown {
                what: "an index's version",
                value: version.into(),
            });
        }
        let segment = from.u32("an index's segment")?;
        let first_height = from.u64("an index's first height")?;
        let count = from.len("an index's blocks", u32::MAX as usize, POSITION_BYTES)?;
        let mut positions = Vec::with_capacity(count);
        for _ in 0..count {
            let offset = from.u32("a block's place")?;
            let length = from.u32("a block's length")?;
            positions.push(FramePosition {
                segment,
                offset,
                length,
            });
        }
        let incarnation = match from.u8("an incarnation")? {
            0 => None,
            _ => Some(Incarnation {
                counter: from.u64("an incarnation's counter")?,
                nonce: from.u64("an incarnation's nonce")?,
            }),
        };
        let missing_votes = from.blob("an abstention", BODY_BYTES_MAX)?;
        let missing_votes = MissingVotes::decode(&missing_votes)?;
        let state = match from.u8("a snapshot")? {
            0 => None,
            _ => Some(ChainState::decode(&mut from)?),
        };
        from.end("an index")?;
        Ok(Self {
            segment,
            first_height,
            positions,
            state,
            incarnation,
            missing_votes,
        })
    }
}
