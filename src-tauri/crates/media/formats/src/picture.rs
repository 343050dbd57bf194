//! Hashes the picture in a file without its metadata, so that it is recognised after another program has written into
//! the file. Nothing is decoded.
//!
//! The ledger keeps these hashes, so the rules for a format must never change. They use BLAKE3, because a second
//! SHA-256 would slow imports down by a tenth on processors without instructions for it.
//!
//! CR3, RAF, GIF, HEIF with the compact `mini` header, and videos that are cut off have no such hash. If one of them
//! changes, only its preview and its capture time tell whether it is the same photo.

mod digest;
mod heif;
mod jpeg;
mod movie;
mod tiff;

use kinfolio_common::budget::Budget;
use kinfolio_metadata::{Picture, PictureHash};

use crate::containers::{chunks, motion};
use crate::sniff::Format;
use digest::{Digest, budget_for};

pub use movie::of_movie;

/// The picture of a photo. `None` for other formats, and if the file is too damaged or too repetitive to tell.
/// `orientation` is from EXIF, and counts unless the format has its own.
pub fn of_photo(bytes: &[u8], format: Format, orientation: u8) -> Option<Picture> {
    let budget = &budget_for(bytes.len() as u64);
    let mut found = match format {
        Format::Jpeg => jpeg::read(bytes, budget)?,
        Format::Heic | Format::Avif => heif::read(bytes, budget)?,
        Format::Tiff | Format::TiffRaw => tiff::read(bytes, format == Format::TiffRaw, budget)?,
        Format::Png => png(bytes, budget)?,
        Format::Webp => webp(bytes, budget)?,
        _ => return None,
    };
    found.orientation.get_or_insert(orientation);
    Some(found.finish())
}

/// What a format's reader has found in a file.
struct Found<'b> {
    data: Digest<'b>,
    extras: Vec<u64>,
    profile: Digest<'b>,
    /// As in EXIF, if the format has its own.
    orientation: Option<u8>,
}

impl<'b> Found<'b> {
    fn new(budget: &'b Budget) -> Self {
        Self {
            data: Digest::new(budget),
            extras: Vec::new(),
            profile: Digest::new(budget),
            orientation: None,
        }
    }

    /// Notes a further part of the photo, such as the video of a motion photo. `None` if the budget is used up.
    #[must_use]
    fn add_extra(&mut self, bytes: &[u8]) -> Option<()> {
        let mut extra = self.data.another();
        extra.add(bytes)?;
        self.extras.push(extra.short());
        Some(())
    }

    fn finish(mut self) -> Picture {
        self.extras.sort_unstable();
        self.extras.dedup();
        Picture {
            hash: PictureHash(self.data.bytes()),
            extras: self.extras,
            profile: if self.profile.is_empty() {
                0
            } else {
                self.profile.short()
            },
            orientation: self.orientation.unwrap_or(1).clamp(1, 8),
        }
    }
}

/// Where the video of a motion photo is in its file.
fn video_in(bytes: &[u8]) -> Option<std::ops::Range<usize>> {
    let video = motion::find(bytes).ok()??;
    Some(video.start as usize..(video.start + video.length) as usize)
}

/// The EXIF orientation for some quarter turns clockwise, which follow the mirroring of left and right.
fn orientation(turns: u8, is_mirrored: bool) -> u8 {
    let all = if is_mirrored {
        [2, 7, 4, 5]
    } else {
        [1, 6, 3, 8]
    };
    all[usize::from(turns % 4)]
}

fn png<'b>(bytes: &[u8], budget: &'b Budget) -> Option<Found<'b>> {
    let mut found = Found::new(budget);
    // Programs divide the data into chunks as they like.
    let mut pixels = found.data.another();
    for (name, body) in chunks::png(bytes) {
        match &name {
            b"IDAT" => pixels.add(body)?,
            b"IHDR" | b"PLTE" | b"tRNS" | b"acTL" | b"fcTL" | b"fdAT" => {
                found.data.add(&name)?;
                found.data.add_large(body)?;
            }
            b"iCCP" | b"cICP" | b"gAMA" | b"cHRM" => found.profile.add(body)?,
            b"IEND" if !pixels.is_empty() => {
                found.data.add(&pixels.bytes::<32>())?;
                return Some(found);
            }
            _ => {}
        }
    }
    None
}

fn webp<'b>(bytes: &[u8], budget: &'b Budget) -> Option<Found<'b>> {
    let mut found = Found::new(budget);
    let mut has_pixels = false;
    for (name, body) in chunks::webp(bytes) {
        match &name {
            b"VP8 " | b"VP8L" | b"ANMF" | b"ALPH" | b"ANIM" => {
                has_pixels |= !matches!(&name, b"ALPH" | b"ANIM");
                found.data.add(&name)?;
                found.data.add_large(body)?;
            }
            b"ICCP" => found.profile.add(body)?,
            _ => {}
        }
    }
    has_pixels.then_some(found)
}

#[cfg(test)]
mod tests;
