//! Tells damage from padding in a JPEG that has more bytes than its picture needs.
//!
//! Many cameras leave some bytes behind the picture data, and these files are intact. But if a resumed copy repeats a
//! block, the decoder reaches the last row too early, and the real end of the picture is left over. The difference is
//! that such a remainder is picture data itself: it consists of whole units of blocks, and ends exactly at the marker.
//! This module follows the Huffman codes (ITU-T T.81, annex F) to find that out, and computes no pixels.

use kinfolio_formats::containers::jpeg::{scans, segments};
use memchr::memchr_iter;

/// Fewer bytes are whole units too often by chance, and no disk or copy moves so few.
pub(super) const LEFTOVER_BYTES_MIN: usize = 16;

const SEQUENTIAL_FRAMES: [u8; 2] = [0xC0, 0xC1];
const HUFFMAN_TABLES: u8 = 0xC4;
const RESTART_INTERVAL: u8 = 0xDD;
const FIRST_RESTART: u8 = 0xD0;

/// Whether picture data is missing or left over. `None` for a file that has several scans, as a progressive one does,
/// or whose tables cannot be read.
pub(super) fn is_damaged(jpeg: &[u8]) -> Option<bool> {
    let (layout, data) = Layout::read(jpeg)?;
    let mut units_left = layout.units;
    for (number, (interval, marker)) in intervals(data).enumerate() {
        let mut bits = Bits::new(interval);
        let units = units_left.min(layout.units_per_interval);
        for _ in 0..units {
            bits.skip_blocks(&layout.blocks);
            if bits.is_overrun() {
                return Some(true);
            }
        }
        if bits.has_units_left(layout.repeating_blocks()) {
            return Some(true);
        }
        units_left -= units;
        if marker != Some(FIRST_RESTART + (number % 8) as u8) {
            break;
        }
    }
    Some(units_left > 0)
}

/// Whether this many equal bytes stand right before a marker.
pub(super) fn has_padding(jpeg: &[u8], bytes: usize) -> bool {
    let pieces = intervals(scans(jpeg).unwrap_or_default());
    pieces
        .filter_map(|(piece, _)| piece.get(piece.len().checked_sub(bytes)?..))
        .any(is_padding)
}

fn is_padding(bytes: &[u8]) -> bool {
    bytes.windows(2).all(|pair| pair[0] == pair[1])
}

/// The pieces of data between markers, each with the marker that ends it.
fn intervals(data: &[u8]) -> impl Iterator<Item = (&[u8], Option<u8>)> {
    let markers = memchr_iter(0xFF, data).filter_map(move |at| {
        let marker = *data.get(at + 1)?;
        (!matches!(marker, 0 | 0xFF)).then_some((at, Some(marker)))
    });
    let mut start = 0;
    markers
        .chain([(data.len(), None)])
        .map(move |(end, marker)| {
            let mut piece = &data[start..end];
            start = end + 2;
            // Any number of fill bytes can precede a marker.
            while let [rest @ .., 0xFF] = piece {
                piece = rest;
            }
            (piece, marker)
        })
}

/// How the only scan of a file is divided. A unit is the blocks of all colours for one small area.
struct Layout<'j> {
    /// The tables of each block of a unit: for its mean, and for its other coefficients.
    blocks: Vec<[Table<'j>; 2]>,
    units: usize,
    units_per_interval: usize,
}

impl<'j> Layout<'j> {
    /// Also returns the bytes from the scan's data on.
    fn read(jpeg: &'j [u8]) -> Option<(Self, &'j [u8])> {
        let number = |bytes: &[u8]| Some(usize::from(u16::from_be_bytes(*bytes.first_chunk()?)));
        let (_, frame) = segments(jpeg).find(|(marker, _)| SEQUENTIAL_FRAMES.contains(marker))?;
        let (height, width) = (number(frame.get(1..)?)?, number(frame.get(3..)?)?);
        let colours = frame.get(6..)?.chunks_exact(3);
        let scan = scans(jpeg)?;
        let (header, data) = scan.split_at_checked(number(scan)?)?;
        let count = usize::from(*header.get(2)?);
        if count != colours.len() || !(1..=4).contains(&count) {
            return None;
        }
        let mut blocks = Vec::new();
        let (mut across_max, mut down_max) = (1, 1);
        for (colour, scanned) in colours.zip(header.get(3..3 + 2 * count)?.chunks_exact(2)) {
            // The unit of a grey picture is one block, whatever its header says.
            let sampling = usize::from(if count == 1 { 0x11 } else { colour[1] });
            let (across, down) = (sampling >> 4, sampling & 15);
            (across_max, down_max) = (across_max.max(across), down_max.max(down));
            let mean = Table::find(jpeg, scanned[1] >> 4)?;
            let others = Table::find(jpeg, 0x10 | (scanned[1] & 15))?;
            blocks.extend(std::iter::repeat_n([mean, others], (across * down).max(1)));
        }
        let units = width.div_ceil(8 * across_max) * height.div_ceil(8 * down_max);
        let restart = segments(jpeg).filter(|(marker, _)| *marker == RESTART_INTERVAL);
        let interval = restart.last().and_then(|(_, body)| number(body));
        let layout = Self {
            blocks,
            units,
            units_per_interval: interval.filter(|units| *units > 0).unwrap_or(units),
        };
        Some((layout, data))
    }

    /// After damage, a decoder finds back to the beginning of a unit only because the colours have different tables.
    /// If they have the same ones, it finds back to the beginning of any block.
    fn repeating_blocks(&self) -> &[[Table<'j>; 2]] {
        if self.blocks.iter().all(|block| *block == self.blocks[0]) {
            &self.blocks[..1]
        } else {
            &self.blocks
        }
    }
}

/// A Huffman table as the file has it.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Table<'j> {
    /// The number of codes of each length.
    counts: &'j [u8; 16],
    symbols: &'j [u8],
}

impl<'j> Table<'j> {
    /// The last table with this class and number.
    fn find(jpeg: &'j [u8], name: u8) -> Option<Self> {
        let mut found = None;
        for (_, mut rest) in segments(jpeg).filter(|(marker, _)| *marker == HUFFMAN_TABLES) {
            while let [own_name, table @ ..] = rest {
                let (counts, table) = table.split_first_chunk::<16>()?;
                let length = counts.iter().map(|count| usize::from(*count)).sum();
                let (symbols, next) = table.split_at_checked(length)?;
                if *own_name == name {
                    found = Some(Self { counts, symbols });
                }
                rest = next;
            }
        }
        found
    }

    /// The symbol with whose code these 16 bits begin, and the length of that code. Like libjpeg, this takes an unknown
    /// code for a zero, so that it goes on after damage.
    fn decode(&self, bits: usize) -> (u8, usize) {
        let (mut first_code, mut first_symbol) = (0, 0);
        for (length, count) in (1..).zip(self.counts.map(usize::from)) {
            let code = bits >> (16 - length);
            if (first_code..first_code + count).contains(&code) {
                return (self.symbols[first_symbol + code - first_code], length);
            }
            (first_code, first_symbol) = ((first_code + count) << 1, first_symbol + count);
        }
        (0, 16)
    }
}

/// A position in the data of one interval.
struct Bits {
    bytes: Vec<u8>,
    at: usize,
}

impl Bits {
    /// In a file, a zero follows each 0xFF of the data, so that it is no marker.
    fn new(interval: &[u8]) -> Self {
        let mut bytes = interval.to_vec();
        let mut previous = 0;
        bytes.retain(|byte| std::mem::replace(&mut previous, *byte) != 0xFF || *byte != 0);
        Self { bytes, at: 0 }
    }

    fn is_overrun(&self) -> bool {
        self.at > 8 * self.bytes.len()
    }

    /// The next 16 bits, with ones beyond the end.
    fn peek(&self) -> usize {
        let byte = |step: usize| usize::from(*self.bytes.get(self.at / 8 + step).unwrap_or(&0xFF));
        ((byte(0) << 16 | byte(1) << 8 | byte(2)) >> (8 - self.at % 8)) & 0xFFFF
    }

    /// Passes a code and the value that follows it, and returns the code's symbol.
    fn skip_value(&mut self, table: &Table<'_>) -> u8 {
        let (symbol, length) = table.decode(self.peek());
        self.at += length + usize::from(symbol & 15);
        symbol
    }

    fn skip_blocks(&mut self, blocks: &[[Table<'_>; 2]]) {
        const SIXTEEN_ZEROS: u8 = 0xF0;
        for [mean, others] in blocks {
            self.skip_value(mean);
            let mut coefficient = 1;
            while coefficient < 64 {
                let symbol = self.skip_value(others);
                let (zeros, value_bits) = (symbol >> 4, symbol & 15);
                if value_bits == 0 && symbol != SIXTEEN_ZEROS {
                    break;
                }
                coefficient += zeros + 1;
            }
        }
    }

    /// Whether the rest is whole units, after which the last byte is filled with ones as an encoder does it.
    fn has_units_left(&mut self, blocks: &[[Table<'_>; 2]]) -> bool {
        let rest = &self.bytes[self.at.div_ceil(8)..];
        if rest.len() < LEFTOVER_BYTES_MIN || is_padding(rest) {
            return false;
        }
        while !self.is_overrun() {
            if 8 * self.bytes.len() - self.at < 8 && self.peek() == 0xFFFF {
                return true;
            }
            self.skip_blocks(blocks);
        }
        false
    }
}
