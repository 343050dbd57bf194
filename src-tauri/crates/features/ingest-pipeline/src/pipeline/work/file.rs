//! What a worker does with one file: it is copied, or left in place.

use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::sync::mpsc::SyncSender;
use std::time::SystemTime;

use crate::late_json;
use crate::sidecar_finder::DescribingFiles;
use bytes::Bytes;
use kinfolio_formats::details::Described;
use kinfolio_formats::names::{escaped, escaped_path, uploaded};
use kinfolio_metadata::{FileHash, FileValues};
use kinfolio_pixels::source::Source;
use kinfolio_stores::metadata;
use kinfolio_stores::original_store::{FileState, Hashed, Held, OriginalError};

use super::{Finished, Job};
use crate::messages;
use crate::pipeline::{
    Candidate, ImportError, KnownFile, Outcome, Prepared, Presence, Refusal, SourceFile,
    SourceSidecar, advice, archives, is_locked, walk,
};

/// A file to import.
pub(super) struct Wanted<'a> {
    /// Where to read it.
    source: &'a Path,
    /// The path by which people know it.
    path: PathBuf,
    name: String,
    folder: String,
    beside: &'a DescribingFiles,
    /// Its XMP sidecars, before they are read.
    sidecars: Vec<SourceSidecar>,
}

impl<'a> Wanted<'a> {
    pub(super) fn new(
        source: &'a Path,
        path: PathBuf,
        folder: String,
        beside: &'a DescribingFiles,
    ) -> Self {
        let known_as = beside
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
            sidecars: beside
                .xmp
                .iter()
                .chain(&beside.second_xmp)
                .filter_map(sidecar)
                .collect(),
            source,
            path,
            name,
            folder,
            beside,
        }
    }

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
    /// Gives a file its outcome, or passes it to the publisher.
    pub(super) fn import(
        &self,
        file: &Wanted<'_>,
        in_place: bool,
        publisher: &SyncSender<Finished>,
    ) -> Result<(), ImportError> {
        let source = file.source;
        let path = &file.path;
        self.current.lock().clone_from(&file.name);
        let mut photos = self
            .pipeline
            .described_photos(source, &file.folder)
            .into_iter();
        let first = photos.next();
        // The JSON about an album is also kept, for the photos of archives that follow.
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
        let stays =
            |id: Option<&FileHash>| in_place || self.pipeline.duplicates.stays_in_place(source, id);
        if stays(None) {
            match Hashed::read(source, self.pipeline.options.keep_max, &self.stop) {
                Err(error) => return self.not_read(path, error),
                Ok(hashed) if !stays(Some(&hashed.id)) => {}
                // A copy that the store has is checked, and repaired if necessary.
                Ok(hashed) if self.pipeline.originals.holds(&hashed.id) => {
                    return self.copy(file, Some(hashed), publisher);
                }
                Ok(hashed) => return self.leave_in_place(file, hashed),
            }
        }
        self.copy(file, None, publisher)
    }

    /// `in_place` is the same file, if the import leaves files in place.
    fn copy(
        &self,
        file: &Wanted<'_>,
        in_place: Option<Hashed>,
        publisher: &SyncSender<Finished>,
    ) -> Result<(), ImportError> {
        let originals = &self.pipeline.originals;
        let keep_max = self.pipeline.options.keep_max;
        let mut staged = match originals.stage_file(file.source, keep_max, &self.stop) {
            Ok(staged) => staged,
            Err(error) => return self.not_read(&file.path, error),
        };
        let id = staged.id;
        let size = staged.size;
        let modified = staged.modified;
        let Some(presence) = self.look_up(file, id, size) else {
            return Ok(());
        };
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
            // An original without a record is stored by the worker that has reserved it.
            if presence != Presence::Recorded || self.is_whole(id, || staged.held(originals)) {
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

    fn leave_in_place(&self, file: &Wanted<'_>, hashed: Hashed) -> Result<(), ImportError> {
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
            // Decoders read the file again. Only a file that is still the same makes later ones duplicates.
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

    /// Counts the bytes of a file that was hashed, and asks whether they are new. `None` if the file is left out.
    fn look_up(&self, file: &Wanted<'_>, id: FileHash, size: u64) -> Option<Presence> {
        self.bytes.fetch_add(size, Ordering::Relaxed);
        let presence = self.pipeline.duplicates.presence(&id);
        if presence == Presence::Refused {
            self.leave_out(escaped_path(&file.path), messages::DELETED_HERE.into());
            return None;
        }
        Some(presence)
    }

    /// Reads a new file completely, and stores its previews. `None` if it is left out.
    fn prepare(
        &self,
        file: &Wanted<'_>,
        content: Source,
        id: FileHash,
        modified: Option<SystemTime>,
    ) -> Result<Option<Prepared>, ImportError> {
        let size = content.size();
        let is_compared = self.pipeline.duplicates.knows_path(&file.path);
        let (metadata, mut described) = self.pipeline.inspect(
            content,
            &id,
            &file.name,
            modified,
            file.beside.read(),
            is_compared,
        )?;
        let advice = advice(file.source, &file.name, &file.folder, &metadata);
        described.hidden |= is_locked(file.source, &file.name, &file.folder);
        let archive = file
            .path
            .ancestors()
            .find(|path| archives::stem(path).is_some());
        described.hidden |= archive
            .and_then(|archive| archive.parent()?.file_name())
            .is_some_and(|folder| late_json::is_locked_folder(&escaped(folder)));
        let values = metadata.contents.as_ref().map(|all| all.values.clone());
        let prepared = Prepared {
            path: file.path.clone(),
            name: file.name.clone(),
            folder: file.folder.clone(),
            id,
            size,
            new: true,
            metadata,
            described,
            advice: file.beside.advice.clone().or(advice),
            in_place: None,
            source: self.as_source(file, size, modified, values),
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

    /// `values` are those of the file together with all its sidecars. `None` for a file from an archive.
    fn as_source(
        &self,
        file: &Wanted<'_>,
        size: u64,
        modified: Option<SystemTime>,
        values: Option<FileValues>,
    ) -> Option<SourceFile> {
        if file.source != file.path {
            return None;
        }
        let with = |xmp: Option<&PathBuf>| {
            let beside = DescribingFiles {
                xmp: xmp.cloned(),
                ..DescribingFiles::default()
            };
            let dates = self.pipeline.dates(&file.name, modified);
            metadata::values_of(Source::new(file.source, size, None), &dates, beside.read())
        };
        let values = values.filter(|values| values.has_sidecar);
        let has_two = file.sidecars.len() > 1;
        let mut sidecars = file.sidecars.clone();
        for sidecar in &mut sidecars {
            let own = if has_two {
                Some(with(Some(&sidecar.path)))
            } else {
                values.clone()
            };
            sidecar.values = own.filter(|values| values.has_sidecar);
        }
        Some(SourceFile {
            path: file.path.clone(),
            name: file.name.clone(),
            modified,
            sidecars,
            values,
            own_values: has_two.then(|| with(None)),
        })
    }

    /// Reads what the sidecars of a known file say.
    fn read_known(
        &self,
        file: &Wanted<'_>,
        id: FileHash,
        size: u64,
        bytes: Option<&Bytes>,
        modified: Option<SystemTime>,
    ) -> KnownFile {
        let mut described = Described::default();
        let mut values = None;
        if !file.beside.is_empty() {
            let dates = self.pipeline.dates(&file.name, modified);
            let content = || Source::new(file.source, size, bytes.cloned());
            let beside = file.beside.read();
            if beside.xmp.is_some() {
                values = Some(metadata::values_of(content(), &dates, beside.clone()));
            }
            described = metadata::duplicate_details(content(), &dates, beside);
            described.warnings.extend(file.beside.advice.clone());
        }
        KnownFile {
            source: self.as_source(file, size, modified, values),
            ..file.as_known(id, described)
        }
    }

    /// Whether the store has an intact copy. Each one is read only once.
    fn is_whole(&self, id: FileHash, read: impl FnOnce() -> Held) -> bool {
        if self.whole.lock().contains(&id) {
            return true;
        }
        let is_whole = read() == Held::Whole;
        if is_whole {
            self.whole.lock().insert(id);
        }
        is_whole
    }

    fn not_read(&self, path: &Path, error: OriginalError) -> Result<(), ImportError> {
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
