//! Generates photos for demos, screenshots and benchmarks: landscapes with realistic EXIF data. The same seed gives
//! the same files. This module does not depend on the library.

pub mod mess;
mod scene;
mod tags;

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};

use kinfolio_formats::names::escaped_path;
use kinfolio_pixels::preview::encode_rgb;
use parking_lot::Mutex;
use thiserror::Error;

/// Options for generated photos.
#[derive(Debug, Clone, Copy)]
pub struct SampleOptions {
    /// Number of photos.
    pub count: u64,
    /// Seed of the random generator.
    pub seed: u64,
    /// Approximate number of pixels per photo: 1,920,000 is 1600 × 1200.
    pub pixels: u64,
    /// JPEG quality, 1 to 100.
    pub quality: i32,
}

impl SampleOptions {
    /// Options for small photos (1600 × 1200), which are fast to generate.
    pub fn new(count: u64, seed: u64) -> Self {
        Self {
            count,
            seed,
            pixels: 1600 * 1200,
            quality: 88,
        }
    }
}

/// Why no photos were generated.
#[derive(Debug, Error)]
pub enum SampleError {
    /// A file or folder could not be written.
    #[error("cannot write the sample photos to {path}: {source}")]
    Write {
        /// The file or folder.
        path: String,
        /// The system's error.
        source: io::Error,
    },
    /// A photo could not be encoded.
    #[error("cannot encode the sample photo {name}: {reason}")]
    Encode {
        /// The photo's name.
        name: String,
        /// The reason.
        reason: String,
    },
}

/// Writes photos to `dir`, using all cores; returns their total size in bytes.
pub fn generate(dir: &Path, options: &SampleOptions) -> Result<u64, SampleError> {
    write_all(dir, options.count, |n| photo(n, options))
}

/// Writes the files that `make` returns for the numbers below `count`.
fn write_all(
    dir: &Path,
    count: u64,
    make: impl Fn(u64) -> Result<(PathBuf, Vec<u8>), SampleError> + Sync,
) -> Result<u64, SampleError> {
    let next = AtomicU64::new(0);
    let bytes = AtomicU64::new(0);
    let failed = Mutex::new(None);
    let workers = std::thread::available_parallelism().map_or(2, std::num::NonZero::get);
    std::thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(|| {
                loop {
                    let n = next.fetch_add(1, Ordering::Relaxed);
                    if n >= count {
                        return;
                    }
                    match make(n).and_then(|(path, content)| write(&dir.join(path), &content)) {
                        Ok(size) => bytes.fetch_add(size, Ordering::Relaxed),
                        Err(error) => {
                            next.store(count, Ordering::Relaxed);
                            failed.lock().get_or_insert(error);
                            return;
                        }
                    };
                }
            });
        }
    });
    failed.lock().take().map_or(Ok(bytes.into_inner()), Err)
}

/// One photo: its relative path and its content.
pub fn photo(n: u64, options: &SampleOptions) -> Result<(PathBuf, Vec<u8>), SampleError> {
    let story = tags::Story::invent(n, options);
    let path = story.path();
    let failed = |reason: String| SampleError::Encode {
        name: escaped_path(&path),
        reason,
    };
    let picture = scene::paint(&story, options.pixels).map_err(failed)?;
    let jpeg = encode_rgb(
        &picture.data,
        picture.width,
        picture.height,
        options.quality,
    )
    .map_err(|error| failed(error.to_string()))?;
    let exif = story
        .exif(picture.width as u32, picture.height as u32)
        .map_err(|error| failed(error.to_string()))?;
    Ok((path, with_exif(&jpeg, &exif)))
}

fn write(path: &Path, content: &[u8]) -> Result<u64, SampleError> {
    let failed = |source| SampleError::Write {
        path: escaped_path(path),
        source,
    };
    if let Some(parent) = path.parent() {
        fs::create_dir_all(parent).map_err(failed)?;
    }
    fs::write(path, content).map_err(failed)?;
    Ok(content.len() as u64)
}

/// Inserts an EXIF block (at most 64 KB) after the start of a JPEG.
pub(crate) fn with_exif(jpeg: &[u8], exif: &[u8]) -> Vec<u8> {
    let length = (exif.len() + 8) as u16;
    let mut out = Vec::with_capacity(jpeg.len() + exif.len() + 10);
    out.extend_from_slice(&jpeg[..2]);
    out.extend_from_slice(&[0xFF, 0xE1]);
    out.extend_from_slice(&length.to_be_bytes());
    out.extend_from_slice(b"Exif\0\0");
    out.extend_from_slice(exif);
    out.extend_from_slice(&jpeg[2..]);
    out
}

/// Reproducible pseudo-random numbers: splitmix64 (Steele, Lea, Flood: Fast Splittable Pseudorandom Number
/// Generators, 2014).
#[derive(Debug, Clone)]
struct Prng(u64);

impl Prng {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        z ^ (z >> 31)
    }

    /// 0 ≤ x < 1.
    fn unit(&mut self) -> f64 {
        (self.next() >> 11) as f64 / (1u64 << 53) as f64
    }

    fn between(&mut self, low: f64, high: f64) -> f64 {
        low + (high - low) * self.unit()
    }

    fn below(&mut self, n: usize) -> usize {
        (self.next() % n as u64) as usize
    }

    fn pick<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        &from[self.below(from.len())]
    }

    fn chance(&mut self, probability: f64) -> bool {
        self.unit() < probability
    }
}
