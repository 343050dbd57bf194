//! Makes previews: a small and a large JPEG, upright and in sRGB, and a thumbhash.
//!
//! Dimensions in headers are checked before memory is allocated. All decoders share one memory budget for pixels. If
//! a decoder panics, only its file has no preview. This module does not depend on where previews are stored.

mod adjust;
mod canvas;
mod clarity;
mod comparison;
mod enlargement;
mod ffmpeg;
mod heif;
mod jpeg;
mod jpeg2000;
mod jxl;
mod photoshop;
mod pixels;
mod planes;
mod raw;
mod still;
mod tiff;
mod video;

use std::fmt::Display;
use std::panic::{AssertUnwindSafe, catch_unwind};

pub use clarity::{Clarity, clarity};
pub(crate) use comparison::decode_rgb;
pub use comparison::is_scaled_copy;
pub use enlargement::is_enlargement;
pub use heif::hevc_size;
pub use jpeg::scalable_size as jpeg_size;
pub use jpeg::{encode_rgb, is_adobe_rgb};
pub use still::{has_code_points, jpeg_dimensions};

use kinfolio_common::limits::PIXELS_MAX;
use kinfolio_messages::Message;
use kinfolio_metadata::{Adjustments, Drawing, Tone};

pub use self::tiff::begins_with_small_copy;

use crate::alike;
use crate::budget::Budget;
use crate::source::Source;
use kinfolio_formats::containers::embedded_parts::DECODED_MAX;
use kinfolio_formats::containers::isobmff;
use kinfolio_formats::messages;
use kinfolio_formats::sniff::{Format, Sniffed};
use pixels::Pixels;

/// Longest edge of the small preview.
pub const SMALL_PX: u32 = 256;
/// Longest edge of the large preview.
pub const LARGE_PX: u32 = 1080;
/// The JPEG quality of previews.
pub const QUALITY: u8 = 80;

/// Memory for decoding, shared by all workers, in bytes. An image that takes all of it is decoded alone.
const BUDGET_BYTES: u64 = DECODED_MAX;
/// Pictures for zooming keep at least this many pixels on the longest edge, so that one with 200 megapixels fits into
/// the memory.
const ZOOM_PX: u32 = 6000;

/// How to draw a photo from its original.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rendering {
    /// The EXIF orientation in its record.
    pub orientation: u8,
    /// What people changed.
    pub adjustments: Adjustments,
    /// How many pixels it has.
    pub size: Size,
    /// The JPEG quality, 1 to 100.
    pub quality: u8,
}

/// The size of a drawn picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Size {
    /// Every pixel. A picture that does not fit into the memory is not drawn.
    Full,
    /// Every pixel, except that very large pictures are reduced.
    Zoom,
    /// At most this many pixels on the longest edge.
    Edge(u32),
}

impl Rendering {
    /// The pixels that the decoder must keep on the longest edge.
    fn kept_px(self) -> u32 {
        match self.size {
            Size::Full => u32::MAX,
            Size::Zoom => ZOOM_PX,
            Size::Edge(_) if self.adjustments.tilt != 0 => u32::MAX,
            Size::Edge(edge) => {
                let (across, down) = self.adjustments.crop.shares();
                ZOOM_PX.max((f64::from(edge) / across.min(down)).ceil() as u32)
            }
        }
    }
}

/// The previews of one file, never larger than the original.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Previews {
    /// JPEG, longest edge at most [`SMALL_PX`].
    pub small: Vec<u8>,
    /// JPEG, longest edge at most [`LARGE_PX`].
    pub large: Vec<u8>,
}

/// Result for one file.
#[derive(Debug, Default)]
pub struct Rendered {
    /// `None` if it could not be drawn.
    pub previews: Option<Previews>,
    /// What is recorded about the drawing.
    pub drawing: Drawing,
}

/// Why a file has no preview.
type Reason = Message;

/// Makes previews; shared by all workers.
#[derive(Debug)]
pub struct Renderer {
    budget: Budget,
    ffmpeg: Option<std::path::PathBuf>,
    fast_decoder: Option<heif::FastDecoder>,
}

impl Default for Renderer {
    fn default() -> Self {
        let ffmpeg = crate::ffmpeg::find().ok();
        Self {
            budget: Budget::new(BUDGET_BYTES, LARGE_PX),
            fast_decoder: ffmpeg.clone().map(heif::FastDecoder::new),
            ffmpeg,
        }
    }
}

impl Renderer {
    /// `orientation` comes from EXIF; formats with their own orientation ignore it.
    pub fn render(
        &self,
        source: &mut Source,
        sniffed: Sniffed,
        orientation: u8,
        duration_ms: Option<u64>,
    ) -> Rendered {
        guarded(
            || match self.decode(source, sniffed.format, duration_ms, &self.budget)? {
                Some(pixels) => finish(pixels, orientation),
                None => Ok(Rendered::default()),
            },
        )
    }

    /// The small picture inside a HEIC file, as JPEG.
    pub fn placeholder(&self, heic: &[u8]) -> Option<Vec<u8>> {
        let rendered = guarded(|| finish(heif::thumbnail(heic, &self.budget)?, 1));
        Some(rendered.previews?.large)
    }

    /// The frame of a video at a time, as a large preview.
    pub fn frame(&self, path: &std::path::Path, at_ms: u64) -> Option<Vec<u8>> {
        let rendered = guarded(|| {
            let pixels = video::frame_at(self.ffmpeg.as_deref(), path, at_ms, &self.budget)?;
            pixels.map_or_else(|| Ok(Rendered::default()), |pixels| finish(pixels, 1))
        });
        Some(rendered.previews?.large)
    }

    /// Draws a picture for the viewer or for a copy, as JPEG.
    pub fn whole(
        &self,
        source: &mut Source,
        sniffed: Sniffed,
        how: Rendering,
    ) -> Result<Vec<u8>, Reason> {
        caught(|| {
            let budget = self.budget.keeping(how.kept_px());
            let pixels = self.decode(source, sniffed.format, None, &budget)?;
            let pixels = pixels.ok_or(messages::NO_PIXELS)?;
            let orientation = pixels.orientation.unwrap_or(how.orientation);
            let upright = pixels.flatten().into_srgb().turned(orientation);
            let adjusted = upright.adjusted(how.adjustments);
            match how.size {
                Size::Edge(edge) if adjusted.width.max(adjusted.height) > edge => {
                    jpeg::encode_with(&adjusted.fit(edge)?, how.quality)
                }
                _ => jpeg::encode_with(&adjusted, how.quality),
            }
        })
    }

    fn decode<'a>(
        &self,
        source: &mut Source,
        format: Format,
        duration_ms: Option<u64>,
        budget: &'a Budget,
    ) -> Result<Option<Pixels<'a>>, Reason> {
        match format {
            Format::Other => return Ok(None),
            Format::IsoVideo | Format::Video => {
                return video::frame(self.ffmpeg.as_deref(), source.path(), duration_ms, budget)
                    .map(Some);
            }
            _ => {}
        }
        let bytes = source
            .load()
            .map_err(|error| messages::UNREADABLE.with("error", error))?
            .ok_or_else(|| messages::TOO_LARGE.with("size", source.size() >> 20))?;
        let pixels = match format {
            Format::Jpeg => jpeg::decode(&bytes, budget)?,
            // A sequence of pictures is a video.
            Format::Heic | Format::Avif if isobmff::is_video(&bytes) => {
                video::frame(self.ffmpeg.as_deref(), source.path(), Some(0), budget)?
            }
            Format::Heic | Format::Avif => {
                let fast = self.fast_decoder.as_ref();
                heif::decode(&bytes, self.ffmpeg.as_deref(), fast, budget)?
            }
            Format::Jxl => jxl::decode(&bytes, budget)?,
            Format::Jpeg2000 => jpeg2000::decode(&bytes, budget)?,
            Format::TiffRaw | Format::Raf | Format::Cr3 | Format::OldRaw => {
                raw::decode(&bytes, format, budget)?
            }
            Format::Photoshop => photoshop::decode(&bytes, budget)?,
            Format::Tiff => tiff::decode(&bytes, budget)?,
            Format::Png | Format::Webp | Format::Gif | Format::Bmp => {
                still::decode(&bytes, format, budget)?
            }
            Format::IsoVideo | Format::Video | Format::Other => return Ok(None),
        };
        Ok(Some(pixels))
    }
}

/// Applies adjustments to a stored preview, and fits it into a square of `edge`.
///
/// # Errors
/// It is not a JPEG.
pub fn adjusted(preview: &[u8], adjustments: Adjustments, edge: u32) -> Result<Vec<u8>, Message> {
    caught(|| {
        jpeg::encode(
            &jpeg::decode_tile(preview)?
                .adjusted(adjustments)
                .fit(edge)?,
        )
    })
}

/// The tone that improves a photo, from its stored preview.
///
/// # Errors
/// It is not a JPEG.
pub fn improvement(preview: &[u8]) -> Result<Tone, Message> {
    caught(|| Ok(jpeg::decode_tile(preview)?.improvement()))
}

/// The levels for red, green and blue that restore a faded photo, from its stored preview.
///
/// # Errors
/// It is not a JPEG.
pub fn restoration(preview: &[u8]) -> Result<[Tone; 3], Message> {
    caught(|| Ok(jpeg::decode_tile(preview)?.restoration()))
}

/// Runs a decoder, and turns errors and panics into a warning.
fn guarded(work: impl FnOnce() -> Result<Rendered, Reason>) -> Rendered {
    caught(work).unwrap_or_else(|reason| Rendered {
        previews: None,
        drawing: Drawing {
            warning: Some(reason),
            ..Drawing::default()
        },
    })
}

/// Runs a decoder, and turns a panic into an error.
fn caught<T>(work: impl FnOnce() -> Result<T, Reason>) -> Result<T, Reason> {
    let gave_up = |_| Err(messages::GAVE_UP.into());
    catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(gave_up)
}

/// Makes both JPEGs from decoded pixels. Rotates after scaling, because that is faster.
fn finish(pixels: Pixels<'_>, orientation: u8) -> Result<Rendered, Reason> {
    let orientation = pixels.orientation.unwrap_or(orientation);
    let (mut width, mut height) = pixels.full;
    if orientation >= 5 {
        (width, height) = (height, width);
    }
    let warning = pixels.fault.clone();
    let large = pixels
        .fit(LARGE_PX)?
        .flatten()
        .into_srgb()
        .turned(orientation);
    let small = large.fit_ref(SMALL_PX)?;
    let likeness = alike::hash(&small.data, small.width as usize, small.height as usize);
    let previews = Previews {
        large: jpeg::encode(&large)?,
        small: jpeg::encode(&small)?,
    };
    Ok(Rendered {
        previews: Some(previews),
        drawing: Drawing {
            width,
            height,
            thumbhash: small.thumbhash()?,
            likeness,
            warning,
        },
    })
}

/// Refuses images whose decoded pixels would be too large, according to the header.
fn check_size(width: u32, height: u32, bytes: u64) -> Result<(), Reason> {
    if width == 0 || height == 0 {
        return Err(messages::NO_PIXELS.into());
    }
    if bytes > DECODED_MAX {
        return Err(too_many_pixels(width, height));
    }
    Ok(())
}

/// Refuses images that would take too long to decode completely.
fn check_pixels(width: u32, height: u32) -> Result<(), Reason> {
    if u64::from(width) * u64::from(height) > PIXELS_MAX {
        return Err(too_many_pixels(width, height));
    }
    Ok(())
}

fn too_many_pixels(width: impl Display, height: impl Display) -> Reason {
    messages::TOO_MANY_PIXELS
        .with("width", width)
        .with("height", height)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decoder_panic_affects_only_its_own_preview() {
        fn check(work: impl FnOnce() -> Result<Rendered, Reason>, expect: &str) {
            let rendered = guarded(work);
            assert!(rendered.previews.is_none());
            assert_eq!(rendered.drawing.warning.unwrap().to_string(), expect);
        }
        check(
            || panic!("index out of bounds"),
            "no preview: its decoder gave up on damaged data",
        );
        check(
            || Err(messages::RAW_WITHOUT.into()),
            "no preview: the raw file holds none",
        );
    }
}
