//! Test files, and a library to import them into.

use std::collections::HashSet;
use std::fs;
use std::io::Cursor;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use ::exif::experimental::Writer;
use ::exif::{Field, In, Tag, Value};
use kinfolio_formats::Described;
use kinfolio_ingest_pipeline::{
    Candidate, Duplicates, ImportError, Outcome, Pipeline, PipelineOptions, Prepared, Presence,
    Summary,
};
use kinfolio_metadata::FileHash;
use kinfolio_stores::{Cancel, OriginalStore, PreviewSize, PreviewStore};
use tokio::sync::mpsc;
use turbojpeg::{Compressor, Image, PixelFormat, Subsamp};

/// A library in a temporary folder, with a folder beside it for files to import.
pub struct House {
    pub dir: tempfile::TempDir,
    pub originals: OriginalStore,
    pub previews: PreviewStore,
    pub known: Arc<Mutex<HashSet<FileHash>>>,
    pub in_place: bool,
}

/// Finds duplicates without a catalogue.
#[derive(Default)]
pub struct KnownIds {
    recorded: Arc<Mutex<HashSet<FileHash>>>,
    reserved: Mutex<HashSet<FileHash>>,
}

impl Duplicates for KnownIds {
    fn presence(&self, id: &FileHash) -> Presence {
        if self.recorded.lock().unwrap().contains(id) {
            Presence::Recorded
        } else if self.reserved.lock().unwrap().contains(id) {
            Presence::Reserved
        } else {
            Presence::New
        }
    }

    fn reserve(&self, id: FileHash) -> bool {
        self.reserved.lock().unwrap().insert(id)
    }
}

/// The results of one import, in order.
#[derive(Debug, Default)]
pub struct Import {
    pub ready: Vec<Prepared>,
    pub duplicates: Vec<String>,
    /// Details from duplicates.
    pub described: Vec<Described>,
    pub rejected: Vec<(String, String)>,
    pub left_out: u64,
    pub progress: usize,
    pub summary: Summary,
}

impl House {
    pub fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        fs::create_dir(dir.path().join("in")).unwrap();
        let root = dir.path().join("library");
        fs::create_dir(&root).unwrap();
        Self {
            originals: OriginalStore::open(&root).unwrap(),
            previews: PreviewStore::open(&root).unwrap(),
            known: Arc::default(),
            in_place: false,
            dir,
        }
    }

    pub fn root(&self) -> PathBuf {
        self.dir.path().join("library")
    }

    /// The folder with the files to import.
    pub fn inbox(&self) -> PathBuf {
        self.dir.path().join("in")
    }

    pub fn put(&self, name: &str, bytes: &[u8]) -> PathBuf {
        let path = self.inbox().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, bytes).unwrap();
        path
    }

    pub fn pipeline(&self) -> Pipeline {
        Pipeline::new(
            self.originals.clone(),
            self.previews.clone(),
            Box::new(KnownIds {
                recorded: Arc::clone(&self.known),
                reserved: Mutex::default(),
            }),
            PipelineOptions {
                zone: jiff::tz::TimeZone::UTC,
                ..PipelineOptions::default()
            },
        )
        .leaving_in_place(self.in_place)
    }

    pub fn try_import(&self, paths: &[PathBuf]) -> (Import, Result<Summary, ImportError>) {
        let (sink, mut outcomes) = mpsc::channel(4);
        let pipeline = self.pipeline();
        let paths = paths.to_vec();
        let running = std::thread::spawn(move || pipeline.run(paths, sink, &Cancel::new()));
        let mut import = Import::default();
        while let Some(outcome) = outcomes.blocking_recv() {
            match outcome {
                Outcome::Read(Candidate::New(prepared)) => import.ready.push(*prepared),
                Outcome::Read(Candidate::Known(known)) => {
                    import.duplicates.push(known.path);
                    if known.described != Described::default() {
                        import.described.push(known.described);
                    }
                }
                Outcome::Rejected { path, reason } => {
                    import.rejected.push((path, reason.to_string()));
                }
                Outcome::LeftOut { .. } => import.left_out += 1,
                Outcome::Described(_) | Outcome::Unchanged { .. } => {}
                Outcome::Progress(_) => import.progress += 1,
            }
        }
        let result = running.join().unwrap();
        (import, result)
    }

    /// Imports the paths, and checks that every file has a result.
    pub fn import(&self, paths: &[PathBuf]) -> Import {
        let (mut import, result) = self.try_import(paths);
        import.summary = result.unwrap();
        let listed = import.ready.len() + import.duplicates.len() + import.rejected.len();
        assert_eq!(import.summary.found, listed as u64 + import.left_out);
        import
    }

    pub fn import_one(&self, name: &str, bytes: &[u8]) -> Prepared {
        let path = self.put(name, bytes);
        let mut import = self.import(&[path]);
        assert_eq!(import.ready.len(), 1, "{:?}", import.rejected);
        import.ready.remove(0)
    }

    /// A stored preview, decoded.
    pub fn preview(&self, prepared: &Prepared, size: PreviewSize) -> image::RgbImage {
        let jpeg = self
            .previews
            .get(&prepared.id, size)
            .unwrap()
            .expect("there is a preview");
        image::load_from_memory(&jpeg).unwrap().into_rgb8()
    }
}

/// The prepared file with this name.
pub fn named<'a>(import: &'a Import, name: &str) -> &'a Prepared {
    let mut all = import.ready.iter();
    let found = all.find(|prepared| prepared.name == name);
    found.unwrap_or_else(|| unreachable!("{name} is not among {:?}", names(import)))
}

/// The names of all prepared files, sorted.
pub fn names(import: &Import) -> Vec<&str> {
    let mut names: Vec<_> = import.ready.iter().map(|p| p.name.as_str()).collect();
    names.sort_unstable();
    names
}

/// The names of rejected files without their folders, and the reasons.
pub fn rejected(import: &Import) -> Vec<(String, String)> {
    let last = |path: &String| path.rsplit('/').next().unwrap_or_default().to_owned();
    let mut all: Vec<_> = import
        .rejected
        .iter()
        .map(|(path, why)| (last(path), why.clone()))
        .collect();
    all.sort();
    all
}

/// Four coloured quarters: red and green at the top, blue and white at the bottom.
pub fn quarters(width: usize, height: usize) -> Vec<u8> {
    let color = |x: usize, y: usize| match (x < width / 2, y < height / 2) {
        (true, true) => [220, 20, 20],
        (false, true) => [20, 220, 20],
        (true, false) => [20, 20, 220],
        (false, false) => [240, 240, 240],
    };
    (0..height)
        .flat_map(|y| (0..width).flat_map(move |x| color(x, y)))
        .collect()
}

/// The colours in the four corners, row by row.
pub fn corners(picture: &image::RgbImage) -> String {
    let (w, h) = picture.dimensions();
    let name = |x: u32, y: u32| match picture.get_pixel(x, y).0 {
        [r, g, b] if r > 180 && g > 180 && b > 180 => 'w',
        [r, g, b] if r > 120 && g < 100 && b < 100 => 'r',
        [r, g, b] if r < 100 && g > 120 && b < 100 => 'g',
        [r, g, b] if r < 100 && g < 100 && b > 120 => 'b',
        _ => '?',
    };
    [
        (w / 8, h / 8),
        (w - 1 - w / 8, h / 8),
        (w / 8, h - 1 - h / 8),
        (w - 1 - w / 8, h - 1 - h / 8),
    ]
    .into_iter()
    .map(|(x, y)| name(x, y))
    .collect()
}

pub fn jpeg(rgb: &[u8], width: usize, height: usize) -> Vec<u8> {
    jpeg_with(rgb, width, height, PixelFormat::RGB, Subsamp::Sub2x2, false)
}

pub fn jpeg_with(
    pixels: &[u8],
    width: usize,
    height: usize,
    format: PixelFormat,
    subsamp: Subsamp,
    progressive: bool,
) -> Vec<u8> {
    let mut compressor = Compressor::new().unwrap();
    compressor.set_quality(92).unwrap();
    compressor.set_subsamp(subsamp).unwrap();
    compressor.set_progressive(progressive).unwrap();
    let pitch = width * format.size();
    compressor
        .compress_to_vec(Image {
            pixels,
            width,
            pitch,
            height,
            format,
        })
        .unwrap()
}

/// A small upright JPEG with these EXIF fields.
pub fn jpeg_with_fields(fields: &[Field]) -> Vec<u8> {
    with_exif(&jpeg(&quarters(64, 48), 64, 48), &exif_block(fields))
}

pub fn exif_block(fields: &[Field]) -> Vec<u8> {
    let mut writer = Writer::new();
    for field in fields {
        writer.push_field(field);
    }
    let mut out = Cursor::new(Vec::new());
    writer.write(&mut out, true).unwrap();
    out.into_inner()
}

pub fn field(tag: Tag, value: Value) -> Field {
    Field {
        tag,
        ifd_num: In::PRIMARY,
        value,
    }
}

pub fn text(tag: Tag, text: &str) -> Field {
    field(tag, Value::Ascii(vec![text.as_bytes().to_vec()]))
}

pub fn with_exif(jpeg: &[u8], exif: &[u8]) -> Vec<u8> {
    segment(jpeg, 0xE1, &[b"Exif\0\0", exif].concat())
}

/// Inserts an application segment after the start of a JPEG.
pub fn segment(jpeg: &[u8], marker: u8, body: &[u8]) -> Vec<u8> {
    let length = (body.len() as u16 + 2).to_be_bytes();
    [&jpeg[..2], &[0xFF, marker], &length, body, &jpeg[2..]].concat()
}

/// A PNG with these dimensions in its header and almost no data.
pub fn png_claiming(width: u32, height: u32) -> Vec<u8> {
    let mut header = [width.to_be_bytes(), height.to_be_bytes()].concat();
    header.extend([8, 2, 0, 0, 0]);
    let mut out = b"\x89PNG\r\n\x1a\n".to_vec();
    let deflated = [0x78, 0x9C, 0x63, 0, 0, 0, 1, 0, 1];
    for (name, body) in [
        (b"IHDR", header.as_slice()),
        (b"IDAT", &deflated),
        (b"IEND", &[]),
    ] {
        out.extend((body.len() as u32).to_be_bytes());
        let named = [name.as_slice(), body].concat();
        out.extend(&named);
        out.extend(crc32(&named).to_be_bytes());
    }
    out
}

pub fn crc32(bytes: &[u8]) -> u32 {
    let step = |crc: u32, _| {
        if crc & 1 == 1 {
            (crc >> 1) ^ 0xEDB8_8320
        } else {
            crc >> 1
        }
    };
    !bytes
        .iter()
        .fold(!0, |crc, byte| (0..8).fold(crc ^ u32::from(*byte), step))
}

/// Encodes an image with the `image` crate.
pub fn encoded(picture: &image::DynamicImage, format: image::ImageFormat) -> Vec<u8> {
    let mut out = Cursor::new(Vec::new());
    picture.write_to(&mut out, format).unwrap();
    out.into_inner()
}

/// All files below a folder, with relative paths, sorted.
pub fn files_below(dir: &Path) -> Vec<String> {
    let mut all: Vec<String> = walkdir::WalkDir::new(dir)
        .into_iter()
        .flatten()
        .filter(|entry| !entry.file_type().is_dir())
        .map(|entry| {
            entry
                .path()
                .strip_prefix(dir)
                .unwrap()
                .to_string_lossy()
                .replace('\\', "/")
        })
        .collect();
    all.sort();
    all
}
