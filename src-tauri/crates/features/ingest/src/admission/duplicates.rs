//! Decides whether a file is a duplicate, and what a duplicate adds to its photo.
//!
//! The pipeline asks a [`Finder`] as soon as it has a file's hash, and reads only new files completely. Another import
//! can record the same bytes meanwhile, so [`Admission::claim`] asks again before a record is written.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_ingest_pipeline::{Duplicates, KnownFile, Presence};
use kinfolio_stores::FileInPlace;
use parking_lot::Mutex;

use super::{Admission, Verdict};
use crate::Ingest;
use crate::delivered::is_import_undone;
use crate::filling_gaps::change_of;
use crate::origin::Rights;

/// Finds the duplicates for one run of the pipeline.
pub(super) struct Finder {
    ingest: Ingest,
    rights: Rights,
    /// Originals that occurred first in this run; 32 bytes for each new photo.
    reserved: Mutex<HashSet<FileHash>>,
}

impl Duplicates for Finder {
    fn presence(&self, id: &FileHash) -> Presence {
        let presence = in_catalogue(&self.ingest.projection().view(), id, self.rights);
        // If the catalogue fails here, the error is reported when the record is written.
        match presence.unwrap_or(Presence::New) {
            Presence::New if self.reserved.lock().contains(id) => Presence::Reserved,
            presence => presence,
        }
    }

    fn reserve(&self, id: FileHash) -> bool {
        self.reserved.lock().insert(id)
    }
}

/// Whether the catalogue has an original. One that was deleted for good is new again only if a person brings it.
fn in_catalogue(view: &View, id: &FileHash, rights: Rights) -> Result<Presence> {
    if view.contains_unpurged(id)? {
        Ok(Presence::Recorded)
    } else if !rights.restores_purged && view.contains(id)? {
        Ok(Presence::Refused)
    } else {
        Ok(Presence::New)
    }
}

/// The photo of a file that came again.
pub(crate) struct Duplicate {
    /// Whether it is in the trash. It stays there.
    pub(crate) trashed: bool,
    /// Whether no device was known to hold its original any more.
    pub(crate) returned: bool,
    /// Whether its record waits for a majority.
    pub(crate) is_pending: bool,
    /// Whether its previews still have to be drawn.
    pub(crate) is_undrawn: bool,
    /// Whether it has come from another source before.
    is_further_source: bool,
    /// Whether what the file says may change it.
    may_change: bool,
}

impl Admission {
    /// Each run of the pipeline needs its own, because an interrupted run has not recorded all that it has reserved.
    pub(super) fn finder(&self) -> Finder {
        Finder {
            ingest: self.ingest.clone(),
            rights: self.rights,
            reserved: Mutex::default(),
        }
    }

    /// Whether these bytes must not even be stored.
    pub(crate) fn refuses(&self, id: &FileHash) -> bool {
        self.finder().presence(id) == Presence::Refused
    }

    /// Waits until nobody else adds this original, and takes the right to add it. `None` if it has a record by then.
    pub(super) async fn claim<'a>(
        &mut self,
        ingest: &'a Ingest,
        id: FileHash,
    ) -> Result<Option<Claim<'a>>> {
        while !ingest.stores().claims.take(id) {
            // Our own claims are released first, so that two imports cannot deadlock.
            self.write_records().await?;
            ingest.stores().claims.wait(id).await;
        }
        let claim = Claim { ingest, id };
        let rights = self.rights;
        let presence = ingest
            .read(move |view| in_catalogue(view, &id, rights))
            .await?;
        Ok((presence != Presence::Recorded).then_some(claim))
    }

    /// Notes what a file adds to the photo that has its bytes.
    pub(super) async fn admit_duplicate(&mut self, file: KnownFile) -> Result<Verdict> {
        let KnownFile {
            id,
            path,
            folder,
            described,
            repaired,
            in_place,
        } = file;
        self.leave_in_place(id, in_place);
        let origin = self.origin.clone();
        let here = self.ingest.device();
        let import = self.import;
        let rights = self.rights;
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
            self.folders.note(id, folder);
            let described = self.allowed(described)?;
            self.arrangements.note(id, false, &described.album_places);
            self.note_undefined(&described);
            self.merger
                .note(id, path, change_of(&self.ingest, described), &self.albums);
        }
        if duplicate.is_further_source {
            self.delivered.push(id);
        }
        let was_in_place = self.ingest.stores().in_place.contains(&id);
        if (duplicate.returned || repaired || was_in_place)
            && self.ingest.stores().originals.holds(&id)
        {
            // The check records that this device holds it.
            self.ingest.copies().suspects.here(id);
        }
        Ok(Verdict::Duplicate(duplicate))
    }

    /// Uses the file of a known photo as its original, unless this device has one.
    fn leave_in_place(&mut self, id: FileHash, file: Option<FileInPlace>) {
        match file {
            Some(file) if self.ingest.stores().originals.can_read(&id) => {
                self.duplicates_in_place.push((id, file));
            }
            file => self.in_place.extend(file.map(|file| (id, file))),
        }
    }
}

/// The claim on an original while it is looked at. Released when dropped.
pub(super) struct Claim<'a> {
    ingest: &'a Ingest,
    id: FileHash,
}

impl Drop for Claim<'_> {
    fn drop(&mut self) {
        self.ingest.stores().claims.release([self.id]);
    }
}
