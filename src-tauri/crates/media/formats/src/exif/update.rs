//! Corrects date, place and caption in an EXIF block.
//!
//! Maker notes point into the block, so nothing moves: old values are overwritten with zeros, and new ones are added at
//! the end. A writer that builds the block again would break these notes.

use std::ops::Range;

use exif::{Context, Tag, Value};
use kinfolio_metadata::{Position, WallTime};

use super::writer::{place, time};
use crate::containers::tiff_directories::Tiff;

/// A block with an empty first directory.
pub(crate) const EMPTY: &[u8] = b"MM\0*\0\0\0\x08\0\0\0\0\0\0";

/// Windows' title, comment and subject.
const WINDOWS_TEXTS: [u16; 3] = [0x9C9B, 0x9C9C, 0x9C9F];

/// New values. `None` leaves one as it is, and `Some(None)` removes it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Corrections<'a> {
    pub(crate) taken: Option<WallTime>,
    pub(crate) position: Option<Option<Position>>,
    pub(crate) caption: Option<Option<&'a str>>,
    /// Only IPTC has one.
    pub(crate) title: Option<Option<&'a str>>,
    /// Whether IPTC's headline was a caption or title that the photo has lost.
    pub(crate) drops_headline: bool,
}

/// The block with these corrections; `None` if it is damaged.
pub(crate) fn corrected(block: &[u8], corrections: Corrections<'_>) -> Option<Vec<u8>> {
    let mut block = Block(block.to_vec());
    let mut first = block.directory(block.number(block.0.get(4..8)?))?;
    let mut exif = block.below(&first, Tag::ExifIFDPointer)?;
    if let Some(taken) = corrections.taken {
        block.set_time(&mut first, &mut exif, taken);
    }
    if let Some(caption) = corrections.caption {
        block.remove(&mut exif, Tag::UserComment);
        for tag in WINDOWS_TEXTS
            .map(|number| Tag(Context::Tiff, number))
            .into_iter()
            .chain([Tag::ImageDescription])
        {
            block.remove(&mut first, tag);
        }
        if let Some(caption) = caption {
            block.set(
                &mut first,
                Tag::ImageDescription,
                &Value::Ascii(vec![caption.into()]),
            );
        }
    }
    if let Some(position) = corrections.position {
        let mut gps = block.below(&first, Tag::GPSInfoIFDPointer)?;
        for entry in gps.entries.drain(..) {
            block.erase(&entry);
        }
        for (tag, value) in position.into_iter().flat_map(place) {
            block.set(&mut gps, tag, &value);
        }
        block.attach(&mut first, Tag::GPSInfoIFDPointer, gps);
    }
    block.attach(&mut first, Tag::ExifIFDPointer, exif);
    let start = block.write(first);
    let start = block.bytes::<4>(start);
    block.0[4..8].copy_from_slice(&start);
    Some(block.0)
}

/// Tag, type, count, and the value or its offset.
type Entry = [u8; 12];

#[derive(Default)]
struct Directory {
    /// Where it was.
    place: Range<usize>,
    entries: Vec<Entry>,
    next: [u8; 4],
}

struct Block(Vec<u8>);

impl Block {
    fn tiff(&self) -> Tiff<'_> {
        Tiff::of_exif(&self.0)
    }

    fn number(&self, bytes: &[u8]) -> usize {
        self.tiff().number(bytes) as usize
    }

    fn bytes<const N: usize>(&self, number: usize) -> [u8; N] {
        self.tiff().stored(number)
    }

    /// A copy of a directory. `None` if it is in the header, or is not complete.
    fn directory(&self, at: usize) -> Option<Directory> {
        let found = self.tiff().directory(at).filter(|_| at >= 8)?;
        let entries = found.entries().map(|entry| entry.stored.try_into().ok());
        Some(Directory {
            next: self.bytes(found.next_offset()?),
            place: at..found.entries_end()? + 4,
            entries: entries.collect::<Option<_>>()?,
        })
    }

    /// The directory that a tag points to, or an empty one.
    fn below(&self, above: &Directory, tag: Tag) -> Option<Directory> {
        match self
            .find(above, tag)
            .map(|at| self.number(&above.entries[at][8..]))
        {
            None | Some(0) => Some(Directory::default()),
            Some(at) => self.directory(at),
        }
    }

    fn find(&self, directory: &Directory, tag: Tag) -> Option<usize> {
        directory
            .entries
            .iter()
            .position(|entry| self.number(&entry[..2]) == usize::from(tag.number()))
    }

    /// Where a value is that does not fit into its entry.
    fn value(&self, entry: &Entry) -> Option<Range<usize>> {
        let place = self.tiff().values_outside(entry)?;
        (place.start >= 8 && place.end <= self.0.len()).then_some(place)
    }

    fn date(&self, directory: &Directory, tag: Tag) -> Option<Vec<u8>> {
        let value = self.value(&directory.entries[self.find(directory, tag)?])?;
        self.0[value].get(..19).map(<[u8]>::to_vec)
    }

    fn erase(&mut self, entry: &Entry) {
        if let Some(value) = self.value(entry) {
            self.0[value].fill(0);
        }
    }

    fn remove(&mut self, directory: &mut Directory, tag: Tag) {
        while let Some(at) = self.find(directory, tag) {
            self.erase(&directory.entries.remove(at));
        }
    }

    fn set(&mut self, directory: &mut Directory, tag: Tag, value: &Value) {
        self.remove(directory, tag);
        let long = |number: u32| self.bytes::<4>(number as usize);
        let (kind, unit, mut data): (usize, usize, Vec<u8>) = match value {
            Value::Byte(bytes) => (1, 1, bytes.clone()),
            Value::Ascii(lines) => (2, 1, [lines.concat(), vec![0]].concat()),
            Value::Long(numbers) => (4, 4, numbers.iter().copied().flat_map(long).collect()),
            Value::Rational(numbers) => (
                5,
                8,
                numbers
                    .iter()
                    .flat_map(|one| [one.num, one.denom])
                    .flat_map(long)
                    .collect(),
            ),
            _ => return,
        };
        let mut entry = Entry::default();
        entry[..2].copy_from_slice(&self.bytes::<2>(tag.number().into()));
        entry[2..4].copy_from_slice(&self.bytes::<2>(kind));
        entry[4..8].copy_from_slice(&self.bytes::<4>(data.len() / unit));
        if data.len() > 4 {
            let at = self.append(&data);
            data = self.bytes::<4>(at).into();
        }
        entry[8..8 + data.len()].copy_from_slice(&data);
        directory.entries.push(entry);
    }

    /// The other two dates change too if they came from the same wrong clock.
    fn set_time(&mut self, first: &mut Directory, exif: &mut Directory, taken: WallTime) {
        let old = self.date(exif, Tag::DateTimeOriginal);
        let values = time(taken);
        let new = values.first().map(|(_, value)| value);
        if !matches!(new, Some(Value::Ascii(lines)) if lines.first() == old.as_ref()) {
            for (directory, tag) in [(first, Tag::DateTime), (&mut *exif, Tag::DateTimeDigitized)] {
                match new {
                    _ if old.is_none() || self.date(directory, tag) != old => {}
                    Some(new) => self.set(directory, tag, new),
                    None => self.remove(directory, tag),
                }
            }
            for tag in [
                Tag::DateTimeOriginal,
                Tag::SubSecTimeOriginal,
                Tag::OffsetTimeOriginal,
            ] {
                self.remove(exif, tag);
            }
        }
        for (tag, value) in &values {
            self.set(exif, *tag, value);
        }
    }

    /// Writes a directory and points to it, unless it is empty.
    fn attach(&mut self, above: &mut Directory, tag: Tag, directory: Directory) {
        if directory.entries.is_empty() {
            self.0[directory.place].fill(0);
            self.remove(above, tag);
        } else {
            let at = self.write(directory);
            self.set(above, tag, &Value::Long(vec![at as u32]));
        }
    }

    /// Writes a directory at its old place if it fits there. Returns its offset.
    fn write(&mut self, mut directory: Directory) -> usize {
        directory
            .entries
            .sort_by_key(|entry| self.number(&entry[..2]));
        let count = self.bytes::<2>(directory.entries.len());
        let bytes = [&count, directory.entries.as_flattened(), &directory.next].concat();
        let old = &mut self.0[directory.place.clone()];
        old.fill(0);
        let Some(room) = old.get_mut(..bytes.len()) else {
            return self.append(&bytes);
        };
        room.copy_from_slice(&bytes);
        directory.place.start
    }

    fn append(&mut self, bytes: &[u8]) -> usize {
        let at = self.0.len().next_multiple_of(2);
        self.0.resize(at, 0);
        self.0.extend(bytes);
        at
    }
}
