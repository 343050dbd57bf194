//! The recording time of videos in other containers than MP4: AVI, Matroska, Windows Media, DV and AVCHD, and in
//! the MOI file beside the video of a camcorder. The first three can also have titles and tags.
//!
//! Sources: Microsoft, AVI RIFF file reference; RFC 9559 (Matroska); Microsoft, Advanced Systems Format 1.2; ExifTool's
//! documentation of AVCHD (H264 tags), DV and MOI.

mod texts;

use memchr::memmem::{find, find_iter};

use super::movie::Movie;
use crate::taken::{self, Evidence};

/// How much of a file is searched. The camera repeats the time in AVCHD for every few frames.
pub const HEAD_MAX: u64 = 4 << 20;

/// Milliseconds between 1970 and 2001, where Matroska starts to count.
const MATROSKA_EPOCH_MS: i64 = 978_307_200_000;
/// Milliseconds between 1601, where Windows starts to count, and 1970.
const WINDOWS_EPOCH_MS: i64 = 11_644_473_600_000;
/// The identifier of the object with a file's properties.
pub(super) const ASF_PROPERTIES: [u8; 16] =
    *b"\xa1\xdc\xab\x8c\x47\xa9\xcf\x11\x8e\xe4\x00\xc0\x0c\x20\x53\x65";

/// What the start of a video says about it.
pub fn read(head: &[u8]) -> Movie {
    let mut movie = Movie {
        created: created(head),
        ..Movie::default()
    };
    texts::take(&mut movie, head);
    movie
}

/// The recording time at the start of a video; `None` if there is none.
fn created(head: &[u8]) -> Option<Evidence> {
    match head {
        [b'R', b'I', b'F', b'F', ..] => avi(head),
        [0x1A, 0x45, 0xDF, 0xA3, ..] => matroska(head),
        [0x30, 0x26, 0xB2, 0x75, ..] => windows_media(head),
        _ if is_dv_frame(head) => dv(head),
        _ => avchd(head),
    }
}

/// Cameras write `IDIT`, editing programs `ICRD`. Both can be the day on which a tape was copied.
fn avi(head: &[u8]) -> Option<Evidence> {
    dv(head)
        .or_else(|| avi_chunk(head, b"IDIT"))
        .or_else(|| avi_chunk(head, b"ICRD"))
}

/// Whether a frame of DV begins here: with a header, two blocks of time codes and three about the recording, of 80
/// bytes each. A block begins with its type in three bits, beside bits that differ between cameras, and its number.
pub(crate) fn is_dv_frame(bytes: &[u8]) -> bool {
    let (blocks, _) = bytes.as_chunks::<80>();
    let found = blocks
        .iter()
        .map(|block| (block[0] >> 5, block[1], block[2]));
    found.take(6).eq([
        (0, 7, 0),
        (1, 7, 0),
        (1, 7, 1),
        (2, 7, 0),
        (2, 7, 1),
        (2, 7, 2),
    ])
}

/// The camera's clock in the first frame of a MiniDV tape that has it. The blocks about the recording have entries of
/// a number and four bytes: decimal digits in half bytes, beside flags.
pub fn dv(head: &[u8]) -> Option<Evidence> {
    find_iter(head, b"\x1f\x07\0").find_map(|at| {
        let blocks = head
            .get(at..at + 480)
            .filter(|blocks| matches!(blocks[80..], [0x30..=0x3F, 7, 0, ..]))?;
        let entries = || {
            blocks[240..]
                .chunks(80)
                .flat_map(|block| block[3..].as_chunks::<5>().0)
        };
        let of = |number: u8| entries().find(|entry| entry[0] == number);
        let [_, _, day, month, year] = *of(0x62)?;
        let [_, _, second, minute, hour] = *of(0x63)?;
        let century = if year >= 0x90 { 19 } else { 20 };
        let [month, day, hour, minute, second] = [
            month & 0x1F,
            day & 0x3F,
            hour & 0x3F,
            minute & 0x7F,
            second & 0x7F,
        ];
        exact(&format!(
            "{century}{year:02x}:{month:02x}:{day:02x} {hour:02x}:{minute:02x}:{second:02x}"
        ))
    })
}

/// What a camera says about a video in a file beside it: a camcorder's MOI file, or Sony's XML.
pub fn beside(bytes: &[u8]) -> Movie {
    super::sony_clip::read(bytes).unwrap_or_else(|| Movie {
        created: moi(bytes),
        ..Movie::default()
    })
}

/// The camera's clock in a MOI file.
fn moi(bytes: &[u8]) -> Option<Evidence> {
    let [
        b'V',
        _,
        _,
        _,
        _,
        _,
        high,
        low,
        month,
        day,
        hour,
        minute,
        ms_high,
        ms_low,
        ..,
    ] = *bytes
    else {
        return None;
    };
    let year = u16::from_be_bytes([high, low]);
    let second = u16::from_be_bytes([ms_high, ms_low]) / 1000;
    exact(&format!(
        "{year:04}:{month:02}:{day:02} {hour:02}:{minute:02}:{second:02}"
    ))
}

fn exact(text: &str) -> Option<Evidence> {
    taken::from_exif(text, None, None)
        .map(Evidence::Local)
        .filter(|said| said.is_exact())
}

fn avi_chunk(head: &[u8], name: &[u8; 4]) -> Option<Evidence> {
    let chunk = head.get(find(head, name)? + 4..)?;
    let (length, text) = chunk.split_first_chunk::<4>()?;
    let text = text.get(..u32::from_le_bytes(*length).min(64) as usize)?;
    taken::from_text(String::from_utf8_lossy(text).trim_end_matches(['\0', '\n', ' ']))
}

/// The element `DateUTC` with its length of eight bytes.
fn matroska(head: &[u8]) -> Option<Evidence> {
    let rest = head.get(find(head, b"\x44\x61\x88")? + 3..)?;
    let nanoseconds = i64::from_be_bytes(*rest.first_chunk()?);
    Some(Evidence::Instant(
        MATROSKA_EPOCH_MS + nanoseconds / 1_000_000,
    ))
}

fn windows_media(head: &[u8]) -> Option<Evidence> {
    // Before the time: the object's identifier and size, the file's identifier and size.
    let rest = head.get(find(head, &ASF_PROPERTIES)? + 48..)?;
    let ticks = i64::from_le_bytes(*rest.first_chunk()?);
    let is_set = ticks > 0;
    is_set.then(|| Evidence::Instant(ticks / 10_000 - WINDOWS_EPOCH_MS))
}

/// The camera's clock in the text stream of AVCHD: entries of a number and four bytes, decimal digits in half bytes.
fn avchd(head: &[u8]) -> Option<Evidence> {
    find_iter(head, b"MDPM").find_map(|at| {
        let (entries, _) = head.get(at + 5..)?.as_chunks::<5>();
        let of = |number: u8| entries.iter().take(64).find(|entry| entry[0] == number);
        let date = of(0x18)?;
        let time = of(0x19)?;
        let [_, _, century, year, month] = *date;
        let [_, day, hour, minute, second] = *time;
        let text = format!(
            "{century:02x}{year:02x}:{month:02x}:{day:02x} {hour:02x}:{minute:02x}:{second:02x}"
        );
        exact(&text)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tape_has_the_time_of_its_first_frame_with_a_clock() {
        let frame = |free_bits: u8, clock: &[u8; 10]| {
            let mut bytes = [0xFF; 480];
            bytes[..3].copy_from_slice(b"\x1f\x07\0");
            let ids = [(0x30, 0), (0x30, 1), (0x50, 0), (0x50, 1), (0x50, 2)];
            for (block, (kind, number)) in bytes[80..].chunks_mut(80).zip(ids) {
                block[..3].copy_from_slice(&[kind | free_bits, 7, number]);
            }
            bytes[458..468].copy_from_slice(clock);
            bytes
        };
        for free_bits in [0, 6, 15] {
            let blank = frame(free_bits, &[0xFF; 10]);
            let dated = frame(free_bits, b"\x62\xff\xe4\xf2\x98\x63\xff\x85\xb0\xd8");
            assert!(is_dv_frame(&blank) && !is_dv_frame(&blank[..479]));
            assert_eq!(created(&blank), None);
            assert_eq!(
                created(&[blank, dated].concat()),
                taken::from_iso("1998-12-24T18:30:05")
            );
        }
    }

    #[test]
    fn the_capture_time_is_read_from_each_container() {
        let ticks = (1_216_060_200_000 + WINDOWS_EPOCH_MS) * 10_000;
        let nanoseconds = (1_216_060_200_000 - MATROSKA_EPOCH_MS) * 1_000_000;
        let files = [
            (
                b"RIFF\0\0\0\0AVI LIST....hdrlIDIT\x1a\0\0\0Mon Jul 14 18:30:00 2008\n\0".to_vec(),
                "2008-07-14T18:30:00",
            ),
            (
                b"RIFF\0\0\0\0AVI IDIT\x13\0\0\x002008-07-14 18:30:00".to_vec(),
                "2008-07-14T18:30:00",
            ),
            (
                b"RIFF\0\0\0\0AVI LIST....INFOICRD\x0b\0\0\x002008-07-14\0".to_vec(),
                "2008-07-14",
            ),
            (
                [
                    &b"\x1a\x45\xdf\xa3..\x44\x61\x88"[..],
                    &nanoseconds.to_be_bytes(),
                ]
                .concat(),
                "2008-07-14T18:30:00Z",
            ),
            (
                [
                    b"\x30\x26\xb2\x75",
                    &ASF_PROPERTIES[..],
                    &[7; 32],
                    &ticks.to_le_bytes(),
                ]
                .concat(),
                "2008-07-14T18:30:00Z",
            ),
            (
                b"\x47..MDPM\x02\x18\x42\x20\x08\x07\x19\x14\x18\x30\x00".to_vec(),
                "2008-07-14T18:30:00",
            ),
        ];
        for (file, expected) in files {
            assert_eq!(created(&file), taken::from_iso(expected));
            for length in 0..file.len() {
                // A file that ends early has no time, or only a part of it.
                let _ = created(&file[..length]);
            }
        }
        assert_eq!(
            created(b"MDPM\x02\x18\xff\xff\xff\xff\x19\xff\xff\xff\xff"),
            None
        );
        assert_eq!(created(b""), None);
    }
}
