//! Finds XMP and IPTC data in each kind of file.
//!
//! Sources: XMP specification part 3 (storage in files); Adobe Photoshop file formats (image resources). Other
//! modules parse the data.

mod comments;
pub mod embed;
mod png;

use std::borrow::Cow;
use std::io::Read;
use std::panic::{AssertUnwindSafe, catch_unwind};

use jxl_oxide::{AuxBoxData, JxlImage, JxlThreadPool};
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_messages::Message;

use crate::containers::movie::Movie;
use crate::containers::photoshop::{Document, IPTC_RESOURCE, resources};
use crate::containers::{chunks, isobmff, jpeg, png_profiles, tiff};
use crate::details::Account;
use crate::sniff::Format;
use crate::xmp::writer::{drawn, with_faces_only};
use crate::{exif, messages};
use crate::{iptc, xmp};

/// What comes before XMP in a segment of a JPEG.
const XMP_PREFIX: &[u8] = b"http://ns.adobe.com/xap/1.0/\0";
/// Maximum number of packets that are read from one file.
const PACKETS_MAX: usize = 8;
/// Maximum length of what comes before the pixels of a JPEG XL, in bytes.
const JXL_HEADER_MAX: u64 = 4 << 20;

/// The metadata packets of one file.
#[derive(Default)]
struct Packets<'a> {
    /// XMP, the main packet first.
    xmp: Vec<Cow<'a, [u8]>>,
    iptc: Option<Cow<'a, [u8]>>,
}

/// Reads the XMP and IPTC data of a file in this format, and fills missing values from the texts in EXIF and
/// from comments. Also returns a warning for the user.
pub fn read(bytes: &[u8], format: Format, exif: Account) -> (Account, Option<Message>) {
    let texts = match format {
        Format::Png => {
            png_profiles::exif(bytes).map(|block| exif::read(&block, Format::Tiff).words)
        }
        _ => None,
    };
    let older = exif
        .or(texts.unwrap_or_default())
        .or(comments::read(bytes, format));
    let (mut account, warning) = said(|| packets(bytes, format), older);
    // An editor that keeps the packet may have rotated or cropped the picture itself.
    account
        .adjustments
        .take_if(|_| !embed::has_exported_picture(bytes));
    (account, warning)
}

/// The face regions in a file's own XMP, as a packet of their own. Programs that read a sidecar may not look into the
/// file, so an exported sidecar needs them.
pub fn faces(bytes: &[u8], format: Format) -> Option<String> {
    let finding = AssertUnwindSafe(|| {
        let packets = packets(bytes, format).xmp;
        packets.iter().find_map(|packet| with_faces_only(packet))
    });
    catch_unwind(finding).ok().flatten()
}

/// A packet for a drawn copy, with the titles, authors and other texts of its original and of the sidecar.
pub fn for_drawn_copy(original: &[u8], sidecar: Option<&[u8]>) -> Vec<u8> {
    let own = xmp_packets(original);
    drawn::texts_of(own.iter().rev().map(AsRef::as_ref).chain(sidecar))
}

/// The XMP packets in a file, the main one first.
fn xmp_packets(bytes: &[u8]) -> Vec<Cow<'_, [u8]>> {
    catch_unwind(|| packets(bytes, crate::sniff::sniff(bytes).format).xmp).unwrap_or_default()
}

/// Reads the XMP of a video, and fills missing values from the texts in its container.
pub fn read_movie(movie: &Movie) -> (Account, Option<Message>) {
    let found = || Packets {
        xmp: Vec::from_iter(movie.xmp.as_deref().map(Cow::Borrowed)),
        iptc: None,
    };
    said(found, movie.words.clone())
}

fn said<'a>(find: impl FnOnce() -> Packets<'a>, older: Account) -> (Account, Option<Message>) {
    let reading = AssertUnwindSafe(|| {
        let packets = find();
        let mut account = Account::default();
        let mut fault = None;
        for packet in &packets.xmp {
            match xmp::read(packet) {
                Ok(said) => account = account.or(said.without_machine_texts()),
                Err(error) => fault = Some(messages::XMP_DAMAGED.with("error", error)),
            }
        }
        let iptc = packets
            .iptc
            .map(|bytes| iptc::read(&bytes).without_machine_texts());
        (account.or(iptc.unwrap_or_default()), fault)
    });
    let (mut account, fault) = catch_unwind(reading)
        .unwrap_or_else(|_| (Account::default(), Some(messages::XMP_LOST.into())));
    let older = older.without_machine_texts();
    // Windows copies a title into every field for a caption, but writes a comment only into EXIF.
    if older.caption.is_some() && account.caption == older.title {
        account.caption = None;
    }
    (account.or(older), fault)
}

fn packets(bytes: &[u8], format: Format) -> Packets<'_> {
    match format {
        Format::Jpeg => of_jpeg(bytes),
        Format::Png => png::packets(bytes),
        Format::Webp => {
            let xmp = chunks::webp(bytes).filter(|chunk| &chunk.0 == b"XMP ");
            Packets {
                xmp: xmp.take(1).map(|(_, body)| Cow::Borrowed(body)).collect(),
                iptc: None,
            }
        }
        Format::Tiff | Format::TiffRaw => Packets {
            xmp: Vec::from_iter(tiff::first_directory_value(bytes, 700).map(Cow::Borrowed)),
            iptc: tiff::first_directory_value(bytes, 33723).map(Cow::Borrowed),
        },
        Format::Photoshop => {
            let resources = Document::read(bytes).map_or(&[][..], |document| document.resources);
            Packets {
                xmp: searched(resources).map(Cow::Borrowed).collect(),
                iptc: iptc_resource(resources).map(Cow::Borrowed),
            }
        }
        Format::Raf => crate::containers::embedded_parts::raf_jpeg(bytes)
            .map(of_jpeg)
            .unwrap_or_default(),
        Format::Jxl if let Some(packet) = packed_in_jxl(bytes) => Packets {
            xmp: vec![Cow::Owned(packet)],
            iptc: None,
        },
        Format::Heic
        | Format::Avif
        | Format::Cr3
        | Format::Jxl
        | Format::Jpeg2000
        | Format::OldRaw
        | Format::Gif => Packets {
            xmp: searched(bytes).map(Cow::Borrowed).collect(),
            iptc: None,
        },
        Format::Bmp | Format::IsoVideo | Format::Video | Format::Other => Packets::default(),
    }
}

fn of_jpeg(bytes: &[u8]) -> Packets<'_> {
    let mut packets = Packets::default();
    let mut extension = Vec::new();
    let mut photoshop = Vec::new();
    for (marker, body) in jpeg::segments(bytes) {
        if let (0xE1, Some(packet)) = (marker, body.strip_prefix(XMP_PREFIX)) {
            packets.xmp.push(Cow::Borrowed(packet));
        } else if let (0xE1, Some(part)) = (
            marker,
            body.strip_prefix(b"http://ns.adobe.com/xmp/extension/\0"),
        ) {
            extend(&mut extension, part);
        } else if let (0xED, Some(part)) = (marker, body.strip_prefix(b"Photoshop 3.0\0")) {
            photoshop.extend_from_slice(part);
        }
    }
    packets.xmp.truncate(1);
    if !extension.is_empty() {
        packets.xmp.push(Cow::Owned(extension));
    }
    packets.iptc = iptc_resource(&photoshop).map(|body| Cow::Owned(body.to_vec()));
    packets
}

/// Adds a part of the extended XMP packet. Its 32-byte id is followed by the total length and the offset of the part.
fn extend(extension: &mut Vec<u8>, part: &[u8]) {
    let Some((head, body)) = part.split_at_checked(40) else {
        return;
    };
    let word = |at: usize| {
        head[at..at + 4]
            .iter()
            .fold(0, |word, byte| word << 8 | usize::from(*byte))
    };
    let whole = word(32);
    let begin = word(36);
    let end = begin + body.len();
    if end > whole || whole > SIDECAR_BYTES_MAX {
        return;
    }
    // Parts can arrive in any order. Remaining gaps are white space in XML.
    if extension.len() < end {
        extension.resize(end, b' ');
    }
    extension[begin..end].copy_from_slice(body);
}

fn iptc_resource(bytes: &[u8]) -> Option<&[u8]> {
    Some(
        resources(bytes)
            .find(|resource| resource.number == IPTC_RESOURCE)?
            .body,
    )
}

/// Finds packets by their start and end markers, for containers that are hard to parse. An iPhone's HEIC has a packet
/// for its brightness map, and programs add another one.
fn searched(mut bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    const END: &[u8] = b"</x:xmpmeta>";
    let next = move || {
        let from = memchr::memmem::find(bytes, b"<x:xmpmeta")?;
        let rest = &bytes[from..];
        let bounded = rest.get(..SIDECAR_BYTES_MAX).unwrap_or(rest);
        let end = memchr::memmem::find(bounded, END)? + END.len();
        bytes = &rest[end..];
        Some(&rest[..end])
    };
    std::iter::from_fn(next).take(PACKETS_MAX)
}

/// The XMP of a JPEG XL in a compressed box, as `cjxl` writes it.
fn packed_in_jxl(bytes: &[u8]) -> Option<Vec<u8>> {
    let is_packed = |(name, body): &([u8; 4], &[u8])| name == b"brob" && body.starts_with(b"xml ");
    let (_, packed) = isobmff::boxes(bytes).find(is_packed)?;
    // The reader ends with the picture, so the box goes before it, behind the signature and the type.
    let begin = isobmff::boxes(bytes).take(2);
    let begin = begin.map(|(_, body)| 8 + body.len()).sum();
    let (begin, rest) = bytes.split_at_checked(begin)?;
    let size = u32::try_from(8 + packed.len()).ok()?.to_be_bytes();
    let packed = size.as_slice().chain(&b"brob"[..]).chain(packed);
    let image = JxlImage::builder()
        .pool(JxlThreadPool::none())
        .read(begin.chain(packed).chain(rest.take(JXL_HEADER_MAX)))
        .ok()?;
    match image.aux_boxes().first_xml() {
        AuxBoxData::Data(packet) => Some(packet.to_vec()),
        AuxBoxData::Decoding | AuxBoxData::NotFound => None,
    }
}

#[cfg(test)]
mod tests;
