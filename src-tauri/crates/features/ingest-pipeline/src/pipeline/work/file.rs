//! What a worker thread does with one file. [`Job::import_file`] hashes the file, asks whether it is new, and then
//! either copies it into the store or leaves it in place.
//!
//! A new file is decoded and gets previews. Of a duplicate, only the sidecars are read, because they may add details. A
//! duplicate also repairs the library's copy if that is missing or damaged.

use std::fs::Metadata;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::sync::mpsc::SyncSender;
use std::time::SystemTime;

use crate::sidecar_finder::DescribingFiles;
use crate::{export_parts, late_json};
use bytes::Bytes;
use kinfolio_formats::details::{Described, ListState};
use kinfolio_formats::names::{escaped, escaped_path, uploaded};
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_metadata::{FileHash, FileValues};
use kinfolio_pixels::source::Source;
use kinfolio_stores::metadata;
use kinfolio_stores::original_store::{FileState, Hashed, Held, OriginalError};

use super::{Finished, Job};
use crate::messages;
use crate::pipeline::{
    Candidate, ImportError, KnownFile, Outcome, Prepared, Presence, Refusal, SourceFile,
    SourceSidecar, advice, archives, is_from_locked_folder, list_state, walk,
};

/// A file to import.
pub(super) struct FileToImport<'a> {
    /// Where to read the content. For a file from an archive, this is a temporary file.
    source: &'a Path,
    /// The path by which people know the file. It differs from `source` only for a file from an archive.
    pub(super) path: PathBuf,
    /// What the system said about the file before it was read. `None` for a file from an archive.
    pub(super) found: Option<Metadata>,
    /// The name that the photo gets. A name from another program's database wins, because Apple Photos names its files
    /// by UUID.
    name: String,
    pub(super) folder: String,
    pub(super) describing_files: &'a DescribingFiles,
    /// The XMP sidecars, with their state before they are read.
    sidecars: Vec<SourceSidecar>,
}

impl<'a> FileToImport<'a> {
    pub(super) fn new(
        source: &'a Path,
        path: PathBuf,
        folder: String,
        describing_files: &'a DescribingFiles,
    ) -> Self {
        let known_as = describing_files
            .entry
            .as_ref()
            .and_then(|entry| entry.name.as_deref())
            .map(uploaded);
        let name = known_as
            .or_else(|| path.file_name().map(escaped))
            .unwrap_or_default();
        let sidecar = |path: &PathBuf| {
            Some(SourceSidecar {
                state: FileState::of(&path.metadata().ok()?),
                path: path.clone(),
                values: None,
            })
        };
        Self {
            sidecars: describing_files
                .xmp
                .iter()
                .chain(&describing_files.second_xmp)
                .filter_map(sidecar)
                .collect(),
            found: (source == path).then(|| source.metadata().ok()).flatten(),
            source,
            path,
            name,
            folder,
            describing_files,
        }
    }

    /// Whether the list that could hide this file has been read.
    fn list_state(&self, sidecars: &SidecarDetails) -> ListState {
        let folder = self.source.parent().unwrap_or(self.source);
        list_state(sidecars, || export_parts::list_state_on_disk(folder))
    }

    /// This file as a duplicate of the original `id`.
    fn as_known(&self, id: FileHash, described: Described) -> KnownFile {
        KnownFile {
            id,
            path: escaped_path(&self.path),
            folder: self.folder.clone(),
            described,
            repaired: false,
            in_place: None,
            source: None,
        }
    }
}

impl Job<'_> {
    /// Sends the file's outcome, or passes the file to the publisher, which then sends it. An error stops the whole
    /// import. A file that cannot be read is only rejected.
    pub(super) fn import_file(
        &self,
        file: &FileToImport<'_>,
        in_place: bool,
        publisher: &SyncSender<Finished>,
    ) -> Result<(), ImportError> {
        let source = file.source;
        let path = &file.path;
        self.current.lock().clone_from(&file.name);
        // The file may be a Takeout's JSON about photos of an earlier import. It is then not stored: it counts as a
        // duplicate of the first of these photos, and the others get its details too.
        let mut photos = self
            .pipeline
            .described_photos(source, &file.folder)
            .into_iter();
        let first = photos.next();
        // The JSON about an album is stored nevertheless, because the photos of later archives need it.
        for (photo, described) in photos.chain(self.pipeline.album_photos(source, &file.folder)) {
            self.send(Outcome::Described(Box::new(KnownFile {
                folder: String::new(),
                ..file.as_known(photo.id, described)
            })));
        }
        if let Some((photo, described)) = first {
            let known = file.as_known(photo.id, described);
            self.report(Candidate::Known(Box::new(known)));
            return Ok(());
        }
        let stays_in_place =
            |id: Option<&FileHash>| in_place || self.pipeline.duplicates.stays_in_place(source, id);
        if stays_in_place(None) {
            match Hashed::read(
                source,
                self.pipeline.options.in_memory_bytes_max,
                &self.stop,
            ) {
                Err(error) => return self.handle_read_error(path, error),
                Ok(hashed) if !stays_in_place(Some(&hashed.id)) => {}
                // The store already has a copy, which is verified, and repaired if necessary.
                Ok(hashed) if self.pipeline.originals.holds(&hashed.id) => {
                    return self.copy_into_store(file, Some(hashed), publisher);
                }
                Ok(hashed) => return self.leave_in_place(file, hashed),
            }
        }
        self.copy_into_store(file, None, publisher)
    }

    /// Copies a file into the store, unless the store has an intact copy. `in_place` is set if the file also stays in
    /// place, so that its location is recorded too.
    fn copy_into_store(
        &self,
        file: &FileToImport<'_>,
        in_place: Option<Hashed>,
        publisher: &SyncSender<Finished>,
    ) -> Result<(), ImportError> {
        let originals = &self.pipeline.originals;
        let in_memory_bytes_max = self.pipeline.options.in_memory_bytes_max;
        let mut staged = match originals.stage_file(file.source, in_memory_bytes_max, &self.stop) {
            Ok(staged) => staged,
            Err(error) => return self.handle_read_error(&file.path, error),
        };
        let id = staged.id;
        let size = staged.size;
        let modified = staged.modified;
        let Some(presence) = self.look_up(file, id, size) else {
            return Ok(());
        };
        // The file was read twice, and may have changed in between.
        let in_place = in_place
            .filter(|hashed| hashed.id == id)
            .map(|hashed| hashed.file);
        let candidate = if presence == Presence::New && self.pipeline.duplicates.reserve(id) {
            let copy = staged.write_copy(originals)?.to_owned();
            let content = Source::new(&copy, size, staged.bytes.take());
            let Some(prepared) = self.prepare(file, content, id, modified)? else {
                return Ok(());
            };
            Candidate::New(Box::new(prepared))
        } else {
            let known = self.read_known(file, id, size, staged.bytes.as_ref(), modified);
            let known = Candidate::Known(Box::new(KnownFile { in_place, ..known }));
            // An original without a record is stored by the worker that has reserved it. A recorded original goes to
            // the publisher only if its stored copy needs repair.
            if presence != Presence::Recorded || self.is_intact(id, || staged.held(originals)) {
                self.report(known);
                return Ok(());
            }
            known
        };
        // The publisher outlives the workers, unless there is a bug.
        publisher
            .send((staged, candidate))
            .map_err(|_| ImportError::Broken)
    }

    /// Reads a file that stays in its folder, and reports it. Nothing is copied, so the publisher is not involved.
    fn leave_in_place(&self, file: &FileToImport<'_>, hashed: Hashed) -> Result<(), ImportError> {
        let id = hashed.id;
        let size = hashed.file.state.size;
        let modified = hashed.modified;
        let Some(presence) = self.look_up(file, id, size) else {
            return Ok(());
        };
        if presence == Presence::New {
            let content = Source::new(file.source, size, hashed.bytes.clone());
            let Some(mut prepared) = self.prepare(file, content, id, modified)? else {
                return Ok(());
            };
            // The decoders have read the file again, and may have seen other bytes than the hash did. The id is
            // reserved only after this check, because a rejected file must not make later files count as duplicates.
            if !hashed.file.is_unchanged() {
                self.pipeline.previews.remove(&id)?;
                self.reject(escaped_path(&file.path), messages::CHANGED.into());
                return Ok(());
            }
            if self.pipeline.duplicates.reserve(id) {
                prepared.in_place = Some(hashed.file);
                self.report(Candidate::New(Box::new(prepared)));
                return Ok(());
            }
        }
        let known = KnownFile {
            in_place: Some(hashed.file),
            ..self.read_known(file, id, size, hashed.bytes.as_ref(), modified)
        };
        self.report(Candidate::Known(Box::new(known)));
        Ok(())
    }

    /// Adds the file's size to the progress, and asks whether its bytes are new. Returns `None` if they were purged, in
    /// which case the file has been reported as left out.
    fn look_up(&self, file: &FileToImport<'_>, id: FileHash, size: u64) -> Option<Presence> {
        self.bytes.fetch_add(size, Ordering::Relaxed);
        let presence = self.pipeline.duplicates.presence(&id);
        if presence == Presence::Refused {
            self.leave_out(escaped_path(&file.path), messages::DELETED_HERE.into());
            return None;
        }
        Some(presence)
    }

    /// Reads a new file completely, and stores its previews. Returns `None` if the library refuses the file, which has
    /// then been reported.
    fn prepare(
        &self,
        file: &FileToImport<'_>,
        content: Source,
        id: FileHash,
        modified: Option<SystemTime>,
    ) -> Result<Option<Prepared>, ImportError> {
        let size = content.size();
        let is_compared = self.pipeline.duplicates.knows_path(&file.path);
        let sidecars = file.describing_files.read();
        let list = file.list_state(&sidecars);
        let (metadata, mut described) =
            self.pipeline
                .inspect(content, &id, &file.name, modified, sidecars, is_compared)?;
        described.list = list;
        let advice = advice(file.source, &file.name, &file.folder, &metadata);
        described.hidden |= is_from_locked_folder(file.source, &file.name, &file.folder);
        // The files of an archive that was in the Locked Folder are hidden too.
        let archive = file
            .path
            .ancestors()
            .find(|path| archives::stem(path).is_some());
        described.hidden |= archive
            .and_then(|archive| archive.parent()?.file_name())
            .is_some_and(|folder| late_json::is_locked_folder(&escaped(folder)));
        let values = metadata
            .contents
            .as_ref()
            .map(|contents| contents.values.clone());
        let prepared = Prepared {
            path: file.path.clone(),
            name: file.name.clone(),
            folder: file.folder.clone(),
            id,
            size,
            new: true,
            metadata,
            described,
            advice: file.describing_files.advice.clone().or(advice),
            in_place: None,
            source: self.source_file(file, size, modified, values),
        };
        let Some(refusal) = self.pipeline.duplicates.refusal(&prepared) else {
            return Ok(Some(prepared));
        };
        self.pipeline.previews.remove(&id)?;
        let path = escaped_path(&file.path);
        match refusal {
            Refusal::Purged => self.leave_out(path, messages::DELETED_HERE.into()),
            Refusal::Damaged { is_asked_for: true } => self.reject(path, messages::GONE_BAD.into()),
            Refusal::Damaged { .. } => self.leave_out(path, messages::GONE_BAD.into()),
        }
        Ok(None)
    }

    /// Describes the file and its sidecars as they are now, so that later changes by other programs can be told apart.
    /// `values` are those of the file combined with all its sidecars. Returns `None` for a file from an archive.
    fn source_file(
        &self,
        file: &FileToImport<'_>,
        size: u64,
        modified: Option<SystemTime>,
        values: Option<FileValues>,
    ) -> Option<SourceFile> {
        if file.source != file.path {
            return None;
        }
        let values_with = |xmp: Option<&PathBuf>| {
            let describing_files = DescribingFiles {
                xmp: xmp.cloned(),
                ..DescribingFiles::default()
            };
            let dates = self.pipeline.dates(&file.name, modified);
            metadata::values_of(
                Source::new(file.source, size, None),
                &dates,
                describing_files.read(),
            )
        };
        let values = values.filter(|values| values.has_sidecar);
        let has_two_sidecars = file.sidecars.len() > 1;
        let mut sidecars = file.sidecars.clone();
        for sidecar in &mut sidecars {
            let sidecar_values = if has_two_sidecars {
                Some(values_with(Some(&sidecar.path)))
            } else {
                values.clone()
            };
            sidecar.values = sidecar_values.filter(|values| values.has_sidecar);
        }
        Some(SourceFile {
            path: file.path.clone(),
            name: file.name.clone(),
            modified,
            state: file.found.as_ref().map(FileState::of).unwrap_or_default(),
            was_read: true,
            sidecars,
            values,
            own_values: has_two_sidecars.then(|| values_with(None)),
        })
    }

    /// Reads the details that the sidecars of a duplicate add.
    pub(super) fn read_known(
        &self,
        file: &FileToImport<'_>,
        id: FileHash,
        size: u64,
        bytes: Option<&Bytes>,
        modified: Option<SystemTime>,
    ) -> KnownFile {
        let mut described = Described::default();
        let mut values = None;
        let sidecar_details = file.describing_files.read();
        let list = file.list_state(&sidecar_details);
        if !file.describing_files.is_empty() {
            let dates = self.pipeline.dates(&file.name, modified);
            let content = || Source::new(file.source, size, bytes.cloned());
            if sidecar_details.xmp.is_some() {
                values = Some(metadata::values_of(
                    content(),
                    &dates,
                    sidecar_details.clone(),
                ));
            }
            described = metadata::duplicate_details(content(), &dates, sidecar_details);
            described
                .warnings
                .extend(file.describing_files.advice.clone());
        }
        KnownFile {
            source: self.source_file(file, size, modified, values),
            ..file.as_known(id, Described { list, ..described })
        }
    }

    /// Whether the store has an intact copy of `id`. `read` verifies the copy, and is skipped if this import has done
    /// so successfully before.
    fn is_intact(&self, id: FileHash, read: impl FnOnce() -> Held) -> bool {
        if self.intact_originals.lock().contains(&id) {
            return true;
        }
        let is_intact = read() == Held::Whole;
        if is_intact {
            self.intact_originals.lock().insert(id);
        }
        is_intact
    }

    /// Rejects a file that could not be read. An error of the store itself, such as a full disk, is returned instead,
    /// and stops the import.
    fn handle_read_error(&self, path: &Path, error: OriginalError) -> Result<(), ImportError> {
        let reason = match error {
            OriginalError::Cancelled => return Ok(()),
            OriginalError::Read { source, .. } => walk::reason(&source),
            OriginalError::Empty { .. } => messages::EMPTY.into(),
            OriginalError::Changed { .. } => messages::CHANGED.into(),
            other => return Err(other.into()),
        };
        self.reject(escaped_path(path), reason);
        Ok(())
    }
}
