//! Small files that differ in one thing. `tests/it/ingest/versions` changes real files with exiftool.

use std::io::Cursor;

use proptest::prelude::*;

use super::*;

const FRAME: &[u8] = b"\xff\xc0\0\x08\x08\0\x40\0\x40\x03";
const TABLE: &[u8] = b"\xff\xdb\0\x03a";

fn jpeg(head: &[&[u8]], scan: &[u8], trailer: &[u8]) -> Vec<u8> {
    let head = head.concat();
    [
        b"\xff\xd8",
        &head[..],
        b"\xff\xda\0\x02",
        scan,
        b"\xff\xd9",
        trailer,
    ]
    .concat()
}

fn of_jpeg(head: &[&[u8]], scan: &[u8], trailer: &[u8]) -> Picture {
    of_photo(&jpeg(head, scan, trailer), Format::Jpeg, 1).unwrap()
}

fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
    [&(body.len() as u32 + 8).to_be_bytes(), &name[..], body].concat()
}

fn movie(edits: &[u8], notes: &[u8], frames: &[u8]) -> Vec<u8> {
    let media = boxed(b"mdia", &boxed(b"hdlr", b"\0\0\0\0\0\0\0\0vide"));
    let track = boxed(
        b"trak",
        &[boxed(b"edts", &boxed(b"elst", edits)), media].concat(),
    );
    let index = boxed(b"moov", &[track, boxed(b"udta", notes)].concat());
    [
        boxed(b"ftyp", b"mp42\0\0\0\0"),
        index,
        boxed(b"mdat", frames),
    ]
    .concat()
}

#[test]
fn the_hash_of_a_jpeg_depends_only_on_its_tables_and_scans() {
    let plain = of_jpeg(&[TABLE, FRAME], b"xy", b"");
    let notes: &[u8] = b"\xff\xe1\0\x03e\xff\xfe\0\x03c";
    assert_eq!(of_jpeg(&[notes, FRAME, TABLE], b"xy", &[0; 50_000]), plain);
    assert_ne!(of_jpeg(&[TABLE, FRAME], b"xz", b"").hash, plain.hash);
    assert_ne!(
        of_jpeg(&[b"\xff\xdb\0\x03b", FRAME], b"xy", b"").hash,
        plain.hash
    );

    let profiled = of_jpeg(&[b"\xff\xe2\0\x0eICC_PROFILE\0", TABLE, FRAME], b"xy", b"");
    assert!(profiled.hash == plain.hash && !profiled.is_drawn_like(&plain));
}

#[test]
fn an_end_marker_inside_a_later_table_does_not_end_the_picture() {
    let scans = |last: &[u8]| [b"x\xff\xc4\0\x04\xff\xd9\xff\xda\0\x02", last].concat();
    let hash = |last| of_jpeg(&[FRAME], &scans(last), b"").hash;
    assert_ne!(hash(b"y"), hash(b"z"));
}

#[test]
fn what_follows_a_jpeg_is_a_part_unless_it_is_a_preview_or_small() {
    let note: &[u8] = b"\xff\xe1\0\x0dMotionPhoto";
    let preview = jpeg(&[b"\xff\xc0\0\x08\x08\0\x10\0\x10\x03"], b"p", b"");
    let gain_map = jpeg(&[b"\xff\xc0\0\x08\x08\0\x10\0\x10\x01"], b"g", b"");
    let video = movie(b"", b"", b"frames");
    let plain = of_jpeg(&[note, FRAME], b"xy", b"");
    for (what, trailer, parts) in [
        ("a preview", preview, 0),
        ("a few notes", b"SEFH and so on".to_vec(), 0),
        ("a gain map", gain_map.clone(), 1),
        ("a gain map and a video", [gain_map, video].concat(), 2),
        ("a sound", vec![7; 20_000], 1),
    ] {
        let whole = of_jpeg(&[note, FRAME], b"xy", &trailer);
        assert_eq!(whole.extras.len(), parts, "{what}");
        assert!(whole.has_all_of(&plain), "{what}");
        assert_eq!(plain.has_all_of(&whole), parts == 0, "{what}");
    }
}

#[test]
fn a_video_is_another_one_when_it_is_trimmed_and_none_when_it_is_cut_off() {
    let read = |bytes: &[u8]| of_movie(&mut Cursor::new(bytes)).unwrap();
    let whole = movie(b"all", b"", b"frames");
    assert!(read(&whole).is_some());
    assert_eq!(read(&movie(b"all", b"five stars", b"frames")), read(&whole));
    assert_ne!(read(&movie(b"half", b"", b"frames")), read(&whole));
    assert_ne!(read(&movie(b"all", b"", b"framez")), read(&whole));
    assert_eq!(read(&whole[..whole.len() - 1]), None);
}

proptest! {
    #[test]
    fn a_damaged_file_causes_no_panic(changes in proptest::collection::vec((0..200_usize, any::<u8>()), 0..8)) {
        let tiff = b"II*\0\x08\0\0\0\x02\0\x11\x01\x04\0\x01\0\0\0\x26\0\0\0\x17\x01\x04\0\x01\0\0\0\x02\0\0\0\0\0\0\0xy";
        let photo = jpeg(&[TABLE, FRAME], b"xy", &jpeg(&[FRAME], b"z", b""));
        for (mut bytes, format) in [(tiff.to_vec(), Format::Tiff), (photo, Format::Jpeg)] {
            prop_assert!(of_photo(&bytes, format, 1).is_some());
            for &(at, byte) in &changes {
                let at = at % bytes.len();
                bytes[at] = byte;
            }
            of_photo(&bytes, format, 1);
        }
    }
}

/// A TIFF whose pages all name one colour table with this many values.
fn tiff_with_one_palette(pages: u32, values: u32) -> Vec<u8> {
    const PIXELS_AT: u32 = 8;
    const PALETTE_AT: u32 = PIXELS_AT + 64;
    let mut file = b"II*\0".to_vec();
    file.extend((PALETTE_AT + 2 * values).to_le_bytes());
    file.resize((PALETTE_AT + 2 * values) as usize, 7);
    for page in 1..=pages {
        let entries = [
            (273_u16, 4_u16, 1, PIXELS_AT),
            (279, 4, 1, 64),
            (320, 3, values, PALETTE_AT),
        ];
        file.extend(3_u16.to_le_bytes());
        for (tag, kind, count, value) in entries {
            file.extend([tag, kind].map(u16::to_le_bytes).as_flattened());
            file.extend([count, value].map(u32::to_le_bytes).as_flattened());
        }
        let next = if page < pages {
            file.len() as u32 + 4
        } else {
            0
        };
        file.extend(next.to_le_bytes());
    }
    file
}

#[test]
fn pages_may_share_a_usual_colour_table_but_not_a_huge_one() {
    let picture = |values| of_photo(&tiff_with_one_palette(1000, values), Format::Tiff, 1);
    assert!(picture(768).is_some());
    assert_eq!(picture(260_000), None);
}

/// A HEIF file whose images all have the same decoder settings of this size. Each of `tiles` names an image and its tile.
fn heif(images: u16, settings_bytes: u16, tiles: &[(u16, u16)]) -> Vec<u8> {
    let full = |name, version: u8, body: &[&[u8]]| {
        boxed(name, &[&[version, 0, 0, 0], &body.concat()[..]].concat())
    };
    let each = |part: &dyn Fn([u8; 2]) -> Vec<u8>| {
        Vec::from_iter((1..=images).flat_map(|id| part(id.to_be_bytes())))
    };
    let settings = [
        &[1][..],
        &[0; 20],
        &[3, 1, 32, 0, 1],
        &settings_bytes.to_be_bytes(),
        &vec![7; settings_bytes.into()],
    ];
    let uses = each(&|id| [id, [1, 1]].concat());
    let properties = [
        boxed(b"ipco", &boxed(b"hvcC", &settings.concat())),
        full(b"ipma", 0, &[&u32::from(images).to_be_bytes(), &uses]),
    ];
    let items = each(&|id| full(b"infe", 2, &[&id, b"\0\0hvc1\0"]));
    let tile = |(image, tile): &(u16, u16)| {
        boxed(
            b"dimg",
            [*image, 1, *tile].map(u16::to_be_bytes).as_flattened(),
        )
    };
    let parts = [
        full(b"hdlr", 0, &[b"\0\0\0\0pict", &[0; 13]]),
        full(b"pitm", 0, &[&[0, 1]]),
        full(b"iloc", 0, &[&[0x44, 0, 0, 0]]),
        full(b"iinf", 0, &[&images.to_be_bytes(), &items]),
        full(b"iref", 0, &[&Vec::from_iter(tiles.iter().flat_map(tile))]),
        boxed(b"iprp", &properties.concat()),
    ];
    [
        boxed(b"ftyp", b"heic\0\0\0\0mif1heic"),
        full(b"meta", 0, &[&parts.concat()]),
    ]
    .concat()
}

#[test]
fn images_may_share_usual_decoder_settings_but_not_huge_ones() {
    let picture = |bytes| of_photo(&heif(4000, bytes, &[]), Format::Heic, 1);
    assert!(picture(100).is_some());
    assert_eq!(picture(60_000), None);
}

#[test]
fn two_images_that_are_each_others_tiles_have_no_colour_profile() {
    let picture = of_photo(&heif(2, 100, &[(1, 2), (2, 1)]), Format::Heic, 1);
    assert_eq!(picture.unwrap().profile, 0);
}
