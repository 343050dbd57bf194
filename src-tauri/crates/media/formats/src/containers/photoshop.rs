//! The sections of Photoshop's files, PSD and PSB. Source: Adobe Photoshop File Formats Specification.

/// The numbers of resources.
pub const ICC: u16 = 1039;
pub(crate) const EXIF: u16 = 1058;
/// The Photoshop resource with IPTC-IIM data.
pub(crate) const IPTC_RESOURCE: u16 = 0x0404;

/// The header and the sections of a Photoshop file.
pub struct Document<'a> {
    /// Whether it is a PSB, which has longer numbers.
    pub is_large: bool,
    /// The number of channels, including those for transparency.
    pub channels: usize,
    /// Width and height in pixels.
    pub size: (u32, u32),
    /// Bits for each channel of a pixel.
    pub bits: u16,
    /// Adobe's number for the colour mode.
    pub mode: u16,
    pub(crate) resources: &'a [u8],
    /// The picture of all layers together. Empty if the file ends before it.
    pub picture: &'a [u8],
}

impl<'a> Document<'a> {
    /// `None` if the file ends within its header or its resources.
    pub fn read(bytes: &'a [u8]) -> Option<Self> {
        let number = |at: usize, length: usize| number(bytes.get(at..at + length)?);
        let is_large = number(4, 2)? == 2;
        let (_palette, rest) = section(bytes.get(26..)?, 4)?;
        let (resources, rest) = section(rest, 4)?;
        Some(Document {
            is_large,
            channels: number(12, 2)?,
            size: (number(18, 4)? as u32, number(14, 4)? as u32),
            bits: number(22, 2)? as u16,
            mode: number(24, 2)? as u16,
            resources,
            picture: section(rest, if is_large { 8 } else { 4 })
                .map_or(&[], |(_layers, rest)| rest),
        })
    }

    /// The body of the resource with this number.
    pub fn resource(&self, number: u16) -> Option<&'a [u8]> {
        Some(
            resources(self.resources)
                .find(|one| one.number == number)?
                .body,
        )
    }
}

/// A Photoshop image resource.
pub(crate) struct Resource<'a> {
    pub(crate) number: u16,
    pub(crate) body: &'a [u8],
    /// Signature, number, padded name and padded body.
    pub(crate) whole: &'a [u8],
}

pub(crate) fn resources(mut bytes: &[u8]) -> impl Iterator<Item = Resource<'_>> {
    std::iter::from_fn(move || {
        let rest = bytes.strip_prefix(b"8BIM")?;
        let [high, low, name, ..] = *rest else {
            return None;
        };
        let padded = (1 + usize::from(name)).next_multiple_of(2);
        let rest = rest.get(2 + padded..)?;
        let (size, rest) = rest.split_first_chunk::<4>()?;
        let size = u32::from_be_bytes(*size) as usize;
        let body = rest.get(..size)?;
        let rest = rest.get(size.next_multiple_of(2)..).unwrap_or_default();
        let whole = &bytes[..bytes.len() - rest.len()];
        bytes = rest;
        Some(Resource {
            number: u16::from_be_bytes([high, low]),
            body,
            whole,
        })
    })
}

/// A number with its highest byte first.
pub fn number(bytes: &[u8]) -> Option<usize> {
    bytes.iter().try_fold(0_usize, |number, byte| {
        Some(number.checked_mul(256)? + usize::from(*byte))
    })
}

/// A section that begins with its length, and what follows it.
fn section(bytes: &[u8], length_bytes: usize) -> Option<(&[u8], &[u8])> {
    let (length, rest) = bytes.split_at_checked(length_bytes)?;
    rest.split_at_checked(number(length)?)
}
