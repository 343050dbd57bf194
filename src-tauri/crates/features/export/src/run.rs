//! A running export. It handles one photo after the other, so that it never holds more than the copies of one.

mod writing;

use std::collections::HashSet;
use std::mem;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_catalog::{Crop, FileHash, Kind, LabelKind};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::reading::{labels, query};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::copy::{self, Content, PhotoCopy};
use crate::details::beside;
use crate::disk::device_of;
use crate::error::ExportError;
use crate::existing::{self, Existing};
use crate::names::Names;
use crate::progress::Progress;
use crate::purpose::Purpose;
use crate::{Exporter, Job, JobState, Request, selecting};

/// Runs an export to its end and publishes its progress. `stop` is cancelled when the user stops the export or the
/// library closes.
pub(crate) async fn run(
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
        is_full: false,
    };
    let ended = export.all().await;
    let by_a_person = export.stop.is_cancelled() && !exporter.tasks().closing().is_cancelled();
    export.progress.change(|job| {
        job.current = None;
        job.state = match ended {
            Ok(()) => JobState::Done,
            Err(_) if by_a_person => JobState::Cancelled,
            Err(error) => {
                tracing::error!(%error, "an export failed");
                job.error = Some(error.to_string());
                job.error_code = Some(error.code().name());
                JobState::Failed
            }
        };
    });
}

struct Export<'a> {
    exporter: &'a Exporter,
    request: Arc<Request>,
    progress: Progress,
    stop: CancellationToken,
    names: Names,
    /// The albums that the query asks for, the shortest name first.
    named_albums: Vec<String>,
    /// What the searches of albums find, if each album is written.
    smart_albums: Vec<(String, HashSet<FileHash>)>,
    /// The device number of the target disk.
    device: u64,
    /// Whether that disk had no space for a photo.
    is_full: bool,
}

/// Where a copy goes.
struct Destination {
    path: PathBuf,
    existing: Existing,
    sidecar: PathBuf,
    /// Whether a file in the folder kept it from an earlier name.
    is_displaced: bool,
}

impl Export<'_> {
    async fn all(&mut self) -> Result<()> {
        let exporter = self.exporter;
        let request = Arc::clone(&self.request);
        let _turn = self.unless_stopped(exporter.state.turn()).await?;
        let to = request.to.clone();
        self.device = exporter.tasks().blocking(move || device_of(&to)).await?;
        if let Selection::Query { query, .. } = &request.photos {
            let query = query::parse(exporter, query)?;
            let albums = labels::list(exporter, LabelKind::Albums, false).await?;
            let names = albums.value.into_iter().map(|album| album.name);
            self.named_albums = names.filter(|name| query.names_album(name)).collect();
            self.named_albums.sort_by_key(String::len);
        }
        if request.every_album && request.template.has_album() {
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
        let photos = selecting::photos(exporter, request.photos.clone(), request.purpose);
        let photos = self.unless_stopped(photos).await?;
        self.progress
            .change(|job| job.found = photos.iter().flatten().count() as u64);
        for files in photos {
            self.photo(files).await?;
        }
        Ok(())
    }

    /// Exports the files of a photo, or lists why they failed. Returns an error only if the export was stopped.
    async fn photo(&mut self, files: Vec<FileHash>) -> Result<()> {
        let mut copies = Vec::new();
        for id in files {
            let mut name = id.to_string();
            match self.copy(id, &mut name).await {
                Ok(copy) => copies.push(copy),
                Err(error) => self.fail(id, &name, &error)?,
            }
        }
        self.warn_sender(&copies);
        let albums = self.albums(&copies);
        let request = Arc::clone(&self.request);
        let mut names = mem::take(&mut self.names);
        let placing = self.exporter.tasks().blocking(move || {
            let places: Vec<_> = albums
                .iter()
                .map(|album| places(&mut names, &request, &copies, album))
                .collect();
            Ok((names, copies, places))
        });
        let (names, copies, by_album) = self.unless_stopped(placing).await?;
        self.names = names;
        for (at, copy) in copies.iter().enumerate() {
            let places: Vec<_> = by_album.iter().map(|places| &places[at]).collect();
            let is_new = places
                .iter()
                .any(|place| matches!(place.existing, Existing::Nothing | Existing::Outdated));
            let is_edited = matches!(copy.content, Content::Drawn(_))
                && self.request.purpose == Purpose::Export;
            match self.write(copy, &places).await {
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

    async fn copy(&mut self, id: FileHash, name: &mut String) -> Result<PhotoCopy> {
        let photo = self
            .unless_stopped(self.exporter.record(id, self.request.purpose))
            .await?;
        let is_earlier = photo.id != id && photo.current_version == Some(id);
        name.clone_from(&photo.name);
        self.progress
            .change(|job| job.current = Some(photo.name.clone()));
        let mut copy = self
            .unless_stopped(copy::make(self.exporter, photo, self.request.purpose))
            .await?;
        if is_earlier {
            self.progress.warn(id, name, ExportError::OtherVersion);
        }
        if let Some(warning) = copy.warning.take() {
            self.progress.warn(id, name, warning);
        }
        Ok(copy)
    }

    /// A command also finds files that the app would not send.
    fn warn_sender(&mut self, copies: &[PhotoCopy]) {
        let is_cropped = |copy: &PhotoCopy| copy.photo.adjustments.crop != Crop::default();
        for copy in copies
            .iter()
            .filter(|_| !self.request.purpose.keeps().details)
        {
            let photo = &copy.photo;
            if photo.hidden {
                self.progress
                    .warn(photo.id, &photo.name, ExportError::Hidden);
            } else if photo.metadata.kind != Kind::File
                && !is_cropped(copy)
                && copies.iter().any(is_cropped)
            {
                self.progress
                    .warn(photo.id, &photo.name, ExportError::Uncropped);
            }
        }
    }

    /// The values of `{album}` for the files of a photo: at least one, which is empty if it is in no album.
    fn albums(&self, copies: &[PhotoCopy]) -> Vec<String> {
        let own = copies.iter().flat_map(|copy| &copy.photo.albums);
        let smart = self
            .smart_albums
            .iter()
            .filter(|(_, found)| copies.iter().any(|copy| found.contains(&copy.photo.id)));
        let mut all: Vec<String> = own
            .chain(smart.map(|(name, _)| name))
            .chain(&self.request.album)
            .cloned()
            .collect();
        all.sort();
        all.dedup();
        if self.request.every_album && self.request.template.has_album() && !all.is_empty() {
            return all;
        }
        let named = self
            .request
            .album
            .iter()
            .chain(&self.named_albums)
            .find(|name| all.contains(name));
        vec![named.or(all.first()).cloned().unwrap_or_default()]
    }

    fn fail(&mut self, id: FileHash, name: &str, error: &LibraryError) -> Result<()> {
        if self.stop.is_cancelled() {
            return Err(LibraryError::Closing);
        }
        self.is_full |=
            matches!(error, LibraryError::DiskFull { path } if path.starts_with(&self.request.to));
        self.progress.fail(id, name, error);
        Ok(())
    }

    /// Runs `work` unless the export is stopped in the meantime. The work may take long and must
    /// not leave anything behind.
    async fn unless_stopped<T>(&self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let done = self.stop.run_until_cancelled(work).await;
        done.unwrap_or(Err(LibraryError::Closing))
    }
}

/// The places for the files of one photo.
fn places(
    names: &mut Names,
    request: &Request,
    copies: &[PhotoCopy],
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
            let existing = existing::at(path, copy, request);
            displaced.extend(existing.is_none().then_some(copy.photo.id));
            existing
        },
    );
    let places = assigned
        .into_iter()
        .zip(copies)
        .map(|((path, existing), copy)| {
            // `Nikon.NEF.xmp`, or `Nikon.xmp` if no other photo uses it.
            let short = path.with_extension("xmp");
            let is_raw =
                copy.photo.metadata.kind == Kind::Raw && matches!(copy.content, Content::Original);
            let is_short = request.adobe_names
                && is_raw
                && !existing::is_sidecar_of_other(&short, &copy.photo.id)
                && names.take(&short);
            Destination {
                sidecar: if is_short { short } else { beside(&path) },
                path,
                existing,
                is_displaced: displaced.contains(&copy.photo.id),
            }
        });
    places.collect()
}
