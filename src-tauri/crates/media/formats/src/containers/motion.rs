//! Finds the short video inside the file of a motion photo, as phones of Google, Samsung, Huawei and others make them.
//!
//! The metadata that names its length is often wrong after a program has changed the photo, so it only says that there
//! is a video. The video's own boxes show where it is.
//!
//! Sources: Android's Motion Photo format 1.0 (XMP, box `mpvd`); ExifTool's description of Samsung's trailer.

use memchr::memmem;

use super::isobmff::{boxes, header};
use kinfolio_metadata::EmbeddedVideo;

/// How much of a file is searched for a note about the video, in bytes. XMP stands at its beginning.
const HEAD: usize = 256 << 10;
/// The last bytes of a file with Samsung's trailer.
const SAMSUNG_END: &[u8] = b"SEFT";
/// Huawei ends the file with `LIVE_` and a length, padded to this many bytes.
const HUAWEI_END_BYTES: usize = 20;
/// The most places where a video may seem to begin.
const STARTS_MAX: usize = 64;
/// The boxes of a video. Anything else follows it.
const BOXES: [&[u8; 4]; 12] = [
    b"ftyp", b"moov", b"mdat", b"free", b"skip", b"wide", b"uuid", b"meta", b"moof", b"mfra",
    b"sidx", b"udta",
];

/// The file ends within its video.
#[derive(Debug, PartialEq, Eq)]
pub struct Cut;

/// The video inside the file of a photo; `None` if there is none.
pub fn find(bytes: &[u8]) -> Result<Option<EmbeddedVideo>, Cut> {
    let head = &bytes[..bytes.len().min(HEAD)];
    let notes = [&b"MotionPhoto"[..], b"MicroVideo"];
    let is_noted = bytes.ends_with(SAMSUNG_END)
        || bytes
            .last_chunk::<HUAWEI_END_BYTES>()
            .is_some_and(|end| end.starts_with(b"LIVE_"))
        || notes.iter().any(|note| memmem::find(head, note).is_some())
        || boxes(bytes).any(|(name, _)| &name == b"mpvd");
    if !is_noted {
        return Ok(None);
    }
    let starts = memmem::find_iter(bytes, b"ftyp").filter_map(|at| at.checked_sub(4));
    let mut found = Ok(None);
    // A HEIC file itself begins with such a box.
    for start in starts.filter(|start| *start > 0).take(STARTS_MAX) {
        match video_length(&bytes[start..end_of_box_around(bytes, start)]) {
            Ok(Some(length)) => {
                let start = start as u64;
                let length = length as u64;
                return Ok(Some(EmbeddedVideo { start, length }));
            }
            Ok(None) => {}
            Err(Cut) => found = Err(Cut),
        }
    }
    found
}

/// Where the box of a HEIC file ends that has this position. exiftool writes the picture's `mdat` behind the box with
/// the video, and that must not count as a part of the video.
fn end_of_box_around(bytes: &[u8], position: usize) -> usize {
    let mut at = 0;
    while bytes.get(4..8) == Some(b"ftyp")
        && at < position
        && let Some((_, size)) = header(&bytes[at..])
        && size <= bytes.len() - at
    {
        at += size;
    }
    // Some phones append the video to the file without a box around it.
    if at > position { at } else { bytes.len() }
}

/// The length of the video that begins here; `None` if none does.
fn video_length(bytes: &[u8]) -> Result<Option<usize>, Cut> {
    let mut at = 0;
    let mut has_index = false;
    let mut has_data = false;
    while let Some((_, size)) = header(&bytes[at..]) {
        let Some(name) = bytes.get(at + 4..at + 8) else {
            break;
        };
        if !BOXES.iter().any(|known| *known == name) {
            break;
        }
        if size > bytes.len() - at {
            // The name of the first box can be there by chance.
            return if at == 0 { Ok(None) } else { Err(Cut) };
        }
        has_index |= name == b"moov";
        has_data |= name == b"mdat";
        at += size;
    }
    Ok((has_index && has_data).then_some(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
        let size = (body.len() as u32 + 8).to_be_bytes();
        [&size, &name[..], body].concat()
    }

    fn video() -> Vec<u8> {
        let parts = [
            boxed(b"ftyp", b"mp42\0\0\0\0"),
            boxed(b"mdat", &[7; 50]),
            boxed(b"moov", &[1; 20]),
        ];
        parts.concat()
    }

    #[test]
    fn videos_are_found_in_photos() {
        let check = |what: &str, parts: &[&[u8]], expect: Option<usize>| {
            let bytes = parts.concat();
            let expect = expect.map(|start| EmbeddedVideo {
                start: start as u64,
                length: video().len() as u64,
            });
            assert_eq!(find(&bytes), Ok(expect), "{what}");
        };
        let video = video();
        let google = b"\xff\xd8<GCamera:MotionPhoto=\"1\">..ftyp..\xff\xd9";
        let samsung = b"\0\0\x30\x0a\x10\0\0\0MotionPhoto_Data";
        let trailer = b"\0\0\xa1\x0a\x08\0\0\0MCC_DataSEFH\x6b\0\0\0SEFT";
        let heic = boxed(b"ftyp", b"heic\0\0\0\0");
        let packed = boxed(b"mpvd", &video);
        let cut = &video[..video.len() - 1];
        check("Google", &[google, &video], Some(google.len()));
        check("older phones of Google", &[b"MicroVideo", &video], Some(10));
        check(
            "Samsung",
            &[b"\xff\xd8", samsung, &video, trailer],
            Some(26),
        );
        check(
            "Huawei",
            &[
                b"\xff\xd8\xff\xd9",
                &video,
                b"0:1000              LIVE_9968           ",
            ],
            Some(4),
        );
        check("HEIC", &[&heic, &packed], Some(heic.len() + 8));
        let picture = boxed(b"mdat", &[9; 30]);
        check(
            "HEIC after exiftool",
            &[&heic, &packed, &picture],
            Some(heic.len() + 8),
        );
        check("a photo from which the video was removed", &[google], None);
        assert_eq!(find(&[google, cut].concat()), Err(Cut));
        check(
            "a file that says nothing about a video",
            &[b"\xff\xd8\xff\xd9", &video],
            None,
        );
        check("nothing", &[b""], None);
    }
}
