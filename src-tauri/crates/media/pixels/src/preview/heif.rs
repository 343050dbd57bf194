//! Decodes HEIC and AVIF: one coded picture, or a grid of them. `heifer` decodes HEVC. If ffmpeg is installed, it
//! decodes AV1, HEVC where `heifer` fails, and the [usual tiles](fast_decoder) of previews. The container says how the
//! picture is cropped and turned and what its colours mean. EXIF does not count for that (ISO/IEC 23000-22).

mod fast_decoder;
mod frames;
mod ivf;
mod tile_format;
mod transforms;

use std::fmt::Display;
use std::ops::Range;
use std::path::Path;

use heifer::Image;
use heifer::color::{ColorParams, frame_to_rgba_sized};
use heifer::heifer_hevc_dec::decoder::{DecodeOptions, decode_picture};
use heifer::heifer_hevc_dec::nal::NalUnit;
use heifer::heifer_hevc_dec::params::ParameterSets;
use heifer::heifer_isobmff::boxes::{ColorInfo, Property};
use heifer::heifer_isobmff::{HeifFile, ItemId};
use kinfolio_formats::containers::isobmff;
use kinfolio_formats::messages;

use super::canvas::{Canvas, SCALE_MAX};
use super::ffmpeg::{CHANNELS, Ffmpeg, Input, Part};
use super::pixels::Pixels;
use super::{DECODED_MAX, LARGE_PX, Reason, caught, check_pixels, check_size, jpeg};
use crate::budget::Budget;
use crate::colours::{Coded, Colours};
pub(super) use fast_decoder::FastDecoder;
use tile_format::TileFormat;

/// Memory of the HEVC decoder in bytes per pixel of a tile: its planes, three times while it filters.
const HEVC_BYTES: u64 = 12;
/// Memory in bytes per pixel if the whole picture is decoded at once: planes, RGBA, and a turned copy.
const WHOLE_BYTES: u64 = 12;
/// Alpha, as HEVC and as AV1 have it.
const ALPHA: [&str; 2] = [
    "urn:mpeg:hevc:2015:auxid:1",
    "urn:mpeg:mpegB:cicp:systems:auxiliary:alpha",
];

/// Decodes the primary image.
pub(super) fn decode<'a>(
    bytes: &[u8],
    ffmpeg: Option<&Path>,
    fast: Option<&FastDecoder>,
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let bytes = isobmff::whole_boxes(bytes);
    let file = HeifFile::parse(&bytes).map_err(damaged)?;
    let picture = Picture::of(&file, file.primary_id)?;
    check_pixels(picture.full.0, picture.full.1)?;
    let pixels = match &picture.codec {
        b"hvc1" | b"hev1" => {
            return caught(|| picture.hevc(&bytes, fast, budget)).or_else(|reason| {
                let pixels = picture.hevc_by_ffmpeg(ffmpeg, budget).map_err(|_| reason)?;
                Ok(Pixels {
                    fault: Some(messages::SECOND_DECODER.into()),
                    ..pixels
                })
            });
        }
        b"av01" => picture.av1(ffmpeg, budget)?,
        b"jpeg" => jpeg::decode(&file.item_data(picture.tiles[0]).map_err(damaged)?, budget)?,
        _ => return picture.whole(&bytes, budget),
    };
    picture.transformed(pixels)
}

/// The displayed size of the primary image, if that is HEVC. Nothing is decoded.
pub fn hevc_size(bytes: &[u8]) -> Option<(u32, u32)> {
    let read = || {
        let bytes = isobmff::whole_boxes(bytes);
        let file = HeifFile::parse(&bytes).map_err(damaged)?;
        let picture = Picture::of(&file, file.primary_id)?;
        check_pixels(picture.full.0, picture.full.1)?;
        Ok((picture.codec == *b"hvc1").then_some(picture.shown_size()?))
    };
    caught(read).ok()?.filter(|_| !isobmff::is_video(bytes))
}

/// Decodes the thumbnail of the primary image. One of another shape was cropped or turned differently, and is refused.
pub(super) fn thumbnail<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    const SAME_SHAPE: Range<f64> = 0.97..1.03;
    let bytes = isobmff::whole_boxes(bytes);
    let file = HeifFile::parse(&bytes).map_err(damaged)?;
    let ratio = |picture: &Picture<'_>| {
        picture
            .shown_size()
            .map(|(width, height)| f64::from(width) / f64::from(height))
    };
    let primary = Picture::of(&file, file.primary_id)?;
    let id = file.referencing_items(primary.id, b"thmb").pop();
    let small = Picture::of(&file, id.ok_or(messages::NO_PIXELS)?)?;
    let is_small = small.tiles.len() == 1 && small.tile.0.max(small.tile.1) <= LARGE_PX;
    if !is_small
        || primary.has_alpha()
        || !SAME_SHAPE.contains(&(ratio(&small)? / ratio(&primary)?))
    {
        return Err(messages::NO_PIXELS.into());
    }
    small.transformed(small.hevc_tiles(None, budget)?)
}

fn damaged(error: impl Display) -> Reason {
    messages::PICTURE_DAMAGED.with("error", error)
}

/// An image as its container describes it.
struct Picture<'a> {
    file: &'a HeifFile<'a>,
    id: ItemId,
    /// Dimensions before it is cropped and turned.
    full: (u32, u32),
    /// The type of the tiles; of the image itself if it is neither coded nor a grid.
    codec: [u8; 4],
    /// Coded pictures, row by row. There is at least one.
    tiles: Vec<ItemId>,
    columns: u32,
    tile: (u32, u32),
}

impl<'a> Picture<'a> {
    fn of(file: &'a HeifFile<'a>, id: ItemId) -> Result<Self, Reason> {
        let size = |id| file.image_size(id).map_err(damaged);
        let codec = |id| file.item(id).map(|item| item.item_type.0).map_err(damaged);
        if codec(id)? != *b"grid" {
            let full = size(id)?.ok_or(messages::HEIC_WITHOUT_SIZE)?;
            return Ok(Self {
                file,
                id,
                full,
                codec: codec(id)?,
                tiles: vec![id],
                columns: 1,
                tile: full,
            });
        }
        let grid = file.grid(id).map_err(damaged)?;
        let tiles = file.referenced_items(id, b"dimg").to_vec();
        let is_complete = tiles.len() == usize::from(grid.rows) * usize::from(grid.columns);
        let first = tiles.first().copied().filter(|_| is_complete);
        let first = first.ok_or_else(|| damaged("its tiles are not all there"))?;
        Ok(Self {
            file,
            id,
            full: (grid.output_width, grid.output_height),
            codec: codec(first)?,
            columns: grid.columns.into(),
            tile: size(first)?.ok_or(messages::HEIC_WITHOUT_SIZE)?,
            tiles,
        })
    }

    /// The tiles with their positions.
    fn places(&self) -> impl Iterator<Item = (ItemId, (u32, u32))> {
        let place = move |n: u32| {
            let column = n % self.columns;
            let row = n / self.columns;
            (
                column.saturating_mul(self.tile.0),
                row.saturating_mul(self.tile.1),
            )
        };
        self.tiles.iter().copied().zip((0..).map(place))
    }

    fn has_alpha(&self) -> bool {
        let is_alpha = |id| {
            let mut properties = self.file.item_properties(id).into_iter().flatten();
            properties.any(|property| {
                matches!(property, Property::AuxiliaryType(kind) if ALPHA.contains(&kind.as_str()))
            })
        };
        let images = [self.id, self.tiles[0]];
        let mut helpers = images
            .into_iter()
            .flat_map(|id| self.file.referencing_items(id, b"auxl"));
        helpers.any(is_alpha)
    }

    fn hevc<'b>(
        &self,
        bytes: &[u8],
        fast: Option<&FastDecoder>,
        budget: &'b Budget,
    ) -> Result<Pixels<'b>, Reason> {
        if self.has_alpha() {
            return self.whole(bytes, budget);
        }
        match self.hevc_tiles(fast, budget) {
            Ok(pixels) => self.transformed(pixels),
            // The other way accepts more that is unusual.
            Err(reason) => self.whole(bytes, budget).map_err(|_| reason),
        }
    }

    /// ffmpeg gets the tiles as a video, because only its latest versions put a grid together.
    fn hevc_by_ffmpeg<'b>(
        &self,
        ffmpeg: Option<&Path>,
        budget: &'b Budget,
    ) -> Result<Pixels<'b>, Reason> {
        const END_OF_SEQUENCE: [u8; 5] = [0, 0, 1, 36 << 1, 1];
        // It would show what transparency hides.
        if self.has_alpha() {
            return Err(messages::FFMPEG_NOTHING.into());
        }
        let (width, height) = self.tile;
        let mut stream = Vec::new();
        for id in &self.tiles {
            stream.extend(self.file.hevc_bitstream(*id).map_err(damaged)?);
            stream.extend(END_OF_SEQUENCE);
            // Tiles can share their bytes, so the file's size is no limit.
            check_size(width, height, stream.len() as u64 * HEVC_BYTES)?;
        }
        let mut filters =
            format!("crop={width}:{height}:0:0:exact=1,scale=flags=accurate_rnd+full_chroma_int");
        if let Some(colours) = self.yuv_colours(self.tiles[0]) {
            let matrix = match colours.matrix {
                1 => "bt709",
                9 | 10 => "bt2020",
                _ => "bt601",
            };
            let range = if colours.full_range { "pc" } else { "tv" };
            filters += &format!(":in_color_matrix={matrix}:in_range={range}");
        }
        let input = Input::Hevc {
            stream,
            filters,
            pixels_max: DECODED_MAX / HEVC_BYTES,
        };
        self.transformed(self.by_ffmpeg(ffmpeg, input, budget)?)
    }

    fn hevc_tiles<'b>(
        &self,
        fast: Option<&FastDecoder>,
        budget: &'b Budget,
    ) -> Result<Pixels<'b>, Reason> {
        let config = self.file.hevc_config(self.tiles[0]).map_err(damaged)?;
        let depth = config.map_or(8, |config| {
            config.bit_depth_luma.max(config.bit_depth_chroma)
        });
        let max = ((1u32 << depth.min(16)) - 1) as u16;
        let pixels = u64::from(self.tile.0) * u64::from(self.tile.1);
        let decoder_bytes = pixels.saturating_mul(HEVC_BYTES);
        let channels = (CHANNELS, max);
        let mut canvas = Canvas::new(self.full, self.tile, channels, decoder_bytes, budget)?;
        // At half the size, each pixel has a colour sample of its own, and what the loop filters smooth is hard to see.
        let is_halved = budget.kept_px() <= LARGE_PX
            && config.is_some_and(|config| config.chroma_format == frames::YUV_420)
            && canvas.expect_halves(self.tile);
        let shift = u32::from(is_halved);
        let width = self.tile.0 >> shift;
        let height = self.tile.1 >> shift;
        let options = DecodeOptions {
            skip_loop_filters: is_halved,
            max_pixels: DECODED_MAX / HEVC_BYTES,
            ..DecodeOptions::default()
        };
        let mut fast = fast.filter(|_| is_halved).and_then(|fast| {
            let first = self.file.hevc_bitstream(self.tiles[0]).ok()?;
            fast.begin(TileFormat::of(&first, self.tile, self.full)?)
        });
        for (id, at) in self.places() {
            let stream = self.file.hevc_bitstream(id).map_err(damaged)?;
            let frame = match fast.as_mut().and_then(|fast| fast.tile(&stream, at)) {
                Some(frame) => frame,
                None => decode_picture(&stream, options).map_err(damaged)?,
            };
            let depth_now = frame.bit_depth[0].max(frame.bit_depth[1]);
            if frame.widths[0] < self.tile.0 || frame.heights[0] < self.tile.1 || depth_now != depth
            {
                return Err(damaged("its tiles differ"));
            }
            let colours = self
                .yuv_colours(id)
                .unwrap_or_else(|| ColorParams::from_frame(&frame));
            let frame = if is_halved {
                frames::halved(frame).ok_or_else(|| damaged("its tiles differ"))?
            } else {
                frame
            };
            for top in (0..height).step_by(SCALE_MAX as usize) {
                let rows = SCALE_MAX.min(height - top);
                let strip = frames::strip(&frame, top, rows);
                let image: Image = frame_to_rgba_sized(&strip, colours, width, rows);
                canvas.put(
                    (at.0 >> shift, (at.1 >> shift) + top),
                    &image.data,
                    image.width,
                    4,
                );
            }
        }
        Ok(canvas.into_pixels(self.colours().unwrap_or_default()))
    }

    fn av1<'b>(&self, ffmpeg: Option<&Path>, budget: &'b Budget) -> Result<Pixels<'b>, Reason> {
        let mut stream = ivf::header(*b"AV01", self.tile, self.tiles.len() as u32);
        for (number, id) in (0..).zip(&self.tiles) {
            stream.extend(ivf::packet(
                number,
                &self.file.item_data(*id).map_err(damaged)?,
            ));
        }
        self.by_ffmpeg(ffmpeg, Input::Ivf(stream), budget)
    }

    fn by_ffmpeg<'b>(
        &self,
        program: Option<&Path>,
        tiles: Input<'_>,
        budget: &'b Budget,
    ) -> Result<Pixels<'b>, Reason> {
        let mut ffmpeg = Ffmpeg::start(program.ok_or(messages::NO_FFMPEG)?, tiles)?;
        let mut canvas = None;
        for (_, at) in self.places() {
            let Some(Part::Frame { size, max }) = ffmpeg.next_part()? else {
                return Err(ffmpeg.fault());
            };
            if size != self.tile {
                return Err(damaged("its tiles differ"));
            }
            let canvas = match &mut canvas {
                Some(canvas) => canvas,
                none => none.insert(Canvas::new(self.full, size, (CHANNELS, max), 0, budget)?),
            };
            if !ffmpeg.draw(canvas, at, size)? {
                return Err(ffmpeg.fault());
            }
        }
        let said = ffmpeg.colours().map(Colours::Coded);
        let colours = self.colours().or(said).unwrap_or_default();
        let canvas = canvas.ok_or(messages::FFMPEG_NOTHING)?;
        Ok(canvas.into_pixels(colours))
    }

    /// Decodes overlays, transparency and the like at full size.
    fn whole<'b>(&self, bytes: &[u8], budget: &'b Budget) -> Result<Pixels<'b>, Reason> {
        let (width, height) = self.full;
        let needed = u64::from(width) * u64::from(height) * WHOLE_BYTES;
        check_size(width, height, needed)?;
        let grant = budget.take(needed);
        let options = heifer::Options {
            max_threads: 1,
            max_pixels: DECODED_MAX / WHOLE_BYTES,
        };
        let image = heifer::decode_rgba8(bytes, &options).map_err(damaged)?;
        Ok(Pixels {
            colours: self.colours().unwrap_or_default(),
            orientation: Some(1),
            _grant: Some(grant),
            ..Pixels::new((image.width, image.height), 4, image.data)
        })
    }

    /// How the RGB values are to be interpreted.
    fn colours(&self) -> Option<Colours> {
        let images = [self.id, self.tiles[0]];
        let said = images.iter().find_map(|id| {
            let mut properties = self.file.item_properties(*id).ok()?;
            properties.find_map(|property| match property {
                Property::Color(ColorInfo::Nclx {
                    primaries,
                    transfer,
                    ..
                }) => Coded::new(*primaries, *transfer),
                _ => None,
            })
        });
        let icc = kinfolio_formats::containers::isobmff::icc_profile(self.file, self.id);
        match (said.or_else(|| self.stream_colours()), icc) {
            (Some(coded), _) if coded.is_hdr() => Some(Colours::Coded(coded)),
            (_, Some(icc)) => Some(Colours::Icc(icc.to_vec())),
            (coded, None) => coded.map(Colours::Coded),
        }
    }

    /// Colours that only the HEVC stream says.
    fn stream_colours(&self) -> Option<Coded> {
        let config = self.file.hevc_config(self.tiles[0]).ok()??;
        let mut sets = ParameterSets::default();
        for unit in &config.nal_units {
            sets.add(&NalUnit::parse(unit).ok()?).ok()?;
        }
        let vui = sets.sps.iter().flatten().find_map(|sps| sps.vui.as_ref())?;
        Coded::new(
            vui.colour_primaries.into(),
            vui.transfer_characteristics.into(),
        )
    }

    /// How YCbCr becomes RGB, if the container says it.
    fn yuv_colours(&self, id: ItemId) -> Option<ColorParams> {
        let mut properties = self.file.item_properties(id).into_iter().flatten();
        properties.find_map(|property| match property {
            Property::Color(ColorInfo::Nclx {
                matrix, full_range, ..
            }) => Some(ColorParams {
                matrix: *matrix,
                full_range: *full_range,
            }),
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests;
