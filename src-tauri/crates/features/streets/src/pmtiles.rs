//! Reads vector tiles from a `PMTiles` archive of version 3. Every length in the file is checked before memory is
//! allocated for it. The `pmtiles` crate (0.26) trusts the number of entries, and decompresses without a limit.
//!
//! Source: the specification at <https://github.com/protomaps/PMTiles/blob/main/spec/v3/spec.md>.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::Path;

use flate2::read::GzDecoder;
use kinfolio_common::limits::{MAP_DEPTH_MAX, MAP_PIECE_BYTES_MAX};

const HEADER_BYTES: usize = 127;
const ZOOM_MAX: u8 = 26;
/// How many entries of each directory [`Archive::check`] reads, evenly spread.
const SAMPLES: usize = 8;

/// What a map shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Coverage {
    /// South, west, north and east in degrees.
    pub bounds: [f64; 4],
    /// The lowest and the highest zoom of its tiles.
    pub zooms: (u8, u8),
}

/// Why an archive cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum ArchiveError {
    /// Another format.
    #[error("it is not a PMTiles file of version 3")]
    Format,
    /// Pictures instead of shapes, or another compression.
    #[error("it has no vector tiles that are uncompressed or packed with gzip")]
    Tiles,
    /// The header describes more than there is.
    #[error("its end is missing")]
    Short,
    /// A directory or a tile is not valid.
    #[error("it is damaged")]
    Damaged,
    /// The system's error.
    #[error("it cannot be read ({0})")]
    Io(#[from] io::Error),
}

pub(super) struct Archive {
    file: File,
    root: Range<u64>,
    leaves: Range<u64>,
    tiles: Range<u64>,
    /// Whether directories, and tiles, are packed with gzip.
    is_packed: (bool, bool),
    pub(super) coverage: Coverage,
}

#[derive(Clone, Copy, Default)]
struct Entry {
    tile: u64,
    /// Number of tiles with this content; 0 for a directory.
    run: u64,
    offset: u64,
    length: u64,
}

impl Archive {
    pub(super) fn open(path: &Path) -> Result<Self, ArchiveError> {
        let mut file = File::open(path)?;
        let size = file.metadata()?.len();
        let mut header = [0; HEADER_BYTES];
        if file.read_exact(&mut header).is_err() || !header.starts_with(b"PMTiles\x03") {
            return Err(ArchiveError::Format);
        }
        let number = |at: usize| u64::from_le_bytes(std::array::from_fn(|n| header[at + n]));
        let degrees = |at: usize| {
            f64::from(i32::from_le_bytes(std::array::from_fn(|n| header[at + n]))) / 1e7
        };
        let section = |at: usize| {
            let end = number(at)
                .checked_add(number(at + 8))
                .filter(|end| *end <= size);
            end.map(|end| number(at)..end).ok_or(ArchiveError::Short)
        };
        let [directories @ 1..=2, tiles @ 1..=2, 1, lowest, highest] =
            [97, 98, 99, 100, 101].map(|at| header[at])
        else {
            return Err(ArchiveError::Tiles);
        };
        if lowest > highest || highest > ZOOM_MAX {
            return Err(ArchiveError::Damaged);
        }
        Ok(Self {
            file,
            root: section(8)?,
            leaves: section(40)?,
            tiles: section(56)?,
            is_packed: (directories == 2, tiles == 2),
            coverage: Coverage {
                bounds: [106, 102, 114, 110].map(degrees),
                zooms: (lowest, highest),
            },
        })
    }

    /// Reads samples of the directories and tiles.
    pub(super) fn check(&mut self) -> Result<(), ArchiveError> {
        let mut directories = vec![self.root.clone()];
        for _ in 0..MAP_DEPTH_MAX {
            for directory in std::mem::take(&mut directories) {
                let entries = self.directory(directory)?;
                for entry in entries
                    .iter()
                    .rev()
                    .step_by(entries.len().div_ceil(SAMPLES))
                {
                    match entry.run {
                        0 => directories.push(within(&self.leaves, entry)?),
                        _ => drop(self.read(within(&self.tiles, entry)?, self.is_packed.1)?),
                    }
                }
            }
        }
        directories
            .is_empty()
            .then_some(())
            .ok_or(ArchiveError::Damaged)
    }

    pub(super) fn tile(
        &mut self,
        zoom: u8,
        x: u32,
        y: u32,
    ) -> Result<Option<Vec<u8>>, ArchiveError> {
        if zoom > self.coverage.zooms.1 || x.max(y) >> zoom > 0 {
            return Ok(None);
        }
        let wanted = tile_id(zoom, x, y);
        let mut directory = self.root.clone();
        for _ in 0..MAP_DEPTH_MAX {
            let entries = self.directory(directory)?;
            match entries[..entries.partition_point(|entry| entry.tile <= wanted)].last() {
                Some(entry) if entry.run == 0 => directory = within(&self.leaves, entry)?,
                Some(entry)
                    if wanted
                        .checked_sub(entry.tile)
                        .is_some_and(|ahead| ahead < entry.run) =>
                {
                    return self
                        .read(within(&self.tiles, entry)?, self.is_packed.1)
                        .map(Some);
                }
                _ => return Ok(None),
            }
        }
        Err(ArchiveError::Damaged)
    }

    /// At least one entry.
    fn directory(&mut self, at: Range<u64>) -> Result<Vec<Entry>, ArchiveError> {
        entries(&self.read(at, self.is_packed.0)?).ok_or(ArchiveError::Damaged)
    }

    fn read(&mut self, at: Range<u64>, is_packed: bool) -> Result<Vec<u8>, ArchiveError> {
        self.file.seek(SeekFrom::Start(at.start))?;
        let stored = (&self.file).take((at.end - at.start).min(MAP_PIECE_BYTES_MAX + 1));
        let mut bytes = Vec::new();
        let read = if is_packed {
            GzDecoder::new(stored)
                .take(MAP_PIECE_BYTES_MAX + 1)
                .read_to_end(&mut bytes)
        } else {
            stored.take(MAP_PIECE_BYTES_MAX + 1).read_to_end(&mut bytes)
        };
        (read.is_ok() && bytes.len() as u64 <= MAP_PIECE_BYTES_MAX)
            .then_some(bytes)
            .ok_or(ArchiveError::Damaged)
    }
}

fn within(section: &Range<u64>, entry: &Entry) -> Result<Range<u64>, ArchiveError> {
    let start = section.start.saturating_add(entry.offset);
    let end = start.saturating_add(entry.length);
    (end <= section.end)
        .then_some(start..end)
        .ok_or(ArchiveError::Damaged)
}

/// A directory has the number of its entries, and then one column of varints after the other.
fn entries(bytes: &[u8]) -> Option<Vec<Entry>> {
    let mut rest = bytes.iter();
    let mut next = || {
        let mut value = 0;
        for shift in (0..64).step_by(7) {
            let byte = rest.next()?;
            value |= u64::from(byte & 0x7F) << shift;
            if *byte < 0x80 {
                return Some(value);
            }
        }
        None
    };
    let count = usize::try_from(next()?)
        .ok()
        .filter(|count| (1..=bytes.len() / 4).contains(count))?;
    let mut entries = vec![Entry::default(); count];
    let mut tile = 0_u64;
    let mut end = None;
    for entry in &mut entries {
        tile = tile.checked_add(next()?)?;
        entry.tile = tile;
    }
    for entry in &mut entries {
        entry.run = next()?;
    }
    for entry in &mut entries {
        entry.length = next()?;
    }
    for entry in &mut entries {
        // 0 means right after the entry before.
        entry.offset = next()?.checked_sub(1).or(end)?;
        end = entry.offset.checked_add(entry.length);
    }
    Some(entries)
}

/// Tiles are numbered by zoom, and then along a Hilbert curve.
fn tile_id(zoom: u8, mut x: u32, mut y: u32) -> u64 {
    let mut id = ((1_u64 << (2 * zoom)) - 1) / 3;
    for bit in (0..zoom).rev() {
        let right = x >> bit & 1;
        let down = y >> bit & 1;
        id += u64::from((3 * right) ^ down) << (2 * bit);
        if down == 0 {
            (x, y) = if right == 1 { (!y, !x) } else { (y, x) };
        }
    }
    id
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tiles_have_the_ids_of_the_specification() {
        let tiles = [
            (0, 0, 0),
            (1, 0, 0),
            (1, 0, 1),
            (1, 1, 1),
            (1, 1, 0),
            (2, 0, 0),
            (12, 3423, 1763),
        ];
        assert_eq!(
            tiles.map(|(zoom, x, y)| tile_id(zoom, x, y)),
            [0, 1, 2, 3, 4, 5, 19_078_479]
        );
    }

    #[test]
    fn a_corrupted_archive_never_returns_a_wrong_tile_and_truncation_is_detected() {
        let whole = include_bytes!("../../../../../tests/it/library/streets/sample.pmtiles");
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("map");
        let read = |bytes: &[u8]| {
            std::fs::write(&path, bytes).unwrap();
            let mut archive = Archive::open(&path)?;
            archive.check()?;
            archive.tile(14, 8704, 5972)
        };
        let tile = read(whole).unwrap();
        assert!(tile.is_some());
        for at in (0..whole.len()).filter(|at| *at < 400 || at % 97 == 0) {
            let mut changed = whole.to_vec();
            changed[at] ^= 0xFF;
            assert!(
                read(&changed).map_or(true, |other| other == tile || other.is_none()),
                "{at}"
            );
            assert!(read(&whole[..at]).is_err(), "{at}");
        }
    }
}
