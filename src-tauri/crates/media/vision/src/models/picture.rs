//! Decodes a preview, and makes the inputs of models from it.

use kinfolio_resize::FilterType;
use turbojpeg::{Decompressor, Image, PixelFormat};

use super::VisionError;
use super::network::Tensor;

/// The longer side of a preview. Larger pictures are reduced to it.
const SIDE_PX_MAX: usize = 1080;
/// Larger pictures are not decoded.
const PIXELS_MAX: usize = 4096 * 4096;
/// More scans in a progressive JPEG indicate a malicious file.
const SCANS_MAX: u32 = 200;

/// Rows of red, green and blue bytes. Never empty.
#[derive(Clone)]
pub(super) struct Picture {
    pub(super) width: usize,
    pub(super) height: usize,
    pub(super) rgb: Vec<u8>,
}

/// How a model wants its input: (byte - mean) / deviation, for each of its channels.
#[derive(Clone, Copy)]
pub(super) struct Channels {
    pub(super) is_bgr: bool,
    pub(super) mean: [f32; 3],
    pub(super) deviation: [f32; 3],
}

/// A rectangle in a picture, which may be turned.
#[derive(Clone, Copy)]
pub(super) struct View {
    pub(super) centre: [f32; 2],
    /// How far in the picture one pixel to the right in the view is.
    pub(super) step: [f32; 2],
}

impl Picture {
    pub(super) fn decode(jpeg: &[u8]) -> Result<Picture, VisionError> {
        let unreadable = |error: turbojpeg::Error| VisionError::Picture(error.to_string());
        let mut decompressor = Decompressor::new().map_err(unreadable)?;
        decompressor.set_scan_limit(SCANS_MAX).map_err(unreadable)?;
        let header = decompressor.read_header(jpeg).map_err(unreadable)?;
        let width = header.width;
        let height = header.height;
        if !(1..=PIXELS_MAX).contains(&width.saturating_mul(height)) {
            return Err(VisionError::Picture(format!(
                "it has {width} × {height} pixels"
            )));
        }
        let mut picture = Picture::grey(width, height);
        let pixels = &mut picture.rgb[..];
        let image = Image {
            pixels,
            width,
            pitch: width * 3,
            height,
            format: PixelFormat::RGB,
        };
        decompressor.decompress(jpeg, image).map_err(unreadable)?;
        picture.fitted(SIDE_PX_MAX)
    }

    /// A picture of the size of a preview, with which every working model can cope.
    pub(super) fn harmless() -> Picture {
        Picture::grey(SIDE_PX_MAX, SIDE_PX_MAX * 3 / 4)
    }

    pub(super) fn grey(width: usize, height: usize) -> Picture {
        Picture {
            width,
            height,
            rgb: vec![128; width * height * 3],
        }
    }

    /// Reduced so that no side is longer than `side_px`.
    pub(super) fn fitted(&self, side_px: usize) -> Result<Picture, VisionError> {
        let longer = self.width.max(self.height);
        if longer <= side_px {
            return Ok(self.clone());
        }
        let reduced = |side: usize| (side * side_px / longer).max(1);
        self.resized(reduced(self.width), reduced(self.height))
    }

    pub(super) fn resized(&self, width: usize, height: usize) -> Result<Picture, VisionError> {
        self.resized_with(width, height, FilterType::CatmullRom)
    }

    pub(super) fn resized_with(
        &self,
        width: usize,
        height: usize,
        filter: FilterType,
    ) -> Result<Picture, VisionError> {
        let from = (self.width as u32, self.height as u32);
        let to = (width as u32, height as u32);
        let rgb = kinfolio_resize::resize(&self.rgb, 3, from, to, filter);
        Ok(Picture {
            width,
            height,
            rgb: rgb.map_err(VisionError::Picture)?,
        })
    }

    pub(super) fn mirrored(mut self) -> Picture {
        for row in self.rgb.as_chunks_mut::<3>().0.chunks_mut(self.width) {
            row.reverse();
        }
        self
    }

    /// What a view shows. Outside the picture, its edge is repeated.
    pub(super) fn cut(&self, view: View, width: usize, height: usize) -> Picture {
        let [along, across] = view.step;
        // When reducing, a pixel is the mean of several points.
        let points = (along.hypot(across).round() as usize).clamp(1, 6);
        let offset = |pixel: usize, point: usize, side: usize| {
            pixel as f32 + (point as f32 + 0.5) / points as f32 - side as f32 / 2.0
        };
        let mut rgb = Vec::with_capacity(width * height * 3);
        for pixel in 0..width * height {
            let mut sum = [0.0; 3];
            for point in 0..points * points {
                let x = offset(pixel % width, point % points, width);
                let y = offset(pixel / width, point / points, height);
                let colour = self.at(
                    view.centre[0] + x * along - y * across,
                    view.centre[1] + x * across + y * along,
                );
                sum = std::array::from_fn(|channel| sum[channel] + colour[channel]);
            }
            rgb.extend(sum.map(|sum| (sum / (points * points) as f32 + 0.5) as u8));
        }
        Picture { width, height, rgb }
    }

    /// The interpolated colour at a point. The middle of the first pixel is at 0.5, 0.5.
    fn at(&self, x: f32, y: f32) -> [f32; 3] {
        let neighbours = |position: f32, side: usize| {
            let position = (position - 0.5).clamp(0.0, (side - 1) as f32);
            let first = position as usize;
            (first, (first + 1).min(side - 1), position - first as f32)
        };
        let (left, right, to_right) = neighbours(x, self.width);
        let (top, bottom, to_bottom) = neighbours(y, self.height);
        std::array::from_fn(|channel| {
            let value =
                |x: usize, y: usize| f32::from(self.rgb[(y * self.width + x) * 3 + channel]);
            let row = |y: usize| value(left, y) * (1.0 - to_right) + value(right, y) * to_right;
            row(top) * (1.0 - to_bottom) + row(bottom) * to_bottom
        })
    }

    /// As `[1, 3, height, width]`, with zeros on the right and below until the sides are multiples of `multiple`.
    pub(super) fn tensor(&self, channels: Channels, multiple: usize) -> Tensor {
        let width = self.width.next_multiple_of(multiple);
        let height = self.height.next_multiple_of(multiple);
        let mut values = vec![0.0; 3 * width * height];
        for (channel, plane) in values.chunks_mut(width * height).enumerate() {
            let source = if channels.is_bgr {
                2 - channel
            } else {
                channel
            };
            for (row, pixels) in plane.chunks_mut(width).zip(self.rgb.chunks(self.width * 3)) {
                for (value, pixel) in row.iter_mut().zip(pixels.as_chunks::<3>().0) {
                    *value = (f32::from(pixel[source]) - channels.mean[channel])
                        / channels.deviation[channel];
                }
            }
        }
        Tensor {
            shape: vec![1, 3, height, width],
            values,
        }
    }
}
