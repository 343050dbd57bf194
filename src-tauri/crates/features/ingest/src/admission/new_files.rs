//! Admits a file whose bytes the library does not have: plans its record, and then queues the edits.
//!
//! New bytes are not always a new picture. A program that writes a star into a hidden photo makes a file with another
//! hash, and that file must not appear in the timeline. So the record also depends on the file that was at the same
//! path before (`changed_files.rs`), and on other photos with the same picture (`same_picture.rs`).

use kinfolio_catalog::{Adjustments, LibraryEdit, PhotoAdded, PhotoChange};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::settings;
use kinfolio_core::writing::submit::edit_context;
use kinfolio_formats::details::AlbumMembership;
use kinfolio_ingest_pipeline::Prepared;
use kinfolio_messages::Message;
use tokio::time::Instant;

use super::{Admission, Verdict};
use crate::record::{self, ImportSource};
use crate::versions::EarlierFile;
use crate::{awaited_lists, same_picture};

/// Everything that is to be written about one new file.
struct RecordPlan {
    record: PhotoAdded,
    /// Edits that follow the record in the same batch. They move the photo to the trash, or purge it.
    removal: Vec<LibraryEdit>,
    /// Whether the record was hidden before it inherited anything from an earlier file.
    is_hidden_by_file: bool,
    /// The order, cover and folder of the photo's albums, from its sidecar.
    album_places: Vec<AlbumMembership>,
    /// The rotation and crop from its sidecar.
    adjustments: Option<Adjustments>,
    /// The captions that the record's caption takes precedence over, and the file's name for the receipt.
    overruled: (String, Vec<String>),
}

impl Admission {
    /// Admits a file that the pipeline has found to be new. Another import may have recorded the same bytes since, and
    /// then the file is admitted as a duplicate.
    pub(super) async fn admit_new(&mut self, mut file: Prepared) -> Result<Verdict> {
        let ingest = self.ingest.clone();
        let Some(claim) = self.claim(&ingest, file.id).await? else {
            return self.admit_duplicate(file.into_known()).await;
        };
        // A record must never name an original that is not there. A purge can delete the stored bytes until they are
        // claimed, so the store is asked only now.
        if let Some(in_place) = file.in_place.take() {
            let folder = self.policy.folder_in_place(&ingest, &in_place);
            file.folder = folder.unwrap_or(file.folder);
            self.paths.queue_in_place(file.id, in_place);
        } else if !ingest.stores().originals.holds(&file.id) {
            // Previews that were drawn meanwhile must go too. If this fails, the next start deletes them.
            let _ = ingest.stores().previews.remove(&file.id);
            return Ok(Verdict::Vanished);
        }

        let (earlier, must_hide) = self.find_earlier(&mut file).await?;
        // A version keeps the state of its photo, and the copy of a hidden photo stays hidden whatever a list says.
        let is_known_shot = earlier.as_ref().is_some_and(EarlierFile::is_same_shot);
        if !must_hide && !is_known_shot && self.policy.rights.has_labels {
            awaited_lists::hide_if_awaited(&mut file);
        }
        file.described = self.policy.details_for_record(file.described, must_hide);
        self.note_undefined(&file.described);

        let source = file.source.take();
        let (mut plan, warnings) = self.plan_record(file)?;
        if let Some(earlier) = &earlier {
            let source = source.as_ref();
            let inheritance = self.decide_inheritance(&plan.record, earlier, source)?;
            let trash = self.apply_inheritance(inheritance, &mut plan.record, earlier, source)?;
            plan.removal.extend(trash);
        }
        let removal = self.decide_removal(&plan.record)?;
        plan.removal.extend(removal);

        self.queue_record(plan);
        // The batch owns the claim now. `write_records` releases it, or else the `Drop` of the admission does.
        std::mem::forget(claim);
        Ok(Verdict::New(warnings))
    }

    /// Plans the record of a file as if no other photo were related to it. Also returns the warnings for the receipt.
    fn plan_record(&self, mut file: Prepared) -> Result<(RecordPlan, Vec<Message>)> {
        let policy = &self.policy;
        let album_places = std::mem::take(&mut file.described.album_places);
        let adjustments = file.described.adjustments;
        let captions = std::mem::take(&mut file.described.overruled_captions);
        let overruled = (file.name.clone(), captions);
        let uploader = policy.origin.uploader();
        let source = ImportSource {
            import: policy.import,
            uploader,
            sender: policy.origin.sender().filter(|_| uploader.is_none()),
            name: file.name,
            folder: policy.forced_folder.map_or(file.folder, str::to_owned),
            tags: &policy.tags,
            albums: &policy.albums,
            fields: &settings(&self.ingest).fields,
        };
        let mut warnings = file.metadata.warnings.clone();
        warnings.extend(file.advice);
        let record = record::added(file.id, file.size, file.metadata, file.described, source);
        let is_hidden_by_file = record.hidden;
        let plan = RecordPlan {
            record,
            removal: Vec::new(),
            is_hidden_by_file,
            album_places,
            adjustments,
            overruled,
        };
        Ok((plan, warnings))
    }

    /// Returns the edits that trash or purge a new photo, if people have already removed its picture.
    fn decide_removal(&self, record: &PhotoAdded) -> Result<Vec<LibraryEdit>> {
        // A person may bring a removed picture back. A version needs no edit, because it shares the state of its photo.
        if self.policy.rights.restores_purged || record.change.is_some() {
            return Ok(Vec::new());
        }
        let view = self.ingest.projection().view();
        same_picture::removal_of(&view, record.id, &record.metadata)
    }

    /// Carries out a plan: adds the record and its removal to the batch, and queues the details that the record lacks.
    fn queue_record(&mut self, plan: RecordPlan) {
        let id = plan.record.id;
        assert!(
            !self.batch.ids().contains(&id),
            "the claim lets an original into the batch only once"
        );
        let is_version = plan.record.change.is_some();
        if is_version {
            // The flags and albums in the record of a version do not apply to its photo, so they need their own edit.
            let hiding = PhotoChange {
                hidden: plan.is_hidden_by_file.then_some(true),
                ..PhotoChange::default()
            };
            // A file in a watched folder does not return to an album that somebody has taken it out of.
            let policy = &self.policy;
            let albums = policy.rights.is_undoable.then_some(&policy.albums[..]);
            self.details
                .merger
                .note(id, String::new(), hiding, albums.unwrap_or_default());
        } else {
            self.details.arrangements.note(id, true, &plan.album_places);
            // A record has no field for adjustments, so they need their own edit.
            let adjusted = PhotoChange {
                adjustments: plan.adjustments,
                ..PhotoChange::default()
            };
            self.details.merger.note(id, String::new(), adjusted, &[]);
        }
        let (name, captions) = plan.overruled;
        self.details.merger.note_overruled(id, &name, captions);
        let added = LibraryEdit::PhotoAdded(Box::new(plan.record));
        let payload = added.encode_on(self.policy.import_context());
        self.batch.push(id, payload, Instant::now());
        for edit in plan.removal {
            self.batch
                .attach(edit.encode_on(edit_context()), Instant::now());
        }
    }
}
