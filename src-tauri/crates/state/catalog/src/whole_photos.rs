//! Keeps track of which files belong together while photos change. The rules are in [`kinfolio_edits::whole_photo`].
//!
//! Only files that have something in common with a changed photo are looked at, so the cost does not depend on the
//! size of the library.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::photo::Part;
use kinfolio_edits::whole_photo::{self, ALIKE_MAX, Clues, Keys, Role};
use kinfolio_metadata::Variant;

use crate::CatalogError;
use crate::listing::{Counts, Listing};
use crate::row::PhotoRow;
use crate::storage::ReadableTable;
use crate::tables::Id;
use crate::working::Working;

/// Each file belongs to one with an earlier role or variant, or that is not put aside, so no chain is longer.
const CHAIN_MAX: usize = (Role::File as usize + 1) * (Variant::Notes as usize + 1) * 2;

/// Reads which files belong together.
pub(super) trait ReadWholePhotos {
    /// A photo's row.
    fn file(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError>;

    /// The first `limit` files with this key.
    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<FileHash>, CatalogError>;

    /// The file to which this one belongs; itself, if it is never shown on its own.
    fn head(&self, id: &FileHash) -> Result<Option<FileHash>, CatalogError>;

    /// The files that belong directly to this one.
    fn parts(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError>;

    /// The [telling pictures](PhotoRow::telling_picture) of a file, and of its other versions if it is the current one.
    fn pictures_of(&self, row: &PhotoRow) -> Result<BTreeSet<[u8; 16]>, CatalogError> {
        let mut pictures = BTreeSet::from_iter(row.telling_picture());
        for id in &row.lineage.versions {
            pictures.extend(self.file(id)?.and_then(|version| version.telling_picture()));
        }
        Ok(pictures)
    }

    /// All files of the photo that contains this one. The first is the one that is shown.
    fn files_of_photo(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        let mut shown = *id;
        for _ in 0..CHAIN_MAX {
            match self.head(&shown)? {
                Some(head) if head != shown => shown = head,
                _ => break,
            }
        }
        let mut files = vec![shown];
        let mut next = 0;
        while let Some(file) = files.get(next) {
            let parts = self.parts(file)?;
            files.extend(parts);
            next += 1;
        }
        Ok(files)
    }

    /// The files of a photo besides `shown`, which is its first.
    fn parts_of_photo(&self, shown: &FileHash) -> Result<Vec<Part>, CatalogError> {
        let mut parts = Vec::new();
        for id in self.files_of_photo(shown)?.into_iter().skip(1) {
            let row = self.file(&id)?.ok_or(CatalogError::Row("parts"))?;
            let role = row
                .standing()
                .map_or(Role::File, |one| one.clues.role_as_part());
            parts.push(Part { id, role });
        }
        parts.sort_by_key(|part| (part.role, part.id));
        Ok(parts)
    }

    /// The file to which this one belongs by the rules.
    fn head_by_clues(&self, id: &FileHash) -> Result<Option<FileHash>, CatalogError> {
        let row = self.file(id)?;
        let Some(file) = row.as_ref().and_then(PhotoRow::standing) else {
            return Ok(None);
        };
        let is_never_shown = file.clues.role == Role::Notes;
        let mut others = Vec::new();
        if !file.is_separate {
            for other in self.alike(file.clues)? {
                if other != *id
                    && let Some(row) = self.file(&other)?
                {
                    others.push((other, row));
                }
            }
        }
        let heads = others.iter().filter_map(|(id, row)| {
            let head = row.standing()?;
            let fits = !head.is_separate && head.is_trashed == file.is_trashed;
            fits.then_some((*id, head.clues))
        });
        let head = whole_photo::head_of(file.clues, heads);
        Ok(head.or_else(|| is_never_shown.then_some(*id)))
    }

    /// The files that have something in common with this one.
    fn alike(&self, clues: &Clues) -> Result<BTreeSet<FileHash>, CatalogError> {
        let mut alike = BTreeSet::new();
        for keys in clues.keys() {
            if self.add_comparable(keys.own, &mut alike)? {
                for near in keys.near.into_iter().flatten() {
                    self.add_comparable(near, &mut alike)?;
                }
            }
        }
        Ok(alike)
    }

    /// Adds the files with a key, unless there are too many.
    fn add_comparable(
        &self,
        key: u64,
        files: &mut BTreeSet<FileHash>,
    ) -> Result<bool, CatalogError> {
        let found = self.found(key, ALIKE_MAX + 1)?;
        let is_comparable = found.len() <= ALIKE_MAX;
        if is_comparable {
            files.extend(found);
        }
        Ok(is_comparable)
    }
}

/// Also records which files belong together.
pub(super) trait WriteWholePhotos: ReadWholePhotos {
    /// Records or removes a key of a file.
    fn put_key(&mut self, key: u64, id: &FileHash, is_there: bool) -> Result<(), CatalogError>;

    /// Records to which file this one belongs.
    fn put_head(
        &mut self,
        id: &FileHash,
        before: Option<FileHash>,
        now: Option<FileHash>,
    ) -> Result<(), CatalogError>;

    /// Brings everything up to date after these photos have changed. Returns how this changes the counts of files that
    /// are not shown on their own.
    fn regroup_files(
        &mut self,
        changed: &BTreeMap<FileHash, Box<Working>>,
    ) -> Result<Counts, CatalogError> {
        let mut touched = BTreeSet::new();
        let mut new_keys = Vec::new();
        for (id, photo) in changed {
            let Working { before, now } = &**photo;
            let before = before.as_ref().and_then(PhotoRow::standing);
            let now = now.standing();
            if before == now {
                continue;
            }
            if let Some(before) = before {
                touched.insert(*id);
                for keys in before.clues.keys() {
                    touched.extend(self.affected(&keys)?);
                    self.put_key(keys.own, id, false)?;
                }
            }
            if let Some(now) = now {
                new_keys.extend(now.clues.keys().map(|keys| (keys, id)));
                touched.extend((now.clues.role == Role::Notes).then_some(id));
            }
        }
        // In the order of the keys, each page of the table is read and written once.
        new_keys.sort_by_key(|(keys, _)| keys.own);
        for (keys, id) in new_keys {
            self.put_key(keys.own, id, true)?;
            let affected = self.affected(&keys)?;
            // Most new files have nothing in common with others, so nothing has to be compared.
            if affected.iter().any(|other| other != id) {
                touched.insert(*id);
                touched.extend(affected);
            }
        }
        let mut counts = Counts::default();
        let known = changed
            .iter()
            .filter(|(_, photo)| photo.before.is_some())
            .map(|(id, _)| id);
        let all: BTreeSet<_> = touched.iter().chain(known).copied().collect();
        for id in all {
            let before = self.head(&id)?;
            let now = if touched.contains(&id) {
                self.head_by_clues(&id)?
            } else {
                before
            };
            if before != now {
                self.put_head(&id, before, now)?;
            }
            if before.is_none() && now.is_none() {
                continue;
            }
            let row = self.file(&id)?;
            let row_before = match changed.get(&id) {
                Some(working) => working.before.as_ref(),
                None => row.as_ref(),
            };
            let listed = |row: Option<&PhotoRow>, by, counts: &mut Counts| {
                if let Some(listing) = row.and_then(Listing::of) {
                    counts.add(&listing, by);
                }
            };
            if before.is_some() {
                listed(row_before, -1, &mut counts);
            }
            if now.is_some() {
                listed(row.as_ref(), 1, &mut counts);
            }
        }
        Ok(counts)
    }

    /// The files that may belong elsewhere when one with this key comes or goes.
    fn affected(&self, keys: &Keys) -> Result<BTreeSet<FileHash>, CatalogError> {
        // With one more than can be compared, this file is what makes the difference for the others.
        let mut affected = self.found(keys.own, ALIKE_MAX + 2)?;
        if affected.len() > ALIKE_MAX + 1 {
            return Ok(BTreeSet::new());
        }
        for near in keys.near.into_iter().flatten() {
            self.add_comparable(near, &mut affected)?;
        }
        Ok(affected)
    }
}

/// The first `limit` files with a key.
pub(super) fn found(
    clues: &impl ReadableTable<(u64, Id), ()>,
    key: u64,
    limit: usize,
) -> Result<BTreeSet<FileHash>, CatalogError> {
    let all = (key, &[0; 32])..=(key, &[255; 32]);
    let rows = clues.range(all)?.take(limit);
    rows.map(|row| Ok(FileHash(*row?.0.value().1))).collect()
}

/// The files that belong directly to this one.
pub(super) fn parts(
    parts: &impl ReadableTable<(Id, Id), ()>,
    id: &FileHash,
) -> Result<Vec<FileHash>, CatalogError> {
    let rows = parts.range((&id.0, &[0; 32])..=(&id.0, &[255; 32]))?;
    rows.map(|row| Ok(FileHash(*row?.0.value().1))).collect()
}
