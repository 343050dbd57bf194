//! The rows of the table: for each path in each folder, what was there and what became of it.
//!
//! A path is named in two ways. A [`Place`] moves with its folder, and the scanner uses it. A [`PathKey`] is the same
//! for all spellings, and imports use it. If one folder lies inside another, a file has a row in each, so that both
//! folders can give it their albums. The row that was written last then answers for the key.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FileValues, FolderId};
use kinfolio_stores::FileState;
use serde::{Deserialize, Serialize};

use crate::{PathKey, key_of_real};

/// A folder, and a path inside it.
pub(crate) type Place = (FolderId, PathBuf);

/// Stands for the folder of the files that are in no listed folder, such as those that were imported one by one. Their
/// paths are absolute.
pub(crate) const NO_FOLDER: FolderId = FolderId([0; size_of::<FolderId>()]);

/// The rows of the files directly in one directory, by their names.
pub(crate) type Directory = BTreeMap<OsString, Row>;

/// For each sidecar of a file, by the sidecar's name: the values of the file together with that sidecar alone.
pub type SidecarValues = BTreeMap<String, FileValues>;

/// What is known about one path.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Row {
    pub(crate) key: PathKey,
    /// Greater for the row that was written later.
    pub(crate) order: u64,
    /// The length and times of the file that `outcome` is about.
    pub(crate) state: FileState,
    /// The [fingerprint](crate::sidecar_fingerprint) of its sidecars at that time.
    pub(crate) sidecars: u64,
    /// What became of that file. `None` if it still has to be read.
    pub(crate) outcome: Option<Outcome>,
    /// The file that was last imported from the path. It stays if a later file is left out, so that the file after that
    /// is still recognised as a version.
    pub(crate) imported: Option<Imported>,
    /// Whether the folder's own scanner has dealt with the file, and so has given it the folder's albums.
    pub(crate) is_scanned: bool,
    /// Whether the file has left the path. The row stays, because the file may turn up elsewhere with other tags.
    pub(crate) is_gone: bool,
    /// The originals that are in place at the path. An overwritten one stays until the ledger knows that. They are
    /// stored with their entries.
    #[serde(skip)]
    pub(crate) originals: Vec<FileHash>,
    /// An original that is not read from the path, although the file is a person's own: its photo was purged.
    pub(crate) known: Option<FileHash>,
}

/// What became of a file. A variant is stored by its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Outcome {
    /// The library has its photo.
    Imported,
    LeftOut(Reason),
    /// It is a damaged form of `original`. `is_seen` says that a person has dismissed the report.
    Damaged {
        original: FileHash,
        is_seen: bool,
    },
}

/// Why a file was left out. A variant is stored by its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    /// It is neither a photo nor a video.
    NoPhoto,
    /// Its photo was purged.
    Purged,
    /// It only describes another file.
    Describes,
    /// It is a damaged form of a file that was imported.
    Damaged,
}

/// What an import has found at a path.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Imported {
    /// The file's hash.
    pub id: FileHash,
    /// A fingerprint of the values in the file and its sidecars. It is 0 without a sidecar.
    pub values: u64,
    /// What each sidecar said, if the file has ever had two.
    pub two_sidecars: SidecarValues,
    /// The library's copy, if the import has compared that with the file.
    pub checked_copy: Option<CheckedCopy>,
}

/// The library's copy of an original at a moment when it was intact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedCopy {
    /// Its length and times.
    pub state: FileState,
    /// That moment, in Unix milliseconds.
    pub at_ms: i64,
}

impl Imported {
    /// A file of which only the hash is known.
    pub fn of(id: FileHash) -> Self {
        Self {
            id,
            values: 0,
            two_sidecars: SidecarValues::new(),
            checked_copy: None,
        }
    }
}

impl Row {
    /// Notes what has become of the file in this state.
    pub(crate) fn set(&mut self, state: FileState, outcome: Outcome) {
        if let Some(imported) = self.imported.as_mut().filter(|_| state != self.state) {
            imported.checked_copy = None;
        }
        self.state = state;
        self.outcome = Some(outcome);
        self.is_gone = false;
    }

    pub(crate) fn is_damaged(&self) -> bool {
        matches!(self.outcome, Some(Outcome::Damaged { .. }))
    }

    /// Whether every command needs the row, so that it is read when the library opens.
    pub(crate) fn is_in_use(&self) -> bool {
        !self.originals.is_empty() || self.known.is_some() || self.is_damaged()
    }

    fn is_empty(&self) -> bool {
        !self.is_in_use() && self.outcome.is_none() && self.imported.is_none()
    }
}

/// All rows.
#[derive(Default)]
pub(crate) struct Rows {
    by_folder: BTreeMap<FolderId, BTreeMap<PathBuf, Directory>>,
    /// The rows of damaged files.
    damaged: BTreeMap<PathKey, Place>,
    /// The row of the latest import with each key, and the rows from which each original was imported. Both are built
    /// when they are first needed, and may name rows that have changed since.
    by_key: OnceCell<HashMap<PathKey, Place>>,
    by_hash: OnceCell<HashMap<FileHash, Vec<Place>>>,
    /// The greatest `order`.
    last_order: u64,
    /// The rows whose changes are not saved yet.
    pub(crate) unsaved: BTreeSet<Place>,
}

impl Rows {
    /// The place for a path of which an earlier version has stored only the key.
    pub(crate) fn place_without_path(key: &PathKey) -> Place {
        let name = format!("{:032x}", u128::from_be_bytes(*key));
        (NO_FOLDER, name.into())
    }

    pub(crate) fn get(&self, (folder, inside): &Place) -> Option<&Row> {
        self.directory(*folder, inside.parent()?)?
            .get(inside.file_name()?)
    }

    pub(crate) fn directory(&self, folder: FolderId, inside: &Path) -> Option<&Directory> {
        self.by_folder.get(&folder)?.get(inside)
    }

    /// The directories of a folder that have rows.
    pub(crate) fn directories(&self, folder: FolderId) -> impl Iterator<Item = &PathBuf> {
        self.by_folder
            .get(&folder)
            .into_iter()
            .flat_map(BTreeMap::keys)
    }

    pub(crate) fn has_any_in(&self, folder: FolderId) -> bool {
        self.directories(folder).next().is_some()
    }

    pub(crate) fn in_folder(&self, folder: FolderId) -> impl Iterator<Item = (Place, &Row)> {
        let directories = self.by_folder.get(&folder).into_iter().flatten();
        directories.flat_map(move |(directory, rows)| {
            rows.iter()
                .map(move |(name, row)| ((folder, directory.join(name)), row))
        })
    }

    /// The row of the latest import from the path with this key.
    pub(crate) fn latest(&self, key: &PathKey) -> Option<&Row> {
        let by_key = self.by_key.get_or_init(|| {
            let mut rows = Vec::from_iter(self.imported());
            rows.sort_by_key(|(_, row)| row.order);
            rows.into_iter()
                .map(|(place, row)| (row.key, place))
                .collect()
        });
        let row = self.get(by_key.get(key)?);
        row.filter(|row| row.key == *key && row.imported.is_some())
    }

    /// The rows from which an original was imported.
    pub(crate) fn of_original(&self, id: FileHash) -> impl Iterator<Item = (&Place, &Row)> {
        let by_hash = self.by_hash.get_or_init(|| {
            let mut by_hash = HashMap::<_, Vec<_>>::new();
            for (place, row) in self.imported() {
                if let Some(imported) = &row.imported {
                    by_hash.entry(imported.id).or_default().push(place);
                }
            }
            by_hash
        });
        let places = by_hash.get(&id).into_iter().flatten();
        let rows = places.filter_map(|place| Some((place, self.get(place)?)));
        rows.filter(move |(_, row)| row.imported.as_ref().is_some_and(|last| last.id == id))
    }

    pub(crate) fn damaged(&self) -> impl Iterator<Item = (&Place, &Row)> {
        let places = self.damaged.values();
        places.filter_map(|place| Some((place, self.get(place)?)))
    }

    pub(crate) fn damaged_at(&self, key: &PathKey) -> Option<(&Place, &Row)> {
        let place = self.damaged.get(key)?;
        Some((place, self.get(place)?))
    }

    /// Adds a row that was read from the store.
    pub(crate) fn load(&mut self, place: &Place, row: Row) {
        let Some((directory, name)) = place.1.parent().zip(place.1.file_name()) else {
            return;
        };
        self.last_order = self.last_order.max(row.order);
        self.index(place, &row);
        let directories = self.by_folder.entry(place.0).or_default();
        // The rows come in the order of their paths, so most belong to the last directory.
        let last = directories.last_entry();
        let rows = match last.filter(|last| last.key().as_os_str() == directory.as_os_str()) {
            Some(last) => last.into_mut(),
            None => directories.entry(directory.to_owned()).or_default(),
        };
        rows.insert(name.to_owned(), row);
    }

    /// Changes a row, and gives it this key. It is created if it is missing, and removed if it says nothing afterwards.
    pub(crate) fn edit(&mut self, place: Place, key: PathKey, edit: impl FnOnce(&mut Row)) {
        let mut row = self.take(&place).unwrap_or_default();
        let before = row.clone();
        row.key = key;
        edit(&mut row);
        let has_changed = row != before;
        if !row.is_empty() {
            self.load(&place, row);
        }
        if has_changed {
            self.unsaved.insert(place);
        }
    }

    /// As [`Rows::edit`], and makes the row the latest of those with its key.
    pub(crate) fn edit_as_latest(
        &mut self,
        place: Place,
        key: PathKey,
        edit: impl FnOnce(&mut Row),
    ) {
        let order = self.last_order + 1;
        self.edit(place, key, |row| {
            row.order = order;
            edit(row);
        });
    }

    /// Gives the rows of a folder the keys that they have at its new canonical path.
    pub(crate) fn move_folder(&mut self, folder: FolderId, real: &Path) {
        let places = Vec::from_iter(self.in_folder(folder).map(|(place, _)| place));
        for place in places {
            let key = key_of_real(&real.join(&place.1));
            self.edit_as_latest(place, key, |_| {});
        }
    }

    fn imported(&self) -> impl Iterator<Item = (Place, &Row)> {
        let rows = self.by_folder.keys().flat_map(|id| self.in_folder(*id));
        rows.filter(|(_, row)| row.imported.is_some())
    }

    fn take(&mut self, place: &Place) -> Option<Row> {
        let directory = place.1.parent()?;
        let directories = self.by_folder.get_mut(&place.0)?;
        let rows = directories.get_mut(directory)?;
        let row = rows.remove(place.1.file_name()?)?;
        if rows.is_empty() {
            directories.remove(directory);
        }
        if self.damaged.get(&row.key) == Some(place) {
            self.damaged.remove(&row.key);
        }
        Some(row)
    }

    fn index(&mut self, place: &Place, row: &Row) {
        if row.is_damaged() {
            self.damaged.insert(row.key, place.clone());
        }
        let Some(imported) = &row.imported else {
            return;
        };
        let is_indexed = self.by_key.get().is_some();
        if is_indexed
            && self
                .latest(&row.key)
                .is_none_or(|other| other.order <= row.order)
            && let Some(by_key) = self.by_key.get_mut()
        {
            by_key.insert(row.key, place.clone());
        }
        if let Some(by_hash) = self.by_hash.get_mut() {
            let places = by_hash.entry(imported.id).or_default();
            if !places.contains(place) {
                places.push(place.clone());
            }
        }
    }
}
