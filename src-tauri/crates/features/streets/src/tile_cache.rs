//! The tiles that were fetched, as files. They are spread over folders that each have a share of the limit, so adding
//! one reads only a small folder.
//!
//! A file's own time says when it was last used. So the time at which a tile was fetched is in a header before it:
//! [`HEADER_MARK`] and the Unix milliseconds.

use std::path::{Path, PathBuf};
use std::{fs, io};

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_environment::now_ms;

use crate::tile_source::Tile;

const FOLDERS: u32 = 32;

/// Even an empty tile takes a block of the disk.
const FILE_BYTES_MIN: u64 = 4096;

/// No vector tile begins with this byte.
const HEADER_MARK: u8 = 0;

/// After a month a tile is fetched again, because streets change.
const FRESH_MS: i64 = 30 * 86_400_000;

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Cached {
    pub(super) bytes: Vec<u8>,
    pub(super) is_fresh: bool,
}

#[derive(Clone)]
pub(super) struct TileCache {
    pub(super) folder: PathBuf,
    pub(super) bytes_max: u64,
}

impl TileCache {
    pub(super) fn get(&self, tile: Tile) -> Option<Cached> {
        let path = self.path(tile);
        let bytes = fs::read(&path).ok()?;
        files::touch(&path);
        let (time, tile) = bytes.strip_prefix(&[HEADER_MARK])?.split_first_chunk()?;
        let fetched_ms = i64::from_be_bytes(*time);
        Some(Cached {
            bytes: tile.to_vec(),
            is_fresh: (0..FRESH_MS).contains(&now_ms().saturating_sub(fetched_ms)),
        })
    }

    /// Adds a tile, and deletes those that were not used for the longest time until it fits.
    pub(super) fn put(&self, tile: Tile, bytes: &[u8]) -> io::Result<()> {
        let path = self.path(tile);
        let bytes = [&[HEADER_MARK], &now_ms().to_be_bytes()[..], bytes].concat();
        let folder = path.parent().unwrap_or(&self.folder);
        let share = self.bytes_max / u64::from(FOLDERS);
        let Some(mut room) = share.checked_sub(FILE_BYTES_MIN.max(bytes.len() as u64)) else {
            return Ok(());
        };
        fs::create_dir_all(folder)?;
        let mut others = Vec::from_iter(files_in(folder));
        others.sort_by_key(|(_, about)| std::cmp::Reverse(about.modified().ok()));
        for (other, about) in others {
            match room.checked_sub(FILE_BYTES_MIN.max(about.len())) {
                Some(left) => room = left,
                None => ignore_missing(files::remove_file(other))?,
            }
        }
        files::replace_durably(&path, &bytes)
    }

    pub(super) fn bytes(&self) -> u64 {
        let all = (0..FOLDERS).flat_map(|number| files_in(&self.folder.join(number.to_string())));
        all.map(|(_, about)| about.len()).sum()
    }

    fn path(&self, Tile { zoom, x, y }: Tile) -> PathBuf {
        // Neighbours get different folders.
        let number = (x + 7 * y + 13 * u32::from(zoom)) % FOLDERS;
        self.folder
            .join(number.to_string())
            .join(format!("{zoom}-{x}-{y}"))
    }
}

fn files_in(folder: &Path) -> impl Iterator<Item = (PathBuf, fs::Metadata)> + use<> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.filter_map(|entry| Some((entry.path(), entry.metadata().ok()?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_stays_within_its_limit_and_keeps_the_newest_tile() {
        let folder = tempfile::tempdir().unwrap();
        let cache = TileCache {
            folder: folder.path().to_owned(),
            bytes_max: u64::from(FOLDERS) * 25_000,
        };
        for x in 0..4 * FOLDERS {
            let tile = Tile::new(10, x, 3).unwrap();
            cache.put(tile, &[x as u8; 10_000]).unwrap();
            assert_eq!(cache.get(tile).unwrap().bytes, [x as u8; 10_000]);
        }
        assert_eq!(cache.bytes(), u64::from(FOLDERS) * 2 * 10_009);
    }
}
