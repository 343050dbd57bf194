//! The frames and sound of an MP4 or QuickTime file.

use std::io::{self, Read, Seek, SeekFrom};

use kinfolio_metadata::Picture;

use super::{Digest, Found, budget_for, orientation};
use crate::containers::isobmff::{boxes, child};
use crate::containers::movie::header;

/// The most boxes of a file. A fragmented video has two for every second or so.
const BOXES_MAX: usize = 1 << 20;

/// The largest index that is read. That of ten hours has about 30 MB.
const INDEX_BYTES_MAX: u64 = 64 << 20;

/// Data after the last box is a part of the video from this size on, such as the motion data of an action camera.
const TRAILER_BYTES_MIN: u64 = 64 << 10;

const PIECE_BYTES: usize = 512 << 10;

/// Reads the whole file. `None` if it is cut off or has no video.
pub fn of_movie(file: &mut (impl Read + Seek)) -> io::Result<Option<Picture>> {
    let end = file.seek(SeekFrom::End(0))?;
    let budget = budget_for(end);
    let mut found = Found::new(&budget);
    let mut media = found.data.another();
    let mut piece = vec![0; PIECE_BYTES];
    let mut at = 0;
    for _ in 0..BOXES_MAX {
        let Some(next) = header(file, at, end)? else {
            break;
        };
        let is_needed = matches!(&next.name, b"mdat" | b"moov");
        if next.end > end {
            if is_needed {
                return Ok(None);
            }
            break;
        }
        let mut left = next.end - next.body;
        file.seek(SeekFrom::Start(next.body))?;
        if &next.name == b"moov" && left <= INDEX_BYTES_MAX && found.data.is_empty() {
            let mut index = vec![0; left as usize];
            file.read_exact(&mut index)?;
            if add_tracks(&index, &mut found).is_none() {
                return Ok(None);
            }
        }
        while &next.name == b"mdat" && left > 0 {
            let piece = &mut piece[..left.min(PIECE_BYTES as u64) as usize];
            file.read_exact(piece)?;
            if media.add(piece).is_none() {
                return Ok(None);
            }
            left -= piece.len() as u64;
        }
        at = next.end;
    }
    Ok(finish(found, &media, end - at))
}

fn finish(mut found: Found<'_>, media: &Digest<'_>, trailer_bytes: u64) -> Option<Picture> {
    if found.orientation.is_none() || media.is_empty() {
        return None;
    }
    found.data.add(&media.bytes::<32>())?;
    if trailer_bytes >= TRAILER_BYTES_MIN {
        found.add_extra(&trailer_bytes.to_be_bytes())?;
    }
    Some(found.finish())
}

/// Adds what says how the media data is played. A video can be trimmed by its edit list alone. The offsets of the data
/// are left out, because they change when the metadata before it grows.
fn add_tracks(index: &[u8], found: &mut Found<'_>) -> Option<()> {
    for (_, track) in boxes(index).filter(|(name, _)| name == b"trak") {
        let at = |path: &[&[u8; 4]]| {
            path.iter()
                .try_fold(track, |outer, name| child(outer, name, 0))
        };
        let kind = at(&[b"mdia", b"hdlr"]).and_then(|handler| handler.get(8..12));
        if !matches!(kind, Some(b"vide" | b"soun")) {
            continue;
        }
        let tables = [b"stsd", b"stsz", b"stts"].map(|name| at(&[b"mdia", b"minf", b"stbl", name]));
        for table in tables.into_iter().chain([at(&[b"edts", b"elst"])]) {
            found.data.add_large(table.unwrap_or_default())?;
        }
        if kind == Some(b"vide") && found.orientation.is_none() {
            found.orientation = Some(at(&[b"tkhd"]).and_then(orientation_of).unwrap_or(1));
        }
    }
    Some(())
}

/// From the matrix in the header of a track.
fn orientation_of(header: &[u8]) -> Option<u8> {
    let start = if header.first()? == &0 { 40 } else { 52 };
    let (matrix, _) = header.get(start..start + 20)?.as_chunks::<4>();
    let [a, b, c, d] = [0, 1, 3, 4].map(|at| i32::from_be_bytes(matrix[at]).signum());
    let is_mirrored = a * d - b * c < 0;
    // The second row says where "down" goes, which mirroring left and right does not change.
    let turns = match (c, d) {
        (-1, _) => 1,
        (1, _) => 3,
        (_, -1) => 2,
        _ => 0,
    };
    Some(orientation(turns, is_mirrored))
}
