//! Reads `places.bin`, which `scripts/places/place-data` writes. `ui/src/map/place-file.ts` reads its towns for the
//! map.
//!
//! The file has a checksum, three lists and the blocks. Each list is a length and that many numbers, all of four bytes
//! and little-endian: where each block starts, and the sorted CRC-32 of the well-known names and of the countries'
//! names. A block is deflated text, with fields separated by tabs. The first 256 have the areas that are no towns. Each
//! further one is a cell of one degree, row by row from the south-west. It has its towns from south to north, and then
//! the shapes in it, the smallest area first. An area's id is its block times 65,536 plus its line.

use std::io::Read;
use std::sync::OnceLock;

use flate2::Crc;
use flate2::bufread::DeflateDecoder;

use crate::area::Area;
use crate::shape::Shape;

static FILE: &[u8] = include_bytes!("../data/places.bin");

/// Changes with the data, and so whenever the ids of areas do.
pub const DATA_VERSION: u32 = u32::from_le_bytes([FILE[0], FILE[1], FILE[2], FILE[3]]);

const AREA_BLOCKS: usize = 256;
const BLOCK_COUNT: usize = AREA_BLOCKS + 180 * 360;

/// The start of a shape's line.
const SHAPE: &str = "shape\t";

static BLOCKS: [OnceLock<Box<Block>>; BLOCK_COUNT] = [const { OnceLock::new() }; BLOCK_COUNT];

pub(crate) struct Block {
    number: usize,
    pub(crate) areas: Box<[Area]>,
    shapes: OnceLock<Box<[Shape]>>,
}

impl Block {
    /// They are read when they are first needed, because many blocks are only asked for their towns.
    pub(crate) fn shapes(&self) -> &[Shape] {
        let shape = |line: &str| Shape::parse(line.strip_prefix(SHAPE)?);
        self.shapes
            .get_or_init(|| text(self.number).lines().filter_map(shape).collect())
    }
}

type List = &'static [[u8; 4]];

/// The three lists, and the blocks after them.
fn sections() -> ([List; 3], &'static [u8]) {
    let mut rest = &FILE[4..];
    let lists = std::array::from_fn(|_| {
        let (numbers, _) = rest.as_chunks();
        let length = u32::from_le_bytes(numbers[0]) as usize;
        rest = &rest[4 * (length + 1)..];
        &numbers[1..=length]
    });
    (lists, rest)
}

fn text(number: usize) -> String {
    let ([starts, ..], blocks) = sections();
    let packed = &blocks[u32::from_le_bytes(starts[number]) as usize..];
    let mut text = String::new();
    let unpacked = DeflateDecoder::new(packed).read_to_string(&mut text);
    assert!(unpacked.is_ok());
    text
}

fn block(number: usize) -> &'static Block {
    BLOCKS[number].get_or_init(|| {
        let text = text(number);
        let lines = text.lines().take_while(|line| !line.starts_with(SHAPE));
        let lines = ((number as u32) << 16..).zip(lines);
        Box::new(Block {
            number,
            areas: lines.map(|(id, line)| Area::parse(id, line)).collect(),
            shapes: OnceLock::new(),
        })
    })
}

/// The cell with this southern and western edge. Longitudes go on beyond the 180th meridian.
pub(crate) fn cell(south: i32, west: i32) -> &'static Block {
    let number = (south + 90).clamp(0, 179) * 360 + (west + 180).rem_euclid(360);
    block(AREA_BLOCKS + number as usize)
}

/// The area with this [`Area::id`].
pub fn area(id: u32) -> Option<&'static Area> {
    let number = Some(id as usize >> 16).filter(|&number| number < BLOCK_COUNT)?;
    block(number).areas.get(id as usize & 0xffff)
}

/// Whether an area other than a small town has this name, given in lower case without accents and spaces.
pub fn is_well_known(key: &str) -> bool {
    let ([_, names, _], _) = sections();
    has(names, key)
}

/// The same for countries.
pub fn is_country(key: &str) -> bool {
    let ([_, _, countries], _) = sections();
    has(countries, key)
}

fn has(list: List, key: &str) -> bool {
    let mut hash = Crc::new();
    hash.update(key.as_bytes());
    list.binary_search_by_key(&hash.sum(), |one| u32::from_le_bytes(*one))
        .is_ok()
}
