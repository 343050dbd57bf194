//! Reads TIFF directories to find embedded previews and sensor data. Offsets, counts and loops are limited. If a
//! directory is damaged, the part before the error is returned.

use std::collections::BTreeSet;

const MAX_DIRECTORIES: usize = 64;
const MAX_ENTRIES: usize = 1024;
const MAX_VALUES: usize = 64;

/// Summary of a TIFF's directories.
#[derive(Debug, Default)]
pub struct Survey {
    pub(crate) make: String,
    pub(crate) dng: bool,
    /// Whether a directory describes a colour filter array or a manufacturer's RAW compression.
    pub(crate) sensor_data: bool,
    /// Dimensions of the largest image in a directory, as stored.
    pub width: u32,
    /// The height of that image.
    pub height: u32,
    /// Positions of JPEGs according to the directories: (offset, length).
    pub jpegs: Vec<(usize, usize)>,
    /// The same for pictures in JPEG XL, each with its longest edge.
    pub jxls: Vec<(u32, (usize, usize))>,
    /// The offset of the directory with the largest image.
    pub largest: u32,
}

#[derive(Default)]
struct Directory {
    offset: u32,
    width: u32,
    height: u32,
    compression: u32,
    photometric: u32,
    strips: Vec<u32>,
    strip_lengths: Vec<u32>,
    jpeg: (u32, u32),
}

/// Reads all directories, including sub-directories.
pub fn survey(bytes: &[u8]) -> Survey {
    let mut survey = Survey::default();
    let Some(data) = Data::new(bytes) else {
        return survey;
    };
    let mut seen = BTreeSet::new();
    let mut todo = Vec::from_iter(data.u32(4));
    while let Some(offset) = todo.pop() {
        if offset == 0 || seen.len() >= MAX_DIRECTORIES || !seen.insert(offset) {
            continue;
        }
        data.directory(offset as usize, &mut survey, &mut todo);
    }
    survey
}

/// Whether a directory follows the first one. `None` for a BigTIFF or a damaged file.
pub(crate) fn has_next_directory(bytes: &[u8]) -> Option<bool> {
    let data = Data::new(bytes).filter(|_| !is_big(bytes))?;
    let offset = data.u32(4)? as usize;
    let next = offset.checked_add(2 + usize::from(data.u16(offset)?) * 12)?;
    Some(data.u32(next)? != 0)
}

/// The bytes of an entry in the first directory, independent of its type.
pub fn first_directory_value(bytes: &[u8], tag: u16) -> Option<&[u8]> {
    if is_big(bytes) {
        return first_big_directory_value(bytes, tag);
    }
    let data = Data::new(bytes)?;
    let offset = data.u32(4)? as usize;
    let count = usize::from(data.u16(offset)?).min(MAX_ENTRIES);
    let entries = (0..count).filter_map(|n| data.entry(offset.checked_add(2 + n * 12)?));
    let entry = entries.into_iter().find(|entry| entry.tag == tag)?;
    let length = entry.count.checked_mul(value_size(entry.kind))?;
    bytes.get(entry.at..entry.at.checked_add(length)?)
}

/// The same for a BigTIFF, whose entries have 20 bytes.
fn first_big_directory_value(bytes: &[u8], tag: u16) -> Option<&[u8]> {
    let data = Data {
        bytes,
        little_endian: bytes.starts_with(b"II"),
    };
    let offset = data.u64(8)?;
    let count = data.u64(offset)?.min(MAX_ENTRIES);
    let mut entries = (0..count).map(|n| offset + 8 + n * 20);
    let at = entries.find(|at| data.u16(*at) == Some(tag))?;
    let length = data
        .u64(at + 4)?
        .checked_mul(value_size(data.u16(at + 2)?))?;
    let start = if length <= 8 {
        at + 12
    } else {
        data.u64(at + 12)?
    };
    bytes.get(start..start.checked_add(length)?)
}

/// Whether it is a BigTIFF, with offsets of 64 bits. [`survey`] does not read its directories.
pub(crate) fn is_big(bytes: &[u8]) -> bool {
    bytes.starts_with(b"II+\0\x08\0\0\0") || bytes.starts_with(b"MM\0+\0\x08\0\0")
}

struct Data<'a> {
    bytes: &'a [u8],
    little_endian: bool,
}

struct Entry {
    tag: u16,
    kind: u16,
    count: usize,
    /// Offset of the values.
    at: usize,
}

/// Size of a value in bytes, for the types that are used here.
fn value_size(kind: u16) -> usize {
    match kind {
        3 => 2,
        4 | 13 => 4,
        _ => 1,
    }
}

impl<'a> Data<'a> {
    fn new(bytes: &'a [u8]) -> Option<Self> {
        match bytes.get(0..2)? {
            _ if is_big(bytes) => None,
            b"II" => Some(Self {
                bytes,
                little_endian: true,
            }),
            b"MM" => Some(Self {
                bytes,
                little_endian: false,
            }),
            _ => None,
        }
    }

    fn u16(&self, at: usize) -> Option<u16> {
        let raw = self.bytes.get(at..at.checked_add(2)?)?.try_into().ok()?;
        Some(if self.little_endian {
            u16::from_le_bytes(raw)
        } else {
            u16::from_be_bytes(raw)
        })
    }

    fn u32(&self, at: usize) -> Option<u32> {
        let raw = self.bytes.get(at..at.checked_add(4)?)?.try_into().ok()?;
        Some(if self.little_endian {
            u32::from_le_bytes(raw)
        } else {
            u32::from_be_bytes(raw)
        })
    }

    fn u64(&self, at: usize) -> Option<usize> {
        let raw = *self.bytes.get(at..)?.first_chunk()?;
        let value = if self.little_endian {
            u64::from_le_bytes(raw)
        } else {
            u64::from_be_bytes(raw)
        };
        value.try_into().ok()
    }

    fn entry(&self, at: usize) -> Option<Entry> {
        let tag = self.u16(at)?;
        let kind = self.u16(at + 2)?;
        let count = self.u32(at + 4)? as usize;
        let inline = count.checked_mul(value_size(kind))? <= 4;
        let at = if inline {
            at + 8
        } else {
            self.u32(at + 8)? as usize
        };
        Some(Entry {
            tag,
            kind,
            count,
            at,
        })
    }

    fn values(&self, entry: &Entry) -> Vec<u32> {
        let value = |n: usize| match entry.kind {
            3 => self.u16(entry.at + n * 2).map(u32::from),
            4 | 13 => self.u32(entry.at + n * 4),
            _ => None,
        };
        (0..entry.count.min(MAX_VALUES)).map_while(value).collect()
    }

    fn value(&self, entry: &Entry) -> u32 {
        self.values(entry).first().copied().unwrap_or_default()
    }

    fn text(&self, entry: &Entry) -> String {
        let end = entry
            .at
            .saturating_add(entry.count.min(64))
            .min(self.bytes.len());
        let raw = self.bytes.get(entry.at..end).unwrap_or_default();
        String::from_utf8_lossy(raw)
            .trim_end_matches(['\0', ' '])
            .to_owned()
    }

    fn directory(&self, offset: usize, survey: &mut Survey, todo: &mut Vec<u32>) {
        let Some(count) = self.u16(offset).map(usize::from) else {
            return;
        };
        let mut directory = Directory {
            offset: offset as u32,
            ..Directory::default()
        };
        for n in 0..count.min(MAX_ENTRIES) {
            let Some(entry) = self.entry(offset + 2 + n * 12) else {
                continue;
            };
            match entry.tag {
                0x0002 | 0x0100 => directory.width = self.value(&entry),
                0x0003 | 0x0101 => directory.height = self.value(&entry),
                0x0103 => directory.compression = self.value(&entry),
                0x0106 => directory.photometric = self.value(&entry),
                0x0111 | 0x0144 => directory.strips = self.values(&entry),
                0x0117 | 0x0145 => directory.strip_lengths = self.values(&entry),
                0x0201 => directory.jpeg.0 = self.value(&entry),
                0x0202 => directory.jpeg.1 = self.value(&entry),
                // Panasonic's JpgFromRaw contains the JPEG itself.
                0x002E if entry.count > 4 => survey.jpegs.push((entry.at, entry.count)),
                0x010F if survey.make.is_empty() => survey.make = self.text(&entry),
                0x014A => todo.extend(self.values(&entry)),
                0xC612 => survey.dng = true,
                _ => {}
            }
        }
        todo.extend(self.u32(offset + 2 + count * 12));
        directory.report(survey);
    }
}

impl Directory {
    fn report(&self, survey: &mut Survey) {
        // Colour filter array and linear RAW; compressions of Sony, Nikon, Pentax and Samsung.
        let sensor = matches!(self.photometric, 32803 | 34892)
            || matches!(self.compression, 32767 | 34713 | 65535 | 32770 | 32772);
        survey.sensor_data |= sensor;
        if u64::from(self.width) * u64::from(self.height)
            > u64::from(survey.width) * u64::from(survey.height)
        {
            (survey.width, survey.height) = (self.width, self.height);
            survey.largest = self.offset;
        }
        if self.jpeg.0 > 0 && self.jpeg.1 > 0 {
            survey
                .jpegs
                .push((self.jpeg.0 as usize, self.jpeg.1 as usize));
        }
        if let (false, [offset], [length]) = (
            sensor,
            self.strips.as_slice(),
            self.strip_lengths.as_slice(),
        ) {
            let place = (*offset as usize, *length as usize);
            match self.compression {
                6 | 7 => survey.jpegs.push(place),
                52546 => survey.jxls.push((self.width.max(self.height), place)),
                _ => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tiff(entries: &[(u16, u16, u32, u32)], next: u32) -> Vec<u8> {
        let mut bytes = b"II*\0\x08\0\0\0".to_vec();
        bytes.extend((entries.len() as u16).to_le_bytes());
        for (tag, kind, count, value) in entries {
            bytes.extend(tag.to_le_bytes());
            bytes.extend(kind.to_le_bytes());
            bytes.extend(count.to_le_bytes());
            bytes.extend(value.to_le_bytes());
        }
        bytes.extend(next.to_le_bytes());
        bytes
    }

    #[test]
    fn previews_and_sensor_data_are_found() {
        let bytes = tiff(
            &[
                (0x100, 4, 1, 6000),
                (0x101, 4, 1, 4000),
                (0x106, 3, 1, 32803),
                (0x201, 4, 1, 99),
                (0x202, 4, 1, 7),
            ],
            0,
        );
        let survey = survey(&bytes);
        assert!(survey.sensor_data);
        assert_eq!((survey.width, survey.height), (6000, 4000));
        assert_eq!(survey.jpegs, [(99, 7)]);
    }

    #[test]
    fn values_of_the_first_directory_are_extracted() {
        let mut bytes = tiff(
            &[(700, 1, 6, 50), (33723, 4, 1, 0x0302_011C), (701, 1, 9, 50)],
            0,
        );
        bytes.extend(b"packet");
        let at = |tag| first_directory_value(&bytes, tag);
        assert_eq!(at(33723), Some(&b"\x1c\x01\x02\x03"[..]));
        assert_eq!(at(700), Some(&b"packet"[..]));
        // One that extends past the end of the file, and one that does not exist.
        assert_eq!((at(701), at(702)), (None, None));
        for length in 0..bytes.len() {
            assert_eq!(first_directory_value(&bytes[..length], 700), None);
        }
    }

    #[test]
    fn parsing_terminates_on_loops_and_invalid_offsets() {
        // The next directory is the same one; sub-directories and values are outside the file.
        let bytes = tiff(
            &[
                (0x14A, 4, 4_000_000_000, 0xFFFF_FFF0),
                (0x14A, 4, 1, 8),
                (0x10F, 2, 0xFFFF_FFFF, 20),
            ],
            8,
        );
        let survey = survey(&bytes);
        assert!(!survey.sensor_data && survey.jpegs.is_empty());
    }
}
