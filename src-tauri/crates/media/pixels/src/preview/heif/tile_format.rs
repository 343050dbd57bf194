//! The tiles that [the fast decoder](super::fast_decoder) takes, and its frames. These are what phones write: 8 bits,
//! one colour sample in four pixels, and one slice for each tile, whose blocks are coded row by row.

use heifer::heifer_hevc_dec::bitreader::BitReader;
use heifer::heifer_hevc_dec::nal::{NalUnit, split_annex_b};
use heifer::heifer_hevc_dec::params::{ParameterSets, Pps, Sps};
use heifer::heifer_hevc_dec::recon::Frame;

use super::frames::YUV_420;

/// Types of NAL units (H.265, table 7-1).
const IDR_SLICES: [u8; 2] = [19, 20];
const VPS: u8 = 32;
const SPS: u8 = 33;
const PPS: u8 = 34;

/// Larger tiles are rare, and ffmpeg's memory is in no budget.
const EDGE_MAX: u32 = 1024;
/// The bits of an SPS up to its id, if it has one temporal layer.
const BITS_BEFORE_ID: usize = 104;

/// The column and the row of a block within a tile.
pub(super) type Block = (u32, u32);

/// What all tiles of one ffmpeg have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TileFormat {
    /// The NAL unit with the sequence parameters.
    sps: Vec<u8>,
    /// The same with one more row of blocks.
    taller_sps: Vec<u8>,
    /// The size of the picture that the tiles are parts of.
    full: (u32, u32),
    tile: (u32, u32),
    /// The edge of a block in pixels.
    block_px: u32,
    is_full_range: bool,
    matrix: u8,
}

impl TileFormat {
    /// The format of the tile in `stream`; `None` if it is of another kind.
    pub(super) fn of(stream: &[u8], tile: (u32, u32), full: (u32, u32)) -> Option<TileFormat> {
        let unit = split_annex_b(stream).find(|unit| kind(unit) == Some(SPS))?;
        let rbsp = NalUnit::parse(unit).ok()?.rbsp;
        let sps = Sps::parse(&rbsp).ok()?;
        let block_px = sps.ctb_size();
        let fits = |edge: u32| edge <= EDGE_MAX && edge.is_multiple_of(block_px);
        let is_usual = (
            sps.pic_width_in_luma_samples,
            sps.pic_height_in_luma_samples,
        ) == tile
            && fits(tile.0)
            && fits(tile.1)
            && sps.conf_win_offsets == [0; 4]
            && sps.sps_max_sub_layers_minus1 == 0
            && sps.chroma_format_idc == YUV_420
            && (sps.bit_depth_luma, sps.bit_depth_chroma) == (8, 8);
        if !is_usual {
            return None;
        }
        let vui = sps.vui.as_ref();
        Some(TileFormat {
            sps: unit.to_vec(),
            taller_sps: [
                &unit[..2],
                &escaped(&with_height(&rbsp, tile.1 + block_px)?),
            ]
            .concat(),
            full,
            tile,
            block_px,
            is_full_range: vui.is_some_and(|vui| vui.video_full_range_flag),
            matrix: vui.map_or(2, |vui| vui.matrix_coeffs),
        })
    }

    /// A tile as ffmpeg gets it. `None` unless it has this format and gives exactly one frame.
    pub(super) fn packet(&self, stream: &[u8]) -> Option<Vec<u8>> {
        let mut packet = Vec::with_capacity(stream.len() + 16);
        let mut sets = ParameterSets::default();
        let mut slices = 0;
        for mut unit in split_annex_b(stream) {
            match kind(unit)? {
                VPS => {}
                SPS if unit == self.sps => {
                    sets.add(&NalUnit::parse(unit).ok()?).ok()?;
                    unit = &self.taller_sps;
                }
                PPS if slices == 0 => _ = sets.add(&NalUnit::parse(unit).ok()?).ok()?,
                kind if IDR_SLICES.contains(&kind) => slices += 1,
                ..=SPS => return None,
                // The others can ask ffmpeg to turn the picture, or to add grain.
                _ => continue,
            }
            packet.extend([0, 0, 0, 1]);
            packet.extend(unit);
        }
        let is_plain = |pps: &Pps| pps.tiles.is_none() && !pps.output_flag_present_flag;
        (slices == 1 && sets.pps.iter().flatten().all(is_plain)).then_some(packet)
    }

    /// The size of ffmpeg's frames.
    pub(super) fn decoded_size(&self) -> (u32, u32) {
        (self.tile.0, self.tile.1 + self.block_px)
    }

    pub(super) fn frame_bytes(&self) -> usize {
        let (width, height) = self.decoded_size();
        (width * height * 3 / 2) as usize
    }

    /// Whether nothing was decoded into the additional row.
    pub(super) fn has_empty_row(&self, samples: &[u8]) -> bool {
        let first = self.block(samples, (0, self.tile.1 / self.block_px));
        first.iter().all(|&sample| sample == 0)
    }

    /// The last block that the picture shows of the tile whose first pixel is `at`.
    pub(super) fn last_visible_block(&self, at: (u32, u32)) -> Block {
        let last = |full: u32, tile: u32, at: u32| {
            full.saturating_sub(at + 1).min(tile - 1) / self.block_px
        };
        (
            last(self.full.0, self.tile.0, at.0),
            last(self.full.1, self.tile.1, at.1),
        )
    }

    /// The same for tiles in the middle, at the right edge, at the bottom and in the corner, each block once.
    pub(super) fn last_visible_blocks(&self) -> Vec<Block> {
        let right = (self.full.0 - 1) / self.tile.0 * self.tile.0;
        let bottom = (self.full.1 - 1) / self.tile.1 * self.tile.1;
        let tiles = [(0, 0), (right, 0), (0, bottom), (right, bottom)];
        let mut blocks = Vec::from(tiles.map(|at| self.last_visible_block(at)));
        blocks.sort_unstable();
        blocks.dedup();
        blocks
    }

    /// The samples of one block of a frame.
    pub(super) fn block(&self, samples: &[u8], (column, row): Block) -> Vec<u8> {
        let mut block = Vec::new();
        for (plane, shift) in self.planes(samples).into_iter().zip([0, 1, 1]) {
            let edge = (self.block_px >> shift) as usize;
            let lines = plane.chunks_exact((self.tile.0 >> shift) as usize);
            for line in lines.skip(row as usize * edge).take(edge) {
                block.extend(&line[column as usize * edge..][..edge]);
            }
        }
        block
    }

    /// A frame as `heifer` would have decoded it.
    pub(super) fn frame(&self, samples: &[u8]) -> Frame {
        let (width, height) = self.tile;
        let widths = [width, width / 2, width / 2];
        let heights = [height, height / 2, height / 2];
        let planes = self.planes(samples);
        Frame {
            planes: [0, 1, 2].map(|n| {
                let shown = &planes[n][..(widths[n] * heights[n]) as usize];
                shown.iter().copied().map(u16::from).collect()
            }),
            widths,
            heights,
            bit_depth: [8; 2],
            chroma_format: YUV_420,
            full_range: self.is_full_range,
            matrix_coeffs: self.matrix,
        }
    }

    fn planes<'a>(&self, samples: &'a [u8]) -> [&'a [u8]; 3] {
        let (brightness, colours) = samples.split_at(self.frame_bytes() / 3 * 2);
        let (blue, red) = colours.split_at(colours.len() / 2);
        [brightness, blue, red]
    }
}

/// The type of a NAL unit; `None` if it is not of the first layer.
fn kind(unit: &[u8]) -> Option<u8> {
    let [first, second] = *unit.first_chunk()?;
    (first & 0x81 == 0 && second == 1).then_some(first >> 1)
}

/// An SPS with another height (H.265, 7.3.2.2.1). Its numbers have variable lengths, so all later bits move.
fn with_height(sps: &[u8], height: u32) -> Option<Vec<u8>> {
    let mut reader = BitReader::new(sps);
    reader.skip(BITS_BEFORE_ID).ok()?;
    // Its id, its colour format and its width.
    for _ in 0..3 {
        reader.ue().ok()?;
    }
    let start = reader.position();
    reader.ue().ok()?;
    let bits_of = |number: u32, count: u32| (0..count).rev().map(move |bit| number >> bit & 1 == 1);
    let mut bits = Vec::from_iter(sps.iter().flat_map(|&byte| bits_of(byte.into(), 8)));
    let coded = height + 1;
    bits.splice(
        start..reader.position(),
        bits_of(coded, 2 * coded.ilog2() + 1),
    );
    // It ends with a set bit, and is filled up with zeros.
    bits.truncate(bits.iter().rposition(|&bit| bit)? + 1);
    let byte = |bits: &[bool]| {
        (0..)
            .zip(bits)
            .map(|(at, &bit)| u8::from(bit) << (7 - at))
            .sum()
    };
    Some(bits.chunks(8).map(byte).collect())
}

/// Inserts the bytes that keep a unit's content from looking like the start of the next one.
fn escaped(rbsp: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for &byte in rbsp {
        if byte <= 3 && bytes.ends_with(&[0, 0]) {
            bytes.push(3);
        }
        bytes.push(byte);
    }
    bytes
}
