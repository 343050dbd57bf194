//! What a drawn copy keeps of the XMP of its original. The copy has other pixels, so all that describes those of the
//! original must go: another program would rotate or develop it a second time.

use super::{ACDSEE, DC, DIGIKAM, EXIF, PHOTOSHOP, PROGRAM, TIFF, XMP, is_faces};
use crate::xmp;
use crate::xmp::packet::Packet;

/// Parts of the namespaces of develop settings, regions, panoramas, depth and gain maps, and embedded videos.
const ABOUT_PIXELS: [&str; 7] = [
    "camera-raw",
    "darktable",
    "/regions",
    "ns.google.com",
    "hdr-gain-map",
    "ns.apple.com",
    "/xmp/note/",
];

/// A packet with the titles, authors and other texts of these. Later ones take precedence.
pub(crate) fn texts_of<'a>(packets: impl Iterator<Item = &'a [u8]>) -> Vec<u8> {
    let mut all = Packet::default();
    for bytes in packets {
        all.overlay(
            xmp::text(bytes)
                .and_then(|text| Packet::read(&text))
                .unwrap_or_default(),
        );
    }
    all.remove(|namespace, local| match namespace {
        TIFF => !matches!(
            local,
            "Make" | "Model" | "Artist" | "Copyright" | "ImageDescription"
        ),
        EXIF => matches!(
            local,
            "PixelXDimension" | "PixelYDimension" | "ColorSpace" | "SubjectArea"
        ),
        PHOTOSHOP => matches!(
            local,
            "ICCProfile" | "ColorMode" | "SidecarForExtension" | "DocumentAncestors"
        ),
        _ => {
            matches!(
                (namespace, local),
                (XMP, "Thumbnails")
                    | (DC, "format")
                    | (DIGIKAM, "ImageHistory")
                    | (ACDSEE, "rpp" | "dpp")
            ) || is_faces(namespace, local)
                || ABOUT_PIXELS.iter().any(|part| namespace.contains(part))
        }
    });
    all.write(PROGRAM).into_bytes()
}
