//! Writes an XMP packet into a copy of a picture. The pixels stay as they are.
//!
//! JPEG, PNG and WebP have a place for a packet that can be changed without touching the rest. In HEIC, TIFF and raw
//! files, other data has fixed positions, so they get a sidecar instead.
//!
//! Sources: XMP specification part 3 (storage in files); RIFF Container of the WebP specification; CIPA DC-007
//! (Multi-Picture Format).

mod container;
mod older;

use memchr::memmem::find;

use self::container::Container;
use crate::xmp::checksum::{is_unchanged, with_checksum};
use crate::xmp::writer::{CurrentDetails, is_mergeable, merged};
use kinfolio_metadata::FileHash;

/// Maximum size of a picture in bytes, because it is changed in memory.
pub const FILE_BYTES_MAX: u64 = 256 << 20;

/// The media types of pictures that have a place for a packet.
pub const FORMATS: [&str; 3] = ["image/jpeg", "image/png", "image/webp"];

/// The property that tells an unchanged copy from one that another program has edited.
const COPY_OF: &str = "CopyOf";

/// The picture `file` with the current details in its metadata. `sidecar` is the one that was imported with it. `None`
/// if its format has no place for them, or too little.
pub fn with_details(
    file: &[u8],
    id: &FileHash,
    sidecar: Option<&[u8]>,
    now: &CurrentDetails,
) -> Option<Vec<u8>> {
    written(Container::of(file)?, id, sidecar, now)
}

fn written(
    container: Container,
    id: &FileHash,
    sidecar: Option<&[u8]>,
    now: &CurrentDetails,
) -> Option<Vec<u8>> {
    let now = CurrentDetails {
        copy_of: Some(format!("{id} {}", container.hash_without_packet())),
        // EXIF would take precedence otherwise.
        is_date_corrected: now.facts.taken.is_some(),
        is_position_corrected: now.facts.position.is_some(),
        ..now.clone()
    };
    let own = container.packet();
    let sidecar = sidecar.filter(|bytes| is_mergeable(bytes));
    let packets: Vec<&[u8]> = own.into_iter().chain(sidecar).collect();
    // A damaged packet in the picture is not replaced, because nothing else may have its content.
    let packet = with_checksum(merged(&packets, &now).ok()?);
    container.with_packet(packet.as_bytes())
}

/// As [`with_details`], and also corrects or removes date, place and caption in EXIF and IPTC.
pub fn with_corrected_exif(
    file: &[u8],
    id: &FileHash,
    sidecar: Option<&[u8]>,
    now: &CurrentDetails,
) -> Option<Vec<u8>> {
    let (container, drops_place_names) = older::updated(file, now)?;
    written(
        container,
        id,
        sidecar,
        &CurrentDetails {
            drops_place_names,
            drops_other_dates: now.is_date_corrected,
            ..now.clone()
        },
    )
}

/// Whether all but the packet of a copy is as it was exported.
pub(super) fn has_exported_picture(file: &[u8]) -> bool {
    Container::of(file).is_some_and(|container| {
        find(file, container.hash_without_packet().to_string().as_bytes()).is_some()
    })
}

/// Whether two JPEG copies have the same pixels, and both or neither have a place and people.
pub fn are_alike(one: &[u8], other: &[u8]) -> bool {
    let has =
        |file| ["GPSLatitude", "PersonInImage"].map(|name| find(file, name.as_bytes()).is_some());
    let start = |file| {
        2 + crate::containers::jpeg::segments(file)
            .map(|(_, body)| 4 + body.len())
            .sum::<usize>()
    };
    has(one) == has(other) && one.get(start(one)..) == other.get(start(other)..)
}

/// The [`CurrentDetails::copy_kind`] of a copy of this photo that [`with_details`] made. `None` for other files, and if
/// another program has changed it since.
pub fn unchanged_copy(file: &[u8], id: &FileHash) -> Option<String> {
    let container = Container::of(file)?;
    let packet = String::from_utf8_lossy(container.packet().unwrap_or_default());
    let mark = format!(":{COPY_OF}>{id} {}<", container.hash_without_packet());
    let kind = packet
        .split_once(":CopyKind>")
        .and_then(|(_, rest)| rest.split('<').next());
    (is_unchanged(&packet) && packet.contains(&mark)).then(|| kind.unwrap_or_default().to_owned())
}

#[cfg(test)]
mod tests;
