//! The one way into a library. Imports and uploads only get a file stored and read. Everything that the ledger then
//! records about it is decided here, by the rights of its [`Origin`].

mod changed_files;
mod duplicates;
mod paths;
mod writing;

use std::collections::{BTreeSet, HashSet};
use std::path::PathBuf;
use std::sync::Arc;

use jiff::tz::TimeZone;
use kinfolio_catalog::{
    ActionId, EditContext, FileHash, ImportId, LabelKind, LibraryEdit, PhotoChange,
};
use kinfolio_core::error::Result;
use kinfolio_core::gate::Cause;
use kinfolio_core::household::settings::{self, settings};
use kinfolio_core::reading::photo::GUEST_FOLDER;
use kinfolio_core::stores::in_place::{Move, PathKey};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{Sent, edit_context};
use kinfolio_formats::Described;
use kinfolio_ingest_pipeline::{Candidate, Pipeline, PipelineOptions};
use kinfolio_messages::Message;
use kinfolio_stores::FileInPlace;
use tokio::time::Instant;

use crate::Ingest;
use crate::arrangements::Arrangements;
use crate::batch::Batch;
use crate::filling_gaps::MetadataMerger;
use crate::folders::Folders;
use crate::origin::{Origin, Rights};
use crate::record::{self, ImportSource};
use crate::same_picture;
use crate::sidecars::Said;
use crate::sources::Source;
use crate::takeout_parts::TakeoutParts;
use duplicates::Duplicate;

/// What became of a file.
pub(crate) enum Verdict {
    /// Its record is written with the next batch. The warnings say what could not be read.
    New(Vec<Message>),
    /// Its photo exists.
    Duplicate(Duplicate),
    /// A purge deleted its bytes after they were stored.
    Vanished,
}

/// What was written so far.
#[derive(Default)]
pub(crate) struct Written {
    pub(crate) added: Vec<FileHash>,
    /// The number of photos where a file filled in a missing or estimated value.
    pub(crate) completed: u64,
    /// Files that say something else than their photo, with the differences, and those whose change is held.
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
    /// Whether a change of an existing photo waits for a person if a link would show more.
    pub(crate) holds: bool,
    batch: Batch,
    /// The files that stay in place, until that is written with the batch.
    in_place: Vec<(FileHash, FileInPlace)>,
    /// The same for files whose original this device can read already, so that the ledger stays as it is.
    duplicates_in_place: Vec<(FileHash, FileInPlace)>,
    /// New versions in place whose earlier files were at these other paths.
    moved: Vec<Move>,
    /// What is at the paths of the files, until that is written after their edits.
    sources: Vec<(PathBuf, Source)>,
    /// The same for what the sidecars say of those that have two.
    sidecars: Vec<(PathKey, Said)>,
    /// Where a phone has put the file in its inbox.
    pub(crate) inbox_path: Option<String>,
    /// [`crate::versions::hidden_shots`], once they were needed.
    hidden_shots: Option<HashSet<(String, i64)>>,
    /// Whether this device has announced its feature level.
    has_announced: bool,
    merger: MetadataMerger,
    /// The albums that other programs have written into known files. Nobody has asked for those.
    followed: MetadataMerger,
    arrangements: Arrangements,
    folders: Folders,
    /// Existing photos whose files this source has brought too, until that is written.
    delivered: Vec<FileHash>,
    pub(crate) written: Written,
}

/// However it ends, others that add the same bytes must not wait for it.
impl Drop for Admission {
    fn drop(&mut self) {
        self.ingest
            .stores()
            .claims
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
            holds: false,
            batch: Batch::default(),
            in_place: Vec::new(),
            duplicates_in_place: Vec::new(),
            moved: Vec::new(),
            sources: Vec::new(),
            sidecars: Vec::new(),
            inbox_path: None,
            hidden_shots: None,
            has_announced: false,
            merger: MetadataMerger::default(),
            followed: MetadataMerger::default(),
            arrangements: Arrangements::default(),
            folders: Folders::default(),
            delivered: Vec::new(),
            written: Written::default(),
        }
    }

    /// The pipeline that stores and reads the files. `zone` is the time zone of the device that sends them.
    pub(crate) fn pipeline(&self, zone: Option<TimeZone>) -> Pipeline {
        let ingest = &self.ingest;
        let options = PipelineOptions {
            workers: ingest.threads(),
            zone: settings::zone(ingest, zone),
            scratch: ingest.layout().scratch(),
            ..PipelineOptions::default()
        };
        Pipeline::new(
            ingest.stores().originals.clone(),
            ingest.stores().previews.clone(),
            Box::new(self.finder()),
            options,
        )
        .with_earlier_parts(Arc::new(TakeoutParts::new(
            ingest.clone(),
            self.origin.clone(),
        )))
    }

    /// Decides about a file. Its edits are written by [`Admission::write_due`] or [`Admission::finish`].
    pub(crate) async fn admit(&mut self, file: Candidate) -> Result<Verdict> {
        let mut prepared = match file {
            Candidate::Known(known) => return self.admit_duplicate(*known).await,
            Candidate::New(prepared) => *prepared,
        };
        let ingest = self.ingest.clone();
        let id = prepared.id;
        let is_first = !std::mem::replace(&mut self.has_announced, true);
        record::announce_level(&ingest, &prepared, is_first).await?;
        let Some(claim) = self.claim(&ingest, id).await? else {
            return self.admit_duplicate(prepared.into_known()).await;
        };
        if let Some(file) = prepared.in_place.take() {
            prepared.folder = self.folder_in_place(&file).unwrap_or(prepared.folder);
            self.in_place.push((id, file));
        } else if !ingest.stores().originals.holds(&id) {
            // Previews that were drawn meanwhile must go too. The next start would also delete them.
            let _ = ingest.stores().previews.remove(&id);
            return Ok(Verdict::Vanished);
        }
        let (earlier, is_copy_of_hidden) = self.find_earlier(&mut prepared).await?;
        prepared.described.hidden |= is_copy_of_hidden;
        let mut described = if self.rights.has_labels {
            self.allowed(prepared.described)?
        } else {
            // A guest's copy of a hidden photo is hidden too.
            Described {
                hidden: is_copy_of_hidden,
                ..Described::default()
            }
        };
        self.note_undefined(&described);
        let album_places = std::mem::take(&mut described.album_places);
        let adjustments = described.adjustments;
        let source = ImportSource {
            import: self.import,
            uploader: self.origin.uploader(),
            sender: self
                .origin
                .sender()
                .filter(|_| self.origin.uploader().is_none()),
            name: prepared.name,
            folder: self.folder.map_or(prepared.folder, str::to_owned),
            tags: &self.tags,
            albums: &self.albums,
            fields: &settings(&ingest).fields,
            level: feature_level::level(&ingest)?,
        };
        let mut warnings = prepared.metadata.warnings.clone();
        warnings.extend(prepared.advice);
        let mut record = record::added(id, prepared.size, prepared.metadata, described, source);
        let is_hidden_by_file = record.hidden;
        let next = match earlier {
            Some(earlier) => self.succeed(&mut record, &earlier, prepared.source.as_ref())?,
            None => None,
        };
        let mut next = Vec::from_iter(next);
        if !self.rights.restores_purged && record.change.is_none() {
            let view = ingest.projection().view();
            next.extend(same_picture::removal_of(&view, id, &record.metadata)?);
        }
        if record.change.is_some() {
            let hiding = PhotoChange {
                hidden: is_hidden_by_file.then_some(true),
                ..PhotoChange::default()
            };
            // A file in a watched folder does not return to an album that somebody has taken it out of.
            let asked = self.rights.is_undoable.then_some(&self.albums[..]);
            self.merger
                .note(id, String::new(), hiding, asked.unwrap_or_default());
        } else {
            self.arrangements.note(id, true, &album_places);
            // The record of a new photo has no adjustments.
            let adjusted = PhotoChange {
                adjustments,
                ..PhotoChange::default()
            };
            self.merger.note(id, String::new(), adjusted, &[]);
        }
        let edit = LibraryEdit::PhotoAdded(Box::new(record));
        self.batch
            .push(id, edit.encode_on(self.context()), Instant::now());
        for next in next {
            self.batch
                .attach(next.encode_on(edit_context()), Instant::now());
        }
        // The batch has the claim now.
        std::mem::forget(claim);
        Ok(Verdict::New(warnings))
    }

    /// What the gate is told about the edits.
    fn cause(&self) -> Cause {
        if self.holds {
            Cause::Unattended(self.albums.clone())
        } else {
            Cause::Delivery(self.albums.clone())
        }
    }

    /// The folder of a file that a worker has found in place, as an import of the whole folder would record it.
    fn folder_in_place(&self, file: &FileInPlace) -> Option<String> {
        if self.origin != Origin::WatchedFolder {
            return None;
        }
        self.ingest.stores().in_place.listed_folder(&file.path)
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
        let view = self.ingest.projection().view();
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

#[cfg(test)]
mod tests;
