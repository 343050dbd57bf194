//! Tests of HEIC and AVIF files whose container says more than where the picture is.

use std::process::Command;

use heifer::heifer_isobmff::boxes::HevcConfig;
use heifer::heifer_isobmff::writer::{HeifWriter, ImageSpec};
use heifer::heifer_isobmff::{FourCC, HeifFile};
use kinfolio_messages::united;
use kinfolio_stores::PreviewSize;

use crate::fixtures::*;

/// A coded picture, and what a decoder has to know about it.
struct Coded {
    size: (u32, u32),
    brand: &'static [u8; 4],
    kind: &'static [u8; 4],
    config: Vec<u8>,
    data: Vec<u8>,
}

impl Coded {
    fn hevc() -> Self {
        let file = hevc((320, 240), &quarters(320, 240));
        Self::cut_out(&file, b"heic", b"hvc1", b"hvcC")
    }

    /// `None` without ffmpeg, which decodes it.
    fn av1() -> Option<Self> {
        let has_ffmpeg = Command::new("ffmpeg").arg("-version").output().is_ok();
        if !has_ffmpeg {
            harness::skip::because("no ffmpeg here");
        }
        let file = include_bytes!("fixtures/quarters.avif");
        has_ffmpeg.then(|| Self::cut_out(file, b"avif", b"av01", b"av1C"))
    }

    fn cut_out(
        file: &[u8],
        brand: &'static [u8; 4],
        kind: &'static [u8; 4],
        config: &[u8; 4],
    ) -> Self {
        let parsed = HeifFile::parse(file).unwrap();
        let at = file.windows(4).position(|name| name == config).unwrap() - 4;
        let size = u32::from_be_bytes(file[at..at + 4].try_into().unwrap()) as usize;
        Self {
            size: parsed.image_size(parsed.primary_id).unwrap().unwrap(),
            brand,
            kind,
            config: file[at..at + size].to_vec(),
            data: parsed.item_data(parsed.primary_id).unwrap().into_owned(),
        }
    }

    /// A file with these properties in addition, and an EXIF block that says that it has to be turned.
    fn file(&self, properties: &[Vec<u8>], meta_first: bool) -> Vec<u8> {
        let size = [self.size.0.to_be_bytes(), self.size.1.to_be_bytes()];
        let ispe = full_box(b"ispe", &size.concat());
        let all = [&[ispe, self.config.clone()][..], properties].concat();
        let turned = exif::Value::Short(vec![6]);
        let exif = exif_block(&[field(exif::Tag::Orientation, turned)]);
        let exif = [&[0; 4][..], &exif].concat();
        let items = [
            (self.kind, self.data.as_slice()),
            (b"Exif", exif.as_slice()),
        ];
        let ftyp = boxed(
            b"ftyp",
            &[&self.brand[..], &[0; 4], b"mif1", self.brand].concat(),
        );
        let mdat = boxed(b"mdat", &[self.data.as_slice(), &exif].concat());
        let meta_size = meta(&items, &all, 0).len();
        let data_at = ftyp.len() + 8 + if meta_first { meta_size } else { 0 };
        let meta = meta(&items, &all, data_at as u32);
        if meta_first {
            [ftyp, meta, mdat].concat()
        } else {
            [ftyp, mdat, meta].concat()
        }
    }
}

fn hevc(size: (u32, u32), rgb: &[u8]) -> Vec<u8> {
    heifer::encode_rgb8(size.0, size.1, rgb, &heifer::EncodeOptions::default()).unwrap()
}

fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
    [&(body.len() as u32 + 8).to_be_bytes()[..], name, body].concat()
}

fn full_box(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
    boxed(name, &[&[0; 4][..], body].concat())
}

/// The description of items, whose data begins at `at`. The properties belong to the first one.
fn meta(items: &[(&[u8; 4], &[u8])], properties: &[Vec<u8>], mut at: u32) -> Vec<u8> {
    let count = (items.len() as u16).to_be_bytes();
    let mut iloc = [&[0x44, 0][..], &count].concat();
    let mut iinf = count.to_vec();
    for (id, (kind, data)) in (1u16..).zip(items) {
        iloc.extend([&id.to_be_bytes()[..], &[0, 0, 0, 1], &at.to_be_bytes()].concat());
        iloc.extend((data.len() as u32).to_be_bytes());
        at += data.len() as u32;
        let entry = [&[2, 0, 0, 0][..], &id.to_be_bytes(), &[0, 0], *kind, &[0]].concat();
        iinf.extend(boxed(b"infe", &entry));
    }
    let mut ipma = vec![0, 0, 0, 1, 0, 1, properties.len() as u8];
    ipma.extend(1..=properties.len() as u8);
    let ipco = boxed(b"ipco", &properties.concat());
    let iprp = boxed(b"iprp", &[ipco, full_box(b"ipma", &ipma)].concat());
    let hdlr = full_box(b"hdlr", b"\0\0\0\0pict\0\0\0\0\0\0\0\0\0\0\0\0\0");
    let parts = [
        hdlr,
        full_box(b"pitm", &[0, 1]),
        full_box(b"iloc", &iloc),
        full_box(b"iinf", &iinf),
        iprp,
    ];
    full_box(b"meta", &parts.concat())
}

fn check(name: &str, bytes: &[u8], size: (u32, u32), expect: &str) {
    let house = House::new();
    let prepared = house.import_one(name, bytes);
    let metadata = &prepared.metadata;
    assert_eq!(united(&metadata.warnings), None, "{name}");
    assert_eq!((metadata.width, metadata.height), size, "{name}");
    let preview = house.preview(&prepared, PreviewSize::Large);
    assert_eq!(corners(&preview), expect, "{name}");
    assert_eq!(
        preview.width() > preview.height(),
        size.0 > size.1,
        "{name}"
    );
}

/// The container turns the picture; EXIF does not.
#[test]
fn the_container_rotation_is_applied() {
    let rotate = |quarters: u8| boxed(b"irot", &[quarters]);
    let mirror = |axis: u8| boxed(b"imir", &[axis]);
    let cases = [
        ("plain", vec![], false, "rgbw"),
        ("left", vec![rotate(1)], true, "gwrb"),
        ("half", vec![rotate(2)], false, "wbgr"),
        ("right", vec![rotate(3)], true, "brwg"),
        ("upside down", vec![mirror(0)], false, "bwrg"),
        ("mirrored", vec![mirror(1)], false, "grwb"),
        ("left, mirrored", vec![rotate(1), mirror(1)], true, "wgbr"),
        ("mirrored, left", vec![mirror(1), rotate(1)], true, "rbgw"),
    ];
    for coded in [Some(Coded::hevc()), Coded::av1()].into_iter().flatten() {
        let ending = String::from_utf8_lossy(coded.brand);
        for (name, properties, is_tall, expect) in &cases {
            let name = format!("{name}.{ending}");
            let (width, height) = coded.size;
            let size = if *is_tall {
                (height, width)
            } else {
                (width, height)
            };
            check(&name, &coded.file(properties, true), size, expect);
        }
    }
}

#[test]
fn the_container_crop_is_applied() {
    // The left half: 160 pixels of the width, with their middle 80 pixels left of that of the picture.
    let numbers = [160i32, 1, 240, 1, -80, 1, 0, 1];
    let crop = boxed(b"clap", &numbers.map(i32::to_be_bytes).concat());
    check(
        "cropped.heic",
        &Coded::hevc().file(&[crop], true),
        (160, 240),
        "rrbb",
    );
}

/// Some phones write the description behind the picture, and something else behind that.
#[test]
fn the_meta_box_can_follow_the_image_data() {
    for coded in [Some(Coded::hevc()), Coded::av1()].into_iter().flatten() {
        let mut bytes = coded.file(&[], false);
        check("behind.heic", &bytes, coded.size, "rgbw");
        bytes.extend(b"\0\0\0\x02SEFT");
        check("more behind.heic", &bytes, coded.size, "rgbw");
    }
}

/// A grid of tiles, as phones write them. All tiles of a quarter have the same data.
fn grid(size: (u32, u32)) -> Vec<u8> {
    const TILE: u32 = 512;
    let columns = size.0.div_ceil(TILE);
    let rows = size.1.div_ceil(TILE);
    let coded = [[220, 20, 20], [20, 220, 20], [20, 20, 220], [240, 240, 240]].map(|colour| {
        let file = hevc((TILE, TILE), &colour.repeat((TILE * TILE) as usize));
        let parsed = HeifFile::parse(&file).unwrap();
        let config: HevcConfig = parsed
            .hevc_config(parsed.primary_id)
            .unwrap()
            .unwrap()
            .clone();
        let data = parsed.item_data(parsed.primary_id).unwrap().into_owned();
        assert_eq!(
            parsed.item(parsed.primary_id).unwrap().item_type,
            FourCC(*b"hvc1")
        );
        let mut slices = Vec::new();
        let mut rest = data.as_slice();
        while let Some((length, behind)) = rest.split_first_chunk() {
            let (slice, behind) = behind.split_at(u32::from_be_bytes(*length) as usize);
            slices.push(slice.to_vec());
            rest = behind;
        }
        (config, slices, parsed.properties)
    });
    let mut writer = HeifWriter::new();
    let mut tiles = Vec::new();
    for (row, column) in (0..rows).flat_map(|row| (0..columns).map(move |column| (row, column))) {
        let quarter = u32::from(row >= rows / 2) * 2 + u32::from(column >= columns / 2);
        let (config, slices, properties) = &coded[quarter as usize];
        let mut image = ImageSpec::new(TILE, TILE, config.clone(), slices);
        image.hidden = true;
        image.color = properties.iter().find_map(|property| match property {
            heifer::heifer_isobmff::boxes::Property::Color(colour) => Some(colour.clone()),
            _ => None,
        });
        tiles.push(writer.add_image(&image));
    }
    writer.add_grid(
        rows as u16,
        columns as u16,
        size.0,
        size.1,
        &tiles,
        None,
        None,
    );
    writer.finish()
}

#[test]
fn photos_of_phones_with_many_megapixels_have_previews() {
    let size = (8064, 6048);
    check("photo.heic", &grid(size), size, "rgbw");
}

#[test]
fn implausibly_large_pictures_are_rejected_immediately() {
    let mut bytes = grid((1024, 1024));
    // The size is in the data of the grid, and in a property.
    let small = [1024u16.to_be_bytes(); 2].concat();
    let at = bytes.windows(4).position(|pair| pair == small).unwrap();
    bytes[at..at + 4].copy_from_slice(&[50_000u16.to_be_bytes(); 2].concat());
    let house = House::new();
    let prepared = house.import_one("huge.heic", &bytes);
    let warning = united(&prepared.metadata.warnings).unwrap();
    assert!(
        warning.contains("50000 × 50000 pixels, too many"),
        "{warning}"
    );
    assert_eq!(
        house.originals.len(&prepared.id).unwrap(),
        Some(bytes.len() as u64)
    );
}

/// Every kind of damage ends with a warning.
#[test]
fn damaged_pictures_are_kept() {
    let house = House::new();
    for coded in [Some(Coded::hevc()), Coded::av1()].into_iter().flatten() {
        let whole = coded.file(&[], true);
        for length in [12, 40, 200, whole.len() / 2, whole.len() - 1] {
            let prepared = house.import_one("cut.heic", &whole[..length]);
            assert!(!prepared.metadata.warnings.is_empty(), "{length}");
        }
    }
}
