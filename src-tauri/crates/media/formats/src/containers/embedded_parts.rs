//! Finds what a RAF, HEIF or JPEG XL file wraps: a JPEG, or a block of EXIF.

use std::io::Cursor;

use heifer::heifer_isobmff::HeifFile;
use jxl_oxide::{AllocTracker, AuxBoxData, JxlImage, JxlThreadPool};

use super::isobmff;

/// Maximum memory for decoding one image, in bytes.
pub const DECODED_MAX: u64 = 768 << 20;

/// The JPEG in a Fujifilm RAF file, at the position in its header.
pub fn raf_jpeg(bytes: &[u8]) -> Option<&[u8]> {
    let word =
        |at: usize| Some(u32::from_be_bytes(bytes.get(at..at + 4)?.try_into().ok()?) as usize);
    let at = word(84)?;
    let length = word(88)?;
    bytes.get(at..at.checked_add(length)?)
}

/// The EXIF block of the primary image.
pub(crate) fn heif_exif(bytes: &[u8]) -> Option<Vec<u8>> {
    let bytes = isobmff::whole_boxes(bytes);
    let file = HeifFile::parse(&bytes).ok()?;
    file.exif(file.primary_id).ok()?
}

/// The EXIF block, including compressed ones.
pub(crate) fn jxl_exif(bytes: &[u8]) -> Option<Vec<u8>> {
    let image = open_jxl(bytes).ok()?;
    match image.aux_boxes().first_exif().ok()? {
        AuxBoxData::Data(exif) => Some(exif.payload().to_vec()),
        AuxBoxData::Decoding | AuxBoxData::NotFound => None,
    }
}

/// Opens a JPEG XL file for this thread, with limited memory.
pub fn open_jxl(bytes: &[u8]) -> jxl_oxide::Result<JxlImage> {
    JxlImage::builder()
        .pool(JxlThreadPool::none())
        .alloc_tracker(AllocTracker::with_limit(DECODED_MAX as usize))
        .read(Cursor::new(bytes))
}
