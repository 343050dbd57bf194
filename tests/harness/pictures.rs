//! Small pictures, and files that are hard to import.

use crate::prng::Prng;

/// Pixels of a small picture's edge.
const EDGE: u16 = 24;

/// A sound PNG of less than 1 KB, different for each state of the generator.
#[must_use]
pub fn small(prng: &mut Prng) -> Vec<u8> {
    let grey = |_| u8::try_from(prng.below(256)).expect("a byte");
    grey_png(EDGE, &Vec::from_iter((0..EDGE * EDGE).map(grey)))
}

/// A PNG with one byte for each pixel, and at most 64 KB.
fn grey_png(width: u16, pixels: &[u8]) -> Vec<u8> {
    // Each row begins with its filter: none.
    let rows = Vec::from_iter(
        pixels
            .chunks(width.into())
            .flat_map(|row| [&[0], row].concat()),
    );
    let height = u32::try_from(pixels.len()).expect("a small picture") / u32::from(width);
    let length = u16::try_from(rows.len()).expect("a small picture");
    // A zlib stream with one block that is not compressed.
    let mut data = vec![0x78, 0x01, 1];
    data.extend(length.to_le_bytes());
    data.extend((!length).to_le_bytes());
    data.extend(&rows);
    data.extend(adler32(&rows).to_be_bytes());
    let mut header = Vec::new();
    header.extend(u32::from(width).to_be_bytes());
    header.extend(height.to_be_bytes());
    // Eight bits of grey.
    header.extend([8, 0, 0, 0, 0]);
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    chunk(&mut png, *b"IHDR", &header);
    chunk(&mut png, *b"IDAT", &data);
    chunk(&mut png, *b"IEND", &[]);
    png
}

/// A picture that another program can turn, crop and brighten.
#[derive(Clone)]
pub struct Shot {
    width: u16,
    pixels: Vec<u8>,
    /// The second of its capture time, if its file has one.
    second: Option<u8>,
}

impl Shot {
    /// 120 × 90 pixels with shapes of several sizes, different for each seed. Its file has a camera and a capture time.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        let level = |x: u64, y: u64, size: u64| {
            let square = (seed << 24 | size << 16 | (y / size) << 8 | (x / size))
                .wrapping_mul(0xd134_2543_de82_ef95);
            Prng::new(square).below(64)
        };
        let pixel = |at: u64| {
            [5, 11, 23]
                .map(|size| level(at % 120, at / 120, size))
                .iter()
                .sum::<u64>()
        };
        Self {
            width: 120,
            pixels: (0..120 * 90)
                .map(|at| u8::try_from(pixel(at)).expect("a byte"))
                .collect(),
            second: Some(u8::try_from(seed % 60).expect("a byte")),
        }
    }

    /// The same after a quarter turn clockwise.
    #[must_use]
    pub fn turned(&self) -> Self {
        let rows = Vec::from_iter(self.pixels.chunks(self.width.into()));
        let column = |x: usize| rows.iter().rev().map(move |row| row[x]);
        Self {
            width: u16::try_from(rows.len()).expect("a small picture"),
            pixels: (0..self.width.into()).flat_map(column).collect(),
            second: self.second,
        }
    }

    /// Some of its columns.
    #[must_use]
    pub fn cropped(&self, columns: std::ops::Range<u16>) -> Self {
        let rows = self.pixels.chunks(self.width.into());
        Self {
            width: columns.end - columns.start,
            pixels: rows
                .flat_map(|row| &row[columns.start.into()..columns.end.into()])
                .copied()
                .collect(),
            second: self.second,
        }
    }

    /// The same, brighter by some levels.
    #[must_use]
    pub fn brightened(&self, levels: u8) -> Self {
        let pixels = self.pixels.iter().map(|pixel| pixel.saturating_add(levels));
        Self {
            pixels: pixels.collect(),
            ..*self
        }
    }

    /// The same with another second in its capture time, or without any metadata.
    #[must_use]
    pub fn taken_at(self, second: Option<u8>) -> Self {
        Self { second, ..self }
    }

    /// Its file.
    #[must_use]
    pub fn png(&self) -> Vec<u8> {
        let mut png = grey_png(self.width, &self.pixels);
        if let Some(second) = self.second {
            let mut exif = tiff(false);
            exif[117..119].copy_from_slice(format!("{second:02}").as_bytes());
            let rest = png.split_off(33);
            chunk(&mut png, *b"eXIf", &exif);
            png.extend(rest);
        }
        png
    }
}

/// What ransomware makes of a file.
#[must_use]
pub fn encrypted(file: &[u8]) -> Vec<u8> {
    let mut key = Prng::new(file.len() as u64);
    let mut bytes = Vec::from_iter(
        file.iter()
            .map(|byte| byte ^ key.below(256).to_le_bytes()[0]),
    );
    // No format begins like this, and it is no text.
    bytes[..4].copy_from_slice(b"\xfa\xfb\xfc\xfd");
    bytes
}

/// Adler-32 as zlib wants it (RFC 1950).
fn adler32(bytes: &[u8]) -> u32 {
    let step = |(low, high): (u32, u32), byte: &u8| {
        let low = (low + u32::from(*byte)) % 65_521;
        (low, (high + low) % 65_521)
    };
    let (low, high) = bytes.iter().fold((1, 0), step);
    high << 16 | low
}

/// A PNG that says it has `width` × `height` pixels and ends right after.
#[must_use]
pub fn png_bomb(width: u32, height: u32) -> Vec<u8> {
    let mut header = Vec::new();
    header.extend(width.to_be_bytes());
    header.extend(height.to_be_bytes());
    header.extend([8, 2, 0, 0, 0]);
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    chunk(&mut png, *b"IHDR", &header);
    // An empty zlib stream: no pixel is there.
    chunk(&mut png, *b"IDAT", &[0x78, 0x9c, 0x03, 0, 0, 0, 0, 1]);
    chunk(&mut png, *b"IEND", &[]);
    png
}

fn chunk(png: &mut Vec<u8>, kind: [u8; 4], data: &[u8]) {
    let length = u32::try_from(data.len()).expect("a small chunk");
    png.extend(length.to_be_bytes());
    let begin = png.len();
    png.extend(kind);
    png.extend(data);
    let sum = crc32(&png[begin..]);
    png.extend(sum.to_be_bytes());
}

/// CRC-32 as PNG wants it (ISO 3309).
fn crc32(bytes: &[u8]) -> u32 {
    let step = |sum: u32, byte: &u8| {
        (0..8).fold(sum ^ u32::from(*byte), |sum, _| {
            if sum & 1 == 1 {
                (sum >> 1) ^ 0xedb8_8320
            } else {
                sum >> 1
            }
        })
    };
    !bytes.iter().fold(u32::MAX, step)
}

/// `jpeg` with an EXIF block whose offsets lead nowhere.
#[must_use]
pub fn with_broken_exif(jpeg: &[u8]) -> Vec<u8> {
    let mut broken = jpeg[..2].to_vec();
    let exif = b"Exif\0\0II*\0\xff\xff\xff\x7f\xff\xff\xff\xff";
    let length = u16::try_from(exif.len() + 2).expect("a small block");
    broken.extend([0xff, 0xe1]);
    broken.extend(length.to_be_bytes());
    broken.extend(exif);
    broken.extend(without_exif(&jpeg[2..]));
    broken
}

/// What follows the application blocks at the head of `rest`.
fn without_exif(mut rest: &[u8]) -> &[u8] {
    while let [0xff, 0xe0..=0xef, high, low, ..] = rest {
        let length = 2 + usize::from(u16::from_be_bytes([*high, *low]));
        rest = rest.get(length..).unwrap_or_default();
    }
    rest
}

/// A photo, its RAW file and a video of this length, as one camera writes them at the same moment. The last two have
/// nothing to show.
#[must_use]
pub fn with_raw_and_video(prng: &mut Prng, seconds: u32) -> [(&'static str, Vec<u8>); 3] {
    // 2019-07-12 10:20:30 UTC, in seconds since 1904.
    const TAKEN: u32 = 1_562_926_830 + 2_082_844_800;
    let mut photo = small(prng);
    let noise = photo.split_off(33);
    chunk(&mut photo, *b"eXIf", &tiff(false));
    photo.extend(&noise);
    let atom = |kind: &[u8], content: &[u8]| {
        [
            &u32::try_from(content.len() + 8)
                .expect("a small atom")
                .to_be_bytes(),
            kind,
            content,
        ]
        .concat()
    };
    let mut header = [0, TAKEN, TAKEN, 1, seconds].map(u32::to_be_bytes).concat();
    header.resize(100, 0);
    let video = [
        atom(b"ftyp", b"isom\0\0\0\0isommp42"),
        atom(b"moov", &atom(b"mvhd", &header)),
        atom(b"mdat", &noise),
    ];
    [
        ("png", photo),
        ("dng", [tiff(true), noise].concat()),
        ("mp4", video.concat()),
    ]
}

/// EXIF with a camera and a capture time.
pub(crate) fn tiff(is_dng: bool) -> Vec<u8> {
    // Each entry has a tag, a type, a count, and a value or its offset.
    let directory = |entries: &[(u16, u16, u32, u32)]| {
        let mut bytes = vec![u8::try_from(entries.len()).expect("a few entries"), 0];
        for (tag, kind, count, value) in entries {
            bytes.extend([tag, kind].map(|short| short.to_le_bytes()).concat());
            bytes.extend([count, value].map(|long| long.to_le_bytes()).concat());
        }
        bytes.resize(46, 0);
        bytes
    };
    let first = [
        (0x110, 2, 5, 127),
        (0x8769, 4, 1, 54),
        (0xc612, 1, 4, 0x401),
    ];
    [
        &b"II*\0\x08\0\0\0"[..],
        &directory(&first[..2 + usize::from(is_dng)]),
        &directory(&[(0x9003, 2, 20, 100), (0x9011, 2, 7, 120)]),
        b"2019:07:12 10:20:30\0+00:00\0Acme\0",
    ]
    .concat()
}

/// An XMP sidecar with one property of the namespaces `xmp`, `exif` or `dc`.
#[must_use]
pub fn sidecar(property: &str, value: &str) -> Vec<u8> {
    let text = format!(
        r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
        <rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:exif="http://ns.adobe.com/exif/1.0/"
        xmlns:dc="http://purl.org/dc/elements/1.1/" {property}="{value}"/></rdf:RDF></x:xmpmeta>"#
    );
    text.into_bytes()
}

/// A PNG of [`small`] with XMP inside.
#[must_use]
pub fn with_xmp(png: &[u8], xmp: &[u8]) -> Vec<u8> {
    let mut bytes = png[..33].to_vec();
    chunk(
        &mut bytes,
        *b"iTXt",
        &[b"XML:com.adobe.xmp\0\0\0\0\0", xmp].concat(),
    );
    [&bytes, &png[33..]].concat()
}

/// Writes a file, and the folders above it.
pub fn put(path: &std::path::Path, bytes: &[u8]) {
    std::fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
    std::fs::write(path, bytes).expect("a file");
}

/// Replaces a folder by a ZIP file of it.
pub fn zip(folder: &std::path::Path) -> std::path::PathBuf {
    let zip = folder.with_extension("zip");
    crate::library::ran(
        std::process::Command::new("python3")
            .args(["-m", "zipfile", "-c"])
            .args([&zip, folder]),
    )
    .succeeded();
    std::fs::remove_dir_all(folder).expect("the folder is deleted");
    zip
}

/// Writes an SQLite database.
pub fn database(path: &std::path::Path, sql: &str) {
    put(path, &[]);
    let script = "import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])";
    crate::library::ran(
        std::process::Command::new("python3")
            .args(["-c", script])
            .arg(path)
            .arg(sql),
    )
    .succeeded();
}

/// A red HEIC photo of 128 × 96 pixels, whose bytes differ for each number. Its inner picture is `missing`, `wrong`
/// (blue), or `turned` (blue and upright). `heif-enc -t 64` made the files, and two references were then exchanged.
pub fn heic(inner: &str, number: u64) -> Vec<u8> {
    let photo: &[u8] = match inner {
        "wrong" => include_bytes!("heic/wrong.heic"),
        "turned" => include_bytes!("heic/turned.heic"),
        _ => include_bytes!("heic/missing.heic"),
    };
    [photo, b"\0\0\0\x10free", &number.to_be_bytes()].concat()
}
