//! Writes EXIF into a JPEG that Kinfolio has drawn. Phones and photo services read the date and the place only there.

use std::io::Cursor;

use exif::experimental::Writer;
use exif::{Field, In, Rational, Tag, Value};
use kinfolio_metadata::{Metadata, Position, Precision, TakenSource, WallTime};

/// Longest text of a field in characters, so that all fit into one segment.
const TEXT_CHARS_MAX: usize = 200;

/// A JPEG without metadata, with a time, a position, and the camera and exposure of `file`.
pub fn with_exif(
    jpeg: &[u8],
    file: &Metadata,
    taken: Option<WallTime>,
    position: Option<Position>,
) -> Vec<u8> {
    let mut values = vec![
        (Tag::Orientation, Value::Short(vec![1])),
        (Tag::ColorSpace, Value::Short(vec![1])),
    ];
    let names = [
        (Tag::Make, &file.camera_make),
        (Tag::Model, &file.camera_model),
        (Tag::LensModel, &file.lens),
    ];
    values.extend(
        names
            .into_iter()
            .filter(|(_, name)| !name.is_empty())
            .map(|(tag, name)| (tag, text(name))),
    );
    let exposure = &file.exposure;
    let numbers = [
        (Tag::FNumber, exposure.f_number.map(f64::from)),
        (Tag::ExposureTime, exposure.exposure_time_s),
        (Tag::FocalLength, exposure.focal_length_mm.map(f64::from)),
    ];
    values.extend(
        numbers
            .into_iter()
            .filter_map(|(tag, number)| Some((tag, Value::Rational(vec![rational(number?)])))),
    );
    let iso = exposure.iso.and_then(|iso| u16::try_from(iso).ok());
    values.extend(iso.map(|iso| (Tag::PhotographicSensitivity, Value::Short(vec![iso]))));
    match taken {
        Some(taken) => values.extend(time(taken)),
        None if file.taken.source == TakenSource::ExifModified => {
            values.extend(
                time(file.taken.at)
                    .into_iter()
                    .next()
                    .map(|(_, value)| (Tag::DateTime, value)),
            );
        }
        None => {}
    }
    values.extend(position.into_iter().flat_map(place));

    let fields: Vec<_> = values
        .into_iter()
        .map(|(tag, value)| Field {
            tag,
            ifd_num: In::PRIMARY,
            value,
        })
        .collect();
    let mut writer = Writer::new();
    let mut tiff = Cursor::new(Vec::new());
    for field in &fields {
        writer.push_field(field);
    }
    let written = writer
        .write(&mut tiff, false)
        .ok()
        .map(|()| tiff.into_inner());
    let segment = written.and_then(|tiff| {
        let length = u16::try_from(tiff.len() + 8).ok()?.to_be_bytes();
        Some(
            [
                &[0xFF, 0xE1],
                &length[..],
                crate::containers::EXIF_PREFIX,
                &tiff,
            ]
            .concat(),
        )
    });
    let (start, rest) = jpeg.split_at(jpeg.len().min(2));
    [start, &segment.unwrap_or_default(), rest].concat()
}

/// The time, then its offset. Nothing for a year or a month, which EXIF cannot say.
pub(super) fn time(taken: WallTime) -> Vec<(Tag, Value)> {
    if taken.precision > Precision::Day {
        return Vec::new();
    }
    // For example 2019-07-12T10:20:30+02:00.
    let written = taken.to_string();
    let (Some(time), Some(offset)) = (
        written.get(..19),
        written.get(written.len().saturating_sub(6)..),
    ) else {
        return Vec::new();
    };
    let mut values = vec![(
        Tag::DateTimeOriginal,
        text(&time.replace('-', ":").replace('T', " ")),
    )];
    values.extend(
        taken
            .offset_minutes
            .map(|_| (Tag::OffsetTimeOriginal, text(offset))),
    );
    values
}

pub(super) fn place(Position { lat, lon }: Position) -> [(Tag, Value); 5] {
    let angle = |degrees: f64| {
        let (degrees, minutes) = (degrees.abs(), degrees.abs().fract() * 60.0);
        Value::Rational(
            [degrees.trunc(), minutes.trunc(), minutes.fract() * 60.0]
                .map(rational)
                .into(),
        )
    };
    [
        (Tag::GPSVersionID, Value::Byte(vec![2, 3, 0, 0])),
        (Tag::GPSLatitudeRef, text(if lat < 0.0 { "S" } else { "N" })),
        (Tag::GPSLatitude, angle(lat)),
        (
            Tag::GPSLongitudeRef,
            text(if lon < 0.0 { "W" } else { "E" }),
        ),
        (Tag::GPSLongitude, angle(lon)),
    ]
}

fn text(text: &str) -> Value {
    Value::Ascii(vec![
        text.chars()
            .take(TEXT_CHARS_MAX)
            .collect::<String>()
            .into_bytes(),
    ])
}

fn rational(number: f64) -> Rational {
    const DENOM: u32 = 1_000_000;
    Rational {
        num: (number * f64::from(DENOM)).round() as u32,
        denom: DENOM,
    }
}
