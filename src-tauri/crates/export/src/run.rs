//! A running export. It handles one photo after the other, so that it never holds more than one
//! open file and one page of records.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};
use std::{fs, io, mem};

use bytes::Bytes;
use futures_util::StreamExt;
use kinfolio_catalog::{Photo, PhotoId, Role};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::items;
use kinfolio_core::query::{Wanted, search};
use kinfolio_core::selection::Selection;
use kinfolio_photos::described::embed;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::disk::{device_of, expect_disk};
use crate::names::{Existing, Names, Place};
use crate::part::Part;
use crate::rendered::{self, Exported};
use crate::sidecar::{Outgoing, file_time, is_another_programs, with_ending};
use crate::{Exporter, FAILED_MAX, Failed, Format, Job, JobState, Request};

/// Photos in one page of search results.
const PAGE: usize = 1_000;

/// Minimum time between progress events.
const TELL_EVERY: Duration = Duration::from_millis(100);

/// Failed photos listed in an event.
const FAILED_TOLD: usize = 100;

/// More room than the details in a copy take, in bytes.
const EMBEDDED_BYTES: u64 = 1 << 20;

/// How long the start of an export waits for the search index.
const INDEX_PATIENCE: Duration = Duration::from_secs(5);

/// Runs an export to its end and publishes its progress.
pub(crate) async fn run(
    exporter: Exporter,
    request: Request,
    publisher: watch::Sender<Job>,
    stop: CancellationToken,
) {
    let begun = Instant::now();
    let mut export = Export {
        exporter: &exporter,
        request: Arc::new(request),
        publisher,
        stop,
        names: Names::default(),
        device: 0,
        is_full: false,
        begun,
        told: begun,
    };
    let ended = export.all().await;
    export.end(ended);
}

struct Export<'a> {
    exporter: &'a Exporter,
    request: Arc<Request>,
    publisher: watch::Sender<Job>,
    /// Cancelled when the user stops the export or the library closes.
    stop: CancellationToken,
    names: Names,
    /// The device number of the target disk.
    device: u64,
    /// Whether that disk had no space for a photo.
    is_full: bool,
    begun: Instant,
    told: Instant,
}

impl Export<'_> {
    async fn all(&mut self) -> Result<()> {
        let exporter = self.exporter;
        let _turn = self.unless_stopped(exporter.state.turn()).await?;
        let to = self.request.to.clone();
        self.device = exporter.blocking(move || device_of(&to)).await?;
        match self.request.photos.clone() {
            Selection::Ids(ids) => self.each(ids).await,
            Selection::Items(ids) => self.each(self.files_of(ids).await?).await,
            Selection::Query {
                query,
                except,
                of_items,
            } => self.found_by(query, &except, of_items).await,
        }
    }

    /// The files to export of these items.
    async fn files_of(&self, items: Vec<PhotoId>) -> Result<Vec<PhotoId>> {
        match self.request.format {
            Format::Jpeg(_) => Ok(items),
            Format::Shown | Format::Originals => Ok(items::of(self.exporter, items).await?.files),
        }
    }

    async fn each(&mut self, ids: Vec<PhotoId>) -> Result<()> {
        self.change(|job| job.found = ids.len() as u64);
        for id in ids {
            self.photo(id, id.to_string()).await?;
        }
        Ok(())
    }

    /// Exports the results of a search, one page at a time.
    async fn found_by(
        &mut self,
        query: String,
        except: &HashSet<PhotoId>,
        of_items: bool,
    ) -> Result<()> {
        let finds = async {
            Ok(tokio::time::timeout(INDEX_PATIENCE, self.exporter.wait_until_indexed()).await)
        };
        if !matches!(self.unless_stopped(finds).await?, Ok(Ok(()))) {
            // If a full disk blocks the index, an export of the photos that it knows is even more
            // useful.
            tracing::warn!(
                "the search index is behind; photos that it does not know yet are not exported"
            );
        }
        let mut cursor = None;
        loop {
            let wanted = Wanted {
                query: query.clone(),
                limit: PAGE,
                cursor,
                sort: None,
                of_items,
            };
            let mut page = self
                .unless_stopped(search(&self.exporter.searcher, wanted))
                .await?;
            page.photos.retain(|photo| !except.contains(&photo.id));
            let all = page.total.saturating_sub(except.len() as u64);
            // If photos were added or removed since the last page, count those already handled.
            let mut files: Vec<_> = page.photos.into_iter().map(|photo| photo.id).collect();
            if of_items {
                files = self.files_of(files).await?;
            }
            let left = files.len() as u64;
            self.change(|job| {
                let found = job.processed() + left;
                job.found = match page.next {
                    Some(_) => all.max(found),
                    None => found,
                };
            });
            for id in files {
                self.photo(id, id.to_string()).await?;
            }
            cursor = page.next;
            if cursor.is_none() {
                return Ok(());
            }
        }
    }

    /// Exports a photo, or notes why it failed. Returns an error only if the export was stopped.
    async fn photo(&mut self, id: PhotoId, mut name: String) -> Result<()> {
        let done = self.one(id, &mut name).await;
        if self.stop.is_cancelled() && done.is_err() {
            return Err(LibraryError::Closing);
        }
        match done {
            Ok(true) => self.change(|job| job.present += 1),
            Ok(false) => self.change(|job| job.exported += 1),
            Err(error) => {
                let full = matches!(&error, LibraryError::DiskFull { path } if path.starts_with(&self.request.to));
                self.is_full |= full;
                let (code, reason) = (error.code().name(), error.to_string());
                self.change(|job| {
                    job.failed_count += 1;
                    if job.failed.len() < FAILED_MAX {
                        job.failed.push(Failed {
                            id,
                            name,
                            reason,
                            code,
                        });
                    }
                });
            }
        }
        self.tell(false);
        Ok(())
    }

    /// Exports a photo. Returns whether its original was already there.
    async fn one(&mut self, id: PhotoId, name: &mut String) -> Result<bool> {
        let needs_details = self.request.sidecars || self.request.embed;
        let photo = self.exporter.read(move |view| {
            let photo = view.photo(&id)?.ok_or(LibraryError::PhotoUnknown { id })?;
            // Sidecars and notes of other programs get no sidecar themselves.
            let is_notes = Role::of(&photo.name, photo.metadata.kind) == Role::Notes;
            let outgoing = (needs_details && !is_notes).then(|| Outgoing::of(view, &photo));
            Ok((photo, outgoing.transpose()?))
        });
        let (photo, outgoing) = self.unless_stopped(photo).await?;
        name.clone_from(&photo.name);
        self.change(|job| job.current = Some(photo.name.clone()));
        let exported = rendered::one(self.exporter, &photo, self.request.format);
        if let Exported::Jpeg { name, bytes } = self.unless_stopped(exported).await? {
            return self.jpeg(Photo { name, ..photo }, bytes).await;
        }
        let photo = Arc::new(photo);
        let Place {
            path,
            existing,
            sidecar,
        } = self.place(&photo, None).await?;
        let Some(outgoing) = outgoing.map(Arc::new) else {
            if existing == Existing::Nothing {
                self.original(&photo, &path).await?;
            }
            return Ok(existing != Existing::Nothing);
        };
        let embedded = self.request.embed && self.copy(&photo, &path, existing, &outgoing).await?;
        if !embedded && existing == Existing::Nothing {
            self.original(&photo, &path).await?;
        }
        if self.request.sidecars || !embedded {
            self.sidecar(&photo, &outgoing, sidecar).await?;
        }
        let instead = self.request.embed && !embedded;
        self.change(|job| {
            job.embedded += u64::from(embedded);
            job.not_embedded += u64::from(instead);
        });
        Ok(existing != Existing::Nothing)
    }

    /// Writes the JPEG copy of a photo, which has its details in it. Returns whether it was already there.
    async fn jpeg(&mut self, photo: Photo, bytes: Bytes) -> Result<bool> {
        let Place { path, existing, .. } =
            self.place(&Arc::new(photo), Some(bytes.clone())).await?;
        if existing != Existing::Nothing {
            return Ok(true);
        }
        let failed = |source| LibraryError::io("write", &path, source);
        let mut part = self.part(&path).await?;
        part.write(&bytes).await.map_err(failed)?;
        part.put_new(&path).await.map_err(failed)?;
        self.change(|job| {
            job.bytes += bytes.len() as u64;
            job.edited += u64::from(self.request.format == Format::Shown);
        });
        Ok(false)
    }

    /// The path of a photo in the export. Creates its folder.
    async fn place(&mut self, photo: &Arc<Photo>, rendered: Option<Bytes>) -> Result<Place> {
        let mut names = mem::take(&mut self.names);
        let (request, photo, device) = (Arc::clone(&self.request), Arc::clone(photo), self.device);
        let place = self.exporter.blocking(move || {
            let placed = expect_disk(&request.to, device).and_then(|()| {
                let place = names.place(&request, &photo, rendered.as_deref());
                if let Some(folder) = place.path.parent() {
                    fs::create_dir_all(folder).doing("create", folder)?;
                }
                Ok(place)
            });
            Ok((names, placed))
        });
        let (names, placed) = self.unless_stopped(place).await?;
        self.names = names;
        placed
    }

    /// Writes a copy with the details in it. Returns false if its format has no place for them, or if
    /// the unchanged original is already there.
    async fn copy(
        &mut self,
        photo: &Arc<Photo>,
        path: &Path,
        existing: Existing,
        outgoing: &Arc<Outgoing>,
    ) -> Result<bool> {
        let is_possible = photo.size <= embed::FILE_BYTES_MAX
            && embed::FORMATS.contains(&photo.metadata.mime.as_str());
        if !is_possible || existing == Existing::Original {
            return Ok(false);
        }
        let room = photo.size + EMBEDDED_BYTES;
        self.expect_room(room).await?;
        let opening = self.exporter.files.original(photo, None);
        let mut pieces = self.unless_stopped(opening).await?;
        let mut bytes = Vec::new();
        loop {
            let next = async { Ok(pieces.next().await) };
            let Some(piece) = self.unless_stopped(next).await? else {
                break;
            };
            bytes.extend_from_slice(&piece.map_err(|error| LibraryError::NotFetched {
                id: photo.id,
                reason: error.to_string(),
            })?);
        }
        let (id, outgoing) = (photo.id, Arc::clone(outgoing));
        let embedding = move || {
            let sidecar = outgoing.sidecar.as_deref();
            Ok(embed::with_details(&bytes, &id, sidecar, &outgoing.now))
        };
        let Some(copy) = self
            .unless_stopped(self.exporter.blocking(embedding))
            .await?
        else {
            return Ok(false);
        };
        let failed = |source| LibraryError::io("write", path, source);
        let mut part = self.part(path).await?;
        part.write(&copy).await.map_err(failed)?;
        keep_time(&mut part, photo).await;
        match existing {
            Existing::Nothing => part.put_new(path).await.map_err(failed)?,
            Existing::Copy | Existing::Original => part.put(path).await.map_err(failed)?,
        }
        if existing == Existing::Nothing {
            self.change(|job| job.bytes += copy.len() as u64);
        }
        Ok(true)
    }

    /// Writes an original. Creates the file first: if that fails, the original need not be
    /// downloaded.
    async fn original(&mut self, photo: &Photo, path: &Path) -> Result<()> {
        self.expect_room(photo.size).await?;
        let failed = |source| LibraryError::io("write", path, source);
        let mut part = self.part(path).await?;
        let opening = self.exporter.files.original(photo, None);
        let mut pieces = self.unless_stopped(opening).await?;
        loop {
            let next = async { Ok(pieces.next().await) };
            let Some(piece) = self.unless_stopped(next).await? else {
                keep_time(&mut part, photo).await;
                return part.put_new(path).await.map_err(failed);
            };
            let piece = piece.map_err(|error| LibraryError::NotFetched {
                id: photo.id,
                reason: error.to_string(),
            })?;
            part.write(&piece).await.map_err(failed)?;
            self.change(|job| job.bytes += piece.len() as u64);
            self.tell(false);
        }
    }

    /// Writes a photo's metadata sidecar. A sidecar from another program is kept.
    async fn sidecar(
        &mut self,
        photo: &Photo,
        outgoing: &Arc<Outgoing>,
        path: PathBuf,
    ) -> Result<()> {
        let looked = path.clone();
        let look = move || Ok(is_another_programs(&looked));
        if self.exporter.blocking(look).await? {
            self.change(|job| job.sidecars_left += 1);
            return Ok(());
        }
        let failed = |source| LibraryError::io("write", &path, source);
        let mut part = self.part(&path).await?;
        let mut outgoing = Outgoing::clone(outgoing);
        // The name of a raw file's sidecar may not tell which of two photos it belongs to.
        outgoing.now.original = self.request.adobe_names.then_some(photo.id);
        let new = outgoing.sidecar();
        part.write(new.text.as_bytes()).await.map_err(failed)?;
        part.put(&path).await.map_err(failed)?;
        match outgoing.sidecar.filter(|_| new.is_without_imported) {
            Some(imported) => self.damaged(&imported, &path).await,
            None => Ok(()),
        }
    }

    /// Writes a damaged sidecar as it was imported, beside the new one.
    async fn damaged(&mut self, imported: &[u8], beside: &Path) -> Result<()> {
        let path = with_ending(beside, ".damaged");
        let failed = |source| LibraryError::io("write", &path, source);
        let mut part = self.part(&path).await?;
        part.write(imported).await.map_err(failed)?;
        match part.put_new(&path).await {
            // It is from an earlier export.
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            written => written.map_err(failed)?,
        }
        self.change(|job| job.sidecars_damaged += 1);
        Ok(())
    }

    async fn part(&self, path: &Path) -> Result<Part> {
        let id = self.publisher.borrow().id;
        let folder = path.parent().unwrap_or(&self.request.to);
        Part::create(folder, id).await.doing("write", path)
    }

    /// Once the disk was full, photos that are too large are skipped, while smaller ones may still
    /// fit.
    async fn expect_room(&self, bytes: u64) -> Result<()> {
        if !self.is_full {
            return Ok(());
        }
        let to = self.request.to.clone();
        let measure = move || match fs4::available_space(&to) {
            Ok(room) if room < bytes => Err(LibraryError::DiskFull { path: to }),
            // If the free space cannot be measured, the write itself will fail.
            _ => Ok(()),
        };
        self.exporter.blocking(measure).await
    }

    /// Runs `work` unless the export is stopped in the meantime. The work may take long and must
    /// not leave anything behind.
    async fn unless_stopped<T>(&self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let done = self.stop.run_until_cancelled(work).await;
        done.unwrap_or(Err(LibraryError::Closing))
    }

    fn change(&self, change: impl FnOnce(&mut Job)) {
        let begun = self.begun;
        self.publisher.send_modify(|job| {
            job.seconds = begun.elapsed().as_secs_f64();
            change(job);
        });
    }

    /// Publishes the progress, immediately or when the next event is due.
    fn tell(&mut self, now: bool) {
        if !now && self.told.elapsed() < TELL_EVERY {
            return;
        }
        self.told = Instant::now();
        let job = self.publisher.borrow();
        let hidden = job.failed.len().saturating_sub(FAILED_TOLD);
        let told = Job {
            failed: job.failed[hidden..].to_vec(),
            current: job.current.clone(),
            error: job.error.clone(),
            to: job.to.clone(),
            ..*job
        };
        drop(job);
        self.exporter.tell(told);
    }

    fn end(&mut self, ended: Result<()>) {
        let by_a_person = self.stop.is_cancelled() && !self.exporter.closing().is_cancelled();
        self.change(|job| {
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
        self.tell(true);
    }
}

/// Keeps the date of a photo of which only the file's time is known.
async fn keep_time(part: &mut Part, photo: &Photo) {
    if let Some(time) = file_time(photo)
        && let Err(error) = part.set_modified(time).await
    {
        tracing::warn!(%error, name = photo.name, "the time of an exported file cannot be set");
    }
}
