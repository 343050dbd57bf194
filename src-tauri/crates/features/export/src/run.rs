//! The job that exports photos to a folder. [`crate::start`] spawns [`run`], which selects the photos and then, for
//! each photo, makes its copies, chooses their paths, and writes them (`run/writing.rs`).
//!
//! It handles one photo after the other, so it never holds more than the copies of one photo. A file that fails is
//! listed in the job, and the export continues.

mod writing;

use std::collections::HashSet;
use std::mem;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_catalog::{FileHash, Kind, LabelKind};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::reading::{labels, near_misses, query};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::details::sidecar_path;
use crate::disk::device_of;
use crate::error::ExportError;
use crate::existing::{self, Existing};
use crate::exported_file::{self, Content, ExportedFile};
use crate::names::Names;
use crate::progress::Progress;
use crate::purpose::Purpose;
use crate::{Exporter, Job, JobState, Request, removed, selecting};

/// Runs an export to its end and publishes its progress. `stop` is cancelled when the user stops the export or the
/// library closes.
///
/// `caller` sees the photos that the person who has started the export sees, and `exporter` those that may leave.
pub(crate) async fn run(
    caller: Exporter,
    exporter: Exporter,
    request: Request,
    publisher: watch::Sender<Job>,
    stop: CancellationToken,
) {
    let mut export = Export {
        exporter: &exporter,
        request: Arc::new(request),
        progress: Progress::new(exporter.clone(), publisher),
        stop,
        names: Names::default(),
        named_albums: Vec::new(),
        smart_albums: Vec::new(),
        device: 0,
        was_disk_full: false,
    };
    let result = export.export_all(&caller).await;
    // `stop` is also cancelled when the library closes. That counts as a failure, because the user did not ask for it.
    let is_cancelled_by_user =
        export.stop.is_cancelled() && !exporter.tasks().closing().is_cancelled();
    export.progress.change(|job| {
        job.current = None;
        job.state = match result {
            Ok(()) => {
                assert_eq!(job.processed(), job.found, "each file has one result");
                JobState::Done
            }
            Err(_) if is_cancelled_by_user => JobState::Cancelled,
            Err(error) => {
                tracing::error!(%error, "an export failed");
                job.error = Some(error.to_string());
                job.error_code = Some(error.code().name());
                JobState::Failed
            }
        };
    });
}

/// The state of one running export.
struct Export<'a> {
    exporter: &'a Exporter,
    request: Arc<Request>,
    progress: Progress,
    stop: CancellationToken,
    names: Names,
    /// The albums that the query asks for, the shortest name first.
    named_albums: Vec<String>,
    /// Each smart album with the photos that its search finds. Only filled if a photo is written for each of its
    /// albums.
    smart_albums: Vec<(String, HashSet<FileHash>)>,
    /// The device number of the target disk.
    device: u64,
    /// Whether the target disk has had no space for a photo.
    was_disk_full: bool,
}

/// Where a copy and its sidecar go.
struct Destination {
    path: PathBuf,
    /// What is at `path` now.
    existing: Existing,
    sidecar: PathBuf,
    /// Whether the copy got a number because a file that must stay has the name that it wanted.
    is_displaced: bool,
}

impl Export<'_> {
    /// Waits for a free slot, selects the photos, and exports each of them.
    async fn export_all(&mut self, caller: &Exporter) -> Result<()> {
        let exporter = self.exporter;
        let request = Arc::clone(&self.request);
        let _slot = self.unless_stopped(exporter.state.acquire_slot()).await?;
        let to = request.to.clone();
        self.device = exporter.tasks().blocking(move || device_of(&to)).await?;
        if let Selection::Query { query, .. } = &request.photos {
            let query = query::parse(exporter, query)?;
            let albums = labels::list(exporter, LabelKind::Albums, false).await?;
            let names = albums.value.into_iter().map(|album| album.name);
            self.named_albums = names.filter(|name| query.names_album(name)).collect();
            self.named_albums.sort_by_key(String::len);
        }
        if self.writes_every_album() {
            for (name, album) in exporter.read(|view| Ok(view.albums()?)).await? {
                // A search that is no longer valid shows no photos in the app either.
                if let Some(search) = album
                    .search
                    .filter(|search| query::parse(exporter, search).is_ok())
                {
                    let found = self
                        .unless_stopped(query::all(&exporter.searcher, &search, true))
                        .await?;
                    self.smart_albums.push((name, found.into_iter().collect()));
                }
            }
        }
        let photos = selecting::exported_photos(caller, request.photos.clone(), request.purpose);
        let (photos, hidden) = self.unless_stopped(photos).await?;
        let near_misses = match &request.photos {
            Selection::Query { query, .. } if photos.is_empty() => {
                near_misses::of(&exporter.searcher, query).await?
            }
            _ => Vec::new(),
        };
        self.progress.change(|job| {
            job.near_misses = near_misses;
            job.found = photos.iter().flatten().count() as u64;
            job.hidden = hidden;
        });
        for files in photos {
            self.export_photo(files).await?;
        }
        Ok(())
    }

    /// Exports the files of a photo, or lists why they failed. Returns an error only if the export was stopped.
    async fn export_photo(&mut self, files: Vec<FileHash>) -> Result<()> {
        let mut copies = Vec::new();
        for id in files {
            let mut name = id.to_string();
            match self.make_copy(id, &mut name).await {
                Ok(copy) => copies.push(copy),
                Err(error) => self.fail(id, &name, &error)?,
            }
        }
        let albums = self.albums(&copies);
        let request = Arc::clone(&self.request);
        // Choosing paths reads the disk, so `names` and `copies` move to a blocking thread and back.
        let mut names = mem::take(&mut self.names);
        let choosing = self.exporter.tasks().blocking(move || {
            let destinations: Vec<_> = albums
                .iter()
                .map(|album| choose_destinations(&mut names, &request, &copies, album))
                .collect();
            Ok((names, copies, destinations))
        });
        let (names, copies, by_album) = self.unless_stopped(choosing).await?;
        self.names = names;
        for (index, copy) in copies.iter().enumerate() {
            let destinations: Vec<_> = by_album
                .iter()
                .map(|destinations| &destinations[index])
                .collect();
            let is_new = destinations.iter().any(|destination| {
                matches!(destination.existing, Existing::Nothing | Existing::Outdated)
            });
            let is_edited = matches!(copy.content, Content::Drawn(_))
                && self.request.purpose == Purpose::Export;
            match self.write(copy, &destinations).await {
                Ok(()) if is_new => self.progress.change(|job| {
                    job.exported += 1;
                    job.edited += u64::from(is_edited);
                }),
                Ok(()) => self.progress.change(|job| job.present += 1),
                Err(error) => self.fail(copy.photo.id, &copy.photo.name, &error)?,
            }
        }
        Ok(())
    }

    /// Makes the copy of one file, and reports its warnings. Sets `name` to the file's name as soon as that is known,
    /// so that the caller can use it for an error.
    async fn make_copy(&mut self, id: FileHash, name: &mut String) -> Result<ExportedFile> {
        let photo = self
            .unless_stopped(self.exporter.record(id, self.request.purpose))
            .await?;
        let is_earlier_version = photo.id != id && photo.current_version == Some(id);
        name.clone_from(&photo.name);
        self.progress
            .change(|job| job.current = Some(photo.name.clone()));
        let mut copy = self
            .unless_stopped(exported_file::make(
                self.exporter,
                photo,
                self.request.purpose,
            ))
            .await?;
        if self.request.embed && self.request.purpose == Purpose::Export {
            copy = self
                .unless_stopped(removed::without_removed(self.exporter, copy))
                .await?;
        }
        if is_earlier_version {
            self.progress.warn(id, name, ExportError::OtherVersion);
        }
        if let Some(warning) = copy.warning.take() {
            self.progress.warn(id, name, warning);
        }
        Ok(copy)
    }

    /// Whether a photo is written into the folder of each of its albums. Otherwise an export of all albums would have
    /// albums that lack photos.
    fn writes_every_album(&self) -> bool {
        let request = &self.request;
        let names_no_album = request.album.is_none() && self.named_albums.is_empty();
        request.template.has_album() && request.every_album.unwrap_or(names_no_album)
    }

    /// The values of `{album}` with which the files of a photo are written. There is at least one value, which is empty
    /// if the photo is in no album.
    fn albums(&self, copies: &[ExportedFile]) -> Vec<String> {
        let own_albums = copies.iter().flat_map(|copy| &copy.photo.albums);
        let smart = self
            .smart_albums
            .iter()
            .filter(|(_, found)| copies.iter().any(|copy| found.contains(&copy.photo.id)));
        let mut albums: Vec<String> = own_albums
            .chain(smart.map(|(name, _)| name))
            .chain(&self.request.album)
            .cloned()
            .collect();
        albums.sort();
        albums.dedup();
        if self.writes_every_album() && !albums.is_empty() {
            return albums;
        }
        let named = self
            .request
            .album
            .iter()
            .chain(&self.named_albums)
            .find(|name| albums.contains(name));
        vec![named.or(albums.first()).cloned().unwrap_or_default()]
    }

    /// Lists a file as failed. If the export was stopped, the error is only a consequence of that, and the export ends
    /// instead.
    fn fail(&mut self, id: FileHash, name: &str, error: &LibraryError) -> Result<()> {
        if self.stop.is_cancelled() {
            return Err(LibraryError::Closing);
        }
        self.was_disk_full |=
            matches!(error, LibraryError::DiskFull { path } if path.starts_with(&self.request.to));
        self.progress.fail(id, name, error);
        Ok(())
    }

    /// Runs `work`, and drops it if the export is stopped meanwhile. So `work` must be safe to cancel at any point.
    async fn unless_stopped<T>(&self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let done = self.stop.run_until_cancelled(work).await;
        done.unwrap_or(Err(LibraryError::Closing))
    }
}

/// Chooses the destination of each copy of one photo, for one value of `{album}`. Blocks, because it looks at the files
/// in the target folder.
fn choose_destinations(
    names: &mut Names,
    request: &Request,
    copies: &[ExportedFile],
    album: &str,
) -> Vec<Destination> {
    let mut displaced = Vec::new();
    let assigned = names.assign(
        copies,
        |copy, number| {
            request
                .to
                .join(request.template.path(&copy.photo, album, number))
        },
        |copy, path| {
            let existing = existing::classify(path, copy, request);
            displaced.extend(existing.is_none().then_some(copy.photo.id));
            existing
        },
    );
    let destinations = assigned
        .into_iter()
        .zip(copies)
        .map(|((path, existing), copy)| {
            // The sidecar is `Nikon.NEF.xmp`. With `adobe_names` it is `Nikon.xmp`, unless another photo uses that
            // name.
            let short = path.with_extension("xmp");
            let is_raw =
                copy.photo.metadata.kind == Kind::Raw && matches!(copy.content, Content::Original);
            let is_short = request.adobe_names
                && is_raw
                && !existing::is_sidecar_of_other(&short, &copy.photo.id)
                && names.take(&short);
            Destination {
                sidecar: if is_short { short } else { sidecar_path(&path) },
                path,
                existing,
                is_displaced: displaced.contains(&copy.photo.id),
            }
        });
    destinations.collect()
}
