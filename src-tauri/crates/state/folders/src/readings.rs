//! What imports have made of the file at each path: which original it was, or that it is damaged.
//!
//! When a program writes a star into `Pictures/IMG_1.jpg`, the file gets a new hash. The table says which photo came
//! from that path, so admission can make the file a version of that photo and not a second photo. It also lets an
//! import pass over a file that has not changed.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use kinfolio_catalog::FileHash;
use kinfolio_formats::hash::Hash;
use kinfolio_stores::FileState;

use crate::error::Result;
use crate::rows::{Imported, NO_FOLDER, Outcome, Place, Row};
use crate::table::{Decision, Record, Table};
use crate::{Folders, PathKey, key_of};

/// A file that an import has read.
#[derive(Clone, Debug, PartialEq)]
pub struct Reading {
    /// Its path.
    pub path: PathBuf,
    /// The key of that path.
    pub key: PathKey,
    /// Its length and times before it was read.
    pub state: FileState,
    /// The [`sidecar_fingerprint`] of its sidecars before they were read.
    pub sidecars: u64,
    /// What was found.
    pub imported: Imported,
}

/// A file that is a damaged form of one that was imported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DamagedFile {
    /// Its path.
    pub path: PathBuf,
    /// The good original that it was.
    pub original: FileHash,
    /// Its length and times when the damage was found.
    pub state: FileState,
    /// Whether a person has dismissed the report.
    pub is_seen: bool,
}

impl Folders {
    /// What was last imported from the path with this key.
    pub fn imported_at(&self, key: &PathKey) -> Result<Option<Imported>> {
        let table = self.whole_table()?;
        Ok(table.rows.latest(key).and_then(|row| row.imported.clone()))
    }

    /// As [`Folders::imported_at`], but only if the file had this `state` then. With `in_place`, it must also be
    /// trusted there as an original.
    pub fn imported_unchanged(
        &self,
        key: &PathKey,
        state: FileState,
        in_place: bool,
    ) -> Result<Option<Imported>> {
        let table = self.whole_table()?;
        let row = table.rows.latest(key);
        let row = row.filter(|row| row.state == state && row.outcome == Some(Outcome::Imported));
        let is_trusted = |imported: &Imported| {
            let mut entries = table.files.get(&imported.id).into_iter().flatten();
            entries.any(|entry| {
                (entry.key, entry.state, entry.decision) == (*key, state, Decision::Listed)
                    && entry.is_trusted
            })
        };
        let imported = row.and_then(|row| row.imported.clone());
        Ok(imported.filter(|imported| !in_place || is_trusted(imported)))
    }

    /// The paths from which an original was imported, the latest last. A path that is unknown is empty.
    pub fn imported_from(&self, id: FileHash) -> Result<Vec<PathBuf>> {
        let table = self.whole_table()?;
        let mut rows = Vec::from_iter(table.rows.of_original(id));
        rows.sort_by_key(|(_, row)| row.order);
        let paths = rows.into_iter().map(|(place, _)| table.path_of(place));
        let known = |path: PathBuf| Some(path).filter(|path| path.is_absolute());
        Ok(paths.map(|path| known(path).unwrap_or_default()).collect())
    }

    /// Notes durably that these files were imported.
    pub fn note_imports(&self, mut readings: Vec<Reading>) -> Result<()> {
        let table = self.whole_table()?;
        readings.retain(|file| {
            table.rows.latest(&file.key).is_none_or(|row| {
                (row.state, row.sidecars, row.outcome)
                    != (file.state, file.sidecars, Some(Outcome::Imported))
                    || row.imported.as_ref() != Some(&file.imported)
            })
        });
        drop(table);
        let mut places = Places::default();
        let mut records = Vec::new();
        for file in readings {
            records.extend(self.table.lock().without_damage(&file.key));
            let place = places.of(self, &file.path, &file.key);
            let edit = move |row: &mut Row| {
                row.set(file.state, Outcome::Imported);
                row.sidecars = file.sidecars;
                row.imported = Some(file.imported);
            };
            records.push(Record::Import(place, file.key, Box::new(edit)));
        }
        self.write(records)
    }

    /// The damaged files, sorted by their paths.
    pub fn damaged(&self) -> Vec<DamagedFile> {
        let table = self.table.lock();
        let describe = |(place, row): (&Place, &Row)| match row.outcome {
            Some(Outcome::Damaged { original, is_seen }) => Some(DamagedFile {
                path: table.path_of(place),
                original,
                state: row.state,
                is_seen,
            }),
            _ => None,
        };
        let mut files = Vec::from_iter(table.rows.damaged().filter_map(describe));
        files.sort_by(|one, other| one.path.cmp(&other.path));
        files
    }

    /// Whether the file at `path` was found damaged, and has not changed since. It blocks.
    pub fn is_damaged(&self, path: &Path) -> bool {
        if self.table.lock().rows.damaged().next().is_none() {
            return false;
        }
        let key = key_of(path);
        let noted = self
            .table
            .lock()
            .rows
            .damaged_at(&key)
            .map(|(_, row)| row.state);
        noted.is_some() && noted == path.metadata().ok().as_ref().map(FileState::of)
    }

    /// Notes that the file at `path` is a damaged form of `original`. Ransomware damages thousands, so this holds only
    /// in memory until the next change or [`Folders::save`].
    pub fn note_damage(&self, path: &Path, state: FileState, original: FileHash) -> Result<()> {
        let key = key_of(path);
        let place = Places::default().of(self, path, &key);
        let is_seen = false;
        let edit = move |row: &mut Row| row.set(state, Outcome::Damaged { original, is_seen });
        let store = self.store.lock();
        let mut records = Vec::from_iter(self.table.lock().without_damage(&key));
        records.push(Record::Row(place, key, Box::new(edit)));
        self.apply(&store, records)
    }

    /// Notes that a person has dismissed the report about these damaged files.
    pub fn dismiss_damage(&self, is_meant: impl Fn(&Path) -> bool) -> Result<()> {
        let dismiss = |row: &mut Row| {
            if let Some(Outcome::Damaged { is_seen, .. }) = &mut row.outcome {
                *is_seen = true;
            }
        };
        self.change(|table| {
            let rows = table.rows.damaged();
            let meant = rows.filter(|(place, _)| is_meant(&table.path_of(place)));
            meant
                .map(|(place, row)| Record::Row(place.clone(), row.key, Box::new(dismiss)))
                .collect()
        })
    }

    /// Forgets the damage of the files that have changed or are gone. A file whose whole directory is gone stays,
    /// because its disk may only be unplugged.
    pub fn forget_changed_damage(&self) -> Result<()> {
        let mut changed = self.damaged();
        changed.retain(|file| {
            let now = file.path.metadata().ok();
            now.as_ref().map(FileState::of) != Some(file.state)
                && file.path.parent().is_some_and(Path::is_dir)
        });
        let changed = HashMap::<_, _>::from_iter(changed.into_iter().map(|it| (it.path, it.state)));
        self.change(|table| {
            // An import may have found the file damaged again meanwhile, in its new state.
            let rows = table.rows.damaged();
            let rows =
                rows.filter(|(place, row)| changed.get(&table.path_of(place)) == Some(&row.state));
            rows.filter_map(|(_, row)| table.without_damage(&row.key))
                .collect()
        })
    }
}

impl Table {
    /// The record that ends the damage at the path with this key, if there is any.
    fn without_damage(&self, key: &PathKey) -> Option<Record> {
        let (place, _) = self.rows.damaged_at(key)?;
        let forget = |row: &mut Row| row.outcome = None;
        Some(Record::Row(place.clone(), *key, Box::new(forget)))
    }
}

/// Finds the rows for absolute paths, and remembers the result for each directory.
#[derive(Default)]
struct Places(HashMap<PathBuf, Place>);

impl Places {
    /// The row of the original that is in place at `path`, or else that in the innermost folder whose files are copied.
    fn of(&mut self, folders: &Folders, path: &Path, key: &PathKey) -> Place {
        let table = folders.table.lock();
        let entries = table.by_path.get(key).and_then(|id| table.files.get(id));
        if let Some(entry) = entries.into_iter().flatten().find(|it| it.key == *key) {
            return (entry.folder, entry.inside.clone());
        }
        drop(table);
        let directory = path.parent().unwrap_or(path);
        let (folder, inside) = self.0.entry(directory.to_owned()).or_insert_with(|| {
            let real = directory.canonicalize();
            let real = real.as_deref().unwrap_or(directory);
            let table = folders.table.lock();
            let around = table.copied.values().filter(|it| it.real.is_absolute());
            let around = around.filter_map(|it| Some((it.id, real.strip_prefix(&it.real).ok()?)));
            let innermost = around.min_by_key(|(_, inside)| inside.as_os_str().len());
            let (folder, inside) = innermost.unwrap_or((NO_FOLDER, directory));
            (folder, inside.to_owned())
        });
        (*folder, inside.join(path.file_name().unwrap_or_default()))
    }
}

/// A number that changes when one of a file's sidecars is written, whatever their order. It is 0 without sidecars.
///
/// The number is stored and depends on the `Debug` output of [`FileState`]. If that output changes, all sidecars count
/// as changed.
pub fn sidecar_fingerprint(states: impl IntoIterator<Item = FileState>) -> u64 {
    let fingerprint = |state: FileState| {
        let mut hash = Hash::default();
        hash.update(format!("{state:?}").as_bytes());
        let hash = hash.id();
        u64::from_le_bytes(std::array::from_fn(|at| hash.0[at])).max(1)
    };
    let fingerprints = states.into_iter().map(fingerprint);
    fingerprints.fold(0, u64::wrapping_add)
}
