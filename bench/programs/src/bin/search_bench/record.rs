//! Generates the photos of an imaginary household: names, dates, positions and cameras. The `n`-th
//! photo of a seed is always the same. Does not know ledgers or indexes.

use std::collections::BTreeMap;

use kinfolio_bench::prng::Prng;
use kinfolio_library::catalog::{
    Exposure, FileHash, ImportId, Kind, Metadata, PhotoAdded, Position, READING_REVISION, Taken,
    TakenSource, WallTime,
};

/// Photos of one event: one town, a few hours, a few tags, one or two cameras.
const OCCASION_PHOTOS: u64 = 40;

/// Number of caption words generated from syllables, in addition to the real ones.
const MADE_WORDS: usize = 3_000;

/// From 2005-01-01 to 2025-01-01, in milliseconds.
const TAKEN_MS: std::ops::Range<i64> = 1_104_537_600_000..1_735_689_600_000;

/// The month with a crowd of photos: July 2016.
const CROWDED_MS: std::ops::Range<i64> = 1_467_331_200_000..1_470_009_600_000;

const WORDS: [&str; 48] = [
    "beach",
    "sunset",
    "birthday",
    "garden",
    "dinner",
    "mountain",
    "river",
    "snow",
    "market",
    "castle",
    "harbour",
    "forest",
    "bridge",
    "concert",
    "wedding",
    "puppy",
    "picnic",
    "island",
    "museum",
    "kitchen",
    "balcony",
    "train",
    "breakfast",
    "waterfall",
    "evening",
    "morning",
    "friends",
    "cousins",
    "grandma",
    "grandpa",
    "school",
    "football",
    "bicycle",
    "camping",
    "lighthouse",
    "village",
    "church",
    "rainbow",
    "storm",
    "window",
    "playground",
    "carnival",
    "fireworks",
    "christmas",
    "easter",
    "pumpkin",
    "sailing",
    "hiking",
];

const NAMES: [&str; 32] = [
    "Anna", "Ben", "Clara", "David", "Emma", "Felix", "Greta", "Hugo", "Ida", "Jonas", "Klara",
    "Leo", "Maria", "Nils", "Olga", "Paul", "Rosa", "Simon", "Tilda", "Ulrich", "Vera", "Willem",
    "Yara", "Zoe", "Marta", "Luis", "Sofia", "Mateo", "Hanna", "Oskar", "Lena", "Emil",
];

/// Make, model, lens, and whether it records positions.
const CAMERAS: [(&str, &str, &str, bool); 12] = [
    (
        "Apple",
        "iPhone 11",
        "iPhone 11 back dual wide camera 4.25mm f/1.8",
        true,
    ),
    (
        "Apple",
        "iPhone 14 Pro",
        "iPhone 14 Pro back triple camera 6.86mm f/1.78",
        true,
    ),
    (
        "Google",
        "Pixel 7",
        "Pixel 7 back camera 6.81mm f/1.85",
        true,
    ),
    ("samsung", "SM-G991B", "", true),
    ("NIKON CORPORATION", "NIKON D70", "18-70mm f/3.5-4.5", false),
    ("NIKON CORPORATION", "NIKON D750", "24-120mm f/4", false),
    (
        "Canon",
        "Canon EOS 80D",
        "EF-S18-135mm f/3.5-5.6 IS USM",
        false,
    ),
    ("Canon", "Canon PowerShot A620", "", false),
    ("SONY", "ILCE-7M3", "FE 24-105mm F4 G OSS", false),
    ("FUJIFILM", "X-T30", "XF18-55mmF2.8-4 R LM OIS", false),
    ("Panasonic", "DMC-TZ61", "", true),
    (
        "OLYMPUS IMAGING CORP.",
        "E-M5",
        "OLYMPUS M.12-40mm F2.8",
        false,
    ),
];

/// The data that all photos of a seed share.
pub(crate) struct World {
    seed: u64,
    /// Number of photos taken in the crowded month.
    crowd: u64,
    /// Real towns, from GeoNames, CC BY 4.0.
    towns: Vec<(f64, f64)>,
    words: Vec<String>,
    tags: Vec<String>,
    /// The holiday tag of each town.
    holidays: Vec<String>,
    albums: Vec<String>,
}

/// A random number below `below`. Smaller numbers are more frequent.
fn skewed(prng: &mut Prng, below: usize) -> usize {
    let one = prng.roll(1 << 32) as f64 / f64::from(u32::MAX);
    ((below as f64 * one * one * one) as usize).min(below - 1)
}

impl World {
    /// `crowd`: how many photos, starting with the first, were taken in one month.
    pub(crate) fn new(seed: u64, crowd: u64) -> World {
        let mut prng = Prng(seed);
        let syllables = [
            "ba", "ke", "li", "mo", "nu", "ra", "se", "ti", "vo", "wen", "dor", "gal", "pin",
            "sta", "bru",
        ];
        let made = (0..MADE_WORDS).map(|_| {
            let count = 2 + prng.roll(3);
            (0..count).map(|_| prng.pick(&syllables)).collect()
        });
        let words: Vec<String> = WORDS.map(str::to_owned).into_iter().chain(made).collect();
        let town = |line: &str| {
            let (lat, lon) = line.split_once(' ')?;
            Some((lat.parse().ok()?, lon.parse().ok()?))
        };
        let towns: Vec<(f64, f64)> = include_str!("towns.txt").lines().filter_map(town).collect();
        let holidays = towns.iter().map(|&(lat, lon)| {
            let shown = kinfolio_places::place(lat, lon)
                .name(None)
                .unwrap_or_default();
            let mut parts = shown.split(", ").collect::<Vec<_>>();
            parts.reverse();
            format!("holiday/{}", parts.join("/"))
        });
        let family = NAMES.iter().map(|name| format!("family/{name}"));
        let occasions = WORDS.iter().map(|word| format!("occasion/{word}"));
        let plain = words.iter().skip(WORDS.len()).take(120).cloned();
        World {
            seed,
            crowd,
            holidays: holidays.collect(),
            tags: family.chain(occasions).chain(plain).collect(),
            albums: (2005..2025)
                .flat_map(|year| ["Summer", "Christmas", "Best of"].map(|s| format!("{s} {year}")))
                .collect(),
            towns,
            words,
        }
    }

    fn prng(&self, n: u64, of: u64) -> Prng {
        let mut prng = Prng(self.seed ^ n.wrapping_mul(0x0100_0000_01b3) ^ of << 56);
        prng.roll(1);
        prng
    }

    /// The `n`-th photo.
    pub(crate) fn photo(&self, n: u64) -> PhotoAdded {
        let mut context = self.prng(n / OCCASION_PHOTOS, 1);
        let mut prng = self.prng(n, 2);
        let mut id = [0; 32];
        for part in id.chunks_exact_mut(8) {
            part.copy_from_slice(&prng.roll(u64::MAX).to_be_bytes());
        }
        let town = skewed(&mut context, self.towns.len());
        let begun = TAKEN_MS.start
            + context
                .roll(TAKEN_MS.end.abs_diff(TAKEN_MS.start))
                .cast_signed();
        let wall_ms = if n < self.crowd {
            CROWDED_MS.start
                + prng
                    .roll(CROWDED_MS.end.abs_diff(CROWDED_MS.start))
                    .cast_signed()
        } else {
            (begun + prng.roll(6 * 3_600_000).cast_signed()).min(TAKEN_MS.end - 1)
        };
        let own = context.roll(CAMERAS.len() as u64) as usize;
        let camera = if prng.roll(3) == 0 {
            prng.roll(CAMERAS.len() as u64) as usize
        } else {
            own
        };
        let (make, model, lens, gps) = CAMERAS[camera];
        let at = WallTime {
            wall_ms,
            offset_minutes: Some(60),
            ..WallTime::default()
        };
        let mut tags = Vec::new();
        if context.roll(10) < 4 {
            tags.push(self.holidays[town].clone());
        }
        if context.roll(10) < 3 {
            tags.push(self.tags[skewed(&mut context, self.tags.len())].clone());
        }
        for _ in 0..prng.roll(3) {
            tags.push(self.tags[skewed(&mut prng, self.tags.len())].clone());
        }
        tags.sort_unstable();
        tags.dedup();
        let album = context.roll(self.albums.len() as u64) as usize;
        let albums = if context.roll(4) == 0 {
            vec![self.albums[album].clone()]
        } else {
            Vec::new()
        };
        let mut people = Vec::new();
        if prng.roll(5) == 0 {
            people.push(NAMES[skewed(&mut prng, NAMES.len())].to_owned());
        }
        let kind = if prng.roll(20) == 0 {
            Kind::Video
        } else {
            Kind::Photo
        };
        let located = if gps {
            prng.roll(10) < 9
        } else {
            prng.roll(10) < 4
        };
        PhotoAdded {
            id: FileHash(id),
            import: ImportId((n / 5_000).to_be_bytes()),
            uploader: None,
            sender: None,
            name: self.name(n, at, &mut prng, kind),
            folder: format!("{}/{}", at.month().year, n / OCCASION_PHOTOS),
            size: 4_000_000,
            tags,
            albums,
            people,
            caption: if prng.roll(10) < 3 {
                self.caption(&mut prng)
            } else {
                String::new()
            },
            rating: if prng.roll(10) < 3 {
                1 + prng.roll(5) as u8
            } else {
                0
            },
            favorite: prng.roll(20) == 0,
            hidden: false,
            archived: false,
            fields: BTreeMap::new(),
            sidecar: Vec::new(),
            change: None,
            metadata: Metadata {
                mime: if kind == Kind::Video {
                    "video/mp4"
                } else {
                    "image/jpeg"
                }
                .to_owned(),
                kind,
                width: 4000,
                height: 3000,
                taken: Taken {
                    at,
                    source: TakenSource::ExifOriginal,
                },
                camera_make: make.to_owned(),
                camera_model: model.to_owned(),
                lens: lens.to_owned(),
                exposure: Exposure {
                    iso: (prng.roll(10) > 0).then(|| 100 << prng.roll(7)),
                    f_number: Some(2.8),
                    exposure_time_s: Some(0.005),
                    focal_length_mm: Some(35.0),
                    flash: None,
                },
                position: located.then(|| self.around(town, &mut prng)),
                orientation: 1,
                exif: (0..12)
                    .map(|n| (format!("Field{n}"), format!("a value of {n}")))
                    .collect(),
                thumbhash: vec![7; 25],
                likeness: Some(prng.roll(u64::MAX)),
                // Otherwise the library would try to read every file again while it is measured.
                revision: READING_REVISION,
                ..Metadata::default()
            },
        }
    }

    fn name(&self, n: u64, at: WallTime, prng: &mut Prng, kind: Kind) -> String {
        let end = if kind == Kind::Video { "mp4" } else { "jpg" };
        match prng.roll(4) {
            0 | 1 => format!("IMG_{:04}.{end}", n % 10_000),
            2 => format!("DSC{:05}.{end}", n % 100_000),
            _ => format!(
                "PXL_{}{:02}_{:08}.{end}",
                at.month().year,
                at.month().month,
                at.wall_ms % 86_400_000
            ),
        }
    }

    fn caption(&self, prng: &mut Prng) -> String {
        let words =
            (0..3 + prng.roll(8)).map(|_| self.words[skewed(prng, self.words.len())].as_str());
        words.collect::<Vec<_>>().join(" ")
    }

    /// A random position around a town, more often near it than far away.
    fn around(&self, town: usize, prng: &mut Prng) -> Position {
        let (lat, lon) = self.towns[town];
        let mut by = || {
            (0..4)
                .map(|_| prng.roll(20_000) as f64 / 10_000.0 - 1.0)
                .sum::<f64>()
                * 0.05
        };
        Position {
            lat: lat + by(),
            lon: lon + by(),
        }
    }
}
