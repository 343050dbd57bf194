//! Ten unsorted years of a generated family, with what is true about each file. Proposals are measured against that.

mod family;

use std::error::Error;
use std::io::Cursor;
use std::path::Path;

use exif::Tag;
use exif::experimental::Writer;
use image::RgbImage;
use image::codecs::png::PngEncoder;
use image::imageops::{FilterType, resize};
use kinfolio_metadata::Position;
use kinfolio_pixels::preview::encode_rgb;
use serde::{Deserialize, Serialize};

use super::tags::{Story, degrees, field, text};
use super::{SampleError, SampleOptions, scene, with_exif, write, write_all};

/// The default number of pixels of a photo.
pub const PIXELS: u64 = 640 * 480;

/// One file, as `truth.json` lists it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Truth {
    /// Its path, which begins with `Photos/`.
    pub path: String,
    /// What it is.
    pub kind: FileKind,
    /// The true local time, in milliseconds as if it were UTC.
    pub taken_ms: i64,
    /// What the camera's clock showed. `None` if the file has no EXIF.
    pub clock_ms: Option<i64>,
    /// The camera's model.
    pub camera: String,
    /// The true position.
    pub position: Option<Position>,
    /// Whether the file has it.
    pub has_gps: bool,
    /// The number of its trip.
    pub trip: Option<u64>,
    /// The holiday on which it was taken.
    pub event: Option<String>,
    /// The name that a person has given to its folder.
    pub album: Option<String>,
    /// Files with the same number are copies of each other.
    pub shot: u64,
    /// Shots with the same number look alike.
    pub scene: u64,
}

/// What a generated file is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum FileKind {
    /// A photo or a scan at full size.
    #[default]
    Photo,
    /// A smaller copy of one.
    Smaller,
    /// A screenshot.
    Screenshot,
    /// A picture from a messenger.
    Forwarded,
    /// An icon.
    Tiny,
    /// A text.
    Document,
}

/// What is true about the files of a seed. Fewer than 2,000 files cover fewer years.
pub fn truth(count: u64, seed: u64) -> Vec<Truth> {
    family::invent(count as usize, seed)
}

/// Writes `Photos` and `truth.json` into `dir`; returns the size of the photos in bytes.
pub fn generate(dir: &Path, options: &SampleOptions) -> Result<u64, SampleError> {
    let files = truth(options.count, options.seed);
    let failed = |name: &str, error: &dyn Error| SampleError::Encode {
        name: name.to_owned(),
        reason: error.to_string(),
    };
    let json = serde_json::to_vec_pretty(&files).map_err(|error| failed("truth.json", &error))?;
    write(&dir.join("truth.json"), &json)?;
    write_all(dir, files.len() as u64, |n| {
        let file = &files[n as usize];
        let content = content(file, options).map_err(|error| failed(&file.path, &*error))?;
        Ok((file.path.clone().into(), content))
    })
}

fn content(file: &Truth, options: &SampleOptions) -> Result<Vec<u8>, Box<dyn Error>> {
    let pixels = match file.kind {
        FileKind::Document => return Ok(format!("Packing list {}\n", file.shot).into()),
        FileKind::Tiny => 96 * 72,
        // However small the others are, these must not look like icons.
        FileKind::Photo if file.clock_ms.is_none() => options.pixels.max(340 * 255),
        _ => options.pixels,
    };
    let mut story = Story::invent(file.scene, options);
    story.orientation = 1;
    story.portrait |= file.kind == FileKind::Screenshot;
    let painted = scene::paint(&story, pixels)?;
    let width = painted.width as u32;
    let height = painted.height as u32;
    let mut picture =
        RgbImage::from_raw(width, height, painted.data).ok_or("the picture has the wrong size")?;
    // A bird is all that tells the shots of a burst apart.
    let left = (file.shot * 7 % u64::from(width - 2)) as u32;
    for x in left..left + 2 {
        picture.put_pixel(x, height / 8, [30; 3].into());
    }
    if file.kind == FileKind::Smaller {
        picture = resize(
            &picture,
            width * 3 / 4,
            height * 3 / 4,
            FilterType::Triangle,
        );
    }
    if file.kind == FileKind::Screenshot {
        let mut png = Vec::new();
        // `write_to` would compile the encoders of all formats.
        picture.write_with_encoder(PngEncoder::new(&mut png))?;
        return Ok(png);
    }
    let jpeg = encode_rgb(
        &picture,
        picture.width() as usize,
        picture.height() as usize,
        options.quality,
    )?;
    Ok(match file.clock_ms {
        Some(clock_ms) => with_exif(&jpeg, &exif(file, clock_ms)?),
        None => jpeg,
    })
}

fn exif(file: &Truth, clock_ms: i64) -> Result<Vec<u8>, Box<dyn Error>> {
    let clock = jiff::Timestamp::from_millisecond(clock_ms)?.strftime("%Y:%m:%d %H:%M:%S");
    let mut fields = vec![
        field(Tag::Model, text(&file.camera)),
        field(Tag::Software, text("Kinfolio sample")),
        field(Tag::DateTimeOriginal, text(&clock.to_string())),
    ];
    if let Some(Position { lat, lon }) = file.position.filter(|_| file.has_gps) {
        fields.extend([
            field(Tag::GPSLatitudeRef, text(if lat < 0.0 { "S" } else { "N" })),
            field(Tag::GPSLatitude, degrees(lat)),
            field(
                Tag::GPSLongitudeRef,
                text(if lon < 0.0 { "W" } else { "E" }),
            ),
            field(Tag::GPSLongitude, degrees(lon)),
        ]);
    }
    let mut writer = Writer::new();
    let mut out = Cursor::new(Vec::new());
    for field in &fields {
        writer.push_field(field);
    }
    writer.write(&mut out, true)?;
    Ok(out.into_inner())
}
