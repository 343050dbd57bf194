//! Small files that differ in one thing. `tests/it/versions` changes real files with exiftool.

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
