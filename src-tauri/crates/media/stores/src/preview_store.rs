//! The store of previews: `ROOT/thumbs/aa/bb/<hex>-256.jpg` and `-1080.jpg`.
//!
//! Durability: a file is either complete or missing, because it is written under another name and then renamed.
//! Nothing is synced, because every preview can be rebuilt from its original. [`PreviewStore::ensure`] does this if one
//! is missing or damaged, and [`PreviewStore::renew`] if an earlier version drew it differently.

mod drawing;
mod versions;
mod whole;

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bytes::Bytes;
use kinfolio_common::files::{self, ignore_missing, is_disk_full};
use kinfolio_formats::names::escaped_path;
use kinfolio_metadata::{FileHash, Metadata};
use kinfolio_pixels::preview::{LARGE_PX, Previews, Renderer, SMALL_PX, jpeg_dimensions};
use kinfolio_pixels::source::Source;
use thiserror::Error;

use crate::original_store::{OriginalError, OriginalStore};
use crate::redraw;

const PREVIEWS: &str = "thumbs";

/// The revision of the rules by which previews are drawn. It is part of their addresses, because browsers keep each of
/// these for a year. The first released version had revision 1. If you increase it, say in
/// `redraw::is_drawn_differently` which previews change.
pub const PREVIEW_REVISION: u8 = 4;

/// The file in [`PREVIEWS`] with the revision of all previews, and up to which block of the ledger.
const RENEWED: &str = "renewed";

/// The size of a preview.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PreviewSize {
    /// Longest edge 256 px: the timeline.
    Small,
    /// Longest edge 1080 px: the viewer.
    Large,
}

impl PreviewSize {
    /// Longest edge in pixels.
    pub fn px(self) -> u32 {
        match self {
            Self::Small => SMALL_PX,
            Self::Large => LARGE_PX,
        }
    }

    /// The size with this longest edge.
    pub fn from_px(px: u32) -> Option<Self> {
        [Self::Small, Self::Large]
            .into_iter()
            .find(|size| size.px() == px)
    }
}

/// Why a preview is not available.
#[derive(Debug, Error)]
pub enum PreviewError {
    /// The file has no preview, because it is not an image or cannot be decoded.
    #[error("{id} has no preview: {reason}")]
    NoPreview {
        /// The original's id.
        id: FileHash,
        /// The reason, for the user.
        reason: String,
    },
    /// The original could not be read.
    #[error(transparent)]
    Original(#[from] OriginalError),
    /// The library's disk is full.
    #[error("the disk that holds the library is full ({path}); free some space")]
    DiskFull {
        /// The file that was being written.
        path: String,
    },
    /// An operation in the folder of previews failed.
    #[error("cannot use the previews at {path}: {source}")]
    Io {
        /// The file or folder.
        path: String,
        /// The system's error.
        source: io::Error,
    },
}

impl PreviewError {
    fn io(path: &Path, source: io::Error) -> Self {
        let path = escaped_path(path);
        if is_disk_full(&source) {
            Self::DiskFull { path }
        } else {
            Self::Io { path, source }
        }
    }
}

/// The previews of a library; clones share them.
#[derive(Debug, Clone)]
pub struct PreviewStore {
    dir: PathBuf,
    renderer: Arc<Renderer>,
    recent: Arc<drawing::Recent>,
    /// Whether all previews have the current revision.
    is_current: Arc<AtomicBool>,
}

/// What [`PreviewStore::renew`] has done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Renewed {
    /// The previews are as this version draws them.
    Current,
    /// They were missing or different, and were drawn again.
    Drawn,
    /// They are missing, and so is the original.
    Missing,
}

impl PreviewStore {
    /// Opens or creates `root/thumbs`, and deletes incomplete files of an earlier process.
    pub fn open(root: &Path) -> Result<Self, PreviewError> {
        let dir = root.join(PREVIEWS);
        let is_new = !dir.exists();
        fs::create_dir_all(&dir).map_err(|source| PreviewError::io(&dir, source))?;
        for entry in fs::read_dir(&dir).map_err(|source| PreviewError::io(&dir, source))? {
            let path = entry
                .map_err(|source| PreviewError::io(&dir, source))?
                .path();
            if path
                .extension()
                .is_some_and(|extension| extension == "part")
            {
                files::remove_file(&path).map_err(|source| PreviewError::io(&path, source))?;
            }
        }
        let store = Self {
            dir,
            renderer: Arc::default(),
            recent: Arc::default(),
            is_current: Arc::default(),
        };
        let is_current = is_new || store.renewed_to().is_some();
        store.is_current.store(is_current, Ordering::Relaxed);
        Ok(store)
    }

    /// Whether all previews are as this version draws them. Otherwise, some are still being renewed after an update.
    pub fn is_current(&self) -> bool {
        self.is_current.load(Ordering::Relaxed)
    }

    /// Up to which block of the ledger the photos have current previews. `None` after an update.
    pub fn renewed_to(&self) -> Option<u64> {
        let text = fs::read_to_string(self.dir.join(RENEWED)).ok()?;
        let (revision, height) = text.trim().split_once(' ')?;
        let height = height.parse().ok()?;
        (revision.parse() == Ok(PREVIEW_REVISION)).then_some(height)
    }

    /// Notes that photos up to this block have current previews.
    pub fn note_renewed(&self, height: u64) -> Result<(), PreviewError> {
        let path = self.dir.join(RENEWED);
        let text = format!("{PREVIEW_REVISION} {height}\n");
        self.write(&path, text.as_bytes())
            .map_err(|source| PreviewError::io(&path, source))?;
        self.is_current.store(true, Ordering::Relaxed);
        Ok(())
    }

    /// The folder with the previews.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// The path of a preview, whether or not it exists.
    pub fn path(&self, id: &FileHash, size: PreviewSize) -> PathBuf {
        below(&self.dir, id, size)
    }

    /// The stored preview; `None` if it is missing or damaged.
    pub fn get(&self, id: &FileHash, size: PreviewSize) -> Result<Option<Bytes>, PreviewError> {
        let path = self.path(id, size);
        match fs::read(&path) {
            // A power failure can leave an empty or partly written file, and a faulty disk can return anything.
            Ok(jpeg) => Ok(is_whole(&jpeg).then(|| jpeg.into())),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(source) => Err(PreviewError::io(&path, source)),
        }
    }

    /// Deletes the existing previews of an original.
    pub fn remove(&self, id: &FileHash) -> Result<(), PreviewError> {
        let sizes = [PreviewSize::Small, PreviewSize::Large];
        let paths = sizes.map(|size| self.path(id, size));
        for path in paths.into_iter().chain(self.whole_paths(id)) {
            ignore_missing(files::remove_file(&path))
                .map_err(|error| PreviewError::io(&path, error))?;
        }
        Ok(())
    }

    /// Stores both previews of an original.
    pub fn put(&self, id: &FileHash, previews: &Previews) -> Result<(), PreviewError> {
        for (size, jpeg) in [
            (PreviewSize::Small, &previews.small),
            (PreviewSize::Large, &previews.large),
        ] {
            let path = self.path(id, size);
            self.write(&path, &sealed(jpeg))
                .map_err(|source| PreviewError::io(&path, source))?;
        }
        Ok(())
    }

    /// Gives an original the previews of another one that looks the same. Returns whether that had them.
    pub fn share(&self, from: &FileHash, to: &FileHash) -> bool {
        let share = |size| {
            let jpeg = self.get(from, size).ok()??;
            let path = self.path(to, size);
            fs::create_dir_all(path.parent()?).ok()?;
            // Previews are replaced and never changed, so two can be one file.
            fs::hard_link(self.path(from, size), &path)
                .or_else(|_| self.write(&path, &jpeg))
                .ok()
        };
        self.is_current()
            && share(PreviewSize::Small)
                .and(share(PreviewSize::Large))
                .is_some()
    }

    /// Stores a preview that another device made, if it is valid. Returns whether it was.
    pub fn keep(
        &self,
        id: &FileHash,
        size: PreviewSize,
        jpeg: &[u8],
    ) -> Result<bool, PreviewError> {
        let fits = is_whole(jpeg) && fits(jpeg, size);
        if fits {
            let path = self.path(id, size);
            self.write(&path, jpeg)
                .map_err(|source| PreviewError::io(&path, source))?;
        }
        Ok(fits)
    }

    /// Returns the preview, and rebuilds it from the original if it is missing or damaged. This takes as long as
    /// decoding the original, so call it only where blocking is allowed. `orientation` returns that of the photo's
    /// record, which a sidecar may have changed.
    pub fn ensure(
        &self,
        id: &FileHash,
        size: PreviewSize,
        originals: &OriginalStore,
        orientation: impl FnOnce() -> u8,
    ) -> Result<Bytes, PreviewError> {
        if let Some(jpeg) = self.get(id, size)? {
            return Ok(jpeg);
        }
        let drawing = self.drawing(id, originals, orientation())?;
        self.get(id, size)?.ok_or_else(|| PreviewError::NoPreview {
            id: *id,
            reason: match drawing.warning {
                Some(said) => said.to_string().replacen("no preview: ", "", 1),
                None => "it is not a picture".to_owned(),
            },
        })
    }

    /// Up to `count` frames from all over a video, as large previews. They are not stored. Blocks like
    /// [`PreviewStore::ensure`].
    pub fn frames(&self, video: &Path, duration_ms: u64, count: u64) -> Vec<Vec<u8>> {
        let times = (0..count).map(|part| duration_ms / (2 * count) * (2 * part + 1));
        times
            .map_while(|at_ms| self.renderer.frame(video, at_ms))
            .collect()
    }

    /// Draws the previews again if they are missing, or if an earlier version drew them differently. Blocks like
    /// [`PreviewStore::ensure`].
    pub fn renew(
        &self,
        id: &FileHash,
        originals: &OriginalStore,
        recorded: &Metadata,
    ) -> Result<Renewed, PreviewError> {
        let small = self.get(id, PreviewSize::Small)?;
        let has_large = self.path(id, PreviewSize::Large).is_file();
        let length = originals.len(id)?;
        if let Some(small) = small.filter(|_| has_large) {
            let is_different = |length| {
                let mut source = Source::new(&originals.path(id), length, None);
                redraw::is_drawn_differently(revision(&small), &recorded.mime, &mut source)
            };
            if revision(&small) >= PREVIEW_REVISION || !length.is_some_and(is_different) {
                return Ok(Renewed::Current);
            }
        } else if length.is_none() {
            return Ok(Renewed::Missing);
        }
        Ok(
            if self
                .draw(id, originals, recorded.orientation)?
                .thumbhash
                .is_empty()
            {
                // The old preview is better than none.
                Renewed::Current
            } else {
                Renewed::Drawn
            },
        )
    }

    /// What draws the previews of this store.
    pub fn renderer(&self) -> &Renderer {
        &self.renderer
    }

    fn write(&self, path: &Path, jpeg: &[u8]) -> io::Result<()> {
        if let Some(parent) = path.parent() {
            fs::create_dir_all(parent)?;
        }
        let mut file = files::temporary(&self.dir, "", ".part")?;
        file.write_all(jpeg)?;
        files::keep(file.into_temp_path(), path)
    }
}

/// Damaged previews below `root`, with their relative paths. This writes nothing. Missing previews are not included;
/// they are rebuilt on the next access.
pub fn damaged(
    root: &Path,
    ids: impl IntoIterator<Item = FileHash>,
) -> impl Iterator<Item = (FileHash, PathBuf)> {
    let dir = root.join(PREVIEWS);
    let sizes = [PreviewSize::Small, PreviewSize::Large];
    let previews = ids.into_iter().flat_map(move |id| {
        sizes.map(|size| {
            (
                id,
                below(Path::new(PREVIEWS), &id, size),
                below(&dir, &id, size),
            )
        })
    });
    previews.filter_map(|(id, name, path)| match fs::read(&path) {
        Ok(jpeg) => (!is_whole(&jpeg)).then_some((id, name)),
        Err(error) => (error.kind() != io::ErrorKind::NotFound).then_some((id, name)),
    })
}

/// The path of a preview in the store's folder.
fn below(dir: &Path, id: &FileHash, size: PreviewSize) -> PathBuf {
    dir.join(format!("{}-{}.jpg", id.key(), size.px()))
}

/// The first bytes of a preview: the start of a JPEG, and the start of a 12-byte comment.
const SEAL: [u8; 14] = *b"\xFF\xD8\xFF\xFE\0\x0Ekinfolio";

/// Length of this start with the rest of the comment: the CRC-32C of everything after it.
const SEALED_BYTES: usize = SEAL.len() + 4;

/// A comment with the revision, which follows the checksum. The first released version did not write it.
const REVISION: [u8; 12] = *b"\xFF\xFE\0\x0Brendered";

/// Adds a checksum to a JPEG, in a comment at its start, to detect damage. Another comment has the revision.
fn sealed(jpeg: &[u8]) -> Vec<u8> {
    let picture = jpeg.get(2..).unwrap_or_default();
    let rest = [REVISION.as_slice(), &[PREVIEW_REVISION], picture].concat();
    let sum = crc32c::crc32c(&rest).to_be_bytes();
    [SEAL.as_slice(), &sum, &rest].concat()
}

/// The revision of the rules by which a stored preview was drawn.
fn revision(jpeg: &[u8]) -> u8 {
    let rest = jpeg.get(SEALED_BYTES..).unwrap_or_default();
    let noted = rest
        .strip_prefix(REVISION.as_slice())
        .and_then(<[u8]>::first);
    noted.copied().unwrap_or(1)
}

/// Whether a preview matches its checksum.
fn is_whole(jpeg: &[u8]) -> bool {
    let Some((head, rest)) = jpeg.split_at_checked(SEALED_BYTES) else {
        return false;
    };
    head == [SEAL.as_slice(), &crc32c::crc32c(rest).to_be_bytes()].concat()
}

/// Whether the header of a JPEG has at most the dimensions of a preview of this size.
fn fits(jpeg: &[u8], size: PreviewSize) -> bool {
    jpeg_dimensions(jpeg).is_some_and(|(width, height)| width.max(height) <= size.px())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_flipped_bit_or_missing_byte_in_a_preview_is_detected() {
        let folder = tempfile::tempdir().unwrap();
        let store = PreviewStore::open(folder.path()).unwrap();
        let jpeg = {
            let picture =
                image::RgbImage::from_fn(16, 12, |x, y| image::Rgb([x as u8, y as u8, 9]));
            let mut bytes = io::Cursor::new(Vec::new());
            picture
                .write_to(&mut bytes, image::ImageFormat::Jpeg)
                .unwrap();
            bytes.into_inner()
        };
        let id = FileHash([7; 32]);
        let previews = Previews {
            small: jpeg.clone(),
            large: jpeg.clone(),
        };
        store.put(&id, &previews).unwrap();
        let kept = store.get(&id, PreviewSize::Small).unwrap().unwrap();
        let shown = image::load_from_memory(&kept).unwrap().to_rgb8();
        assert_eq!(shown, image::load_from_memory(&jpeg).unwrap().to_rgb8());
        assert!(store.keep(&id, PreviewSize::Large, &kept).unwrap());
        assert!(!store.keep(&id, PreviewSize::Large, &jpeg).unwrap());
        assert_eq!((revision(&kept), revision(&jpeg)), (PREVIEW_REVISION, 1));

        let path = store.path(&id, PreviewSize::Small);
        for at in 0..kept.len() {
            let mut flipped = kept.to_vec();
            flipped[at] ^= 1 << (at % 8);
            fs::write(&path, &flipped).unwrap();
            assert!(
                store.get(&id, PreviewSize::Small).unwrap().is_none(),
                "{at}"
            );
            fs::write(&path, &kept[..at]).unwrap();
            assert!(
                store.get(&id, PreviewSize::Small).unwrap().is_none(),
                "{at}"
            );
        }
    }
}
