//! The one way into a library. Imports and uploads only get a file stored and read. Everything that the ledger then
//! records about it is decided here, by the rights of its [`Origin`].

mod writing;

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::tz::TimeZone;
use kinfolio_catalog::{ActionId, Change, EditContext, ImportId, LabelKind, Photo, PhotoId};
use kinfolio_core::error::Result;
use kinfolio_core::features;
use kinfolio_core::photo::GUEST_FOLDER;
use kinfolio_core::settings::{self, settings};
use kinfolio_core::submit::{Sent, edit_context};
use kinfolio_formats::Described;
use kinfolio_ingest_pipeline::{Pipeline, PipelineOptions, Prepared};
use kinfolio_messages::Message;
use kinfolio_stores::FileInPlace;
use tokio::time::Instant;

use crate::Ingest;
use crate::arrangements::Arrangements;
use crate::batch::Batch;
use crate::delivered::is_import_undone;
use crate::filling_gaps::{MetadataMerger, change_of};
use crate::folders::Folders;
use crate::origin::{Origin, Rights};
use crate::record::{self, ImportSource};
use crate::takeout_parts::TakeoutParts;

/// A file whose bytes are durably stored, or stay in place.
pub(crate) enum File {
    /// Its bytes were unknown, so it was read completely.
    Read(Box<Prepared>),
    /// Its bytes were known, so only its description was read.
    Known {
        id: PhotoId,
        path: String,
        /// Its folder, relative to the imported path.
        folder: String,
        described: Box<Described>,
        /// Whether this device's copy was damaged, and is good again.
        repaired: bool,
        /// The file, if the import leaves files in place.
        in_place: Option<FileInPlace>,
    },
}

/// What became of a file.
pub(crate) enum Verdict {
    /// Its record is written with the next batch. The warnings say what could not be read.
    New(Vec<Message>),
    /// Its photo exists.
    Duplicate(Duplicate),
    /// A purge deleted its bytes after they were stored.
    Vanished,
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

/// What was written so far.
#[derive(Default)]
pub(crate) struct Written {
    pub(crate) added: Vec<PhotoId>,
    /// The number of photos where a file filled in a missing or estimated value.
    pub(crate) completed: u64,
    /// Files that say something else than their photo, with the differences.
    pub(crate) differing: Vec<(String, Vec<Message>)>,
    /// Custom fields that the files have values for, but that the household has not defined.
    pub(crate) undefined: BTreeSet<String>,
    /// The last edits.
    pub(crate) last: Option<Sent>,
}

/// Admits the files of one import or upload.
pub(crate) struct Admission {
    ingest: Ingest,
    import: ImportId,
    rights: Rights,
    origin: Origin,
    /// The folder of all new photos, instead of their own.
    folder: Option<&'static str>,
    /// Tags for new photos, in normal form.
    pub(crate) tags: Vec<String>,
    /// Albums for the photo of every file, in normal form.
    pub(crate) albums: Vec<String>,
    batch: Batch,
    /// The files that stay in place, until that is written with the batch.
    in_place: Vec<(PhotoId, FileInPlace)>,
    /// The same for files whose original this device has already.
    duplicates_in_place: Vec<(PhotoId, FileInPlace)>,
    merger: MetadataMerger,
    arrangements: Arrangements,
    folders: Folders,
    /// Existing photos whose files this source has brought too, until that is written.
    delivered: Vec<PhotoId>,
    pub(crate) written: Written,
}

/// However it ends, others that add the same bytes must not wait for it.
impl Drop for Admission {
    fn drop(&mut self) {
        self.ingest
            .claims()
            .release(self.batch.ids().iter().copied());
    }
}

impl Admission {
    pub(crate) fn new(ingest: &Ingest, import: ImportId, origin: &Origin) -> Self {
        Self {
            ingest: ingest.clone(),
            import: origin.own_import(import),
            rights: origin.rights(),
            origin: origin.clone(),
            folder: matches!(origin, Origin::Guest(_)).then_some(GUEST_FOLDER),
            tags: Vec::new(),
            albums: match origin {
                Origin::Guest(guest) => vec![guest.album.clone()],
                _ => Vec::new(),
            },
            batch: Batch::default(),
            in_place: Vec::new(),
            duplicates_in_place: Vec::new(),
            merger: MetadataMerger::default(),
            arrangements: Arrangements::default(),
            folders: Folders::default(),
            delivered: Vec::new(),
            written: Written::default(),
        }
    }

    /// Says which bytes must not even be stored: those that were deleted for good, unless a person brings them.
    pub(crate) fn refusal(&self) -> impl Fn(&PhotoId) -> bool + use<> {
        let ingest = self.ingest.clone();
        let rights = self.rights;
        move |id| {
            let view = ingest.shown().view();
            !rights.restores_purged
                && matches!(
                    (view.contains(id), view.contains_unpurged(id)),
                    (Ok(true), Ok(false))
                )
        }
    }

    /// The pipeline that stores and reads the files. `zone` is the time zone of the device that sends them.
    pub(crate) fn pipeline(&self, zone: Option<TimeZone>) -> Pipeline {
        let ingest = &self.ingest;
        let here = self.ingest.clone();
        // If the catalogue fails here, the error is reported when the record is written.
        let known = move |id: &PhotoId| here.shown().view().contains_unpurged(id).unwrap_or(false);
        let options = PipelineOptions {
            workers: ingest.threads(),
            zone: settings::zone(ingest, zone),
            scratch: ingest.layout().scratch(),
            ..PipelineOptions::default()
        };
        Pipeline::new(
            ingest.originals().clone(),
            ingest.previews().clone(),
            Arc::new(known),
            options,
        )
        .with_earlier_parts(Arc::new(TakeoutParts::new(
            ingest.clone(),
            self.origin.clone(),
        )))
        .without(Arc::new(self.refusal()))
    }

    /// Decides about a file. Its edits are written by [`Admission::write_due`] or [`Admission::finish`].
    pub(crate) async fn admit(&mut self, file: File) -> Result<Verdict> {
        let mut prepared = match file {
            File::Known {
                id,
                path,
                folder,
                described,
                repaired,
                in_place,
            } => {
                self.leave_in_place(id, in_place);
                return self.duplicate(id, path, folder, *described, repaired).await;
            }
            File::Read(prepared) => *prepared,
        };
        let ingest = self.ingest.clone();
        let id = prepared.id;
        record::announce_level(&ingest, &prepared).await?;
        while !ingest.claims().take(id) {
            // Our own claims are released first, so that two imports cannot deadlock.
            self.write_records().await?;
            ingest.claims().wait(id).await;
        }
        let claim = Claim {
            ingest: &ingest,
            id,
        };
        if ingest
            .read(move |view| Ok(view.contains_unpurged(&id)?))
            .await?
        {
            drop(claim);
            self.leave_in_place(id, prepared.in_place.take());
            let path = prepared.path.display().to_string();
            return self
                .duplicate(
                    id,
                    path,
                    prepared.folder.clone(),
                    prepared.believed(),
                    false,
                )
                .await;
        }
        if let Some(file) = prepared.in_place {
            self.in_place.push((id, file));
        } else if !ingest.originals().holds(&id) {
            // Previews that were drawn meanwhile must go too. The next start would also delete them.
            let _ = ingest.previews().remove(&id);
            return Ok(Verdict::Vanished);
        }
        let mut described = if self.rights.has_labels {
            self.allowed(prepared.described)?
        } else {
            Described::default()
        };
        // A new version of a file in place must not show what the earlier one hides. It gets no labels, because it
        // may be another photo altogether.
        if let Some(earlier) = ingest.in_place().at(&prepared.path)
            && let Some(earlier) = ingest.shown().view().photo(&earlier)?
        {
            described.hidden |= earlier.hidden;
            described.archived |= earlier.archived;
            // The first folder of a duplicate is that of another file.
            if !earlier.other_folders.contains(&prepared.folder) {
                prepared.folder = earlier.folder;
            }
        }
        self.note_undefined(&described);
        self.arrangements.note(id, true, &described.album_places);
        // The record of a new photo has no adjustments.
        let adjusted = Change {
            adjustments: described.adjustments,
            ..Change::default()
        };
        self.merger.note(id, String::new(), adjusted, &[]);
        let source = ImportSource {
            import: self.import,
            uploader: self.origin.uploader(),
            name: prepared.name,
            folder: self.folder.map_or(prepared.folder, str::to_owned),
            tags: &self.tags,
            albums: &self.albums,
            fields: &settings(&ingest).fields,
            level: features::level(&ingest)?,
        };
        let mut warnings = prepared.metadata.warnings.clone();
        warnings.extend(prepared.advice);
        let edit = record::added(id, prepared.size, prepared.metadata, described, source);
        self.batch
            .push(id, edit.encode_on(self.context()), Instant::now());
        // The batch has the claim now.
        std::mem::forget(claim);
        Ok(Verdict::New(warnings))
    }

    /// Uses the file of a known photo as its original, unless this device has one.
    fn leave_in_place(&mut self, id: PhotoId, file: Option<FileInPlace>) {
        match file {
            Some(file) if self.ingest.originals().can_read(&id) => {
                self.duplicates_in_place.push((id, file));
            }
            file => self.in_place.extend(file.map(|file| (id, file))),
        }
    }

    async fn duplicate(
        &mut self,
        id: PhotoId,
        path: String,
        folder: String,
        described: Described,
        repaired: bool,
    ) -> Result<Verdict> {
        let origin = self.origin.clone();
        let here = self.ingest.device();
        let import = self.import;
        let rights = self.rights;
        let look = self.ingest.read(move |view| {
            let copies = view.copy_locations(&[id], here)?;
            let photo = view.photo(&id)?;
            // People who undo an import know what else they have imported on that device.
            let is_own = |photo: &Photo| {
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
        let was_in_place = self.ingest.in_place().contains(&id);
        if (duplicate.returned || repaired || was_in_place) && self.ingest.originals().holds(&id) {
            // The check records that this device holds it.
            self.ingest.suspect_copies().here(id);
        }
        Ok(Verdict::Duplicate(duplicate))
    }

    /// All edits of an import are undone together.
    fn context(&self) -> EditContext {
        EditContext {
            action: self.rights.is_undoable.then_some(ActionId(self.import.0)),
            ..edit_context()
        }
    }

    /// The description without the albums that are closed to the origin. An uploader arranges no album.
    fn allowed(&self, mut described: Described) -> Result<Described> {
        let albums = record::united(LabelKind::Albums, &[], &described.albums);
        let view = self.ingest.shown().view();
        described.albums = self.origin.allowed_albums(&view, albums)?;
        if self.origin.uploader().is_some() {
            described.album_places.clear();
        }
        Ok(described)
    }

    fn note_undefined(&mut self, described: &Described) {
        if !described.fields.is_empty() {
            let names = described.fields.iter().map(|(name, _)| name);
            self.written
                .undefined
                .extend(record::undefined(&settings(&self.ingest).fields, names));
        }
    }
}

/// The claim on an original while it is looked at. Released when dropped.
struct Claim<'a> {
    ingest: &'a Ingest,
    id: PhotoId,
}

impl Drop for Claim<'_> {
    fn drop(&mut self) {
        self.ingest.claims().release([self.id]);
    }
}

#[cfg(test)]
mod tests;
