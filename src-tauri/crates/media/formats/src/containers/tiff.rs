//! Finds embedded previews and sensor data in the directories of a TIFF. If a directory is damaged, the part before
//! the error is used.

pub(crate) use super::tiff_directories::is_big;
use super::tiff_directories::{Directory, ENTRIES_MAX, Entry, Tiff};

const DIRECTORIES_MAX: usize = 64;
const MAKE_BYTES_MAX: usize = 64;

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

/// What a directory says about its image.
#[derive(Default)]
struct Image {
    offset: u32,
    width: u32,
    height: u32,
    compression: u32,
    photometric: u32,
    strips: Vec<u32>,
    strip_lengths: Vec<u32>,
    jpeg: (u32, u32),
}

/// Reads all directories, including sub-directories. Those of a BigTIFF are not read.
pub fn survey(bytes: &[u8]) -> Survey {
    let mut survey = Survey::default();
    if let Some(tiff) = tiff(bytes).filter(|_| !is_big(bytes)) {
        for directory in tiff.walk().take(DIRECTORIES_MAX).flatten() {
            survey.add(bytes, directory);
        }
    }
    survey
}

/// Whether a directory follows the first one. `None` for a BigTIFF or a damaged file.
pub(crate) fn has_next_directory(bytes: &[u8]) -> Option<bool> {
    let first = tiff(bytes).filter(|_| !is_big(bytes))?.first()?;
    Some(first.next_offset()? != 0)
}

/// The bytes of an entry in the first directory, independent of its type.
pub fn first_directory_value(bytes: &[u8], tag: u16) -> Option<&[u8]> {
    tiff(bytes)?.first()?.bytes(tag)
}

/// Only the byte order is checked, because Olympus and Panasonic have magic numbers of their own.
fn tiff(bytes: &[u8]) -> Option<Tiff<'_>> {
    (bytes.starts_with(b"II") || bytes.starts_with(b"MM")).then(|| Tiff::new(bytes))
}

/// The values of an entry with unsigned numbers of 16 or 32 bits.
fn values(entry: Entry<'_>) -> impl Iterator<Item = u32> {
    let has_numbers = matches!(entry.kind(), 3 | 4 | 13);
    let numbers = entry.numbers().take_while(move |_| has_numbers);
    numbers.map(|number| number as u32)
}

impl Survey {
    fn add(&mut self, bytes: &[u8], directory: Directory<'_>) {
        let mut image = Image {
            offset: directory.offset as u32,
            ..Image::default()
        };
        for entry in directory.entries().take(ENTRIES_MAX) {
            let value = || values(entry).next().unwrap_or_default();
            let place = || entry.place().unwrap_or_default();
            match entry.tag() {
                0x0002 | 0x0100 => image.width = value(),
                0x0003 | 0x0101 => image.height = value(),
                0x0103 => image.compression = value(),
                0x0106 => image.photometric = value(),
                // Two are enough to tell whether the image is in one piece.
                0x0111 | 0x0144 => image.strips = values(entry).take(2).collect(),
                0x0117 | 0x0145 => image.strip_lengths = values(entry).take(2).collect(),
                0x0201 => image.jpeg.0 = value(),
                0x0202 => image.jpeg.1 = value(),
                // Panasonic's JpgFromRaw contains the JPEG itself.
                0x002E if place().len() > 4 => self.jpegs.push((place().start, place().len())),
                0x010F if self.make.is_empty() => {
                    let rest = bytes.get(place().start..).unwrap_or_default();
                    let make = &rest[..rest.len().min(place().len()).min(MAKE_BYTES_MAX)];
                    let make = String::from_utf8_lossy(make);
                    self.make = make.trim_end_matches(['\0', ' ']).to_owned();
                }
                0xC612 => self.dng = true,
                _ => {}
            }
        }
        image.report(self);
    }
}

impl Image {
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
