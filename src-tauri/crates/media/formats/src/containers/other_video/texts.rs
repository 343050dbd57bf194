//! Finds the titles, comments, tags and stars in AVI, Windows Media and Matroska files.

use encoding_rs::{UTF_8, UTF_16LE};
use memchr::memmem::find_iter;

use crate::containers::movie::Movie;
use crate::containers::video_texts::Field;

/// Maximum number of entries that are read from one list.
const ENTRIES_MAX: usize = 1024;

pub(super) fn take(movie: &mut Movie, head: &[u8]) {
    // Each of these ends at the first damaged place, and what came before counts.
    let _ = match head {
        [b'R', b'I', b'F', b'F', ..] => avi(movie, head),
        [0x30, 0x26, 0xB2, 0x75, ..] => windows_media(movie, head),
        [0x1A, 0x45, 0xDF, 0xA3, ..] => matroska(movie, head, 0),
        _ => None,
    };
}

/// Takes this many bytes from the front.
fn bytes<'a>(rest: &mut &'a [u8], length: usize) -> Option<&'a [u8]> {
    rest.split_off(..length)
}

/// Takes a little-endian number of up to four bytes from the front.
fn number(rest: &mut &[u8], length: usize) -> Option<usize> {
    let digits = bytes(rest, length)?.iter().rev();
    Some(digits.fold(0, |number, byte| number << 8 | usize::from(*byte)))
}

/// The chunks of the list `INFO`.
fn avi(movie: &mut Movie, head: &[u8]) -> Option<()> {
    let at = find_iter(head, b"LIST").find(|at| head.get(at + 8..at + 12) == Some(b"INFO"))?;
    let mut rest = &head[at + 4..];
    let length = number(&mut rest, 4)?;
    rest = rest.get(4..length.min(rest.len()))?;
    for _ in 0..ENTRIES_MAX {
        let name = bytes(&mut rest, 4)?;
        let length = number(&mut rest, 4)?;
        let text = bytes(&mut rest, length)?;
        match name {
            b"INAM" => movie.take_guessed(Field::Title, text),
            b"ICMT" | b"ISBJ" => movie.take_guessed(Field::Comment, text),
            b"IKEY" => movie.take_guessed(Field::Keywords, text),
            _ => {}
        }
        bytes(&mut rest, length % 2)?;
    }
    Some(())
}

/// The objects of the header, each with an identifier and its size. The first four bytes tell these identifiers apart.
fn windows_media(movie: &mut Movie, head: &[u8]) -> Option<()> {
    const DESCRIPTION: &[u8] = b"\x33\x26\xb2\x75";
    const PROPERTIES: &[u8] = b"\x40\xa4\xd0\xd2";
    const EXTENSION: &[u8] = b"\xb5\x03\xbf\x5f";
    const LIBRARY: &[u8] = b"\x94\x1c\x23\x44";
    const DATA: &[u8] = b"\x36\x26\xb2\x75";
    let mut rest = head.get(30..)?;
    for _ in 0..ENTRIES_MAX {
        let name = &bytes(&mut rest, 16)?[..4];
        let length = number(&mut bytes(&mut rest, 8)?, 4)?.checked_sub(24)?;
        // The objects inside the extension follow its own 22 bytes.
        let body = bytes(&mut rest, if name == EXTENSION { 22 } else { length })?;
        let _ = match name {
            DESCRIPTION => description(movie, body),
            PROPERTIES => properties(movie, body, false),
            // Windows puts all tags but the first one there.
            LIBRARY => properties(movie, body, true),
            DATA => break,
            _ => None,
        };
    }
    Some(())
}

/// The lengths of title, author, copyright, description and rating, and then these texts.
fn description(movie: &mut Movie, mut body: &[u8]) -> Option<()> {
    let mut lengths = bytes(&mut body, 10)?;
    for field in [Some(Field::Title), None, None, Some(Field::Comment)] {
        let text = bytes(&mut body, number(&mut lengths, 2)?)?;
        if let Some(field) = field {
            movie.take(field, text, UTF_16LE);
        }
    }
    Some(())
}

/// Named values. The library has the same as the other list, in another order.
fn properties(movie: &mut Movie, mut body: &[u8], is_library: bool) -> Option<()> {
    const TEXT: usize = 0;
    let rest = &mut body;
    for _ in 0..number(rest, 2)?.min(ENTRIES_MAX) {
        let (name, kind, length) = if is_library {
            bytes(rest, 4)?;
            let (name_length, kind, length) =
                (number(rest, 2)?, number(rest, 2)?, number(rest, 4)?);
            (bytes(rest, name_length)?, kind, length)
        } else {
            let name_length = number(rest, 2)?;
            (
                bytes(rest, name_length)?,
                number(rest, 2)?,
                number(rest, 2)?,
            )
        };
        let value = bytes(rest, length)?;
        if let Some(field) = Field::named(UTF_16LE.decode(name).0.trim_end_matches('\0')) {
            movie.take_of_windows(field, value, kind == TEXT);
        }
    }
    Some(())
}

/// The title of the segment, and the tags that come before the frames.
fn matroska(movie: &mut Movie, mut rest: &[u8], depth: usize) -> Option<()> {
    /// The segment, its information, its tags, one tag, and one value of that.
    const PARENTS: [&[u8]; 5] = [
        b"\x18\x53\x80\x67",
        b"\x15\x49\xa9\x66",
        b"\x12\x54\xc3\x67",
        b"\x73\x73",
        b"\x67\xc8",
    ];
    const TITLE: &[u8] = b"\x7b\xa9";
    const TAG_NAME: &[u8] = b"\x45\xa3";
    const TAG_TEXT: &[u8] = b"\x44\x87";
    let mut field = None;
    for _ in 0..ENTRIES_MAX {
        let name = variable(&mut rest)?;
        let (first, others) = variable(&mut rest)?.split_first()?;
        let first = u64::from(*first) & (0x7F >> others.len());
        let length = others
            .iter()
            .fold(first, |length, byte| length << 8 | u64::from(*byte));
        // Only the start of the segment is here.
        let length = length.min(rest.len() as u64) as usize;
        let body = bytes(&mut rest, length)?;
        match name {
            TITLE => movie.take(Field::Title, body, UTF_8),
            TAG_NAME => field = str::from_utf8(body).ok().and_then(Field::named),
            TAG_TEXT if let Some(field) = field => movie.take(field, body, UTF_8),
            _ if PARENTS.contains(&name) && depth < PARENTS.len() => {
                let _ = matroska(movie, body, depth + 1);
            }
            _ => {}
        }
    }
    Some(())
}

/// Takes a number from the front whose leading zero bits tell how many further bytes it has.
fn variable<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let first = rest.first().filter(|first| **first != 0)?;
    bytes(rest, first.leading_zeros() as usize + 1)
}
