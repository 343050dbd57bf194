//! Decodes JPEG with libjpeg-turbo, which scales during decoding: a 12-megapixel photo is never in memory at full
//! size.

mod scan;

use std::borrow::Cow;

use kinfolio_common::limits::{BASELINE_PIXELS_MAX, PROGRESSIVE_PIXELS_MAX};
use kinfolio_formats::containers::jpeg::{
    segments, with_end_marker, with_whole_scan, without_stray_bytes,
};
use kinfolio_formats::messages;
use kinfolio_formats::sniff::Format;
use memchr::memmem;
use turbojpeg::{
    Colorspace, Compressor, DecompressHeader, Decompressor, Error, Image, PixelFormat,
    ScalingFactor, Subsamp,
};

use super::pixels::{Pixels, fitted};
use super::{LARGE_PX, QUALITY, Reason, check_size, planes, too_many_pixels};
use crate::budget::Budget;
use crate::colours::Colours;

const COEFFICIENT_BYTES: u64 = 6;
/// Maximum number of scans in a progressive file. Cameras write about ten; more indicates a malicious file.
const SCANS_MAX: u32 = 200;
/// Grey value for parts that could not be decoded.
const UNDECODED: u8 = 128;

/// Decodes at the smallest scale that keeps enough pixels. For a damaged file, returns the readable part
/// with a warning.
pub(super) fn decode<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let ended = with_end_marker(bytes);
    let bytes = ended.as_deref().unwrap_or(bytes);
    let mended = with_whole_scan(bytes);
    let bytes = mended.as_deref().unwrap_or(bytes);
    let mut decompressor = Decompressor::new().map_err(unreadable)?;
    match decompressor.read_header(bytes) {
        Ok(header) => scaled(decompressor, header, bytes, Some(budget)),
        // This interface does not support all kinds of subsampling; the slower decoder does.
        Err(Error::BadSubsamp(_)) => {
            let mut pixels = super::still::decode(bytes, Format::Jpeg, budget)?;
            // That decoder passes over damage without a word.
            pixels.fault = (scan::is_damaged(bytes) == Some(true)).then(displaced_data);
            Ok(pixels)
        }
        Err(error) if StrayBytes::of(&error).is_some() => match without_stray_bytes(bytes) {
            Cow::Owned(clean) => decode(&clean, budget),
            Cow::Borrowed(_) => Err(unreadable(error)),
        },
        Err(error) => Err(unreadable(error)),
    }
}

/// Decodes a part of a larger image at full size. The caller has reserved the memory.
pub(super) fn decode_tile(bytes: &[u8]) -> Result<Pixels<'static>, Reason> {
    let mut decompressor = Decompressor::new().map_err(unreadable)?;
    let header = decompressor.read_header(bytes).map_err(unreadable)?;
    scaled(decompressor, header, bytes, None)
}

/// Without a budget, the size stays as it is.
fn scaled<'a>(
    mut decompressor: Decompressor,
    header: DecompressHeader,
    bytes: &[u8],
    budget: Option<&'a Budget>,
) -> Result<Pixels<'a>, Reason> {
    let pixels = header.width as u64 * header.height as u64;
    let limit = if header.is_progressive {
        PROGRESSIVE_PIXELS_MAX
    } else {
        BASELINE_PIXELS_MAX
    };
    if pixels > limit {
        return Err(too_many_pixels(header.width, header.height));
    }
    let kept_px = budget.filter(|_| !header.is_lossless).map(Budget::kept_px);
    let scale = kept_px.map_or(ScalingFactor::ONE, |kept_px| {
        scale_for(header.width.max(header.height), kept_px)
    });
    decompressor.set_scaling_factor(scale).map_err(unreadable)?;
    decompressor.set_scan_limit(SCANS_MAX).map_err(unreadable)?;
    decompressor.set_fast_upsample(true).map_err(unreadable)?;
    let cmyk = matches!(header.colorspace, Colorspace::CMYK | Colorspace::YCCK);
    let format = if cmyk {
        PixelFormat::CMYK
    } else {
        PixelFormat::RGB
    };
    let width = scale.scale(header.width);
    let height = scale.scale(header.height);
    let size = width * height * format.size();
    let coefficients = if header.is_progressive {
        pixels * COEFFICIENT_BYTES
    } else {
        0
    };
    let needed = size as u64 + coefficients;
    check_size(header.width as u32, header.height as u32, needed)?;
    let grant = budget.map(|budget| budget.take(needed));
    let mut decoded = (width as u32, height as u32);
    let is_reduced = kept_px == Some(LARGE_PX) && width.max(height) > LARGE_PX as usize;
    let is_planar = header.colorspace == Colorspace::YCbCr && header.subsamp != Subsamp::Unknown;
    let (mut data, fault) = if is_reduced && is_planar {
        let mut image = planes::filled((width, height), header.subsamp, UNDECODED);
        let result = decompressor.decompress_to_yuv(bytes, image.as_deref_mut());
        let fault = fault(result, bytes, &image.pixels)?;
        decoded = fitted(decoded.0, decoded.1, LARGE_PX);
        (planes::to_rgb(&image, decoded)?, fault)
    } else {
        let mut data = vec![UNDECODED; size];
        let output = Image {
            pixels: data.as_mut_slice(),
            width,
            pitch: width * format.size(),
            height,
            format,
        };
        let result = decompressor.decompress(bytes, output);
        let fault = fault(result, bytes, &data)?;
        (data, fault)
    };
    let app = Segments::read(bytes);
    if cmyk {
        data = from_cmyk(&data, app.adobe);
    }
    Ok(Pixels {
        full: (header.width as u32, header.height as u32),
        // A CMYK profile does not apply to the converted RGB data.
        colours: if cmyk { Colours::Srgb } else { app.colours },
        fault,
        _grant: grant,
        ..Pixels::new(decoded, 3, data)
    })
}

/// The warning if only a part of `jpeg` was decoded into `data`; an error if nothing was.
fn fault(result: Result<(), Error>, jpeg: &[u8], data: &[u8]) -> Result<Option<Reason>, Reason> {
    let Err(error) = result else {
        return Ok(None);
    };
    if let Some(stray) = StrayBytes::of(&error) {
        return Ok(stray.show_damage(jpeg).then(displaced_data));
    }
    if data.iter().all(|value| *value == UNDECODED) {
        return Err(unreadable(error));
    }
    Ok(Some(messages::JPEG_CUT.with("error", brief(error))))
}

fn displaced_data() -> Reason {
    messages::JPEG_CUT.with("error", "a part is repeated, missing or overwritten")
}

fn unreadable(error: Error) -> Reason {
    messages::JPEG_DAMAGED.with("error", brief(error))
}

/// libjpeg's warning about bytes that it had no use for. It reports only the first warning of a file.
struct StrayBytes {
    count: usize,
    are_at_end: bool,
}

impl StrayBytes {
    /// Reads a text such as "Corrupt JPEG data: 7 extraneous bytes before marker 0xd9".
    fn of(error: &Error) -> Option<Self> {
        let Error::TurboJpegError(message) = error else {
            return None;
        };
        let (before, marker) = message.split_once(" extraneous bytes before marker ")?;
        Some(Self {
            count: before.rsplit(' ').next()?.parse().ok()?,
            are_at_end: marker.starts_with("0xd9"),
        })
    }

    /// Whether the picture is damaged. Otherwise the bytes are a camera's padding.
    fn show_damage(&self, jpeg: &[u8]) -> bool {
        let are_few = self.count < scan::LEFTOVER_BYTES_MIN;
        // A few bytes further up are harmless too, but their warning may have hidden another one.
        if are_few && self.are_at_end {
            return false;
        }
        // Files with several scans come from programs, and these leave nothing but padding.
        scan::is_damaged(jpeg).unwrap_or_else(|| !are_few && !scan::has_padding(jpeg, self.count))
    }
}

/// The dimensions of a JPEG that this decoder can scale; `None` for others.
pub fn scalable_size(bytes: &[u8]) -> Option<(usize, usize)> {
    let header = Decompressor::new().ok()?.read_header(bytes).ok()?;
    (!header.is_lossless).then_some((header.width, header.height))
}

/// Encodes an RGB image.
pub(super) fn encode(pixels: &Pixels<'_>) -> Result<Vec<u8>, Reason> {
    encode_with(pixels, QUALITY)
}

pub(super) fn encode_with(pixels: &Pixels<'_>, quality: u8) -> Result<Vec<u8>, Reason> {
    let width = pixels.width as usize;
    let height = pixels.height as usize;
    encode_rgb(&pixels.data, width, height, quality.into())
        .map_err(|error| messages::NOT_DRAWN.with("error", brief(error)))
}

/// Encodes RGB rows without padding.
pub fn encode_rgb(
    data: &[u8],
    width: usize,
    height: usize,
    quality: i32,
) -> Result<Vec<u8>, Error> {
    let mut compressor = Compressor::new()?;
    compressor.set_quality(quality)?;
    compressor.set_subsamp(Subsamp::Sub2x2)?;
    compressor.compress_to_vec(Image {
        pixels: data,
        width,
        pitch: width * 3,
        height,
        format: PixelFormat::RGB,
    })
}

/// libjpeg-turbo has no vector instructions for 3/8, so 1/2 is faster although it gives more pixels.
fn scale_for(longest: usize, kept_px: u32) -> ScalingFactor {
    let eighths = [1, 2, 4, 5, 6, 7].map(|n| ScalingFactor::new(n, 8));
    eighths
        .into_iter()
        .find(|scale| scale.scale(longest) >= kept_px as usize)
        .unwrap_or(ScalingFactor::ONE)
}

fn brief(error: Error) -> String {
    match error {
        Error::TurboJpegError(message) => message,
        // The library found no frame header, so the dimensions are unknown.
        Error::IntegerOverflow(_) => "it ends before the picture begins".to_owned(),
        other => other.to_string(),
    }
}

/// Converts CMYK to RGB, accurate enough for a preview. Adobe stores inverted values.
fn from_cmyk(data: &[u8], stores_light: bool) -> Vec<u8> {
    let light = |value: u8| u16::from(if stores_light { value } else { 255 - value });
    let pixel = |p: &[u8]| [0, 1, 2].map(|n| ((light(p[n]) * light(p[3]) + 127) / 255) as u8);
    data.chunks_exact(4).flat_map(pixel).collect()
}

/// The application segments that affect how colours are interpreted.
struct Segments {
    colours: Colours,
    adobe: bool,
}

impl Segments {
    fn read(bytes: &[u8]) -> Self {
        let mut adobe = false;
        let mut parts: Vec<(u8, &[u8])> = Vec::new();
        for (marker, body) in segments(bytes) {
            match marker {
                0xE2 if body.starts_with(b"ICC_PROFILE\0") && body.len() > 14 => {
                    parts.push((body[12], &body[14..]));
                }
                0xEE if body.starts_with(b"Adobe") => adobe = true,
                _ => {}
            }
        }
        parts.sort_by_key(|(number, _)| *number);
        let icc: Vec<u8> = parts
            .into_iter()
            .flat_map(|(_, part)| part)
            .copied()
            .collect();
        let colours = if !icc.is_empty() {
            Colours::Icc(icc)
        } else if is_adobe_rgb(bytes) {
            Colours::AdobeRgb
        } else {
            Colours::Srgb
        };
        Self { colours, adobe }
    }
}

/// Cameras that are set to Adobe RGB write no profile, but `R03` as the interoperability index of EXIF (DCF 2.0).
pub fn is_adobe_rgb(bytes: &[u8]) -> bool {
    const ENTRIES: [&[u8]; 2] = [
        b"\x01\0\x02\0\x04\0\0\0R03\0",
        b"\0\x01\0\x02\0\0\0\x04R03\0",
    ];
    let exif = segments(bytes).find_map(|(_, body)| body.strip_prefix(b"Exif\0\0"));
    exif.is_some_and(|exif| {
        ENTRIES
            .iter()
            .any(|entry| memmem::find(exif, entry).is_some())
    })
}
