//! Remembers which original was at each path when it was last imported, so that a file is recognised after a change.
//!
//! When a program writes a star into `Pictures/IMG_1.jpg`, the file gets a new hash. This list says which photo came
//! from that path, so `versions.rs` can make the file a version of that photo and not a second photo.
//!
//! Paths mean nothing on other devices, so the list is a log on this device. If the log is lost, photos are matched by
//! their names and folders instead.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FileValues};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::stores::in_place::{PathKey, key_of};
use kinfolio_stores::FileState;
use parking_lot::{MappedMutexGuard, Mutex, MutexGuard};
use sha2::{Digest, Sha256};

/// What was at a path when it was last imported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Source {
    pub(crate) id: FileHash,
    /// The [`sidecar_fingerprint`] of the file's sidecars.
    pub(crate) sidecar: u64,
    /// The [`values_fingerprint`] of the values in the file and its sidecars.
    pub(crate) values: u64,
}

/// A record of the log: the key of a path, what was there, and the path as text.
type Entry = (PathKey, Source, Box<str>);

/// The list of one library. It is read when it is first needed.
#[derive(Default)]
pub(crate) struct Sources(Mutex<Option<List>>);

struct List {
    by_path: HashMap<PathKey, Source>,
    /// The last path from which each original was imported. The text is empty if the path is not valid UTF-8.
    paths: HashMap<FileHash, Box<str>>,
    /// The first path of each original that was imported more than once. Shortening the log loses these.
    first_paths: HashMap<FileHash, Box<str>>,
    log: AppendLog,
}

impl Sources {
    /// What was at `path` when it was last imported.
    pub(crate) fn at(&self, layout: &Layout, path: &PathKey) -> Result<Option<Source>> {
        Ok(self.list(layout)?.by_path.get(path).copied())
    }

    /// Whether an original has come from a known path.
    pub(crate) fn has(&self, layout: &Layout, id: &FileHash) -> Result<bool> {
        Ok(self.list(layout)?.paths.contains_key(id))
    }

    /// Where an original was imported from last.
    pub(crate) fn path_of(&self, layout: &Layout, id: &FileHash) -> Result<Option<PathBuf>> {
        let list = self.list(layout)?;
        let path = list.paths.get(id).filter(|path| !path.is_empty());
        Ok(path.map(|path| Path::new(&**path).to_owned()))
    }

    /// The first and the last path from which an original was imported.
    pub(crate) fn paths_of(&self, layout: &Layout, id: &FileHash) -> Result<Vec<PathBuf>> {
        let list = self.list(layout)?;
        let both = [&list.first_paths, &list.paths]
            .into_iter()
            .filter_map(|paths| paths.get(id));
        Ok(both.map(|path| Path::new(&**path).to_owned()).collect())
    }

    /// Notes durably what is at some paths. It blocks.
    pub(crate) fn note(&self, layout: &Layout, sources: &[(PathBuf, Source)]) -> Result<()> {
        if sources.is_empty() {
            return Ok(());
        }
        let mut list = self.list(layout)?;
        let entry = |(path, source): &(PathBuf, Source)| {
            (
                key_of(path),
                *source,
                Box::from(path.to_str().unwrap_or_default()),
            )
        };
        let entries: Vec<Entry> = sources.iter().map(entry).collect();
        let records = entries
            .iter()
            .map(|(key, source, path)| encode(key, source, path));
        list.log.append(records)?;
        for (key, source, path) in entries {
            list.by_path.insert(key, source);
            if let Some(before) = list.paths.insert(source.id, path) {
                list.first_paths.entry(source.id).or_insert(before);
            }
        }
        Ok(())
    }

    fn list(&self, layout: &Layout) -> Result<MappedMutexGuard<'_, List>> {
        let mut list = self.0.lock();
        let read = match list.take() {
            Some(list) => list,
            None => List::read(layout)?,
        };
        Ok(MutexGuard::map(list, |list| list.insert(read)))
    }
}

impl List {
    /// Reads the log, and shortens it if most of it is outdated.
    fn read(layout: &Layout) -> Result<Self> {
        let mut by_path = HashMap::new();
        let mut paths = HashMap::new();
        let mut first_paths = HashMap::new();
        let mut count = 0;
        let take = |record: &[u8]| {
            count += 1;
            if let Some((key, source, path)) = decode(record) {
                by_path.insert(key, source);
                if let Some(before) = paths.insert(source.id, path) {
                    first_paths.entry(source.id).or_insert(before);
                }
            }
        };
        let mut log = AppendLog::open(layout.sources(), take, || Ok(()))?;
        let records = by_path
            .iter()
            .map(|(key, source)| encode(key, source, &paths[&source.id]));
        if count > 2 * by_path.len()
            && let Err(error) = log.replace(records)
        {
            tracing::warn!(%error, "the list of imported paths stays longer than it has to be");
        }
        Ok(Self {
            by_path,
            paths,
            first_paths,
            log,
        })
    }
}

fn encode(key: &PathKey, source: &Source, path: &str) -> Vec<u8> {
    let sidecar = source.sidecar.to_le_bytes();
    let values = source.values.to_le_bytes();
    [&key[..], &source.id.0, &sidecar, &values, path.as_bytes()].concat()
}

fn decode(record: &[u8]) -> Option<Entry> {
    let (key, rest) = record.split_first_chunk()?;
    let (id, rest) = rest.split_first_chunk()?;
    let (sidecar, rest) = rest.split_first_chunk()?;
    let (values, path) = rest.split_first_chunk()?;
    let source = Source {
        id: FileHash(*id),
        sidecar: u64::from_le_bytes(*sidecar),
        values: u64::from_le_bytes(*values),
    };
    Some((*key, source, str::from_utf8(path).ok()?.into()))
}

/// A number that changes when one of a file's sidecars is written, whatever their order. It is 0 without sidecars.
///
/// The number is stored and depends on the `Debug` output of [`FileState`]. If that output changes, all sidecars count
/// as changed.
pub(crate) fn sidecar_fingerprint(states: impl IntoIterator<Item = FileState>) -> u64 {
    let fingerprints = states
        .into_iter()
        .map(|state| fingerprint(&format!("{state:?}")));
    fingerprints.fold(0, u64::wrapping_add)
}

/// A number that changes with the values in a file and its sidecar. It is 0 without a sidecar. The capture time counts
/// as the camera's clock showed it, so the time zone makes no difference.
pub(crate) fn values_fingerprint(values: &FileValues) -> u64 {
    if !values.has_sidecar {
        return 0;
    }
    let texts = (&values.tags, &values.people, &values.caption, &values.title);
    let taken = values.taken.map(|at| at.wall_ms);
    let position = values.position.map(|at| (at.lat, at.lon));
    let all = (texts, values.rating, values.favorite, taken, position);
    fingerprint(&format!("{all:?}"))
}

/// Hashes `text` to a number that is never 0, because 0 stands for "no sidecar".
fn fingerprint(text: &str) -> u64 {
    let hash = Sha256::digest(text);
    u64::from_le_bytes(std::array::from_fn(|at| hash[at])).max(1)
}
