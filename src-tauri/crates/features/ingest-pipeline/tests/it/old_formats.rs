//! Tests of what scanners and older cameras write.

use kinfolio_ingest_pipeline::Prepared;
use kinfolio_messages::united;
use kinfolio_metadata::Kind;
use kinfolio_stores::PreviewSize;

use crate::fixtures::*;

/// Checks the previews and their size, and that no part of the file makes an import fail.
fn check(name: &str, bytes: &[u8], size: (u32, u32)) -> Prepared {
    let house = House::new();
    let prepared = house.import_one(name, bytes);
    let metadata = &prepared.metadata;
    assert_eq!(united(&metadata.warnings), None, "{name}");
    assert_eq!((metadata.width, metadata.height), size, "{name}");
    assert_eq!(
        corners(&house.preview(&prepared, PreviewSize::Large)),
        "rgbw",
        "{name}"
    );
    for length in [16, bytes.len() / 3, bytes.len() - 2] {
        let cut = house.import_one("cut", &bytes[..length]);
        let has_preview = !cut.metadata.thumbhash.is_empty();
        assert!(
            has_preview || !cut.metadata.warnings.is_empty() || cut.metadata.kind == Kind::File
        );
    }
    prepared
}

/// The tag, the type, and the values of a directory's entry.
type Entry = (u16, u16, Vec<u32>);

fn tiff(little_endian: bool, entries: Vec<Entry>, strips: &[Vec<u8>]) -> Vec<u8> {
    tiff_with_offsets(4, little_endian, entries, strips)
}

/// A TIFF with one directory, or a BigTIFF if offsets have a `width` of 8 bytes. Of strips and their lengths, the
/// offsets are filled in.
fn tiff_with_offsets(
    width: usize,
    little_endian: bool,
    mut entries: Vec<Entry>,
    strips: &[Vec<u8>],
) -> Vec<u8> {
    let number = |value: usize, bytes: usize| {
        if little_endian {
            (value as u64).to_le_bytes()[..bytes].to_vec()
        } else {
            (value as u64).to_be_bytes()[8 - bytes..].to_vec()
        }
    };
    let is_big = width == 8;
    let mut out = if little_endian { b"II" } else { b"MM" }.to_vec();
    let version: &[usize] = if is_big { &[43, 8, 0] } else { &[42] };
    out.extend(version.iter().flat_map(|value| number(*value, 2)));
    out.extend(number(0, width));
    let mut offsets = Vec::new();
    for strip in strips {
        offsets.push(out.len() as u32);
        out.extend(strip);
    }
    entries.push((273, 4, offsets));
    entries.push((
        279,
        4,
        strips.iter().map(|strip| strip.len() as u32).collect(),
    ));
    entries.sort_by_key(|entry| entry.0);
    let mut directory = number(entries.len(), if is_big { 8 } else { 2 });
    for (tag, kind, values) in entries {
        let size = match kind {
            3 => 2,
            4 => 4,
            _ => 1,
        };
        let mut bytes: Vec<u8> = values
            .iter()
            .flat_map(|value| number(*value as usize, size))
            .collect();
        directory.extend(number(tag.into(), 2));
        directory.extend(number(kind.into(), 2));
        directory.extend(number(values.len(), width));
        if bytes.len() <= width {
            bytes.resize(width, 0);
            directory.extend(bytes);
        } else {
            directory.extend(number(out.len(), width));
            out.extend(bytes);
        }
    }
    out.extend(vec![0; out.len() % 2]);
    let at = number(out.len(), width);
    out[width..2 * width].copy_from_slice(&at);
    out.extend(directory);
    out.extend(number(0, width));
    out
}

const SIZE: (usize, usize) = (320, 200);

/// The entries that all have, for strips of half the height.
fn entries(bits: &[u32], compression: u32, colour: u32) -> Vec<Entry> {
    vec![
        (256, 3, vec![SIZE.0 as u32]),
        (257, 3, vec![SIZE.1 as u32]),
        (258, 3, bits.to_vec()),
        (259, 3, vec![compression]),
        (262, 3, vec![colour]),
        (277, 3, vec![bits.len() as u32]),
        (278, 3, vec![SIZE.1 as u32 / 2]),
    ]
}

/// The four quarters as numbers from 0 to 3, with some bits each.
fn numbers(bits: usize) -> Vec<Vec<u8>> {
    let strip = |half: usize| {
        let row = (0..SIZE.0).map(|x| (half * 2 + usize::from(x >= SIZE.0 / 2)) as u8);
        let row: Vec<u8> = row.collect();
        let packed = row.chunks(8 / bits).map(|pixels| {
            pixels.iter().fold(0, |byte, pixel| {
                if bits == 8 {
                    *pixel
                } else {
                    byte << bits | pixel
                }
            })
        });
        packed.collect::<Vec<u8>>().repeat(SIZE.1 / 2)
    };
    vec![strip(0), strip(1)]
}

#[test]
fn scans_with_a_palette() {
    for (bits, little_endian, full) in [(8, true, 255), (4, false, 255), (2, true, 65_535)] {
        // Red, green, blue and white; all reds first.
        let mut map = vec![0; 3 << bits];
        for (part, first) in [[1, 0, 0, 1], [0, 1, 0, 1], [0, 0, 1, 1]].iter().zip(0..) {
            for (n, value) in part.iter().enumerate() {
                map[(first << bits) + n] = value * full;
            }
        }
        let mut entries = entries(&[bits as u32], 1, 3);
        entries.push((320, 3, map));
        let bytes = tiff(little_endian, entries, &numbers(bits));
        check("palette.tif", &bytes, (320, 200));
    }
}

#[test]
fn scans_with_few_shades_of_grey() {
    for (colour, expect) in [(1, [0, 85, 170, 255]), (0, [255, 170, 85, 0])] {
        let house = House::new();
        let bytes = tiff(true, entries(&[2], 1, colour), &numbers(2));
        let prepared = house.import_one("grey.tif", &bytes);
        assert_eq!(united(&prepared.metadata.warnings), None);
        let preview = house.preview(&prepared, PreviewSize::Large);
        for ((x, y), expect) in [(9, 9), (300, 9), (9, 190), (300, 190)]
            .into_iter()
            .zip(expect)
        {
            assert!(
                preview.get_pixel(x, y).0[0].abs_diff(expect) < 4,
                "{colour} {x} {y}"
            );
        }
    }
}

/// Splits a JPEG into its tables and the rest.
fn without_tables(jpeg: &[u8]) -> (Vec<u8>, Vec<u8>) {
    let mut tables = b"\xff\xd8".to_vec();
    let mut rest = b"\xff\xd8".to_vec();
    let mut at = 2;
    while jpeg[at + 1] != 0xDA {
        let end = at + 2 + usize::from(u16::from_be_bytes([jpeg[at + 2], jpeg[at + 3]]));
        match jpeg[at + 1] {
            0xDB | 0xC4 => tables.extend(&jpeg[at..end]),
            // An abbreviated stream has no header of its own.
            0xE0 => {}
            _ => rest.extend(&jpeg[at..end]),
        }
        at = end;
    }
    rest.extend(&jpeg[at..]);
    tables.extend(b"\xff\xd9");
    (tables, rest)
}

#[test]
fn scans_with_jpeg_inside() {
    let rgb = quarters(SIZE.0, SIZE.1);
    let (upper, lower) = rgb.split_at(rgb.len() / 2);
    let halves = [upper, lower].map(|half| jpeg(half, SIZE.0, SIZE.1 / 2));
    let colours = entries(&[8, 8, 8], 7, 6);
    check(
        "jpeg.tif",
        &tiff(true, colours.clone(), &halves),
        (320, 200),
    );
    // Common tables, in a JPEG of their own.
    let (tables, _) = without_tables(&halves[0]);
    let strips = halves.map(|half| without_tables(&half).1);
    let mut with_tables = colours.clone();
    with_tables.push((347, 7, tables.iter().map(|byte| u32::from(*byte)).collect()));
    for little_endian in [true, false] {
        let big = tiff_with_offsets(8, little_endian, with_tables.clone(), &strips);
        check("big.tif", &big, (320, 200));
    }
    check("tables.tif", &tiff(false, with_tables, &strips), (320, 200));
    // One strip for all.
    let mut one = colours;
    one.retain(|entry| entry.0 != 278);
    let strips = [jpeg(&rgb, SIZE.0, SIZE.1)];
    check("one strip.tif", &tiff(true, one, &strips), (320, 200));
    // The older kind, with the position of a whole JPEG.
    let mut old = entries(&[8, 8, 8], 6, 6);
    old.push((513, 4, vec![8]));
    old.push((514, 4, vec![strips[0].len() as u32]));
    check("old.tif", &tiff(true, old, &strips), (320, 200));
}

#[test]
fn jpegs_with_stray_bytes_between_their_segments() {
    let whole = jpeg(&quarters(SIZE.0, SIZE.1), SIZE.0, SIZE.1);
    let exif = exif_block(&[text(::exif::Tag::Model, "Camera")]);
    let whole = with_exif(&whole, &exif);
    let mut bytes = whole[..2].to_vec();
    let mut at = 2;
    while whole[at + 1] != 0xDA {
        let end = at + 2 + usize::from(u16::from_be_bytes([whole[at + 2], whole[at + 3]]));
        bytes.extend(&whole[at..end]);
        bytes.extend(b"\0\0\x12");
        at = end;
    }
    bytes.extend(&whole[at..]);
    check("stray.jpg", &bytes, (320, 200));
}

#[test]
fn jpeg_2000_is_decoded() {
    let bytes = include_bytes!("fixtures/quarters.jp2");
    let prepared = check("scan.jp2", bytes, (192, 128));
    assert_eq!(prepared.metadata.mime, "image/jp2");
}

/// A RAW file with a preview between other data.
fn raw(head: &[u8], preview: &[u8]) -> Vec<u8> {
    [head, &[7; 500], preview, &[7; 500]].concat()
}

#[test]
fn raw_files_of_older_cameras() {
    let preview = jpeg(&quarters(1600, 1200), 1600, 1200);
    let sigma = raw(b"FOVb\0\0\x02\0", &preview);
    let mut sigma_turned = sigma.clone();
    let numbers: [u32; 3] = [2268, 1512, 0];
    sigma_turned[28..40].copy_from_slice(&numbers.map(u32::to_le_bytes).concat());
    let prepared = check("a.x3f", &sigma_turned, (2268, 1512));
    assert_eq!(prepared.metadata.kind, Kind::Raw);

    let canon = raw(b"II\x1a\0\0\0HEAPCCDR\x02\0\x01\0", &preview);
    check("a.crw", &canon, (1600, 1200));

    // Minolta's first byte is another one, and its preview begins with a table.
    let (tables, rest) = without_tables(&preview);
    let tables = &tables[2..tables.len() - 2];
    let minolta = [&b"\x01\xd8"[..], tables, &rest[2..]].concat();
    let exif = exif_block(&[text(::exif::Tag::Model, "DiMAGE A2")]);
    let edges: [u16; 4] = [2456, 3272, 2448, 3264];
    let mut head = b"\0MRM\0\0\0\0\0PRD\0\0\0\x1027200001".to_vec();
    head.extend(edges.map(u16::to_be_bytes).concat());
    head.extend(b"\0TTW");
    head.extend((exif.len() as u32).to_be_bytes());
    head.extend(exif);
    let prepared = check("a.mrw", &raw(&head, &minolta), (3264, 2448));
    assert_eq!(prepared.metadata.camera_model, "DiMAGE A2");

    for cut in [&sigma[..400], &canon[..400], b"\0MRM\0\0\x10\0\0PRD"] {
        let warnings = House::new().import_one("cut", cut).metadata.warnings;
        let warning = united(&warnings).unwrap();
        assert!(warning.contains("its end seems to be missing"), "{warning}");
    }
}
