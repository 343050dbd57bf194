//! Writes the JPEG and GPX files of a family.

use std::path::Path;

use harness::pictures::put;
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use sha2::{Digest, Sha256};

use super::calendar::Track;
use super::dice::Dice;
use super::photos::{Photo, Pile};
use super::world::Point;

#[derive(Clone, Default)]
pub struct Exif {
    /// Make and model.
    pub camera: Option<(&'static str, &'static str)>,
    pub taken: Option<DateTime>,
    pub offset: Option<Offset>,
    pub point: Option<Point>,
}

#[derive(Clone, Copy)]
pub enum TrackTime {
    Utc,
    LocalWithOffset,
    UtcWithoutZone,
    LocalWithoutZone,
}

/// As often as loggers write them.
pub const TRACK_TIMES: [TrackTime; 6] = [
    TrackTime::Utc,
    TrackTime::Utc,
    TrackTime::Utc,
    TrackTime::LocalWithOffset,
    TrackTime::UtcWithoutZone,
    TrackTime::LocalWithoutZone,
];

/// When everything was copied to this disk, which is after the last photo.
const COPIED: &str = "2025-03-15T12:00:00Z";

/// Returns the ids that the photos get in a library.
pub fn write(pile: &Pile, folder: &Path) -> Vec<String> {
    let copied: Timestamp = COPIED.parse().unwrap();
    let save = |path: &str, bytes: &[u8]| {
        let path = folder.join(path);
        put(&path, bytes);
        let file = std::fs::File::options().write(true).open(path).unwrap();
        file.set_modified(copied.into()).unwrap();
        hex::encode(Sha256::digest(bytes))
    };
    for (path, text) in &pile.tracks {
        save(path, text.as_bytes());
    }
    for (path, at) in &pile.backups {
        save(path, &jpeg(&pile.photos[*at]));
    }
    pile.photos
        .iter()
        .map(|photo| save(&photo.path, &jpeg(photo)))
        .collect()
}

pub fn gpx(track: &Track, form: TrackTime) -> String {
    let mut text = String::from(concat!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n",
        "<gpx version=\"1.1\" creator=\"Logger\" xmlns=\"http://www.topografix.com/GPX/1/1\"><trk><trkseg>\n"
    ));
    for (instant, (lat, lon)) in &track.points {
        let local = instant.to_zoned(track.town.zone());
        let time = match form {
            TrackTime::Utc => instant.strftime("%FT%TZ"),
            TrackTime::LocalWithOffset => local.strftime("%FT%T%:z"),
            TrackTime::UtcWithoutZone => instant.strftime("%FT%T"),
            TrackTime::LocalWithoutZone => local.strftime("%FT%T"),
        };
        text += &format!("<trkpt lat=\"{lat:.6}\" lon=\"{lon:.6}\"><time>{time}</time></trkpt>\n");
    }
    text + "</trkseg></trk></gpx>\n"
}

/// A baseline JPEG whose blocks each have one colour, which is quick to write.
fn jpeg(photo: &Photo) -> Vec<u8> {
    let size = [photo.width * 3 / 4, photo.width].map(|edge| (edge as u16).to_be_bytes());
    let mut lengths = [0; 17];
    lengths[4] = 12;
    [
        vec![0xff, 0xd8],
        exif(&photo.exif),
        segment(0xdb, &[&[0], &[8; 64]]),
        segment(
            0xc0,
            &[
                &[8],
                &size[0],
                &size[1],
                b"\x03\x01\x11\0\x02\x11\0\x03\x11\0",
            ],
        ),
        // Four bits tell the length of a step in colour, and one bit ends a block.
        segment(0xc4, &[&lengths, &Vec::from_iter(0..12)]),
        segment(0xc4, &[&[0x10, 1], &[0; 16]]),
        segment(0xda, &[b"\x03\x01\0\x02\0\x03\0\0\x3f\0"]),
        blocks(photo.scene, photo.width / 8),
        vec![0xff, 0xd9],
    ]
    .concat()
}

fn segment(marker: u8, parts: &[&[u8]]) -> Vec<u8> {
    let data = parts.concat();
    [
        &[0xff, marker][..],
        &(data.len() as u16 + 2).to_be_bytes(),
        &data,
    ]
    .concat()
}

/// Eight by six fields of random colours, in so many blocks across.
fn blocks(scene: u64, across: usize) -> Vec<u8> {
    let mut dice = Dice::new(scene);
    let fields = [(); 48].map(|()| [90, 35, 35].map(|most| dice.between(-most, most)));
    let (mut bytes, mut last) = (Vec::new(), [0; 3]);
    let (mut waiting, mut count) = (0_i64, 0);
    let mut push = |bits: i64, length: u32| {
        (waiting, count) = ((waiting & 0xff) << length | bits, count + length);
        while count >= 8 {
            count -= 8;
            bytes.push((waiting >> count) as u8);
            if bytes.last() == Some(&0xff) {
                bytes.push(0);
            }
        }
    };
    for block in 0..across * across * 3 / 4 {
        let field = fields[block / across * 8 / across * 8 + block % across * 8 / across];
        for (value, before) in field.into_iter().zip(last) {
            let step = value - before;
            let length = 64 - step.abs().leading_zeros();
            push(length.into(), 4);
            push(
                if step < 0 {
                    step + (1 << length) - 1
                } else {
                    step
                },
                length,
            );
            push(0, 1);
        }
        last = field;
    }
    push(0x7f, 7);
    bytes
}

/// Tag, type, count and data.
type Entry = (u16, u16, usize, Vec<u8>);

fn text(tag: u16, text: &str) -> Entry {
    (tag, 2, text.len() + 1, [text.as_bytes(), &[0]].concat())
}

fn degrees(tag: u16, value: f64) -> Entry {
    let parts = [(value.abs() * 1e6).round() as u32, 1_000_000, 0, 1, 0, 1];
    (tag, 5, 3, parts.map(u32::to_le_bytes).concat())
}

fn exif(exif: &Exif) -> Vec<u8> {
    let (mut main, mut times, mut place) = (Vec::new(), Vec::new(), Vec::new());
    if let Some((make, model)) = exif.camera {
        main.extend([text(0x10f, make), text(0x110, model)]);
    }
    if let Some(taken) = exif.taken {
        times.push(text(0x9003, &taken.strftime("%Y:%m:%d %T").to_string()));
    }
    if let Some(offset) = exif.offset {
        let zoned = Timestamp::UNIX_EPOCH.to_zoned(offset.to_time_zone());
        times.push(text(0x9011, &zoned.strftime("%:z").to_string()));
    }
    if let Some((lat, lon)) = exif.point {
        place.extend([text(1, if lat < 0.0 { "S" } else { "N" }), degrees(2, lat)]);
        place.extend([text(3, if lon < 0.0 { "W" } else { "E" }), degrees(4, lon)]);
    }
    let mut tiff = b"II*\0\0\0\0\0".to_vec();
    for (tag, entries) in [(0x8769, times), (0x8825, place)] {
        if !entries.is_empty() {
            main.push((tag, 4, 1, append_directory(&mut tiff, &entries).to_vec()));
        }
    }
    if main.is_empty() {
        return Vec::new();
    }
    let start = append_directory(&mut tiff, &main);
    tiff[4..8].copy_from_slice(&start);
    segment(0xe1, &[b"Exif\0\0", &tiff])
}

/// Returns where it begins.
fn append_directory(tiff: &mut Vec<u8>, entries: &[Entry]) -> [u8; 4] {
    let start = tiff.len();
    let mut rest = Vec::new();
    tiff.extend((entries.len() as u16).to_le_bytes());
    for (tag, kind, count, data) in entries {
        tiff.extend([tag.to_le_bytes(), kind.to_le_bytes()].concat());
        tiff.extend((*count as u32).to_le_bytes());
        if data.len() <= 4 {
            tiff.extend(data.iter().chain(&[0; 4]).take(4));
        } else {
            tiff.extend(((start + 6 + 12 * entries.len() + rest.len()) as u32).to_le_bytes());
            rest.extend(data);
            rest.resize(rest.len().next_multiple_of(2), 0);
        }
    }
    tiff.extend([0; 4]);
    tiff.extend(rest);
    (start as u32).to_le_bytes()
}
