//! Decides whether a file is a duplicate, and what a duplicate adds to its photo.
//!
//! The same bytes get only one record. The pipeline asks a [`DuplicateFinder`] as soon as it has a file's hash, and
//! reads only new files completely. That answer can become outdated, as when a phone uploads a photo while its card is
//! being imported. So [`Admission::claim`] takes the sole right to add the hash, and asks the catalogue again before a
//! record is queued.
//!
//! The finder also tells the pipeline which new files to refuse: damaged forms of known files, and changed copies of
//! purged photos that background work has found.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::OnceLock;

use crate::replacement::Relation;
use kinfolio_catalog::{Drawing, FileHash, Kind, Metadata, PhotoFile, Picture, View};
use kinfolio_core::error::Result;
use kinfolio_folders::key_of;
use kinfolio_ingest_pipeline::{Duplicates, KnownFile, Prepared, Presence, Refusal};
use kinfolio_stores::FileState;
use parking_lot::Mutex;

use super::{Admission, Verdict, unchanged};
use crate::Ingest;
use crate::delivered::is_import_undone;
use crate::filling_gaps::change_of;
use crate::origin::Rights;
use crate::versions::{self, EarlierFile, NewFile};
use crate::{damaged_files, same_picture};

/// Answers the pipeline's questions about what the library already has, for one run of the pipeline.
pub(super) struct DuplicateFinder {
    ingest: Ingest,
    rights: Rights,
    /// The new originals that a file of this run brings. A second file with the same bytes is a duplicate of the first.
    reserved: Mutex<HashSet<FileHash>>,
    /// The files of this run that were refused as new versions of purged photos.
    refused: Mutex<HashSet<FileHash>>,
    /// Caches [`purged_without_contents`].
    purged_without_contents: OnceLock<HashMap<String, Vec<FileHash>>>,
    /// Whether background work has found the files, and not a person.
    is_automatic: bool,
    /// Whether the files can replace known files at the same paths.
    follows_files: bool,
}

impl Duplicates for DuplicateFinder {
    fn presence(&self, id: &FileHash) -> Presence {
        let presence = in_catalogue(&self.ingest.projection().view(), id, self.rights);
        // If the catalogue fails here, the error is reported when the record is written.
        match presence.unwrap_or(Presence::New) {
            Presence::New if self.refused.lock().contains(id) => Presence::Refused,
            Presence::New if self.reserved.lock().contains(id) => Presence::Reserved,
            presence => presence,
        }
    }

    fn reserve(&self, id: FileHash) -> bool {
        self.reserved.lock().insert(id)
    }

    fn drawn_like(&self, picture: &Picture) -> Option<(FileHash, Drawing)> {
        let view = self.ingest.projection().view();
        let ids = view.with_picture(picture.hash).ok()?.into_iter();
        // The previews of a photo can be reused if they were drawn without a warning, and a purge has not deleted them.
        let mut photos = ids.filter_map(|id| view.photo(&id).ok()?);
        let photo = photos.find(|photo| {
            let known = &photo.metadata;
            known
                .picture()
                .is_some_and(|known_picture| known_picture.is_drawn_like(picture))
                && !known.thumbhash.is_empty()
                && known.warnings.is_empty()
                && !photo.purged
        })?;
        let drawing = Drawing {
            width: photo.metadata.width,
            height: photo.metadata.height,
            thumbhash: photo.metadata.thumbhash,
            likeness: photo.metadata.likeness,
            warning: None,
        };
        Some((photo.id, drawing))
    }

    fn knows_path(&self, path: &Path) -> bool {
        let is_heic = path.extension().is_some_and(|ending| {
            ["heic", "heif", "hif"]
                .iter()
                .any(|heic| ending.eq_ignore_ascii_case(heic))
        });
        // Only the previews of HEIC files can be postponed, so other files need not pay for the lookup.
        is_heic
            && self.follows_files
            && versions::at_path(&self.ingest, &key_of(path)).is_ok_and(|ids| !ids.is_empty())
    }

    // A catalogue error is ignored here. It is reported when the record is written.
    fn refusal(&self, file: &Prepared) -> Option<Refusal> {
        if self.follows_files && self.note_damage(file).unwrap_or(false) {
            let is_asked_for = !self.is_automatic;
            return Some(Refusal::Damaged { is_asked_for });
        }
        (self.is_automatic && self.is_of_purged(file).unwrap_or(false)).then(|| {
            self.refused.lock().insert(file.id);
            Refusal::Purged
        })
    }

    // After an error the file is read, and admitted in the usual way.
    fn unchanged(&self, real: &Path, state: FileState, in_place: bool) -> Option<FileHash> {
        unchanged::original_at(&self.ingest, real, state, in_place).ok()?
    }

    fn adds_nothing(&self, id: &FileHash, folder: &str) -> bool {
        let view = self.ingest.projection().view();
        unchanged::adds_nothing(&self.ingest, &view, id, folder).unwrap_or(false)
    }

    fn stays_in_place(&self, path: &Path, id: Option<&FileHash>) -> bool {
        let in_place = &self.ingest.stores().folders;
        // Nobody has asked background work to copy files that are in place, so they and their new versions stay there.
        self.is_automatic
            && in_place.listed_folder(path).is_some()
            && id.is_none_or(|id| in_place.contains(id) || in_place.at(path).is_some())
    }
}

impl DuplicateFinder {
    /// Returns whether a new file is a damaged form of the file that was at its path. If so, this also adds the file to
    /// the list of damaged files.
    fn note_damage(&self, file: &Prepared) -> Result<bool> {
        let Some(path) = file.source.as_ref().map(|source| source.path.as_path()) else {
            return Ok(false);
        };
        let ingest = &self.ingest;
        let Some(&id) = versions::at_path(ingest, &key_of(path))?.first() else {
            // The path is unknown, but ransomware may have made `IMG_1.JPG.locked` out of a known `IMG_1.JPG`.
            let is_no_photo = file.metadata.kind == Kind::File;
            return Ok(is_no_photo && damaged_files::note_if_was_photo(ingest, path)?);
        };
        let view = ingest.projection().view();
        let Some(photo) = view
            .photo(&id)?
            .filter(|photo| !photo.purged && photo.id != file.id)
        else {
            return Ok(false);
        };
        let earlier =
            EarlierFile::without_previews(ingest, &view, photo, NewFile::of(file), Some(path))?;
        let picture = file.metadata.picture().map(|picture| picture.hash.0);
        let has_other_picture = earlier.relation != Relation::Version
            && picture
                != earlier
                    .photo
                    .metadata
                    .picture()
                    .map(|picture| picture.hash.0);
        // Only picture data that differs from the good original may be remembered as damaged.
        let picture = picture.filter(|_| has_other_picture);
        // If a program writes stars into a damaged file, the file gets another length and looks like an edit. The hash
        // of its picture data still gives it away.
        let is_known_damage = |hash| damaged_files::is_damaged_picture(ingest, &hash);
        let is_damage =
            earlier.relation == Relation::Damage || picture.map_or(Ok(false), is_known_damage)?;
        if is_damage {
            damaged_files::note(ingest, path, id, picture)?;
        }
        Ok(is_damage)
    }

    /// Whether a new file is the same shot as a purged photo, and has no part that the purged photo lacked.
    fn is_of_purged(&self, file: &Prepared) -> Result<bool> {
        let ingest = &self.ingest;
        let view = ingest.projection().view();
        let mut candidates = view.photos(&versions::at_path(ingest, &key_of(&file.path))?)?;
        let same_picture =
            view.photos(&versions::with_picture_of(&view, file.id, &file.metadata)?)?;
        // If a photo with this picture still exists, people have purged only a copy. The new file may then be a version
        // of the photo that they kept.
        if same_picture.iter().all(|photo| photo.purged) {
            let is_copy = |photo: &PhotoFile| versions::is_copy(photo, &file.metadata);
            candidates.extend(same_picture.into_iter().filter(is_copy));
            let early = self
                .purged_without_contents
                .get_or_init(|| purged_without_contents(&view).unwrap_or_default());
            candidates.extend(view.photos(early.get(&file.name).map_or(&[], Vec::as_slice))?);
        }
        let pixels = |metadata: &Metadata| u64::from(metadata.width) * u64::from(metadata.height);
        candidates.retain(|photo| photo.purged && same_picture::has_all_of(photo, &file.metadata));
        for photo in candidates {
            // Two filled-in forms look the same too, so looks count only where the picture data is unknown.
            let looks_the_same = photo.metadata.has_picture_of(&file.metadata);
            // An earlier release has recorded no picture data, and may have drawn its preview differently.
            let is_old_record = photo.metadata.picture().is_none()
                && photo.metadata.taken.at == file.metadata.taken.at
                && pixels(&photo.metadata) == pixels(&file.metadata);
            let earlier =
                EarlierFile::without_previews(ingest, &view, photo, NewFile::of(file), None)?;
            if earlier.is_same_shot()
                || earlier.relation == Relation::Unclear && (looks_the_same || is_old_record)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// The purged photos whose records have no hash of their picture data, by file name. Only the name can find them.
fn purged_without_contents(view: &View) -> Result<HashMap<String, Vec<FileHash>>> {
    let mut by_name = HashMap::<_, Vec<_>>::new();
    for id in view.purged_since(None)? {
        if let Some(photo) = view
            .photo(&id)?
            .filter(|photo| photo.metadata.contents.is_none())
        {
            by_name.entry(photo.name).or_default().push(id);
        }
    }
    Ok(by_name)
}

/// Whether the catalogue has an original. A purged original is new again only for an origin that may restore it.
fn in_catalogue(view: &View, id: &FileHash, rights: Rights) -> Result<Presence> {
    if view.contains_unpurged(id)? {
        Ok(Presence::Recorded)
    } else if !rights.restores_purged && view.contains(id)? {
        Ok(Presence::Refused)
    } else {
        Ok(Presence::New)
    }
}

/// The state of the photo whose bytes have arrived again.
pub(crate) struct Duplicate {
    /// Whether the caller is told that the photo is in the trash. The duplicate does not take it out.
    pub(crate) trashed: bool,
    /// Whether no device was known to hold the photo's original any more.
    pub(crate) returned: bool,
    /// Whether the photo's record waits for a majority.
    pub(crate) is_pending: bool,
    /// Whether the photo's previews still have to be drawn.
    pub(crate) is_undrawn: bool,
    /// Whether another source has added the photo. See [`crate::delivered`].
    is_further_source: bool,
    /// Whether the details in the file may change the photo.
    may_change: bool,
}

impl Admission {
    /// Creates a finder. Each run of the pipeline needs a new one, because an interrupted run has reserved originals
    /// that it has not recorded.
    pub(super) fn finder(&self) -> DuplicateFinder {
        DuplicateFinder {
            ingest: self.ingest.clone(),
            rights: self.policy.rights,
            reserved: Mutex::default(),
            refused: Mutex::default(),
            purged_without_contents: OnceLock::new(),
            is_automatic: self.policy.is_automatic(),
            follows_files: self.policy.origin.sees_hidden(),
        }
    }

    /// Whether these bytes belong to a purged photo that this origin may not restore. They must not even be stored.
    pub(crate) fn refuses(&self, id: &FileHash) -> bool {
        self.finder().presence(id) == Presence::Refused
    }

    /// Waits until no other task adds this original, and takes the right to add it. Returns `None` if the original has
    /// a record by then.
    pub(super) async fn claim<'a>(
        &mut self,
        ingest: &'a Ingest,
        id: FileHash,
    ) -> Result<Option<Claim<'a>>> {
        while !ingest.stores().claims.take(id) {
            // Writing the batch releases this admission's own claims. Otherwise two imports could each wait for a claim
            // that the other one holds.
            self.write_records().await?;
            ingest.stores().claims.wait(id).await;
        }
        let claim = Claim { ingest, id };
        let rights = self.policy.rights;
        let presence = ingest
            .read(move |view| in_catalogue(view, &id, rights))
            .await?;
        Ok((presence != Presence::Recorded).then_some(claim))
    }

    /// Admits a file whose bytes the library has: queues its path, its folder, and the details that it adds to the
    /// photo.
    pub(super) async fn admit_duplicate(&mut self, file: KnownFile) -> Result<Verdict> {
        let KnownFile {
            id,
            path,
            folder,
            mut described,
            repaired,
            in_place,
            source,
        } = file;
        let folder = in_place
            .as_ref()
            .and_then(|file| self.policy.folder_in_place(&self.ingest, file))
            .unwrap_or(folder);
        if let Some(source) = source.filter(|_| self.policy.origin.sees_hidden()) {
            self.follow_known(id, source, &folder, &mut described)
                .await?;
        }
        if let Some(file) = in_place {
            self.paths.queue_duplicate_in_place(&self.ingest, id, file);
        }
        let origin = self.policy.origin.clone();
        let here = self.ingest.device();
        let import = self.policy.import;
        let rights = self.policy.rights;
        let look = self.ingest.read(move |view| {
            let copies = view.copy_locations(&[id], here)?;
            let photo = view.photo(&id)?;
            // People who undo an import know what else they have imported on that device.
            let is_own = |photo: &PhotoFile| {
                photo.import == import || rights.is_undoable && photo.added_by == here
            };
            let is_further_source = !photo.as_ref().is_none_or(is_own);
            Ok(Duplicate {
                is_further_source,
                may_change: rights.has_labels && origin.may_change(view, &id)?,
                // A photo that an undone import has trashed comes back when a further source delivers it.
                trashed: photo.is_some_and(|photo| photo.trashed)
                    && origin.may_know(view, &id)?
                    && !(is_further_source && is_import_undone(view, &id)?),
                returned: copies
                    .iter()
                    .any(|(_, known)| !known.held && !known.held_elsewhere && !known.in_place),
                is_pending: view.is_pending_photo(&id)?,
                is_undrawn: view.is_undrawn(&id)?,
            })
        });
        let duplicate = look.await?;
        if duplicate.may_change {
            self.details.folders.note(id, folder);
            self.details
                .to_share
                .extend(self.policy.shares.then_some(id));
            let mut described = self.policy.restrict_albums(described);
            self.details
                .arrangements
                .note(id, false, &described.album_places);
            self.note_undefined(&described);
            let overruled = std::mem::take(&mut described.overruled_captions);
            let change = change_of(&self.ingest, described);
            let merger = &mut self.details.merger;
            merger.note(id, path.clone(), change, &self.policy.albums);
            merger.note_overruled(id, &path, overruled);
        }
        if duplicate.is_further_source {
            self.details.delivered.push(id);
        }
        let was_in_place = self.ingest.stores().folders.contains(&id);
        if (duplicate.returned || repaired || was_in_place)
            && self.ingest.stores().originals.holds(&id)
        {
            // The ledger may not know that this device has a copy now. The check of suspect copies records that.
            self.ingest.copies().suspects.here(id);
        }
        Ok(Verdict::Duplicate(duplicate))
    }
}

/// The sole right to add an original, until its record is in the batch. Dropping the claim releases it.
pub(super) struct Claim<'a> {
    ingest: &'a Ingest,
    id: FileHash,
}

impl Drop for Claim<'_> {
    fn drop(&mut self) {
        self.ingest.stores().claims.release([self.id]);
    }
}
