//! Reads EXIF metadata. If it is damaged, the readable part is used with a warning; this never fails an import.

mod apple;
pub(crate) mod update;
mod words;
mod writer;

pub use writer::with_exif;

use std::io::Cursor;
use std::panic::{AssertUnwindSafe, catch_unwind};

use exif::{
    Context, Error, Exif, In, Rational, Reader, SRational, Tag, Value, get_exif_attr_from_jpeg,
};
use kinfolio_messages::Message;

use crate::containers::photoshop::{self, Document};
use crate::containers::tiff_directories::{Directory, Tiff};
use crate::containers::{EXIF_PREFIX, chunks, isobmff, old_raw, png_profiles, tiff};
use crate::details::Account;
use crate::messages;
use crate::position::{measured, sexagesimal};
use crate::sniff::Format;
use crate::taken::{self, DateSources, Evidence};
use kinfolio_metadata::{Exposure, Metadata, Position};

/// Maximum number of tags listed for one photo.
const LISTED_MAX: usize = 160;
/// Maximum length of a displayed value in characters.
const VALUE_MAX: usize = 200;
/// The reader's errors for files that end before a complete EXIF block.
const CUT_SHORT: [&str; 3] = ["Broken JPEG file", "Broken PNG file", "Broken WebP file"];

/// The reader's error if a directory names a next one that EXIF does not allow. Nothing is lost.
const HARMLESS: &str = "Unexpected next IFD";

/// The TIFF types of a number and of the offset of a directory. Both have four bytes.
const LONG: u16 = 4;
const DIRECTORY: u16 = 13;
const SIGNED_LONG: u16 = 9;
/// The tags with the offsets of the directories for EXIF and GPS.
const POINTERS: [u16; 2] = [0x8769, 0x8825];

/// Bits of the EXIF tag `Flash`.
const FLASH_FIRED: u32 = 1;
const NO_FLASH: u32 = 1 << 5;

/// The EXIF metadata of one photo.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    /// All dates that the EXIF has.
    pub date_sources: DateSources,
    /// The part of the metadata that is in EXIF. The orientation is 1 if missing or invalid.
    pub metadata: Metadata,
    /// Captions and other details from people.
    pub words: Account,
}

/// Reads the EXIF metadata of a file in this format; defaults if it has none.
pub fn read(bytes: &[u8], format: Format) -> Facts {
    let mut tags = Tags::default();
    if catch_unwind(AssertUnwindSafe(|| tags.collect(bytes, format))).is_err() {
        tags.warning = Some(messages::EXIF_LOST.into());
    }
    tags.facts()
}

/// One EXIF block, or one separate directory (Canon's CR3).
struct Part {
    exif: Exif,
    /// The kind of the block's first directory.
    first: Context,
}

/// The EXIF block of a WebP file that has the same prefix as in a JPEG.
fn webp_prefixed(bytes: &[u8]) -> Option<&[u8]> {
    let (_, block) = chunks::webp(bytes).find(|(name, _)| name == b"EXIF")?;
    block.strip_prefix(EXIF_PREFIX)
}

#[derive(Default)]
struct Tags {
    parts: Vec<Part>,
    warning: Option<Message>,
}

impl Tags {
    fn collect(&mut self, bytes: &[u8], format: Format) {
        match format {
            // Some programs put the JPEG prefix before the EXIF block in a WebP file.
            Format::Webp if let Some(block) = webp_prefixed(bytes) => {
                self.keep(parsed(block.to_vec()), Context::Tiff);
            }
            Format::Jpeg => {
                let block = get_exif_attr_from_jpeg(&mut Cursor::new(bytes));
                let found = block.and_then(parsed);
                self.keep(found, Context::Tiff);
            }
            // The reader refuses blocks of more than 128 kB there, as Xiaomi writes them.
            Format::Heic
                if let Some(block) = crate::containers::embedded_parts::heif_exif(bytes) =>
            {
                self.keep(parsed(block), Context::Tiff);
            }
            Format::Photoshop => {
                if let Some(block) =
                    Document::read(bytes).and_then(|document| document.resource(photoshop::EXIF))
                {
                    self.keep(parsed(block.to_vec()), Context::Tiff);
                }
            }
            Format::Png | Format::Webp | Format::Heic | Format::Avif => {
                let found = reader().read_from_container(&mut Cursor::new(bytes));
                self.keep(found, Context::Tiff);
                // ImageMagick writes EXIF as text into PNG files.
                if self.parts.is_empty()
                    && format == Format::Png
                    && let Some(block) = png_profiles::exif(bytes)
                {
                    self.keep(parsed(block), Context::Tiff);
                }
            }
            Format::Tiff if tiff::is_big(bytes) => {}
            Format::Tiff => self.keep(parsed(bytes.to_vec()), Context::Tiff),
            Format::TiffRaw => {
                // Olympus and Panasonic use other magic numbers than TIFF's 42.
                let mut block = bytes.to_vec();
                if let Some(magic) = block.get_mut(2..4) {
                    magic.copy_from_slice(if bytes[0] == b'I' { b"*\0" } else { b"\0*" });
                }
                self.keep(parsed(block), Context::Tiff);
            }
            Format::Raf => {
                if let Some(jpeg) = crate::containers::embedded_parts::raf_jpeg(bytes) {
                    self.collect(jpeg, Format::Jpeg);
                }
            }
            Format::Cr3 => {
                for (name, first) in [
                    (b"CMT1", Context::Tiff),
                    (b"CMT2", Context::Exif),
                    (b"CMT4", Context::Gps),
                ] {
                    if let Some(block) = isobmff::canon_metadata(bytes, name) {
                        self.keep(parsed(block.to_vec()), first);
                    }
                }
            }
            Format::Jxl => {
                if let Some(block) = crate::containers::embedded_parts::jxl_exif(bytes) {
                    self.keep(parsed(block), Context::Tiff);
                }
            }
            Format::OldRaw => {
                if let Some(block) = old_raw::read(bytes).exif {
                    self.keep(parsed(block), Context::Tiff);
                }
            }
            Format::Jpeg2000 => {
                if let Some(block) = isobmff::jpeg2000_exif(bytes) {
                    self.keep(parsed(block.to_vec()), Context::Tiff);
                }
            }
            Format::Gif | Format::Bmp | Format::IsoVideo | Format::Video | Format::Other => {}
        }
    }

    fn keep(&mut self, found: Result<Exif, Error>, first: Context) {
        let mut first_fault = None;
        let found = found.or_else(|error| {
            error.distill_partial_result(|errors| {
                let mut errors = errors.iter().map(ToString::to_string);
                first_fault = errors.find(|error| error != HARMLESS);
            })
        });
        match found {
            Ok(exif) => self.parts.push(Part { exif, first }),
            // There is no EXIF, or the file is truncated before it; in that case the preview reports the damage.
            Err(Error::NotFound(_) | Error::Io(_)) => {}
            Err(Error::InvalidFormat(fault)) if CUT_SHORT.contains(&fault) => {}
            Err(error) => first_fault = Some(error.to_string()),
        }
        if let Some(fault) = first_fault {
            self.warning = Some(messages::EXIF_DAMAGED.with("error", fault));
        }
    }

    fn get(&self, tag: Tag) -> Option<&Value> {
        self.parts.iter().find_map(|part| {
            let stored = if part.first == tag.0 {
                Tag(Context::Tiff, tag.1)
            } else {
                tag
            };
            part.exif
                .get_field(stored, In::PRIMARY)
                .map(|field| &field.value)
        })
    }

    fn text(&self, tag: Tag) -> Option<String> {
        let line = match self.get(tag)? {
            Value::Ascii(lines) => String::from_utf8_lossy(lines.first()?),
            _ => words::utf8(self, tag)?.into(),
        };
        let line = line.trim_matches(['\0', ' ', '\t', '\n', '\r']).to_owned();
        (!line.is_empty()).then_some(line)
    }

    /// The numbers of a rational value. Some phones use signed numbers where EXIF requires unsigned ones.
    fn numbers(&self, tag: Tag) -> Vec<f64> {
        match self.get(tag) {
            Some(Value::Rational(values)) => values.iter().map(Rational::to_f64).collect(),
            Some(Value::SRational(values)) => values.iter().map(SRational::to_f64).collect(),
            _ => Vec::new(),
        }
    }

    /// A rational value greater than zero.
    fn positive(&self, tag: Tag) -> Option<f64> {
        self.numbers(tag)
            .first()
            .copied()
            .filter(|value| value.is_finite() && *value > 0.0)
    }

    fn uint(&self, tag: Tag) -> Option<u32> {
        self.get(tag)?.get_uint(0)
    }

    fn date(&self, date: Tag, subsec: Tag, offset: Tag) -> Option<Evidence> {
        let subsec = self.text(subsec);
        let offset = self.text(offset);
        taken::from_exif(&self.text(date)?, subsec.as_deref(), offset.as_deref())
            .map(Evidence::Local)
    }

    fn gps_time(&self) -> Option<Evidence> {
        taken::from_gps(
            &self.text(Tag::GPSDateStamp)?,
            sexagesimal(&self.numbers(Tag::GPSTimeStamp))? * 3600.0,
        )
    }

    fn position(&self) -> Option<Position> {
        let degrees = |value, reference, negative: char, limit: f64| {
            let magnitude = sexagesimal(&self.numbers(value))?;
            let sign = self
                .text(reference)
                .is_some_and(|letter| letter.to_ascii_uppercase().starts_with(negative));
            (0.0..=limit)
                .contains(&magnitude)
                .then_some(if sign { -magnitude } else { magnitude })
        };
        measured(
            degrees(Tag::GPSLatitude, Tag::GPSLatitudeRef, 'S', 90.0)?,
            degrees(Tag::GPSLongitude, Tag::GPSLongitudeRef, 'W', 180.0)?,
        )
    }

    fn altitude_m(&self) -> Option<f64> {
        let height = *self.numbers(Tag::GPSAltitude).first()?;
        // 1: below sea level; 3: below the ellipsoid (EXIF 3.0).
        let below = matches!(self.uint(Tag::GPSAltitudeRef), Some(1 | 3));
        (height.is_finite() && height.abs() < 100_000.0).then_some(if below {
            -height
        } else {
            height
        })
    }

    fn exposure(&self) -> Exposure {
        Exposure {
            iso: self
                .uint(Tag::PhotographicSensitivity)
                .filter(|iso| *iso > 0),
            f_number: self.positive(Tag::FNumber).map(|n| n as f32),
            exposure_time_s: self.positive(Tag::ExposureTime),
            focal_length_mm: self.positive(Tag::FocalLength).map(|mm| mm as f32),
            flash: self
                .uint(Tag::Flash)
                .filter(|flash| flash & NO_FLASH == 0)
                .map(|flash| flash & FLASH_FIRED != 0),
        }
    }

    fn facts(&self) -> Facts {
        let orientation = self
            .uint(Tag::Orientation)
            .and_then(|n| u8::try_from(n).ok());
        Facts {
            date_sources: DateSources {
                original: self.date(
                    Tag::DateTimeOriginal,
                    Tag::SubSecTimeOriginal,
                    Tag::OffsetTimeOriginal,
                ),
                digitized: self.date(
                    Tag::DateTimeDigitized,
                    Tag::SubSecTimeDigitized,
                    Tag::OffsetTimeDigitized,
                ),
                exif_modified: self.date(Tag::DateTime, Tag::SubSecTime, Tag::OffsetTime),
                gps: self.gps_time(),
                ..DateSources::default()
            },
            metadata: Metadata {
                camera_make: self.text(Tag::Make).map(shortened).unwrap_or_default(),
                camera_model: self.text(Tag::Model).map(shortened).unwrap_or_default(),
                lens: self.text(Tag::LensModel).map(shortened).unwrap_or_default(),
                exposure: self.exposure(),
                position: self.position(),
                altitude_m: self.altitude_m(),
                orientation: orientation.filter(|n| (1..=8).contains(n)).unwrap_or(1),
                exif: self.listed(),
                content_id: self.content_id().unwrap_or_default(),
                warnings: self.warning.clone().into_iter().collect(),
                ..Metadata::default()
            },
            words: words::read(self),
        }
    }

    /// The readable tags in file order, limited in number and length.
    fn listed(&self) -> Vec<(String, String)> {
        let mut listed = Vec::new();
        for part in &self.parts {
            for field in part
                .exif
                .fields()
                .filter(|field| field.ifd_num == In::PRIMARY)
            {
                let context = if field.tag.0 == Context::Tiff {
                    part.first
                } else {
                    field.tag.0
                };
                let tag = Tag(context, field.tag.1);
                if listed.len() < LISTED_MAX && tag.description().is_some() {
                    listed.extend(
                        display(&field.value, tag, &part.exif)
                            .map(|value| (tag.to_string(), value)),
                    );
                }
            }
        }
        listed
    }
}

/// The block with a type for the offsets of directories that the reader knows. DJI, Parrot and others use other ones.
fn with_known_types(mut block: Vec<u8>) -> Vec<u8> {
    let tiff = Tiff::of_exif(&block);
    let long = tiff.stored::<2>(LONG.into());
    let entries = tiff.first().into_iter().flat_map(Directory::entries);
    let unknown = entries.filter(|entry| {
        entry.kind() == DIRECTORY || entry.kind() == SIGNED_LONG && POINTERS.contains(&entry.tag())
    });
    let offsets: Vec<usize> = unknown.map(|entry| entry.offset).collect();
    for offset in offsets {
        block[offset + 2..offset + 4].copy_from_slice(&long);
    }
    block
}

fn parsed(block: Vec<u8>) -> Result<Exif, Error> {
    reader().read_raw(with_known_types(block))
}

fn reader() -> Reader {
    let mut reader = Reader::new();
    reader.continue_on_error(true);
    reader
}

fn shortened(text: String) -> String {
    let printable = |c: char| if c.is_control() { ' ' } else { c };
    if text.chars().count() <= VALUE_MAX && !text.contains(char::is_control) {
        return text;
    }
    text.chars().take(VALUE_MAX).map(printable).collect()
}

/// The displayed form of a value; `None` for binary ones.
fn display(value: &Value, tag: Tag, exif: &Exif) -> Option<String> {
    let text = match value {
        Value::Ascii(lines) => {
            let lines: Vec<_> = lines
                .iter()
                .map(|line| crate::text::decode(line).trim().to_owned())
                .collect();
            lines.join(", ").trim_matches(['\0', ' ']).to_owned()
        }
        Value::Undefined(bytes, _) if bytes.len() > 16 => return None,
        Value::Byte(bytes) if bytes.len() > 16 => return None,
        Value::Unknown(..) => return None,
        _ => match exif.get_field(tag, In::PRIMARY) {
            Some(field) => field.display_value().with_unit(exif).to_string(),
            None => value.display_as(tag).to_string(),
        },
    };
    (!text.is_empty()).then(|| shortened(text))
}
